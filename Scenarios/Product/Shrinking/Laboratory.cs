using System.Diagnostics;
using System.Text;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Oracles;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>Makes the run of any scenario of one run, each once.</summary>
/// <param name="files">The files that scenarios may mention.</param>
/// <param name="seams">Where tests plant bugs.</param>
/// <param name="cancel">Stops soon.</param>
public sealed class Laboratory(PackedFiles files, Seams seams, CancellationToken cancel)
{
    private readonly Dictionary<string, Ending> known = new(StringComparer.Ordinal);

    /// <summary>Runs that were dearer than so many events.</summary>
    private readonly Dictionary<string, long> dear = new(StringComparer.Ordinal);

    /// <summary>Runs simulated so far.</summary>
    public int Runs { get; private set; }

    /// <summary>Makes a run.</summary>
    /// <param name="scenario">The scenario as written.</param>
    /// <param name="most">Events that it may take.</param>
    /// <returns>Null if the reader refuses the scenario, or it takes more.</returns>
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
        catch (ScenarioException)
        {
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

/// <summary>Counts the events of a run, and asks it to stop once there are too many.</summary>
/// <remarks>Events are the same on any machine, so what is too dear here is so everywhere.</remarks>
/// <param name="queue">Holds the events.</param>
/// <param name="most">How many may be taken.</param>
/// <param name="stop">Ends the run.</param>
internal sealed class MeteredQueue(IEventQueue queue, long most, CancellationTokenSource stop) : IEventQueue
{
    /// <summary>Events so far.</summary>
    public long Taken { get; private set; }

    /// <summary>Those of them by which a message was due at a node, which may be down.</summary>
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

/// <summary>Which nodes end themselves, and whether because their software is outdated.</summary>
/// <remarks>Two worlds may stand still alike, one as verifiers fail and one as nobody has the new software. A node that
/// ends itself says something in the same instant; one that a fault takes down does not.</remarks>
/// <param name="nodes">The population.</param>
internal sealed class SelfStops(IReadOnlyList<NodeSpec> nodes) : IProbe
{
    private readonly SimTime[] spoke = new SimTime[nodes.Count];
    private readonly SimTime[] outdated = new SimTime[nodes.Count];
    private readonly HashSet<(Role, bool)> known = [];

    /// <summary>The roles of such nodes, and whether they were outdated.</summary>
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

/// <summary>A scenario of one run, and what that came to.</summary>
/// <param name="Scenario">The scenario as written.</param>
/// <param name="Run">Its run.</param>
/// <param name="Ending">What it came to.</param>
public sealed record Attempt(YamlMapping Scenario, PlannedRun Run, Ending Ending)
{
    /// <summary>How it fails; null if it does not.</summary>
    public Symptom? Symptom { get; } = Ending.Broken is { } broken
        ? Shrinking.Symptom.Of(broken)
        : Shrinking.Symptom.Of(Run.Scenario, Measured(Run, Ending.Record!));

    /// <summary>The file that has only this scenario.</summary>
    public string Text => LoneScenario.TextOf(Scenario);

    /// <summary>What the command 'run' says of it, without the place in the file.</summary>
    public string Told => Ending switch
    {
        { Broken: { } broken } => Failure.Of(broken).Line,
        { Record: { } record } when Symptom is Symptom.Missed => MissedLine(Measured(Run, record)),
        _ => BrokenChains.Lines(Run.Scenario, [Ending.Record!.Measurement], []).First(),
    };

    /// <summary>A record has no window metrics, which an expectation may name.</summary>
    private static Measurement Measured(PlannedRun run, RunRecord record) =>
        run.Scenario.Expectations.Any(one => MetricCatalogue.Named(one.Metric).IsOfWindow)
            ? run.Scenario.InWindow(record.Measurement, run.Spec, PlannedWindow.Of([run]))
            : record.Measurement;

    private string MissedLine(Measurement run)
    {
        Place at = Run.Scenario.Expectations.First(one => !Expected.IsMet(Run.Scenario, one, run)).At;
        return Expected.Missed(Run.Scenario, [run])[0][$"{at}: ".Length..];
    }
}

/// <summary>What a run came to.</summary>
/// <param name="Record">What was measured; null if it ended itself.</param>
/// <param name="Broken">Why it ended itself; null if it did not.</param>
/// <param name="Stops">Who ended itself, and whether as outdated.</param>
/// <param name="Events">What it cost, the same on any machine.</param>
/// <param name="Messages">Messages as <c>run</c> counts them; those that were due if the run ended itself.</param>
/// <param name="Elapsed">Wall-clock time that it took here.</param>
public sealed record Ending(RunRecord? Record, Exception? Broken, IReadOnlySet<(Role Role, bool IsOutdated)> Stops,
    long Events, long Messages, TimeSpan Elapsed);

/// <summary>How a run fails, without what another world would change about it: two runs with equal symptoms fail in
/// the same way.</summary>
/// <remarks>Of several, the gravest counts, in the order of this file: the others mostly follow from it.</remarks>
public abstract record Symptom
{
    /// <summary>A statement that every correct run keeps was false, or FlowSim made a mistake.</summary>
    /// <param name="What">The oracle, or the kind of mistake.</param>
    public sealed record Broke(string What) : Symptom;

    /// <summary>Two blocks of one height became final.</summary>
    public sealed record Forked : Symptom;

    /// <summary>The chain stood still at the end.</summary>
    /// <param name="HadBegun">Whether any block had become final.</param>
    /// <param name="MayGoOn">Whether it only waits for a long timeout.</param>
    public sealed record Stopped(bool HadBegun, bool MayGoOn) : Symptom;

    /// <summary>Nothing was sealed any more.</summary>
    /// <param name="HadBegun">Whether anything had been.</param>
    public sealed record Unsealed(bool HadBegun) : Symptom;

    /// <summary>An expectation is missed.</summary>
    /// <param name="Metric">Its metric.</param>
    /// <param name="How">On which side.</param>
    /// <param name="Bound">What the end of the run left open of its figure.</param>
    /// <param name="IsStill">Whether the chain had stopped, which the scenario allows.</param>
    public sealed record Missed(string Metric, Miss How, Bound? Bound, bool IsStill) : Symptom;

    /// <summary>On which side of its bounds a figure lies.</summary>
    public enum Miss
    {
        /// <summary>It was not measured.</summary>
        Unmeasured,

        /// <summary>It is below the least allowed.</summary>
        Below,

        /// <summary>It is above the most allowed.</summary>
        Above,

        /// <summary>The run ended before anybody could tell.</summary>
        Open,
    }

    /// <summary>The symptom of a run that came to an end; null for one that does not fail.</summary>
    public static Symptom? Of(Scenario scenario, Measurement run)
    {
        if (run.ForkedSince is not null) return new Forked();
        if (!scenario.MayHalt && run.Halted is { } halt)
            return new Stopped(halt.Since > SimTime.Zero, halt.Timeout is not null);
        if (!scenario.MayHalt && run.UnsealedSince is { } since) return new Unsealed(since > SimTime.Zero);
        if (scenario.Expectations.FirstOrDefault(one => !Expected.IsMet(scenario, one, run)) is not { } missed)
            return null;
        Bounded? figure = run.Find(missed.Metric);
        return new Missed(missed.Metric, MissOf(missed, figure), figure?.Bound, run.Halted is not null);
    }

    /// <summary>The symptom of a run that ended itself.</summary>
    public static Symptom Of(Exception broken) => new Broke(
        (broken as InvariantViolation)?.Oracle ?? (broken.InnerException ?? broken).GetType().Name);

    private static Miss MissOf(Expectation expected, Bounded? figure) =>
        figure is not { Value: var value } ? Miss.Unmeasured
        : value < expected.Min ? Miss.Below
        : value > expected.Max ? Miss.Above
        : Miss.Open;
}
