using NUnit.Framework.Constraints;
using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>Every metric in a written period, in networks with any kind of trouble.</summary>
public sealed class WrittenPeriodTests
{
    private static IEnumerable<int> Cases => Enumerable.Range(0, Sizes.Of(17, full: 170));

    [TestCaseSource(nameof(Cases)), Long]
    public void A_written_period_agrees_with_the_trace_with_a_longer_run_and_with_the_whole_run(int number)
    {
        Choices draw = new(number);
        string[] keys = [.. new TinyNetwork(draw).Troubled(number).Keys().OfType<string>(), draw.Seeds(1)];
        int from = 5 + draw.Below(110), until = from + 20 + draw.Below(45);
        MetricPeriod period = new Window(SimTime.FromSeconds(from), SimTime.FromSeconds(until));
        string[] requested = [.. RequestedPeriods.Metrics
            .SelectMany(metric => (string[])[$"{metric.Name}:{period.Name}", $"{metric.Name}:0s.."])];

        (Measurement run, PeriodTrace trace) = Run(requested, ["warmup-views: 0", .. keys]);
        (Measurement longer, _) = Run(requested, ["warmup-views: 150", "duration: 8m", .. keys]);

        using IDisposable all = Assert.EnterMultipleScope();
        string context = $" in {period.Name} of\n{Text(keys)}";
        foreach ((string metric, double value, double tolerance) in trace.Calculate(new Period(from, until)))
        {
            if (run.Periods!.End.TotalSeconds < until || run[metric] is null) continue;
            Assert.That(run[$"{metric}:{period.Name}"], Is.EqualTo(value).Within(tolerance), metric + context);
        }

        foreach (string metric in RequestedPeriods.Metrics.Select(metric => metric.Name))
        {
            CensoredValue? whole = run.Find(metric), fromStart = run.Find($"{metric}:0s..");
            Assert.That(fromStart?.Value, Is.EqualTo(whole?.Value).Within(1e-9), $"{metric}:0s..{context}");
            Assert.That(fromStart?.Censoring, Is.EqualTo(whole?.Censoring), $"{metric}:0s..{context}");

            // A warm-up that outlasts a halted chain leaves the metric itself unmeasured.
            if (whole is null || longer[metric] is null) continue;
            CensoredValue? first = run.Find($"{metric}:{period.Name}"), later = longer.Find($"{metric}:{period.Name}");
            Assert.That(later?.Value,
                first is { } known ? Is.InRange(known.Low - 1e-9, known.High + 1e-9) : (Constraint)Is.Null,
                $"longer {metric}{context}");
        }
    }

    private static (Measurement, PeriodTrace) Run(string[] requested, string[] keys)
    {
        PlannedRun planned = Planned(keys)[0];
        RunSpec spec = planned.Spec with { RequestedPeriods = requested };
        RunObserver observer = new(planned.Key, spec, planned.Scenario.WarmupViews);
        PeriodTrace trace = new(spec);
        Measurement run = observer.Measure(Simulation.Run(spec, [observer, trace]));
        return (RunCompletion.CompleteAlone(planned, run), trace);
    }
}
