using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The keys of a script's <c>upgrade</c> that a scenario may write beside its <c>upgrade-study</c>: only
/// <c>strategy.flips</c>.</summary>
internal static class StudyOverlay
{
    /// <summary>Whether an <c>upgrade</c> has only such keys.</summary>
    public static bool Accepts(YamlNode? upgrade) => FlipsIn(upgrade) is not null
        && upgrade is YamlMapping { Entries: [{ Value: YamlMapping { Entries.Count: 1 } }] };

    /// <summary>A set's study, with the keys of the scenario's <c>upgrade</c>.</summary>
    /// <exception cref="ScenarioException">No strategy of the scenario reads them.</exception>
    public static WrittenStudy Apply(WrittenScenario scenario, WrittenStudy study)
    {
        if (FlipsIn(scenario.Source!.Find(OverrideLayer.Upgrade.Key)) is not { } flips) return study;
        bool isRead = scenario.Sets.Any(set => StudyFormat.Key.Read(Overrides.MergedStudy(scenario, set)).Strategies
            .Contains(StrategySetup.BeaconFlag));
        return isRead ? study with { Flips = StrategyFormat.Flips.Read(flips) }
            : throw flips.At.Error("only 'beacon-flag' supports flips; add it to the study's 'strategies'");
    }

    private static YamlNode? FlipsIn(YamlNode? upgrade) =>
        upgrade is null ? null : KeyPath.Values(upgrade, $"strategy.{StrategyFormat.Flips.Key}").FirstOrDefault();
}
