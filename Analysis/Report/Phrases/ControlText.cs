using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The wording of a lone set's control.</summary>
internal static class ControlText
{
    /// <summary>Its name beside the set. No set's name can begin with a parenthesis.</summary>
    public const string Set = "(control)";

    /// <summary>The heading of the control's column, or of the set's beside it.</summary>
    public static string Heading(ControlResult control, string? set) =>
        set is not Set ? "as written" : control.Without is [_] ? Without(control.Without) : "control";

    /// <summary>For instance <c>without faults and late operators</c>.</summary>
    public static string Without(IEnumerable<Mishap> mishaps) => $"without {Names(mishaps)}";

    public static string Names(IEnumerable<Mishap> mishaps) =>
        Strings.Joined(mishaps.Distinct().Order().Select(NameOf), "and");

    private static string NameOf(Mishap mishap) =>
        mishap is Mishap.ByzantineNodes ? "Byzantine nodes" : Strings.NameOf(mishap).Replace('-', ' ');
}
