using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A card with one number, shown for a regression check or beside a slider.</summary>
/// <param name="Value">The number with its unit.</param>
/// <param name="Note">The confidence interval or the reference value.</param>
internal sealed record KeyNumber(string Label, string Value, string Note)
{
    /// <summary>A number whose label has two parts, such as a metric and a set.</summary>
    internal KeyNumber(string firstPart, string? secondPart, string value, string note, bool startsWithName = false)
        : this((startsWithName ? firstPart : MetricFormatter.Capitalized(firstPart))
            + (secondPart is null ? "" : $": {secondPart}"),
            value, note) =>
        LabelParts = secondPart is null ? [firstPart] : [firstPart, secondPart];

    /// <summary>The label's parts, uncapitalized for use in a sentence; null for none.</summary>
    internal IReadOnlyList<string>? LabelParts { get; init; }

    /// <summary>The set that the number describes; null for none or several.</summary>
    internal string? Set { get; init; }

    /// <summary>The comparison behind <see cref="Change"/>; null for none.</summary>
    internal Contrast? Contrast { get; init; }

    /// <summary>The difference or verdict beside the value; empty for none.</summary>
    public string Change { get; init; } = "";

    /// <summary>The colour of the change, or of the value if there is no change.</summary>
    public Tone Tone { get; init; }
}

/// <summary>A set's rank in the decision, with the symptoms that a rival lacks.</summary>
/// <param name="Rank">Empty if a problem rules the set out.</param>
internal sealed record SetBadge(string Set, string Rank, Tone Tone)
{
    public string Problems => ChartRow.JoinRemarks([.. ProblemList.Select(problem => problem.Text)]);

    /// <summary>The problems that <see cref="Problems"/> joins.</summary>
    internal RowProblem[] ProblemList { get; init; } = [];

    public string Text => ChartRow.JoinRemarks(Rank, Problems);

    public static IEnumerable<SetBadge> ListAll(ScenarioResult result) =>
        (result.Decision?.Ranking.Select(placedSet => placedSet.Set)
            ?? result.Committees?.Select(committee => committee.Set) ?? [])
            .Select(set => Of(result, set)).Where(badge => badge.Text.Length > 0);

    public static SetBadge Of(ScenarioResult result, string set)
    {
        (string rank, Tone tone, _) = RankOf(result, set);
        RowProblem symptoms = new(SymptomLabel.Format(result.AvoidableSymptomsOf(set)), CountsRuns: true);
        return tone is Tone.Bad
            ? new SetBadge(set, "", Tone.Plain) { ProblemList = [new(rank, CountsRuns: false), symptoms] }
            : new SetBadge(set, rank, symptoms.Text is "" ? tone : Tone.Plain) { ProblemList = [symptoms] };
    }

    /// <summary>Puts a set's rank before the problems in its row.</summary>
    public static ChartRow WithRank(ScenarioResult result, string set, ChartRow row)
    {
        (string rank, Tone tone, bool isOpen) = RankOf(result, set);
        SetPlace? place = result.Decision?.PlaceOf(set).Place;
        if (place is SetPlace.BreaksLimit or SetPlace.LimitUnconfirmed) rank = ResultTables.PlaceText(place.Value);
        else if (place is SetPlace.Halts or SetPlace.SealsIncorrectly) (rank, tone) = ("ruled out", Tone.Plain);
        else if (isOpen) return row;
        if (result.Conditions.Count > 1 || result.RankingMetricsAsWritten.Count > 1) rank += " overall";
        if (tone is Tone.Bad) return row with { ProblemList = [new(rank, CountsRuns: false), .. row.ProblemList] };
        return row with
        {
            Badge = ChartRow.JoinRemarks(rank, row.Badge),
            Tone = row.Problems is "" ? tone : Tone.Plain,
        };
    }

    /// <summary>A set's rank in words, its colour, and whether the rank is still open. The text is empty if the set's
    /// symptoms replace it, as they decided the rank or it is open.</summary>
    private static (string Text, Tone Tone, bool IsOpen) RankOf(ScenarioResult result, string set)
    {
        if (result.Committees?.FirstOrDefault(committee => committee.Set == set) is { } size)
        {
            return (CommitteeText.Standing(size), CommitteeText.ToneOf(size),
                size is { Exclusion: null, MeetsLimits: not true });
        }

        if (result.Decision?.Ranking.FirstOrDefault(placedSet => placedSet.Set == set) is not { } placed)
            return ("", Tone.Plain, IsOpen: true);
        bool showsSymptoms =
            placed.Place is SetPlace.Halts or SetPlace.SealsIncorrectly || result.Decision.NotRuledOut.Count > 0;
        if (showsSymptoms && result.AvoidableSymptomsOf(set).Any()) return ("", Tone.Bad, IsOpen: true);
        (string text, bool isOpen) = ResultTables.Standing(result, set);
        Tone tone = ResultTables.ToneOf(result, set);
        return tone is Tone.Good ? ($"★ {text}", tone, IsOpen: false) : (text, tone, IsOpen: isOpen);
    }
}

/// <summary>The charts that accompany an answer, selected from the result without further analysis. The result's
/// subject chooses up to two leading charts. Special charts, such as latency over time, may then displace one, and all
/// others go to tabs.</summary>
/// <param name="Numbers">The cards of a regression check, or those beside a slider; otherwise empty.</param>
/// <param name="Charts">The leading charts, which support the conclusion.</param>
internal sealed record Overview(IReadOnlyList<KeyNumber> Numbers, IReadOnlyList<Chart> Charts)
{
    public const int MaxNumbers = 3;

    private const int MaxCharts = 2;

    /// <summary>Further charts, each shown in a tab.</summary>
    public IReadOnlyList<Chart> More { get; init; } = [];

    /// <summary>The main picture of a sweep; null without one.</summary>
    internal Chart? SweepPictureChart { get; init; }

    /// <summary>The symptoms of the sets on the cards, a line for each set that has any.</summary>
    public IReadOnlyList<string> Symptoms { get; init; } = [];

    /// <summary>The overview of any kind of result.</summary>
    /// <param name="comparison">The compared runs; null without parameter sets.</param>
    /// <param name="pictures">The charts that the report already has.</param>
    public static Overview Of(ScenarioResult result, StudyComparison? comparison, IReadOnlyList<Chart> pictures)
    {
        if (result.Runs == 0) return From();
        FigureCharts figures = new(result, comparison);
        DivergenceOverview? rates = figures.Rates;
        Heatmap? scores = ScoresHeatmap(result);
        Overview overview = result.Subject switch
        {
            AnswerSubject.RareCause => RiskOverview.Build(result.RareCause!),
            AnswerSubject.Orderings => Mechanisms.OverviewOf(result.Limitations!),
            AnswerSubject.Map => From(pictures.OfType<Map>().FirstOrDefault()?.WithSymptoms(result)),
            AnswerSubject.Tune => OverviewOfSearch(result, result.Tune!, figures),
            AnswerSubject.Sensitivity => VariantOverview.Build(result, result.Sensitivity!),
            AnswerSubject.Robustness => VariantOverview.Build(result, result.Robustness!),
            AnswerSubject.Scores => From(scores),
            AnswerSubject.Impact => From(rates!.Impact),
            AnswerSubject.Price => new ArmOverview(result).BuildForCosts(figures),
            AnswerSubject.Liveness when result.IsArmStudy => new ArmOverview(result).BuildForLiveness(figures),
            AnswerSubject.Risk or AnswerSubject.Rules or AnswerSubject.Liveness =>
                OverviewOfRisks(result, rates!, figures),
            _ => OverviewOfSets(result, figures, pictures),
        };
        // Each of these has a tab, unless the overview shows it already.
        Chart?[] others = [.. figures.All, rates?.Chart, rates?.Impact, result.IsOrderingStudy ? null : scores];
        overview = ChangeChart.AddTo(overview.WithRiskChart(result), result).WithSealingLagChart(result);
        Chart[] charts = [.. overview.Charts.Select(figures.ChartToShowFor).Distinct()];
        IEnumerable<Chart> more = overview.More.Concat(others.OfType<Chart>()).Select(figures.ChartToShowFor);
        overview = (overview with { Charts = charts, More = [.. more.Except(charts)] }).WithHaltRisk(result);
        Curves[] curves = [.. overview.Charts.Concat(overview.More).OfType<Curves>()];
        return overview with { SweepPictureChart = SweepPicture.Choose(result, comparison, curves) };
    }

    /// <summary>An overview of some charts; null ones are skipped.</summary>
    public static Overview From(params IReadOnlyList<Chart?> charts) =>
        new([], [.. charts.OfType<Chart>().Take(MaxCharts)]) { More = [.. charts.OfType<Chart>().Skip(MaxCharts)] };

    /// <summary>Adds the cards of the set that <c>watch</c> edits. Stratified seeds and orderings get none.</summary>
    public Overview WithCardsOf(string set, ScenarioResult result, StudyComparison comparison)
    {
        if (result is not { Runs: > 0, RareCause: null, IsOrderingStudy: false, Map: null }) return this;
        return WithCards(result, result.IsArmStudy
            ? new ArmOverview(result).Cards(set)
            : new SetOverview(result, comparison).Cards(set));
    }

    /// <summary>Adds cards, with the symptoms of their sets. A set that has some is never green.</summary>
    public Overview WithCards(ScenarioResult result, IEnumerable<KeyNumber> cards)
    {
        (KeyNumber Card, string Symptoms)[] cardsWithSymptoms =
            [.. cards
                .Select(card => (card, SymptomLabel.Format(result.SymptomsOf(card.Set!).Where(CountsAgainstSet))))];
        return this with
        {
            Numbers = [.. cardsWithSymptoms.Select(entry => entry.Card.Tone is Tone.Good && entry.Symptoms is not ""
                ? entry.Card with { Tone = Tone.Plain }
                : entry.Card)],
            Symptoms = [.. cardsWithSymptoms.Where(entry => entry.Symptoms.Length > 0)
                .Select(entry => $"{NameOf(entry.Card.Set!)}: {entry.Symptoms}").Distinct()],
        };

        string NameOf(string set) => result.IsArmStudy ? ArmLabels.ArmOf(result, set).Label : set;

        // What a condition does to every set counts against none.
        bool CountsAgainstSet(ScopedSymptom symptom) => symptom.Scope.Condition is null || !result.AllSetsHave(symptom);
    }

    /// <summary>Adds the sealing lag under load steps: first unless another metric decides, and otherwise in a tab.
    /// </summary>
    private Overview WithSealingLagChart(ScenarioResult result)
    {
        if (LagChart.Build(result) is not { } lag) return this;
        bool isFirst = result.Subject is AnswerSubject.Metrics
            && MainPicture.MayShow(result, LoadObserver.AlwaysReported.Contains);
        return isFirst
            ? this with { Charts = [lag, .. Charts.Take(1)], More = [.. Charts.Skip(1), .. More] }
            : this with { More = [.. More, lag] };
    }

    /// <summary>Adds the chart of the risk per exposed start: beside the first chart if the answer is about divergence
    /// under one condition, and otherwise in a tab.</summary>
    private Overview WithRiskChart(ScenarioResult result)
    {
        if (result.RareCause is not null || RiskChart.Of(result) is not { } risk) return this;
        bool isInOverview = result.Subject.IsUpgrade() && ExposureText.IsRequested(result)
            && result is { Runs: > 1, Conditions.Count: 1, Scoreboard.Count: 0, IsMapOrGrid: false };
        return isInOverview && Charts.Count > 0
            ? this with { Charts = [Charts[0], risk], More = [.. Charts.Skip(1), .. More] }
            : this with { More = [.. More, risk] };
    }

    /// <summary>The risks of an upgrade. Zeros by construction make no chart, so what was measured replaces them.
    /// </summary>
    private static Overview OverviewOfRisks(ScenarioResult result, DivergenceOverview rates, FigureCharts figures)
    {
        if (ArmOverview.AppliesTo(result)) return new ArmOverview(result).Build(figures);
        if (!rates.IsZeroByConstruction) return From(result.IsArmStudy ? figures.Values : null, rates.Headline);
        if (result.IsArmStudy) return new ArmOverview(result).BuildForCosts(figures);
        return result.Estimates.Count > 0 ? figures.Sets.BuildOverview(viewsOverTime: null, figures.Sweep) : From();
    }

    /// <summary>The overview of parameter sets. It opens on any trade-off, and on the schedule if that decides.
    /// </summary>
    private static Overview OverviewOfSets(ScenarioResult result, FigureCharts figures, IReadOnlyList<Chart> pictures)
    {
        Overview standard =
            figures.Sets.BuildOverview(pictures.OfType<TimeSeriesChart>().FirstOrDefault(), figures.Sweep);
        if (result.Curve is not null) return standard;
        IEnumerable<Chart> schedules = pictures.OfType<Overlay>()
            .Where(_ => MainPicture.MayShow(result, CruiseMetrics.IsScheduleMetric))
            .Select(overlay => new SchedulePicture(result, overlay).BuildCharts());
        Chart[] leadingCharts = [.. schedules, .. figures.Sweep is [] ? figures.DecidingTradeOffs : []];
        return leadingCharts is [] ? standard
            : standard with { Charts = leadingCharts, More = [.. standard.Charts, .. standard.More] };
    }

    private static Overview OverviewOfSearch(ScenarioResult result, TuneResult tune, FigureCharts figures)
    {
        TuneText text = new(result, tune);
        Settings? settings =
            text.ParameterTables().FirstOrDefault() is { } table ? new Settings(table, Recommended: null) : null;
        if (settings is not null && RankingLeaders.RecommendedByTune(result) is { } recommended)
        {
            // After the parameters' names come the current set and the proposal.
            int column = recommended == tune.Today ? 1 : 2;
            settings = settings with { Recommended = column, Badge = SetBadge.Of(result, recommended) };
        }

        return From([settings, .. figures.DecidingTradeOffs, figures.Values, figures.Sets.Differences]);
    }

    private static Heatmap? ScoresHeatmap(ScenarioResult result) => result.Scoreboard.Count == 0 ? null : new Heatmap(
        "Criteria", "Seeds that meet each criterion", "strategy", "criterion",
        [.. result.Scoreboard.Select(score => score.Strategy).Distinct()],
        [.. result.Scoreboard.Select(score => score.Criterion).Distinct()],
        [
            .. from score in result.Scoreboard
               let met = Invariant($"{score.Met}/{score.Seeds}")
               let isOpen = score.Seeds == 0 || score.Verdict is "no such start"
               select new HeatCell(isOpen ? null : (double)score.Met / score.Seeds, met, score.Verdict,
                   $"{score.Criterion} under {score.Strategy}: {score.Verdict} ({met} seeds)."),
        ]);
}
