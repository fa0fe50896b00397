using System.Diagnostics;
using System.Text;
using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Oracles;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>Simulates single-run scenarios for the shrinker, and caches their outcomes.</summary>
/// <param name="files">The files that scenarios may reference.</param>
/// <param name="seams">Hooks for tests to inject bugs.</param>
public sealed class Laboratory(PackedFiles files, Seams seams, CancellationToken cancel)
{
    private readonly Dictionary<string, Ending> known = [];

    /// <summary>Runs that exceeded an event budget, with that budget.</summary>
    private readonly Dictionary<string, long> dear = [];

    /// <summary>The number of runs simulated so far.</summary>
    public int Runs { get; private set; }

    /// <summary>Why the last invalid scenario was refused; null if none was.</summary>
    internal string? LastRefusal { get; private set; }

    /// <summary>Simulates a scenario, or reuses its outcome.</summary>
    /// <param name="most">The event budget.</param>
    /// <returns>Null if the scenario is invalid or exceeds the budget.</returns>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    public Attempt? Make(YamlMapping scenario, long most)
    {
        cancel.ThrowIfCancellationRequested();
        if (Planned(scenario) is not { } run) return null;
        if (!known.TryGetValue(run.Id, out Ending? ending))
        {
            if (dear.TryGetValue(run.Id, out long tried) && most <= tried) return null;
            ending = Simulate(run, most);
            if (ending is null) dear[run.Id] = most;
            else known.Add(run.Id, ending);
        }

        return ending?.Events <= most ? new Attempt(scenario, run, ending) : null;
    }

    private PlannedRun? Planned(YamlMapping scenario)
    {
        try
        {
            byte[] text = Encoding.UTF8.GetBytes(LoneScenario.TextOf(scenario));
            return Plan.Of(ScenarioFile.Of(Closure.Unpack(files with { Root = text })))
                .SingleOrDefault(run => run.Scenario.World is null);
        }
        catch (ScenarioException refused)
        {
            LastRefusal = refused.Message;
            return null;
        }
    }

    private Ending? Simulate(PlannedRun run, long most)
    {
        Runs++;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        long begun = Stopwatch.GetTimestamp();
        MeteredQueue queue = new(new TimingWheel(), most, stop);
        SelfStops stops = new(run.Spec.Nodes);
        try
        {
            RunRecord record = RunWork.Simulate(run, [.. OracleCatalogue.All(run.Spec), stops],
                seams with { Queue = () => queue }, stop.Token);
            return Came(record.Compact(), null);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return null;
        }
        catch (Exception broken) when (broken is not (OperationCanceledException or OutOfMemoryException
            or HotStuff.RuleException))
        {
            return Came(null, broken);
        }

        Ending Came(RunRecord? record, Exception? broken) =>
            new(record, broken, stops.Known, queue.Taken, record?.Deliveries ?? queue.Messages,
                Stopwatch.GetElapsedTime(begun));
    }
}

/// <summary>Counts a run's events, and cancels it when they exceed a budget.</summary>
/// <remarks>Event counts are deterministic, so the cutoff is the same on every machine.</remarks>
/// <param name="most">The event budget.</param>
/// <param name="stop">Ends the run.</param>
internal sealed class MeteredQueue(IEventQueue queue, long most, CancellationTokenSource stop) : IEventQueue
{
    /// <summary>Events so far.</summary>
    public long Taken { get; private set; }

    /// <summary>Message arrivals so far, including those at offline nodes.</summary>
    public long Messages { get; private set; }

    public void Push(in Event entry) => queue.Push(entry);

    public bool TryPop(SimTime until, out Event entry)
    {
        if (!queue.TryPop(until, out entry)) return false;
        if (entry.Class == EventClass.Arrival) Messages++;
        if (Taken++ == most) stop.Cancel();
        return true;
    }
}

/// <summary>Records which nodes exit on their own, and whether their software was outdated.</summary>
/// <remarks>The shrinker uses this to tell similar stalls apart: failing verifiers, or no node with the new software. A
/// node that exits emits a notice at the same instant; one stopped by a fault does not.</remarks>
/// <param name="nodes">The population.</param>
internal sealed class SelfStops(IReadOnlyList<NodeSpec> nodes) : IProbe
{
    private readonly SimTime[] spoke = new SimTime[nodes.Count];
    private readonly SimTime[] outdated = new SimTime[nodes.Count];
    private readonly HashSet<(Role, bool)> known = [];

    /// <summary>The roles of nodes that exited on their own, and whether they were outdated.</summary>
    public IReadOnlySet<(Role Role, bool IsOutdated)> Known => known;

    public void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Stopped:
                if (spoke[node] == entry.At && entry.At > SimTime.Zero)
                    known.Add((nodes[node].Role, outdated[node] == entry.At));
                break;
            case Notice.UnsupportedVersion or Notice.StoppedAtBoundary or Notice.OutsideVersionRange:
                spoke[node] = outdated[node] = entry.At;
                break;
            case not Notice.Ending:
                spoke[node] = entry.At;
                break;
        }
    }
}

/// <summary>A single-run scenario and its outcome.</summary>
/// <param name="Scenario">The scenario as written.</param>
public sealed record Attempt(YamlMapping Scenario, PlannedRun Run, Ending Ending)
{
    /// <summary>How the run fails; null if it does not.</summary>
    public Symptom? Symptom { get; } = Ending.Broken is { } broken
        ? Shrinking.Symptom.Of(broken)
        : Shrinking.Symptom.Of(Run.Scenario, RunCompletion.CompleteAlone(Run, Ending.Record!).Measurement);

    /// <summary>The text of a file with only this scenario.</summary>
    public string Text => LoneScenario.TextOf(Scenario);

    /// <summary>The failure message of 'run', without the file position.</summary>
    public string Told => Ending switch
    {
        { Broken: { } broken } => Failure.Of(broken).Line,
        { Record: { } record } when Symptom is Symptom.Missed =>
            MissedLine(RunCompletion.CompleteAlone(Run, record).Measurement),
        _ => BrokenChains.Lines(Run.Scenario, [Ending.Record!.Measurement], []).First(),
    };

    private string MissedLine(Measurement run)
    {
        Expectation missed = Expected.FirstMissedBy(Run.Scenario, run)!;
        return Expected.Missed(Run.Scenario with { Expectations = [missed] }, [run])[0][$"{missed.At}: ".Length..];
    }
}

/// <summary>A run's outcome.</summary>
/// <param name="Record">The measurements; null if the run threw.</param>
/// <param name="Broken">The exception that aborted it, if any.</param>
/// <param name="Stops">The roles of nodes that exited, and whether they were outdated.</param>
/// <param name="Events">The event count, a machine-independent cost.</param>
/// <param name="Messages">Messages as <c>run</c> counts them; the arrivals so far if the run threw.</param>
/// <param name="Elapsed">The wall-clock time.</param>
public sealed record Ending(RunRecord? Record, Exception? Broken, IReadOnlySet<(Role Role, bool IsOutdated)> Stops,
    long Events, long Messages, TimeSpan Elapsed);

/// <summary>A failure signature, independent of the scenario's size: runs with equal symptoms fail in the same
/// way.</summary>
/// <remarks>Of several failures the most severe counts, in the order declared here; the others mostly follow from
/// it.</remarks>
public abstract record Symptom
{
    /// <summary>An invariant violation or an internal error.</summary>
    /// <param name="What">The oracle's name, or the exception type.</param>
    public sealed record Broke(string What) : Symptom;

    /// <summary>A safety violation: two blocks were finalized at one height.</summary>
    public sealed record Forked : Symptom;

    /// <summary>Finalization had stalled at the end.</summary>
    /// <param name="HadBegun">Whether any block had been finalized.</param>
    /// <param name="MayGoOn">Whether it is only waiting for a long timeout.</param>
    public sealed record Stopped(bool HadBegun, bool MayGoOn) : Symptom;

    /// <summary>Sealing had stalled at the end.</summary>
    /// <param name="HadBegun">Whether any block had been sealed.</param>
    public sealed record Unsealed(bool HadBegun) : Symptom;

    /// <summary>An expectation is not met.</summary>
    /// <param name="Metric">Its metric.</param>
    /// <param name="How">Which limit is missed.</param>
    /// <param name="Bound">Whether and how the value is censored.</param>
    /// <param name="IsStill">Whether finalization had stalled, which the scenario allows.</param>
    public sealed record Missed(string Metric, Miss How, Bound? Bound, bool IsStill) : Symptom
    {
        /// <summary>For an expectation on symptoms, the gravest, so that shrinking does not trade it for another.
        /// </summary>
        internal SymptomKind? Gravest { get; init; }

        /// <summary>If that is an overload, its cause, as a smaller network may have another bottleneck.</summary>
        internal StallCause? Bottleneck { get; init; }
    }

    /// <summary>How a metric misses its expected range.</summary>
    public enum Miss
    {
        /// <summary>The metric was not measured.</summary>
        Unmeasured,

        /// <summary>The value is below the minimum.</summary>
        Below,

        /// <summary>The value is above the maximum.</summary>
        Above,

        /// <summary>The value is censored: the run ended too early to decide.</summary>
        Open,
    }

    /// <summary>The symptom of a completed run; null if it does not fail.</summary>
    public static Symptom? Of(Scenario scenario, Measurement run)
    {
        if (run.ForkedSince is not null) return new Forked();
        if (!scenario.MayHalt && run.Halted is { } halt)
            return new Stopped(halt.Since > SimTime.Zero, halt.Timeout is not null);
        if (!scenario.MayHalt && run.UnsealedSince is { } since) return new Unsealed(since > SimTime.Zero);
        if (Expected.FirstMissedBy(scenario, run) is not { } missed) return null;
        Bounded? figure = missed.Limit.ValueOf(run);
        return new Missed(missed.Metric, MissOf(missed, figure), figure?.Bound, run.Halted is not null)
        {
            Gravest = missed.Limit.SymptomsIn([run]) is [var gravest, ..] ? gravest.Kind : null,
            Bottleneck = missed.Limit.SymptomsIn([run]) is [{ Kind: SymptomKind.Overload } overload, ..]
                ? overload.Worst.Cause!.Cause
                : null,
        };
    }

    /// <summary>The symptom of a run that threw.</summary>
    public static Symptom Of(Exception broken) => new Broke(
        (broken as InvariantViolation)?.Oracle ?? (broken.InnerException ?? broken).GetType().Name);

    private static Miss MissOf(Expectation expected, Bounded? figure) =>
        figure is not { Value: var value } ? Miss.Unmeasured
        : value < expected.Min ? Miss.Below
        : value > expected.Max ? Miss.Above
        : Miss.Open;
}
