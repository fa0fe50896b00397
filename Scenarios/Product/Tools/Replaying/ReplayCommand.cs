using System.Text;
using System.Text.RegularExpressions;
using System.Threading;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Timeline;
using FlowSim.Oracles;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Replaying;

/// <summary>The <c>replay</c> command: simulates one run again and prints its timeline.</summary>
/// <param name="output">Receives the timeline.</param>
/// <param name="error">Receives warnings.</param>
public sealed class ReplayCommand(OneRun one, TextWriter output, TextWriter error)
{
    private readonly NodeDirectory directory = new(one.Run.Spec);

    /// <summary>Replays to the end, or until the token is cancelled.</summary>
    /// <param name="views">The views asked for, as a..b or a; null for all.</param>
    /// <param name="node">The node whose perspective to show; null for the whole committee.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(string? views, string? node, CancellationToken cancel)
    {
        ViewRange range = views is null ? ViewRange.All : Range(views);
        int index = node is null ? -1 : IndexOf(node);
        output.Write($"replay of {one.Run.Name}{(node is null ? "" : $", as seen by {node}")}\n{one.Clock}");
        DivergenceMarks marks = new(output, one.Run.Spec, range, node, cancel);
        View highest;
        string digest;
        if (node is null)
        {
            var timeline = new RunTimeline(output, directory, range);
            digest = one.Again([timeline, marks], error, cancel);
            highest = timeline.Highest;
        }
        else
        {
            var timeline = new NodeTimeline(output, directory, range, index);
            digest = one.Again([timeline, marks], error, cancel);
            highest = timeline.Highest;
        }

        if (range.First > highest || range.Last < directory.FirstView) throw Outside(range.First, directory, highest);
        marks.Recap();
        output.Write($"{digest}\n");
        return ExitCode.Ok;
    }

    /// <summary>Simulates the run again and writes its finalized block headers.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int WriteHeaders(string path, CancellationToken cancel)
    {
        NewFile.EnsureWritable("--headers", path);
        HeaderLog log = new(directory);
        string digest = one.Again(log, error, cancel);
        if (File.Exists(path) && new FileInfo(path).Length > 0)
            output.Write(HeaderLog.IsSimulated(path)
                ? $"replacing the simulated headers in {path}\n"
                : $"{path} was not written by replay; it is kept as {Backup(path)}\n");
        log.Write(path);
        output.Write(FormattableString.Invariant($"{log.Count} headers of {one.Run.Name}: {path}\n{digest}\n"));
        return ExitCode.Ok;
    }

    /// <summary>Backs up a file before it is overwritten, since it may hold a real network's block headers.</summary>
    private static string Backup(string path)
    {
        string copy = Enumerable.Range(1, int.MaxValue).Select(i => FormattableString.Invariant($"{path}.{i}.bak"))
            .First(name => !Path.Exists(name));
        File.Copy(path, copy);
        return copy;
    }

    /// <summary>The error for a view that no committee member entered.</summary>
    public static ScenarioException Outside(View asked, NodeDirectory directory, View highest) => new(
        FormattableString.Invariant($"view {asked} is outside the run; it has views {directory.FirstView} ")
        + FormattableString.Invariant($"to {highest}"));

    private ViewRange Range(string text)
    {
        int dots = text.IndexOf("..", StringComparison.Ordinal);
        ulong first = Number(dots < 0 ? text : text[..dots]);
        ulong last = dots < 0 ? first : Number(text[(dots + 2)..]);
        if (last < first)
            throw new ScenarioException($"--views: {text} ends before it begins; write it as {last}..{first}");
        return new ViewRange(new View(first), new View(last));
    }

    private static ulong Number(string text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong view)
            ? view
            : throw new ScenarioException($"--views: '{text}' is not a view; write a view or a range such as 10..20");

    private int IndexOf(string name)
    {
        string[] names = [.. one.Run.Spec.Nodes.Select(node => node.Name)];
        int index = Array.IndexOf(names, name);
        return index >= 0 ? index : throw new ScenarioException(
            $"--node {name} is not a node of the run; {Nearest.Allowed(name, names)}");
    }
}

/// <summary>The <c>explain</c> command: simulates one run again and explains one view's outcome.</summary>
/// <param name="output">Receives the explanation.</param>
/// <param name="error">Receives warnings.</param>
public sealed class ExplainCommand(OneRun one, TextWriter output, TextWriter error)
{
    /// <summary>Simulates the run and explains the view.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">The run has no such view.</exception>
    public int Run(View view, CancellationToken cancel)
    {
        var directory = new NodeDirectory(one.Run.Spec);
        var observer = new ViewObserver(directory, view);
        string digest = one.Again(observer, error, cancel);
        if (view < directory.FirstView || view > observer.Facts.Highest)
            throw ReplayCommand.Outside(view, directory, observer.Facts.Highest);
        output.Write($"{one.Run.Name}\n{one.Clock}");
        foreach (string line in Explanation.Of(observer.Facts)) output.Write($"{line}\n");
        output.Write($"{digest}\n");
        return ExitCode.Ok;
    }
}

/// <summary>A single run, selected for re-simulation.</summary>
/// <param name="results">The results folder in which the run may be cached.</param>
public sealed class OneRun(PlannedRun run, string results)
{
    public PlannedRun Run { get; } = run;

    internal bool IsCached => RecordStore.In(results, _ => { }).Has(Run.Id);

    /// <summary>A warning line if the scenario uses time compression; otherwise empty.</summary>
    internal string Clock =>
        Run.Scenario.Compression is { } compression ? $"{CompressionText.Clock(compression)}\n" : "";

    /// <summary>Selects exactly one run of a file.</summary>
    /// <exception cref="ScenarioException">The selection names none or several.</exception>
    public static OneRun Of(string file, Selection selection, string results)
    {
        IReadOnlyList<PlannedRun> plan = Plan.Sample(ScenarioFile.Load(file, selection), selection.Seed);
        return new OneRun(Only(selection.Of(plan)), results);
    }

    /// <summary>The only run in the list.</summary>
    /// <exception cref="ScenarioException">There are several.</exception>
    public static PlannedRun Only(IReadOnlyList<PlannedRun> runs)
    {
        if (runs.Count == 1) return runs[0];
        List<string> add = [];
        Ask(add, "--scenario", runs.Select(run => run.Scenario.Name));
        Ask(add, "--set", runs.Select(run => run.Set.Name));
        Ask(add, "--seed", runs.Select(run => run.Spec.Seed.ToString(CultureInfo.InvariantCulture)));
        throw new ScenarioException(FormattableString.Invariant(
            $"{runs.Sum(run => run.Weight)} runs match; select one with {string.Join(" and ", add)}"));
    }

    /// <summary>Simulates the run again and compares its digest with the cached one.</summary>
    /// <exception cref="InvariantViolation">The digests differ.</exception>
    /// <returns>A sentence about the digest.</returns>
    public string Again(IProbe probe, TextWriter error, CancellationToken cancel) => Again([probe], error, cancel);

    internal string Again(IReadOnlyList<IProbe> probes, TextWriter error, CancellationToken cancel) =>
        Confirm(Simulation.Run(Run.Spec, probes, cancel: cancel).Digest, error, cancel);

    /// <summary>Compares the digest of a repetition with the cached one, and returns a sentence about it.</summary>
    internal string Confirm(string digest, TextWriter error, CancellationToken cancel)
    {
        var records = RecordStore.In(results, line => error.Write(line + "\n"));
        if (records.Find(Run) is not { } record)
            return $"digest {digest}; this run is not cached in {results}";
        if (record.Digest == digest)
            return $"digest {digest} matches the cached run";
        UnrepeatableRules.Check(Run, [record], cancel);
        throw new InvariantViolation(
            $"the same run gave two digests: {digest}, but {records.PathOf(Run.Id)} has {record.Digest}");
    }

    private static void Ask(List<string> add, string option, IEnumerable<string> values)
    {
        string[] distinct = [.. values.Distinct()];
        if (distinct.Length < 2) return;
        const int Shown = 8;
        string more = distinct.Length > Shown ? ", …" : "";
        add.Add($"{option} ({string.Join(", ", distinct.Take(Shown))}{more})");
    }
}

/// <summary>A run's block headers, in the format that real access nodes return.</summary>
/// <remarks>A header's timestamp is the leader's local clock when it built the block, not when the controller published
/// it. Nodes accept only timestamps 1 ms to 90 s after the parent's, so the leader clamps its reading to that range.
/// </remarks>
/// <param name="directory">The run's nodes.</param>
public sealed class HeaderLog(NodeDirectory directory) : IProbe
{
    private static readonly SimDuration Youngest = SimDuration.FromMilliseconds(1);
    private static readonly SimDuration Oldest = SimDuration.FromSeconds(90);

    /// <summary>The calendar date of simulated time zero.</summary>
    private static readonly DateTime Beginning = new(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private readonly Clocks clocks = new(directory.Spec.NodeFaults);
    private readonly Dictionary<BlockId, SimTime> made = [];
    private readonly List<(Block Block, SimTime Made)> final = [];

    /// <summary>The number of blocks finalized so far.</summary>
    public int Count => final.Count;

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Published published) made.TryAdd(published.Block.Id, published.Ready);
        // Nodes finalize in order and agree, so a block is new exactly when it is higher than all before.
        if (entry.Notice is Notice.Finalized { Block: var block } && made.TryGetValue(block.Id, out SimTime at)
            && (final.Count == 0 || block.Height > final[^1].Block.Height))
            final.Add((block, Written(block.Proposer, at)));
    }

    /// <summary>Writes CSV with views and leaders, or the REST API's JSON with only heights and times.</summary>
    public void Write(string path) => NewFile.Replace(path, stream =>
    {
        using StreamWriter text = new(stream, new UTF8Encoding(false), leaveOpen: true);
        if (IsCsv(path)) WriteCsv(text);
        else WriteJson(text);
    });

    /// <summary>Rejects a path that ends in neither .csv nor .json.</summary>
    /// <exception cref="ScenarioException">The extension is unsupported.</exception>
    public static void RefuseEnding(string path)
    {
        if (!IsCsv(path) && !path.EndsWith(".json", StringComparison.OrdinalIgnoreCase))
            throw new ScenarioException($"--headers: '{path}' must end in .csv, for heights, times, views and leaders, "
                + "or in .json, for heights and times in the format of the REST API");
    }

    /// <summary>
    /// Whether <see cref="Write"/> wrote a file, judging by its first header: height 1, on the simulated date.
    /// </summary>
    internal static bool IsSimulated(string path) => File.ReadLines(path).Skip(1).FirstOrDefault() is { } first
        && Regex.IsMatch(first, """^(1,|\{"header":\{"height":"1","timestamp":")(2026-01-01T00|2025-12-31T23):""");

    private SimTime Written(NodeId leader, SimTime at)
    {
        SimTime read = at + clocks.OffsetOf(leader.Index, at);
        return final is [.., (_, var parent)]
            ? SimTime.Min(SimTime.Max(read, parent + Youngest), parent + Oldest)
            : read;
    }

    private static bool IsCsv(string path) => path.EndsWith(".csv", StringComparison.OrdinalIgnoreCase);

    private void WriteCsv(StreamWriter text)
    {
        text.Write("height,timestamp,view,proposer\n");
        foreach ((Block block, SimTime at) in final)
            text.Write(FormattableString.Invariant(
                $"{block.Height.Value},{Date(at)},{block.View.Value},")
                + $"{Quote.Csv(directory.NameOf(block.Proposer))}\n");
    }

    private void WriteJson(StreamWriter text)
    {
        text.Write('[');
        for (int i = 0; i < final.Count; i++)
            text.Write(FormattableString.Invariant($"{(i == 0 ? "" : ",")}\n{{\"header\":{{\"height\":\"")
                + FormattableString.Invariant($"{final[i].Block.Height.Value}\",\"timestamp\":\"")
                + $"{Date(final[i].Made)}\"}}}}");
        text.Write("\n]\n");
    }

    /// <summary>Formats a timestamp in whole milliseconds, as Flow's headers have.</summary>
    private static string Date(SimTime at) => Beginning.AddMilliseconds(at.Nanoseconds / 1_000_000)
        .ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);
}
