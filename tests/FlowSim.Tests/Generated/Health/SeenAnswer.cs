using System.Text.Json;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Generated;

/// <summary>Reads an answer as its user would: by its words, and not by its codes.</summary>
internal sealed class SeenAnswer
{
    private const string MinuteOrMore = @"(?<![\d.])([6-9]\d|\d{3})(\.\d+)? s\b|\d (min|h)\b";

    /// <summary>How the Answer and Problems name each symptom.</summary>
    private static readonly Dictionary<SymptomKind, string> Names = new()
    {
        [SymptomKind.Fork] = "chain forked",
        [SymptomKind.IncorrectSeal] = "(?<!no )incorrect result was sealed",
        [SymptomKind.Halt] = @"(?<!no run )\bhalted|stalled (until the end(?!,)|beyond)",
        [SymptomKind.FinalizationStall] = Stalled("finalization"),
        [SymptomKind.ExecutionStall] = Stalled("execution"),
        [SymptomKind.SealingStall] = Stalled("sealing"),
        [SymptomKind.CollectionStall] = Stalled("collection"),
        [SymptomKind.EpochFallback] = "epoch fallback mode",
        [SymptomKind.UnverifiedSeals] = "sealed unverified",
        [SymptomKind.UnsealedTransactions] = "transactions were (not sealed|sealed late)",
        [SymptomKind.FailedScripts] = "of scripts failed",
        [SymptomKind.Overload] = "(was|were) overloaded",
        [SymptomKind.CrashLoop] = "crashed repeatedly",
        [SymptomKind.CalledOff] = "called off",
        [SymptomKind.StuckNodes] = "got stuck",
        [SymptomKind.NodesBehind] = "fell behind",
        [SymptomKind.OffSchedule] = "epoch (ran|ended|was on course) .*(early|late|off schedule)",
    };

    private static readonly Dictionary<string, double> Units = new()
    {
        ["s"] = 1,
        ["min"] = 60,
        ["h"] = 3_600,
    };

    private static readonly string[] Stages = ["finalization", "execution", "sealing", "collection"];

    private readonly PageAnswer parts;
    private readonly string conclusion;

    /// <param name="result">The scenario in result.json, which only locates the conclusion and the alarms.</param>
    public SeenAnswer(PageAnswer parts, JsonElement result)
    {
        this.parts = parts;
        JsonElement[] conclusions = [.. result.Items("claims").Where(claim => claim.Text("section") is "verdict")];
        conclusion = string.Join(' ', conclusions.Select(claim => claim.Text("sentence")));
        Favoured = [.. conclusions.SelectMany(claim => claim.Texts("sets"))];
        Alarms = string.Join(' ', result.Items("claims").Where(claim => claim.Text("section") is "outcomes")
            .Select(claim => claim.Text("sentence")!));
    }

    public string Answer => string.Join(' ', parts.Answer);

    /// <summary>The sentences of the Answer that report problems.</summary>
    public string Alarms { get; }

    /// <summary>The sets that the conclusion speaks well of.</summary>
    public IReadOnlyList<string> Favoured { get; }

    /// <summary>The longest duration that the table gives a stall, in seconds.</summary>
    public double LongestStall => Stages.SelectMany(stage => parts.CellsOf($"gap:{stage}").Values)
        .Where(IsStall)
        .SelectMany(cell => Regex.Matches(cell, @"\b(\d[\d,.]*) (s|min|h)\b"))
        .Select(time => double.Parse(time.Groups[1].Value, CultureInfo.InvariantCulture) * Units[time.Groups[2].Value])
        .DefaultIfEmpty().Max();

    public static bool Says(string sentences, SymptomKind kind) =>
        Regex.IsMatch(sentences, Names[kind], RegexOptions.IgnoreCase);

    /// <summary>Whether the outcomes tell a symptom. They also tell stalls under a minute, which are none.</summary>
    public bool RaisesAlarm(SymptomKind kind) =>
        kind is < SymptomKind.FinalizationStall or > SymptomKind.CollectionStall
            ? Says(Alarms, kind)
            : Regex.IsMatch(Alarms, $@"{Names[kind]} [a-z ]*[\d.]*?({MinuteOrMore})", RegexOptions.IgnoreCase);

    /// <summary>Whether the table counts runs of a set with a symptom, or gives the length of its stall.</summary>
    /// <param name="label">The set's name in reports; null if it is the only set.</param>
    /// <param name="asAlarm">Whether to ignore stalls under a minute, which the table has too.</param>
    public bool Counts(string? label, SymptomKind kind, bool asAlarm = false)
    {
        if (Array.Find(Stages, stage => Strings.NameOf(kind) == $"{stage}-stall") is { } stalled)
            return parts.CellsOf($"gap:{stalled}")
                .Any(cell => IsOfSet(cell.Key) && IsStall(cell.Value)
                    && cell.Value.Split(',')[0].Says(asAlarm ? MinuteOrMore : @"\d"));
        return parts.ProblemsShown()
            .Any(problem => IsOfSet(problem.Place) && Says(problem.Label, kind));

        // A swept set's column has the values of its levels.
        bool IsOfSet(string place) => label is null || label.Split('+').All(part => place.Names(part.Split('=')[^1]));
    }

    /// <summary>Whether the answer calls a set best or recommends it.</summary>
    public bool Praises(string label) =>
        Regex.IsMatch(Answer, $@"(?<![\w-]){Regex.Escape(label)}( \([^)]*\))? is (the )?best")
        || (conclusion.StartsWith("Recommended", StringComparison.Ordinal) && Favoured is [var first, ..]
            && first == label);

    private static bool IsStall(string gap) => !gap.Says("^≤|, planned$");

    private static string Stalled(string stage) => $@"{stage}((,| and| or) \w+)* stalled (until the end, )?for";
}
