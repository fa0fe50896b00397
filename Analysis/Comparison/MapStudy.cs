using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The results for one pair of factor levels in a <c>MapStudy</c>.</summary>
/// <param name="X">Level of the first factor.</param>
/// <param name="Y">Level of the second factor.</param>
/// <param name="Runs">Counted runs.</param>
/// <param name="Met">Runs that satisfy the study's outcome, a limit on one metric.</param>
/// <param name="Unmeasured">Runs without the metric; they count as not met.</param>
/// <param name="LeftOut">Runs that are excluded as uninformative about the cell.</param>
/// <param name="Probability">The share of runs that met the outcome; null without runs.</param>
/// <param name="Median">The median over runs with the metric. It uses absolute values if the outcome does, so early and
/// late runs do not cancel.</param>
internal sealed record MapCell(
    string X, string Y, int Runs, int Met, int Unmeasured, int LeftOut, Estimate? Probability, Estimate? Median)
{
    /// <summary>Counted runs in which finalization or sealing halted.</summary>
    public int HaltedRuns { get; init; }

    /// <summary>The name of the cell's set; empty without a counted run.</summary>
    internal string Set { get; init; } = "";

    /// <summary>Aggregates the runs of a cell.</summary>
    /// <param name="runs">The counted runs.</param>
    /// <param name="leftOut">The number of excluded runs.</param>
    public static MapCell Of(string x, string y, Limit outcome, IReadOnlyList<Measurement> runs, int leftOut = 0)
    {
        (int met, int unmeasured) = (0, 0);
        List<CensoredValue> values = [];
        foreach (Measurement run in runs)
        {
            CensoredValue? value = outcome.ValueOf(run);
            if (value is { } measured) values.Add(outcome.IsOnAbsoluteValue ? measured.Magnitude : measured);
            else unmeasured++;
            if (outcome.IsMet(value)) met++;
        }

        return new MapCell(x, y, runs.Count, met, unmeasured, leftOut,
            runs.Count == 0 ? null : Proportion.Compute(met, runs.Count),
            Statistics.Median.Compute(values, outcome.Metric.Unit))
        {
            HaltedRuns = runs.Count(Harm.Halt.IsIn),
            Set = runs.Count == 0 ? "" : runs[0].Key.Set,
        };
    }
}

/// <summary>The probability of an outcome as a function of two factors.</summary>
/// <param name="XName">The first factor, with its unit.</param>
/// <param name="YName">The second factor, with its unit.</param>
/// <param name="Xs">Levels of the first factor.</param>
/// <param name="Ys">Levels of the second factor.</param>
/// <param name="Cells">All pairs: by level of the second factor, then of the first.</param>
internal sealed record MapStudy(
    string Scenario, string XName, string YName, IReadOnlyList<string> Xs, IReadOnlyList<string> Ys,
    Limit Outcome, IReadOnlyList<MapCell> Cells)
{
    /// <summary>The names of the factors without their units.</summary>
    public (string X, string Y) Factors { get; init; } = (XName, YName);

    /// <summary>The labels of levels that were simulated differently, as whole nodes cannot give the written
    /// share.</summary>
    internal MapLabels Labels { get; init; } = MapLabels.None;
}

/// <summary>The labels that answers and charts give a map's written levels. Data files keep the written ones.</summary>
internal sealed record MapLabels(IReadOnlyDictionary<string, string> Xs, IReadOnlyDictionary<string, string> Ys)
{
    public static readonly MapLabels None = new(new Dictionary<string, string>(), new Dictionary<string, string>());

    public string X(string written) => Xs.GetValueOrDefault(written, written);

    public string Y(string written) => Ys.GetValueOrDefault(written, written);
}
