using System.Text.RegularExpressions;
using FlowSim.Analysis.Comparison;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Regression;

/// <summary>
/// The denominators of a run's divergence metrics: the period around the upgrade in which they are counted (the
/// divergence window), and the numbers of nodes. A baseline stores them as one of the run's plan lines.
/// </summary>
/// <param name="Period">The window as text, in real (uncompressed) time.</param>
internal sealed record CountedWindow(string Period, int Executors, int Verifiers)
{
    public const string PlanLinePrefix = "counted in: ";

    private static readonly Regex PlanLinePattern =
        new($"^{PlanLinePrefix}(?<period>.+); execution (?<executors>[0-9]{{1,9}}), "
            + $"verification (?<verifiers>[0-9]{{1,9}})$");

    public string PlanLine =>
        FormattableString.Invariant($"{PlanLinePrefix}{Period}; execution {Executors}, verification {Verifiers}");

    /// <summary>Converts a window in simulated time to real time, and adds the scenario's node counts.</summary>
    public static CountedWindow Of(DivergenceWindow window, Scenario scenario)
    {
        string period = WindowFormat.Format(new Window(ToRealTime(window.From), ToRealTime(window.Until)));
        if (window.LastHeight is { } last) period += FormattableString.Invariant($" (last height {last})");
        return new CountedWindow(period,
            scenario.Nodes.Count(node => node.Role == Role.Execution),
            scenario.Nodes.Count(node => node.Role == Role.Verification));

        SimTime ToRealTime(SimTime at) => scenario.Compression?.RealTime(at) ?? at;
    }

    /// <summary>Parses a run's stored window; null without an upgrade, or if it is not stored.</summary>
    public static CountedWindow? Of(BaselineRun run)
    {
        Match? match =
            run.PlanLines.Select(line => PlanLinePattern.Match(line)).FirstOrDefault(candidate => candidate.Success);
        if (match is null) return null;
        return new CountedWindow(match.Groups["period"].Value, Number("executors"), Number("verifiers"));

        int Number(string group) => int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture);
    }

    /// <summary>Describes how a run's divergence window changed; null if unchanged or unknown.</summary>
    public static string? DescribeChange(ComparedRun run)
    {
        if (run.Before is null || run.Now is null) return null;
        if (Of(run.Before)?.Period is not { } before || Of(run.Now)?.Period is not { } now) return null;
        return before == now ? null : $"the divergence window changed from {before} to {now}";
    }
}
