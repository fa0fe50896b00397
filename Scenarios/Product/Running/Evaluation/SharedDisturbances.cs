using System.Security.Cryptography;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Faults;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Running;

/// <summary>Adds what a comparison needs to know of its sets' disturbances.</summary>
internal static class SharedDisturbances
{
    public static List<(PlannedRun, RunRecord)> Marked(List<(PlannedRun Run, RunRecord Record)> runs)
    {
        if (!runs.Exists(one => one.Record.Measurement.IsDisturbed)) return runs;
        Dictionary<string, string> plans = [];
        bool comparesRecovery = runs[0].Run.Scenario.NamedMetrics.Contains(Recovery.Time)
            && runs.Exists(one => one.Record.Measurement.Periods is { HasNewRecovery: true });
        return [.. runs.Select(one =>
            (one.Run, one.Record with { Measurement = Mark(one.Run, one.Record.Measurement) }))];

        Measurement Mark(PlannedRun planned, Measurement run)
        {
            if (run.Periods is not { HasDuring: true } periods) return comparesRecovery ? AsControl(run) : run;
            if (!plans.TryGetValue(planned.Set.Name, out string? plan))
                plans.Add(planned.Set.Name, plan = PlanOf(SpecOf(planned, runs[0].Run.Spec.Seed)));
            return run with { Periods = periods with { Plan = plan } };
        }
    }

    /// <summary>An undisturbed run has nothing to recover from, so it serves as the control of a change.</summary>
    private static Measurement AsControl(Measurement run) =>
        run is not { Periods.IsDisturbed: false, Halted: null } ? run : run with
        {
            Values = [.. run.Values, new MetricValue(Recovery.Time.Name, 0)],
            Periods = run.Periods with { HasNewRecovery = true },
        };

    /// <summary>The seed chooses the faulty nodes, so all sets need the same one.</summary>
    private static RunSpec SpecOf(PlannedRun run, ulong seed) =>
        run.Spec.Seed == seed ? run.Spec : Plan.BySeed(run.Scenario, run.Set, isWatched: false)(seed).Spec;

    /// <summary>A hash of what disturbs the network for a time. What an image or a live change sets is left out.
    /// </summary>
    private static string PlanOf(RunSpec spec)
    {
        List<object?> inputs =
        [
            .. spec.NodeFaults.Where(fault => Ends(fault.During)), .. spec.LinkFaults.Where(one => Ends(one.During)),
            .. (spec.Pipeline?.Workload.Steps ?? []).Where(step => Ends(step.During)),
            .. spec.LiveChanges.Where(one => one.Until > one.At).Select(one => one with { Values = [] }),
        ];
        if (spec.Upgrade is { } plan
            && (plan.Rollouts.Count + plan.Acts.Count + plan.Releases.Count > 0 || plan.MaySpork))
        {
            inputs.AddRange(plan.Rollouts.Select(rollout => rollout with { Image = 0 }));
            inputs.AddRange([.. plan.Acts, .. plan.Releases, plan.Strategy, plan.Operators, plan.Late, plan.Drain]);
        }

        return Convert.ToHexStringLower(SHA256.HashData(CanonicalForm.Json(inputs)));

        static bool Ends(Window during) => during.Until != SimTime.Never;
    }
}
