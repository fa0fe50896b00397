namespace FlowSim.Tests.Scenarios;

/// <summary>A study in which restored execution nodes diverge if their backups predate the upgrade.</summary>
internal static class RestoreStudy
{
    public const string Head = "format: 2\nscenarios:\n";

    public static string Scenario(
        string name, string backupAge, string seeds, string chunks = "10%", string strategies = "hcu") => $$"""
          - name: {{name}}
            question: How often do restored execution nodes diverge?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 6, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            processing: { load-state: 8s }
            seeds: {{seeds}}
            upgrade-study:
              strategies: [{{strategies}}]
              verifiers: like-execution
              change: { chunks-affected: {{chunks}} }
              rollout: { waves: 2, over: 2m }
              restores: { every: 10m, backup-age: {{backupAge}} }

        """;
}
