namespace FlowSim.Tests.Timeline;

/// <summary>Every stall of 30 s has a cause, and none that its scenario cannot have brought about.</summary>
[Long]
public sealed class GeneratedStallTests
{
    private static readonly string[] Roles = ["consensus", "collection", "execution", "verification"];

    private static IEnumerable<int> Scripts => Enumerable.Range(1, Sizes.Of(6, full: 60));

    private static IEnumerable<int> Networks => Enumerable.Range(1, Sizes.Of(4, full: 30));

    [TestCaseSource(nameof(Scripts))]
    public void In_a_scripted_upgrade(int seed)
    {
        Random random = new(seed);
        string Any(params string[] choices) => choices[random.Next(choices.Length)];
        string Pace() => Any("", ", max-offline: 50%");
        string bug = Any("", "", "chance: 0.1", "chance: 0.1, share: 50%", "chance: 0.05, effect: crash");
        string crashed = Any(Roles), restarted = Any("consensus", "collection", "verification");
        string recovery = Any("[]", "{ for: 1m, diagnosis: 30s }",
            "[ { when: no-seal, for: 90s, diagnosis: 20s, steps: "
            + "[ { act: install, image: v1 }, { act: roll-back }, { act: verify-again }, "
            + "{ act: clear-fork-evidence } ] } ]");

        Blocker[] causes = CausesOfLongStalls(StalledRun.Simulate($$"""
            processing: { load-state: {{Any("10s", "1m")}} }
            protocol: {}
            faults:
              - crash: { role: {{crashed}}, count: {{Any("1", "2", "3")}} }
                during: {{Any("30s..80s", "70s..3m", "4m..", "410s..")}}
            upgrade:
              images:
                - { name: v1, version: 0.42.0 }
                - { name: v2, version: 0.42.1, bugs: [ {{(bug is "" ? "" : $"{{ name: bug, {bug} }}")}} ] }
              operators: { downtime: {{Any("5s", "15s", "40s")}}, swap-delay: 10s }
              rollouts:
                - { image: v2, from: {{Any("20s", "1m")}}, of: { role: execution }{{Pace()}} }
                - { image: v2, from: {{Any("25s", "2m")}}, of: { role: {{restarted}} }{{Pace()}} }
              recovery: {{recovery}}
            """, 420, executors: 4, collectors: 3, seed));

        Assert.That(causes.Where(blocker => !IsPossible(blocker.Cause) || blocker.Faults is not FaultKinds.None),
            Is.Empty);

        bool IsPossible(StallCause cause) => cause switch
        {
            StallCause.RefusedChunk or StallCause.ExecutionFork or StallCause.NoMatchingResults => bug is not "",
            StallCause.MissingCollection or StallCause.LostClusterQuorum => MayStop("collection"),
            StallCause.UnavailableVerifiers => MayStop("verification"),
            StallCause.LostQuorum or StallCause.LostApprovals => MayStop("consensus"),
            _ => cause is not (StallCause.ShortTimeout or StallCause.MessageFormat or StallCause.DroppedApprovals),
        };

        bool MayStop(string role) => role == crashed || role == restarted || recovery is not "[]";
    }

    [TestCase("slow-link: { extra: 70s }, from: { role: access }", "SlowLinks")]
    [TestCase("slow-node: { factor: 1000 }, of: { role: access }", "SlowNodes")]
    public void Behind_slow_access_nodes(string fault, string kind)
    {
        Blocker[] causes = CausesOfLongStalls(StalledRun.Simulate($"faults: [ {{ {fault}, during: 20s.. }} ]", 200));

        Assert.That(causes.Select(blocker => (blocker.Cause, blocker.Faults.ToString())),
            Is.Not.Empty.And.All.EqualTo((StallCause.NotForwarded, kind)));
    }

    [TestCaseSource(nameof(Networks))]
    public void In_a_bad_network(int seed)
    {
        Random random = new(seed);
        string Any(params string[] choices) => choices[random.Next(choices.Length)];
        (FaultKinds kind, string fault) = seed % 2 == 0
            ? (FaultKinds.PacketLoss, $"packet-loss: {Any("30%", "50%", "70%")}")
            : (FaultKinds.SlowLinks, $"slow-link: {{ extra: {Any("8s", "40s", "5m")} }}");
        string[] all = [.. Roles, "access"];
        string links = Any("", $", from: {{ role: {Any(all)} }}", $", to: {{ role: {Any(all)} }}");

        Blocker[] causes = CausesOfLongStalls(StalledRun.Simulate(
            $"faults: [ {{ {fault}{links}, during: {Any("20s..", "20s..150s")} }} ]", 240, collectors: 3, seed: seed));

        // Every node runs, so none is to blame.
        Assert.That(causes.Select(blocker => blocker.Cause).Where(cause => !cause.HasTrait(CauseTrait.Residual)),
            Is.All.AnyOf(StallCause.SlowExecution, StallCause.Throttle));
        Assert.That(causes.Select(blocker => blocker.Faults), Is.All.AnyOf(kind, FaultKinds.None));
    }

    private static Blocker[] CausesOfLongStalls(Measurement run)
    {
        RunStall[] stalls = [.. RunStalls.FindAll(run).Where(stall => stall.Simulated.Length.TotalSeconds >= 30)];
        foreach (RunStall stall in stalls)
            TestContext.Out.WriteLine($"Stall of {stall.Stage}: {stall.Cause?.Row().Name}");
        Assert.That(stalls.Select(stall => stall.Cause?.Cause ?? default), Has.None.EqualTo(StallCause.NotIdentified));
        return [.. stalls.Select(stall => stall.Cause!)];
    }
}
