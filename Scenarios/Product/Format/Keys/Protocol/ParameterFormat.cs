using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;
using FlowSim.Sync;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>parameters</c> section and the keys of a parameter set, named as flow-go's flags.</summary>
/// <remarks>Flags and defaults: cmd/consensus/main.go. Values hard-coded in flow-go go under <c>constants</c>, so that
/// they are not mistaken for flags. Validation reuses the controllers' own checks and messages.</remarks>
internal static class ParameterFormat
{
    internal const string ViewTimeSliderStops = "10..2000/10ms";

    private static readonly SimDuration Day = SimDuration.FromSeconds(86_400);
    private static readonly ScalarShape<SimDuration> AbsoluteDurationShape = Scalars.Duration(SimDuration.Zero, Day);
    internal static readonly RelativeDuration RelativeDurationShape = new(SimDuration.Zero, Day);

    private static readonly Settings<Parameters> Settings = new(Parameters.Shipped);

    private static readonly Setting<Parameters> CruiseEnabled = CruiseSetting("cruise-ctl-enabled",
        Applies.InConsensusImage,
        Scalars.Truth,
        "Whether cruise control, the block time controller, is enabled.",
        cruise => cruise.Enabled, (cruise, value) => cruise with { Enabled = value });

    private static readonly Setting<Parameters> FallbackProposalDuration =
        CruiseSetting("cruise-ctl-fallback-proposal-duration",
        Applies.WithoutCruiseControl, RelativeDurationShape, "Proposal delay when cruise control is disabled.",
        cruise => cruise.FallbackProposalDelay, (cruise, value) => cruise with { FallbackProposalDelay = value });

    /// <summary>The key that enables cruise control.</summary>
    public static readonly Field Enabled = CruiseEnabled.Field;

    /// <summary>The command-line flags, in print order.</summary>
    public static readonly IReadOnlyList<Setting<Parameters>> FlagSettings =
    [
        PacemakerSetting("hotstuff-min-timeout", Applies.OnConsensusNodes, RelativeDurationShape,
            "View timeout on the happy path.",
            pacemaker => pacemaker.MinTimeout, (pacemaker, value) => pacemaker with { MinTimeout = value },
            "Min timeout", "10..4000/10ms"),
        PacemakerSetting("hotstuff-timeout-adjustment-factor", Applies.OnConsensusNodes, Scalars.Real(0, 1_000),
            "Factor by which each further failed view increases the timeout, once the happy-path limit is exceeded.",
            pacemaker => pacemaker.AdjustmentFactor, (pacemaker, value) => pacemaker with { AdjustmentFactor = value }),
        PacemakerSetting("hotstuff-happy-path-max-round-failures", Applies.OnConsensusNodes,
            Scalars.WholeNumberIn(0, 1_000_000),
            "How many more failed than successful views are tolerated before the timeout starts to grow.",
            pacemaker => (long)pacemaker.HappyPathMaxRoundFailures, (pacemaker,
                value) => pacemaker with { HappyPathMaxRoundFailures = (ulong)value }),
        CruiseEnabled,
        CruiseSetting("cruise-ctl-min-view-duration", Applies.WithCruiseControl, RelativeDurationShape,
            "Lower limit on the view duration that cruise control sets.",
            cruise => cruise.MinViewDuration, (cruise, value) => cruise with { MinViewDuration = value },
            "Min view duration", ViewTimeSliderStops),
        CruiseSetting("cruise-ctl-max-view-duration", Applies.WithCruiseControl, RelativeDurationShape,
            "Upper limit on the view duration that cruise control sets.",
            cruise => cruise.MaxViewDuration, (cruise, value) => cruise with { MaxViewDuration = value },
            "Max view duration", ViewTimeSliderStops),
        FallbackProposalDuration,
    ];

    /// <summary>Values that flow-go hard-codes, without a flag.</summary>
    public static readonly IReadOnlyList<Setting<Parameters>> ConstantSettings =
    [
        CruiseSetting("KP", Applies.WithCruiseControl, Scalars.Real(-1_000, 1_000), "Proportional gain.",
            cruise => cruise.Kp, (cruise, value) => cruise with { Kp = value }, stops: "0..6/0.1"),
        CruiseSetting("KI", Applies.WithCruiseControl, Scalars.Real(-1_000, 1_000), "Integral gain.",
            cruise => cruise.Ki, (cruise, value) => cruise with { Ki = value }, stops: "0..0.19/0.01 0.2..2/0.05"),
        CruiseSetting("KD", Applies.WithCruiseControl, Scalars.Real(-1_000, 1_000), "Derivative gain.",
            cruise => cruise.Kd, (cruise, value) => cruise with { Kd = value }, stops: "0..8/0.1"),
        CruiseSetting("N_ewma", Applies.WithCruiseControl, Scalars.WholeNumberIn(1, 1_000_000),
            "Number of samples in the exponentially weighted moving average of the error.",
            cruise => cruise.EwmaSamples, (cruise, value) => cruise with { EwmaSamples = (uint)value }),
        CruiseSetting("N_itg", Applies.WithCruiseControl, Scalars.WholeNumberIn(1, 1_000_000),
            "Number of samples in the memory of the leaky integrator.",
            cruise => cruise.IntegratorSamples, (cruise, value) => cruise with { IntegratorSamples = (uint)value }),
        CruiseSetting("observe-own-block", Applies.WithCruiseControl, Choices.Define("an observation time",
                [("at-publication", OwnBlockObservation.AtPublication),
                    ("at-construction", OwnBlockObservation.AtConstruction)]),
            "When a leader's controller observes its own block; at-construction reproduces a former flow-go bug.",
            cruise => cruise.OwnBlock, (cruise, value) => cruise with { OwnBlock = value }),
        PacemakerSetting("max-timeout", Applies.OnConsensusNodes, AbsoluteDurationShape,
            "Upper limit on the view timeout.",
            pacemaker => pacemaker.MaxTimeout, (pacemaker, value) => pacemaker with { MaxTimeout = value }),
        PacemakerSetting("max-rebroadcast-interval", Applies.OnConsensusNodes, AbsoluteDurationShape,
            "Upper limit on the interval between rebroadcasts of a timeout object.",
            pacemaker => pacemaker.MaxRebroadcastInterval, (pacemaker,
                value) => pacemaker with { MaxRebroadcastInterval = value }),
    ];

    public static readonly Field<Func<Parameters, Parameters>> Constants = new("constants", Applies.Always,
        new Section<Func<Parameters, Parameters>>("constants", ConstantSettings.Fields(),
            section => parameters => ConstantSettings.Read(section, parameters)),
        "Values that are hard-coded in flow-go and have no flag.");

    /// <summary>An image's overrides of a set's parameters.</summary>
    public static readonly Section<Func<Parameters, Parameters>> ImageSection = new("image parameters",
        [.. FlagSettings.Fields(), Constants, RulesFormat.ImageKey],
        section => parameters => ApplyOverrides(parameters, section, RulesFormat.ImageKey));

    /// <summary>The parameters that governance can set in the protocol state.</summary>
    public static readonly IReadOnlyList<Setting<Parameters>> LiveSettings =
        [.. FlagSettings.Where(setting => setting != CruiseEnabled && setting != FallbackProposalDuration)];

    public static readonly IReadOnlyList<Field> FlagFields = FlagSettings.Fields();

    private static readonly Field<YamlMapping> FlagText = new("flags", Applies.Always, Flags.Shape,
        "Flags as on a node's command line: --name=value, separated by spaces.")
    { SweepRefusalAdvice = "name each flag by itself, as in hotstuff-min-timeout" };

    /// <summary>All keys allowed under <c>parameters</c>, including the <c>flags</c> line.</summary>
    public static readonly IReadOnlyList<Field> AllFields =
        [.. FlagFields, Constants, RulesFormat.Key, RoleSettings.Sync, FlagText];

    /// <summary>The <c>parameters</c> section before its <c>flags</c> line is split into keys.</summary>
    public static readonly UnreadShape UnsplitSection = new(
        new Section<YamlMapping>("parameters", AllFields, section => section.Only(AllFields)));

    /// <summary>The <c>parameters</c> section after its <c>flags</c> line is split into keys.</summary>
    public static readonly Section<Parameters> Section = new("parameters",
        [.. FlagFields, Constants, RulesFormat.Key, RoleSettings.Sync], Build);

    /// <summary>Applies a section's flags, then its constants, then its rules.</summary>
    private static Parameters ApplyOverrides(Parameters parameters, SectionReader section,
        Field<Func<Parameters, Parameters>> rules)
    {
        Func<Parameters, Parameters> applyRules = section.GetOrDefault(rules, unchanged => unchanged);
        Func<Parameters, Parameters> applyConstants = section.GetOrDefault(Constants, unchanged => unchanged);
        return applyRules(applyConstants(FlagSettings.Read(section, parameters)));
    }

    private static Parameters Build(SectionReader section)
    {
        Parameters parameters = ApplyOverrides(Parameters.Shipped, section, RulesFormat.Key);
        SyncConfig sync = section.GetOrDefault(RoleSettings.Sync, SyncConfig.FlowGo);
        if (sync != SyncConfig.FlowGo) parameters = parameters with { Sync = sync };
        return WhyInvalid(parameters) is { } why ? throw LocateError(section, parameters, why) : parameters;
    }

    /// <summary>Why a node with these parameters would not start; null if it would.</summary>
    public static string? WhyInvalid(Parameters parameters)
    {
        if (parameters is { Rules.Controller: { } rule, CruiseControl.Enabled: false })
            return $"the controller rule '{rule.Name}' needs cruise-ctl-enabled";
        try
        {
            // The constructors validate their configurations; their other arguments do not matter here.
            _ = new TimeoutController(parameters.Pacemaker);
            _ = new CruiseControl(parameters.CruiseControl, default, default, null);
            return null;
        }
        catch (ArgumentException exception)
        {
            // Drop the suffix that .NET appends to the message.
            return exception.Message.Split(" (Parameter ")[0];
        }
    }

    /// <summary>
    /// Appends the values of the parameters that an error names, since they may be set in different places.
    /// </summary>
    public static string AppendValues(string why, Parameters parameters) => $"{why}; here " + string.Join(" and ",
        FlagSettings.Concat(ConstantSettings)
            .Where(setting => why.Contains(setting.Field.Key))
            .Select(setting => $"{setting.Field.Key} is {setting.TextIn(parameters)}"));

    /// <summary>
    /// Creates the error for invalid parameters, pointing at the first parameter whose flow-go default would fix the
    /// error.
    /// </summary>
    private static ScenarioException LocateError(SectionReader section, Parameters parameters, string why)
    {
        Setting<Parameters>[] settings = [.. FlagSettings, .. ConstantSettings];
        string text = AppendValues(why, parameters);
        var constants = section.Node(Constants) as YamlMapping;
        foreach (Setting<Parameters> setting in settings)
        {
            YamlNode? written = section.Node(setting.Field) ?? constants?.Find(setting.Field.Key);
            // Point only at a parameter that is written in the same file as the section, not at an inherited one.
            if (written is null || written.At.File != section.At.File) continue;
            Parameters withDefault = setting.Copy(from: Parameters.Shipped, to: parameters);
            if (WhyInvalid(withDefault) is null) return written.At.Error(text);
        }

        return section.At.Error(text);
    }

    private static Setting<Parameters, T> PacemakerSetting<T>(string key, KeyCondition applies, YamlShape<T> shape,
        string description, Func<PacemakerConfig, T> get, Func<PacemakerConfig, T, PacemakerConfig> set,
        string? label = null, string? stops = null) =>
        Settings.Optional(key, applies, shape, description, parameters => get(parameters.Pacemaker),
            (parameters, value) => parameters with { Pacemaker = set(parameters.Pacemaker, value) }, label, stops);

    private static Setting<Parameters, T> CruiseSetting<T>(string key, KeyCondition applies, YamlShape<T> shape,
        string description, Func<CruiseControlConfig, T> get, Func<CruiseControlConfig, T, CruiseControlConfig> set,
        string? label = null, string? stops = null) =>
        Settings.Optional(key, applies, shape, description, parameters => get(parameters.CruiseControl),
            (parameters, value) => parameters with { CruiseControl = set(parameters.CruiseControl, value) },
            label, stops, isOfCruiseControl: true);
}
