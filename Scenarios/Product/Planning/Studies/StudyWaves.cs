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
    private readonly Dictionary<Role, RoleWaves> roles;

    /// <summary>The slot of verification nodes that come first or last; null if they do not.</summary>
    private readonly SimDuration? verifierSlot;

    /// <summary>The role whose waves, as they are written, need the longest slots; null if <c>over</c> does not limit
    /// them.</summary>
    private readonly RoleWaves? bottleneck;

    /// <summary>Plans each role's waves.</summary>
    public StudyWaves(WrittenStudy study, StudyNetwork network)
    {
        (this.study, rollout, this.network, writtenProcedure) = (study, study.Rollout, network, study.OwnWaves);
        roles = RolesFormat.All.ToDictionary(role => role, role => PlanRole(role, rollout));
        RoleWaves[] upgraded = [.. rollout.Roles.Listed.Select(role => roles[role])];
        Batches = upgraded.Max(role => role.Batches);
        if (study.GoesOneByOne)
        {
            OneByOne = new OneByOneWaves(roles[Role.Execution], rollout);
            if (study.OrdersVerifiers) verifierSlot = SlotOf(DefaultOver(roles[Role.Verification]));
            Alongside = [.. rollout.Roles.Listed.Where(role =>
                role != Role.Execution && (role != Role.Verification || verifierSlot is null))];
            Length = Over = Alongside.Select(role => DefaultOver(roles[role]))
                .Append(OneByOne.Length + VerifierLength).Max();
        }
        else
        {
            RoleWaves slowest = FindSlowest(rollout);
            if (study.HasWaves) bottleneck = FindSlowest(AsWritten);
            Over = rollout.Over?.Time ?? DefaultOver(slowest);
            // A file is not refused for a wait that it only implies, so the waves take as long as that wait needs.
            IsLengthened = study.HasWaves && Over < slowest.MinSlot.Times(rollout.Due.Count);
            if (IsLengthened) Over = slowest.MinSlot.Times(rollout.Due.Count);
            if (writtenProcedure?.Within > Over) Over = writtenProcedure.Within.Value;
            Length = Over + rollout.Soak.Times(rollout.Due.Count);
        }

        Slot = SlotOf(Over);
    }

    /// <summary>The time for all waves and their soak times.</summary>
    public SimDuration Length { get; }

    /// <summary>Whether the waves take longer than the written <c>over</c>, as they wait for nodes to catch up.
    /// </summary>
    public bool IsLengthened { get; }

    /// <summary>The shortest <c>over</c> into which the waves fit.</summary>
    public SimDuration MinOver => bottleneck?.MinSlot.Times(rollout.Due.Count) ?? SimDuration.Zero;

    /// <summary>The time for one wave, without its soak time.</summary>
    public SimDuration Slot { get; }

    /// <summary>The execution nodes' waves, if they go one by one; otherwise null.</summary>
    public OneByOneWaves? OneByOne { get; }

    /// <summary>The roles whose waves run while the execution nodes go one by one.</summary>
    public IReadOnlyList<Role> Alongside { get; } = [];

    /// <summary>The time for the waves of verification nodes that come first or last; zero if they do not.</summary>
    public SimDuration VerifierLength => (verifierSlot + rollout.Soak)?.Times(rollout.Due.Count) ?? SimDuration.Zero;

    /// <summary>The pause between the canary wave and the first regular wave.</summary>
    public SimDuration CanarySoak => rollout.Canary?.Soak ?? (rollout.Soak > SimDuration.Zero ? rollout.Soak : Slot);

    /// <summary>How long before the first wave the canaries' slot begins; zero without canaries.</summary>
    public SimDuration CanaryLead => rollout.Canary is null ? SimDuration.Zero : Slot + CanarySoak;

    /// <summary>The maximum number of sequential restart batches in a wave.</summary>
    public int Batches { get; }

    /// <summary>The longest time that a node needs from its start until the rollout counts it as back.</summary>
    public SimDuration CatchUp =>
        rollout.Roles.Listed.Max(role => roles[role].Turn + roles[role].Comparison) - network.Downtime;

    /// <summary>The time in which late operators restart all their nodes, within the offline limit.</summary>
    public SimDuration LateRestarts => rollout.Roles.Listed.Max(role => roles[role].Turn.Times(roles[role].AllBatches));

    /// <summary>Warns about roles for which <c>max-offline</c> is less than one node.</summary>
    public IEnumerable<Note> Notes
    {
        get
        {
            string[] raised = [.. rollout.Roles.Listed.Where(role => roles[role].IsRaised).Select(NodesFormat.NameOf)];
            if (rollout.MaxOffline is { } share && raised.Length > 0)
                yield return new Note("max-offline", $"'max-offline: {Scalars.Percent.TextOf(share)}' is less than one "
                    + $"{Words.List(raised)} node; these restart one at a time");
        }
    }

    /// <summary>The time for all slots, without soak times: the value of <c>over</c> that is in effect.</summary>
    public SimDuration Over { get; }

    /// <summary>The rollout without waiting for nodes to catch up, unless <c>wait-for</c> asks for that.</summary>
    private StudyRollout AsWritten =>
        rollout.IsWaitWritten ? rollout : rollout with { WaitsForCatchUp = false, LeavesTimeToLoad = false };

    public RoleWaves Get(Role role) => roles[role];

    /// <summary>The pause between a role's canaries and its next wave with a node.</summary>
    public SimDuration CanaryPause(Role role) => CanarySoak + (Slot + rollout.Soak).Times(FirstWaveOf(roles[role]));

    /// <summary>A study's keys with the value of <c>over</c> that is in effect; without it if none is.</summary>
    public YamlMapping WithLength(YamlMapping keys) =>
        InputList.FindByName("over")!.Put(keys, OneByOne is null ? Yaml.Word(StudyText.Format(Over)) : null);

    /// <summary>
    /// The rollouts of a strategy: one per role that is upgraded before activation, then any that only stage the image
    /// on disk.
    /// </summary>
    public PlannedRollout[] Rollouts(StrategySetup strategy, StudyTimes schedule)
    {
        IEnumerable<PlannedRollout> restarts = ListRestartRollouts(strategy, schedule.WavesFrom);
        if (schedule.StagedAt is not { } stagedAt) return [.. restarts];
        return [.. restarts, .. rollout.RolesUnder(strategy)
            .Select(role => new PlannedRollout("new", FoundersOf(role), stagedAt, Window: null))];
    }

    private static int FirstWaveOf(RoleWaves role) => role.Used.Count > 0 ? role.Used[0] : 0;

    private RoleWaves PlanRole(Role role, StudyRollout settings) =>
        new(role, settings, network, study.HasWavesOf(role));

    /// <summary>The role that needs the longest slots; among equals, the one with the most batches.</summary>
    private RoleWaves FindSlowest(StudyRollout settings) =>
        rollout.Roles.Listed.Select(role => PlanRole(role, settings)).MaxBy(role => (role.MinSlot, role.Batches))!;

    private SimDuration DefaultOver(RoleWaves role) =>
        SimDuration.Max(DefaultLength, role.MinSlot.Times(rollout.Due.Count));

    private SimDuration SlotOf(SimDuration over) => StudyClock.Milliseconds(new(over.Nanoseconds / rollout.Due.Count));

    /// <exception cref="ScenarioException">The waves do not fit into the time that the study gives them.</exception>
    public void RejectShortOver()
    {
        if (bottleneck is not { } slowest || rollout.Over is not var (over, at) || over >= MinOver) return;
        throw at.Error(
            $"{StudyText.Format(over)} is too short for {Words.Count(rollout.Due.Count, "wave")}: the largest "
            + $"wave of {NodesFormat.NameOf(slowest.Role)} nodes restarts in "
            + $"{Words.Count(slowest.Batches, "batch", "batches")} of up to {StudyText.Format(slowest.Turn)}"
            + (slowest.Comparison > SimDuration.Zero
                ? $", and the comparison of results needs {StudyText.Format(slowest.Comparison)} more"
                : "")
            + $"; write 'over: {StudyText.Format(MinOver)}' or more"
            + string.Concat(EditsToFit(SlotOf(over)).Select(edit => $", or {edit}")));
    }

    /// <summary>The edits that can each make the waves of all roles fit into a slot.</summary>
    private IEnumerable<string> EditsToFit(SimDuration slot)
    {
        StudyRollout unlimited = AsWritten with { MaxOffline = StudyFormat.Everything };
        if (rollout.Roles.Listed.All(role => PlanRole(role, unlimited).MinSlot <= slot))
            yield return "a larger 'max-offline'";
        SimDuration downtime = network.Downtime - network.StartUp;
        if (rollout.Roles.Listed.Select(role => PlanRole(role, AsWritten))
            .All(role => role.MinSlot - downtime.Times(role.Batches) < slot))
            yield return "a shorter 'downtime' under 'operators'";
    }

    private IEnumerable<PlannedRollout> ListRestartRollouts(StrategySetup strategy, SimDuration from)
    {
        if (writtenProcedure is not null && strategy.RollsOutExecution)
            return [RolloutOf(writtenProcedure, strategy, from)];
        Role[] inWaves = [.. rollout.RolesInWaves(strategy)];
        if (OneByOne is null) return inWaves.Select(role => RolloutOf(roles[role], from, Slot, rollout.Soak));
        return inWaves.Intersect(Alongside).Select(role => RolloutOf(roles[role], from, Slot, SimDuration.Zero))
            .Concat(inWaves.Contains(Role.Execution) ? InOrder(OneByOne, from) : []);
    }

    /// <summary>Builds the rollout of execution nodes that go one by one, and that of the verification nodes before or
    /// after it. The second also waits for the first to end, should that overrun.</summary>
    private PlannedRollout[] InOrder(OneByOneWaves execution, SimDuration from)
    {
        PlannedRollout Executors(SimDuration at) => execution.Rollout(FoundersOf(Role.Execution), at);
        if (verifierSlot is not { } slot) return [Executors(from)];
        PlannedRollout Verifiers(SimDuration at) => RolloutOf(roles[Role.Verification], at, slot, rollout.Soak);
        return rollout.Order == VerifierOrder.First
            ? [Verifiers(from), Executors(from + VerifierLength) with { AwaitsPrevious = true }]
            : [Executors(from), Verifiers(from + execution.Length) with { AwaitsPrevious = true }];
    }

    /// <summary>Builds a procedure's rollout, which has all roles.</summary>
    private PlannedRollout RolloutOf(WrittenProcedure procedure, StrategySetup strategy, SimDuration from) =>
        new("new",
            UpgradePlan.Named(rollout.RolesUnder(strategy).SelectMany(network.Upgraded).Select(node => node.Name)),
            from, procedure.Within ?? Length, Never: rollout.Never)
        { Procedure = procedure.Code.Name };

    /// <summary>Builds one role's rollout in slots. A wave without nodes of the role becomes a pause.</summary>
    private PlannedRollout RolloutOf(RoleWaves role, SimDuration from, SimDuration slot, SimDuration soak)
    {
        List<Wave> waves = [.. ListWaves(role.Used, slot, soak)];
        if (role.Canaries > 0) waves.Insert(0, new Wave.Canaries(role.Canaries, CanaryPause(role.Role)));
        bool hasSoak = soak > SimDuration.Zero, isTimed = waves.Count > 1 || role.Gate is not null;
        SimDuration start = role.Canaries > 0 ? from - CanaryLead : from + (slot + soak).Times(FirstWaveOf(role));
        return new PlannedRollout("new", FoundersOf(role.Role), start, slot - role.MinSlot, role.Limit, rollout.Never,
            WaveTime: isTimed ? slot : null)
        {
            // If the study stages the image on disk, list even a single wave. Otherwise validation would take the
            // rollout as instant, and reject the staging as redundant.
            Waves = isTimed || hasSoak || rollout.Staged is not null ? waves : [],
            Gate = role.Gate,
            WaitsForCatchUp = role.WaitsForCatchUp && (role.Limit is not null || role.Gate is not null || hasSoak),
        };
    }

    /// <summary>The waves that have nodes of a role. Each one's pause includes the empty waves after it.</summary>
    private IEnumerable<Wave> ListWaves(IReadOnlyList<int> used, SimDuration slot, SimDuration soak)
    {
        for (int i = 0; i + 1 < used.Count; i++)
        {
            long share = rollout.Due[used[i]] - (i == 0 ? 0 : rollout.Due[used[i - 1]]);
            yield return new Wave.Share(share, soak + (slot + soak).Times(used[i + 1] - used[i] - 1));
        }

        if (used.Count > 0) yield return new Wave.Rest(soak);
    }

    /// <summary>A node selector for a role, without its joiners and outdated nodes.</summary>
    private YamlMapping FoundersOf(Role role) => Yaml.Mapping(("role", NodesFormat.NameOf(role)),
        ("except", network.Joiners.Concat(network.Outdated).Where(node => node.Role == role)
            .Select(node => Yaml.Quoted(node.Name))));
}
