using System.Text;
using System.Threading;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Timeline;
using FlowSim.Oracles;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Replaying;

/// <summary>Re-simulates a run and emits digest checkpoints, for comparison with another build.</summary>
internal sealed class CheckpointEmitter(PlannedRun run)
{
    /// <summary>The hidden command by which one build queries another.</summary>
    public const string CommandName = "trail";

    /// <summary>
    /// Prints digest checkpoints and the record, or one view's trace, for another build's <c>diff</c> to read.
    /// </summary>
    /// <param name="view">The view to trace in detail; null for the whole run's checkpoints.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Print(View? view, TextWriter output, CancellationToken cancel)
    {
        if (view is { } wanted)
        {
            foreach (string line in TraceView(wanted, cancel).Lines) output.Write($"{line}\n");
            return ExitCode.Ok;
        }

        RunRecord? record = SimulateByView(checkpoint =>
        {
            output.Write($"{checkpoint}\n");
            return true;
        }, cancel);
        if (record is not null) output.Write(Encoding.ASCII.GetString(RecordText.Write(record)));
        return ExitCode.Ok;
    }

    /// <summary>Simulates the run, with a checkpoint at each new highest view and at the end.</summary>
    /// <param name="onCheckpoint">Receives each checkpoint; returns false to stop.</param>
    /// <returns>The run's record; null if it was stopped or violated an invariant.</returns>
    public RunRecord? SimulateByView(Func<DigestCheckpoint, bool> onCheckpoint, CancellationToken cancel)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var observer = new RunObserver(run.Key, run.Spec, run.Scenario.WarmupViews);
        View highestView = default;
        try
        {
            RunResult result =
                Simulation.Run(run.Spec, [observer], TestHooks.Default with { DigestListener = OnDigest }, stop.Token);
            return onCheckpoint(new DigestCheckpoint(result.Digest, "end")) ? RunRecord.Of(run, result, observer)
                : null;
        }
        catch (InvariantViolation violation)
        {
            onCheckpoint(CheckpointOf(violation));
            return null;
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return null;
        }

        void OnDigest(in DigestEntry entry, TraceDigest digest)
        {
            if (entry.What is not Notice.EnteredView { View: var view } || view <= highestView) return;
            highestView = view;
            if (!stop.IsCancellationRequested && !onCheckpoint(new DigestCheckpoint(digest.Text, $"{view}")))
                stop.Cancel();
        }
    }

    /// <summary>
    /// Simulates the run, with a digest checkpoint at every event while the given view is the highest. The event that
    /// ends the view is included.
    /// </summary>
    public ViewStory TraceView(View view, CancellationToken cancel)
    {
        var directory = new NodeDirectory(run.Spec);
        var observer = new ViewObserver(directory, view);
        List<DigestCheckpoint> events = [];
        View highestView = directory.FirstView;
        SimTime lastEventTime = default;
        try
        {
            RunResult result =
                Simulation.Run(run.Spec, [observer], TestHooks.Default with { DigestListener = OnDigest }, cancel);
            if (highestView == view) events.Add(new DigestCheckpoint(result.Digest, "the run ends"));
        }
        catch (InvariantViolation violation)
        {
            if (highestView == view) events.Add(CheckpointOf(violation));
            observer.End(lastEventTime);
        }

        return new ViewStory(events, Explanation.Describe(observer.Facts));

        void OnDigest(in DigestEntry entry, TraceDigest digest)
        {
            lastEventTime = entry.At;
            View previousHighest = highestView;
            if (entry.What is Notice.EnteredView { View: var entered }) highestView = View.Max(highestView, entered);
            bool isWithinView = previousHighest == view || (highestView == view && previousHighest < view);
            if (isWithinView)
                events.Add(new DigestCheckpoint(digest.Text,
                    $"{TimeText.Absolute(entry.At)}  {DigestEntryText.Describe(entry, directory)}"));
        }
    }

    private static DigestCheckpoint CheckpointOf(InvariantViolation violation) =>
        new(violation.Digest!, $"the run breaks off: {ScenarioException.OneLine(violation.Message)}");
}

/// <summary>A point in a run, with the digest of all earlier events.</summary>
/// <param name="Name">The view that begins there, or a description of the next event.</param>
internal readonly record struct DigestCheckpoint(string Digest, string Name)
{
    private const int DigestLength = 32;

    public override string ToString() => $"{Digest} {Name}";

    /// <summary>Parses a serialized checkpoint.</summary>
    public static DigestCheckpoint Of(string line) => new(line[..DigestLength], line[(DigestLength + 1)..]);
}

/// <summary>One build's trace and explanation of a view.</summary>
/// <param name="DigestEntries">The events from when the first node enters the view until one enters a higher
/// view.</param>
/// <param name="Sentences">The output of <c>explain</c>.</param>
internal sealed record ViewStory(IReadOnlyList<DigestCheckpoint> DigestEntries, IReadOnlyList<string> Sentences)
{
    /// <summary>The serialized form: the events, an empty line, the explanation.</summary>
    public IEnumerable<string> Lines =>
        [.. DigestEntries.Select(checkpoint => checkpoint.ToString()), "", .. Sentences];

    /// <summary>Parses the output of <c>Lines</c>.</summary>
    public static ViewStory Of(IReadOnlyList<string> lines)
    {
        int separatorIndex = lines.TakeWhile(line => line.Length > 0).Count();
        return new ViewStory([.. lines.Take(separatorIndex).Select(DigestCheckpoint.Of)],
            [.. lines.Skip(separatorIndex + 1)]);
    }

    /// <summary>Describes the differences from an older build.</summary>
    public IEnumerable<string> DescribeDifferencesFrom(ViewStory older)
    {
        // A digest covers only earlier events, so the first differing event may be at the last matching checkpoint.
        int matching = older.DigestEntries.Zip(DigestEntries)
            .TakeWhile(pair => pair.First.Digest == pair.Second.Digest).Count();
        int lastMatching = Math.Max(matching - 1, 0);
        int firstNamedDifferently = lastMatching;
        while (firstNamedDifferently < older.DigestEntries.Count && firstNamedDifferently < DigestEntries.Count
            && older.DigestEntries[firstNamedDifferently].Name == DigestEntries[firstNamedDifferently].Name)
            firstNamedDifferently++;
        if (firstNamedDifferently < older.DigestEntries.Count && firstNamedDifferently < DigestEntries.Count)
        {
            yield return $"older build:  {older.DigestEntries[firstNamedDifferently].Name}";
            yield return $"this build:   {DigestEntries[firstNamedDifferently].Name}";
        }
        else
            yield return $"same event, different content:  {DigestEntries[lastMatching].Name}";
        yield return "";
        if (older.DigestEntries.Zip(DigestEntries).Take(lastMatching).Any(pair => pair.First.Name != pair.Second.Name))
            yield return "The two builds word their output differently, so lines may differ in wording only.";
        yield return Sentences.SequenceEqual(older.Sentences)
            ? "Both builds explain the view the same way:"
            : "Explanation of the view (- older build only, + this build only):";
        foreach (string line in LineDifference.Compare(older.Sentences, Sentences)) yield return line;
    }
}

/// <summary>A line-based diff of two texts.</summary>
internal static class LineDifference
{
    /// <summary>The lines of both texts in order: '-' marks a line that only the older text has, '+' one that only the
    /// newer has.</summary>
    public static IEnumerable<string> Compare(IReadOnlyList<string> older, IReadOnlyList<string> newer)
    {
        int[,] commonLengths = ComputeCommonLengths(older, newer);
        int i = 0;
        int j = 0;
        while (i < older.Count || j < newer.Count)
        {
            if (i < older.Count && j < newer.Count && older[i] == newer[j])
            {
                yield return $"  {older[i++]}";
                j++;
            }
            else if (j == newer.Count || (i < older.Count && commonLengths[i + 1, j] >= commonLengths[i, j + 1]))
                yield return $"- {older[i++]}";
            else
                yield return $"+ {newer[j++]}";
        }
    }

    /// <summary>The longest common subsequence's length for each pair of suffixes.</summary>
    private static int[,] ComputeCommonLengths(IReadOnlyList<string> older, IReadOnlyList<string> newer)
    {
        int[,] commonLengths = new int[older.Count + 1, newer.Count + 1];
        for (int i = older.Count - 1; i >= 0; i--)
        {
            for (int j = newer.Count - 1; j >= 0; j--)
                commonLengths[i, j] = older[i] == newer[j]
                    ? commonLengths[i + 1, j + 1] + 1
                    : Math.Max(commonLengths[i + 1, j], commonLengths[i, j + 1]);
        }

        return commonLengths;
    }
}
