using System.Text.RegularExpressions;
using FlowSim.Analysis.Comparison;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Regression;

/// <summary>
/// The divergence window and node counts that a run's metrics refer to. A baseline stores them as a plan line.
/// </summary>
/// <param name="Period">The divergence window, in real time.</param>
/// <param name="Executors">The number of execution nodes.</param>
/// <param name="Verifiers">The number of verification nodes.</param>
internal sealed record CountedWindow(string Period, int Executors, int Verifiers)
{
    public const string Mark = "counted in: ";

    private static readonly Regex Form = new($"^{Mark}(.+); execution ([0-9]{{1,9}}), verification ([0-9]{{1,9}})$");

    public string Line =>
        FormattableString.Invariant($"{Mark}{Period}; execution {Executors}, verification {Verifiers}");

    /// <summary>Converts a window in simulated time to real time, and adds the scenario's node counts.</summary>
    public static CountedWindow Of(DivergenceWindow window, Scenario scenario)
    {
        return new CountedWindow(WindowFormat.Format(new Window(Real(window.From), Real(window.Until)))
            + (window.LastHeight is { } last ? FormattableString.Invariant($" (last height {last})") : ""),
            scenario.Nodes.Count(node => node.Role == Role.Execution),
            scenario.Nodes.Count(node => node.Role == Role.Verification));

        SimTime Real(SimTime at) => scenario.Compression?.RealTime(at) ?? at;
    }

    /// <summary>Parses a run's stored window; null without an upgrade, or if it is not stored.</summary>
    public static CountedWindow? Of(BaselineRun run) =>
        run.Plan.Select(line => Form.Match(line)).FirstOrDefault(match => match.Success) is { Groups: var parts }
            ? new CountedWindow(parts[1].Value, int.Parse(parts[2].ValueSpan, CultureInfo.InvariantCulture),
                int.Parse(parts[3].ValueSpan, CultureInfo.InvariantCulture))
            : null;

    /// <summary>Describes how a run's divergence window changed; null if unchanged or unknown.</summary>
    public static string? Change(ComparedRun run) => run is { Before: not null, Now: not null }
        && Of(run.Before) is { Period: var before } && Of(run.Now) is { Period: var now }
        && before != now
            ? $"the divergence window changed from {before} to {now}"
            : null;
}
