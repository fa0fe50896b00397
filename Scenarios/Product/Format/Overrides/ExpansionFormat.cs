using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>What an expanded study's reports need to know of the study.</summary>
/// <param name="DefaultMetrics">The primary metrics that the study had without <c>decides</c>.</param>
internal sealed record WrittenExpansion(IReadOnlyList<StudyArm> Arms, IReadOnlyList<string> DefaultMetrics);

/// <summary>The scenario key <c>expanded</c>, which <c>plan --expand</c> writes when it rewrites an upgrade study as
/// ordinary keys. It records the arm (strategy and sweep levels) that each set was, so that both get the same
/// Answer.</summary>
internal static class ExpansionFormat
{
    private static readonly Field<string> Set = new("set", Applies.Always, Scalars.SetName, "The arm's set.",
        isRequired: true);

    private static readonly Field<string> Strategy =
        new("strategy", Applies.Always, Scalars.Name, "Its strategy in the study.", isRequired: true);

    private static readonly Field<string> Series =
        new("series", Applies.Always, Scalars.Text, "Its line in the study's sweep.") { DefaultInWords = "the set" };

    private static readonly Field<IReadOnlyList<(YamlScalar Key, YamlScalar Value)>> Levels = new("levels",
        Applies.Always,
        new TableShape<YamlScalar>("parameters with a value", Scalars.WithPosition(SweepFormat.Value),
            SweepFormat.InputName),
        "Its level of each factor of that sweep.");

    private static readonly Field<IReadOnlyList<StudyArm>> Arms = new("arms", Applies.Always,
        new ListShape<StudyArm>("a list of arms",
            new Section<StudyArm>("an arm", [Set, Strategy, Series, Levels], ReadArm), 1, SetFormat.MaxSets),
        "What each set was in the study.", isRequired: true);

    private static readonly Field<IReadOnlyList<string>> DefaultMetrics = new("default-metrics", Applies.Always,
        new ListShape<string>("a list of metrics", AmountFormat.Metric, 0, 10),
        "The study's default for 'decides'. While 'decides' has these metrics, the answer says what happened.");

    public static readonly Field<WrittenExpansion> Key = new("expanded", Applies.Always,
        new Section<WrittenExpansion>("an expanded study", [Arms, DefaultMetrics],
            section => new WrittenExpansion(section.Get(Arms), section.GetOrDefault(DefaultMetrics, []))),
        "Written by 'flowsim plan --expand', so that the answer is that of the study. It changes no run, and applies "
            + "only while it lists every set, with the same factors.")
    { IsGenerated = true };

    /// <summary>The YAML value for <see cref="Key"/>.</summary>
    public static YamlMapping ToYaml(Scenario study, YamlMapping expansion) => Yaml.Mapping(
        (Arms.Key, study.Arms.Select(WriteArm)),
        (DefaultMetrics.Key, study.Criteria.PrimaryAsWritten is [] ? expansion.Find("decides") : null));

    /// <summary>The arms of a scenario's sets; null if the sets no longer match the study's arms.</summary>
    public static WrittenExpansion? MatchToSets(WrittenExpansion? written, IReadOnlyList<ParameterSet> sets)
    {
        if (written is null || sets.Count < 2) return null;
        ILookup<string, StudyArm> bySet = written.Arms.ToLookup(arm => arm.Set);
        StudyArm[] arms = [.. sets.SelectMany(set => bySet[set.Name].Take(1))];
        bool coversAllSetsAlike = arms.Length == sets.Count && arms.All(arm =>
            arm.Factors.Select(level => level.Factor).SequenceEqual(arms[0].Factors.Select(level => level.Factor)));
        return coversAllSetsAlike ? written with { Arms = arms } : null;
    }

    private static YamlMapping WriteArm(StudyArm arm)
    {
        if (arm.Factors is []) return Yaml.Mapping((Set.Key, Yaml.Quoted(arm.Set)), (Strategy.Key, arm.Strategy));
        (string, object?)[] levels = [.. arm.Factors.Select(level => (level.Factor, level.Text.Trim('"', '\'')))];
        return Yaml.Mapping((Set.Key, Yaml.Quoted(arm.Set)), (Strategy.Key, arm.Strategy),
            (Series.Key, Yaml.Quoted(arm.Series)), (Levels.Key, Yaml.Mapping(levels)));
    }

    private static StudyArm ReadArm(SectionReader section)
    {
        (string set, string series) = (section.Get(Set), section.GetOrDefault(Series, section.Get(Set)));
        YamlEntry[] levels = [.. section.GetOrDefault(Levels, []).Select(level =>
            new YamlEntry(level.Key with { Text = SweepFormat.InputName.Read(level.Key) }, level.Value))];

        // A sweep's line (series) is a prefix of its sets' names, unless it is the study's only line.
        string[] parts = set.StartsWith(series, StringComparison.Ordinal) ? series.Split('+') : [];
        return new StudyArm(set, set, section.Get(Strategy))
        {
            Series = series,
            Factors = [.. levels.Select(SweepFactors.LevelOf)],
            NameParts = SweepFormat.NameParts(set, parts, levels),
        };
    }
}
