using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Replaying;

/// <summary>Adds a line to a timeline where a node diverges, and repeats all of them at its end.</summary>
internal sealed class DivergenceMarks : IProbe
{
    private readonly DivergenceObserver? observer;
    private readonly List<(View View, DivergenceCase Case)> marks = [];
    private View highest;

    /// <param name="text">Gets the timeline.</param>
    /// <param name="spec">The run.</param>
    /// <param name="range">The views that the timeline shows.</param>
    /// <param name="node">The node that it shows; null for all.</param>
    public DivergenceMarks(TextWriter text, RunSpec spec, ViewRange range, string? node)
    {
        observer = spec.Upgrade is null ? null : new DivergenceObserver(spec, []) { Diverged = Mark };

        void Mark(DivergenceCase one)
        {
            if (node is not null && !string.Equals(node, one.Node, StringComparison.Ordinal)) return;
            marks.Add((highest, one));
            if (range.Contains(highest)) RunTimeline.Write(text, one.Divergence!.At, highest, Line(one));
        }
    }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.EnteredView { View: var entered }) highest = View.Max(highest, entered);
        observer?.On(in entry);
    }

    /// <summary>Lists the divergences of the whole run, as a timeline has thousands of lines.</summary>
    public void Recap(TextWriter text)
    {
        if (marks.Count == 0) return;
        text.Write("divergences in the whole run:\n");
        foreach ((View view, DivergenceCase one) in marks) RunTimeline.Write(text, one.Divergence!.At, view, Line(one));
    }

    private static string Line(DivergenceCase one) => FormattableString.Invariant(
        $"DIVERGED {one.Node}: first incorrect result at height {one.Divergence!.Height} ")
        + FormattableString.Invariant(
        $"(case: {DivergenceText.NameOf(one.Kind)} at {one.BeganAt.TotalSeconds:0.#} s, image {one.Image})");
}
