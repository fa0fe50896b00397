using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>
/// Replaces the set names in an upgrade study's result with readable arm labels, for report text. Files and commands
/// keep the set names, such as <c>hcu+all+0.01</c>.
/// </summary>
internal sealed class ArmLabels
{
    /// <summary>The suffix for a set whose rule, strategy or safeguard flow-go lacks.</summary>
    public const string NotInFlowGo = " (not in flow-go)";

    private readonly ScenarioResult result;
    private readonly Dictionary<string, string> labels;
    private readonly bool marks;

    public ArmLabels(ScenarioResult result, bool marks = false)
    {
        (this.result, this.marks) = (result, marks);
        labels = result.Sets.Union(result.Arms.Select(arm => arm.Set))
            .Select(set => (Set: set, Label: Mark(set,
                result.Arms.FirstOrDefault(arm => arm.Set == set)?.Label ?? set)))
            .Where(one => one.Set != one.Label)
            .ToDictionary(one => one.Set, one => one.Label);
    }

    /// <summary>Gives a result's only set another name.</summary>
    public ArmLabels(ScenarioResult result, string name) =>
        (this.result, labels) = (result, new() { [result.Sets.Single()] = name });

    /// <summary>
    /// The labelled result with <see cref="NotInFlowGo"/> after each set that needs a change to flow-go. Null if there
    /// is no such set, or the report's conclusion compares no sets.
    /// </summary>
    public ScenarioResult? Marked() =>
        result is { Sets.Count: > 1, Estimates.Count: > 0, Tune: null, Committees: null }
            && !result.Sets.All(result.IsInFlowGo)
            ? new ArmLabels(result, marks: true).Labelled()
            : null;

    /// <summary>The set that a label stands for.</summary>
    public string? SetOf(string? label) => labels.FirstOrDefault(one => one.Value == label).Key ?? label;

    public ScenarioResult Labelled() => labels.Count == 0 ? result : result with
    {
        Sets = Of(result.Sets),
        Levels = [.. result.Levels.Select(one => (Of(one.Set), one.Level))],
        SetsWithRules = Of(result.SetsWithRules),
        SetsWithLeaderOnlyFinality = Of(result.SetsWithLeaderOnlyFinality),
        RuleRollouts = result.RuleRollouts?.Select(one => one with { Set = Of(one.Set) }).ToArray(),
        Arms = [.. result.Arms.Select(arm => arm with { Set = Of(arm.Set), Series = Mark(arm.Set, arm.Series) })],
        Samples = [.. result.Samples.Select(one => one with { Scope = one.Scope with { Set = OfAny(one.Scope.Set) } })],
        Problems = [.. result.Problems.Select(one => one with
        {
            Set = OfAny(one.Set),
            Challenged = one.Challenged is { } answer ? Of(answer) : null,
            Bound = one.Bound?.Labelled(Of),
        })],
        Bounds = [.. result.Bounds.Select(one => one.Labelled(Of))],
        Expectations = [.. result.Expectations.Select(one => one with { Set = OfAny(one.Set) })],
        OverriddenConditions = [.. result.OverriddenConditions.Select(one => one with { Set = Of(one.Set) })],
        Unchanged = result.Unchanged with
        {
            Inputs = [.. result.Unchanged.Inputs.Select(one => one.Kind is not VariedKind.Set ? one
                : one with { Name = Of(one.Name), Reference = OfAny(one.Reference) })],
        },
        Decision = Of(result.Decision),
        BestInFlowGo = Of(result.BestInFlowGo),
        Downtime = result.Downtime is not { } terms ? null : terms with
        {
            Arms = [.. terms.Arms.Select(arm => arm with { Set = Of(arm.Set) })],
            BreakEvens = [.. terms.BreakEvens.Select(one => one with { Below = Of(one.Below), Above = Of(one.Above) })],
        },
        HaltRisk = result.HaltRisk is not { } risk ? null : new HaltRiskResult(
            [.. risk.Arms.Select(arm => arm with { Set = Of(arm.Set), SaferThan = Of(arm.SaferThan) })],
            [.. risk.BreakEvens.Select(one => one with { Below = Of(one.Below), Above = Of(one.Above) })]),
        Contrasts = Of(result.Contrasts),
        DivergedRuns = result.DivergedRuns.Labelled(Of, label => SetOf(label)!),
        Drawbacks = [.. result.Drawbacks.Select(one => one with { Contrast = Of(one.Contrast) })],
        Limits = [.. result.Limits.Select(Of)],
        Estimates = Of(result.Estimates),
        ClientFinality = Of(result.ClientFinality),
        Causes = Of(result.Causes),
        ScheduleEstimates = result.ScheduleEstimates?.Select(one => one with { Set = Of(one.Set) }).ToArray(),
        Divergence = result.Divergence is { } rates ? Of(rates) : null,
        RareCause = result.RareCause is not { } cause ? null : cause with
        {
            Samples = [.. cause.Samples.Select(sample => sample with { Result = Of(sample.Result) })],
        },
        Sensitivity = result.Sensitivity is not { } varied ? null : varied with
        {
            Answers = [.. varied.Answers.Select(Of)],
            Inputs = varied.Inputs is not { } inputs ? null : inputs with
            {
                Reversals = [.. inputs.Reversals.Select(one =>
                    one with { Set = Of(one.Set), Reference = Of(one.Reference) })],
            },
            Decisions = [.. varied.Decisions.Select(one => one with { Winners = Of(one.Winners) })],
        },
        Robustness = result.Robustness is not { } tested ? null : tested with
        {
            Tested = Of(tested.Tested),
            Cases = [.. tested.Cases.Select(Of)],
            WorstCases = [.. tested.WorstCases.Select(one => one with { Set = Of(one.Set) })],
        },
    };

    private string Mark(string set, string name) => marks && !result.IsInFlowGo(set) ? name + NotInFlowGo : name;

    private string Of(string set) => labels.GetValueOrDefault(set, set);

    private string? OfAny(string? set) => set is null ? null : Of(set);

    private string[] Of(IEnumerable<string> sets) => [.. sets.Select(Of)];

    private SensitivityAnswer Of(SensitivityAnswer answer) =>
        answer with { Set = Of(answer.Set), Reference = OfAny(answer.Reference) };

    private LimitResult Of(LimitResult limit)
    {
        SetLimit? source = limit.Source is { } written ? written with { Than = OfAny(written.Than) } : null;
        return limit with { Set = Of(limit.Set), Source = source, Limit = source?.Text ?? limit.Limit };
    }

    private DivergenceResult Of(DivergenceResult rates) =>
        rates with { Arms = [.. rates.Arms.Select(arm => arm with { Set = Of(arm.Set) })] };

    public Contrast Of(Contrast contrast) =>
        contrast with { Set = Of(contrast.Set), Reference = Of(contrast.Reference) };

    private Contrast[] Of(IEnumerable<Contrast> contrasts) => [.. contrasts.Select(Of)];

    private MetricEstimate[] Of(IEnumerable<MetricEstimate> estimates) => [.. estimates.Select(one =>
        one with { Set = Of(one.Set), VersusBaseline = one.VersusBaseline is { } versus ? Of(versus) : null })];

    private Decision? Of(Decision? decision) => decision is null ? null : decision with
    {
        Ranking = [.. decision.Ranking.Select(one => one with { Set = Of(one.Set), Beats = Of(one.Beats) })],
        Contenders = Of(decision.Contenders),
        FailsMore = [.. decision.FailsMore.Select(one => (Of(one.Set), one.Harm))],
        Best = Of(decision.Best),
        NotRuledOut = Of(decision.NotRuledOut),
        Leader = OfAny(decision.Leader),
        Reference = OfAny(decision.Reference),
        Gains = Of(decision.Gains),
        Costs = Of(decision.Costs),
        FalseGains = Of(decision.FalseGains),
        Open = Of(decision.Open),
        Forecast = new([.. decision.Forecast.Rivals.Select(open => Of(open))]),
        Standing = new(Of(decision.Standing.Baseline))
        {
            Improvers = Of(decision.Standing.Improvers),
            Ahead = Of(decision.Standing.Ahead),
            Contrasts = Of(decision.Standing.Contrasts),
            Equivalent = Of(decision.Standing.Equivalent),
            Trailing = Of(decision.Standing.Trailing),
        },
        Leads = new(() => [.. decision.Leads.Value.Select(one =>
            one with { Set = Of(one.Set), Rivals = Of(one.Rivals), RuledOut = Of(one.RuledOut) })]),
    };

    private RobustnessCase Of(RobustnessCase tested) => tested with
    {
        Winners = Of(tested.Winners),
        Losses = [.. tested.Losses.Select(one =>
            one with { Set = Of(one.Set), BeatenBy = one.BeatenBy is { } gain ? Of(gain) : null })],
        Estimates = Of(tested.Estimates),
    };

    public static StudyArm ArmOf(ScenarioResult result, string set) => result.Arms.First(arm => arm.Set == set);

    /// <summary>An arm's name, marked if flow-go lacks its strategy or safeguard.</summary>
    public static string Qualified(DivergenceArm arm) =>
        arm.Name + (arm.Drawback is null ? "" : NotInFlowGo);
}
