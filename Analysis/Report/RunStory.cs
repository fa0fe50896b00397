using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>A chapter's part in a story. A story that is too long loses the last kinds first.</summary>
internal enum ChapterKind : byte { Cause, Outcome, Plan, Response, Trouble, Progress, Detail }

/// <summary>One event of a run's story.</summary>
/// <param name="At">When it happened, in simulated time.</param>
/// <param name="Text">Plain text, which may contain users' names.</param>
internal sealed record Chapter(SimTime At, ChapterKind Kind, string Text)
{
    /// <summary>The names of all nodes concerned; the text may list only some.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>The height of the block concerned; null for none.</summary>
    public ulong? Block { get; init; }
}

/// <summary>What was planned in a run, what went wrong and why, and how it was detected and repaired.</summary>
/// <param name="Headline">The outcome and its cause, in a sentence.</param>
/// <param name="Chapters">The events, in order.</param>
/// <param name="View">The view in which the main problem began; null without one.</param>
internal sealed record RunStory(string Headline, IReadOnlyList<Chapter> Chapters, ulong? View)
{
    private const int Width = 120;

    /// <summary>Converts simulated times to real ones; null if they are the same.</summary>
    public TimeCompression? Compression { get; private init; }

    /// <summary>Tells the story of a run that has just been simulated.</summary>
    public static RunStory Of(RunSpec spec, Measurement run, LandmarkLog log, TimeCompression? compression)
    {
        StoryWords words = new(spec, compression);
        TroubleChapters troubles = new(run, log, words);
        Chapter[] chapters =
        [
            .. new PlanChapters(spec, run, log, words).All(), .. new NodeChapters(spec, run, log, words).All(),
            .. troubles.All(),
        ];
        return new RunStory(troubles.Headline, [.. chapters.OrderBy(one => one.At)], troubles.View)
        {
            Compression = compression,
        };
    }

    /// <summary>The story as at most so many lines. It omits the least important chapters, and says so.</summary>
    public IReadOnlyList<string> Lines(int most)
    {
        string[] times = [.. Chapters.Select(one => StoryWords.Time(one.At, Compression))];
        int margin = times.Max(time => time.Length) + 2;
        string[][] texts = [.. Chapters.Select((one, i) => StatementWriter.Wrapped(
            $"{times[i].PadLeft(margin)}  {one.Text}", Width, new string(' ', margin + 2)).ToArray())];
        List<string> lines = [.. StatementWriter.Wrapped(Headline, Width, "")];
        if (Compression is { Factor: var factor })
            lines.Add(Invariant($"Time is compressed {factor}x: timestamps are real; durations and blocks simulated."));
        int room = most - lines.Count;
        if (texts.Sum(text => text.Length) > room) room--;
        SortedSet<int> shown = [];
        foreach (int i in Enumerable.Range(0, texts.Length).OrderBy(i => Chapters[i].Kind))
        {
            if (texts[i].Length <= room && shown.Add(i)) room -= texts[i].Length;
        }

        lines.AddRange(shown.SelectMany(i => texts[i]));
        if (texts.Length - shown.Count is > 0 and var omitted)
            lines.Add($"{new string(' ', margin + 2)}({DivergenceText.Count(omitted, "more event")} omitted)");
        return lines;
    }
}

/// <summary>Formats the nodes and times of a story.</summary>
internal sealed class StoryWords(RunSpec spec, TimeCompression? compression)
{
    private const int MostNamed = 5;

    private readonly Dictionary<string, int> indexes =
        spec.Nodes.Index().ToDictionary(node => node.Item.Name, node => node.Index, StringComparer.Ordinal);

    /// <summary>The real time of an event. Hours keep their seconds, so that close events stay distinct.</summary>
    public static string Time(SimTime at, TimeCompression? compression)
    {
        long seconds = (long)Math.Round((compression?.RealTime(at) ?? at).TotalSeconds, MidpointRounding.AwayFromZero);
        return compression is null && seconds < CompressionText.HoursFrom.TotalSeconds ? Invariant($"{seconds:N0} s")
            : Invariant($"{seconds / 3_600}:{seconds / 60 % 60:00}:{seconds % 60:00} h");
    }

    public static string Length(SimDuration length) => HaltFindings.Length(length.TotalSeconds);

    public string Time(SimTime at) => Time(at, compression);

    public string[] Names(IEnumerable<int> nodes) =>
        [.. nodes.Distinct().Order().Select(node => spec.Nodes[node].Name)];

    /// <summary>A subject and its verb: <c>execution-001 and -004 stop</c>.</summary>
    /// <param name="predicate">What they do, beginning with a verb in the plural.</param>
    public string Clause(IReadOnlyList<string> nodes, string predicate)
    {
        string verb = predicate.Split(' ')[0];
        return $"{Nodes(nodes)} " + (nodes.Count > 1 ? verb : verb switch
        {
            "are" => "is",
            "have" => "has",
            "cannot" => verb,
            "crash" => "crashes",
            _ => verb + "s",
        }) + predicate[verb.Length..];
    }

    /// <summary>A few nodes by name; more by their number and role, with the first names.</summary>
    public string Nodes(IEnumerable<string> names)
    {
        NodeSpec[] nodes = [.. names.Select(name => indexes[name]).Distinct().Order().Select(node => spec.Nodes[node])];
        bool isOneRole = nodes.All(node => node.Role == nodes[0].Role);
        int all = spec.Nodes.Count(node => !isOneRole || node.Role == nodes[0].Role);
        string kind = isOneRole ? DivergenceText.NodesOf(nodes[0].Role) : "nodes";
        string[] listed = [.. nodes.Select((node, i) => i > 0 ? Short(node.Name, nodes[i - 1].Name) : node.Name)];
        return nodes.Length == all && all > 2 ? Invariant($"all {all} {kind}")
            : nodes.Length <= MostNamed ? DivergenceText.Joined(listed, "and")
            : Invariant($"{nodes.Length} of {all} {kind}") + (isOneRole ? $" ({listed[0]}, {listed[1]}, …)" : "");
    }

    /// <summary>Completes a sentence. A node's name keeps its case.</summary>
    public static string Sentence(string text) =>
        (text.StartsWith("all ", StringComparison.Ordinal) ? Digits.Capitalized(text) : text) + ".";

    private static string Short(string name, string previous) => name.LastIndexOf('-') is > 0 and var dash
        && previous.LastIndexOf('-') == dash && previous.StartsWith(name[..dash], StringComparison.Ordinal)
            ? name[dash..]
            : name;
}
