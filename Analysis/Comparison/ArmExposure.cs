using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>One kind of start in an arm, with its counts over all runs.</summary>
/// <param name="Risk">The risk that an exposed start of this kind diverges, with its counts.</param>
/// <param name="DivergedNodes">Nodes whose first divergence followed such a start.</param>
/// <param name="Starts">The starts that are known to be exposed.</param>
internal sealed record KindExposure(CaseKind Kind, KindRate Risk, int DivergedNodes, int Starts);

/// <summary>How many execution nodes diverge per upgrade in one arm (a strategy or parameter set under
/// comparison).</summary>
/// <remarks>A start is exposed if the node then executes blocks under the wrong rules, or with a cold bug: one that
/// strikes only young processes. Where exposure ends by itself, the diverged nodes split into two factors: the exposed
/// starts, and the risk that one diverges. Only starts in the observation window count.</remarks>
/// <param name="Nodes">The number of execution nodes.</param>
/// <param name="DivergedPerUpgrade">Diverged execution nodes per upgrade.</param>
internal sealed record ArmExposure(ExposureSource Source, int Nodes, Estimate DivergedPerUpgrade)
{
    /// <summary>The share of the exposure that the window may miss without a caveat.</summary>
    /// <remarks>A convention, so that a few late starts do not put a caveat on a rate that they hardly move.</remarks>
    private const double NegligibleTail = 0.1;

    /// <summary>Exposed starts per upgrade; null unless exposure ends by itself.</summary>
    public Estimate? StartsPerUpgrade { get; private init; }

    /// <summary>The risk per exposed start; null without any.</summary>
    public KindRate? Risk { get; private init; }

    /// <summary>The kinds of start that were exposed, in the order of <see cref="CaseKind"/>.</summary>
    public IReadOnlyList<KindExposure> Kinds { get; private init; } = [];

    /// <summary>Whether the plan rules out that an execution node diverges.</summary>
    public bool IsZeroByConstruction { get; private init; }

    /// <summary>Whether execution nodes applied the old rules after the activation.</summary>
    public bool HasOutdatedNodes { get; private init; }

    /// <summary>Whether, beside a cold bug, nodes applied the wrong rules. The risk leaves those starts out.</summary>
    public bool HasOtherExposure { get; private init; }

    /// <summary>Whether starts outside the window are exposed too, although exposure ends by itself.</summary>
    public bool OutlastsWindow { get; private init; }

    /// <summary>Whether the planned pause at the upgrade height is longer than the age of the oldest backup, so that no
    /// backup with old blocks remains after it.</summary>
    public bool PauseOutlastsBackups { get; private init; }

    /// <summary>Whether the diverged nodes are the product of exposed starts and their risk.</summary>
    public bool IsExposureTimesRisk => Source is ExposureSource.OldBlocks && !HasOutdatedNodes;

    /// <summary>Whether answers give the risk per exposed start.</summary>
    public bool HasRisk => IsExposureTimesRisk || Source is ExposureSource.ColdBug;

    /// <summary>Whether a longer window would count more divergences.</summary>
    public bool GrowsWithWindow => !IsZeroByConstruction && (!IsExposureTimesRisk || OutlastsWindow);

    /// <summary>The exposed starts with a known distance to the activation; null without a formula for them.</summary>
    public RiskSample? Sample { get; private init; }

    /// <summary>Evaluates an arm; null if it has no runs or no execution nodes.</summary>
    /// <param name="runs">The runs behind <paramref name="counted"/>.</param>
    /// <param name="role">The rates of the execution nodes.</param>
    public static ArmExposure? Of(
        ArmRuns arm, Measurement[] runs, CountedRun[] counted, RoleDivergence? role, DivergenceWindow window)
    {
        if (role is not { Nodes.Total: > 0 }) return null;
        ExposureRule rule = counted[0].Rule;
        (int nodes, bool isZero) = (role.Nodes.Total / counted.Length, role.ByConstruction is not null);
        bool hasOutdatedNodes = counted.Any(run => run.HasOutdatedNodes);
        ArmExposure withoutSplit = new(rule.Source, nodes, MeanPerUpgrade(ExposureMetrics.DivergedPerUpgrade)!)
        { IsZeroByConstruction = isZero, HasOutdatedNodes = hasOutdatedNodes };
        if (rule.EndsByItself && hasOutdatedNodes) return withoutSplit;
        WindowedCase[] exposed = [.. counted.SelectMany(run => run.ExposedCases)];
        // Starts that were still to come when the run ended give no risk.
        bool hasRisk = counted.Any(run => run.ExposedStarts > 0);
        UpgradeSpec? upgrade = arm.Plans.FirstOrDefault()?.Upgrade;
        SimDuration? oldestBackup = arm.Plans.Select(OldestBackup).FirstOrDefault();
        return withoutSplit with
        {
            StartsPerUpgrade = MeanPerUpgrade(ExposureMetrics.ExposedStarts),
            Risk = hasRisk ? RiskOf(exposed) : null,
            Kinds = hasRisk ? KindsOf(exposed, counted, rule) : [],
            HasOtherExposure = rule.Source is ExposureSource.ColdBug
                && (hasOutdatedNodes || counted.Any(run => run.Cases.Any(RunsNewImageOnOldBlocks))),
            OutlastsWindow = rule.EndsByItself && (MissesStarts(exposed) || MissesRestores(runs, oldestBackup, window)),
            PauseOutlastsBackups = upgrade?.Strategy is HeightCoordinatedUpgrade
                && runs[0].PlannedPause >= oldestBackup?.TotalSeconds,
            Sample = rule.EndsByItself ? RiskSample.Of(arm, runs, counted) : null,
        };

        bool RunsNewImageOnOldBlocks(WindowedCase windowed) =>
            windowed.IsCounted && rule.RunsNewImageOnOldBlocks(windowed.Case);

        Estimate? MeanPerUpgrade(MetricDefinition metric)
        {
            (CensoredValue, double)[] countsWithWorst = [.. counted
                .Select(run => UpgradeCounts.Count(run, metric, nodes, isZero))
                .OfType<(CensoredValue Count, double Worst)>()
                .Select(run =>
                    (run.Count, ExposableNodes.Limited(run.Count.Value, run.Worst, role.ExposableNodeCount)))];
            return UpgradeCounts.Mean(countsWithWorst, metric, role.ExposableNodeCount ?? nodes, isZero);
        }
    }

    private static KindRate? RiskOf(WindowedCase[] exposed) =>
        exposed.Any(windowed => windowed.IsCounted) ? KindRate.Pooled(exposed[0].Case.Kind, exposed) : null;

    private static KindExposure[] KindsOf(WindowedCase[] exposed, CountedRun[] runs, ExposureRule rule)
    {
        HashSet<WindowedCase> firstDivergences =
            new(runs.SelectMany(run => run.FirstDivergences(Role.Execution)), ReferenceEqualityComparer.Instance);
        return
        [
            .. from start in exposed
               where start.IsCounted
               group start by start.Case.Kind into kind
               orderby kind.Key
               select new KindExposure(kind.Key, RiskOf([.. kind])!, kind.Count(firstDivergences.Contains),
                   kind.Count(windowed => rule.Exposes(windowed.Case) && !windowed.IsPending)),
        ];
    }

    /// <summary>The age of the oldest backup that an execution node restores at random; null if none does.</summary>
    private static SimDuration? OldestBackup(RunSpec plan)
    {
        if (plan.Upgrade!.Operators.Restores is not { } restores) return null;
        bool restoresExecutors = restores.Nodes.Members.ToArray().Any(node => plan.Nodes[node].Role == Role.Execution);
        return restoresExecutors ? restores.OldestBackup : null;
    }

    /// <summary>Whether nodes have their first exposed start outside the window.</summary>
    private static bool MissesStarts(WindowedCase[] exposed)
    {
        WindowedCase[] firstStarts = [.. exposed.DistinctBy(windowed => (windowed.Run, windowed.Case.Node))];
        return firstStarts.Count(windowed => windowed.Outcome is CaseOutcome.OutsideWindow) > NegligibleTail
            * firstStarts.Length;
    }

    /// <summary>Whether the window closes while backups from before the typical run's activation are in use.</summary>
    private static bool MissesRestores(Measurement[] runs, SimDuration? oldestBackup, DivergenceWindow window)
    {
        SimTime[] activations =
            [.. runs.Select(run => run.Upgrade!.Changes.Max(change => change.ActivatedAt)).OfType<SimTime>().Order()];
        if (oldestBackup is not { } age || activations.Length == 0) return false;
        double observedSeconds =
            window.LatestCountedStart.TotalSeconds - activations[activations.Length / 2].TotalSeconds;
        return observedSeconds < (1 - NegligibleTail) * age.TotalSeconds;
    }
}
