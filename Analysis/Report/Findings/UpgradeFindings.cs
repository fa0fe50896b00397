using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Words the problems of an upgrade that <see cref="UpgradeDetector"/> finds.</summary>
internal static class UpgradeFindings
{
    public static Occurrence DescribeNotActivated(Finding found) => new(found)
    {
        Detail = found switch
        {
            { IsByGate: true } => "the health gate stopped the rollout",
            { IsConsequence: true } => "sealing halted first",
            _ => null,
        },
    };

    public static Occurrence DescribeDivergence(Finding found) => found.Problem is null ? new(found)
        : new(found) { Detail = "they reported chunk faults, or a state that differs from the seals" };

    public static Occurrence DescribeSkippedActions(Finding found) => new(found)
    { Detail = found.IsByGate || found.Evidence.Runs > 1 ? null : Count(found.Evidence.Count!.Value, "action") };

    /// <summary>One sentence for each kind of deviation from the plan.</summary>
    public static RichText SayPlanDeviations(FindingText text) => RichText
        .Join(" ", text.Occurrences.Select(DescribeDeviation)
        .GroupBy(entry => entry.What, entry => entry.Where)
        .Select(same => text.ForOnly(same).SentenceWithRuns(same.Key)));

    public static IEnumerable<Occurrence> CompressionBias(ScenarioResult result) =>
        (result.TimeCompression ?? result.Divergence?.Compression) is { ExceedsRule: true, Factor: var factor }
            ? [new Occurrence(new FindingScope(), new FindingEvidence { Value = factor })
            {
                Detail = Invariant($"Time is compressed {factor}x, which is too much for this study, so any rate may ")
                    + "be biased; lower 'time-compression'.",
            }]
            : [];

    /// <summary>The sentence opening for a deviation from the plan, and the occurrence with the detail that goes with
    /// it.</summary>
    public static (string What, Occurrence Where) DescribeDeviation(Occurrence occurrence) => occurrence switch
    {
        { IsByGate: true } => ("An upgraded node failed, so the health gate stopped the rollout", occurrence),
        { Runs: [_, ..] runs } when runs.All(run => run.Size is not null) =>
            ("The procedure left nodes on the old image",
            occurrence with
            { Detail = $"up to {Count((int)runs.Max(run => run.Size!.Value.Value), "node")} in a run" }),
        _ => ("Operators did not carry out planned actions", occurrence),
    };
}
