using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Watching.LiveControl;

namespace FlowSim.Scenarios.Watching;

/// <summary>The controls that every scenario has, whatever its file contains.</summary>
/// <param name="swept">The inputs that a sweep or a map varies.</param>
internal sealed class EnvironmentControls(NamedSet[] sets, InputPath[] swept)
{
    public const string SeedsId = "seeds";

    private const int MaxSeeds = 1_000;

    public static LiveControl Seeds { get; } = new(SeedsId, "Seeds",
        source => Invariant($"{SeedsFormat.Count(source.Written.Find(SeedsId))}"),
        (keys, value) => SeedChoice.WrittenOut((int)Scalars.Whole(1, MaxSeeds).Read(Yaml.Word(value)), keys))
    { Stops = _ => ["1", "2", "5", "10", "20", "40", "100", "200"] };

    public LiveControl Offline => CreateControl(LastingFault.Offline,
        new("offline", "Nodes always offline", source => Invariant($"{CountOffline(source)}"), PutOffline)
        {
            Stops = source => Steps(0, CountConsensusNodes(source) / 2, 1),
            Caveat = source => Invariant($"Of {CountConsensusNodes(source)} consensus nodes")
                + (HasOtherOutages(source) ? ", in addition to the file's other outages." : "."),
        });

    public LiveControl Delay => CreateControl(LastingFault.Delay,
        new("delay", "Latency always added", ReadDelay, (keys, value) => LastingFault.Delay.Put(keys,
            InputNumber.Of(Yaml.Word(value)) is { Amount: 0 } ? null : Yaml.Mapping(("extra", value))))
        {
            Stops = _ => [.. Steps(0, 90, 10, "ms"), .. Steps(100, 500, 50, "ms")],
            Most = "1m",
        });

    /// <summary>A hint that names the sets whose own value a control replaces; null for none.</summary>
    public string? NameOverriding(Func<YamlMapping, bool> overrides) =>
        string.Join(", ", sets.Where(set => overrides(set.Keys)).Select(set => set.Name)) is [_, ..] names
            ? $"A change also replaces the value of {names}."
            : null;

    private LiveControl CreateControl(LastingFault fault, LiveControl control) => control with
    {
        IsEnvironment = true,
        AddsFault = true,
        Disabled = source => WhyFixed(fault, source.Scenario),
        Caveat = source =>
            $"{control.Caveat(source)} {NameOverriding(set => fault.IsOverriddenBy(set, source.Written))}".Trim(),
    };

    private string? WhyFixed(LastingFault fault, Scenario scenario)
    {
        if (scenario.OrderingArms.Count > 0) return "'orderings' has a fixed network.";
        if (scenario.Map?.Text.Faults().Any(axis => axis.Kind == fault.Kind) is true)
            return "An axis of the map sets this.";
        return swept.Any(factor => factor.Entry?.Kind?.Key == fault.Kind) ? "The sweep varies this." : null;
    }

    private static int CountConsensusNodes(ControlSource source) =>
        source.Scenario.Nodes.Count(node => node.Role == Role.Consensus);

    private static long CountOffline(ControlSource source) =>
        LastingFault.Offline.EntryIn(source.Final) is { } entry
        && FaultFormat.Shape.Read(entry) is WrittenFault.AtNodes { Who: var nodes }
            ? nodes.Count ?? CountConsensusNodes(source) * nodes.SharePerMillion!.Value / 1_000_000
            : 0;

    private static string ReadDelay(ControlSource source) =>
        LastingFault.Delay.EntryIn(source.Final)?.Find(LastingFault.Delay.Kind) is YamlMapping link
        && InputNumber.Of(link.Find("extra")) is { Amount: > 0 } extra ? extra.Text : "0ms";

    private static bool HasOtherOutages(ControlSource source) =>
        source.Scenario.Outages is not null || Mentions(source.Written.Find("conditions"), "crash")
        || Entries(source.Written.Find("faults")).Count(fault => Mentions(fault, "crash"))
            > (CountOffline(source) > 0 ? 1 : 0);

    private static YamlMapping PutOffline(YamlMapping scenario, string value)
    {
        LastingFault fault = LastingFault.Offline;
        if (value.TrimEnd('%', ' ') is "0") return fault.Put(scenario, null);
        // A group has the same nodes in every set.
        YamlNode? group = (fault.EntryIn(scenario)?.Find(fault.Kind) as YamlMapping)?.Find("group")
            ?? (fault.IsDrawnDifferently(scenario) ? Yaml.Word("offline") : null);
        return fault.Put(scenario,
            Yaml.Mapping(("group", group), ("role", "consensus"), (value.EndsWith('%') ? "share" : "count", value)));
    }
}
