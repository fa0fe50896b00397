using System.Text;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report.Html;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Runbooks;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.EpochRecovery;

/// <summary>The <c>recover</c> command: writes a runbook for recovering from epoch fallback mode (EFM).</summary>
/// <remarks>The deadlines depend on how fast the network runs while it is behind schedule. So the command generates a
/// scenario that measures this for several minimum view durations, with and without an offline node, and simulates it
/// as <c>run</c> does.</remarks>
/// <param name="request">The recovery to plan.</param>
/// <param name="options">Run options; their file names the generated scenario.</param>
/// <param name="output">Receives progress and results.</param>
/// <param name="columns">Terminal width; null if output is redirected.</param>
internal sealed class RecoverCommand(
    RecoveryRequest request, RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private const string RunbookName = "recover";

    /// <summary>What the last <see cref="Run"/> found; null if it did not finish.</summary>
    internal BlockRateForecast? Forecast { get; private set; }

    /// <summary>Simulates uncached runs and writes the runbook.</summary>
    /// <param name="command">The command line, for the scenario file's header comment.</param>
    /// <param name="cancel">Cancels; finished runs are kept.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">The contract or the nodes would reject the arguments.</exception>
    public int Run(string command, CancellationToken cancel)
    {
        RecoveryRules.Enforce(request.At, request.Recovery);
        RecoveryRules.Enforce(request.At.AfterNextExtension, request.RecoveryIfMissed);
        string scenarioPath = Path.Combine(options.Out, options.File);
        // Validates the results folder before anything is written there.
        ResultsFolder results = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        results.Reserve(scenarioPath, [NodeScripts.CheckScript, .. ResultsFolder.FilesOf(RunbookName)]);
        // The durations to try depend on the profile's flags, so first load a scenario without any.
        CruiseControlConfig config = WriteScenario([]).Scenarios[0].Sets[0].Parameters.CruiseControl;
        if (!config.Enabled)
            throw new ScenarioException($"--profile: {request.Profile} disables the block-time controller, which the "
                + "deadlines depend on; set cruise-ctl-enabled to true");
        Batch batch = new(WriteScenario(MinViewScenario.ListMinimums(request.At.Lengths.ViewTime, config)),
            options with { File = scenarioPath }, options.ProgressOutput?.Writer ?? output, error, columns)
        {
            // The simulation report is secondary, so its path is printed last.
            PrintsPage = false,
        };
        Dictionary<(string Set, bool IsOneOffline), double> viewSeconds = [];
        foreach (ScenarioRuns runs in batch.Simulate(batch.Plan, cancel))
        {
            // The scenario's only variant is the condition with an offline node.
            bool isOneOffline = runs.Scenario.Variant is not null;
            foreach (IGrouping<string, Measurement> set in runs.Measured.GroupBy(
                run => run.Key.Set))
            {
                if (set.Average(run => run[ViewTimes.Mean.Name]) is { } mean)
                    viewSeconds[(set.Key, isOneOffline)] = mean;
                // No view time was measured: with unequal weights, one offline node can stall the committee.
                else if (isOneOffline) viewSeconds[(set.Key, isOneOffline)] = double.PositiveInfinity;
            }

            if (!isOneOffline) batch.Page.Add(Evaluator.Evaluate(runs));
        }

        int code = batch.Finish();
        // Without a view time for every set and condition, there is no runbook.
        if (batch.Plan.Any(run => !viewSeconds.ContainsKey((run.Set.Name, run.Scenario.Variant is not null))))
            return code;
        Forecast = new BlockRateForecast(request, config, viewSeconds);
        Sheet sheet = new RecoverSheet(request, Forecast).Create();
        results.Write(scenarioPath, NodeScripts.CheckScript,
            stream => stream.Write(Encoding.UTF8.GetBytes(NodeScripts.TextOf(NodeScripts.CheckScript))));
        string page = results.Write(scenarioPath, sheet, RunbookName);
        SheetText.WriteOpening(output, sheet, columns);
        output.Write($"Runbook: {page} (as Markdown: {RunbookName}.md); send {NodeScripts.CheckScript} with it\n"
            + $"Simulation report: {batch.PageFile} (scenario: {scenarioPath})\n");
        return code;

        ScenarioFile WriteScenario(IReadOnlyList<SimDuration> minViewDurations)
        {
            NewFile.Replace(scenarioPath, stream =>
                stream.Write(Encoding.UTF8
                    .GetBytes(MinViewScenario.ToYamlText(request, command, options.Out, minViewDurations))));
            return ScenarioFile.Load(scenarioPath);
        }
    }
}

/// <summary>A request to plan an EFM recovery.</summary>
/// <param name="At">The network's state before the next epoch extension that the recovery can still prevent.</param>
/// <param name="Recovery">The recovery epoch to submit.</param>
/// <param name="ViewsAfterStaking">The views after the staking phase.</param>
/// <param name="Profile">The profile that models the network.</param>
/// <param name="Seeds">Runs per minimum view duration.</param>
internal sealed record RecoveryRequest(
    FallbackState At, RecoveryEpoch Recovery, ulong ViewsAfterStaking, string Profile, int Seeds)
{
    /// <summary>The time of the request, on the network's clock.</summary>
    public required long RequestedAt { get; init; }

    /// <summary>The current epoch's counter; null if unknown.</summary>
    public ulong? Counter { get; init; }

    /// <summary>Whether times are absolute (UTC) rather than relative to now.</summary>
    public bool HasClock { get; init; }

    /// <summary>Whether the current epoch's target end time is known, rather than estimated from the view
    /// rate.</summary>
    public bool KnowsTargetEnd { get; init; }

    /// <summary>Whether it is too late to submit a recovery before the next epoch extension.</summary>
    public bool IsTooLate { get; init; }

    /// <summary>
    /// The network's observed state. <see cref="At"/> may instead be the state after the next extension.
    /// </summary>
    internal FallbackState? Observed { get; init; }

    /// <summary>The protocol snapshot that this request was made from.</summary>
    internal ProtocolSnapshot? Snapshot { get; init; }

    /// <summary>The node counts to simulate, as the value of <c>nodes</c>; null for the profile's.</summary>
    internal YamlMapping? Nodes { get; init; }

    /// <summary>The clusters to simulate; null for the profile's.</summary>
    internal int? SimulatedClusters { get; init; }

    /// <summary>Whether the consensus committee keeps its quorum with one node offline.</summary>
    internal bool CanLoseANode { get; init; } = true;

    /// <summary>Where each value came from.</summary>
    internal RecoverSources Sources { get; init; } = new([], [], [], []);

    /// <summary>The recovery epoch to submit if the epoch is extended again first.</summary>
    internal RecoveryEpoch RecoveryIfMissed =>
        RecoveryEpoch.EndingAtOrAfter(At.AfterNextExtension, Recovery.TargetEnd, ViewsAfterStaking);
}

/// <summary>The inputs of a recovery by their origin, in words.</summary>
/// <param name="Read">From the snapshot.</param>
/// <param name="Given">From options.</param>
/// <param name="Assumed">From the profile or from defaults.</param>
/// <param name="Conflicts">Where snapshot and profile differ.</param>
internal sealed record RecoverSources(IReadOnlyList<string> Read, IReadOnlyList<string> Given,
    IReadOnlyList<string> Assumed, IReadOnlyList<string> Conflicts)
{
    /// <summary>
    /// A note if only one of --view and --at is given, and it is later than the snapshot; otherwise null.
    /// </summary>
    public string? Note { get; init; }
}
