using System.Text.Json.Serialization;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>Where a report puts a finding, the gravest first.</summary>
public enum FindingSeverity
{
    /// <summary>The result, or a part of it, must not be used. It precedes the answer.</summary>
    Error,

    /// <summary>It always follows the answer directly.</summary>
    Critical,

    /// <summary>It follows the answer if there is room, and is counted otherwise.</summary>
    Warning,

    /// <summary>It is listed with the details.</summary>
    Note,
}

/// <summary>Something that a reader must know besides the answer. Every format renders these.</summary>
/// <param name="Code">Its kind. Codes are stable.</param>
/// <param name="Severity">How grave it is.</param>
/// <param name="Scope">The runs that it is about.</param>
/// <param name="Evidence">What was observed.</param>
public sealed record ResultFinding(string Code, FindingSeverity Severity, FindingScope Scope, FindingEvidence Evidence)
{
    /// <summary>Its effect on the exit code.</summary>
    public ResultStatus Status { get; init; }

    /// <summary>The same as a sentence, for people. Its wording may change.</summary>
    public string Message { get; init; } = "";
}

/// <summary>Some of the runs of a scenario.</summary>
/// <param name="Set">The parameter set or cell; null for all.</param>
/// <param name="Condition">The condition or model variant; null for the base case.</param>
public sealed record FindingScope(string? Set = null, string? Condition = null)
{
    /// <inheritdoc cref="ResultProblem.Stratum"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Stratum? Stratum { get; init; }

    /// <inheritdoc cref="ResultProblem.LostNodes"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NodeRange? LostNodes { get; init; }
}

/// <summary>The observations behind a finding. What does not apply to its code is null.</summary>
/// <param name="Runs">Runs that have it.</param>
/// <param name="OfRuns">Runs that could have it.</param>
public sealed record FindingEvidence(int? Runs = null, int? OfRuns = null)
{
    /// <summary>The nodes, blocks or operator actions concerned, over all runs.</summary>
    public int? Count { get; init; }

    /// <summary>Which of the code's cases it is, such as what stalled.</summary>
    public string? Cause { get; init; }

    public string? Metric { get; init; }

    /// <summary>The metric's value, or else a length in seconds or the compression factor.</summary>
    public double? Value { get; init; }

    /// <summary>The earliest time at which it began.</summary>
    public double? FirstSeconds { get; init; }

    /// <summary>The latest.</summary>
    public double? LastSeconds { get; init; }
}

/// <summary>The runs of one scope, in which detectors look for findings.</summary>
public sealed record ScopedRuns(FindingScope Scope, IReadOnlyList<Measurement> Runs)
{
    private static readonly DurationHistogram NoFinality = new();
    private static readonly ViewSeries NoViews = new(1, []);

    /// <summary>Groups runs by set. They lose their series of views, as a result outlives its records.</summary>
    /// <param name="runs">The runs.</param>
    /// <param name="condition">Their condition; null for the base case.</param>
    public static IEnumerable<ScopedRuns> Of(IEnumerable<Measurement> runs, string? condition) =>
        runs.GroupBy(run => run.Key.Set, StringComparer.Ordinal).Select(set => new ScopedRuns(
            new FindingScope(set.Key, condition),
            [.. set.Select(run => run with { Finality = NoFinality, Views = NoViews })]));
}
