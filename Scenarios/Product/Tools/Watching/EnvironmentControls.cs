using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Watching.LiveControl;

namespace FlowSim.Scenarios.Watching;

/// <summary>The live page's controls that every scenario has, whatever its file contains: the number of seeds, nodes
/// that are always offline, and latency that is always added. The last two edit the scenario's faults.</summary>
/// <param name="sweptInputs">The inputs that a sweep or a map varies.</param>
internal sealed class EnvironmentControls(NamedSet[] sets, InputPath[] sweptInputs)
{
    public const string SeedsId = "seeds";

    private const int MaxSeeds = 1_000;

    public static LiveControl Seeds { get; } = new(SeedsId, "Seeds",
        Read: source => Invariant($"{SeedsFormat.Count(source.Yaml.Find(SeedsId))}"),
        Write: (keys,
            value) => SeedChoice.WithSeedsWritten((int)Scalars.WholeNumberIn(1, MaxSeeds).Read(Yaml.Word(value)), keys))
    { Stops = _ => ["1", "2", "5", "10", "20", "40", "100", "200"] };

    public LiveControl Offline => CreateFaultControl(LastingFault.Offline,
        new("offline", "Nodes always offline", Read: source => Invariant($"{CountOffline(source)}"), Write: PutOffline)
        {
            Stops = source => EvenStops(0, CountConsensusNodes(source) / 2, step: 1),
            Hint = source => Invariant($"Of {CountConsensusNodes(source)} consensus nodes")
                + (HasOtherOutages(source) ? ", in addition to the file's other outages." : "."),
        });

    public LiveControl Delay => CreateFaultControl(LastingFault.Delay,
        new("delay", "Latency always added", ReadDelay, PutDelay)
        {
            Stops = _ => [.. EvenStops(0, 90, step: 10, "ms"), .. EvenStops(100, 500, step: 50, "ms")],
            Maximum = "1m",
        });

    /// <summary>A hint that names the sets whose own value a control replaces; null for none.</summary>
    public string? OverrideHint(Func<YamlMapping, bool> overrides)
    {
        string[] names = [.. sets.Where(set => overrides(set.Keys)).Select(set => set.Name)];
        return names.Length == 0 ? null : $"A change also replaces the value of {string.Join(", ", names)}.";
    }

    private LiveControl CreateFaultControl(LastingFault lastingFault, LiveControl control) => control with
    {
        IsEnvironment = true,
        AddsFault = true,
        WhyDisabled = source => WhyDisabled(lastingFault, source.Scenario),
        Hint = source =>
            $"{control.Hint(source)} {OverrideHint(set => lastingFault.IsOverriddenBy(set, source.Yaml))}".Trim(),
    };

    private string? WhyDisabled(LastingFault fault, Scenario scenario)
    {
        if (scenario.OrderingArms.Count > 0) return "'orderings' has a fixed network.";
        if (scenario.Map?.Map.Faults().Any(axis => axis.Kind == fault.Kind) is true)
            return "An axis of the map sets this.";
        return sweptInputs.Any(factor => factor.Entry?.Kind?.Key == fault.Kind) ? "The sweep varies this." : null;
    }

    private static int CountConsensusNodes(ControlSource source) =>
        source.Scenario.Nodes.Count(node => node.Role == Role.Consensus);

    private static long CountOffline(ControlSource source)
    {
        if (LastingFault.Offline.EntryIn(source.FinalYaml) is not { } entry
            || FaultFormat.Shape.Read(entry) is not WrittenFault.AtNodes { Selector: var selector }) return 0;
        return selector.Count ?? CountConsensusNodes(source) * selector.SharePerMillion!.Value / 1_000_000;
    }

    private static string ReadDelay(ControlSource source) =>
        LastingFault.Delay.EntryIn(source.FinalYaml)?.Find(LastingFault.Delay.Kind) is YamlMapping link
        && InputNumber.Of(link.Find("extra")) is { Amount: > 0 } extra ? extra.Text : "0ms";

    private static YamlMapping PutDelay(YamlMapping scenario, string value)
    {
        bool isZero = InputNumber.Of(Yaml.Word(value)) is { Amount: 0 };
        return LastingFault.Delay.Put(scenario, isZero ? null : Yaml.Mapping(("extra", value)));
    }

    private static bool HasOtherOutages(ControlSource source)
    {
        if (source.Scenario.Outages is not null || Mentions(source.Yaml.Find("conditions"), "crash")) return true;
        int crashes = Entries(source.Yaml.Find("faults")).Count(fault => Mentions(fault, "crash"));
        int ownCrashes = CountOffline(source) > 0 ? 1 : 0;
        return crashes > ownCrashes;
    }

    private static YamlMapping PutOffline(YamlMapping scenario, string value)
    {
        LastingFault fault = LastingFault.Offline;
        if (value.TrimEnd('%', ' ') is "0") return fault.Put(scenario, null);
        // If the sets would draw different nodes for this fault, name a group, which has the same nodes in every set.
        YamlNode? group = (fault.EntryIn(scenario)?.Find(fault.Kind) as YamlMapping)?.Find("group")
            ?? (fault.IsDrawnDifferently(scenario) ? Yaml.Word("offline") : null);
        return fault.Put(scenario,
            Yaml.Mapping(("group", group), ("role", "consensus"), (value.EndsWith('%') ? "share" : "count", value)));
    }
}
