using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Splits the mean time to seal a transaction into pipeline stages, for each set under one condition. The
/// Answer, its table and its charts use this.</summary>
internal sealed class StageBudget
{
    /// <summary>The data file that has the budgets of all sets.</summary>
    public const string TableName = "latency-stages";

    private const string MeansCaveat =
        "Only means add up. A stage is not a saving: if it shrinks, a later wait may grow.";

    public static readonly Notation Seconds = Notation.WithDecimals(2, " s");

    private const int MaxSets = 12, MaxNamedStages = 3;

    /// <summary>A smaller change of a stage, as a share of all the compared stages, is not named.</summary>
    private const double MinChangeShare = 0.01;

    /// <summary>The metrics that the budget explains, each with the last stage that is wholly part of it.</summary>
    private static readonly (IReadOnlyList<MetricDefinition> Metrics, LatencyStage Last)[] ExplainedMetrics =
    [
        (PipelineMetrics.TimeToSubmission, LatencyStage.ToCollectionNode),
        (PipelineMetrics.TimeToFinality, LatencyStage.BlockCertified),
        ([.. PipelineMetrics.TimeToExecution, .. PipelineMetrics.TimeToSoftFinality,
            .. PipelineMetrics.NotifiedExecuted],
            LatencyStage.Execution),
        ([.. PipelineMetrics.TimeToSeal, .. PipelineMetrics.NotifiedSealed, PipelineMetrics.SealAfterExecution],
            LatencyStage.SealFinalized),
    ];

    private readonly ScenarioResult result;
    private readonly SampleBudget[] budgetsOfSets;

    private StageBudget(ScenarioResult result, SampleBudget[] budgetsOfSets, string subject)
    {
        (this.result, this.budgetsOfSets) = (result, budgetsOfSets);
        Compared = [.. budgetsOfSets.Where(budget => budget.Runs > 0
            && (budget.Set == result.Sets[0] || budget.Set == subject))];
        Sets = SelectSets(MaxSets);
    }

    public string Condition => budgetsOfSets[0].Condition ?? result.Conditions[0];

    public string Title => $"Mean time to seal by stage{MetricFormatter.Under(Condition, result)}";

    /// <summary>The sets that a report has room for.</summary>
    public IReadOnlyList<SampleBudget> Sets { get; }

    /// <summary>The baseline and then the set that the answer is about, if they sealed anything.</summary>
    public IReadOnlyList<SampleBudget> Compared { get; }

    /// <summary>The stages, without emergency sealing unless it occurred.</summary>
    public StageText[] Stages => field ??= [.. StageText.All.Where(stage =>
        stage.Stage is not LatencyStage.WaitForEmergencySeal
        || budgetsOfSets.Any(set => set.Runs > 0 && set.StageMeanSeconds[stage.Index] > 0))];

    /// <summary>The stages in which the compared sets differ most, of those that the question is about.</summary>
    public StageText[] Differing
    {
        get
        {
            if (Compared.Count < 2) return [];
            LatencyStage? last = FindLastRequestedStage(result);
            StageText[] requested = [.. Stages.Where(stage => last is null || stage.Stage <= last)];
            double minChangeSeconds =
                MinChangeShare * Compared.Max(set => requested.Sum(stage => set.StageMeanSeconds[stage.Index]));
            StageText[] largest = [.. requested.Where(stage => Size(stage) > minChangeSeconds).OrderByDescending(Size)];

            // If the largest difference is clear, none is named that may be chance.
            if (largest is [var first, ..] && DiffersClearly(first)) largest = [.. largest.TakeWhile(DiffersClearly)];
            return [.. largest.Take(MaxNamedStages)];

            double Size(StageText stage) => Math.Abs(Change(stage));
        }
    }

    /// <summary>Whether a primary metric of the scenario is a latency of transactions.</summary>
    public static bool IsRequested(ScenarioResult result) => FindLastRequestedStage(result) is not null;

    /// <summary>The budget under each condition that has one, beginning with the condition that the conclusion is
    /// about.</summary>
    /// <param name="subject">The set to compare with the baseline; null for the conclusion's.</param>
    public static StageBudget[] All(ScenarioResult result, string? subject = null) =>
        All(result, ReportedBudgets(result), subject);

    public static AnswerContent? Describe(ScenarioResult result)
    {
        SampleBudget[] budgets = ReportedBudgets(result);
        if (All(result, budgets, subject: null) is not [var first, ..] conditions)
        {
            return budgets.All(budget => budget.IsStored) ? null
                : new AnswerContent { Notes = [$"The time to seal by stage is {SymptomText.NotStored}."] };
        }

        bool isCompared = IsRequested(result) || result is { HasDefaultMetric: true, Subject: AnswerSubject.Metrics };
        SummaryTable[] tables = [.. conditions.Select(budget => budget.Table(budget.budgetsOfSets))];
        return new AnswerContent
        {
            Details = [isCompared ? first.Sentence() : null],
            Tables = [.. tables[..^1], tables[^1] with { Notes = [.. first.Notes(first.budgetsOfSets.Length)] }],
        };
    }

    /// <summary>A set's total time to seal, or the reason why the total is missing.</summary>
    public static RichText Total(SampleBudget set) => set switch
    {
        { MeanSeconds: { } mean } => new FormattedValue(mean, Seconds).Cell,
        { IsStored: true } => "none sealed",
        _ => SymptomText.NotStored,
    };

    public string NameOf(SampleBudget set) => ArmLabels.WithFlowGoMark(result, set.Set);

    /// <summary>A set's symptoms, or that it is not tested under this condition; empty for neither.</summary>
    public string RemarkOn(SampleBudget set) => SymptomLabel.Remark(result, set.Set, Condition);

    /// <summary>How to read a table or chart that shows some of the sets.</summary>
    public IEnumerable<string> Notes(int shown)
    {
        yield return MeansCaveat;
        if (shown < budgetsOfSets.Length)
            yield return $"{TableName}.csv has {Count(budgetsOfSets.Length - shown, "more set")}.";
    }

    /// <summary>Maps, grids and searches have too many sets, so only their data files have the budgets.</summary>
    private static SampleBudget[] ReportedBudgets(ScenarioResult result) =>
        result.HasOnlyOwnSets ? SampleBudget.FindAll(result) : [];

    private static StageBudget[] All(ScenarioResult result, SampleBudget[] budgets, string? subject)
    {
        if (budgets is []) return [];
        Contrast? decidingContrast = result.Decision is not { } decision ? null
            : RankingLeaders.FindLargestGain(result, decision)
                ?? decision.Gains.Concat(decision.Costs).FirstOrDefault();
        string?[] candidates =
            [subject, decidingContrast?.Set, decidingContrast?.Reference, result.Decision?.Leader, result.Sets[^1]];
        string comparedSet = candidates.OfType<string>().FirstOrDefault(set => set != result.Sets[0], result.Sets[0]);
        return
        [
            .. budgets.GroupBy(budget => budget.Condition)
                .Where(sets => sets.Any(budget => budget.Runs > 0))
                .Select(sets => new StageBudget(result, [.. sets], comparedSet))
                .OrderByDescending(budget => IsRequested(result) && budget.Condition == decidingContrast?.Condition),
        ];
    }

    /// <summary>The last stage that is part of a primary metric; null if none is a latency of transactions.</summary>
    private static LatencyStage? FindLastRequestedStage(ScenarioResult result) => ExplainedMetrics
        .Where(entry => entry.Metrics.Any(metric => result.PrimaryMetrics.Contains(metric.Name)))
        .Max(entry => (LatencyStage?)entry.Last);

    private double Change(StageText stage) =>
        Compared[1].StageMeanSeconds[stage.Index] - Compared[0].StageMeanSeconds[stage.Index];

    private bool DiffersClearly(StageText stage) => Compared[1].DiffersClearly(Compared[0], stage.Index);

    /// <summary>The compared sets and the first others, in the scenario's order.</summary>
    private SampleBudget[] SelectSets(int max) => [.. budgetsOfSets.Intersect(Compared.Union(budgetsOfSets).Take(max))];

    private RichText? Sentence()
    {
        if (Differing is not [_, ..] stages) return null;
        RichText[] named = [.. stages.Select(stage =>
            RichText.Say(
                $"\"{stage.Label}\" ({new FormattedValue(Change(stage), Seconds) { IsDifference = true }.Cell})"))];
        FormattedValue unsealed =
            FormattedValue.Largest(Compared.Select(set => new FormattedValue(set.LeftOut!.Value, Notation.Rate)));
        RichText? unsealedNote =
            unsealed.Value > 0 ? RichText.Say($", leaving out unsealed transactions ({unsealed})") : null;
        string sets =
            $"{NameOf(Compared[1])} differs from {NameOf(Compared[0])}{MetricFormatter.Under(Condition, result)}";
        string caveat = DiffersClearly(stages[0]) ? "" : ", which may be chance";
        return $"In mean time per stage, {sets} most in {Joined(named, "and")}{caveat}{unsealedNote}.";
    }

    private SummaryTable Table(IReadOnlyList<SampleBudget> sets)
    {
        IReadOnlyList<RichText>[] rows =
        [
            .. Stages.Select(stage => (RichText[])[stage.Label, stage.KindName,
                .. sets.Select(set => Cell(set.Runs == 0 ? null : set.StageMeanSeconds[stage.Index], Seconds))]),
            ["total", "", .. sets.Select(Total)],
            ["left out as unsealed", "", .. sets.Select(set => Cell(set.LeftOut, Notation.Rate))],
        ];
        return new SummaryTable(Title, ["stage", "kind", .. sets.Select(set => set.Set)], rows, []);

        static RichText Cell(double? value, Notation notation) =>
            value is { } known ? new FormattedValue(known, notation).Cell : "-";
    }
}
