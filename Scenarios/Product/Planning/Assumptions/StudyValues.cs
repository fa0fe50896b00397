using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Lists the values of a study's keys that neither its assumptions nor its schedule state, as in "Other
/// inputs: change.release = patch; rollout.never = 5%."</summary>
internal static class StudyValues
{
    /// <summary>Each key with its value; null where that is the default.</summary>
    private static readonly (string Key, Func<WrittenStudy, string?> Value)[] Keys =
    [
        ("change.release", study => study.Change.IsPatch ? "patch" : null),
        ("change.difference",
            study => DifferenceFormat.SentenceSuffix(study.Change.Difference) is { Length: > 0 } meaning
            ? study.Change.Difference.ToString().ToLowerInvariant() + meaning
            : null),
        ("change.rules", study => study.Change.Rules is { } rules ? FlowText.FormatWithBraces(rules) : null),
        ("change.switches",
            study => study.Change.Costs.Switches is { Entries.Count: > 0 } mapping
                ? OwnSwitchesFormat.TextOf(mapping) : null),
        ("change.processing", study => study.Change.Costs.Processing?.Text),
        ("change.start-up", study => study.Change.Costs.WrittenStartUp is { } time ? FlowText.FormatWithBraces(time)
            : null),
        ("rollout.roles", study => study.Rollout.Roles.Listed is var roles && roles.Count < RolesFormat.All.Count
            ? Words.List([.. roles.Select(NodesFormat.NameOf)])
            : null),
        ("rollout.never", study => study.Rollout.MissedWaveChance > 0
            ? Scalars.Percent.TextOf(study.Rollout.MissedWaveChance) : null),
        ("rollout.wait-for", study => study.Rollout.WaitsForCatchUp ? "caught-up" : null),
        ("rollout.gate", study => study.HasWaves ? GateWord(study.Rollout.Gate) : null),
        ("rollout.late.of", study => study.Rollout.Late?.Selector is { } nodes
            ? FlowText.FormatWithBraces(nodes.Written) : null),
        ("rollout.late.share", study => study.Rollout.Late is { Selector: null } late
            ? $"{Scalars.Percent.TextOf(late.Share)}, rounded down"
            : null),
        ("early.before", study => study.HasEarlyNodes ? StudyText.Interval(study.Procedure.EarlyBy) : null),
        ("operators.downtime", study => WrittenDistribution(study, "downtime")),
        ("operators.swap-delay", study => WrittenDistribution(study, "swap-delay")),
    ];

    /// <summary>A sentence that lists the values; none if all are defaults.</summary>
    public static IEnumerable<string> Describe(PerSet<StudyVariant> sets)
    {
        string[] values =
        [
            .. from entry in Keys
               let value = sets.Text(set => entry.Value(set.Study))
               where value is not null
               select $"{entry.Key} = {value}",
        ];
        if (values.Length > 0) yield return $"Other inputs: {string.Join("; ", values)}.";
    }

    /// <summary>In a study, all roles share every gate, so <c>true</c> means <c>shared</c>.</summary>
    private static string? GateWord(RolloutGate? gate) =>
        (gate == RolloutGate.Shared ? RolloutGate.Health : gate)?.Word;

    /// <summary>A distribution as it is written, since the assumptions give only its median; null for a fixed time.
    /// </summary>
    private static string? WrittenDistribution(WrittenStudy study, string key) =>
        study.Operators.Find(key) is YamlMapping distribution ? FlowText.Format(distribution) : null;
}
