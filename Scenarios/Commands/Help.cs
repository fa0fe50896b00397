using System.CommandLine;
using System.CommandLine.Invocation;
using System.Text;
using FlowSim.Scenarios.Reference;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Commands;

/// <summary>What <c>--help</c> prints: the commands in groups, or one command with its options and examples.</summary>
/// <param name="columns">Width of the terminal; null in a pipe.</param>
internal sealed class Help(TextWriter output, int? columns) : SynchronousCommandLineAction
{
    private const int MinWidth = 50;
    private const int MaxWidth = 100;

    private readonly int width = Math.Clamp(columns ?? MaxWidth, MinWidth, MaxWidth);

    /// <summary>True, so that help works without a command's required arguments.</summary>
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        output.Write(TextOf(parseResult.CommandResult.Command));
        return ExitCode.Ok;
    }

    /// <summary>The help of a command, or the overview for the root.</summary>
    public string TextOf(Command verb) =>
        string.Join('\n', (verb is RootCommand ? OverviewSections(verb) : CommandSections(verb))
            .Where(section => section.Length > 0));

    private IEnumerable<string> OverviewSections(Command root)
    {
        yield return Wrap("", root.Description!);
        yield return Wrap("Usage: ", "flowsim COMMAND [options]")
            + FormatTable("", [("flowsim COMMAND --help", "Show a command's options and examples."),
                ("flowsim --version", "Show the version and build.")]);
        int nameWidth = root.Subcommands.Where(verb => !verb.Hidden).Max(verb => verb.Name.Length);
        foreach (CommandGroup group in CommandGuide.Groups)
        {
            yield return group.IsOneLine
                ? Wrap($"{group.Title}: ", string.Join(", ", group.CommandsIn(root).Select(verb => verb.Name)) + ".")
                : FormatTable(group.Title,
                    [.. group.CommandsIn(root)
                        .Select(verb => (verb.Name.PadRight(nameWidth), CommandGuide.SummaryOf(verb)))]);
        }

        yield return FormatTable("Examples",
        [
            ("flowsim new compare", "Write compare.yaml, which compares two parameter sets."),
            ("flowsim run compare.yaml", "Simulate it and print the answer."),
            ("flowsim run --help", "Show its options, and the exit codes of all commands."),
        ]);
    }

    private IEnumerable<string> CommandSections(Command verb)
    {
        Argument[] arguments = [.. verb.Arguments.Where(argument => !argument.Hidden)];
        yield return Wrap("", CommandGuide.SummaryOf(verb));
        yield return Wrap("", CommandGuide.DetailsOf(verb)) + FormatTable("", CommandGuide.ChoicesOf(verb));
        yield return Wrap("Usage: ", string.Join(' ',
        [
            "flowsim", verb.Name, .. arguments.Select(UsageOf),
            .. verb.Options.Where(option => option.Required).Select(UsageOf),
            verb.Options.Any(option => !option.Required) ? "[options]" : "",
        ]));
        // Examples are never wrapped, so that they can be pasted.
        if (CommandGuide.ExamplesOf(verb) is { Count: > 0 } examples)
            yield return $"Examples:\n{string.Concat(examples.Select(example => $"  {example}\n"))}";
        yield return FormatTable("Arguments",
            [.. arguments.Select(argument => (argument.Name, argument.Description ?? ""))]);
        yield return FormatTable("Options",
            [.. verb.Options.Select(option => (UsageOf(option), CommandGuide.TextOf(option)))]);
        if (verb.Name is not "run") yield break;
        yield return FormatTable("Environment",
            [($"{Failure.TraceVariable}=1", "Print the stack trace of internal errors.")]);
        yield return FormatTable("Exit codes of all commands",
            [.. ExitCode.All.Select(code => (code.Code.ToString(CultureInfo.InvariantCulture), code.Meaning))]);
    }

    private static string UsageOf(Argument argument) => argument.Arity switch
    {
        { MaximumNumberOfValues: > 1 } => $"{argument.Name}...",
        { MinimumNumberOfValues: 0 } => $"[{argument.Name}]",
        _ => argument.Name,
    };

    private static string UsageOf(Option option) =>
        option.ValueType == typeof(bool) ? option.Name : $"{option.Name} VALUE";

    private string FormatTable(string title, IReadOnlyList<(string Name, string Text)> rows)
    {
        if (rows.Count == 0) return "";
        int nameWidth = rows.Max(row => row.Name.Length);
        return (title.Length == 0 ? "" : $"{title}:\n")
            + string.Concat(rows.Select(row => Wrap($"  {row.Name.PadRight(nameWidth)}  ", row.Text)));
    }

    /// <summary>Wraps text after a label, with a hanging indent.</summary>
    private string Wrap(string label, string text)
    {
        StringBuilder lines = new();
        string line = label;
        foreach (string word in text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            if (line.Length > label.Length && line.Length + word.Length > width)
            {
                lines.Append(line.TrimEnd()).Append('\n');
                line = new string(' ', label.Length);
            }

            line += word + " ";
        }

        return line.Length == 0 ? "" : lines.Append(line.TrimEnd()).Append('\n').ToString();
    }
}
