using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

/// <summary>Arguments for commands that FlowSim prints, so that a pasted command acts on the same runs.</summary>
internal static class CommandHint
{
    /// <summary>The file, the selection and the results folder, quoted for a shell.</summary>
    public static string Arguments(RunOptions options) =>
        Quote.Shell(options.File) + Options(options.Selection, options.Out);

    /// <summary>The options that differ from their defaults, each after a space.</summary>
    public static string Options(Selection? selection, string results) =>
        Option("--scenario", selection?.Scenario) + Option("--set", selection?.Set)
        + Option("--seed", selection?.Seed?.ToString(CultureInfo.InvariantCulture))
        + Option("--out", results is ResultsFolder.Usual ? null : results);

    /// <summary>The arguments that select one run.</summary>
    public static string OfRun(RunOptions options, RunKey run, bool hasFolder = true) => Quote.Shell(options.File)
        + Options(new Selection(run.Scenario, run.Set, run.Seed), ResultsFolder.Usual)
        + Option("--out", hasFolder ? options.Out : null);

    /// <summary>The line that says how to replay a run.</summary>
    public static string Timeline(RunOptions options, RunKey run) =>
        $"Timeline of one run: flowsim replay {OfRun(options, run)}\n";

    /// <summary>The line that says how to print a scenario in full from the runs that are now cached.</summary>
    public static string Details(RunOptions options, string scenario) => "Details of one scenario: flowsim run "
        + Arguments(options with { Selection = options.Selection with { Scenario = scenario } })
        + (options.IsWatched ? "\n" : " --no-oracles\n");

    private static string Option(string name, string? value) => value is null ? "" : $" {name} {Quote.Shell(value)}";
}
