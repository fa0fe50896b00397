using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The key numbers and charts of an upgrade study that compares arms.</summary>
internal sealed class ArmOverview(ScenarioResult result)
{
    private readonly string metric = ArmText.MainMetric(result);

    private StudyArm[] Arms => [.. result.Sets.Select(set => ArmText.ArmOf(result, set))];

    public Overview Of(DivergenceOverview rates)
    {
        if (result.Arms[0].Factors.Count > 0)
            return Overview.From(Ends(), [.. SweepText.Metrics(result).Select(Sweep)]) with { More = [rates.Chart()] };
        return result.Arms.All(arm => arm.Label.Equals(arm.Strategy, StringComparison.Ordinal))
            && result.Sets.Count <= Overview.MostNumbers
                ? Overview.From(rates.Numbers(), rates.Chart()) with { More = [Differences(), Price()] }
                : Overview.From(Leaders(), Differences(), Price(), rates.Chart());
    }

    /// <summary>The baseline, the best arm, and the best that flow-go has or else the second best.</summary>
    private IEnumerable<KeyNumber> Leaders() => ((string?[])
        [
            result.Sets[0], result.Decision!.Ranking[0].Set, result.BestInFlowGo?.Ranking[0].Set,
            .. result.Decision.Ranking.Select(one => one.Set),
        ]).OfType<string>().Distinct(StringComparer.Ordinal).Select(set => Number(ArmText.ArmOf(result, set), ""));

    private IEnumerable<KeyNumber> Ends()
    {
        StudyArm[] ranked = [.. Arms.OrderBy(arm => result.Find(metric, arm.Set)?.Estimate?.Value)];
        int runs = result.Divergence!.Arms.Sum(arm => arm.Runs);
        int halted = result.Divergence.Arms.Sum(arm => arm.Halts.Count);
        return
        [
            Number(ranked[^1], "Highest, ") with { Change = "" }, Number(ranked[0], "Lowest, ") with { Change = "" },
            new KeyNumber("Runs that halted", Invariant($"{halted} of {runs}"), "over all sets")
            {
                Tone = halted > 0 ? Tone.Bad : Tone.Plain,
            },
        ];
    }

    private KeyNumber Number(StudyArm arm, string start)
    {
        MetricEstimate? mean = result.Find(metric, arm.Set);
        return new KeyNumber($"{start}{arm.Label}: {MetricCatalogue.Named(metric).Called}",
            mean?.Estimate is { } known ? ArmText.Value(metric, known.Value) : "-",
            $"halted in {ArmTable.Cell(result, WindowMetrics.Halted.Name, arm.Set)} runs"
                + (arm.IsInFlowGo ? "" : " · not in flow-go"))
        {
            Change = ArmTable.Difference(mean?.VersusBaseline),
            Tone = start.Length > 0 ? Tone.Plain
                : ContrastText.ToneOf(mean?.VersusBaseline?.Verdict ?? Claim.Undecided),
        };
    }

    private Intervals Differences() => Paired("Verdict", "What decides", result.PrimaryMetrics);

    private Intervals Price() =>
        Paired("Price", "The price", [WindowMetrics.Paused.Name, WindowMetrics.Operators.Name]);

    private Intervals Paired(string name, string title, IReadOnlyList<string> metrics) => new(name,
        $"{title}: each set minus {Arms[0].Label}, paired by seed "
            + (metrics.All(one => MetricCatalogue.Named(one).IsOfWindow) ? "(mean, 95% CI)" : "(with CI)"),
        [.. Arms.Select((arm, i) => new Series(arm.Label, i))],
        [
            .. from shown in metrics
               let contrasts = result.Estimates.Where(one => one.Metric.Equals(shown, StringComparison.Ordinal))
                   .Select(one => one.VersusBaseline).OfType<Contrast>().Where(one => one.Difference is not null)
                   .ToArray()
               where contrasts.Length > 0
               select new Facet("", $"difference in {new Digits(shown, []).Axis}"
                   .Replace("(%)", "(pp)", StringComparison.Ordinal), [.. contrasts.Select(Row)])
               { IsDifference = true },
        ]);

    private ChartRow Row(Contrast contrast)
    {
        StudyArm arm = ArmText.ArmOf(result, contrast.Set);
        string where = Digits.Under(contrast.Condition, result);
        string story = $"{arm.Label} vs {Arms[0].Label}{where}: {ContrastText.Called(contrast)} "
            + $"{ContrastText.Values(contrast)}; {ArmTable.Difference(contrast)}.";
        return new ChartRow(arm.Label + where, ArmTable.Difference(contrast).Split(" (")[0],
            [MarkOf(Array.IndexOf(Arms, arm), arm, contrast.Metric, contrast.Difference!, story)])
        {
            Badge = ContrastText.Verdict(contrast).Split(" in ")[0],
            Tone = ContrastText.ToneOf(contrast.Verdict),
        };
    }

    /// <summary>A facet for each value of the second factor, a row for each of the first, a mark for each strategy.
    /// </summary>
    private Intervals Sweep(string shown)
    {
        string[] series = [.. Arms.Select(arm => arm.Series).Distinct(StringComparer.Ordinal)];
        Digits amounts = new(shown, []);
        return new Intervals(Digits.Capitalized(amounts.Called),
            $"{Digits.Capitalized(amounts.Called)} by {Arms[0].Factors[0].Factor} "
                + (MetricCatalogue.Named(shown).IsOfWindow ? "(95% CI)" : "(90% CI)"),
            [.. series.Select((name, i) => new Series(name, i + 1))],
            [
                .. from panel in Arms.GroupBy(arm => arm.Panel, StringComparer.Ordinal)
                   select new Facet(panel.Key, amounts.Axis,
                       [.. panel.GroupBy(arm => arm.Factors[0].Text, StringComparer.Ordinal).Select(Level)]),
            ])
        { IsRates = MetricCatalogue.Named(shown).Unit is "share" };

        ChartRow Level(IGrouping<string, StudyArm> arms)
        {
            (StudyArm Arm, IntervalEstimate Mean)[] known =
            [
                .. from arm in arms
                   let mean = result.Find(shown, arm.Set)?.Estimate
                   where mean is not null
                   select (arm, mean),
            ];
            return new ChartRow(arms.Key, string.Join(" · ", known.Select(one => ArmText.Value(shown, one.Mean.Value))),
            [
                .. known.Select(one => MarkOf(Array.IndexOf(series, one.Arm.Series), one.Arm, shown, one.Mean,
                    $"{one.Arm.Label}: {amounts.Called} {ArmTable.Cell(result, shown, one.Arm.Set)}.")),
            ]);
        }
    }

    private static Mark MarkOf(int series, StudyArm arm, string metric, IntervalEstimate estimate, string story) =>
        Mark.Of(series, estimate, new Digits(metric, []).Scale, story) with { Set = arm.Set };
}
