using System.Numerics;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Watching.LiveControl;

namespace FlowSim.Scenarios.Watching;

/// <summary>
/// The <c>watch</c> page's input controls for scenarios other than upgrade studies: cruise control, timeout and offline
/// nodes.
/// </summary>
internal static class ParameterControls
{
    private const string Faults = "faults";
    private const string Crash = "crash";
    private const string LongestView = "1m";

    /// <summary>All controls, in display order.</summary>
    public static readonly IReadOnlyList<LiveControl> All =
    [
        .. Declared(ParameterFormat.ConstantSettings),
        new(EpochFormat.TargetViewTime.Key, EpochFormat.TargetViewTime.Label!,
            at => GoDuration.FormatFlag(at.Set.Epoch.TargetView),
            (set, value) => set.Put(null, "epoch", "target-duration").Put(Yaml.Word(value), "epoch",
                EpochFormat.TargetViewTime.Key))
        {
            IsOfSet = true,
            Most = LongestView,
            // Choose the slider's step so that the epoch's target duration is whole seconds, as required.
            Stops = at => Milliseconds(at.Set.Epoch.TargetView, StopsOf(EpochFormat.TargetViewTime),
                1_000 / (long)BigInteger.GreatestCommonDivisor(at.Set.Epoch.Views, 100)),
            Caveat = at => ((string[])["target-view-time", "target-duration"])
                .Any(key => Mentions(at.Written.Find("conditions"), key))
                ? "This also overrides the target that a condition sets."
                : null,
        },
        .. Declared(ParameterFormat.FlagSettings.OrderBy(setting => !setting.Field.IsOfCruiseControl)),
        new("offline", "Nodes offline", at => Invariant($"{OfflineIn(at)}"), WithOffline)
        {
            Stops = at => Steps(0, ConsensusNodes(at) / 2, 1),
            Disabled = at => at.Scenario.Map?.Text.Faults().Any(fault => fault.Kind is Crash) is true
                ? "An axis of the map sets the offline nodes."
                : null,
            Caveat = at => Invariant($"Of {ConsensusNodes(at)} consensus nodes, in all sets")
                + (HasOtherOutages(at) ? "; the file's other outages also apply." : "."),
        },
    ];

    /// <summary>Whether the control for offline nodes edits an entry of <c>faults</c> or <c>liars</c>.</summary>
    public static bool Covers(YamlMapping entry) => entry.Find(Crash) is not null && OfflineOf(entry) is not null;

    private static IEnumerable<LiveControl> Declared(IEnumerable<Setting<Parameters>> settings) =>
        from setting in settings
        where setting.Field.Stops is not null
        let input = InputList.Called(setting.Field.Key)!
        let stops = StopsOf(setting.Field)
        let time = setting as Setting<Parameters, SimDuration>
        select new LiveControl(input.Names[0], input.Label, at => setting.TextIn(at.Set.Parameters),
            (set, value) => input.Put(set, Yaml.Word(value)))
        {
            IsOfSet = true,
            Most = time is null ? null : LongestView,
            Stops = at => time is null ? stops : Milliseconds(time.In(at.Set.Parameters), stops),
            Disabled = at => setting.Field.IsOfCruiseControl && !at.Set.Parameters.CruiseControl.Enabled
                && !at.Set.LiveValues.Contains(new LiveValue(LiveSetting.CruiseEnabled, 1))
                ? "Cruise control is disabled in this set."
                : null,
            Caveat = at => Overridden(at, setting.Field.Key),
        };

    /// <summary>
    /// Slider positions: about 200 multiples of a step, up to the declared maximum or twice the current value.
    /// </summary>
    private static IEnumerable<string> Milliseconds(SimDuration present, string[] declared, long multipleOf = 1)
    {
        long usual = GoDuration.Parse(declared[^1]).Nanoseconds / SimDuration.NanosecondsPerMillisecond;
        long step = Math.Max(multipleOf, usual / declared.Length);
        long last = Math.Clamp(2 * present.Nanoseconds / SimDuration.NanosecondsPerMillisecond, usual, 60_000);
        step *= Math.Max(1, last / (200 * step));
        return Enumerable.Range(1, (int)(last / step))
            .Select(i => GoDuration.FormatFlag(SimDuration.FromMilliseconds(i * step)));
    }

    private static string? Overridden(ControlSource at, string key) =>
        ((string[])["upgrade", "protocol", "grid"]).Any(section => Mentions(at.Written.Find(section), key))
            ? "An image or a governance action in the file overrides this where it applies."
            : null;

    private static bool Mentions(YamlNode? node, string key) => node switch
    {
        YamlMapping mapping => mapping.Find(key) is not null || mapping.Entries.Any(one => Mentions(one.Value, key)),
        YamlList list => list.Items.Any(item => Mentions(item, key)),
        _ => false,
    };

    private static int ConsensusNodes(ControlSource at) => at.Scenario.Nodes.Count(node => node.Role == Role.Consensus);

    private static long OfflineIn(ControlSource at) =>
        Entries(at.Written.Find(Faults)).Select(OfflineOf).FirstOrDefault(who => who is not null) is { } nodes
            ? nodes.Count ?? ConsensusNodes(at) * nodes.SharePerMillion!.Value / 1_000_000
            : 0;

    /// <summary>
    /// The fault's node selection, if the fault keeps randomly drawn consensus nodes offline for the whole run;
    /// otherwise null.
    /// </summary>
    private static WrittenChoice? OfflineOf(YamlNode fault) => FaultFormat.Shape.Read(fault) is WrittenFault.AtNodes
    {
        Kind: Crash,
        Who: { Role: Role.Consensus, IsDrawn: true, Names: null, Region: null, Operator: null, Except.Count: 0 },
    } crash && crash.During.From == SimTime.Zero && crash.During.Until == SimTime.Never ? crash.Who : null;

    private static bool HasOtherOutages(ControlSource at) =>
        at.Scenario.Outages is not null || Mentions(at.Written.Find("conditions"), Crash)
        || Entries(at.Written.Find(Faults)).Count(fault => Mentions(fault, Crash)) > (OfflineIn(at) > 0 ? 1 : 0);

    /// <summary>
    /// Sets how many consensus nodes are offline. The fault keeps its list index, which seeds its choice of nodes, so a
    /// larger count selects a superset.
    /// </summary>
    private static YamlMapping WithOffline(YamlMapping scenario, string value)
    {
        List<YamlNode> faults = [.. Entries(scenario.Find(Faults))];
        int place = faults.FindIndex(fault => OfflineOf(fault) is not null);
        YamlMapping nodes = Yaml.Mapping(
            ("role", Yaml.Word("consensus")), (value.EndsWith('%') ? "share" : "count", Yaml.Word(value)));
        if (value.TrimEnd('%', ' ') is "0")
        {
            if (place >= 0) faults.RemoveAt(place);
        }
        else if (place >= 0) faults[place] = ((YamlMapping)faults[place]).With(Crash, nodes);
        else faults.Add(Yaml.Mapping((Crash, nodes), ("during", Yaml.Word("0s.."))));

        return scenario.With(Faults, faults.Count > 0 ? Yaml.List(faults) : null);
    }
}
