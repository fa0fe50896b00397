using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The charts of divergence rates.</summary>
internal sealed class DivergenceOverview(ScenarioResult whole)
{
    private const string RateAxis = "share that diverged (%)";

    /// <summary>Above this many arms, each gets a row instead of a column.</summary>
    private const int MostColumns = 4;

    private readonly DivergenceResult result = whole.Divergence!;

    /// <summary>Whether no node could diverge, in any arm.</summary>
    public bool IsZeroByConstruction => !Measured.Any();

    private bool HasRates => DivergenceTable.HasRates(result);

    private IEnumerable<DivergenceArm> Measured =>
        result.Arms.Where(arm => arm.Runs > 0 && RoleOf(arm).ByConstruction is null);

    /// <summary>The chart of divergence rates by arm and cause.</summary>
    public Intervals Chart => field ??= Rates();

    /// <summary>
    /// The chart of performance changes after the rollout; null unless the release has its own processing times.
    /// </summary>
    public Intervals? Impact => field ??= Changes();

    private Intervals Rates()
    {
        bool isByArm = result.Arms.Count > MostColumns;
        string nodes = Digits.Capitalized(NodesOf(result.MainRole));
        string level = PeriodText.Over(result, result.Arms) + (HasRates ? " (95% CI)" : "");
        Facet[] facets = !isByArm ? [.. result.Arms.Select((arm, i) => new Facet(
            result.Arms.Count > 1 ? Qualified(arm) : "", RateAxis, [.. Rows(arm, i)]))]
            :
            [
                ByArm($"{nodes} that diverged", Nodes),
                ByArm("Runs with a divergence", (arm, i) => Row(i, arm.Name, arm.RunsWithDivergence, "runs")),
            ];
        return OfRates(
            isByArm ? $"Divergence by set{level}, the highest rate first" : $"{nodes} that diverged{level}, by cause",
            facets);
    }

    /// <summary>Each set's diverged nodes, with a panel for each condition, so that no row is read against one under
    /// other assumptions.</summary>
    public Intervals ByCondition() => OfRates(
        $"{Digits.Capitalized(NodesOf(result.MainRole))} that diverged{Per(result, [.. result.Arms])}"
            + (HasRates ? " (95% CI)" : ""),
        [.. whole.Conditions.Select(condition => new Facet(
            whole.Conditions.Count > 1 ? BugTable.Heading(whole, condition) : "", RateAxis,
            [.. whole.Sets.Select(set => Row(set, condition))]))]) with
    { Name = whole.Conditions.Count > 1 ? "By condition" : "By set" };

    private ChartRow Row(string set, string condition)
    {
        string label = ArmText.ArmOf(whole, set).Label + (whole.IsInFlowGo(set) ? "" : ArmLabels.NotInFlowGo);
        if (ArmTable.ArmOf(whole, set, condition) is not { Runs: > 0 } arm || whole.IsCancelled(set, condition)
            || arm.Of(result.MainRole) is not { Nodes.Total: > 0 })
            return new ChartRow(label, "", []) { Badge = OverrideText.NotTested };
        return Nodes(arm, result.Arms.ToList().FindIndex(one => ReferenceEquals(one, arm))) with { Label = label };
    }

    private Intervals OfRates(string title, Facet[] facets)
    {
        if (facets.Any(facet => facet.Rows.Any(row => row.Marks.Any(mark => mark.IsCensored))))
            title += "; ≥: lower bound, some cases are censored";
        bool hasZero = facets.SelectMany(facet => facet.Rows).Any(row => row.Text is DivergenceRows.Zero);
        return new Intervals("Divergence", title + (hasZero ? $"; †: {DivergenceRows.ByConstruction}" : ""),
            [.. result.Arms.Select(arm => new Series(arm.Name, 2))], facets)
        { IsRates = true };
    }

    /// <summary>An arm's diverged nodes, with its symptoms as the badge.</summary>
    public ChartRow Nodes(DivergenceArm arm, int index)
    {
        ChartRow row = Row(index, arm.Name, arm.Of(result.MainRole)?.Nodes, NodesOf(result.MainRole), result.MainRole,
            zero: arm.Of(result.MainRole)?.ByConstruction);
        string symptoms = SymptomLabel.Of(whole.SymptomsOf(arm.Set)
            .Where(one => Same(one.Scope.Condition, arm.Condition) || whole.Conditions.Count == 1)
            .Select(one => one with { Scope = one.Scope with { Condition = null } }));
        return symptoms.Length == 0 ? row : row with { Badge = symptoms, Tone = Tone.Bad };
    }

    private Facet ByArm(string title, Func<DivergenceArm, int, ChartRow> row) =>
        new(title, RateAxis, [.. result.Arms.Index()
            .OrderByDescending(one => (one.Item.Of(result.MainRole)?.Nodes.Rate?.Value, one.Item.Halts.Count))
            .Select(one => row(one.Item, one.Index) with { Label = Qualified(one.Item) })]);

    private Intervals? Changes()
    {
        Facet[] facets =
        [
            .. ImpactText.ArmsOf(whole).SelectMany(arm => arm.Impact!.Measures, (arm, one) => (Row: ImpactRow(arm, one),
                    Axis: $"change in {ImpactText.Label(one)} ({one.Change.Unit})"))
                .GroupBy(one => one.Axis, one => one.Row, StringComparer.Ordinal)
                .Select(rows => new Facet("", rows.Key, [.. rows]) { IsDifference = true }),
        ];
        return facets.Length == 0 ? null : new Intervals("Impact",
            "After the rollout minus before: median of runs, 90% CI", [Series.OfOther(whole, "change", 0)], facets);

        static ChartRow ImpactRow(DivergenceArm arm, MeasureImpact one)
        {
            int decimals = ImpactText.Decimals(one);
            string change = $"paired {one.Change.ToValueText(decimals, isDifference: true)} {one.Change.Unit}";
            string values = $"{one.Before.ToValueText(decimals)} to {one.After.ToValueText(decimals)}";
            bool isExact = one.Change.Bound is Bound.None;
            return new ChartRow(Qualified(arm), change,
            [
                new Mark(0, one.Change.Value, $"{arm.Name}: {ImpactText.Label(one)} from {values} ({change}).")
                {
                    Low = isExact ? IntervalEstimate.Finite(one.Change.Low) : null,
                    High = isExact ? IntervalEstimate.Finite(one.Change.High) : null,
                    IsCensored = !isExact,
                    Set = arm.Set,
                    Scenario = arm.Scenario,
                },
            ])
            { Badge = $"from {one.Before.ToValueText(decimals)}" };
        }
    }

    /// <summary>The main role's diverged nodes by the kind of case that came first, and then each role's total. Unlike
    /// a rate per case, such a share does not fall if the window has more harmless cases.</summary>
    private IEnumerable<ChartRow> Rows(DivergenceArm arm, int index)
    {
        foreach ((Role role, CaseRow[] rows) in DivergenceRows.Of(result, result.Arms, isWhole: false))
        {
            bool isMain = role == result.MainRole;
            foreach (CaseRow row in rows.Where(row => isMain && row.Groups.Length == 0)) yield return Row(index, row);
            RoleDivergence nodes = arm.Of(role)!;
            yield return WithStuck(
                Row(index, $"all {NodesOf(role)}", nodes.Nodes, NodesOf(role), role, zero: nodes.ByConstruction),
                nodes.Stuck?.Events ?? 0) with
            { IsTotal = isMain };
        }
    }

    private ChartRow Row(int index, CaseRow row)
    {
        KindRate? rate = row.In(result.Arms[index]);
        if (rate is { RepeatsUpgrades: true })
            return WithStuck(new ChartRow(row.Label, "", []) { Badge = DivergenceRows.SeeUpgrade }, rate.Stuck);
        Frequency? nodes = rate is { Diverged.Total: > 0 } ? row.NodesIn(result.Arms[index]) : null;
        return WithStuck(Row(index, row.Label, nodes, $"{NodesOf(row.Role)} (by {row.KindLabel})",
            row.Role, row, rate?.ByConstruction), rate?.Stuck ?? 0);
    }

    /// <summary>Replaces a row's badge with the number of stuck cases or nodes, if any.</summary>
    private static ChartRow WithStuck(ChartRow row, int stuck)
    {
        string count = Invariant($"{stuck} stuck");
        return stuck == 0 ? row : row with
        {
            Badge = count,
            Tone = Tone.Bad,
            Marks = [.. row.Marks.Select(mark => mark with { Story = $"{mark.Story} Besides, {count}." })],
        };
    }

    private ChartRow Row(int index, string label, Frequency? frequency, string what, Role? role = null,
        CaseRow? cases = null, StructuralZero? zero = null)
    {
        if (frequency?.Shown is not { } rate) return new ChartRow(label, "", []) { Badge = "no cases" };
        DivergenceArm arm = result.Arms[index];
        bool isCensored = frequency.Censored > 0 && zero is null;
        Figure figure = Figure.Of(frequency)!;
        Mark mark = new(index, 100 * rate.Value, $"{arm.Name}: {Counts(frequency)} {what} diverged"
            + (zero is { } why ? $". This holds {DivergenceRows.ByConstruction}: {DivergenceRows.Explained(why)}"
                : Interval(frequency) is { } interval ? $" ({interval})" : "")
            + (isCensored ? "; a lower bound, because a halt or the end of the window censored some cases." : "."))
        {
            Low = HasRates && zero is null ? 100 * rate.Low : null,
            High = HasRates && zero is null ? 100 * rate.High : null,
            IsCensored = isCensored,
            Set = arm.Set,
            Scenario = arm.Scenario,
            Opens = frequency.Events == 0 ? null : new CaseFilter(index, role is { } one ? Strings.NameOf(one) : null,
                cases?.KindLabel, cases?.GroupLabel),
        };
        if (zero is not null) return new ChartRow(label, DivergenceRows.Zero, [mark]);
        return HasRates
            ? new ChartRow(label, figure.Cell.Text, [mark]) { Badge = DivergenceTable.Counts(frequency) }
            : new ChartRow(label, figure.Marked(DivergenceTable.Counts(frequency)).Text, [mark]);
    }

    /// <summary>The role that the report's conclusion names for an arm.</summary>
    private RoleDivergence RoleOf(DivergenceArm arm) =>
        arm.RunsWithDivergence.Events == 0 && arm.Of(result.MainRole) is { } main ? main : Leading(result, arm);

    private string? Interval(Frequency frequency) =>
        HasRates ? Figure.Of(frequency)?.Interval(UnitAt.Last)?.Text : null;

    private static string Counts(Frequency frequency) => Invariant($"{frequency.Events} of {frequency.Total}");
}
