using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;
using FlowSim.Sync;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>parameters</c> section and the keys of a parameter set, named as flow-go's flags.</summary>
/// <remarks>Flags and defaults: cmd/consensus/main.go. Values hard-coded in flow-go go under <c>constants</c>, so that
/// they are not mistaken for flags. Validation reuses the controllers' own checks and messages.</remarks>
internal static class ParameterFormat
{
    internal const string ViewStops = "10..2000/10ms";

    private static readonly SimDuration Day = SimDuration.FromSeconds(86_400);
    private static readonly ScalarShape<SimDuration> Limit = Scalars.Duration(SimDuration.Zero, Day);
    private static readonly RelativeDuration Relative = new(SimDuration.Zero, Day);

    private static readonly Settings<Parameters> Settings = new(Parameters.Shipped);

    private static readonly Setting<Parameters> CruiseEnabled = OfCruise("cruise-ctl-enabled", Applies.InConsensusImage,
        Scalars.Truth,
        "Whether cruise control, the block time controller, is enabled.",
        c => c.Enabled, (c, value) => c with { Enabled = value });

    private static readonly Setting<Parameters> Fallback = OfCruise("cruise-ctl-fallback-proposal-duration",
        Applies.WithoutCruiseControl, Relative, "Proposal delay when cruise control is disabled.",
        c => c.FallbackProposalDelay, (c, value) => c with { FallbackProposalDelay = value });

    /// <summary>The key that enables cruise control.</summary>
    public static readonly Field Enabled = CruiseEnabled.Field;

    /// <summary>The command-line flags, in print order.</summary>
    public static readonly IReadOnlyList<Setting<Parameters>> FlagSettings =
    [
        OfPacemaker("hotstuff-min-timeout", Applies.OnConsensusNodes, Relative, "View timeout on the happy path.",
            p => p.MinTimeout, (p, value) => p with { MinTimeout = value }, "Min timeout", "10..4000/10ms"),
        OfPacemaker("hotstuff-timeout-adjustment-factor", Applies.OnConsensusNodes, Scalars.Real(0, 1_000),
            "Factor by which each further failed view increases the timeout, once the happy-path limit is exceeded.",
            p => p.AdjustmentFactor, (p, value) => p with { AdjustmentFactor = value }),
        OfPacemaker("hotstuff-happy-path-max-round-failures", Applies.OnConsensusNodes, Scalars.Whole(0, 1_000_000),
            "How many more failed than successful views are tolerated before the timeout starts to grow.",
            p => (long)p.HappyPathMaxRoundFailures, (p, value) => p with { HappyPathMaxRoundFailures = (ulong)value }),
        CruiseEnabled,
        OfCruise("cruise-ctl-min-view-duration", Applies.WithCruiseControl, Relative,
            "Lower limit on the view duration that cruise control sets.",
            c => c.MinViewDuration, (c, value) => c with { MinViewDuration = value }, "Min view duration", ViewStops),
        OfCruise("cruise-ctl-max-view-duration", Applies.WithCruiseControl, Relative,
            "Upper limit on the view duration that cruise control sets.",
            c => c.MaxViewDuration, (c, value) => c with { MaxViewDuration = value }, "Max view duration", ViewStops),
        Fallback,
    ];

    /// <summary>Values that flow-go hard-codes, without a flag.</summary>
    public static readonly IReadOnlyList<Setting<Parameters>> ConstantSettings =
    [
        OfCruise("KP", Applies.WithCruiseControl, Scalars.Real(-1_000, 1_000), "Proportional gain.",
            c => c.Kp, (c, value) => c with { Kp = value }, stops: "0..6/0.1"),
        OfCruise("KI", Applies.WithCruiseControl, Scalars.Real(-1_000, 1_000), "Integral gain.",
            c => c.Ki, (c, value) => c with { Ki = value }, stops: "0..0.19/0.01 0.2..2/0.05"),
        OfCruise("KD", Applies.WithCruiseControl, Scalars.Real(-1_000, 1_000), "Derivative gain.",
            c => c.Kd, (c, value) => c with { Kd = value }, stops: "0..8/0.1"),
        OfCruise("N_ewma", Applies.WithCruiseControl, Scalars.Whole(1, 1_000_000),
            "Number of samples in the exponentially weighted moving average of the error.",
            c => c.EwmaSamples, (c, value) => c with { EwmaSamples = (uint)value }),
        OfCruise("N_itg", Applies.WithCruiseControl, Scalars.Whole(1, 1_000_000),
            "Number of samples in the memory of the leaky integrator.",
            c => c.IntegratorSamples, (c, value) => c with { IntegratorSamples = (uint)value }),
        OfCruise("observe-own-block", Applies.WithCruiseControl, Choices.Define("an observation time",
                [("at-publication", OwnBlockObservation.AtPublication),
                    ("at-construction", OwnBlockObservation.AtConstruction)]),
            "When a leader's controller observes its own block; at-construction reproduces a former flow-go bug.",
            c => c.OwnBlock, (c, value) => c with { OwnBlock = value }),
        OfPacemaker("max-timeout", Applies.OnConsensusNodes, Limit, "Upper limit on the view timeout.",
            p => p.MaxTimeout, (p, value) => p with { MaxTimeout = value }),
        OfPacemaker("max-rebroadcast-interval", Applies.OnConsensusNodes, Limit,
            "Upper limit on the interval between rebroadcasts of a timeout object.",
            p => p.MaxRebroadcastInterval, (p, value) => p with { MaxRebroadcastInterval = value }),
    ];

    public static readonly Field<Func<Parameters, Parameters>> Constants = new("constants", Applies.Always,
        new Section<Func<Parameters, Parameters>>("constants", ConstantSettings.Fields(),
            at => parameters => ConstantSettings.Read(at, parameters)),
        "Values that are hard-coded in flow-go and have no flag.");

    /// <summary>An image's overrides of a set's parameters.</summary>
    public static readonly Section<Func<Parameters, Parameters>> OfImage = new("image parameters",
        [.. FlagSettings.Fields(), Constants, RulesFormat.OfImage],
        at => parameters => Over(parameters, at, RulesFormat.OfImage));

    /// <summary>The parameters that governance can set in the protocol state.</summary>
    public static readonly IReadOnlyList<Setting<Parameters>> LiveSettings =
        [.. FlagSettings.Where(setting => setting != CruiseEnabled && setting != Fallback)];

    public static readonly IReadOnlyList<Field> FlagFields = FlagSettings.Fields();

    private static readonly Field<YamlMapping> FlagText = new("flags", Applies.Always, Flags.Shape,
        "Flags as on a node's command line: --name=value, separated by spaces.")
    { OnlyInSets = "name each flag by itself, as in hotstuff-min-timeout" };

    /// <summary>All keys allowed under <c>parameters</c>, including the <c>flags</c> line.</summary>
    public static readonly IReadOnlyList<Field> Written =
        [.. FlagFields, Constants, RulesFormat.Key, RoleSettings.Sync, FlagText];

    /// <summary>The <c>parameters</c> section before its <c>flags</c> line is split into keys.</summary>
    public static readonly UnreadShape Layer = new(
        new Section<YamlMapping>("parameters", Written, at => at.Only(Written)));

    /// <summary>The <c>parameters</c> section after its <c>flags</c> line is split into keys.</summary>
    public static readonly Section<Parameters> Section = new("parameters",
        [.. FlagFields, Constants, RulesFormat.Key, RoleSettings.Sync], Build);

    /// <summary>Applies a section's flags, then its constants, then its rules.</summary>
    private static Parameters Over(Parameters parameters, SectionReader at, Field<Func<Parameters, Parameters>> rules)
    {
        Func<Parameters, Parameters> applyRules = at.Or(rules, unchanged => unchanged);
        Func<Parameters, Parameters> applyConstants = at.Or(Constants, unchanged => unchanged);
        return applyRules(applyConstants(FlagSettings.Read(at, parameters)));
    }

    private static Parameters Build(SectionReader at)
    {
        Parameters parameters = Over(Parameters.Shipped, at, RulesFormat.Key);
        SyncConfig sync = at.Or(RoleSettings.Sync, SyncConfig.FlowGo);
        if (sync != SyncConfig.FlowGo) parameters = parameters with { Sync = sync };
        return Refusal(parameters) is { } why ? throw LocateError(at, parameters, why) : parameters;
    }

    /// <summary>Why a node with these parameters would not start; null if it would.</summary>
    public static string? Refusal(Parameters parameters)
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
        catch (ArgumentException refused)
        {
            // Drop the suffix that .NET appends to the message.
            return refused.Message.Split(" (Parameter ")[0];
        }
    }

    /// <summary>
    /// Appends the values of the parameters that an error names, since they may be set in different places.
    /// </summary>
    public static string WithValues(string why, Parameters parameters) => $"{why}; here " + string.Join(" and ",
        FlagSettings.Concat(ConstantSettings)
            .Where(setting => why.Contains(setting.Field.Key))
            .Select(setting => $"{setting.Field.Key} is {setting.TextIn(parameters)}"));

    /// <summary>
    /// Creates the error for invalid parameters, pointing at the first parameter whose flow-go default would fix the
    /// error.
    /// </summary>
    private static ScenarioException LocateError(SectionReader at, Parameters parameters, string why)
    {
        Setting<Parameters>[] all = [.. FlagSettings, .. ConstantSettings];
        string text = WithValues(why, parameters);
        var constants = at.Node(Constants) as YamlMapping;
        foreach (Setting<Parameters> setting in all)
        {
            YamlNode? written = at.Node(setting.Field) ?? constants?.Find(setting.Field.Key);
            if (written is null || written.At.File != at.At.File) continue;
            Parameters withDefault = setting.Copy(from: Parameters.Shipped, to: parameters);
            if (Refusal(withDefault) is null) return written.At.Error(text);
        }

        return at.At.Error(text);
    }

    private static Setting<Parameters, T> OfPacemaker<T>(string key, KeyCondition applies, YamlShape<T> shape,
        string description, Func<PacemakerConfig, T> get, Func<PacemakerConfig, T, PacemakerConfig> set,
        string? label = null, string? stops = null) =>
        Settings.Get(key, applies, shape, description, parameters => get(parameters.Pacemaker),
            (parameters, value) => parameters with { Pacemaker = set(parameters.Pacemaker, value) }, label, stops);

    private static Setting<Parameters, T> OfCruise<T>(string key, KeyCondition applies, YamlShape<T> shape,
        string description, Func<CruiseControlConfig, T> get, Func<CruiseControlConfig, T, CruiseControlConfig> set,
        string? label = null, string? stops = null) =>
        Settings.Get(key, applies, shape, description, parameters => get(parameters.CruiseControl),
            (parameters, value) => parameters with { CruiseControl = set(parameters.CruiseControl, value) },
            label, stops, isOfCruiseControl: true);
}
