using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Answers whether the network halts, covering planned stops, temporary stalls and permanent halts.</summary>
/// <param name="planned">The outcome of the planned upgrade.</param>
/// <param name="stopsAllNodes">Whether the plan stops all nodes, as in a spork.</param>
/// <param name="predictedFailure">A failure predicted without simulation, which leads the answer; null if there is
/// none.</param>
internal sealed class HaltAnswer(RunbookResult planned, bool stopsAllNodes, string? predictedFailure)
{
    internal const string AsPlanned = "if all goes as planned";

    /// <summary>The answer if the network did not return from a planned stop.</summary>
    internal const string NoRecoveryAnswer = "Yes, and it may not recover from the planned stop.";

    private readonly int runCount = planned.Runs.Count;
    private readonly double[] stallSeconds = [.. planned.FinalizationStallSeconds.Order()];

    /// <summary>The answer to "Will the network halt?", conclusion first.</summary>
    public string Text
    {
        get
        {
            string[] sentences =
            [
                predictedFailure ?? DescribeVerdict(), DescribeStalls(), DescribeHalts(), DescribeSealingHalts(),
                DescribeNoStall(),
            ];
            return string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
        }
    }

    /// <summary>The condition under which the answer is no.</summary>
    internal string Condition { get; init; } = AsPlanned;

    /// <summary>The runs whose stall is long enough to be a symptom.</summary>
    private int RunsWithLongStall =>
        stallSeconds.Count(seconds => seconds >= Analysis.Measures.Stall.OutageSeconds);

    /// <summary>The answer for a planned stop from which the network returned; null if no run measured it.</summary>
    internal static string? DescribePlannedStop(IReadOnlyList<double> stallSeconds)
    {
        if (Median.Compute([.. stallSeconds], "s") is not { } median) return null;
        (string typical, string longest) = (Words.Time(median.Value), Words.Time(stallSeconds.Max()));
        string spread = typical == longest ? ""
            : $" (median), and for {longest} in the slowest of {Words.Count(stallSeconds.Count, "run")}";
        return $"Yes, as planned: no new blocks for about {typical}{spread}.";
    }

    private string DescribeVerdict()
    {
        if (stopsAllNodes) return planned.StuckRunCount > 0 ? NoRecoveryAnswer : DescribePlannedStop(stallSeconds)
            ?? "Yes, as planned.";
        if (planned.FinalizationHaltCount > 0) return "Possibly, and without recovering.";
        if (planned.SealingHaltCount > 0) return "Finalization stays live, but sealing may halt.";
        if (RunsWithLongStall == runCount) return "It stalls, but resumes.";
        return RunsWithLongStall > 0 ? "It may stall, but resumes." : $"No, {Condition}.";
    }

    private string DescribeStalls()
    {
        if (stallSeconds.Length == 0 || stopsAllNodes) return "";
        return stallSeconds.Length == runCount
            ? $"Finalization stalls for {Words.Time(Median.Compute(stallSeconds, "s")!.Value)} (median), then resumes."
            : $"{InRuns(stallSeconds.Length)} finalization stalled for up to "
                + $"{Words.Time(stallSeconds.Max())}, then resumed.";
    }

    private string DescribeHalts() => planned.FinalizationHaltCount == 0 ? ""
        : $"{InRuns(planned.FinalizationHaltCount)} finalization halted and had not resumed by the end.";

    private string DescribeSealingHalts() => planned.SealingHaltCount == 0 ? ""
        : $"{InRuns(planned.SealingHaltCount)} sealing halted and had not resumed by the end.";

    private string DescribeNoStall() => stopsAllNodes || stallSeconds.Length + planned.FinalizationHaltCount > 0 ? ""
        : $"Finalization never stalled in {Words.Count(runCount, "run")}; rare halts may have been missed.";

    private string InRuns(int runs) => FormattableString.Invariant($"In {runs} of {Words.Count(runCount, "run")}");
}
