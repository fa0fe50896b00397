using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Text;

/// <summary>Names the control of a scenario with one set: the same seeds, run without the faults and other
/// mishaps.</summary>
internal static class ControlText
{
    /// <summary>The control's name as a set. No user's set can begin with a parenthesis.</summary>
    public const string Set = "(control)";

    /// <summary>The heading of the control's column, or of the set's beside it.</summary>
    public static string Heading(ControlResult control, string? set) =>
        set is Set ? Without(control.Without) : "as written";

    /// <summary>For instance <c>without faults and late operators</c>.</summary>
    public static string Without(IEnumerable<Mishap> mishaps) => $"without {Names(mishaps)}";

    public static string Names(IEnumerable<Mishap> mishaps) =>
        Strings.Joined(mishaps.Distinct().Order().Select(NameOf), "and");

    private static string NameOf(Mishap mishap) =>
        mishap is Mishap.ByzantineNodes ? "Byzantine nodes" : Strings.NameOf(mishap).Replace('-', ' ');
}
