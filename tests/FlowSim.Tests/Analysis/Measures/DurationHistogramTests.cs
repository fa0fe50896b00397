namespace FlowSim.Tests.Analysis;

public sealed class DurationHistogramTests
{
    [Test]
    public void Distant_samples_keep_their_bins_in_a_merge()
    {
        int[] bins = [5000, 0, DurationHistogram.Bins - 1, 1023, 1024];
        DurationHistogram samples = new(), merged = new();
        foreach (int bin in bins) samples.Add(new SimDuration(bin * SimDuration.NanosecondsPerMillisecond));
        merged.Add(samples);
        Assert.That(Enumerable.Range(0, DurationHistogram.Bins + 1).Where(bin => merged.CountAt(bin) > 0),
            Is.EqualTo(bins.Order()));
        Assert.That(merged.Quantile(0.7), Is.EqualTo(5.0005).Within(1e-9));
    }
}
