using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>An entry of <c>rollouts</c>: a plan that gives some nodes an image, in waves.</summary>
internal static class RolloutFormat
{
    private const long Million = 1_000_000;
    private const int MinWavesToDelay = 2;
    internal const string Started = "started", CaughtUp = "caught-up";

    private static readonly SimDuration Year = SimDuration.FromSeconds(366 * 86_400);

    private static readonly Field<YamlScalar> Image = new("image", Applies.Always, ImageName.Shape,
        "The image to roll out.", isRequired: true);

    private static readonly Field<WrittenSelector> OfKey = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes to upgrade.", usual: "all nodes");

    private static readonly Field<SimDuration> From = new("from", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Year), "When the first wave begins.", isRequired: true);

    private static readonly Field<long> NotBefore = new("not-before-height", Applies.Always,
        Scalars.Whole(1, 1_000_000_000), "The first wave also waits until this height is finalized.", usual: "none");

    private static readonly Field<bool> ByOperator = new("by", Applies.Always, Choices.Define("a restart unit",
        [("node", false), ("operator", true)]),
        "Whether nodes restart individually or all nodes of an operator restart together. Default node.");

    private static readonly Field<bool> AfterPrevious = new("after-previous", Applies.Always, Scalars.Truth,
        "Whether the first wave also waits until the previous rollout in the list has finished its last wave and soak "
        + "time. It never begins if a gate stops that rollout. If both have 'gate: own-result', the check covers that "
        + "rollout's nodes too. Default false.");

    internal static readonly Field<bool> AddSwapDelay = new("add-swap-delay", Applies.Always, Scalars.Truth,
        "Whether each node's 'window' is longer by its own draw of 'swap-delay'. Default false.");

    private static readonly Field<RolloutGate?> Gate = GateFormat.InRollout;

    private static readonly Field<long> MaxOffline = new("max-offline", Applies.Always, Scalars.Percent,
        "Share of a role's weight that the rollout may take offline at a time; at least one node.", usual: "no limit");

    /// <summary>Whether a rollout waits for nodes to catch up.</summary>
    internal static readonly Field<bool> WaitFor = new("wait-for", Applies.WithWaves,
        Choices.Define("a state of a node", [(Started, false), (CaughtUp, true)]),
        "When a restarted node is back, for 'max-offline', the gate and the start of the soak time. started: its "
        + "process runs. caught-up: it has also loaded its state, and is within 2 blocks of the network's finalized "
        + "and executed heights. A collection node has also caught up with its cluster. With 'max-offline' and no "
        + "gate, only the limit waits. Default caught-up if 'max-offline' or a gate is written, and otherwise started.")
    { Alias = "wait-for", Label = "Wait for" };

    private static readonly Field<SimDuration> WaveTime = new("wave-time", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Year),
        "Minimum duration of each wave before its soak time, so that waves start at fixed times. Default 0s: a wave "
        + "ends when its last node is back online.");

    private static readonly Field<long> Never = new("never", Applies.Always, Scalars.Percent,
        "Probability that a node is never upgraded. Default 0%.");

    private static readonly Field<long> WrongShare = new("share", Applies.Always, Scalars.Percent,
        "Probability that a node gets the wrong image.", isRequired: true);
    private static readonly Field<YamlScalar> WrongImage = new("image", Applies.Always, ImageName.Shape,
        "The image that it gets instead.", isRequired: true);

    private static readonly Field<(long Share, YamlScalar Image)> Wrong = new("wrong", Applies.Always,
        new Section<(long, YamlScalar)>("a wrong image", [WrongShare, WrongImage],
            at => (at.Get(WrongShare), at.Get(WrongImage))),
        "Operator error: some nodes get a different image by mistake.");

    private static readonly Field<SimDuration> Lead = new("lead", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Year),
        "How long before its restart a node has the image staged on disk; except in the first wave, never before its "
        + "wave begins. An unplanned restart then starts the new image. Default 0s.");

    private static readonly Field<bool> Restart = new("restart", Applies.Always, Scalars.Truth,
        "Whether nodes restart; if false, the image is only staged on disk. Default true.");

    public static readonly Section<WrittenRollout> Section = SectionOf(PaceFormat.Kinds, WaveFormat.Kinds);

    /// <summary>Builds the rollout parser for the given kinds of restart timing and wave.</summary>
    public static Section<WrittenRollout> SectionOf(IReadOnlyList<PaceKind> paces, IReadOnlyList<WaveKind> waves)
    {
        Field<IReadOnlyList<Wave>> waveField = new("waves", Applies.Always, WaveFormat.ShapeOf(waves),
            "The waves, in order; nodes in no wave are not upgraded. Default one wave with all nodes.");
        return new Section<WrittenRollout>(
            "a rollout", [Image, OfKey, From, .. paces.Select(kind => kind.Key), ByOperator,
            waveField, WaveTime, Gate, MaxOffline, Never, Wrong, Lead, Restart, NotBefore, WaitFor,
            OwnProcedureFormat.InRollout, AfterPrevious, AddSwapDelay],
            at => WithProcedure(at, Build(at, paces, waveField), waveField));
    }

    private static WrittenRollout Build(
        SectionReader at, IReadOnlyList<PaceKind> paces, Field<IReadOnlyList<Wave>> waveField)
    {
        bool isByOperator = at.Or(ByOperator, false);
        if (isByOperator && at.Has(MaxOffline))
            throw at.Error("with 'by: operator' all nodes of an operator restart together; remove 'max-offline', or "
                + "write 'by: node'",
                MaxOffline);
        (long wrongShare, YamlScalar? wrong) = at.Or(Wrong, default);
        RejectAllWrong(at, wrongShare);
        IReadOnlyList<Wave> waves = at.Or(waveField, []);
        RejectIneffectiveKeys(at, waves.Count);
        RolloutGate? gate = at.Or(Gate, null);
        Pace pace = PaceFormat.Read(at, paces);
        if (at.Or(AddSwapDelay, false) && pace is not Pace.Window)
            throw at.Error("'add-swap-delay' lengthens a 'window'; remove it, or remove 'habits'", AddSwapDelay);
        YamlScalar image = at.Get(Image);
        WrittenSelector? nodes = at.Or(OfKey, null!);
        // The image's index and the nodes are placeholders, until the planner resolves the names.
        Rollout plan = new(Image: 0, new NodeSet(0, []), SimTime.Zero + at.Get(From))
        {
            NotBefore = at.Has(NotBefore) ? new Height((ulong)at.Get(NotBefore)) : null,
            Pace = pace,
            AddsSwapDelay = at.Or(AddSwapDelay, false),
            IsByOperator = isByOperator,
            Waves = waves,
            WaveTime = at.Or(WaveTime, SimDuration.Zero),
            AwaitsPrevious = at.Or(AfterPrevious, false),
            IsGated = gate is not null,
            Check = gate?.Check ?? default,
            SharesGate = gate?.IsShared ?? false,
            MaxOfflinePerMillion = at.Has(MaxOffline) ? at.Get(MaxOffline) : null,
            WaitsForCatchUp = at.Or(WaitFor, ImpliesCatchUp(at.Has(MaxOffline), gate)),
            NeverPerMillion = at.Or(Never, 0),
            WrongPerMillion = wrongShare,
            Lead = at.Or(Lead, SimDuration.Zero),
            Restarts = at.Or(Restart, true),
        };
        return new WrittenRollout(image, nodes, wrong, at.Node(From)!.At, at.Node(ByOperator)?.At,
            WaveFormat.PlacesOf(at.Node(waveField)), plan);
    }

    /// <summary>
    /// Whether a rollout waits for nodes to catch up by default. A limit or gate would protect nothing if it counted a
    /// node as back before the node works again.
    /// </summary>
    internal static bool ImpliesCatchUp(bool hasLimit, RolloutGate? gate) =>
        (hasLimit || gate is not null) && !OldPlanning.WaitsOnlyForStarts;

    /// <summary>
    /// Attaches a user's procedure, if there is one. The rollout's window becomes the procedure's time limit.
    /// </summary>
    private static WrittenRollout WithProcedure(SectionReader at, WrittenRollout rollout, Field waves)
    {
        if (at.Or(OwnProcedureFormat.InRollout, null) is not { } procedure) return rollout;
        if (Array.Find([waves, ByOperator, MaxOffline, Wrong, Lead, Restart, AfterPrevious, AddSwapDelay], at.Has)
            is { } idle)
            throw at.Error($"the procedure decides who restarts when, so '{idle.Key}' has no effect; remove it", idle);
        if (rollout.Plan.Pace is not Pace.Window { Length: var window })
            throw procedure.At.Error("the procedure decides who restarts when; remove 'habits'");
        if (procedure.Within is not null && window > SimDuration.Zero)
            throw procedure.At.Error("'within' and 'window' both give the time for the procedure; remove one");
        SimDuration allowed = window > SimDuration.Zero ? window : procedure.Time;
        return rollout with
        {
            ProcedureAt = procedure.At,
            Plan = rollout.Plan with { Pace = new Pace.Window(allowed), Procedure = new Procedure(procedure.Code) },
        };
    }

    private static void RejectAllWrong(SectionReader at, long wrongShare)
    {
        if (wrongShare == Million)
            throw at.Error(
                "with 100% every node gets the wrong image; write a smaller share, or roll out that image", Wrong);
    }

    /// <summary>Rejects keys that have no effect in this combination.</summary>
    private static void RejectIneffectiveKeys(SectionReader at, int waveCount)
    {
        foreach (Field field in (Field[])[Lead, MaxOffline, Gate])
        {
            if (at.Has(field) && !at.Or(Restart, true))
                throw at.Error($"'{field.Key}' has no effect with 'restart: false'; remove it", field);
        }

        RolloutGate? gate = at.Or(Gate, null);
        bool hasWavesOfRestarts = waveCount > 0 && at.Or(Restart, true);
        if (at.Or(WaitFor, false) && !at.Has(MaxOffline) && gate is null && !hasWavesOfRestarts)
            throw at.Error("'wait-for' applies to 'max-offline', 'gate' and 'waves' of restarts; add one of them",
                WaitFor);
        if (at.Or(Lead, SimDuration.Zero) > at.Get(From))
            throw at.Error("the image would be staged before the run begins; 'lead' can be at most 'from', which is "
                + $"{GoDuration.Format(at.Get(From))}", Lead);
        // A shared health gate is allowed even with one wave, because a failed check can stop other rollouts.
        if (gate is { IsShared: true } && waveCount > 0) return;
        if (at.Has(WaveTime) && waveCount < MinWavesToDelay)
            throw at.Error("'wave-time' delays the next wave, and there is only one; write two or more", WaveTime);
        if (gate is not null && waveCount < MinWavesToDelay)
            throw at.Error("'gate' holds back the next wave, and there is only one; write two or more waves", Gate);
    }
}

/// <summary>A way to select a wave's nodes.</summary>
/// <param name="Key">Its key in a wave.</param>
/// <param name="Read">Builds the wave from its values and soak time.</param>
internal sealed record WaveKind(Field Key, Func<SectionReader, SimDuration, Wave> Read)
{
    public static WaveKind Of<T>(string key, YamlShape<T> shape, string description, Func<T, SimDuration, Wave> make)
    {
        Field<T> field = new(key, Applies.Always, shape, description);
        return new WaveKind(field, (at, soak) => make(at.Get(field), soak));
    }
}

/// <summary>A way to time the restarts within a wave.</summary>
/// <param name="Key">Its key in a rollout.</param>
/// <param name="Read">Builds the pace from the rollout's values.</param>
internal sealed record PaceKind(Field Key, Func<SectionReader, Pace> Read)
{
    public static PaceKind Of<T>(string key, YamlShape<T> shape, string description, Func<T, Pace> make)
    {
        Field<T> field = new(key, Applies.Always, shape, description);
        return new PaceKind(field, at => make(at.Get(field)));
    }
}
