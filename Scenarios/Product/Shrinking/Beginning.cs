using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>One run of a file as a scenario of its own, with its sizes written out.</summary>
public static class Beginning
{
    /// <summary>What reports make of several runs.</summary>
    private static readonly string[] OfReports =
        ["decides", "limits", "margins", "conditions", "challenge", "assumed", "sweep"];

    private static readonly Role[] Roles =
        [Role.Consensus, Role.Collection, Role.Execution, Role.Verification, Role.Access];

    /// <summary>The scenario. Its run is the same, message by message.</summary>
    /// <param name="file">The file.</param>
    /// <param name="run">The run.</param>
    /// <param name="question">What its report asks.</param>
    /// <exception cref="ScenarioException">The run is a cell of a map or a grid, or in another world.</exception>
    public static YamlMapping Of(InputFile file, PlannedRun run, string question)
    {
        Scenario scenario = run.Scenario;
        if (scenario is not { Map: null, Grid: null })
            throw new ScenarioException($"{scenario.Name} is a map or a grid; copy the failing cell into a scenario of "
                + "its own and shrink that");
        if (scenario.World is not null)
            throw new ScenarioException($"{scenario.Name} is a variant of another scenario; copy its condition or "
                + "assumption into a scenario of its own and shrink that");
        YamlMapping written = LoneScenario.Of(file, scenario.Name);
        WrittenSet set = ScenarioFormat.Section.Read(written).Sets.First(set => Is(set.Name, run.Set.Name));
        foreach (string key in OfReports) written = written.With(key, null);
        return written
            .With("question", question)
            .With("nodes", Nodes(scenario, written.Find("nodes")))
            .With("epoch", Epoch(run.Set.Epoch, set.Epoch, written.Find("epoch")))
            .With("seeds", Yaml.List(run.Spec.Seed))
            .With("warmup-views", scenario.WarmupViews)
            .With("sets", Yaml.List(Set(set, written.Find("sets"))))
            .With("expect", Expectations(written.Find("expect"), set.Name));
    }

    /// <summary>How many nodes of each role a scenario has, whoever says so.</summary>
    public static YamlMapping Counts(Scenario scenario) => Yaml.Mapping([.. Roles.Select(role =>
        (NodesFormat.NameOf(role), (object?)scenario.Nodes.Count(node => node.Role == role)))]);

    /// <summary>A list of nodes stays, as do their weights.</summary>
    private static YamlNode Nodes(Scenario scenario, YamlNode? written) => written is YamlScalar list ? list
        : Counts(scenario).With("weight", (written as YamlMapping)?.Find("weight"));

    /// <summary>The epochs of the set, whoever says how long they are.</summary>
    private static YamlMapping Epoch(EpochPlan epoch, params IEnumerable<YamlNode?> written)
    {
        decimal view = epoch.TargetViewTime * SimDuration.NanosecondsPerSecond;
        return Yaml.Mapping(("views", epoch.Views),
            decimal.IsInteger(view) ? ("target-view-time", GoDuration.FormatFlag(epoch.TargetView))
                : ("target-duration", FormattableString.Invariant($"{epoch.TargetSeconds}s")),
            ("behind-schedule",
                epoch.BehindSeconds == 0 ? null : FormattableString.Invariant($"{epoch.BehindSeconds}s")),
            ("leaders", written.OfType<YamlMapping>().Select(one => one.Find("leaders")).OfType<YamlNode>()
                .FirstOrDefault()));
    }

    /// <summary>The set alone; one of a sweep has no name that a set may have.</summary>
    private static YamlMapping Set(WrittenSet set, YamlNode? written) => Yaml.Mapping(
        ("name", Is(set.Name, SetFormat.DefaultName)
            || written?.Each.OfType<YamlMapping>().Any(one => one.Find("name")?.At == set.NameAt.At) == true
                ? set.Name
                : "swept")).With(set.Sections.With("epoch", null)).With(set.Parameters);

    /// <summary>What is expected of the set.</summary>
    private static IEnumerable<YamlMapping> Expectations(YamlNode? written, string set) =>
        (written?.Each ?? []).OfType<YamlMapping>()
            .Where(one => one.Find("set") is not { } only || Is(Scalars.SetName.Read(only), set))
            .Select(one => one.With("set", null));

    private static bool Is(string text, string other) => string.Equals(text, other, StringComparison.Ordinal);
}
