using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>What the rates of a divergence result count in one run.</summary>
/// <remarks>A case is an occasion for a node to diverge, such as a restart. A start is exposed if the node then
/// executes blocks under the wrong rules. Only what falls in the observation window counts.</remarks>
/// <param name="IsHalted">Whether the run was halted when the window closed, or operators had to repair it.</param>
/// <param name="IsCutShort">Whether a halt ended the observation early.</param>
internal sealed record CountedRun(RunKey Key, IReadOnlyList<WindowedCase> Cases, bool IsHalted, bool IsCutShort,
    bool IsInFallback, bool HasIncorrectSeal)
{
    public bool HasDiverged => Cases.Any(windowed => windowed.DivergedInWindow);

    /// <summary>Converts the run's times to real ones; null without time compression.</summary>
    public RunClock? Clock { get; private init; }

    /// <summary>Tells which of the cases are exposed starts.</summary>
    public ExposureRule Rule { get; private init; } = ExposureRule.Unknown;

    /// <summary>The role of each node that was still to return at the end of the run, and could have diverged. Empty
    /// after a halt, which censors all nodes.</summary>
    public IReadOnlyList<Role> UnobservedRoles { get; private init; } = [];

    /// <summary>The run's restores, if their backups are older than its chain and could make a node diverge; otherwise
    /// null.</summary>
    public OlderBackups? Backups { get; private init; }

    /// <summary>The cases of the risk per exposed start. An unfinished start that may yet be exposed is a censored one.
    /// </summary>
    public IReadOnlyList<WindowedCase> ExposedCases { get; private init; } = [];

    /// <summary>Whether execution nodes applied rules that the network had left behind.</summary>
    public bool HasOutdatedNodes { get; private init; }

    /// <summary>The exposed starts of execution nodes, without those that are only possibly exposed.</summary>
    public int ExposedStarts =>
        ExposedCases.Count(windowed => windowed.IsCounted && Rule.Exposes(windowed.Case) && !windowed.IsPending);

    /// <param name="plan">Null if it is unknown.</param>
    public static CountedRun Of(Measurement run, RunSpec? plan, DivergenceWindow window)
    {
        window = window.ForRun(plan).ClosedBy(run);
        RunHalt? halt = RunHalt.Of(run, window);
        // A stall that ends by itself is no halt, but one that outlasts a window in time hides as much.
        bool isCutShort = halt is { IsInWindow: true } ? halt.CutsWindowShort
            : window.LastHeight is null && RunHalt.ObservationCutSince(run, window.Until) is not null;
        UnobservedNode[] unobserved = plan is null || isCutShort
            ? []
            : [.. UnobservedNode.FindAll(run, plan, run.Upgrade!.End, window).Where(node => node.MayDiverge)];
        ExposureRule rule = plan is null ? ExposureRule.Unknown : ExposureRule.Of(plan);
        var backups = OlderBackups.Of(run, plan);
        CaseRisks risks = new(run, plan, rule, backups);
        IEnumerable<WindowedCase> classified = WindowedCase.Classify(run, window, plan, unobserved);
        if (backups is not null) classified = classified.Select(OlderBackups.Censor);
        WindowedCase[] cases = [.. classified.Select(windowed => windowed with
        {
            Risk = risks.Compute(windowed),
            Cause = DivergenceReasons.Identify((windowed.Simulated ?? windowed).Case, run, plan?.Upgrade),
        })];
        return new CountedRun(run.Key, cases, IsHalted: halt is { IsInWindow: true }, isCutShort,
            IsInFallback: run.Divergence!.FallbackAt <= window.Until, window.HasIncorrectSeal(run.Divergence))
        {
            Clock = RunClock.Of(run),
            Rule = rule,
            ExposedCases =
                [.. cases.Where(IsExposed).Where(windowed => !rule.EndsByItself || !IsRepeat(windowed.Case))],
            HasOutdatedNodes = cases.Any(windowed => rule.IsOutdated(windowed.Case)),
            UnobservedRoles = [.. unobserved.Select(node => node.Spec.Role)],
            Backups = backups,
        };

        bool IsExposed(WindowedCase windowed) =>
            rule.Exposes(windowed.Case) || (windowed.IsUnfinished && rule.MayExpose(windowed.Case));

        bool IsRepeat(DivergenceCase start) => AlreadyExecutedAbove(start, run) <= start.StateHeight;
    }

    /// <summary>The height above which a node had executed all old blocks with the same image before a start; null if
    /// it had not. To execute them again adds no risk, as the result is the same.</summary>
    public static ulong? AlreadyExecutedAbove(DivergenceCase start, Measurement run) => run.Divergence!.Cases
        .Where(earlier => (earlier.Node, earlier.Image) == (start.Node, start.Image))
        .Where(earlier => earlier.Exposure?.Until < start.BeganAt)
        .Min(earlier => earlier.StateHeight);

    /// <summary>How many more nodes of a role might have diverged.</summary>
    public int UnobservedOf(Role role)
    {
        int stillToReturn = UnobservedRoles.Count(candidate => candidate == role);
        int atRiskFromBackups =
            Backups is null ? 0 : Backups.RolesAtRisk.Count(node => node == role) - DivergedNodes(role);
        return int.Max(stillToReturn, atRiskFromBackups);
    }

    public IEnumerable<WindowedCase> CasesOf(RatePerCase rate) =>
        rate.CountsOnlyExposed ? ExposedCases : Cases.Where(windowed => rate.Includes(windowed.Case));

    /// <summary>How many of a role's nodes have a property, and how many more might if the run had lasted.</summary>
    public RateCount CountNodes(Role role, int nodes, Func<WindowedCase, bool> hasEvent)
    {
        int events = Cases.Where(windowed => windowed.Case.Role == role && hasEvent(windowed))
            .DistinctBy(windowed => windowed.Case.Node).Count();
        return new RateCount(events, nodes, int.Min(nodes - events, IsCutShort ? nodes : UnobservedOf(role)));
    }

    /// <summary>Whether any node diverged, as a count.</summary>
    public RateCount DivergenceCount =>
        CountAsOneCase(HasDiverged, IsCutShort || UnobservedRoles.Count > 0 || Backups is not null);

    public RateCount Count(RatePerCase rate)
    {
        CaseOutcome[] counted =
            [.. CasesOf(rate).Where(windowed => windowed.IsCounted).Select(windowed => windowed.Outcome)];
        return new RateCount(counted.Count(outcome => outcome is CaseOutcome.Diverged), counted.Length,
            counted.Count(outcome => outcome is CaseOutcome.Censored));
    }

    /// <summary>The count behind one of the <see cref="RateMetrics"/>.</summary>
    public RateCount Count(MetricDefinition metric, RunSpec plan)
    {
        if (RateMetrics.Find(metric.Name) is { } rate) return Count(rate);
        if (RateMetrics.RoleOfShare(metric.Name) is { } role)
            return CountNodes(role, plan.Nodes.Count(node => node.Role == role), windowed => windowed.DivergedInWindow);
        return metric == RateMetrics.DivergedRun ? DivergenceCount : CountAsOneCase(IsInFallback, IsCutShort);
    }

    public int DivergedNodes(Role role) => FirstDivergences(role).Count();

    /// <summary>For each node of a role that diverged in the window, the case in which it first did.</summary>
    public IEnumerable<WindowedCase> FirstDivergences(Role role) =>
        Cases.Where(windowed => windowed.DivergedInWindow && windowed.Case.Role == role)
            .OrderBy(windowed => windowed.Case.Divergence!.At).DistinctBy(windowed => windowed.Case.Node);

    private static RateCount CountAsOneCase(bool hasEvent, bool isCensored) =>
        new(Events: hasEvent ? 1 : 0, Total: 1, Censored: isCensored && !hasEvent ? 1 : 0);
}
