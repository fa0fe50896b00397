using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>The random restores of a run whose backups would be older than its first block.</summary>
/// <remarks>A restored node then executes too few old blocks, and the run ends while such backups are still in use. So
/// its simulated divergence is a lower bound, and the calculated risk adds the blocks that are missing.</remarks>
internal sealed class OlderBackups
{
    /// <summary>Backups up to this age miss so few blocks that a rate needs no caveat.</summary>
    public static readonly SimDuration NegligibleAge = SimDuration.FromSeconds(600);

    /// <summary>The exposure before a divergence, and the harms that can follow one.</summary>
    private static readonly MetricDefinition[] Consequences =
    [
        ExposureMetrics.ExposedStarts, ExposureMetrics.Risk.Metric, WindowMetrics.Halted, WindowMetrics.IncorrectSeal,
        WindowMetrics.HaltOrIncorrectSeal, HealthObserver.Symptoms,
    ];

    private readonly Measurement run;
    private readonly RunSpec plan;
    private readonly List<DueEvent> restores = [];

    private OlderBackups(Measurement run, RunSpec plan, RestoreRate rate)
    {
        (this.run, this.plan) = (run, plan);
        RolesAtRisk = [.. rate.Nodes.Members.ToArray().Select(node => plan.Nodes[node].Role)
            .Where(role => role is Role.Execution or Role.Verification)
            .Where(role => StructuralZeros.Find([plan], role, CaseKind.Restore, group: null) is null)];
        // Draws the seed's restores again, as the record lacks their backups' ages.
        EventScreen.OfRestores(plan, Role.Execution, new Window(SimTime.Zero, run.Upgrade!.End))!
            .AddDue(run.Key.Seed, restores);
    }

    /// <summary>The role of each node that such a backup could make diverge.</summary>
    public IReadOnlyList<Role> RolesAtRisk { get; }

    /// <summary>A run's older backups; null if the run is as long before its activation as the oldest backup, or if no
    /// restore can make a node diverge.</summary>
    public static OlderBackups? Of(Measurement run, RunSpec? plan)
    {
        if (plan?.Upgrade?.Operators.Restores is not { } rate) return null;
        SimTime activation = run.Upgrade!.Changes.Min(change => change.ActivatedAt) ?? run.Upgrade.End;
        bool isAgeNegligible = rate.OldestBackup.Times(rate.Compression ?? 1) <= NegligibleAge;
        if (isAgeNegligible || SimTime.Zero + rate.OldestBackup <= activation) return null;
        return new OlderBackups(run, plan, rate) is { RolesAtRisk.Count: > 0 } older ? older : null;
    }

    /// <summary>Whether a metric could be higher if the chain were as old as the backups.</summary>
    public static bool MayUnderstate(MetricDefinition metric,
        Measurement run) => !RatioOfSums.IsZeroByConstruction(run, metric.Name)
        && (DivergenceCaps.Metrics.Contains(metric)
            || Consequences.Contains(RequestedPeriods.WholeRunOf(metric.Name) ?? metric));

    /// <summary>Marks an exposed restore that did not diverge as censored, as it might have on the missing
    /// blocks.</summary>
    public static WindowedCase Censor(WindowedCase windowed) =>
        windowed is { Outcome: CaseOutcome.NotDiverged, Case: { Kind: CaseKind.Restore, Exposure: not null } }
            ? windowed with { Outcome = CaseOutcome.Censored }
            : windowed;

    /// <summary>The blocks from before the run that an execution node would also have executed after a start.</summary>
    public long CountMissingBlocks(DivergenceCase start)
    {
        if (start.Kind is not CaseKind.Restore || CountedRun.AlreadyExecutedAbove(start, run) is not null) return 0;
        if (run.Upgrade!.Changes is not [{ Height: { } height, ActivatedAt: { } activatedAt }]) return 0;
        int node = Absences.IndexOf(plan, start);
        // A node that joined has no backup from before that.
        if (plan.Nodes[node].FirstEpoch > 0) return 0;
        DueEvent restore = restores.LastOrDefault(due => due.Node == node && due.At <= start.BeganAt);
        double secondsBeforeRun = Math.Max(0, restore.Age.TotalSeconds - restore.At.TotalSeconds);
        // At the run's own block rate up to the activation.
        return (long)(secondsBeforeRun * height / activatedAt.TotalSeconds);
    }
}
