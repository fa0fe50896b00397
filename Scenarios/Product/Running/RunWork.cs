using System.Text;
using System.Text.Json.Serialization;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Workers;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Running;

/// <summary>
/// The worker pool's tasks for a scenario file: each simulates one run and returns its serialized record.
/// </summary>
/// <remarks>
/// Workers plan from the bytes that the parent process read, so editing the file meanwhile has no effect. Records stay
/// serialized, to avoid the cost of parsing and rewriting them.
/// </remarks>
/// <param name="checksInvariants">Whether the invariant oracles are enabled.</param>
/// <param name="onProgress">Optionally receives the completed fraction of the current run.</param>
internal sealed partial class RunWork(
    IEnumerable<PlannedRun> runs, bool checksInvariants, Action<double>? onProgress = null) : IWork
{
    /// <summary>Identifies this type of work in a <see cref="WorkOrder"/>.</summary>
    public const string Kind = "runs";

    private readonly Dictionary<string, PlannedRun> byId = runs.DistinctBy(run => run.Id).ToDictionary(run => run.Id);

    /// <summary>The file from which a worker plans its runs; null if the runs were passed in.</summary>
    private ScenarioFile? File { get; init; }

    /// <summary>Packs the scenario file into a work order from which workers plan its runs.</summary>
    public static WorkOrder CreateOrder(ScenarioFile file, bool checksInvariants) =>
        WorkOrder.Of(Kind, JsonSerializer.Serialize(
            new Source(file.Files.Pack(), file.ExtraVariants, checksInvariants),
            RunsJson.Default.Source));

    /// <summary>Reconstructs the work from a work order.</summary>
    public static RunWork Of(WorkOrder order)
    {
        Source source = JsonSerializer.Deserialize(order.Text, RunsJson.Default.Source)!;
        var file = ScenarioFile.ParseUnscreened(SourceFiles.Unpack(source.Files), source.Others);
        return new RunWork([], source.IsWatched) { File = file };
    }

    /// <summary>Encodes a run and its event queue as a task: "ID ENGINE END SEED SCENARIO SET".</summary>
    /// <param name="end">When the run of a control ended, in nanoseconds; null if the task does not depend on it.
    /// </param>
    public static string EncodeTask(PlannedRun run, QueueKind engine = QueueKind.Wheel, long? end = null) =>
        FormattableString.Invariant($"{run.Id} {engine} {end} {run.Spec.Seed} ")
        + $"{Uri.EscapeDataString(run.Scenario.Name)} {Uri.EscapeDataString(run.Set.Name)}";

    public string Do(string piece, CancellationToken cancel)
    {
        string[] words = piece.Split(' ');
        PlannedRun run = File is not null && words is [var id, _, _, var seed, var scenario, var set]
            ? PlanRun(File, id, new RunKey(Uri.UnescapeDataString(scenario), Uri.UnescapeDataString(set),
                ulong.Parse(seed, CultureInfo.InvariantCulture)))
            : byId[words[0]];
        IProbe[] probes = onProgress is null ? [] : [new RunProgressProbe(run, onProgress)];
        QueueKind engine = Enum.Parse<QueueKind>(words[1]);
        RunSpec spec = words[2] is "" ? run.Spec
            : Controls.EndAt(run.Spec, new SimTime(long.Parse(words[2], CultureInfo.InvariantCulture)));
        RunRecord record = new RunRecorder(run.Id, spec, run.Scenario.WarmupViews)
            .Simulate(run.Key, checksInvariants, probes, TestHooks.WithQueue(engine), cancel);
        return Encoding.ASCII.GetString(RecordText.Write(record)).TrimEnd();
    }

    /// <summary>Simulates and measures one run.</summary>
    /// <param name="extraProbes">Additional trace probes.</param>
    /// <param name="hooks">Injection points, such as the event queue.</param>
    /// <exception cref="InvariantViolation">An internal error, or more faulty nodes than the protocol tolerates.
    /// </exception>
    public static RunRecord Simulate(
        PlannedRun run, IReadOnlyList<IProbe> extraProbes, TestHooks hooks, CancellationToken cancel) =>
        new RunRecorder(run.Id, run.Spec, run.Scenario.WarmupViews)
            .Simulate(run.Key, checksInvariants: false, extraProbes, hooks, cancel);

    private PlannedRun PlanRun(ScenarioFile file, string id, RunKey key)
    {
        Scenario scenario = file.Scenarios.First(candidate => candidate.Name == key.Scenario);
        ParameterSet set = scenario.Sets.First(parameterSet => parameterSet.Name == key.Set);
        PlannedRun run = Plan.CreatePlannerForSet(scenario, set, checksInvariants)(key.Seed);
        // A control, which is the run without its faults, has the same key but another id.
        if (run.Id != id) run = Controls.Derive(run);
        return run.Id == id
            ? run
            : throw new InvalidOperationException($"a worker planned {run.Name} differently");
    }

    /// <summary>The content of a work order.</summary>
    /// <param name="IsWatched">Whether invariants are checked.</param>
    private sealed record Source(PackedFiles Files, IReadOnlyList<string> Others, bool IsWatched);

    [JsonSerializable(typeof(Source))]
    private sealed partial class RunsJson : JsonSerializerContext;
}
