using System.Text.Json.Nodes;
using System.Threading.Tasks;
using static System.FormattableString;
using static FlowSim.Tests.Scenarios.ScriptedNode;

namespace FlowSim.Tests.Scenarios;

/// <summary>check-node.sh tells the states of a node apart, and saves its live settings.</summary>
[Platform("Linux,MacOsX")]
public sealed class CheckScriptTests
{
    private const string Failing = $"3 LAGGING: the node {ScriptWords.NotVotingPhrase}";
    private const string Unapproved = $"3 LAGGING: the node {ScriptWords.UnapprovedPhrase}";

    private const string SaveAndRestore =
        "settings $NODE > settings.sh && curl -s --noproxy '*' -d restart $NODE && sh settings.sh";

    [Test, Long]
    public async Task Each_role_has_its_states([Values] Role role)
    {
        Assert.That(await new ScriptedNode(role).Check(), Does.Match("^0 HEALTHY: .*\n  version: v0.50.0\n  commit: "
            + "dd885b28\n  protocol version: 2\n  epoch phase: committed\n  seals without approvals: 4\n"));
        Assert.That(await new ScriptedNode(role) { Age = 11 }.Check(), Does.StartWith("3 LAGGING"));
        Assert.That(await new ScriptedNode(role) { Seals = 0 }.Check(), Does.StartWith("4 STALLED"));
        Assert.That(await new ScriptedNode(role) { Seals = 0, Finalizes = 0 }.Check(), Does.StartWith("5 STUCK"));
        Assert.That(await new ScriptedNode(role) { ExitsAt = 0 }.Check(), Does.StartWith("6 UNREACHABLE"));
        Assert.That(await new ScriptedNode(role) { ExitsAt = 2 }.Check(), Does.StartWith("6 UNREACHABLE"));
    }

    [TestCase(Role.Collection, 0, "cluster"), TestCase(Role.Collection, 64, "cluster")]
    [TestCase(Role.Verification, 0, "approved no chunk"), TestCase(Role.Execution, 0, "no result")]
    public async Task Following_the_chain_is_not_enough(Role role, int works, string said) => Assert.That(
        await new ScriptedNode(role) { Works = works, LastExecuted = FirstSealed }.Check(),
        Does.StartWith("3 LAGGING").And.Contain(said));

    [TestCase(6), TestCase(0)]
    public async Task A_result_that_contradicts_a_seal_has_diverged(int seals) => Assert.That(
        await new ScriptedNode(Role.Execution) { DivergesAt = FirstSealed, Seals = seals }.Check(),
        Does.StartWith("1 DIVERGED"));

    [TestCase(6), TestCase(0)]
    public async Task Lagging_does_not_hide_a_diverged_node(int seals) => Assert.That(
        await new ScriptedNode(Role.Execution)
        { DivergesAt = FirstSealed - 90, LastExecuted = FirstSealed - 90, Seals = seals }.Check(),
        Does.StartWith("1 DIVERGED").And.Contain("height 139999910 "));

    [TestCase(1, 0, 4), TestCase(0, 1, 1)]
    public async Task The_log_decides_on_unapproved_chunks(int perPoll, int busyWith, int all) => Assert.That(
        await new ScriptedNode(Role.Verification) { Rejects = perPoll, Unapproved = _ => busyWith }.Check(),
        Does.StartWith(Invariant($"{Unapproved} ({all}). Search its log")).And.Contain("'chunk fault'")
            .And.Contain("neither, the node counts as HEALTHY").And.Not.Contain(ScriptWords.NotVotingPhrase));

    /// <summary>A verifier that hangs in its chunks logs no fault.</summary>
    [Test]
    public async Task A_clean_log_does_not_replace_an_approval() => Assert.That(
        await new ScriptedNode(Role.Verification) { Works = 0, Unapproved = _ => 15 }.Check(),
        Does.StartWith(Unapproved).And.Contain("repeat the check").And.Not.Contain("HEALTHY"));

    [TestCase(11, 6), TestCase(3, 0)]
    public async Task A_clean_log_does_not_replace_a_live_chain(int age, int seals) => Assert.That(
        await new ScriptedNode(Role.Verification) { Age = age, Seals = seals, Unapproved = _ => 1 }.Check(),
        Does.Not.Contain("HEALTHY"));

    /// <summary>Each poll has six blocks. The leader of a small committee proposes many, and sends few votes.</summary>
    [TestCase(0, 0, Failing), TestCase(1, 1, Failing), TestCase(2, 2, "0 HEALTHY"), TestCase(0, 6, "0 HEALTHY")]
    public async Task A_consensus_node_must_vote_or_propose(int votes, int proposals, string answer) => Assert.That(
        await new ScriptedNode(Role.Consensus) { Works = votes, Proposes = proposals }.Check(), Does.StartWith(answer));

    [TestCase(Role.Consensus, Role.Collection), TestCase(Role.Consensus, Role.Access)]
    [TestCase(Role.Consensus, Role.Execution), TestCase(Role.Consensus, Role.Verification)]
    [TestCase(Role.Verification, Role.Consensus), TestCase(Role.Verification, Role.Access)]
    [TestCase(Role.Access, Role.Consensus), TestCase(Role.Execution, Role.Collection)]
    public async Task The_metrics_of_another_role_are_no_answer(Role role, Role other) => Assert.That(
        await new ScriptedNode(role) { MetricsOf = other }.Check(), Does.Match("^2 UNKNOWN.*different nodes\n$"));

    [TestCase(30, "2 UNKNOWN"), TestCase(-3, "2 UNKNOWN"), TestCase(-1, "0 HEALTHY")]
    public async Task The_ports_must_tell_the_same_height(int lead, string answer) => Assert.That(
        await new ScriptedNode(Role.Consensus) { MetricsLead = lead }.Check(), Does.StartWith(answer));

    [TestCase(0, 0), TestCase(5, 15)]
    public async Task A_stall_shows_whether_a_node_votes(int perPoll, int all) => Assert.That(
        await new ScriptedNode(Role.Consensus) { Works = perPoll, Seals = 0 }.Check(),
        Does.StartWith("4 STALLED").And.Contain(Invariant($"  votes: {all} for 18 new blocks\n")));

    [Test]
    public async Task A_chunk_in_progress_is_no_rejection() => Assert.That(
        await new ScriptedNode(Role.Verification) { Unapproved = poll => poll < 4 ? 2 : 0 }.Check(),
        Does.StartWith("0 HEALTHY"));

    [Test, Long]
    public async Task Missing_evidence_is_no_failure()
    {
        ScriptedNode[] nodes =
        [
            new(Role.Verification) { Works = 0 }, new(Role.Verification) { Age = 11, Unapproved = _ => 15 },
            new(Role.Consensus) { Works = 0, Age = 11 }, new(Role.Consensus) { Works = 6, Idles = 3 },
            new(Role.Consensus) { Works = 0, Finalizes = 3 },
        ];
        foreach (ScriptedNode node in nodes)
            Assert.That(await node.Check(), Does.StartWith("3 LAGGING").And.Not.Contain(ScriptWords.NotVotingPhrase));
    }

    [TestCase(Role.Consensus, "0 HEALTHY"), TestCase(Role.Verification, "0 HEALTHY")]
    [TestCase(Role.Execution, "1 DIVERGED")]
    public async Task A_node_without_weight_need_not_work_but_must_not_diverge(Role role, string answer) => Assert.That(
        await new ScriptedNode(role) { Works = 0, DivergesAt = FirstSealed }
            .Check($"state $NODE $NODE/metrics {ScriptWords.ChainOnly}"), Does.StartWith(answer));

    [Test]
    public async Task The_details_are_as_new_as_the_answer() => Assert.That(
        await new ScriptedNode(Role.Consensus) { ActivatesAt = 2 }.Check(), Does.Contain("protocol version: 3"));

    [Test]
    public async Task A_failed_save_keeps_the_saved_settings()
    {
        string save =
            System.Text.RegularExpressions.Regex.Replace(NodeScripts.SaveSettingsCommand, @"http://\S+", "$$NODE");
        Assert.That(await MockNode.Shell(NodeScripts.CheckScript, $"echo old > settings.sh; {save}; cat settings.sh",
            _ => "\n"), Is.EqualTo((0, "old\n")));
    }

    /// <summary>An execution fork also halts finalization, and can lie after the first unsealed block.</summary>
    [TestCase(6, 1), TestCase(0, 4), Long]
    public async Task A_stall_does_not_hide_a_diverged_node(int finalizes, int unsealed)
    {
        const long First = FirstSealed + 1, Last = FirstSealed + 5;
        ScriptedNode correct = Stalled(long.MaxValue), diverged = Stalled(FirstSealed + unsealed);
        string newest = Invariant($"{Last}:{IdOf(Last)}");
        string results = Invariant($"first unsealed result: {First}:{IdOf(First)}\n  newest result: {newest}\n");
        Assert.That(await correct.Check(), Does.Contain(results));
        Assert.That(await diverged.Check(), Does.Contain(IdOf(2 * Last)).And.Not.Contain("HEALTHY"));
        Assert.That(await correct.Check($"result $NODE {newest}"), Does.StartWith("0 AGREES"));
        Assert.That(await diverged.Check($"result $NODE {newest}"), Does.StartWith("1 DISAGREES"));
        Assert.That(await correct.Check("$NODE", NodeScripts.CompareScript),
            Does.StartWith("2 UNKNOWN").And.Contain(results));

        ScriptedNode Stalled(long from) =>
            new(Role.Execution) { Seals = 0, Finalizes = finalizes, DivergesAt = from, LastExecuted = Last };
    }

    [TestCase(""), TestCase("state $NODE"), TestCase("result $NODE RESULT"), TestCase("result $NODE 5:ab")]
    [TestCase("state $NODE $NODE/metrics quick")]
    public async Task A_wrong_call_is_no_answer(string arguments) =>
        Assert.That(await new ScriptedNode(Role.Execution).Check(arguments), Does.StartWith("2 UNKNOWN: usage"));

    /// <summary>Either order of the two limits would be refused in one of these cases.</summary>
    [TestCase(10, 20), TestCase(700, 900)]
    public async Task Live_settings_survive_a_restart(int least, int most)
    {
        ScriptedNode node = new(Role.Collection)
        {
            Settings =
            {
                [$"{Limiter}-min-sealing-lag"] = least, [$"{Limiter}-max-sealing-lag"] = most,
                [$"{Limiter}-min-collection-size"] = 1, ["profiler-enabled"] = true,
            },
            Defaults = new() { [$"{Limiter}-min-sealing-lag"] = 300, [$"{Limiter}-max-sealing-lag"] = 600 },
        };
        JsonNode before = node.Settings.DeepClone();
        Assert.That(await node.Check(SaveAndRestore), Is.EqualTo("0 RESTORED\n"));
        Assert.That((JsonNode.DeepEquals(node.Defaults, before), node.EarlyWrites), Is.EqualTo((true, 0)));
    }

    [Test]
    public async Task What_would_do_harm_is_not_restored()
    {
        ScriptedNode node = new(Role.Consensus)
        {
            Settings =
            {
                ["consensus-required-approvals-for-sealing"] = 0, ["profiler-trigger"] = "10s",
                ["network-id-provider-blocklist"] = new JsonArray(), ["cruise-ctl-min-view-duration"] = "1.5µs",
            },
        };
        Assert.That(await node.Check(SaveAndRestore), Does.Contain("--required-construction-seal-approvals 0"));
        Assert.That(node.Defaults.ToJsonString(), Is.EqualTo("""{"cruise-ctl-min-view-duration":"1.5us"}"""));
    }

    [Test]
    public async Task A_value_never_becomes_a_command() => Assert.That(
        await new ScriptedNode(Role.Access) { Settings = { ["a"] = 1, ["b"] = "';true'" } }.Check("settings $NODE"),
        Is.EqualTo("2 "));
}
