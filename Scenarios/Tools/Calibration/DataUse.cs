using FlowSim.Analysis.Report.Html;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Why part of the input was ignored.</summary>
internal enum IgnoredAs
{
    FailedRequest,
    CutOff,
    DamagedRow,
    DuplicateReply,
    NoReplies,
    TooFew,
    TooCoarse,
    Disturbed,
    Misdated,
    OtherChain,
    OtherMetric,
    NotAMean,
    NoTimestamps,
    EmptyResult,
    Restart,
    StuckNode,
    Outlier,
    NotNeeded,
}

/// <summary>A part of the input that was ignored.</summary>
/// <param name="Reason">Why.</param>
/// <param name="Text">The first such part, with its cause and remedy.</param>
/// <param name="Count">How many parts of the same source were ignored for that reason.</param>
internal sealed record IgnoredData(IgnoredAs Reason, string Text, int Count)
{
    public override string ToString() =>
        Count == 1 ? Text : FormattableString.Invariant($"{Text} (and {Count - 1:N0} more like it)");
}

/// <summary>Records which parts of the measurements from a real network <c>fit</c> or <c>relive</c> used or ignored,
/// and lists them for the user.</summary>
internal sealed class DataUse
{
    private const int MaxShown = 20;

    private readonly List<string> used = [];
    private readonly List<IgnoredData> ignored = [];
    private readonly Dictionary<(IgnoredAs, string), int> indexByReasonAndSource = [];

    public IReadOnlyList<IgnoredData> Ignored => ignored;

    public SheetPart ReportSection => new("Which data were used?", used.Count == 0 ? "None." : "")
    {
        Points = [.. used.Select(line => ("Used", line)), .. ignored.Select(data => ("Ignored", data.ToString()))],
    };

    public void RecordUsed(FormattableString text) => used.Add(FormattableString.Invariant(text));

    /// <summary>Records an ignored part of the input.</summary>
    /// <param name="source">A file or a metric. Each has one entry per reason, however large the input is.</param>
    /// <param name="text">What is ignored, why, and what to do.</param>
    public void Ignore(IgnoredAs reason, string source, string text)
    {
        if (indexByReasonAndSource.TryGetValue((reason, source), out int index))
        {
            ignored[index] = ignored[index] with { Count = ignored[index].Count + 1 };
            return;
        }

        indexByReasonAndSource[(reason, source)] = ignored.Count;
        ignored.Add(new IgnoredData(reason, text, 1));
    }

    public void Write(TextWriter output)
    {
        Write(output, "Used", used);
        Write(output, "Ignored", [.. ignored.Select(data => data.ToString())]);
    }

    /// <summary>Input text on one line, with single spaces for control characters, and cut off after 80
    /// characters.</summary>
    public static string Excerpt(string text)
    {
        const int MaxLength = 80;
        string printable =
            string.Concat(text.Take(10 * MaxLength).Select(character => char.IsControl(character) ? ' ' : character));
        string line = string.Join(' ', printable.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return line.Length > MaxLength ? line[..MaxLength] + "..." : line;
    }

    private static void Write(TextWriter output, string heading, List<string> lines)
    {
        output.Write(lines.Count == 0 ? $"{heading}: nothing\n" : $"{heading}:\n");
        foreach (string line in lines.Take(MaxShown)) output.Write($"  {line}\n");
        if (lines.Count > MaxShown)
            output.Write(FormattableString.Invariant($"  and {lines.Count - MaxShown:N0} more\n"));
    }
}
