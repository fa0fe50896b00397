namespace FlowSim.Tests.Divergence;

/// <summary>Where each figure of a grid is written down; all cells and figures differ.</summary>
public sealed class GridTableTests
{
    private const string All = ", if the new rules change 100% of chunks";
    private const string Few = ", if the new rules change 1% of chunks";
    private static readonly GridCase First = new("calm", null);
    private static readonly GridCase Second = new("restored", RejoinClass.RestoredBackup);
    private static readonly GridStudy Grid = Study(Cell("a", First, 1, 1), Cell("a", First, 0.01, 2),
        Cell("a", Second, 1, 3), Cell("a", Second, 0.01, 4), Cell("b", First, 1, 5), Cell("b", First, 0.01, 6),
        Cell("b", Second, 1, 7), Cell("b", Second, 0.01, 8));

    [TestCase("diverged process starts (not a divergence rate)" + All,
        "210 of 1001 (21%; 95% CI 20 to 22%)", "251 of 1005 (25%; 95% CI 24 to 26%)",
        "231 of 1003 (23%; 95% CI 22 to 24%)", "272 of 1007 (27%; 95% CI 26 to 28%)")]
    [TestCase("diverged process starts (not a divergence rate)" + Few,
        "220 of 1002 (22%; 95% CI 21 to 23%)", "262 of 1006 (26%; 95% CI 25 to 27%)",
        "241 of 1004 (24%; 95% CI 23 to 25%)", "282 of 1008 (28%; 95% CI 27 to 29%)")]
    [TestCase("expected share of starts that diverge within an hour of exposure" + All, "0.31 ± 0.01 (n=3)",
        "0.35 ± 0.01 (n=3)", "0.33 ± 0.01 (n=3)", "0.37 ± 0.01 (n=3)")]
    [TestCase("exposed starts" + Few,
        "120 of 1002 (12%; 95% CI 11 to 13%)", "161 of 1006 (16%; 95% CI 15 to 17%)",
        "141 of 1004 (14%; 95% CI 13 to 15%)", "181 of 1008 (18%; 95% CI 17 to 19%)")]
    [TestCase("diverged starts not detected by the end of the run" + All,
        "86 of 210 (41%; 95% CI 40 to 42%)", "113 of 251 (45%; 95% CI 44 to 46%)",
        "99 of 231 (43%; 95% CI 42 to 44%)", "128 of 272 (47%; 95% CI 46 to 48%)")]
    [TestCase("time to detection (s)" + All, "45 ± 1", "49 ± 1", "47 ± 1", "51 ± 1")]
    [TestCase("execution-lost (s per run)" + All, "51.0 ± 1.0 (+61.0 ± 1.0)", "55.0 ± 1.0 (+65.0 ± 1.0)",
        "53.0 ± 1.0 (+63.0 ± 1.0)", "57.0 ± 1.0 (+67.0 ± 1.0)")]
    [TestCase("normal-after (s per run)" + All, "71.0 ± 1.0 (-81.0 ± 1.0)", "75.0 ± 1.0 (-85.0 ± 1.0)",
        "73.0 ± 1.0 (-83.0 ± 1.0)", "77.0 ± 1.0 (-87.0 ± 1.0)")]
    [TestCase("finality-lost (s per run)" + All, "91.0", "95.0", "93.0", "97.0")]
    public void Each_figure_stands_at_its_strategy_and_case(string title, string aFirst, string bFirst, string aSecond,
        string bSecond)
    {
        SummaryTable table = Table(Grid, title);
        Assert.That(table.Header.Skip(2), Is.EqualTo(new[] { "a", "b" }));
        Assert.That(table.Rows[0].Skip(2), Is.EqualTo(new[] { aFirst, bFirst }));
        Assert.That(table.Rows[1].Skip(2), Is.EqualTo(new[] { aSecond, bSecond }));
    }

    /// <summary>A dash is no measurement, 0 is one.</summary>
    [Test]
    public void What_did_not_happen_is_a_dash_and_what_never_came_of_it_is_0()
    {
        Estimate none = Proportion.Compute(0, 3);
        GridCell absent = Empty("a") with { Exposed = null, Diverged = null, AfterAnHour = null, Undetected = null };
        GridCell harmless = Empty("b") with
        {
            Starts = 3,
            Exposed = none,
            Diverged = none,
            AfterAnHour = new Estimate(0, 0, 0, "share", 3),
            Undetected = null,
        };
        GridStudy grid = new("g", ["a", "b"], [First], [1], null, 3, [absent, harmless], []);
        Assert.That(GridTables.Build(grid).Select(table => string.Join(' ', table.Rows[0].Skip(2))), Is.EqualTo(new[]
        {
            "- 0 of 3 (0%; 95% CI 0 to 71%)", "- 0 (n=3, identical in all runs)",
            "- 0 of 3 (0%; 95% CI 0 to 71%)", "- -", "- -",
            "- -", "- -", "- -",
        }));
    }

    [Test]
    public void A_censored_loss_is_a_bound_without_an_interval()
    {
        Estimate? mean = Estimate.OfMean(
            [10, new CensoredValue(200, CensoringKind.AtLeast), new CensoredValue(300, CensoringKind.AtLeast)], "s");
        GridCell cell =
            Empty("a") with { TimeLost = [new GridLoss(DivergenceMetrics.NetworkRecoveryTime, mean, null)] };
        SummaryTable table =
            Table(new("g", ["a"], [First], [1], null, 3, [cell], []), "normal-after (s per run)" + All);
        Assert.That(table.Rows[0][2], Is.EqualTo("≥ 170.0; censored in 2 of 3 runs"));
        Assert.That(table.Notes[^1], Does.StartWith("3 runs per cell; "));
    }

    [Test]
    public void Files_have_each_figure_under_its_name()
    {
        using StringWriter cells = new();
        GridCsv.WriteCells(cells, Grid);
        string[][] lines = [.. cells.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split(','))];
        string Of(string name) => lines[4][Array.IndexOf(lines[0], name)];
        Assert.That(lines, Has.Length.EqualTo(9));
        Assert.That(lines[4].Take(7), Is.EqualTo(
            new[] { "g", "a", "restored", "restored-backup", "0.01", "3", "1004" }));
        Assert.That(((string[])["exposed", "manifest", "wrong-after-an-hour", "never-detected", "found-after",
            "execution-lost", "execution-lost-beyond-first-case", "normal-after", "normal-after-beyond-first-case",
            "finality-lost"])
            .Select(Of), Is.EqualTo(new[] { "0.14", "0.24", "0.34", "0.44", "48", "54", "64", "74", "-84", "94" }));
        Assert.That((Of("execution-lost-low95"), Of("execution-lost-high95"), Of("execution-lost-n")),
            Is.EqualTo(("53", "55", "3")));
        Assert.That((Of("finality-lost-beyond-first-case"), Of("finality-lost-beyond-first-case-n")),
            Is.EqualTo(("", "0")));
        using StringWriter scores = new();
        GridCsv.WriteScores(scores, Grid);
        Assert.That(scores.ToString().Split('\n')[1],
            Is.EqualTo("g,safe,restored: finality-lost ≤ 5 s,a,incomplete,1,2,3"));
    }

    private static SummaryTable Table(GridStudy grid, string title) =>
        GridTables.Build(grid).Single(table => string.Equals(table.Title, $"g: {title}", StringComparison.Ordinal));

    private static GridStudy Study(params GridCell[] cells) => new("g", ["a", "b"], [First, Second], [1, 0.01], null,
        3, cells,
        [
            new GridScore("safe",
                [new GridCondition("restored", new Limit(DivergenceMetrics.FinalityDowntime, null, 5))],
                "a", 1, 2, 3),
            new GridScore("safe", [], "b", 3, 3, 3),
        ]);

    private static GridCell Empty(string strategy) =>
        new(strategy, First, 1, 3, 0, null, null, null, null, null, []);

    private static GridCell Cell(string strategy, GridCase one, double sensitivity, int number) => new(strategy, one,
        sensitivity, 3, 1_000 + number, Share(10 + number), Share(20 + number), Share(30 + number), Share(40 + number),
        Seconds(44 + number),
        [
            new GridLoss(GridCell.TimeLostMetrics[0], Seconds(50 + number), Seconds(60 + number)),
            new GridLoss(GridCell.TimeLostMetrics[1], Seconds(70 + number), Seconds(-80 - number)),
            new GridLoss(GridCell.TimeLostMetrics[2], new Estimate(90 + number, double.NaN, double.NaN, "s", 1), null),
        ]);

    private static Estimate Share(int percent) =>
        new(percent / 100.0, (percent - 1) / 100.0, (percent + 1) / 100.0, "share", 3);

    private static Estimate Seconds(int value) => new(value, value - 1, value + 1, "s", 3);
}
