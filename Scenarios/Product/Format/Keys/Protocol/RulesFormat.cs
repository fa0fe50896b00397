using System.Text.Json.Nodes;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.RuleRegistry;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>rules</c> section: consensus rules that flow-go does not have. They are built in, such as leader
/// reputation, or a user's C# rule, chosen by the name under which it is registered.</summary>
internal static class RulesFormat
{
    private const long DefaultPenaltyViews = 500;
    private const string DefaultBuildLead = "50ms";

    private static readonly Settings<Parameters> Settings = new(Parameters.Shipped);

    private static readonly ScalarShape<LeaderRule> LeaderNameShape = RuleNameShape<ILeaderRule, LeaderRule>(
        "leader", nameof(RuleRegistry.Leaders), toRule: rule => new LeaderRule(rule, PenaltyViews: 0),
        write: rule => rule.Name, builtIn: (Reputation, new LeaderRule(UserRule: null, DefaultPenaltyViews)));

    private static readonly Field<LeaderRule> Name = new("name", Applies.Always, LeaderNameShape, "The rule.",
        defaultText: Reputation);

    private static readonly Field<long> PenaltyKey = new("penalty", Applies.Always, Scalars.WholeNumberIn(0, 1_000_000),
        "For how many views 'reputation' skips a failed leader; 0 gives flow-go's leaders.",
        FormattableString.Invariant($"{DefaultPenaltyViews}"));

    private static readonly Setting<Parameters> Penalty = new Setting<Parameters, long>(PenaltyKey,
        parameters => (long)RulesOf(parameters).LeaderPenalty,
        (parameters, views) => WithRules(parameters, RulesOf(parameters) with { LeaderPenalty = (ulong)views }));

    private static readonly Field<bool> ForgiveKey = new("forgive-on-vote", Applies.Always, Scalars.Truth,
        "Whether signing a QC ends the penalty. If false, it does so only to keep two thirds of the weight eligible.",
        defaultText: "true");

    private static readonly Setting<Parameters> Forgive = new Setting<Parameters, bool>(ForgiveKey,
        parameters => !RulesOf(parameters).PenaltyOutlastsVotes,
        (parameters, forgives) => WithRules(parameters, RulesOf(parameters) with { PenaltyOutlastsVotes = !forgives }));

    private static readonly Field<LeaderRule> LeadersKey = new("leaders", Applies.Always,
        new EitherShape<LeaderRule>("a leader rule, or a mapping such as { name: reputation, penalty: 500 }",
            scalar: LeaderNameShape, list: null,
            mapping: new Section<LeaderRule>("a leader rule", [Name, PenaltyKey, ForgiveKey], ReadLeaderRule))
        { InReference = "a leader rule, or a mapping" },
        "Leader selection: at random by weight, by 'reputation', which skips failed leaders, or by your own rule.",
        defaultText: FlowGo)
    { OnWord = Reputation, Gaps = [new("rules.leaders", Clause: null, run => run.ChoosesLeaders)] };

    private static readonly Setting<Parameters> Leaders = new Setting<Parameters, LeaderRule>(LeadersKey,
        get: parameters => new LeaderRule(
            RulesOf(parameters).Leaders, RulesOf(parameters).LeaderPenalty, RulesOf(parameters).PenaltyOutlastsVotes),
        set: (parameters, chosen) => WithRules(parameters, RulesOf(parameters) with
        {
            Leaders = chosen.UserRule,
            LeaderPenalty = chosen.PenaltyViews,
            PenaltyOutlastsVotes = chosen.OutlastsVotes,
        }));

    private static readonly Setting<Parameters>[] TopLevel =
    [
        RuleSetting("broadcast-qc", Applies.InConsensusImage, Scalars.Truth,
            "Votes also go to the current leader, who broadcasts the QC.",
            rules => rules.BroadcastsQc, (rules, value) => rules with { BroadcastsQc = value }),
        RuleSetting("finalize-on-qc", Applies.Always, Scalars.Truth,
            "Nodes of all roles finalize on a QC, without waiting for a block that carries it.",
            rules => rules.FinalizesOnQc, (rules, value) => rules with { FinalizesOnQc = value }),
        RuleSetting("build-late", Applies.InConsensusImage, LeadTimeShape(),
            "The leader starts to build its block this long before the publication time, instead of on entering the "
            + $"view; true is {DefaultBuildLead}. Building that takes longer delays the block.",
            rules => rules.BuildLead, (rules, value) => rules with { BuildLead = value }),
        Leaders,
        RuleSetting("controller", Applies.InConsensusImage,
            UserRuleNameShape<IViewTimeRule>("controller", nameof(RuleRegistry.Controller)),
            "Your own rule instead of cruise control's PID law.",
            rules => rules.Controller, (rules, value) => rules with { Controller = value }),
        RuleSetting("timeouts", Applies.InConsensusImage,
            UserRuleNameShape<ITimeoutRule>("timeout", nameof(RuleRegistry.Timeouts)),
            "Your own rule instead of exponential backoff.",
            rules => rules.Timeouts, (rules, value) => rules with { Timeouts = value }),
    ];

    /// <summary>The consensus rule settings that <c>sweep</c> and <c>tune</c> can vary.</summary>
    public static readonly IReadOnlyList<Setting<Parameters>> All = [.. TopLevel, Penalty, Forgive];

    public static readonly Field<Func<Parameters, Parameters>> Key = new("rules", Applies.Always,
        new Section<Func<Parameters, Parameters>>("consensus rules", TopLevel.Fields(),
            section => parameters => TopLevel.Read(section, parameters)),
        "Experimental consensus rules.");

    public static readonly Field<long> FromProtocolVersion = new("from-protocol-version", Applies.Always,
        Scalars.WholeNumberIn(1, 1_000),
        "The protocol version from which the image's rules apply. Without it, they apply at once.");

    public static readonly Field<Func<Parameters, Parameters>> ImageKey = new(Key.Key, Applies.Always,
        new Section<Func<Parameters, Parameters>>(Key.Shape.Expected, [.. TopLevel.Fields(), FromProtocolVersion],
            section => parameters => ApplyImageRules(section, parameters)),
        "Experimental consensus rules, for the nodes of every role that run this image.");

    /// <summary>
    /// Writes a rule setting into a parameter set's YAML. Reputation's keys are ignored under another leader rule.
    /// </summary>
    public static YamlMapping WithRuleSetting(YamlMapping set, string key, YamlScalar value)
    {
        YamlMapping rules = set.Find(Key.Key) as YamlMapping ?? new YamlMapping(value.At, []);
        YamlNode? leaderRule = rules.Find(Leaders.Field.Key);
        YamlMapping leaders = leaderRule as YamlMapping ?? new YamlMapping(value.At, []).With(Name.Key, leaderRule);
        if (key == PenaltyKey.Key || key == ForgiveKey.Key)
        {
            if (leaderRule is YamlScalar { Text: not Reputation }) return set;
            return set.With(Key.Key, rules.With(Leaders.Field.Key, leaders.With(key, value)));
        }

        // Selecting reputation keeps the settings that it already has.
        bool selectsReputation = key == Leaders.Field.Key && value.Text is Reputation;
        return set.With(Key.Key, selectsReputation
            ? rules.With(key, leaders.With(Name.Key, value))
            : rules.With(key, value));
    }

    /// <summary>The rules that differ from flow-go's, as in <c>leaders reputation, penalty 500</c>.</summary>
    public static string TextOf(Parameters parameters) => string.Join(", ",
        from setting in All
        let text = setting.TextIn(parameters)
        where text != setting.TextIn(Parameters.Shipped)
        select $"{setting.Field.Key} {text}");

    /// <summary>Applies an image's rules. With <see cref="FromProtocolVersion"/>, the previous rules hold until that
    /// version.</summary>
    private static Parameters ApplyImageRules(SectionReader section, Parameters before)
    {
        Parameters after = TopLevel.Read(section, before);
        if (!section.Has(FromProtocolVersion)) return after;
        RuleActivation activation = new((ulong)section.Get(FromProtocolVersion), RulesOf(before));
        return WithRules(after, RulesOf(after) with { Activation = activation });
    }

    private static ConsensusRules RulesOf(Parameters parameters) => parameters.Rules ?? ConsensusRules.FlowGo;

    /// <summary>
    /// Sets the consensus rules. flow-go's rules become null, so writing them explicitly does not change the run's
    /// cache key.
    /// </summary>
    private static Parameters WithRules(Parameters parameters, ConsensusRules rules)
    {
        if (rules.LeaderPenalty == 0) rules = rules with { PenaltyOutlastsVotes = false };
        return parameters with { Rules = rules == ConsensusRules.FlowGo ? null : rules };
    }

    private static Setting<Parameters, T> RuleSetting<T>(string key, KeyCondition applies, YamlShape<T> shape,
        string description, Func<ConsensusRules, T> get, Func<ConsensusRules, T, ConsensusRules> set) =>
        Settings.Optional(key, applies, shape, description, parameters => get(RulesOf(parameters)),
            (parameters, value) => WithRules(parameters, set(RulesOf(parameters), value)),
            gap: new($"rules.{key}", Clause: null,
                run => run.AllRules.Any(rules => !Equals(get(rules), get(ConsensusRules.FlowGo)))));

    private static LeaderRule ReadLeaderRule(SectionReader section)
    {
        LeaderRule rule = section.GetOrDefault(Name, LeaderNameShape.Parse(Reputation));
        if (rule.Name is Reputation)
        {
            return new LeaderRule(UserRule: null, (ulong)section.GetOrDefault(PenaltyKey, DefaultPenaltyViews),
                OutlastsVotes: !section.GetOrDefault(ForgiveKey, true));
        }

        return Array.Find<Field>([PenaltyKey, ForgiveKey], section.Has) is { } key
            ? throw section.Error($"'{key.Key}' applies only to '{Reputation}', not to '{rule.Name}'; remove it", key)
            : rule;
    }

    /// <summary>Parses a lead time, or a boolean as for the other rules.</summary>
    private static ScalarShape<SimDuration> LeadTimeShape()
    {
        ScalarShape<SimDuration> time = Scalars.Duration(SimDuration.FromMilliseconds(1), SimDuration.FromSeconds(60));
        return new ScalarShape<SimDuration>($"true, false or a lead time such as {DefaultBuildLead}",
            ParseLead,
            schema: () => new()
            {
                ["anyOf"] = new JsonArray(Scalars.Truth.Schema(isPartial: false), time.Schema(isPartial: false)),
            },
            allowed: "true, false or a duration, 1ms to 1m",
            write: lead => lead == SimDuration.Zero ? "false" : time.TextOf(lead));

        SimDuration ParseLead(string text)
        {
            if (!Scalars.Truth.Accepts(Yaml.Word(text))) return time.Parse(text);
            return Scalars.Truth.Parse(text) ? time.Parse(DefaultBuildLead) : SimDuration.Zero;
        }
    }

    private static ScalarShape<UserRule?> UserRuleNameShape<TKind>(string kind, string registerMethod) =>
        RuleNameShape<TKind, UserRule?>(kind, registerMethod, rule => rule, rule => rule?.Name ?? FlowGo);

    /// <summary>
    /// Parses a rule's name: flow-go's rule, a built-in one, or one that the host program registered.
    /// </summary>
    /// <param name="toRule">Converts a registered rule, or null for flow-go's.</param>
    private static ScalarShape<T> RuleNameShape<TKind, T>(string kind, string registerMethod, Func<UserRule?, T> toRule,
        Func<T, string> write, params (string Name, T Rule)[] builtIn)
    {
        (string Name, T Rule)[] alwaysKnown = [(FlowGo, toRule(null)), .. builtIn];
        return new ScalarShape<T>($"the name of a {kind} rule", Parse, Schema,
            $"{string.Join(" | ", alwaysKnown.Select(entry => entry.Name))} | a registered name", write);

        // Editors offer the built-in names, and accept any other.
        JsonObject Schema() => builtIn.Length == 0 ? new() { ["type"] = "string" } : new()
        {
            ["anyOf"] = new JsonArray(
                Scalars.OneOf(kind, [.. alwaysKnown.Select(entry => entry.Name)]).Schema(isPartial: false),
                new JsonObject { ["type"] = "string" }),
        };

        T Parse(string text)
        {
            (string Name, T Rule)[] known =
                [.. alwaysKnown, .. RuleRegistry.RegisteredRules<TKind>().Select(rule => (rule.Name, toRule(rule)))];
            string[] names = [.. known.Select(entry => entry.Name)];
            if (Suggestions.FindSame(text, names) is { } name) return known[Array.IndexOf(names, name)].Rule;
            // Stored runs can be read without the program that registered their rule.
            if (StoredReading.IsActive) return toRule(CreatePlaceholder(text));
            throw new FormatException($"unknown {kind} rule '{text}'; this program has "
                + $"{string.Join(", ", names)}. For your own rule, run the program that registers it with "
                + $"rules.{registerMethod}<YourRule>(\"{text}\"); 'flowsim new rule' writes an example");
        }
    }

    /// <summary>The value of <c>leaders</c>: a user's rule, reputation (a positive penalty), or else flow-go's
    /// rule.</summary>
    private readonly record struct LeaderRule(UserRule? UserRule, ulong PenaltyViews, bool OutlastsVotes = false)
    {
        public string Name => UserRule?.Name ?? (PenaltyViews > 0 ? Reputation : FlowGo);
    }
}
