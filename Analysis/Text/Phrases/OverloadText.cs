using FlowSim.Analysis.Measures;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Text;

/// <summary>The wording of overloads.</summary>
internal static class OverloadText
{
    private const int MaxDecimals = 3;

    private static readonly Notation Hundredths = Notation.WithDecimals(2, " s");

    public static string NameStage(LoadedStage stage) => stage switch
    {
        LoadedStage.Inclusion => "the inclusion of collections",
        LoadedStage.Receipts => "the inclusion of receipts",
        _ => NameOf(stage),
    };

    /// <summary>For instance <c>execution was overloaded</c>.</summary>
    public static string Clause(IEnumerable<Overload> all)
    {
        string[] stages = [.. all.Select(overload => overload.Stage).Distinct().Order().Select(NameStage)];
        return $"{Joined(stages, "and")} {(stages.Length == 1 ? "was" : "were")} overloaded";
    }

    /// <summary>For instance <c>9.2 chunks per second reached it, and its capacity is 8.3</c>.</summary>
    public static RichText Rates(Overload overload)
    {
        // The capacity needs two significant digits, and the excess load one.
        double resolution = Math.Min(overload.Capacity / 10, overload.Offered - overload.Capacity);
        var rate = Notation.WithDecimals((int)Math.Clamp(-Math.Floor(Math.Log10(resolution)), 0, MaxDecimals), "");
        (RichText capacity, RichText offered) = (rate.Text(overload.Capacity), rate.Text(overload.Offered));
        // A faster uplink would let the network send more.
        if (overload.Stage is LoadedStage.Gossip) return $"nodes need at least {offered} Mbit/s, and have {capacity}";
        return $"{offered} {NameOf(overload.Unit)} per second reached it, and its capacity is {capacity}";
    }

    public static RichText Capacity(Overload overload) =>
        $"{Notation.TwoDigits("", 1).Text(overload.Capacity)} {NameOf(overload.Unit)}/s";

    /// <summary>A sentence on what occupies the verifiers' workers, after a space; empty for other stages.</summary>
    public static string DescribeWorkers(Overload overload) => overload.Stage is not LoadedStage.Verification ? ""
        : $" Chunks wait for a free worker. Each holds one for {Hundredths.Text(overload.PerChunk.Total)}: "
            + $"{Hundredths.Text(overload.PerChunk.TickWait)} until the request tick, "
            + $"{Hundredths.Text(overload.PerChunk.DataWait)} for its data and "
            + $"{Hundredths.Text(overload.PerChunk.Work)} to verify it.";
}
