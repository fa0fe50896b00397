using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>The expected share of an arm's execution nodes that diverge, computed from operator schedules without
/// simulating. It ignores halts, and is no part of any simulated rate or verdict.</summary>
/// <param name="Set">The arm's parameter set.</param>
/// <param name="Share">The estimate, from 0 to 1.</param>
/// <param name="StandardError">Its error from sampling the schedules, which leaves out that of the method.</param>
/// <param name="Schedules">How many schedules were drawn.</param>
/// <param name="Causes">The terms of <paramref name="Share"/> that are not zero, the largest first.</param>
public sealed record ScheduleEstimate(
    string Set, double Share, double StandardError, int Schedules, IReadOnlyList<CauseShare> Causes);

/// <summary>The share of execution nodes that first diverge after one kind of event.</summary>
public sealed record CauseShare(CaseKind Cause, double Share);
