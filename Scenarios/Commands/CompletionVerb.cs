using System.CommandLine;
using System.CommandLine.Completions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>completion</c> command: prints shell completion scripts.</summary>
/// <remarks>The scripts query <c>flowsim</c> itself, so they know the installed version's flags.</remarks>
internal static class CompletionVerb
{
    /// <summary>The hidden form that the scripts call: <c>flowsim completion ask CURSOR LINE</c>.</summary>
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
              param($word, $command, $cursor)
              # The cursor counts from the start of the whole line, and the command lacks its trailing spaces.
              $point = $cursor - $command.Extent.StartOffset
              flowsim completion ask $point "$command".PadRight($point) 2>$null | Where-Object { $_ -like "$word*" } |
                ForEach-Object { [System.Management.Automation.CompletionResult]::new($_) }
            }

            """,
    };

    public static Command Create(RootCommand root, TextWriter output)
    {
        Argument<string> shell = new("SHELL") { Description = $"One of {string.Join(", ", Scripts.Keys)}." };
        shell.CompletionSources.Add([.. Scripts.Keys]);
        Argument<string[]> cursorAndLine = new("LINE") { Arity = new ArgumentArity(0, 2), Hidden = true };
        Command verb = new("completion", """
            Print a shell completion script.
            Its first line says how to install it.
            """)
        {
            shell, cursorAndLine,
        };
        verb.SetAction(parsed =>
        {
            string wanted = parsed.GetRequiredValue(shell);
            if (wanted is Ask && parsed.GetValue(cursorAndLine) is [var cursorText, var line])
            {
                int position = (int)CommandLine.ParseInteger("completion ask", cursorText, min: 0, line.Length);
                // Skip the program name, which may be any path.
                int argumentsStart = line.IndexOf(' ') + 1;
                foreach (string word in ListCompletions(root, line[argumentsStart..], position - argumentsStart))
                    output.Write(word + "\n");
                return ExitCode.Ok;
            }

            if (!Scripts.TryGetValue(wanted, out string? script))
                throw new ScenarioException(
                    $"completion: '{wanted}' is not a supported shell; "
                        + $"{Suggestions.ListAllowed(wanted, [.. Scripts.Keys])}");
            output.Write(script.ReplaceLineEndings("\n"));
            return ExitCode.Ok;
        });
        return verb;
    }

    /// <summary>Completes scenario names from the file on the command line.</summary>
    public static IEnumerable<CompletionItem> ScenariosIn(ParseResult typed)
    {
        string? file = typed.Tokens.Select(token => token.Value).FirstOrDefault(File.Exists);
        if (file is null) return [];
        try
        {
            YamlNode root = YamlText.Parse(InputFile.Read(file, file, message => new ScenarioException(message)));
            return
            [
                .. from scenario in ((root as YamlMapping)?.Find("scenarios") as YamlList)?.Items ?? []
                   let name = (scenario as YamlMapping)?.Find("name")
                   where name is not null && Scalars.Name.Accepts(name)
                   select new CompletionItem(Scalars.Name.Read(name)),
            ];
        }
        catch (ScenarioException)
        {
            // The command itself reports what is wrong with the file.
            return [];
        }
    }

    private static IEnumerable<string> ListCompletions(RootCommand root, string line, int position)
    {
        if (position < 0) return [];
        // A shell offers file names only if it gets no completions, so options are offered only once a dash is typed.
        bool isOption = line[..position].Split(' ')[^1].StartsWith('-');
        return root.Parse(line).GetCompletions(position).Select(item => item.Label)
            .Where(word => isOption || word is not ['-' or '/', ..]).Distinct();
    }
}
