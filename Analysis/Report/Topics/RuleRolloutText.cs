using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Words whether new consensus rules can ship node by node, or need a protocol version.</summary>
internal static class RuleRolloutText
{
    private const string UnknownMessageCaveat =
        "Here old nodes relay and ignore QC messages. flow-go rejects an unknown "
        + "message and reports its sender, so all nodes must know this one first.";

    /// <summary>
    /// The verdict on each rollout of consensus rules; null without any. It answers the scenario's question, unless
    /// that asks about a metric or has several rollouts of one kind (node by node, or by protocol version).
    /// </summary>
    public static AnswerContent? Describe(ScenarioResult result)
    {
        if (result.RuleRollouts is not { } rollouts) return null;
        RuleRollout[] nodeByNode = [.. rollouts.Where(rollout => rollout.IsNodeByNode)];
        AnswerContent content = new()
        {
            Notes = [nodeByNode.Any(rollout => rollout.AddsMessage) ? UnknownMessageCaveat : null],
        };
        bool hasSeveralOfOneKind = nodeByNode.Length > 1 || rollouts.Count > nodeByNode.Length + 1;
        if (!result.Subject.IsUpgrade() || hasSeveralOfOneKind)
            return content with { Reasons = [.. rollouts.Select(DescribeRollout)] };
        RuleRollout first = nodeByNode.FirstOrDefault(rollouts[0]);
        return content with
        {
            Verdict = [Verdict(result, first)],
            Recommended = [first.Set],
            Evidence = [.. rollouts.Where(rollout => rollout != first).Select(DescribeRollout)],
        };

        // Unless the verdict names a halt already, the set's worst symptom goes before its full stop.
        string DescribeRollout(RuleRollout rollout) => rollout.RunsWithHalt > 0
            ? $"{rollout.Set}: {Verdict(result, rollout)}"
            : $"{rollout.Set}: {Verdict(result, rollout)[..^1]}{SymptomText.Caveat(result, rollout.Set)}.";
    }

    private static string Verdict(ScenarioResult result, RuleRollout rollout) => rollout switch
    {
        { IsNodeByNode: false } => $"With a protocol version, the new rules (not in flow-go) had {Evidence(rollout)}.",
        { RunsWithDispute: > 0 } =>
            $"The new rules (not in flow-go) need a protocol version: node by node, they had {Evidence(rollout)}.",
        { ChangesLeaders: true } => "The new rules (not in flow-go) need a protocol version, as they change the "
            + $"leaders, although node by node they had {Evidence(rollout)}.",
        _ when rollout.RunsWithHalt > 0 || result.SymptomsOf(rollout.Set).Any() =>
            $"The new rules (not in flow-go) are not shown to be safe node by node: they had {Evidence(rollout)}.",
        { AddsMessage: true } =>
            "The new rules (not in flow-go) can ship node by node if old nodes relay QC messages: "
                + $"{Evidence(rollout)}.",
        _ => $"The new rules (not in flow-go) can ship node by node: {Evidence(rollout)}.",
    };

    private static string Evidence(RuleRollout rollout)
    {
        string runs = Count(rollout.Runs, "run");
        if (rollout is { RunsWithDispute: 0, RunsWithHalt: 0 }) return $"no disputed leader and no halt in {runs}";
        string halts = rollout.RunsWithHalt == 0 ? "and no halt" : "and halted the chain";
        return Invariant($"disputed leaders in {rollout.RunsWithDispute} of {runs} {halts}");
    }
}
