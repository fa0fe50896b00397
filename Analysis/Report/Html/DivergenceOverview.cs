using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Builds the HTML report's charts of divergence rates. An arm is one parameter set under one
/// condition.</summary>
/// <remarks>With few arms, each has a facet with a row per cause, such as a restart. Otherwise each arm is one row. A
/// row gives the diverged nodes, or a rate per case (node event) if the scenario names one.</remarks>
internal sealed class DivergenceOverview(ScenarioResult scenario)
{
    /// <summary>With more arms than this, the rates are not split by cause.</summary>
    private const int MaxArmsByCause = 4;

    /// <summary>The name of the chart by cause.</summary>
    private const string ByCauseChartName = "Divergence";

    private readonly DivergenceResult rates = scenario.Divergence!;

    /// <summary>Whether no node could diverge, in any arm.</summary>
    public bool IsZeroByConstruction => !MeasuredArms.Any();

    private bool HasIntervals => DivergenceTable.HasRates(rates);

    private IEnumerable<DivergenceArm> MeasuredArms =>
        rates.Arms.Where(arm => arm.Runs > 0 && LeadingRoleOf(arm).ByConstruction is null);

    /// <summary>The chart of divergence rates by arm and cause.</summary>
    public Intervals Chart => field ??= rates.Arms.Count > MaxArmsByCause ? ChartBySet() : ChartByCause();

    /// <summary>The chart of the value that the Answer gives. For a single arm's diverged nodes, it is split by
    /// cause.</summary>
    public Intervals Headline => field ??= rates.Arms.Count > MaxArmsByCause || (rates.Arms is [_] && NamedRates is [])
        ? Chart
        : ChartBySet();

    /// <summary>The per-case rates under <c>decides</c>; empty if its first metric counts diverged nodes.</summary>
    private RatePerCase[] NamedRates => scenario.RankingMetricsAsWritten is [var first, ..]
        && CountsNodes(MetricCatalogue.Named(first))
        ? []
        : [.. scenario.RankingMetricsAsWritten.Select(RateMetrics.Find).OfType<RatePerCase>()];

    private static bool CountsNodes(MetricDefinition metric) =>
        metric == WindowMetrics.DivergedExecutionShare || metric == ExposureMetrics.DivergedPerUpgrade;

    /// <summary>Whether Results gives diverged nodes as their number per upgrade, and not as a share.</summary>
    private bool ShowsNodeCounts => ReportedMetrics.CountsExposure(scenario);

    private string CiSuffix => HasIntervals ? " (95% CI)" : "";

    /// <summary>
    /// The chart of performance changes after the rollout; null unless the release has its own processing times.
    /// </summary>
    public Intervals? Impact => field ??= BuildImpact();

    /// <summary>Whether a chart is the one of divergence by set, and the chart of values has all its metrics, so that
    /// it need not be shown.</summary>
    public bool IsRepeatedBy(Chart chart, Intervals values)
    {
        if (!ReferenceEquals(chart, Headline) || Headline.Name is ByCauseChartName) return false;
        MetricDefinition[] drawn = [.. values.Facets.Select(facet => MetricCatalogue.Named(facet.Metric!))];
        return NamedRates is []
            ? rates.MainRole is Role.Execution && drawn.Any(CountsNodes)
            : NamedRates.All(rate => drawn.Contains(rate.Metric));
    }

    /// <summary>Adds to a row of values what the chart by set shows: counts, stuck nodes, and the link to the
    /// cases.</summary>
    public ChartRow WithCases(ChartRow row, string metric, string condition)
    {
        if (row.Marks is not [{ Set: { } set } mark] || PrintedRates.ArmOf(scenario, set, condition) is not { } arm)
            return row;
        RatePerCase? rate = RateMetrics.Find(metric);
        if (rate is null && !CountsNodes(MetricCatalogue.Named(metric))) return row;
        int armIndex = rates.Arms.TakeWhile(other => !ReferenceEquals(other, arm)).Count();
        ChartRow counted = rate is null ? DivergedNodesRow(arm, armIndex) : RatePerCaseRow(arm, armIndex, rate);
        if (counted.Marks is not [var cases]) return row;
        return row.WithProblems(counted.ProblemList) with
        {
            Text = rate is null ? row.Text : counted.Text,
            IsZeroByConstruction = (rate is null ? row : counted).IsZeroByConstruction,
            Tone = counted.Problems is "" ? row.Tone : Tone.Plain,
            Marks = [mark with { Opens = cases.Opens }],
        };
    }

    private Intervals ChartByCause()
    {
        string axis = (ShowsNodeCounts ? $"diverged nodes per {rates.CountedPer}" : "diverged nodes (%)")
            + PeriodText.Over(rates, rates.Arms);
        return RatesChart(ByCauseChartName, $"Nodes that diverged{CiSuffix}, by cause", rates.Arms.Select(FacetOf));

        Facet FacetOf(DivergenceArm arm, int armIndex)
        {
            string title = rates.Arms.Count > 1 ? ArmLabels.NameWithFlowGoMark(arm) : "";
            return NodesFacet(title, RowsByCause(arm, armIndex)
                .Select(row => IsTested(arm) ? row : UntestedRow(row.Label)), axis);
        }
    }

    /// <summary>The chart with a row per set. Each condition has its own facet, so that no row is read against one
    /// under other assumptions.</summary>
    private Intervals ChartBySet()
    {
        var conditions = rates.Arms.Index().GroupBy(entry => ConditionOf(entry.Item)).ToArray();
        IEnumerable<Facet> facets = NamedRates is []
            ? conditions.Select(arms => NodesFacet(TitleOf(arms.Key), RowsOf(arms, DivergedNodesRow), NodesAxis))
            : NamedRates.SelectMany(_ => conditions, (rate, arms) => new Facet(TitleOf(arms.Key),
                new MetricMarks(scenario, comparison: null, rate.Metric.Name).Axis,
                [.. RowsOf(arms, (arm, i) => RatePerCaseRow(arm, i, rate))])
            { Spans = [HasIntervals ? 1 : 100] });
        return RatesChart(conditions.Length > 1 ? "By condition" : "By set", $"Divergence by set{CiSuffix}", facets);

        string TitleOf(string condition) => conditions.Length > 1 ? BugTable.Heading(scenario, condition) : "";
    }

    private string NodesAxis => ShowsNodeCounts ? new ExposureTable(scenario).DivergedHeading
        : $"diverged {NodesOf(rates.MainRole)} (%){PeriodText.Over(rates, rates.Arms)}";

    /// <summary>A facet of diverged nodes. Without intervals its axis spans all nodes, so that one node of a hundred
    /// does not fill a bar.</summary>
    private Facet NodesFacet(string title, IEnumerable<ChartRow> rows, string axis)
    {
        double allNodes = ShowsNodeCounts ? rates.Arms.Max(arm => arm.Exposure?.Nodes ?? 0) : 100;
        return new Facet(title, axis, [.. rows]) { Spans = [HasIntervals ? 1 : allNodes] };
    }

    private string ConditionOf(DivergenceArm arm) =>
        arm.Scenario == scenario.Scenario ? scenario.Conditions[0] : arm.Condition ?? scenario.Conditions[0];

    private bool IsTested(DivergenceArm arm) => !scenario.OverridesCondition(arm.Set, ConditionOf(arm));

    private static ChartRow UntestedRow(string label) => new(label, "", []) { Badge = ContrastText.NotTested };

    private IEnumerable<ChartRow> RowsOf(
        IEnumerable<(int Index, DivergenceArm Item)> arms, Func<DivergenceArm, int, ChartRow> buildRow)
    {
        foreach ((int armIndex, DivergenceArm arm) in arms)
        {
            string label =
                scenario.Conditions.Count > 1 ? Series.LabelOf(scenario, arm.Set) : ArmLabels.NameWithFlowGoMark(arm);
            yield return IsTested(arm) ? buildRow(arm, armIndex).WithProblems(ProblemsOf(arm)) with { Label = label }
                : UntestedRow(label);
        }
    }

    /// <summary>An arm's symptoms, or only its halts if its runs are not known.</summary>
    private string ProblemsOf(DivergenceArm arm)
    {
        if (scenario.SamplesOf(arm.Set).Any())
            return SymptomLabel.FormatForCondition(scenario, arm.Set, ConditionOf(arm));
        return arm.Halts is [] ? "" : Invariant($"halts {arm.Halts.Count}/{arm.Runs}");
    }

    private Intervals RatesChart(string name, string title, IEnumerable<Facet> facets) =>
        new(name, title, [.. rates.Arms.Select(arm => Series.OfSet(scenario, arm.Set, arm.Name))], [.. facets])
        { IsRates = true };

    /// <summary>The row of an arm's diverged nodes in the main role. If those are 0, it notes any divergence in other
    /// roles.</summary>
    private ChartRow DivergedNodesRow(DivergenceArm arm, int armIndex)
    {
        RoleDivergence? mainRole = arm.Find(rates.MainRole);
        ChartRow row = WithStuck(Row(armIndex, arm.Name, mainRole?.Nodes, NodesOf(rates.MainRole), rates.MainRole,
            whyZero: mainRole?.ByConstruction), mainRole?.Stuck?.Events ?? 0);
        if (arm.Exposure is { IsZeroByConstruction: false } exposure && ShowsNodeCounts
            && ExposureValues.CommonNodeCount(rates) is null)
            row = row with { Text = Invariant($"{row.Text} of {exposure.Nodes}") };
        if (mainRole?.Nodes.Events is not 0 || arm.RunsWithDivergence.Events == 0) return row;
        return row.WithProblems($"divergence in other roles {DivergenceTable.Counts(arm.RunsWithDivergence)}");
    }

    private ChartRow RatePerCaseRow(DivergenceArm arm, int armIndex, RatePerCase rate) => Row(armIndex, arm.Name,
        PrintedRates.CountOf(arm, rate.Metric.Name), "cases", whyZero: arm.Find(rate)?.ByConstruction);

    private Intervals? BuildImpact()
    {
        Facet[] facets =
        [
            .. ImpactText.ArmsOf(scenario)
                .SelectMany(arm => arm.Impact!.Measures, (arm, impact) => (Row: ImpactRow(arm, impact),
                    Axis: $"change in {ImpactText.Label(impact)} ({impact.Change.Unit})"))
                .GroupBy(entry => entry.Axis, entry => entry.Row)
                .Select(rows => new Facet("", rows.Key, [.. rows]) { IsDifference = true }),
        ];
        return facets.Length == 0 ? null : new Intervals("Impact",
            "After the rollout minus before: median of runs, 90% CI", [Series.OfOther(scenario, "change", 0)], facets);

        static ChartRow ImpactRow(DivergenceArm arm, MeasureImpact impact)
        {
            int decimals = ImpactText.Decimals(impact.Name);
            string change = $"paired {impact.Change.ToValueText(decimals, isDifference: true)} {impact.Change.Unit}";
            string values = $"{impact.Before.ToValueText(decimals)} to {impact.After.ToValueText(decimals)}";
            bool isExact = impact.Change.Censoring is CensoringKind.None;
            return new ChartRow(ArmLabels.NameWithFlowGoMark(arm), change,
            [
                new Mark(0, impact.Change.Value, $"{arm.Name}: {ImpactText.Label(impact)} from {values} ({change}).")
                {
                    Low = isExact ? IntervalEstimate.FiniteOrNull(impact.Change.Low) : null,
                    High = isExact ? IntervalEstimate.FiniteOrNull(impact.Change.High) : null,
                    IsCensored = !isExact,
                    Set = arm.Set,
                    Scenario = arm.Scenario,
                },
            ])
            { Badge = $"from {impact.Before.ToValueText(decimals)}" };
        }
    }

    /// <summary>The main role's diverged nodes by the kind of case that came first, and then each role's total. Unlike
    /// a rate per case, such a share does not fall if the window has more harmless cases.</summary>
    private IEnumerable<ChartRow> RowsByCause(DivergenceArm arm, int armIndex)
    {
        foreach ((Role role, CaseRow[] rows) in DivergenceRows.List(rates, rates.Arms, isDetailed: false))
        {
            bool isMain = role == rates.MainRole;
            foreach (CaseRow row in rows.Where(row => isMain && row.Groups.Length == 0))
                yield return Row(armIndex, row);
            RoleDivergence nodes = arm.Find(role)!;
            yield return WithStuck(
                Row(armIndex, $"all {NodesOf(role)}", nodes.Nodes, NodesOf(role), role, whyZero: nodes.ByConstruction),
                nodes.Stuck?.Events ?? 0).WithProblems(isMain ? ProblemsOf(arm) : "") with
            { IsTotal = isMain };
        }
    }

    private ChartRow Row(int armIndex, CaseRow row)
    {
        string label = row.Label.Text;
        KindRate? rate = row.RateIn(rates.Arms[armIndex]);
        if (rate is { RepeatsUpgrades: true })
            return WithStuck(new ChartRow(label, "", []) { Badge = DivergenceRows.SeeUpgrade }, rate.Stuck);
        Frequency? nodes = rate is { Diverged.Total: > 0 }
            ? rates.Arms[armIndex].CountNodesFirstDivergedIn(row.Role, row.Kinds)
            : null;
        return WithStuck(Row(armIndex, label, nodes, $"{NodesOf(row.Role)} (by {row.KindLabel})",
            row.Role, row, rate?.ByConstruction), rate?.Stuck ?? 0);
    }

    /// <summary>Replaces a row's badge with the number of stuck cases or nodes, if any.</summary>
    private static ChartRow WithStuck(ChartRow row, int stuck)
    {
        string count = Invariant($"{stuck} stuck");
        return stuck == 0 ? row : row with
        {
            Badge = "",
            ProblemList = [new RowProblem(count, CountsRuns: false)],
            Marks = [.. row.Marks.Select(mark => mark with { Story = $"{mark.Story} Besides, {count}." })],
        };
    }

    /// <summary>The row of a frequency of divergence, with its mark, the mark's sentence and its link to the
    /// cases.</summary>
    /// <param name="role">The role of the counted nodes; null for a rate per case.</param>
    private ChartRow Row(int armIndex, string label, Frequency? frequency, string countedThings, Role? role = null,
        CaseRow? cases = null, StructuralZero? whyZero = null)
    {
        if (frequency?.ForDisplay is null) return new ChartRow(label, "", []) { Badge = "no cases" };
        DivergenceArm arm = rates.Arms[armIndex];
        bool isCensored = frequency.Censored > 0 && whyZero is null;
        bool isCount = ShowsNodeCounts && role is not null;
        FormattedValue value = isCount ? NodesPerUpgrade(arm, frequency) : FormattedValue.Of(frequency)!;
        double scale = isCount ? 1 : 100;
        string remark = IntervalText(frequency) is { } interval ? $" ({interval})" : "";
        if (whyZero is { } why) remark = $". This holds {DivergenceRows.ByConstruction}: {DivergenceRows.Explain(why)}";
        string ending =
            isCensored ? "; a lower bound, because a halt or the end of the window censored some cases." : ".";
        string? roleName = role is { } countedRole ? Strings.NameOf(countedRole) : null;
        Mark mark = new(armIndex, scale * value.Value,
            $"{arm.Name}: {CountsText(frequency)} {countedThings} diverged{remark}{ending}")
        {
            Low = HasIntervals && whyZero is null ? scale * value.Low : null,
            High = HasIntervals && whyZero is null ? scale * value.High : null,
            IsCensored = isCensored,
            Set = arm.Set,
            Scenario = arm.Scenario,
            Opens =
                frequency.Events == 0 ? null : new CaseFilter(armIndex, roleName, cases?.KindLabel, cases?.GroupLabel),
        };
        if (whyZero is not null)
            return new ChartRow(label, DivergenceRows.Zero, [mark]) { IsZeroByConstruction = true };
        if (isCount) return new ChartRow(label, value.Cell.Text, [mark]);
        string counts = DivergenceTable.Counts(frequency);
        return new ChartRow(label, HasIntervals ? $"{value.Cell.Text} = {counts}"
            : value.MarkBound(counts).Text, [mark]);
    }

    private static FormattedValue NodesPerUpgrade(DivergenceArm arm, Frequency nodes) =>
        arm.Exposure is { } exposure && ReferenceEquals(nodes, arm.Find(Role.Execution)?.Nodes)
            ? FormattedValue.Of(exposure.DivergedPerUpgrade, Notation.MeanCount)
            : FormattedValue.Of(nodes)!.Times((double)nodes.Total / arm.Runs, Notation.MeanCount);

    /// <summary>The role that the report's conclusion names for an arm.</summary>
    private RoleDivergence LeadingRoleOf(DivergenceArm arm) =>
        arm.RunsWithDivergence.Events == 0 && arm.Find(rates.MainRole) is { } main ? main
            : DivergenceValues.LeadingRole(rates, arm);

    private string? IntervalText(Frequency frequency) =>
        HasIntervals ? FormattedValue.Of(frequency)?.Interval(UnitAt.Last)?.Text : null;

    private static string CountsText(Frequency frequency) => Invariant($"{frequency.Events} of {frequency.Total}");
}
