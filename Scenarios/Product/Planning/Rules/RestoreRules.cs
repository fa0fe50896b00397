using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;
using MathNet.Numerics.Distributions;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that enough execution nodes work while others load a restored state.</summary>
internal static class RestoreRules
{
    private const ulong Median = 1UL << 63;

    /// <summary>The expected number of such stalls per run from which random restores are reported.</summary>
    private const double Noticeable = 0.05;

    private const string ShorterLoad = "write a shorter 'load-state' under 'processing'";

    /// <summary>Warns if restored, copied or lost disks leave fewer execution nodes than a seal needs.</summary>
    public static IEnumerable<Note> TooFewExecutors(PlannedRun run)
    {
        if (run.Spec.Pipeline is not { Sealing.RequiredExecutors: var needed }) return [];
        return (OfScripted(run, needed) ?? OfRandom(run, needed)) is { } text ? [new Note("restored nodes", text)] : [];
    }

    private static string? OfScripted(PlannedRun run, int needed)
    {
        (NodeSet Nodes, Window During)[] absences = [.. Absences(run.Spec).Where(one => one.During.From < run.End)];
        foreach (SimTime at in absences.Select(one => one.During.From).Order())
        {
            int[] executors = MemberRules.MembersAt(run, Role.Execution, at);
            int left = executors.Count(node =>
                !absences.Any(one => one.During.Contains(at) && one.Nodes.Contains(node)));
            if (left >= int.Min(needed, executors.Length)) continue;
            return Invariant($"from {PlannedLength.Format(at)}, only {left} of {executors.Length} execution nodes ")
                + Invariant($"work, and a seal needs receipts from {needed}: sealing stalls while the others load the ")
                + $"state of their new disk, for about {LoadText(run)}; take fewer nodes at once, or {ShorterLoad}";
        }

        return null;
    }

    /// <summary>When nodes are away for a new disk, with the typical downtime and loading.</summary>
    private static IEnumerable<(NodeSet Nodes, Window During)> Absences(RunSpec spec)
    {
        SimDuration load = spec.LongestLoad(Median, StateReload.NewDisk);
        foreach (OperatorAct act in spec.Upgrade?.Acts.Where(act => act.ReplacesDisk) ?? [])
            yield return (act.Nodes, new Window(act.At, act.At + Downtime(spec) + load));
        foreach (NodeFault fault in spec.NodeFaults.Where(fault => fault.Effect.Loses is DiskLoss.Everything))
        {
            if (fault.During.Until != SimTime.Never)
                yield return (fault.Nodes, new Window(fault.During.From, fault.During.Until + load));
        }
    }

    /// <remarks>Each node is away for a share of the time, independently. A stall begins when a restore meets a network
    /// that has no node to spare.</remarks>
    private static string? OfRandom(PlannedRun run, int needed)
    {
        if (run.Spec.Upgrade?.Operators.Restores is not { } restores) return null;
        int[] executors = MemberRules.MembersAt(run, Role.Execution, run.End);
        int restored = executors.Count(restores.Nodes.Contains), spare = executors.Length - needed;
        if (spare < 0 || restored <= spare) return null;

        // A loading that is no longer than a restart adds no stall worth telling.
        if (RealLoad(run) <= Downtime(run.Spec)) return null;
        double away = (RealLoad(run) + Downtime(run.Spec)).TotalSeconds / (restores.Compression ?? 1);
        double share = away / (away + restores.MeanBetween.TotalSeconds);
        double period = (SimTime.Min(run.End, restores.During.Until) - restores.During.From).TotalSeconds;
        double stalls = Binomial.PMF(share, restored, spare) * (restored - spare)
            * period / restores.MeanBetween.TotalSeconds;
        if (stalls < Noticeable) return null;
        return Invariant($"about {stalls:0.##} times per run, restores leave fewer than the {needed} execution nodes ")
            + $"that a seal needs, as each loads its state for about {LoadText(run)}; restore less often, add "
            + $"execution nodes, or {ShorterLoad}";
    }

    private static SimDuration Downtime(RunSpec spec) =>
        OperatorRules.Typical(spec.Upgrade!.Operators.DowntimeOf(Role.Execution));

    /// <summary>The loading time, which time compression has not shortened.</summary>
    private static SimDuration RealLoad(PlannedRun run) => run.Spec.LongestLoad(Median, StateReload.RollBack);

    private static string LoadText(PlannedRun run) => StudyText.Interval(StudySchedule.Seconds(RealLoad(run)));
}
