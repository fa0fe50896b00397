using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>Why some runs had slow transactions, or a long time to seal. Its public properties are the fields of
/// <c>waitCauses</c> in result.json.</summary>
/// <param name="Cause">What held up the longest wait; null if no recorded disruption accounts for half of it.</param>
/// <param name="Loss">The commonest reason for refused and lost transactions; null without any.</param>
/// <param name="Example">The run with the longest wait.</param>
internal sealed record WaitCause(string? Cause, string? Loss, int Runs, RunKey Example)
{
    /// <summary>The cause in the example, with its nodes.</summary>
    internal Blocker? Blocker { get; private init; }

    /// <summary>A sample's runs, counted by their causes, with the longest wait first.</summary>
    public static IEnumerable<WaitCause> FindAll(ScopedRuns sample) =>
        from run in sample.Runs
        where run is { Clock: null, ForkedSince: null }
        let blocker = RunWaits.FindBlocker(run)
        where blocker is not null || run[TransactionHarm.Slow.Name] > 0
        let loss = run.Health?.Fates?.Losses is [var commonest, ..] ? StallResult.NameOf(commonest.Reason) : null
        orderby RunWaits.ReadLongest(run)?.Value descending
        group (run.Key, blocker) by (Cause: StallResult.NameOf(blocker?.Cause), loss) into same
        let example = same.First()
        select new WaitCause(same.Key.Cause, same.Key.loss, same.Count(), example.Key) { Blocker = example.blocker };
}
