using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Builds a key table with a row per set and condition: its labels, symptoms and ranks.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
/// <param name="sets">The sets that may be shown, the baseline first.</param>
internal sealed class KeyRows(ScenarioResult result, Statement statement, IReadOnlyList<string> sets)
{
    private const int MostNamed = 3;

    /// <summary>The rows. Of many sets, they have the baseline, those of the conclusion, the best, all with symptoms,
    /// and a sweep's smallest and largest values.</summary>
    public (string Set, string Condition)[] All => field ??=
    [
        .. sets.Intersect(Leading.Concat(SweepLabels.Ends(result, Leading.Concat(sets))), StringComparer.Ordinal)
            .SelectMany(_ => result.Conditions, (set, condition) => (set, condition)),
    ];

    private IEnumerable<string> Leading => sets.Take(1).Concat(statement.Favoured)
        .Concat(result.Decision?.Ranking.Select(one => one.Set) ?? sets).Intersect(sets, StringComparer.Ordinal)
        .Except(Troubled, StringComparer.Ordinal).Take(MostSets(result)).Concat(Troubled);

    /// <summary>The swept factors. Without a study's series, the first one takes the place of the sets' names.
    /// </summary>
    private string[] Factors => [.. sets.Select(result.LevelsOf).FirstOrDefault(levels => levels.Any(), [])
        .Select(level => level.Factor)];

    private int FirstFactor => result.Arms.Count > 0 ? 0 : 1;

    private IEnumerable<string> Troubled =>
        result.Samples.Where(one => one.Symptoms.Any(symptom => !symptom.IsImplied)).Select(one => one.Scope.Set!);

    public string[] Omitted => [.. sets.Except(All.Select(row => row.Set), StringComparer.Ordinal)];

    /// <summary>Adds the sentences on a decision's ranks. Those that the table's ranks replace are minor. A rank names
    /// no limit.</summary>
    /// <param name="contention">The sentences on ties.</param>
    public static Claims WithRanks(Claims claims, ScenarioResult result, IEnumerable<string> contention, bool isShort)
    {
        bool isWhole = result.Sets.Count <= MostSets(result);
        bool hasOneLimit = !result.Limits.DistinctBy(limit => limit.Metric, StringComparer.Ordinal).Skip(1).Any();
        PlacedSet[] shown = [.. result.Decision!.Ranking.OrderByDescending(one => Same(one.Set, result.Sets[0]))
            .Take(hasOneLimit ? MostSets(result) : 0)];
        ILookup<bool, PlacedSet> isShown = result.Decision.Ranking.ToLookup(shown.Contains);
        return claims with
        {
            Details = [.. isWhole ? [] : contention, .. LimitText.Exclusions(result, [.. isShown[false]], isShort)],
            Minor = [.. isWhole ? contention : [], .. LimitText.Exclusions(result, [.. isShown[true]], isShort)],
        };
    }

    public KeyColumn Column(string heading, Func<string, string, KeyCell> cell) =>
        new(heading, [.. All.Select(row => cell(row.Set, row.Condition))]);

    /// <summary>A column whose cells hold for a set under all conditions.</summary>
    public KeyColumn Column(string heading, Func<string, KeyCell> cell) =>
        Column(heading, (set, condition) => Same(condition, result.Conditions[0]) ? cell(set) : new KeyCell(""));

    /// <summary>Puts the values between the columns that all such tables have.</summary>
    /// <param name="overall">The values that hold under all conditions.</param>
    /// <param name="isWide">Whether the ranks give way to the values, if they only repeat the conclusion and the
    /// symptoms.</param>
    public KeyTable Table(string caption, Func<string, KeyRow> rowOf, IEnumerable<KeyColumn> overall,
        IReadOnlyList<KeyColumn> values, bool isWide = false)
    {
        KeyColumn[] columns =
        [
            .. FactorColumns(), .. overall,
            Column("", (set, condition) => new KeyCell(Label(set, condition))) with { IsLabel = true },
            .. values,
            SymptomColumn.Of(result, new RowSamples("", [.. All.Select(row => ((string, string?)[])[row])])),
            Column("", (set, condition) => Same(condition, RankedAt(set)) ? Standing(set) : new KeyCell("")) with
            {
                IsOptional = isWide && result.Limits.Count == 0 && result.Conditions.Count > 1,
            },
        ];
        return new KeyTable(caption, [.. All.Select(row => rowOf(row.Set) with
            {
                Label = LabelOf(row.Set) ?? rowOf(row.Set).Label,
                IsInFlowGo = result.IsInFlowGo(row.Set),
            })],
            [.. columns.Where(column => column.Cells.Any(cell => cell.Text.Length > 0))],
            Omitted.Length is > 0 and <= MostNamed && Factors.Length == 0
                ? [$"The report also has {Strings.Joined(Omitted, "and")}."]
                : KeyTable.More(Omitted.Length, "set"))
        { Corner = Factors.Take(FirstFactor).FirstOrDefault("") };
    }

    /// <summary>The label of a swept set, which the factors' columns complete; null for other sets.</summary>
    private string? LabelOf(string set) => result.LevelsOf(set).FirstOrDefault() is not { } level ? null
        : result.Arms.FirstOrDefault(arm => Same(arm.Set, set))?.Series ?? level.Text;

    private IEnumerable<KeyColumn> FactorColumns() => Factors.Index().Skip(FirstFactor).Select(factor =>
        Column(factor.Item, set => new KeyCell(result.LevelsOf(set).ElementAtOrDefault(factor.Index)?.Text ?? ""))
            with
        { IsLabel = true });

    /// <summary>A table of values that hold under all conditions: a row per set, and its symptoms by condition.
    /// </summary>
    public KeyTable Overall(string caption, Func<string, KeyRow> rowOf, KeyColumn[] overall)
    {
        KeyTable whole = Table(caption, rowOf, overall, []);
        string[] shown = Under(result.Conditions[0], All.Select(row => row.Set));
        KeyColumn symptoms = SymptomColumn.Of(result, RowSamples.BySet(result, shown) with
        {
            Order = string.Join(", ", result.Conditions.Select(Digits.Heading)),
        });
        KeyColumn[] columns = [.. FactorColumns().Concat(overall).Select(Once), symptoms, Once(Column("", Standing))];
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

    private string Label(string set, string condition)
    {
        if (result.Conditions is [JudgedThere.Calm]) return "";
        if (result.IsCancelled(set, condition)) return $"{Digits.Heading(condition)} ({OverrideText.NotTested})";
        return BugTable.Heading(result, condition)
            + (result.Downtime?.Chances.FirstOrDefault(one => Same(one.Condition, condition)) is { } weight
                ? $" (chance {Notation.Written.Text(weight.Chance)})"
                : "");
    }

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
            <= SetPlace.Unbeaten when result.Tune is not null || ArmText.RanksFlowGo(result)
                || result.Decision!.Ranking.All(one => one.Place is SetPlace.Unbeaten) => new KeyCell(""),
            _ => Rank(),
        };

        KeyCell Rank() => new(ResultTables.PlaceText(result, set), ResultTables.ToneOf(result, set));
    }
}
