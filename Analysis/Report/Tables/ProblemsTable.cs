using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The Problems of an answer: a row for each finding that Results does not count, and a column for each set
/// and condition.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class ProblemsTable(ScenarioResult result, IReadOnlyList<Diagnostic> findings, CountsInResults results)
{
    /// <summary>With more columns, each set shows its worst condition, or else rows and columns swap.</summary>
    private const int MostColumns = 8;

    private readonly ILookup<bool, ProblemRow[]> isInResults = ProblemRows.InOrder(findings)
        .Where(one => one.CountsRuns).Select(one => ProblemRows.Of(result, one).ToArray())
        .ToLookup(own => results.HasAllOf(own));

    private ProblemRow[] Rows => field ??= [.. isInResults[false].SelectMany(own => own)];

    /// <summary>The rows that would only repeat Results.</summary>
    private ProblemRow[] Omitted => field ??= [.. isInResults[true].SelectMany(own => own)];

    /// <summary>The number of runs in each set and condition that has a problem.</summary>
    private ILookup<FindingScope, int> Totals =>
        field ??= Rows.SelectMany(row => row.Counts).ToLookup(one => one.Key, one => one.Value.OfRuns);

    private int[] Sizes => field ??= [.. Totals.SelectMany(scope => scope).Distinct()];

    private IGrouping<string?, FindingScope>[] Sets => field ??=
    [
        .. result.Sets.SelectMany(result.SamplesOf).Select(sample => sample.Scope).Where(Totals.Contains)
            .Union(Totals.Select(scope => scope.Key)).GroupBy(scope => scope.Set),
    ];

    private bool AreStored => result.Samples.SelectMany(sample => sample.Runs).All(Symptoms.AreStored);

    private bool ShowsWorstConditions =>
        Totals.Count > MostColumns && Sets.Length is > 2 and <= MostColumns && result.RareCause is null;

    /// <summary>Null if there are neither findings nor runs.</summary>
    public KeyTable? Table()
    {
        string[] sentences = [.. findings.Where(one => !one.CountsRuns && one.Code.Length > 0)
            .Select(one => $"{one.Text} [{one.Code}]")];
        if (Rows.Length + Omitted.Length + sentences.Length + result.Samples.Count == 0) return null;
        KeyTable table = Counts() with
        {
            Title = Omitted is [] ? null : "Other problems",
            Sentences = sentences,
            Notes = [.. Notes().Distinct()],
            RunsInResults =
                [.. Omitted.SelectMany(row => row.Counts.Values, (_, count) => count.Example).OfType<RunKey>()],
        };
        bool isHealthy = Rows is [] && result.Runs > 0
            && findings.Except(Omitted.Select(row => row.Finding)).All(one => one.Severity is FindingSeverity.Note);
        string none = $"none {(AreStored ? "" : "recorded ")}in {Count(result.Runs, "run")}";
        return isHealthy ? table with { Caption = none } : table;
    }

    private KeyTable Counts()
    {
        KeyRow[] labels = [.. Rows.Select(row => new KeyRow(row.Label) { IsPart = row.IsPart })];
        if (Rows is [] || (result.Runs == 1 && Totals.Count == 1 && Sizes is [1])) return new("", labels, [], []);
        string caption = Sizes is [var size] ? Invariant($"runs out of {size}") : "affected runs";
        if (ShowsWorstConditions)
        {
            return new KeyTable($"{caption}, under the set's worst condition for each problem", labels,
                [.. Sets.Select(set => Column(NameOf(set.Key), [.. set]))], []);
        }

        FindingScope[] scopes = [.. Sets.SelectMany(set => set)];
        bool isBySet = result.Sets.Count > 1 && !scopes.Any(IsUntested)
            && scopes.DistinctBy(scope => scope with { Set = null }).Count() == 1;
        if (isBySet) caption += FindingText.Where(result, scopes[0]);
        KeyColumn[] columns = [.. scopes.Select(scope => isBySet ? Column(NameOf(scope.Set), scope)
            : Column(Heading(scope), scope) with { Group = NameOf(scope.Set) })];
        KeyTable table = new(caption, labels, columns, []);
        return columns.Length > MostColumns ? Swapped(table, scopes) : table;
    }

    private KeyTable Swapped(KeyTable table, FindingScope[] scopes) => table with
    {
        Rows = [.. table.Columns.Zip(scopes, RowOf)],
        Columns = [.. table.Rows.Select((row, i) => new KeyColumn(
            (row.IsPart ? "of these, " : "") + row.Label, [.. table.Columns.Select(column => column.Cells[i])]))],
    };

    /// <summary>Sets with several factors are grouped by the first, which keeps their labels short.</summary>
    private KeyRow RowOf(KeyColumn column, FindingScope scope) =>
        column.Group is "" && result.Sets.Count > 1 && SweepLabels.PartsOf(result, scope.Set!) is { Length: > 2 } parts
            ? new KeyRow($"+{string.Join('+', parts[1..])}") { Group = parts[0] }
            : new KeyRow(column.Heading) { Group = column.Group };

    /// <summary>Of several scopes, a finding and its parts show the one in which the finding is most frequent.
    /// </summary>
    private KeyColumn Column(string heading, params FindingScope[] scopes) => new(heading,
    [
        .. from finding in Rows.GroupBy(row => (row.Finding.Code, row.Finding.IsLate))
           let worst = scopes.MaxBy(scope => finding.First().Counts.GetValueOrDefault(scope)?.Share ?? 0)!
           from row in finding
           select Cell(row, row.Counts.GetValueOrDefault(worst) ?? new RunCount(0, Judged(row, worst), null)),
    ]);

    /// <summary>The runs that could show a problem. One that violated an invariant has no other result.</summary>
    private int Judged(ProblemRow row, FindingScope scope) =>
        row.Finding is { Severity: FindingSeverity.Error } or { Rule.Rank: OutcomeRank.Halt }
            ? Totals[scope].Max()
            : result.SamplesOf(scope.Set!).FirstOrDefault(sample => sample.Scope == scope)?.Runs.Count ?? 0;

    private KeyCell Cell(ProblemRow row, RunCount count)
    {
        bool isGrave = count.Runs > 0 && !row.IsPart && row.Finding.Severity <= FindingSeverity.Critical;
        string total = Sizes is [var size] && size == count.OfRuns ? "" : Invariant($"/{count.OfRuns}");
        string text = Invariant($"{(count.IsLowerBound ? "≥" : "")}{count.Runs}{total}");
        return new KeyCell(text, isGrave ? Tone.Bad : Tone.Plain) { Run = count.Example };
    }

    private string NameOf(string? set) => result.Sets.Count == 1 ? "" : SweepLabels.InFull(result, set!);

    private bool IsUntested(FindingScope scope) => result.IsCancelled(scope.Set!, scope.Condition ?? "");

    private string Heading(FindingScope scope)
    {
        if (result.RareCause is not null) return FindingText.Where(result, scope).Trim();
        if (IsUntested(scope)) return $"{scope.Condition} ({OverrideText.NotTested})";
        bool isOnly = result.Samples.Count <= 1 && Totals.Count == 1 && scope.Condition is null;
        if (isOnly) return "";
        string name = BugTable.Heading(result, scope.Condition ?? result.Conditions[0]);
        return result.Sensitivity?.Combined.FirstOrDefault(one => string.Join(',', one.Variants) == name)?.Name
            ?? name.Replace(",", " with ");
    }

    private IEnumerable<string> Notes()
    {
        if (Unaffected() is { } others) yield return others;
        if (Omitted is not [])
            yield return $"Already under Results: {string.Join(", ", Omitted.Select(row => $"[{row.Finding.Code}]"))}.";
        if (!AreStored) yield return $"The signs of some problems are {SymptomText.NotStored} in these runs.";
        if (Rows.Any(row => row.Counts.Values.Any(count => count.IsLowerBound)))
            yield return "≥ Lower bound: the kinds of this problem may be in different runs.";
        foreach (string remark in findings.Where(one => one.CountsRuns).SelectMany(Remarks))
            yield return remark;
        if (findings.Where(one => one.Fails).Select(one => one.Code).Distinct().ToArray()
            is [_, ..] codes)
            yield return $"The scenario fails because of: {string.Join(", ", codes)}.";
        if (result.Status > result.SelectedStatus)
            yield return "The exit code ignores the cached runs that this command did not select.";
    }

    private static IEnumerable<string> Remarks(Diagnostic finding) =>
        finding.IsLate ? ["No rate counts what happened after the counted period."] : finding.Rule.Remarks(finding);

    /// <summary>Says that the sets and conditions without a column have only zeros; null if there are none.</summary>
    private string? Unaffected()
    {
        FindingScope[] left = [.. result.Samples.Select(one => one.Scope)
            .Where(scope => !Totals.Contains(scope) && !IsUntested(scope))];
        if (ShowsWorstConditions) left = [.. left.Where(scope => !Sets.Any(set => set.Key == scope.Set))];
        if (Rows is [] || left is []) return null;
        HashSet<string?> affected =
            [.. Sets.Select(set => set.Key), .. result.OverriddenConditions.Select(one => one.Set)];
        ILookup<bool, string> isClean = left.GroupBy(scope => scope.Set!)
            .ToLookup(set => !affected.Contains(set.Key), set => NameOf(set.Key));
        List<string> names = [.. isClean[true]];
        if (names.Count > FindingText.MostNamed) names = [$"The other {Count(names.Count, "set")}"];
        if (isClean[false].Any()) names.Add($"{(names is [] ? "The" : "the")} cases that are not listed");
        string among = result.Runs < result.PlannedRuns ? " in the runs that have a result" : "";
        return $"{Joined(names, "and")} had none of these{among}.";
    }
}
