namespace FlowSim.Analysis.Measures;

/// <summary>
/// The heights that an upgrade run reached, and the first sealed heights with incorrect or unplanned results.
/// </summary>
/// <param name="Executed">The highest height that any node executed.</param>
/// <param name="Sealed">The highest height with a finalized seal.</param>
/// <param name="FirstIncorrectSeal">The first height sealed with an incorrect result; null if none was.</param>
/// <param name="UnplannedChange">
/// The first sealed height whose result shows new rules, if that height was unplanned.
/// </param>
internal sealed record ChainHeights(ulong Executed, ulong Sealed, ulong? FirstIncorrectSeal, ulong? UnplannedChange);
