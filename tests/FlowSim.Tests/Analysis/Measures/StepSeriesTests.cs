namespace FlowSim.Tests.Timeline;

public sealed class StepSeriesTests
{
    [Test]
    public void A_downsampled_series_is_exact_at_its_resolution_and_in_its_stalls()
    {
        (StepSeries whole, StepSeries thin, Random random, long at) = (new(), new(capacity: 100), new(1), 0);
        for (int height = 1; height <= 5_000; height++)
        {
            at += height % 1_000 == 500 ? 10_001 : random.Next(1, 1_600);
            whole.Add(StepSeries.FromMilliseconds(at), height);
            thin.Add(StepSeries.FromMilliseconds(at), height);
        }

        SimTime end = StepSeries.FromMilliseconds(at + 20_000);
        SimTime[] exact = [.. whole.Stalls(end).Select(stall => stall.From),
            .. Enumerable.Range(0, 100).Select(i => StepSeries.FromMilliseconds(i * thin.Resolution))];
        Assert.That(thin.Steps, Has.Count.InRange(25, 100));
        Assert.That(thin.Stalls(end).ToArray(), Has.Length.EqualTo(6).And.EqualTo(whole.Stalls(end)));
        Assert.That(exact.Select(thin.At), Is.EqualTo(exact.Select(whole.At)));
    }

    [TestCase(999, 0, 1), TestCase(1_000, 5, 6), TestCase(19_999, 5, 6), TestCase(20_000, 7, 8), TestCase(99_000, 7, 8)]
    public void A_time_has_the_value_of_the_last_step_up_to_it(long milliseconds, long value, long next)
    {
        StepSeries series = new();
        // The second step ends a stall, so the third does not replace it.
        foreach ((int second, int height) in new[] { (1, 5), (20, 6), (20, 7) })
            series.Add(SimTime.FromSeconds(second), height);
        SimTime at = StepSeries.FromMilliseconds(milliseconds);
        Assert.That((series.At(at), series.NextValueAfter(at)), Is.EqualTo((value, next)));
    }

    [Test]
    public void A_course_unpacks_as_it_was()
    {
        RecordedTimeline course = new() { EndedAt = SimTime.FromSeconds(50) };
        course.Events.Add(new TimelineEvent(new SimTime(7), TimelineEventKind.ProtocolVersion, 408, 3, ulong.MaxValue));
        foreach ((int at, int leader) in new[] { (0, -1), (1, 300), (30, 2) })
            course.Leaders.Add(SimTime.FromSeconds(at), leader);

        RecordedTimeline read = RecordedTimeline.Of(course.Pack())!;
        Assert.That((read.EndedAt, read.Events.Single()), Is.EqualTo((course.EndedAt, course.Events[0])));
        Assert.That(read.Leaders.Steps, Is.EqualTo(course.Leaders.Steps));
    }
}
