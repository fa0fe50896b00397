namespace FlowSim.HotStuff;

/// <summary>Skips a leader whose view failed, until it signs a QC or its penalty is over.</summary>
/// <param name="penalty">Views from the failure until it is drawn again.</param>
internal sealed class LeaderReputation(ulong penalty) : ILeaderRule
{
    /// <summary>
    /// The limit on draws per view. Few are needed, as a recent QC's signers are eligible and hold two thirds of the
    /// weight.
    /// </summary>
    private const int MostDraws = 32;

    public int Leader(LeaderInput input)
    {
        for (int attempt = 0; attempt < MostDraws; attempt++)
        {
            int member = input.Draw(attempt);
            if (input.FailuresOf(member) is not { Count: > 0, HasVotedSince: false, LastView: var failed }
                || input.View > failed + penalty) return member;
        }

        return input.Draw(0);
    }
}
