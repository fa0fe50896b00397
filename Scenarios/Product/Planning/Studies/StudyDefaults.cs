using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>A key whose default in an upgrade study differs from its default in other scenarios.</summary>
/// <param name="Path">The key in the expanded scenario.</param>
/// <param name="InStudy">The default in an upgrade study.</param>
/// <param name="OutsideStudy">The default in other scenarios, unless the profile sets one.</param>
internal sealed record StudyDefault(string Path, string InStudy, string OutsideStudy)
{
    /// <summary>The key under <c>upgrade-study</c> that sets it; null if there is no such key.</summary>
    public string? StudyPath { get; init; }

    /// <summary>Whether the study's default shortens a wait for epochs or operators. Only those are listed in a
    /// plan.</summary>
    public bool ShortensWait { get; init; } = true;
}

/// <summary>The defaults that an upgrade study changes, for the plan and the key reference.</summary>
internal static class StudyDefaults
{
    private const string Fitted = "fitted to the schedule", Required = "required";

    public static readonly IReadOnlyList<StudyDefault> All =
    [
        new("upgrade.operators.downtime", "10s", "median 2m") { StudyPath = "upgrade-study.operators.downtime" },
        new("upgrade.operators.swap-delay", "20s", "median 5m") { StudyPath = "upgrade-study.operators.swap-delay" },
        new("pipeline.clusters", "with fewer collection nodes than the profile, at most one per four", Required)
        { ShortensWait = false },
        new("epoch.views", Fitted, Required),
        new("protocol.staking-views", Fitted, Required),
        new("protocol.dkg-phase-views", "as short as a DKG allows", Required),
        new("protocol.safety-threshold", "20", "1000"),
        new("protocol.extension-views", "100", "100000"),
        new("protocol.join-poll-interval", "2s", "1m"),
        new("protocol.governance.freeze-period", "10", "1000"),
        new("upgrade.operators.quiet-dkg", "true with restarts or restores, except in 'phase: dkg'", "false"),
        new("upgrade.affected-chunks", "by-height", "by-block") { ShortensWait = false },
        new("may-halt", "true without 'expect'", "false") { ShortensWait = false },
    ];

    /// <summary>One sentence that lists the waits that the study shortens and the file does not set, as in
    /// "safety-threshold 20 (1000)"; empty if there are none.</summary>
    /// <param name="expanded">The scenario that the study expands to.</param>
    public static IEnumerable<string> DescribeChanged(WrittenScenario text, Profile profile, YamlMapping expanded)
    {
        YamlNode[] layers =
            [expanded, .. KeyPath.Values(expanded, "sets").Concat(KeyPath.Values(expanded, "grid.strategies"))];
        string[] changed =
        [
            .. from studyDefault in All
               where studyDefault.ShortensWait && !IsWritten(text, studyDefault.StudyPath ?? studyDefault.Path)
               let planned = DistinctTexts(layers.SelectMany(layer => KeyPath.Values(layer, studyDefault.Path)))
               where planned.Length > 0
               let usual = DistinctTexts(KeyPath.Values(profile.Model, studyDefault.Path))
                   .FirstOrDefault(studyDefault.OutsideStudy)
               // Time compression scales a study's own keys in the expansion.
               let values = studyDefault.StudyPath is null ? planned.Except([usual]) : [studyDefault.InStudy]
               where values.Any()
               select $"{NameOf(studyDefault)} {FormatRange([.. values])}" + (usual is Required ? "" : $" ({usual})"),
        ];
        if (changed.Length > 0)
            yield return $"Defaults that a study changes, with the usual ones in parentheses: "
                + $"{string.Join(", ", changed)}.";
    }

    private static bool IsWritten(WrittenScenario text, string path) => KeyPath.Values(text.Source!, path).Any()
        || text.Sets.All(set => KeyPath.Values(set.Sections, path).Any());

    /// <summary>The last part of the key's path, except that <c>views</c> keeps its section, as in
    /// <c>epoch.views</c>.</summary>
    private static string NameOf(StudyDefault studyDefault) =>
        studyDefault.Path.Split('.') is [.., var section, "views"]
            ? $"{section}.views" : studyDefault.Path.Split('.')[^1];

    private static string[] DistinctTexts(IEnumerable<YamlNode> values) =>
        [.. values.Select(FlowText.FormatWithBraces).Distinct()];

    private static string FormatRange(string[] values)
    {
        if (values.All(value => value.All(char.IsAsciiDigit))) values = [.. values.OrderBy(long.Parse)];
        return values.Length > 2 ? $"{values[0]} to {values[^1]}" : string.Join(" or ", values);
    }
}
