using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Additions;

/// <summary>Somebody changed a line, and <c>diff</c> shows where that begins to matter.</summary>
[Long]
public sealed class PlantedChangeTests
{
    /// <summary>Two leaders are away: timeouts grow only after many failed rounds, which a calm run does not have.
    /// </summary>
    private static readonly string Outage = Tiny.Text.Replace("consensus: 5", "consensus: 7", StringComparison.Ordinal)
        .Replace("    seeds: 1..2", """
                faults: [ { crash: { role: consensus, count: 2 }, during: 0s.. } ]
                seeds: 1..2
            """, StringComparison.Ordinal);

    /// <summary>Makes a change of a rule and one of a metric, in the build that all additions share.</summary>
    public static void AddTo(ChangedSources sources)
    {
        PlantedChange.Slips.Single(slip => slip.File.EndsWith("TimeoutController.cs", StringComparison.Ordinal))
            .Into(sources);
        PlantedChange.Slips.Single(slip => slip.File.EndsWith("FinalityTimes.cs", StringComparison.Ordinal))
            .Into(sources);
    }

    [Test]
    public void A_changed_rule_is_found_in_its_first_view()
    {
        using Tiny tiny = new(Outage);
        string output = Diff(tiny.Scenario, AdditionsBuild.Sources);
        Assert.That(output, Does.Match("""
            ^tiny, set base, seed 1: the traces first differ in view \d+
            older build:  (\S+ s  consensus-00\d \(\S+\) sets its view timer to )\d+\.\d{6} s
            this build:   \1\d+\.\d{6} s

            Explanation of the view \(- older build only, \+ this build only\):
              View \d+ starts at .*
            """));
        Assert.That(output, Does.Match(@"\n- consensus-00\d .*\n\+ consensus-00\d "));
        Assert.That(output, Does.EndWith("\nThis is the first run that differs; 1 of 4 were compared.\n"));
    }

    [Test]
    public void A_changed_build_uses_no_cached_run_of_this_one()
    {
        using Tiny tiny = new();
        tiny.Run("--shard", "1/1");
        (_, string output) = AdditionsBuild.Sources.Run("run", tiny.Scenario, "--out", tiny.Results, "--workers", "1");
        Assert.That(output, Does.Match("(?m)^4 runs simulated"));
        Assert.That(tiny.Run().Output, Does.Match("(?m)^0 runs simulated"));
    }

    [Test]
    public void Figures_are_named_if_all_messages_agree()
    {
        using Tiny tiny = new();
        Assert.That(Diff(tiny.Scenario, AdditionsBuild.Sources), Does.Match("""
            ^tiny, set base, seed 1: the traces are identical, but these values differ
              finality-p99: \d\.\d+ in the older build, \d\.\d+ in this one
              first-block: \d\.\d+ in the older build, none in this one

            """));
    }

    [Test]
    public void Each_change_is_found_in_the_example_for_every_night()
    {
        if (!GeneratedCases.AreAll)
            Assert.Ignore("FLOWSIM_CASES=all builds and compares a program with each change: half an hour.");
        using ChangedSources sources = new();
        using (Assert.EnterMultipleScope())
        {
            foreach (PlantedChange change in PlantedChange.All)
            {
                change.Into(sources);
                sources.Build(isStrict: false);
                string output = Diff(Path.Combine(Repository.Root, "docs/examples/every-rule.yaml"), sources);
                TestContext.Progress.WriteLine($"{change}: {output.Split('\n')[0]}");
                Assert.That(output, Does.Match("^.*: the traces first differ in view |^.*: the traces are ident"),
                    change.Name);
                change.OutOf(sources);
            }
        }
    }

    private static string Diff(string scenario, ChangedSources older)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(["diff", scenario, "--older", older.Built], output, error);
        Assert.That((code, error.ToString()), Is.EqualTo((ExitCode.Ok, "")));
        return output.ToString();
    }
}
