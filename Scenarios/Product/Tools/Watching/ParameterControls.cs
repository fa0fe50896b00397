using System.Numerics;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Watching.LiveControl;

namespace FlowSim.Scenarios.Watching;

/// <summary>The live page's controls for cruise control and the timeout, in scenarios other than upgrade studies. A
/// control's stops are its slider positions.</summary>
internal static class ParameterControls
{
    private const string LongestView = "1m";

    /// <summary>All controls, in display order.</summary>
    public static readonly IReadOnlyList<LiveControl> All =
    [
        .. Declared(ParameterFormat.ConstantSettings),
        new(EpochFormat.TargetViewTime.Key, EpochFormat.TargetViewTime.Label!,
            Read: source => GoDuration.FormatFlag(source.Set.Epoch.TargetView),
            // The view time replaces any target duration.
            Write: (set, value) => set.Put(null, "epoch", "target-duration")
                .Put(Yaml.Word(value), "epoch", EpochFormat.TargetViewTime.Key))
        {
            ChangesCandidate = true,
            Most = LongestView,
            // Choose the slider's step so that the epoch's target duration is whole seconds, as required.
            Stops = source => Milliseconds(source.Set.Epoch.TargetView, StopsOf(EpochFormat.TargetViewTime),
                multipleOf: 1_000 / (long)BigInteger.GreatestCommonDivisor(source.Set.Epoch.Views, 100)),
            Caveat = source => ((string[])["target-view-time", "target-duration"])
                .Any(key => Mentions(source.Written.Find("conditions"), key))
                ? "This also overrides the target that a condition sets."
                : null,
        },
        .. Declared(ParameterFormat.FlagSettings.OrderByDescending(setting => setting.Field.IsCruiseControl)),
    ];

    /// <summary>A control for each setting that declares stops.</summary>
    private static IEnumerable<LiveControl> Declared(IEnumerable<Setting<Parameters>> settings) =>
        from setting in settings
        where setting.Field.Stops is not null
        let input = InputList.FindByName(setting.Field.Key)!
        let stops = StopsOf(setting.Field)
        let time = setting as Setting<Parameters, SimDuration>
        select new LiveControl(input.Names[0], input.Label, source => setting.TextIn(source.Set.Parameters),
            (set, value) => input.Put(set, Yaml.Word(value)))
        {
            ChangesCandidate = true,
            Most = time is null ? null : LongestView,
            Stops = source => time is null ? stops : Milliseconds(time.In(source.Set.Parameters), stops),
            Disabled = source => setting.Field.IsCruiseControl && !EverHasCruiseControl(source.Set)
                ? "Cruise control is disabled in this set."
                : null,
            Caveat = source => Overridden(source, setting.Field.Key),
        };

    /// <summary>Whether cruise control is enabled from the start, or by <c>set-config</c> during the run.</summary>
    private static bool EverHasCruiseControl(ParameterSet set) =>
        set.Parameters.CruiseControl.Enabled || set.LiveValues.Contains(new LiveValue(LiveSetting.CruiseEnabled, 1));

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

    private static string? Overridden(ControlSource source, string key) =>
        ((string[])["upgrade", "protocol", "grid"]).Any(section => Mentions(source.Written.Find(section), key))
            ? "An image or a governance action in the file overrides this where it applies."
            : null;
}
