namespace FlowSim.Upgrades;

/// <summary>The blocks around an upgrade height in which verification nodes meet changed chunks at the real rate, in a
/// run with compressed time.</summary>
/// <remarks>Under time compression, one simulated chunk stands for several real ones, so the share of chunks that a
/// release affects is raised. But the verifiers' restarts take their real time, so verifiers on the wrong version would
/// meet too many affected chunks. In these blocks, a verifier's version therefore matters only on the chunks that the
/// real share selects; on all others it applies the correct rules. Execution nodes keep the raised share, as their
/// exposure is compressed.</remarks>
/// <param name="Boundary">The first height under the new rules.</param>
/// <param name="Before">The number of such blocks before the boundary.</param>
/// <param name="After">The number of such blocks from the boundary on.</param>
internal sealed record RealTimeHeights(Height Boundary, ulong Before, ulong After)
{
    /// <summary>The new rules, with the real share of affected chunks.</summary>
    public Behaviour Real { get; init; }

    /// <summary>The new rules, with the raised share. They affect all chunks that the real ones do.</summary>
    public Behaviour Raised { get; init; }

    /// <summary>The rules that any verifier applies to a chunk; null if its image decides.</summary>
    public Behaviour? RulesFor(KeyedRandom.Purpose chunkDraws, Height height, ulong content, bool isSystem)
    {
        bool isOutside = height.Value + Before < Boundary.Value || height.Value >= Boundary.Value + After;
        if (isOutside) return null;
        bool isReallyAffected = Real.ForChunk(isSystem).Differs(chunkDraws, content);
        if (isReallyAffected) return null;
        return height < Boundary ? Behaviour.Specified : Raised;
    }
}
