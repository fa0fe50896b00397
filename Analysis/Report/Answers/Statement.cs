using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>A result's summary in words and tables, in the order in which every format shows them.</summary>
/// <param name="Answer">The report's conclusion in about 25 words; empty if no run has a result.</param>
public sealed record Statement(string Answer)
{
    internal const int MostWords = 25;

    /// <summary>The scenario and its question.</summary>
    public string Title { get; init; } = "";

    /// <summary>The size of the study.</summary>
    public string Size { get; init; } = "";

    /// <summary>A line for each error and warning. Lines that a caller sets precede the report's conclusion.</summary>
    public IReadOnlyList<string> Failures
    {
        get => [.. Diagnostics.Where(one => one.Severity is not FindingSeverity.Note).Select(one => one.Line)];
        init => Diagnostics = [.. value.Select(line => new Diagnostic("", FindingSeverity.Error, line))];
    }

    /// <summary>The findings, most severe first.</summary>
    internal IReadOnlyList<Diagnostic> Diagnostics { get; init; } = [];

    /// <summary>The sets that the conclusion speaks well of. Their harms are added to its first sentence.</summary>
    internal IReadOnlyList<string> Favoured { get; init; } = [];

    /// <summary>Whether the conclusion already reports the halts of the base case.</summary>
    internal bool TellsHalts { get; init; }

    /// <summary>Sentences that complete the report's conclusion.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>The details that only the full summary has, as they concern methods or repeat the key table.</summary>
    internal IReadOnlyList<string> Minor { get; init; } = [];

    /// <summary>The notes and drawbacks that limit the conclusion, which the short answer keeps.</summary>
    internal IReadOnlyList<string> Caveats { get; init; } = [];

    public IReadOnlyList<SummaryTable> Tables { get; init; } = [];

    /// <summary>The source of the <see cref="KeyTable"/>; null for the usual one.</summary>
    internal SummaryTable? Key { get; init; }

    /// <summary>
    /// Sentences on what changing flow-go would gain, shown even in short output; null if not applicable.
    /// </summary>
    internal IReadOnlyList<string>? Changes { get; init; }

    /// <summary>Trade-offs of the report's conclusion, each naming its set.</summary>
    public IReadOnlyList<string> Drawbacks { get; init; } = [];

    /// <summary>Caveats about the evidence.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The first wording with at most 25 words, or else the last.</summary>
    /// <remarks>A shorter wording may drop amounts. It must keep every condition and bound.</remarks>
    internal static string Fitting(params IReadOnlyList<string> wordings) =>
        wordings.FirstOrDefault(Fits, wordings[^1]);

    internal static bool Fits(string answer) => answer.Split(' ').Length <= MostWords;

    /// <summary>Adds a note that limits the conclusion, which every format keeps.</summary>
    internal Statement WithCaveat(string note) => this with { Caveats = [.. Caveats, note], Notes = [.. Notes, note] };

    /// <summary>Appends a second summary, whose conclusion becomes a detail sentence.</summary>
    internal Statement Then(Statement next) => this with
    {
        Details = [.. Details, .. next.Answer.Length > 0 ? [next.Answer] : (string[])[], .. next.Details],
        Minor = [.. Minor, .. next.Minor],
        Caveats = [.. Caveats, .. next.Caveats],
        Tables = [.. Tables, .. next.Tables],
        Drawbacks = [.. Drawbacks, .. next.Drawbacks],
        Notes = [.. Notes, .. next.Notes],
    };
}

/// <summary>The emphasis of a piece of text, which terminals show as colour.</summary>
public enum Tone
{
    Plain,

    Good,

    Bad,

    Strong,
}

/// <summary>A writer that can show tones.</summary>
public interface IToneWriter
{
    void Write(string text, Tone tone);
}
