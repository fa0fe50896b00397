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
    private readonly Dictionary<string, string> labelsBySet;
    private readonly bool marksNotInFlowGo;

    public ArmLabels(ScenarioResult result, bool marksNotInFlowGo = false)
    {
        (this.result, this.marksNotInFlowGo) = (result, marksNotInFlowGo);
        labelsBySet = result.Sets.Union(result.Arms.Select(arm => arm.Set))
            .Select(set => (Set: set, Label: WithMark(set,
                result.Arms.FirstOrDefault(arm => arm.Set == set)?.Label ?? set)))
            .Where(entry => entry.Set != entry.Label)
            .ToDictionary(entry => entry.Set, entry => entry.Label);
    }

    /// <summary>Gives a result's only set another name.</summary>
    public ArmLabels(ScenarioResult result, string name) =>
        (this.result, labelsBySet) = (result, new() { [result.Sets.Single()] = name });

    /// <summary>The labelled result with <see cref="NotInFlowGo"/> after each set that needs a change to flow-go. Null
    /// if there is no such set, or the report's conclusion compares no sets.</summary>
    public ScenarioResult? Marked()
    {
        bool comparesSets = result is { Sets.Count: > 1, Estimates.Count: > 0, Tune: null, VariesNodeCounts: false };
        return comparesSets && !result.Sets.All(result.IsInFlowGo)
            ? new ArmLabels(result, marksNotInFlowGo: true).Labelled()
            : null;
    }

    /// <summary>The set that a label stands for.</summary>
    public string? SetOf(string? label) => labelsBySet.FirstOrDefault(pair => pair.Value == label).Key ?? label;

    /// <summary>A copy of the result in which every field that names a set has its label instead.</summary>
    public ScenarioResult Labelled() => labelsBySet.Count == 0 ? result : result with
    {
        Sets = Relabel(result.Sets),
        Levels = [.. result.Levels.Select(entry => (Relabel(entry.Set), entry.Level))],
        SetsNotInFlowGo = Relabel(result.SetsNotInFlowGo),
        SetsWithLeaderOnlyFinality = Relabel(result.SetsWithLeaderOnlyFinality),
        RuleRollouts = result.RuleRollouts?.Select(rollout => rollout with { Set = Relabel(rollout.Set) }).ToArray(),
        Arms = [.. result.Arms.Select(arm =>
            arm with { Set = Relabel(arm.Set), Series = WithMark(arm.Set, arm.Series) })],
        Samples = [.. result.Samples.Select(
            sample => sample with { Scope = sample.Scope with { Set = RelabelOrNull(sample.Scope.Set) } })],
        Problems = [.. result.Problems.Select(problem => problem with
        {
            Set = RelabelOrNull(problem.Set),
            ReversedVerdict = problem.ReversedVerdict is { } answer ? Relabel(answer) : null,
            Bound = problem.Bound?.WithSetLabels(Relabel),
        })],
        JudgedBounds = result.JudgedBounds.WithSetLabels(Relabel),
        OverriddenConditions =
            [.. result.OverriddenConditions.Select(cancelled => cancelled with { Set = Relabel(cancelled.Set) })],
        Unchanged = result.Unchanged with
        {
            Inputs = [.. result.Unchanged.Inputs.Select(input => input.Kind is not VariedKind.Set ? input
                : input with { Name = Relabel(input.Name), Reference = RelabelOrNull(input.Reference) })],
        },
        Curve = result.Curve?.WithSetLabels(Relabel),
        Decision = Relabel(result.Decision),
        BestInFlowGo = Relabel(result.BestInFlowGo),
        Downtime = result.Downtime is not { } downtime ? null : downtime with
        {
            Arms = [.. downtime.Arms.Select(arm => arm with { Set = Relabel(arm.Set) })],
            BreakEvens = [.. downtime.BreakEvens.Select(
                breakEven => breakEven with { Below = Relabel(breakEven.Below), Above = Relabel(breakEven.Above) })],
        },
        HaltRisk = result.HaltRisk is not { } risk ? null : new HaltRiskResult(
            [.. risk.Arms.Select(arm => arm with { Set = Relabel(arm.Set), SaferThan = Relabel(arm.SaferThan) })],
            [.. risk.BreakEvens.Select(
                breakEven => breakEven with { Below = Relabel(breakEven.Below), Above = Relabel(breakEven.Above) })]),
        Contrasts = Relabel(result.Contrasts),
        DivergedRuns = result.DivergedRuns.WithSetLabels(Relabel, label => SetOf(label)!),
        Drawbacks = [.. result.Drawbacks.Select(drawback => drawback with { Contrast = Relabel(drawback.Contrast) })],
        Estimates = Relabel(result.Estimates),
        ClientFinality = Relabel(result.ClientFinality),
        LatencyCauses = Relabel(result.LatencyCauses),
        ScheduleEstimates = result.ScheduleEstimates?.Select(estimate => estimate with { Set = Relabel(estimate.Set) })
            .ToArray(),
        Divergence = result.Divergence is { } rates ? Relabel(rates) : null,
        RareCause = result.RareCause is not { } cause ? null : cause with
        {
            Samples = [.. cause.Samples.Select(sample => sample with { Result = Relabel(sample.Result) })],
        },
        Sensitivity = result.Sensitivity is not { } sensitivity ? null : sensitivity with
        {
            Answers = [.. sensitivity.Answers.Select(Relabel)],
            Inputs = sensitivity.Inputs is not { } inputs ? null : inputs with
            {
                Reversals = [.. inputs.Reversals.Select(reversal =>
                    reversal with { Set = Relabel(reversal.Set), Reference = Relabel(reversal.Reference) })],
            },
            Decisions =
                [.. sensitivity.Decisions.Select(decision => decision with { Winners = Relabel(decision.Winners) })],
        },
        Robustness = result.Robustness is not { } tested ? null : tested with
        {
            Tested = Relabel(tested.Tested),
            Cases = [.. tested.Cases.Select(Relabel)],
            WorstCases = [.. tested.WorstCases.Select(worstCase => worstCase with { Set = Relabel(worstCase.Set) })],
        },
    };

    private string WithMark(string set, string name) =>
        marksNotInFlowGo ? WithFlowGoMark(result, set, name) : name;

    private string Relabel(string set) => labelsBySet.GetValueOrDefault(set, set);

    private string? RelabelOrNull(string? set) => set is null ? null : Relabel(set);

    private string[] Relabel(IEnumerable<string> sets) => [.. sets.Select(Relabel)];

    private SensitivityAnswer Relabel(SensitivityAnswer answer) =>
        answer with { Set = Relabel(answer.Set), Reference = RelabelOrNull(answer.Reference) };

    private DivergenceResult Relabel(DivergenceResult rates) =>
        rates with { Arms = [.. rates.Arms.Select(arm => arm with { Set = Relabel(arm.Set) })] };

    public Contrast Relabel(Contrast contrast) =>
        contrast with { Set = Relabel(contrast.Set), Reference = Relabel(contrast.Reference) };

    private Contrast[] Relabel(IEnumerable<Contrast> contrasts) => [.. contrasts.Select(Relabel)];

    private MetricEstimate[] Relabel(IEnumerable<MetricEstimate> estimates) =>
    [
        .. estimates.Select(estimate => estimate with
        {
            Set = Relabel(estimate.Set),
            VersusBaseline = estimate.VersusBaseline is { } versus ? Relabel(versus) : null,
        }),
    ];

    private Decision? Relabel(Decision? decision) => decision is null ? null : decision with
    {
        Ranking = [.. decision.Ranking.Select(
            placedSet => placedSet with { Set = Relabel(placedSet.Set), Beats = Relabel(placedSet.Beats) })],
        Contenders = Relabel(decision.Contenders),
        SetsThatFailMore = [.. decision.SetsThatFailMore.Select(entry => (Relabel(entry.Set), entry.Harm))],
        Best = Relabel(decision.Best),
        NotRuledOut = Relabel(decision.NotRuledOut),
        VersusRivals = Relabel(decision.VersusRivals),
        Leader = RelabelOrNull(decision.Leader),
        Reference = RelabelOrNull(decision.Reference),
        Gains = Relabel(decision.Gains),
        Costs = Relabel(decision.Costs),
        GainsFromSlowness = Relabel(decision.GainsFromSlowness),
        Open = Relabel(decision.Open),
        Forecast = new([.. decision.Forecast.Rivals.Select(open => Relabel(open))]),
        Standing = new(Relabel(decision.Standing.Baseline))
        {
            Improvers = Relabel(decision.Standing.Improvers),
            AheadOfBaseline = Relabel(decision.Standing.AheadOfBaseline),
            Contrasts = Relabel(decision.Standing.Contrasts),
            EquivalentToCandidate = Relabel(decision.Standing.EquivalentToCandidate),
        },
        MetricLeads = new(() => [.. decision.MetricLeads.Value.Select(lead =>
            lead with { Set = Relabel(lead.Set), Rivals = Relabel(lead.Rivals), RuledOut = Relabel(lead.RuledOut) })]),
    };

    private RobustnessCase Relabel(RobustnessCase tested) => tested with
    {
        Winners = Relabel(tested.Winners),
        Losses = [.. tested.Losses.Select(loss =>
            loss with { Set = Relabel(loss.Set), BeatenBy = loss.BeatenBy is { } gain ? Relabel(gain) : null })],
        Estimates = Relabel(tested.Estimates),
    };

    public static StudyArm ArmOf(ScenarioResult result, string set) => result.Arms.First(arm => arm.Set == set);

    /// <summary>An arm's name, marked if flow-go lacks its strategy or safeguard.</summary>
    public static string NameWithFlowGoMark(DivergenceArm arm) => WithFlowGoMark(arm.Name, arm.Drawback is null);

    /// <summary>A set's name, or else the given label, marked if the set needs a change to flow-go.</summary>
    public static string WithFlowGoMark(ScenarioResult result, string set, string? label = null) =>
        WithFlowGoMark(label ?? set, result.IsInFlowGo(set));

    public static string WithFlowGoMark(string name, bool isInFlowGo) => isInFlowGo ? name : name + NotInFlowGo;

    public static string Under(DivergenceArm arm, bool namesArm) => namesArm ? $" under {arm.Name}" : "";
}
