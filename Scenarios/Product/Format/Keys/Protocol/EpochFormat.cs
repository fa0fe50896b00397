using System.Numerics;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>The epoch schedule of a run: consecutive epochs of equal length.</summary>
/// <param name="Views">Views per epoch.</param>
/// <param name="TargetSeconds">Planned length, whole seconds as in EpochSetup.TargetDuration.</param>
/// <param name="BehindSeconds">How late the run starts; negative when it is ahead.</param>
internal sealed record EpochPlan(ulong Views, long TargetSeconds, long BehindSeconds)
{
    /// <summary>Round-robin leaders; null to draw leaders by weight.</summary>
    public WrittenLeaders? Leaders { get; init; }

    /// <summary>The network's position within the first epoch; null to start at its beginning.</summary>
    public WrittenState? State { get; init; }

    /// <summary>The target view time τ0 in seconds, for display.</summary>
    public decimal TargetViewTime => (decimal)TargetSeconds / Views;

    /// <summary>The target view time τ0, as a duration.</summary>
    public SimDuration TargetView => new((long)(TargetViewTime * SimDuration.NanosecondsPerSecond));

    /// <summary>The protocol state at the start of the run.</summary>
    /// <exception cref="ScenarioException">The run would start during the DKG.</exception>
    public ProtocolSpec ProtocolAtStart(ProtocolSpec protocol) => State?.Resolve(protocol, this) ?? protocol;

    /// <summary>The zero-based epoch of a view.</summary>
    public ulong EpochOf(ulong view) => view < FirstViewOf(1) ? 0 : (view - FirstViewOf(1)) / Views + 1;

    /// <summary>The first view of a zero-based epoch. With a <see cref="State"/>, epoch 0 has that state's
    /// length.</summary>
    public ulong FirstViewOf(ulong epoch) => epoch == 0 ? 0 : (State?.Views ?? Views) + (epoch - 1) * Views;
}

/// <summary>The <c>epoch</c> section.</summary>
internal static class EpochFormat
{
    private static readonly SimDuration Year = SimDuration.FromSeconds(366 * 86_400);

    public static readonly Field<long> Views = new("views", Applies.Always, Scalars.WholeNumberIn(20, 100_000_000),
        "Views per epoch; mainnet has 756,000.", isRequired: true);

    public static readonly Field<SimDuration> TargetViewTime = new("target-view-time", Applies.Always,
        Scalars.Duration(SimDuration.FromMilliseconds(1), SimDuration.FromSeconds(3600)),
        "Target view time (τ0). The target epoch duration, views × τ0, must be a whole number of seconds.")
    { Label = "Target view time", SliderStops = ParameterFormat.ViewTimeSliderStops };

    private static readonly Field<SimDuration> TargetDuration = new("target-duration", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), Year),
        "Target epoch duration in whole seconds; an alternative to target-view-time.");

    public static readonly Field<SimDuration> BehindSchedule = new("behind-schedule", Applies.WithSchedule,
        Scalars.Duration(new SimDuration(-Year.Nanoseconds), Year),
        "How far behind schedule the run starts, in whole seconds: target end times move that much earlier. Negative "
        + "means ahead of schedule.");

    private static readonly Field<WrittenLeaders?> Leaders = new("leaders", Applies.Always, LeaderFormat.Shape,
        "Leader selection: 'weighted-random' as in Flow; 'round-robin' over the whole committee, in an order drawn "
        + "from the seed; or a list of node names that lead one view each in turn.")
    {
        DefaultInWords = "weighted-random",
        Gaps = [new("epoch.leaders", "whose leaders are always drawn by weight", run => run.LeadersInTurn is not null)],
    };

    public static readonly Section<EpochPlan> Section = new(
        "epoch", [Views, TargetViewTime, TargetDuration, BehindSchedule, Leaders], Build,
        exactlyOne: [TargetViewTime, TargetDuration]);

    private static EpochPlan Build(SectionReader section)
    {
        long views = section.Get(Views);
        long targetSeconds = section.Has(TargetDuration)
            ? WholeSeconds(section, TargetDuration, section.Get(TargetDuration))
            : EpochSeconds(section, views, section.Get(TargetViewTime));
        long behindSeconds =
            WholeSeconds(section, BehindSchedule, section.GetOrDefault(BehindSchedule, SimDuration.Zero));
        if (behindSeconds >= targetSeconds)
            throw section.Error(FormattableString.Invariant(
                $"behind-schedule is {behindSeconds}s; it must be less than an epoch, which lasts {targetSeconds}s"),
                    BehindSchedule);
        return new EpochPlan((ulong)views, targetSeconds, behindSeconds)
        {
            Leaders = section.GetOrDefault(Leaders, null)
        };
    }

    /// <summary>The epoch's length, views × view time, which must be whole seconds and at most a year.</summary>
    private static long EpochSeconds(SectionReader section, long views, SimDuration viewTime)
    {
        Int128 totalNanoseconds = (Int128)views * viewTime.Nanoseconds;
        if (totalNanoseconds > Year.Nanoseconds)
            throw section.Error(FormattableString.Invariant(
                $"{views} views of {GoDuration.FormatFlag(viewTime)} last longer than a year"),
                    TargetViewTime, Views);
        if (totalNanoseconds % SimDuration.NanosecondsPerSecond == 0)
            return (long)(totalNanoseconds / SimDuration.NanosecondsPerSecond);

        BigInteger commonDivisor = BigInteger.GreatestCommonDivisor(viewTime.Nanoseconds,
            SimDuration.NanosecondsPerSecond);
        BigInteger viewsMultiple = SimDuration.NanosecondsPerSecond / commonDivisor;
        string length = GoDuration.Format(new SimDuration((long)totalNanoseconds));
        throw section.Error(FormattableString.Invariant($"{views} views of {GoDuration.FormatFlag(viewTime)} last ")
            + FormattableString.Invariant($"{length}, but an epoch must last whole ")
            + FormattableString.Invariant($"seconds; use a multiple of {viewsMultiple} views"), TargetViewTime, Views);
    }

    private static long WholeSeconds(SectionReader section, Field field, SimDuration duration) =>
        duration.Nanoseconds % SimDuration.NanosecondsPerSecond == 0
            ? duration.Nanoseconds / SimDuration.NanosecondsPerSecond
            : throw section.Error(
                $"{field.Key} is {GoDuration.Format(duration)}; it must be whole seconds", field);
}

/// <summary>A parsed round-robin leader schedule.</summary>
/// <param name="Names">The leaders in order; null for the whole committee, ordered by key.</param>
internal sealed record WrittenLeaders(SourcePosition At, IReadOnlyList<YamlScalar>? Names);

/// <summary>The <c>leaders</c> key of <c>epoch</c>.</summary>
internal static class LeaderFormat
{
    private const string RoundRobin = "round-robin";

    private static readonly MappedShape<string, YamlScalar> Name =
        Scalars.WithPosition(Scalars.Text);

    /// <summary>Parses <c>leaders</c>; null means weighted random selection.</summary>
    public static readonly YamlShape<WrittenLeaders?> Shape = new EitherShape<WrittenLeaders?>(
        "'weighted-random', 'round-robin' or a list of consensus nodes",
        scalar: new MappedShape<string, WrittenLeaders?>(
            Scalars.OneOf("a leader selection rule", ["weighted-random", RoundRobin]),
            (rule, node) => rule == RoundRobin ? new WrittenLeaders(node.At, Names: null) : null),
        list: new MappedShape<IReadOnlyList<YamlScalar>, WrittenLeaders?>(
            new ListShape<YamlScalar>("a list of at least one consensus node", Name, 1, 10_000),
            (names, node) => new WrittenLeaders(node.At, names)),
        mapping: null);
}

/// <summary>The length of a run; exactly one of the three is set.</summary>
internal sealed record RunLength(long? Epochs, long? Views, SimDuration? Time)
{
    /// <summary>If set, a run ends when its outcome is known, and the time is only an estimate.</summary>
    public SimDuration? Earliest { get; init; }

    /// <summary>How long such a run continues after its last step; null for the default.</summary>
    public SimDuration? FollowUp { get; init; }
}

/// <summary>The <c>duration</c> section.</summary>
internal static class LengthFormat
{
    private static readonly Field<long> Epochs = new("epochs", Applies.Always, Scalars.WholeNumberIn(1, 1_000),
        "Number of epochs to complete, however long they take.");

    private static readonly Field<long> Views = new("views", Applies.Always, Scalars.WholeNumberIn(1, 1_000_000_000),
        "Number of views to complete, however long they take.");

    private static readonly YamlShape<SimDuration> Span =
        Scalars.Duration(SimDuration.FromSeconds(1), SimDuration.FromSeconds(366 * 86_400));

    private static readonly Field<SimDuration> Time = new("time", Applies.Always, Span, "Simulated time.");

    private static readonly Field<SimDuration> Earliest = new("earliest", Applies.Always, Span,
        "Written by FlowSim for a scenario without a 'duration'. A run then ends when its outcome is known, but not "
            + "before this time, and 'time' is an estimate.")
    { IsGenerated = true };

    private static readonly Field<SimDuration> FollowUp = new("follow-up", Applies.Always, Span,
        "With 'earliest', how long a run continues after its last step.", defaultText: "1m")
    { IsGenerated = true };

    public static readonly Section<RunLength> Section = new("duration", [Epochs, Views, Time, Earliest, FollowUp],
        Build, exactlyOne: [Epochs, Views, Time])
    {
        Advice = node => node is YamlScalar { Text: var count } && Epochs.Shape.Accepts(node)
            ? $"write '{count}s', '{{ epochs: {count} }}' or '{{ views: {count} }}'"
            : null,
    };

    /// <summary>The short forms of <c>duration</c>: <c>2m</c>, <c>300 views</c> and <c>2 epochs</c>.</summary>
    private static readonly ScalarShape<string> ShortForm = new("a run length such as 2m", text => text,
        schema: () => Time.Shape.Schema(isPartial: false)
            .Also($"{Spellings.Number}(?: ?[kKM])? *{Spellings.AnyCase("(?:view|epoch)s?")}"));

    /// <summary>Parses <c>duration</c>, as a section or in a short form.</summary>
    internal static readonly YamlShape<RunLength> Shape = new EitherShape<RunLength>("a run length such as 2m",
        scalar: new MappedShape<string, RunLength>(ShortForm,
            (_, node) => Section.Read(ExpandShortForm((YamlScalar)node))),
        list: null, mapping: Section);

    /// <summary>A length in time as the value of <c>duration</c>.</summary>
    public static YamlMapping ToYaml(RunLength length) =>
        Yaml.Mapping((Time.Key, length.Time), (Earliest.Key, length.Earliest), (FollowUp.Key, length.FollowUp));

    private static RunLength Build(SectionReader section)
    {
        if (section.Has(Earliest) && !section.Has(Time))
            throw section.Error("'earliest' needs a 'time'; write one, or remove the key", Earliest);
        if (section.Has(FollowUp) && !section.Has(Earliest))
            throw section.Error("'follow-up' needs 'earliest'; write that, or remove the key", FollowUp);
        return new RunLength(
            Epochs: section.Has(Epochs) ? section.Get(Epochs) : null,
            Views: section.Has(Views) ? section.Get(Views) : null,
            Time: section.Has(Time) ? section.Get(Time) : null)
        {
            Earliest = section.Has(Earliest) ? section.Get(Earliest) : null,
            FollowUp = section.Has(FollowUp) ? section.Get(FollowUp) : null,
        };
    }

    /// <summary>
    /// Expands a short form such as <c>2m</c> into a mapping. A bare number is kept, so that the error lists its
    /// possible meanings.
    /// </summary>
    private static YamlNode ExpandShortForm(YamlScalar written)
    {
        string text = Keyboard.Normalize(written.Text);
        Match countAndUnit = Regex.Match(text, @"^(?<count>[0-9].*?) *(?<unit>view|epoch)s?\z",
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
        bool isDuration = text.Any(char.IsDigit) && text.Any(character => char.IsLetter(character) || character is ':');
        if (!countAndUnit.Success && !isDuration) return written;
        (string key, string value) = countAndUnit.Success
            ? (countAndUnit.Groups["unit"].Value.ToLowerInvariant() + "s", countAndUnit.Groups["count"].Value)
            : (Time.Key, written.Text);
        return new YamlMapping(written.At, [new(written with { Text = key }, written with { Text = value })]);
    }
}
