using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using System.Text.Json;
using System.Threading;
using System.Threading.Tasks;

namespace FlowSim.Tests.Scenarios;

/// <summary>Processes beside this one that simulate for it.</summary>
public sealed class WorkerTests
{
    private static readonly string Mentioning = Tiny.Text.Replace(
        "    epoch:", "    network: { rtt: mine.csv }\n    epoch:", StringComparison.Ordinal);

    [TestCase(true)]
    [TestCase(false)]
    [Long]
    public void A_worker_makes_the_same_record_from_files_that_are_gone(bool isWatched)
    {
        using Tiny tiny = new(Mentioning);
        File.WriteAllText(tiny.PathOf("mine.csv"), InputText("aws.csv"));
        var file = ScenarioFile.Load(tiny.Scenario);
        IReadOnlyList<PlannedRun> runs = Plan.Of(file, isWatched);
        File.Delete(tiny.Scenario);
        File.WriteAllText(tiny.PathOf("mine.csv"), "edited meanwhile");
        RunWork here = new(runs, isWatched);
        using WorkSlot beside = new(RunWork.CreateOrder(file, isWatched), null);
        foreach (PlannedRun run in (PlannedRun[])[runs[3], runs[0]])
        {
            string expected = here.Do(RunWork.EncodeTask(run), CancellationToken.None);
            Reply reply = beside.Do(RunWork.EncodeTask(run), "", CancellationToken.None);
            Assert.That(reply, Is.EqualTo(new Reply(expected, null)));
            byte[] record = Encoding.ASCII.GetBytes(expected + "\n");
            Assert.That(RecordText.DeliveriesIn(record), Is.EqualTo(RecordText.Read(record, run.Key).Deliveries));
        }

        Assert.That(beside.WorkerCpu, Is.GreaterThan(TimeSpan.Zero));
    }

    [Test]
    public void A_worker_of_another_build_refuses()
    {
        using Tiny tiny = new();
        var file = ScenarioFile.Load(tiny.Scenario);
        PlannedRun run = Plan.Of(file)[0];
        using WorkSlot beside = new(RunWork.CreateOrder(file, checksInvariants: true) with { Build = "another" }, null);
        Reply reply = beside.Do(RunWork.EncodeTask(run), "", CancellationToken.None);
        Assert.That(reply, Is.EqualTo(new Reply(null, Failure.OtherBuild)));
        Assert.That(reply.Failure?.IsLost, Is.True);
    }

    [Test]
    [Platform("Linux")]
    [Long]
    public void A_worker_ends_with_its_input_in_the_middle_of_a_run()
    {
        using Tiny tiny = new(Tiny.Text.Replace("views: 60", "views: 10000000", StringComparison.Ordinal));
        var file = ScenarioFile.Load(tiny.Scenario);
        using var worker = System.Diagnostics.Process.Start(new System.Diagnostics.ProcessStartInfo(
            "dotnet", ["exec", typeof(CommandLine).Assembly.Location, Worker.CommandName])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        worker.StandardInput.Write(JsonSerializer.Serialize(RunWork.CreateOrder(file, true)) + "\nnone Wheel\n");
        worker.StandardInput.Flush();
        Assert.That(worker.StandardOutput.ReadLine(), Does.Contain(" failed {"));
        TimeSpan before = worker.TotalProcessorTime;
        worker.StandardInput.Write(RunWork.EncodeTask(Plan.Of(file)[0]) + "\n");
        worker.StandardInput.Flush();
        while (worker.TotalProcessorTime - before < TimeSpan.FromMilliseconds(300)) Thread.Sleep(20);
        worker.StandardInput.Close();
        worker.WaitForExit();
        Assert.That(worker.ExitCode, Is.EqualTo(ExitCode.Ok));
        Assert.That(worker.StandardOutput.ReadToEnd(), Is.Empty);
    }

    [Test]
    public void Cancelling_ends_a_worker()
    {
        using Tiny tiny = new(Tiny.Text.Replace("views: 60", "views: 10000000", StringComparison.Ordinal));
        using CancellationTokenSource source = new();
        var file = ScenarioFile.Load(tiny.Scenario);
        using Worker worker = new(RunWork.CreateOrder(file, true));
        var asked = Task.Run(() => worker.RunTask(RunWork.EncodeTask(Plan.Of(file)[0]), source.Token));
        source.Cancel();
        Assert.That(() => asked.GetAwaiter().GetResult(), Throws.InstanceOf<OperationCanceledException>());
    }

    [Test, Long]
    public void A_worker_stays_on_the_core_it_is_kept_to()
    {
        if (!OperatingSystem.IsLinux() && !OperatingSystem.IsWindows())
        {
            Assert.That(Cores.Usable, Is.Empty);
            return;
        }

        Assert.That(Cores.Usable, Is.Not.Empty);
        using Worker worker = new(BenchWork.Order);
        int core = Cores.Usable[^1];
        Cores.Pin(worker, core);
        Speed pace = BenchWork.RunOn(worker, new BenchJob(20, 0, 1), CancellationToken.None);
        Assert.That(pace.Units, Is.GreaterThan(20 * BenchPlan.MainnetNodes));
        using var process = Process.GetProcessById(worker.Id);
        Assert.That((ulong)process.ProcessorAffinity, Is.EqualTo(1UL << core));
    }

    [Test]
    public void What_a_worker_says_when_it_ends_is_kept()
    {
        using Worker worker = new(WorkOrder.Of("nonsense", ""));
        WorkerLostException? lost =
            Assert.Throws<WorkerLostException>(() => worker.RunTask("x", CancellationToken.None));
        Assert.That(lost!.Message, Is.EqualTo("ended with exit code 2"));
        Assert.That(lost.ErrorOutput, Is.EqualTo("worker: there is no work 'nonsense'; this verb is FlowSim's own\n"));
    }

    [Test]
    public void Half_an_answer_is_none()
    {
        var cpu = TimeSpan.FromSeconds(1);
        foreach (Reply reply in (Reply[])[new("{\"a\":{}}", null), new(null, Failure.OtherBuild)])
        {
            string line = reply.ToLine(cpu);
            Assert.That(Reply.Parse(line), Is.EqualTo((reply, cpu)));
            for (int length = 0; length < line.Length; length++) Assert.That(Reply.Parse(line[..length]), Is.Null);
        }
    }

    [Test]
    public void A_failure_comes_through_whole()
    {
        var failure = Failure.Of(new InvariantViolation("„S1“ at 3\nand more"));
        Assert.That(failure.Line, Is.EqualTo("invariant violated: „S1“ at 3 and more"));
        Assert.That(JsonSerializer.Deserialize<Failure>(JsonSerializer.Serialize(failure)), Is.EqualTo(failure));
    }

    [Test]
    public void All_hands_share_and_one_that_can_no_more_is_left_out()
    {
        ConcurrentBag<(int Slot, int Piece)> done = [];
        WorkerPool.Distribute([0, 1, 2], 40, (slot, piece, _) =>
        {
            done.Add((slot, piece));
            Thread.Yield();
            return slot != 1;
        }, CancellationToken.None);
        Assert.That(done.Select(each => each.Piece).Order(), Is.EqualTo(Enumerable.Range(0, 40)));
        Assert.That(done.Count(each => each.Slot == 1), Is.LessThanOrEqualTo(1));
    }

    [Test]
    public void Losing_every_slot_is_no_interruption()
    {
        int done = 0;
        WorkerPool.Distribute([0, 1], 40, (_, _, _) => Interlocked.Increment(ref done) < 0, CancellationToken.None);
        Assert.That(done, Is.EqualTo(2));
    }

    [Test]
    public void The_first_failure_stops_the_others_and_is_told()
    {
        int done = 0;
        Assert.That(() => WorkerPool.Distribute([0, 1], 1000, (_, piece, stop) =>
        {
            stop.ThrowIfCancellationRequested();
            if (piece == 3) throw new InvalidOperationException("three");
            Interlocked.Increment(ref done);
            return true;
        }, CancellationToken.None), Throws.InvalidOperationException.With.Message.EqualTo("three"));
        Assert.That(done, Is.LessThan(1000));
    }

    [Test, Long]
    public void A_worker_does_any_run_of_a_family_of_figures()
    {
        ValidationQueue here = new();
        PublishedFigures.All.Single(family => family.Id is "seven-nodes").Prepare(here);
        using WorkSlot beside = new(WorkOrder.Of(ValidationQueue.Kind, "seven-nodes"), null);
        foreach (string piece in (string[])["19", "20"])
        {
            string expected = here.Do(piece, CancellationToken.None);
            Assert.That(beside.Do(piece, "", CancellationToken.None), Is.EqualTo(new Reply(expected, null)));
        }
    }

    private static string InputText(string name) =>
        FlowSim.Scenarios.Reading.InputFile.BuiltIn("Data", name).Text;
}
