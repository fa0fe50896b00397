namespace FlowSim.Tests.Pictures;

/// <summary>The downsampled heights of a process, and their place in a run's timeline.</summary>
public sealed class ExecutedHeightsTests
{
    [Test]
    public void A_steady_pace_needs_two_points_and_a_pause_keeps_its_ends()
    {
        ExecutedHeights heights = new(0, 0);
        for (int block = 1; block <= 100; block++) heights.Add(StepSeries.FromMilliseconds(800 * block), block);
        Assert.That(heights.Points.Select(point => point.Height), Is.EqualTo((long[])[1, 100]));

        for (int block = 101; block <= 200; block++)
            heights.Add(StepSeries.FromMilliseconds(200_000 + 100 * block), block);
        Assert.That(heights.Points.Select(point => point.Height),
            Is.EqualTo((long[])[1, 100, 101, 200]).Within((long)ExecutedHeights.FirstTolerance));
    }

    [Test]
    public void The_line_through_the_points_stays_near_every_execution([Range(1, 20)] int seed)
    {
        ExecutedHeights.Point[] all = Executions(new Random(seed), 300);
        ExecutedHeights heights = Downsampled(all);
        TimeLine line = new("", Pen.Chain, [.. heights.Points.Select(point => (double[])[point.At, point.Height])]);

        Assert.That(heights.Points, Is.SubsetOf(all).And.Count.LessThan(all.Length / 3));
        Assert.That(all.Select(point => line.ValueAt(point.At) - point.Height),
            Is.All.EqualTo(0).Within(ExecutedHeights.FirstTolerance + 1e-9));
    }

    [Test]
    public void A_long_process_keeps_its_ends_within_the_capacity()
    {
        ExecutedHeights.Point[] all = Executions(new Random(1), 100_000);
        IReadOnlyList<ExecutedHeights.Point> kept = Downsampled(all).Points;
        Assert.That(kept, Has.Count.InRange(ExecutedHeights.Capacity / 8, ExecutedHeights.Capacity));
        Assert.That((kept[0], kept[^1]), Is.EqualTo((all[0], all[^1])));
    }

    [Test]
    public void Only_a_timeline_with_heights_has_the_second_version([Values] bool hasHeights)
    {
        RecordedTimeline timeline = new();
        timeline.Texts.Add("a note");
        if (hasHeights) timeline.Executions.Add(Downsampled(Executions(new Random(2), 50)));
        byte[] packed = timeline.Pack();
        RecordedTimeline read = RecordedTimeline.Of(packed)!;

        Assert.That(packed[0], Is.EqualTo(hasHeights ? 2 : 1));
        Assert.That(read.Texts, Is.EqualTo(timeline.Texts));
        Assert.That(read.Executions.Select(heights => (heights.Node, heights.Image)),
            Is.EqualTo(timeline.Executions.Select(heights => (heights.Node, heights.Image))));
        Assert.That(read.Executions.Select(heights => heights.Points),
            Is.EqualTo(timeline.Executions.Select(heights => heights.Points)));
    }

    private static ExecutedHeights Downsampled(ExecutedHeights.Point[] all)
    {
        ExecutedHeights heights = new(3, 1);
        foreach (ExecutedHeights.Point point in all) heights.Add(StepSeries.FromMilliseconds(point.At), point.Height);
        return heights;
    }

    /// <summary>Blocks at an uneven pace, with rare pauses.</summary>
    private static ExecutedHeights.Point[] Executions(Random random, int count)
    {
        long at = 0;
        return [.. Enumerable.Range(1, count).Select(height =>
            new ExecutedHeights.Point(at += random.Next(30) == 0 ? 20_000 : random.Next(1, 1_600), height))];
    }
}
