using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>
/// A two-factor map: how often a metric lies within given limits, at each combination of factor levels.
/// </summary>
/// <param name="Cells">By level of the second factor, then of the first.</param>
public sealed record MapResult(
    string Metric, double? Min, double? Max, string XName, string YName, IReadOnlyList<MapCellResult> Cells)
{
    /// <summary>Whether the first factor's levels are parameter sets, which have no order.</summary>
    public bool IsXSets { get; init; }

    /// <summary>Whether the second factor's levels are parameter sets.</summary>
    public bool IsYSets { get; init; }

    /// <summary>The map with each level labelled as it was simulated, instead of as it was written.</summary>
    internal MapResult ForDisplay => this with
    {
        Cells = [.. Cells.Select(cell => cell with { X = Labels.X(cell.X), Y = Labels.Y(cell.Y) })],
        Labels = MapLabels.None,
    };

    private MapLabels Labels { get; init; } = MapLabels.None;

    internal static MapResult Of(MapStudy map) =>
        new(map.Outcome.Metric.Name, map.Outcome.Min, map.Outcome.Max, map.Factors.X, map.Factors.Y,
            [.. map.Cells.Select(ToResult)])
        { Labels = map.Labels };

    private static MapCellResult ToResult(MapCell cell)
    {
        RateResult met = new(cell.Met, cell.Runs, IntervalEstimate.OfShare(cell.Probability));
        return new(cell.X, cell.Y, met, Halted: cell.HaltedRuns, cell.Unmeasured, cell.LeftOut) { Set = cell.Set };
    }
}

/// <summary>One cell of a two-factor map.</summary>
/// <param name="X">The level of the first factor.</param>
/// <param name="Y">The level of the second.</param>
/// <param name="Met">Runs whose metric is within the map's limits.</param>
/// <param name="Halted">Counted runs whose chain halted.</param>
/// <param name="NotMeasured">Runs without the metric, which count as not met.</param>
/// <param name="LeftOut">Runs that are not counted: they forked, or ended before the fault.</param>
public sealed record MapCellResult(string X, string Y, RateResult Met, int Halted, int NotMeasured, int LeftOut)
{
    /// <summary>The name of the cell's parameter set.</summary>
    internal string Set { get; init; } = "";
}

/// <summary>One pass/fail criterion of a grid study, under one upgrade strategy.</summary>
/// <param name="Verdict">As in scoreboard.csv.</param>
/// <param name="Met">Seeds that meet the criterion.</param>
/// <param name="Seeds">Seeds with all required runs.</param>
public sealed record ScoreResult(string Criterion, string Strategy, string Verdict, int Met, int Seeds);

/// <summary>The rates of a <see cref="DivergenceResult"/>.</summary>
/// <param name="FromSeconds">The start of the observation window.</param>
/// <param name="UntilSeconds">The end of the window.</param>
/// <param name="Arms">The strategies, cells or parameter sets.</param>
public sealed record DivergenceRates(double FromSeconds, double UntilSeconds, IReadOnlyList<ArmRates> Arms)
{
    internal static DivergenceRates Of(DivergenceResult result) =>
        new(result.Window.From.TotalSeconds, result.Window.Until.TotalSeconds, [.. result.Arms.Select(RatesOf)])
        { LastHeight = result.Window.LastHeight };

    private static ArmRates RatesOf(DivergenceArm arm) => new(arm.Name, arm.Set, RateResult.Of(arm.RunsWithDivergence),
        RateResult.Of(arm.RunsHalted), RateResult.Of(arm.RunsInFallback), RateResult.Of(arm.RunsWithWrongSeal),
        [.. arm.Roles.Select(RoleRates.Of)])
    {
        LateFallbacks = arm.LateFallbacks,
        LateIncorrectSeals = arm.LateWrongSeals,
        RunsWithUnplannedChange = RateResult.Of(arm.RunsWithUnplannedChange),
        UnplannedChangeHeights = arm.UnplannedChanges,
        NodesOutsideWindow = arm.NodesOutsideWindow,
        RunsNotActivated = arm.RunsNotActivated,
        SkippedActions = arm.SkippedActions,
        StuckNodes = arm.StuckNodes,
        Drawback = arm.Drawback,
        Recovery = RecoveryResult.Of(arm.Recovery),
        Impact = ImpactResult.Of(arm.Impact),
        Exposure = ExposureResult.Of(arm.Exposure),
        CalculatedRisks = CalculatedRisk.Compute(arm),
    };

    /// <summary>The last block height of the observation window; null if the window is bounded by time.</summary>
    public ulong? LastHeight { get; init; }
}

/// <summary>
/// The divergence and failure rates of one strategy, cell or parameter set, in the observation window.
/// </summary>
/// <param name="Name">The arm's name in reports.</param>
/// <param name="Set">The set's name in commands and CSV files.</param>
/// <param name="RunsWithDivergence">Runs in which any node diverged.</param>
/// <param name="RunsHalted">Runs that were halted when the window closed, or that operators had to repair.</param>
/// <param name="RunsInFallback">Runs that had entered epoch fallback mode.</param>
/// <param name="RunsWithIncorrectSeal">Runs that had sealed an incorrect result.</param>
public sealed record ArmRates(string Name, string Set, RateResult RunsWithDivergence, RateResult RunsHalted,
    RateResult RunsInFallback, RateResult RunsWithIncorrectSeal, IReadOnlyList<RoleRates> Roles)
{
    /// <summary>Runs that entered epoch fallback mode after the observation window.</summary>
    public int LateFallbacks { get; init; }

    /// <summary>Runs that sealed their first incorrect result after the observation window.</summary>
    public int LateIncorrectSeals { get; init; }

    /// <summary>Nodes that diverged only outside the observation window.</summary>
    public int NodesOutsideWindow { get; init; }

    /// <summary>Runs in which a planned rule change never took effect, without a halt or call-off.</summary>
    public int RunsNotActivated { get; init; }

    /// <summary>Planned operator actions that were not carried out.</summary>
    public int SkippedActions { get; init; }

    /// <summary>
    /// Nodes of any role that were stuck at the end of a run, even if only after the observation window.
    /// </summary>
    public int StuckNodes { get; init; }

    /// <summary>The release's performance impact; null unless an image has its own processing or start-up times.
    /// </summary>
    public ImpactResult? Impact { get; init; }

    /// <summary>The arm's known disadvantage as text, independent of the runs.</summary>
    public string? Drawback { get; init; }

    /// <summary>Runs whose sealed chain adopted new rules at an unplanned height.</summary>
    public RateResult? RunsWithUnplannedChange { get; init; }

    /// <summary>The height of each unplanned change.</summary>
    public IReadOnlyList<ulong> UnplannedChangeHeights { get; init; } = [];

    /// <summary>The outcome of the operators' recoveries; null without a recovery runbook.</summary>
    public RecoveryResult? Recovery { get; init; }

    /// <summary>The diverged execution nodes per upgrade, with exposure and risk; null without such nodes.</summary>
    [System.Text.Json.Serialization.JsonInclude]
    internal ExposureResult? Exposure { get; init; }

    [System.Text.Json.Serialization.JsonInclude]
    internal IReadOnlyList<CalculatedRisk> CalculatedRisks { get; init; } = [];
}

/// <summary>The divergence rates of one node role.</summary>
/// <param name="Diverged">Distinct nodes that diverged, summed over runs.</param>
/// <param name="Exposed">Nodes that ran the wrong rules, whether or not they diverged.</param>
/// <param name="Cases">The rates by node event, such as a restart.</param>
/// <param name="SecondsToDetection">The Kaplan-Meier median; null without a divergence.</param>
/// <param name="Censoring">Whether that median is only a bound.</param>
public sealed record RoleRates(Role Role, RateResult Diverged, RateResult Exposed, IReadOnlyList<CaseRate> Cases,
    double? SecondsToDetection, CensoringKind Censoring)
{
    /// <summary>Distinct nodes that were stuck when the observation window closed; null if not stored.</summary>
    public RateResult? Stuck { get; init; }

    /// <summary>Why no node of this role could diverge; null if the plan does not rule it out.</summary>
    public StructuralZero? ByConstruction { get; init; }

    /// <summary>The rate per rejoin, which pools restarts, restores, copies and joins; null without any.</summary>
    [System.Text.Json.Serialization.JsonInclude]
    internal RateResult? PerRejoin { get; init; }

    internal static RoleRates Of(RoleDivergence role) => new(
        role.Role, RateResult.Of(role.Nodes), RateResult.Of(role.Exposed), [.. role.Kinds.Select(CaseRate.Of)],
        IntervalEstimate.FiniteOrNull(role.MedianTimeToDetection?.Value),
        role.MedianTimeToDetection?.Censoring ?? CensoringKind.None)
    {
        Stuck = role.Stuck is { } stuck ? RateResult.Of(stuck) : null,
        ByConstruction = role.ByConstruction,
        PerRejoin = RateResult.Of(role.Rejoins),
    };
}

/// <summary>How often nodes diverged after one kind of event: upgrade, restart, restore or join.</summary>
public sealed record CaseRate(CaseKind Kind, RateResult Diverged)
{
    /// <summary>The events that the rate excludes because their node is stuck.</summary>
    public int Stuck { get; init; }

    /// <summary>Why this rate must be zero; null unless the runs' configuration rules out divergence.</summary>
    public StructuralZero? ByConstruction { get; init; }

    /// <summary>Whether reports refer to the rate of upgraded nodes instead of this one. That is so for the rate of
    /// nodes still on the old version, if no such node used the wrong rules and some were upgraded later.</summary>
    public bool RepeatsUpgrades { get; init; }

    /// <summary>The rate of restarts, restores, copies or joins, split by whether the node's image and state were old
    /// or new; empty if the states are not stored.</summary>
    public IReadOnlyList<GroupRate> Groups { get; init; } = [];

    internal static CaseRate Of(KindRate rate) => new(rate.Kind, DivergedRateOf(rate))
    {
        Stuck = rate.Stuck,
        ByConstruction = rate.ByConstruction,
        RepeatsUpgrades = rate.RepeatsUpgrades,
        Groups =
        [
            .. rate.Groups.Select(part => new GroupRate(part.Group!.Value.IsImageNew, part.Group.Value.IsStateOld,
                DivergedRateOf(part), part.Stuck, part.ByConstruction)),
        ],
    };

    private static RateResult DivergedRateOf(KindRate rate) =>
        RateResult.Of(rate.Diverged) with { Censored = rate.Censored };
}

/// <summary>The part of a <see cref="CaseRate"/> with one combination of old or new image and state.</summary>
public sealed record GroupRate(
    bool IsImageNew, bool? IsStateOld, RateResult Diverged, int Stuck, StructuralZero? ByConstruction);
