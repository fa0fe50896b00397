using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A row of a <c>GridStudy</c>: an event to test, and which process starts are counted.</summary>
/// <param name="Class">The category of process starts to count; null for all except harmless first starts.</param>
/// <param name="Nodes">The nodes whose starts count; null for all.</param>
internal sealed record GridCase(string Name, RejoinClass? Class, IReadOnlySet<string>? Nodes = null);

/// <summary>
/// A table of results for each upgrade strategy and case (event to test), at several sensitivities (fractions of chunks
/// affected).
/// </summary>
/// <param name="Strategies">The columns.</param>
/// <param name="Cases">The rows; time lost is compared with the first.</param>
/// <param name="Sensitivities">The fractions of chunks affected, in descending order.</param>
/// <param name="Role">The role whose starts count; null for all.</param>
/// <param name="Seeds">Runs planned per cell.</param>
/// <param name="Cells">The cells, ordered by strategy, then case, then sensitivity.</param>
/// <param name="Scoreboard">The scores, ordered by criterion, then strategy.</param>
internal sealed record GridStudy(
    string Scenario, IReadOnlyList<string> Strategies, IReadOnlyList<GridCase> Cases,
    IReadOnlyList<double> Sensitivities, Role? Role, int Seeds, IReadOnlyList<GridCell> Cells,
    IReadOnlyList<GridScore> Scoreboard)
{
    /// <summary>
    /// Sentinel for the fraction of affected chunks: the scenario's rule changes each keep their own, different
    /// fraction.
    /// </summary>
    public const double AsWritten = double.NaN;

    /// <summary>Formats a fraction of affected chunks for cell names and table titles.</summary>
    public static string LabelOf(double sensitivity) =>
        double.IsNaN(sensitivity) ? "as-written" : FormattableString.Invariant($"{sensitivity:0.#########}");

    public GridCell Cell(string strategy, GridCase gridCase, double sensitivity) =>
        Cells.FirstOrDefault(cell => cell.Strategy == strategy && cell.Case == gridCase
            && cell.Sensitivity.Equals(sensitivity)) ?? throw new ArgumentOutOfRangeException(nameof(strategy));
}

/// <summary>A limit that the runs of one grid row must meet.</summary>
internal sealed record GridCondition(string Case, Limit Limit);

/// <summary>A strategy's result for one scoreboard criterion.</summary>
/// <param name="Conditions">A seed meets the criterion if all of these hold.</param>
/// <param name="Met">Seeds that meet the criterion.</param>
/// <param name="Seeds">Seeds with a result for every case that the criterion uses.</param>
/// <param name="Planned">Planned seeds.</param>
internal sealed record GridScore(
    string Criterion, IReadOnlyList<GridCondition> Conditions, string Strategy, int Met, int Seeds, int Planned)
{
    /// <summary>
    /// The number of seeds that meet the criterion only vacuously: it is about one category of process starts, and one
    /// of the seed's runs had no such start. <c>Met</c> excludes these seeds.
    /// </summary>
    public int VacuousSeeds { get; init; }

    /// <summary>Scores a strategy.</summary>
    /// <param name="runOf">The run for a case and seed; null if it is missing or ended early.</param>
    public static GridScore Of(string criterion, IReadOnlyList<GridCondition> conditions, string strategy,
        IReadOnlyList<ulong> seeds, Func<string, ulong, Measurement?> runOf)
    {
        (int met, int vacuous, int complete) = (0, 0, 0);
        foreach (ulong seed in seeds)
        {
            (GridCondition Condition, Measurement? Run)[] requested =
                [.. conditions.Select(condition => (condition, runOf(condition.Case, seed)))];
            if (requested.Any(entry => entry.Run is null)) continue;
            complete++;
            if (!requested.All(entry => entry.Condition.Limit.IsMet(entry.Condition.Limit.ValueOf(entry.Run!))))
                continue;
            // A case is vacuous if the denominators of all its conditions, the starts of their category, are 0.
            bool isVacuous = requested.Where(entry => entry.Condition.Limit.Metric.Denominator is not null)
                .GroupBy(entry => entry.Condition.Case)
                .Any(group => group.All(entry => entry.Run![entry.Condition.Limit.Metric.Denominator!.Name] == 0));
            if (isVacuous) vacuous++;
            else met++;
        }

        return new GridScore(criterion, conditions, strategy, met, complete, seeds.Count) { VacuousSeeds = vacuous };
    }

    /// <summary>The scoreboard's text for this score. It is "met" only if every seed satisfies the criterion.</summary>
    public string Verdict
    {
        get
        {
            if (Seeds < Planned) return "incomplete";
            if (Met == Seeds) return "met";
            if (Met + VacuousSeeds == Seeds) return "no such start";
            return Met == 0 ? "not met" : "not always";
        }
    }
}

/// <summary>The time that the network lost to an upgrade, in one metric.</summary>
/// <param name="Mean">The mean over runs.</param>
/// <param name="Excess">The excess over the strategy's first grid row, paired by seed; null in that row.</param>
internal sealed record GridLoss(MetricDefinition Metric, Estimate? Mean, Estimate? Excess);
