using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>recover</c>: from a few figures to a page for those who submit a recovery.</summary>
public sealed class RecoverTests
{
    private static readonly string[] Testnet = ["--view", "137,142,984", "--final-view", "137,220,565"];

    /// <summary>One cache for the tests that simulate the same network.</summary>
    private Written shared = null!;

    [OneTimeSetUp]
    public void Create() => shared = new Written();

    [OneTimeTearDown]
    public void Delete() => shared.Dispose();

    private static (int Code, string Output, string Error) Recover(Written files, params string[] options)
    {
        using StringWriter output = new(), error = new();
        int code = CommandLine.Run(
            ["recover", .. options, "--workers", "1", "--out", files.PathOf("results")], output, error);
        return (code, output.ToString(), error.ToString());
    }

    /// <summary>Testnet in January 2026: one extension, a new epoch as long as any, the schedule left as it was.
    /// </summary>
    /// <remarks>At the peak a view takes the minimum view duration, plus the time until the next leader has validated
    /// the block, unless that leader proposed it. The terms are the profile's means. They give 7.05 blocks/s; testnet
    /// reached 6.9, which is 3 ms more per view, and none of them is fitted to that.</remarks>
    [Test, Long]
    public void Blocks_run_away_as_they_did_and_the_advice_holds_them()
    {
        (int code, string output, string error) = Recover(shared, [.. Testnet, "--counter", "2718", "--seeds", "1"]);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Match away = Regex.Match(output, "Yes, unless you update the timing config: up to ([0-9.]+) blocks/s");
        const double sending = 3.5 * 0.16, latency = 4.92 / 2 * 1.04, validation = 10.46, signatures = 4 * 1.5;
        const double viewMilliseconds = 125 + 6.0 / 7 * (sending + latency + validation + signatures);
        Assert.That(double.Parse(away.Groups[1].Value, CultureInfo.InvariantCulture),
            Is.EqualTo(1000 / viewMilliseconds).Within(0.075), "half a printed digit, and 0.5 ms of sampling error");
        Assert.That(output, Does.Match(@"^Submit the recovery(.*\n){4,7}Runbook: .*\nSimulation report: .*\n$"));
        output = File.ReadAllText(shared.PathOf("results/recover/recover.md"));
        Assert.That(output, Does.Contain("later epochs get target end times 13 h 53 min too early"));
        Assert.That(output, Does.Not.Contain("Limit the block rate").And.Not.Contain("Lift the limit"));
        string page = File.ReadAllText(shared.PathOf("results/recover/recover.html"));
        Assert.That(page, Does.Contain("Does the block rate surge afterwards?")
            .And.Not.Match("<script|<img|<link|https?:(?!//localhost:)"));
        Assert.That(File.ReadAllText(shared.PathOf("results/recover/recover.md")), Does.Contain("refCounter 2719"));
    }

    [Test, Long]
    public void A_surge_that_the_timing_config_does_not_prevent_gets_a_limit()
    {
        (_, string output, _) = Recover(shared,
            [.. Testnet, "--seeds", "1", "--at", "2026-11-25 20:00", "--target-end", "1795653991"]);
        Assert.That(output, Does.Contain("Yes, because the network is behind schedule"));
        Assert.That(File.ReadAllText(shared.PathOf("results/recover/recover.md")),
            Does.Contain("""{"cruise-ctl-min-view-duration": "400ms"}""").And.Contain("at most 2.4 blocks/s")
                .And.Contain("Lift the limit"));
    }

    [Test, Long]
    public void The_generated_arguments_are_submitted_with_a_compute_limit()
    {
        (_, string output, _) = Recover(shared, [.. Testnet, "--seeds", "1"]);
        Assert.That(output, Does.Match("Compute limit: +100,000"));
        Assert.That(File.ReadAllText(shared.PathOf("results/recover/recover.md")), Does.Contain("--out recovery.json")
            .And.Contain("""send recover_epoch.cdc --args-json "$(cat recovery.json)" --compute-limit 100000 """));
    }

    [Test, Long]
    public void Times_of_the_day_follow_from_the_time_of_the_reading()
    {
        (int code, string output, _) = Recover(shared, [.. Testnet, "--counter", "3277", "--seeds", "1",
            "--at", "2026-11-25 20:00", "--target-end", "1795675640", "--end", "2026-11-26 20:00",
            "--extensions", "38"]);
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(output, Does.Contain("before view 137,218,565, on 2026-11-26 06:30 UTC (in 10 h 30 min)")
            .And.Contain("startView 137220566, stakingEndView 137303685, endView 137315685, targetDuration 47560")
            .And.Contain("targetEndTime 1795723200."));
    }

    [TestCase("--view 200000 --final-view 100000", "--final-view: 100000 is before --view 200000")]
    [TestCase("--view 99500 --final-view 100000", "--final-view: 100000 is outdated in view 99500")]
    [TestCase("--view 5 --final-view 100", "--final-view: 100 is less than one epoch of profile testnet-2026")]
    [TestCase("--view 5 --final-view 100000 --duration 1h", "the recovery epoch would last 3600 s")]
    [TestCase("--view 5 --final-view 100000 --target-end 1795675640", "--target-end and --end require --at")]
    [TestCase("--view 5 --final-view 100000 --after-staking 8000", "--after-staking: 8000 is too few")]
    [TestCase("--view 5 --final-view 100000 --rate fast", "--rate: 'fast' is not a view rate")]
    [TestCase("--view 5 --final-view 100000 --duration 12", "--duration: ")]
    public void A_mistake_is_one_line(string options, string message)
    {
        using Written files = new();
        (int code, string output, string error) = Recover(files, options.Split(' '));
        Assert.That(error, Does.StartWith(message));
        Assert.That((code, output, error.Count(letter => letter == '\n')), Is.EqualTo((ExitCode.BadInput, "", 1)));
        Assert.That(Directory.Exists(files.PathOf("results")), Is.False, "nothing was written");
    }
}
