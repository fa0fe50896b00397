namespace FlowSim.Analysis.Timeline;

/// <summary>Describes a view's leader and its proposal.</summary>
internal static class ProposalText
{
    private const int MaxSlowestNamed = 3;

    public static IEnumerable<string> Describe(ViewFacts facts, SimTime start)
    {
        yield return DescribeLeader(facts, start);
        if (facts.Directory.Epochs.Leader(facts.View) is { Index: var scheduledLeader }
            && scheduledLeader != facts.Leader)
            yield return "The leader rule (not in flow-go) chose it instead of "
                + $"{facts.Directory.Name(scheduledLeader)}.";
        if (facts.HasTwoBlocks) yield return "The leader equivocates: the view has two blocks.";
        if (facts.Published is null) yield break;
        if (facts.Built is { } built && new ActivationText(facts.Directory.Spec).Describe(built.Block) is { } rules)
            yield return rules;
        if (facts.Built is { Block: var block } && facts.Versions.Describe(block) is { } versions)
            yield return versions;
        IReadOnlyList<(int Node, SimTime At)> incorporated = facts.ActionsInOrder(node => node.IncorporatedAt);
        yield return FormattableString.Invariant(
            $"{incorporated.Count} of {facts.Committee.Size} nodes incorporate the block")
            + (incorporated.Count == 0 ? "."
                : $": {Explanation.DescribeSpread(facts, node => node.IncorporatedAt, start)}.");
        IEnumerable<int> withoutBlock = facts.Members.Where(node => facts[node].IncorporatedAt is null);
        foreach (var group in withoutBlock.GroupBy(node => WhyMissing(facts[node].Proposal)))
            yield return $"Block missing at {facts.Directory.Names([.. group])}: {group.Key}.";
        if (DescribeSlowest(facts) is { Length: > 0 } slow) yield return $"Slowest proposal deliveries: {slow}.";
        foreach (string sentence in HopText.Describe(facts)) yield return sentence;
    }

    /// <summary>Lists the nodes whose deliveries took longest, each with its latency; empty if nothing
    /// arrived.</summary>
    public static string DescribeSlowest(ViewFacts facts, IEnumerable<int> nodes,
        Func<NodeFacts, MessageDelivery> deliveryOf)
    {
        IEnumerable<int> slowest = nodes.Where(node => LatencyOf(node) is not null)
            .OrderByDescending(node => LatencyOf(node)!.Value.Nanoseconds).ThenBy(node => node).Take(MaxSlowestNamed);
        return string.Join(", ",
            slowest.Select(node => $"{facts.Directory.Name(node)} {TimeText.Length(LatencyOf(node)!.Value)}"));

        SimDuration? LatencyOf(int node) => deliveryOf(facts[node]).Latency;
    }

    private static string DescribeSlowest(ViewFacts facts) =>
        DescribeSlowest(facts, facts.Members, node => node.Proposal) is { Length: > 0 } slow
            ? $"from {facts.Directory.Name(facts.Leader)} to {slow}"
            : "";

    private static string DescribeLeader(ViewFacts facts, SimTime start)
    {
        string sentence =
            $"{facts.Directory.Name(facts.Leader)}{facts.Directory.ByzantineNote(facts.Leader)} is the leader";
        string absence = Explanation.DescribeAbsence(facts, facts.Leader, start);
        if (absence.Length > 0) sentence += $" and was {absence}";
        NodeFacts leader = facts[facts.Leader];
        if (leader.EnteredAt is { } entered)
            sentence += $"; it enters at {TimeText.Since(start, entered)} by {(leader.EnteredByTc ? "TC" : "QC")}";
        else if (absence.Length == 0)
            sentence += "; it never enters the view";
        if (facts.Built is not { } built) return $"{sentence}. It builds no block.{DescribeNewestQc(facts)}";

        sentence += $". At {TimeText.Since(start, built.At)} it builds a block on the QC of view {built.Block.Qc.View}";
        if (facts.Published is not { } published) return $"{sentence}, and never publishes it.";
        return $"{sentence}, has it ready at {TimeText.Since(start, published.Ready)} and publishes it at "
            + $"{TimeText.Since(start, published.At)}; the cruise controller "
            + $"targeted {TimeText.Since(start, built.Target)}.";
    }

    /// <summary>Names the newest QC of a leader that timed out without a block, as it may have lacked the parent.
    /// </summary>
    private static string DescribeNewestQc(ViewFacts facts)
    {
        NodeFacts leader = facts[facts.Leader];
        if (leader.EnteredAt is null || leader.TimedOutAt is null) return "";
        return $" Its newest QC is for view {leader.QcViewAtTimeout}.";
    }

    private static string WhyMissing(MessageDelivery proposal) => proposal switch
    {
        { HandledAt: not null } => "the proposal arrived too late, or its parent was missing",
        { IsLost: true } => "the proposal was lost, or the node was offline",
        { SentAt: not null } => "the proposal is still in flight or being validated",
        _ => "the leader did not send the proposal",
    };
}
