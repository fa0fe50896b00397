using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// A parsed <c>grid</c>: every upgrade strategy in every test case, at every sensitivity (share of affected chunks).
/// </summary>
/// <param name="Role">Only starts of nodes with this role are counted; null for all roles.</param>
/// <param name="Strategies">The columns.</param>
/// <param name="Cases">The rows; the first is the baseline.</param>
/// <param name="Sensitivities">Shares of affected chunks for all image behaviours; empty to keep their own.</param>
/// <param name="Scoreboard">Pass/fail criteria for the strategies.</param>
internal sealed record WrittenGrid(
    SourcePosition At, Chain.Role? Role, IReadOnlyList<GridLayer> Strategies, IReadOnlyList<GridLayer> Cases,
    IReadOnlyList<double> Sensitivities, IReadOnlyList<WrittenCriterion> Scoreboard)
{
    public IEnumerable<WrittenFault> Faults() => Cases.SelectMany(gridCase => gridCase.Faults);

    /// <summary>Rejects scenario keys that conflict with a grid, and criteria that name an unknown case.</summary>
    public void Check(WrittenScenario scenario)
    {
        if (scenario.Map is not null) throw At.Error("a scenario cannot have both 'map' and 'grid'; remove one");
        if (scenario.Sets.Count > 1)
            throw scenario.Sets[1].WrittenName.At.Error(
                "a grid generates its own parameter sets; keep one set as their base");
        if (scenario.Sets[0].Upgrade is { } node)
            throw node.At.Error("in a grid the strategies and cases override 'upgrade'; move this under the scenario");
        List<string> caseNames = [.. Cases.Select(gridCase => gridCase.Name.Text)];
        foreach (WrittenCriterion criterion in Scoreboard)
        {
            foreach (WrittenCondition condition in criterion.All)
            {
                if (!caseNames.Contains(condition.Case.Text))
                    throw condition.Case.At.Error($"there is no case '{condition.Case.Text}'; "
                        + Suggestions.ListAllowed(condition.Case.Text, caseNames));
            }
        }
    }
}

/// <summary>The scenario overrides of one grid column (strategy) or row (case).</summary>
/// <param name="Class">The class of node starts that a row counts; null for all but initial starts.</param>
/// <param name="Nodes">The nodes whose starts a row counts; null for all.</param>
/// <param name="Upgrade">Overrides the scenario's upgrade.</param>
/// <param name="Protocol">Overrides the scenario's protocol.</param>
/// <param name="Faults">Added to the scenario's faults.</param>
internal sealed record GridLayer(
    YamlScalar Name, RejoinClass? Class, WrittenSelector? Nodes, YamlNode? Upgrade, YamlNode? Protocol,
    IReadOnlyList<WrittenFault> Faults)
{
    /// <summary>Overrides the chance of every image bug; null to keep them.</summary>
    public double? BugChance { get; init; }
}

/// <summary>
/// A pass/fail criterion of a grid's <c>scoreboard</c>: all its metric limits must hold in every run.
/// </summary>
internal sealed record WrittenCriterion(YamlScalar Name, IReadOnlyList<WrittenCondition> All);

/// <summary>A metric limit that a grid row (case) must meet at the first listed share of affected chunks.</summary>
internal sealed record WrittenCondition(YamlScalar Case, Limit Outcome);

/// <summary>The <c>grid</c> section: compares upgrade strategies across test cases.</summary>
internal static class GridFormat
{
    internal const int MaxStrategies = 100;

    private static readonly Field<YamlScalar> Name = new("name", Applies.Always,
        Scalars.WithPosition(Scalars.Name), "A name that is unique in this list.", isRequired: true);

    private static readonly Field<YamlScalar> StrategyName = new(Name.Key, Applies.Always,
        Scalars.WithPosition(Scalars.ColumnName), Name.Description, isRequired: true);

    private static readonly Field<YamlNode> Upgrade = new("upgrade", Applies.Always,
        new UnreadShape(UpgradeFormat.Section), "Overrides the scenario's 'upgrade'; lists are replaced, not merged.");

    private static readonly Field<YamlNode> Protocol = new("protocol", Applies.Always,
        new UnreadShape(ProtocolFormat.Section),
        "Overrides the scenario's 'protocol'; lists are replaced, not merged.");

    private static readonly Field<IReadOnlyList<WrittenFault>> Faults = new("faults", Applies.Always,
        new ListShape<WrittenFault>("a list of faults", FaultFormat.Shape, 0, 1_000),
            "Faults in addition to the scenario's.");

    private static readonly Field<RejoinClass> StartClass = new("class", Applies.Always,
        Choices.Define("a class of node starts", CountedClasses(),
            // Also accept the names that earlier releases gave the classes.
            [.. CountedClasses().Select(entry => FirstNames.LegacyClassName(entry.Class))]),
        "Count only node starts of this class.")
    { DefaultInWords = "all restarts and new nodes" };

    private static readonly Field<double> BugChance = new("bug-chance", Applies.Always, Scalars.Real(0, 1),
        "Overrides the 'chance' of every bug in the images; 0 disables them.")
    { DefaultInWords = "the values in the images" };

    private static readonly Field<WrittenSelector> CountedNodes = new("of", Applies.Always, SelectorFormat.Section,
        "Count only starts of these nodes, for example to leave out planned restarts.", defaultText: "all nodes");

    private static readonly Field<Chain.Role> Role = new("role", Applies.Always,
        Choices.Define("a role", NodesFormat.Roles), "Count only starts of nodes with this role.",
        defaultText: "all roles");

    private static readonly Field<IReadOnlyList<GridLayer>> Strategies = new("strategies", Applies.Always,
        new ListShape<GridLayer>("a list of at least one strategy",
            new Section<GridLayer>("a grid strategy", [StrategyName, Upgrade, Protocol], ReadStrategy), 1,
            MaxStrategies),
        "The columns: the upgrade strategies to compare.", isRequired: true);

    private static readonly Field<IReadOnlyList<GridLayer>> Cases = new("cases", Applies.Always,
        new ListShape<GridLayer>("a list of at least one case",
            new Section<GridLayer>("a grid case",
                [Name, StartClass, CountedNodes, Upgrade, Protocol, Faults, BugChance], ReadCase),
            1, 100),
        "The rows: the situations to test. Losses are compared with those of the first case.")
    { DefaultInWords = "one case, 'all', that adds nothing and counts all restarts and new nodes" };

    private static readonly Field<IReadOnlyList<double>> Sensitivities = new("sensitivities", Applies.WithBehaviours,
        new ListShape<double>("a list of at least one sensitivity", Scalars.Real(0, 1), 1, 100),
        "Overrides the sensitivity (fraction of chunks affected) of every image behaviour, in descending order: [1, "
        + "0.01, 0.0001].")
    {
        DefaultInWords = "the sensitivity written in each image",
        Synonyms = ["chunks-affected"],
    };

    private static readonly Field<YamlScalar> CriterionName = new("name", Applies.Always,
        Scalars.WithPosition(Scalars.Text), "The name of the criterion.", isRequired: true);

    private static readonly Field<YamlScalar> CaseName = new("case", Applies.Always,
        Scalars.WithPosition(Scalars.Name), "The case that the condition applies to.", isRequired: true);

    private static readonly Section<WrittenCondition> Condition = new("a condition",
        [CaseName, .. LimitFormat.Fields],
        section => new WrittenCondition(section.Get(CaseName), LimitFormat.Read(section)));

    private static readonly Field<IReadOnlyList<WrittenCondition>> AllConditions = new("all", Applies.Always,
        new ListShape<WrittenCondition>("a list of at least one condition", Condition, 1, 100),
        "The criterion is met if all these conditions hold in every run at the first sensitivity. They cover all "
        + "nodes, whatever the case and the grid count.", isRequired: true);

    private static readonly Field<IReadOnlyList<WrittenCriterion>> Scoreboard = new("scoreboard", Applies.Always,
        new ListShape<WrittenCriterion>("a list of criteria", new Section<WrittenCriterion>("a criterion",
            [CriterionName, AllConditions],
            section => new WrittenCriterion(section.Get(CriterionName), section.Get(AllConditions))), 1, 100),
        "Pass/fail criteria for the strategies.");

    public static readonly Section<WrittenGrid> Section = new("a grid",
        [Role, Strategies, Cases, Sensitivities, Scoreboard], Build);

    private static GridLayer ReadStrategy(SectionReader section) =>
        new(section.Get(StrategyName), Class: null, Nodes: null, section.Layer(Upgrade), section.Layer(Protocol),
            Faults: []);

    private static GridLayer ReadCase(SectionReader section) =>
        new(section.Get(Name), section.Has(StartClass) ? section.Get(StartClass)
            : null, ReadCountedNodes(section), section.Layer(Upgrade),
            section.Layer(Protocol), section.GetOrDefault(Faults, []))
        {
            BugChance = section.Has(BugChance) ? section.Get(BugChance) : null,
        };

    private static WrittenGrid Build(SectionReader section)
    {
        GridLayer defaultCase = new(new YamlScalar(section.At, "all", IsQuoted: false), Class: null, Nodes: null,
            Upgrade: null, Protocol: null, Faults: []);
        WrittenGrid grid = new(section.At, section.Has(Role) ? section.Get(Role) : null, section.Get(Strategies),
            section.GetOrDefault(Cases, [defaultCase]), section.GetOrDefault(Sensitivities, []),
            section.GetOrDefault(Scoreboard, []));
        RejectSameNames("strategies", grid.Strategies.Select(strategy => strategy.Name));
        RejectSameNames("cases", grid.Cases.Select(gridCase => gridCase.Name));
        RejectSameNames("criteria", grid.Scoreboard.Select(criterion => criterion.Name));
        for (int i = 1; i < grid.Sensitivities.Count; i++)
        {
            if (grid.Sensitivities[i] >= grid.Sensitivities[i - 1])
                throw section.Error("list the sensitivities in descending order", Sensitivities);
        }

        return grid;
    }

    /// <summary>
    /// Reads the selector for the nodes whose starts a grid row counts. It must not be random, because a grid cell
    /// aggregates over seeds.
    /// </summary>
    private static WrittenSelector? ReadCountedNodes(SectionReader section)
    {
        WrittenSelector? selector = section.GetOrDefault(CountedNodes, null!);
        if (selector is { IsDrawn: true })
            throw section
                .Error("'count', 'share' and 'cluster' would select different nodes for each seed; name the nodes, "
                + "as in { nodes: [execution-003] }", CountedNodes);
        return selector;
    }

    private static void RejectSameNames(string pluralNoun, IEnumerable<YamlScalar> names)
    {
        HashSet<string> seen = [];
        foreach (YamlScalar name in names)
        {
            if (!seen.Add(name.Text)) throw name.At.Error($"two {pluralNoun} are called '{name.Text}'; rename one");
        }
    }

    private static (string Name, RejoinClass Class)[] CountedClasses() =>
        // The first class is the initial start, which a grid does not count.
        Array.ConvertAll(Enum.GetValues<RejoinClass>()[1..], rejoin => (ClassMetrics.NameOf(rejoin), rejoin));
}
