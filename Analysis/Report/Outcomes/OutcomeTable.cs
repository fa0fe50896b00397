using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the table "What happened": a row for each outcome and warning, and a column for each scope, which is
/// one set under one condition.</summary>
internal sealed class OutcomeTable(Outcomes outcomes)
{
    public const string Name = "What happened";

    /// <summary>With more columns, those without an outcome are left out. If that is not enough, each set shows its
    /// worst condition, or else rows and columns swap.</summary>
    public const int MaxColumns = 8;

    private readonly ScenarioResult result = outcomes.Result;
    private readonly OutcomeRow[] rows = new OutcomeRows(outcomes).ListAll();
    private readonly BlockSets setNames = new(outcomes.Result);

    private FindingScope[] Scopes => field ??= ReportedScopes();

    private IGrouping<string?, FindingScope>[] ScopesBySet => field ??= [.. Scopes.GroupBy(scope => scope.Set)];

    private bool AreSymptomsStored => result.Outcomes.All(sample => sample.AreSymptomsStored);

    private bool ShowsWorstConditions =>
        Scopes.Length > MaxColumns && ScopesBySet.Length is > 2 and <= MaxColumns && result.RareCause is null;

    /// <summary>The table; null if there are neither findings nor runs.</summary>
    public KeyTable? Build()
    {
        // A finding without a row of counts gets a sentence below the table.
        IEnumerable<FindingGroup> uncounted = outcomes.All.Where(found => !found.HasRunCounts && found.Code.Length > 0);
        IEnumerable<FindingGroup> stalls =
            outcomes.All.Where(found => found.HasRunCounts && !OutcomeRows.HasRow(found));
        string[] sentences =
        [
            .. uncounted.Select(finding => $"{finding.Text} [{finding.Code}]"),
            .. stalls.Select(stall => $"{stall.Rule.Label} for a minute or more, which is a symptom. [{stall.Code}]"),
        ];
        if (rows.Length + sentences.Length + result.Samples.Count == 0) return null;
        KeyTable table = BuildGrid() with { Title = Name, Sentences = sentences, Notes = [.. ListNotes().Distinct()] };
        bool isHealthy = rows is [] && result.Runs > 0
            && outcomes.All.All(finding => finding.Severity is FindingSeverity.Note);
        string healthyCaption =
            $"no problem {(AreSymptomsStored ? "" : "was recorded ")}in {Count(result.Runs, "run")}";
        return isHealthy ? table with { Caption = healthyCaption } : table;
    }

    private FindingScope[] ReportedScopes()
    {
        FindingScope[] affected = [.. rows.SelectMany(row => row.Cells.Keys).Distinct()];
        FindingScope[] all = [.. outcomes.Scopes.Union(affected)];
        return all.Length <= MaxColumns ? all : [.. all.Intersect(affected)];
    }

    private KeyTable BuildGrid()
    {
        KeyRow[] labels = [.. rows.Select(row => new KeyRow(row.Label) { IsSubRow = row.IsSubRow })];

        if (rows is []) return new("", [], [], []);
        string caption = DescribeRunCount();
        if (FindLevel(result.Sets[0]) is { } level) caption += $", by {LevelNames.NameFactor(level)}";
        else if (result.Curve is not null) caption += setNames.AxisSuffix;
        if (ShowsWorstConditions)
        {
            return new KeyTable($"{caption}, under the set's worst condition for each outcome", labels,
                [.. ScopesBySet.Select(set => MakeColumn(NameOf(set.Key), [.. set]))], []);
        }

        FindingScope[] scopes = [.. ScopesBySet.SelectMany(set => set)];
        bool hasOneCondition = result.Sets.Count > 1 && !scopes.Any(IsUntested)
            && scopes.DistinctBy(scope => scope with { Set = null }).Count() == 1;
        if (hasOneCondition) caption += Places.NameCondition(result, scopes[0]);
        KeyColumn[] columns = [.. scopes.Select(scope => hasOneCondition ? MakeColumn(NameOf(scope.Set), scope)
            : MakeColumn(Heading(scope), scope) with { Group = NameOf(scope.Set) })];
        KeyTable table = new(caption, labels, columns, []);
        return columns.Length > MaxColumns ? Transpose(table, scopes) : table;
    }

    private string DescribeRunCount()
    {
        if (result.Outcomes.Select(sample => sample.Runs).Distinct().ToArray() is not [var runsPerSample])
            return "by set";
        if (result.Control is not null) return Count(runsPerSample, "run") + " each";
        return Count(runsPerSample, "run") + (result.Sets.Count > 1 ? " per set" : "");
    }

    private KeyTable Transpose(KeyTable table, FindingScope[] scopes) => table with
    {
        Rows = [.. table.Columns.Zip(scopes, RowOf)],
        Columns = [.. table.Rows.Select((row, i) => new KeyColumn(
            (row.IsSubRow ? "… " : "") + row.Label, [.. table.Columns.Select(column => column.Cells[i])]))],
    };

    /// <summary>A column's heading as a row's label. Sets with over two factors are grouped by the first, which keeps
    /// their labels short.</summary>
    private KeyRow RowOf(KeyColumn column, FindingScope scope) =>
        column.Group is "" && result is { Sets.Count: > 1, Curve: null }
        && SweepLabels.PartsOf(result, scope.Set!) is { Length: > 2 } parts
            ? new KeyRow($"+{string.Join('+', parts[1..])}") { Group = parts[0] }
            : new KeyRow(column.Heading) { Group = column.Group };

    /// <summary>A column for one or more scopes. Each outcome and its sub-rows show the scope where it is most
    /// severe.</summary>
    private KeyColumn MakeColumn(string heading, params FindingScope[] scopes)
    {
        List<KeyCell> cells = [];
        FindingScope worst = scopes[0];
        foreach (OutcomeRow row in rows)
        {
            if (!row.IsSubRow) worst = scopes.MaxBy(scope => row.Cells.GetValueOrDefault(scope)?.Severity ?? 0)!;
            cells.Add(row.Cells.GetValueOrDefault(worst)?.Cell ?? new KeyCell(row.TextWithoutCell(worst)));
        }

        // No command opens a control's run, which has the key of the set's.
        return new KeyColumn(heading,
            worst.Set is ControlText.Set ? [.. cells.Select(cell => cell with { Run = null })] : cells);
    }

    private string NameOf(string? set)
    {
        if (result.Sets.Count == 1) return "";
        if (result.Control is { } control) return ControlText.Heading(control, set);
        if (FindLevel(set!) is { } level) return SweepLabels.Brief(level);
        return result.Curve is null ? SweepLabels.InFull(result, set!) : setNames.Name(set!);
    }

    /// <summary>The level that names a set of a sweep, as in the Answer. Null for other sets, and with a verdict, which
    /// chooses sets by name.</summary>
    private FactorLevel? FindLevel(string set) =>
        result.AsksVerdict || result.Sets.Count == 1 ? null : new LevelNames(result).LevelOf(set);

    /// <summary>Whether the set overrides the condition, so that its runs do not test it.</summary>
    private bool IsUntested(FindingScope scope) => result.OverridesCondition(scope.Set!, scope.Condition ?? "");

    private string Heading(FindingScope scope)
    {
        if (result.RareCause is not null) return Places.NameCondition(result, scope).Trim();
        if (IsUntested(scope)) return $"{scope.Condition} ({ContrastText.NotTested})";
        // A lone column needs no heading.
        if (Scopes.Length == 1 && result.Samples.Count <= 1 && scope.Condition is null) return "";
        string condition = scope.Condition ?? result.Conditions[0];

        // Combined model variants have a key such as "a,b". It is printed as "a with b", unless they have their own
        // name.
        CombinedVariant? combined =
            result.Sensitivity?.Combined.FirstOrDefault(variant => string.Join(',', variant.Variants) == condition);
        return combined?.Name ?? BugTable.Heading(result, condition).Replace(",", " with ");
    }

    private IEnumerable<string> ListNotes()
    {
        if (result.Control is { Without: [_, _, ..] removed })
            yield return $"The control has the same seeds, {ControlText.Without(removed)}.";
        if (new MeasureRows(result).Explain() is { } values) yield return values;
        if (UnaffectedNote() is { } others) yield return others;
        if (!AreSymptomsStored) yield return $"The signs of some problems are {SymptomText.NotStored} in these runs.";
        if (rows.Any(row => row.IsLowerBound))
            yield return "≥ Lower bound: the run, a halt or time compression hides the rest, or kinds may overlap.";
        foreach (string remark in outcomes.All.Where(finding => finding.HasRunCounts).SelectMany(Remarks))
            yield return remark;
        string[] codes =
            [.. outcomes.All.Where(finding => finding.FailsCheck).Select(finding => finding.Code).Distinct()];
        if (codes is not []) yield return $"The scenario fails because of: {string.Join(", ", codes)}.";
        if (result.Status > result.SelectedStatus)
            yield return "The exit code ignores the cached runs that this command did not select.";
    }

    private static IEnumerable<string> Remarks(FindingGroup finding) =>
        finding.IsLate ? ["No rate counts what happened after the counted period."] : finding.Rule.Remarks(finding);

    /// <summary>Says that the sets and conditions without a column had no outcome; null if there are none.</summary>
    private string? UnaffectedNote()
    {
        FindingScope[] omitted =
            [.. result.Samples.Select(sample => sample.Scope).Except(Scopes).Where(scope => !IsUntested(scope))];
        if (ShowsWorstConditions) omitted = [.. omitted.Where(scope => !ScopesBySet.Any(set => set.Key == scope.Set))];
        if (rows is [] || omitted is []) return null;
        HashSet<string?> affected =
            [.. ScopesBySet.Select(set => set.Key), .. result.OverriddenConditions.Select(cancelled => cancelled.Set)];

        // A set is clean if it has no column under any condition. Only such sets are named.
        ILookup<bool, string> namesByIsClean = omitted.GroupBy(scope => scope.Set!)
            .ToLookup(set => !affected.Contains(set.Key), set => NameOf(set.Key));
        List<string> names = [.. namesByIsClean[true]];
        if (names.Count > Strings.MaxNamedSets) names = [$"The other {Count(names.Count, "set")}"];
        if (namesByIsClean[false].Any()) names.Add($"{(names is [] ? "The" : "the")} cases that are not listed");
        string runsCaveat = result.Runs < result.PlannedRuns ? " in the runs that have a result" : "";
        return $"{Joined(names, "and")} showed none of these{runsCaveat}.";
    }
}
