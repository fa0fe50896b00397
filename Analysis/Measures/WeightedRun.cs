namespace FlowSim.Analysis.Measures;

/// <summary>A term of the expected downtime of one arm and seed: its run under a condition, and that one's chance.
/// </summary>
public sealed record WeightedRun(string Condition, double Chance, Measurement Run);
