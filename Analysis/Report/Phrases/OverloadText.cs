using FlowSim.Analysis.Measures;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The wording of overloads.</summary>
internal static class OverloadText
{
    private const int MaxDecimals = 3;

    private static readonly Notation Hundredths = Notation.WithDecimals(2, " s");

    public static string Stage(LoadedStage stage) => stage switch
    {
        LoadedStage.Inclusion => "the inclusion of collections",
        LoadedStage.Receipts => "the inclusion of receipts",
        _ => NameOf(stage),
    };

    /// <summary>For instance <c>execution was overloaded</c>.</summary>
    public static string Clause(IEnumerable<Overload> all)
    {
        string[] stages = [.. all.Select(one => one.Stage).Distinct().Order().Select(Stage)];
        return $"{Joined(stages, "and")} {(stages.Length == 1 ? "was" : "were")} overloaded";
    }

    /// <summary>For instance <c>9.2 chunks per second reached it, and its capacity is 8.3</c>.</summary>
    public static RichText Rates(Overload one)
    {
        // The capacity needs two significant digits, and the excess load one.
        double finest = Math.Min(one.Capacity / 10, one.Offered - one.Capacity);
        var rate = Notation.WithDecimals((int)Math.Clamp(-Math.Floor(Math.Log10(finest)), 0, MaxDecimals), "");
        (RichText capacity, RichText offered) = (rate.Text(one.Capacity), rate.Text(one.Offered));
        // A faster uplink would let the network send more.
        if (one.Stage is LoadedStage.Gossip) return $"nodes need at least {offered} Mbit/s, and have {capacity}";
        return $"{offered} {NameOf(one.Unit)} per second reached it, and its capacity is {capacity}";
    }

    public static RichText Capacity(Overload one) =>
        $"{Notation.TwoDigits("", 1).Text(one.Capacity)} {NameOf(one.Unit)}/s";

    /// <summary>A sentence on what occupies the verifiers' workers, after a space; empty for other stages.</summary>
    public static string Workers(Overload one) => one.Stage is not LoadedStage.Verification ? ""
        : $" Chunks wait for a free worker. Each holds one for {Hundredths.Text(one.PerChunk.Total)}: "
            + $"{Hundredths.Text(one.PerChunk.Tick)} until the request tick, {Hundredths.Text(one.PerChunk.Data)} for "
            + $"its data and {Hundredths.Text(one.PerChunk.Work)} to verify it.";
}
