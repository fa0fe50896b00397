using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The main picture of a single run of an upgrade: the nodes' timelines above a chart of the chain's progress.
/// This record has only the chart, as the script takes the nodes from the replay's data.</summary>
internal sealed record RunPicture(TimeChart Progress) : Chart
{
    private const int SampleCount = 200;

    internal PlayedRun Played { get; private init; } = null!;

    /// <summary>Draws a run; null if its timeline was not recorded.</summary>
    public static RunPicture? Draw(PlayedRun? played)
    {
        if (played is not { Timeline: { } timeline }) return null;
        double end = played.End.TotalSeconds;
        List<TimeLine> lines = [HeightLine("finalized", Pen.NewImage, timeline.Finalized, 0, end)];
        if (played.HasPipeline) lines.Add(HeightLine("sealed", Pen.Sealed, timeline.Sealed, 0, end));
        TimeChart progress = new(Name: "", "block height", From: 0, end, lines)
        {
            TimeAxis = TimeChart.TimeAxisFor(isCompressed: played.Clock is not null),
            Strips = StripsOf(played),
        };
        return new RunPicture(progress) { Played = played };
    }

    /// <summary>A labelled line of heights between two times, at evenly spaced samples.</summary>
    public static TimeLine HeightLine(string name, Pen pen, StepSeries series, double from, double until)
    {
        IEnumerable<double> times = Enumerable.Range(0, SampleCount + 1)
            .Select(i => Math.Round(double.Lerp(from, until, (double)i / SampleCount), 2));
        return new TimeLine(name, pen,
            [.. times.Select(at => (double[])[at, series.At(StepSeries.FromMilliseconds((long)Math.Round(1e3 * at)))])])
        { Label = [name] };
    }

    /// <summary>A row for each rollout's waves, and for each stage that paused or stalled.</summary>
    public static TimeStrip[] StripsOf(PlayedRun played)
    {
        IEnumerable<TimeStrip> waves = RunEvents.Of(played).Rollouts.Select(rollout =>
            new TimeStrip("waves", [.. rollout.Select(wave => new TimeBand(wave.From, wave.Until, wave.Narrow))]));
        IEnumerable<TimeStrip> stalls =
            from stage in Result.StageStalls.Stages
            from isPlanned in (bool[])[true, false]
            let periods = Outage.Union(played.StallsOf(stage, isPlanned))
            where periods.Count > 0
            let name = stage is StalledStage.Finalization ? "finality" : Strings.NameOf(stage)
            select new TimeStrip($"{name} {(isPlanned ? "pauses" : "stalls")}", [.. periods.Select(BandOf)])
            { IsOfStalls = !isPlanned };
        return [.. waves, .. stalls];

        TimeBand BandOf(Outage stall) => new(stall.From.TotalSeconds, (stall.Until ?? played.End).TotalSeconds, "");
    }
}
