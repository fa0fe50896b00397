using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that rollouts wait for their nodes, and that late operators can be simulated.</summary>
internal static class WaitRules
{
    /// <summary>A shorter time to load the state does not stall sealing noticeably.</summary>
    private static readonly SimDuration Noticeable = SimDuration.FromSeconds(10);

    /// <summary>Warns if a rollout's offline limit or health gate counts an execution node as back while it loads its
    /// state, and so lets the next one restart.</summary>
    public static IEnumerable<Note> Loading(PlannedRun run)
    {
        if (run.Spec is not { Upgrade: { } upgrade, Pipeline: not null }) yield break;
        SimDuration load = run.Spec.LongestLoad(1UL << 63);
        if (load < Noticeable) yield break;
        foreach (Rollout rollout in upgrade.Rollouts.Where(one => one is { Restarts: true, WaitsForCatchUp: false }))
        {
            if (Defeated(rollout, run, load) is not { } key) continue;
            yield return new Note("loading counts as back", $"{key} counts an execution node as back once its process "
                + $"runs, but it then loads its state for about {StudyText.Of(StudySchedule.Seconds(load))}, while the "
                + "next one restarts; write 'wait-for: caught-up' in the rollout");
            yield break;
        }
    }

    /// <summary>The wait of an upgrade that compression divides without a floor; null for none.</summary>
    public static (Place At, string Name, string Shorter)? ScaledWait(WrittenUpgrade? upgrade) => upgrade switch
    {
        { Late.At: var at } => (at, "the late operators' delay", "an 'over' of under an hour"),
        { WrittenOperator.Restarts: { Plan.Lasting: not null, At: var at } } =>
            (at, "the time offline", "an 'over' and a 'for' of under an hour"),
        { Strategy.Spork.Preparation.Nanoseconds: > 0 } when !OldPlanning.PreparesSporksInRealTime =>
            (upgrade.WrittenStrategy.At, "the spork's preparation", "an 'over' of under an hour"),
        _ => null,
    };

    /// <summary>The edits without which <see cref="Compressed"/> would reject a study, as instructions.</summary>
    public static IEnumerable<string> EditsToCompress(WrittenScenario text, IEnumerable<StudyVariant> variants)
    {
        if (variants.Any(one => one.Study.Runbook is not null)) yield return "remove 'recovery'";
        if (text.Conditions.Any(one => one.Chance is not null)) yield return "remove 'chance'";
    }

    /// <summary>How to turn compression off. Shorter times do so only if no factor is written.</summary>
    private static string WithoutCompression(Scenario scenario, string shorter)
    {
        if (scenario.Arms.Count == 0) return "remove 'compressed'";
        return "write 'time-compression: 1' (slow)"
            + (scenario.StudySource?.Text.Study?.Compression is null ? $" or {shorter}" : "");
    }

    /// <summary>Rejects such a compressed wait beside a runbook, whose steps would race against it.</summary>
    public static void Compressed(Scenario scenario)
    {
        if (scenario is not { Compression.ShortensLateness: true, HasRunbook: true }) return;
        (Place at, string wait, string shorter) = scenario.Sets
            .Select(set => ScaledWait(set.Upgrade ?? scenario.Upgrade)).First(one => one is not null)!.Value;
        // The chances of conditions weigh the recoveries' downtimes.
        string alternative = scenario.Chances.All.Count > 0 ? "" : ", or remove 'recovery'";
        throw at.Error($"a recovery runs in real time, but time compression shortens {wait}; "
            + WithoutCompression(scenario, shorter) + alternative);
    }

    /// <summary>Warns if no operator is late, or if the run ends before they return.</summary>
    public static IEnumerable<Note> Late(PlannedRun run)
    {
        if (run.Spec.Upgrade?.Late is not { } late) yield break;
        if (late.Nodes.Members.Length == 0)
        {
            yield return new Note("nobody is late",
                $"{Scalars.Percent.TextOf(run.EffectiveScenario.Upgrade!.Late!.Share)} of "
                + (LateSelection.HasOperators(run.Spec.Nodes) ? "the operators" : "each role's nodes")
                + " rounds down to 0, so nobody is late; write a larger share under 'late', or more nodes");
        }
        else if (PlannedWindow.ReturnOf(late, run) is var back && back >= run.End)
        {
            yield return new Note("late after the end", $"the late operators return at {PlannedLength.Format(back)}, "
                + $"but the run ends at {PlannedLength.Format(run.End)}, so a stall that they cause counts as a halt; "
                + "write a longer 'duration'");
        }
    }

    /// <summary>What loading nodes defeat in the run's schedule, for a message; null for nothing.</summary>
    private static string? Defeated(Rollout rollout, PlannedRun run, SimDuration load)
    {
        bool isOneByOne = rollout.Waves is [Wave.Canaries { PerRole: 1 }, Wave.Canaries { PerRole: 1 }, ..];
        if (rollout is { MaxOfflinePerMillion: null, IsGated: false } && !isOneByOne) return null;
        IReadOnlyList<NodeSpec> nodes = run.Spec.Nodes;
        RolloutPlan plan = new(rollout, run.Spec.Upgrade!, nodes, new Luck(run.Spec.Seed));
        List<(int Wave, SimDuration From, SimDuration Until, NodeSpec Node)> down = [];
        SimDuration begin = SimDuration.Zero;
        for (int wave = 0; wave < plan.Waves; wave++)
        {
            foreach (RolloutStep step in plan.Wave(wave).Where(step => nodes[step.Node].Role == Role.Execution))
                down.Add((wave, begin + step.After, begin + step.Back + load, nodes[step.Node]));
            begin += plan.LengthOf(wave) + plan.SoakOf(wave);
        }

        foreach ((int wave, SimDuration at, _, NodeSpec node) in down)
        {
            var together = down.FindAll(other => other.From <= at && at < other.Until);
            if (rollout.MaxOfflinePerMillion is { } limit
                && together.Aggregate(UInt128.Zero, (sum, one) => sum + one.Node.Weight)
                    > OfflineLimit.WeightOf(node, nodes, limit)) return "'max-offline'";
            // A comparison of results waits for the node by itself.
            if (rollout is { IsGated: true, Check: GateCheck.OwnResult }) continue;
            if (!together.Exists(other => other.Wave < wave)) continue;
            if (rollout.IsGated) return "the health gate";
            if (isOneByOne) return "a rollout node by node";
        }

        return null;
    }
}
