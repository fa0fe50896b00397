using FlowSim.Faults;
using FlowSim.HotStuff;

namespace FlowSim.Specs;

/// <summary>Operators change settings of running nodes, with flow-go's admin command set-config.</summary>
/// <param name="At">When the first node gets the values.</param>
/// <param name="Over">How much later the last node gets them; zero for a single node.</param>
/// <param name="Nodes">Nodes of one role.</param>
/// <param name="Values">Settings of that role.</param>
internal sealed record LiveChange(SimTime At, SimDuration Over, NodeSet Nodes, IReadOnlyList<LiveValue> Values)
{
    /// <summary>When the last node gets the values.</summary>
    public SimTime Until => At + Over;

    public bool ChangesCruiseControl => Values.Any(value => value.IsCruiseControl);

    /// <summary>Returns the configured cruise control settings, and every combination of them with the lowest and the
    /// highest live value of each setting. A minimum view duration is capped by the maximum, which prevails.</summary>
    public static IEnumerable<CruiseControlConfig> Extremes(CruiseControlConfig configured,
        IEnumerable<LiveValue> values)
    {
        CruiseControlConfig[] configs = [configured];
        foreach (var valuesOfSetting in values.Where(value => value.IsCruiseControl).GroupBy(value => value.Setting))
        {
            LiveValue[] minAndMax =
                [valuesOfSetting.MinBy(value => value.Value), valuesOfSetting.MaxBy(value => value.Value)];
            configs = [.. configs.Union(configs.SelectMany(config => minAndMax.Select(config.With)))];
        }

        return configs.Select(config =>
            config with { MinViewDuration = SimDuration.Min(config.MinViewDuration, config.MaxViewDuration) });
    }
}
