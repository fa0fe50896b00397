using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Gives the sets of an upgrade study the labels of their arms, before any sentence is built. Files and
/// commands keep the names of the sets, such as <c>hcu+all+0.01</c>.</summary>
internal sealed class ArmLabels(ScenarioResult result)
{
    private readonly Dictionary<string, string> labels = result.Arms
        .Where(arm => !arm.Set.Equals(arm.Label, StringComparison.Ordinal))
        .ToDictionary(arm => arm.Set, arm => arm.Label, StringComparer.Ordinal);

    public ScenarioResult Labelled() => labels.Count == 0 ? result : result with
    {
        Sets = Of(result.Sets),
        Arms = [.. result.Arms.Select(arm => arm with { Set = arm.Label })],
        Problems = [.. result.Problems.Select(one => one with
        {
            Set = OfAny(one.Set),
            Detail = one is { Kind: ProblemKind.VerdictReversed, Detail: { } said } ? InProse(said) : one.Detail,
        })],
        Expectations = [.. result.Expectations.Select(one => one with { Set = OfAny(one.Set) })],
        Decision = Of(result.Decision),
        BestInFlowGo = Of(result.BestInFlowGo),
        Contrasts = Of(result.Contrasts),
        Drawbacks = [.. result.Drawbacks.Select(one => one with { Contrast = Of(one.Contrast) })],
        Limits = [.. result.Limits.Select(one => one with { Set = Of(one.Set), Limit = InProse(one.Limit) })],
        Estimates = Of(result.Estimates),
        Divergence = result.Divergence is not { } rates ? null
            : rates with { Arms = [.. rates.Arms.Select(arm => arm with { Set = Of(arm.Set) })] },
        Sensitivity = result.Sensitivity is not { } varied ? null : varied with
        {
            Answers = [.. varied.Answers.Select(one =>
                one with { Set = Of(one.Set), Reference = OfAny(one.Reference) })],
            Decisions = [.. varied.Decisions.Select(one => one with { Winners = Of(one.Winners) })],
        },
        Robustness = result.Robustness is not { } tested ? null : tested with
        {
            Tested = Of(tested.Tested),
            Cases = [.. tested.Cases.Select(Of)],
            WorstCases = [.. tested.WorstCases.Select(one => one with { Set = Of(one.Set) })],
        },
    };

    private string Of(string set) => labels.GetValueOrDefault(set, set);

    private string? OfAny(string? set) => set is null ? null : Of(set);

    private string[] Of(IEnumerable<string> sets) => [.. sets.Select(Of)];

    /// <summary>For the two fields of a result that are prose already.</summary>
    private string InProse(string text) =>
        labels.Aggregate(text, (said, arm) => said.Replace(arm.Key, arm.Value, StringComparison.Ordinal));

    private Contrast Of(Contrast contrast) =>
        contrast with { Set = Of(contrast.Set), Reference = Of(contrast.Reference) };

    private Contrast[] Of(IEnumerable<Contrast> contrasts) => [.. contrasts.Select(Of)];

    private MetricEstimate[] Of(IEnumerable<MetricEstimate> estimates) => [.. estimates.Select(one =>
        one with { Set = Of(one.Set), VersusBaseline = one.VersusBaseline is { } versus ? Of(versus) : null })];

    private Decision? Of(Decision? decision) => decision is null ? null : decision with
    {
        Ranking = [.. decision.Ranking.Select(one => one with { Set = Of(one.Set), Beats = Of(one.Beats) })],
        Contenders = Of(decision.Contenders),
        Leader = OfAny(decision.Leader),
        Reference = OfAny(decision.Reference),
        Gains = Of(decision.Gains),
        Costs = Of(decision.Costs),
        Open = Of(decision.Open),
    };

    private RobustnessCase Of(RobustnessCase tested) => tested with
    {
        Winners = Of(tested.Winners),
        Losses = [.. tested.Losses.Select(one =>
            one with { Set = Of(one.Set), BeatenBy = one.BeatenBy is { } gain ? Of(gain) : null })],
        Estimates = Of(tested.Estimates),
    };
}
