namespace FlowSim.Analysis.Measures;

/// <summary>What a run contributes to the estimate of its parameter set's halt risk.</summary>
/// <remarks>A chunk is critical if sealing would halt, should the release change its result. Counting such chunks gives
/// the risk even where halts are too rare to observe.</remarks>
internal abstract record RiskBasis
{
    /// <summary>The run contributes only whether it halted, as critical chunks do not apply to it.</summary>
    /// <param name="Reason">The feature that rules them out, such as <c>restores</c>.</param>
    public sealed record Direct(string Reason) : RiskBasis;

    /// <summary>The run's count of critical chunks, which gives the risk at any share of changed chunks.</summary>
    /// <param name="Share">The share of chunks that the release changes.</param>
    /// <param name="Transition">The chunks that were unsealed while nodes changed images, and so could have been
    /// critical.</param>
    /// <param name="PlannedSeconds">The downtime without a halt.</param>
    /// <param name="OutageSeconds">The assumed length of a halt; null if nobody repairs it.</param>
    public sealed record Counted(
        double Share, int Critical, int Transition, double PlannedSeconds, double? OutageSeconds) : RiskBasis;

    /// <summary>The critical chunks of one seed under each condition, with the condition's probability.</summary>
    public sealed record Weighted(IReadOnlyList<(double Chance, Counted Run)> Terms) : RiskBasis;
}
