using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Whether new consensus rules can ship node by node, or need a protocol version.</summary>
internal static class RuleRolloutText
{
    private const string UnknownMessage = "Here old nodes relay and ignore QC messages. flow-go rejects an unknown "
        + "message and reports its sender, so all nodes must know this one first.";

    /// <summary>
    /// The verdict on each rollout of consensus rules; null without any. It answers the scenario's question, unless
    /// that asks about a metric or has several rollouts of one kind (node by node, or by protocol version).
    /// </summary>
    public static AnswerContent? Describe(ScenarioResult result)
    {
        if (result.RuleRollouts is not { } all) return null;
        RuleRollout[] rolling = [.. all.Where(one => one.IsNodeByNode)];
        AnswerContent claims =
            new() { Assumptions = [("messages", rolling.Any(one => one.AddsMessage) ? UnknownMessage : null)] };
        if (!result.Subject.IsUpgrade() || rolling.Length > 1 || all.Count > rolling.Length + 1)
            return claims with { Reasons = [.. all.Select(DescribeRollout)], Values = Disputes(all) };
        RuleRollout first = rolling.FirstOrDefault(all[0]);
        claims = claims with
        {
            Verdict = [Verdict(result, first)],
            Recommended = [first.Set],
            Evidence = [.. all.Where(one => one != first).Select(DescribeRollout)],
        };
        if (!AsksOnlyThis(result)) return claims with { Values = Disputes(all) };
        SummaryTable table = Table(all);
        return claims with { Tables = [table], Key = table };

        string DescribeRollout(RuleRollout one) => one.RunsWithHalt > 0 ? $"{one.Set}: {Verdict(result, one)}"
            : $"{one.Set}: {Verdict(result, one)[..^1]}{SymptomText.Beside(result, one.Set)}.";
    }

    /// <summary>Whether the rule rollout is the only question, so that its outcomes are the key table.</summary>
    private static bool AsksOnlyThis(ScenarioResult result) =>
        result is { Conditions.Count: 1, Limits.Count: 0, Subject: AnswerSubject.Rules }
        && result.RuleRollouts!.Count == result.Sets.Count;

    private static RichText[] Disputes(IEnumerable<RuleRollout> all) => [.. all.Where(one => one.RunsWithDispute > 0)
        .Select(one => RichText.Say($"Runs of {one.Set} with a disputed leader: {one.RunsWithDispute} of {one.Runs}."))];

    private static SummaryTable Table(IReadOnlyList<RuleRollout> all) => new(
        "Runs with each outcome", ["", "leader disputed", "node diverged", "stall over 10 s", "halted"],
        [
            .. all.Select(one => (string[])
            [
                one.Set + ArmLabels.NotInFlowGo,
                .. ((int[])[one.RunsWithDispute, one.RunsWithDivergence, one.RunsWithStall, one.RunsWithHalt])
                    .Select(runs => Invariant($"{runs}/{one.Runs}")),
            ]),
        ], []);

    private static string Verdict(ScenarioResult result, RuleRollout one) => one switch
    {
        { IsNodeByNode: false } => $"With a protocol version, the new rules (not in flow-go) had {Evidence(one)}.",
        { RunsWithDispute: > 0 } =>
            $"The new rules (not in flow-go) need a protocol version: node by node, they had {Evidence(one)}.",
        { ChangesLeaders: true } => "The new rules (not in flow-go) need a protocol version, as they change the "
            + $"leaders, although node by node they had {Evidence(one)}.",
        _ when one.RunsWithHalt > 0 || result.SymptomsOf(one.Set).Any() =>
            $"The new rules (not in flow-go) are not shown to be safe node by node: they had {Evidence(one)}.",
        { AddsMessage: true } =>
            "The new rules (not in flow-go) can ship node by node if old nodes relay QC messages: "
                + $"{Evidence(one)}.",
        _ => $"The new rules (not in flow-go) can ship node by node: {Evidence(one)}.",
    };

    private static string Evidence(RuleRollout one) => one is { RunsWithDispute: 0, RunsWithHalt: 0 }
        ? $"no disputed leader and no halt in {Count(one.Runs, "run")}"
        : Invariant($"disputed leaders in {one.RunsWithDispute} of {Count(one.Runs, "run")} ")
            + (one.RunsWithHalt == 0 ? "and no halt" : "and halted the chain");
}
