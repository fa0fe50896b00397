using System.Text.Json;
using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;
using static FlowSim.Tests.Divergence.MadeUpRuns;
using static FlowSim.Tests.Divergence.UpgradeTexts;

namespace FlowSim.Tests.Divergence;

/// <summary>Rates by image and state, stuck nodes, and swaps that two kinds of case count.</summary>
internal sealed class SplitRateTests
{
    private static readonly CaseGroup TooNew = new(true, true), Old = new(false, true), New = new(true, false);

    [Test]
    public void A_kind_that_diverged_is_split_and_the_rest_shares_lines()
    {
        DivergenceResult result = Result(Run(
        [
            In(TooNew, CaseKind.Restore, 1, diverged: 210), In(Old, CaseKind.Restore, 2), In(New, CaseKind.Restore, 3),
            In(Old, CaseKind.Restart, 4), In(New, CaseKind.Join, 5),
        ]));
        Assert.That(DivergenceTable.Build(result).Rows.Take(4).Select(row => string.Join(" | ", row)), Is.EqualTo(
            (string[])
            [
                "execution nodes: restart, join | 0/2", "execution nodes: restore | 1/3",
                "execution nodes: restore: new image, old state | 1/1", "execution nodes: restore: others | 0/2",
            ]));
        Assert.That(DivergenceTable.Details(result)[0].Rows.Select(row => row[0]),
            Does.Contain("execution nodes: restore: old image, old state").And.Contain("execution nodes: join"));
    }

    [Test]
    public void Cases_of_release_0_2_0_keep_their_totals_and_claim_nothing_else()
    {
        DivergenceResult result = Result(Run([Case(CaseKind.Restore, 200, 210)]),
            Run([In(Old, CaseKind.Restore, 1)], seed: 2));
        RoleDivergence role = result.Arms[0].Find(Role.Execution)!;
        Assert.That((role.Kinds.Single().Diverged.Total, role.Kinds.Single().Groups.Count), Is.EqualTo((2, 0)));
        Assert.That(role.Stuck, Is.Null);
    }

    [TestCase(false, null, CaseOutcome.Censored)]
    [TestCase(false, 450, CaseOutcome.Censored)]
    [TestCase(false, 300, CaseOutcome.NotDiverged)]
    [TestCase(true, null, CaseOutcome.Stuck)]
    public void An_idle_node_is_a_success_only_once_it_is_back(bool isStuck, int? back, CaseOutcome outcome)
    {
        Outage idle = new(At(210), back is { } at ? At(at) : null);
        Assert.That(Result(Run([In(Old, CaseKind.Join, 1) with { Idle = idle, IsStuck = isStuck }]))
            .Arms[0].Cases.Single().Outcome, Is.EqualTo(outcome));
    }

    [Test]
    public void A_node_that_gets_stuck_after_the_window_is_named_and_changes_no_rate()
    {
        DivergenceResult result =
            Result(Run([In(Old, CaseKind.Join, 1) with { Idle = new Outage(At(420), null), IsStuck = true }]));
        Assert.That(result.Arms[0].Cases.Single().Outcome, Is.EqualTo(CaseOutcome.NotDiverged));
        Assert.That(DivergenceText.Failures(result, isShort: true).Single(),
            Does.Contain("1 execution node").And.Contain("after the counted period").And.EndWith("[stuck-nodes]"));
    }

    [Test]
    public void A_swap_is_in_one_row_unless_the_old_version_itself_went_wrong([Values] bool hasDiverged)
    {
        DivergenceResult result = Result(Run(
        [
            In(Old, CaseKind.OldVersion, 1), In(New, CaseKind.Upgrade, 1),
            In(Old, CaseKind.OldVersion, 2, hasDiverged ? 210 : null),
        ]));
        Assert.That(DivergenceTable.Build(result).Rows.Where(row => row[0].EndsWith("old version",
            StringComparison.Ordinal)).Select(row => row[1]), Is.EqualTo(hasDiverged ? ["1/2"] : (string[])[]));
        Assert.That(result.Arms[0].Find(Role.Execution)!.Find(CaseKind.OldVersion)!.Diverged.Total, Is.EqualTo(2));
    }

    [Test]
    public void A_restored_node_resumes_from_the_height_of_its_backup()
    {
        DivergenceCase[] cases = [.. Simulated(Restored).Result.Arms[0].Cases.Select(windowed => windowed.Case)
            .Where(nodeCase => nodeCase.Role == Role.Execution)];
        Assert.That(cases.Where(nodeCase => nodeCase.Kind == CaseKind.Restore)
                .Select(nodeCase => (nodeCase.Group, nodeCase.Divergence!.Height - nodeCase.StateHeight)),
            Is.Not.Empty.And.All.EqualTo(((CaseGroup?)TooNew, (ulong?)1)));
        Assert.That(cases.Where(nodeCase => nodeCase.Kind == CaseKind.Upgrade)
            .Select(nodeCase => (nodeCase.Group, nodeCase.StateHeight)),
            Is.Not.Empty.And.All.EqualTo(((CaseGroup?)New, (ulong?)99)));
    }

    [Test]
    public void Nodes_that_crash_on_a_chunk_are_stuck_unless_that_halts_execution([Values(1, 4)] int crashing)
    {
        string text = Restored[..Restored.IndexOf("      mistakes:", StringComparison.Ordinal)]
            + Restored[Restored.IndexOf("      operators:", StringComparison.Ordinal)..];
        DivergenceArm arm = Simulated(text.But(("seeds: 1..2", "seeds: [1]"),
            ("0.41.0 }", "0.41.0 }\n        - { name: bad, version: 0.41.1, "
                + "bugs: [ { name: panic, chance: 1, effect: crash } ] }"),
            ("      operators:", FormattableString.Invariant(
                $"      mistakes: [ {{ act: swap, of: {{ role: execution, count: {crashing} }}, at: 10s, image: bad ")
                + "} ]\n      operators:"),
            ("time: 220s", "time: 130s"))).Result.Arms[0];
        Assert.That((arm.StuckNodes, arm.Halts.Count), Is.EqualTo(crashing == 1 ? (1, 0) : (0, 1)));
    }

    [Test, Long]
    public void A_late_joiner_with_the_old_image_is_stuck_in_every_format()
    {
        using Tiny tiny = new(SomeStudy.Text("strategies: hcu, restarts: { every: 5m }, "
            + "joiners: { share: 30%, on-old-image: 100% }", "seeds: 1..2",
            "nodes: { consensus: 5, collection: 3, execution: 7, verification: 5, access: 2 }")
            .But(("name: study", "name: tiny")));
        (int code, string output, _) = tiny.Run("--figures");
        JsonElement role = tiny.Result().GetProperty("divergenceRates").All("arms")[0].All("roles")
            .Single(json => json.Text("role") is "execution");
        JsonElement late = role.All("cases").Single(json => json.Text("kind") is "join").All("groups")
            .Single(json => !json.GetProperty("isStateOld").GetBoolean());
        int stuck = late.GetProperty("stuck").GetInt32();
        Assert.That((code, late.GetProperty("diverged").GetProperty("total").GetInt32()), Is.EqualTo((0, 0)));
        Assert.That(stuck, Is.Positive.And.EqualTo(role.GetProperty("stuck").GetProperty("events").GetInt32()));
        string cell = FormattableString.Invariant($"{stuck} stuck");
        Assert.That((string[])[output, Text("divergence.md"), tiny.Html().GetRawText()],
            Has.All.Contain("got stuck for good").And.All.Contain(cell));
        Assert.That(Generated.ExportedFigure.Of(tiny, "divergence").Text, Does.Contain("⚠ nodes got stuck for good"));
        Assert.That(tiny.Call("replay", "--seed", "1", "--views", "5").Output,
            Does.Match(@"STUCK execution-\d+: no work since .*\(case: join at "));
        Assert.That(Text("divergence-cases.csv").Split('\n').Where(row => row.Contains(",stuck,0,0,")),
            Has.Exactly(stuck).Items.And.All.Contain(",execution,join,old,"));
        Assert.That(Text("divergence-groups.csv"),
            Does.Match(FormattableString.Invariant($",execution,join,0,0,.*,{stuck},,0,old,new,,")));

        string Text(string name) => File.ReadAllText(Path.Combine(tiny.Derived, name));
    }

    private static DivergenceCase In(CaseGroup group, CaseKind kind, int node, long? diverged = null) =>
        Case(kind, 200, diverged, node) with { Group = group };
}
