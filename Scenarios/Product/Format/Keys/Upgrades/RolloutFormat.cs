using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>An entry of <c>rollouts</c>: a plan that gives some nodes an image, in waves.</summary>
internal static class RolloutFormat
{
    private const long Million = 1_000_000;
    private const int MinWavesToDelay = 2;
    private const string AfterKey = "after";
    internal const string Started = "started", CaughtUp = "caught-up";

    private static readonly SimDuration Year = SimDuration.FromSeconds(366 * 86_400);

    private static readonly Field<YamlScalar> Image = new("image", Applies.Always, ImageName.Shape,
        "The image to roll out.", isRequired: true);

    private static readonly Field<WrittenSelector> Nodes = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes to upgrade.", defaultText: "all nodes");

    private static readonly Field<SimDuration> From = new("from", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Year), "When the first wave begins. Optional with 'after'.",
        isRequired: true)
    { OptionalWith = [AfterKey] };

    private static readonly Field<YamlScalar> Name = new("name", Applies.Always, Scalars.WithPosition(Scalars.Name),
        "A name for 'after', and for paths such as upgrade.rollouts.NAME.from.");

    private static readonly Field<YamlScalar> After = new(AfterKey, Applies.Always, Scalars.WithPosition(Scalars.Name),
        "The name of an earlier rollout in the list. The first wave also waits until that has ended, as with "
        + "'after-previous'.");

    private static readonly Field<SimDuration> Pause = new("pause", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Year), "The pause after each node is back, including the last.",
        defaultText: "0s")
    { Synonyms = ["soak"] };

    private static readonly Field<SimDuration> OneByOne = new("one-by-one", Applies.Always,
        new Section<SimDuration>("a restart one by one", [Pause], section => section.GetOrDefault(Pause, default))
        { Advice = node => KeyHints.ForEmptySection(node) ?? KeyHints.OneByOneInScript },
        "An alternative to 'waves' and 'window': each node is a wave of its own, role by role and in random order.");

    private static readonly Field<long> NotBefore = new("not-before-height", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000_000_000), "The first wave also waits until this height is finalized.",
        defaultText: "none");

    private static readonly Field<bool> ByOperator = new("by", Applies.Always, Choices.Define("a restart unit",
        [("node", false), ("operator", true)]),
        "Whether nodes restart individually or all nodes of an operator restart together.")
    { DefaultInWords = "node" };

    private static readonly Field<bool> AfterPrevious = new("after-previous", Applies.Always, Scalars.Truth,
        "Whether the first wave also waits until the previous rollout in the list has finished its last wave and "
        + "soak time. It never begins if a gate stops that rollout. If both have 'gate: own-result', the check "
        + "covers that rollout's nodes too.")
    { DefaultInWords = "false" };

    internal static readonly Field<bool> AddSwapDelay = new("add-swap-delay", Applies.Always, Scalars.Truth,
        "Whether each node's 'window' is longer by its own draw of 'swap-delay'.")
    { DefaultInWords = "false" };

    private static readonly Field<RolloutGate?> Gate = GateFormat.InRollout;

    private static readonly Field<long> MaxOffline = new("max-offline", Applies.Always, Scalars.Percent,
        "Share of a role's weight that the rollout may take offline at a time; at least one node.",
        defaultText: "no limit")
    { Assumption = Assumes.UnlimitedWaves };

    /// <summary>Whether a rollout waits for nodes to catch up.</summary>
    internal static readonly Field<bool> WaitFor = new("wait-for", Applies.WithWaves,
        Choices.Define("a state of a node", [(Started, false), (CaughtUp, true)]),
        "When a restarted node is back, for 'max-offline', the gate and the start of the soak time. started: its "
        + "process runs. caught-up: it can also do its role's work, with its blocks, its cluster and its queue of "
        + "chunks. With 'max-offline' and no gate, only the limit waits.")
    {
        DefaultInWords = "caught-up if 'max-offline' or a gate is written, and otherwise started",
        Alias = "wait-for",
        Label = "Wait for",
    };

    private static readonly Field<SimDuration> WaveTime = new("wave-time", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Year),
        "Minimum duration of each wave before its soak time, so that waves start at fixed times.")
    { DefaultInWords = "0s: a wave ends when its last node is back online" };

    private static readonly Field<long> NeverUpgradedChance = new("never", Applies.Always, Scalars.Percent,
        "Probability that a node is never upgraded.")
    { DefaultInWords = "0%" };

    private static readonly Field<long> WrongShare = new("share", Applies.Always, Scalars.Percent,
        "Probability that a node gets the wrong image.", isRequired: true);
    private static readonly Field<YamlScalar> WrongImage = new("image", Applies.Always, ImageName.Shape,
        "The image that it gets instead.", isRequired: true);

    private static readonly Field<(long Share, YamlScalar Image)> Wrong = new("wrong", Applies.Always,
        new Section<(long, YamlScalar)>("a wrong image", [WrongShare, WrongImage],
            section => (section.Get(WrongShare), section.Get(WrongImage))),
        "Operator error: some nodes get a different image by mistake.");

    private static readonly Field<SimDuration> Lead = new("lead", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Year),
        "How long before its restart a node has the image staged on disk; except in the first wave, never before "
        + "its wave begins. An unplanned restart then starts the new image.")
    { DefaultInWords = "0s" };

    private static readonly Field<bool> Restart = new("restart", Applies.Always, Scalars.Truth,
        "Whether nodes restart; if false, the image is only staged on disk.")
    { DefaultInWords = "true" };

    public static readonly Section<WrittenRollout> Section = SectionOf(PaceFormat.Kinds, WaveFormat.Kinds);

    /// <summary>Builds the rollout parser for the given kinds of restart timing and wave.</summary>
    public static Section<WrittenRollout> SectionOf(IReadOnlyList<PaceKind> paces, IReadOnlyList<WaveKind> waves)
    {
        Field<IReadOnlyList<Wave>> waveField = new("waves", Applies.Always, WaveFormat.ShapeOf(waves),
            "The waves, in order; nodes in no wave are not upgraded.")
        { DefaultInWords = "one wave with all nodes" };
        return new Section<WrittenRollout>(
            "a rollout", [Image, Nodes, From, .. paces.Select(kind => kind.Key), ByOperator,
            waveField, WaveTime, Gate, MaxOffline, NeverUpgradedChance, Wrong, Lead, Restart, NotBefore, WaitFor,
            OwnProcedureFormat.InRollout, AfterPrevious, AddSwapDelay, OneByOne, Name, After],
            section => WithProcedure(section, Build(section, paces, waveField), waveField))
        { KeyAdvice = KeyHints.InRollout };
    }

    /// <summary>Resolves each rollout's <c>after</c>. Without <c>from</c>, it has that of the awaited one.</summary>
    /// <exception cref="ScenarioException">A name is repeated, or no earlier rollout has it.</exception>
    public static IReadOnlyList<WrittenRollout> Link(IReadOnlyList<WrittenRollout> rollouts)
    {
        ScenarioFormat.RejectSameNames("rollout", [.. rollouts.Select(rollout => rollout.Name).OfType<YamlScalar>()],
            name => name);
        List<WrittenRollout> linked = [];
        foreach (WrittenRollout rollout in rollouts)
            linked.Add(rollout.After is { } name ? Follow(rollout, name, linked) : rollout);
        return linked;
    }

    private static WrittenRollout Follow(WrittenRollout rollout, YamlScalar name, List<WrittenRollout> earlier)
    {
        int index = earlier.FindIndex(other => other.Name?.Text == name.Text);
        // Reading a name has put hyphens between its words.
        YamlScalar words = name with { Text = name.Text.Replace('-', ' ') };
        if (index < 0 && From.Shape.Accepts(words))
            throw name.At.Error("'after' takes the name of an earlier rollout; to begin at a time, write 'from: "
                + $"{words.Text}'");
        if (index < 0)
            throw name.At.Error($"no rollout before this one is called '{name.Text}'; write 'name: {name.Text}' in "
                + "the one to wait for, and list it first");
        Rollout awaited = earlier[index].Plan;
        if (awaited.Procedure is not null)
            throw name.At.Error($"'{name.Text}' has a procedure, which decides by itself when it ends; write 'from'");
        return rollout with
        {
            Plan = rollout.Plan with { After = index, From = SimTime.Max(rollout.Plan.From, awaited.From) },
        };
    }

    private static WrittenRollout Build(
        SectionReader section, IReadOnlyList<PaceKind> paces, Field<IReadOnlyList<Wave>> waveField)
    {
        bool isByOperator = section.GetOrDefault(ByOperator, false);
        if (isByOperator && section.Has(MaxOffline))
            throw section
                .Error("with 'by: operator' all nodes of an operator restart together; remove 'max-offline', or "
                + "write 'by: node'",
                MaxOffline);
        (long wrongShare, YamlScalar? wrongImage) = section.GetOrDefault(Wrong, default);
        RejectAllWrong(section, wrongShare);
        IReadOnlyList<Wave> waves = section.GetOrDefault(waveField, []);
        RejectBesideOneByOne(section, [waveField, MaxOffline, .. paces.Select(kind => kind.Key)]);
        RejectIneffectiveKeys(section, section.Has(OneByOne) ? MinWavesToDelay : waves.Count);
        if (section.Has(After) && section.GetOrDefault(AfterPrevious, false))
            throw section.Error("'after' and 'after-previous' both say what to wait for; keep one", AfterPrevious);
        RolloutGate? gate = section.GetOrDefault(Gate, null);
        Pace pace = PaceFormat.Read(section, paces);
        if (section.GetOrDefault(AddSwapDelay, false) && pace is not Pace.Window)
            throw section.Error("'add-swap-delay' lengthens a 'window'; remove it, or remove 'habits'", AddSwapDelay);
        YamlScalar image = section.Get(Image);
        WrittenSelector? nodes = section.GetOrDefault(Nodes, null!);
        // The image's index and the nodes are placeholders, until the planner resolves the names.
        Rollout plan = new(Image: 0, new NodeSet(0, []), SimTime.Zero + section.GetOrDefault(From, default))
        {
            NotBefore = section.Has(NotBefore) ? new Height((ulong)section.Get(NotBefore)) : null,
            Pace = pace,
            AddsSwapDelay = section.GetOrDefault(AddSwapDelay, false),
            IsByOperator = isByOperator,
            Waves = waves,
            WaveTime = section.GetOrDefault(WaveTime, SimDuration.Zero),
            AwaitsPrevious = section.GetOrDefault(AfterPrevious, false),
            IsGated = gate is not null,
            Check = gate?.Check ?? default,
            SharesGate = gate?.IsShared ?? false,
            MaxOfflinePerMillion = section.Has(MaxOffline) ? section.Get(MaxOffline) : null,
            WaitsForCatchUp = section.GetOrDefault(WaitFor, ImpliesCatchUp(section.Has(MaxOffline), gate)),
            NeverPerMillion = section.GetOrDefault(NeverUpgradedChance, 0),
            WrongPerMillion = wrongShare,
            Lead = section.GetOrDefault(Lead, SimDuration.Zero),
            Restarts = section.GetOrDefault(Restart, true),
        };
        return new WrittenRollout(image, nodes, wrongImage, (section.Node(From) ?? section.Node(After))!.At,
            section.Node(ByOperator)?.At, WaveFormat.PositionsOf(section.Node(waveField)), plan)
        {
            Name = section.GetOrDefault(Name, null!),
            After = section.GetOrDefault(After, null!),
            OneByOnePause = section.Has(OneByOne) ? section.Get(OneByOne) : null,
        };
    }

    private static void RejectBesideOneByOne(SectionReader section, Field[] timings)
    {
        if (!section.Has(OneByOne)) return;
        if (Array.Find(timings, section.Has) is { } other)
            throw section.Error($"'one-by-one' decides who restarts when; remove '{other.Key}'", other);
        if (section.GetOrDefault(ByOperator, false))
            throw section.Error("'one-by-one' restarts single nodes; remove 'by: operator'", ByOperator);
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
    private static WrittenRollout WithProcedure(SectionReader section, WrittenRollout rollout, Field waves)
    {
        if (section.GetOrDefault(OwnProcedureFormat.InRollout, null) is not { } procedure) return rollout;
        Field[] steps =
            [waves, ByOperator, MaxOffline, Wrong, Lead, Restart, AfterPrevious, After, OneByOne, AddSwapDelay];
        if (Array.Find(steps, section.Has) is { } ineffective)
            throw section
                .Error($"the procedure decides who restarts when, so '{ineffective.Key}' has no effect; remove it",
                    ineffective);
        if (rollout.Plan.Pace is not Pace.Window { Length: var window })
            throw procedure.At.Error("the procedure decides who restarts when; remove 'habits'");
        if (procedure.Within is not null && window > SimDuration.Zero)
            throw procedure.At.Error("'within' and 'window' both give the time for the procedure; remove one");
        SimDuration allowedTime = window > SimDuration.Zero ? window : procedure.AllowedTime;
        return rollout with
        {
            ProcedureAt = procedure.At,
            Plan = rollout.Plan with { Pace = new Pace.Window(allowedTime), Procedure = new Procedure(procedure.Code) },
        };
    }

    private static void RejectAllWrong(SectionReader section, long wrongShare)
    {
        if (wrongShare == Million)
            throw section.Error(
                "with 100% every node gets the wrong image; write a smaller share, or roll out that image", Wrong);
    }

    /// <summary>Rejects keys that have no effect in this combination.</summary>
    private static void RejectIneffectiveKeys(SectionReader section, int waveCount)
    {
        foreach (Field field in (Field[])[Lead, MaxOffline, Gate, OneByOne])
        {
            if (section.Has(field) && !section.GetOrDefault(Restart, true))
                throw section.Error($"'{field.Key}' has no effect with 'restart: false'; remove it", field);
        }

        RolloutGate? gate = section.GetOrDefault(Gate, null);
        bool hasWavesOfRestarts = waveCount > 0 && section.GetOrDefault(Restart, true);
        if (section.GetOrDefault(WaitFor, false) && !section.Has(MaxOffline) && gate is null && !hasWavesOfRestarts)
            throw section.Error("'wait-for' applies to 'max-offline', 'gate' and 'waves' of restarts; add one of them",
                WaitFor);
        if (section.Has(From) && section.GetOrDefault(Lead, SimDuration.Zero) > section.Get(From))
            throw section
                .Error("the image would be staged before the run begins; 'lead' can be at most 'from', which is "
                + $"{GoDuration.Format(section.Get(From))}", Lead);
        // A shared health gate is allowed even with one wave, because a failed check can stop other rollouts.
        if (gate is { IsShared: true } && waveCount > 0) return;
        if (section.Has(WaveTime) && waveCount < MinWavesToDelay)
            throw section.Error("'wave-time' delays the next wave, and there is only one; write two or more", WaveTime);
        if (gate is not null && waveCount < MinWavesToDelay)
            throw section.Error("'gate' holds back the next wave, and there is only one; write two or more waves",
                Gate);
    }
}

/// <summary>A way to select a wave's nodes.</summary>
/// <param name="Key">Its key in a wave.</param>
/// <param name="Read">Builds the wave from its values and soak time.</param>
internal sealed record WaveKind(Field Key, Func<SectionReader, SimDuration, Wave> Read)
{
    public static WaveKind Of<T>(string key, YamlShape<T> shape, string description, Func<T, SimDuration, Wave> create)
    {
        Field<T> field = new(key, Applies.Always, shape, description);
        return new WaveKind(field, (section, soak) => create(section.Get(field), soak));
    }
}

/// <summary>A way to time the restarts within a wave.</summary>
/// <param name="Key">Its key in a rollout.</param>
/// <param name="Read">Builds the pace from the rollout's values.</param>
internal sealed record PaceKind(Field Key, Func<SectionReader, Pace> Read)
{
    public static PaceKind Of<T>(
        string key, YamlShape<T> shape, string description, Func<T, Pace> create, string? defaultInWords = null)
    {
        Field<T> field = new(key, Applies.Always, shape, description) { DefaultInWords = defaultInWords };
        return new PaceKind(field, section => create(section.Get(field)));
    }
}
