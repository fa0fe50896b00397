using Choices = FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Periods;

/// <summary>The shortcuts with which a log answers for one window after another.</summary>
public sealed class SampleLogTests
{
    [Test]
    public void A_window_has_the_same_waits_whatever_was_asked_before()
    {
        Choices draw = new(1);
        TimedSample[] samples = [.. Enumerable.Range(0, 600).Select(_ =>
        {
            SimTime at = SimTime.Zero + SimDuration.FromMilliseconds(draw.Below(300_000));
            return new TimedSample(at, at + SimDuration.FromMilliseconds(draw.Below(3_000)),
                State: draw.Chance(1) ? SampleState.Open : SampleState.Final);
        })];
        SampleLog log = new();
        foreach (TimedSample sample in samples) log.Add(sample);

        foreach (int from in Enumerable.Range(0, 20).Select(step => 10 * step).Append(0))
        {
            Window window = new(SimTime.FromSeconds(from), SimTime.FromSeconds(from + 120));
            Waits found = log.WaitsIn(new TimeSpans([window], SimTime.FromSeconds(400)));
            Waits expected = SampleLog.ToWaits(Array.FindAll(samples, sample => window.Contains(sample.At)));
            double[] levels = [0, 0.5, 0.99, 1];
            Assert.That(levels.Select(found.Quantile), Is.EqualTo(levels.Select(expected.Quantile)), $"from {from} s");
        }
    }
}
