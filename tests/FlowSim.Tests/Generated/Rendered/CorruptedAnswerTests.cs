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
    private const int Map = 18, Conditions = 29, Swapped = 30, Upgrade = 31;

    // Studies of BlockCaseTests.
    private const int TradeOff = -1, Rejoins = -2;

    [TestCase(Upgrade, @"\[crash-loop\]", "[halt]", "the rows are")]
    [TestCase(Upgrade, "^2(?= of 2$)", "1", "wrong count 1 of 2 of halt")]
    [TestCase(Upgrade, "^1(?= of 2$)", "2", "wrong count of the cause")]
    [TestCase(Upgrade, "^rolling$", "protocol-version", "no column for halt")]
    [TestCase(Upgrade, "^cause: ", "", "lacks its most frequent cause")]
    [TestCase(Conditions, "(?<=^. of )2$", "6", "wrong total")]
    [TestCase(Conditions, ".* fails .*", "", "no note says")]
    public void Problems_with_other_codes_counts_or_causes_fail(int seed, string from, string to, string violation) =>
        AssertBreaks(LayoutRule.ProblemCounts, Corrupted(seed, from, to), violation);

    [TestCase(Upgrade, "≥", "", "lower-bound")]
    [TestCase(Upgrade, @"observed for \S+ min", "", "no period")]
    [TestCase(Conditions, " over 100 s", " over 200 s", "no period")]
    [TestCase(Upgrade, "°", "", "no 'not in flow-go'")]
    [TestCase(Leader, "^beta$", "alpha", "not in the data")]
    [TestCase(Leader, @"(?<=\d)-(?=\d)", "-1", "not in the data")]
    [TestCase(Stall, "^during the", "before the", "not in the data")]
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
                study.Figures.Where(cell => cells.OfResults(cell).Any(datum => datum.IsIn(Larger(cell).Text))),
                Is.Empty);
            Assert.That(study.Figures.Select(Larger).Where(new ExportedEstimates(study).IsExported), Is.Empty);
        }

        RenderedStudy upgrade = Study(Downtime);
        AssertBreaks(LayoutRule.FigureCaveats,
            upgrade with { DetailCells = [.. upgrade.DetailCells.Select(Larger)] }, "not in the data");

        static ShownCell Larger(ShownCell cell) =>
            cell with { Text = Pattern(@"[\d.]+(?=\D*$)").Replace(cell.Text.Split(';')[0], "9$0") };
    }

    [TestCase(Upgrade, "^≥ Lower.*", "", "no legend for '≥'")]
    [TestCase(Upgrade, "^†$", "", "the unused '†'")]
    [TestCase(Upgrade, @"^≥ ?([\d.]+)", "$1*", "an asterisk")]
    [TestCase(Upgrade, "^°.*", "", "no legend for '°'")]
    [TestCase(Upgrade, "^inconclusive:.*", "", "no legend for 'inconclusive'")]
    [TestCase(Map, @" \(95% CI\)", "", "without its level")]
    public void A_mark_without_its_legend_fails(int seed, string from, string to, string violation) =>
        AssertBreaks(LayoutRule.MarkLegends, Corrupted(seed, from, to), violation);

    [TestCase(@"^\d+ s$", "1$&", "the longest stall of finalization is")]
    [TestCase(@"^\d+ s$", "$& (1 of 2)", "finalization stalled in")]
    public void A_stall_with_another_length_or_count_fails(string from, string to, string violation) =>
        AssertBreaks(LayoutRule.OutcomeCells, Corrupted(Stall, from, to), violation);

    [TestCase(Leader, @"Nodes fell behind .*?\.", "", "praised without its nodes-behind")]
    [TestCase(Leader, @"(?<=blocks\)) with beta", " with alpha", "wrong count")]
    [TestCase(Stall, "latency is ", "latency is 1", "wrong wait-to-finality-p50")]
    [TestCase(Conditions, "2 of 2 runs", "2 of 4 runs", "wrong count")]
    public void An_answer_that_omits_or_misquotes_fails(int seed, string from, string to, string violation) =>
        AssertBreaks(LayoutRule.AnswerSentences, Corrupted(seed, from, to), violation);

    [TestCase(Leader, "finality: ", "$&1", "wrong value")]
    [TestCase(Leader, "finality: ", "$&at least ", "wrong value")]
    [TestCase(Leader, "s, vs ", "$&1", "wrong value")]
    [TestCase(Leader, "^For beta", "For alpha", "wrong value")]
    [TestCase(Leader, "lag: ", "$&1", "wrong value")]
    [TestCase(Leader, ", vs ", " against ", "unknown kind of item")]
    [TestCase(Leader, "^beta leads", "alpha leads", "not the decision")]
    [TestCase(TradeOff, "^It is a trade-off.*", "fast is best.", "not the decision")]
    [TestCase(TradeOff, "after the recovery:", "in the recovery:", "wrong value")]
    [TestCase(TradeOff, "% more", "0$&", "wrong share of blocks")]
    [TestCase(Downtime, "downtime: ", "$&1", "wrong value")]
    [TestCase(Downtime, "hcu to ", "$&1", "wrong value")]
    [TestCase(Upgrade, "2 of 2 runs;", "2 of 4 runs;", "wrong count")]
    [TestCase(Upgrade, "2 of 2 runs halted", "1 of 2 runs halted", "wrong count")]
    [TestCase(Upgrade, "node upgrades;", "rejoins;", "wrong count")]
    [TestCase(Upgrade, "with protocol-version", "with rolling", "wrong count")]
    [TestCase(Rejoins, "calculated risk: ", "$&1", "wrong calculated risk")]
    public void A_wrong_decision_or_item_fails(int seed, string from, string to, string violation) =>
        AssertBreaks(LayoutRule.AnswerLists, Corrupted(seed, from, to), violation);

    [TestCase(Upgrade, "; 2 of 2 runs halted"), TestCase(Downtime, ".*halted.*")]
    public void An_answer_without_its_halt_fails(int seed, string words) =>
        AssertBreaks(LayoutRule.GraveProblems, Corrupted(seed, words, ""), "lacks its halt");

    [TestCase(Leader, "^-(?=.*%)", "+", "not the paired change")]
    [TestCase(Leader, "^-(?=.* s)", "+", "not the paired change")]
    [TestCase(Leader, " to -", " to -1", "not the paired change")]
    [TestCase(Upgrade, @"≥\+", "+", "not the paired change")]
    [TestCase(Leader, @"^[\d.]+%$", "1$&", "not the margin")]
    [TestCase(Leader, "^better$", "likely better", "not its verdict")]
    [TestCase(Downtime, "^inconclusive$", "likely worse", "not its verdict")]
    [TestCase(Downtime, "^inconclusive$", "small", "not its verdict")]
    [TestCase(Leader, "^90% CI", "95% CI", "wrong statistic or level")]
    [TestCase(Leader, "^median$", "mean", "wrong statistic or level")]
    [TestCase(Rejoins, "^Calculated risk: ", "$&1", "Calculated risk: not in the data")]
    public void A_wrong_change_verdict_heading_or_note_fails(int seed, string from, string to, string violation) =>
        AssertBreaks(LayoutRule.BlockFigures, Corrupted(seed, from, to), violation);

    [TestCase("^better$", "", "without its verdict")]
    [TestCase("^better$", "better in typical runs, but not on average, and only just", "too wide")]
    public void A_row_that_is_too_wide_or_has_no_verdict_fails(string from, string to, string violation)
    {
        (RenderedStudy sound, RenderedStudy both) = (Study(Leader), Corrupted(Leader, from, to));
        AssertBreaks(LayoutRule.BlockLayout, sound with { Parts = both.Parts }, violation);
        AssertBreaks(LayoutRule.BlockLayout, sound with { DetailBlocks = both.DetailBlocks }, violation);
    }

    [Test]
    public void Details_with_other_blocks_fail()
    {
        RenderedStudy study = Study(Leader) with { DetailBlocks = Corrupted(Leader, @"^\d.* s$", "9$&").DetailBlocks };
        AssertBreaks(LayoutRule.FigureCaveats, study, "not in the data");
        AssertBreaks(LayoutRule.SameCells, study, "other blocks in the terminal");
        AssertBreaks(LayoutRule.SameCells, study, "other blocks in Markdown");
        AssertBreaks(LayoutRule.BlockLayout, study with { DetailBlocks = [] }, "the details lack");
    }

    [Test]
    public void An_answer_that_differs_from_the_json_fails() =>
        AssertBreaks(LayoutRule.SameCells, Corrupted(Compressed, "no node", "no server"),
            "result.json has another");

    [Test]
    public void A_cell_that_leaves_its_column_fails() => AssertBreaks(LayoutRule.SameCells,
        Study(Leader) with { Terminal = Study(Leader).Terminal.Replace("  better", "   better") }, "the terminal");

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

    private static RenderedStudy Study(int seed) => seed switch
    {
        TradeOff => BlockCaseTests.TradeOff,
        Rejoins => BlockCaseTests.Rejoins,
        Stall => SimulatedStudy.Of(AnyStudy.DecidedStall).Rendered,
        Upgrade => SimulatedStudy.Of(AnyStudy.DecidedUpgrade).Rendered,
        Leader => SimulatedStudy.Of(AnyStudy.CostlyLeader).Rendered,
        _ => SimulatedStudy.Of(AnyStudy.Of(seed)).Rendered,
    };

    private static void AssertBreaks(LayoutRule rule, RenderedStudy study, string violation) =>
        Assert.That(rule.Violations(study), Has.Some.Contains(violation));

    /// <summary>Replaces a pattern in every text of the Answer, Results, Problems, Assumptions and blocks.</summary>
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
        return study with { Parts = parts, DetailBlocks = [.. study.DetailBlocks.Select(Block)] };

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
            Blocks = [.. table.Blocks.Select(Block)],
        };

        ResultBlock Block(ResultBlock block) => new(Changed(block.Title), Changed(block.Statistic),
            Changed(block.Level), [.. block.Rows.Select(Row)], [.. block.Notes.Select(Changed)])
        {
            Margin = Changed(block.Margin),
            HasOwnIntervals = block.HasOwnIntervals,
        };

        BlockRow Row(BlockRow row) => new(Changed(row.Label), Changed(row.Value))
        {
            Interval = Changed(row.Interval),
            Change = Changed(row.Change),
            ChangeInterval = Changed(row.ChangeInterval),
            Verdict = Changed(row.Verdict),
        };
    }
}
