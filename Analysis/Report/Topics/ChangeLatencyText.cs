using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The latency before, during and after an upgrade or a live change, and what a run was too short for.
/// </summary>
internal static class ChangeLatencyText
{
    public const string Unmeasured = "unmeasured";

    public static Claims Of(ScenarioResult result)
    {
        ChangeLatency[] samples = IsTold(result) ? [.. ChangeLatency.All(result).Where(one => !one.IsOfRelease)] : [];
        return new Claims(Topic.Impact)
        {
            MayLead = false,
            Tables = samples is [] ? [] : [Table(result, samples)],
            Caveats = [("schedule", UnjudgedSchedule(result))],
        };
    }

    /// <summary>Whether the answer describes sets, and not a search, a map or a test of assumptions.</summary>
    public static bool IsTold(ScenarioResult result) => result.Subject.IsOfUpgrade()
        || result.Subject is AnswerSubject.Metrics or AnswerSubject.Rollout;

    /// <summary>When the phases are, and why any is unmeasured.</summary>
    /// <param name="isShown">Whether the table has a measure.</param>
    public static IEnumerable<string> Notes(ChangeLatency[] samples, Func<PhaseEstimates, bool> isShown)
    {
        string?[] periods =
        [
            Period("before", samples.Select(one => one.Phases.Before)),
            Period("during", samples.Select(one => one.Phases.During)),
            Period("after", samples.Select(one => one.Phases.After)),
        ];
        if (periods.OfType<string>().ToArray() is [_, ..] known)
            yield return $"In simulated time, {Strings.Joined(known, "and")}.";
        if (Lacks(one => one.Before))
            yield return "Before is unmeasured where the change came too early in the run, or never.";
        if (Lacks(one => one.During)) yield return "During is unmeasured where nothing completed in that time.";
        if (Lacks(one => one.After))
            yield return "After is unmeasured where a run halted, or ended too soon after the change and its backlog.";

        bool Lacks(Func<PhaseEstimates, IntervalEstimate?> phase) =>
            samples.Any(sample => sample.Measures.Where(isShown).Any(one => (phase(one)?.Runs ?? 0) < sample.Runs));
    }

    /// <summary>The number of runs behind a value, if some lack it.</summary>
    public static string Counted(Estimate median, ChangeLatency sample) =>
        median.N < sample.Runs ? Invariant($" (n={median.N})") : "";

    private static string? Period(string name, IEnumerable<RunPeriod?> periods)
    {
        RunPeriod[] known = [.. periods.OfType<RunPeriod>().Distinct()];
        if (known is []) return null;
        return $"{name} {(known.Length == 1 ? "is" : "lies within")} "
            + Invariant($"{known.Min(one => one.From):0} to {known.Max(one => one.Until):0} s");
    }

    private static SummaryTable Table(ScenarioResult result, ChangeLatency[] samples)
    {
        List<string> notes = [.. Notes(samples, _ => true)];
        if (result.TimeCompression is not null)
            notes.Add("Time is compressed, so the latency during the change is not that of the real schedule.");
        bool hasInterval = samples.Any(one => one.Runs >= Median.Fewest);
        return new SummaryTable(
            "Latency around the change, median over runs"
                + (hasInterval ? Invariant($" [{Median.Confidence * 100:0}% CI]") : ""),
            ["", "before", "during", Invariant($"worst {PeriodSums.PeakSeconds} s"), "after"],
            [
                .. from sample in samples
                   from one in sample.Measures
                   orderby one.Measure
                   select Row(result, sample, one),
            ], notes);
    }

    private static Prose[] Row(ScenarioResult result, ChangeLatency sample, PhaseEstimates one)
    {
        string name = sample.Set + (sample.Condition is null ? "" : $"@{sample.Condition}");
        return
        [
            $"{ImpactText.Label(one.Name)} [{one.Unit}]"
                + (result.Samples.Count > 1 ? PlainTable.GroupMark + name : ""),
            Cell(one.Medians.Before), Cell(one.Medians.During), Cell(one.Medians.Peak), Cell(one.Medians.After),
        ];

        Prose Cell(Estimate? median) =>
            median is null ? Unmeasured : ImpactText.Cell(median, one.Name) + Counted(median, sample);
    }

    private static Prose? UnjudgedSchedule(ScenarioResult result)
    {
        string[] sets = [.. result.Samples.Where(sample => sample.Runs.Any(ScheduleDrift.IsUnjudged))
            .Select(sample => sample.Scope.Set!).Distinct(StringComparer.Ordinal)];
        if (sets is []) return null;
        bool isAlways = sets.SelectMany(result.SamplesOf).All(sample => sample.Runs.All(ScheduleDrift.IsUnjudged));
        return $"{(isAlways ? "The" : "Some")} runs{(result.Sets.Count > 1 ? $" of {OverrideText.Named(sets)}" : "")} "
            + "end too soon after the last change of parameters to judge the schedule. Give them a longer 'duration'.";
    }
}
