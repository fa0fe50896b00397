using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Scripts;

/// <summary>Small scripted upgrades.</summary>
internal static class SomeScript
{
    public const string Canaries = "{ group: canaries, role: execution, count: 2 }";

    public const string Rollback = $"rollouts: [{{ image: v2, from: 10s, of: {Canaries} }}, "
        + "{ image: v1, from: 25s, of: { group: canaries } }]";

    public static string Upgrade(string keys) => $"{AllRoles}, pipeline: {{ switches: {{ ledger: service }} }}, "
        + "upgrade: { images: [{ name: v1, version: 0.41.0 }, { name: v2, version: 0.42.0, "
        + "bugs: [{ name: metering, chance: 0.01 }] }, { name: v2.1, version: 0.42.1 }], "
        + $"operators: {{ downtime: 5s }}, {keys} }}";

    public static string Untimed(params string[] keys) => LoneScenario.TextOf(Keys(keys).With("duration", null));

    public static PlannedRun[] UntimedRuns(params string[] keys) =>
        [.. Plan.Of(ScenarioFile.Of("s.yaml", Untimed(keys)))];

    public static int[] Members(NodeSet nodes) => nodes.Members.ToArray();

    /// <summary>Checks that shrinking would begin with the same runs.</summary>
    public static void AssertStandAlone(ScenarioFile file)
    {
        foreach (PlannedRun run in Plan.Of(file))
        {
            string alone = LoneScenario.TextOf(ShrinkInput.Build(file.Files.Root, run, "Why?"));
            Assert.That(Plan.Of(ScenarioFile.Of("a.yaml", alone)).Single().Id, Is.EqualTo(run.Id), alone);
        }
    }
}
