using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Builds Results with a row for each set, grouped by condition.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
/// <param name="sets">The sets that may be shown, the baseline first.</param>
internal sealed class KeyRows(ScenarioResult result, Statement statement, IReadOnlyList<string> sets)
{
    /// <summary>Of more sets, it has the baseline, those of the conclusion, the best, and the ends of a sweep.
    /// </summary>
    private const int MostSets = 20;

    public ResultCells Cells { get; } = new(result);

    public (string Set, string Condition)[] All =>
        field ??= [.. result.Conditions.SelectMany(_ => Shown, (condition, set) => (set, condition))];

    private string[] Shown => field ??=
        [.. sets.Intersect([.. Leading, .. Quoted, .. SweepLabels.Ends(result, Leading.Concat(sets))])];

    private IEnumerable<string> Quoted => sets.Count <= MostSets ? []
        : ReadoutValues.Quoted(result.Lowest?.VersusOwn ?? result).Select(cell => cell.Set)
            .Concat(LowestCellText.Quoted(result)).Concat(CurveText.Quoted(result));

    private IEnumerable<string> Leading => sets.Take(1).Concat(statement.Favoured)
        .Concat(result.Decision?.Ranking.Select(one => one.Set) ?? []).Concat(sets)
        .Intersect(sets).Take(MostSets);

    /// <summary>The swept factors. Without a study's series, the first one takes the place of the sets' names.
    /// </summary>
    private string[] Factors => [.. sets.Select(result.LevelsOf).FirstOrDefault(levels => levels.Any(), [])
        .Select(level => level.Factor)];

    private int FirstFactor => result.Arms.Count > 0 ? 0 : 1;

    public KeyColumn Column(string heading, Func<string, string, KeyCell> cell) => new(heading,
    [
        .. All.Select(row => result.IsCancelled(row.Set, row.Condition) ? new KeyCell(OverrideText.NotTested)
            : cell(row.Set, row.Condition)),
    ]);

    /// <summary>A column whose cells hold for a set under all conditions.</summary>
    public KeyColumn Column(string heading, Func<string, KeyCell> cell) => new(heading, [.. Shown.Select(cell)]);

    /// <summary>Puts the values beside the sets' labels. Conditions are columns if there is only one
    /// value under each, or some value holds for them all.</summary>
    /// <param name="describe">What a set stands for; null for nothing.</param>
    /// <param name="overall">The values that hold under all conditions.</param>
    public KeyTable Table(string caption, Func<string, string?> describe, KeyColumn[] overall, KeyColumn[] values)
    {
        PeriodRows periods = new(result, this);
        bool isSplit = periods.Split(values);
        if (isSplit) (overall, values) = ([], [.. overall.Select(UnderFirstCondition), .. values]);
        values = [.. values.Where(IsShown)];
        bool isGrouped = result.Conditions.Count > 1 && (values.Length > 1 || isSplit) && overall is [];
        (string Set, string Condition)[] rows = isGrouped ? All : All[..Shown.Length];
        KeyColumn[] columns =
        [
            .. Factors.Index().Skip(FirstFactor).Select(factor =>
                new KeyColumn(factor.Item, [.. rows.Select(row => Level(row.Set, factor.Index))]) { IsLabel = true }),
            .. overall,
            .. isGrouped || result.Conditions.Count == 1 ? values : values.SelectMany(ByCondition),
        ];
        IEnumerable<KeyRow> labels = rows.Select(row =>
            new KeyRow(LabelOf(row.Set) + (result.IsInFlowGo(row.Set) ? "" : ArmLabels.NotInFlowGo)
                + (!isGrouped || row.Condition == RankedAt(row.Set) ? Aside(Standing(row.Set)) : ""))
            { Group = isGrouped ? BugTable.Heading(result, row.Condition) : "" });
        KeyTable table = new(caption, [.. labels], [.. columns.Where(IsShown)], Notes(describe))
        { Corner = Factors.Take(FirstFactor).FirstOrDefault("") };
        if (isSplit) table = periods.Of(table);
        return table with { Notes = [.. Marks([.. table.Columns.SelectMany(one => one.Cells)]), .. table.Notes] };

        bool IsShown(KeyColumn column) => HasText(column) || (isSplit && PeriodRows.IsLatency(column));
    }

    private KeyColumn UnderFirstCondition(KeyColumn overall) => overall with
    {
        Heading = $"{overall.Heading}, over all conditions",
        Cells = [.. All.Select((_, row) => overall.Cells.ElementAtOrDefault(row) ?? new KeyCell(""))],
    };

    private IEnumerable<string> Marks(KeyCell[] cells)
    {
        bool areAllEligible = result.Decision is { FailsMore: [] } known && known.Ranking.All(set => set.IsEligible);
        List<string> sentences = [];
        if (cells.Any(cell => cell.IsBest))
            sentences.Add($"* Significantly best{(areAllEligible ? "" : " of the eligible sets")}.");
        if (cells.Any(cell => cell.Change is not ""))
        {
            sentences.Add(result.Curve is null ? $"Changes are from {SweepLabels.InFull(result, result.Sets[0])}."
                : "Changes are from the first set at the same level.");
        }

        return sentences is [] ? [] : [string.Join(' ', sentences)];
    }

    private List<string> Notes(Func<string, string?> describe)
    {
        List<string> notes =
            [.. Shown.Where(set => describe(set) is not null).Select(set => $"{LabelOf(set)}: {describe(set)}")];
        if (result.Decision?.At(SetPlace.Halts) is [_, ..] halting)
            notes.Add($"ruled out: {OverrideText.Named(halting)} had a halt, a fork or a violation.");
        if (result.Decision?.At(SetPlace.SealsIncorrectly) is [_, ..] wrong)
            notes.Add($"ruled out: {OverrideText.Named(wrong)} had significantly more incorrect seals than a rival.");
        int omitted = sets.Except(Shown).Count();
        if (omitted > 0) notes.Add($"The details have {Count(omitted, "more set")}.");
        return [.. notes.Distinct()];
    }

    private static bool HasText(KeyColumn column) => column.Cells.Any(cell => cell.Text.Length > 0);

    private IEnumerable<KeyColumn> ByCondition(KeyColumn column) => BugTable.Headings(result)
        .Zip(column.Cells.Chunk(Shown.Length), (name, cells) =>
            new KeyColumn(name, cells) { Group = $"{column.Group} {column.Heading}".TrimStart() });

    private KeyCell Level(string set, int factor) => new(result.LevelsOf(set).ElementAtOrDefault(factor)?.Text ?? "");

    /// <summary>A set's name. The factors' columns complete that of a swept set.</summary>
    private string LabelOf(string set) => result.LevelsOf(set).FirstOrDefault() is not { } level
        ? (result.Arms is [] ? PrintedRates.ArmOf(result, set, null)?.Name : null) ?? set
        : result.Arms.FirstOrDefault(arm => arm.Set == set)?.Series ?? level.Text;

    /// <summary>The condition whose row has a set's rank: the one under which it breaks a limit, if any.</summary>
    private string RankedAt(string set) => LimitText.Of(result, set).Take(1)
        .Where(limit => limit.State is not LimitState.Met).Select(limit => limit.Condition)
        .Intersect(result.Conditions).FirstOrDefault(result.Conditions[0]);

    /// <summary>What rules a set out. The Answer ranks the others.</summary>
    private string Standing(string set)
    {
        if (result.Committees?.FirstOrDefault(one => one.Set == set) is { } size)
            return CommitteeText.Standing(size);
        if (set == TuneText.RecommendedIn(result)) return "recommended";
        return result.Decision?.Ranking.FirstOrDefault(one => one.Set == set) switch
        {
            null or { IsEligible: true } => "",
            { Place: SetPlace.Halts or SetPlace.SealsIncorrectly } => "ruled out",
            _ => ResultTables.PlaceText(result, set),
        };
    }

    private static string Aside(string text) => text is "" ? "" : $" ({text})";
}
