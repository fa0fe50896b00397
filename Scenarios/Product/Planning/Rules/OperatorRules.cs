using FlowSim.Epochs;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates what operators do besides rollouts: their general settings, one-off actions (acts), restores from
/// backups, and recoveries. It also warns if they are too slow for the run's length.</summary>
/// <remarks>A plan holds each entry twice, at the same index: as written (<c>Text</c>), with the positions for errors,
/// and with its nodes resolved (<c>Spec</c>).</remarks>
internal static class OperatorRules
{
    /// <summary>Rejects <c>operators</c> settings that apply to no node, migration, release or recovery.</summary>
    public static void Habits(PlannedUpgrade plan)
    {
        foreach ((Role role, SourcePosition at) in plan.Written.WrittenOperator.RoleKeyPositions)
        {
            if (!plan.Nodes.Any(node => node.Role == role))
                throw at.Error($"there are no {NodesFormat.NameOf(role)} nodes here; remove this key, or add some");
        }

        if (plan.Written.WrittenOperator.MigrationAt is { } migration
            && plan.Spec.Images.All(image => image.Schema == plan.Spec.Images[0].Schema))
            throw migration.Error("all images have the same 'schema', so no database is ever migrated; write "
                + "'schema: 1' for the new image, or remove this");
        bool needsNoReaction = plan.Written.Releases.Count == 0
            && plan.Spec is { Recoveries: [], Runbook: null, Strategy: { Spork: null, InitialRange: null } };
        if (plan.Written.WrittenOperator.AsleepAt is { } asleep && needsNoReaction)
            throw asleep.Error("'asleep' only delays releases and recoveries, and there are none; write "
                + (plan.OutdatedFrom is null ? "a list under" : "'releases' or a list under")
                + " 'recovery', or remove this");
    }

    /// <summary>Validates the timing and target nodes of one-off operator actions.</summary>
    public static void ValidateActs(PlannedUpgrade plan)
    {
        for (int i = 0; i < plan.Spec.Acts.Count; i++)
        {
            (WrittenAct text, OperatorAct act) = (plan.Written.Acts[i], plan.Spec.Acts[i]);
            plan.PlannedLength.Validate(text.TimePosition, act.At);
            if (act is OperatorAct.Restore restore) ValidateRestore(plan, text, restore);
            if (act is OperatorAct.CopyDisk copy) RejectInvalidCopy(plan, text, copy);
            if (act is OperatorAct.ForgetMigration forget) RejectNothingToForget(plan, text, forget);
            // Randomly selected nodes are checked later, for each seed.
            if (!plan.AreNodesKnown(text.Nodes)) continue;
            for (int j = 0; j < i; j++)
            {
                if (plan.AreNodesKnown(plan.Written.Acts[j].Nodes))
                    RejectOverlap(plan, text, act, plan.Written.Acts[j], plan.Spec.Acts[j]);
            }
        }
    }

    private static void RejectOverlap(
        PlannedUpgrade plan, WrittenAct text, OperatorAct act, WrittenAct earlier, OperatorAct other)
    {
        if (!Collide(act, other)) return;
        foreach (int node in act.Nodes.Members)
        {
            if (!other.Nodes.Contains(node)) continue;
            string what = other is OperatorAct.Stage ? "is given a staged image" : "is taken offline";
            throw text.TimePosition
                .Error(FormattableString.Invariant($"{plan.Nodes[node].Name} {what} at the same time by ")
                + FormattableString.Invariant($"line {earlier.TimePosition.Line}; choose another time"));
        }
    }

    /// <summary>Whether two operator actions would conflict if they targeted the same node.</summary>
    public static bool Collide(OperatorAct act, OperatorAct other) =>
        act.At == other.At && act is not OperatorAct.ForgetMigration && other is not OperatorAct.ForgetMigration;

    /// <summary>Random restores need restorable nodes and a period that begins within the run.</summary>
    public static void ValidateRandomRestores(PlannedUpgrade plan)
    {
        if (plan.Written.WrittenOperator.Restores is not { } text) return;
        if (plan.Spec.Operators.Restores!.Nodes.Members.IsEmpty)
            throw text.At.Error("only execution, verification and access nodes can be restored, and there are none; "
                + "add some, or remove 'restores'");
        foreach (YamlScalar name in text.Nodes?.Names ?? [])
        {
            int node = new NameIndex([.. plan.Nodes.Select(spec => spec.Name)]).IndexOf(name.Text);
            if (plan.Nodes[node].Role is Role.Consensus or Role.Collection)
                throw name.At.Error(
                    $"{name.Text} could equivocate after a restore; choose execution, verification or access nodes");
        }

        if (text.DuringAt is { } during) plan.PlannedLength.Validate(during, text.Rate.During.From);
    }

    /// <summary>
    /// Rejects a forgotten-migration action if there is no migration to forget. An image listed before the action's
    /// image must have the same version and a newer database schema.
    /// </summary>
    private static void RejectNothingToForget(PlannedUpgrade plan, WrittenAct text, OperatorAct.ForgetMigration forget)
    {
        Image unmigrated = plan.Spec.Images[forget.Image];
        if (plan.Spec.Images.Take(forget.Image).Any(image =>
            image.Schema > unmigrated.Schema && image.Version?.CompareTo(unmigrated.Version!) == 0)) return;
        throw text.Image!.At.Error($"no image listed before '{unmigrated.Name}' has the same version and a newer "
            + "'schema', so there is no migration to forget; list the image with the migration first");
    }

    private static void ValidateRestore(PlannedUpgrade plan, WrittenAct text, OperatorAct.Restore restore)
    {
        if (restore.Backup == SimTime.Zero)
            throw text.TimePosition.Error("at 0s there is nothing on disk to back up; write a later 'backup'");
        foreach (int node in restore.Nodes.Members)
        {
            if (plan.Nodes[node].Role is Role.Consensus or Role.Collection)
                throw text.Nodes.At.Error(
                    $"{plan.Nodes[node].Name} could equivocate after a restore; choose execution, "
                    + "verification or access nodes");
        }
    }

    /// <summary>A disk can be cloned only if it exists and holds no node-specific data.</summary>
    private static void RejectInvalidCopy(PlannedUpgrade plan, WrittenAct entry, OperatorAct.CopyDisk copy)
    {
        // If the epochs' members are random, late joiners are allowed, so that an unlucky seed cannot invalidate the
        // plan.
        NodeSpec source = plan.Nodes[copy.From];
        foreach (int index in copy.Nodes.Members)
        {
            NodeSpec node = plan.Nodes[index];
            if (node.Role is Role.Consensus or Role.Collection)
                throw entry.Nodes.At.Error(
                    $"{node.Name} could equivocate with another node's safety data; choose execution or access nodes");
            if (node.Role is Role.Verification)
                throw entry.Nodes.At.Error(
                    $"{node.Name} would verify the other node's chunks instead of its own; choose "
                    + "execution or access nodes");
            if (node.FirstEpoch > 0 && !plan.HasDrawnMembers)
                throw entry.Nodes.At.Error(
                    $"{node.Name} joins later and bootstraps from a snapshot; choose a node of the first epoch");
            if (index == copy.From)
                throw entry.From!.At.Error($"{source.Name} cannot clone its own disk; name another node");
            if (node.Role != source.Role)
                throw entry.From!.At.Error($"{source.Name} and {node.Name} have different roles; name one of the "
                    + $"{NodesFormat.NameOf(node.Role)} nodes");
        }

        if (source.FirstEpoch > 0 && !plan.HasDrawnMembers)
            throw entry.From!.At
                .Error($"{source.Name} joins later and may have no disk; name a node of the first epoch");
    }

    /// <summary>Rejects operator actions on nodes that have left, or not yet bootstrapped, at the planned
    /// time.</summary>
    /// <remarks>
    /// A node that has left only follows the chain. A node that has not joined has no state to lose, but may be given
    /// an image.
    /// </remarks>
    public static void AbsentNodes(PlannedUpgrade plan)
    {
        // With random members, an unlucky seed must not invalidate the plan.
        if (plan.HasDrawnMembers) return;
        foreach ((WrittenAct text, OperatorAct act) in plan.Written.Acts.Zip(plan.Spec.Acts))
        {
            if (plan.AreNodesKnown(text.Nodes)
                && ExplainAbsence(plan.Scenario, plan.Nodes, text.Nodes, act,
                    act.Nodes.Members.ToArray()) is { } reason)
                throw text.TimePosition.Error(reason);
        }
    }

    /// <summary>Explains why an operator action cannot target these nodes; null if it can. Nodes selected by name must
    /// all be present; of other selections, one node suffices.</summary>
    public static string? ExplainAbsence(
        Scenario scenario, IReadOnlyList<NodeSpec> nodes, WrittenSelector selector,
        OperatorAct act, IReadOnlyList<int> chosen)
    {
        string? reason = null;
        foreach (int node in chosen)
        {
            string? why = ExplainAbsence(scenario, nodes[node], act);
            if (why is null && selector.Names is null) return null;
            reason ??= why;
        }

        return reason;
    }

    private static string? ExplainAbsence(Scenario scenario, NodeSpec spec, OperatorAct act)
    {
        if (scenario.Protocol is not { } protocol) return null;
        IReadOnlyList<ParameterSet> sets = scenario.Sets;
        if (spec.FirstEpoch > 0 && act is OperatorAct.Crash or OperatorAct.Restore)
        {
            SimTime stateNeededAt = act is OperatorAct.Restore { Backup: var backup } ? backup : act.At;
            SimTime joinTime =
                sets.Min(set => PlannedLength.TimeOf(JoinView(spec.FirstEpoch, set, protocol.Spec), set));
            if (stateNeededAt < joinTime)
                return $"{spec.Name} does not bootstrap until about {PlannedLength.Format(joinTime)}; choose a "
                    + "later " + (act is OperatorAct.Restore ? "backup" : "time");
        }

        if (spec.LastEpoch == int.MaxValue) return null;
        SimTime leaveTime =
            sets.Max(set => PlannedLength.TimeOf(set.Epoch.FirstViewOf((ulong)(spec.LastEpoch + 1L)), set));
        return act.At < leaveTime ? null
            : FormattableString.Invariant($"{spec.Name} leaves after epoch {spec.LastEpoch}, at about ")
                + $"{PlannedLength.Format(leaveTime)}, and no longer participates; "
                + "choose an earlier time, or another node";
    }

    /// <summary>The first view at which a joining node may take its bootstrap snapshot.</summary>
    private static ulong JoinView(int epoch, ParameterSet set, ProtocolSpec protocol) =>
        set.Epoch.FirstViewOf((ulong)(epoch - 1))
        + (protocol.Joining.Phase == JoinPhase.AtOnce ? 0
            : set.Epoch.ProtocolAtStart(protocol).StakingViewsOf(epoch - 1));

    /// <summary>Validates the runbook and the recovery plans.</summary>
    public static void Recoveries(PlannedUpgrade plan)
    {
        if (plan.Written.Runbook is { Text.At: var at })
        {
            if (plan.Scenario is not { Pipeline: not null, Protocol: not null })
                throw at.Error("the runbook repairs execution and sealing, and may end in a spork; add the sections "
                    + "'pipeline' and 'protocol'");
            if (plan.Scenario.Sets.Any(set => set.Timeline.Stop.Time == SimTime.Never))
                throw at.Error("the runbook extends a run until the network is back, so 'duration' must be a time");
        }

        for (int i = 0; i < plan.Written.Recoveries.Count; i++)
        {
            WrittenRecovery text = plan.Written.Recoveries[i];
            if (plan.Written.Recoveries.Take(i).FirstOrDefault(other => other.Plan.When == text.Plan.When) is { } first)
                throw text.At.Error(FormattableString.Invariant($"the recovery in line {first.At.Line} handles the ")
                    + "same alert; merge their steps");
            if (plan.Scenario.Pipeline is null && text.Plan.When == Alarm.NoSeal)
                throw text.At.Error("without a pipeline nothing is sealed; add a 'pipeline', or write another 'when'");
            for (int j = 0; j < text.Steps.Count; j++)
            {
                WrittenRecoveryStep step = text.Steps[j];
                if (step.Role is { } role && plan.AreNodesKnown(step.Nodes)
                    && plan.Spec.Recoveries[i].Steps[j].Nodes.Members.IsEmpty)
                    throw step.At.Error($"this step applies to {NodesFormat.NameOf(role)} nodes, and none is selected; "
                        + "remove the step, or select other nodes");
            }
        }
    }

    /// <summary>Warns if restarted execution nodes return only after the run ends, so that they cannot diverge.
    /// </summary>
    public static IEnumerable<Note> WarnOfLateReturn(PlannedRun run)
    {
        if (run.Spec is not { Upgrade: { } upgrade, Pipeline: not null }) return [];
        Quantiles load = run.Spec.LoadTimes.MaxBy(MedianOf)!;
        SimDuration downtime =
            MedianOf(upgrade.Operators.DowntimeOf(Role.Execution)) + upgrade.StartUpAt(Distributions.MedianDraw);
        if (RoleDowntime.Find(Role.Execution, upgrade.Operators.Migrations) is { } migration)
            downtime += MedianOf(migration);
        SimTime firstRestart = FirstRestart(run.Spec, upgrade);
        if (firstRestart == SimTime.Never || firstRestart + downtime + MedianOf(load) < run.End) return [];
        return [new Note("back after the end",
            $"the first execution node restarts at {PlannedLength.Format(firstRestart)} at the "
            + "earliest; it typically needs "
            + $"{GoDuration.Format(downtime)} to restart and {GoDuration.Format(MedianOf(load))} to load its state, "
            + $"but the run ends at {PlannedLength.Format(run.End)}; write a longer 'duration', or the switch 'ledger: "
            + "service'")];
    }

    /// <summary>The earliest time at which an execution node may restart. Random crashes and outages can come at
    /// once.</summary>
    private static SimTime FirstRestart(RunSpec spec, UpgradeSpec upgrade)
    {
        if (upgrade.Operators.Crashes.Any(rate => rate.Role == Role.Execution)
            || (spec.Outages is { } outages && HasExecutors(outages.Nodes, spec.Nodes))) return SimTime.Zero;
        RestoreRate[] restores = upgrade.Operators.Restores is { } random ? [random] : [];
        return upgrade.Rollouts.Where(rollout => rollout.Restarts)
            .Select(rollout => (rollout.Nodes, rollout.From))
            .Concat(upgrade.Acts.Where(act => act.Restarts).Select(act => (act.Nodes, From: act.At)))
            .Concat(restores.Select(rate => (rate.Nodes, rate.During.From)))
            .Where(restart => HasExecutors(restart.Nodes, spec.Nodes))
            .Select(restart => restart.From).DefaultIfEmpty(SimTime.Never).Min();
    }

    private static bool HasExecutors(NodeSet selected, IReadOnlyList<NodeSpec> nodes) =>
        selected.Members.ToArray().Any(node => nodes[node].Role == Role.Execution);

    /// <summary>Warns if recovery takes longer than the run, so that an incident's impact would reflect the run length.
    /// </summary>
    public static IEnumerable<Note> WarnOfLateRecovery(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Recoveries.Count: > 0 } upgrade) return [];
        SimDuration swapTime = MedianOf(upgrade.Operators.SwapDelay) + MedianOf(upgrade.Operators.Downtime);
        bool reloads = run.Spec.Pipeline is not null
            && upgrade.Recoveries.SelectMany(plan => plan.Steps).Any(step => step.What is Remedy.RollBack);
        SimDuration load =
            reloads ? run.Spec.LongestLoadTime(Distributions.MedianDraw, StateReload.RollBack) : SimDuration.Zero;
        SimDuration fastestRecovery = upgrade.Recoveries.Min(plan =>
        {
            SimDuration untilAlert = plan.When == Alarm.NodeFailure ? SimDuration.Zero : plan.For;
            SimDuration steps = plan.Steps.Max(step => step.What is Remedy.RollBack ? step.After + load : step.After);
            return untilAlert + MedianOf(plan.Diagnosis) + steps + swapTime;
        });
        if (SimTime.Zero + fastestRecovery < run.End) return [];
        bool fasterPlanFits = SimTime.Zero + swapTime + load < run.End;
        return [new Note("recovery after the end",
            $"operators typically resolve an incident after {GoDuration.Format(fastestRecovery)}, but the run ends at "
            + $"{PlannedLength.Format(run.End)}; write a longer 'duration'"
            + (fasterPlanFits ? ", or shorter times under 'recovery'" : ""))];
    }

    public static SimDuration MedianOf(Quantiles time) => new(time.Value(Distributions.MedianDraw));
}
