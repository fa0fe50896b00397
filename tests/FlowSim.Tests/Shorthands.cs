namespace FlowSim.Tests;

/// <summary>Short ways to reach parts of the product that commands only use within a larger result.</summary>
internal static class Shorthands
{
    extension(Sensitivity)
    {
        public static double OfAny(double perChunk, long chunks) =>
            chunks == 0 ? 0 : Sensitivity.ChanceOfAny(chunks * Sensitivity.LogOfNone(perChunk));
    }

    extension(DivergenceText)
    {
        public static string Answer(DivergenceResult rates) =>
            AnswerLines.InOneLine(DivergenceText.Conclusion(rates).Text);

        public static IReadOnlyList<string> Failures(DivergenceResult rates, bool isShort) =>
            [.. FindingCatalogue.DetectAll(Framed(rates), isShort).Where(finding => !finding.IsInAnswer)
                .Select(finding => finding.Line)];
    }

    extension(UpgradeEvidence)
    {
        public static ComposedAnswer Of(DivergenceResult rates, bool isShort)
        {
            ScenarioResult result = Framed(rates) with { Runs = rates.Arms.Sum(arm => arm.Runs + arm.ForkedRuns) };
            return ResultText.Of(result, isShort);
        }
    }

    extension(PageScenario page)
    {
        public static IReadOnlyList<Chart> PicturesOf(
            StudyComparison comparison, IReadOnlyList<Measurement> runs, ConditionChart? costs) =>
            [.. ((Chart?[])[SoftwareIn(runs), costs, TimeSeriesChart.Of(runs), StageLatencyChart.Of(comparison.Study)])
                .OfType<Chart>()];

        public static PageScenario Of(string question, StudyComparison comparison, IReadOnlyList<Measurement> runs,
            ConditionChart? costs, IReadOnlySet<string> named, PageCommand repeat) =>
            new(comparison.Study.Scenario, question, comparison.Study.Sets, repeat,
                PageScenario.PicturesOf(comparison, runs, costs), EffectSizeChart.Of(comparison, named));

        public PageScenario With(ScenarioResult result, StudyComparison? comparison = null) => page.WithResult(
            result, comparison, new AnswerContext(page.Repeat.File, page.Repeat.Options) { Seeds = page.Repeat.Seeds });
    }

    extension(ComposedAnswer answer)
    {
        /// <summary>The verdict with its evidence, or else the outcomes.</summary>
        public string Conclusion => string.Join(' ', answer.ListSentences(Section.Verdict) is []
            ? answer.ListSentences(Section.Outcomes)
            : answer.ListSentences(Section.Verdict, Section.Evidence));

        /// <summary>A line for each error and warning.</summary>
        public IReadOnlyList<string> Failures => [.. answer.Findings
            .Where(finding => finding.Severity is not FindingSeverity.Note).Select(finding => finding.Line)];
    }

    extension(SheetStep step)
    {
        public string Text => step.Action + (step.Command is null ? "" : $" Run '{step.Command}'.")
            + $" Expect: {step.Expected} Otherwise: {step.Otherwise}";
    }

    public static void Publish(this RecordStore store, RunRecord record) =>
        store.Publish(record.Id, RecordText.Write(record));

    public static ReplayChart? SoftwareIn(IReadOnlyList<Measurement> runs) =>
        ReplayChart.SelectUpgradeRuns(runs) is [_, ..] shown
            ? ReplayChart.Of([.. shown.Select(run => new PlayedRun(run))], [.. runs.Select(run => run.Key.Set)],
                ["set"], set => [set])
            : null;

    private static ScenarioResult Framed(DivergenceResult rates) =>
        FindingCatalogue.EmptyResult([.. rates.Arms.Select(arm => arm.Name)]) with { Divergence = rates };
}
