using System.Diagnostics;
using System.Net;
using System.Net.Http;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Scenarios;

/// <summary>The program in a process of its own, as a shell starts it.</summary>
[Platform("Linux,MacOsX")]
public sealed class ProcessTests
{
    private static readonly string Program = typeof(CommandLine).Assembly.Location;

    /// <summary>A run that takes far longer than any test.</summary>
    private static readonly string Endless = Tiny.Text
        .Replace("epochs: 1", "epochs: 1000", StringComparison.Ordinal)
        .Replace("views: 60", "views: 10000", StringComparison.Ordinal)
        .Replace("- name: slow", "- name: slow\n        epoch: { views: 20000 }", StringComparison.Ordinal);

    /// <summary>Four runs that take longer than a process takes to start.</summary>
    private static readonly string Long = Tiny.Text.Replace("views: 60", "views: 4000", StringComparison.Ordinal);

    /// <summary>Far longer than any of these takes: a test that hangs says nothing.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);

    /// <summary>Starts its arguments with no signal ignored or blocked, and with an empty standard input.</summary>
    /// <remarks>A process inherits all three from whoever started the tests. A background job ignores SIGINT, for
    /// example, and a shell cannot undo that. GNU env can, and where that is missing, as on macOS, Perl.</remarks>
    private const string Afresh = """
        exec </dev/null
        env --default-signal true 2>/dev/null && exec env --default-signal "$@"
        exec perl -MPOSIX -e '$SIG{$_} = "DEFAULT" for qw(HUP INT QUIT TERM CHLD);
            sigprocmask(SIG_SETMASK, POSIX::SigSet->new); exec @ARGV' "$@"
        """;

    [Test, Long]
    public void Another_process_makes_the_same_bytes()
    {
        using Tiny here = new();
        using Tiny there = new();
        here.Run();
        (int code, string output, string error) = Start("", $"run s.yaml --out {there.Results}", there);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain("4 runs simulated"));
        Assert.That(there.Records(), Is.EqualTo(here.Records()));
        Assert.That(there.DerivedFiles(), Is.EqualTo(here.DerivedFiles()));
    }

    private static TestCaseData[] SignalsAndWorkers => Sizes.Of<TestCaseData[]>([new("TERM", 1), new("INT", 2)],
        full: [new("INT", 1), new("TERM", 1), new("INT", 2), new("TERM", 2)]);

    [TestCaseSource(nameof(SignalsAndWorkers))]
    [Long]
    public void A_signal_ends_it_orderly(string signal, int workers)
    {
        using Tiny tiny = new(Endless);
        int[] others = [];
        string arguments = $"run s.yaml --out results --seed 1 --workers {workers}";
        (int code, _, string error) = Start("", arguments, tiny, process =>
        {
            AwaitResults(process, tiny.Results);
            if (workers > 1) others = [Family.AwaitChild(process)];
            Signal(process.Id, signal);
        });
        Assert.That(error, Is.EqualTo(
            "interrupted: 0 of 2 runs are cached in results; run the same command again to resume\n"));
        Assert.That(code, Is.EqualTo(ExitCode.Interrupted));
        Assert.That(others.Where(Family.IsAlive), Is.Empty);
        Assert.That(tiny.Records(), Is.Empty);
        Assert.That(tiny.Leftovers(), Is.Empty);
    }

    /// <remarks>As under nohup. Had it handled one of the first two signals, the third would have killed it.</remarks>
    [Test]
    [Platform("Linux")]
    [Long]
    public void A_background_job_keeps_ignoring_signals_and_needs_no_input()
    {
        using Tiny tiny = new(Endless);
        (int code, _, string error) = Start("trap '' HUP INT; exec <&-;",
            "run s.yaml --out results --seed 1 --workers 2", tiny, process =>
            {
                AwaitResults(process, tiny.Results);
                Family.AwaitChild(process);
                foreach (string signal in (string[])["HUP", "INT", "TERM"]) Signal(process.Id, signal);
            });
        Assert.That(error, Does.StartWith("interrupted: 0 of 2 runs"));
        Assert.That(code, Is.EqualTo(ExitCode.Interrupted));
    }

    [TestCase("""$SIG{CHLD} = "IGNORE";""")]
    [TestCase("sigprocmask(SIG_BLOCK, POSIX::SigSet->new(SIGCHLD));")]
    [Long]
    public void Workers_are_awaited_if_the_caller_disabled_sigchld(string disable)
    {
        using Tiny tiny = new();
        (int code, _, string error) = Start("", "run s.yaml --out results --workers 2", tiny,
            launcher: $"perl -MPOSIX -e '{disable} exec @ARGV'");
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
    }

    [Test]
    [Platform("Linux")]
    [Long]
    public void A_worker_that_is_killed_costs_its_run_only()
    {
        using Tiny tiny = new(Long);
        (int code, _, string error) = Start("", "run s.yaml --out results --workers 2", tiny,
            process => Signal(Family.AwaitChild(process), "KILL"), program: TestedProgram.Portable);
        Assert.That(error, Does.Match(
            @"^worker lost: the process that simulated tiny, set \w+, seed \d ended by signal 9; "
            + @"it may have run out of memory\n$"));
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(tiny.Records(), Has.Count.EqualTo(3));
        Assert.That(tiny.Leftovers(), Is.Empty);
        Assert.That(tiny.Run().Output, Does.Contain("1 run simulated, 3 cached"));
    }

    [Test]
    [Platform("Linux")]
    [Long]
    public void A_night_that_lost_a_worker_is_neither_quiet_nor_accepted()
    {
        using Tiny tiny = new(Long);
        (int code, _, string error) = Start("", "check s.yaml --out results --workers 2 --accept anything", tiny,
            process => Signal(Family.AwaitChild(process), "KILL"), program: TestedProgram.Portable);
        Assert.That(error, Does.Contain("check incomplete"));
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(tiny.PathOf("s.baseline"), Does.Not.Exist);
    }

    /// <remarks>With 16 MiB the heap reaches the end of its address range, where the runtime crashes if concurrent
    /// collection is off.</remarks>
    [TestCase(1)]
    [TestCase(2)]
    [Long]
    public void Lack_of_memory_is_named_and_is_no_interruption(int workers)
    {
        using Tiny tiny = new(Repository.Text("Scenarios/Templates/divergence.yaml"));
        (int code, string output, string error) = Start("export DOTNET_GCHeapHardLimit=0x1000000;",
            $"run s.yaml --out results --seed 1 --workers {workers} --json", tiny, program: TestedProgram.Portable);
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure), error);
        Assert.That(error, Does.Contain("out of memory").And.Not.Contain("interrupted"));
        Assert.That((string?)JsonNode.Parse(output)!["status"], Is.EqualTo("incomplete"));
    }

    [Test]
    [Long]
    [Platform("Linux")]
    public void An_outage_that_exceeds_the_limit_on_data_is_named()
    {
        using Tiny tiny = new(Sharding.LongOutageTests.Study("400m"));
        (int code, _, string error) = Start("ulimit -s 2048 -d 140000;",
            "run s.yaml --out results --shard 1/1 --workers 1", tiny, program: TestedProgram.Portable);
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure), error);
        Assert.That(error, Does.Contain("out of memory"));
    }

    [Test]
    [Long]
    public void Watch_serves_its_page_as_localhost_too()
    {
        using Tiny tiny = new();
        int port = WatchTests.FreePort();
        HttpStatusCode? status = null;
        Start("", FormattableString.Invariant($"watch s.yaml --out results --workers 1 --port {port}"), tiny, process =>
        {
            try
            {
                AwaitResults(process, tiny.Results);
                using HttpClient client = new(new SocketsHttpHandler { UseProxy = false });
                using HttpRequestMessage request = new(HttpMethod.Post,
                    FormattableString.Invariant($"http://localhost:{port}/live/change"));
                request.Headers.Add("Origin", request.RequestUri!.GetLeftPart(UriPartial.Authority));
                request.Content = new StringContent("""{ "action": "reset" }""", null, "application/json");
                using HttpResponseMessage response = client.Send(request);
                status = response.StatusCode;
            }
            finally
            {
                Signal(process.Id, "TERM");
            }
        });
        Assert.That(status, Is.EqualTo(HttpStatusCode.OK));
    }

    [Test]
    [Platform("Linux")]
    [Long]
    public void No_worker_outlives_whoever_started_it()
    {
        using Tiny tiny = new(Endless);
        int worker = 0;
        Start("", "run s.yaml --out results --seed 1 --workers 2", tiny, process =>
        {
            worker = Family.AwaitChild(process);
            Signal(process.Id, "KILL");
        });
        while (Family.IsAlive(worker)) Thread.Sleep(20);
    }

    /// <remarks>A limit on the size of files fails a write as a full disk does.</remarks>
    [Test]
    [Long]
    public void Reports_that_do_not_fit_cost_the_exit_code()
    {
        using Tiny tiny = new();
        (int code, string output, string error) = Start(
            "export DOTNET_EnableWriteXorExecute=0; trap '' XFSZ; ulimit -f 24;",
            "run s.yaml --out results --workers 1 --figures", tiny);
        Assert.That(error, Does.Match(@"^results/s/tiny: not written: .*\.png.*result\.json \(.+\)\n"
            + @"results/s\.html: not written \(.+\)\n$"));
        Assert.That(output, Does.Contain("its expectation is met.").And.Contain("\n4 runs simulated, "));
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(tiny.Leftovers(), Is.Empty);
    }

    [Test]
    [Long]
    public void Output_is_utf8_whatever_the_system_writes()
    {
        using Tiny tiny = new();
        Assert.That(Start("export LC_ALL=en_US.ISO-8859-1;", "compare s.yaml --out results --all-metrics --workers 1",
            tiny).Output, Does.Contain("≥, ≤"));
    }

    /// <remarks>Without a host on the path nobody else could start its workers.</remarks>
    [Test]
    [Long]
    public void The_program_may_have_another_name()
    {
        using Tiny tiny = new();
        string folder = Path.GetDirectoryName(Program)!;
        string renamed = Path.Combine(folder, $"renamed-{Guid.NewGuid():N}");
        File.Copy(Path.Combine(folder, "flowsim"), renamed);
        try
        {
            ProcessStartInfo start = new(renamed, ["run", tiny.Scenario, "--out", tiny.Results, "--workers", "2"])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            start.Environment["DOTNET_ROOT"] = Path.GetDirectoryName(Environment.ProcessPath);
            start.Environment["PATH"] = "";
            using Process process = Process.Start(start)!;
            Task<string> error = process.StandardError.ReadToEndAsync();
            string output = process.StandardOutput.ReadToEnd();
            process.WaitForExit();
            Assert.That((process.ExitCode, Wording.WithoutProgress(error.Result)), Is.EqualTo((ExitCode.Ok, "")));
            Assert.That(output, Does.Contain("4 runs simulated"));
        }
        finally
        {
            File.Delete(renamed);
        }
    }

    /// <inheritdoc cref="Reports_that_do_not_fit_cost_the_exit_code"/>
    [Test, Long]
    public void A_disk_that_is_full_ends_it_in_one_line()
    {
        const int kibibytes = 1;
        using Tiny tiny = new();
        (int code, _, string error) = Start(
            $"export DOTNET_EnableWriteXorExecute=0; trap '' XFSZ; ulimit -f {kibibytes};",
            "run s.yaml --out results --workers 1", tiny);
        Assert.That(error, Does.Match(@"^results: results could not be written \(.+\); cached runs are kept\n$"));
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(tiny.Leftovers(), Is.Empty);
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok), "the same call goes on when there is room");
    }

    [Test]
    [Long]
    public void The_program_of_the_last_quiet_night_is_asked_where_a_change_begins()
    {
        const string check = "check s.yaml --out results --workers 1";
        using Tiny tiny = new();
        Start("", $"{check} --accept first", tiny);
        string kept = Path.Combine(tiny.Results, "s", "program");
        Directory.Move(Directory.GetDirectories(kept).Single(), Path.Combine(kept, "0123456789ab"));
        string baseline = tiny.PathOf("s.baseline");
        File.WriteAllText(baseline, Regex.Replace(File.ReadAllText(baseline), "[0-9a-f]{32}", new string('0', 32)));
        Assert.That(Start("", check, tiny).Error,
            Does.Contain("tiny, set base, seed 1: the build of the last passing check agrees"));

        // It is asked too if somebody changed the file, as the program may have changed the same run.
        Start("", $"{check} --accept restored", tiny);
        Directory.Move(Path.Combine(kept, Path.GetFileName(Directory.GetDirectories(kept).Single())),
            Path.Combine(kept, "0123456789ab"));
        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("timeout: 3s", "timeout: 900ms", StringComparison.Ordinal));
        (int code, _, string error) = Start("", check, tiny);
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed), error);
        Assert.That(error, Does.Contain("tiny, set slow, seed 1: the build of the last passing check agrees"));
    }

    /// <inheritdoc cref="Reports_that_do_not_fit_cost_the_exit_code"/>
    [Test, Long]
    public void A_night_on_a_full_disk_is_not_quiet()
    {
        using Tiny tiny = new();
        tiny.Call("check", "--workers", "1", "--accept", "first night");
        Directory.Delete(tiny.Results, recursive: true);
        (int code, _, string error) = Start(
            "export DOTNET_EnableWriteXorExecute=0; trap '' XFSZ; ulimit -f 1;",
            "check s.yaml --out results --workers 1", tiny);
        Assert.That(error, Does.Contain("results could not be written").And.Contain("check incomplete"));
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
    }

    [Test, Long]
    public void Output_that_nobody_can_take_is_one_line()
    {
        using Tiny tiny = new();
        (int code, _, string error) = Start("exec 1</dev/null;", "plan s.yaml", tiny);
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(error, Does.StartWith("flowsim: reading or writing failed: "));
        Assert.That(error.Count(letter => letter == '\n'), Is.EqualTo(1));
    }

    private static (int Code, string Output, string Error) Start(
        string before, string arguments, Tiny folder, Action<Process>? meanwhile = null, string launcher = "",
        string[]? program = null)
    {
        string command = TestedProgram.ForShell(program ?? TestedProgram.Command);
        string script = $"{before} exec {launcher} {command} {arguments}";
        ProcessStartInfo start = new("bash", ["-c", Afresh, "afresh", "bash", "-c", script])
        {
            WorkingDirectory = Path.GetDirectoryName(folder.Scenario),
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using Process process = Process.Start(start)!;
        Task<string> output = process.StandardOutput.ReadToEndAsync();
        Task<string> error = process.StandardError.ReadToEndAsync();
        meanwhile?.Invoke(process);
        if (!process.WaitForExit(Patience))
        {
            process.Kill(entireProcessTree: true);
            Assert.Fail("the program did not exit");
        }

        process.WaitForExit();
        return (process.ExitCode, output.Result, Wording.WithoutProgress(error.Result));
    }

    /// <summary>Waits for the results folder, hence until the program listens.</summary>
    private static void AwaitResults(Process process, string results)
    {
        while (!Directory.Exists(results) && !process.HasExited) Thread.Sleep(20);
    }

    private static void Signal(int process, string signal)
    {
        using Process kill = Process.Start("bash", ["-c", $"kill -{signal} {process}"]);
        kill.WaitForExit();
    }
}
