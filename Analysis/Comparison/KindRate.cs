using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>
/// How often one kind of node event, such as a restart, led to a divergence. Each such event is a case.
/// </summary>
/// <param name="Diverged">Diverged cases among the counted ones.</param>
/// <param name="Censored">Counted cases that might still have diverged. With any, the rate is a lower bound.</param>
/// <param name="Uncounted">Events in the window that the rate leaves out: the node had diverged before, or processed no
/// block.</param>
internal sealed record KindRate(CaseKind Kind, Frequency Diverged, int Censored, int Uncounted)
{
    /// <summary>The number of events (such as restarts) that the rate excludes because their node is stuck.</summary>
    internal int Stuck { get; init; }

    /// <summary>Why this rate must be zero; null unless the runs' configuration rules out divergence.</summary>
    internal StructuralZero? ByConstruction { get; init; }

    /// <summary>
    /// The subgroup that this rate covers, such as a new image on an old node state; null for the overall rate.
    /// </summary>
    internal CaseGroup? Group { get; init; }

    /// <summary>
    /// The rate split by whether the node's image and state were old or new. Only restarts, restores, copies and joins
    /// are split. Empty if the cases' states are not stored.
    /// </summary>
    internal IReadOnlyList<KindRate> Groups { get; init; } = [];

    /// <summary>
    /// Whether reports replace this rate with a reference to the rate of upgraded nodes. That applies only to the rate
    /// of nodes still on the old version at activation, if none used the wrong rules or diverged and some were upgraded
    /// later.
    /// </summary>
    internal bool RepeatsUpgrades { get; init; }

    internal bool HasCases => Diverged.Total + Uncounted + Stuck > 0;

    /// <summary>Computes the divergence rate of one case kind, overall and by image and state.</summary>
    /// <param name="casesOfRole">All cases of the role, each run's in the order in which they began.</param>
    /// <param name="plans">The inputs of the runs.</param>
    internal static KindRate Of(Role role, CaseKind kind, WindowedCase[] casesOfRole, IReadOnlyList<RunSpec> plans)
    {
        WindowedCase[] cases = [.. casesOfRole.Where(windowed => windowed.Case.Kind == kind)];
        bool isSplit = kind.Traits().IsRejoin && cases.All(windowed => windowed.Case.Group is not null);
        return Rate(cases, group: null) with
        {
            Groups = isSplit ? RatesByGroup() : [],
            RepeatsUpgrades = kind == CaseKind.OldVersion && !cases.Any(windowed => WasExposedOrDiverged(windowed.Case))
                && casesOfRole.GroupBy(windowed => (windowed.Run, windowed.Case.Node)).Any(IsUpgradedLater),
        };

        KindRate[] RatesByGroup() => [.. cases.GroupBy(windowed => windowed.Case.Group!.Value)
            .OrderBy(sameGroup => Rank(sameGroup.Key))
            .Select(sameGroup => Rate([.. sameGroup], sameGroup.Key)).Where(rate => rate.HasCases)];

        bool IsUpgradedLater(IEnumerable<WindowedCase> casesOfNode) => casesOfNode
            .SkipWhile(windowed => windowed.Case.Kind != kind)
            .Any(windowed => windowed.Case.Kind == CaseKind.Upgrade && windowed.IsCounted);

        KindRate Rate(WindowedCase[] items, CaseGroup? group) => Pooled(kind, items) with
        {
            Group = group,
            ByConstruction = UnlessContradicted(StructuralZeros.Find(plans, role, kind, group), items),
        };
    }

    /// <summary>Pools some rates, given all their cases; null for none.</summary>
    internal static KindRate? Sum(KindRate[] parts, IEnumerable<WindowedCase> cases) => parts switch
    {
        [] => null,
        [var only] => only,
        _ => Pooled(parts[0].Kind, [.. cases]) with
        {
            ByConstruction = parts.All(part => part.ByConstruction is not null) ? parts[0].ByConstruction : null,
        },
    };

    internal static KindRate Pooled(CaseKind kind, IReadOnlyList<WindowedCase> cases) => new(kind,
        Frequency.Of(CountByRun(cases, CaseOutcome.Diverged))
            .WithWorstCase(CountByRun(cases, CaseOutcome.Diverged, CaseOutcome.Censored)),
        cases.Count(windowed => windowed.Outcome == CaseOutcome.Censored),
        cases.Count(windowed => windowed.Outcome is CaseOutcome.AlreadyDiverged or CaseOutcome.NotObserved))
    { Stuck = cases.Count(windowed => windowed.Outcome == CaseOutcome.Stuck) };

    private static (int, int)[] CountByRun(IReadOnlyList<WindowedCase> cases, params CaseOutcome[] eventOutcomes) =>
        [.. cases.Where(windowed => windowed.IsCounted).GroupBy(windowed => windowed.Run)
            .Select(run => (run.Count(windowed => eventOutcomes.Contains(windowed.Outcome)), run.Count()))];

    /// <summary>
    /// Returns <c>reason</c>, which says why a rate must be zero, or null if the runs contradict it. They can, because
    /// a run's configuration does not tell whether a version boundary is announced in time.
    /// </summary>
    internal static StructuralZero? UnlessContradicted(StructuralZero? reason, IEnumerable<WindowedCase> cases)
    {
        // If all images have the same rules, exposure is harmless, and only a divergence contradicts the reason.
        bool isContradicted = cases.Any(windowed =>
            reason == StructuralZero.SameRules ? windowed.Case.Divergence is not null
                : WasExposedOrDiverged(windowed.Case));
        return isContradicted ? null : reason;
    }

    /// <summary>
    /// The sort key for the rates in <c>Groups</c>. The risky combinations come first: a new image on an old node
    /// state, then an old image on a new state.
    /// </summary>
    internal static int Rank(CaseGroup group) => group switch
    {
        (IsImageNew: true, IsStateOld: not false) => 0,
        (IsImageNew: false, IsStateOld: false) => 1,
        (IsImageNew: false, IsStateOld: _) => 2,
        (IsImageNew: true, IsStateOld: _) => 3,
    };

    internal static bool WasExposedOrDiverged(DivergenceCase nodeCase) =>
        nodeCase is not { Divergence: null, Exposure: null };
}
