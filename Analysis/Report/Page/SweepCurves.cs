using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A metric against a sweep's first factor, with a panel for each condition and <see cref="StudyArm.Panel"/>.
/// </summary>
/// <param name="arms">The points, in the order of the first factor.</param>
internal sealed class SweepCurves(ScenarioResult result, StudyArm[] arms)
{
    private readonly string[] series = [.. arms.Select(arm => arm.Series).Distinct(StringComparer.Ordinal)];

    public static string Name(StudyArm arm) => arm.Factors.Count == 0 ? arm.Label
        : (arm.Series is "" ? "" : $"{arm.Series} at ")
            + string.Join(", ", arm.Factors.Select(level => $"{level.Factor} {level.Text}"));

    public Curves Of(string metric)
    {
        Digits amounts = new(metric, []);
        string[] conditions = [.. result.Conditions.Take(Digits.IsWeighted(result, metric) ? 1 : int.MaxValue)];
        string factor = arms[0].Factors[0].Factor, called = Digits.Capitalized(amounts.Called);
        // The title names the metric, and a panel is too low for a long name.
        string axis = MetricCatalogue.Named(metric) switch
        {
            { Unit: "share" } => "share (%)",
            { Unit: "s", IsOfWindow: false } => "time (s)",
            _ => amounts.Axis,
        };
        return new Curves(called,
            $"{called}{PeriodText.Over(result, metric)} by {factor} ({(amounts.IsOfWindow ? "95" : "90")}% CI)", factor,
            [.. series.Select((name, i) => SeriesOf(i, name is "" ? amounts.Called : name))],
            [
                .. from condition in conditions
                   from panel in arms.GroupBy(arm => arm.Panel, StringComparer.Ordinal)
                   select new Facet(conditions.Length == 1 ? panel.Key
                           : Digits.Heading(condition) + (panel.Key is "" ? "" : $", {panel.Key}"),
                       axis,
                       [.. panel.GroupBy(arm => arm.Factors[0].Text, StringComparer.Ordinal)
                           .Select(level => Level(metric, level, condition))]),
            ]);
    }

    /// <summary>Outside an upgrade study, each point of a line is a set with a marker of its own.</summary>
    private Series SeriesOf(int line, string name)
    {
        StudyArm first = arms.First(arm => Same(arm.Series, series[line]));
        if (!first.IsInFlowGo) name += ArmLabels.NotInFlowGo;
        return result.Arms.Count > 0 ? Series.OfSet(result, first.Set, name) : Series.OfOther(result, name, line);
    }

    private ChartRow Level(string metric, IGrouping<string, StudyArm> level, string condition) => new(level.Key, "",
    [
        .. from arm in level
           let mean = result.Find(metric, arm.Set, condition)?.Estimate
           where mean is not null && !result.IsCancelled(arm.Set, condition)
           let amounts = new Digits(metric, [])
           select Mark.Of(Array.IndexOf(series, arm.Series), mean, amounts.Scale,
               $"{Name(arm)}{Digits.Under(condition, result, metric)}: {amounts.Called} "
               + $"{ArmTable.Cell(result, metric, arm.Set, condition)}.") with
           {
               Set = arm.Set,
               Symptoms = SymptomLabel.Of(SymptomLabel.Behind(result, metric, arm.Set, condition)),
               Scenario = Same(condition, result.Conditions[0]) ? null : $"{result.Scenario}@{condition}",
           },
    ]);
}
