using System.Text;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Tuning;

/// <summary>A scenario with a <c>tune</c> section. It defines the search space, whose points have one value index
/// (level) per tuned parameter, and generates scenarios that contain such points as sets.</summary>
/// <remarks>Every stage of a search is thus an ordinary scenario file, and any command can run the proposals. A tuned
/// input has a <c>Setting</c> if it is a consensus parameter; others, such as network delays, have none.</remarks>
internal sealed class TunedScenario
{
    /// <summary>Scenario keys that are dropped during the search, as they apply only to the final proposals.</summary>
    private static readonly string[] ProposalOnlyKeys = ["challenge", "expect", "sweep"];

    private readonly PackedFiles files;
    private readonly YamlMapping scenarioYaml;
    private readonly WrittenSet baselineSet;
    private readonly IReadOnlyList<(TunedRange Range, IReadOnlyList<string> Values)> parameters;
    private ScenarioException? refusal;

    /// <summary>Builds the search space.</summary>
    /// <param name="scenario">A scenario of the file with a <c>tune</c> section.</param>
    public TunedScenario(ScenarioFile file, Scenario scenario)
    {
        Scenario = scenario;
        files = file.Files.Pack();
        scenarioYaml =
            SeedChoice.WithSeedsWritten(file, LoneScenario.Read(file.Files.Root, scenario)).With("tune", null);
        bool hasNoSets = scenarioYaml.Find("sets") is null or { IsEmpty: true };
        if (hasNoSets)
            scenarioYaml = scenarioYaml.With("sets", Yaml.List(SetFormat.Default(scenarioYaml.At)));
        // The default warm-up depends on all sets' epochs and faults, which would differ from one stage to the next.
        if (scenario.Tune!.Ranges.Any(range => range.Input.Setting is null))
            scenarioYaml = scenarioYaml.With("warmup-views", scenario.WarmupViews);
        scenarioYaml = ScriptLength.WithDurationKey(scenarioYaml, scenario);
        baselineSet = ScenarioFormat.Section.Read(scenarioYaml).Sets[0];
        // Each range also gets the baseline's value, which may lie outside it.
        ParameterSet baseline = scenario.Sets[0];
        parameters =
            [.. scenario.Tune!.Ranges.Select(range => (range, range.ValuesIncluding(range.ValueIn(baseline))))];
        Point baselinePoint = new([.. parameters.Select(parameter =>
            parameter.Values.ToList().IndexOf(parameter.Range.ValueIn(baseline)))]);
        Space = new Space([.. parameters.Select(parameter => parameter.Values.Count)], baselinePoint, IsAllowed);
        FlagIndexes = [.. Enumerable.Range(0, parameters.Count).Where(index => parameters[index].Range.IsFlag)];
    }

    public Scenario Scenario { get; }

    public Space Space { get; }

    /// <summary>
    /// The indexes of the parameters that are command-line flags. The others are constants, which only a flow-go
    /// release changes, or inputs outside the nodes' software.
    /// </summary>
    internal IReadOnlyList<int> FlagIndexes { get; }

    /// <summary>Why the most recent invalid parameter set was rejected; null if none was.</summary>
    public ScenarioException? LastRefusal => refusal;

    /// <summary>How a parameter set differs from the baseline set, for instance <c>KI 0.06 (now 0.6)</c>.</summary>
    public IReadOnlyList<string> DescribeChanges(Point set) =>
    [
        .. from index in Enumerable.Range(0, parameters.Count)
           where set.Levels[index] != Space.Reference.Levels[index]
           select $"{NameOf(index)} {ValueOf(set, index)} (now {ValueOf(Space.Reference, index)})",
    ];

    /// <summary>The changed parameters whose values are at an end of their range.</summary>
    internal IReadOnlyList<string> NamesAtRangeEnds(Point set) => [.. FindAtRangeEnds(set).Select(NameOf)];

    /// <summary>
    /// The sets that differ from this one by one step in one parameter. flow-go's constants are varied only if the set
    /// already changes a constant.
    /// </summary>
    internal IEnumerable<(string Parameter, string Value, Point Set)> Neighbours(Point set) =>
        from index in NeedsRelease(set) ? Enumerable.Range(0, parameters.Count) : FlagIndexes
        from step in (int[])[-1, 1]
        let level = set.Levels[index] + step
        where level >= 0 && level < Space.Levels[index]
        let other = new Point([.. set.Levels.Select((number, i) => i == index ? level : number)])
        where IsAllowed(other, [index])
        select (NameOf(index), ValueOf(other, index), other);

    /// <summary>The scenario with the proposals after its own sets.</summary>
    internal ScenarioFile WithProposals(IReadOnlyList<(string Name, Point Set)> sets) => FileOf(WithSets(sets));

    /// <summary>
    /// Whether a set differs from the baseline set in more than its parameters and the searched inputs.
    /// </summary>
    internal bool ChangesMoreThanParameters(string set)
    {
        int index = Scenario.Sets.Select(parameterSet => parameterSet.Name).ToList().IndexOf(set);
        return index > 0
            && TextWithoutTuned(ScenarioFormat.Section.Read(scenarioYaml).Sets[index]) != TextWithoutTuned(baselineSet);

        // The set's text without its consensus parameters, and with one fixed value for every other searched input.
        string TextWithoutTuned(WrittenSet writtenSet)
        {
            YamlMapping sync = Yaml.Mapping((RoleSettings.Sync.Key, writtenSet.Parameters.Find(RoleSettings.Sync.Key)));
            YamlMapping keys = WithOtherSections(writtenSet, sync);
            foreach ((TunedRange range, IReadOnlyList<string> values) in parameters)
            {
                if (range.Input.Setting is null) keys = range.Input.Put(keys, Yaml.Word(values[0]));
            }

            return LoneScenario.TextOf(keys);
        }
    }

    /// <summary>The scenario with candidate sets appended, and with the given seeds.</summary>
    public ScenarioFile WithCandidates(IReadOnlyList<Point> sets, IReadOnlyList<ulong> seeds)
    {
        YamlMapping scenario = WithSets([.. UnusedSetNames("tried").Zip(sets)]);
        foreach (string key in ProposalOnlyKeys) scenario = scenario.With(key, null);
        return FileOf(scenario.With("seeds",
            Yaml.List([.. seeds.Select(seed => Yaml.Word(seed.ToString(CultureInfo.InvariantCulture)))])));
    }

    /// <summary>The text of an ordinary scenario file with the proposed sets.</summary>
    /// <param name="from">The user's file.</param>
    /// <param name="to">The file to write.</param>
    public string ProposalsText(IReadOnlyList<(string Name, Point Set)> sets, string from, string to) =>
        LoneScenario.TextOf(WithSets(sets), files, from, to);

    /// <summary>Unused names for generated sets: <c>tuned-1</c>, <c>tuned-2</c> and so on.</summary>
    public IEnumerable<string> UnusedSetNames(string prefix) => Enumerable.Range(1, int.MaxValue)
        .Select(number => FormattableString.Invariant($"{prefix}-{number}"))
        .Except(Scenario.Sets.Select(set => set.Name));

    /// <summary>Whether a set changes a flow-go constant, which needs a release.</summary>
    internal bool NeedsRelease(Point set) =>
        Enumerable.Range(0, parameters.Count).Except(FlagIndexes)
            .Any(index => set.Levels[index] != Space.Reference.Levels[index]);

    private IEnumerable<int> FindAtRangeEnds(Point set) =>
        from index in Enumerable.Range(0, parameters.Count)
        let inRange = parameters[index].Values.Where(parameters[index].Range.Covers).ToArray()
        where inRange.Length > 2 && set.Levels[index] != Space.Reference.Levels[index]
            && ((string[])[inRange[0], inRange[^1]]).Contains(ValueOf(set, index))
        select index;

    /// <summary>Adds a set's sections other than its name and parameters.</summary>
    private static YamlMapping WithOtherSections(WrittenSet set, YamlMapping keys) => keys.With(set.Sections);

    private string NameOf(int parameter) => parameters[parameter].Range.Name;

    private string ValueOf(Point set, int parameter) => parameters[parameter].Values[set.Levels[parameter]];

    private YamlMapping WithSets(IReadOnlyList<(string Name, Point Set)> sets)
    {
        YamlMapping extended = scenarioYaml.With("sets",
            Yaml.List([.. scenarioYaml.Find("sets")!.ItemsOrSelf, .. sets.Select(set => SetOf(set.Name, set.Set))]));
        if (Scenario.Sets.Count + sets.Count > 1 || Scenario.Expectations.All(expectation => expectation.Than is null))
            return extended;
        // With only one set, an expectation with 'than' has nothing to compare, so drop it.
        return extended.With("expect",
            scenarioYaml.Find("expect")!.ItemsOrSelf.OfType<YamlMapping>()
                .Where(mapping => mapping.Find("than") is null));
    }

    private ScenarioFile FileOf(YamlMapping scenario) => ScenarioFile.Of(SourceFiles.Unpack(files with
    {
        Root = Encoding.UTF8.GetBytes(LoneScenario.TextOf(scenario)),
    }));

    /// <summary>A copy of the baseline set with a candidate's values.</summary>
    private YamlMapping SetOf(string name, Point set)
    {
        YamlMapping keys = WithOtherSections(baselineSet, Yaml.Mapping(("name", Yaml.Word(name))));
        foreach (YamlEntry entry in baselineSet.Parameters.Entries) keys = keys.With(entry.Key.Text, entry.Value);
        for (int index = 0; index < parameters.Count; index++)
        {
            // The baseline's own value may be a distribution, or not be written anywhere.
            InputPath input = parameters[index].Range.Input;
            if (input.Setting is not null || set.Levels[index] != Space.Reference.Levels[index])
                keys = input.Put(keys, Yaml.Word(ValueOf(set, index)));
        }

        return keys;
    }

    /// <summary>Whether the search may try a set. Only the baseline set may have values outside the ranges.</summary>
    private bool IsAllowed(Point set) => IsAllowed(set, Enumerable.Range(0, parameters.Count));

    /// <summary>Whether the parameters that vary are within their ranges, and a node starts with the set.</summary>
    internal bool IsAllowed(Point set, IEnumerable<int> varied) =>
        (set.Equals(Space.Reference) || varied.All(index => parameters[index].Range.Covers(ValueOf(set, index))))
            && IsAcceptedByNode(set);

    /// <summary>Whether a node accepts a set at startup.</summary>
    internal bool IsAcceptedByNode(Point set)
    {
        try
        {
            WithCandidates([set], seeds: [1]);
            return true;
        }
        catch (ScenarioException refused)
        {
            refusal = refused;
            return false;
        }
    }
}
