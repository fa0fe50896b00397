using FlowSim.Contracts;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates the <c>protocol</c> section, and checks that each epoch's DKG (distributed key generation) can
/// complete.</summary>
internal static class ProtocolRules
{
    private const ulong DkgPhases = 3;

    /// <summary>The shortest DKG phase in which all participants' messages arrive in time.</summary>
    /// <remarks>Simulated in mainnet-2025 with 7 and 40 participants (n=4 each): all got their keys with 12 s phases,
    /// not always with 9.6 s, and never with 7.2 s.</remarks>
    private static readonly SimDuration ShortestPhase = SimDuration.FromSeconds(12);

    /// <summary>Rejects features that need a <c>protocol</c> section if there is none.</summary>
    public static void RejectMissingSection(SetsSharingNetwork shared)
    {
        Scenario scenario = shared.Scenario;
        if (scenario.Protocol is not null) return;
        if (scenario.Upgrade is { Strategy.Spork: not null, WrittenStrategy: var spork })
            throw spork.Find(SporkFormat.At)!.At.Error(
                "a spork needs a protocol section: the new root commits to a protocol state");
        if (scenario.Upgrade is { Strategy.Readiness: not null } ready)
            throw ready.At.Error("this strategy needs a protocol section: readiness is tracked in the protocol state");
        if (scenario.Upgrade is { Strategy.Awaits: not AwaitedEvent.Nothing } upgrade)
            throw upgrade.At.Error("this strategy needs a protocol section: it waits for a service event");
        // These sets share their network, so the first stands for all.
        if (scenario.Sets[0].Epoch.State is { IsFallback: true, At: var statePosition })
            throw statePosition
                .Error("epoch fallback mode needs a protocol section: without one, the epochs are fixed");
    }

    /// <summary>Requires a pipeline, and epochs long enough for staking, the DKG and the safety threshold.</summary>
    public static void ShortEpochs(SetsSharingNetwork shared)
    {
        if (shared.Scenario is not { Protocol: { } protocol } scenario) return;
        if (scenario.Pipeline is null)
            throw protocol.At.Error("'protocol' needs a 'pipeline': epoch service events must be executed and sealed");
        ProtocolSpec spec = protocol.Spec;
        ulong needed = spec.StakingViews + DkgPhases * spec.DkgPhaseViews + spec.SafetyThreshold;
        foreach (ParameterSet set in scenario.Sets)
        {
            if (set.Epoch.Views <= needed)
                throw protocol.At.Error("the staking phase, three DKG phases and the safety threshold take "
                    + FormattableString.Invariant($"{needed} views; an epoch must have more, ")
                    // A grid generates the names of its sets.
                    + (scenario.Grid is null ? $"and that of {set.Name}" : "and this one")
                    + FormattableString.Invariant($" has {set.Epoch.Views}"));
        }
    }

    /// <summary>Governance actions, joins and departures must occur before the run ends.</summary>
    public static void RejectEventsAfterEnd(SetsSharingNetwork shared)
    {
        if (shared.Scenario is not { Protocol: { } protocol } scenario) return;
        var length = PlannedLength.Of(scenario);
        foreach (WrittenGovernance act in protocol.Governance)
        {
            length.Validate(act.Written.At, act.Time);
            if (act.Call is ContractCall.Recover { Shape: { } shape }
                && shape.Views <= shape.StakingViews + DkgPhases * protocol.Spec.DkgPhaseViews
                    + protocol.Spec.SafetyThreshold)
                throw act.Written.At.Error(FormattableString.Invariant($"the recovery epoch has {shape.Views} views, ")
                    + "too few for its staking phase, three DKG phases and the safety threshold");
            if (act.Call is ContractCall.Emit { Event: ServiceEvent.SetParameters setParameters })
                length.Validate(act.Written.At, "activation view", setParameters.ActiveView.Value);
        }

        ulong lastEpoch = scenario.Sets.Max(setParameters => setParameters.Epoch.EpochOf(length.LastView.Value));
        foreach (WrittenMembership entry in protocol.Members)
        {
            // Nodes may join the epoch after the run's last one, because each epoch is set up during the one before.
            if (entry.Joins > (int)lastEpoch + 1)
                throw entry.Written.At.Error(
                    FormattableString.Invariant(
                        $"the run is planned to end in epoch {lastEpoch}, so these nodes never ")
                    + FormattableString.Invariant($"join; 'joins' can be at most {lastEpoch + 1}"));
            if (entry.LeavesAfter >= (int)lastEpoch)
                throw entry.Written.At.Error("the run is planned to end in epoch "
                    + FormattableString.Invariant($"{lastEpoch}, so these nodes never leave; remove 'leaves-after', ")
                    + "or make the 'duration' longer");
        }
    }

    public static IEnumerable<Note> WarnOfShortDkgPhases(PlannedRun run)
    {
        if (run.Spec.Protocol is not { } protocol) return [];
        decimal viewNanoseconds = run.Set.Epoch.TargetViewTime * SimDuration.NanosecondsPerSecond;
        var phase = new SimDuration((long)(viewNanoseconds * protocol.DkgPhaseViews));
        if (phase >= ShortestPhase) return [];
        return [new Note("phases too short",
            $"each DKG phase lasts {GoDuration.Format(phase)} at the target view time; below "
            + $"{GoDuration.Format(ShortestPhase)}, DKG messages may not reach the chain in time, and the network "
            + "may enter epoch fallback mode; write 'dkg-phase-views: "
            + FormattableString.Invariant($"{decimal.Ceiling(ShortestPhase.Nanoseconds / viewNanoseconds)}' or more"))];
    }

    /// <summary>Warns if consensus nodes restart during a DKG.</summary>
    public static IEnumerable<Note> WarnOfRestartsInDkg(PlannedRun run)
    {
        // A study with a phase or late operators places its restarts on purpose, and measures the outcome.
        if (run.Spec.Protocol is not { } protocol || run.Scenario.Study is { TestsLiveness: true }) return [];
        for (int epoch = 0; epoch <= (int)run.Set.Timeline.FinishedEpochs; epoch++)
        {
            if (FindRestartsInDkg(run, protocol, epoch) is { } restarts) return [restarts];
        }

        return [];
    }

    /// <summary>Warns about restarts during the DKG held in one epoch; restarted nodes get no beacon key.</summary>
    /// <remarks>
    /// Planned restarts are always reported, since they are easy to move. Faults are intentional and reported only if
    /// the DKG fails.
    /// </remarks>
    private static Note? FindRestartsInDkg(PlannedRun run, ProtocolSpec protocol, int epoch)
    {
        // A run that begins in epoch fallback mode, or with the next epoch committed, has no DKG in epoch 0.
        if (epoch == 0 && (protocol.BeginsInFallback || protocol.BeginsCommitted)) return null;
        ulong dkgFirstView = run.Set.Epoch.FirstViewOf((ulong)epoch) + protocol.StakingViewsOf(epoch);
        Window dkg = new(PlannedLength.TimeOf(dkgFirstView, run.Set),
            PlannedLength.TimeOf(dkgFirstView + DkgPhases * protocol.DkgPhaseViews, run.Set));
        HashSet<int> plannedRestarts = [.. PlannedRestarts(run).Where(stop => dkg.Contains(stop.At))
            .Select(stop => stop.Node)];
        HashSet<int> restartedNodes = [.. plannedRestarts, .. run.Spec.NodeFaults
            .Where(fault => fault.Effect.IsDown && dkg.Contains(fault.During.From))
            .SelectMany(fault => fault.Nodes.Members.ToArray())];
        int[] participants = [.. Enumerable.Range(0, run.Spec.Nodes.Count)
            .Where(node => run.Spec.Nodes[node].IsMemberIn(epoch + 1))];
        int restarted = participants.Count(restartedNodes.Contains);
        int needed = DkgContract.ThresholdOf(participants.Length, protocol.DkgAgreementPerMillion) + 1;
        bool dkgFails = restarted > 0 && participants.Length - restarted < needed;
        if (!dkgFails && !participants.Any(plannedRestarts.Contains)) return null;
        return new Note("restarts in a key generation",
            FormattableString.Invariant($"{restarted} of {participants.Length} consensus nodes restart during the DKG ")
            + FormattableString.Invariant($"for epoch {epoch + 1} and get no beacon key: ")
            + (dkgFails
                ? FormattableString.Invariant($"fewer than the required {needed} remain, so the network enters epoch ")
                    + "fallback mode"
                : "they start that epoch without one")
            + $"; restart them before {PlannedLength.Format(dkg.From)} or "
            + $"after {PlannedLength.Format(dkg.Until)}");
    }

    private static IEnumerable<(int Node, SimTime At)> PlannedRestarts(PlannedRun run)
    {
        RunSpec spec = run.Spec;
        if (spec.Upgrade is not { } upgrade) yield break;
        foreach ((_, int node, SimTime when) in GovernanceRules.PlannedConsensusStops(run)) yield return (node, when);
        foreach (OperatorAct act in upgrade.Acts.Where(act => act.Restarts))
        {
            foreach (int node in act.Nodes.Members.ToArray()) yield return (node, act.At);
        }

        foreach (Rollout rollout in upgrade.Rollouts.Where(rollout => rollout is { Restarts: true, Procedure: null }))
        {
            var plan = new RolloutPlan(rollout, upgrade, spec.Nodes, new KeyedRandom(spec.Seed));
            SimTime waveStart = rollout.From;
            for (int wave = 0; wave < plan.WaveCount; wave++)
            {
                foreach (RolloutStep step in plan.StepsOf(wave))
                {
                    SimTime restart = waveStart + step.After;
                    if (upgrade.Late is { } late && late.Nodes.Contains(step.Node))
                        restart = SimTime.Max(restart, PlannedWindow.ReturnOf(late, run));
                    yield return (step.Node, restart);
                }

                waveStart += plan.LengthOf(wave) + plan.SoakOf(wave);
            }
        }
    }
}
