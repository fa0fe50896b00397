using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Each rule notices a corrupted answer. After a change of wording, a rule might find nothing to check.
/// </summary>
[Long]
public sealed class CorruptedAnswerTests
{
    // Seeds of AnyStudy.
    private const int Downtime = 4, Stall = 8, Leader = 10, Compressed = 15;
    private const int Conditions = 29, Swapped = 30, Upgrade = 31;

    [TestCase(Upgrade, @"\[crash-loop\]", "[halt]", "the rows are")]
    [TestCase(Upgrade, "^2$", "1", "wrong count 1 of halt")]
    [TestCase(Upgrade, "^1$", "2", "wrong count of the cause")]
    [TestCase(Upgrade, "^rolling$", "protocol-version", "no column for halt")]
    [TestCase(Stall, "^cause: .*", "cause: a refused chunk", "wrong count of the cause")]
    [TestCase(Stall, "^cause: ", "", "lacks its most frequent cause")]
    [TestCase(Stall, "up to ", "up to 1", "wrong size")]
    [TestCase(Conditions, "out of 2", "out of 6", "wrong total")]
    [TestCase(Conditions, ".* fails .*", "", "no note says")]
    [TestCase(Swapped, "^1$", "0", "wrong count 0 of outage")]
    public void Problems_with_other_codes_counts_or_causes_fail(int seed, string from, string to, string violation) =>
        AssertBreaks(LayoutRule.ProblemCounts, Corrupted(seed, from, to), violation);

    [TestCase(Upgrade, "≥", "", "lower-bound")]
    [TestCase(Upgrade, @" over \S+ min", "", "no period")]
    [TestCase(Conditions, " of 100 s", " of 200 s", "no period")]
    [TestCase(Upgrade, @" \(not in flow-go\)", "", "no 'not in flow-go'")]
    [TestCase(Leader, "^beta$", "alpha", "not in the data")]
    [TestCase(Leader, @"\) -", ") +", "not the change")]
    [TestCase(Downtime, " min", " s", "not in the data")]
    [TestCase(Compressed, "at least ", "", "no such stall")]
    [TestCase(Compressed, "at least ", "", "no stall has this length and bound")]
    public void A_figure_without_its_caveat_fails(int seed, string from, string to, string violation) =>
        AssertBreaks(LayoutRule.FigureCaveats, Corrupted(seed, from, to), violation);

    [Test]
    public void Every_figure_of_every_kind_of_table_is_compared()
    {
        foreach (RenderedStudy study in AnyStudy.Usual.Select(Study))
        {
            CellData cells = new(study.Data);
            Assert.That(
                study.Figures.Where(cell => cells.OfResults(cell).Any(one => one.IsIn(Larger(cell).Text))), Is.Empty);
            Assert.That(study.Figures.Select(Larger).Where(new ExportedEstimates(study).IsExported), Is.Empty);
        }

        RenderedStudy upgrade = Study(Downtime);
        AssertBreaks(LayoutRule.FigureCaveats,
            upgrade with { DetailCells = [.. upgrade.DetailCells.Select(Larger)] }, "not in the data");

        static ShownCell Larger(ShownCell cell) =>
            cell with { Text = Pattern(@"[\d.]+(?=\D*$)").Replace(cell.Text.Split(';')[0], "9$0") };
    }

    [TestCase(Upgrade, "^≥ Lower.*", "", "no legend for '≥'")]
    [TestCase(Upgrade, "(?<=[0-9])†", "", "the unused '†'")]
    [TestCase(Upgrade, @"^≥ ?([\d.]+)", "$1*", "an asterisk")]
    [TestCase(Leader, @" \(90% CI\)", "", "without its level")]
    public void A_mark_without_its_legend_fails(int seed, string from, string to, string violation) =>
        AssertBreaks(LayoutRule.MarkLegends, Corrupted(seed, from, to), violation);

    [TestCase(Leader, @"Nodes fell behind .*?\.", "", "praised without its nodes-behind")]
    [TestCase(Leader, "runs with beta", "runs with alpha", "wrong count")]
    [TestCase(Leader, "latency: ", "latency: 1", "wrong value")]
    [TestCase(Leader, ", vs ", ", vs 1", "wrong value")]
    [TestCase(Stall, "latency is ", "latency is 1", "wrong wait-to-finality-p50")]
    [TestCase(Upgrade, "2 of 2 runs", "2 of 4 runs", "wrong count")]
    public void An_answer_that_omits_or_misquotes_fails(int seed, string from, string to, string violation) =>
        AssertBreaks(LayoutRule.AnswerSentences, Corrupted(seed, from, to), violation);

    [Test]
    public void A_result_among_the_assumptions_fails()
    {
        RenderedStudy study = Study(Leader);
        AnswerParts parts = study.Parts with { Assumptions = [new("latency", study.Figures.First().Text)] };
        AssertBreaks(LayoutRule.AnswerSentences, study with { Parts = parts }, "is repeated");
    }

    [TestCase("≥(?=.?[0-9])", " ")]
    [TestCase(@"(?m)^.*\[crash-loop\].*\n", "")]
    [TestCase("There is no bug", "")]
    public void A_format_that_differs_from_the_others_fails(string from, string to)
    {
        (RenderedStudy study, Regex fault) = (Study(Upgrade), Pattern(from));
        AssertBreaks(LayoutRule.SameCells, study with { Terminal = fault.Replace(study.Terminal, to) }, "the terminal");
        AssertBreaks(LayoutRule.SameCells, study with { Markdown = fault.Replace(study.Markdown, to) }, "Markdown");
        AssertBreaks(LayoutRule.SameCells, study with { Details = fault.Replace(study.Details, to) }, "--details");
    }

    [TestCase(Stall, @"(?<=stalled for (up to )?)\d")]
    [TestCase(Upgrade, @"\d(?= of \d+ runs)")]
    public void A_wrong_figure_in_the_details_fails(int seed, string digit)
    {
        RenderedStudy study = Study(seed) with { Details = Pattern(digit).Replace(Study(seed).Details, "99") };
        AssertBreaks(LayoutRule.ProblemCounts, study, "wrong in the details");
    }

    private static RenderedStudy Study(int seed) => SimulatedStudy.Of(AnyStudy.Of(seed)).Rendered;

    private static void AssertBreaks(LayoutRule rule, RenderedStudy study, string violation) =>
        Assert.That(rule.Violations(study), Has.Some.Contains(violation));

    /// <summary>Replaces a pattern in every text of the Answer, Results, Problems and Assumptions.</summary>
    private static RenderedStudy Corrupted(int seed, string from, string to)
    {
        RenderedStudy study = Study(seed);
        AnswerParts parts = study.Parts with
        {
            Answer = [.. study.Parts.Answer.Select(Changed)],
            Results = Table(study.Parts.Results!),
            Problems = Table(study.Parts.Problems!),
            Assumptions = [.. study.Parts.Assumptions.Select(row => row with { Text = Changed(row.Text) })],
        };
        return study with { Parts = parts };

        string Changed(string text) => Pattern(from).Replace(text, to);

        KeyTable Table(KeyTable table) => table with
        {
            Caption = Changed(table.Caption),
            Rows = [.. table.Rows.Select(row => row with { Label = Changed(row.Label) })],
            Columns = [.. table.Columns.Select(column => column with
            {
                Heading = Changed(column.Heading),
                Cells = [.. column.Cells.Select(cell => new KeyCell(Changed(cell.Text)))],
            })],
            Notes = [.. table.Notes.Select(Changed)],
        };
    }
}
