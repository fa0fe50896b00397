namespace FlowSim.Analysis.Measures;

/// <summary>One term of an arm's expected downtime for one seed: its run under a condition, and that condition's
/// probability.</summary>
public sealed record WeightedRun(string Condition, double Chance, Measurement Run);
