namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>Small scenarios whose inputs vary.</summary>
internal static class SomeInputs
{
    public const string Crash = "{ crash: { role: consensus, share: 20% }, during: 0s.. }";

    public const string SlowLink = "{ slow-link: { extra: 50ms }, during: 0s.. }";

    public const string AllRoles = "nodes: { consensus: 5, collection: 2, execution: 4, verification: 4, access: 1 }";

    private const string Usual = "name: tiny, question: q, profile: mainnet-2026, seeds: [1], duration: 40s, "
        + "nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }";

    public static YamlMapping Parsed(string keys) =>
        (YamlMapping)YamlText.Parse(new InputFile("s.yaml", [], $"{{ {keys} }}"));

    public static YamlMapping Keys(params string[] keys)
    {
        YamlMapping all = keys.Aggregate(Parsed(Usual), (lower, upper) => lower.With(Parsed(upper)));
        return all.Find("upgrade-study") is null ? all : all.With("duration", null);
    }

    public static string Text(params string[] keys) => LoneScenario.TextOf(Keys(keys));

    public static ScenarioFile Load(params string[] keys) => ScenarioFile.Of("s.yaml", Text(keys));

    public static PlannedRun[] Runs(params string[] keys) => [.. Plan.Of(Load(keys))];

    public static string[] Ids(params string[] keys) => [.. Runs(keys).Select(run => run.Id)];
}
