using FlowSim.Tests.Scenarios;
using static System.FormattableString;

namespace FlowSim.Tests.Calibration;

/// <summary>Prometheus series under flow-go's names. The network has views of 0.5 s, scraped every 15 s.</summary>
public sealed class MetricTests
{
    private const string View = "consensus_hotstuff_cur_view";
    private const string Delay = "consensus_cruisectl_proposal_publication_delay_s";
    private const string Target = "consensus_cruisectl_target_proposal_dur_s";
    private const int Start = 1_790_000_000;

    private static readonly string Healthy = Series(View, "a", Live);

    private static IEnumerable<TestCaseData> Networks => new (string Name, string Text, IgnoredAs[] Ignored)[]
    {
        ("range query", Matrix(Healthy), []),
        ("two queries in a row", Matrix(Series(View, "a", Live, from: 300)) + Matrix(Healthy), []),
        ("finalized height", Matrix(Series("consensus_compliance_finalized_height", "a", Live)), []),
        ("OpenMetrics", Text(time => Invariant($"{Start + time}")) + "# EOF\n", []),
        ("text with milliseconds", Text(time => Invariant($"{Start + time}000")), []),
        ("cut text", Text(time => Invariant($"{Start + time}"))[..^4], [IgnoredAs.CutOff]),
        ("Grafana", Grafana($"{View}{{chain=\"\"flow-testnet\"\", instance=\"\"a\"\"}}"), []),
        ("Grafana, name as a label", "sep=,\n" + Grafana($"{{__name__=\"\"{View}\"\"}}"), []),
        ("step shorter than the scrapes", Matrix(Series(View, "a", time => Live(time - time % 15), step: 1)), []),
        ("cluster first", Matrix(Series(View, "c", time => 9 + 5 * time, "\"chain\":\"cluster-2-4e07\","), Healthy),
            [IgnoredAs.OtherChain]),
        ("collection role", Matrix(Series(View, "c", time => 9 + 5 * time, "\"role\":\"collection\","), Healthy),
            [IgnoredAs.OtherChain]),
        ("collection job", Matrix(Series(View, "c", time => 9 + 5 * time, "\"job\":\"collection\","),
            Series(View, "collection-2:8080", time => 9 + 5 * time), Healthy), [IgnoredAs.OtherChain]),
        ("most nodes syncing", Matrix(Series(View, "b", time => 9 + 40 * time),
            Series(View, "c", time => 9 + 40 * time), Healthy), [IgnoredAs.Outlier]),
        ("restart", Matrix(Series(View, "a", time => time == 300 ? 0 : Live(time))), [IgnoredAs.Restart]),
        ("stuck node first", Matrix(Series(View, "b", _ => 77), Healthy), [IgnoredAs.StuckNode]),
        ("stale samples at the end", Matrix(Series(View, "a", time => Live(Math.Min(time, 300)))),
            [IgnoredAs.StuckNode]),
        ("stuck, then catching up", Matrix(Series(View, "a", time => time < 300 ? 1_000 : Live(time))),
            [IgnoredAs.StuckNode]),
        ("network stall", Matrix(Series(View, "a", time => Live(time < 150 ? time : Math.Max(150, time - 240)))),
            [IgnoredAs.StuckNode]),
        ("syncing node first", Matrix(Series(View, "b", time => 9 + 40 * time), Healthy), [IgnoredAs.Outlier]),
        ("failed query", "{\"status\":\"error\",\"errorType\":\"timeout\",\"error\":\"query timed out\"}"
            + Matrix(Healthy), [IgnoredAs.FailedRequest]),
        ("other metrics", Matrix(Series("up", "a", _ => 1), Healthy), [IgnoredAs.OtherMetric]),
    }.Select(entry => new TestCaseData(entry.Text, entry.Ignored.Select(reason => reason.ToString()).ToArray())
        .SetArgDisplayNames(entry.Name));

    [TestCaseSource(nameof(Networks))]
    public void The_view_time_is_that_of_live_nodes_on_the_main_chain(string text, string[] ignored)
    {
        MeasuredData data = FitRun.Read(text);
        Assert.That(data.Dashboard.Speed?.SecondsPerView, Is.EqualTo(0.5).Within(1e-9));
        Assert.That(FitRun.Ignored(data).Select(reason => reason.ToString()), Is.EqualTo(ignored));
    }

    [Test]
    public void A_step_that_is_no_multiple_of_the_scrape_interval_adds_no_bias() => Assert.That(
        FitRun
            .Read(Matrix(Series(View, "a", time => Live(time - time % 15), step: 20))).Dashboard.Speed?.SecondsPerView,
        Is.EqualTo(0.5).Within(0.01));

    [TestCase(View + "{chain=\"x\"} 1.37e+08\n" + View + "{chain=\"x\"} 1.38e+08\n", nameof(IgnoredAs.NoTimestamps))]
    [TestCase("{\"data\":{\"resultType\":\"vector\",\"result\":[{\"metric\":{\"__name__\":\"" + View
        + "\"},\"value\":[1790000000,\"5\"]}]}}", nameof(IgnoredAs.NoTimestamps))]
    [TestCase("{\"data\":{\"resultType\":\"matrix\",\"result\":[]}}", nameof(IgnoredAs.EmptyResult))]
    [TestCase("{\"data\":{\"result\":[{\"metric\":{},\"values\":[[1,\"1\"],[2,\"2\"]]}]}}",
        nameof(IgnoredAs.OtherMetric))]
    [TestCase("consensus_compliance_finalized_blocks_per_second{quantile=\"0.5\"} 1.25 1790000000\n",
        nameof(IgnoredAs.NotAMean))]
    [TestCase("# TYPE " + Delay + " summary\n" + Delay + " 0.3 1790000000\n", nameof(IgnoredAs.NotAMean))]
    public void Series_that_give_nothing_say_why(string text, string reason)
    {
        MeasuredData data = FitRun.Read(text);
        Assert.That(FitRun.Ignored(data).Select(ignoredAs => ignoredAs.ToString()), Is.EqualTo([reason]));
        Assert.That((data.Dashboard.Speed, data.Use.ReportSection.Points.Count), Is.EqualTo(((ChainSpeed?)null, 1)));
    }

    [Test]
    public void Two_networks_are_refused() => Assert.That(
        () => FitRun.Read(Matrix(Series(View, "a", Live, "\"network\":\"mainnet\","),
            Series(View, "b", Live, "\"network\":\"testnet\","))).Dashboard,
        Throws.TypeOf<ScenarioException>().With.Message.Contains("network is mainnet and testnet"));

    [TestCase(View)]
    [TestCase("consensus_compliance_finalized_height")]
    public void Unlabelled_series_that_are_far_apart_are_refused(string name) => Assert.That(
        () => FitRun.Read(Matrix(Series(name, "b", time => 1_000 + 3 * time),
            Series(name, "c", time => 1_000 + 3 * time), Series(name, "a", Live))).Dashboard,
        Throws.TypeOf<ScenarioException>().With.Message.Contains("several chains"));

    [TestCase(195, 600)]
    [TestCase(360, 600)]
    [TestCase(180, 360)]
    public void A_rate_change_on_all_nodes_gives_both_rates_and_no_view_time(int from, int until)
    {
        double Surging(int time) => Live(time) + 3 * (Math.Clamp(time, from, until) - from);
        MeasuredData data = FitRun.Read(Matrix(Series(View, "a", Surging), Series(View, "b", Surging)));
        Assert.That(data.Dashboard.Speed, Is.Null);
        Assert.That(data.Dashboard.Change?.Before, Is.EqualTo(0.5).Within(0.01));
        Assert.That(data.Dashboard.Change?.After, Is.EqualTo(0.2).Within(0.01));
        Assert.That(FitRun.Ignored(data), Is.EqualTo([IgnoredAs.Disturbed]));
        data = FitRun.Read(Matrix(Series(View, "b", time => Surging(time) - 3 * (until - from)), Healthy));
        Assert.That(data.Dashboard.Change, Is.Null, "one node caught up");
    }

    /// <summary>The target is at its limit in three of four samples, and stale once the node is stuck.</summary>
    [Test]
    public void A_gauge_counts_repeated_values_but_not_stale_ones()
    {
        MeasuredData data = FitRun.Read(Matrix(Series(View, "a", time => Live(Math.Min(time, 345))),
            Series(Target, "a", time => time >= 345 || time % 60 == 45 ? 0.1 : 0.9)));
        Assert.That(data.Observations(0.5).Single().Measured[0], Is.EqualTo(0.7).Within(1e-9));
    }

    [TestCase(1_000, 1)]
    [TestCase(15, 0)]
    public void Gauges_are_not_compared_while_views_time_out(int secondsPerTimeout, int compared)
    {
        // The counter starts again at a restart, which is no timeout.
        MeasuredData data = FitRun.Read(Matrix(Series(Delay, "a", time => time % 45 / 100.0),
            Series("consensus_hotstuff_timeouts_total", "a",
                time => (time < 300 ? 900 : 0) + time / secondsPerTimeout)));
        Assert.That(data.Observations(0.5), Has.Count.EqualTo(compared));
    }

    [Test]
    public void What_export_writes_is_read_back_and_reproduced()
    {
        using Written files = new Written().With("world.yaml", FitTests.World).With("s.yaml", """
            format: 2
            scenarios:
              - name: real
                question: Does fit read these metrics?
                profile: world.yaml
                nodes: { collection: 3, execution: 1 }
                seeds: [7, 8]
                duration: { epochs: 1 }
                sets: [ { name: shipped } ]
            """);
        string export = files.PathOf("real.openmetrics");
        (int code, _, string error) =
            FitRun.Command(files, "export", "openmetrics", files.PathOf("s.yaml"), "--to", export);
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        FitResult result = FitRun.Of(files, [export], FitTests.ProfileOf(files), flags: "profile", gains: "profile");
        Assert.That(result.Known.Speed?.SecondsPerView, Is.EqualTo(0.8).Within(0.005));
        Assert.That(result.Fit!.Statistics, Has.Count.EqualTo(2));
        Assert.That(result.Fit.Findings.Single().Verdict, Is.Not.EqualTo(AssumptionVerdict.Contradicted));
        Assert.That(result.Check!.IsReproduced, Is.True);
    }

    internal static string Example => Matrix(Healthy, Series(Delay, "a", time => time % 45 / 100.0));

    internal static string Text(Func<int, string> time) => $"# TYPE {View} gauge\n" + string.Concat(Times().Select(at =>
        Invariant($"{View}{{network=\"x\",role=\"consensus\",note=\"a \\\"}}\"}} {Live(at):e8} {time(at)}\n")));

    internal static string Grafana(string column) => $"\"Time\",\"{column}\"\n" + string.Concat(Times().Select(at =>
        Invariant($"{DateTime.UnixEpoch.AddSeconds(Start + at):yyyy-MM-dd HH:mm:ss},{Live(at)}\n")));

    private static double Live(int seconds) => 9_000_000 + 2 * seconds;

    private static IEnumerable<int> Times(int from = 0, int step = 15) =>
        Enumerable.Range(0, 1 + 600 / step).Select(i => from + i * step);

    private static string Matrix(params string[] series) =>
        $"{{\"status\":\"success\",\"data\":{{\"resultType\":\"matrix\",\"result\":[{string.Join(',', series)}]}}}}";

    private static string Series(string name, string node, Func<int, double> value, string labels = "", int from = 0,
        int step = 15) => $"{{\"metric\":{{\"__name__\":\"{name}\",{labels}\"instance\":\"{node}\"}},\"values\":["
        + string.Join(',', Times(from, step).Select(time => Invariant($"[{Start + time},\"{value(time)}\"]"))) + "]}";
}
