using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Records the steps of an upgrade or a live change, and the latency over the run, for a
/// <see cref="LatencyAroundChange"/>.</summary>
/// <remarks>A step is a node's change of image, its exit for an outdated version, a changed setting, or an activation.
/// This meter reports no metrics.</remarks>
internal sealed class ChangeObserver(RunSpec spec) : IMeter
{
    public static readonly MeterKind Kind = new([], (spec, _) => new ChangeObserver(spec))
    {
        Needs = new("an upgrade or a live change",
            spec => spec.Upgrade is not null || spec.LiveChanges.Count + spec.AgreedParameters.Count > 0),
        NeededFrequentNotices = [typeof(Notice.Finalized)],
    };

    /// <summary>Whether clients send transactions. If not, none is timed, as governance's few would give an arbitrary
    /// latency.</summary>
    private readonly bool hasClients = Requirement.Transactions.IsMet(spec);

    private readonly PerformanceRecorder performance = new(spec);
    private readonly List<Outage> steps = [];
    private readonly int?[] images = new int?[spec.Nodes.Count];

    /// <summary>When each offline node was stopped by its operator or for its version.</summary>
    private readonly SimTime?[] stoppedAt = new SimTime?[spec.Nodes.Count];

    /// <summary>The nodes that have exited as outdated. Only a node's first such exit counts, not its crash
    /// loop.</summary>
    private readonly HashSet<int> outdatedNodes = [];

    public void On(in TraceEvent entry)
    {
        if (hasClients || entry.Notice is not Notice.StatusChanged) performance.On(in entry);
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Finalized: // By far the most frequent notice, so it skips the other tests.
                break;
            case Notice.Ending { Cause: StopCause.Plan or StopCause.Outdated } ending:
                stoppedAt[node] ??= entry.At;
                if (ending.Cause is StopCause.Outdated && outdatedNodes.Add(node)) steps.Add(InstantStep(entry.At));
                break;
            case Notice.Installed installed when stoppedAt[node] is { } since && installed.Image != images[node]:
                steps.Add(new Outage(since, entry.At));
                break;
            case Notice.Runs runs:
                OnProcessStart(node, runs.Image, entry.At);
                break;
            case Notice.ConfigSet { Outcome: ConfigOutcome.Applied or ConfigOutcome.Undone }
                when entry.At > SimTime.Zero:
                steps.Add(InstantStep(entry.At));
                break;
        }
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
    }

    /// <summary>The latency around the steps; null if the run reached none.</summary>
    /// <param name="parameterChangeTimes">When the parameters of consensus nodes changed.</param>
    public LatencyAroundChange? Summarize(Measurement run, IReadOnlyList<SimTime> parameterChangeTimes, SimTime end)
    {
        IEnumerable<SimTime> activations = (run.Upgrade?.Changes ?? []).Select(change => change.ActivatedAt)
            .OfType<SimTime>();
        Outage[] allSteps = [.. steps, .. activations.Concat(parameterChangeTimes).Select(InstantStep)];
        if (allSteps is []) return null;
        SimTime? lastParameterChange = parameterChangeTimes is [.., var last] ? last : null;
        return new ChangeSummary(run, performance.Bins, end).Summarize(allSteps, lastParameterChange);
    }

    private static Outage InstantStep(SimTime at) => new(at, at);

    private void OnProcessStart(int node, int image, SimTime at)
    {
        if (images[node] is { } previousImage && previousImage != image)
        {
            steps.Add(new Outage(stoppedAt[node] ?? at, at));
            outdatedNodes.Remove(node);
        }

        images[node] = image;
        stoppedAt[node] = null;
    }
}
