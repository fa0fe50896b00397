using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Oracles;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Replaying;

/// <summary>Simulates a run again to tell its story: a headline and its key events, in words.</summary>
internal static class RunExplainer
{
    /// <summary>The length of a printed story, with the run's name and the command that follows it.</summary>
    private const int MaxLines = 20;

    /// <summary>Simulates the run and builds its story.</summary>
    /// <remarks>Invariants are checked only if the run is not cached, as a cached one has passed. If one is violated
    /// because more nodes are faulty than the protocol tolerates, the story ends there.</remarks>
    /// <param name="complete">Adds the metrics that depend on the scenario to a measurement.</param>
    /// <exception cref="InvariantViolation">FlowSim failed, or the run differs from its record.</exception>
    public static RunStory Story(
        OneRun selected, Func<PlannedRun, Measurement, Measurement> complete, TextWriter error,
        CancellationToken cancel)
    {
        PlannedRun run = selected.Run;
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews) { Cancel = cancel };
        LastEvent lastEvent = new();
        IReadOnlyList<IProbe> oracles = selected.IsCached ? [] : OracleCatalogue.All(run.Spec);
        RunResult result;
        try
        {
            result = Simulation.Run(run.Spec, [observer, lastEvent, .. oracles], cancel: cancel);
        }
        catch (InvariantViolation violation) when (RunRecorder.IsExpectedOutcome(violation, observer))
        {
            observer.End(lastEvent.At);
            return StoryOf(observer.Measure()) with
            {
                Headline = $"More nodes were faulty than the protocol tolerates: {violation.Message.TrimEnd('.')}.",
                View = observer.HighestView,
            };
        }

        selected.ConfirmDigest(result.Digest, error, cancel);
        return StoryOf(observer.Measure(result));

        RunStory StoryOf(Measurement measured) =>
            RunStory.Of(run.Spec, complete(run, measured), RecordedTimeline.Of(measured.PackedTimeline)!);
    }

    /// <summary>The printed story.</summary>
    /// <param name="replay">The command that replays the run.</param>
    /// <param name="columns">The terminal's width; null for none.</param>
    public static IReadOnlyList<string> FormatStory(RunStory story, string title, string replay, int? columns)
    {
        List<string> lines = [title, .. story.Lines(MaxLines - 2, columns)];
        // Suggest the five views before the story's key view, from view 1 at the earliest, and the one after it.
        if (story.View is { } view)
            lines.Add(FormattableString.Invariant($"Events: {replay} --views {Math.Max(view, 6) - 5}..{view + 1}"));
        return lines;
    }

    /// <summary>Records the time of the latest event, which is the end of a run that a violation cut short.</summary>
    private sealed class LastEvent : IProbe
    {
        public SimTime At { get; private set; }

        public void On(in TraceEvent entry) => At = entry.At;
    }
}
