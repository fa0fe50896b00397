using FlowSim.Analysis.Measures;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Report;

/// <summary>Gives a rollout's waves the numbers that they have in the scenario file.</summary>
/// <remarks>A study becomes one rollout per role, which lacks the waves that have no node of that role. These rollouts
/// share one timetable, so a wave's number is the rank of its planned start. Nodes that go one by one, and a role that
/// comes before or after them, count their own waves.</remarks>
internal static class WaveNumbers
{
    /// <summary>The wave in which a node switches to an image; null outside a rollout.</summary>
    public static WavePeriod? FindPeriod(
        IReadOnlyList<Rollout> rollouts, IEnumerable<WavePeriod> periods, int node, int image, SimTime at)
    {
        bool IsRunning(WavePeriod wave) => wave.From < at && (wave.Until is null || wave.Until >= at);
        bool RestartsNode(Rollout rollout) =>
            rollout.Restarts && rollout.Image == image && rollout.Nodes.Contains(node);
        return periods.LastOrDefault(wave => IsRunning(wave) && RestartsNode(rollouts[wave.Rollout]));
    }

    /// <summary>A wave's number (from 1, or 0 for canaries), the count of numbered waves, and whether its rollout
    /// counts them separately from the other rollouts.</summary>
    /// <returns>Null if it is no wave of a timetable.</returns>
    public static (int Number, int Of, bool IsApart)? NumberOf(IReadOnlyList<Rollout> rollouts, WavePeriod period)
    {
        (Rollout rollout, int wave) = (rollouts[period.Rollout], period.Wave);
        if (rollout.Procedure is not null) return null;
        int canaryWaves = rollout.Waves.TakeWhile(candidate => candidate is Wave.Canaries).Count();
        if (CountsOwnWaves(rollouts, period.Rollout)) return (Number: wave + 1, Of: rollout.Waves.Count, IsApart: true);
        Rollout[] peers = [.. rollouts.Where((candidate, index) =>
            candidate is { Restarts: true, Procedure: null } && candidate.Image == rollout.Image
                && !CountsOwnWaves(rollouts, index))];
        if (wave < canaryWaves) return (Number: 0, Of: 0, IsApart: false);

        // Without a timetable, the waves are numbered by their position.
        if (!peers.Any(IsTimed) || (rollout.Waves.Count > 1 && !IsTimed(rollout)))
            return (Number: wave - canaryWaves + 1, Of: rollout.Waves.Count - canaryWaves, IsApart: false);
        if (IsAtHeight(rollout)) return null;
        SimTime[] starts = [.. peers.Where(peer => !IsAtHeight(peer)).SelectMany(ListPlannedStarts).Distinct().Order()];
        int rank = Array.IndexOf(starts, ListPlannedStarts(rollout).ElementAt(wave - canaryWaves));
        return (Number: rank + 1, Of: starts.Length, IsApart: false);
    }

    /// <summary>Whether a rollout is outside the shared timetable: it waits for the previous one, the next one waits
    /// for it, or its nodes go one by one.</summary>
    private static bool CountsOwnWaves(IReadOnlyList<Rollout> rollouts, int index) => rollouts[index].AwaitsPrevious
        || rollouts.ElementAtOrDefault(index + 1) is { AwaitsPrevious: true }
        || rollouts[index] is { After: not null } or { Waves: [Wave.One, _, ..] }
        || (rollouts[index].Waves.Count > 1 && rollouts[index].Waves.All(wave => wave is Wave.Canaries));

    /// <summary>Restarts around an upgrade height, such as the verifiers', are no wave of the timetable.</summary>
    private static bool IsAtHeight(Rollout rollout) => rollout.NotBefore is not null && !IsTimed(rollout);

    private static bool IsTimed(Rollout rollout) => rollout.WaveTime > SimDuration.Zero;

    /// <summary>When the waves after the canaries are planned to begin.</summary>
    private static IEnumerable<SimTime> ListPlannedStarts(Rollout rollout)
    {
        SimTime at = rollout.From;
        if (rollout.Waves.Count == 0) yield return at;
        foreach (Wave wave in rollout.Waves)
        {
            if (wave is not Wave.Canaries) yield return at;
            at += rollout.WaveTime + wave.Soak;
        }
    }
}
