namespace FlowSim.Analysis.Report.Page;

/// <summary>A trade-off scatter plot of sets by two primary metrics, as the released API adds it to a report.
/// </summary>
/// <param name="Metrics">The metrics with their units.</param>
/// <param name="Margins">Each metric's equivalence margin; null for none.</param>
/// <param name="Conditions">The base case and the conditions.</param>
public sealed partial record Trades(IReadOnlyList<string> Metrics, IReadOnlyList<double?> Margins,
    IReadOnlyList<string> Conditions, IReadOnlyList<TradePoint> Points) : Panel;

/// <summary>One set in the trade-off plot.</summary>
/// <param name="Told">The set's parameter changes, as text.</param>
/// <param name="IsTaken">Whether the set is recommended.</param>
/// <param name="IsBeaten">Whether the set is Pareto-dominated, breaks a limit or halts.</param>
/// <param name="There">By condition and metric, the value and its confidence limits; null if not measured.</param>
public sealed record TradePoint(
    string Set, string Told, bool IsTaken, bool IsBeaten, IReadOnlyList<IReadOnlyList<double[]?>> There)
{
    /// <summary>Per condition, whether any of the set's values is censored.</summary>
    public IReadOnlyList<bool> IsCensored { get; init; } = [];
}
