using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>What the runs of one pair of levels came to.</summary>
/// <param name="X">Level of the first factor.</param>
/// <param name="Y">Level of the second.</param>
/// <param name="Runs">Runs that count.</param>
/// <param name="Met">Those that met the outcome.</param>
/// <param name="Unmeasured">Those without the metric; they count as not met.</param>
/// <param name="LeftOut">Runs on record that tell nothing of the cell, and so do not count.</param>
/// <param name="Probability">Share that met it, with its interval; null without runs.</param>
/// <param name="Median">Median over the runs that have the metric, of its distance from 0 if the outcome is one: early
/// and late runs do not cancel.</param>
public sealed record MapCell(
    string X, string Y, int Runs, int Met, int Unmeasured, int LeftOut, Estimate? Probability, Estimate? Median)
{
    /// <summary>Runs that count though finalization or sealing halted.</summary>
    public int Stopped { get; init; }

    /// <summary>Those of them that met the outcome.</summary>
    public int MetOfStopped { get; init; }

    /// <summary>Counts the runs of a cell.</summary>
    /// <param name="x">Level of the first factor.</param>
    /// <param name="y">Level of the second.</param>
    /// <param name="outcome">The condition.</param>
    /// <param name="runs">The runs that count.</param>
    /// <param name="leftOut">How many others there are.</param>
    public static MapCell Of(string x, string y, Limit outcome, IReadOnlyList<Measurement> runs, int leftOut = 0)
    {
        (int met, int unmeasured) = (0, 0);
        List<Bounded> values = [];
        foreach (Measurement run in runs)
        {
            Bounded? value = WindowValues.Find(run, outcome.Metric.Name);
            if (value is { } measured) values.Add(outcome.IsDistance ? measured.Magnitude : measured);
            else unmeasured++;
            met += outcome.IsMet(value) ? 1 : 0;
        }

        return new MapCell(x, y, runs.Count, met, unmeasured, leftOut,
            runs.Count == 0 ? null : Proportion.Of(met, runs.Count),
            Statistics.Median.Of(values, outcome.Metric.Unit))
        {
            Stopped = runs.Count(IsStopped),
            MetOfStopped = runs.Where(IsStopped)
                .Count(run => outcome.IsMet(WindowValues.Find(run, outcome.Metric.Name))),
        };

        static bool IsStopped(Measurement run) => run.Halted is not null || run.UnsealedSince is not null;
    }
}

/// <summary>Two factors against the probability of an outcome.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="XName">The first factor, with its unit.</param>
/// <param name="YName">The second.</param>
/// <param name="Xs">Levels of the first.</param>
/// <param name="Ys">Levels of the second.</param>
/// <param name="Outcome">The condition.</param>
/// <param name="Cells">All pairs: by level of the second factor, then of the first.</param>
public sealed record MapStudy(
    string Scenario, string XName, string YName, IReadOnlyList<string> Xs, IReadOnlyList<string> Ys,
    Limit Outcome, IReadOnlyList<MapCell> Cells)
{
    /// <summary>The names of the factors without their units.</summary>
    public (string X, string Y) Factors { get; init; } = (XName, YName);
}
