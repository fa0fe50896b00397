using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>A time in the runs of one set and condition, as their median.</summary>
internal sealed record TypicalTime(FindingScope Scope, SampleValue Median)
{
    /// <summary>A time of each set and condition that has it.</summary>
    public static IEnumerable<TypicalTime> List(ScenarioResult result, OutcomeValue name) =>
        from sample in result.Outcomes
        let median = sample[name]
        where median is not null
        select new TypicalTime(sample.Scope, median);

    /// <summary>A fact for each time. Those that are not clearly apart share a grade, but a bound joins no exact value.
    /// </summary>
    /// <param name="say">Words a time.</param>
    public static Fact[] ToFacts(IEnumerable<TypicalTime> times, string topic, Func<RichText, RichText> say)
    {
        var longestFirst = times.Where(time => time.Median.Never is null).OrderByDescending(time => time.Median.Value);
        List<List<TypicalTime>> grades = Outcomes.GroupNeighbours(longestFirst, StartsNewGrade);
        return [.. grades.SelectMany((same, grade) => same.Select(time => ToFact(time, grade)))];

        static bool StartsNewGrade(TypicalTime top, TypicalTime time) =>
            top.Median.ReadsLongerThan(time.Median) || top.Median.Bound != time.Median.Bound
            || top.Median.Value > HarmFindings.DistinctSizeRatio * Math.Abs(time.Median.Value) + 1;

        Fact ToFact(TypicalTime time, int grade) => new(time.Scope, topic, say(time.Median.Format().Words))
        { Size = time.Median.Format(), Grade = grade, Metric = time.Median.Metric };
    }

    /// <summary>The median latency after the last disturbance; null unless it clearly differs from that before the
    /// first. A median that falls on waits without an end has no value to compare.</summary>
    public static SampleValue? FindLastingChange(SampleOutcomes sample) =>
        sample[OutcomeValue.MedianLatencyBefore] is { Never: null } before
        && sample[OutcomeValue.MedianLatencyAfter] is { Never: null } after
        && (after.ReadsLongerThan(before) || before.ReadsLongerThan(after)) ? after : null;
}
