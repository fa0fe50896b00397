namespace FlowSim.Tests.Timeline;

/// <summary>Simulates a small network for the causes of its stalls. It prints the scenario and the story.</summary>
internal static class StalledRun
{
    /// <summary>Where the keys concern verifiers or their approvals, all consensus nodes wait for those.</summary>
    public static Measurement Simulate(string keys, int seconds, int executors = 3, int collectors = 1, int seed = 1)
    {
        bool isAboutVerifiers = ((string[])["verif", "approval", "chunk"]).Any(keys.Contains);
        string approvals = isAboutVerifiers ? Scenarios.Written.ApprovalRequired : "";
        string yaml = FormattableString.Invariant($$"""
            format: 2
            scenarios:
              - name: stalled
                question: Why?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: {{collectors}}, execution: {{executors}},
                         verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { {{approvals}} } }
                seeds: [{{seed}}]
                may-halt: true
                warmup-views: 5
                duration: {{seconds}}s
                {{keys.ReplaceLineEndings("\n    ")}}
            """);
        TestContext.Out.WriteLine(yaml);
        PlannedRun planned = Plan.Of(ScenarioFile.Of("s.yaml", yaml)).Single();
        RunObserver observer = new(default, planned.Spec, 0);
        Measurement run =
            RunCompletion.CompleteAlone(planned, observer.Measure(Simulation.Run(planned.Spec, [observer])));
        RunStory story = RunStory.Of(planned.Spec, run, RecordedTimeline.Of(run.PackedTimeline)!);
        foreach (string line in story.Lines(20)) TestContext.Out.WriteLine(line);
        return run;
    }
}
