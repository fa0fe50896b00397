using System.Text;
using FlowSim.Tests.Oracles;

namespace FlowSim.Tests.Scenarios;

/// <summary>A new fault on links, one at nodes, a new liar and a new oracle, each by the steps in CONTRIBUTING.md: its
/// type, and its entry in a list.</summary>
public sealed class NewKindTests
{
    private static readonly Kind<WrittenFault> OfHold = FaultFormat.DefineLinkFault(
        new Field<bool>("hold", Applies.Always, Scalars.Truth, "Messages wait until it is over."),
        _ => (during, from, to) => new Hold(during, from, to));

    private static readonly Kind<WrittenFault> OfHang = FaultFormat.DefineNodeFault(
        new Field<SimDuration>("hang", Applies.Always, Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(9)),
            "The machine stands still, and its clock is behind by so much."),
        behind => (during, nodes) => new Hang(during, nodes, behind));

    private static readonly Kind<WrittenByzantine> OfSilence = ByzantineFormat.DefineBehaviour(
        "silent-leader", "These never publish a proposal.", _ => (nodes, _) => new SilentLeader(nodes));

    [Test]
    public void A_fault_on_links()
    {
        RunSpec spec = Planned("{ hold: true, to: { nodes: [consensus-007] }, during: 20s..30s }", OfHold);
        Assert.That(TimesOf<Notice.Incorporated>(spec, 6), Has.None.InRange(21.0, 29.9).And.Some.InRange(30.0, 31.0));
    }

    [Test]
    public void A_fault_at_nodes()
    {
        RunSpec spec = Planned("{ hang: 2s, of: { nodes: [consensus-007] }, during: 20s..30s }", OfHang);
        Assert.That(TimesOf<Notice.Incorporated>(spec, 6), Has.None.InRange(20.1, 29.9).And.Some.InRange(30.0, 31.0));
        Assert.That(new CheckedNodes(spec).IsPunctual(new NodeId(6)), Is.False);
    }

    [Test]
    public void A_liar()
    {
        WrittenByzantine liar = Read(ByzantineFormat.ShapeOf([.. ByzantineFormat.Kinds, OfSilence]),
            "{ silent-leader: { nodes: [consensus-007] } }");
        RunSpec spec = Planned(set => set with { Liars = [liar] });
        Assert.That(TimesOf<Notice.Published>(spec, 6), Is.Empty);
        Assert.That(TimesOf<Notice.Published>(spec, 5), Is.Not.Empty);
    }

    [Test]
    public void An_oracle()
    {
        foreach (string run in CorrectRuns.Names.Take(6))
        {
            RunSpec spec = CorrectRuns.Spec(run);
            Assert.That(() => Simulation.Run(spec, [Watching(spec)]), Throws.Nothing);
        }

        RunSpec world = Some.World(4, views: 40);
        Assert.That(() => Simulation.Run(world, [Watching(world)], Plant.Saying(notice =>
            notice is Notice.Incorporated { Block: var block }
                ? [new Notice.Incorporated(block with { Height = default })] : [notice])),
            Throws.TypeOf<InvariantViolation>().With.Message.StartsWith("blocks-have-heights at "));
    }

    [Test]
    public void Every_kind_can_be_written_in_a_scenario()
    {
        RunSpec spec = Plan.Of(Written.Load(Written.Stormy))[0].Spec;
        Type[] met = [.. spec.LinkFaults.Select(fault => fault.GetType()), .. spec.Liars.Select(liar => liar.GetType()),
            .. spec.NodeFaults.Select(fault => fault.GetType())];
        Assert.That(
            met.Distinct(), Is.EquivalentTo(((Type[])[typeof(LinkFault), typeof(NodeFault), typeof(ByzantineBehaviour)])
            .SelectMany(Variants.CasesOf)));
    }

    [Test]
    public void Every_fault_at_nodes_does_something() => Assert.That(Variants.Of(typeof(NodeFault))
        .Select(fault => ((NodeFault)fault.Value!).Effect), Has.None.EqualTo(new Impairment()));

    private static RunSpec Planned(string fault, Kind<WrittenFault> kind)
    {
        WrittenFault read = Read(FaultFormat.ShapeOf([.. FaultFormat.Kinds, kind]), fault);
        return Planned(set => set with { Faults = [read] });
    }

    /// <summary>The first run of a scenario whose sets have faults and liars of their own, as maps and grids give
    /// them.</summary>
    private static RunSpec Planned(Func<ParameterSet, ParameterSet> alter)
    {
        ScenarioFile file = Written.Load(Written.Good);
        Scenario scenario = file.Scenarios[0];
        ScenarioFile altered = file with { Scenarios = [scenario with { Sets = [alter(scenario.Sets[0])] }] };
        PlannedRun run = Plan.Of(altered)[0];
        Assert.That(run.Id, Is.Not.EqualTo(Plan.Of(file)[0].Id));
        return run.Spec;
    }

    private static T Read<T>(YamlShape<T> shape, string text) =>
        shape.Read(YamlText.Parse(new InputFile("new.yaml", Encoding.UTF8.GetBytes(text), text)));

    private static List<double> TimesOf<T>(RunSpec spec, int node)
        where T : Notice
    {
        List<double> times = [];
        Simulation.Run(spec, [.. OracleCatalogue.All(spec), new Listener(entry =>
        {
            if (entry.Notice is T && entry.Node.Index == node) times.Add(entry.At.TotalSeconds);
        })]);
        return times;
    }

    private static OracleDispatcher Watching(RunSpec spec) => OracleCatalogue.CreateDispatcher(spec,
        [.. OracleCatalogue.Select(spec), watch => new BlocksHaveHeights(watch.CheckedNodes)],
        oracle => oracle is BlocksHaveHeights);

    private sealed record Hold(Window During, NodeSet Senders, NodeSet Receivers)
        : LinkFault(During, Senders, Receivers)
    {
        public override bool MayLose => false;

        public override Copies Strike(in LinkFaultInput message, Copies copies) =>
            copies with { First = SimTime.Max(copies.First, During.Until) };
    }

    private sealed record Hang(Window During, NodeSet Nodes, SimDuration Behind) : NodeFault(During, Nodes)
    {
        public override Impairment Effect => new()
        {
            IsFrozen = true,
            ClockOffset = new SimDuration(-Behind.Nanoseconds),
        };
    }

    private sealed record SilentLeader(NodeSet Nodes) : ByzantineBehaviour(Nodes)
    {
        public override bool WithholdsBlocks => false;

        internal override ICore Around(ICore honest, int node, ByzantineFactory factory) => new Core(honest);

        private sealed class Core(ICore honest) : ByzantineCore(honest)
        {
            protected override void Edit(SimTime now, in Input input, in Effect effect, Effects into)
            {
                if (effect.Kind != EffectKind.Publish) into.Add(effect);
            }
        }
    }

    private sealed class BlocksHaveHeights(CheckedNodes cast) : Oracle("Every block above the root has a height.", cast)
    {
        public override IReadOnlyList<Type> ObservedNotices { get; } = [typeof(Notice.Incorporated)];

        public override void On(in TraceEvent entry)
        {
            Block block = ((Notice.Incorporated)entry.Notice).Block;
            if (block.Height == default) throw Violation(entry, block.View, "it took the block in", "its height is 0");
        }
    }
}
