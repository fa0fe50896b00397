using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Renders the result of a fit for the terminal and as an HTML report.</summary>
internal static class FitText
{
    private static readonly (AssumptionVerdict Verdict, string Heading)[] Headings =
    [
        (AssumptionVerdict.Contradicted, "Contradicted assumptions"),
        (AssumptionVerdict.Settled, "Confirmed assumptions"), (AssumptionVerdict.Open, "Open assumptions"),
    ];

    /// <summary>The opening lines: view time, node count and lost views, all known without simulation.</summary>
    public static string Lead(FitResult result) =>
        FormattableString.Invariant($"View time: {result.Known.ViewSeconds:F3} s ({result.Known.ViewFrom}).\n")
        + FormattableString.Invariant($"Consensus nodes: {result.Known.Leaders} ({result.Known.LeadersFrom}).")
        + (result.Data.Chain.Lost is { } lost
            ? FormattableString.Invariant($"\nLost views (without a finalized block): {lost:0.0} per 1,000.")
            : "");

    /// <summary>Formats an assumption's verdict: which alternatives fit, and which are ruled out.</summary>
    public static string Answer(Indication finding)
    {
        string[] remaining = [.. finding.Left.Select(choice => choice.Name)];
        string[] rejected = [.. finding.Out.Select(choice => choice.Name)];
        string range = finding.Range is { } cost ? $"; 95 % CI {Text(cost)}" : "";
        return remaining.Length > 0
            ? JoinWithOr(remaining) + (rejected.Length == 0 ? "" : $", not {JoinWithOr(rejected)}") + range
            : $"between {string.Join(" and ", ListMixedChoices(finding))}; each alone is ruled out{range}";
    }

    /// <summary>Whether the fitted profile reproduces the data, and if not, why.</summary>
    public static string Reproduction(FitResult result) => result.Check switch
    {
        { IsDisturbed: true } => "The fitted profile does not reproduce the data: views were lost throughout, so the "
            + "block intervals show outages, which a profile does not have. Fetch a period without lost views, or use "
            + "'flowsim relive' to find the offline nodes.",
        { MissesRate: true } check => FormattableString.Invariant(
            $"The fitted profile does not reproduce the data: its blocks take {check.SimulatedSeconds:F3} s, not ")
            + FormattableString.Invariant($"{check.ViewSeconds:F3} s. Check the flags and the number of nodes."),
        { MissesStatistics: true } check => FormattableString.Invariant(
            $"The fitted profile does not reproduce the data: it is off by {Math.Sqrt(check.Distance!.Value
                / check.Statistics):F1} standard errors per statistic. ") + (result.Fit!.Misfit <= 1
                ? "A mix of the open alternatives would; more data, --flags and --gains narrow them down."
                : check.SimulatedSeconds is null
                ? "Likely causes: a route change during the pings, or several paths in one series."
                : "Likely causes: slow or offline nodes, clock skew, another number of nodes, or other flags."),
        { SimulatedSeconds: null } => "The fitted profile reproduces the ping times; pings test only jitter.",
        _ => "The fitted profile reproduces the data within sampling and model error"
            + (result.Data.Steady.Dropped > 0 ? ", outages excluded." : "."),
    };

    /// <summary>Describes how the fit treated the nodes' flags and controller gains.</summary>
    public static string Parameters(FitResult result)
    {
        if (result.Unknown.Count == 0) return "as given.";
        string[] estimated = [.. result.Unknown.Where(entry => entry.Value != entry.Parameter.Levels[0])
            .Select(entry => $"{entry.Parameter.Key} {entry.Parameter.Text(entry.Value)}")];
        return $"{Words.List([.. result.Unknown.Select(entry => entry.Parameter.Key)])} "
            + $"{(result.Unknown.Count == 1 ? "was" : "were")} treated as unknown."
            + (estimated.Length == 0 ? "" : $" Estimates in the profile: {Words.List(estimated)}.")
            + (result.Known.DiffersFromProfile ? " Unknown limits and timeouts follow the measured view time." : "")
            + " The profile's values are not confirmed; pass the real ones with --flags and --gains to decide more.";
    }

    public static Sheet Page(string title, FitResult result) => new(title, Lead(result).Replace('\n', ' '),
        [
            new SheetPart("Does the fitted profile reproduce the data?", Reproduction(result) + Caveat(result.Fit)),
            .. Sections(result.Fit).Select(section => new SheetPart(section.Heading,
                section.Findings.Length == 0 ? "None." : "")
            {
                Points = [.. section.Findings.Select(finding =>
                    (finding.Assumption.Name,
                        $"{Answer(finding)}. Why it is uncertain: {finding.Assumption.Because}."))],
            }),
            new SheetPart("Flags and gains", Parameters(result)),
            .. result.Fit is not { } fit ? (SheetPart[])[] :
            [
                new SheetPart("Compared statistics", "Simulated values are those of the model that was varied.")
                {
                    Table =
                    [
                        ["Statistic", "measured", "simulated"],
                        .. fit.Figures.Select(
                            figure => (string[])[figure.Name, Text(figure.Measured), Text(figure.Simulated)]),
                    ],
                },
            ],
            result.Data.Use.Part,
        ],
        [
            $"Simulated with {Build.Name}. A value is ruled out only if no combination of the other assumptions and "
                + "of the unknown flags and gains explains the data with it.",
            .. result.Data.Chain.Notes,
        ]);

    /// <summary>
    /// The model's predictions of flow-go metrics that were not fitted, as text to compare with the network's
    /// dashboard.
    /// </summary>
    public static string Predicted(Fit fit)
    {
        string[] known = [.. fit.Figures.Select(figure => figure.Name)];
        string[] figures = [.. MetricCatalogue.All
            .Where(metric => metric is { FlowGo: not null, IsHeadline: true, IsHiddenIfUnmeasured: false }
                && !known.Any(name => name.Contains(metric.FlowGo!))
                && fit.Held.Runs.Any() && fit.Held.Runs.All(run => run[metric.Name] is not null))
            .Select(metric => FormattableString.Invariant($"{metric.FlowGo} {fit.Held.Runs.Average(run =>
                run[metric.Name]!.Value):0.###} ({metric.DisplayName}, {metric.Unit})"))];
        return figures.Length == 0 ? "nothing that was simulated" : string.Join("; ", figures);
    }

    public static void Write(TextWriter output, FitResult result)
    {
        output.Write($"{Reproduction(result)}{Caveat(result.Fit)}\n");
        foreach ((string heading, Indication[] findings) in Sections(result.Fit))
        {
            output.Write(findings.Length == 0 ? $"{heading}: none\n" : $"{heading}:\n");
            foreach (Indication finding in findings) output.Write($"  {finding.Assumption.Name}: {Answer(finding)}\n");
        }

        output.Write($"Flags and gains: {Parameters(result)}\n");
    }

    private static string Caveat(Fit? fit) =>
        fit is { IsWithdrawn: true } ? " No verdict was confirmed by simulation, so all assumptions remain open."
        : fit is null or { MatchesNoModel: true } ? " No candidate model matches, so all assumptions remain open."
        : fit.Misfit > 1 ? " Even the closest candidate model misses the data; the verdicts allow for that." : "";

    private static IEnumerable<(string Heading, Indication[] Findings)> Sections(Fit? fit) =>
        fit is null or { MatchesNoModel: true } ? []
        : Headings.Select(
            entry => (entry.Heading, fit.Findings.Where(finding => finding.Verdict == entry.Verdict).ToArray()));

    private static IEnumerable<string> ListMixedChoices(Indication finding) => finding.Assumption.Choices
        .Where((_, i) => finding.Weights[i] > 0.05).Select(choice => choice.Name);

    private static string Text(CostRange cost)
    {
        string Milliseconds(double? seconds) => FormattableString.Invariant($"{1000 * seconds:0.##}");
        return cost.Low is null ? $"{Milliseconds(cost.High)} ms or less"
            : cost.High is null ? $"{Milliseconds(cost.Low)} ms or more"
            : $"{Milliseconds(cost.Low)} to {Milliseconds(cost.High)} ms";
    }

    private static string JoinWithOr(string[] names) =>
        names.Length < 2 ? names[0] : $"{string.Join(", ", names.SkipLast(1))} or {names[^1]}";

    private static string Text(double figure) => figure.ToString("F3", CultureInfo.InvariantCulture);
}
