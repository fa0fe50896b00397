using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>The sentences on operators that studies and scripted upgrades share.</summary>
internal static class OperatorAssumptions
{
    /// <summary>Words a time that may be random, as in "10 s" or "a median of 2 min"; null without sets.</summary>
    public static string? DescribeTime<T>(PerSet<T> sets, Func<T, Quantiles> timeOf)
    {
        bool anyVaries = false;
        string? medians = sets.Time(set =>
        {
            Quantiles quantiles = timeOf(set);
            bool varies = quantiles.Value(0) != quantiles.Value(ulong.MaxValue);
            anyVaries |= varies;
            double seconds = Math.Round(quantiles.Value(Distributions.MedianDraw) / 1e9, digits: varies ? 0 : 3);
            return SimDuration.FromMilliseconds((long)Math.Round(seconds * 1e3));
        });
        return anyVaries ? $"a median of {medians}" : medians;
    }

    /// <summary>A sentence for each of the values that is given.</summary>
    /// <param name="section">The key under which a file writes <c>operators</c>.</param>
    public static IEnumerable<AssumptionRow> DescribeTimesAndLedger(
        string section, string? swapDelay, string? downtime, string? ledger = null)
    {
        if (swapDelay is not null)
            yield return $"Operators swap the software after {swapDelay}."
                .RestatingKeys($"{section}.operators.swap-delay");
        if (downtime is not null)
            yield return $"A restart takes {downtime}.".RestatingKeys($"{section}.operators.downtime");
        if (ledger is not null) yield return $"Execution nodes use {ledger}.";
    }

    /// <summary>A sentence on the sets that may restore a node; none without any.</summary>
    public static IEnumerable<AssumptionRow> DescribeRestoreLoading<T>(PerSet<T> sets, Func<T, Quantiles> load)
    {
        if (DescribeTime(sets, load) is { } time && !OldPlanning.RestoresWithoutLoading)
            yield return $"A restored execution node loads its state for {time}."
                .RestatingKeys("processing.load-state");
    }

    /// <summary>A sentence on the sets that may roll a node back; none without any.</summary>
    public static IEnumerable<string> DescribeRollbackLoading<T>(PerSet<T> sets, Func<T, Quantiles> load)
    {
        if (DescribeTime(sets, load) is { } time) yield return $"A rolled-back node loads its state for {time}.";
    }

    public static IEnumerable<string> DescribeRunbook<T>(PerSet<T> allSets, Func<T, WrittenRunbook?> runbookOf)
    {
        Runbook RunbookOf(T set) => runbookOf(set)!.Spec;
        if (allSets.Time(set => runbookOf(set)?.Spec.Alert.For) is not { } alert) yield break;
        PerSet<T> sets = allSets.Where(set => runbookOf(set) is not null);
        yield return $"Operators are alerted when a node fails, or when nothing is sealed for {alert}.";
        yield return $"A diagnosis takes {DescribeTime(sets, set => RunbookOf(set).Alert.Diagnosis)}, a bug's fix "
            + $"{sets.Time(set => RunbookOf(set).FixAfter)}, and a spork "
            + $"{sets.Time(set => RunbookOf(set).SporkAfter)}.";
        if (sets.Text(set => RunbookOf(set).TriesEmergencySealing ? "refusing verifiers" : null) is { } whom)
            yield return $"Emergency sealing overrides {whom}.";
    }
}
