using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report.Html;
using ScottPlot;
using static System.FormattableString;
using static FlowSim.Analysis.Report.Plots.NodeGlyphs;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>One run on a slide: all nodes before, at and after its key event, above the chain's progress.</summary>
internal sealed record RunPlot(PlayedRun Played) : PlotImage
{
    private const double Edge = 36, RoleLabelWidth = 196, Gap = 36, GridHeight = 340, ChartHeight = 200, RoleGap = 9;

    /// <summary>The room for the time axis below the chart.</summary>
    private const double FooterHeight = 90;

    private const float LargeText = 30, SmallText = 19;

    /// <summary>The moments to draw: the story's key event, the most important event before it, and the last one after
    /// it. Events within 1/30 of the run from the key event are left out.</summary>
    internal StoryEvent[] Moments
    {
        get
        {
            (StoryEvent key, IReadOnlyList<StoryEvent> all) = (Played.Story!.KeyEvent, Played.Story.Events);
            SimDuration minGap = (Played.End - SimTime.Zero).Times(1, 30);
            // Kinds are ordered most important first. Reversing makes the latest event win a tie.
            StoryEvent? before = all.Where(storyEvent => storyEvent.ReportedAt + minGap < key.ReportedAt).Reverse()
                .MinBy(storyEvent => storyEvent.Kind);
            StoryEvent? after = all.LastOrDefault(storyEvent => storyEvent.ReportedAt > key.ReportedAt + minGap);
            return [.. new[] { before, key, after }.OfType<StoryEvent>()];
        }
    }

    private static double WriteParagraph(PlotCanvas canvas, string text, double x, double y, double width, float size,
        Color color)
    {
        foreach (string line in PlotCanvas.Wrap(text, width * PlotCanvas.TextSize / size))
        {
            canvas.Write(line, x, y + 0.65 * size, Alignment.MiddleLeft, size, color);
            y += 1.3 * size;
        }

        return y;
    }

    private static void DrawNumber(PlotCanvas canvas, int index, double x, double y)
    {
        canvas.Ring(x, y, 14, Ink, 2);
        canvas.Write(Invariant($"{index + 1}"), x, y, Alignment.MiddleCenter, SmallText, Ink);
    }

    /// <summary>Fills 16:9, unless long texts need more.</summary>
    private protected override double Paint(PlotCanvas canvas)
    {
        RunKey key = Played.Run.Key;
        string headline = Played.Story!.Headline;
        int firstSentenceEnd = $"{headline} ".IndexOf(". ", StringComparison.Ordinal) + 1;
        double y = WriteParagraph(canvas, headline[..firstSentenceEnd], Edge, 22, Width - 2 * Edge, LargeText, Ink);
        y = WriteParagraph(canvas, headline[firstSentenceEnd..].TrimStart(), Edge, y
            + 2, Width - 2 * Edge, SmallText, Ink);
        string subtitle = $"{key.Scenario}, {ArmLabels.WithFlowGoMark(Played.Label ?? key.Set, Played.IsInFlowGo)}"
            + Invariant($", seed {key.Seed}: one simulated run of ")
            + Strings.Count(Played.Nodes.Count, "node") + $". {Played.Story.TimeNote}";
        y = 26 + WriteParagraph(canvas, subtitle, Edge, y + 2, Width - 2 * Edge, SmallText, SoftInk);
        NodeGlyphs glyphs = new(canvas, Played.Images);
        y = glyphs.DrawLegend(Edge, DrawPanels(canvas, glyphs, y) + 22, SmallText) + 36;
        TimeChart progress = ProgressChart();
        double height =
            Math.Max(ChartHeight, Width * 9 / 16 - y - FooterHeight - TimePlot.StripHeight * progress.Strips.Count);
        return Math.Max(Width * 9 / 16, TimePlot.DrawPane(canvas, progress, (Edge, y, Width - 2 * Edge, height)));
    }

    /// <summary>Draws a panel for each moment, and returns where the captions end. A panel has a block of nodes for
    /// each role, which a network partition splits into its sides.</summary>
    private double DrawPanels(PlotCanvas canvas, NodeGlyphs glyphs, double top)
    {
        StoryEvent[] moments = Moments;
        double width = (Width - RoleLabelWidth - Edge + Gap) / moments.Length - Gap, cellSize = 44;
        Role[] roles = [.. PlayedRun.Roles.Where(role => Played.Nodes.Any(node => node.Role == role))];
        PartitionPeriod?[] partitions =
            [.. moments.Select(
                storyEvent =>
                    Played.Partitions.FirstOrDefault(partition => partition.During.Contains(storyEvent.ReportedAt)))];

        // Shrink the cells until all roles fit, and each side of a partition has room for three.
        while (cellSize > 2 && (roles.Sum(HeightOf) > GridHeight
            || partitions.Any(partition => 3 * cellSize * partition?.Names.Length > width)))
            cellSize--;
        double gridTop = top + (partitions.Any(partition => partition is not null) ? 50 : 26);
        double gridBottom = gridTop + roles.Sum(HeightOf), end = gridBottom;
        foreach ((int i, StoryEvent moment) in moments.Index())
        {
            double left = RoleLabelWidth + i * (width + Gap), y = gridTop;
            DrawNumber(canvas, i, left + 14, top);
            canvas.Write($"{StoryWords.Time(moment.ReportedAt, Played.Clock)} · "
                + Played.Epochs().Last(period => period.From <= moment.ReportedAt).Text, left + 38, top,
                Alignment.MiddleLeft, SmallText, Ink);
            int[] columns = ColumnsPerSide(partitions[i]);
            double[] sideLefts = [.. columns.Select((_, side) => left + (columns[..side].Sum() + side) * cellSize)];
            foreach ((int side, string name) in (partitions[i]?.Names ?? []).Index())
            {
                canvas.Write(name, sideLefts[side], gridTop - 16, Alignment.MiddleLeft, 16, BadColor);
                if (side > 0) canvas.Line(sideLefts[side] - cellSize / 2, gridTop - 24, sideLefts[side] - cellSize / 2,
                    gridBottom - 6, BadColor, 3);
            }

            foreach (Role role in roles)
            {
                if (i == 0)
                {
                    canvas.Write(
                        Invariant($"{NodesOnSide(role, partition: null, side: 0).Count()} {Strings.NameOf(role)}"),
                        RoleLabelWidth - 14, y + cellSize / 2, Alignment.MiddleRight, SmallText, SoftInk);
                }

                IEnumerable<(int, double, double)> cells =
                    from side in Enumerable.Range(0, columns.Length)
                    from node in NodesOnSide(role, partitions[i], side).Index()
                    let column = node.Index % columns[side]
                    let row = node.Index / columns[side]
                    select (node.Item, sideLefts[side] + (column + 0.5) * cellSize, y + (row + 0.5) * cellSize);
                DrawNodes(glyphs, moment, cellSize, [.. cells]);
                y += HeightOf(role);
            }

            end = Math.Max(end, WriteParagraph(canvas, moment.Text, left, gridBottom, width, SmallText, moment.IsTrouble
                ? BadColor : Ink));
        }

        return end;

        // Each side gets two columns, and of the spare ones a share by its number of nodes.
        int[] ColumnsPerSide(PartitionPeriod? partition)
        {
            int total = (int)(width / cellSize);
            if (partition is null) return [total];
            int spare = Math.Max(0, total + 1 - 3 * partition.Names.Length);
            return [.. partition.Names.Select((_, side) =>
                2 + spare * partition.Sides.Count(number => number == side) / partition.Sides.Length)];
        }

        double HeightOf(Role role) =>
            RoleGap + Math.Max(SmallText, cellSize * partitions.Max(partition => RowCount(role, partition)));

        int RowCount(Role role, PartitionPeriod? partition) =>
            ColumnsPerSide(partition)
                .Select((count, side) => (NodesOnSide(role, partition, side).Count() + count - 1) / count).Max();
    }

    private IEnumerable<int> NodesOnSide(Role role, PartitionPeriod? partition, int side) => Enumerable
        .Range(0, Played.Nodes.Count)
        .Where(node => Played.Nodes[node].Role == role && (partition?.Sides[node] ?? 0) == side);

    private void DrawNodes(NodeGlyphs glyphs, StoryEvent moment, double size, (int Node, double X, double Y)[] cells)
    {
        long leader = Played.Timeline!.Leaders.At(moment.ReportedAt);
        foreach ((int node, double x, double y) in cells.OrderBy(cell => cell.Node == leader))
        {
            NodeMoment state = Played.Nodes[node].At(moment.ReportedAt);
            if (moment.HighlightedNodes.Contains(Played.Nodes[node].Name)) glyphs.DrawFrame(x, y, size);
            glyphs.Draw(state.Flags, state.Image, x, y, size);
            if (node == leader) glyphs.DrawLeaderRing(x, y, size);
        }
    }

    /// <summary>The report's chart of the heights, with the epoch's phases and the numbers of the moments.</summary>
    private TimeChart ProgressChart()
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
