using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>rollout</c> of an upgrade study: the waves in which nodes get the new image before
/// activation.</summary>
internal static class StudyRolloutFormat
{
    private const string Times = StudyFormat.Times;
    private const string Switchover = "epoch-switchover";

    private static readonly SimDuration Month = SimDuration.FromSeconds(30 * 86_400);

    private static readonly Field<WrittenWaves> Waves = new("waves", Applies.WithOwnWaves, StudyWaveFormat.Shape,
        "The share of each role that each wave adds, or a number of equal waves. one-by-one: each execution node has "
            + "its own wave, and the other roles have the default waves in the same period.", usual: "[25%, 40%, rest]")
    { Alias = "waves", Label = "Waves", Stops = "" };

    private static readonly Field<SimDuration> Over = new("over", Applies.WithTimedWaves,
        Scalars.Duration(SimDuration.FromMilliseconds(1), Month),
        "The time for all waves, without their soak times; each gets an equal part. Default 3m, or as long as the "
            + "waves need, also for execution nodes to load their state. A wait for nodes to catch up lengthens it, "
            + "unless 'wait-for' is written.")
    { Alias = "over", Label = "Rollout time", Stops = $"{Times} 48h", CompressedAs = "the rollout" };

    private static readonly Field<string> Across = new("across", Applies.Always,
        Scalars.OneOf("an event", [Switchover, "none"]),
        "epoch-switchover: an epoch ends halfway through the rollout.", usual: "none");

    private static readonly Field<long> MaxOffline = new("max-offline", Applies.WithWaves, ShareFormat.Share,
        "Share of a role's weight that the rollout takes offline at a time; at least one node. Writing it also changes "
            + "the default of 'wait-for'.", usual: "25%");

    private static readonly Field<long> Never = new("never", Applies.WithWaves, ShareFormat.Share,
        "Probability that a node misses its wave and still runs the old image at activation. Under rolling, 100% "
            + "gives a control that does not upgrade.", usual: "0%")
    { Alias = "never", Label = "Missed-wave share", Stops = "0..4/1% 5..50/5%" };

    private static readonly Field<SimDuration> Staged = new("staged", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Month),
        "How long before activation the new image is put on the disk of every node, so that a restart or a restore "
            + "starts it early. Default 0s: not staged, so a node gets the image only when it is upgraded.")
    {
        Default = "0s",
        Alias = "staged",
        Label = "Staged for",
        Stops = $"0s 10s 30s {Times}",
        Range = new("staging", "the staging time", Factor: 10, Order: 4, RangeKind.Staging),
        CompressedAs = "the staging time",
        Synonyms = ["lead", "stage", "staging"],
    };

    private static readonly Field<RolloutPhase> Phase = new("phase",
        Applies.Always, Choices.Define("a phase of the epoch",
        [
            (Field.None, RolloutPhase.None), ("staking", RolloutPhase.Staking), ("dkg", RolloutPhase.Dkg),
            ("committed", RolloutPhase.Committed),
        ]),
        "The phase of the epoch in which the first wave starts. It is stretched to hold the waves and the activation, "
            + "and the run continues until the next epoch is due.", usual: Field.None)
    { Alias = "phase", Label = "Epoch phase", Stops = "none staking dkg committed", Synonyms = ["during"] };

    private static readonly Field<SimDuration> Soak = new("soak", Applies.WithWaves,
        Scalars.Duration(SimDuration.Zero, Month),
        "Soak time: the pause after every wave, including the last. With 'wait-for: caught-up', it begins when the "
            + "wave's nodes have caught up. It lengthens the rollout. With 'waves: one-by-one', roles whose waves "
            + "run alongside have none.", usual: "0s")
    {
        Alias = "soak",
        Label = "Soak time",
        Stops = $"0s 10s 30s {Times}",
        CompressedAs = "the soak time",
        Synonyms = ["soak-time"],
    };

    private static readonly ScalarShape<long> WaveSize = Scalars.Whole(1, 1_000);

    private static readonly Field<IReadOnlyList<long>> Together = new("together", Applies.WithOneByOne,
        new EitherShape<IReadOnlyList<long>>("a number of nodes such as 2, or a list such as [1, 2]",
            scalar: new MappedShape<long, IReadOnlyList<long>>(WaveSize, (size, _) => [size]),
            list: new ListShape<long>("a list of numbers of nodes", WaveSize, 1, 100), mapping: null),
        "With 'waves: one-by-one': how many execution nodes restart together in the first wave, as if one operator "
            + "upgraded them at once. A list gives the first waves, so [1, 2] puts two nodes into the second.",
        usual: "1")
    { Alias = "together", Label = "Upgraded together", Stops = "1 2" };

    private static readonly Field<VerifierOrder> Order = new("order", Applies.WithVerifierWaves,
        Choices.Define("one of alongside, verifiers-first and verifiers-last",
        [
            ("alongside", VerifierOrder.Alongside), ("verifiers-first", VerifierOrder.First),
            ("verifiers-last", VerifierOrder.Last),
        ]),
        "With 'waves: one-by-one': whether the verification nodes' waves run alongside those of the execution nodes, "
            + "end before the first, or begin after the last.", usual: "alongside")
    { Alias = "order", Label = "Order of roles", Stops = "alongside verifiers-first verifiers-last" };

    public static readonly Field<StudyRollout> Key = new("rollout", Applies.Always,
        new Section<StudyRollout>("the rollout of a study",
            [
                Waves, Over, Across, MaxOffline, Never, Staged, CanaryFormat.Key, RolesFormat.Key, Phase,
                LateFormat.InStudy, RolloutFormat.WaitFor, Soak, GateFormat.InStudy, Together, Order,
            ], RolloutOf)
        {
            Advice = KeyHints.Empty,
        },
        "How nodes get the new image before activation.");

    private static StudyRollout RolloutOf(SectionReader at)
    {
        bool crosses = at.Or(Across, "") is Switchover;
        if (crosses && at.Or(Phase, RolloutPhase.None) != RolloutPhase.None)
            throw at.Error("'phase' keeps the waves within one phase, and 'across' puts a switchover among them; "
                + "remove one, or in a set write 'none' for it", Phase, Across);
        WrittenWaves waves = at.Or(Waves, WrittenWaves.Default);
        StudyCanary? canary = at.Or(CanaryFormat.Key, null);
        if (waves.IsOneByOne && canary is not null)
            throw at.Error("with 'waves: one-by-one' every execution node is a canary, and 'soak' and 'gate' follow "
                + "each; remove 'canary', or in a set write 'canary: none'", CanaryFormat.Key, Waves);
        RolloutGate? defaultGate = canary is null ? null : RolloutGate.Shared;
        RolloutGate? gate = at.Or(GateFormat.InStudy, defaultGate);
        return new StudyRollout(waves.Due,
            Over: at.Node(Over) is { } over ? (at.Get(Over), over.At) : null,
            CrossesSwitchover: crosses,
            MaxOffline: at.Has(MaxOffline) ? at.Get(MaxOffline) : null,
            Never: at.Or(Never, 0))
        {
            Staged = at.Or(Staged, SimDuration.Zero) > SimDuration.Zero ? at.Get(Staged) : null,
            Canary = canary,
            IsOneByOne = waves.IsOneByOne,
            Soak = at.Or(Soak, SimDuration.Zero),
            // In a study, a failed gate stops the waves of all roles.
            Gate = gate == RolloutGate.Health ? RolloutGate.Shared : gate,
            Together = at.Node(Together) is { } sizes ? (at.Get(Together), sizes.At) : null,
            Order = at.Or(Order, VerifierOrder.Alongside),
            Roles = at.Or(RolesFormat.Key, RolesFormat.Everybody),
            Phase = at.Or(Phase, RolloutPhase.None),
            Late = at.Or(LateFormat.InStudy, null),
            WaitsForCatchUp = at.Or(RolloutFormat.WaitFor, RolloutFormat.ImpliesCatchUp(at.Has(MaxOffline), gate)),
            IsWaitWritten = at.Has(RolloutFormat.WaitFor),
            LeavesTimeToLoad = !at.Has(RolloutFormat.WaitFor) && !at.Has(Over) && !OldPlanning.WaitsOnlyForStarts,
        };
    }
}
