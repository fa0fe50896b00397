using System.Threading;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Replaying;

/// <summary>Marks each node divergence in a replay's timeline, and lists all of them again at the end. A
/// <see cref="DivergenceCase"/> is one occasion on which a node could diverge, such as an upgrade or a
/// rejoin.</summary>
internal sealed class DivergenceMarks : IProbe
{
    private readonly TextWriter output;
    private readonly RunSpec spec;
    private readonly ViewRange range;

    /// <summary>Finds divergences during the replay; null without an upgrade, or if an earlier simulation found
    /// them.</summary>
    private readonly DivergenceObserver? observer;

    private readonly Queue<DivergenceCase> unprinted = new();
    private readonly List<(View View, DivergenceCase Case)> marks = [];
    private readonly string? shownNode;
    private DivergenceLog? log;
    private View highestView;

    /// <param name="output">Receives the timeline.</param>
    /// <param name="range">The views that the timeline shows.</param>
    /// <param name="shownNode">The node that it shows; null for all.</param>
    public DivergenceMarks(TextWriter output, RunSpec spec, ViewRange range, string? shownNode,
        CancellationToken cancel)
    {
        (this.output, this.spec, this.range, this.shownNode) = (output, spec, range, shownNode);
        if (spec.Upgrade is null) return;
        observer = new DivergenceObserver(spec, [])
        {
            Diverged = nodeCase =>
            {
                if (IsOfShownNode(nodeCase)) unprinted.Enqueue(nodeCase);
            },
        };
        if (!spec.Upgrade.HasNetworkReference) return;
        // The correct results are those that the network seals, which are known only after the run. So simulate it once
        // first to find the divergences.
        Simulation.Run(spec, [new Relay(observer)], cancel: cancel);
        (log, observer) = (observer.Log, null);
    }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.EnteredView { View: var entered }) highestView = View.Max(highestView, entered);
        observer?.On(in entry);
        while (unprinted.TryPeek(out DivergenceCase? nodeCase) && IsDue(nodeCase, entry))
        {
            marks.Add((highestView, unprinted.Dequeue()));
            if (range.Contains(highestView))
                RunTimeline.Write(output, nodeCase.Divergence!.At, highestView, DescribeDivergence(nodeCase));
        }
    }

    public void End(SimTime at)
    {
        observer?.End(at);
        log ??= observer?.Log;
    }

    /// <summary>Lists the run's divergences and stuck nodes, which are easy to miss in a long timeline.</summary>
    public void WriteRecap()
    {
        if (log?.Heights?.UnplannedChange is { } height)
            output.Write(FormattableString.Invariant(
                $"the sealed chain follows the new rules from height {height}, which nobody chose\n"));
        foreach (DivergenceCase nodeCase in (log?.Cases ?? [])
            .Where(candidate => candidate.IsStuck && IsOfShownNode(candidate)).DistinctBy(candidate => candidate.Node))
        {
            output.Write(FormattableString.Invariant(
                $"STUCK {nodeCase.Node}: no work since {nodeCase.Idle!.Value.From.TotalSeconds:0.#} s ")
                    + FormattableString.Invariant($"{DescribeCase(nodeCase)}\n"));
        }

        if (marks.Count == 0) return;
        output.Write("divergences in the whole run:\n");
        foreach ((View view, DivergenceCase nodeCase) in marks)
            RunTimeline.Write(output, nodeCase.Divergence!.At, view, DescribeDivergence(nodeCase));
    }

    /// <summary>A divergence found during the replay is due at once. One from the earlier run waits until the replay
    /// reaches its time and node.</summary>
    private bool IsDue(DivergenceCase nodeCase, in TraceEvent entry) => observer is not null
        || nodeCase.Divergence!.At < entry.At
        || (nodeCase.Divergence.At == entry.At && nodeCase.Node == spec.Nodes[entry.Node.Index].Name);

    private static string DescribeDivergence(DivergenceCase nodeCase) => FormattableString.Invariant(
        $"DIVERGED {nodeCase.Node}: first incorrect result at height {nodeCase.Divergence!.Height} ")
        + DescribeCase(nodeCase);

    private bool IsOfShownNode(DivergenceCase nodeCase) => shownNode is null || shownNode == nodeCase.Node;

    private static string DescribeCase(DivergenceCase nodeCase) => FormattableString.Invariant(
        $"(case: {Strings.NameOf(nodeCase.Kind)} at {nodeCase.BeganAt.TotalSeconds:0.#} s, image {nodeCase.Image})");

    /// <summary>Passes a run's events on to the observer.</summary>
    private sealed class Relay(DivergenceObserver observer) : IProbe
    {
        public void On(in TraceEvent entry) => observer.On(in entry);

        public void End(SimTime at) => observer.End(at);
    }
}
