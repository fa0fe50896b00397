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
            .. spec.NodeFaults.Where(fault => IsTemporary(fault.During)),
            .. spec.LinkFaults.Where(fault => IsTemporary(fault.During)),
            .. (spec.Pipeline?.Workload.Steps ?? []).Where(step => IsTemporary(step.During)),
            .. spec.LiveChanges.Where(change => change.Until > change.At).Select(change => change with { Values = [] }),
        ];
        if (spec.Upgrade is { } upgrade
            && (upgrade.Rollouts.Count + upgrade.Acts.Count + upgrade.Releases.Count > 0 || upgrade.MaySpork))
        {
            inputs.AddRange(upgrade.Rollouts.Select(rollout => rollout with { Image = 0 }));
            inputs.AddRange([.. upgrade.Acts, .. upgrade.Releases, upgrade.Strategy, upgrade.Operators, upgrade.Late,
                upgrade.Drain]);
        }

        return Convert.ToHexStringLower(SHA256.HashData(CanonicalForm.Json(inputs)));

        static bool IsTemporary(Window during) => during.Until != SimTime.Never;
    }
}
