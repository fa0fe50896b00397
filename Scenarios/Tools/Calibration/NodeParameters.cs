using System.Text.RegularExpressions;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Calibration;

/// <summary>The flags and gains that a user knows the network's consensus nodes to have.</summary>
/// <param name="Flags">Flags with their values.</param>
/// <param name="Gains">Controller gains with their values.</param>
/// <param name="HasProfileFlags">Whether all flags are known to be the profile's.</param>
/// <param name="HasProfileGains">Whether all gains are known to be the profile's.</param>
internal sealed record GivenParameters(
    IReadOnlyList<YamlEntry> Flags, IReadOnlyList<YamlEntry> Gains, bool HasProfileFlags, bool HasProfileGains)
{
    private const string AsProfile = "profile";

    private static readonly string[] GainNames = ["KP", "KI", "KD"];

    /// <summary>Parses the options <c>--flags</c> and <c>--gains</c>; pass null for an omitted one.</summary>
    /// <exception cref="ScenarioException">One is malformed.</exception>
    public static GivenParameters Of(string? flags, string? gains) => new(
        flags is null or AsProfile ? [] : ParseFlags(flags), gains is null or AsProfile ? [] : ParseGains(gains),
        flags is AsProfile, gains is AsProfile)
    { FlagsText = flags is null or AsProfile ? null : Yaml.Quoted(flags) };

    /// <summary>The flags as given; null for none.</summary>
    internal YamlScalar? FlagsText { get; private init; }

    public bool IsKnown(string key) => (GainNames.Contains(key) ? HasProfileGains : HasProfileFlags)
        || Flags.Concat(Gains).Any(entry => entry.Key.Text == key);

    private static IReadOnlyList<YamlEntry> ParseFlags(string text)
    {
        YamlMapping flags =
            Format.Flags.Shape.Read(new YamlScalar(new SourcePosition("--flags", 1, 1), text, IsQuoted: true));
        flags.RejectDuplicates();
        return flags.Entries;
    }

    private static List<YamlEntry> ParseGains(string text)
    {
        SourcePosition at = new("--gains", 1, 1);
        List<YamlEntry> gains = [];
        // Accepts "KP=2,KI=0.6" as well as "KP: 2; KI: 0.6".
        foreach (string part in Regex.Split(Regex.Replace(text.Trim(), " *[=:] *", "="), "[,; ]+"))
        {
            if (part.Split('=') is not [var written, var value]
                || Suggestions.FindSame(written, GainNames) is not { } name
                || !double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out _))
                throw new ScenarioException(
                    $"--gains: '{part}' is not a gain with a value; write KP=2,KI=0.6,KD=3, or '{AsProfile}'");
            gains.Add(new(new YamlScalar(at, name, IsQuoted: false), new YamlScalar(at, value, IsQuoted: false)));
        }

        new YamlMapping(at, gains).RejectDuplicates();
        return gains;
    }
}

/// <summary>A flag or gain that was not given: a nuisance parameter of the fit.</summary>
/// <param name="Key">Its name.</param>
/// <param name="Levels">The values that are simulated, the most plausible first. Durations are in seconds.</param>
internal sealed record UnknownParameter(string Key, IReadOnlyList<double> Levels)
{
    /// <summary>Whether it is one of cruise control's gains KP, KI and KD, and not a flag with a duration.</summary>
    public bool IsGain => Key is ['K', _];

    /// <summary>Formats a value for a scenario file.</summary>
    public string Format(double value) =>
        IsGain ? FormattableString.Invariant($"{value:0.###}") : FormattableString.Invariant($"{1000 * value:0}ms");
}

/// <summary>The consensus nodes' parameters in a fit: those that were given, and ranges for the others.</summary>
internal sealed class NodeParameters
{
    private const string TimeoutFlag = "hotstuff-min-timeout";
    private const string MaxViewFlag = "cruise-ctl-max-view-duration";
    private const string MinViewFlag = "cruise-ctl-min-view-duration";
    private const string FallbackFlag = "cruise-ctl-fallback-proposal-duration";

    /// <summary>
    /// Mainnet's values, in seconds. The headroom is the maximum view duration minus the target view time. The margin
    /// is the minimum timeout minus the maximum view duration.
    /// </summary>
    private const double DefaultHeadroom = 0.110, DefaultMargin = 0.135;

    private static readonly SourcePosition Origin = new("the fitted parameters", 1, 1);

    /// <summary>The profile's parameters with the given ones over them, as YAML and parsed.</summary>
    private readonly YamlMapping knownKeys;
    private readonly Parameters startParameters;

    /// <summary>The flags that are no consensus parameters, which the fitted profile keeps.</summary>
    private readonly YamlScalar? roleFlags;
    private readonly bool knowsTimeout;
    private readonly double margin;

    /// <summary>Combines the profile's parameters with the given ones.</summary>
    /// <exception cref="ScenarioException">A node would not start with the given parameters.</exception>
    public NodeParameters(Profile profile, GivenParameters given, double viewSeconds)
    {
        EpochPlan epoch = EpochFormat.Section.Read(profile.Model.Find(ModelFormat.Epoch.Key)!);
        YamlMapping mapping = profile.Model.Find(ModelFormat.Parameters.Key) is YamlMapping section
            ? Flags.Expand(section)
            : new YamlMapping(Origin, []);
        Parameters profileParameters =
            ParameterFormat.Section.Read(RelativeDuration.ResolveAll(mapping, epoch.TargetView));
        knownKeys = Override(mapping, given.Flags, given.Gains);
        roleFlags = Flags.FormatRoleFlags(profile.Model.Find(ModelFormat.Parameters.Key),
            Yaml.Mapping(("flags", given.FlagsText)));
        startParameters = ParameterFormat.Section.Read(
            RelativeDuration
                .ResolveAll(knownKeys, new SimDuration((long)(viewSeconds * SimDuration.NanosecondsPerSecond))));
        knowsTimeout = given.IsKnown(TimeoutFlag);
        double profileMaxView = profileParameters.CruiseControl.MaxViewDuration.TotalSeconds;
        margin = PositiveOr(profileParameters.Pacemaker.MinTimeout.TotalSeconds - profileMaxView, DefaultMargin);
        double headroom = PositiveOr(profileMaxView - (double)epoch.TargetViewTime, DefaultHeadroom);
        CruiseControlConfig cruise = startParameters.CruiseControl;
        double floor = given.IsKnown(MinViewFlag) ? cruise.MinViewDuration.TotalSeconds : 0;
        double ceiling = given.IsKnown(MaxViewFlag) ? cruise.MaxViewDuration.TotalSeconds : double.MaxValue;
        double minView = Math.Min(cruise.MinViewDuration.TotalSeconds, 0.6 * viewSeconds);
        double delay = cruise.FallbackProposalDelay.TotalSeconds;
        // The levels to simulate, the most plausible first. Without cruise control, only the fallback delay matters.
        UnknownParameter[] all = cruise.Enabled
            ?
            [
                CreateUnknown(MaxViewFlag,
                    Multiples(headroom, 1, 0.3, 1.6, 3, 6).Select(room => Math.Max(floor, viewSeconds + room))),
                CreateUnknown(MinViewFlag, Multiples(viewSeconds, 0.03, 0.3, 0.55, 0.9).Prepend(minView)
                    .Select(level => Math.Min(ceiling, level))),
                CreateUnknown("KP", Multiples(cruise.Kp, 1, 0.4, 2)),
                CreateUnknown("KI", Multiples(cruise.Ki, 1, 0.1, 0.4, 2)),
                CreateUnknown("KD", Multiples(cruise.Kd, 1, 0.25, 2)),
            ]
            : [CreateUnknown(FallbackFlag, [delay, 0, delay / 2, delay + 0.1, delay + 0.3, viewSeconds])];
        Unknown = [.. all.Where(parameter => !given.IsKnown(parameter.Key) && parameter.Levels.Count > 1)];
    }

    /// <summary>The flags and gains that were not given, which the fit varies.</summary>
    public IReadOnlyList<UnknownParameter> Unknown { get; }

    /// <summary>The most plausible value of each unknown parameter.</summary>
    public double[] MostPlausibleValues => [.. Unknown.Select(parameter => parameter.Levels[0])];

    /// <summary>The parameters of a candidate model.</summary>
    /// <remarks>Candidates are compared with periods in which no view timed out, so an unknown timeout is set too long
    /// to expire.</remarks>
    /// <param name="values">A value for each unknown parameter.</param>
    public YamlMapping ForCandidate(IReadOnlyList<double> values) => WithValues(values, maxView => 3 * maxView);

    /// <summary>
    /// The parameters of the fitted profile. If the minimum timeout is unknown, it is set at least <c>margin</c> above
    /// the maximum view duration.
    /// </summary>
    /// <param name="values">A value for each unknown parameter.</param>
    public YamlMapping ForProfile(IReadOnlyList<double> values) =>
        WithValues(values, maxView => maxView + margin).With("flags", roleFlags);

    private YamlMapping WithValues(IReadOnlyList<double> values, Func<double, double> minTimeoutFor)
    {
        List<YamlEntry> flags = [], gains = [];
        double maxView = startParameters.CruiseControl.MaxViewDuration.TotalSeconds;
        foreach ((UnknownParameter parameter, double value) in Unknown.Zip(values))
        {
            (parameter.IsGain ? gains : flags).Add(Entry(parameter.Key, parameter.Format(value)));
            if (parameter.Key is MaxViewFlag) maxView = value;
        }

        double timeout =
            Math.Round(Math.Min(minTimeoutFor(maxView), startParameters.Pacemaker.MaxTimeout.TotalSeconds), 3);
        if (!knowsTimeout && timeout > startParameters.Pacemaker.MinTimeout.TotalSeconds)
            flags.Add(Entry(TimeoutFlag, FormattableString.Invariant($"{1000 * timeout:0}ms")));
        return Override(knownKeys, flags, gains);
    }

    private static YamlMapping Override(YamlMapping mapping, IReadOnlyList<YamlEntry> flags,
        IReadOnlyList<YamlEntry> gains)
    {
        string key = ParameterFormat.Constants.Key;
        YamlMapping changed = flags.Aggregate(mapping, (all, flag) => Yaml.With(all, flag.Key.Text, flag.Value));
        if (gains.Count == 0) return changed;
        YamlMapping constants = mapping.Find(key) as YamlMapping ?? new YamlMapping(Origin, []);
        return changed.With(key, gains.Aggregate(constants, (all, gain) => all.With(gain.Key.Text, gain.Value)));
    }

    private static YamlEntry Entry(string key, string value) => new(Yaml.Word(key), Yaml.Word(value));

    private static UnknownParameter CreateUnknown(string key, IEnumerable<double> levels) =>
        new(key, [.. levels.Select(level => Math.Round(level, 3)).Distinct()]);

    private static IEnumerable<double> Multiples(double value, params double[] factors) =>
        factors.Select(factor => factor * value);

    private static double PositiveOr(double value, double otherwise) => value > 0 ? value : otherwise;
}
