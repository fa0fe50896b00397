using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Text;

/// <summary>The wording of crash loops.</summary>
internal static class CrashText
{
    /// <summary>For instance <c>nodes crashed repeatedly on a bug</c>.</summary>
    public static string Clause(IEnumerable<AffectedRun> runs)
    {
        IEnumerable<CrashCause> causes = runs.SelectMany(run => run.CrashCauses).Distinct().Order();
        return $"nodes crashed repeatedly {Joined(causes.Select(DescribeCause), "or")}";
    }

    /// <summary>Why all nodes crashed, after a space; empty if they had several reasons.</summary>
    public static string DescribeCommonCause(IEnumerable<AffectedRun> runs) =>
        runs.SelectMany(run => run.CrashCauses).Distinct().ToArray() is [var only] ? $" {DescribeCause(only)}" : "";

    /// <summary>For instance <c>20 crashes of 4 nodes in the worst run</c>.</summary>
    public static string DescribeWorstRun(IReadOnlyList<AffectedRun> runs)
    {
        AffectedRun worst = runs.MaxBy(run => run.Size?.Value)!;
        string who = worst.Nodes is [var only] ? only : Count(worst.Nodes.Count, "node");
        return CountCrashes(worst.Size!.Value, who) + (runs.Count > 1 ? " in the worst run" : "");
    }

    public static string CountCrashes(CensoredValue crashes, string nodes) =>
        FormattableString.Invariant($"{crashes.Value:N0} crashes of {nodes}");

    public static string DescribeCause(CrashCause cause) => cause switch
    {
        CrashCause.Bug => "on a bug",
        CrashCause.NoBeaconKey => "for lack of a beacon key",
        CrashCause.NotInSnapshot => "on a snapshot without their identity",
        CrashCause.DivergedState => "on their diverged state",
        _ => "on an unrecoverable error",
    };
}
