using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;
using FlowSim.Upgrades;
using MathNet.Numerics.Distributions;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that enough execution nodes work while others load a restored state.</summary>
internal static class RestoreRules
{
    /// <summary>Random restores get a warning if at least this share of runs would stall.</summary>
    private const double MinStallChance = 0.05;

    private const string ShorterLoadAdvice = "write a shorter 'load-state' under 'processing'";

    /// <summary>Warns if restored, copied or lost disks leave fewer execution nodes than a seal needs.</summary>
    public static IEnumerable<Note> WarnOfTooFewExecutors(PlannedRun run)
    {
        // In runs stored by old releases, a restored node did not load its state.
        if (OldPlanning.RestoresWithoutLoading
            || run.Spec.Pipeline is not { Sealing.RequiredExecutors: var requiredExecutors })
            return [];
        string? stall = DescribeScriptedStall(run, requiredExecutors) ?? DescribeRandomStall(run, requiredExecutors);
        return stall is null ? [] : [new Note("restored nodes", stall)];
    }

    private static string? DescribeScriptedStall(PlannedRun run, int requiredExecutors)
    {
        (NodeSet Nodes, Window During)[] absences = [.. Absences(run.Spec).Where(entry => entry.During.From < run.End)];
        foreach (SimTime at in absences.Select(absence => absence.During.From).Order())
        {
            int[] executors = MemberRules.MembersAt(run, Role.Execution, at);
            int working = executors.Count(node =>
                !absences.Any(absence => absence.During.Contains(at) && absence.Nodes.Contains(node)));
            if (working >= int.Min(requiredExecutors, executors.Length)) continue;
            return Invariant($"from {PlannedLength.Format(at)}, only {working} of {executors.Length} execution nodes ")
                + Invariant($"work, and a seal needs receipts from {requiredExecutors}: ")
                + "sealing stalls while the others load the "
                + $"state of their new disk, for about {LoadText(run)}; take fewer nodes at once, "
                + $"or {ShorterLoadAdvice}";
        }

        return null;
    }

    /// <summary>The periods in which nodes are offline for a new disk, with the typical downtime and loading.</summary>
    private static IEnumerable<(NodeSet Nodes, Window During)> Absences(RunSpec spec)
    {
        SimDuration load = spec.LongestLoadTime(Distributions.MedianDraw, StateReload.NewDisk);
        foreach (OperatorAct act in spec.Upgrade?.Acts.Where(act => act.ReplacesDisk) ?? [])
            yield return (act.Nodes, new Window(act.At, act.At + Downtime(spec) + load));
        foreach (NodeFault fault in spec.NodeFaults.Where(fault => fault.Effect.Loses is DiskLoss.Everything))
        {
            if (fault.During.Until != SimTime.Never)
                yield return (fault.Nodes, new Window(fault.During.From, fault.During.Until + load));
        }
    }

    private static string? DescribeRandomStall(PlannedRun run, int requiredExecutors)
    {
        if (run.Spec.Upgrade?.Operators.Restores is not { } restores) return null;
        int[] executors = MemberRules.MembersAt(run, Role.Execution, run.End);
        int restored = executors.Count(restores.Nodes.Contains), spare = executors.Length - requiredExecutors;
        // Restores cause a stall only if enough execution nodes exist, and more than the spare ones can be restored.
        if (spare < 0 || restored <= spare || restores.During.From >= run.End) return null;

        // If loading takes no longer than a restart, it adds no notable stall.
        if (RealLoadTime(run) <= Downtime(run.Spec)) return null;
        SimDuration offline =
            run.Spec.LongestLoadTime(Distributions.MedianDraw, StateReload.NewDisk) + Downtime(run.Spec);
        SimDuration period = SimTime.Min(run.End, restores.During.Until) - restores.During.From;
        double meanSecondsBetween = restores.MeanBetween.TotalSeconds;
        double stallChance = ChanceOfStall(restored, spare, offline.TotalSeconds / meanSecondsBetween,
            period.TotalSeconds / meanSecondsBetween);
        if (stallChance < MinStallChance) return null;
        string runs = stallChance >= 0.95 ? "nearly every run" : Invariant($"about {100 * stallChance:0}% of runs");
        return Invariant(
            $"in {runs}, restores leave fewer than the {requiredExecutors} execution nodes that a seal needs: ")
            + $"sealing stalls while they load their state, which takes about {LoadText(run)}; restore less often, "
            + $"add execution nodes, or {ShorterLoadAdvice}";
    }

    /// <summary>The chance that more than the spare nodes are offline at some time in a period.</summary>
    /// <remarks>The first stall begins when a restore meets a network that has no node to spare. All nodes work when
    /// the period begins, so the rate of that grows until the first restored nodes are back.</remarks>
    /// <param name="nodes">The nodes that are restored, each independently.</param>
    /// <param name="spare">How many of them may be offline at once.</param>
    /// <param name="offline">How long a restore keeps a node offline, in mean times between its restores.</param>
    /// <param name="period">The period's length, in the same unit.</param>
    private static double ChanceOfStall(int nodes, int spare, double offline, double period)
    {
        const int Steps = 20;
        double rampUp = Math.Min(offline, period);
        // Integrate the rate by the midpoint rule while it grows. Afterwards it is constant.
        double meanGrowingRate = Enumerable.Range(0, Steps).Average(step => StallRateAt(rampUp * (step + 0.5) / Steps));
        double expectedStalls = (rampUp * meanGrowingRate) + ((period - rampUp) * StallRateAt(offline));
        return 1 - Math.Exp(-expectedStalls);

        // The working nodes' rate of restores, times the chance that exactly the spare ones are offline, given no
        // stall.
        double StallRateAt(double time)
        {
            double offlineChance = 1 - Math.Exp(-time), liveChance = Binomial.CDF(offlineChance, nodes, spare);
            // If nearly all nodes are always offline, both chances round to zero.
            return (nodes - spare) * (liveChance > 0 ? Binomial.PMF(offlineChance, nodes, spare) / liveChance : 1);
        }
    }

    private static SimDuration Downtime(RunSpec spec) =>
        OperatorRules.MedianOf(spec.Upgrade!.Operators.DowntimeOf(Role.Execution));

    /// <summary>The median time to load a state in real time. This is a rollback's load time, which compression does
    /// not shorten.</summary>
    private static SimDuration RealLoadTime(PlannedRun run) =>
        run.Spec.LongestLoadTime(Distributions.MedianDraw, StateReload.RollBack);

    private static string LoadText(PlannedRun run) =>
        StudyText.Interval(StudySchedule.RoundUpToSeconds(RealLoadTime(run)));
}
