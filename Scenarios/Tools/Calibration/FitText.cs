using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Words the result of <c>flowsim fit</c>, which tests a profile's assumptions against a real network's data,
/// for the terminal and the HTML report.</summary>
internal static class FitText
{
    private static readonly (AssumptionVerdict Verdict, string Heading)[] Headings =
    [
        (AssumptionVerdict.Contradicted, "Contradicted assumptions"),
        (AssumptionVerdict.Settled, "Confirmed assumptions"), (AssumptionVerdict.Open, "Open assumptions"),
    ];

    /// <summary>The opening lines: view time, node count and lost views, all known without simulation.</summary>
    public static string FormatOpening(FitResult result) =>
        FormattableString.Invariant($"View time: {result.Known.ViewSeconds:F3} s ({result.Known.ViewTimeSource}).\n")
        + FormattableString.Invariant($"Consensus nodes: {result.Known.Leaders} ({result.Known.LeadersSource}).")
        + (result.Data.Chain.LostViewsPerThousand is { } lost
            ? FormattableString.Invariant($"\nLost views (without a finalized block): {lost:0.0} per 1,000.")
            : "");

    /// <summary>Formats an assumption's verdict: which alternatives fit, and which are ruled out.</summary>
    public static string FormatVerdict(AssumptionTest finding)
    {
        string[] remaining = [.. finding.RemainingChoices.Select(choice => choice.Name)];
        string[] rejected = [.. finding.RejectedChoices.Select(choice => choice.Name)];
        string range = finding.Range is { } cost ? $"; 95 % CI {Format(cost)}" : "";
        // Only a mixture of the choices fits.
        if (remaining.Length == 0)
            return $"between {string.Join(" and ", ListMixedChoices(finding))}; each alone is ruled out{range}";
        return JoinWithOr(remaining) + (rejected.Length == 0 ? "" : $", not {JoinWithOr(rejected)}") + range;
    }

    /// <summary>Whether the fitted profile reproduces the data, and if not, why.</summary>
    public static string DescribeReproduction(FitResult result) => result.Check switch
    {
        { IsDisturbed: true } => "The fitted profile does not reproduce the data: views were lost throughout, so the "
            + "block intervals show outages, which a profile does not have. Fetch a period without lost views, or use "
            + "'flowsim relive' to find the offline nodes.",
        { MissesRate: true } check => FormattableString.Invariant(
            $"The fitted profile does not reproduce the data: its blocks take {check.SimulatedSeconds:F3} s, not ")
            + FormattableString.Invariant($"{check.ViewSeconds:F3} s. Check the flags and the number of nodes."),
        { MissesStatistics: true } check => DescribeMisfit(check, result.Fit!),
        { SimulatedSeconds: null } => "The fitted profile reproduces the ping times; pings test only jitter.",
        _ => "The fitted profile reproduces the data within sampling and model error"
            + (result.Data.Steady.DroppedCount > 0 ? ", outages excluded." : "."),
    };

    private static string DescribeMisfit(ProfileCheck check, Fit fit)
    {
        double errorsPerStatistic = Math.Sqrt(check.Distance!.Value / check.Statistics);
        string advice = check.SimulatedSeconds switch
        {
            _ when fit.Misfit <= 1 =>
                "A mix of the open alternatives would; more data, --flags and --gains narrow them down.",
            // Nothing was simulated, so only pings were compared.
            null => "Likely causes: a route change during the pings, or several paths in one series.",
            _ => "Likely causes: slow or offline nodes, clock skew, another number of nodes, or other flags.",
        };
        return "The fitted profile does not reproduce the data: it is off by "
            + FormattableString.Invariant($"{errorsPerStatistic:F1} standard errors per statistic. {advice}");
    }

    /// <summary>Describes how the fit treated the nodes' flags and controller gains.</summary>
    public static string DescribeParameters(FitResult result)
    {
        if (result.Unknown.Count == 0) return "as given.";
        // The first level is the most plausible value, which needs no mention.
        string[] estimated = [.. result.Unknown.Where(entry => entry.Value != entry.Parameter.Levels[0])
            .Select(entry => $"{entry.Parameter.Key} {entry.Parameter.Format(entry.Value)}")];
        return $"{Words.List([.. result.Unknown.Select(entry => entry.Parameter.Key)])} "
            + $"{(result.Unknown.Count == 1 ? "was" : "were")} treated as unknown."
            + (estimated.Length == 0 ? "" : $" Estimates in the profile: {Words.List(estimated)}.")
            + (result.Known.DiffersFromProfile ? " Unknown limits and timeouts follow the measured view time." : "")
            + " The profile's values are not confirmed; pass the real ones with --flags and --gains to decide more.";
    }

    public static Sheet CreateReport(string title, FitResult result)
    {
        List<SheetPart> parts =
        [
            new SheetPart("Does the fitted profile reproduce the data?", DescribeReproduction(result)
                + DescribeCaveat(result.Fit)),
            .. GroupByVerdict(result.Fit).Select(section => CreateVerdictPart(section.Heading, section.Findings)),
            new SheetPart("Flags and gains", DescribeParameters(result)),
        ];
        if (result.Fit is { } fit) parts.Add(CreateStatisticsPart(fit));
        parts.Add(result.Data.Use.ReportSection);
        string method = $"Simulated with {Build.Name}. A value is ruled out only if no combination of the other "
            + "assumptions and of the unknown flags and gains explains the data with it.";
        return new Sheet(title, FormatOpening(result).Replace('\n', ' '), [.. parts],
            [method, .. result.Data.Chain.Notes]);
    }

    private static SheetPart CreateVerdictPart(string heading, AssumptionTest[] findings) =>
        new(heading, findings.Length == 0 ? "None." : "")
        {
            Points = [.. findings.Select(finding =>
                (finding.Assumption.Name,
                    $"{FormatVerdict(finding)}. Why it is uncertain: {finding.Assumption.Because}."))],
        };

    private static SheetPart CreateStatisticsPart(Fit fit) =>
        new("Compared statistics", "Simulated values are those of the model that was varied.")
        {
            Table =
            [
                ["Statistic", "measured", "simulated"],
                .. fit.Statistics.Select(row => (string[])[row.Name, Format(row.Measured), Format(row.Simulated)]),
            ],
        };

    /// <summary>
    /// The model's predictions of flow-go metrics that were not fitted, as text to compare with the network's
    /// dashboard.
    /// </summary>
    public static string DescribePredictions(Fit fit)
    {
        string[] fittedNames = [.. fit.Statistics.Select(figure => figure.Name)];
        IReadOnlyList<Analysis.Measures.Measurement> runs = fit.BaseModel.Runs;
        string[] predictions =
        [
            .. from metric in MetricCatalogue.All
               where metric is { PrometheusName: not null, IsHeadline: true, IsHiddenIfUnmeasured: false }
               where !fittedNames.Any(name => name.Contains(metric.PrometheusName!))
               where runs.Any() && runs.All(run => run[metric.Name] is not null)
               let mean = runs.Average(run => run[metric.Name]!.Value)
               select FormattableString.Invariant(
                   $"{metric.PrometheusName} {mean:0.###} ({metric.DisplayName}, {metric.Unit})"),
        ];
        return predictions.Length == 0 ? "nothing that was simulated" : string.Join("; ", predictions);
    }

    public static void Write(TextWriter output, FitResult result)
    {
        output.Write($"{DescribeReproduction(result)}{DescribeCaveat(result.Fit)}\n");
        foreach ((string heading, AssumptionTest[] findings) in GroupByVerdict(result.Fit))
        {
            output.Write(findings.Length == 0 ? $"{heading}: none\n" : $"{heading}:\n");
            foreach (AssumptionTest finding in findings)
                output.Write($"  {finding.Assumption.Name}: {FormatVerdict(finding)}\n");
        }

        output.Write($"Flags and gains: {DescribeParameters(result)}\n");
    }

    private static string DescribeCaveat(Fit? fit) => fit switch
    {
        { IsWithdrawn: true } => " No verdict was confirmed by simulation, so all assumptions remain open.",
        null or { MatchesNoModel: true } => " No candidate model matches, so all assumptions remain open.",
        { Misfit: > 1 } => " Even the closest candidate model misses the data; the verdicts allow for that.",
        _ => "",
    };

    private static IEnumerable<(string Heading, AssumptionTest[] Findings)> GroupByVerdict(Fit? fit) =>
        fit is null or { MatchesNoModel: true } ? []
        : Headings.Select(
            entry => (entry.Heading, fit.Findings.Where(finding => finding.Verdict == entry.Verdict).ToArray()));

    private static IEnumerable<string> ListMixedChoices(AssumptionTest finding) => finding.Assumption.Choices
        .Where((_, i) => finding.Weights[i] > 0.05).Select(choice => choice.Name);

    private static string Format(ProcessingTimeInterval cost)
    {
        string Milliseconds(double? seconds) => FormattableString.Invariant($"{1000 * seconds:0.##}");
        if (cost.Low is null) return $"{Milliseconds(cost.High)} ms or less";
        if (cost.High is null) return $"{Milliseconds(cost.Low)} ms or more";
        return $"{Milliseconds(cost.Low)} to {Milliseconds(cost.High)} ms";
    }

    private static string JoinWithOr(string[] names) =>
        names.Length < 2 ? names[0] : $"{string.Join(", ", names.SkipLast(1))} or {names[^1]}";

    private static string Format(double figure) => figure.ToString("F3", CultureInfo.InvariantCulture);
}
