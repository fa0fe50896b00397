using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Watching.LiveControl;

namespace FlowSim.Scenarios.Watching;

/// <summary>The live page's controls that every scenario has, whatever its file contains: the number of seeds, nodes
/// that are always offline, and latency that is always added. The last two edit the scenario's faults.</summary>
/// <param name="scenarioYaml">The scenario's keys, as the file has them.</param>
/// <param name="sweptInputs">The inputs that a sweep or a map varies.</param>
internal sealed class EnvironmentControls(YamlMapping scenarioYaml, Scenario scenario, InputPath[] sweptInputs)
{
    public const string SeedsId = "seeds", OfflineId = "offline";

    private const int MaxSeeds = 1_000, Million = 1_000_000;

    /// <summary>Each set's number of consensus nodes.</summary>
    private readonly int[] sizes = [.. scenario.Sets.Select(scenario.WithSet).Select(CountConsensusNodes)];

    /// <summary>Whether the file gives the offline nodes as a share: in the scenario, or else in a set.</summary>
    private readonly bool isOfflineShare = Entries(scenarioYaml.Find("sets")).OfType<YamlMapping>()
        .Prepend(scenarioYaml).Select(OfflineIn).FirstOrDefault(nodes => nodes is not null)?.SharePerMillion > 0;

    public static LiveControl Seeds { get; } = new(SeedsId, "Seeds",
        Read: source => Invariant($"{SeedsFormat.Count(source.Yaml.Find(SeedsId))}"),
        Write: (keys,
            value) => SeedChoice.WithSeedsWritten((int)Scalars.WholeNumberIn(1, MaxSeeds).Read(Yaml.Word(value)), keys))
    {
        Stops = _ => ["1", "2", "5", "10", "20", "40", "100", "200"],
        Meaning = "The number of runs of each set. More seeds can show smaller differences.",
    };

    public LiveControl Offline => CreateFaultControl(LastingFault.Offline,
        new(OfflineId, "Nodes always offline", ReadOffline, PutOffline)
        {
            Stops = OfflineStops,
            Meaning = "Random consensus nodes that are offline for the whole run, as a number or a share. A share is "
                + "rounded down to whole nodes in each set.",
            Hint = source => $"Of {string.Join(" or ", sizes.Distinct().Order())} consensus nodes"
                + (HasOtherOutages(source) ? ", in addition to the file's other outages." : "."),
        });

    public LiveControl Delay => CreateFaultControl(LastingFault.Delay,
        new("delay", "Latency always added", ReadDelay, PutDelay)
        {
            Stops = _ => [.. EvenStops(0, 90, step: 10, "ms"), .. EvenStops(100, 500, step: 50, "ms")],
            Maximum = "1m",
            Meaning = "Latency that is added to every link for the whole run.",
        });

    /// <summary>What marks a count where a bare number would become a share.</summary>
    private string CountUnit => isOfflineShare ? " nodes" : "";

    /// <summary>How many of the first set's nodes the scenario's own faults keep offline.</summary>
    public static long CountOffline(ControlSource source) => OfflineIn(source.FinalYaml) is not { } nodes ? 0
        : nodes.Count ?? CountConsensusNodes(source.Scenario) * nodes.SharePerMillion!.Value / Million;

    private static int CountConsensusNodes(Scenario of) => of.Nodes.Count(node => node.Role == Role.Consensus);

    private LiveControl CreateFaultControl(LastingFault lastingFault, LiveControl control) => control with
    {
        IsEnvironment = true,
        AddsFault = true,
        WhyDisabled = _ => WhyDisabled(lastingFault),
    };

    private string? WhyDisabled(LastingFault fault)
    {
        if (scenario.HasOrderings) return "'orderings' has a fixed network.";
        if (scenario.Map?.Map.Faults().Any(axis => axis.Kind == fault.Kind) is true)
            return "An axis of the map sets this.";
        return sweptInputs.Any(factor => factor.Entry?.Kind?.Key == fault.Kind) ? "The sweep varies this." : null;
    }

    /// <summary>The nodes that a layer's own faults keep offline; null for none.</summary>
    private static WrittenSelector? OfflineIn(YamlMapping layer) => LastingFault.Offline.EntryIn(layer) is { } entry
        ? ((WrittenFault.AtNodes)FaultFormat.Shape.Read(entry)).Selector
        : null;

    private string ReadOffline(ControlSource source) => OfflineIn(source.FinalYaml) switch
    {
        { Count: { } count } => Invariant($"{count}{CountUnit}"),
        { SharePerMillion: { } share } => Scalars.Percent.TextOf(share),
        _ => isOfflineShare ? "0%" : "0",
    };

    /// <summary>Up to half of the nodes, in the unit of the value. A share must reach a node in every set.</summary>
    private IEnumerable<string> OfflineStops(ControlSource source) => !ReadOffline(source).EndsWith('%')
        ? EvenStops(0, sizes.Min() / 2, step: 1, CountUnit)
        : Enumerable.Range(0, sizes[0] / 2 + 1).Select(ShareOf)
            .Where(share => share == 0 || share * sizes.Min() >= Million).Select(Scalars.Percent.TextOf);

    /// <summary>The smallest share with few digits that is this many of the first set's nodes, in millionths.</summary>
    private long ShareOf(int nodes)
    {
        long step = Million / 100;
        while (step * sizes[0] > Million) step /= 10;
        return (long)Math.Ceiling((decimal)nodes * Million / (sizes[0] * step)) * step;
    }

    private static string ReadDelay(ControlSource source) =>
        LastingFault.Delay.EntryIn(source.FinalYaml)?.Find(LastingFault.Delay.Kind) is YamlMapping link
        && InputNumber.Of(link.Find("extra")) is { Amount: > 0 } extra ? extra.Text : "0ms";

    private static YamlMapping PutDelay(YamlMapping keys, string value)
    {
        bool isZero = InputNumber.Of(Yaml.Word(value)) is { Amount: 0 };
        return LastingFault.Delay.Put(keys, isZero ? null : Yaml.Mapping(("extra", value)));
    }

    private static bool HasOtherOutages(ControlSource source)
    {
        if (source.Scenario.Outages is not null || Mentions(source.Yaml.Find("conditions"), "crash")) return true;
        int crashes = Entries(source.Yaml.Find("faults")).Count(fault => Mentions(fault, "crash"));
        int ownCrashes = OfflineIn(source.FinalYaml) is null ? 0 : 1;
        return crashes > ownCrashes;
    }

    private YamlMapping PutOffline(YamlMapping keys, string value)
    {
        LastingFault fault = LastingFault.Offline;
        // A share stays a share, since one count would mean something else in sets of other sizes.
        if (isOfflineShare && int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out int nodes)
            && nodes <= sizes[0]) value = Scalars.Percent.TextOf(ShareOf(nodes));
        value = Regex.Replace(value, @" *nodes?\z", "");
        if (NumberOf(value.Replace(" ", "")) is 0) return fault.Put(keys, null);
        // If the sets would draw different nodes for this fault, name a group, which has the same nodes in every set.
        YamlNode? group = (fault.EntryIn(keys)?.Find(fault.Kind) as YamlMapping)?.Find("group")
            ?? (fault.IsDrawnDifferently(keys) ? Yaml.Word("offline") : null);
        return fault.Put(keys,
            Yaml.Mapping(("group", group), ("role", "consensus"), (value.EndsWith('%') ? "share" : "count", value)));
    }
}
