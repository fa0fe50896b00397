using FlowSim.Tests.Procedures;

namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>Every rule about plans has an example, and speaks in it.</summary>
public sealed class PlanRuleTests
{
    private const string Images = "images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]";
    private const string Burst = "pipeline: { workload: { rate: 1, steps: [ { rate: 9, during: 60s..90s } ] } }";
    private const string NoSeal = "{ when: no-seal, steps: [ { act: roll-back } ] }";
    private const string Boundary = "{ at: 1s, version-boundary: { height: 80, version: 0.42.0 } }";

    /// <summary>By rule, a scenario and words that the rule says of it.</summary>
    private static readonly Dictionary<string, (string Scenario, string Words)> Examples = new(StringComparer.Ordinal)
    {
        ["QuestionRules.RejectTooShortRun"] = (World("warmup-views: 375"),
            "the warm-up of 375 views covers the whole run of 375 views; write fewer 'warmup-views'"),
        ["StudyRules.ValidateViewTime"] = (Studies.SomeStudy.Text("", "epoch: { target-view-time: 2s }"),
            "cannot meet a target of 2s"),
        ["QuestionRules.ValidateChances"] =
            (World("conditions: [ { name: a, chance: 5%, processing: { build: 1ms } } ]"),
            "or remove 'chance'"),
        ["QuestionRules.ValidateGridCases"] = (Grid("{ name: two, of: { nodes: [nobody] } }"), "no node 'nobody'"),
        ["MemberRules.RejectTooFewNodes"] =
            (World("nodes: { consensus: 4, collection: 1, execution: 1, verification: 3 }"),
            "the pipeline needs 2 execution nodes"),
        ["MemberRules.ValidateLeaders"] = (World("epoch: { views: 300, target-view-time: 800ms, leaders: [nobody] }"),
            "no consensus node 'nobody'"),
        ["ClusterRules.RejectUnreachedClusters"] =
            (Fault("crash: { cluster: 2 }", "10s..20s"), "there is no cluster 2"),
        ["ClusterRules.WarnOfOtherEpoch"] =
            (Fault("crash: { cluster: 0 }", "270s..280s"), "epoch 1, which has cluster 1"),
        ["QuestionRules.WarnOfSingleSeed"] = (World("seeds: 5"), "write 'seeds: 1..5' for 5 runs"),
        ["NetworkRules.WarnOfOversizedMessages"] = (World("network: { broadcast: direct, sizes: { proposal: 6MB } }"),
            "at most 5 MiB; direct delivery ignores this"),
        ["NetworkRules.RejectMissingRoundTrips"] = (World("network: { rtt: rtt.csv, placement: { a: 1, c: 1 } }"),
            "between 'a' and 'c' is missing"),
        ["QuestionRules.WarnOfCancelledOverrides"] = (OverrideTests.Consensus("processing: { build: 1ms }",
            "conditions: [ { name: slow, processing: { build: 9ms } } ]"), "'slow' is not tested for own"),
        ["QuestionRules.WarnOfFewSeeds"] = (World("limits: [ { metric: lost-views, max: 5 } ]"), "too few seeds"),
        ["SweepRules.WarnOfFewSeeds"] =
            (World("sweep: { KI: [1, 2] }", "decides: [lost-views]"), "cannot give a verdict"),
        ["SweepRules.WarnOfSetsOutsideSweep"] =
            (World("sweep: { persist: [1ms, 2ms] }", "sets: [{ name: a }, { name: b }]"),
            "add 'sweep-each-set: true'"),
        ["SweepRules.ValidateChallenge"] = (World("sweep: { uplink: [9Mbps, 1Gbps] }", "decides: [lost-views]",
            "challenge: [KI=1]"), "write the levels as 'conditions'"),
        ["ProtocolRules.RejectMissingSection"] = (World($"upgrade: {{ strategy: {{ name: hcu }}, {Images} }}"),
            "needs a protocol section"),
        ["ProtocolRules.ShortEpochs"] = (AtHeight("staking-views: 170", "staking-views: 270"),
            "an epoch must have more"),
        ["ProtocolRules.RejectEventsAfterEnd"] = (AtHeight("joins: 1", "joins: 3"), "these nodes never join"),
        ["ImageRules.BesideBehaviours"] = (World($"upgrade: {{ {Images} }}",
            "pipeline: { behaviours: [ { name: other, sensitivity: 1, of: { nodes: [execution-001] } } ] }"),
            "remove 'behaviours' from 'pipeline'"),
        ["ParameterRules.NoStart"] = (Newer("parameters: { hotstuff-min-timeout: 0s }"), "must be 1ms or more"),
        ["ImageRules.Behaviours"] = (ByVersion("0.5, protocol-version: 3", "0.5, from-height: 3"),
            "this key has no effect"),
        ["StrategyRules.HeightInImage"] = (World($"upgrade: {{ strategy: {{ name: compiled-height }}, {Images} }}"),
            "no activation height"),
        ["StrategyRules.TimeInImage"] = (World($"upgrade: {{ strategy: {{ name: compiled-time }}, {Images} }}"),
            "no activation time"),
        ["ImageRules.Bugs"] = (Newer("bugs: [ { name: slip, chance: 0.1 }, { name: slip, chance: 0.2 } ]"),
            "bugs with the same name"),
        ["StrategyRules.ValidateSpork"] = (Spork("20s", Boundary), "a spork already changes the software"),
        ["StrategyRules.Awaited"] = (AtHeight("version-boundary: { height: 80, version: 0.42.0 }", "freeze-period: 9"),
            "needs a governance action"),
        ["GovernanceRules.Boundaries"] = (AtHeight("height: 80, version", "height: 8, version"),
            "the contract rejects a boundary"),
        ["ImageRules.First"] = (ByVersion("protocol-versions: [0, 2]", "protocol-versions: [3, 4]"),
            "would exit on startup"),
        ["GovernanceRules.Versions"] = (AtHeight("- { at: 1s,", "- { at: 9s, execution-version: "
            + "{ version: 1, view: 200 } }\n        - { at: 1s,"), "no separate execution version"),
        ["ImageRules.Specified"] = (Upgrade("specified: [ { image: old, from-height: 80 } ]"),
            "is already the specified image"),
        ["RolloutRules.Releases"] = (AtHeight("image: newer, at: 60s", "image: newer, at: 20s"),
            "earlier than the one before"),
        ["OperatorRules.ValidateRandomRestores"] = (
            AtHeight("execution-crash-every: 10h", "restores: { every: 1h, backup-age: 1m, during: 9h.. }"),
            "the run is planned to end at"),
        ["OperatorRules.Habits"] = (AtHeight("execution-crash-every: 10h", "execution-migration: 1m"),
            "no database is ever migrated"),
        ["RolloutRules.ValidateRollouts"] = (AtHeight("lead: 20s", "by: operator"), "has its own operator"),
        ["RolloutRules.RejectEmptyWaves"] = (AtHeight("canaries: 1,", "canaries: 7,"), "no role has 7 nodes"),
        ["RolloutRules.RejectOverlaps"] =
            (AtHeight("{ role: consensus }, from: 200s", "{ role: verification }, from: 40s"),
            "in the same period from the rollout in line 35"),
        ["OperatorRules.ValidateActs"] = (AtHeight("backup: 60s", "backup: 0s"), "nothing on disk to back up"),
        ["OperatorRules.AbsentNodes"] = (AtHeight("at: 160s", "at: 260s"), "access-002 leaves after epoch 0"),
        ["RolloutRules.NothingNew"] = (AtHeight("of: { nodes: [access-001] }", "of: { role: access }"),
            "gives all these nodes another image"),
        ["OperatorRules.Recoveries"] = (Upgrade($"recovery: [ {NoSeal}, {NoSeal} ]"), "handles the same alert"),
        ["FaultRules.RejectOverlappingCrashes"] =
            (Fault("crash: { role: access }", "5s..9s }, { crash: { role: access }, during: 9s.."),
            "is already offline from the crash"),
        ["MemberRules.ThinEpochs"] = (AtHeight("{ nodes: [access-002] }, leaves", "{ role: access }, leaves"),
            "epoch 1 needs 1 access node"),
        ["QuestionRules.Metrics"] = (World("limits: [ { metric: execution-pause, max: 1 } ]"), "cannot be measured"),
        ["QuestionRules.ValidatePrimaryMetrics"] =
            (World("decides: [execution-pause]"), "execution-pause cannot be measured"),
        ["BoundRules.WarnOfAmbiguousBounds"] = (World("sets: [ { name: a }, { name: b, KI: 1 } ]",
            "expect: [ { metric: block-rate, max: 5%, than: a } ]"), "passes however far block-rate falls"),
        ["BoundRules.WarnIfCannotFail"] = (World("expect: [ { metric: tx-unfinished, max: 20 } ]"), "cannot fail"),
        ["FaultRules.WarnOfUnequalLengths"] = (Fault("loss: 1%", "20s..30s", "duration: { views: 100 }",
            "sets: [ { name: one }, { name: two, epoch: { target-view-time: 700ms } } ]"), "the same fault covers"),
        ["SelectorRules.WarnOfRepeatedDraws"] = (Fault("crash: { count: 1 }", "5s..9s",
            $"upgrade: {{ {Images}, rollouts: [ {{ image: new, from: 20s, of: {{ count: 1 }} }} ] }}"), "'group: "),
        ["ImageRules.WarnOfUnusedImages"] = (World($"upgrade: {{ {Images} }}"), "no node gets image 'new'"),
        ["ParameterRules.WarnOfTimingConflicts"] =
            (World("epoch: { views: 300, target-view-time: 2s }"), "so epochs can end early"),
        ["ParameterRules.WarnOfConflictsInImages"] = (Newer("parameters: { cruise-ctl-max-view-duration: 5s }"),
            "with image 'newer' views time out"),
        ["MemberRules.WarnOfNoQuorum"] = (Fault("crash: { role: consensus }", "50s.."),
            "0 % of the consensus weight can vote"),
        ["MemberRules.WarnOfNoCollections"] =
            (Fault("crash: { role: collection }", "50s.."), "a cluster has no quorum"),
        ["MemberRules.WarnOfNoSeals"] =
            (Fault("crash: { role: execution }", "50s.."), "0 of 4 execution nodes are online"),
        ["MemberRules.WarnOfNoApprovals"] = (World("parameters: { flags: --required-construction-seal-approvals=0 }"),
            "seals need no approvals"),
        ["SwitchRules.WarnOfUnreadSwitches"] =
            (World("pipeline: { clusters: 1, node-switches: [ { of: { role: access }, "
            + "switches: { chunk-workers: 1 } } ] }"), "only verification nodes read it"),
        ["LiveChangeRules.RejectRefusedValues"] = (
            World("set-config: [ { at: 1m, values: { consensus-required-approvals-for-sealing: 9 } } ]"), "at most 3"),
        ["LiveChangeRules.WarnOfLateChanges"] =
            (World("set-config: [ { at: 1h, values: { cruise-ctl-enabled: false } } ]"),
            "when the run is over"),
        ["LiveChangeRules.WarnOfTimingConflicts"] =
            (World("set-config: [ { at: 1m, values: { cruise-ctl-max-view-duration: 2s } } ]"),
            "healthy views can fail"),
        ["LiveChangeRules.WarnOfThrottleInImage"] =
            (World("upgrade: { images: [ { name: old, version: 0.41.0, switches: "
            + "{ collection-builder-rate-limiter-min-sealing-lag: 9 } } ] }"), "write 'set-config'"),
        ["FaultRules.WarnOfLateFaults"] = (Fault("loss: 1%", "400s..500s"), "the loss in line 5 begins at 6m40s"),
        ["DefaultWarmup.WarnOfEarlyEvents"] = (Fault("loss: 1%", "5s..9s", "warmup-views: 50"), "excluded from means"),
        ["ProtocolRules.WarnOfShortDkgPhases"] = (AtHeight("dkg-phase-views: 15", "dkg-phase-views: 5"), "below 12s"),
        ["ProtocolRules.WarnOfRestartsInDkg"] = (AtHeight("from: 200s", "from: 140s"), "restart during the DKG"),
        ["MemberRules.WarnOfEjections"] = (Spork("20s", "{ at: 9s, eject: { role: access } }, { at: 9s, eject: { role: "
            + "consensus } }"), "the ejection at 9s leaves"),
        ["OperatorRules.WarnOfLateReturn"] = (AtHeight("downtime: 10s", "downtime: 9s"), "to load its state"),
        ["RestoreRules.WarnOfTooFewExecutors"] =
            (Fault("crash: { role: execution, count: 3 }, loses: everything", "9s..20s"),
            "only 1 of 4 execution nodes work"),
        ["WaitRules.RejectCompressedRecovery"] = (
            Studies.SomeStudy.Text("recovery: runbook, rollout: { over: 1d, late: { by: 1d } }"),
            "a recovery runs in real time, but time compression shortens the late operators' delay"),
        ["LoadRules.RejectCompressedSteps"] = (World(Burst, $"upgrade: {{ {Images} }}", "compressed: { by: 2 }"),
            "remove 'compressed', or remove 'steps'"),
        ["LoadRules.WarnOfLateStep"] = (World(Burst, "duration: { time: 50s }"), "or an earlier step"),
        ["LoadRules.WarnOfTooManyReceipts"] =
            (World("nodes: { consensus: 4, collection: 1, execution: 201, verification: 3 }"),
            "a block holds at most 200 receipts"),
        ["WaitRules.WarnOfLateOperators"] = (Upgrade("late: { share: 25%, by: 1d }"), "the late operators return at"),
        ["OperatorRules.WarnOfLateRecovery"] = (Upgrade($"recovery: [ {NoSeal} ]"),
            "operators typically resolve an incident"),
        ["StrategyRules.WarnOfLateSpork"] = (Spork("290s"), "the spork stops all nodes"),
        ["ImageRules.WarnOfImpossibleDowngrade"] = (ByVersion("behaviours:\n", "schema: 1\n          behaviours:\n"),
            "cannot start once 'new' has migrated"),
        ["BehaviourRules.WarnOfEarlyRollout"] = (AtHeight("window: 30s", "window: 20s"),
            "apply the new rules to old blocks"),
        ["BehaviourRules.WarnOfUntiedBehaviour"] =
            (ByVersion("view: 120", "view: 119"), "'cheaper' is not tied to the activation"),
        ["BehaviourRules.WarnOfLateStop"] = (World("protocol: { staking-views: 170, dkg-phase-views: 15, "
            + "safety-threshold: 30, extension-views: 100, "
            + "governance: [ { at: 20s, protocol-version: { version: 3, view: 120 } } ] }",
            "upgrade: { strategy: { name: protocol-version }, releases: [ { image: new, at: 0s } ], " + Images.Replace(
                "0.42.0", "0.42.0, protocol-versions: [0, 3], "
                    + "behaviours: [ { name: fees, sensitivity: 1, protocol-version: 3 } ]", StringComparison.Ordinal)
                + " }"), "stops only after the first block of protocol version 3"),
        ["DrainRules.OneBoundary"] = (Upgrades.DrainTests.Scripted("name: beacon-flag", ""), "a procedure for 'hcu'"),
        ["ProcedureRules.RejectUnrunnable"] =
            (SomeProcedure.Scripted(keys: "duration: { views: 100 }"), "must be a time"),
        ["DrainRules.RejectExcessMishaps"] =
            (Upgrades.DrainTests.Scripted("name: hcu", "absent-verifiers: 99"), "at most that"),
        ["MaxVersionRules.RejectUnenforced"] =
            (MaxVersionRuleTests.Text("name: beacon-flag"), "no node enforces a maximum"),
        ["MaxVersionRules.WarnOfTooWideRange"] = (MaxVersionRuleTests.Text("name: hcu, initial-max-version: 0.42"),
            "write 'initial-max-version: 0.41'"),
        ["MaxVersionRules.WarnOfMissingBoundary"] = (Upgrades.ExactMaxVersionTests.WithHotfix, "none allows 'hotfix'"),
        ["MaxVersionRules.WarnOfBlockedDowngrade"] = (MaxVersionRuleTests.Text(image: "version: 0.42.0, schema: 1"),
            "cannot start 'old'"),
        ["ForkRules.WarnOfRevisedForks"] = (Forks("0.42.0"), "'fork' still activates at 20s"),
        ["ForkRules.WarnOfSameVersion"] = (Forks("0.41.0"), "give it a higher version"),
        ["TimingRules.WarnOfRejections"] = (AtHeight("height: 80, version", "height: 35, version"),
            "the contract will reject the boundary"),
        ["ActivationRules.WarnOfStrandedNodes"] = (ActivationRuleTests.Hcu(""), "will exit as outdated"),
        ["GovernanceRules.WarnOfConsensusStops"] = (AtHeight("verifiers: flag, stop-height: 80",
            "also-stop: { consensus: 9 }"), "stagger their stops"),
        ["StrategyRules.WarnOfTooFewLeaders"] = (ByVersion("name: protocol-version",
            "name: when-ready, share: 80%, within: 9"), "write for instance 'within: 18'"),
        ["PeriodRules.RejectOutsideRun"] = (World("decides: [block-rate:6m..]"), "begins too late"),
        ["FlowGoRules.WarnIfNotInFlowGo"] = (ByVersion("view: 120", "view: 119"), "is not implemented in flow-go"),
    };

    private static IEnumerable<string> Names => PlanRules.All.Select(rule => rule.Name).Union(Examples.Keys);

    [TestCaseSource(nameof(Names))]
    public void Speaks(string name)
    {
        if (!Examples.TryGetValue(name, out (string Scenario, string Words) example))
            Assert.Fail("write an example in which this rule speaks");
        Assert.That(Said(example.Scenario), Does.Contain(example.Words));
    }

    private static string Said(string scenario)
    {
        try
        {
            using Written files = new Written().With("s.yaml", scenario).With("rtt.csv", "from,to,ms\na,b,9\nb,c,9");
            return SomeProcedure.With(() => string.Join('\n', PlanNotes.Describe(Plan.Of(files.Load()))));
        }
        catch (ScenarioException refused)
        {
            return refused.Message;
        }
    }

    private static string AtHeight(string from, string to) => Contradictory.Edited(Contradictory.AtHeight, from, to);

    private static string ByVersion(string from, string to) => Contradictory.Edited(Contradictory.ByVersion, from, to);

    private static string Forks(string version) => World("upgrade: { strategy: { name: compiled-time }, images: [ "
        + "{ name: old, version: 0.41.0, behaviours: [ { name: fork, sensitivity: 1, from-time: 20s } ] }, "
        + $"{{ name: new, version: {version} }} ] }}");

    private static string Newer(string key) => AtHeight("version: 0.43.0", $"version: 0.43.0, {key}");

    private static string Upgrade(string key) => AtHeight("      operators:", $"      {key}\n      operators:");

    private static string Spork(string at, string governance = "") => World(
        $"upgrade: {{ strategy: {{ name: spork, image: new, at: {at} }}, {Images} }}",
        $"protocol: {{ staking-views: 170, dkg-phase-views: 15, safety-threshold: 30, extension-views: 100, "
            + $"governance: [ {governance} ] }}");

    private static string Fault(string fault, string during, params string[] keys) =>
        World([$"faults: [ {{ {fault}, during: {during} }} ]", .. keys]);

    private static string Grid(string one) => World($"grid: {{ cases: [ {one} ], sensitivities: [1], "
        + $"strategies: [ {{ name: one, upgrade: {{ {Images} }} }} ] }}");

    /// <summary>A scenario with some keys of its own.</summary>
    private static string World(params string[] keys)
    {
        string[] usual = ["profile: mainnet-2025", "epoch: { views: 300, target-view-time: 800ms }", "seeds: 1..2",
            "duration: { time: 300s }", "sets: [ { name: one } ]", "pipeline: { clusters: 1, workload: { rate: 0.5 } }",
            "nodes: { consensus: 7, collection: 4, execution: 4, verification: 6, access: 3 }"];
        return "format: 2\nscenarios:\n  - name: first\n    question: Why?\n    "
            + string.Join("\n    ", keys.Concat(usual).DistinctBy(line => line[..line.IndexOf(':')]));
    }
}
