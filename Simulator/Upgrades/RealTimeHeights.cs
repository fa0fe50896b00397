namespace FlowSim.Upgrades;

/// <summary>The blocks around an upgrade height that verification nodes see in real time, in a compressed run.
/// </summary>
/// <remarks>A compressed chunk stands for several real ones, so its share is raised. But the verifiers' restarts are
/// not compressed, and would meet too many affected chunks. Here, a verifier's version therefore matters only on the
/// chunks that the real share selects. Execution nodes keep the raised share, as their exposure is compressed.
/// </remarks>
/// <param name="Boundary">The first height under the new rules.</param>
/// <param name="Before">Blocks before the boundary.</param>
/// <param name="After">Blocks from the boundary on.</param>
internal sealed record RealTimeHeights(Height Boundary, ulong Before, ulong After)
{
    /// <summary>The new rules, with the real share of affected chunks.</summary>
    public Behaviour Real { get; init; }

    /// <summary>The new rules, with the raised share. They affect all chunks that the real ones do.</summary>
    public Behaviour Raised { get; init; }

    /// <summary>The rules that any verifier applies to a chunk; null if its image decides.</summary>
    public Behaviour? RulesFor(KeyedRandom.Purpose chance, Height height, ulong content, bool isSystem) =>
        height.Value + Before < Boundary.Value || height.Value >= Boundary.Value + After
            || Real.OnChunk(isSystem).Differs(chance, content) ? null
        : height < Boundary ? Behaviour.Specified
        : Raised;
}
