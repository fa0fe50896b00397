using System.Security.Cryptography;
using FlowSim.Faults;
using FlowSim.Scenarios.Planning;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Identifies a run's temporary disturbances: faults, load steps, gradual live changes and upgrade actions.
/// They divide a run into the periods before, during and after, so two sets' periods are comparable only if their
/// hashes are equal.</summary>
internal static class DisturbanceHash
{
    /// <summary>Hashes the disturbances. It leaves out which image a rollout installs and which values a live change
    /// sets, as those are what the sets compare.</summary>
    public static string Compute(RunSpec spec)
    {
        List<object?> inputs =
        [
            .. spec.NodeFaults.Where(fault => Ends(fault.During)),
            .. spec.LinkFaults.Where(fault => Ends(fault.During)),
            .. (spec.Pipeline?.Workload.Steps ?? []).Where(step => Ends(step.During)),
            .. spec.LiveChanges.Where(change => change.Until > change.At).Select(change => change with { Values = [] }),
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
