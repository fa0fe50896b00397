using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>rollout</c> of an upgrade study: the waves in which nodes get the new image before
/// activation.</summary>
internal static class StudyRolloutFormat
{
    private const string TimeSliderStops = StudyFormat.TimeSliderStops;
    private const string Switchover = "epoch-switchover";

    private static readonly SimDuration Month = SimDuration.FromSeconds(30 * 86_400);

    private static readonly Field<WrittenWaves> Waves = new("waves", Applies.WithOwnWaves, StudyWaveFormat.Shape,
        "The share of each role that each wave adds, or a number of equal waves. one-by-one: each execution node has "
            + "its own wave, and the other roles have the default waves in the same period.",
            defaultText: "[25%, 40%, rest]")
    { Alias = "waves", Label = "Waves", SliderStops = "" };

    private static readonly Field<SimDuration> TotalTime = new("over", Applies.WithTimedWaves,
        Scalars.Duration(SimDuration.FromMilliseconds(1), Month),
        "The time for all waves, without their soak times; each gets an equal part. A wait for nodes to catch up "
        + "lengthens it, unless 'wait-for' is written.")
    {
        DefaultInWords = "3m, or as long as the waves need, also for execution nodes to load their state",
        Alias = "over",
        Label = "Rollout time",
        SliderStops = $"{TimeSliderStops} 48h",
        CompressedIntervalName = "the rollout",
    };

    private static readonly Field<string> Across = new("across", Applies.Always,
        Scalars.OneOf("an event", [Switchover, "none"]),
        "epoch-switchover: an epoch ends halfway through the rollout.", defaultText: "none");

    private static readonly Field<long> MaxOffline = new("max-offline", Applies.WithWaves, ShareFormat.Share,
        "Share of a role's weight that the rollout takes offline at a time; at least one node. Writing it also changes "
            + "the default of 'wait-for'.", defaultText: "25%")
    { Assumption = Assumes.MaxOffline };

    /// <summary>The default of <c>max-offline</c>, in millionths.</summary>
    public static readonly long DefaultMaxOffline = MaxOffline.Read(Yaml.Word(MaxOffline.Default!));

    private static readonly Field<long> MissedWaveChance = new("never", Applies.WithWaves, ShareFormat.Share,
        "Probability that a node misses its wave and still runs the old image at activation. Under rolling, 100% "
            + "gives a control that does not upgrade.", defaultText: "0%")
    { Alias = "never", Label = "Missed-wave share", SliderStops = "0..4/1% 5..50/5%" };

    private static readonly Field<SimDuration> StagedFor = new("staged", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Month),
        "How long before activation the new image is put on the disk of every node, so that a restart or a restore "
        + "starts it early.")
    {
        DefaultInWords = "0s: not staged, so a node gets the image only when it is upgraded",
        Default = "0s",
        Alias = "staged",
        Label = "Staged for",
        SliderStops = $"0s 10s 30s {TimeSliderStops}",
        Range = new("staging", "the staging time", Factor: 10, Order: 4, RangeKind.Staging),
        CompressedIntervalName = "the staging time",
        Synonyms = ["lead", "stage", "staging"],
    };

    private static readonly Field<RolloutPhase> Phase = new("phase",
        Applies.Always, Choices.Define("a phase of the epoch",
        [
            (Field.None, RolloutPhase.None), ("staking", RolloutPhase.Staking), ("dkg", RolloutPhase.Dkg),
            ("committed", RolloutPhase.Committed),
        ]),
        "The phase of the epoch in which the first wave starts. It is stretched to hold the waves and the activation, "
            + "and the run continues until the next epoch is due.", defaultText: Field.None)
    { Alias = "phase", Label = "Epoch phase", SliderStops = "none staking dkg committed", Synonyms = ["during"] };

    private static readonly Field<SimDuration> Soak = new("soak", Applies.WithWaves,
        Scalars.Duration(SimDuration.Zero, Month),
        "Soak time: the pause after every wave, including the last. With 'wait-for: caught-up', it begins when the "
            + "wave's nodes have caught up. It lengthens the rollout. With 'waves: one-by-one', roles whose waves "
            + "run alongside have none.", defaultText: "0s")
    {
        Alias = "soak",
        Label = "Soak time",
        SliderStops = $"0s 10s 30s {TimeSliderStops}",
        CompressedIntervalName = "the soak time",
        Synonyms = ["soak-time"],
    };

    private static readonly ScalarShape<long> WaveSize = Scalars.WholeNumberIn(1, 1_000);

    private static readonly Field<IReadOnlyList<long>> FirstWaveSizes = new("together", Applies.WithOneByOne,
        new EitherShape<IReadOnlyList<long>>("a number of nodes such as 2, or a list such as [1, 2]",
            scalar: new MappedShape<long, IReadOnlyList<long>>(WaveSize, (size, _) => [size]),
            list: new ListShape<long>("a list of numbers of nodes", WaveSize, 1, 100), mapping: null),
        "With 'waves: one-by-one': how many execution nodes restart together in the first wave, as if one operator "
            + "upgraded them at once. A list gives the first waves, so [1, 2] puts two nodes into the second.",
        defaultText: "1")
    { Alias = "together", Label = "Upgraded together", SliderStops = "1 2" };

    private static readonly Field<VerifierOrder> Order = new("order", Applies.WithVerifierWaves,
        Choices.Define("one of alongside, verifiers-first and verifiers-last",
        [
            ("alongside", VerifierOrder.Alongside), ("verifiers-first", VerifierOrder.First),
            ("verifiers-last", VerifierOrder.Last),
        ]),
        "With 'waves: one-by-one': whether the verification nodes' waves run alongside those of the execution nodes, "
            + "end before the first, or begin after the last.", defaultText: "alongside")
    { Alias = "order", Label = "Order of roles", SliderStops = "alongside verifiers-first verifiers-last" };

    public static readonly Field<StudyRollout> Key = new("rollout", Applies.Always,
        new Section<StudyRollout>("the rollout of a study",
            [
                Waves, TotalTime, Across, MaxOffline, MissedWaveChance, StagedFor, CanaryFormat.Key, RolesFormat.Key,
                Phase,
                LateFormat.InStudy, RolloutFormat.WaitFor, Soak, GateFormat.InStudy, FirstWaveSizes, Order,
            ], Build)
        {
            Advice = KeyHints.ForEmptySection,
            KeyAdvice = entry => entry.Key.Text is "habits" ? KeyHints.InStudy(entry) : null,
        },
        "How nodes get the new image before activation.");

    private static StudyRollout Build(SectionReader section)
    {
        bool crossesSwitchover = section.GetOrDefault(Across, "") is Switchover;
        if (crossesSwitchover && section.GetOrDefault(Phase, RolloutPhase.None) != RolloutPhase.None)
            throw section.Error("'phase' keeps the waves within one phase, and 'across' puts a switchover among them; "
                + "remove one, or in a set write 'none' for it", Phase, Across);
        WrittenWaves waves = section.GetOrDefault(Waves, WrittenWaves.Default);
        StudyCanary? canary = section.GetOrDefault(CanaryFormat.Key, null);
        if (waves.IsOneByOne && canary is not null)
            throw section
                .Error("with 'waves: one-by-one' every execution node is a canary, and 'soak' and 'gate' follow "
                + "each; remove 'canary', or in a set write 'canary: none'", CanaryFormat.Key, Waves);
        RolloutGate? defaultGate = canary is null ? null : RolloutGate.Shared;
        RolloutGate? gate = section.GetOrDefault(GateFormat.InStudy, defaultGate);
        return new StudyRollout(waves.CumulativeShares,
            Over: section.Node(TotalTime) is { } over ? (section.Get(TotalTime), over.At) : null,
            CrossesSwitchover: crossesSwitchover,
            MaxOffline: section.Has(MaxOffline) ? section.Get(MaxOffline) : null,
            MissedWaveChance: section.GetOrDefault(MissedWaveChance, 0))
        {
            StagedFor =
                section.GetOrDefault(StagedFor, SimDuration.Zero) > SimDuration.Zero ? section.Get(StagedFor) : null,
            Canary = canary,
            IsOneByOne = waves.IsOneByOne,
            Soak = section.GetOrDefault(Soak, SimDuration.Zero),
            // In a study, a failed gate stops the waves of all roles.
            Gate = gate == RolloutGate.Health ? RolloutGate.Shared : gate,
            FirstWaveSizes = section.Node(FirstWaveSizes) is { } sizes ? (section.Get(FirstWaveSizes), sizes.At) : null,
            Order = section.GetOrDefault(Order, VerifierOrder.Alongside),
            Roles = section.GetOrDefault(RolesFormat.Key, RolesFormat.AllRoles),
            Phase = section.GetOrDefault(Phase, RolloutPhase.None),
            Late = section.GetOrDefault(LateFormat.InStudy, null),
            WaitsForCatchUp = section
                .GetOrDefault(RolloutFormat.WaitFor, RolloutFormat.ImpliesCatchUp(section.Has(MaxOffline), gate)),
            IsWaitWritten = section.Has(RolloutFormat.WaitFor),
            LeavesTimeToLoad =
                !section.Has(RolloutFormat.WaitFor) && !section.Has(TotalTime) && !OldPlanning.WaitsOnlyForStarts,
        };
    }
}
