using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>Sets from a spreadsheet.</summary>
public sealed class SetTableTests
{
    private const string Plain = "name,KI,hotstuff-min-timeout\nCurrent,,\nOption A,0.06,1200ms\n";

    private const string Own = "parameters: { constants: { KI: 0.3 } }";

    [TestCase(Plain)]
    [TestCase("name,KI,hotstuff-min-timeout,notes,remarks\n,-,[ms]\nCurrent\nOption A,0.06,1200,soft,new\n")]
    [TestCase("\uFEFFName;ki;Hotstuff Min Timeout (ms)\r\nCurrent;;\r\nOption A;0,06;1.200\r\n;;\r\n")]
    [TestCase("Our KI proposals\n\nSET\tconstants.KI\tMin timeout [s]\nCurrent\t-\nOption A\t0,06\t1,2\n")]
    [TestCase("name,KI,hotstuff_min_timeout_ms\nCurrent\n\"Option A\",6E-02,1200\n\nSource: our meeting\n")]
    [TestCase(",KI,\"hotstuff-min-timeout, ms\"\nCurrent\nOption A,\"0,06\",\"1,2 s\"\n")]
    [TestCase(
        "| name | flags | KI |\n|---|---|---|\n| Current | | |\n| Option A | --hotstuff-min-timeout=1.2s | .06 |")]
    public void A_table_has_the_runs_of_its_sets_however_it_is_saved(string table)
    {
        using Written files = With(table);
        Assert.That(Plan.Of(files.Load()).Select(run => (run.Set.Name, run.Id)), Is.EqualTo(
            Runs(Own, "sets: [{ name: current }, { name: option-a, KI: 0.06, hotstuff-min-timeout: 1200ms }]")
                .Select(run => (run.Set.Name, run.Id))));
    }

    [TestCase("name,KI\na,low", "sets.csv:2:3: row 2, column 'KI': 'low' is not a number; write a number")]
    [TestCase("name,hotstuff-min-timeout\na,1200", "row 2, column 'hotstuff-min-timeout': '1200' has no unit")]
    [TestCase("name;min timeout (ms)\na;1.200", "may be 1200 or 1.2")]
    [TestCase("name,KI\na,0,06", "row 2, column 3: '06' has no heading")]
    [TestCase("name,KI,hotstuf-min-timeout\na,1,1s", "did you mean 'hotstuff-min-timeout'")]
    [TestCase("name,KI,constants.KI\na,1,2", "both give constants.KI")]
    [TestCase("name,KI\na,1\na,2", "two sets are called 'a'")]
    [TestCase("name,KI\na,1\nb,2\nTotal,3", "seems to sum up the rows above")]
    [TestCase("name,KI", "the table has no set")]
    public void A_mistake_has_its_place_and_remedy(string table, string words)
    {
        using Written files = With(table);
        Assert.That(files.Mistake(), Does.Contain(words));
    }

    [Test]
    public void The_table_travels_with_its_scenario()
    {
        using Written files = With(Plain);
        ScenarioFile read = files.Load();
        File.Delete(files.PathOf("sets.csv"));
        var file = ScenarioFile.Of(SourceFiles.Unpack(read.Files.Pack()));
        IReadOnlyList<PlannedRun> plan = Plan.Of(file);
        Assert.That(plan.Select(run => run.Id), Is.EqualTo(Plan.Of(read).Select(run => run.Id)));

        LiveScenario live = new(file, file.Scenarios[0], plan);
        Assert.That(live.Draft(new LiveEdits().With(live.Controls[0], "1")).Plan.Select(run => run.Set.Name),
            Is.EqualTo(["current", "option-a", "candidate"]));
        string alone = LoneScenario.TextOf(ShrinkInput.Build(file.Files.Root, plan[1], "Why?"));
        Assert.That(Plan.Of(ScenarioFile.Of("a.yaml", alone))[0].Id, Is.EqualTo(plan[1].Id));
    }

    private static Written With(string table) =>
        new Written().With("s.yaml", Text(Own, "sets: sets.csv")).With("sets.csv", table);
}
