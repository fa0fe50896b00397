using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A sweep to explore: a slider for each parameter, and the result at each combination of values.</summary>
internal sealed record Sliders : Chart
{
    private Sliders(IReadOnlyList<Slider> factors, IReadOnlyList<SweepPoint> points) =>
        (Factors, Points) = (factors, points);

    public IReadOnlyList<Slider> Factors { get; }

    /// <summary>The combinations of swept values, ordered by slider position.</summary>
    public IReadOnlyList<SweepPoint> Points { get; init; }

    /// <summary>The index of the point that the sliders start at.</summary>
    public int Start { get; init; }

    /// <summary>The sliders of a scenario; null if it sweeps nothing.</summary>
    /// <param name="sets">The sets with their factor levels; no levels for a set outside the sweep.</param>
    public static Sliders? Of(IEnumerable<(string Set, IReadOnlyList<FactorLevel> Levels)> sets)
    {
        (string Set, IReadOnlyList<FactorLevel> Levels)[] swept = [.. sets.Where(set => set.Levels.Count > 0)];
        if (swept.Length < 2) return null;
        Slider[] factors = [.. swept[0].Levels.Select((_, i) => Slider.Of([.. swept.Select(set => set.Levels[i])]))];

        // A point's rank has its slider positions as digits, so the first slider varies slowest.
        return new Sliders(factors,
        [
            .. from set in swept
               let place = factors.Select((_, i) => StopIndexOf(set.Levels, i)).ToArray()
               let rank = place.Index().Aggregate(0L, (sum, at) => sum * factors[at.Index].Stops.Count + at.Item)
               group (set.Set, Place: place) by rank into same
               orderby same.Key
               select new SweepPoint([.. same.Select(entry => entry.Set)], same.First().Place),
        ]);

        int StopIndexOf(IReadOnlyList<FactorLevel> levels, int i) =>
            SetOverview.IndexIn(factors[i].WrittenStops, levels[i].Text);
    }

    /// <summary>A copy with each point's results, starting at the set that the report's conclusion describes.</summary>
    internal Sliders WithResults(ScenarioResult result, StudyComparison comparison)
    {
        SetOverview sets = new(result, comparison);
        HashSet<string> measured = new(result.Sets);
        string? subject = result is { IsArmStudy: false, Sets: [_, ..] } ? sets.Subject : null;
        return this with
        {
            Points = [.. Points.Select(point => point with
            {
                Overview =
                    point.Sets.Where(measured.Contains).ToArray() is [_, ..] pointSets ? OverviewAt(pointSets) : null,
            })],
            Start = Math.Max(0, Points.ToList().FindIndex(point =>
                point.Sets.Contains(subject))),
        };

        Overview OverviewAt(string[] pointSets)
        {
            if (result.IsArmStudy) return new ArmOverview(result).BuildAtSweepPoint(pointSets);

            // Outside an upgrade study a point is one set. The sliders name it, so its cards name only their metrics.
            string set = pointSets[0];
            return Overview.From(sets.LatencyOf(set)).WithCards(result,
                sets.Cards(set).Select(card => card with { Label = MetricFormatter.Capitalized(card.LabelParts![0]) }));
        }
    }
}

/// <summary>A swept parameter.</summary>
/// <param name="Stops">The simulated values: ascending if all are numbers, else in file order.</param>
internal sealed record Slider(string Label, IReadOnlyList<string> Stops)
{
    /// <summary>The stops as written.</summary>
    internal IReadOnlyList<string> WrittenStops { get; private init; } = Stops;

    public static Slider Of(FactorLevel[] levels)
    {
        bool isNumeric = levels.All(level => level.ForDisplay.Value is not null);
        var stops = levels.OrderBy(level => isNumeric ? level.Value ?? level.ForDisplay.Value : 0)
            .GroupBy(level => level.Text).ToArray();
        return new Slider(levels[0].ForDisplay.Label, [.. stops.Select(SweepLabels.FindCommonText)])
        { WrittenStops = [.. stops.Select(same => same.Key)] };
    }
}

/// <summary>One combination of the swept values.</summary>
/// <param name="Sets">The point's set; in an upgrade study, its arms.</param>
/// <param name="Place">The position of each slider.</param>
internal sealed record SweepPoint(IReadOnlyList<string> Sets, IReadOnlyList<int> Place)
{
    /// <summary>The point's key numbers and charts; null without runs.</summary>
    public Overview? Overview { get; init; }
}
