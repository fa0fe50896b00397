using System.Text.Json.Nodes;
using System.Threading;
using System.Threading.Tasks;

namespace FlowSim.Tests.Scenarios;

/// <summary>Checks keep an entry per night, and pool their new seeds.</summary>
internal sealed class HistoryTests : AcceptedNight
{
    private string Folder => Path.Combine(Night.Results, "s", "history");

    [Test]
    public void A_seed_counts_once_in_its_set_whatever_the_order_of_nights()
    {
        Assert.That(Pool(28, 2), Is.EqualTo((2, null as string)));
        Assert.That(Pool(27, 1).Runs, Is.EqualTo(3));
        Assert.That(Pool(28, 3).Runs, Is.EqualTo(4));
        Assert.That(Pool(28, 1).Runs, Is.EqualTo(4));
        Assert.That(Pool(28, 0).Runs, Is.EqualTo(4));
        Assert.That(Directory.GetFiles(Folder, "*.json").Select(Path.GetFileName),
            Is.EquivalentTo((string[])["2026-12-23.json", "2026-12-27.json", "2026-12-28.json"]));
    }

    [TestCase(26)]
    [TestCase(27)]
    [TestCase(28)]
    public void An_edit_of_the_scenario_starts_a_new_pool(int day)
    {
        Directory.Delete(Folder, recursive: true);
        Pool(27, 2);
        Edit(Night.Scenario, "warmup-views: 5", "warmup-views: 6");
        Check("--accept", "edited", "--night", Path.GetFileNameWithoutExtension(PathOf(day)));
        Assert.That(Pool(day, 1), Is.EqualTo((1, "scenario")));
        Assert.That(Pool(29, 1), Is.EqualTo((2, "scenario")));
    }

    [TestCase("1..3")]
    [TestCase("2..3")]
    public void Comments_questions_and_more_seeds_keep_the_pool(string seeds)
    {
        Pool(27, 1);
        Edit(Night.Scenario, "Does it run?", "Is it live? # reworded");
        Edit(Night.Scenario, "seeds: 1..2", $"seeds: {seeds}");
        Check("--accept", "more seeds", "--night", "2026-12-27");
        Assert.That(Pool(28, 1), Is.EqualTo((2, null as string)));
    }

    [Test]
    public void Another_simulator_starts_a_new_pool()
    {
        Pool(27, 2);
        Edit(PathOf(27), Build.ShortOf(Build.Hash), "0123456789ab");
        Assert.That(Pool(28, 1), Is.EqualTo((1, "simulator")));
    }

    [TestCase("\"scenarios\": [", "\"scenarios\": [null,")]
    [TestCase("\"events\": []", "\"events\": [\"hlat\"]")]
    [TestCase("\"events\": [],", "")]
    [TestCase("\"mean-view-time\": \"", "\"mean-view-time\": \"x")]
    [TestCase("20261227001", "20261228001")]
    [TestCase("20261227001", "20261227002")]
    [TestCase("\"newSeeds\": [", "\"unfinished\": [20261227001], \"newSeeds\": [")]
    [TestCase("\"newSeeds\": [", "\"unfinished\": [20261228003], \"newSeeds\": [")]
    [TestCase("\n}", "")]
    public void A_damaged_night_is_named_and_left_out_until_it_is_repeated(string before, string after)
    {
        Pool(27, 2);
        Edit(PathOf(27), before, after);
        Assert.That(Pool(28, 1).Runs, Is.EqualTo(1));
        Assert.That(Notes(), Has.One.Contain("2026-12-27.json is damaged"));
        Assert.That(Pool(27, 2).Runs, Is.EqualTo(3));
        Assert.That(PathOf(27) + ".damaged", Does.Exist);
    }

    [Test]
    public void A_newer_format_is_named_and_never_overwritten()
    {
        const string newer = """{ "format": "flowsim-history/2" }""";
        File.WriteAllText(PathOf(27), newer);
        Assert.That(Pool(27, 1).Runs, Is.EqualTo(1));
        Assert.That(Notes(), Has.One.Contain("flowsim-history/2").And.One.Contain("this check is not saved"));
        Assert.That(File.ReadAllText(PathOf(27)), Is.EqualTo(newer));
    }

    [Test]
    public void An_interrupted_write_leaves_the_entry_whole()
    {
        Pool(27, 2);
        File.WriteAllText($"{PathOf(27)}.tmp.{int.MaxValue}.{Guid.Empty:N}", "{ \"format\"");
        Assert.That(Pool(28, 1).Runs, Is.EqualTo(3));
        Assert.That(Notes().Concat(Night.Leftovers()), Is.Empty);
    }

    [Test]
    public void Simultaneous_checks_of_one_night_keep_each_others_scenarios()
    {
        DateOnly night = new(2026, 12, 27);
        Parallel.For(0, 4, i => new HistoryFolder(Folder).Add(night,
            [new HistoryEntry.Checked(FormattableString.Invariant($"s{i}"), "a", "b", 0, null, [])]));
        Assert.That(new HistoryFolder(Folder).Add(night, [])[^1].Scenarios.Select(scenario => scenario.Order),
            Is.EquivalentTo((long[])[3, 4, 5, 6]));
    }

    [Test]
    public void Unfinished_runs_raise_the_bound_in_every_format_until_their_night_is_repeated()
    {
        Pool(27, 1);
        // Files in place of the cache's future folders stop the check, as a full disk does.
        string[] blocked = [.. Enumerable.Range(0, 256).Select(i => Path.Combine(Night.Results, RecordStore.FolderName,
            i.ToString("x2", CultureInfo.InvariantCulture))).Where(path => !Directory.Exists(path))];
        foreach (string path in blocked) File.WriteAllText(path, "");
        (int code, string output, string error) = Check("--night", "2026-12-27", "--new-seeds", "5");
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(output + error, Does.Match(@"missed an expectation; \d more did not finish"));
        foreach (string path in blocked) File.Delete(path);

        Assert.That(Check("--night", "2026-12-27", "--new-seeds", "1").Code, Is.EqualTo(ExitCode.Ok));
        (code, output, _) = Check("--night", "2026-12-28", "--new-seeds", "1");
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        string folder = Path.Combine(Night.Results, "s");
        JsonNode rate = NewSeedTests.Json(folder, "pooled").First(json => (string)json["set"]! is "slow");
        (int runs, int unfinished) = ((int)rate["runs"]!, (int)rate["unfinished"]!);
        Assert.That((runs + unfinished, (int)rate["unknown"]!), Is.EqualTo((6, unfinished)));
        Assert.That((double)rate["high"]!, Is.EqualTo(Proportion.Anytime(unfinished, 6, 0).High));
        string[] files = ["check.md", "check.xml"];
        Assert.That(files.Select(name => File.ReadAllText(Path.Combine(folder, name))).Append(output),
            Has.All.Contain(FormattableString.Invariant($"0 of {runs} runs halted, {unfinished} more did not finish"))
                .And.All.Contain("--night 2026-12-27 --new-seeds 5"));

        Assert.That(Pool(27, 5).Runs, Is.EqualTo(6));
        Assert.That(Notes(), Is.Empty);
        Assert.That(File.ReadAllText(PathOf(27)), Does.Not.Contain("unfinished"));
    }

    [Test]
    public void An_interrupted_night_counts_its_new_seeds_as_unfinished()
    {
        Pool(27, 1);
        string records = Path.Combine(Night.Results, RecordStore.FolderName);
        int Cached() => Directory.GetFiles(records, "*", SearchOption.AllDirectories).Length;
        int before = Cached();
        using CancellationTokenSource interrupt = new();
        RunOptions run = new(Night.Scenario, new Selection(null, null, null), Night.Results, 1, IsFresh: false,
            ChecksInvariants: true);
        CheckCommand command = new(run, new CheckOptions(null, 900, null, new DateOnly(2026, 12, 28)), TextWriter.Null,
            TextWriter.Null, null);
        Task<int> check = Task.Run(() => command.Run(interrupt.Token));
        SpinWait.SpinUntil(() => check.IsCompleted || Cached() > before + 1);
        interrupt.Cancel();
        Assert.That(check.Result, Is.EqualTo(ExitCode.Interrupted));

        Check("--night", "2026-12-29", "--new-seeds", "1");
        JsonNode rate = NewSeedTests.Json(Path.Combine(Night.Results, "s"), "pooled").First();
        Assert.That((int)rate["unfinished"]!, Is.Positive.And.EqualTo(902 - (int)rate["runs"]!));
    }

    [Test]
    public void A_forked_run_has_an_unknown_outcome_except_for_the_rate_of_forks()
    {
        Pool(27, 1);
        Edit(PathOf(27), "\"events\": []", "\"events\": [\"fork\"]");
        Assert.That(Check("--night", "2026-12-28", "--new-seeds", "1").Output, Does.Contain("1 of 2 runs forked: 50%")
            .And.Contain("0 of 1 run halted, 1 more forked or violated an invariant: below 99.4%"));
    }

    [Test]
    public void A_run_that_is_too_short_is_not_pooled_as_on_schedule()
    {
        Edit(Night.Scenario, "warmup-views: 5", "warmup-views: 50");
        Check("--accept", "shorter", "--night", "2026-12-26");
        Pool(27, 1);
        Edit(PathOf(27), "\"events\": []", "\"events\": [\"off-schedule\"]");
        Assert.That(Check("--night", "2026-12-28", "--new-seeds", "1").Output,
            Does.Contain("1 of 1 run ran off schedule, 1 more could not be judged"));
    }

    /// <summary>Without events the upper bound is about 1 - (0.05 / sqrt(pi n))^(1/n): 0.771% for 900 runs.</summary>
    [TestCase(0, 900, "0 of 900 runs halted: below 0.78% (anytime-valid 95% CI)")]
    [TestCase(3, 10, "3 of 10 runs halted: 30% (anytime-valid 95% CI 3.2% to 75%)")]
    [TestCase(900, 900, "900 of 900 runs halted: above 99.2% (anytime-valid 95% CI)")]
    public void Bounds_are_rounded_outwards(int count, int runs, string text) =>
        Assert.That(new PooledRate("base", RunEvent.Halt, count, runs).Text, Is.EqualTo(text));

    private string PathOf(int day) => Path.Combine(Folder, FormattableString.Invariant($"2026-12-{day}.json"));

    private IEnumerable<string> Notes() =>
        NewSeedTests.Json(Path.Combine(Night.Results, "s"), "historyNotes").Select(note => (string)note!);

    /// <summary>Checks on a day in December, and returns the pool that each of the two sets has.</summary>
    private (int Runs, string? Change) Pool(int day, int seeds)
    {
        (int code, _, string error) = Check("--night", Path.GetFileNameWithoutExtension(PathOf(day)),
            "--new-seeds", seeds.ToString(CultureInfo.InvariantCulture));
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        JsonNode[] rates = NewSeedTests.Json(Path.Combine(Night.Results, "s"), "pooled");
        Assert.That(rates.Select(rate => $"{rate["set"]} {rate["event"]}"),
            Is.EqualTo((string[])["base halt", "slow halt", "slow missed-expectation"]));
        return rates.Select(rate => ((int)rate["runs"]!, (string?)rate["change"])).Distinct().Single();
    }
}
