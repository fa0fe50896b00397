using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>Where a report puts a finding, most severe first.</summary>
public enum FindingSeverity
{
    /// <summary>All or part of the result must not be used. Shown before the report's conclusion.</summary>
    Error,

    /// <summary>The network failed, or the runs support no verdict. Its counts are shown in red.</summary>
    Critical,

    /// <summary>A lesser harm, or something that weakens the conclusion.</summary>
    Warning,

    /// <summary>A fact that the answer is about, or that changes no conclusion.</summary>
    Note,
}

/// <summary>An error, warning or note that accompanies the report's conclusion in every format.</summary>
/// <param name="Code">A stable identifier of the kind of finding.</param>
/// <param name="Scope">The affected runs.</param>
public sealed record ResultFinding(string Code, FindingSeverity Severity, FindingScope Scope, FindingEvidence Evidence)
{
    /// <summary>The finding's effect on the exit code.</summary>
    public ResultStatus Status { get; init; }

    /// <summary>A human-readable sentence, whose wording may change.</summary>
    public string Message { get; init; } = "";

    /// <summary>A run that has the problem; null if the finding is not about single runs.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal RunKey? Example { get; init; }

    /// <summary>The causes in the affected runs, the most frequent first; null if there are none to report.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<FindingCause>? Causes { get; init; }
}

/// <summary>A cause of a finding, with the block and the nodes of the first run that has it.</summary>
internal sealed record FindingCause(
    string Cause, int Runs, RunKey Example, ulong? Block, IReadOnlyList<CauseNode> Nodes);

/// <summary>A node's part in a cause.</summary>
internal sealed record CauseNode(string Name, string State, string? Image);

/// <summary>Selects runs of a scenario by set and condition.</summary>
/// <param name="Set">The parameter set or cell; null for all.</param>
/// <param name="Condition">The condition or model variant; null for the base case.</param>
public sealed record FindingScope(string? Set = null, string? Condition = null)
{
    /// <summary>The stratum of the runs; null unless seeds are stratified on a rare cause of divergence.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Stratum? Stratum { get; init; }

    /// <summary>The stratum's range of execution nodes predicted to diverge or get stuck; null unless stratified by
    /// orderings.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NodeRange? LostNodes { get; init; }
}

/// <summary>The observations behind a finding. Fields that do not apply are null.</summary>
/// <param name="Runs">Affected runs.</param>
/// <param name="OfRuns">Runs that could be affected.</param>
public sealed record FindingEvidence(int? Runs = null, int? OfRuns = null)
{
    /// <summary>The nodes, blocks or operator actions concerned, over all runs.</summary>
    public int? Count { get; init; }

    /// <summary>The subtype of the finding, such as which stage stalled.</summary>
    public string? Cause { get; init; }

    public string? Metric { get; init; }

    /// <summary>
    /// The finding's number, such as a metric's value, a duration in seconds or the time compression factor.
    /// </summary>
    public double? Value { get; init; }

    /// <summary>The earliest onset over the affected runs.</summary>
    public double? FirstSeconds { get; init; }

    /// <summary>The latest onset over the affected runs.</summary>
    public double? LastSeconds { get; init; }
}

/// <summary>The runs of one set under one condition, in which detectors look for findings.</summary>
internal sealed record ScopedRuns(FindingScope Scope, IReadOnlyList<Measurement> Runs)
{
    /// <summary>The number of runs whose epoch switchovers are kept. Charts merge those into bands, for which a sample
    /// of the runs will do.</summary>
    private const int MaxTimelines = 20;

    private static readonly DurationHistogram NoFinality = new();
    private static readonly ViewSeries NoViews = new(1, []);

    /// <summary>Caches <see cref="Symptoms"/>. An instance field would change the record's equality, and be stale in a
    /// copy with other <c>Runs</c>.</summary>
    private static readonly ConditionalWeakTable<IReadOnlyList<Measurement>, IReadOnlyList<SharedSymptom>>
        SymptomsByRuns = [];

    /// <summary>The symptoms of these runs, most severe first.</summary>
    internal IReadOnlyList<SharedSymptom> Symptoms => SymptomsByRuns.GetValue(Runs, Comparison.Symptoms.Detect);

    /// <summary>The epoch switchovers in the first runs, whose timelines a result does not keep.</summary>
    internal IReadOnlyList<TimelineEvent> Switchovers { get; private init; } = [];

    /// <summary>Groups runs by set. Drops their view series, because a result outlives the run records.</summary>
    /// <param name="condition">Their condition; null for the base case.</param>
    public static IEnumerable<ScopedRuns> Group(IEnumerable<Measurement> runs, string? condition) =>
        from set in runs.GroupBy(run => run.Key.Set)
        select new ScopedRuns(new FindingScope(set.Key, condition), [.. set.Select(WithoutSeries)])
        {
            Switchovers =
                [.. set.Take(MaxTimelines).SelectMany(run => RecordedTimeline.Of(run.PackedTimeline)?.Events ?? [])
                .Where(entry => entry.Kind is TimelineEventKind.Switchover)],
        };

    private static Measurement WithoutSeries(Measurement run) =>
        run with { Finality = NoFinality, Views = NoViews, PackedTimeline = null };
}
