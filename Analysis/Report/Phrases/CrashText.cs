using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The wording of crash loops.</summary>
internal static class CrashText
{
    /// <summary>For instance <c>nodes crashed repeatedly on a bug</c>.</summary>
    public static string Clause(IEnumerable<Measurement> runs)
    {
        IEnumerable<CrashCause> causes = runs.SelectMany(CrashLoops.FindAll)
            .Select(crashes => crashes.Cause).Distinct().Order();
        return $"nodes crashed repeatedly {Joined(causes.Select(DescribeCause), "or")}";
    }

    /// <summary>Why all nodes crashed, after a space; empty if they had several reasons.</summary>
    public static string DescribeCommonCause(IEnumerable<Measurement> runs) =>
        runs.SelectMany(CrashLoops.FindAll).Select(crashes => crashes.Cause).Distinct().ToArray() is [var only]
            ? $" {DescribeCause(only)}" : "";

    /// <summary>The commonest reason why nodes are stuck, after a comma: the error on which they exit, or else the
    /// start after which they got stuck. Null if unknown.</summary>
    public static string? WhyStuck(IEnumerable<Measurement> runs)
    {
        IEnumerable<string> reasons =
            from run in runs
            from node in run.Health?.StuckNodes ?? []
            let crashes = run.Health!.Crashes.FirstOrDefault(nodeCrashes => nodeCrashes.Node == node)
            let stuckCase = run.Divergence?.Cases.LastOrDefault(nodeCase => nodeCase.IsStuck && nodeCase.Node == node)
            where crashes is not null || stuckCase is not null
            select crashes is null ? $", {stuckCase.Kind.Traits().PhraseForOne} image {stuckCase.Image}"
                : $", as they exit {DescribeCause(crashes.Cause)}";
        return reasons.GroupBy(reason => reason).MaxBy(same => same.Count())?.Key;
    }

    /// <summary>For instance <c>20 crashes of 4 nodes in the worst run</c>.</summary>
    public static string DescribeWorstRun(SharedSymptom loop)
    {
        IReadOnlyList<string> nodes = loop.Worst.Nodes;
        string who = nodes is [var only] ? only : Count(nodes.Count, "node");
        return CountCrashes(loop.Worst, who) + (loop.ByRun.Count > 1 ? " in the worst run" : "");
    }

    public static string CountCrashes(RunSymptom loop, string nodes) =>
        FormattableString.Invariant($"{loop.Size!.Value.Value:N0} crashes of {nodes}");

    private static string DescribeCause(CrashCause cause) => cause switch
    {
        CrashCause.Bug => "on a bug",
        CrashCause.NoBeaconKey => "for lack of a beacon key",
        CrashCause.NotInSnapshot => "on a snapshot without their identity",
        CrashCause.DivergedState => "on their diverged state",
        _ => "on an unrecoverable error",
    };
}
