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
    private const string MaxDuration = "1m";

    /// <summary>All controls, in display order.</summary>
    public static readonly IReadOnlyList<LiveControl> All =
    [
        .. ControlsOf(ParameterFormat.ConstantSettings),
        new(EpochFormat.TargetViewTime.Key, EpochFormat.TargetViewTime.Label!,
            Read: source => GoDuration.FormatFlag(source.Set.Epoch.TargetView),
            // The view time replaces any target duration.
            Write: (set, value) => set.Put(null, "epoch", "target-duration")
                .Put(Yaml.Word(value), "epoch", EpochFormat.TargetViewTime.Key))
        {
            ChangesCandidate = true,
            Maximum = MaxDuration,
            Meaning = EpochFormat.TargetViewTime.Meaning,
            // Choose the slider's step so that the epoch's target duration is whole seconds, as required.
            Stops = source => MillisecondStops(source.Set.Epoch.TargetView, StopsOf(EpochFormat.TargetViewTime),
                multipleOf: 1_000 / (long)BigInteger.GreatestCommonDivisor(source.Set.Epoch.Views, 100)),
            Hint = source => ((string[])["target-view-time", "target-duration"])
                .Any(key => Mentions(source.Yaml.Find("conditions"), key))
                ? "This also overrides the target that a condition sets."
                : null,
        },
        .. ControlsOf(ParameterFormat.FlagSettings.OrderByDescending(setting => setting.Field.IsCruiseControl)),
    ];

    /// <summary>A control for each setting that declares stops.</summary>
    private static IEnumerable<LiveControl> ControlsOf(IEnumerable<Setting<Parameters>> settings) =>
        from setting in settings
        where setting.Field.SliderStops is not null
        let input = InputList.FindByName(setting.Field.Key)!
        let stops = StopsOf(setting.Field)
        let durationSetting = setting as Setting<Parameters, SimDuration>
        select new LiveControl(input.Names[0], input.Label, source => setting.TextIn(source.Set.Parameters),
            (set, value) => input.Put(set, Yaml.Word(value)))
        {
            ChangesCandidate = true,
            Maximum = durationSetting is null ? null : MaxDuration,
            Stops = source => durationSetting is null ? stops
                : MillisecondStops(durationSetting.ValueIn(source.Set.Parameters), stops),
            WhyDisabled = source => setting.Field.IsCruiseControl && !EverHasCruiseControl(source.Set)
                ? "Cruise control is disabled in this set."
                : null,
            Meaning = setting.Field.Meaning,
            Hint = source => $"{DescribeGain(setting.Field.Key)} {OverrideHint(source, setting.Field.Key)}".Trim(),
        };

    /// <summary>What a gain does, as its name says nothing; null for another key.</summary>
    private static string? DescribeGain(string key) => key switch
    {
        "KP" => "Cruise control's gain on the present schedule error.",
        "KI" => "Its gain on the error accumulated over recent views.",
        "KD" => "Its gain on the error's rate of change.",
        _ => null,
    };

    /// <summary>Whether cruise control is enabled from the start, or by <c>set-config</c> during the run.</summary>
    private static bool EverHasCruiseControl(ParameterSet set) =>
        set.Parameters.CruiseControl.Enabled || set.LiveValues.Contains(new LiveValue(LiveSetting.CruiseEnabled, 1));

    /// <summary>
    /// Slider positions: about 200 multiples of a step, up to the declared maximum or twice the current value.
    /// </summary>
    private static IEnumerable<string> MillisecondStops(SimDuration current, string[] declared, long multipleOf = 1)
    {
        long declaredMaximum = GoDuration.Parse(declared[^1]).Nanoseconds / SimDuration.NanosecondsPerMillisecond;
        long step = Math.Max(multipleOf, declaredMaximum / declared.Length);
        long maximum =
            Math.Clamp(2 * current.Nanoseconds / SimDuration.NanosecondsPerMillisecond, declaredMaximum, 60_000);
        step *= Math.Max(1, maximum / (200 * step));
        return Enumerable.Range(1, (int)(maximum / step))
            .Select(i => GoDuration.FormatFlag(SimDuration.FromMilliseconds(i * step)));
    }

    private static string? OverrideHint(ControlSource source, string key) =>
        ((string[])["upgrade", "protocol", "grid"]).Any(section => Mentions(source.Yaml.Find(section), key))
            ? "An image or a governance action in the file overrides this where it applies."
            : null;
}
