using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The wording of a lone set's control.</summary>
internal static class ControlText
{
    /// <summary>For instance <c>without faults and late operators</c>.</summary>
    public static string Without(IEnumerable<Mishap> mishaps) => $"without {Names(mishaps)}";

    public static string Names(IEnumerable<Mishap> mishaps) =>
        Strings.Joined(mishaps.Distinct().Order().Select(NameOf), "and");

    private static string NameOf(Mishap mishap) =>
        mishap is Mishap.ByzantineNodes ? "Byzantine nodes" : Strings.NameOf(mishap).Replace('-', ' ');
}
