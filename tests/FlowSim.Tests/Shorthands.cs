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

    extension(ScenarioResult result)
    {
        public StudyCharts Charts() => new ScenarioOutcome(result, Runs: []).ChooseCharts(AnswerTable.Build(result));

        public Chart? Picture() => new MainPicture(result, result.Charts(), RecordedRuns.None).Choose();

        public Curves[] SweepCharts() => result.Charts().DrawCurves(result.Charts().AskedRows);

        /// <summary>The result's page in the HTML report, without a replay.</summary>
        public PageScenario Page(string file = "s.yaml")
        {
            ComposedAnswer answer = ResultText.Of(result, new AnswerContext(file));
            return PageScenario.Of(answer, answer.Parts, answer.DetailParts, new PageCommand(file, "")) with
            {
                Main = result.Picture(),
                Pages = [.. result.Charts().ListPages()],
            };
        }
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
