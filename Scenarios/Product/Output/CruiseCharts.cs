using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Output;

/// <summary>Chooses the runs that the charts of a cruise-control comparison show.</summary>
internal sealed class CruiseCharts(ScenarioRuns baseCase, IReadOnlyList<string> sets)
{
    /// <summary>Limits the runs per condition whose views are read again.</summary>
    private const int MaxRuns = 100;

    /// <summary>The base case and the conditions; first those with a fault to recover from.</summary>
    private IEnumerable<ScenarioRuns> Conditions => baseCase.SelectVariants(baseCase.Scenario.Conditions)
        .Prepend(baseCase)
        .OrderByDescending(variant => variant.Measured.Any(run => run[Recovery.Time.Name] is not null));

    /// <summary>The runs of the first condition that has a recovery; null if that is the base case, or none has
    /// one.</summary>
    public (Measurement Run, RunSpec? Spec)[]? RunsShowingRecovery
    {
        get
        {
            ScenarioRuns first = Conditions.First();
            return ReferenceEquals(first, baseCase) ? null : RunsWithViews(first);
        }
    }

    /// <summary>The chart that overlays the sets' runs under each condition; null if there is nothing to
    /// draw.</summary>
    public Overlay? CreateOverlay(string? subject)
    {
        OverlaidCondition[] conditions = [.. Conditions.Select(ChartOf).OfType<OverlaidCondition>()];
        return conditions is [] ? null : new Overlay(conditions, subject);

        OverlaidCondition? ChartOf(ScenarioRuns variant) => OverlaidCondition.Of(
            MetricFormatter.Heading(variant.Scenario.Condition), RunsWithViews(variant),
            variant.Control is { } control ? RunsWithViews(control).Select(entry => entry.Run) : []);
    }

    /// <summary>A variant's runs for some seeds, requested ones first. Per-view data that is not in memory is read
    /// again from the record.</summary>
    private (Measurement Run, RunSpec? Spec)[] RunsWithViews(ScenarioRuns variant)
    {
        HashSet<ulong> seeds = [.. variant.Measured.OrderByDescending(run => baseCase.Requested?.Contains(run.Key))
            .Select(run => run.Key.Seed).Distinct().Take(Math.Max(1, MaxRuns / sets.Count))];
        return
        [
            .. from set in sets
               from completed in variant.Completed
               where completed.Run.Set.Name == set && seeds.Contains(completed.Run.Spec.Seed)
               let run = completed.Record.Measurement
               let fullRecord = run.Views.Rows.Count > 0 ? null : variant.FindRecord?.Invoke(completed.Run)
               select (run with { Views = fullRecord?.Measurement.Views ?? run.Views }, (RunSpec?)completed.Run.Spec),
        ];
    }
}
