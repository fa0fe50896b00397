using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Scenarios;

/// <summary>scenarios.yaml is what a new user runs first.</summary>
public sealed class ShowcaseTests
{
    private static readonly string Text = Repository.Text("scenarios.yaml");

    [Test]
    public void It_opens_with_the_tour_and_keeps_the_released_names()
    {
        Scenario[] scenarios = [.. Written.Load(Text).Scenarios.Where(scenario => scenario.Variant is null)];
        string[] names = [.. scenarios.Select(scenario => scenario.Name)];
        Assert.That(scenarios.Where(scenario => scenario.Tags is ["tour"]).Select(scenario => scenario.Name),
            Is.EqualTo(names[..3]));
        Assert.That(scenarios.Where(scenario => scenario.Tags is ["main"]).Select(scenario => scenario.Name),
            Is.EqualTo((string[])["cruise-control", "divergence", "whole-network"]));
        Assert.That(names, Is.SupersetOf((string[])
        [
            "procedures", "early-finality", "staged-upgrade", "integral-gain", "limitations",
            "staged-upgrade-mainnet", "view-time", "tenth-offline", "tenth-late", "partition", "seven-nodes",
            "all-roles", "epoch-turnover", "joiner-memory-only", "joiner-snapshot", "joiner-protocol-version",
            "restored-before-height", "rolling-with-laggards",
        ]));
    }

    [TestCase("upgrade-strategies"), TestCase("hundreds-of-nodes")]
    public void An_upgrade_of_the_tour_has_its_profiles_load_and_no_bug(string name)
    {
        Scenario study = Written.Load(Text).Scenarios.Single(scenario => scenario.Name == name);
        string rate =
            FlowText.FormatWithBraces(KeyPath.Values(study.ProfileSections, "pipeline.workload.rate").Single());

        Assert.That(study.Pipeline!.Spec.Workload.CallsPerThousandSeconds,
            Is.EqualTo(1000 * decimal.Parse(rate, CultureInfo.InvariantCulture)));
        Assert.That(Plan.OnePerSet(study).SelectMany(run => run.Spec.Upgrade!.Images, (_, image) => image.Bugs),
            Has.All.Empty);
    }

    [Test]
    public void The_readme_shows_a_whole_scenario_of_the_tour()
    {
        string shown = Documentation.Example.All.First(block => block is { Page: "README.md", Kind: "yaml" }).Text;
        Assert.That(shown, Does.Contain("tags: [tour]"));
        Assert.That(Text, Does.Contain(shown.Split("scenarios:\n")[1] + "\n"));
    }

    /// <summary>Studies choose their own duration. HopelessPlanTests checks the notes on the plan.</summary>
    [TestCase("joiner-memory-only"), TestCase("joiner-snapshot"), TestCase("joiner-protocol-version")]
    [TestCase("restored-before-height"), TestCase("rolling-with-laggards"), Long]
    public void An_upgrade_outlasts_its_window_and_carries_out_its_plan(string name)
    {
        using Tiny tiny = new(Text);
        List<ScenarioResult> results = [];
        // CI runs the whole file with its first seed.
        Selection selection = new(name, null, Sizes.AreFull ? null : 2);
        RunOptions options = new(tiny.Scenario, selection, tiny.Results, 1, IsFresh: false, ChecksInvariants: false);
        new RunCommand(options with { OnResult = results.Add }, TextWriter.Null, TextWriter.Null, null).Run(default);
        Assert.That(results.Single().Problems, Is.Empty);
        DivergenceArm arm = results.Single().Divergence!.Arms.Single();
        Assert.That((arm.EndedEarlyAt, arm.SkippedActions, arm.NodesOutsideWindow, arm.RunsNotActivated),
            Is.EqualTo(((SimTime?)null, 0, 0, 0)));
    }
}
