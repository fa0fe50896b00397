using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>
/// The outcome of a divergence case (a node's upgrade, restart, ...) when the observation window closes. Only
/// <c>Diverged</c>, <c>NotDiverged</c> and <c>Censored</c> count in rates.
/// </summary>
internal enum CaseOutcome : byte
{
    /// <summary>The node diverged in the observation window.</summary>
    Diverged,

    /// <summary>The case had no divergence in the observation window.</summary>
    NotDiverged,

    /// <summary>
    /// The node had not yet diverged when a halt, or the end of the run or window, ended its observation.
    /// </summary>
    Censored,

    /// <summary>The run halted or ended before the node processed a block, or the node was already stuck.</summary>
    NotObserved,

    /// <summary>The node had already diverged when the case began.</summary>
    AlreadyDiverged,

    /// <summary>
    /// The event was outside the observation window, or was a restart, restore or disk copy too near its end to be
    /// observed long enough.
    /// </summary>
    OutsideWindow,

    /// <summary>The node stopped working in the window and never resumed, although the network stayed live.</summary>
    Stuck,
}

/// <summary>An occasion for a node to diverge, such as a restart, with its outcome in the observation window.</summary>
/// <param name="DivergedInWindow">Whether the case has a divergence in the window, whenever it began.</param>
internal sealed record WindowedCase(
    RunKey Run, DivergenceCase Case, CaseOutcome Outcome, bool DivergedInWindow, SimTime RunEnd)
{
    /// <summary>Whether the case is in a rate's denominator.</summary>
    public bool IsCounted => Outcome is CaseOutcome.Diverged or CaseOutcome.NotDiverged or CaseOutcome.Censored;

    /// <summary>Whether the node was stuck when the window closed, whenever the case began.</summary>
    internal bool StuckInWindow { get; init; }

    /// <summary>Whether the node used the wrong rules in the window, with or without effect.</summary>
    internal bool ExposedInWindow { get; private init; }

    /// <summary>The calculated chance that the case diverges; null if it is unknown, or the node inherited a diverged
    /// state.</summary>
    internal CaseRisk? Risk { get; init; }

    /// <summary>Why the node diverged; null without a divergence, or if the record does not tell.</summary>
    internal DivergenceReason? Cause { get; init; }

    /// <summary>The original case in simulated time, if this one was converted to real time.</summary>
    internal WindowedCase? Simulated { get; init; }

    /// <summary>
    /// Simulated seconds from the divergence to its detection; null without a divergence. If undetected, it is censored
    /// at the repair or the end of the run.
    /// </summary>
    public CensoredValue? TimeToDetection
    {
        get
        {
            if (Simulated is not null) return Simulated.TimeToDetection;
            if (Case.Divergence is not { } divergence) return null;
            if (divergence.DetectedAt is { } detectedAt) return (detectedAt - divergence.At).TotalSeconds;
            SimTime observedUntil = divergence.RepairedAt ?? RunEnd;
            return new CensoredValue((observedUntil - divergence.At).TotalSeconds, CensoringKind.AtLeast);
        }
    }

    /// <summary>Whether the run ended before the node had worked again, so that its exposure may be unknown.</summary>
    internal bool IsUnfinished { get; init; }

    /// <summary>Whether the node was due to start, but the run ended first.</summary>
    internal bool IsPending => IsUnfinished && Case.BeganAt >= RunEnd;

    /// <summary>The case in real time. The detection delay stays, as protocol time is never compressed.</summary>
    internal WindowedCase InRealTime(RunClock clock)
    {
        DivergenceCase real = Case with
        {
            BeganAt = clock.Real(Case.BeganAt),
            ObservedAt = RealTimeOf(Case.ObservedAt),
            EndedAt = RealTimeOf(Case.EndedAt),
            Exposure = RealPeriodOf(Case.Exposure),
            Idle = RealPeriodOf(Case.Idle),
            Divergence = Case.Divergence is not { } divergence ? null : divergence with
            {
                At = clock.Real(divergence.At),
                DetectedAt = clock.Real(divergence.At) + (divergence.DetectedAt - divergence.At),
                RepairedAt = RealTimeOf(divergence.RepairedAt),
            },
        };
        return this with { Simulated = this, RunEnd = clock.Real(RunEnd), Case = real };

        SimTime? RealTimeOf(SimTime? simulated) => simulated is { } at ? clock.Real(at) : null;

        Outage? RealPeriodOf(Outage? simulated) =>
            simulated is { } during ? new Outage(clock.Real(during.From), RealTimeOf(during.Until)) : null;
    }

    /// <summary>Classifies a run's divergence cases. Nothing after the window's end, or its last block, changes an
    /// outcome, except for a node that was offline then.</summary>
    /// <remarks>A window ends at a time, or at its last height; the latter is observed until the run ends. A case is
    /// awaited if it begins late, but counts because its node went offline in the window. Below, a comparison with a
    /// null time is false, so <c>!(end &lt;= t)</c> means "not ended by t".</remarks>
    /// <param name="plan">Null if it is unknown.</param>
    /// <param name="unobserved">The nodes whose divergence the end of the run censors.</param>
    internal static IEnumerable<WindowedCase> Classify(
        Measurement run, DivergenceWindow window, RunSpec? plan = null, UnobservedNode[]? unobserved = null)
    {
        UpgradeTimeline timeline = run.Upgrade!;
        SimTime windowClose = window.LastHeight is null ? SimTime.Min(window.Until, timeline.End) : timeline.End;
        bool endedEarly = window.Outlasts(run);
        // When a halt or the run's early end cut the observation short; null if nothing did.
        SimTime? observationCutAt = null;
        if (window.LastHeight is null || endedEarly)
            observationCutAt = RunHalt.ObservationCutSince(run, windowClose) ?? (endedEarly ? windowClose : null);
        Func<string, SimTime> followedUntil = window.FollowedUntil(plan);
        HashSet<string> stuckNodes = [];
        DivergenceCase[] unfinished = [.. (unobserved ?? []).Select(node => node.Case).OfType<DivergenceCase>()];
        foreach (DivergenceCase nodeCase in
            run.Divergence!.Cases.Concat(unfinished.Where(candidate => candidate.BeganAt >= timeline.End)))
        {
            bool isUnfinished = unfinished.Contains(nodeCase);
            SimTime earliestWork = isUnfinished ? SimTime.Max(nodeCase.BeganAt, timeline.End) : nodeCase.BeganAt;
            bool isAwaited = nodeCase.BeganAt > window.LatestCountedStart && plan is not null
                && Absences.IsAwaited(run, plan, window, nodeCase, worksAt: nodeCase.ObservedAt ?? earliestWork);
            bool hasDiverged = HasDiverged(nodeCase, isAwaited);
            CaseOutcome outcome = CaseOutcome.OutsideWindow;
            if (!IsOutside(nodeCase, isAwaited))
                outcome = isUnfinished ? CaseOutcome.Censored : OutcomeOf(nodeCase, hasDiverged, isAwaited);
            // A return that was due only after the run's end is listed only if the window would have counted it.
            if (nodeCase.BeganAt >= timeline.End && isUnfinished && outcome is CaseOutcome.OutsideWindow) continue;
            yield return new WindowedCase(run.Key, nodeCase, outcome, hasDiverged, timeline.End)
            {
                StuckInWindow = IsStuck(nodeCase),
                IsUnfinished = isUnfinished,
                ExposedInWindow = IsExposed(nodeCase, hasDiverged),
            };
        }

        bool IsExposed(DivergenceCase nodeCase, bool hasDiverged) => nodeCase.Exposure is { } time
            && (hasDiverged || (time.From <= followedUntil(nodeCase.Node) && !(time.Until < window.From)));

        bool IsStuck(DivergenceCase nodeCase) => nodeCase.IsStuck
            && (nodeCase.Idle?.From <= followedUntil(nodeCase.Node)
                || (nodeCase.ObservedAt is null && !window.Precedes(nodeCase)));

        bool HasDiverged(DivergenceCase nodeCase, bool isAwaited)
        {
            if (nodeCase.Divergence is not { At: var at, Height: var height } || at < window.From) return false;
            return window.LastHeight is { } lastHeight
                ? height <= lastHeight && (isAwaited || !window.Precedes(nodeCase))
                : isAwaited || at <= windowClose;
        }

        bool IsLate(DivergenceCase nodeCase) =>
            window.LastHeight is null && nodeCase.BeganAt > window.LatestCountedStart;

        // Restarts, restores and copies count only if enough of the window remains to observe them. Other late cases,
        // such as upgrades, are censored instead.
        bool IsOutside(DivergenceCase nodeCase, bool isAwaited) => !isAwaited
            && (nodeCase.BeganAt < window.From || window.Precedes(nodeCase)
                || (IsLate(nodeCase) && nodeCase.Kind.Traits().Recurs));

        CaseOutcome OutcomeOf(DivergenceCase nodeCase, bool hasDiverged, bool isAwaited)
        {
            if (nodeCase.WasDiverged) return CaseOutcome.AlreadyDiverged;
            if (hasDiverged) return CaseOutcome.Diverged;
            // A node counts as stuck only in its first such case.
            if (IsStuck(nodeCase)) return stuckNodes.Add(nodeCase.Node) ? CaseOutcome.Stuck : CaseOutcome.NotObserved;
            SimTime observedUntil = isAwaited ? timeline.End : windowClose;
            SimTime exposureCountsUntil =
                isAwaited ? observedUntil : SimTime.Min(followedUntil(nodeCase.Node), windowClose);
            bool isStillCurrent = !(nodeCase.EndedAt <= (observationCutAt ?? observedUntil));
            if (isStillCurrent && !(nodeCase.ObservedAt <= observedUntil))
                return observationCutAt is null ? CaseOutcome.Censored : CaseOutcome.NotObserved;
            bool isExposed = nodeCase.Exposure is { } exposure && exposure.From <= exposureCountsUntil
                && !(exposure.Until <= exposureCountsUntil);
            bool isIdle =
                nodeCase.Idle is { } idle && idle.From <= exposureCountsUntil && !(idle.Until <= observedUntil);
            bool lacksFollowUp = observationCutAt is not null || (IsLate(nodeCase) && !isAwaited) || isIdle;
            // Such a node might still have diverged, so counting it as correct would understate the rate.
            return isExposed || (isStillCurrent && lacksFollowUp) ? CaseOutcome.Censored : CaseOutcome.NotDiverged;
        }
    }
}
