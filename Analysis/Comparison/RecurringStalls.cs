using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>Finds the short stalls that make an outage together: a minute within any two, in one stage and cluster.
/// </summary>
/// <remarks>A stall's planned part does not count, nor do its next 10 s, which a few timeouts explain.</remarks>
internal static class RecurringStalls
{
    private const double WindowSeconds = 120;

    /// <summary>The stalls in the same order, with their <see cref="RunStall.RecurringSeconds"/>.</summary>
    /// <param name="stalls">A run's stalls by their start, with the halts marked.</param>
    public static RunStall[] Mark(RunStall[] stalls)
    {
        RunStall[] marked = [.. stalls];
        IEnumerable<Counted[]> seriesByStage =
            from entry in stalls.Index()
            where entry.Item is { IsHalt: false, IsOutage: false, IsPlanned: false, Start: not null }
            let counted = Count(entry.Index, entry.Item)
            where counted.From < counted.Until
            group counted by (entry.Item.Stage, entry.Item.Simulated.Cluster) into same
            select same.ToArray();
        foreach (Counted[] series in seriesByStage)
        {
            // Some worst window begins with a stall.
            for (int first = 0; first < series.Length; first++)
            {
                double end = series[first].From + WindowSeconds;
                Counted[] within = [.. series.Skip(first).TakeWhile(stall => stall.From < end)];
                double seconds = within.Sum(stall => Math.Min(stall.Until, end) - stall.From);
                if (seconds < Stall.OutageSeconds) continue;
                foreach (int index in within.Select(stall => stall.Index))
                {
                    if (!(marked[index].RecurringSeconds > seconds))
                        marked[index] = marked[index] with { RecurringSeconds = seconds };
                }
            }
        }

        return marked;
    }

    private static Counted Count(int index, RunStall stall)
    {
        double start = stall.Start!.Value.TotalSeconds;
        return new Counted(index, start + stall.PlannedSeconds + Stall.ShortestReported.TotalSeconds,
            start + stall.LengthByWaits.Seconds.Value);
    }

    /// <summary>The part of a stall that counts, in real seconds.</summary>
    private readonly record struct Counted(int Index, double From, double Until);
}
