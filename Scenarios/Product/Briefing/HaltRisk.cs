using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>How often an HCU halts sealing if operators follow the plan.</summary>
/// <param name="Change">What the release changes; null for nothing.</param>
/// <param name="Whole">The plan's halt rate on the whole node list.</param>
/// <param name="Compared">The comparison of procedures, on a reduced network; null without one.</param>
internal sealed record HaltRisk(string? Change, Frequency Whole, ProcedureComparison? Compared)
{
    /// <summary>The answer to "Will the network halt?".</summary>
    public string Text => Change is null && Whole.Events == 0
        ? "Not from the upgrade itself, if the release changes no chunk and has no bug."
        : (IsUnseen ? "It did not on a healthy network, even with every chunk changed." : "It can.")
            + $" If the release changes {Change ?? "no chunk"} and all operators follow the plan, sealing halts in "
            + $"{Risk()}.{Strained()} A bug or a mistake adds to this risk.";

    private bool IsUnseen => Whole.Events == 0 && Compared?.Of(Compared.Best)[0].Critical == 0;

    /// <summary>The estimate, unless the whole node list halts significantly more often. The reduced network then
    /// misses a cause.</summary>
    private string Risk() => Compared?.Of(Compared.Best)[0] is { Critical: { } critical } healthy
        && healthy.Risk(Compared.Share) is var risk && Whole.Rate!.Low <= risk.High
        && (critical > 0 || IsUnseen)
        ? Rate(risk, (critical == 0 ? "no critical chunk in "
            : Invariant($"estimated from a mean of {critical:0.##} critical chunks in "))
            + Words.Count(healthy.Runs.Count, "run"))
        : Rate(Whole.Rate!, $"{Runs(Whole)} with all nodes");

    /// <summary>A sentence on the condition with the highest risk; empty if none raises it.</summary>
    private string Strained() => Compared?.Of(Compared.Best).MaxBy(cell => cell.Risk(Compared.Share).Value)
        is { Strain: var strain } worst && strain != Strain.Healthy
        ? $" If {strain.Heading.ToLowerInvariant()}, it halts in "
            + (worst.IsEstimated ? $"about {Share(worst.Risk(Compared.Share).Value)}." : $"{Runs(worst.Halts)}.")
        : "";

    private static string Rate(Estimate risk, string source) => risk.Value switch
    {
        0 => $"at most {Share(risk.High)} of upgrades (95 % bound; {source})",
        1 => $"at least {Share(risk.Low)} of upgrades (95 % bound; {source})",
        _ => $"about {Share(risk.Value)} of upgrades (95 % CI: {Share(risk.Low)} to {Share(risk.High)}; {source})",
    };

    /// <summary>Formats a halt count: <c>3 of 30 runs</c>.</summary>
    public static string Runs(Frequency halts) => Invariant($"{halts.Events} of {Words.Count(halts.Total, "run")}");

    /// <summary>
    /// Formats a percentage, with two significant digits below 10 % so that a small risk does not read as none.
    /// </summary>
    public static string Share(double share) => share is > 0 and < 0.0995
        ? $"{(100 * share).ToString(Invariant($"F{-(int)Math.Floor(Math.Log10(100.5 * share)) + 1}"),
            CultureInfo.InvariantCulture)} %"
        : Invariant($"{100 * share:0} %");
}
