using System.Threading;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Replaying;

/// <summary>Marks each node divergence in a replay's timeline, and lists all of them again at the end. A
/// <see cref="DivergenceCase"/> is one occasion on which a node could diverge, such as an upgrade or a
/// rejoin.</summary>
internal sealed class DivergenceMarks : IProbe
{
    private readonly TextWriter text;
    private readonly RunSpec spec;
    private readonly ViewRange range;

    /// <summary>Finds divergences during the replay; null without an upgrade, or if an earlier simulation found
    /// them.</summary>
    private readonly DivergenceObserver? observer;

    private readonly Queue<DivergenceCase> pending = new();
    private readonly List<(View View, DivergenceCase Case)> marks = [];
    private readonly string? node;
    private DivergenceLog? log;
    private View highest;

    /// <param name="text">Receives the timeline.</param>
    /// <param name="range">The views that the timeline shows.</param>
    /// <param name="node">The node that it shows; null for all.</param>
    public DivergenceMarks(TextWriter text, RunSpec spec, ViewRange range, string? node, CancellationToken cancel)
    {
        (this.text, this.spec, this.range, this.node) = (text, spec, range, node);
        if (spec.Upgrade is null) return;
        observer = new DivergenceObserver(spec, [])
        {
            Diverged = nodeCase =>
            {
                if (IsReported(nodeCase)) pending.Enqueue(nodeCase);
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
        if (entry.Notice is Notice.EnteredView { View: var entered }) highest = View.Max(highest, entered);
        observer?.On(in entry);
        while (pending.TryPeek(out DivergenceCase? nodeCase) && IsDue(nodeCase, entry))
        {
            marks.Add((highest, pending.Dequeue()));
            if (range.Contains(highest)) RunTimeline.Write(text, nodeCase.Divergence!.At, highest, Line(nodeCase));
        }
    }

    public void End(SimTime at)
    {
        observer?.End(at);
        log ??= observer?.Log;
    }

    /// <summary>Lists the run's divergences and stuck nodes, which are easy to miss in a long timeline.</summary>
    public void Recap()
    {
        if (log?.Heights?.UnplannedChange is { } height)
            text.Write(FormattableString.Invariant(
                $"the sealed chain follows the new rules from height {height}, which nobody chose\n"));
        foreach (DivergenceCase nodeCase in (log?.Cases ?? [])
            .Where(candidate => candidate.IsStuck && IsReported(candidate)).DistinctBy(candidate => candidate.Node))
        {
            text.Write(FormattableString.Invariant(
                $"STUCK {nodeCase.Node}: no work since {nodeCase.Idle!.Value.From.TotalSeconds:0.#} s ")
                    + FormattableString.Invariant($"{CaseOf(nodeCase)}\n"));
        }

        if (marks.Count == 0) return;
        text.Write("divergences in the whole run:\n");
        foreach ((View view, DivergenceCase nodeCase) in marks)
            RunTimeline.Write(text, nodeCase.Divergence!.At, view, Line(nodeCase));
    }

    /// <summary>A divergence found during the replay is due at once. One from the earlier run waits until the replay
    /// reaches its time and node.</summary>
    private bool IsDue(DivergenceCase nodeCase, in TraceEvent entry) => observer is not null
        || nodeCase.Divergence!.At < entry.At
        || (nodeCase.Divergence.At == entry.At && nodeCase.Node == spec.Nodes[entry.Node.Index].Name);

    private static string Line(DivergenceCase nodeCase) => FormattableString.Invariant(
        $"DIVERGED {nodeCase.Node}: first incorrect result at height {nodeCase.Divergence!.Height} ")
        + CaseOf(nodeCase);

    private bool IsReported(DivergenceCase nodeCase) => node is null || node == nodeCase.Node;

    private static string CaseOf(DivergenceCase nodeCase) => FormattableString.Invariant(
        $"(case: {Strings.NameOf(nodeCase.Kind)} at {nodeCase.BeganAt.TotalSeconds:0.#} s, image {nodeCase.Image})");

    /// <summary>Passes a run's events on to the observer.</summary>
    private sealed class Relay(DivergenceObserver observer) : IProbe
    {
        public void On(in TraceEvent entry) => observer.On(in entry);

        public void End(SimTime at) => observer.End(at);
    }
}
