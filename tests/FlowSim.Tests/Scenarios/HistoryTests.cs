using System.Text.Json.Nodes;
using System.Threading.Tasks;

namespace FlowSim.Tests.Scenarios;

/// <summary>Checks keep an entry per night, and pool their new seeds.</summary>
public sealed class HistoryTests : AcceptedNight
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
        Edit(Night.Scenario, "max: 1.5", "max: 1.6");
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
        Assert.That(new HistoryFolder(Folder).Add(night, [])[^1].Scenarios.Select(one => one.Order),
            Is.EquivalentTo((long[])[3, 4, 5, 6]));
    }

    /// <summary>Without events the upper bound is 1 - 0.025^(1/n), which is 0.409% for 900 runs.</summary>
    [TestCase(0, 900, "0 of 900 runs halted: below 0.41% (exact 95% CI)")]
    [TestCase(3, 10, "3 of 10 runs halted: 30% (exact 95% CI 6.6% to 66%)")]
    [TestCase(900, 900, "900 of 900 runs halted: above 99.5% (exact 95% CI)")]
    public void Bounds_are_exact_and_rounded_outwards(int count, int runs, string text) =>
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
