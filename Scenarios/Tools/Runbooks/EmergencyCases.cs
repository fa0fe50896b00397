using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Simulates an HCU in three cases, with and without emergency sealing, which seals results that lack
/// approvals. That prevents some halts, but can seal an incorrect result.</summary>
internal static class EmergencyCases
{
    /// <summary>The value of the scenario switch <c>emergency-sealing</c>. One node is enough, as the others accept its
    /// seals.</summary>
    public static readonly YamlMapping OneConsensusNode = Mapping(("role", "consensus"), ("count", 1));

    private const string AsPlannedCase = "as-planned", EveryChunkCase = "every-chunk", AllEarlyCase = "all-early",
        EmergencySuffix = "-emergency";

    private static readonly (string Name, string If)[] Cases =
    [
        (AsPlannedCase, "If all goes as planned"), (EveryChunkCase, "If the release changes every chunk"),
        (AllEarlyCase, "If it changes every chunk, and all execution nodes start it too early"),
    ];

    /// <summary>The scenarios beside the plan's own. None if emergency sealing is known to be off, or if some nodes
    /// seal without approvals anyway.</summary>
    public static IEnumerable<RunbookScenario> Rehearsals(RunbookRequest request)
    {
        if (request is not { Strategy: ByHeight, EmergencySealing: not false, RequiresApprovals: true }) return [];
        RunbookScenario everyChunk =
            request.Strategy.Rehearsals(request with { ChunksAffected = StudyFormat.OneInMillionths })[0];
        RunbookScenario asPlanned = request.Strategy.Rehearsals(request)[0];
        RunbookScenario allEarly = everyChunk with
        {
            Upgrade = ByHeight.WithEarlyNodes(request, everyChunk.Upgrade, request.Inventory.NodesOf(Role.Execution)),
        };
        // The extreme cases get one run each, as unsealed blocks are slow to simulate.
        RunbookScenario[] cases = [.. Cases.Zip([asPlanned, everyChunk, allEarly], (named, scenario) =>
            scenario with { Name = named.Name, Condition = named.If, Seed = named.Name is AsPlannedCase ? null : 1 })];
        // The plan itself is simulated anyway. If the network's setting is unknown, simulate both.
        IEnumerable<RunbookScenario> extremeCases = cases.Skip(1);
        if (request.EmergencySealing is true) return extremeCases;
        return extremeCases.Concat(cases.Select(scenario => scenario with
        {
            Name = scenario.Name + EmergencySuffix,
            Condition = $"{scenario.Condition}, with emergency sealing",
            HasEmergencySealing = true,
        }));
    }

    /// <summary>The runbook's section; empty without runs.</summary>
    /// <param name="outcomes">All simulated scenarios, by name.</param>
    public static IEnumerable<SheetPart> Section(RunbookRequest request,
        IReadOnlyDictionary<string, RunbookResult> outcomes)
    {
        if (!request.RequiresApprovals) yield break;
        bool isOn = request.EmergencySealing is true;
        if (outcomes.GetValueOrDefault(isOn ? AsPlannedCase : AsPlannedCase + EmergencySuffix) is not { } planned
            || outcomes.GetValueOrDefault(isOn ? AllEarlyCase : AllEarlyCase
                + EmergencySuffix) is not { } early) yield break;
        string caveat = isOn ? "" : "Mainnet may have it on; the other answers assume that it is off. ";
        yield return new SheetPart("What does emergency sealing change?", caveat
            + $"With it on one consensus node, the plan halted in {HaltRisk.FormatRuns(planned.StuckRate)}. It seals "
            + "rejected blocks unverified" + (early.Runs.Any(Harm.IncorrectSeal.IsIn)
                ? ", and sealed incorrect results when the execution nodes upgraded too early." : "."))
        {
            Table =
            [
                ["Case", "Emergency sealing", "Runs that halted", "Sealing down for (median)",
                    "Unverified seals (most in a run)", "Runs with an incorrect seal"],
                .. from entry in Cases
                   from suffix in (string[])["", EmergencySuffix]
                   let outcome = outcomes.GetValueOrDefault(entry.Name + suffix)
                   where outcome is not null
                   select (string[])
                   [
                       entry.If, isOn || suffix is EmergencySuffix ? "on" : "off",
                       Invariant($"{outcome.StuckRunCount} of {outcome.Runs.Count}"),
                       outcome.MedianText(DivergenceMetrics.SealingDowntime),
                       Invariant($"{MaxUnverifiedSeals(outcome)}"),
                       Invariant($"{outcome.Runs.Count(Harm.IncorrectSeal.IsIn)} of {outcome.Runs.Count}"),
                   ],
            ],
            IsSimulated = true,
        };
    }

    /// <summary>The most blocks that any run sealed without approvals.</summary>
    public static int MaxUnverifiedSeals(RunbookResult outcome) =>
        (int)outcome.Runs.Max(run => run[PipelineMetrics.EmergencySeals.Name] ?? 0);
}
