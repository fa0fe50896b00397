using static System.FormattableString;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>A quantity of a real network. Its values, such as the quantiles of a latency, share one verdict.</summary>
internal sealed record MeasuredQuantity(string Network, string Name);

/// <summary>All comparisons with the measurements of one quantity.</summary>
/// <param name="Families">The ids of the families that have its values.</param>
internal sealed record QuantityVerdict(
    MeasuredQuantity Quantity, IReadOnlyList<ValidationResult> Values, IReadOnlyList<string> Families)
{
    /// <summary>The quantity gets the first of these verdicts that any of its values has. So a miss outweighs any
    /// match, and a value that is evidence outweighs those that are not.</summary>
    private static readonly FigureVerdict[] Precedence =
    [
        FigureVerdict.Differs, FigureVerdict.Undecided, FigureVerdict.Agrees, FigureVerdict.Fit, FigureVerdict.Unlike,
    ];

    public FigureVerdict Verdict => Precedence.First(verdict => Values.Any(value => value.Verdict == verdict));

    /// <summary>Groups the comparisons with measurements by quantity, in report order.</summary>
    public static QuantityVerdict[] Group(IEnumerable<(IPublishedFigures Family, FamilyResult Result)> families) =>
    [
        .. from entry in families
           from finding in entry.Result.Findings
           where (finding.ReferenceOverride ?? entry.Family.ReferenceKind) == ReferenceKind.Measurements
           let quantity = finding.Quantity ?? new MeasuredQuantity(finding.Target.Source, finding.Target.Description)
           group (Finding: finding, Family: entry.Family.Id) by quantity into values
           select new QuantityVerdict(values.Key, [.. values.Select(value => value.Finding)],
               [.. values.Select(value => value.Family).Distinct()]),
    ];

    /// <summary>A simulated value's signed error in percent of the measured one; both values if that is 0.</summary>
    public static string FormatError(double simulated, double measured)
    {
        if (double.IsNaN(simulated)) return "not simulated";
        if (measured == 0) return Invariant($"{simulated:0.##} vs 0");
        return Invariant($"{100 * (simulated - measured) / Math.Abs(measured):+0.0;-0.0;0.0} %");
    }

    /// <summary>Each value's error, with its own verdict where that is not the quantity's.</summary>
    public string FormatErrors() => string.Join("; ", Values.Select(value =>
    {
        string error = $"{value.Label} {FormatError(value.Simulated.Value, value.Target.Expected)}".TrimStart();
        return value.Verdict == Verdict ? error : $"{error} ({ValidationReport.FormatVerdict(value.Verdict)})";
    }));
}
