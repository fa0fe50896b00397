using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Watching.LiveControl;

namespace FlowSim.Scenarios.Watching;

/// <summary>The controls of an <c>upgrade-study</c>: strategies, waves and rates.</summary>
internal static class StudyControls
{
    private const string None = "none";
    private const string Automatic = "auto";

    private static readonly string[] Shares =
        ["0.01%", "0.03%", "0.1%", "0.3%", "0.5%", "1%", "2%", "3%", "5%", "10%", "20%", "30%", "50%", "100%"];

    private static readonly string[] Intervals =
        ["1m", "2m", "3m", "5m", "10m", "15m", "20m", "30m", "1h", "2h", "4h", "8h", "24h", "168h", "720h", None];

    /// <summary>In the order of the page.</summary>
    public static readonly IReadOnlyList<LiveControl> All =
    [
        Of("strategies", "Strategies", study => string.Join(", ", study.Strategies.Select(one => one.Name)),
            (study, value) => study.With("strategies", ListOf(value))) with
        {
            Choices = [.. StrategySetup.All.Select(one => one.Name)],
        },
        Of("waves", "Waves", WavesOf, (study, value) => Put(study,
            value.All(char.IsAsciiDigit) ? Yaml.Word(value) : ListOf(value), "rollout", "waves")),
        Of("over", "Rollout time", study => study.Rollout.Over is { } over ? Text(over.Time) : Automatic,
            (study, value) => Put(study, value is Automatic ? null : Yaml.Word(value), "rollout", "over"),
            [Automatic, .. Steps(1, 10, 1, "m"), "15m", "20m", "30m", "1h", "2h", "4h", "8h", "24h", "48h"]) with
        {
            Most = "168h",
        },
        Of("never", "Miss their wave", study => Percent(study.Rollout.Never),
            (study, value) => Put(study, Yaml.Word(value), "rollout", "never"), [.. Steps(0, 50, 1, "%")]),
        Of("chunks-affected", "Chunks affected", study => Percent(study.Change.ChunksAffected),
            (study, value) => Put(study, Yaml.Word(value), "change", "chunks-affected"), Shares),
        Of("bug", "Chunks with a bug", study => study.Change.Bug is { } bug ? Percent(bug.ChunksAffected) : None,
            (study, value) => value is None
                ? Put(study, null, "change", "bug")
                : Put(study, Yaml.Word(value), "change", "bug", "chunks-affected"), [None, .. Shares]),
        Of("restarts", "Restart every", study => study.RestartsEvery is { } every ? Text(every) : None,
            Optional("restarts", "every"), Intervals),
        Of("restores", "Restore every",
            study => study.Restores?.Find("every") is { } every ? Text(RestoreFormat.Interval.Read(every)) : None,
            Optional("restores", "every"), Intervals),
        Of("joiners", "Joining nodes", study => study.Joiners is { } joiners ? Percent(joiners.Share) : None,
            Optional("joiners", "share"), [None, .. Steps(5, 50, 5, "%")]),
    ];

    private static LiveControl Of(string id, string label, Func<WrittenStudy, string> read,
        Func<YamlMapping, string, YamlMapping> write, string[]? stops = null)
    {
        string key = StudyFormat.Key.Key;
        return new LiveControl(id, label, at => read(StudyFormat.Key.Read(at.Written.Find(key)!)), (scenario, value) =>
            scenario.With(key, write(scenario.Find(key) as YamlMapping ?? Yaml.Mapping(), value)))
        {
            Stops = _ => stops ?? [],
        };
    }

    /// <summary>Writes a key of a section that may be <c>none</c> as a whole.</summary>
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
