using System.Numerics;
using System.Text.RegularExpressions;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>The epoch schedule of a run: consecutive epochs of equal length.</summary>
/// <param name="Views">Views per epoch.</param>
/// <param name="TargetSeconds">Planned length, whole seconds as in EpochSetup.TargetDuration.</param>
/// <param name="BehindSeconds">How late the run starts; negative when it is ahead.</param>
public sealed record EpochPlan(ulong Views, long TargetSeconds, long BehindSeconds)
{
    /// <summary>Round-robin leaders; null to draw leaders by weight.</summary>
    public WrittenLeaders? Leaders { get; init; }

    /// <summary>The network's position within the first epoch; null to start at its beginning.</summary>
    public WrittenState? State { get; init; }

    /// <summary>The target view time τ0 in seconds, for display.</summary>
    public decimal TargetViewTime => (decimal)TargetSeconds / Views;

    public SimDuration TargetView => new((long)(TargetViewTime * SimDuration.NanosecondsPerSecond));

    /// <summary>The protocol state at the start of the run.</summary>
    /// <exception cref="ScenarioException">The run would start during the DKG.</exception>
    public ProtocolSpec Begin(ProtocolSpec protocol) => State?.Of(protocol, this) ?? protocol;

    /// <summary>The zero-based epoch of a view.</summary>
    public ulong EpochOf(ulong view) => view < FirstViewOf(1) ? 0 : (view - FirstViewOf(1)) / Views + 1;

    public ulong FirstViewOf(ulong epoch) => epoch == 0 ? 0 : (State?.Views ?? Views) + (epoch - 1) * Views;
}

/// <summary>The <c>epoch</c> section.</summary>
public static class EpochFormat
{
    private static readonly SimDuration Year = SimDuration.FromSeconds(366 * 86_400);

    public static readonly Field<long> Views = new("views", Applies.Always, Scalars.Whole(20, 100_000_000),
        "Views per epoch; mainnet has 756,000.", true);

    public static readonly Field<SimDuration> TargetViewTime = new("target-view-time", Applies.Always,
        Scalars.Duration(SimDuration.FromMilliseconds(1), SimDuration.FromSeconds(3600)),
        "Target view time (τ0). The target epoch duration, views × τ0, must be a whole number of seconds.")
    { Label = "Target view time", Stops = ParameterFormat.ViewStops };

    private static readonly Field<SimDuration> TargetDuration = new("target-duration", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), Year),
        "Target epoch duration in whole seconds; an alternative to target-view-time.");

    public static readonly Field<SimDuration> BehindSchedule = new("behind-schedule", Applies.WithSchedule,
        Scalars.Duration(new SimDuration(-Year.Nanoseconds), Year),
        "How far behind schedule the run starts, in whole seconds: target end times move that much earlier. Negative "
        + "means ahead of schedule.");

    private static readonly Field<WrittenLeaders?> Leaders = new("leaders", Applies.Always, LeaderFormat.Shape,
        "Leader selection: 'weighted-random' as in Flow; 'round-robin' over the whole committee, in an order drawn "
        + "from the seed; or a list of node names that lead one view each in turn. Default weighted-random.");

    public static readonly Section<EpochPlan> Section = new(
        "epoch", [Views, TargetViewTime, TargetDuration, BehindSchedule, Leaders], Build, TargetViewTime,
            TargetDuration);

    private static EpochPlan Build(Values at)
    {
        long views = at.Get(Views);
        long target = at.Has(TargetDuration)
            ? WholeSeconds(at, TargetDuration, at.Get(TargetDuration))
            : SecondsOf(at, views, at.Get(TargetViewTime));
        long behind = WholeSeconds(at, BehindSchedule, at.Or(BehindSchedule, SimDuration.Zero));
        if (behind >= target)
            throw at.Error(FormattableString.Invariant(
                $"behind-schedule is {behind}s; it must be less than an epoch, which lasts {target}s"),
                    BehindSchedule);
        return new EpochPlan((ulong)views, target, behind) { Leaders = at.Or(Leaders, null) };
    }

    private static long SecondsOf(Values at, long views, SimDuration viewTime)
    {
        Int128 total = (Int128)views * viewTime.Nanoseconds;
        if (total > Year.Nanoseconds)
            throw at.Error(FormattableString.Invariant(
                $"{views} views of {GoDuration.FormatFlag(viewTime)} last longer than a year"),
                    TargetViewTime, Views);
        if (total % SimDuration.NanosecondsPerSecond == 0)
            return (long)(total / SimDuration.NanosecondsPerSecond);

        BigInteger common = BigInteger.GreatestCommonDivisor(viewTime.Nanoseconds,
            SimDuration.NanosecondsPerSecond);
        BigInteger step = SimDuration.NanosecondsPerSecond / common;
        string length = GoDuration.Format(new SimDuration((long)total));
        throw at.Error(FormattableString.Invariant($"{views} views of {GoDuration.FormatFlag(viewTime)} last ")
            + FormattableString.Invariant($"{length}, but an epoch must last whole ")
            + FormattableString.Invariant($"seconds; use a multiple of {step} views"), TargetViewTime, Views);
    }

    private static long WholeSeconds(Values at, Field field, SimDuration duration) =>
        duration.Nanoseconds % SimDuration.NanosecondsPerSecond == 0
            ? duration.Nanoseconds / SimDuration.NanosecondsPerSecond
            : throw at.Error(
                $"{field.Key} is {GoDuration.Format(duration)}; it must be whole seconds", field);
}

/// <summary>A parsed round-robin leader schedule.</summary>
/// <param name="Names">The leaders in order; null for the whole committee, ordered by key.</param>
public sealed record WrittenLeaders(Place At, IReadOnlyList<YamlScalar>? Names);

/// <summary>The <c>leaders</c> key of <c>epoch</c>.</summary>
public static class LeaderFormat
{
    private const string RoundRobin = "round-robin";

    private static readonly MappedShape<string, YamlScalar> Name =
        Scalars.Placed(Scalars.Text);

    /// <summary>Parses <c>leaders</c>; null means weighted random selection.</summary>
    public static readonly Shape<WrittenLeaders?> Shape = new EitherShape<WrittenLeaders?>(
        "'weighted-random', 'round-robin' or a list of consensus nodes",
        new MappedShape<string, WrittenLeaders?>(Scalars.OneOf("a leader selection rule",
            ["weighted-random", RoundRobin]),
            (rule, node) => rule == RoundRobin
                ? new WrittenLeaders(node.At, null)
                : null),
        new MappedShape<IReadOnlyList<YamlScalar>, WrittenLeaders?>(
            new ListShape<YamlScalar>("a list of at least one consensus node", Name, 1, 10_000),
            (names, node) => new WrittenLeaders(node.At, names)),
        null);
}

/// <summary>The length of a run; exactly one field is set.</summary>
public sealed record RunLength(long? Epochs, long? Views, SimDuration? Time);

/// <summary>The <c>duration</c> section.</summary>
public static class LengthFormat
{
    private static readonly Field<long> Epochs = new("epochs", Applies.Always, Scalars.Whole(1, 1_000),
        "Number of epochs to complete, however long they take.");

    private static readonly Field<long> Views = new("views", Applies.Always, Scalars.Whole(1, 1_000_000_000),
        "Number of views to complete, however long they take.");

    private static readonly Field<SimDuration> Time = new("time", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), SimDuration.FromSeconds(366 * 86_400)),
            "Simulated time.");

    public static readonly Section<RunLength> Section = new("duration", [Epochs, Views, Time],
        at => new RunLength(at.Has(Epochs) ? at.Get(Epochs) : null, at.Has(Views) ? at.Get(Views) : null,
            at.Has(Time) ? at.Get(Time) : null),
        Epochs, Views, Time)
    {
        Advice = node => node is YamlScalar { Text: var count } && Epochs.Shape.Takes(node)
            ? $"write '{count}s', '{{ epochs: {count} }}' or '{{ views: {count} }}'"
            : null,
    };

    /// <summary>
    /// Parses <c>duration</c>, including the short forms <c>2m</c>, <c>300 views</c> and <c>2 epochs</c>.
    /// </summary>
    internal static readonly Shape<RunLength> Shape = new EitherShape<RunLength>("a run length such as 2m",
        new MappedShape<string, RunLength>(
            new ScalarShape<string>("a run length such as 2m", text => text, () => Time.Shape.Schema(isPartial: false)
                .Also($"{Spellings.Number}(?: ?[kKM])? *{Spellings.AnyCase("(?:view|epoch)s?")}")),
            (_, node) => Section.Read(Spelled((YamlScalar)node))), null, Section);

    /// <summary>
    /// Expands a short form such as <c>2m</c> into a mapping. A bare number is kept, so that the error lists its
    /// possible meanings.
    /// </summary>
    private static YamlNode Spelled(YamlScalar written)
    {
        string text = Keyboard.Typed(written.Text);
        Match counted = Regex.Match(text, @"^([0-9].*?) *(view|epoch)s?\z",
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
        if (!counted.Success && !(text.Any(char.IsDigit) && text.Any(sign => char.IsLetter(sign) || sign is ':')))
            return written;
        (string key, string value) = counted.Success
            ? (counted.Groups[2].Value.ToLowerInvariant() + "s", counted.Groups[1].Value)
            : (Time.Key, written.Text);
        return new YamlMapping(written.At, [new(written with { Text = key }, written with { Text = value })]);
    }
}

/// <summary>The epochs of a run and when it ends.</summary>
/// <param name="Epochs">One more epoch than the run finishes, so that every view has a leader.</param>
/// <param name="Stop">When the run ends.</param>
/// <param name="FinishedEpochs">Epochs the run is meant to finish.</param>
/// <param name="PlannedViews">Views the run is meant to pass.</param>
public sealed record Timeline(
    IReadOnlyList<EpochTiming> Epochs, StopCondition Stop, ulong FinishedEpochs, ulong PlannedViews)
{
    /// <summary>Extra views simulated after the last epoch, so that its last block is finalized.</summary>
    private const ulong ViewsAfterTheEnd = 10;

    /// <summary>
    /// A run of fixed duration gets enough epochs even if views pass this many times as fast as planned.
    /// </summary>
    private const long LeastSpeedUp = 4;

    /// <summary>Lower bound on the view duration of a committee spread over regions.</summary>
    private static readonly SimDuration ShortestView = SimDuration.FromMilliseconds(50);

    private const long LongestSeconds = 100L * 366 * 86_400;
    private const long MostEpochs = 100_000;

    /// <summary>Schedules consecutive epochs from the root view 0 until they cover the run.</summary>
    /// <param name="cruise">Bounds the view rate.</param>
    /// <param name="at">The scenario's source position, for errors.</param>
    public static Timeline Of(EpochPlan plan, RunLength length, CruiseControlConfig cruise, Place at) =>
        Of(plan, length, cruise, at, SimDuration.Zero);

    /// <summary>Schedules the epochs of a run, with spare epochs in case a fixed-time run is extended.</summary>
    internal static Timeline Of(
        EpochPlan plan, RunLength length, CruiseControlConfig cruise, Place at, SimDuration extension)
    {
        ulong views = plan.Views;
        if (length.Epochs is { } epochs)
        {
            ulong last = plan.FirstViewOf((ulong)epochs) - 1;
            View stop = new(last + ViewsAfterTheEnd);
            RefuseEndless(at, (Int128)epochs * plan.TargetSeconds);
            return Build(plan, at, epochs, new StopCondition(stop, SimTime.Never), (ulong)epochs, last);
        }

        if (length.Views is { } count)
        {
            // N views are complete once view N + 1 is entered.
            long needed = (long)plan.EpochOf((ulong)count + 1) + 1;
            RefuseEndless(at, (Int128)count * plan.TargetSeconds / views);
            return Build(plan, at, needed, new StopCondition(new View((ulong)count + 1), SimTime.Never),
                plan.EpochOf((ulong)count + 1), (ulong)count);
        }

        SimDuration time = length.Time!.Value;
        long wholeSeconds = ((time + extension).Nanoseconds - 1) / SimDuration.NanosecondsPerSecond + 1;
        long covered = LeastSpeedUp * ((wholeSeconds - 1) / plan.TargetSeconds + 1);
        SimDuration fastest = SimDuration.Max(ShortestView, ShortestViewOf(cruise));
        long atFastest = (time + extension).Nanoseconds / fastest.Nanoseconds / (long)views + 1;
        if (covered < atFastest) covered = long.Min(atFastest, MostEpochs);
        // A run with a 'state' starts partway through its first epoch, so it needs one more epoch.
        if (plan.State is not null) covered = long.Min(covered + 1, MostEpochs);
        ulong planned = (ulong)((Int128)time.Nanoseconds * views
            / ((Int128)plan.TargetSeconds * SimDuration.NanosecondsPerSecond));
        StopCondition end = new(new View(checked(plan.FirstViewOf((ulong)covered) - 1)), SimTime.Zero + time);
        return Build(plan, at, covered, end, plan.EpochOf(planned), planned);
    }

    /// <summary>The controller settings with the shortest views that live changes can lead to.</summary>
    internal static CruiseControlConfig Fastest(Parameters flags, IEnumerable<WrittenLiveChange> changes) =>
        LiveChange.Extremes(flags.CruiseControl, changes.SelectMany(change => change.Values)).MinBy(ShortestViewOf)!;

    private static SimDuration ShortestViewOf(CruiseControlConfig cruise) =>
        cruise.Enabled ? cruise.MinViewDuration : cruise.FallbackProposalDelay;

    private static void RefuseEndless(Place at, Int128 seconds)
    {
        if (seconds > LongestSeconds)
            throw at.Error("the planned run is longer than 100 years; shorten 'duration'");
    }

    private static Timeline Build(
        EpochPlan plan, Place at, long covered, StopCondition stop, ulong finished, ulong planned)
    {
        if (covered > MostEpochs)
            throw at.Error("this run could need more than 100,000 epochs; shorten 'duration'");
        // The rest of the first epoch keeps the target view time, rounded to whole seconds.
        long left = plan.State?.SecondsAt(plan) ?? plan.TargetSeconds;
        if (plan.State is { } state && left > LongestSeconds)
            throw state.At.Error(
                "at the target view time the current epoch lasts more than 100 years; write an earlier 'final-view'");
        long firstEnd = (plan.State?.EndsInSeconds ?? left) - plan.BehindSeconds;
        List<EpochTiming> epochs = [];
        for (ulong i = 0; i <= (ulong)covered; i++)
        {
            epochs.Add(new EpochTiming(new View(plan.FirstViewOf(i)), new View(plan.FirstViewOf(i + 1) - 1),
                (ulong)(i == 0 ? left : plan.TargetSeconds),
                unchecked((ulong)(firstEnd + (long)i * plan.TargetSeconds))));
        }

        return new Timeline(epochs, stop, finished, planned);
    }
}
