using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Pictures.PictureStudies;

namespace FlowSim.Tests.Pictures;

/// <summary>The Answer's line of reason agrees with the trace, and is absent where it would be a guess.</summary>
[Long]
public sealed class ReasonTests
{
    [Test]
    public void The_overshoots_are_those_of_the_trace()
    {
        Tiny tiny = Named(Gains);
        GroupCollection said = Regex.Match(Reason(tiny) ?? "",
            @"^Why low-gain recovers sooner than defaults: .* by ([\d.]+) s, vs ([\d.]+) s\.$").Groups;

        Assert.That(said[0].Success, Is.True, Reason(tiny));
        foreach ((string set, string printed) in new[] { ("low-gain", said[1].Value), ("defaults", said[2].Value) })
        {
            double[] overshoots = [.. Enumerable.Range(1, 8).Select(seed => Overshoot(set, (ulong)seed)).Order()];
            Assert.That(Number(printed), Is.EqualTo((overshoots[3] + overshoots[4]) / 2).Within(0.06), set);
        }

        double Overshoot(string set, ulong seed) => -Trace(tiny, set, seed).Events.Select(entry => entry.Notice)
            .OfType<Notice.ControllerUpdated>().GroupBy(notice => notice.Observation.View)
            .Min(view => view.Average(notice => notice.Observation.ErrorSeconds));
    }

    [TestCase("{ name: defaults }, { name: wide, cruise-ctl-max-view-duration: 1200ms, hotstuff-min-timeout: 1335ms }",
        TestName = "An_equal_overshoot_is_no_reason")]
    [TestCase("{ name: defaults }, { name: same, hotstuff-min-timeout: 1100ms }",
        TestName = "Equal_recoveries_need_no_reason")]
    [TestCase("{ name: slow, cruise-ctl-min-view-duration: 720ms, constants: { KI: 0.6 } }, "
        + "{ name: low-gain, constants: { KI: 0.001 } }",
        TestName = "A_slower_catch_up_is_not_blamed_on_the_overshoot")]
    [TestCase("{ name: tight, cruise-ctl-max-view-duration: 800ms }, "
        + "{ name: gain, cruise-ctl-max-view-duration: 800ms, constants: { KI: 0.06 } }, "
        + "{ name: both, constants: { KI: 0.06 }, cruise-ctl-max-view-duration: 1200ms, hotstuff-min-timeout: 2s }, "
        + "{ name: wide, cruise-ctl-max-view-duration: 1200ms, hotstuff-min-timeout: 2s }",
        TestName = "An_order_that_two_other_sets_contradict_has_no_reason")]
    public void No_reason_is_given_for(string sets)
    {
        using Tiny tiny = Run(Delayed(sets, "1..7"));
        Assert.That(Reason(tiny), Is.Null);
    }

    [TestCase(Gains, "summary.md", "Why "), TestCase(Rejoining, "divergence.md", "because the new image")]
    public void Every_format_has_the_reason(string study, string markdown, string words)
    {
        Tiny tiny = Named(study);
        string reason = tiny.Result().Text("answer")!.Split('\n')
            .Single(line => line.Contains(words, StringComparison.Ordinal));
        Assert.That(tiny.Html().GetProperty("parts").Texts("answer"), Has.Member(reason));
        Assert.That(Regex.Replace(File.ReadAllText(Path.Combine(tiny.Derived, markdown)), @"\s+", " "),
            Does.Contain(reason));
    }

    [Test]
    public void A_baseline_that_recovers_first_gets_the_reason()
    {
        using Tiny tiny = Run(Delayed("{ name: low-gain, constants: { KI: 0.06 } }, { name: high-gain }", "1..7"));
        Assert.That(Reason(tiny), Does.StartWith("Why low-gain recovers sooner than high-gain: "));
    }

    [Test]
    public void Seeds_that_cannot_separate_the_sets_give_no_reason()
    {
        using Tiny tiny = Run(Delayed("{ name: defaults }, { name: low-gain, constants: { KI: 0.06 } }", "1..2"));
        Assert.That(tiny.Result().Text("answer"), Does.Contain("cannot separate").And.Not.Contain("Why "));
    }

    [Test]
    public void An_outdated_image_is_not_called_the_new_one()
    {
        using Tiny tiny = Run(Upgrade("1..2", "chunks-affected: 50%", "  outdated: { execution: 1 }"));
        Assert.That(Rows(tiny, "divergence-cases.csv").Where(row => row["diverged"] is "1").Select(row => row["image"]),
            Is.Not.Empty.And.All.EqualTo("older"));
        Assert.That(WhyDiverged(tiny), Is.EqualTo("an outdated image executed blocks whose rules it lacks"));
    }

    [Test]
    public void An_answer_about_halts_names_the_sets_that_diverged()
    {
        using Tiny tiny = Run(File.ReadAllText(Named(Rejoining).Scenario).Replace("diverged-per-rejoin", "halted"));
        Fact told = ResultText.Of(tiny.LastResult!).Facts.First(fact => fact.DivergedRole is not null);
        Assert.That(told.Scope.Set, Is.EqualTo("mistake"));
        Assert.That(told.Cause, Does.Contain("the new image"));
    }

    [Test]
    public void An_image_with_both_rules_diverges_only_by_its_bug()
    {
        using Tiny tiny = Run(Upgrade("1..2", "chunks-affected: 5%, bug: { chunks-affected: 50% }", "")
            .Replace("[hcu]", "[protocol-version]"));
        Assert.That(WhyDiverged(tiny), Is.EqualTo("a bug in their image changed a result"));
    }

    [Test]
    public void Each_rejoin_that_diverged_executed_an_old_block_on_the_new_image()
    {
        Tiny tiny = Named(Rejoining);
        Dictionary<string, string>[] diverged =
            [.. Rows(tiny, "divergence-cases.csv").Where(row => row["diverged"] is "1")];

        Assert.That(WhyDiverged(tiny), Is.EqualTo("the new image executed blocks of the old rules"));
        Assert.That(diverged, Is.Not.Empty);
        foreach (Dictionary<string, string> row in diverged)
        {
            (string Node, int Image)[] executions = Executions(tiny, row);
            Assert.That(executions.Last(execution => execution.Node == row["node"]).Image, Is.EqualTo(1));
            Assert.That(
                executions.Where(execution => execution.Node != row["node"]).Select(execution => execution.Image),
                Is.Not.Empty.And.All.Zero);
        }
    }

    [Test]
    public void In_a_rolling_upgrade_both_images_executed_the_block()
    {
        using Tiny tiny = Run(Upgrade("1..2", "chunks-affected: 100%", "").Replace("[hcu]", "[rolling]"));
        Dictionary<string, string> first = Rows(tiny, "divergence-cases.csv")
            .First(row => (row["diverged"], row["role"]) is ("1", "execution"));

        Assert.That(WhyDiverged(tiny), Is.EqualTo("old and new images disagreed on a block"));
        Assert.That(Executions(tiny, first).Select(entry => entry.Image).Distinct(), Is.EquivalentTo((int[])[0, 1]));
    }

    [TestCase("chunks-affected: 0%, bug: { chunks-affected: 100% }", "a bug in their image changed a result")]
    [TestCase("chunks-affected: 100%, bug: { chunks-affected: 100% }", null)]
    public void A_bug_is_the_reason_only_if_nothing_else_changed_results(string change, string? cause)
    {
        using Tiny tiny = Run(Upgrade("1..2", change, "").Replace("[hcu]", "[rolling]"));
        Assert.That(Rows(tiny, "all-runs.csv").Select(row => row["diverged-run"]), Has.Member("1"));
        Assert.That(WhyDiverged(tiny), Is.EqualTo(cause));
    }

    private static string? WhyDiverged(Tiny tiny) =>
        Regex.Match(tiny.Result().Text("answer")!, @"odes diverged(\(.*?\)|[^;\n])*? because (?<cause>[^,;.\n]+)")
            is { Success: true } found ? found.Groups["cause"].Value : null;

    private static string? Reason(Tiny tiny) => tiny.Result().Text("answer")!.Split('\n')
        .SingleOrDefault(line => line.StartsWith("Why ", StringComparison.Ordinal));

    /// <summary>Who executed a divergence's block, and on which image. The diverged node's later tries are left out.
    /// </summary>
    private static (string Node, int Image)[] Executions(Tiny tiny, Dictionary<string, string> row)
    {
        (RunSpec spec, List<TraceEvent> trace) = Trace(tiny, row["set"], (ulong)Number(row["seed"]));
        int[] images = new int[spec.Nodes.Count];
        List<(string, int)> executions = [];
        foreach (TraceEvent entry in trace)
        {
            string node = spec.Nodes[entry.Node.Index].Name;
            if (entry.Notice is Notice.Runs runs) images[entry.Node.Index] = runs.Image;
            if (node == row["node"] && entry.At.TotalSeconds > Number(row["diverged-at [s]"]) + 1e-6) continue;
            if (entry.Notice is Notice.Executed { Result.Height.Value: var height }
                && height == (ulong)Number(row["first-wrong-height"])) executions.Add((node, images[entry.Node.Index]));
        }

        return [.. executions];
    }
}
