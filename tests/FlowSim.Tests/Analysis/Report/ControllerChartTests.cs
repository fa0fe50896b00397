using System.IO.Compression;
using System.Text.Json;
using FlowSim.Tests.Browser;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Analysis;

/// <summary>The data of the controller chart, in the HTML report, the figure and views.csv.</summary>
public sealed class ControllerChartTests
{
    private static readonly RunKey Key = new("scenario", "set", 7);

    [TestCase("closed_03_ahead_10s")]
    [TestCase("closed_07_old_gains")]
    [TestCase("closed_10_outages")]
    public void The_plotted_terms_are_those_that_flow_go_recorded(string trajectory)
    {
        using ZipArchive archive = ZipFile.OpenRead(
            Path.Combine(TestContext.CurrentContext.TestDirectory, "vectors", "cruise-closed-loop.zip"));
        using var json = JsonDocument.Parse(archive.GetEntry($"cruisectl-closed-loop/{trajectory}.json")!.Open());
        JsonElement file = json.RootElement, config = file.GetProperty("config");
        Measurement run = Replayed(file);
        ControllerRuns runs = ControllerRuns.Of([(run, null)])!;
        ControllerLane lane = new Controller(runs).Seeds[0].Sets[0];
        ControllerPlot figure = new(runs);
        using StringWriter text = new();
        ViewsCsv.Write(text, [run]);
        string[][] csv = [.. text.ToString().Split('\n').Select(line => line.Split(','))];

        JsonElement[] steps = file.All("steps");
        ulong[] views = [.. steps.Select(step => step.GetProperty("view").GetUInt64())];
        foreach ((int quantity, string column, string? gain, string error) in new (int, string, string?, string)[]
        {
            (1, "controller-error [s]", null, "e_inst"), (2, "p-term [s]", "KP", "e_prop"),
            (3, "i-term [s]", "KI", "e_itg"), (4, "d-term [s]", "KD", "e_drv"),
        })
        {
            double[] expected = [.. steps.Select(step => step.GetProperty("out").GetProperty(error).GetDouble()
                * (gain is null ? 1 : config.GetProperty(gain).GetDouble()))];
            Assert.That(expected.Max(Math.Abs), Is.GreaterThan(0.05), column);
            // The report keeps milliseconds, and records keep microseconds.
            Assert.That(views.Select(view => lane.Values[quantity][view - lane.First] / 1e3),
                Is.EqualTo(expected).Within(0.000501), column);
            int place = Array.IndexOf(csv[0], column);
            Assert.That(views.Select(view => double.Parse(csv[1 + view - lane.First][place],
                CultureInfo.InvariantCulture)), Is.EqualTo(expected).Within(0.501e-6), column);
            (ulong View, double Value)[] drawn = figure.PointsOf(0, quantity);
            Assert.That(drawn.Select(point => point.View), Is.EqualTo(views[..ControllerRuns.InitialViewCount]));
            Assert.That(drawn.Select(point => point.Value), Is.EqualTo(expected[..drawn.Length]).Within(0.501e-6));
        }
    }

    [Test, Long]
    public void A_run_has_its_settings_faults_timeouts_and_terms()
    {
        using Tiny tiny = new(Tiny.Text.Replace("    sets:", "    faults: [ { crash: { role: consensus, count: 1 }, "
            + "during: 10s..30s } ]\n    sets:"));
        tiny.Run("--seed", "1");
        tiny.Run("--seed", "2");
        JsonElement seed = tiny.Html().All("pictures").Single(json => json.Text("kind") is "controller")
            .All("seeds")[0];
        Assert.That(seed.GetProperty("seed").GetInt32(), Is.EqualTo(2), "the seed that the call asked for");

        PlannedRun planned = Plan.Of(ScenarioFile.Load(tiny.Scenario))[0];
        RunObserver observer = new(planned.Key, planned.Spec, 0);
        Measurement run = observer.Measure(Simulation.Run(planned.Spec, [observer]));
        Assert.That(run.Views.Settings.Single() with { View = 0 },
            Is.EqualTo(new ControllerSetting(0, 0.8, 0.125, planned.Spec.Parameters.CruiseControl.MaxViewDuration
                .TotalSeconds, 2, 0.6, 3, IsEnabled: true)));
        FaultSpan fault = new ControllerRun(run, planned.Spec).Faults.Single();
        Assert.That(fault.Text, Is.EqualTo("crash of 1 node, 10 to 30 s"));
        FaultSpan seen = new ControllerRun(run, null).Faults.Single();
        Assert.That(seen.Text, Is.EqualTo("1 offline"));
        Assert.That(new[] { seen.From, seen.Until }, Is.EqualTo(new[] { fault.From, fault.Until }).Within(1));
        ViewRow[] timedOut = [.. run.Views.Rows.Where(row => row.EndedByTc is true)];
        Assert.That(timedOut[0].View, Is.InRange(fault.From, fault.Until));
        Assert.That(timedOut.Select(row => row.Timeouts), Is.All.AtLeast(4), "a TC needs four of five nodes");
        // The crashed node stayed in its view for 20 s, and the others went on.
        ViewRow crash = run.Views.Rows.MaxBy(row => double.IsNaN(row.DurationSeconds) ? 0 : row.DurationSeconds);
        Assert.That(crash.DurationSeconds, Is.GreaterThan(4));
        Assert.That(crash.ViewTimeSeconds, Is.LessThan(3));
        // While all nodes observe every block, the mean of their integrals is the integral of their mean error.
        LeakyIntegrator integral = new(1.0 / 50, 0);
        foreach (ViewRow row in run.Views.Rows.Skip(1).Take(8))
        {
            integral.Add(row.ErrorSeconds);
            Assert.That(row.ITermSeconds, Is.EqualTo(0.6 * integral.Value).Within(1e-6));
        }
    }

    [Test]
    public void A_seed_with_a_halt_comes_first_and_opens_on_the_halt()
    {
        Measurement halted = Noisy("a", 3, 1_000) with { Halted = new Halt(SimTime.FromSeconds(800), null) };
        ControllerSeed first =
            new Controller(ControllerRuns.Of([(Noisy("a", 1, 1_000), null), (halted, null)])!).Seeds[0];
        Assert.That((first.Seed, first.Sets[0].Halt), Is.EqualTo((3, new HaltMark(800, "halted after 800 s"))));
        Assert.That((int)first.From, Is.AtMost(800));
        Assert.That((int)first.Until, Is.AtLeast(800));
    }

    [Test]
    public void A_band_ends_when_most_runs_have_ended()
    {
        Measurement[] runs = [.. ((int[])[100, 101, 102, 300, 400]).Select((views, i) => Noisy("a", (ulong)i, views))];
        TimeSeriesChart lanes = TimeSeriesChart.Of(runs)!;
        Assert.That(lanes.Seconds, Is.InRange(101, 106));
        Assert.That(lanes.Sets[0].Later, Does.Contain("2 of 5"));
    }

    [Test]
    public void The_timeline_draws_the_mean_view_time()
    {
        Measurement run = Noisy("a", 1, 400);
        ViewRow[] rows = [.. run.Views.Rows.Select(row => row with { DurationSeconds = row.View % 5 == 0 ? 0 : 1 })];
        int?[] band = TimeSeriesChart.Of([run with { Views = new ViewSeries(1, rows) }])!.Sets[0].Levels[0].Bands[0];
        Assert.That(band.Chunk(3).Select(column => column[1]), Is.All.EqualTo(800));
    }

    [TestCase("10 20 50", "0 0.5 2", "")]
    [TestCase("1 10 1000", "0 0.667 2", "log scale")]
    [TestCase("0 99 100", "0 1.98 2", "")]
    [TestCase("0 1 1000", "0 1 2", "not to scale")]
    public void The_plot_of_a_swept_study_places_levels_by_their_values(string levels, string places, string scale)
    {
        LevelAxis axis = new(Numbers(levels).Select(level =>
            new FactorLevel("over", $"{level}s", level) { IsDuration = true }), 1);
        Assert.That(axis.Positions, Is.EqualTo(Numbers(places)).Within(0.001));
        Assert.That(axis.Title, Is.EqualTo(scale is "" ? "over (s)" : $"over (s, {scale})"));

        static double[] Numbers(string text) =>
            [.. text.Split(' ').Select(candidate => double.Parse(candidate, CultureInfo.InvariantCulture))];
    }

    /// <remarks>The runs are noisier than real ones, and long enough that longer ones add nothing.</remarks>
    [Test, Long]
    public void The_page_of_a_sweep_of_five_by_five_is_under_five_megabytes()
    {
        (string Set, IReadOnlyList<FactorLevel> Levels)[] sets =
        [
            .. from ki in Enumerable.Range(1, 5)
               from kp in Enumerable.Range(1, 5)
               select ($"KI={ki}+KP={kp}",
                   (IReadOnlyList<FactorLevel>)[new("KI", $"{ki}", ki), new("KP", $"{kp}", kp)]),
        ];
        Measurement[] runs = [.. sets.Select(set => Noisy(set.Set, 1, 6_500))];
        var comparison =
            StudyComparison.Of(runs, new Criteria([ViewTimes.Mean.Name], new Dictionary<string, Margin>()));
        Controller chart = new(ControllerRuns.Of(runs.Select(run => (run, (RunSpec?)null)))!);
        PageScenario page = new PageScenario("sweep", "", comparison.Study.Sets, new PageCommand("s.yaml", ""),
            [.. PageScenario.PicturesOf(comparison, runs, null), chart, Sliders.Of(sets)!],
            EffectSizeChart.Of(comparison, new HashSet<string>())).With(SetEvaluation.Evaluate(comparison), comparison);
        Assert.That(chart.Seeds[0].Sets.Select(lane => lane.IsCut), Is.All.True);
        Assert.That(SomePage.Of([page]), Has.Length.LessThan(5_000_000));
    }

    /// <summary>Two nodes with an image of the recorded gains see the recorded blocks; the run goes through a record.
    /// </summary>
    private static Measurement Replayed(JsonElement file)
    {
        JsonElement gains = file.GetProperty("config"), epoch = file.GetProperty("initialEpoch");
        CruiseControlConfig config = CruiseControlConfig.Default with
        {
            Kp = gains.GetProperty("KP").GetDouble(),
            Ki = gains.GetProperty("KI").GetDouble(),
            Kd = gains.GetProperty("KD").GetDouble(),
            EwmaSamples = (uint)Whole(gains, "N_ewma"),
            IntegratorSamples = (uint)Whole(gains, "N_itg"),
        };
        ConsensusObserver observer = new(ObservedRun.Spec(Whole(file, "initialView")) with
        {
            ImageParameters = [Parameters.Shipped, Parameters.Shipped with { CruiseControl = config }],
        }, 0);
        CruiseControl control = new(config, new View(Whole(file, "initialView")),
            new EpochTiming(new View(Whole(epoch, "firstView")), new View(Whole(epoch, "finalView")),
                Whole(epoch, "targetDuration_s"), Whole(epoch, "targetEndTime_unix_s")), null);
        Say(new Notice.Runs(1, default), SimTime.Zero);
        foreach (JsonElement step in file.All("steps"))
        {
            SimTime at = new((long)Whole(step, "t_ns"));
            Say(new Notice.ControllerUpdated(control.Observe(new View(Whole(step, "view")), default, at)!.Value), at);
        }

        observer.End(SimTime.Zero);
        RunRecord record = new("id", "build", "digest", [], 0, 0, 0, 0,
            new Measurement(Key, [], new DurationHistogram(), observer.Views));
        return RecordText.Read(RecordText.Write(record), Key).Measurement;

        static ulong Whole(JsonElement json, string name) => json.GetProperty(name).GetUInt64();

        void Say(Notice notice, SimTime at)
        {
            for (int node = 0; node < 2; node++) observer.On(new TraceEvent(at, new NodeId(node), notice));
        }
    }

    /// <summary>A run with a view each second, of which one in five fails.</summary>
    private static Measurement Noisy(string set, ulong seed, int views)
    {
        Random random = new(set.Sum(letter => letter * letter) + 1_000 * set[^1] + (int)seed);
        ViewRow[] rows = [.. Enumerable.Range(0, views).Select(view => new ViewRow((ulong)view,
            $"consensus-{random.Next(200):000}", view + random.NextDouble(), view, 2 * random.NextDouble(), Any(), 0.8,
            0.1, 2 + random.NextDouble(), Finalized: random.Next(5) > 0)
        {
            PTermSeconds = Any(),
            ITermSeconds = Any(),
            DTermSeconds = Any(),
            EndedByTc = random.Next(5) == 0,
            Timeouts = random.Next(5) / 4 * 90,
        })];
        return new Measurement(new RunKey("sweep", set, seed),
            [.. MetricCatalogue.All.Take(40).Select(metric => new MetricValue(metric.Name, random.NextDouble()))],
            new DurationHistogram(), new ViewSeries(1, rows));

        double Any() => 20 * random.NextDouble() - 10;
    }
}
