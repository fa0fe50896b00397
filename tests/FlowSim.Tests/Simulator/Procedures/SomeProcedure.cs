using System.Threading;
using FlowSim.Tests.Scenarios.Studies;
using Steps = System.Collections.Generic.IEnumerable<SimSharp.Event>;

namespace FlowSim.Tests.Procedures;

/// <summary>Procedures for tests, and scenarios that select them.</summary>
internal static class SomeProcedure
{
    public const string Nodes = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 4, access: 1 }";

    public const string Quick = "operators: { downtime: 2s, swap-delay: 5s }";

    /// <summary>A study in which the procedure upgrades the execution nodes to a compatible release.</summary>
    public const string Rolling = "strategies: rolling, rollout: { roles: [execution], waves: 1, over: 1m }, " + Quick;

    /// <summary>A study in which every chunk changes at a height.</summary>
    public const string Hcu =
        "strategies: hcu, change: { chunks-affected: 100% }, rollout: { waves: 1, over: 20s }, " + Quick;

    private static readonly AsyncLocal<Func<Operators, Steps>> Body = new();

    /// <summary>Does some work in a program whose procedure 'mine' is the given process.</summary>
    public static T With<T>(Func<Operators, Steps> process, Func<T> work)
    {
        Body.Value = process;
        return With(work);
    }

    public static T With<T>(Func<T> work) => RuleRegistry.During(Register, work);

    public static void Register(RuleRegistry rules) => rules.Procedure<Given>("mine")
        .Procedure<OwnDrain>("own-drain").Procedure<OneAtATime>("one-at-a-time").Procedure<Sending>("mine-sends");

    /// <summary>A file whose procedure restarts the execution nodes from 10 s on, in a run of a minute.</summary>
    public static string Scripted(string rollout = "procedure: mine, window: 30s", params string[] keys) =>
        "format: 2\nscenarios:\n  - name: tiny\n    question: Why?\n    profile: mainnet-2026\n    " + string.Join(
            "\n    ", ((string[])
            [
                .. keys, Nodes, "pipeline: { clusters: 1, workload: { rate: 0.2 } }", "seeds: [1]", "duration: 1m",
                "epoch: { views: 20000, target-view-time: 800ms }",
                "upgrade: { images: [ { name: old, version: 0.50.0 }, { name: new, version: 0.50.1 } ], "
                + $"{Quick}, rollouts: [ {{ image: new, of: {{ role: execution }}, from: 10s, {rollout} }} ] }}",
            ]).DistinctBy(key => key.Split(':')[0])) + "\n";

    public static Performed InScript(Func<Operators, Steps> process, params string[] keys) =>
        With(process, () => new Performed(Plan.Of(ScenarioFile.Of("s.yaml", Scripted(keys: keys)))[0]));

    public static Performed InStudy(Func<Operators, Steps> process, string study, params string[] keys) =>
        With(process, () => InStudy($"{study}, procedure: mine", keys));

    public static Performed InStudy(string study, params string[] keys) =>
        With(() => new Performed(SomeStudy.Runs(study, [.. keys, Nodes])[0]));

    private sealed class Given : IUpgradeProcedure
    {
        public Steps Run(Operators operators) => Body.Value!(operators);
    }

    private sealed class Sending : IUpgradeProcedure
    {
        public bool SendsBoundary => true;

        public Steps Run(Operators operators) => Body.Value!(operators);
    }

    /// <summary>The drain, if nothing goes wrong.</summary>
    private sealed class OwnDrain : IUpgradeProcedure
    {
        public bool SendsBoundary => true;

        public TimeSpan Window { get; set; } = TimeSpan.FromMinutes(1);

        public Steps Run(Operators operators)
        {
            long height = operators.Height!.Value;
            ILookup<Role, OperatedNode> nodes = operators.Nodes.ToLookup(node => node.Role);
            yield return operators.Timeout(TimeSpan.FromSeconds(20));
            foreach (OperatedNode node in nodes[Role.Execution]) node.StopAt(height);
            operators.SendBoundary();
            yield return operators.Begin;
            operators.PlanPause(Window + TimeSpan.FromMinutes(1));
            yield return operators.Until(() => operators.Sealed >= height - 1, TimeSpan.FromMinutes(15));
            yield return new SimSharp.AllOf(operators,
                nodes[Role.Verification].Select(node => operators.Process(InTurn(node))));
            foreach (OperatedNode node in nodes[Role.Execution]) node.Upgrade(node.SwapDelay);

            Steps InTurn(OperatedNode node)
            {
                DateTime turn = operators.Now + node.Draw("turn in a drain", Window);
                yield return operators.Until(() => operators.Now >= turn);
                node.Upgrade();
            }
        }
    }

    private sealed class OneAtATime : IUpgradeProcedure
    {
        public int SoakBlocks { get; set; }

        public Steps Run(Operators operators)
        {
            yield return operators.Begin;
            foreach (OperatedNode node in operators.Nodes)
            {
                yield return node.Upgrade();
                yield return operators.Until(() => node.HasCaughtUp);
                long end = operators.Finalized + SoakBlocks;
                yield return operators.Until(() => operators.Finalized >= end);
            }
        }
    }
}

/// <summary>A run under all invariant checks, with its trace and story.</summary>
internal sealed class Performed
{
    public Performed(PlannedRun run)
    {
        Spec = run.Spec;
        RunObserver observer = new(default, Spec, 0);
        Result = Simulation.Run(Spec, [.. OracleCatalogue.All(Spec), observer, new Listener(Trace.Add)]);
        Measured = RunCompletion.CompleteAlone(run, observer.Measure(Result));
    }

    public RunSpec Spec { get; }

    public RunResult Result { get; }

    public List<TraceEvent> Trace { get; } = [];

    public Measurement Measured { get; }

    public string Story =>
        string.Join('\n', RunStory.Of(Spec, Measured, RecordedTimeline.Of(Measured.PackedTimeline)!).Lines(99));

    public IEnumerable<SymptomKind> Symptoms =>
        FlowSim.Analysis.Comparison.Symptoms.Detect(Measured).Select(symptom => symptom.Kind);

    /// <summary>When a role's nodes gave a kind of notice, in seconds.</summary>
    public double[] Times<T>(Role role) where T : Notice =>
    [
        .. Trace.Where(entry => entry.Notice is T && Spec.Nodes[entry.Node.Index].Role == role)
            .Select(entry => entry.At.TotalSeconds),
    ];
}
