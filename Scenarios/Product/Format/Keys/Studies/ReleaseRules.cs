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
    public static WrittenStudy ValidateStrategies(WrittenStudy study)
    {
        if (study.Change.Rules is not { } rules) return study;
        foreach (StrategySetup strategy in study.Strategies)
        {
            if (strategy == StrategySetup.Rolling || strategy == StrategySetup.Spork
                || ActivatesByProtocolVersion(strategy)) continue;
            throw rules.At.Error($"'{strategy.Name}' switches execution rules, not consensus rules; under "
                + "'strategies', choose from rolling, protocol-version, when-ready and spork");
        }

        return study;
    }

    /// <summary>The rules as keys of the new image, <c>parameters: { rules: … }</c>; empty without rules.</summary>
    public static YamlMapping AsImageKeys(YamlMapping? rules, StrategySetup strategy)
    {
        YamlMapping? imageRules =
            rules?.With(RulesFormat.FromProtocolVersion.Key, ActivatesByProtocolVersion(strategy)
                ? StrategySetup.NewProtocolVersion : null);
        YamlMapping? parameters = imageRules is null ? null : Yaml.Mapping((Key.Key, imageRules));
        return Yaml.Mapping((ModelFormat.Parameters.Key, parameters));
    }

    private static bool ActivatesByProtocolVersion(StrategySetup strategy) =>
        strategy == StrategySetup.ProtocolVersion || strategy == StrategySetup.WhenReady;
}
