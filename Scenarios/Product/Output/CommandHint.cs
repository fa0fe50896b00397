using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Output;

/// <summary>Arguments for commands that FlowSim prints, so that a pasted command acts on the same runs.</summary>
internal static class CommandHint
{
    /// <summary>The command that starts this program: <c>flowsim</c>, or the user's host program with custom rules.
    /// </summary>
    public static string Executable
    {
        get
        {
            if (RuleRegistry.Host is not { } host) return Build.Executable;
            // The SDK sets EntryPointFilePath under 'dotnet run FILE.cs', which also recompiles an edited rule.
            return AppContext.GetData("EntryPointFilePath") is string source && File.Exists(source)
                ? $"dotnet run {QuoteShortestPath(source)} --"
                : $"dotnet {QuoteShortestPath(host)}";
        }
    }

    /// <summary>The file, the selection and the results folder, quoted for the user's shell.</summary>
    public static string Arguments(RunOptions options) =>
        Quote.Argument(options.File) + Options(options.Selection, options.Out);

    /// <summary>Like <see cref="Arguments"/>, but quoted for a Linux script regardless of the current OS.</summary>
    public static string PosixArguments(RunOptions options) =>
        Quote.Shell(options.File.Replace(Path.DirectorySeparatorChar, '/'))
        + Options(options.Selection, options.Out.Replace(Path.DirectorySeparatorChar, '/'), Quote.Shell);

    /// <summary>The options that differ from their defaults, each after a space.</summary>
    public static string Options(Selection? selection, string resultsFolder) =>
        Options(selection, resultsFolder, Quote.Argument);

    /// <summary>The arguments that select one run.</summary>
    public static string ArgumentsForRun(RunOptions options, RunKey run, bool includesResultsFolder = true) =>
        Quote.Argument(options.File)
        + Options(new Selection(run.Scenario, run.Set, run.Seed), ResultsFolder.Default)
        + Option("--out", includesResultsFolder ? options.Out : null, Quote.Argument);

    /// <summary>A command that acts on one run.</summary>
    public static string CommandForRun(string verb, RunOptions options, RunKey run) =>
        $"{Executable} {verb} {Arguments(options with { Selection = new Selection(run.Scenario, run.Set, run.Seed) })}";

    /// <summary>Lines with an <c>explain</c> command for a run of each warning or, without warnings, for an example
    /// run.</summary>
    public static string ExplainHints(RunOptions options, IEnumerable<FindingGroup> warnings, RunKey? example) =>
        string.Concat(AffectedRuns.ListExplainCommands(warnings, run => CommandForRun("explain", options, run))
            .Select(line => $"{line}\n")
            .DefaultIfEmpty(example is { } run ? $"Story of a run: {CommandForRun("explain", options, run)}\n" : ""));

    /// <summary>The program, file and options that the commands suggested in an answer share.</summary>
    public static AnswerContext CreateAnswerContext(RunOptions options) =>
        new(Quote.Argument(options.File), Options(selection: null, options.Out))
        { Executable = Executable, Seeds = SeedsOption(options.Selection.Seeds) };

    /// <summary>The arguments that the commands in a file's HTML report share.</summary>
    public static PageCommand CreatePageCommand(RunOptions options) =>
        new(Quote.Argument(options.File), Options(selection: null, options.Out))
        { Seeds = SeedsOption(options.Selection.Seeds) };

    /// <summary>The option <c>--seeds</c> after a space; empty for null.</summary>
    public static string SeedsOption(int? count) =>
        count is null ? "" : FormattableString.Invariant($" --seeds {count}");

    private static string QuoteShortestPath(string path)
    {
        string relative = Path.GetRelativePath(".", path);
        return Quote.Argument(relative.Length < path.Length ? relative : path);
    }

    private static string Options(Selection? selection, string resultsFolder, Func<string, string> quote) =>
        Option("--scenario", selection?.Scenario, quote)
        + Option("--tag", selection is { Scenario: null } ? selection.Tag : null, quote)
        + Option("--set", selection?.Set, quote)
        + Option("--seed", selection?.Seed?.ToString(CultureInfo.InvariantCulture), quote)
        + SeedsOption(selection?.Seeds)
        + Option("--out", resultsFolder is ResultsFolder.Default ? null : resultsFolder, quote);

    private static string Option(string name, string? value, Func<string, string> quote) =>
        value is null ? "" : $" {name} {quote(value)}";
}
