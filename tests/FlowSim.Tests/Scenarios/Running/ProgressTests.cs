namespace FlowSim.Tests.Scenarios;

/// <summary>In a pipe, progress is few lines, at growing intervals.</summary>
public sealed class ProgressTests
{
    private static readonly FinishedRun Run = new(Plan.Of(Written.Load(Tiny.Text))[0], 0, null, false);

    [TestCase(90, new int[0])]
    [TestCase(350, new[] { 29, 87 })]
    [TestCase(1_000, new[] { 10, 30, 70 })]
    [TestCase(10_000, new[] { 1, 3, 7, 15, 31, 61, 91 })]
    public void Short_runs_share_a_line(int millisecondsPerRun, int[] reported)
    {
        ManualClock clock = new();
        using StringWriter pipe = new();
        using Progress progress = new(100, pipe, isTerminal: false, 1, null, clock);
        for (int run = 0; run < 100; run++)
        {
            clock.Milliseconds += millisecondsPerRun;
            progress.CountFinished(Run);
            progress.SetRunFraction(0);
        }

        Assert.That(LinesOf(pipe).Select(line => int.Parse(line.Split('/')[0], CultureInfo.InvariantCulture)),
            Is.EqualTo(reported));
    }

    [Test]
    public void A_long_run_is_reported_on_the_way([Values] bool hasListener)
    {
        ManualClock clock = new();
        using StringWriter pipe = new();
        using Progress progress = new(1, pipe, isTerminal: false, 1, hasListener ? _ => { } : null, clock);
        for (int second = 1; second < 40; second++)
        {
            clock.Milliseconds += 1_000;
            progress.SetRunFraction(second / 40.0);
        }

        Assert.That(LinesOf(pipe), Is.EqualTo(new[]
        {
            "0/1 runs, 25 % of the next, about 30 s left", "0/1 runs, 75 % of the next, about 10 s left",
        }));
    }

    [Test]
    public void The_latest_interim_result_joins_the_next_line()
    {
        ManualClock clock = new();
        using StringWriter pipe = new();
        using Progress progress = new(2, pipe, isTerminal: false, 1, null, clock);
        progress.ShowInterimResult("first");
        progress.ShowInterimResult("second");
        for (int run = 0; run < 2; run++)
        {
            clock.Milliseconds += 20_000;
            progress.CountFinished(Run);
        }

        Assert.That(LinesOf(pipe), Is.EqualTo(new[] { "1/2 runs, about 20 s left; second", "2/2 runs" }));
    }

    [Test]
    public void A_failure_waits_for_the_end_of_an_answer()
    {
        ManualClock clock = new();
        using StringWriter pipe = new();
        using Progress progress = new(3, pipe, isTerminal: false, 1, null, clock);
        progress.PauseFor(() =>
        {
            clock.Milliseconds += 20_000;
            progress.CountFinished(Run);
            progress.CountFinished(Run with { Failure = new Failure("broke", null, "") });
            pipe.Write("answer\n");
        });
        progress.CountFinished(Run);
        Assert.That(LinesOf(pipe), Is.EqualTo((string[])["answer", "2/3 tiny base seed 1: FAILED"]));
    }

    private static string[] LinesOf(StringWriter pipe) =>
        pipe.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private sealed class ManualClock : TimeProvider
    {
        public long Milliseconds { get; set; }

        public override long TimestampFrequency => 1_000;

        public override long GetTimestamp() => Milliseconds;
    }
}
