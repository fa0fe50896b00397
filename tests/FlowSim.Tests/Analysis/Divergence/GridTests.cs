using FlowSim.Tests.Analysis;

namespace FlowSim.Tests.Divergence;

/// <summary>Strategies against cases: what cells and scores are made of.</summary>
public sealed class GridTests
{
    private static readonly GridCase Restored = new("restored", RejoinClass.RestoredBackup);

    [Test]
    public void A_cell_counts_starts_of_its_class_at_nodes_of_the_role()
    {
        Measurement[] runs =
        [
            Run(1, 30, Start(RejoinClass.RestoredBackup, chunks: 10, isManifest: true),
                Start(RejoinClass.RestartedUnchanged, chunks: 10, isManifest: true)),
            Run(2, 10, Start(RejoinClass.RestoredBackup, chunks: 10, isManifest: false),
                Start(RejoinClass.RestoredBackup, chunks: 10, isManifest: true, role: Role.Verification)),
            Run(3, 20, Start(RejoinClass.RestoredBackup, chunks: 0, isManifest: false)),
        ];
        GridCell cell = GridCell.Of("hcu", Restored, 0.01, Role.Execution, runs, [Run(1, 5), Run(2, 5), Run(3, 5)],
            GridCell.DivergenceChanceInAnHour(Restored, Role.Execution, runs, 0.01, 0.1));
        Assert.That((cell.Runs, cell.Starts), Is.EqualTo((3, 3)));
        Assert.That(cell.Exposed!.Value, Is.EqualTo(2d / 3).Within(1e-12));
        Assert.That(cell.Diverged!.Value, Is.EqualTo(1d / 3).Within(1e-12));
        Assert.That(cell.AfterAnHour!.Value, Is.EqualTo(2 * Sensitivity.OfAny(0.1, 3_600) / 3).Within(1e-12));
        Assert.That(cell.Undetected!.Value, Is.EqualTo(1), "nothing found the only one");
        GridLoss loss = cell.TimeLost[0];
        Assert.That(loss.Metric, Is.EqualTo(DivergenceMetrics.ExecutionDowntime));
        Assert.That((loss.Mean!.Value, loss.Excess!.Value), Is.EqualTo((20d, 15d)));
    }

    /// <summary>However long a node was wrong in these runs: an hour has 3,600 blocks here, each with two chunks.
    /// </summary>
    [TestCase(1)]
    [TestCase(50)]
    public void An_hour_of_exposure_does_not_depend_on_how_early_a_node_was(int blocks)
    {
        ProcessStart early = Start(RejoinClass.RestoredBackup, 2 * blocks, false) with { ExposedBlocks = blocks };
        Measurement[] runs =
        [
            Run(1, 0, early), Run(2, 0, early, Start(RejoinClass.RestoredBackup, 0, false)),
            Run(3, 0, Start(RejoinClass.RestartedUnchanged, 1, false)),
        ];
        Estimate chance = GridCell.DivergenceChanceInAnHour(Restored, null, runs, 0.01, 1e-4)!;
        Assert.That((chance.Value, chance.N), Is.EqualTo((2 * Sensitivity.OfAny(1e-4, 7_200) / 3, 2)).Within(1e-9));
    }

    [Test]
    public void A_case_about_some_nodes_counts_their_starts_only()
    {
        ProcessStart planned = Start(RejoinClass.RestoredBackup, 5, true) with { Node = "execution-001" };
        HashSet<string> nodes = new(["execution-003"], StringComparer.Ordinal);
        GridCell cell = GridCell.Of("hcu", Restored with { Nodes = nodes }, 1, null,
            [Run(1, 0, planned, Start(RejoinClass.RestoredBackup, 0, false), planned)], null, null);
        Assert.That((cell.Starts, cell.Diverged!.Value), Is.EqualTo((1, 0d)));
    }

    /// <summary>Of five runs two found the first wrong start after 10 and 30 s, one was not wrong.</summary>
    [TestCase(new[] { 10d, 30, 20 }, 20)]
    [TestCase(new[] { 10d, 30, -1 }, 30)]
    [TestCase(new[] { 10d, -1, -1 }, double.PositiveInfinity)]
    public void What_nobody_finds_counts_as_found_last(double[] after, double median)
    {
        Measurement[] runs = [.. after.Select((seconds, i) => Run((ulong)i + 1, 0,
            Start(RejoinClass.RestoredBackup, 5, true) with
            {
                DivergedAtSeconds = 100,
                Detections = seconds < 0 ? [] : FoundBy(Detector.Checker, 100 + seconds),
            })), Run(9, 0, Start(RejoinClass.RestoredBackup, 5, false))];
        GridCell cell = GridCell.Of("hcu", Restored, 1, null, runs, null, null);
        Assert.That((cell.TimeToDetection!.Value, cell.TimeToDetection.N), Is.EqualTo((median, 3)));
    }

    [Test]
    public void What_is_lost_beyond_the_first_case_is_paired_by_seed()
    {
        GridCell cell = GridCell.Of("hcu", Restored, 1, null, [Run(1, 30), Run(2, 10), Run(3, 20)],
            [Run(3, 15), Run(1, 25)], null);
        Estimate more = cell.TimeLost[0].Excess!;
        Assert.That((more.Value, more.Low, more.High, more.N), Is.EqualTo((5d, 5d, 5d, 2)));
    }

    [Test]
    public void Detected_are_those_manifest_that_somebody_found()
    {
        ProcessStart manifest = Start(RejoinClass.RestoredBackup, 10, true);
        GridCell cell = GridCell.Of("hcu", Restored, 1, null,
            [Run(1, 0, manifest with { Detections = FoundBy(Detector.Checker) }, manifest,
                manifest with { Detections = FoundBy(Detector.ChunkFault) },
                manifest with { Detections = FoundBy(Detector.Suppressor) },
                Start(RejoinClass.RestoredBackup, 10, false))], null, null);
        Assert.That((cell.Starts, cell.Diverged!.Value, cell.Undetected!.Value), Is.EqualTo((5, 0.8, 0.25)));
    }

    [TestCase(1e-9)]
    [TestCase(1e-4)]
    [TestCase(0.3)]
    public void A_chance_at_one_sensitivity_tells_that_at_another(double from)
    {
        double chance = Sensitivity.OfAny(from, 7);
        Assert.That(Sensitivity.Scaled(chance, from, 0.02), Is.EqualTo(Sensitivity.OfAny(0.02, 7)).Within(1e-9));
        Assert.That((Sensitivity.Scaled(chance, from, 1), Sensitivity.Scaled(0, from, 1)), Is.EqualTo((1d, 0d)));
    }

    [Test]
    public void A_case_without_a_class_counts_restarts_and_first_starts_that_went_wrong()
    {
        Measurement run = Run(1, 0, Start(RejoinClass.First, 5, true), Start(RejoinClass.First, 0, false),
            Start(RejoinClass.RestartedUnchanged, 0, false), Start(RejoinClass.Unclassified, 5, true, Role.Access));
        GridCell cell = GridCell.Of("hcu", new GridCase("window", null), 1, null, [run], null, null);
        Assert.That((cell.Starts, cell.Diverged!.Value), Is.EqualTo((3, 2d / 3)));
        Assert.That(cell.TimeLost[0].Excess, Is.Null, "the first case is not held against itself");
    }

    [Test]
    public void A_cell_without_runs_says_nothing()
    {
        GridCell cell = GridCell
            .Of("hcu", Restored, 1, null, [], [], GridCell.DivergenceChanceInAnHour(Restored, null, [], 0.1, 1));
        Assert.That(
            cell is { Runs: 0, Starts: 0, Exposed: null, AfterAnHour: null, TimeToDetection: null, TimeLost.Count: 0 });
    }

    [TestCase(10, 10, 10, "met")]
    [TestCase(10, 10, 20, "not always")]
    [TestCase(20, 20, 20, "not met")]
    [TestCase(10, 10, null, "incomplete")]
    public void A_criterion_is_met_if_every_condition_holds_under_every_seed(
        double one, double two, double? three, string verdict)
    {
        Limit outcome = new(DivergenceMetrics.ExecutionDowntime, null, 10);
        double?[] lost = [one, two, three];
        var score = GridScore.Of("nobody need stand by",
            [new GridCondition("a", outcome), new GridCondition("b", outcome)], "hcu", [1, 2, 3],
            (of, seed) => of is "a" ? Run(seed, 0) : lost[seed - 1] is { } value ? Run(seed, value) : null);
        Assert.That(score.Verdict, Is.EqualTo(verdict));
    }

    /// <summary>Starts of two classes; either may be what a case is about.</summary>
    [TestCase(1, 0, "met")]
    [TestCase(0, 1, "met")]
    [TestCase(0, 0, "no such start")]
    public void A_criterion_is_not_met_by_starts_that_never_were(int early, int returned, string verdict)
    {
        static GridCondition None(string which) =>
            new("a", new Limit(MetricCatalogue.Named($"{which}-exposed"), null, 0));
        Measurement run = Run(1, 0) with
        {
            Values =
            [
                new MetricValue("upgraded-early-starts", early), new MetricValue("upgraded-early-exposed", 0),
                new MetricValue("returned-upgraded-starts", returned), new MetricValue("returned-upgraded-exposed", 0),
            ],
        };
        var score = GridScore.Of(
            "held", [None("upgraded-early"), None("returned-upgraded")], "hcu", [1], (_, _) => run);
        Assert.That(score.Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Tables_and_files_have_every_cell()
    {
        string[] strategies = ["hcu", "rolling"];
        GridCase[] cases = [new("window", null), Restored];
        List<GridCell> cells = [];
        foreach (string strategy in strategies)
        {
            foreach (GridCase one in cases)
                cells.Add(GridCell.Of(
                    strategy, one, 1, null, [Run(1, 3, Start(RejoinClass.RestoredBackup, 5, true))], null, null));
        }

        var grid = new GridStudy("g", strategies, cases, [1], null, 1, cells,
            [new GridScore("safe", [], "hcu", 1, 1, 1), new GridScore("safe", [], "rolling", 0, 1, 1)]);
        Assert.That(GridTables.Build(grid).Select(table => table.Title.Split(',')[0]), Is.EqualTo(new[]
        {
            "g: scoreboard", "g: diverged process starts (not a divergence rate)",
            "g: expected share of starts that diverge within an hour of exposure", "g: exposed starts",
            "g: diverged starts not detected by the end of the run", "g: time to detection (s)",
            "g: execution-lost (s per run)", "g: normal-after (s per run)", "g: finality-lost (s per run)",
        }));
        Assert.That(GridTables.Build(grid)[1].Notes, Has.One.Contains("crash loop, so they depend on run length"));
        Assert.That(GridTables.Build(grid)[0].Rows[0],
            Is.EqualTo(new[] { "safe", "", "met (1 of 1)", "not met (0 of 1)" }));
        Assert.That(GridTables.Build(grid)[1].Rows[1].Take(2), Is.EqualTo(new[] { "restored", "restored-backup" }));
        using StringWriter text = new();
        GridCsv.WriteCells(text, grid);
        Assert.That(text.ToString().Split('\n'),
            Has.Length.EqualTo(6).And.ItemAt(1).StartsWith("g,hcu,window,,1,1,1,1,"));
    }

    private static Detection[] FoundBy(Detector how, double at = 5) => [new(how, "consensus-001", at)];

    private static ProcessStart Start(RejoinClass of, long chunks, bool isManifest, Role role = Role.Execution) =>
        new(of, "execution-003", role, "new", 0, 0, true)
        {
            ExposedBlocks = chunks,
            ExposedChunks = chunks,
            DivergenceChance = Sensitivity.OfAny(0.01, chunks),
            DivergenceHeight = isManifest ? 7 : null,
        };

    private static Measurement Run(ulong seed, double lost, params ProcessStart[] starts) =>
        StudyTests.Run("cell", seed, null) with
        {
            Values =
            [
                new MetricValue(DivergenceMetrics.ExecutionDowntime.Name, lost),
                new MetricValue(BlockRate.Rate.Name, 1),
            ],
            Starts = starts,
        };
}
