using System.Threading;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Replaying;

/// <summary>Marks each node divergence in a replay's timeline, and lists all of them again at the end.</summary>
internal sealed class DivergenceMarks : IProbe
{
    private readonly TextWriter text;
    private readonly RunSpec spec;
    private readonly ViewRange range;
    private readonly DivergenceObserver? observer;
    private readonly Queue<DivergenceCase> due = new();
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
            Diverged = one =>
            {
                if (IsReported(one)) due.Enqueue(one);
            },
        };
        if (!spec.Upgrade.HasNetworkReference) return;
        // The reference execution results are known only after the run, so simulate it once first to find the
        // divergences.
        Simulation.Run(spec, [new Relay(observer)], cancel: cancel);
        (log, observer) = (observer.Log, null);
    }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.EnteredView { View: var entered }) highest = View.Max(highest, entered);
        observer?.On(in entry);
        while (due.TryPeek(out DivergenceCase? one) && (observer is not null || one.Divergence!.At < entry.At
            || (one.Divergence.At == entry.At
                && one.Node == spec.Nodes[entry.Node.Index].Name)))
        {
            marks.Add((highest, due.Dequeue()));
            if (range.Contains(highest)) RunTimeline.Write(text, one.Divergence!.At, highest, Line(one));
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
        foreach (DivergenceCase one in (log?.Cases ?? []).Where(one => one.IsStuck && IsReported(one))
            .DistinctBy(one => one.Node))
        {
            text.Write(FormattableString.Invariant(
                $"STUCK {one.Node}: no work since {one.Idle!.Value.From.TotalSeconds:0.#} s {CaseOf(one)}\n"));
        }

        if (marks.Count == 0) return;
        text.Write("divergences in the whole run:\n");
        foreach ((View view, DivergenceCase one) in marks) RunTimeline.Write(text, one.Divergence!.At, view, Line(one));
    }

    private static string Line(DivergenceCase one) => FormattableString.Invariant(
        $"DIVERGED {one.Node}: first incorrect result at height {one.Divergence!.Height} ")
        + CaseOf(one);

    private bool IsReported(DivergenceCase one) => node is null || node == one.Node;

    private static string CaseOf(DivergenceCase one) => FormattableString.Invariant(
        $"(case: {Strings.NameOf(one.Kind)} at {one.BeganAt.TotalSeconds:0.#} s, image {one.Image})");

    private sealed class Relay(DivergenceObserver observer) : IProbe
    {
        public void On(in TraceEvent entry) => observer.On(in entry);

        public void End(SimTime at) => observer.End(at);
    }
}
