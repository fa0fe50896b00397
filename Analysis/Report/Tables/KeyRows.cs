using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Builds a key table with a row per set and condition: its labels, harms and ranks.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
/// <param name="sets">The sets that may be shown, the baseline first.</param>
internal sealed class KeyRows(ScenarioResult result, Statement statement, IReadOnlyList<string> sets)
{
    private const int MostNamed = 3;

    /// <summary>The rows. Of many sets, they have the baseline, those of the conclusion, and the best.</summary>
    public (string Set, string Condition)[] All => field ??=
    [
        .. sets.Intersect(sets.Take(1).Concat(statement.Favoured)
                .Concat(result.Decision?.Ranking.Select(one => one.Set) ?? sets).Intersect(sets, StringComparer.Ordinal)
                .Take(MostSets(result)), StringComparer.Ordinal)
            .SelectMany(_ => result.Conditions, (set, condition) => (set, condition)),
    ];

    public string[] Omitted => [.. sets.Except(All.Select(row => row.Set), StringComparer.Ordinal)];

    public HarmColumns Harms => field ??= new(result, statement,
        new RowSamples("", [.. All.Select(row => ((string, string?)[])[row])]));

    /// <summary>The sentences on a decision that the table's ranks replace. A rank names no limit.</summary>
    public static string[] Repeated(ScenarioResult result, Decision decision, bool isShort)
    {
        bool isWhole = result.Sets.Count <= MostSets(result);
        IEnumerable<PlacedSet> shown = decision.Ranking.Intersect(
            decision.Ranking.OrderByDescending(one => Same(one.Set, result.Sets[0])).Take(MostSets(result)));
        return
        [
            .. isWhole ? DecisionText.Contention(result, decision) : [],
            .. result.Limits.DistinctBy(limit => limit.Metric, StringComparer.Ordinal).Skip(1).Any() ? []
                : LimitText.Exclusions(result, [.. shown], isShort && isWhole),
        ];
    }

    public KeyColumn Column(string heading, Func<string, string, KeyCell> cell) =>
        new(heading, [.. All.Select(row => cell(row.Set, row.Condition))]);

    /// <summary>A column whose cells hold for a set under all conditions.</summary>
    public KeyColumn Column(string heading, Func<string, KeyCell> cell) =>
        Column(heading, (set, condition) => Same(condition, result.Conditions[0]) ? cell(set) : new KeyCell(""));

    /// <summary>Puts the values between the columns that all such tables have.</summary>
    /// <param name="overall">The values that hold under all conditions.</param>
    public KeyTable Table(string caption, Func<string, KeyRow> rowOf, IEnumerable<KeyColumn> overall,
        IReadOnlyList<KeyColumn> values)
    {
        KeyColumn[] columns =
        [
            .. overall, Column("", (set, condition) => new KeyCell(Label(set, condition))) with { IsLabel = true },
            .. values,
            .. Harms.All().Where(harm => harm.Code is null || !values.Any(one => Same(one.Code ?? "", harm.Code))),
            Column("", (set, condition) => Same(condition, RankedAt(set)) ? Standing(set) : new KeyCell("")),
        ];
        return new KeyTable(caption, [.. All.Select(row => Marked(row.Set, rowOf(row.Set)))],
            [.. columns.Where(column => column.Cells.Any(cell => cell.Text.Length > 0))],
            Omitted.Length is > 0 and <= MostNamed ? [$"The report also has {DivergenceText.Joined(Omitted, "and")}."]
                : KeyTable.More(Omitted.Length, "set"));
    }

    /// <summary>A table of values that hold under all conditions: a row per set, and its harms by condition.</summary>
    public KeyTable Overall(string caption, Func<string, KeyRow> rowOf, KeyColumn[] overall)
    {
        KeyTable whole = Table(caption, rowOf, overall, []);
        IEnumerable<KeyColumn> harms =
            from harm in Harms.All()
            from condition in result.Conditions
            let cells = Under(condition, harm.Cells.Select((cell, i) => result.IsCancelled(All[i].Set, condition)
                ? cell with { Text = $"{cell.Text} ({OverrideText.NotTested})" } : cell))
            where harm.Heading is HarmColumns.Halted || cells.Any(cell => cell.Tone is Tone.Bad)
            select harm with { Heading = $"{harm.Heading}: {Label("", condition)}", Cells = cells };
        KeyColumn[] columns = [.. overall.Select(Once), .. harms, Once(Column("", Standing))];
        return whole with
        {
            Rows = Under(result.Conditions[0], whole.Rows),
            Columns = [.. columns.Where(column => column.Cells.Any(cell => cell.Text.Length > 0))],
        };

        KeyColumn Once(KeyColumn column) => column with { Cells = Under(result.Conditions[0], column.Cells) };
    }

    private T[] Under<T>(string condition, IEnumerable<T> byRow) =>
        [.. byRow.Where((_, i) => Same(All[i].Condition, condition))];

    private static int MostSets(ScenarioResult result) => Math.Max(3, KeyTable.MostRows / result.Conditions.Count);

    private KeyRow Marked(string set, KeyRow row) =>
        result.IsInFlowGo(set) ? row : row with { Label = row.Label + ArmLabels.NotInFlowGo };

    private string Label(string set, string condition) => result.Conditions is [JudgedThere.Calm] ? ""
        : Digits.Heading(condition) + (result.IsCancelled(set, condition)
            ? $" ({OverrideText.NotTested})"
            : result.Downtime?.Chances.FirstOrDefault(one => Same(one.Condition, condition)) is { } weight
                ? $" (chance {DowntimeText.Percent(weight.Chance)})"
                : "");

    /// <summary>The condition whose row has a set's rank: the one under which it breaks a limit, if any.</summary>
    private string RankedAt(string set) => LimitText.Of(result, set).Take(1)
        .Where(limit => limit.State is not LimitState.Met).Select(limit => limit.Condition)
        .Intersect(result.Conditions, StringComparer.Ordinal).FirstOrDefault(result.Conditions[0]);

    /// <summary>A set's rank, unless it is merely beaten, or nothing is decided.</summary>
    private KeyCell Standing(string set)
    {
        if (result.Committees?.FirstOrDefault(one => Same(one.Set, set)) is { } size)
            return new KeyCell(CommitteeText.Standing(size), CommitteeText.ToneOf(size));
        return result.Decision?.Ranking.FirstOrDefault(one => Same(one.Set, set))?.Place switch
        {
            not null when Same(set, TuneText.RecommendedIn(result) ?? "") => Rank(),
            null or SetPlace.Beaten => new KeyCell(""),
            // These conclusions have a ranking of their own: of proposals, or of the sets that flow-go supports.
            <= SetPlace.Unbeaten when result.Tune is not null || statement.Changes is not null
                || result.Decision!.Ranking.All(one => one.Place is SetPlace.Unbeaten) => new KeyCell(""),
            _ => Rank(),
        };

        KeyCell Rank() => new(ResultTables.PlaceText(result, set), ResultTables.ToneOf(result, set));
    }

    private static bool Same(string name, string other) => string.Equals(name, other, StringComparison.Ordinal);
}
