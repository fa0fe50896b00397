using System.Text;
using FlowSim.Tests.Scenarios;
using static System.FormattableString;

namespace FlowSim.Tests.Calibration;

/// <summary>The output of ping, on any system and in any language.</summary>
public sealed class PingTests
{
    private const string Linux = "64 bytes from HOST: icmp_seq=1 ttl=52 time=# ms";

    [TestCase(Linux, "192.0.2.7")]
    [TestCase("[1790000000.123456] 64 bytes from a.example (HOST): icmp_seq=1 ttl=52 time=# ms", "2001:db8::7")]
    [TestCase("64 Bytes von HOST: icmp_seq=1 ttl=52 Zeit=#,0 ms", "192.0.2.7")]
    [TestCase("64 bytes from HOST: seq=1 time=# ms", "node-1")]
    [TestCase("HOST : [3], 64 bytes, # ms (91.0 avg, 0% loss)", "node-1")]
    [TestCase("Reply from HOST: bytes=32 time=#ms TTL=55", "192.0.2.7")]
    [TestCase("Antwort von HOST: Zeit=#ms", "2001:db8::7")]
    [TestCase("Réponse de HOST\u00A0: octets=32 temps=# ms TTL=55", "192.0.2.7")]
    [TestCase("HOST からの応答: バイト数 =32 時間 =#ms TTL=55", "192.0.2.7")]
    [TestCase("Ответ от HOST: число байт=32 время=#мс TTL=55", "192.0.2.7")]
    [TestCase("来自 HOST 的回复: 字节=32 时间=#ms TTL=55", "192.0.2.7")]
    public void Replies_are_recognized_by_their_form(string reply, string host)
    {
        double[] times = [.. Enumerable.Range(0, 60).Select(i => 90.0 + i % 3)];
        PingPath path = FitRun.Read(Log(reply, host, times) + $"{host}:\r\n  Min = 90ms, Max = 92ms, Mittel = 91ms\r\n"
            + "rtt min/avg/max/mdev = 90.0/91.0/92.0/0.8 ms\n").PingPaths.Single();
        Assert.That(path.Host, Is.EqualTo(host));
        Assert.That(path.Times, Is.EqualTo(times));
    }

    [Test]
    public void A_console_code_page_is_read() => Assert.That(FitRun.Read([Encoding.Latin1.GetBytes(
        Log("\u008E\u00E2 HOST: \u00A1\u00A0=32 \u00A2\u00E0=#\u00AC\u00E1 TTL=55", "192.0.2.7", Steady(37, 60)))])
        .PingPaths.Single().Times, Is.EqualTo(Steady(37, 60)));

    [Test]
    public void Each_host_and_each_route_is_its_own_path()
    {
        string Run(string host, double median, int count) =>
            $"PING {host} ({host}) 56(84) bytes of data.\n" + Log(Linux, host, Steady(median, count));
        MeasuredData data = FitRun.Read(
            Run("192.0.2.1", 20, 30) + Run("192.0.2.2", 24, 50) + Run("192.0.2.1", 20, 40) + Run("192.0.2.1", 80, 60));
        Assert.That(data.PingPaths.Select(path => (path.Host, Math.Floor(path.Median), path.Times.Count)),
            Is.EqualTo([("192.0.2.1", 20.0, 70), ("192.0.2.1", 80.0, 60), ("192.0.2.2", 24.0, 50)]));
        data = FitRun.Read("host,rtt (ms)\n" + string.Concat(Steady(20, 50).Select(time =>
            Invariant($"a,{time}\nb,{3 * time:0.00}\n"))));
        Assert.That(data.PingPaths.Select(path => (path.Host, path.Times.Count)), Is.EqualTo([("a", 50), ("b", 50)]));
    }

    [TestCase("peer", 2, 0)]
    [TestCase("site", 1, 1)]
    public void A_column_names_the_path_or_is_listed_as_ignored(string column, int paths, int ignored)
    {
        MeasuredData data = FitRun.Read($"{column},rtt\n" + string.Concat(Steady(20, 50).Select(time =>
            Invariant($"a,{time}\nb,{3 * time:0.00}\n"))));
        Assert.That((data.PingPaths.Count, data.Use.Ignored.Count), Is.EqualTo((paths, ignored)));
    }

    [TestCase("timestamp,host,latency(ms)")]
    [TestCase("timestamp_ms,host,latency_ms")]
    [TestCase("items,host,delayMs")]
    [TestCase("sent,host,latency\n,,ms")]
    [TestCase("Pings,from Berlin,in ms\nsent,host,ms")]
    [TestCase("sent,host,Time in milliseconds")]
    [TestCase("Pings,from Berlin,in ms\nsent,host,latency [ms]")]
    [TestCase("Pings,from Berlin,in ms\nsent,host,rtt")]
    [TestCase("sent,host,latency (ms)\n1790000000000,a,timeout")]
    public void The_only_column_in_milliseconds_has_the_pings(string heading)
    {
        PingPath path = FitRun.Read($"{heading}\n" + string.Concat(Steady(20, 50).Select(time =>
            Invariant($"1790000000000,a,{time}\n")))).PingPaths.Single();
        Assert.That(path.Host, Is.EqualTo("a"));
        Assert.That(path.Times, Is.EqualTo(Steady(20, 50)));
    }

    [TestCase("host,min_ms,max (ms)\na,20,30\n", "0:1:6: columns 'min_ms' and 'max (ms)' could each have the")]
    [TestCase("host,latency\na,20\n", "a table of pings with a heading such as 'rtt (ms)'")]
    [TestCase("height,interval_ms\n1,800\n", "no usable data")]
    public void A_table_without_one_clear_column_of_pings_is_refused(string table, string message) =>
        Assert.That(() => FitRun.Read(table), Throws.TypeOf<ScenarioException>().With.Message.Contains(message));

    /// <summary>In a row, {0} counts, and {1}.{2} is the time in milliseconds.</summary>
    [TestCase("latency (ms)", "{1}.{2}")]
    [TestCase("latency (ms)", "{1}.{2} ms")]
    [TestCase("latency (ms)\nabout 40", "{1}.{2}")]
    [TestCase("Round trip time in ms", "{1}.{2}")]
    [TestCase("Latency, ms", "{1}.{2}")]
    [TestCase("seq latency (ms)", "{0} {1}.{2}")]
    [TestCase("Nr;Latenz, ms", "{0};{1},{2}")]
    [TestCase("Nr\tLatenz, ms", "{0}\t{1},{2}")]
    [TestCase("seq,\tlatency (ms)", "{0},\t{1}.{2}")]
    [TestCase("№;Задержка (мс)", "{0};{1},{2}")]
    [TestCase("Nr,Latenz (ms)", "{0},\"{1},{2}\"")]
    [TestCase("Ping #,Latency (ms)", "{0},{1}.{2}")]
    [TestCase("ping", "{1}.{2}")]
    [TestCase("seq,rtt", "{0},{1}{2}µs")]
    [TestCase("seq,rtt", "{0},{1}{2} usec")]
    [TestCase("seq,rtt", "{0},{1}{2}000ns")]
    [TestCase("seq,rtt", "{0},0.0{1}{2} s")]
    [TestCase("elapsed_ms,latency_ms,timeout_ms", "{0}00,{1}.{2},1000")]
    public void A_table_as_people_save_it_gives_its_pings(string heading, string row) =>
        Assert.That(FitRun.Read(Table(heading, row)).PingPaths.Single().Times,
            Is.EqualTo(ThreeDecimals).Within(1e-9));

    /// <summary>Two of three pings are lost.</summary>
    [Test]
    public void A_lost_ping_is_no_reply([Values("rtt", "latency (ms)")] string heading,
        [Values("0", "0.0", "0 ms", "-1", "", "NaN", "timeout", "*", "9999", "65535", "4294967295")] string lost) =>
        Assert.That(FitRun.Read(Table($"host,{heading}", $"a,{lost}\na,{lost}\na,{{1}}.{{2}}"))
            .PingPaths.Single().Times, Is.EqualTo(ThreeDecimals));

    [TestCase("rtt (s),timeout (ms)", "0.0{1}{2},1000", "column 'rtt (s)' is not marked as milliseconds")]
    [TestCase("rtt_us,interval_ms", "{1}{2},200", "column 'rtt_us' is not marked as milliseconds")]
    [TestCase("seq,rtt", "{0},7{2}1\n{0},0.0", "column 'rtt' has values around 71,")]
    [TestCase("seq,rtt", "{0},{1}{2}", "too large for pings in milliseconds")]
    [TestCase("seq,rtt", "{0},{1}{2}000", "too large for pings in milliseconds")]
    [TestCase("seq,latency (ms)", "{0},{1}{2}", "too large for pings in milliseconds")]
    [TestCase("seq,rtt\nnumber,[s]", "{0},0.0{1}{2}", "column 'rtt' has the unit '[s]'")]
    [TestCase("seq,rtt\nnumber,µs", "{0},1{2}", "column 'rtt' has the unit 'µs'")]
    [TestCase("elapsed_ms,latency", "{0}00,{1}.{2}", "column 'latency' is not marked as milliseconds")]
    [TestCase("# interval 200 ms\nseq,latency", "{0},{1}.{2}", "column 'latency' is not marked as milliseconds")]
    [TestCase("Ping times in ms\n\nseq,value", "{0},{1}.{2}", "never fall")]
    [TestCase("timeout (ms),value", "1000,{1}.{2}", "the values of column 'timeout (ms)' never fall")]
    [TestCase("latency,jitter (ms)", "{1}.{2},1.{2}", "columns 'latency' and 'jitter (ms)' could each")]
    [TestCase("latency (ms),jitter (ms)", "{0}.{2},1.{2}", "columns 'latency (ms)' and 'jitter (ms)' could each")]
    [TestCase("Latenz (ms)", "{1},{2}", "this line has 2 cells, but the header has 1; write decimal commas in quotes")]
    [TestCase("rtt,host", "{1},{2},a", "this line has 3 cells, but the header has 2")]
    [TestCase("host,rtt", "a,{1},{2}", "this line has 3 cells, but the header has 2")]
    [TestCase("rtt", "9{1}\n\"1,{2}\"", "'1,100' may be 1100 or 1.1")]
    public void A_table_that_could_be_misread_is_refused(string heading, string row, string message) => Assert.That(
        () => FitRun.Read(Table(heading, row)), Throws.TypeOf<ScenarioException>().With.Message.Contains(message));

    [TestCase("Reply from 192.0.2.1: bytes=32 time<1ms TTL=55\n", nameof(IgnoredAs.TooCoarse))]
    [TestCase("Respuesta desde 192.0.2.1: bytes=32 tiempo<1m TTL=55\n", nameof(IgnoredAs.TooCoarse))]
    [TestCase("Reply from 192.0.2.1: time=2ms\nReply from 192.0.2.1: time=3ms\n", nameof(IgnoredAs.TooCoarse))]
    [TestCase("64 bytes from 192.0.2.1: icmp_seq=1 time=20.1 ms (DUP!)\n", nameof(IgnoredAs.DuplicateReply))]
    [TestCase("Pinging 192.0.2.1 with 32 bytes of data:\nRequest timed out.\n", nameof(IgnoredAs.NoReplies))]
    public void Pings_that_cannot_show_jitter_are_ignored(string lines, string reason)
    {
        MeasuredData data = FitRun.Read(string.Concat(Enumerable.Repeat(lines, 100)));
        Assert.That(FitRun.Ignored(data).Select(ignoredAs => ignoredAs.ToString()), Is.EqualTo([reason]));
        Assert.That(data.PingPaths, Is.Empty);
    }

    [Test]
    public void Steady_pings_contradict_the_assumed_jitter_unless_they_are_rounded()
    {
        AssumptionTest steady = Jitter(Steady(88, 200));
        Assert.That((steady.Verdict, steady.Assumption.Choices[steady.ChoiceInProfile].Name),
            Is.EqualTo((AssumptionVerdict.Contradicted, "hardly-any")));
        // Whole milliseconds hide the 4 % by which a path of 22 ms varies.
        Assert.That(Jitter([.. Enumerable.Range(0, 200).Select(i => i % 50 == 0 ? 33.0 : 22)]).Verdict,
            Is.EqualTo(AssumptionVerdict.Open));

        static AssumptionTest Jitter(double[] times)
        {
            using Written files = new Written().With("ping.txt", Log(Linux, "192.0.2.7", times));
            FitResult result = FitRun.Of(files, [files.PathOf("ping.txt")],
                InputFile.BuiltIn("Profiles", "mainnet-2024.yaml"));
            Assert.That(result.Fit!.BaseModel.Runs, Is.Empty, "pings need no simulation");
            return result.Fit.Findings.Single(finding => finding.Assumption.Name is "jitter");
        }
    }

    internal static string Example => Log(Linux, "2001:db8::7", Steady(88, 60));

    private static double[] ThreeDecimals => [.. Enumerable.Range(0, 60).Select(i => Microseconds(i) / 1000.0)];

    private static int Microseconds(int ping) => 40_100 + ping % 3 * 1000 + ping * 37 % 100;

    private static string Table(string heading, string row) => $"{heading}\n" + string.Concat(
        Enumerable.Range(0, 60).Select(i => string.Format(
            CultureInfo.InvariantCulture, row + "\n", i + 1, Microseconds(i) / 1000, Microseconds(i) % 1000)));

    private static double[] Steady(double median, int count) =>
        [.. Enumerable.Range(0, count).Select(i => Math.Round(median + 0.01 * (i * 37 % 100), 2))];

    private static string Log(string reply, string host, double[] times) => string.Concat(times.Select(time =>
        reply.Replace("HOST", host)
            .Replace("#", time.ToString(CultureInfo.InvariantCulture)) + "\r\n"));
}
