using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Turns the waves of an upgrade study into one rollout per node role.</summary>
/// <remarks>Each wave gets a time slot of equal length, within which its nodes are back online, and then its soak time.
/// Roles are independent, so a strategy that skips a role changes no other node's wave or time. Canaries get an extra
/// slot before the waves; this changes no wave's nodes or time.
/// <c>rollout.Due</c> has one entry per wave: the cumulative share of each role that is upgraded after it. The key
/// <c>over</c> sets the time for all slots.
/// <para>Execution nodes that go one by one have no slots: each follows the one before. They set the rollout's length,
/// with the verification nodes if those come first or last, and the other roles' slots divide it.</para></remarks>
internal sealed class StudyWaves
{
    private static readonly SimDuration DefaultLength = SimDuration.FromSeconds(180);

    private readonly WrittenStudy study;
    private readonly StudyRollout rollout;
    private readonly StudyNetwork network;
    /// <summary>A user's procedure that replaces the waves; null for none.</summary>
    private readonly WrittenProcedure? writtenProcedure;
    private readonly Dictionary<Role, RoleWaves> wavesByRole;

    /// <summary>The slot of verification nodes that come first or last; null if they do not.</summary>
    private readonly SimDuration? verifierSlot;

    /// <summary>The role whose waves, as they are written, need the longest slots; null if <c>over</c> does not limit
    /// them.</summary>
    private readonly RoleWaves? bottleneck;

    /// <summary>Plans each role's waves.</summary>
    public StudyWaves(WrittenStudy study, StudyNetwork network)
    {
        (this.study, rollout, this.network, writtenProcedure) =
            (study, study.Rollout, network, study.UserProcedureForWaves);
        wavesByRole = RolesFormat.All.ToDictionary(role => role, role => PlanRole(role, rollout));
        RoleWaves[] upgraded = [.. rollout.Roles.Listed.Select(role => wavesByRole[role])];
        Batches = upgraded.Max(role => role.Batches);
        if (study.UpgradesExecutionOneByOne)
        {
            OneByOne = new OneByOneWaves(wavesByRole[Role.Execution], rollout);
            if (study.OrdersVerifiers) verifierSlot = SlotOf(DefaultSlotsLength(wavesByRole[Role.Verification]));
            ConcurrentRoles = [.. rollout.Roles.Listed.Where(role =>
                role != Role.Execution && (role != Role.Verification || verifierSlot is null))];
            Length = SlotsLength = ConcurrentRoles.Select(role => DefaultSlotsLength(wavesByRole[role]))
                .Append(OneByOne.Length + VerifierLength).Max();
        }
        else
        {
            RoleWaves slowest = FindSlowest(rollout);
            if (study.HasWaves) bottleneck = FindSlowest(RolloutAsWritten);
            SlotsLength = rollout.Over?.Time ?? DefaultSlotsLength(slowest);
            // A file is not refused for a wait that it only implies, so the waves take as long as that wait needs.
            IsLengthened = study.HasWaves && SlotsLength < slowest.MinWaveTime.Times(rollout.CumulativeShares.Count);
            if (IsLengthened) SlotsLength = slowest.MinWaveTime.Times(rollout.CumulativeShares.Count);
            if (writtenProcedure?.Within > SlotsLength) SlotsLength = writtenProcedure.Within.Value;
            Length = SlotsLength + rollout.Soak.Times(rollout.CumulativeShares.Count);
        }

        Slot = SlotOf(SlotsLength);
    }

    /// <summary>The time for all waves and their soak times.</summary>
    public SimDuration Length { get; }

    /// <summary>Whether the waves take longer than the written <c>over</c>, as they wait for nodes to catch up.
    /// </summary>
    public bool IsLengthened { get; }

    /// <summary>The shortest <c>over</c> into which the waves fit.</summary>
    public SimDuration MinSlotsLength =>
        bottleneck?.MinWaveTime.Times(rollout.CumulativeShares.Count) ?? SimDuration.Zero;

    /// <summary>The time for one wave, without its soak time.</summary>
    public SimDuration Slot { get; }

    /// <summary>The execution nodes' waves, if they go one by one; otherwise null.</summary>
    public OneByOneWaves? OneByOne { get; }

    /// <summary>The roles whose waves run while the execution nodes go one by one.</summary>
    public IReadOnlyList<Role> ConcurrentRoles { get; } = [];

    /// <summary>The time for the waves of verification nodes that come first or last; zero if they do not.</summary>
    public SimDuration VerifierLength =>
        (verifierSlot + rollout.Soak)?.Times(rollout.CumulativeShares.Count) ?? SimDuration.Zero;

    /// <summary>The pause between the canary wave and the first regular wave.</summary>
    public SimDuration CanarySoak => rollout.Canary?.Soak ?? (rollout.Soak > SimDuration.Zero ? rollout.Soak : Slot);

    /// <summary>How long before the first wave the canaries' slot begins; zero without canaries.</summary>
    public SimDuration CanaryLead => rollout.Canary is null ? SimDuration.Zero : Slot + CanarySoak;

    /// <summary>The maximum number of sequential restart batches in a wave.</summary>
    public int Batches { get; }

    /// <summary>The longest time that a node needs from its start until the rollout counts it as back.</summary>
    public SimDuration CatchUp =>
        rollout.Roles.Listed.Max(role => wavesByRole[role].BatchTime + wavesByRole[role].ComparisonWait)
            - network.Downtime;

    /// <summary>The time in which late operators restart all their nodes, within the offline limit.</summary>
    public SimDuration LateRestarts =>
        rollout.Roles.Listed.Max(role => wavesByRole[role].BatchTime.Times(wavesByRole[role].AllBatches));

    /// <summary>Warns about roles for which <c>max-offline</c> is less than one node.</summary>
    public IEnumerable<Note> Notes
    {
        get
        {
            string[] rolesWithRaisedLimit =
                [.. rollout.Roles.Listed.Where(role => wavesByRole[role].IsLimitRaised).Select(NodesFormat.NameOf)];
            if (rollout.MaxOffline is { } share && rolesWithRaisedLimit.Length > 0)
                yield return new Note("max-offline", $"'max-offline: {Scalars.Percent.TextOf(share)}' is less than one "
                    + $"{Words.List(rolesWithRaisedLimit)} node; these restart one at a time");
        }
    }

    /// <summary>The time for all slots, without soak times: the value of <c>over</c> that is in effect.</summary>
    public SimDuration SlotsLength { get; }

    /// <summary>The rollout without waiting for nodes to catch up, unless <c>wait-for</c> asks for that.</summary>
    private StudyRollout RolloutAsWritten =>
        rollout.IsWaitWritten ? rollout : rollout with { WaitsForCatchUp = false, LeavesTimeToLoad = false };

    public RoleWaves WavesOf(Role role) => wavesByRole[role];

    /// <summary>The pause between a role's canaries and its next wave with a node.</summary>
    public SimDuration CanaryPause(Role role) =>
        CanarySoak + (Slot + rollout.Soak).Times(FirstWaveOf(wavesByRole[role]));

    /// <summary>A study's keys with the value of <c>over</c> that is in effect; without it if none is.</summary>
    public YamlMapping WithEffectiveOver(YamlMapping keys) =>
        InputList.FindByName("over")!.Put(keys, OneByOne is null ? Yaml.Word(StudyText.Format(SlotsLength)) : null);

    /// <summary>
    /// The rollouts of a strategy: one per role that is upgraded before activation, then any that only stage the image
    /// on disk.
    /// </summary>
    public PlannedRollout[] Rollouts(StrategySetup strategy, StudyTimes schedule)
    {
        IEnumerable<PlannedRollout> restarts = ListRestartRollouts(strategy, schedule.WavesFrom);
        if (schedule.StagedAt is not { } stagedAt) return [.. restarts];
        return [.. restarts, .. rollout.RolesUnder(strategy)
            .Select(role => new PlannedRollout("new", SelectorOf(role), stagedAt, Window: null))];
    }

    private static int FirstWaveOf(RoleWaves role) => role.NonEmptyWaves.Count > 0 ? role.NonEmptyWaves[0] : 0;

    private RoleWaves PlanRole(Role role, StudyRollout settings) =>
        new(role, settings, network, study.HasWavesOf(role));

    /// <summary>The role that needs the longest slots; among equals, the one with the most batches.</summary>
    private RoleWaves FindSlowest(StudyRollout settings) =>
        rollout.Roles.Listed.Select(role => PlanRole(role, settings)).MaxBy(role => (role.MinWaveTime, role.Batches))!;

    private SimDuration DefaultSlotsLength(RoleWaves role) =>
        SimDuration.Max(DefaultLength, role.MinWaveTime.Times(rollout.CumulativeShares.Count));

    private SimDuration SlotOf(SimDuration over) =>
        StudyClock.TruncateToMilliseconds(new(over.Nanoseconds / rollout.CumulativeShares.Count));

    /// <exception cref="ScenarioException">The waves do not fit into the time that the study gives them.</exception>
    public void RejectShortOver()
    {
        if (bottleneck is not { } slowest || rollout.Over is not var (over, at) || over >= MinSlotsLength) return;
        throw at.Error(
            $"{StudyText.Format(over)} is too short for {Words.Count(rollout.CumulativeShares.Count, "wave")}: the "
            + $"largest wave of {NodesFormat.NameOf(slowest.Role)} nodes restarts in "
            + $"{Words.Count(slowest.Batches, "batch", "batches")} of up to {StudyText.Format(slowest.BatchTime)}"
            + (slowest.ComparisonWait > SimDuration.Zero
                ? $", and the comparison of results needs {StudyText.Format(slowest.ComparisonWait)} more"
                : "")
            + $"; write 'over: {StudyText.Format(MinSlotsLength)}' or more"
            + string.Concat(EditsToFit(SlotOf(over)).Select(edit => $", or {edit}")));
    }

    /// <summary>The edits that can each make the waves of all roles fit into a slot.</summary>
    private IEnumerable<string> EditsToFit(SimDuration slot)
    {
        StudyRollout unlimited = RolloutAsWritten with { MaxOffline = StudyFormat.OneInMillionths };
        if (rollout.Roles.Listed.All(role => PlanRole(role, unlimited).MinWaveTime <= slot))
            yield return "a larger 'max-offline'";
        SimDuration downtime = network.Downtime - network.StartUp;
        if (rollout.Roles.Listed.Select(role => PlanRole(role, RolloutAsWritten))
            .All(role => role.MinWaveTime - downtime.Times(role.Batches) < slot))
            yield return "a shorter 'downtime' under 'operators'";
    }

    private IEnumerable<PlannedRollout> ListRestartRollouts(StrategySetup strategy, SimDuration from)
    {
        if (writtenProcedure is not null && strategy.RollsOutExecution)
            return [RolloutOf(writtenProcedure, strategy, from)];
        Role[] inWaves = [.. rollout.RolesInWaves(strategy)];
        if (OneByOne is null) return inWaves.Select(role => RolloutOf(wavesByRole[role], from, Slot, rollout.Soak));
        return inWaves.Intersect(ConcurrentRoles)
            .Select(role => RolloutOf(wavesByRole[role], from, Slot, SimDuration.Zero))
            .Concat(inWaves.Contains(Role.Execution) ? PlanOrderedRollouts(OneByOne, from) : []);
    }

    /// <summary>Builds two rollouts: execution nodes one by one, and verification nodes before or after them. The later
    /// rollout also waits for the earlier one to end, in case it overruns.</summary>
    private PlannedRollout[] PlanOrderedRollouts(OneByOneWaves execution, SimDuration from)
    {
        PlannedRollout Executors(SimDuration at) => execution.PlanRollout(SelectorOf(Role.Execution), at);
        if (verifierSlot is not { } slot) return [Executors(from)];
        PlannedRollout Verifiers(SimDuration at) => RolloutOf(wavesByRole[Role.Verification], at, slot, rollout.Soak);
        return rollout.Order == VerifierOrder.First
            ? [Verifiers(from), Executors(from + VerifierLength) with { AwaitsPrevious = true }]
            : [Executors(from), Verifiers(from + execution.Length) with { AwaitsPrevious = true }];
    }

    /// <summary>Builds a procedure's rollout, which has all roles.</summary>
    private PlannedRollout RolloutOf(WrittenProcedure procedure, StrategySetup strategy, SimDuration from) =>
        new("new",
            UpgradePlan.SelectorOfNames(rollout.RolesUnder(strategy).SelectMany(network.NodesToUpgrade)
                .Select(node => node.Name)),
            from, procedure.Within ?? Length, MissedWaveChance: rollout.MissedWaveChance)
        { Procedure = procedure.Code.Name };

    /// <summary>Builds one role's rollout in slots. A wave without nodes of the role becomes a pause.</summary>
    private PlannedRollout RolloutOf(RoleWaves role, SimDuration from, SimDuration slot, SimDuration soak)
    {
        List<Wave> waves = [.. ListWaves(role.NonEmptyWaves, slot, soak)];
        if (role.Canaries > 0) waves.Insert(0, new Wave.Canaries(role.Canaries, CanaryPause(role.Role)));
        bool hasSoak = soak > SimDuration.Zero, hasFixedWaveTime = waves.Count > 1 || role.Gate is not null;
        SimDuration start = role.Canaries > 0 ? from - CanaryLead : from + (slot + soak).Times(FirstWaveOf(role));
        return new PlannedRollout("new", SelectorOf(role.Role), start, slot - role.MinWaveTime,
            role.MaxOfflinePerMillion, rollout.MissedWaveChance,
            WaveTime: hasFixedWaveTime ? slot : null)
        {
            // If the study stages the image on disk, list even a single wave. Otherwise validation would take the
            // rollout as instant, and reject the staging as redundant.
            Waves = hasFixedWaveTime || hasSoak || rollout.StagedFor is not null ? waves : [],
            Gate = role.Gate,
            WaitsForCatchUp =
                role.WaitsForCatchUp && (role.MaxOfflinePerMillion is not null || role.Gate is not null || hasSoak),
        };
    }

    /// <summary>The waves that have nodes of a role. Each one's pause includes the empty waves after it.</summary>
    private IEnumerable<Wave> ListWaves(IReadOnlyList<int> nonEmptyWaves, SimDuration slot, SimDuration soak)
    {
        for (int i = 0; i + 1 < nonEmptyWaves.Count; i++)
        {
            long share = rollout.CumulativeShares[nonEmptyWaves[i]] - (i == 0 ? 0
                : rollout.CumulativeShares[nonEmptyWaves[i - 1]]);
            yield return new Wave.Share(share, soak + (slot + soak).Times(nonEmptyWaves[i + 1] - nonEmptyWaves[i] - 1));
        }

        if (nonEmptyWaves.Count > 0) yield return new Wave.Rest(soak);
    }

    /// <summary>A node selector for a role, without its joiners and outdated nodes.</summary>
    private YamlMapping SelectorOf(Role role) => Yaml.Mapping(("role", NodesFormat.NameOf(role)),
        ("except", network.Joiners.Concat(network.Outdated).Where(node => node.Role == role)
            .Select(node => Yaml.Quoted(node.Name))));
}
