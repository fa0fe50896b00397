using FlowSim.Tests.Analysis;

namespace FlowSim.Tests.Scenarios;

/// <summary>Conditions that every set of a scenario meets, and what they cost.</summary>
public sealed class ConditionTests
{
    /// <summary>Its conditions begin in line 10.</summary>
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: What does it cost?
            profile: mainnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: 1..2
            duration: { views: 30 }
            conditions:
              - { name: one-away, faults: [ { crash: { nodes: [consensus-001] }, during: 0s.. } ] }
              - { name: behind, epoch: { behind-schedule: 5s } }
            sets: [ { name: one }, { name: two, hotstuff-min-timeout: 2s } ]
        """;

    [Test]
    public void Every_set_meets_every_condition()
    {
        IReadOnlyList<PlannedRun> plan = Plan.Of(Written.Load(Text));
        Assert.That(plan.Select(run => run.Name), Is.EqualTo(new[]
        {
            "tiny, set one, seed 1", "tiny, set one, seed 2", "tiny, set two, seed 1", "tiny, set two, seed 2",
            "tiny@one-away, set one, seed 1", "tiny@one-away, set one, seed 2",
            "tiny@one-away, set two, seed 1", "tiny@one-away, set two, seed 2",
            "tiny@behind, set one, seed 1", "tiny@behind, set one, seed 2",
            "tiny@behind, set two, seed 1", "tiny@behind, set two, seed 2",
        }));
        Assert.That(plan.Select(run => run.Spec.NodeFaults.Count),
            Is.EqualTo(new[] { 0, 0, 0, 0, 1, 1, 1, 1, 0, 0, 0, 0 }));
        Assert.That(plan[8].Set.Epoch.BehindSeconds, Is.EqualTo(5));
    }

    [Test]
    public void Conditions_can_be_met_together()
    {
        ScenarioFile file = Written.Load(Text);
        Scenario both = file.With(file.Scenarios[0], ["one-away,behind"]).Scenarios[^1];
        Assert.That((both.Faults.Count, both.Sets[0].Epoch.BehindSeconds), Is.EqualTo((1, 5L)));
    }

    [Test]
    public void A_plan_says_of_a_condition_what_is_otherwise_there()
    {
        using StringWriter text = new();
        PlanText.Write(text, Plan.Of(Written.Load(Text)));
        Assert.That(text.ToString(), Does.Contain("\ntiny@one-away: the same sets, 4 runs\n"
            + "  fault: crash: { nodes: [consensus-001] }, during: 0s..\n"
            + "tiny@behind: the same sets, 4 runs\n    behind schedule by 5 s\n12 runs"));
    }

    [Test, Long]
    public void A_note_on_a_condition_is_told_once()
    {
        using Tiny tiny = new(Text.Replace("during: 0s..", "during: 100s..", StringComparison.Ordinal));
        string[] notes =
            [.. tiny.Call("run").Error.Split('\n').Where(line => line.Contains("note:", StringComparison.Ordinal))];
        Assert.That(notes, Has.Length.EqualTo(1).And.All.StartsWith("tiny@one-away: note: "));
    }

    [Test, Long]
    public void A_run_and_a_comparison_say_what_they_cost()
    {
        using Tiny tiny = new(Text);
        foreach (string verb in (string[])["run", "compare"])
        {
            Assert.That(tiny.Call(verb).Output, Does.Match(@"\n +base case +one-away +behind\n"));
            Assert.That(tiny.Result().All("estimates").Where(one => one.Part("versusBaseCase") is not null)
                .Select(one => one.Text("condition")), Does.Contain("one-away").And.Contain("behind"));
        }

        string[] lines = File.ReadAllLines(Path.Combine(tiny.Derived, "conditions.csv"));
        IEnumerable<string> wholeRuns = lines.Skip(1).Where(line => !line.Contains(":after", StringComparison.Ordinal));
        Assert.That(wholeRuns.Select(line => string.Join(' ', line.Split(',')[3..7])), Is.EqualTo(new[]
        {
            "one calm 2 2", "one one-away 2 2", "one behind 2 2", "two calm 2 2", "two one-away 2 2", "two behind 2 2",
        }));
    }

    [Test]
    public void A_cost_is_the_typical_difference_from_calm_under_the_same_seed()
    {
        // The order of seeds differs, and the medians differ by 2.
        Measurement[] calm = [StudyTests.Run("one", 1, 1), StudyTests.Run("one", 2, 9), StudyTests.Run("one", 3, 5)];
        Measurement[] off = [StudyTests.Run("one", 2, 12), StudyTests.Run("one", 3, 7), StudyTests.Run("one", 1, 4)];
        var study = CostStudy.Of(new("calm", calm), [new("off", off)], MetricCatalogue.Named("mean-view-time"));
        Assert.That(study.Sets[0].BaseCase.Estimate!.Value, Is.EqualTo(5));
        Assert.That(study.Sets[0].ByCondition[0]!.Cost!.Value, Is.EqualTo(3));
    }

    /// <summary>A condition that is asked for by name is not called calm, and has the limits that hold for it.
    /// </summary>
    [TestCase("one-away", "calm", null, TestName = "A limit in calm does not hold under a condition")]
    [TestCase("one-away", "one-away", "one-away", TestName = "A limit under it does")]
    [TestCase(null, "calm", "calm", TestName = "In calm it does")]
    public void A_condition_speaks_for_itself(string? condition, string limited, string? applied)
    {
        using Tiny tiny = new(Text.Replace("    sets:", "    limits: [ { metric: mean-view-time, max: 0.1, in: "
            + $"[{limited}] }} ]\n    sets:", StringComparison.Ordinal));
        string scenario = condition is null ? "tiny" : $"tiny@{condition}";
        tiny.Call("run", "--scenario", scenario);
        Assert.That(tiny.Result(scenario).Texts("conditions")[0], Is.EqualTo(condition ?? "calm"));
        Assert.That(tiny.Result(scenario).All("limits").Select(one => one.Text("condition")),
            applied is null ? Is.Empty : Is.EqualTo(new[] { applied, applied }));
    }

    [TestCase("behind-schedule: 5s", "behind: 5s", "s.yaml:11:34: unknown key 'behind' in epoch; ")]
    [TestCase("name: behind", "name: one-away",
        "s.yaml:11:17: two conditions are called 'one-away', the first in line 10; rename one")]
    [TestCase(", epoch: { behind-schedule: 5s }", "",
        "s.yaml:11:9: this changes nothing; write for instance ")]
    [TestCase("consensus-001", "consensus-009", "s.yaml:10:")]
    public void A_mistake_is_one_line_with_its_place(string from, string to, string message)
    {
        string edited = Text.Replace(from, to, StringComparison.Ordinal);
        using Written files = new Written().With("s.yaml", edited);
        Assert.That(files.Mistake(), Does.StartWith(message));
    }
}
