using System.Threading;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Timeline;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Replaying;

/// <summary>Simulates a run again to tell its story.</summary>
internal static class ToldRun
{
    /// <summary>The length of a printed story, with the run's name and the command that follows it.</summary>
    private const int MostLines = 20;

    /// <exception cref="InvariantViolation">The run violates an invariant, or differs from its record.</exception>
    public static RunStory Story(OneRun one, TextWriter error, CancellationToken cancel)
    {
        PlannedRun run = one.Run;
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        LandmarkLog log = new();
        RunResult result = Simulation.Run(run.Spec, [observer, log], cancel: cancel);
        one.Confirm(result.Digest, error, cancel);
        return RunStory.Of(run.Spec, observer.Measure(result), log, run.Scenario.Compression);
    }

    /// <summary>The printed story.</summary>
    /// <param name="replay">The command that replays the run.</param>
    public static IReadOnlyList<string> Lines(RunStory story, string title, string replay) =>
    [
        title, .. story.Lines(MostLines - 2),
        .. story.View is { } view
            ? [FormattableString.Invariant($"Events: {replay} --views {view - Math.Min(view - 1, 5)}..{view + 1}")]
            : (string[])[],
    ];
}
