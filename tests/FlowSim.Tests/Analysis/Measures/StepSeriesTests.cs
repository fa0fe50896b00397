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
