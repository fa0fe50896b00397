using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Oracles;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Workers;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Job queue for a validation family's runs, which execute in parallel. A family first schedules its runs, and
/// gets for each batch a function that returns the values once <see cref="RunAll"/> has finished.</summary>
/// <remarks>
/// Jobs are delegates and cannot be serialized, so each worker process rebuilds the queue from the family.
/// </remarks>
internal sealed partial class ValidationQueue : IWork
{
    public const string Kind = "figures";

    /// <summary>Views at the start of a run that no metric counts.</summary>
    public const ulong WarmupViews = 10;

    private readonly List<Func<string>> jobs = [];
    private string[] results = [];
    private CancellationToken cancel;

    /// <summary>Rebuilds a validation family's job queue in a worker process.</summary>
    public static ValidationQueue Of(WorkOrder order)
    {
        ValidationQueue queue = new();
        PublishedFigures.All.Single(family => family.Id == order.Text).Prepare(queue);
        return queue;
    }

    /// <summary>Schedules runs, and extracts a value from each.</summary>
    /// <param name="extract">Extracts the value from a measured run.</param>
    /// <param name="warmupViews">Views at the start that no metric counts.</param>
    /// <returns>The values in spec order, once all runs are done.</returns>
    public Func<T[]> Schedule<T>(
        IReadOnlyList<RunSpec> specs, Func<Measurement, T> extract, ulong warmupViews = WarmupViews) =>
        Schedule(specs, spec =>
        {
            var observer = new RunObserver(new RunKey("validation", "", spec.Seed), spec, warmupViews);
            RunResult result = Run(spec, observer);
            return extract(observer.Measure(result));
        });

    /// <summary>Schedules the same work for every spec.</summary>
    /// <param name="work">Returns a value or a record of values, possibly from another process.</param>
    /// <returns>The values in spec order, once all work is done.</returns>
    public Func<T[]> Schedule<T>(IReadOnlyList<RunSpec> specs, Func<RunSpec, T> work)
    {
        int firstJob = jobs.Count;
        var typeInfo = (JsonTypeInfo<Boxed<T>>)FigureJson.Default.GetTypeInfo(typeof(Boxed<T>))!;
        jobs.AddRange(specs.Select(spec =>
            (Func<string>)(() => JsonSerializer.Serialize(new Boxed<T>(work(spec)), typeInfo))));
        return () =>
        [
            .. results.Skip(firstJob).Take(specs.Count)
                .Select(result => JsonSerializer.Deserialize(result, typeInfo)!.Value),
        ];
    }

    /// <summary>Simulates one run with the oracles and an extra probe, within a work item.</summary>
    public RunResult Run(RunSpec spec, IProbe probe, TestHooks? hooks = null) =>
        Simulation.Run(spec, [probe, .. OracleCatalogue.All(spec)], hooks, cancel);

    /// <summary>Runs the job whose index is given as text, and returns its value as JSON.</summary>
    public string Do(string piece, CancellationToken cancel)
    {
        this.cancel = cancel;
        return jobs[int.Parse(piece, CultureInfo.InvariantCulture)]();
    }

    /// <summary>Executes all scheduled work.</summary>
    /// <param name="family">The family that scheduled it.</param>
    /// <param name="workers">The number of parallel runs.</param>
    /// <exception cref="WorkFailedException">A work item failed.</exception>
    public void RunAll(string family, int workers, CancellationToken cancel)
    {
        results = new string[jobs.Count];
        using WorkerPool pool = new(WorkOrder.Of(Kind, family), this, workers);
        pool.Distribute(jobs.Count, (slot, job, stop) =>
        {
            Reply reply = slot.Do(job.ToString(CultureInfo.InvariantCulture), $"a run for {family}", stop);
            results[job] = reply.Result ?? throw new WorkFailedException(reply.Failure!);
            return true;
        }, cancel);
    }

    private sealed record Boxed<T>(T Value);

    /// <summary>Every result type that families use.</summary>
    /// <remarks>Doubles round-trip exactly, including non-finite ones.</remarks>
    [JsonSourceGenerationOptions(NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals)]
    [JsonSerializable(typeof(Boxed<double>))]
    [JsonSerializable(typeof(Boxed<double[]>))]
    [JsonSerializable(typeof(Boxed<RunFigures>))]
    [JsonSerializable(typeof(Boxed<CruiseDisturbance.Swing>))]
    [JsonSerializable(typeof(Boxed<CruisePartition.Rebound>))]
    [JsonSerializable(typeof(Boxed<DeadlineRow.Cell>))]
    [JsonSerializable(typeof(Boxed<OfflineLeaders.Observed>))]
    private sealed partial class FigureJson : JsonSerializerContext;
}

/// <summary>Plans validation runs from scenario text, as a user would write it.</summary>
internal static class WrittenRuns
{
    /// <summary>One run per seed of the scenario's only set.</summary>
    /// <param name="scenario">Its keys except name, question and sets: unindented, one per line.</param>
    /// <param name="variant">The model variant to run; null for the base case.</param>
    public static RunSpec[] Build(string scenario, string? variant = null)
    {
        string[] lines = [.. scenario.Split('\n').Where(line => line.Length > 0).Select(line => $"    {line}")];
        string text = $"""
            format: 2
            scenarios:
              - name: validation
                question: What does FlowSim make of a published figure?
            {string.Join('\n', lines)}
                sets: [ {"{ name: shipped }"} ]
            """;
        ScenarioFile file = ScenarioFile.Of("validation", text);
        if (variant is not null) file = file.With(file.Scenarios[0], [variant]);
        return [.. Plan.Of(file).Where(run => run.Scenario.Variant == variant).Select(run => run.Spec)];
    }
}

/// <summary>An embedded validation file: a scenario, or a table of published data.</summary>
internal static class EmbeddedFile
{
    public static InputFile Read(string name)
    {
        using Stream stream = typeof(EmbeddedFile).Assembly.GetManifestResourceStream(name)!;
        using MemoryStream copy = new();
        stream.CopyTo(copy);
        return InputFile.Of(name, copy.ToArray());
    }

    /// <summary>The rows of a table, without its header.</summary>
    public static IEnumerable<IReadOnlyList<YamlScalar>> Rows(string name) => TableText.Read(Read(name)).Rows.Skip(1);
}

/// <summary>A run's metric values, without its time series.</summary>
/// <param name="Values">By the name of the metric.</param>
internal sealed record RunFigures(IReadOnlyDictionary<string, double> Values)
{
    public double this[MetricDefinition metric] => Values[metric.Name];

    internal static double[] ValuesOf(RunFigures[] runs, MetricDefinition metric) =>
        [.. runs.Select(run => run[metric])];

    public static RunFigures Of(Measurement run) =>
        new(run.Values.ToDictionary(value => value.Name, value => value.Value));
}
