using System.CommandLine;
using System.CommandLine.Completions;
using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>new</c> command: writes a commented scenario template for a kind of question.</summary>
/// <remarks>The templates are in the folder Templates; each one's first line states its question.</remarks>
public static class NewVerb
{
    /// <summary>The kinds of question that have a template, <c>divergence</c> first.</summary>
    public static readonly IReadOnlyList<string> Kinds =
        [.. InputFile.BuiltInNames("Templates", ".yaml").OrderBy(kind => kind is not "divergence")];

    private static readonly string[] Templates = [.. Kinds, .. ProgramTemplate.Kinds];

    public static Command Of(TextWriter output)
    {
        Argument<string?> kind = new("KIND")
        {
            Description = $"One of {string.Join(", ", Templates)}.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        kind.CompletionSources.Add(Templates);
        Argument<string?> file = new("FILE")
        {
            Description = "The file to write (default: KIND.yaml).",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Command verb = new("new", $"""
            Create a scenario file from a template.
            Each template is commented and answers one kind of question:
            {string.Join('\n', Templates.Select(one => $"  {one,-15}{QuestionOf(one)}"))}
            """)
        {
            kind, file,
        };
        verb.SetAction(parsed =>
        {
            string wanted = parsed.GetValue(kind)
                ?? throw new ScenarioException($"new: name a template: {string.Join(", ", Templates)}");
            Write(wanted, parsed.GetValue(file) ?? $"{wanted}.yaml", output);
            return ExitCode.Ok;
        });
        return verb;
    }

    private static void Write(string kind, string path, TextWriter output)
    {
        if (!Templates.Contains(kind))
            throw new ScenarioException($"new: there is no template '{kind}'; {Nearest.Allowed(kind, Templates)}");
        if (HasProgram(kind))
        {
            (string Path, byte[] Bytes)[] files = ProgramTemplate.Files(kind, path);
            if (files.FirstOrDefault(one => Path.Exists(one.Path)).Path is { } taken) throw Taken(kind, taken);
            foreach ((string name, byte[] bytes) in files) Create(kind, name, bytes);
            output.Write(ProgramTemplate.Next(files[0].Path, files[1].Path));
            return;
        }

        Create(kind, path, TemplateOf(kind).Bytes);
        string file = Quote.Argument(path);
        // The printed commands have no trailing # comment: cmd and interactive zsh would treat it as arguments.
        output.Write($"Wrote {path}. Next:\n  check the file and list its runs:  flowsim plan {file}\n");
        output.Write(kind is "nightly"
            ? $"  save the results as the baseline:  flowsim check {file} --accept \"first baseline\"\n"
                + $"  later, compare with the baseline:  flowsim check {file}\n"
            : $"  simulate and print the answer:     flowsim run {file}\n");
        if (kind is "cruise") output.Write($"  try values, and copy their flags:  flowsim watch {file}\n");
    }

    private static void Create(string kind, string path, byte[] bytes)
    {
        try
        {
            if (!NewFile.TryCreate(path, bytes)) throw Taken(kind, path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ScenarioException($"{path}: cannot be written ({InputFile.Reason(e, path, path)}); name another "
                + $"file, as in 'flowsim new {kind} mine.yaml'");
        }
    }

    private static ScenarioException Taken(string kind, string path) =>
        new($"{path}: already exists; name another file, as in 'flowsim new {kind} mine.yaml'");

    private static bool HasProgram(string kind) => ProgramTemplate.Kinds.Contains(kind);

    private static InputFile TemplateOf(string kind) =>
        HasProgram(kind) ? ProgramTemplate.Scenario(kind) : InputFile.BuiltIn("Templates", $"{kind}.yaml");

    private static string QuestionOf(string kind) => TemplateOf(kind).Text.Split('\n')[0].TrimStart('#', ' ');
}

/// <summary>The <c>schema</c> command: prints the JSON Schema of scenario files, or installs it for editors.</summary>
internal static class SchemaVerb
{
    private const string Name = "flowsim.schema.json";

    /// <summary>The YAML language server's modeline, supported by Visual Studio Code, JetBrains, Vim and Emacs.
    /// </summary>
    private const string Mark = "# yaml-language-server: $schema=";

    private static readonly byte[] ByteOrderMark = [0xef, 0xbb, 0xbf];

    public static Command Of(TextWriter output)
    {
        Option<string?> file = new("--for")
        {
            Description = $"Write {Name} next to this scenario file, and refer to it in the file's first line, "
                + "where editors look for it.",
        };
        Command verb = new("schema", """
            Print the JSON Schema of scenario files: all keys, metrics and profiles.
            Editors use it for completion and to show each key's description; --for sets that up.
            """)
        {
            file,
        };
        verb.SetAction(parsed =>
        {
            if (parsed.GetValue(file) is { } scenario) PutBeside(scenario, output);
            else ProseWriter.Verbatim(output).Write(JsonSchema.Text());
            return ExitCode.Ok;
        });
        return verb;
    }

    private static void PutBeside(string scenario, TextWriter output)
    {
        if (!File.Exists(scenario)) throw new ScenarioException($"--for: there is no file '{scenario}'");
        byte[] bytes = File.ReadAllBytes(scenario);
        if (Array.IndexOf(bytes, (byte)0) >= 0)
            throw new ScenarioException($"--for: {scenario} is not UTF-8; save it as UTF-8 first");
        string schema = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(scenario))!, Name);
        NewFile.Replace(schema, stream => stream.Write(Encoding.UTF8.GetBytes(JsonSchema.Text())));
        string text = Encoding.UTF8.GetString(bytes);
        if (!text.Contains(Mark))
        {
            string end = text.Contains("\r\n") ? "\r\n" : "\n";
            int begin = bytes.AsSpan().StartsWith(ByteOrderMark) ? ByteOrderMark.Length : 0;
            NewFile.Replace(scenario, stream => stream.Write(
                [.. bytes[..begin], .. Encoding.UTF8.GetBytes($"{Mark}{Name}{end}"), .. bytes[begin..]]));
        }

        output.Write($"Wrote {schema}; the first line of {scenario} refers to it.\n");
    }
}

/// <summary>The <c>completion</c> command: prints shell completion scripts.</summary>
/// <remarks>The scripts query <c>flowsim</c> itself, so they know the installed version's flags.</remarks>
internal static partial class CompletionVerb
{
    private const string Ask = "ask";

    private static readonly Dictionary<string, string> Scripts = new()
    {
        ["bash"] = """
            # Add this line to your .bashrc:  eval "$(flowsim completion bash)"
            _flowsim() {
              local IFS=$'\n' word=${COMP_WORDS[COMP_CWORD]}
              COMPREPLY=($(compgen -W "$(flowsim completion ask "$COMP_POINT" "$COMP_LINE" 2>/dev/null)" -- "$word"))
              [ ${#COMPREPLY[@]} -gt 0 ] || COMPREPLY=($(compgen -f -- "$word"))
            }
            complete -o filenames -F _flowsim flowsim

            """,
        ["zsh"] = """
            # Add this line to your .zshrc, after compinit:  eval "$(flowsim completion zsh)"
            _flowsim() {
              local -a words=("${(@f)$(flowsim completion ask "$CURSOR" "$BUFFER" 2>/dev/null)}")
              [[ -n $words ]] && compadd -a words || _files
            }
            compdef _flowsim flowsim

            """,
        ["pwsh"] = """
            # Add this line to your $PROFILE:  flowsim completion pwsh | Out-String | Invoke-Expression
            Register-ArgumentCompleter -Native -CommandName flowsim -ScriptBlock {
              param($word, $line, $point)
              flowsim completion ask $point "$line" 2>$null | Where-Object { $_ -like "$word*" } |
                ForEach-Object { [System.Management.Automation.CompletionResult]::new($_) }
            }

            """,
    };

    public static Command Of(RootCommand root, TextWriter output)
    {
        Argument<string> shell = new("SHELL") { Description = $"One of {string.Join(", ", Scripts.Keys)}." };
        shell.CompletionSources.Add([.. Scripts.Keys]);
        Argument<string[]> asked = new("LINE") { Arity = new ArgumentArity(0, 2), Hidden = true };
        Command verb = new("completion", """
            Print a shell completion script.
            Its first line says how to install it.
            """)
        {
            shell, asked,
        };
        verb.SetAction(parsed =>
        {
            string wanted = parsed.GetRequiredValue(shell);
            if (wanted is Ask && parsed.GetValue(asked) is [var point, var line])
            {
                int position = (int)CommandLine.Number("completion ask", point, 0, line.Length, 0);
                // Skip the program name, which may be any path.
                int name = line.IndexOf(' ') + 1;
                foreach (string word in WordsFor(root, line[name..], position - name)) output.Write(word + "\n");
                return ExitCode.Ok;
            }

            output.Write(Scripts.TryGetValue(wanted, out string? script)
                ? script.ReplaceLineEndings("\n")
                : throw new ScenarioException(
                    $"completion: '{wanted}' is not a supported shell; {Nearest.Allowed(wanted, [.. Scripts.Keys])}"));
            return ExitCode.Ok;
        });
        return verb;
    }

    /// <summary>Completes scenario names from the file on the command line.</summary>
    public static IEnumerable<CompletionItem> ScenariosIn(ParseResult typed)
    {
        string? file = typed.Tokens.Select(token => token.Value).FirstOrDefault(File.Exists);
        return file is null ? [] : Names().Matches(File.ReadAllText(file))
            .Select(name => new CompletionItem(name.Groups[1].Value));
    }

    private static IEnumerable<string> WordsFor(RootCommand root, string line, int position) =>
        position < 0 ? [] : root.Parse(line).GetCompletions(position).Select(one => one.Label)
            .Distinct();

    /// <summary>Matches scenario names. Set and condition names are indented further, so they do not match.</summary>
    [GeneratedRegex(@"^(?:  )?- name: *([\p{Ll}\p{Lo}\p{Nd}.-]+)", RegexOptions.Multiline)]
    private static partial Regex Names();
}
