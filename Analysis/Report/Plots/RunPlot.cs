using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report.Html;
using ScottPlot;
using static System.FormattableString;
using static FlowSim.Analysis.Report.Plots.NodeGlyphs;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>One run on a slide: all nodes before, at and after its key event, above the chain's progress.</summary>
internal sealed record RunPlot(PlayedRun Played) : PlotImage
{
    private const double Edge = 36, Left = 196, Gap = 36, GridHeight = 340, ChartHeight = 200, RoleGap = 9;

    /// <summary>The room for the time axis below the chart.</summary>
    private const double Foot = 90;

    private const float Large = 30, Small = 19;

    /// <summary>The moments to draw: the story's key event, the most important event before it, and the last one after
    /// it. Events within 1/30 of the run from the key event are left out.</summary>
    internal StoryEvent[] Moments
    {
        get
        {
            (StoryEvent key, IReadOnlyList<StoryEvent> all) = (Played.Story!.KeyEvent, Played.Story.Events);
            SimDuration apart = (Played.End - SimTime.Zero).Times(1, 30);
            StoryEvent? before = all.Where(storyEvent => storyEvent.ReportedAt + apart < key.ReportedAt).Reverse()
                .MinBy(storyEvent => storyEvent.Kind);
            StoryEvent? after = all.LastOrDefault(storyEvent => storyEvent.ReportedAt > key.ReportedAt + apart);
            return [.. new[] { before, key, after }.OfType<StoryEvent>()];
        }
    }

    private static double Paragraph(PlotCanvas canvas, string text, double x, double y, double width, float size,
        Color color)
    {
        foreach (string line in PlotCanvas.Wrap(text, width * PlotCanvas.TextSize / size))
        {
            canvas.Write(line, x, y + 0.65 * size, Alignment.MiddleLeft, size, color);
            y += 1.3 * size;
        }

        return y;
    }

    private static void Badge(PlotCanvas canvas, int index, double x, double y)
    {
        canvas.Ring(x, y, 14, Ink, 2);
        canvas.Write(Invariant($"{index + 1}"), x, y, Alignment.MiddleCenter, Small, Ink);
    }

    /// <summary>Fills 16:9, unless long texts need more.</summary>
    private protected override double Paint(PlotCanvas canvas)
    {
        RunKey key = Played.Run.Key;
        string headline = Played.Story!.Headline;
        int end = $"{headline} ".IndexOf(". ", StringComparison.Ordinal) + 1;
        double y = Paragraph(canvas, headline[..end], Edge, 22, Width - 2 * Edge, Large, Ink);
        y = Paragraph(canvas, headline[end..].TrimStart(), Edge, y + 2, Width - 2 * Edge, Small, Ink);
        string subtitle = $"{key.Scenario}, {Played.Label ?? key.Set}"
            + (Played.IsInFlowGo ? "" : ArmLabels.NotInFlowGo) + Invariant($", seed {key.Seed}: one simulated run of ")
            + Strings.Count(Played.Nodes.Count, "node") + $". {Played.Story.TimeNote}";
        y = 26 + Paragraph(canvas, subtitle, Edge, y + 2, Width - 2 * Edge, Small, Soft);
        NodeGlyphs glyphs = new(canvas, Played.Images);
        y = glyphs.Legend(Edge, Panels(canvas, glyphs, y) + 22, Small) + 36;
        TimeChart progress = Progress();
        double height = Math.Max(ChartHeight, Width * 9 / 16 - y - Foot - TimePlot.Strip * progress.Strips.Count);
        return Math.Max(Width * 9 / 16, TimePlot.DrawPane(canvas, progress, (Edge, y, Width - 2 * Edge, height)));
    }

    /// <summary>Draws a panel for each moment, and returns where the captions end. A panel has a block of nodes for
    /// each role, which a network partition splits into its sides.</summary>
    private double Panels(PlotCanvas canvas, NodeGlyphs glyphs, double top)
    {
        StoryEvent[] moments = Moments;
        double width = (Width - Left - Edge + Gap) / moments.Length - Gap, size = 44;
        Role[] roles = [.. PlayedRun.Roles.Where(role => Played.Nodes.Any(node => node.Role == role))];
        PartitionPeriod?[] cuts =
            [.. moments.Select(
                storyEvent => Played.Partitions.FirstOrDefault(cut => cut.During.Contains(storyEvent.ReportedAt)))];

        // Shrink the cells until all roles fit, and each side of a partition has room for three.
        while (size > 2 && (roles.Sum(HeightOf) > GridHeight || cuts.Any(cut => 3 * size * cut?.Names.Length > width)))
            size--;
        double first = top + (cuts.Any(cut => cut is not null) ? 50 : 26);
        double last = first + roles.Sum(HeightOf), end = last;
        foreach ((int i, StoryEvent moment) in moments.Index())
        {
            double left = Left + i * (width + Gap), y = first;
            Badge(canvas, i, left + 14, top);
            canvas.Write($"{StoryWords.Time(moment.ReportedAt, Played.Clock)} · "
                + Played.Epochs().Last(period => period.From <= moment.ReportedAt).Text, left + 38, top,
                Alignment.MiddleLeft, Small, Ink);
            int[] columns = Columns(cuts[i]);
            double[] lefts = [.. columns.Select((_, side) => left + (columns[..side].Sum() + side) * size)];
            foreach ((int side, string name) in (cuts[i]?.Names ?? []).Index())
            {
                canvas.Write(name, lefts[side], first - 16, Alignment.MiddleLeft, 16, Bad);
                if (side > 0) canvas.Line(lefts[side] - size / 2, first - 24, lefts[side] - size / 2, last - 6, Bad, 3);
            }

            foreach (Role role in roles)
            {
                if (i == 0)
                {
                    canvas.Write(Invariant($"{Members(role, cut: null, side: 0).Count()} {Strings.NameOf(role)}"),
                        Left - 14, y + size / 2, Alignment.MiddleRight, Small, Soft);
                }

                IEnumerable<(int, double, double)> cells =
                    from side in Enumerable.Range(0, columns.Length)
                    from node in Members(role, cuts[i], side).Index()
                    let column = node.Index % columns[side]
                    let row = node.Index / columns[side]
                    select (node.Item, lefts[side] + (column + 0.5) * size, y + (row + 0.5) * size);
                Cells(glyphs, moment, size, [.. cells]);
                y += HeightOf(role);
            }

            end = Math.Max(end, Paragraph(canvas, moment.Text, left, last, width, Small, moment.IsTrouble ? Bad : Ink));
        }

        return end;

        // Each side gets two columns, and of the spare ones a share by its number of nodes.
        int[] Columns(PartitionPeriod? cut)
        {
            int total = (int)(width / size);
            if (cut is null) return [total];
            int spare = Math.Max(0, total + 1 - 3 * cut.Names.Length);
            return [.. cut.Names.Select((_, side) =>
                2 + spare * cut.Sides.Count(number => number == side) / cut.Sides.Length)];
        }

        double HeightOf(Role role) => RoleGap + Math.Max(Small, size * cuts.Max(cut => RowCount(role, cut)));

        int RowCount(Role role, PartitionPeriod? cut) =>
            Columns(cut).Select((count, side) => (Members(role, cut, side).Count() + count - 1) / count).Max();
    }

    private IEnumerable<int> Members(Role role, PartitionPeriod? cut, int side) => Enumerable
        .Range(0, Played.Nodes.Count).Where(node => Played.Nodes[node].Role == role && (cut?.Sides[node] ?? 0) == side);

    private void Cells(NodeGlyphs glyphs, StoryEvent moment, double size, (int Node, double X, double Y)[] cells)
    {
        long leader = Played.Course!.Leaders.At(moment.ReportedAt);
        foreach ((int node, double x, double y) in cells.OrderBy(cell => cell.Node == leader))
        {
            NodeMoment state = Played.Nodes[node].At(moment.ReportedAt);
            if (moment.Marked.Contains(Played.Nodes[node].Name)) glyphs.Mark(x, y, size);
            glyphs.Draw(state.Flags, state.Image, x, y, size);
            if (node == leader) glyphs.Leader(x, y, size);
        }
    }

    /// <summary>The report's chart of the heights, with the epoch's phases and the numbers of the moments.</summary>
    private TimeChart Progress()
    {
        TimeChart heights = RunPicture.Draw(Played)!.Progress;
        IReadOnlyList<EpochPeriod> epochs = Played.Epochs();
        IEnumerable<TimeBand> phases = epochs.Select((period, i) => new TimeBand(
            period.From.TotalSeconds, (epochs.ElementAtOrDefault(i + 1)?.From ?? Played.End).TotalSeconds,
            period.Label));
        return heights with
        {
            Strips = [.. heights.Strips, new TimeStrip("epoch", [.. phases])],
            Bands = [.. Moments.Select(storyEvent => storyEvent.ReportedAt.TotalSeconds)
                .Select((at, i) => new TimeBand(at, at, Invariant($"({i + 1})")))],
        };
    }
}
