using System.Text;
using static System.FormattableString;

namespace FlowSim.Tests.Scenarios;

/// <summary>A replay's log gives the shares of changed chunks, or says why it cannot.</summary>
/// <remarks>A block is a word with a letter per chunk, the system chunk last: x changed, o did not.</remarks>
public sealed class ReplayLogTests
{
    private const string Pruned = "could not get chunk data pack by chunk ID 5d3b: key not found";

    private const string Failure = "failed to execute transaction: 0 ([Failure Code: 2000] unknown failure)";

    private static readonly string Sample = Log("ox oxox x");

    internal static string Log(string blocks) => string.Concat(blocks.Split(' ').SelectMany(Lines))
        + Invariant($"09:30:02 INF matching chunks: {blocks.AsSpan().Count('o')}/{blocks.Count(char.IsLetter)}. ")
        + "matching transactions: 6/14 chain=flow-mainnet datadir=data/1\n";

    [Test]
    public void System_and_user_chunks_are_counted_apart()
    {
        ReplayLog log = Read(Sample);
        Assert.That((Counts(log), log.ChangesSystemChunk, log.Share), Is.EqualTo(("3/3 1/4", true, 250_000)));
        Assert.That(log.System.Low, Is.EqualTo(1e6 * Math.Cbrt(0.025)).Within(1), "Clopper-Pearson");
        log = Read(Log("xo ooo oox oo oo"));
        Assert.That((Counts(log), log.ChangesSystemChunk, log.Share), Is.EqualTo(("1/5 1/7", false, 200_000)));
    }

    [TestCase(Pruned)]
    [TestCase("could not get block header by height 9004: key not found")]
    [TestCase("no")]
    public void Cutting_the_log_is_offered_only_if_that_leaves_a_verified_block(string error)
    {
        static string Refusal(string log) => Assert.Throws<ScenarioException>(() => Read(log))!.Message;
        Assert.That(Refusal(Sample + Aborted(error)), Does.EndWith(", or cut the log before this line"));
        Assert.That(Refusal(string.Concat(Lines("oo", 0).SkipLast(1)) + Aborted(error)),
            Does.Contain("repeat 'util verify-execution-result'").And.Not.Contain("cut the log"));
    }

    [Test]
    public void No_mismatch_gives_an_upper_bound()
    {
        ReplayLog log = Read(Log(string.Join(' ', Enumerable.Repeat("ooo o", 500))));
        Assert.That((log.System.Share, log.Share, log.ChangesSystemChunk), Is.EqualTo((3_000, 6_000, false)));
    }

    [Test]
    public void Chunks_that_change_together_widen_the_interval()
    {
        static long High(string changed, int every) => Read(Log(string.Join(' ',
            Enumerable.Range(0, 100).Select(block => block % every == 0 ? changed : "ooooo")))).User.High;
        Assert.That(High("xxxxo", 50), Is.GreaterThan(High("xoooo", 13)), "8 of 400 chunks each");
    }

    /// <summary>One event in a Poisson process is compatible with 0.025 to 5.6 expected ones.</summary>
    [Test]
    public void A_burst_of_mismatches_counts_as_one_event()
    {
        static ChangedChunks Of(Func<int, bool> changes) =>
            ChangedChunks.Of(Enumerable.Range(0, 10_000).Select(block => (changes(block) ? 1 : 0, 1)));
        (ChangedChunks burst, ChangedChunks even) = (Of(block => block < 100), Of(block => block % 100 == 0));
        Assert.That(burst.Share, Is.EqualTo(even.Share));
        Assert.That(burst.High, Is.GreaterThan(5 * burst.Share));
        Assert.That(even.High, Is.LessThan(1.25 * even.Share));
    }

    [Test]
    public void The_way_a_log_was_saved_does_not_matter()
    {
        string coloured = Sample.Replace("INF ", "\e[32mINF\e[0m \e[1m")
            .Replace(" height=", "\e[0m \e[36mheight=\e[0m")
            .Replace(" error=", " \e[36merror=\e[0m\e[31m");
        string[] texts =
        [
            coloured, Sample.ReplaceLineEndings("\r\n"), Sample.ReplaceLineEndings("\nJan 13 util[7]: "),
            Without("matching"), "INF look for 'could not verify' in the log\n" + Sample,
            Sample.Replace("differs", new string('f', 50_000)),
            Sample.Replace("differs", "verified chunk (index: 0) at block 1 ("),
            string.Concat(Lines("ox", 0).Take(2)) + Sample, Encoding.UTF8.GetString(Read(Sample).Digest),
            "verifying height height=7\nexecution result not found block_id=ab height=7\n"
                + "verified height successfully height=7\n" + Sample,
        ];
        Assert.That(texts.Select(Read), Has.All.EqualTo(Read(Sample)));
        Assert.That(Read([0xFF, 0xFE, .. Encoding.Unicode.GetBytes(coloured)]), Is.EqualTo(Read(Sample)));
    }

    [Test]
    public void A_log_may_end_at_any_character()
    {
        string text = Log("ox oxoo x");
        int first = string.Concat(Lines("ox", 0)).Length;
        Assert.That(Enumerable.Range(first, text.Length - first).Select(end => Counts(Read(text[..end])))
                .Distinct(),
            Is.EqualTo(["1/1 0/1", "1/1 1/3", "1/1 1/4", "1/2 1/4", "2/3 1/4"]));
    }

    [Test]
    public void A_log_that_would_bias_the_shares_is_refused()
    {
        (string Text, string Message)[] cases =
        [
            ("", "no block was verified"), (Without("INF"), "default --loglevel"),
            (Without("verified chunk"), "r.log:2:1: a chunk of block 9001 is missing"),
            (Sample + Sample, "block 9001 is verified a second time"),
            (Without("9001"), "counts 4 mismatched chunks, but only 3"),
            (Sample.Replace("00) at", "00)\nat"), "r.log:3:1: this line is incomplete"),
            ("ERR error encountered error=\"could not verify chunk (index: 0) at block 1 (\"", "--stop_on_mismatch"),
            (Sample + Aborted("no"), "r.log:15:1: the replay could not read the node's data for block 9004"),
            (Sample + Aborted(Pruned), "chunk data of block 9004 is pruned or missing, which says nothing about the"),
            (Aborted("could not get block header by height 9004: key not found"), "the node's data lacks block 9004"),
            ("flowsim-replay/2 1 1 1 1 1 1 1 1", "newer FlowSim"),
        ];
        foreach ((string text, string message) in cases)
            Assert.That(() => Read(text), Throws.TypeOf<ScenarioException>().With.Message.Contains(message));
    }

    [TestCase("ooo oxo oo", Failure, "r.log:8:1: the release fails to execute block 9002 (failed to execute")]
    [TestCase("oo ox", "failed to create system chunk transactions: process callback transaction failed", "block 9002")]
    [TestCase("xo oo ox", "failed to merge: 1 (no)", "blocks 9001 and 9003")]
    [TestCase("x x x x x x x", "cannot create ledger update: no", "9004, 9005 and 2 more")]
    public void A_chunk_that_the_release_cannot_execute_is_no_mismatch(string blocks, string error, string message) =>
        Assert.That(() => Read(Failing(blocks, error)), Throws.TypeOf<ScenarioException>()
            .With.Message.Contains(message).And.Message.Contains("would crash execution nodes"));

    [Test]
    public void A_crash_is_named_however_the_replay_ends()
    {
        const string Begun = "INF verifying height height=9004\n";
        string crash = Failing("oo xo", Failure);
        (string Text, string Message)[] cases =
        [
            (Aborted(Pruned) + crash, "execute block 9002"), (Sample + crash, "execute block 9002"),
            (crash.Split('\n').Single(line => line.Contains("ERR")), "execute block 9002"),
            (crash.Replace("error=", "\e[36merror=\e[0m\e[31m"), "execute block 9002"),
            (Aborted($"could not verify chunk (index: 0, ID: 00) at block 9004 (ab): {Failure}"), "execute block 9004"),
            (Sample + Begun + "panic: runtime error\n", "r.log:16:1: the release crashed in block 9004 (panic: run"),
            (Sample + Begun + "SIGSEGV: segmentation violation\n", "crashed in block 9004"),
            (Sample + Begun + Begun.Replace('4', '5') + "ERR fatal error when handling a transaction error=\"no\"",
                "crashed in block 9004 or 9005"),
        ];
        foreach ((string text, string message) in cases)
            Assert.That(() => Read(text), Throws.TypeOf<ScenarioException>().With.Message.Contains(message));
    }

    [Test]
    public void Missing_registers_and_failed_transactions_are_no_crashes()
    {
        string[] texts =
        [
            Failing("ox oxox x", "failed to create system chunk transactions: at least one register touch was missing"),
            $"INF transaction executed with error error=\"panic: could not verify chunk (1): {Failure}\"\n{Sample}",
        ];
        Assert.That(texts.Select(Read), Has.All.EqualTo(Read(Sample)));
    }

    [TestCase("plan")]
    [TestCase("run")]
    [TestCase("brief")]
    public void No_command_simulates_a_release_that_crashed(string command)
    {
        using Written files = new Written().With("r.log", Failing("oo xo", Failure))
            .With("s.yaml", Study("replay-log: r.log"));
        string[] arguments = command is not "brief" ? [files.PathOf("s.yaml")] :
        [
            Path.Combine(SchemaTests.Repository(), "docs", "examples", "nodes.csv"), "--to", "0.50.0", "--strategy",
            "hcu", "--replay-log", files.PathOf("r.log"),
        ];
        using StringWriter output = new();
        using StringWriter error = new();
        Assert.That(CommandLine.Run([command, .. arguments], output, error), Is.Not.EqualTo(ExitCode.Ok));
        Assert.That((output.ToString(), error.ToString().Contains("execute block 9002")), Is.EqualTo(("", true)));
    }

    [Test]
    [Long]
    public void Interleaved_workers_are_counted_exactly_and_damage_never_crashes()
    {
        Random random = new(1);
        for (int round = 0; round < Sizes.Of(200, full: 1_000); round++)
        {
            string[] blocks = [.. Enumerable.Range(0, random.Next(1, 9))
                .Select(_ => random.GetString("oox", random.Next(1, 5)))];
            List<Queue<string>> open = [.. blocks.Select((block, i) => new Queue<string>(Lines(block, i)))];
            StringBuilder text = new();
            for (; open.Count > 0; open.RemoveAll(texts => texts.Count == 0))
                text.Append(open[random.Next(Math.Min(3, open.Count))].Dequeue());
            string users = string.Concat(blocks.Select(block => block[..^1]));
            ReplayLog log = Read(text.ToString());
            Assert.That((log.System.Changed, log.System.Total, log.User.Changed, log.User.Total), Is.EqualTo(
                (blocks.Count(block => block[^1] is 'x'), blocks.Length, users.AsSpan().Count('x'), users.Length)));

            List<byte> bytes = [.. round % 5 == 0 ? log.Digest : Encoding.UTF8.GetBytes(text.ToString())];
            for (int edit = 0; edit < 10 && bytes.Count > 0; edit++)
            {
                int at = random.Next(bytes.Count);
                if (edit % 3 == 0) bytes[at] = (byte)random.Next(256);
                else if (edit % 3 == 1) bytes.InsertRange(at, random.GetItems("0999 \n\e"u8, random.Next(25)));
                else bytes.RemoveRange(at, random.Next(Math.Min(200, bytes.Count - at)));
                try
                {
                    log = Read([.. bytes]);
                }
                catch (ScenarioException)
                {
                    continue;
                }

                Assert.That(log.Share, Is.InRange(1, 1_000_000));
                Assert.That(Read(log.Digest), Is.EqualTo(log));
            }
        }
    }

    [Test]
    [Long]
    public void A_million_lines_reach_workers_as_one()
    {
        using Written files = new Written().With("s.yaml", Study("replay-log: r.log"));
        using (StreamWriter log = new(files.PathOf("r.log")))
        {
            foreach (string line in Enumerable.Range(0, 250_000).SelectMany(i => Lines(i % 1_000 > 0 ? "oo" : "xo", i)))
                log.Write(line);
        }

        PackedFiles packed = files.Load().Files.Pack();
        Assert.That(packed.Included["r.log"], Has.Length.LessThan(100));
        Assert.That(Read(packed.Included["r.log"]).User, Is.EqualTo(new ChangedChunks(250, 250_000, 879, 1_132)));
        Assert.That(Ids(ScenarioFile.Of(SourceFiles.Unpack(packed))), Is.EqualTo(Ids(Study("chunks-affected: 0.1%"))));
    }

    [TestCase("replay-log: r.log", "", "25%")]
    [TestCase("replay-log: r.log, chunks-affected: 2%", "", "2%")]
    [TestCase("replay-log: r.log", "sweep: { chunks-affected: [3%] }", "3%")]
    [TestCase("chunks-affected: 2%", "sets: [ { name: a, upgrade-study: { change: { replay-log: r.log } } } ]", "25%")]
    public void A_study_runs_as_if_the_shares_were_typed(string change, string keys, string share)
    {
        using Written files = new Written().With("r.log", Sample).With("s.yaml", Study(change, keys));
        Assert.That(Ids(files.Load()), Is.EqualTo(Ids(Study($"chunks-affected: {share}, system-chunk: true"))));
        Assert.That(files.Load().Scenarios[0].Study!.Assumptions, Has.One.Contains("3 of 3 system chunks"));
    }

    [Test]
    public void A_runbook_simulates_the_measured_release()
    {
        using Written files = BriefFiles.WithExample("nodes.csv").With("r.log", Sample);
        RunbookRequest request = files.ReadOptions("--strategy", "hcu", "--replay-log", files.PathOf("r.log"));
        Behaviour rules = Plan.Of(files.WritePlan(request))[0].Spec.Upgrade!.Images[1].ForEveryBlock;
        Assert.That((rules.SensitivityPerBillion, rules.ChangesSystemChunk), Is.EqualTo((250_000_000, true)));
        Assert.That(files.SheetOf(request).Notes("Release").Single(), Does.Contain("3 of 3 system chunks"));
    }

    private static string Failing(string blocks, string error) => Log(blocks).Replace("it differs", error);

    private static string Aborted(string error) =>
        $"09:30:02 ERR error encountered while verifying height error=\"{error}\" height=9004\n";

    private static IEnumerable<string> Lines(string chunks, int block)
    {
        string height = Invariant($"{9001 + block}");
        yield return $"09:30:01 INF verifying height height={height}\n";
        foreach ((int i, char chunk) in chunks.Index())
        {
            yield return chunk is 'o'
                ? Invariant($"09:30:01 INF verified chunk (index: {i}) at block {height} (ab) successfully\n")
                : (i == chunks.Length - 1 ? "09:30:01 WRN could not verify system" : "09:30:01 ERR could not verify")
                    + Invariant($" chunk (index: {i}, ID: 00) at block {height} (ab) error=\"it differs\"\n");
        }

        yield return $"09:30:01 INF verified height successfully height={height}\n";
    }

    private static string Study(string change, string keys = "") => $$"""
        format: 2
        scenarios:
          - name: s
            question: q
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 4, access: 1 }
            seeds: [1]
            upgrade-study: { strategies: [hcu], change: { {{change}} } }
            {{keys}}
        """;

    private static string[] Ids(string study) => Ids(ScenarioFile.Of("s.yaml", study));

    private static string[] Ids(ScenarioFile file) => [.. Plan.Of(file).Select(run => run.Id)];

    private static string Without(string word) =>
        string.Join('\n', Sample.Split('\n').Where(line => !line.Contains(word)));

    private static string Counts(ReplayLog log) =>
        Invariant($"{log.System.Changed}/{log.System.Total} {log.User.Changed}/{log.User.Total}");

    private static ReplayLog Read(string text) => Read(Encoding.UTF8.GetBytes(text));

    private static ReplayLog Read(byte[] bytes)
    {
        using MemoryStream stream = new(bytes);
        return ReplayLogReader.Read(stream, "r.log");
    }
}
