using System.CommandLine;

namespace FlowSim.Tests.Scenarios;

/// <summary>What <c>brief</c> does with the folder's nodes.csv before it simulates anything.</summary>
internal static class BriefFiles
{
    /// <summary>A folder with one of the manual's node lists.</summary>
    public static Written WithExample(string list) => new Written()
        .With("nodes.csv", File.ReadAllText(Path.Combine(SchemaTests.Repository(), "docs", "examples", list)));

    /// <summary>Reads the options of an upgrade to 0.50.0.</summary>
    public static RunbookRequest ReadOptions(this Written files, params string[] words)
    {
        (NodeListOptions planning, OccasionOptions occasion, Command verb) = (new(), new(), new("brief"));
        foreach (Option option in planning.All.Concat(occasion.All)) verb.Add(option);
        ParseResult parsed = verb.Parse(["--to", "0.50.0", .. words]);
        Assert.That(parsed.Errors, Is.Empty);
        Selection oneSeed = new(null, null, null) { Seeds = 1 };
        RunbookRequest request =
            planning.Read(parsed, new RunOptions(files.PathOf("nodes.csv"), oneSeed, files.Root, 1, false, true));
        return request with { Occasion = occasion.Read(parsed, request) };
    }

    /// <param name="scenario">The only scenario to write; null for all of the request's.</param>
    public static ScenarioFile WritePlan(this Written files, RunbookRequest request, RunbookScenario? scenario = null)
    {
        IReadOnlyList<RunbookScenario> scenarios = scenario is null ? request.Strategy.Scenarios(request) : [scenario];
        return files.With("s.yaml", RunbookScenario.FileOf(request, "flowsim brief", "nodes.csv", scenarios)).Load();
    }

    /// <summary>The result without mishaps.</summary>
    public static BriefResult ResultOf(this Written files, RunbookRequest request, params Measurement[] ownRuns)
    {
        ScenarioFile file = files.WritePlan(request);
        TestedPlan plan = PlanChoice.Extract(file, Plan.Of(file)[0], new(files.PathOf("m.yaml"), "flowsim brief"));
        return new(plan, request.Occasion,
            ActivationConflicts.FindAll(request.Occasion, request.Plan, isSpork: request.Strategy is BySpork))
        {
            Request = request,
            OwnRuns = ownRuns,
        };
    }

    public static Sheet SheetOf(this Written files, RunbookRequest request, params Measurement[] ownRuns) =>
        BriefSheet.Of(files.ResultOf(request, ownRuns));
}
