using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The sets of a scenario in all worlds that it may meet: under each condition, and with each assumption
/// otherwise.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Metric">By what the sets are held against each other.</param>
/// <param name="Worlds">The worlds; the first is calm, and as assumed.</param>
/// <param name="Sets">The sets.</param>
public sealed partial record RobustnessStudy(
    string Scenario, MetricDefinition Metric, IReadOnlyList<JudgedThere> Worlds, IReadOnlyList<SetInWorlds> Sets)
{
    /// <summary>Distinct seeds.</summary>
    public int Seeds => Worlds[0].Judged.Study.Seeds;

    /// <summary>Follows each set through the worlds.</summary>
    /// <param name="metric">One of the metrics that decide.</param>
    /// <param name="worlds">The worlds; the first is calm, and as assumed.</param>
    public static RobustnessStudy Of(MetricDefinition metric, IReadOnlyList<JudgedThere> worlds) => new(
        worlds[0].Judged.Study.Scenario, metric, worlds,
        [
            .. worlds[0].Judged.Study.Sets.Select(set => new SetInWorlds(set,
                [.. worlds.Select(world => SetThere.Of(set, metric, world)).OfType<SetThere>()], metric.Criterion)),
        ]);
}

/// <summary>A set in all worlds.</summary>
/// <param name="Set">The set.</param>
/// <param name="There">World by world; one in which it has no runs is left out.</param>
/// <param name="Criterion">Which way is good.</param>
public sealed record SetInWorlds(string Set, IReadOnlyList<SetThere> There, Criterion Criterion)
{
    /// <summary>The world that is worst for it. A chain that does not go on is worse than any figure.</summary>
    public SetThere Worst => There.OrderByDescending(there => there.Broken.All)
        .ThenByDescending(there => there.Figure.Estimate is { } known
            ? (Criterion.IsHigherGood is true ? -1 : 1) * Criterion.Compared(new Bounded(known.Value)).Value
            : double.NegativeInfinity).First();

    /// <summary>Worlds in which it is not the set to take, those first that need the fewest changes.</summary>
    public IReadOnlyList<SetThere> Lost =>
        [.. There.Where(there => there.IsOut || there.Better is not null).OrderBy(there => there.World.Changes)];
}

/// <summary>A set in one world.</summary>
/// <param name="World">The world.</param>
/// <param name="Figure">What it comes to.</param>
/// <param name="Broken">In how many runs the chain did not go on.</param>
/// <param name="Better">The best of the sets that are shown to be better there; null for none.</param>
/// <param name="IsOut">Whether it breaks a limit there.</param>
public sealed record SetThere(
    JudgedThere World, SetFigure Figure, BrokenRuns Broken, SetFigure? Better, bool IsOut)
{
    /// <summary>The set there; null if it has no runs.</summary>
    public static SetThere? Of(string set, MetricDefinition metric, JudgedThere world)
    {
        int at = world.Judged.Study.Sets.ToList().IndexOf(set);
        if (at < 0) return null;
        JudgedMetric judged = world.Judged.Metrics.First(one => one.Metric == metric);
        SetFigure[] figures = [judged.Baseline, .. judged.Others.Select(other => other.Figure)];
        BrokenRuns broken = world.Judged.Broken[at];
        int sign = metric.Criterion.IsHigherGood is true ? -1 : 1;
        SetFigure? better = figures.Where((figure, other) => world.Judged.Broken[other].All == 0
                && figure.Estimate is not null && (broken.All > 0 || judged.Lead(other, at) > 0))
            .MinBy(figure => sign * metric.Criterion.Compared(new Bounded(figure.Estimate!.Value)).Value);
        return new SetThere(world, figures[at], broken, better, world.Out.Contains(set, StringComparer.Ordinal));
    }
}

/// <summary>Runs of a scenario's sets under a condition.</summary>
/// <param name="Condition">What the condition is called.</param>
/// <param name="Runs">The runs.</param>
public sealed record RunsThere(string Condition, IReadOnlyList<Measurement> Runs);

/// <summary>What each condition costs each set by one metric.</summary>
/// <remarks>Under one seed a set meets the same network in calm and under a condition, so that what both have in common
/// cancels.</remarks>
/// <param name="Scenario">The scenario.</param>
/// <param name="Metric">The metric.</param>
/// <param name="Seeds">Distinct seeds.</param>
/// <param name="Here">What the costs are held against: calm, or the one condition that was asked for.</param>
/// <param name="Conditions">The conditions.</param>
/// <param name="Sets">The sets.</param>
public sealed record CostStudy(
    string Scenario, MetricDefinition Metric, int Seeds, string Here, IReadOnlyList<string> Conditions,
    IReadOnlyList<SetCosts> Sets)
{
    /// <summary>Holds the runs under conditions against those in calm.</summary>
    /// <param name="here">The runs without any of them.</param>
    /// <param name="there">The runs under each condition.</param>
    /// <param name="metric">The metric.</param>
    public static CostStudy Of(RunsThere here, IReadOnlyList<RunsThere> there, MetricDefinition metric)
    {
        IReadOnlyList<Measurement> calm = here.Runs;
        SetOfRuns[] sets = SetOfRuns.Group(calm);
        SetOfRuns[][] others = [.. there.Select(one => one.Runs.Count == 0 ? [] : SetOfRuns.Group(one.Runs))];
        return new CostStudy(calm[0].Key.Scenario, metric, calm.Select(run => run.Key.Seed).Distinct().Count(),
            here.Condition,
            [.. there.Select(one => one.Condition)],
            [
                .. sets.Select(set => new SetCosts(SetFigure.Of(set, metric), [.. others.Select(condition =>
                    condition.FirstOrDefault(other => string.Equals(other.Name, set.Name, StringComparison.Ordinal))
                        is { } same ? CostThere.Of(same, set, metric) : null)])),
            ]);
    }
}

/// <summary>One set in calm and under each condition.</summary>
/// <param name="Calm">Its figure in calm.</param>
/// <param name="There">By condition; null where it has no runs.</param>
public sealed record SetCosts(SetFigure Calm, IReadOnlyList<CostThere?> There);

/// <summary>One set under one condition.</summary>
/// <param name="Figure">Its figure there.</param>
/// <param name="Cost">By how much that typically differs from calm, seed by seed; null without pairs.</param>
public sealed record CostThere(SetFigure Figure, Estimate? Cost)
{
    /// <summary>A set under a condition against the same set in calm.</summary>
    public static CostThere Of(SetOfRuns there, SetOfRuns calm, MetricDefinition metric) => new(
        SetFigure.Of(there, metric), Differences.Of(there, calm, there.CommonSeeds(calm), metric, null).Typical);
}
