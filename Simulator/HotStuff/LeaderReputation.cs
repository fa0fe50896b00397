namespace FlowSim.HotStuff;

/// <summary>Skips a leader whose view failed, until its penalty is over.</summary>
/// <param name="penaltyViews">Views from the failure until it is drawn again.</param>
/// <param name="outlastsVotes">Whether the penalty continues after the node has signed a QC.</param>
internal sealed class LeaderReputation(ulong penaltyViews, bool outlastsVotes) : ILeaderRule
{
    /// <summary>The limit on draws per view. Few are needed, as two thirds of the weight stay eligible.</summary>
    private const int MaxDraws = 32;

    public int Leader(LeaderInput input)
    {
        for (int attempt = 0; attempt < MaxDraws; attempt++)
        {
            int member = input.Draw(attempt);
            if (!IsSkipped(input.FailuresOf(member), input)) return member;
        }

        return input.Draw(0);
    }

    private bool IsSkipped(LeaderFailures failures, LeaderInput input)
    {
        if (!IsWithinPenalty(failures, input)) return false;
        return !failures.HasVotedSince || (outlastsVotes && SkippedWeightIsBelowThird(failures, input));
    }

    private bool IsWithinPenalty(LeaderFailures failures, LeaderInput input) =>
        failures.Count > 0 && input.View <= failures.LastView + penaltyViews;

    /// <summary>
    /// Whether a node that has voted since its failure can still be skipped: with the penalized nodes that failed later
    /// or have not voted since, it must hold less than a third of the weight.
    /// </summary>
    /// <remarks>Without this cap, a period of asynchrony could leave only faulty nodes eligible. Their failures would
    /// never be finalized, so the chain would stall until the penalties expire.</remarks>
    private bool SkippedWeightIsBelowThird(LeaderFailures ownFailures, LeaderInput input)
    {
        (ulong skipped, ulong total) = (0, 0);
        for (int member = 0; member < input.Weights.Count; member++)
        {
            LeaderFailures other = input.FailuresOf(member);
            total += input.Weights[member];
            if (IsWithinPenalty(other, input) && (!other.HasVotedSince || other.LastView >= ownFailures.LastView))
                skipped += input.Weights[member];
        }

        return skipped <= (total - 1) / 3;
    }
}
