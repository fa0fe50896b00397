using System.IO.Compression;
using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Analysis;

/// <summary>The data of the controller chart, in the figure and views.csv.</summary>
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
            // Records keep microseconds.
            int place = Array.IndexOf(csv[0], column);
            Assert.That(views.Select(view => double.Parse(csv[1 + view - run.Views.Rows[0].View][place],
                CultureInfo.InvariantCulture)), Is.EqualTo(expected).Within(0.501e-6), column);
            (ulong View, double Value)[] drawn = figure.PointsOf(0, quantity);
            Assert.That(drawn.Select(point => point.View), Is.EqualTo(views[..ControllerRuns.InitialViewCount]));
            Assert.That(drawn.Select(point => point.Value), Is.EqualTo(expected[..drawn.Length]).Within(0.501e-6));
        }
    }

    [Test]
    public void A_run_has_its_settings_faults_timeouts_and_terms()
    {
        using Tiny tiny = new(Tiny.Text.Replace("    sets:", "    faults: [ { crash: { role: consensus, count: 1 }, "
            + "during: 10s..30s } ]\n    sets:"));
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
        (Measurement, RunSpec?)[] both = [(Noisy("a", 1, 1_000), null), (halted, null)];
        ControllerRuns runs = ControllerRuns.Of(both)!;
        Assert.That((runs.Seeds[0], runs.RunsWithSeed(3)[0].Halt),
            Is.EqualTo((3, new HaltMark(800, "halted after 800 s"))));
        (ulong from, ulong until) = runs.WindowOf(3);
        Assert.That((from <= 800, until >= 800), Is.EqualTo((true, true)), "the window has the halt");
        Assert.That(ControllerRuns.Of(both, 1)!.Seeds[0], Is.EqualTo(1), "the seed that the command asked for");
    }

    [TestCase("10 20 50", "0 0.5 2", "")]
    [TestCase("1 10 1000", "0 0.667 2", "log scale")]
    [TestCase("0 99 100", "0 1.98 2", "")]
    [TestCase("0 1 1000", "0 1 2", "not to scale")]
    public void The_plot_of_a_swept_study_places_levels_by_their_values(string levels, string places, string scale)
    {
        LevelAxis axis = new(Numbers(levels).Select(level => new ColumnLevel("over", $"{level}s", level)), 1);
        Assert.That(axis.Positions, Is.EqualTo(Numbers(places)).Within(0.001));
        Assert.That(axis.Title, Is.EqualTo(scale is "" ? "over" : $"over ({scale})"));

        static double[] Numbers(string text) =>
            [.. text.Split(' ').Select(candidate => double.Parse(candidate, CultureInfo.InvariantCulture))];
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
