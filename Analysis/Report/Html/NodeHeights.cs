using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts the block heights that one execution node executed over time in one run, coloured by image, to show
/// how it diverged or why it did not.</summary>
/// <remarks>A point is an array of its time in seconds and its height, at the indexes <see cref="Time"/> and
/// <see cref="Height"/>.</remarks>
/// <param name="processes">The node's processes that executed a block, in order.</param>
internal sealed class NodeHeights(PlayedRun played, string node, NodeHeights.Process[] processes)
{
    private const int Time = 0, Height = 1;

    /// <summary>The minimum time shown before and after the events, in seconds.</summary>
    private const double MinPaddingSeconds = 20;

    /// <summary>The charts of a diverged node beside the same seed of a set in which it did not diverge.</summary>
    /// <remarks>It shows the first divergence of the commonest cause that has such a run, so that no example is picked
    /// for its looks.</remarks>
    public static TimeChart[] Compare(ScenarioResult result, RecordedRuns runs)
    {
        DivergenceResult rates = result.Divergence!;
        WindowedCase[] cases = [.. CommonestCause.FindBySet(rates).SelectMany(cause => cause.Cases)
            .Union(rates.Arms.SelectMany(arm => arm.Cases).Where(windowed => windowed.DivergedInWindow))
            .Where(windowed => windowed.Case.Role is Role.Execution)];
        WindowedCase? chosen = Array.Find(cases, windowed => UnaffectedRun(rates, windowed) is not null)
            ?? cases.FirstOrDefault();
        if (chosen is null || Read(runs.Play(chosen.Run), chosen.Case.Node) is not { } diverged) return [];

        NodeDivergence divergence = (chosen.Simulated ?? chosen).Case.Divergence!;
        NodeHeights? unaffected = UnaffectedRun(rates, chosen) is { } key
            ? Read(runs.Play(key), chosen.Case.Node) : null;

        // If the node never reached the block in the other run, that run does not show that its set is safe.
        if (unaffected?.WhenReached(seconds: 0, divergence.Height) is null) unaffected = null;
        (double from, double until) = diverged.TimeRangeOf(divergence, unaffected);
        List<TimeChart> charts =
            unaffected is null ? [] : [unaffected.BuildChart(result, from, until, divergence: null)];
        charts.Add(diverged.BuildChart(result, from, until, divergence));
        double[] heights =
            [.. charts.SelectMany(chart => chart.Lines).SelectMany(line => line.Points, (_, point) => point[Height])];
        return [.. charts.Select(chart => chart with { Spans = [heights.Min(), heights.Max()] })];
    }

    /// <summary>The first run of the same seed and condition in which a node never diverged and the chain went on,
    /// preferably one in which no node diverged; null for none.</summary>
    private static RunKey? UnaffectedRun(DivergenceResult rates, WindowedCase diverged) =>
        rates.Arms.Where(arm => arm.Scenario == diverged.Run.Scenario).SelectMany(arm => arm.CountedRuns)
            .Where(run => run.Key.Seed == diverged.Run.Seed && !run.IsHalted)
            .Where(run => !run.Cases.Any(windowed => windowed.Case.Node == diverged.Case.Node
                && windowed.Case.Divergence is not null))
            .MinBy(run => run.HasDiverged)?.Key;

    /// <summary>Reads a node's processes from a run; null if its record lacks the node's heights.</summary>
    private static NodeHeights? Read(PlayedRun? played, string node)
    {
        if (played?.Timeline is not { } timeline) return null;
        Process[] processes = [.. timeline.Executions.Where(heights => played.Nodes[heights.Node].Name == node)
            .Zip(played.Run.Starts.Where(start => start.Node == node))
            .Where(entry => entry.First.Points.Count > 0)
            .Select(entry => new Process(entry.Second, LineOf(entry.First, entry.Second, played.Run)))];
        return processes is [] ? null : new NodeHeights(played, node, processes);
    }

    private static TimeLine LineOf(ExecutedHeights heights, ProcessStart start, Measurement run)
    {
        // Only without a change of rules does the index tell a new image, as an outdated one is listed after the first
        // too.
        IReadOnlyList<RuleChange> changes = run.Upgrade!.Changes;
        bool isNew = changes is [] ? heights.Image > 0 : changes.Any(change => change.Image == start.Image);
        return new($"image {start.Image}", isNew ? Pen.NewImage : Pen.OldImage,
            [.. heights.Points.Select(point => (double[])[point.At / 1e3, point.Height])]);
    }

    /// <summary>Splits a process's line into the parts with correct and with incorrect results.</summary>
    private static IEnumerable<TimeLine?> SplitByCorrectness(Process process)
    {
        double from = double.NegativeInfinity;
        foreach (WrongBlocks wrong in process.Start.IncorrectBlocks)
        {
            // A process that inherits a diverged state has no correct part before it.
            if (wrong.FromSeconds > process.FirstPoint[Time]) yield return process.Line.ClipTo(from, wrong.FromSeconds);
            TimeLine incorrect =
                process.Line with { Name = $"{process.Line.OriginalName}, diverged", Pen = Pen.Diverged };
            // The heights have their times rounded up to milliseconds.
            from = wrong.UntilSeconds + 0.001;
            yield return incorrect.ClipTo(wrong.FromSeconds, from);
        }

        yield return process.Line.ClipTo(from + 0.001, double.PositiveInfinity);
    }

    private static double[] Midpoint(TimeLine line)
    {
        double at = (line.Points[0][Time] + line.Points[^1][Time]) / 2;
        return [at, line.ValueAt(at)];
    }

    /// <summary>The time range to draw: from the node's last stop before its divergence, until it has passed that block
    /// and the rule change in the unaffected run. A much later end is ignored, as the divergence would be too small to
    /// see.</summary>
    private (double From, double Until) TimeRangeOf(NodeDivergence divergence, NodeHeights? unaffected)
    {
        double at = divergence.At.TotalSeconds;
        double first = processes.LastOrDefault(process => process.Start.EndedAtSeconds < at)?.LastPoint[Time] ?? at;
        ulong height = Math.Max(divergence.Height, unaffected?.NearestChange(divergence.Height)?.Height ?? 0);
        double last = Math.Max(at, unaffected?.WhenReached(first, height) ?? at);
        if (last - at > 2 * Math.Max(MinPaddingSeconds, at - first)) last = at;
        double padding = Math.Max(MinPaddingSeconds, (last - first) / 4);
        // The labels of the divergence need the room after it.
        return (Math.Max(0, first - padding), Math.Min(played.End.TotalSeconds, last + 2 * padding));
    }

    /// <summary>The first recorded time after another at which the node executed a height or a later one.</summary>
    private double? WhenReached(double seconds, ulong height) => processes.SelectMany(process => process.Line.Points)
        .FirstOrDefault(point => point[Time] >= seconds && point[Height] >= height)?[Time];

    private RuleChange? NearestChange(double height) => played.Run.Upgrade!.Changes
        .Where(change => change.Height is not null).MinBy(change => Math.Abs(change.Height!.Value - height));

    /// <summary>The chart of this run: the finalized chain, the node's executions and its pauses.</summary>
    /// <param name="divergence">Null for the run in which the node did not diverge.</param>
    private TimeChart BuildChart(ScenarioResult result, double from, double until, NodeDivergence? divergence)
    {
        TimeLine chain = RunPicture.HeightLine("finalized chain", Pen.Chain, played.Timeline!.Finalized, from,
            Math.Min(until, played.End.TotalSeconds));
        TimeLine[] executed =
            [.. processes.SelectMany(SplitByCorrectness).Select(part => part?.ClipTo(from, until)).OfType<TimeLine>()];
        TimeLine[] idle = [.. PauseLines().Select(pause => pause.ClipTo(from, until)).OfType<TimeLine>()];
        RunKey key = played.Run.Key;
        bool hasBothRules = result.Arms.Any(arm => arm.Set == key.Set && arm.Strategy is "protocol-version");
        List<Callout> callouts =
            [.. ImageLabels(executed, chain, hasBothRules), .. SetbackCallouts(from, until).Take(1)];
        if (divergence is not null)
        {
            callouts.Insert(0, new Callout(divergence.At.TotalSeconds, divergence.Height,
                [Invariant($"diverges at block {divergence.Height}")], Pen.Diverged, IsMarked: true));
        }

        string where = key.Origin.Variant is { } condition ? $" under {condition}" : "";
        string outcome = divergence is null ? "does not diverge" : "diverges";
        string title = Invariant($"{Series.LabelOf(result, key.Set)}{where}, seed {key.Seed}: {node} {outcome}");
        return new TimeChart(title, "executed height (blocks)", from, until, [chain, .. idle, .. executed])
        {
            TimeAxis = TimeChart.TimeAxisFor(isCompressed: played.Clock is not null),
            Zone = OldRulesZone(near: Midpoint(chain)[Height], highest: chain.Points[^1][Height]),
            Callouts = callouts,
        };
    }

    /// <summary>The blocks that belong to the old rules; null if the run plans no others.</summary>
    private ValueZone? OldRulesZone(double near, double highest)
    {
        if (played.Run.Upgrade!.Changes is []) return null;
        ulong? height = NearestChange(near)?.Height;
        if (height > highest)
            return new ValueZone(null, height) { Inside = Invariant($"old rules, up to block {height - 1}") };
        return new ValueZone(null, height)
        {
            Inside = "old rules",
            Above = height is null ? "" : Invariant($"new rules from block {height}"),
        };
    }

    /// <summary>Flat lines while the node executed nothing between two processes. The longest outage is labelled.
    /// </summary>
    private IEnumerable<TimeLine> PauseLines()
    {
        (Process Before, Process After)[] pairs = [.. processes.Zip(processes.Skip(1))];
        double longest = pairs.Select(OfflineSeconds).DefaultIfEmpty().Max();
        foreach ((Process before, Process after) in pairs)
        {
            double gap = after.FirstPoint[Time] - before.LastPoint[Time];
            bool isLabelled = OfflineSeconds((before, after)) == longest && longest >= MinPaddingSeconds;
            yield return new TimeLine("", Pen.Idle,
                [before.LastPoint, [after.FirstPoint[Time], before.LastPoint[Height]]])
            {
                Label = isLabelled ? [PauseText(longest, gap)] : [],
            };
        }

        double OfflineSeconds((Process Before, Process After) pair) => played.Run.Starts
            .First(start => start.Node == node && start.StartedAtSeconds >= pair.Before.Start.EndedAtSeconds)
            .StartedAtSeconds - pair.Before.Start.EndedAtSeconds;
    }

    /// <param name="gap">The seconds without an execution, which include any wait before and after the outage.</param>
    private string PauseText(double offline, double gap)
    {
        (string state, double seconds) = offline >= 0.8 * gap ? ("offline", offline) : ("executes nothing", gap);

        // Compression shortens an outage, so its length would mislead.
        return played.Clock is null ? $"{state} for {Notation.ForAge(seconds).Text(seconds)}" : state;
    }

    /// <summary>Labels the starts from an earlier state, as after a restore, at which the line drops.</summary>
    private IEnumerable<Callout> SetbackCallouts(double from, double until) => processes.Zip(processes.Skip(1))
        .Where(pair => pair.First.LastPoint[Height] - pair.Second.FirstPoint[Height] >= StartRecorder.SyncTolerance)
        .Select(pair => pair.Second).Where(later => later.FirstPoint[Time] >= from && later.FirstPoint[Time] <= until)
        .Select(later => new Callout(later.FirstPoint[Time], later.FirstPoint[Height], SetbackText(later), Pen.Idle));

    private string[] SetbackText(Process process)
    {
        string setback = Invariant($"goes back to block {process.FirstPoint[Height]}");
        return IsRestored(process) ? ["restores a backup,", setback] : [setback];
    }

    private bool IsRestored(Process process) => played.Run.Divergence!.Cases.Any(nodeCase => nodeCase.Node == node
        && nodeCase.Kind is CaseKind.Restore && nodeCase.BeganAt.TotalSeconds == process.Start.StartedAtSeconds);

    /// <summary>One label for each image, on the part that begins furthest behind the chain.</summary>
    /// <param name="hasBothRules">Whether a new image also executes old blocks correctly.</param>
    private static IEnumerable<Callout> ImageLabels(TimeLine[] executed, TimeLine chain, bool hasBothRules)
    {
        bool hasCaughtUp = false;
        foreach (IGrouping<string, TimeLine> image in executed.GroupBy(line => line.OriginalName))
        {
            TimeLine line = image.MaxBy(timeLine => (timeLine.Pen != Pen.Diverged, BlocksBehind(timeLine)))!;
            bool catchesUp = BlocksBehind(line) >= StartRecorder.SyncTolerance;
            double[] at = catchesUp ? MidpointOfCatchUp(line) : Midpoint(line);
            string verb = catchesUp ? "catches up on" : "runs";
            if (hasCaughtUp) verb = "then switches to";
            string[] remark = hasBothRules && line.Pen == Pen.NewImage ? ["which has both rules"] : [];
            yield return new Callout(at[Time], at[Height], [$"{verb} {image.Key}", .. remark], line.Pen);
            hasCaughtUp |= catchesUp;
        }

        double BlocksBehind(TimeLine line) => LagAt(line.Points[0]);

        double LagAt(double[] point) => chain.ValueAt(point[Time]) - point[Height];

        double[] MidpointOfCatchUp(TimeLine line)
        {
            double end =
                line.Points.FirstOrDefault(point => LagAt(point) < StartRecorder.SyncTolerance, line.Points[^1])[Time];
            return Midpoint(line.ClipTo(double.NegativeInfinity, end)!);
        }
    }

    /// <summary>A process with the line of its executions.</summary>
    internal sealed record Process(ProcessStart Start, TimeLine Line)
    {
        public double[] FirstPoint => Line.Points[0];

        public double[] LastPoint => Line.Points[^1];
    }
}
