using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>An entry of <c>rollouts</c>.</summary>
public static class RolloutFormat
{
    private const long Million = 1_000_000;
    private const int FewestGated = 2;

    private static readonly SimDuration Year = SimDuration.FromSeconds(366 * 86_400);

    private static readonly Field<YamlScalar> Image = new("image", ImageName.Shape, "To which image.", true);

    private static readonly Field<WrittenChoice> Of = new("of", ChoiceFormat.Section, "Whose nodes. Default all.");

    private static readonly Field<SimDuration> From = new("from", Scalars.Duration(SimDuration.Zero, Year),
        "When the first wave begins.", true);

    private static readonly Field<bool> ByOperator = new("by", Choices.Of("one who decides",
        [("node", false), ("operator", true)]),
        "Whether an operator restarts all own nodes at once. Default node.");

    private static readonly Field<bool> Gate = new("gate", Scalars.Truth,
        "Whether no further wave begins once a node changed before has ended by itself, signed another result than "
        + "others or found fault with a result, or more than 100 final blocks are without a seal. Default false.");

    private static readonly Field<long> MaxOffline = new("max-offline", Scalars.Percent,
        "Share of a role's weight that may be down at a time by the plan. Default all.");

    private static readonly Field<SimDuration> WaveTime = new("wave-time", Scalars.Duration(SimDuration.Zero, Year),
        "The least time that each wave takes before its soak, so that waves begin at fixed times. Default 0s: a wave "
        + "ends when its last node is back.");

    private static readonly Field<long> Never = new("never", Scalars.Percent,
        "Chance that a node never changes. Default 0%.");

    private static readonly Field<long> WrongShare = new("share", Scalars.Percent, "Chance of a mistake.", true);
    private static readonly Field<YamlScalar> WrongImage = new("image", ImageName.Shape, "What it takes.", true);

    private static readonly Field<(long Share, YamlScalar Image)> Wrong = new("wrong",
        new Section<(long, YamlScalar)>("a mistake", [WrongShare, WrongImage],
            at => (at.Get(WrongShare), at.Get(WrongImage))),
        "Chance that a node that changes takes another image by mistake, and which.");

    private static readonly Field<SimDuration> Lead = new("lead", Scalars.Duration(SimDuration.Zero, Year),
        "How long before its restart a node has the image on disk, but not before its wave begins, unless that is the "
        + "first; an accident then brings it up. Default 0s.");

    private static readonly Field<bool> Restart = new("restart", Scalars.Truth,
        "Whether nodes restart, or only get the image onto their disks. Default true.");

    public static readonly Section<WrittenRollout> Section = SectionOf(PaceFormat.Kinds, WaveFormat.Kinds);

    /// <summary>A rollout in a format with these paces and waves.</summary>
    public static Section<WrittenRollout> SectionOf(IReadOnlyList<PaceKind> paces, IReadOnlyList<WaveKind> waves)
    {
        Field<IReadOnlyList<Wave>> waveField = new("waves", WaveFormat.ShapeOf(waves),
            "The waves in order; who is in none never changes. Default everybody in one.");
        return new Section<WrittenRollout>("a rollout", [Image, Of, From, .. paces.Select(kind => kind.Key), ByOperator,
            waveField, WaveTime, Gate, MaxOffline, Never, Wrong, Lead, Restart], at => Build(at, paces, waveField));
    }

    private static WrittenRollout Build(
        Values at, IReadOnlyList<PaceKind> paces, Field<IReadOnlyList<Wave>> waveField)
    {
        bool isByOperator = at.Or(ByOperator, false);
        if (isByOperator && at.Has(MaxOffline))
            throw at.Error("an operator restarts all of its nodes at once; remove 'max-offline', or write by: node",
                MaxOffline);
        (long wrongShare, YamlScalar? wrong) = at.Or(Wrong, default);
        RefuseIdleShares(at, wrongShare);
        IReadOnlyList<Wave> waves = at.Or(waveField, []);
        RefuseIdleKeys(at, waves.Count);
        return new WrittenRollout(at.Get(Image), at.Or(Of, null!), wrong, at.Node(From)!.At, at.Node(ByOperator)?.At,
            at.Node(MaxOffline)?.At ?? at.At, WaveFormat.PlacesOf(at.Node(waveField)),
            new Rollout(0, new NodeSet(0, []), SimTime.Zero + at.Get(From))
            {
                Pace = PaceFormat.Read(at, paces),
                IsByOperator = isByOperator,
                Waves = waves,
                WaveTime = at.Or(WaveTime, SimDuration.Zero),
                IsGated = at.Or(Gate, false),
                MaxOfflinePerMillion = at.Has(MaxOffline) ? at.Get(MaxOffline) : null,
                NeverPerMillion = at.Or(Never, 0),
                WrongPerMillion = wrongShare,
                Lead = at.Or(Lead, SimDuration.Zero),
                Restarts = at.Or(Restart, true),
            });
    }

    private static void RefuseIdleShares(Values at, long wrongShare)
    {
        if (at.Or(Never, 0) == Million)
            throw at.Error("with 'never: 100%' no node ever changes its image; write less", Never);
        if (wrongShare == Million)
            throw at.Error("with 100% everybody takes the wrong image; write less, or a rollout of that image", Wrong);
    }

    /// <summary>Keys that decide nothing beside the others.</summary>
    private static void RefuseIdleKeys(Values at, int waves)
    {
        foreach (Field field in (Field[])[Lead, MaxOffline, Gate])
        {
            if (at.Has(field) && !at.Or(Restart, true))
                throw at.Error($"nothing restarts here, so '{field.Key}' decides nothing; remove it", field);
        }

        if (at.Or(Lead, SimDuration.Zero) > at.Get(From))
            throw at.Error("the image would be staged before the run begins; at most "
                + $"{GoDuration.Format(at.Get(From))}, which is 'from'", Lead);
        if (at.Has(WaveTime) && waves < FewestGated)
            throw at.Error("'wave-time' delays the next wave, and there is only one; write two or more", WaveTime);
        if (at.Or(Gate, false) && waves < FewestGated)
            throw at.Error("a gate holds back the next wave, and there is only one; write two waves or more", Gate);
    }
}

/// <summary>A way of saying who is in a wave: a key of one.</summary>
/// <param name="Key">The key.</param>
/// <param name="Read">The wave out of what stands there, and how long to wait after it.</param>
public sealed record WaveKind(Field Key, Func<Values, SimDuration, Wave> Read)
{
    /// <summary>A kind by its key, what may stand there, and what that means.</summary>
    public static WaveKind Of<T>(string key, Shape<T> shape, string description, Func<T, SimDuration, Wave> make)
    {
        Field<T> field = new(key, shape, description);
        return new WaveKind(field, (at, soak) => make(at.Get(field), soak));
    }
}

/// <summary>An entry of <c>waves</c>: a part of a rollout's nodes.</summary>
public static class WaveFormat
{
    private const long Million = 1_000_000;

    private static readonly Field<SimDuration> Soak = new("soak",
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
        "How long to wait after the wave's last restart. Default 0s.");

    /// <summary>All kinds of waves.</summary>
    public static readonly IReadOnlyList<WaveKind> Kinds =
    [
        WaveKind.Of("canaries", Scalars.Whole(1, 1_000), "So many nodes of each role.",
            (count, soak) => new Wave.Canaries((int)count, soak)),
        WaveKind.Of("share", Scalars.Percent, "Such a share of each role's nodes, on top of the waves before.",
            (share, soak) => new Wave.Share(share, soak)),
        WaveKind.Of("role", Choices.Of("a role", NodesFormat.Roles), "All of a role who were in no wave before.",
            (role, soak) => new Wave.OfRole(role, soak)),
        WaveKind.Of("rest", RestShape, "All who were in no wave before.", (_, soak) => new Wave.Rest(soak)),
    ];

    private static MappedShape<bool, bool> RestShape => new(Scalars.Truth, (isTrue, node) => isTrue
        ? true
        : throw node.At.Error("the waves before this one have all nodes; remove it"));

    /// <summary>The waves of a rollout in a format with these kinds.</summary>
    public static Shape<IReadOnlyList<Wave>> ShapeOf(IReadOnlyList<WaveKind> kinds)
    {
        Field[] keys = [.. kinds.Select(kind => kind.Key)];
        Section<Wave> section = new("a wave", [.. keys, Soak], at => kinds.First(kind => at.Has(kind.Key))
            .Read(at, at.Or(Soak, SimDuration.Zero)), keys);
        return new MappedShape<IReadOnlyList<Wave>, IReadOnlyList<Wave>>(
            new ListShape<Wave>("a list of waves", section, 1, 100), RefuseMoreThanAll);
    }

    /// <summary>Where each wave stands.</summary>
    public static IReadOnlyList<Place> PlacesOf(YamlNode? waves) =>
        waves is null ? [] : [.. waves.Each.Select(item => item.At)];

    private static IReadOnlyList<Wave> RefuseMoreThanAll(IReadOnlyList<Wave> waves, YamlNode node)
    {
        long share = 0;
        for (int i = 0; i < waves.Count; i++)
        {
            share += waves[i].RaisePerMillion;
            if (share > Million)
                throw node.Each[i].At.Error(System.FormattableString.Invariant(
                    $"with this wave the shares come to {share / 10_000m:0.####}% of the nodes; at most 100%"));
        }

        return waves;
    }
}

/// <summary>A way of saying how soon those of a wave act: a key of a rollout, one of several.</summary>
/// <param name="Key">The key.</param>
/// <param name="Read">The pace out of what stands there.</param>
public sealed record PaceKind(Field Key, Func<Values, Pace> Read)
{
    /// <summary>A kind by its key, what may stand there, and what that means.</summary>
    public static PaceKind Of<T>(string key, Shape<T> shape, string description, Func<T, Pace> make)
    {
        Field<T> field = new(key, shape, description);
        return new PaceKind(field, at => make(at.Get(field)));
    }
}

/// <summary>The paces of rollouts.</summary>
public static class PaceFormat
{
    private const long Million = 1_000_000;

    private static readonly Field<long> Prompt = new("prompt", Scalars.Percent, "Median 4 hours. ASSUMPTION.");
    private static readonly Field<long> Normal = new("normal", Scalars.Percent, "Median 2 days. ASSUMPTION.");
    private static readonly Field<long> Laggard = new("laggard", Scalars.Percent, "Median 10 days. ASSUMPTION.");

    /// <summary>All paces; without any all act at once.</summary>
    public static readonly IReadOnlyList<PaceKind> Kinds =
    [
        PaceKind.Of("window", Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
            "Within a wave each node restarts at any time of this window. Default 0s: all at once.",
            length => new Pace.Window(length)),
        PaceKind.Of("habits", new Section<IReadOnlyList<Habit>>("habits", [Prompt, Normal, Laggard], HabitsOf),
            "Instead of a window: how many are how fast. Who has none of the habits never changes.",
            shares => new Pace.Habits(shares)),
    ];

    /// <summary>The pace that is written, at once if none is.</summary>
    /// <exception cref="ScenarioException">Two are.</exception>
    public static Pace Read(Values at, IReadOnlyList<PaceKind> kinds)
    {
        PaceKind? chosen = null;
        foreach (PaceKind kind in kinds)
        {
            if (!at.Has(kind.Key)) continue;
            if (chosen is not null)
                throw at.Error($"'{kind.Key.Key}' and '{chosen.Key.Key}' exclude each other; keep one", kind.Key);
            chosen = kind;
        }

        return chosen?.Read(at) ?? Pace.AtOnce;
    }

    private static IReadOnlyList<Habit> HabitsOf(Values at)
    {
        List<Habit> habits = [];
        long sum = 0;
        foreach ((Field<long> field, Quantiles delay) in
            ((Field<long>, Quantiles)[])[(Prompt, Habit.Prompt), (Normal, Habit.Normal), (Laggard, Habit.Laggard)])
        {
            long share = at.Or(field, 0);
            if ((sum += share) > Million)
                throw at.Error(FormattableString.Invariant(
                    $"the habits come to {sum / 10_000m:0.####}% of the nodes; at most 100%"), field);
            if (share > 0) habits.Add(new Habit(share, delay));
        }

        return habits.Count > 0
            ? habits
            : throw at.Error("nobody has a habit here; write for instance { prompt: 60% }");
    }
}
