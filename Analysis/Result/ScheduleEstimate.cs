using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>The expected share of an arm's execution nodes that diverge, computed from operator schedules without
/// simulating. It ignores halts, and is no part of any simulated rate or verdict.</summary>
/// <param name="Set">The arm's parameter set.</param>
/// <param name="Share">The estimate, from 0 to 1.</param>
/// <param name="StandardError">The error from sampling schedules, excluding the method's bias.</param>
/// <param name="Schedules">How many schedules were drawn.</param>
/// <param name="Causes">The terms of <paramref name="Share"/> that are not zero, the largest first.</param>
public sealed record ScheduleEstimate(
    string Set, double Share, double StandardError, int Schedules, IReadOnlyList<CauseShare> Causes)
{
    /// <summary>How the estimate depends on the study's inputs, the widest range first; empty if they were not varied.
    /// </summary>
    public IReadOnlyList<InputEffect> Inputs { get; init; } = [];
}

/// <summary>The schedule-based divergence estimate at other values of one study input.</summary>
/// <param name="Called">The input's name in prose.</param>
/// <param name="Levels">The other values.</param>
public sealed record InputEffect(string Name, string Called, IReadOnlyList<InputLevel> Levels)
{
    /// <summary>
    /// Whether the observation window capped the input's highest value, which understates its effect.
    /// </summary>
    public bool IsCapped { get; init; }

    /// <summary>
    /// The highest estimate minus the lowest, including <c>written</c>, the estimate at the scenario's own value.
    /// </summary>
    internal double ShareRange(double writtenShare)
    {
        (InputLevel low, InputLevel high) = LowestAndHighest(writtenShare);
        return high.Share - low.Share;
    }

    internal (InputLevel Low, InputLevel High) LowestAndHighest(double writtenShare)
    {
        InputLevel[] byShare =
            [.. Levels.Append(new InputLevel("", "as written", writtenShare)).OrderBy(level => level.Share)];
        return (byShare[0], byShare[^1]);
    }
}

/// <summary>The schedule-based divergence estimate at one value of a study input.</summary>
/// <param name="Name">The variant's name.</param>
/// <param name="Called">The input's value in prose.</param>
public sealed record InputLevel(string Name, string Called, double Share);

/// <summary>The share of execution nodes that first diverge after one kind of event.</summary>
public sealed record CauseShare(CaseKind Cause, double Share);
