namespace FlowSim.HotStuff;

/// <summary>One node's leader selection, in a run where at least one node has a custom leader selection rule.</summary>
/// <remarks>
/// The leader is a function of the view and the proposal's parent block. The rule sees only blocks that this parent
/// proves finalized. So nodes with the same rule agree on a proposal's validity, whatever their finalized height. After
/// a failed view, two forks may rarely have different leaders; a node still votes only once.
/// </remarks>
internal sealed class LeaderChoice
{
    private readonly ConsensusRules rules;
    private readonly KnownEpochs epochs;
    private readonly SafetyConstants constants;
    private readonly LeaderReputation? reputation;
    private readonly GuardedRule<ILeaderRule>? guardedRule;
    private readonly LeaderChoice? beforeActivation;

    /// <param name="rules">The node's rules, which need not have a leader rule.</param>
    /// <param name="epochs">Its known epochs.</param>
    /// <param name="node">Its name, for errors.</param>
    /// <param name="constants">The finalization rule; flow-go's by default.</param>
    public LeaderChoice(ConsensusRules rules, KnownEpochs epochs, string node, SafetyConstants? constants = null)
    {
        (this.rules, this.epochs, this.constants) = (rules, epochs, constants ?? SafetyConstants.FlowGo);
        if (rules.Activation is { Before: var before }) beforeActivation = new(before, epochs, node, constants);
        if (rules.Leaders is { } rule)
            guardedRule = new GuardedRule<ILeaderRule>("leader", rule, node, isStateless: true);
        else if (rules.LeaderPenalty > 0) reputation = new(rules.LeaderPenalty, rules.PenaltyOutlastsVotes);
    }

    /// <summary>The node that may extend a given parent in a view; null if the epoch is unknown.</summary>
    public NodeId? LeaderAfter(Block parent, View view) =>
        ChoiceInForce(view, parent).Leader(view, LeaderHistory.Of(parent).Final);

    /// <summary>A block's rightful proposer; null if its epoch is unknown.</summary>
    public NodeId? FindProposer(Block block) =>
        ChoiceInForce(block.View, block).Leader(block.View, LeaderHistory.Of(block).Basis);

    /// <summary>Attaches the chain's leader history to a new block.</summary>
    public Block WithHistory(Block block, Block parent)
    {
        LeaderHistory parentHistory = LeaderHistory.Of(parent);
        FailedLeaders failed = MarkSigners(parentHistory.Own with { AsOf = block.Height }, block.Qc);
        var previousView = new View(block.View.Value - 1);
        bool previousViewFailed = previousView != parent.View;
        if (previousViewFailed && LeaderAfter(parent, previousView) is { } leader)
        {
            int count = failed.Get(leader).Count + 1;
            failed = failed.With(leader, new LeaderFailures(count, previousView.Value, HasVotedSince: false));
        }

        // The block certifies its parent, which finalizes the grandparent if their views are consecutive.
        FailedLeaders final = parent.View.Follows(parent.Qc.View) ? parentHistory.OfParent : parentHistory.Final;
        if (!constants.LeadersNeedFinality) final = failed;
        return block with
        {
            History = new LeaderHistory(Basis: parentHistory.Final, final, OfParent: parentHistory.Own, failed),
        };
    }

    private LeaderChoice ChoiceInForce(View view, Block asOf) =>
        ReferenceEquals(rules.InForceAt(view, asOf), rules) ? this : beforeActivation!;

    /// <summary>Records which of the failed leaders have since voted, by signing a QC.</summary>
    private FailedLeaders MarkSigners(FailedLeaders failed, QuorumCertificate qc)
    {
        if (qc.Signers.Words.IsEmpty || epochs.CommitteeAt(qc.View) is not { } committee) return failed;
        foreach ((NodeId node, LeaderFailures failures) in failed.Records)
        {
            if (failures.HasVotedSince) continue;
            int member = committee.IndexOf(node);
            if (member >= 0 && qc.Signers.Contains(member))
                failed = failed.With(node, failures with { HasVotedSince = true });
        }

        return failed;
    }

    private NodeId? Leader(View view, FailedLeaders failed)
    {
        if (epochs.Find(view) is not { } epoch) return null;
        var input = new LeaderInput(view, epoch, failed);
        if (guardedRule is null) return epoch.Committee.Members[reputation?.Leader(input) ?? input.Draw(0)];
        int member = guardedRule.Evaluate(view, input, static (rule, requested) => rule.Leader(requested));
        return member >= 0 && member < epoch.Committee.Size
            ? epoch.Committee.Members[member]
            : throw guardedRule.Error(view, FormattableString.Invariant(
                $"it returned {member}, which is outside the committee; return 0 to {epoch.Committee.Size - 1}"));
    }
}
