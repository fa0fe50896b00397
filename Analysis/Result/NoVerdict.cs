using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Result.OpenReason;

namespace FlowSim.Analysis.Result;

/// <summary>Why the runs give no verdict. Of several reasons, the first in this order is told. Each group is one
/// <see cref="DecisionReason"/>, and is tested as a range.</summary>
internal enum OpenReason : byte
{
    // The study cannot rank its sets.
    MissingRuns, StuckRollout, CutRollout, TooShort, Unmeasured, UnconfirmedLimit, MistimedRejoins, NoMetric,

    // A comparison is censored.
    NoCases, Compressed, CutWindow, Halts, HeldUp, Endless, Unsettled, ShortPeriod, NoPeriod, EndedFirst,

    // No seed can separate the sets.
    CannotDiffer,

    // Something speaks against the set that is ahead.
    StallsLonger, SuspectedLoss, FailsMore, LosesMore, AvoidableProblem, IncompletePlan, Diverges,
    EndlessLeader, CensoredLeader, SettlesLater,

    // Only the speed of the networks differs.
    SlowerNetwork,

    // More seeds may decide.
    SmallSoFar, MayBeNegligible, OnlyLikely, WithinMargin, Noise,
}

/// <summary>The main reason why no set is called best, such as too few seeds or censored runs. This finds it for every
/// kind of study.</summary>
/// <param name="Change">The comparison that shows it; null if none does.</param>
/// <param name="Sets">The sets that the reason is about, if no comparison names them.</param>
internal sealed record NoVerdict(OpenReason Reason, Contrast? Change, params string[] Sets)
{
    /// <summary>Whether the reason keeps the whole study from ranking sets, instead of leaving one comparison
    /// open.</summary>
    public bool IsObstacle => Reason <= UnconfirmedLimit;

    public DecisionReason Code => Reason switch
    {
        UnconfirmedLimit when LimitCause is UnknownCause.FewSeeds or UnknownCause.WideInterval =>
            DecisionReason.NeedsSeeds,
        < NoCases => DecisionReason.CannotRank,
        < CannotDiffer => DecisionReason.Censored,
        CannotDiffer => DecisionReason.CannotDiffer,
        < SlowerNetwork => DecisionReason.LeaderHasProblem,
        SlowerNetwork => DecisionReason.SlowerNetwork,
        _ => DecisionReason.NeedsSeeds,
    };

    public bool IsCensored => Code is DecisionReason.Censored;

    /// <summary>Whether only the noise of a comparison leaves it open.</summary>
    public bool NeedsSeeds => !IsObstacle && Code is DecisionReason.NeedsSeeds;

    private UnknownCause? LimitCause { get; init; }

    /// <summary>Why a decision is open.</summary>
    /// <param name="comparisons">The comparisons of one set with its reference; null for the leader's
    /// comparisons.</param>
    public static NoVerdict Find(ScenarioResult result, Decision decision, IEnumerable<Contrast>? comparisons = null)
    {
        if (FindObstacle(result, decision) is { } obstacle) return obstacle;
        if (RankingLeaders.LeavesNoPair(result, RankingLeaders.Leaders(result, decision)))
            return new(MistimedRejoins, null);
        Contrast[] contrasts = [.. comparisons ?? decision.Gains.Concat(decision.Open)];
        Contrast[] undecided =
            Array.FindAll(contrasts, contrast => contrast is { IsGain: false, IsCost: false, IsEqual: false });
        if (contrasts is []) return new(NoMetric, Change: null);
        Contrast? censored =
            Array.Find(undecided, contrast => contrast.Verdict is VerdictKind.Incomplete
                || contrast.IsOpenWithCensoredSet);
        if (censored is not null) return WhyCensored(result, censored);
        if (!contrasts.Any(contrast => contrast.IsGain) && undecided.All(contrast => contrast.CannotDiffer))
            return new(CannotDiffer, contrasts[0]);
        if (Array.Find(undecided, IsAheadButStallsLonger) is { } stalling)
            return new(StallsLonger, WithLeaderFirst(stalling));
        Contrast? gain =
            Array.Find(contrasts, contrast => contrast.IsGain) ?? Array.Find(undecided, contrast => contrast.IsAhead);
        if (gain is not null) return WhyNotBest(result, decision, gain, undecided);
        if (LikelyGain(result, undecided) is { } likely) return new(OnlyLikely, likely);
        if (decision.GainsFromSlowness is [var slower, ..]) return new(SlowerNetwork, slower);
        return new(undecided.All(contrast => contrast.IsLikelyWithinMargin) ? WithinMargin : Noise, undecided[0]);
    }

    /// <summary>What keeps a study from ranking its sets at all; null for nothing.</summary>
    public static NoVerdict? FindObstacle(ScenarioResult result, Decision decision)
    {
        IReadOnlyList<string> unbeaten = decision.SetsAt(SetPlace.Unbeaten);
        if (decision.SetsAt(SetPlace.MissingRuns) is [var partial, ..]) return new(MissingRuns, null, partial);
        if (decision.SetsWithStuckRollout.Intersect(unbeaten).ToArray() is [_, ..] stuck)
            return new(StuckRollout, null, stuck);
        if (decision.SetsWithUnfinishedRollout.Intersect(unbeaten).ToArray() is [_, ..] cut)
            return new(CutRollout, null, cut);
        if (MissingPeriods.PreventWinner(result)) return new(TooShort, null);
        if (decision.Unmeasured is [var metric, ..]) return new(Unmeasured, null) { Metric = metric };
        if (decision.Leader is not null) return null;
        return new(UnconfirmedLimit, null) { LimitCause = FindOpenLimit(result)?.Cause };
    }

    /// <summary>The hardest of the unconfirmed limits of the set that is easiest to confirm; null for none.</summary>
    /// <remarks><see cref="UnknownCause"/> lists obstacles such as a halt first, and what more seeds cure last.
    /// </remarks>
    public static BoundResult? FindOpenLimit(ScenarioResult result) =>
        result.Bounds.Where(bound => bound is { Key: BoundKey.Limits, Cause: not null })
            .GroupBy(bound => bound.Set).Select(set => set.MinBy(bound => bound.Cause)!).MaxBy(bound => bound.Cause);

    /// <summary>The metric that no run measured.</summary>
    public string Metric { get; private init; } = "";

    /// <summary>Why a set that wins by the primary metrics only leads; null if it may be best.</summary>
    public static NoVerdict? FindFlawOfWinner(ScenarioResult result, Decision decision, string set) =>
        RankingLeaders.OpensWithDivergedRuns(result)
        && result.Divergence!.Arms.Any(arm => arm.Set == set && arm.RunsWithDivergence.Events > 0)
            ? new(Diverges, null, set)
            : FindFlaw(result, decision, set);

    /// <summary>What speaks against a set that is ahead of its rivals; null for nothing.</summary>
    public static NoVerdict? FindFlaw(ScenarioResult result, Decision decision, string set)
    {
        if (result.LosesMore(set)) return new(LosesMore, null, set);
        if (result.AvoidableSymptomsOf(set).Any()) return new(AvoidableProblem, null, set);
        if (result.Divergence is { } rates)
        {
            bool skipsActions = rates.Arms.Any(arm => arm.Set == set && arm.RunsWithSkippedAction.Count > 0);
            return skipsActions ? new(IncompletePlan, null, set) : null;
        }

        if (!HasOnlyCensoredValue(result, decision, set)) return null;
        bool isEndless = result.PrimaryMetrics.Any(metric => result.Find(metric, set)?.Estimate?.Never is not null);
        return new(isEndless ? EndlessLeader : CensoredLeader, null, set);
    }

    /// <summary>Whether a set's runs ended too early to compare it with an eligible rival in a primary metric.
    /// </summary>
    public static bool HasOnlyCensoredValue(ScenarioResult result, Decision decision, string set) =>
        result.RankingContrasts.Any(contrast => contrast.Set == set && contrast.IsOpenWithCensoredSet
            && result.PrimaryMetrics.Contains(contrast.Metric)
            && decision.Ranking.Any(rival => rival.IsEligible && rival.Set == contrast.Reference));

    /// <summary>The set of a comparison that has no start for a rate to count; null if both have.</summary>
    public static string? SetWithoutCases(Contrast change) =>
        RateMetrics.Find(change.Metric) is null && change.Metric != ExposureMetrics.ExposedStarts.Name
            ? null
            : SetWithoutValue(change);

    private static string? SetWithoutValue(Contrast change)
    {
        if (change.SetValue is null) return change.Set;
        return change.ReferenceValue is null ? change.Reference : null;
    }

    private static NoVerdict WhyCensored(ScenarioResult result, Contrast change)
    {
        string[] bothSets = [change.Set, change.Reference];
        Period? period = PeriodMetrics.Find(change.Metric)?.Period;
        if (SetWithoutCases(change) is { } setWithoutCases) return new(NoCases, change, setWithoutCases);
        if (result.MayUnderstate(change.Metric)) return new(Compressed, change);
        if (result.Problems.Any(problem => problem.MayHideDivergence)) return new(CutWindow, change);
        if (bothSets.Any(HasHalt)) return new(Halts, change);
        if (Array.FindAll(bothSets, set => RunsOf(set).Any(run => run.HeldRollouts is not [])) is [_, ..] held)
            return new(HeldUp, change, held);
        if (bothSets.SelectMany(RunsOf).Any(run => EndlessQuantiles.InRun(run, change.Metric) is not null))
            return new(Endless, change);
        if (bothSets.Select(RunsOf).Any(NeverSettle)) return new(Unsettled, change);
        if (period is Period.After) return new(ShortPeriod, change);
        if (period is not null && SetWithoutValue(change) is { } setWithoutValue)
            return new(NoPeriod, change, setWithoutValue);
        return new(EndedFirst, change);

        Measurement[] RunsOf(string set) => result.RunsOf(set, change.Condition);

        bool NeverSettle(Measurement[] runs) =>
            runs is not [] && 2 * runs.Count(run => Recovery.NeverEnds(change.Metric, run)) >= runs.Length;

        bool HasHalt(string set) => result.Problems.Any(problem => problem.IsHalt && problem.Set == set)
            || result.Decision?.Ranking.Any(placedSet => placedSet.Set == set
                && placedSet.HarmKinds.Contains(Harm.Halt)) is true
            || result.Find(WindowMetrics.Halted.Name, set, change.Condition)?.Estimate?.Value > 0;
    }

    /// <summary>Why a set does not win although it has a significant gain.</summary>
    private static NoVerdict WhyNotBest(ScenarioResult result, Decision decision, Contrast gain, Contrast[] undecided)
    {
        if (Array.Find(undecided, contrast => contrast.IsSuspectedLoss) is { } loss) return new(SuspectedLoss, loss);
        if (decision.SetsThatFailMore.Any(entry => entry.Set == gain.Set)) return new(FailsMore, gain);
        if (FindFlaw(result, decision, gain.Set) is { } flaw) return flaw with { Change = gain };
        if (gain.IsGain) return new(SettlesLater, gain);
        return new(undecided.Where(contrast => contrast.IsAhead).All(contrast => contrast.IsLikelyWithinMargin)
            ? SmallSoFar : MayBeNegligible, gain);
    }

    /// <summary>Whether one set of an undecided comparison looks better, but the difference counts as no
    /// gain.</summary>
    private static bool IsAheadButStallsLonger(Contrast contrast) =>
        contrast.MedianGain != 0
            && (contrast.IsSignificant || contrast is { IsLikelyBeyondMargin: true, HidesHarm: true });

    private static Contrast WithLeaderFirst(Contrast pair) => pair.MedianGain < 0 ? pair.Reversed : pair;

    /// <summary>A likely gain of either set that no suspected loss offsets; null for none.</summary>
    private static Contrast? LikelyGain(ScenarioResult result, Contrast[] undecided)
    {
        Contrast[] bothDirections = [.. undecided, .. undecided.Select(contrast => contrast.Reversed)];
        return Array.Find(bothDirections, gain => gain is { IsLikelyBeyondMargin: true, MedianGain: > 0 }
            && result.MayBeBest(gain.Set)
            && !bothDirections.Any(other => other.Set == gain.Set && other.IsSuspectedLoss));
    }
}
