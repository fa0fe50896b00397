using System.Threading;
using FlowSim.Analysis.Timeline;
using FlowSim.Oracles;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Replaying;

/// <summary>The <c>replay</c> command: simulates one run again and prints its timeline.</summary>
/// <param name="output">Receives the timeline.</param>
/// <param name="error">Receives warnings.</param>
internal sealed class ReplayCommand(OneRun selected, TextWriter output, TextWriter error)
{
    private readonly NodeDirectory directory = new(selected.Run.Spec);

    /// <summary>Replays to the end, or until the token is cancelled.</summary>
    /// <param name="views">The views asked for, as a..b or a; null for all.</param>
    /// <param name="node">The node whose perspective to show; null for the whole committee.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(string? views, string? node, CancellationToken cancel)
    {
        ViewRange range = views is null ? ViewRange.All : ParseRange(views);
        int nodeIndex = node is null ? -1 : IndexOfNode(selected.Run.Spec, node);
        output.Write(
            "replay of "
            + $"{selected.Run.Name}{(node is null ? "" : $", as seen by {node}")}\n{selected.CompressionWarning}");
        DivergenceMarks marks = new(output, selected.Run.Spec, range, node, cancel);
        View highest;
        string digestNote;
        if (node is null)
        {
            var timeline = new RunTimeline(output, directory, range);
            digestNote = selected.SimulateAgain([timeline, marks], error, cancel);
            highest = timeline.HighestView;
        }
        else
        {
            var timeline = new NodeTimeline(output, directory, range, nodeIndex);
            digestNote = selected.SimulateAgain([timeline, marks], error, cancel);
            highest = timeline.HighestView;
        }

        if (range.First > highest || range.Last < directory.FirstView)
            throw ViewOutsideRunError(range.First, directory, highest);
        marks.WriteRecap();
        output.Write($"{digestNote}\n");
        return ExitCode.Ok;
    }

    /// <summary>Simulates the run again and writes its finalized block headers.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int WriteHeaders(string path, CancellationToken cancel)
    {
        NewFile.EnsureWritable("--headers", path);
        NewFile.Reserve([path], "--headers");
        HeaderLog log = new(directory);
        string digestNote = selected.SimulateAgain(log, error, cancel);
        log.Write(path);
        output
            .Write(FormattableString.Invariant($"{log.Count} headers of {selected.Run.Name}: {path}\n{digestNote}\n"));
        return ExitCode.Ok;
    }

    /// <summary>The error for a view that no committee member entered.</summary>
    public static ScenarioException ViewOutsideRunError(View requested, NodeDirectory directory, View highest) => new(
        FormattableString.Invariant($"view {requested} is outside the run; it has views {directory.FirstView} ")
        + FormattableString.Invariant($"to {highest}"));

    private ViewRange ParseRange(string text)
    {
        int dots = text.IndexOf("..", StringComparison.Ordinal);
        ulong first = ParseView(dots < 0 ? text : text[..dots]);
        ulong last = dots < 0 ? first : ParseView(text[(dots + 2)..]);
        if (last < first)
            throw new ScenarioException($"--views: {text} ends before it begins; write it as {last}..{first}");
        return new ViewRange(new View(first), new View(last));
    }

    private static ulong ParseView(string text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong view)
            ? view
            : throw new ScenarioException($"--views: '{text}' is not a view; write a view or a range such as 10..20");

    /// <summary>The index of the node that <c>--node</c> names; throws if the run has no such node.</summary>
    public static int IndexOfNode(RunSpec run, string name)
    {
        string[] names = [.. run.Nodes.Select(node => node.Name)];
        int index = Array.IndexOf(names, name);
        return index >= 0 ? index : throw new ScenarioException(
            $"--node {name} is not a node of the run; {Suggestions.ListAllowed(name, names)}");
    }
}

/// <summary>The <c>explain</c> command: simulates one run again and explains one view's outcome.</summary>
/// <param name="output">Receives the explanation.</param>
/// <param name="error">Receives warnings.</param>
internal sealed class ExplainCommand(OneRun selected, TextWriter output, TextWriter error)
{
    /// <summary>Simulates the run and explains the view.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">The run has no such view.</exception>
    public int Run(View view, CancellationToken cancel)
    {
        var directory = new NodeDirectory(selected.Run.Spec);
        var observer = new ViewObserver(directory, view);
        string digestNote = selected.SimulateAgain(observer, error, cancel);
        if (view < directory.FirstView || view > observer.Facts.HighestView)
            throw ReplayCommand.ViewOutsideRunError(view, directory, observer.Facts.HighestView);
        output.Write($"{selected.Run.Name}\n{selected.CompressionWarning}");
        foreach (string line in Explanation.Describe(observer.Facts)) output.Write($"{line}\n");
        output.Write($"{digestNote}\n");
        return ExitCode.Ok;
    }
}

/// <summary>A single run, selected for re-simulation.</summary>
/// <param name="resultsFolder">The results folder in which the run may be cached.</param>
internal sealed class OneRun(PlannedRun run, string resultsFolder)
{
    public PlannedRun Run { get; } = run;

    internal bool IsCached => RecordStore.In(resultsFolder, _ => { }).Has(Run.Id);

    /// <summary>A warning line if the scenario uses time compression; otherwise empty.</summary>
    internal string CompressionWarning =>
        Run.Scenario.Compression is { } compression ? $"{CompressionText.Clock(compression)}\n" : "";

    /// <summary>Selects exactly one run of a file.</summary>
    /// <exception cref="ScenarioException">The selection names none or several.</exception>
    public static OneRun Of(string file, Selection selection, string resultsFolder)
    {
        IReadOnlyList<PlannedRun> plan = Plan.Sample(ScenarioFile.Load(file, selection), selection.Seed);
        return new OneRun(RequireSingle(selection.Filter(plan)), resultsFolder);
    }

    /// <summary>The only run in the list.</summary>
    /// <exception cref="ScenarioException">There are several.</exception>
    public static PlannedRun RequireSingle(IReadOnlyList<PlannedRun> runs)
    {
        if (runs.Count == 1) return runs[0];
        List<string> options = [];
        AddIfAmbiguous(options, "--scenario", runs.Select(run => run.Scenario.Name));
        AddIfAmbiguous(options, "--set", runs.Select(run => run.Set.Name));
        AddIfAmbiguous(options, "--seed", runs.Select(run => run.Spec.Seed.ToString(CultureInfo.InvariantCulture)));
        // A sampled plan has few runs, each of which is weighted by the number of seeds that it stands for.
        throw new ScenarioException(FormattableString.Invariant(
            $"{runs.Sum(run => run.RepresentedRuns)} runs match; select one with {string.Join(" and ", options)}"));
    }

    /// <summary>Simulates the run again and compares its digest with the cached one.</summary>
    /// <exception cref="InvariantViolation">The digests differ.</exception>
    /// <returns>A sentence about the digest.</returns>
    public string SimulateAgain(IProbe probe, TextWriter error, CancellationToken cancel) =>
        SimulateAgain([probe], error, cancel);

    internal string SimulateAgain(IReadOnlyList<IProbe> probes, TextWriter error, CancellationToken cancel) =>
        ConfirmDigest(Simulation.Run(Run.Spec, probes, cancel: cancel).Digest, error, cancel);

    /// <summary>Compares the digest of a repetition with the cached one, and returns a sentence about it.</summary>
    internal string ConfirmDigest(string digest, TextWriter error, CancellationToken cancel)
    {
        var records = RecordStore.In(resultsFolder, line => error.Write(line + "\n"));
        if (records.Find(Run) is not { } record)
            return $"digest {digest}; this run is not cached in {resultsFolder}";
        if (record.Digest == digest)
            return $"digest {digest} matches the cached run";
        UnrepeatableRules.ThrowIfCause(Run, [record], cancel);
        throw new InvariantViolation(
            $"the same run gave two digests: {digest}, but {records.PathOf(Run.Id)} has {record.Digest}");
    }

    private static void AddIfAmbiguous(List<string> options, string option, IEnumerable<string> values)
    {
        string[] distinct = [.. values.Distinct()];
        if (distinct.Length < 2) return;
        const int MaxShownValues = 8;
        string more = distinct.Length > MaxShownValues ? ", …" : "";
        options.Add($"{option} ({string.Join(", ", distinct.Take(MaxShownValues))}{more})");
    }
}
