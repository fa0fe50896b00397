using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Answers whether the network halts, covering planned stops, temporary stalls and permanent halts.</summary>
/// <param name="planned">The outcome of the planned upgrade.</param>
/// <param name="isStop">Whether the plan stops all nodes, as in a spork.</param>
/// <param name="certain">A failure predicted without simulation, which leads the answer; null if there is none.</param>
internal sealed class FirstAnswer(RunbookResult planned, bool isStop, string? certain)
{
    internal const string AsPlanned = "if all goes as planned";

    /// <summary>The answer if the network did not return from a planned stop.</summary>
    internal const string Unplanned = "Yes, and it may not recover from the planned stop.";

    private readonly int n = planned.Runs.Count;
    private readonly double[] pauses = [.. planned.Pauses.Order()];

    /// <summary>The answer to "Will the network halt?", conclusion first.</summary>
    public string Text => string.Join(' ', ((string[])[certain ?? Gist(), Paused(), Halted(), Unsealed(), Never()])
        .Where(sentence => sentence.Length > 0));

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

    private string Stop() => planned.Stuck > 0 ? Unplanned
        : Downtime(pauses) ?? "Yes, as planned.";

    private string Gist() =>
        isStop ? Stop()
        : planned.Halted > 0 ? "Possibly, and without recovering."
        : planned.Unsealed > 0 ? "Finalization stays live, but sealing may halt."
        : Outages == n ? "It stalls, but resumes."
        : Outages > 0 ? "It may stall, but resumes."
        : $"No, {Condition}.";

    private string Paused() => pauses.Length == 0 || isStop ? ""
        : pauses.Length == n
            ? $"Finalization stalls for {Words.Time(Median.Compute(pauses, "s")!.Value)} (median), then resumes."
            : $"{In(pauses.Length)} finalization stalled for up to {Words.Time(pauses[^1])}, then resumed.";

    private string Halted() => planned.Halted == 0 ? ""
        : $"{In(planned.Halted)} finalization halted and had not resumed by the end.";

    private string Unsealed() => planned.Unsealed == 0 ? ""
        : $"{In(planned.Unsealed)} sealing halted and had not resumed by the end.";

    private string Never() => isStop || pauses.Length + planned.Halted > 0 ? ""
        : $"Finalization never stalled in {Words.Count(n, "run")}; rare halts may have been missed.";

    private string In(int runs) => FormattableString.Invariant($"In {runs} of {Words.Count(n, "run")}");
}
