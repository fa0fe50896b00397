namespace FlowSim.HotStuff;

/// <summary>The timeout objects of one view (flow-go timeoutcollector/).</summary>
/// <remarks>
/// Only a signer's first timeout object counts; a rebroadcast differs only in its tick. A view yields one partial TC
/// and one TC, each when its weight threshold is crossed; later objects are ignored. Collectors are reused, because
/// nearly every view has one.
/// </remarks>
internal sealed class TimeoutCollector(Committee firstCommittee)
{
    private Committee committee = firstCommittee;
    private Message.Timeout?[] bySigner = new Message.Timeout?[firstCommittee.Size];
    private SignerSet signers = new(firstCommittee.Size);
    private QuorumCertificate? newestQc;

    public View View { get; private set; }

    /// <summary>The total weight of the members that timed out.</summary>
    public ulong Weight { get; private set; }

    /// <summary>A lower bound on how many more members can time out without crossing the partial TC or TC
    /// threshold.</summary>
    /// <param name="weight">The weight that has already timed out.</param>
    public static int TimeoutsBeforeThreshold(Committee committee, ulong weight)
    {
        if (weight >= committee.WeightToCertify) return int.MaxValue;
        ulong threshold = weight < committee.WeightToTimeout ? committee.WeightToTimeout : committee.WeightToCertify;
        return (int)((threshold - weight - 1) / committee.HeaviestWeight);
    }

    public void Reset(View next, Committee members)
    {
        View = next;
        committee = members;
        signers = new SignerSet(members.Size);
        if (bySigner.Length != members.Size) bySigner = new Message.Timeout?[members.Size];
        newestQc = null;
        Weight = 0;
    }

    /// <summary>Counts a timeout object.</summary>
    /// <param name="timeout">The object, already validated: its signer is a member.</param>
    /// <param name="partial">Set when the weight first exceeds one third.</param>
    /// <param name="tc">Set when the weight first exceeds two thirds.</param>
    /// <returns>False if the signer contradicts an earlier object.</returns>
    public bool Add(Message.Timeout timeout, out PartialTc? partial, out TimeoutCertificate? tc)
    {
        partial = null;
        tc = null;
        if (Weight >= committee.WeightToCertify) return true;
        int member = committee.IndexOf(timeout.Signer);
        if (!signers.Add(member)) return IsDuplicate(member, timeout);
        bySigner[member] = timeout;

        ulong before = Weight;
        Weight += committee.WeightOf(member);
        if (newestQc is null || timeout.NewestQc.View > newestQc.View) newestQc = timeout.NewestQc;
        if (before < committee.WeightToTimeout && Weight >= committee.WeightToTimeout)
            partial = new PartialTc(View, newestQc, timeout.LastViewTc);
        if (Weight >= committee.WeightToCertify)
            tc = new TimeoutCertificate(View, newestQc.View, newestQc, signers, Weight);
        return true;
    }

    /// <summary>
    /// Whether a timeout object equals the one already counted from its signer, apart from its rebroadcast tick.
    /// </summary>
    public bool IsDuplicate(Message.Timeout timeout)
    {
        int member = committee.IndexOf(timeout.Signer);
        return member >= 0 && IsDuplicate(member, timeout);
    }

    /// <summary>
    /// Whether a member's counted timeout object has the same certificates. Ignores entries from earlier views.
    /// </summary>
    private bool IsDuplicate(int member, Message.Timeout timeout) =>
        signers.Contains(member) && bySigner[member] is { } earlier
        && (ReferenceEquals(earlier.NewestQc, timeout.NewestQc) || earlier.NewestQc.Key == timeout.NewestQc.Key)
        && (ReferenceEquals(earlier.LastViewTc, timeout.LastViewTc)
            || earlier.LastViewTc?.Key == timeout.LastViewTc?.Key);
}
