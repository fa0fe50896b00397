using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>A generated node list with its runbook, and the runs of that runbook's scenarios.</summary>
internal sealed class RunbookFleet : IDisposable
{
    private static readonly string[] Roles = ["consensus", "collection", "execution", "verification", "access"];
    private static readonly string[] Regions =
        ["us-east-1", "us-west-2", "eu-central-1", "eu-west-1", "ap-northeast-1"];

    private readonly Written files = new();

    /// <param name="counts">Consensus, collection, execution, verification and access nodes.</param>
    /// <param name="edit">Changes a row, such as <c>consensus-0,consensus,100,0.49.0</c>.</param>
    public RunbookFleet(string strategy, int minutes, int[] counts, int seed = 1, Func<string, string>? edit = null)
    {
        Random random = new(seed);
        int operators = random.Next(2, 9);
        files.With("nodes.csv", string.Join('\n', Roles.Zip(counts)
            .SelectMany(role => Enumerable.Range(0, role.Second),
                (role, i) => $"{role.First}-{i},{role.First},100,0.49.0")
            .Select(row => $"{edit?.Invoke(row) ?? row},{Regions[random.Next(5)]},op{random.Next(operators)}")
            .Prepend("id,role,weight,version,region,operator")));
        Order = new RunbookRequest(Inventory.Read(files.PathOf("nodes.csv"), "0.50.0"),
            StrategyRunbook.All.Single(runbook => runbook.Name == strategy),
            SimDuration.FromSeconds(60 * minutes), "mainnet-2025", 1).Validated();
    }

    public RunbookRequest Order { get; set; }

    public Sheet Sheet => SheetAfter();

    /// <summary>The sizes of the runbook's batches, by role.</summary>
    public Dictionary<Role, int> PrintedLimits => Sheet.Steps()
        .Select(step => Regex.Match(step.Action, @"restart (?:your )?([a-z]+).* Go (\d+) at a time"))
        .Where(match => match.Success).ToDictionary(match => Enum.Parse<Role>(match.Groups[1].Value, ignoreCase: true),
            match => int.Parse(match.Groups[2].Value, null));

    public RunbookScenario Scenario => Order.Strategy.Scenarios(Order)[0];

    /// <summary>Whether operators stopped a rollout after a failed check.</summary>
    public static bool WasStopped(Measurement run) =>
        RecordedTimeline.Of(run.PackedTimeline)!.Events.Exists(entry => entry.Kind is TimelineEventKind.WaveReviewed);

    public Sheet SheetAfter(params Measurement[] ownRuns) => files.SheetOf(Order, ownRuns);

    public PlannedRun Planned(RunbookScenario scenario, int seed = 1)
    {
        string text = RunbookScenario.FileOf(Order, "flowsim", "nodes.csv", [scenario]);
        return Plan.Of(files.With("s.yaml", text.Replace("seeds: 1..1", $"seeds: [{seed}]")).Load())
            .Single(run => run.Key.Seed == (ulong)seed);
    }

    public (Measurement Run, Absences Trace) Run(RunbookScenario scenario, int seed = 1)
    {
        PlannedRun run = Planned(scenario, seed);
        (RunObserver metrics, Absences trace) = (new(run.Key, run.Spec, run.Scenario.WarmupViews), new(run.Spec));
        return (RunCompletion.CompleteAlone(run, metrics.Measure(Simulation.Run(run.Spec, [metrics, trace]))), trace);
    }

    public void Dispose() => files.Dispose();

    /// <summary>A node is absent from its stop until it has finalized, or as an execution node executed, all but two
    /// of the blocks that any node has.</summary>
    internal sealed class Absences(RunSpec spec) : IProbe
    {
        private readonly HashSet<int> absent = [];
        private ulong finalized, executed;

        public Dictionary<Role, int> Most { get; } = [];

        public int Returns { get; private set; }

        /// <summary>How many nodes had returned when governance set the view; null if it set none.</summary>
        public int? ReturnsAtAnnouncement { get; private set; }

        public void On(in TraceEvent entry)
        {
            (int node, Role role) = (entry.Node.Index, spec.Nodes[entry.Node.Index].Role);
            switch (entry.Notice)
            {
                case Notice.Stopped when absent.Add(node):
                    int together = absent.Count(number => spec.Nodes[number].Role == role);
                    Most[role] = Math.Max(Most.GetValueOrDefault(role), together);
                    break;
                case Notice.Finalized final when role != Role.Execution:
                    Reached(node, final.Block.Height, ref finalized);
                    break;
                case Notice.Executed ownExecuted:
                    Reached(node, ownExecuted.Result.Height, ref executed);
                    break;
                case Notice.ServiceEventEmitted { Event: ServiceEvent.Activation }:
                    ReturnsAtAnnouncement ??= Returns;
                    break;
            }
        }

        private void Reached(int node, Height height, ref ulong network)
        {
            network = Math.Max(network, height.Value);
            if (height.Value + 2 >= Math.Min(network, finalized) && absent.Remove(node)) Returns++;
        }
    }
}
