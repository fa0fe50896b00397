namespace FlowSim.Analysis.Measures;

/// <summary>What a run contributes to its set's halt risk.</summary>
internal abstract record RiskBasis
{
    /// <summary>Only whether it halted.</summary>
    /// <param name="Reason">What the estimate does not cover, such as <c>restores</c>.</param>
    public sealed record Direct(string Reason) : RiskBasis;

    /// <summary>Its critical chunks, which give the risk at any share.</summary>
    /// <param name="Share">The share of chunks that the release changes.</param>
    /// <param name="Transition">The chunks that could have been critical.</param>
    /// <param name="PlannedSeconds">The downtime without a halt.</param>
    /// <param name="OutageSeconds">The assumed length of a halt; null if nobody repairs it.</param>
    public sealed record Counted(
        double Share, int Critical, int Transition, double PlannedSeconds, double? OutageSeconds) : RiskBasis;

    /// <summary>The critical chunks of one seed under each condition, with the condition's probability.</summary>
    public sealed record Weighted(IReadOnlyList<(double Chance, Counted Run)> Terms) : RiskBasis;
}
