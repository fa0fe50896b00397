using CsCheck;

namespace FlowSim.Tests.Networks;

/// <summary>A run of all roles is the same with every shortcut as with none.</summary>
/// <remarks>The plain run wraps every replica and engine. So each message takes its turn and goes through all layers of
/// its node, and every meter hears every notice.</remarks>
public sealed class ShortcutTests
{
    private const string Phases = "staking-views: 500, dkg-phase-views: 20, safety-threshold: 10";

    private static readonly TestHooks Plain = TestHooks.Default with
    {
        MakeCore = start => new PlainCore(new Replica(start)),
        ProtocolState = (_, keeper) => new PlainKeeper((ProtocolStateEngine)keeper),
    };

    [Test]
    public void Drawn_pipelines_go_the_same_way([Values] bool gossip)
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        int shorter = 0;
        for (int i = 0; i < TriedWorlds.Or(2, full: 3); i++)
            shorter += Compare(Hasty(StormyPipeline.Any.Generate(chance, null, out _).Spec(), i), gossip) ? 1 : 0;
        Assert.That(shorter, Is.Positive, "timeouts must have been counted late");
    }

    [Test, Long]
    public void Drawn_epochs_go_the_same_way([Values] bool gossip)
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        int shorter = 0;
        for (int i = 0; i < TriedWorlds.Or(2, full: 4); i++)
            shorter += Compare(Hasty(StormyEpochs.Any.Generate(chance, null, out _).Spec(), i), gossip) ? 1 : 0;
        Assert.That(shorter, Is.Positive, "timeouts must have been counted late");
    }

    [Test, Long]
    public void Other_consensus_rules_go_the_same_way([Values] bool gossip)
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        int shorter = 0;
        for (int i = 0; i < TriedWorlds.Or(2, full: 3); i++)
        {
            RunSpec spec = Hasty(StormyPipeline.Any.Generate(chance, null, out _).Spec(), i);
            shorter += Compare(Rules.SomeRules.Under(spec, "all"), gossip) ? 1 : 0;
        }

        Assert.That(shorter, Is.Positive, "timeouts must have been counted late");
    }

    /// <summary>Consensus nodes exit on an unsupported version or an execution fork, and restart in waves.</summary>
    [TestCase("upgrades-by-version", "laggards-fifth", true)]
    [TestCase("upgrades-by-version", "laggards-two-fifths", false)]
    [TestCase("upgrades-rolling", "incident-before-fix", false)]
    [TestCase("upgrades-rolling", "rolling-beyond-third", true)]
    public void Upgrades_go_the_same_way(string file, string scenario, bool gossip)
    {
        string path = Path.Combine(Scenarios.SchemaTests.Repository(), "Scenarios", "Library", file + ".yaml");
        RunSpec spec = Plan.Of(ShippedFile.Load(path)).First(run => run.Scenario.Name == scenario).Spec;
        Assert.That(Compare(Hasty(spec, 0), gossip), Is.True, "timeouts must have been counted late");
    }

    /// <summary>Nodes restart all the time, often faster than a receipt travels, so meshes change and skipped receipts
    /// are in flight to processes that stop.</summary>
    [Test, Long]
    public void Restarts_under_faults_go_the_same_way(
        [ValueSource(nameof(Disturbances))] string disturbance, [Values] bool gossip)
    {
        RunSpec spec = SmallNetwork(seconds: 16, $$"""
            {{disturbance}}
                outages: { of: { role: access }, every: 3s, for: 20ms }
            """);
        bool tookShortcuts = Compare(spec, gossip);
        if (gossip || spec.LinkFaults.Count == 0) Assert.That(tookShortcuts, Is.True);
    }

    /// <summary>Access nodes refuse an ejected executor's receipt, so they need a later one for its block.</summary>
    /// <remarks>An ejected executor sends no more receipts, so its last ones must still be in flight.</remarks>
    [Test]
    public void An_ejection_goes_the_same_way()
    {
        RunSpec spec = SmallNetwork(seconds: 25, $$"""
            protocol: { {{Phases}}, ejection: at-seal,
                  governance: [ { at: 1s, eject: { role: execution, count: 3 } } ] }
                faults: [ { slow-link: { extra: 6s }, from: { role: execution }, during: 8s..25s } ]
            """);
        AssertReports<Notice.ServiceEventJudged>(spec);
        Compare(spec, gossip: true);
    }

    /// <summary>Verifiers exit by themselves, while executors still send receipts.</summary>
    [Test]
    public void An_exit_of_verifiers_goes_the_same_way()
    {
        RunSpec spec = SmallNetwork(seconds: 35, $$"""
            protocol: { {{Phases}}, governance: [ { at: 1s, protocol-version: { version: 3, view: 35 } } ] }
                upgrade:
                  images:
                    - { name: new, version: 0.42.0, protocol-versions: [0, 3] }
                    - { name: old, version: 0.41.0, protocol-versions: [0, 2] }
                  strategy: { name: protocol-version }
                  initial: [ { image: old, of: { role: verification } } ]
            """);
        AssertReports<Notice.UnsupportedVersion>(spec);
        Compare(spec, gossip: false);
    }

    /// <remarks>A Byzantine node turns off the shortcut for timeout objects, which counts fewer events.</remarks>
    [Test]
    public void Skipped_receipts_count_as_events()
    {
        RunSpec spec = SmallNetwork(seconds: 8, "liars: [ { late-leader: { nodes: [consensus-003] } } ]");
        Assert.That(Simulation.Run(spec, []).Events, Is.EqualTo(Simulation.Run(spec, [], Plain).Events));
    }

    private static void AssertReports<T>(RunSpec spec) where T : Notice =>
        Assert.That(Rules.SomeRules.Trace(spec).Exists(entry => entry.Notice is T), $"no {typeof(T).Name} in the run");

    private static RunSpec SmallNetwork(int seconds, string keys) => Plan.Of(Scenarios.Written.Load($$"""
        format: 2
        scenarios:
          - name: small
            question: Do shortcuts change a run?
            profile: hundreds-each
            nodes: { consensus: 7, collection: 2, execution: 4, verification: 4, access: 6 }
            seeds: [7]
            duration: { time: {{seconds.ToString(CultureInfo.InvariantCulture)}}s }
            warmup-views: 0
            may-halt: true
            pipeline:
              clusters: 1
              workload: { rate: 5 }
            {{keys}}
        """))[0].Spec;

    private static IEnumerable<string> Disturbances()
    {
        yield return "";
        IEnumerable<string> pauses = Enumerable.Range(3, 12).Select(second => FormattableString.Invariant(
            $"{{ pause: {{ role: access, count: 3 }}, during: {second}s..{second}.3s }}"));
        yield return $"faults: [ {string.Join(", ", pauses)} ]";
        yield return "faults: [ { pause: { role: verification, count: 2 }, during: 4s..10s }, "
            + "{ pause: { role: verification, count: 1 }, during: 13s..1m } ]";
        yield return "faults: [ { crash: { role: verification, count: 2 }, during: 4s..10s } ]";
        yield return "faults: [ { partition: [ { region: eu-central-1 }, rest ], during: 4s..9s } ]";
        yield return "faults: [ { loss: 20%, during: 4s..9s } ]";
        yield return "faults: [ { slow-link: { extra: 11s }, from: { role: execution, count: 2 }, during: 2s..9s } ]";
        yield return "faults: [ { duplicate: { chance: 30%, after: 50ms }, during: 4s..9s } ]";
        yield return "set-config: [ { at: 4s, over: 5s, values: { cruise-ctl-max-view-duration: 2s, "
            + "cruise-ctl-min-view-duration: 1s, consensus-required-approvals-for-sealing: 0 } } ]";
        yield return "  node-switches: ["
            + "{ of: { role: consensus, share: 30% }, switches: { required-construction-seal-approvals: 0 } }, "
            + "{ of: { role: verification, share: 50% }, switches: { verify-when-certified: true } } ]";
        yield return "liars: [ { selective-sender: { nodes: [consensus-002] }, to: { role: consensus, count: 3 } } ]";
        yield return "liars: [ { twins: { nodes: [consensus-002] } }, { late-leader: { nodes: [consensus-003] } } ]";
    }

    /// <summary>Checks take time, and nodes time out in most views.</summary>
    private static RunSpec Hasty(RunSpec spec, int number) => spec with
    {
        Processing = spec.Processing with
        {
            VerifyTimeout = number % 2 == 0 ? Quantiles.Constant(4_000_000) : Quantiles.Uniform(100_000, 30_000_000),
        },
        Parameters = spec.Parameters with
        {
            Pacemaker = spec.Parameters.Pacemaker with { MinTimeout = SimDuration.FromMilliseconds(850) },
        },
    };

    /// <returns>Whether fewer events had a turn.</returns>
    private static bool Compare(RunSpec spec, bool gossip)
    {
        if (gossip) spec = spec.WithGossip();
        (string seen, long turns) = Seen(spec, TestHooks.Default, filters: true);
        (string plain, long all) = Seen(spec, Plain, filters: false);
        Assert.That(seen, Is.EqualTo(plain), $"seed {spec.Seed}");
        return turns < all;
    }

    private static (string Seen, long Turns) Seen(RunSpec spec, TestHooks hooks, bool filters)
    {
        var queue = new Counted();
        var observer = new RunObserver(new RunKey("scenario", "set", spec.Seed), spec, 0, filters);
        RunResult result = Simulation.Run(spec, [observer], hooks with { Queue = () => queue });
        return ($"{result.Digest} {result.EndedAt} {string.Join(' ', result.ByKind)} "
            + string.Join(' ', observer.Measure(result).Values), queue.Pushed);
    }

    private sealed class Counted : IEventQueue
    {
        private readonly TimingWheel wheel = new();

        public long Pushed { get; private set; }

        public bool SortsInsertions => true;

        public void Push(in Event entry)
        {
            Pushed++;
            wheel.Push(entry);
        }

        public bool TryPop(SimTime until, out Event entry) => wheel.TryPop(until, out entry);
    }

    private sealed class PlainCore(ICore core) : ICore
    {
        public Disk? Disk => core.Disk;

        public void Step(SimTime now, in Input input, Effects into) => core.Step(now, input, into);

        public FilterResult Filter(Message message) => core.Filter(message);
    }

    private sealed class PlainKeeper(ProtocolStateEngine stateEngine) : IEngine, IPayloads, IEjectionStatus, IBeaconKeys
    {
        public object? Saved => stateEngine.Saved;

        public void Start(SimTime now, Effects into) => stateEngine.Start(now, into);

        public void Receive(SimTime now, NodeId from, Message message, Effects into) =>
            stateEngine.Receive(now, from, message, into);

        public void OnTimer(SimTime now, TimerKind timer, Effects into) => stateEngine.OnTimer(now, timer, into);

        public void Done(SimTime now, Job job, Effects into) => stateEngine.Done(now, job, into);

        public void OnCall(SimTime now, ClientCall call, Effects into) => stateEngine.OnCall(now, call, into);

        public bool Admits(NodeId sender, Message message) => stateEngine.Admits(sender, message);

        public FilterResult Filter(Message message) => stateEngine.Filter(message);

        public void Incorporated(SimTime now, Block block, Effects into) => stateEngine.Incorporated(now, block, into);

        public void Finalized(SimTime now, Block block, Effects into) => stateEngine.Finalized(now, block, into);

        public Payload? Build(View view, Block parent, Effects into) => stateEngine.Build(view, parent, into);

        public bool IsValid(Block block) => stateEngine.IsValid(block);

        public bool IsAccepted(Block block, Effects into) => stateEngine.IsAccepted(block, into);

        public bool IsEjected(NodeId node, Block asOf) => stateEngine.IsEjected(node, asOf);

        public bool Holds(View view) => stateEngine.Holds(view);
    }
}
