using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Watching.LiveControl;

namespace FlowSim.Scenarios.Watching;

/// <summary>
/// The <c>watch</c> page's input controls for an <c>upgrade-study</c>. Safeguards, rollout waves and rates apply to the
/// parameter set being edited; the upgrade strategies apply to all sets.
/// </summary>
internal static class StudyControls
{
    private const string None = "none";
    private const string Automatic = "auto";

    private static readonly string[] Shares =
        ["0.01%", "0.03%", "0.1%", "0.3%", "0.5%", "1%", "2%", "3%", "5%", "10%", "20%", "30%", "50%", "100%"];

    private static readonly string[] Intervals =
        ["1m", "2m", "3m", "5m", "10m", "15m", "20m", "30m", "1h", "2h", "4h", "8h", "24h", "168h", "720h", None];

    private static readonly string[] Ages =
        ["10s", "30s", .. Steps(1, 10, 1, "m"), "15m", "30m", "1h", "2h", "4h", "8h", "24h"];

    /// <summary>All controls, in display order.</summary>
    public static readonly IReadOnlyList<LiveControl> All =
    [
        Of("max-version", "Maximum version (not in flow-go)", study => study.Cap == VersionCap.None ? "false" : "true",
            (study, value) => study.With("max-version", Yaml.Word(value))) with
        {
            IsSwitch = true,
        },
        Factor("backup-age", AgeOf, (study, value) => Put(study, Yaml.Word(value), "restores", "backup-age"))
            with
        {
            Stops = at => StudyOf(at).RestoreRate is { } rate && rate.YoungestBackup != rate.OldestBackup
                ? Ages.Append(AgeOf(StudyOf(at))).OrderBy(age => age.Split("..").Average(end => NumberOf(end)))
                : Ages,
            Caveat = at => StudyOf(at).Restores is null ? "A backup age turns restores on." : null,
            Most = "168h",
        },
        Factor("staged", study => Text(study.Rollout.Staged ?? SimDuration.Zero),
            (study, value) => Put(study, Yaml.Word(value), "rollout", "staged"), ["0s", .. Ages]) with
        {
            Most = "168h",
        },
        Of("canary", "Canaries", CanaryOf, WithCanary) with
        {
            Stops = at =>
                [None, .. StudyOf(at).Rollout.Canary is { Share: > 0 } ? Steps(5, 50, 5, "%") : Steps(1, 5, 1)],
        },
        Of("waves", "Waves", WavesOf, (study, value) => Put(study,
            value.All(char.IsAsciiDigit) ? Yaml.Word(value) : ListOf(value), "rollout", "waves")),
        Factor("over", study => study.Rollout.Over is { } over ? Text(over.Time) : Automatic,
            (study, value) => Put(study, value is Automatic ? null : Yaml.Word(value), "rollout", "over")) with
        {
            // Offer "auto" only if the study sets no duration, because a parameter set cannot unset it.
            Stops = at =>
            [
                .. StudyOf(at.Written, Yaml.Mapping()).Rollout.Over is null ? [Automatic] : (string[])[],
                .. Steps(1, 10, 1, "m"), "15m", "20m", "30m", "1h", "2h", "4h", "8h", "24h", "48h",
            ],
            Most = "168h",
        },
        Of("never", "Miss their wave", study => Percent(study.Rollout.Never),
            (study, value) => Put(study, Yaml.Word(value), "rollout", "never"), [.. Steps(0, 50, 1, "%")]),
        Factor("chunks-affected", study => Percent(study.Change.ChunksAffected),
            (study, value) => Put(study, Yaml.Word(value), "change", "chunks-affected"), Shares),
        Of("bug", "Buggy chunks", study => study.Change.Bug is { } bug ? Percent(bug.ChunksAffected) : None,
            (study, value) => value is None
                ? Put(study, Yaml.Word(None), "change", "bug")
                : Put(study, Yaml.Word(value), "change", "bug", "chunks-affected"), [None, .. Shares]),
        Factor("restarts-every", study => study.RestartsEvery is { } every ? Text(every) : None,
            Optional("restarts", "every"), Intervals),
        Factor("restores-every",
            study => study.Restores?.Find("every") is { } every ? Text(RestoreFormat.Interval.Read(every)) : None,
            Optional("restores", "every"), Intervals),
        Of("joiners", "Joining nodes", study => study.Joiners is { } joiners ? Percent(joiners.Share) : None,
            Optional("joiners", "share"), [None, .. Steps(5, 50, 5, "%")]),
        Of("strategies", "Strategies, in all sets", StrategiesOf,
            (study, value) => study.With("strategies", ListOf(value))) with
        {
            IsOfSet = false,
            Read = at => StrategiesOf(StudyOf(at.Written, Yaml.Mapping())),
            Choices = [.. StrategySetup.All.Select(one => one.Name)],
            Caveat = at => Entries(at.Written.Find("sets")).OfType<YamlMapping>().Any(set =>
                (set.Find(StudyFormat.Key.Key) as YamlMapping)?.Find("strategies") is not null)
                ? "A set that lists its own strategies keeps them."
                : null,
        },
    ];

    /// <summary>A control for a sweep factor; its id is the factor's name.</summary>
    private static LiveControl Factor(string id, Func<WrittenStudy, string> read,
        Func<YamlMapping, string, YamlMapping> write, string[]? stops = null) =>
        Of(id, FactorLabels.Of(id), read, write, stops);

    private static LiveControl Of(string id, string label, Func<WrittenStudy, string> read,
        Func<YamlMapping, string, YamlMapping> write, string[]? stops = null)
    {
        string key = StudyFormat.Key.Key;
        return new LiveControl(id, label, at => IsSwept(at) ? "swept" : read(StudyOf(at)), (keys, value) =>
            keys.With(key, write(keys.Find(key) as YamlMapping ?? Yaml.Mapping(), value)))
        {
            IsOfSet = true,
            Stops = _ => stops ?? [],
            Disabled = at => IsSwept(at) ? "The sweep varies this." : null,
        };

        bool IsSwept(ControlSource at) =>
            at.Scenario.Arms[0].Factors.Any(level => level.Factor.Equals(id, StringComparison.Ordinal));
    }

    private static WrittenStudy StudyOf(ControlSource at) => StudyOf(at.Written, at.Own.Keys);

    private static WrittenStudy StudyOf(YamlMapping scenario, YamlMapping set) => StudyFormat.Key.Read(Layers.Merged(
        StudyFormat.Key.Shape, scenario.At, scenario.Find(StudyFormat.Key.Key), set.Find(StudyFormat.Key.Key)));

    private static string StrategiesOf(WrittenStudy study) =>
        string.Join(", ", study.Strategies.Select(one => one.Name));

    private static string AgeOf(WrittenStudy study) => study.RestoreRate is not { } rate ? None
        : rate.YoungestBackup == rate.OldestBackup ? Text(rate.OldestBackup)
        : $"{Text(rate.YoungestBackup)}..{Text(rate.OldestBackup)}";

    private static string CanaryOf(WrittenStudy study) => study.Rollout.Canary is not { } canary ? None
        : canary.Share > 0 ? Percent(canary.Share) : canary.Count.ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// Sets the canaries. A number goes under <c>count</c> or <c>share</c>, to preserve the file's soak time.
    /// </summary>
    private static YamlMapping WithCanary(YamlMapping study, string value)
    {
        if (NumberOf(value) is null) return Put(study, Yaml.Word(value), "rollout", "canary");
        (string key, string other) = value.All(char.IsAsciiDigit) ? ("count", "share") : ("share", "count");
        return Put(Put(study, null, "rollout", "canary", other), Yaml.Word(value), "rollout", "canary", key);
    }

    /// <summary>A writer for one key of a section. The value <c>none</c> replaces the whole section.</summary>
    private static Func<YamlMapping, string, YamlMapping> Optional(string section, string key) => (study, value) =>
        value is None ? study.With(section, Yaml.Word(None)) : Put(study, Yaml.Word(value), section, key);

    private static YamlList ListOf(string value) => Yaml.List([.. value.Trim('[', ']')
        .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(Yaml.Word)]);

    private static string WavesOf(WrittenStudy study)
    {
        IReadOnlyList<long> due = study.Rollout.Due;
        return due.Index().All(wave => wave.Item == (wave.Index + 1) * StudyFormat.Everything / due.Count)
            ? due.Count.ToString(CultureInfo.InvariantCulture)
            : string.Join(", ", due.SkipLast(1).Zip(due.Prepend(0), (after, before) => Percent(after - before))
                .Append("rest"));
    }

    private static string Percent(long millionths) => Scalars.Percent.TextOf(millionths);

    private static string Text(SimDuration duration) => Scalars.Short(GoDuration.Format(duration));
}
