using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The consensus <c>rules</c> that the release in an upgrade study adds.</summary>
internal static class ReleaseRules
{
    public static readonly Field<YamlNode> Key = new(RulesFormat.Key.Key, Applies.Always,
        new UnreadShape(RulesFormat.Key.Shape),
        "Consensus rules that the release adds. With them, 'chunks-affected' defaults to 0%, and 'strategies' to "
        + "rolling and protocol-version.")
    { NoEstimateIf = rules => rules is YamlMapping { Entries.Count: > 0 } };

    public static readonly IReadOnlyList<StrategySetup> DefaultStrategies =
        [StrategySetup.Rolling, StrategySetup.ProtocolVersion];

    /// <summary>The rules as written; null for none.</summary>
    public static YamlMapping? Read(SectionReader change) =>
        change.Layer(Key) is YamlMapping { Entries.Count: > 0 } rules ? rules : null;

    /// <summary>Checks that every strategy can roll out the study's consensus rules.</summary>
    /// <exception cref="ScenarioException">The study has rules, and a strategy that cannot roll them out.</exception>
    public static WrittenStudy Checked(WrittenStudy study) => study.Change.Rules is { } rules
        && study.Strategies.Except([StrategySetup.Rolling, StrategySetup.Spork])
            .FirstOrDefault(setup => !IsVersioned(setup)) is { } other
            ? throw rules.At.Error($"'{other.Name}' switches execution rules, not consensus rules; under 'strategies', "
                + "choose from rolling, protocol-version, when-ready and spork")
            : study;

    /// <summary>The consensus rules as YAML keys of the new image.</summary>
    public static YamlMapping OfImage(YamlMapping? rules, StrategySetup strategy) => Yaml.Mapping(
        (ModelFormat.Parameters.Key, rules is null ? null : Yaml.Mapping((Key.Key,
            rules.With(RulesFormat.From.Key, IsVersioned(strategy) ? StrategySetup.NewProtocolVersion : null)))));

    private static bool IsVersioned(StrategySetup strategy) =>
        strategy == StrategySetup.ProtocolVersion || strategy == StrategySetup.WhenReady;
}
