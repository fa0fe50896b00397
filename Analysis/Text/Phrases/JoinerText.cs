using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Reports where the simulated share of joining nodes differs from the configured one.</summary>
internal static class JoinerText
{
    /// <summary>
    /// A sentence for each share that is off by at least half a percentage point, or by more than a factor of two.
    /// </summary>
    public static IEnumerable<string> Lines(IEnumerable<JoinerShare> shares) =>
        from share in shares
        where Math.Abs(share.Simulated - share.Written) >= 0.005 || IsFarOff(share)
        let verb = share.Joining == 1 ? "joins" : "join"
        select Invariant($"{share.Joining} of {share.Nodes} execution nodes {verb} in every run: ")
            + $"a simulated share of {Notation.Tenths.Text(share.Simulated)}, not the written "
            + $"{Notation.Written.Text(share.Written)}.";

    /// <summary>Whether the simulated and configured shares differ by more than a factor of two.</summary>
    private static bool IsFarOff(JoinerShare share) =>
        share.Simulated > 2 * share.Written || share.Written > 2 * share.Simulated;
}
