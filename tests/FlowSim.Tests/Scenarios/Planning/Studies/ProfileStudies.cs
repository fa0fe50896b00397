namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Writes and plans a scenario of one seed on a shipped profile.</summary>
internal static class ProfileStudies
{
    public static string Study(string keys) => $"upgrade-study: {{ {keys} }}";

    public static IReadOnlyList<PlannedRun> PlanStudy(string profile, string study, params string[] keys) =>
        Runs(profile, [.. keys, Study(study)]);

    public static IReadOnlyList<PlannedRun> Runs(string profile, params string[] keys) =>
        FlowSim.Scenarios.Planning.Plan.Of(ScenarioFile.Of("s.yaml", Text(profile, keys)));

    public static string Text(string profile, params string[] keys) =>
        $"format: 2\nscenarios:\n  - name: study\n    question: Why?\n    profile: {profile}\n    seeds: [1]\n    "
        + $"{string.Join("\n    ", keys)}\n";
}
