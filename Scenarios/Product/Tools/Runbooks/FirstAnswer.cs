using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Answers whether the network halts, covering planned stops, temporary stalls and permanent halts.</summary>
/// <param name="planned">The outcome of the planned upgrade.</param>
/// <param name="isStop">Whether the plan stops all nodes, as in a spork.</param>
/// <param name="predictedFailure">A failure predicted without simulation, which leads the answer; null if there is
/// none.</param>
internal sealed class FirstAnswer(RunbookResult planned, bool isStop, string? predictedFailure)
{
    internal const string AsPlanned = "if all goes as planned";

    /// <summary>The answer if the network did not return from a planned stop.</summary>
    internal const string Unplanned = "Yes, and it may not recover from the planned stop.";

    private readonly int runCount = planned.Runs.Count;
    private readonly double[] pauses = [.. planned.Pauses.Order()];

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
    private int Outages => pauses.Count(seconds => seconds >= Analysis.Comparison.RunStall.Minute);

    /// <summary>The answer for a planned stop from which the network returned; null if no run measured it.</summary>
    internal static string? Downtime(IReadOnlyList<double> pauses)
    {
        if (Median.Compute([.. pauses], "s") is not { } median) return null;
        (string usual, string longest) = (Words.Time(median.Value), Words.Time(pauses.Max()));
        string spread = usual == longest ? ""
            : $" (median), and for {longest} in the slowest of {Words.Count(pauses.Count, "run")}";
        return $"Yes, as planned: no new blocks for about {usual}{spread}.";
    }

    private string DescribeVerdict()
    {
        if (isStop) return planned.Stuck > 0 ? Unplanned : Downtime(pauses) ?? "Yes, as planned.";
        if (planned.Halted > 0) return "Possibly, and without recovering.";
        if (planned.Unsealed > 0) return "Finalization stays live, but sealing may halt.";
        if (Outages == runCount) return "It stalls, but resumes.";
        return Outages > 0 ? "It may stall, but resumes." : $"No, {Condition}.";
    }

    private string DescribeStalls()
    {
        if (pauses.Length == 0 || isStop) return "";
        return pauses.Length == runCount
            ? $"Finalization stalls for {Words.Time(Median.Compute(pauses, "s")!.Value)} (median), then resumes."
            : $"{InRuns(pauses.Length)} finalization stalled for up to {Words.Time(pauses.Max())}, then resumed.";
    }

    private string DescribeHalts() => planned.Halted == 0 ? ""
        : $"{InRuns(planned.Halted)} finalization halted and had not resumed by the end.";

    private string DescribeSealingHalts() => planned.Unsealed == 0 ? ""
        : $"{InRuns(planned.Unsealed)} sealing halted and had not resumed by the end.";

    private string DescribeNoStall() => isStop || pauses.Length + planned.Halted > 0 ? ""
        : $"Finalization never stalled in {Words.Count(runCount, "run")}; rare halts may have been missed.";

    private string InRuns(int runs) => FormattableString.Invariant($"In {runs} of {Words.Count(runCount, "run")}");
}
