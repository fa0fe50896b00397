using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A headline number at the top of the HTML report.</summary>
/// <param name="Value">The number with its unit.</param>
/// <param name="Note">The confidence interval or the reference value.</param>
public sealed record KeyNumber(string Label, string Value, string Note)
{
    /// <summary>A number whose label has two parts, such as a metric and a set.</summary>
    internal KeyNumber(string first, string? second, string value, string note, bool startsWithName = false)
        : this((startsWithName ? first : Digits.Capitalized(first)) + (second is null ? "" : $": {second}"),
            value, note) =>
        Parts = second is null ? [first] : [first, second];

    /// <summary>The label's parts, uncapitalized for use in a sentence; null for none.</summary>
    internal IReadOnlyList<string>? Parts { get; init; }

    /// <summary>The difference or verdict beside the value; empty for none.</summary>
    public string Change { get; init; } = "";

    /// <summary>The colour of the change, or of the value if there is no change.</summary>
    public Tone Tone { get; init; }
}

/// <summary>A set's rank in the decision, as a badge.</summary>
internal sealed record SetBadge(string Set, string Text, Tone Tone)
{
    public static IEnumerable<SetBadge> All(ScenarioResult result) =>
        (result.Decision?.Ranking.Select(one => one.Set) ?? result.Committees?.Select(one => one.Set) ?? [])
            .Select(set => Of(result, set)).Where(badge => badge.Text.Length > 0);

    public static SetBadge Of(ScenarioResult result, string set) =>
        result.Decision?.Ranking.FirstOrDefault(one => one.Set.Equals(set, StringComparison.Ordinal))?.Place switch
        {
            null => result.Committees?.FirstOrDefault(one => one.Set.Equals(set, StringComparison.Ordinal)) is { } size
                ? new SetBadge(set, CommitteeText.Standing(size), CommitteeText.ToneOf(size))
                : new SetBadge(set, "", Tone.Plain),
            _ when ResultTables.ToneOf(result, set) is Tone.Good =>
                new SetBadge(set, $"★ {ResultTables.PlaceText(result, set)}", Tone.Good),
            _ => new SetBadge(set, ResultTables.PlaceText(result, set), ResultTables.ToneOf(result, set)),
        };
}

/// <summary>
/// The key numbers and charts that accompany the report's conclusion, selected from the result without further
/// analysis.
/// </summary>
/// <param name="Numbers">At most three, or the four of cruise control.</param>
/// <param name="Charts">At most two, which support the conclusion.</param>
internal sealed record Overview(IReadOnlyList<KeyNumber> Numbers, IReadOnlyList<Panel> Charts)
{
    public const int MostNumbers = 3;

    private const int MostCharts = 2;

    /// <summary>Further charts, each shown in a tab.</summary>
    public IReadOnlyList<Panel> More { get; init; } = [];

    /// <summary>The chart for the file's overview; null to use the first of <see cref="Charts"/>.</summary>
    public Panel? Card { get; init; }

    /// <summary>The overview of any kind of result.</summary>
    /// <param name="judged">The compared runs; null without parameter sets.</param>
    /// <param name="pictures">The charts that the report already has.</param>
    public static Overview Of(ScenarioResult result, JudgedStudy? judged, IReadOnlyList<Panel> pictures)
    {
        if (result.Runs == 0) return new Overview([], []);
        SetOverview sets = new(result, judged) { Sweep = pictures.OfType<Sliders>().FirstOrDefault() };
        DivergenceOverview? rates = result.Divergence is null ? null : new DivergenceOverview(result.Divergence);
        bool isImpact = result.RareCause is null && ResultText.AsksForDivergence(result)
            && ImpactText.Leads(result.Divergence!);
        Overview own = result switch
        {
            _ when isImpact => From(rates!.ImpactNumbers(), rates.Impact()) with
            {
                More = [.. ((Panel?[])[rates.Chart(), Scores(result)]).OfType<Panel>()],
            },
            { RareCause: { } risks } => RiskOverview.Of(risks),
            { Limitations: { } table } => Mechanisms.OverviewOf(table),
            { Map: { } map } => From(MapNumbers(map), pictures.OfType<Map>().FirstOrDefault()),
            { Tune: { } tune } => Search(result, tune, sets, pictures.OfType<Trades>().FirstOrDefault()),
            { Sensitivity: { } sensitivity } => VariantOverview.Of(sensitivity),
            { Robustness: { } robustness } => VariantOverview.Of(result, robustness),
            { Arms.Count: > 0, Decision: not null } when rates is not null => new ArmOverview(result).Of(rates),
            _ when ResultText.AsksForDivergence(result) => From(rates!.Numbers(), rates.Chart()) with
            {
                More = [.. ((Panel?[])[Scores(result)]).OfType<Panel>()],
            },
            { Estimates.Count: 0 } => From(ScoreNumbers(result), Scores(result)),
            { IsOfCruiseControl: true } => Cruise(sets, pictures),
            _ => sets.Whole(pictures.OfType<Lanes>().FirstOrDefault()),
        };
        Panel?[] more =
            [ResultText.AsksForDivergence(result) ? null : rates?.Chart(), isImpact ? null : rates?.Impact()];
        Panel? card = result switch
        {
            { RareCause: not null } or { Limitations: not null } or { Map: not null } => own.Card,
            { Sensitivity: not null } or { Robustness: not null } => null,
            _ when isImpact || result.Arms is [{ Factors: [_, ..] }, ..] => null,
            { Arms.Count: > 0, Decision: not null } when rates is not null
                && !ArmText.MainMetric(result).Equals(WindowMetrics.Diverged.Name, StringComparison.Ordinal) =>
                new ArmOverview(result).At(result.Sets).Charts[0] as Intervals,
            _ when ResultText.AsksForDivergence(result) => rates!.Summary(),
            _ => sets.Summary(),
        };
        return (own with { Card = card, More = [.. own.More, .. more.OfType<Panel>()] }).WithHaltRisk(result);
    }

    /// <summary>An overview of the first numbers and charts; null charts are skipped.</summary>
    public static Overview From(IEnumerable<KeyNumber> numbers, params IReadOnlyList<Panel?> charts) =>
        new([.. numbers.Take(MostNumbers)], [.. charts.OfType<Panel>().Take(MostCharts)])
        {
            More = [.. charts.OfType<Panel>().Skip(MostCharts)],
        };

    private static Overview Cruise(SetOverview sets, IReadOnlyList<Panel> pictures)
    {
        Overview usual = sets.Whole(pictures.OfType<Lanes>().FirstOrDefault());
        return pictures.OfType<Overlay>().FirstOrDefault() is { } overlay
            ? new Overview(sets.Cards(sets.Subject), [overlay]) { More = [.. usual.Charts, .. usual.More] }
            : usual with { Numbers = sets.Cards(sets.Subject) };
    }

    private static Overview Search(ScenarioResult result, TuneResult tune, SetOverview sets, Trades? trades)
    {
        TuneText text = new(result, tune);
        string? taken = text.Recommended;
        int? column = taken is null ? null : taken.Equals(tune.Today, StringComparison.Ordinal) ? 1 : 2;
        Settings? settings = text.Values().FirstOrDefault() is { } table
            ? new Settings(table, column)
            : null;
        Contrast[] basis = TuneText.Gain(tune.Overall) is not { } gain ? []
            : [gain, .. tune.Overall.VersusToday.OrderByDescending(one => (one.IsCost, one.IsGain))];
        return From(sets.Numbers(tune.Overall.Set ?? tune.Today, basis), settings,
            trades is null ? null : trades with
            {
                Points = [.. trades.Points.Select(one =>
                    one with { IsTaken = one.Set.Equals(taken, StringComparison.Ordinal) })],
            },
            sets.Values(), sets.Differences(), sets.Latency());
    }

    /// <summary>
    /// Key numbers of a map: the level up to which the outcome holds in each series, then run totals. With many series,
    /// only the first and last appear.
    /// </summary>
    private static IEnumerable<KeyNumber> MapNumbers(MapResult map)
    {
        IGrouping<string, MapCellResult>[] lines = MapText.Lines(map);
        string factor = map.IsXSets ? map.YName : map.XName, most = Digits.Percent(MapText.Holds);
        foreach (IGrouping<string, MapCellResult> line in lines.Length <= MostNumbers ? lines : [lines[0], lines[^1]])
        {
            MapCellResult[] cells = [.. line];
            int change = Array.FindIndex(cells, cell => MapText.IsHeld(cell) != MapText.IsHeld(cells[0]));
            bool isHeld = MapText.IsHeld(cells[0]);
            MapCellResult edge = change < 0 ? cells[isHeld ? ^1 : 0] : cells[isHeld ? change - 1 : change];
            string level = MapText.Tight(map.IsXSets ? edge.Y : edge.X);
            string reach = change < 0 ? (isHeld ? "at every level" : "at no level")
                : isHeld ? $"through {level} {factor}" : $"first at {level} {factor}";
            yield return new KeyNumber($"With {MapText.NameOf(map, line)}, the outcome holds", reach,
                Invariant($"in {edge.Met.Events} of {edge.Met.Total} runs at {level}; holds means {most} or more"));
        }

        int runs = map.Cells.Sum(cell => cell.Met.Total), halted = map.Cells.Sum(cell => cell.Halted);
        yield return new KeyNumber("Runs that halted", Invariant($"{halted} of {runs}"), "over all cells")
        {
            Tone = halted > 0 ? Tone.Bad : Tone.Plain,
        };
        yield return new KeyNumber("Runs that meet the outcome",
            Invariant($"{map.Cells.Sum(cell => cell.Met.Events)} of {runs}"), MapText.Outcome(map));
    }

    private static IEnumerable<KeyNumber> ScoreNumbers(ScenarioResult result) =>
        result.Scoreboard.GroupBy(score => score.Strategy, StringComparer.Ordinal).Select(strategy => new KeyNumber(
            strategy.Key, "criteria met",
            Invariant($"{strategy.Count(score => score.Seeds > 0 && score.Met == score.Seeds)} of {strategy.Count()}"),
            "with every seed that has a result", startsWithName: true));

    private static Heatmap? Scores(ScenarioResult result) => result.Scoreboard.Count == 0 ? null : new Heatmap(
        "Criteria", "Seeds that meet each criterion", "strategy", "criterion",
        [.. result.Scoreboard.Select(score => score.Strategy).Distinct(StringComparer.Ordinal)],
        [.. result.Scoreboard.Select(score => score.Criterion).Distinct(StringComparer.Ordinal)],
        [
            .. from score in result.Scoreboard
               let met = Invariant($"{score.Met}/{score.Seeds}")
               let isOpen = score.Seeds == 0 || score.Verdict is "no such start"
               select new HeatCell(isOpen ? null : (double)score.Met / score.Seeds, met, score.Verdict,
                   $"{score.Criterion} under {score.Strategy}: {score.Verdict} ({met} seeds)."),
        ]);
}
