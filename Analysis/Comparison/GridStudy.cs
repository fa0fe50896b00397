using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A row of a grid: what happens, and which starts are counted.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Class">The class of starts; null for all but first ones.</param>
/// <param name="Nodes">The nodes that it is about; null for all.</param>
public sealed record GridCase(string Name, RejoinClass? Class, IReadOnlySet<string>? Nodes = null);

/// <summary>Strategies of upgrades against cases, at several sensitivities.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Strategies">The columns.</param>
/// <param name="Cases">The rows; what others lose is held against the first.</param>
/// <param name="Sensitivities">Falling.</param>
/// <param name="Role">Whose starts count; null for everybody's.</param>
/// <param name="Seeds">Runs planned per cell.</param>
/// <param name="Cells">By strategy, then case, then sensitivity.</param>
/// <param name="Scoreboard">By criterion, then strategy.</param>
public sealed record GridStudy(
    string Scenario, IReadOnlyList<string> Strategies, IReadOnlyList<GridCase> Cases,
    IReadOnlyList<double> Sensitivities, Role? Role, int Seeds, IReadOnlyList<GridCell> Cells,
    IReadOnlyList<GridScore> Scoreboard)
{
    /// <summary>The sensitivity of a grid whose behaviours keep their own, which differ: no single number.</summary>
    public const double AsWritten = double.NaN;

    /// <summary>A sensitivity in names of cells and titles of tables.</summary>
    public static string LabelOf(double sensitivity) =>
        double.IsNaN(sensitivity) ? "as-written" : FormattableString.Invariant($"{sensitivity:0.#########}");

    /// <summary>The cell of a strategy and a case at a sensitivity.</summary>
    public GridCell Cell(string strategy, GridCase one, double sensitivity)
    {
        foreach (GridCell cell in Cells)
        {
            if (string.Equals(cell.Strategy, strategy, StringComparison.Ordinal) && cell.Case == one
                && cell.Sensitivity.Equals(sensitivity)) return cell;
        }

        throw new ArgumentOutOfRangeException(nameof(strategy));
    }
}

/// <summary>A condition that the runs of a case must meet.</summary>
/// <param name="Case">The name of the case.</param>
/// <param name="Outcome">The condition.</param>
public sealed record GridCondition(string Case, Limit Outcome);

/// <summary>What a strategy comes to by one criterion.</summary>
/// <param name="Criterion">The criterion.</param>
/// <param name="Conditions">All must hold under a seed.</param>
/// <param name="Strategy">The strategy.</param>
/// <param name="Met">Seeds under which it is met.</param>
/// <param name="Seeds">Seeds under which all its cases are on record.</param>
/// <param name="Planned">Seeds in all.</param>
public sealed record GridScore(
    string Criterion, IReadOnlyList<GridCondition> Conditions, string Strategy, int Met, int Seeds, int Planned)
{
    /// <summary>Seeds under which nothing speaks against it only because a case had no start of the kind that it asks
    /// about.</summary>
    public int Idle { get; init; }

    /// <summary>Judges a strategy.</summary>
    /// <param name="criterion">Its name.</param>
    /// <param name="conditions">What it asks.</param>
    /// <param name="strategy">The strategy.</param>
    /// <param name="seeds">The seeds planned.</param>
    /// <param name="runOf">The run of a case under a seed; null when it is not on record or short of its plan.</param>
    public static GridScore Of(string criterion, IReadOnlyList<GridCondition> conditions, string strategy,
        IReadOnlyList<ulong> seeds, Func<string, ulong, Measurement?> runOf)
    {
        (int met, int idle, int known) = (0, 0, 0);
        foreach (ulong seed in seeds)
        {
            (GridCondition Condition, Measurement? Run)[] asked =
                [.. conditions.Select(condition => (condition, runOf(condition.Case, seed)))];
            if (asked.Any(one => one.Run is null)) continue;
            known++;
            if (!asked.All(one =>
                one.Condition.Outcome.IsMet(WindowValues.Find(one.Run!, one.Condition.Outcome.Metric.Name))))
                continue;
            bool isIdle = asked.Where(one => one.Condition.Outcome.Metric.Among is not null)
                .GroupBy(one => one.Condition.Case, StringComparer.Ordinal)
                .Any(one => one.All(of => of.Run![of.Condition.Outcome.Metric.Among!.Name] == 0));
            if (isIdle) idle++;
            else met++;
        }

        return new GridScore(criterion, conditions, strategy, met, known, seeds.Count) { Idle = idle };
    }

    /// <summary>Met only where every seed is; a strategy that meets it sometimes does not meet it.</summary>
    public string Verdict =>
        Seeds < Planned ? "incomplete"
        : Met == Seeds ? "met"
        : Met + Idle == Seeds ? "no such start"
        : Met == 0 ? "not met" : "not always";
}

/// <summary>What the runs of a strategy and a case came to at a sensitivity.</summary>
/// <param name="Strategy">The strategy.</param>
/// <param name="Case">The case.</param>
/// <param name="Sensitivity">Chance that a chunk comes out otherwise under another behaviour.</param>
/// <param name="Runs">Runs on record.</param>
/// <param name="Starts">Starts that count.</param>
/// <param name="Exposed">Share of them that ran another behaviour than the specified one.</param>
/// <param name="Manifest">Share that came to a wrong result, counted.</param>
/// <param name="AfterAnHour">The chance to come to another end within an hour of exposure: see <see cref="InAnHour"/>.
/// </param>
/// <param name="Undetected">Share of the manifest ones that nothing found.</param>
/// <param name="Found">Seconds from a run's first manifest one until somebody found it; endless if nobody did.</param>
/// <param name="Lost">What the network lost, by <see cref="Losses"/>.</param>
public sealed record GridCell(
    string Strategy, GridCase Case, double Sensitivity, int Runs, int Starts, Estimate? Exposed, Estimate? Manifest,
    Estimate? AfterAnHour, Estimate? Undetected, Estimate? Found, IReadOnlyList<GridLoss> Lost)
{
    private const double SecondsInAnHour = 3_600;

    /// <summary>What an upgrade costs, in seconds.</summary>
    public static readonly IReadOnlyList<MetricDefinition> Losses =
        [DivergenceMetrics.ExecutionLost, DivergenceMetrics.NormalAfter, DivergenceMetrics.FinalityLost];

    /// <summary>Its runs.</summary>
    public IReadOnlyList<Measurement> Measured { get; init; } = [];

    /// <summary>The runs of the first case of its strategy; null for that case itself.</summary>
    public IReadOnlyList<Measurement>? First { get; init; }

    /// <summary>The runs of its strategy and case at the lowest sensitivity.</summary>
    public IReadOnlyList<Measurement> Exposures { get; init; } = [];

    /// <summary>How long its undetected starts were observed; null if there are none.</summary>
    internal FollowUp? FollowUp { get; init; }

    /// <summary>What the network lost of one thing; null without runs.</summary>
    public GridLoss? LossOf(MetricDefinition metric) => LossOf(metric, Measured, First);

    /// <summary>The share of starts that come to another end, predicted from the chunks that they were exposed on in
    /// <see cref="Exposures"/>: the mean over starts of 1 − (1 − s)^k.</summary>
    /// <param name="role">Whose starts count; null for everybody's.</param>
    /// <param name="theirs">The sensitivity of those runs.</param>
    public Estimate? GivenExposure(Role? role, double theirs) => ClusteredProportion.OfChances(
    [
        .. Exposures.Select(run => run.Starts.Where(start => Counts(start, Case, role)).ToArray()).Select(starts =>
            (starts.Sum(start => Divergence.Sensitivity.Scaled(start.ManifestChance, theirs, Sensitivity)),
                starts.Length)),
    ]);

    /// <summary>Counts the runs of a cell.</summary>
    /// <param name="strategy">The strategy.</param>
    /// <param name="one">The case.</param>
    /// <param name="sensitivity">The sensitivity.</param>
    /// <param name="role">Whose starts count; null for everybody's.</param>
    /// <param name="runs">Its runs.</param>
    /// <param name="baseline">The runs of the first case; null for that case itself.</param>
    /// <param name="afterAnHour">What an hour of exposure comes to.</param>
    public static GridCell Of(string strategy, GridCase one, double sensitivity, Role? role,
        IReadOnlyList<Measurement> runs, IReadOnlyList<Measurement>? baseline, Estimate? afterAnHour)
    {
        List<(int, int)> exposed = [];
        List<(int, int)> manifest = [];
        List<(int, int)> undetected = [];
        int all = 0;
        foreach (Measurement run in runs)
        {
            var counts = StartCounts.Of(run.Starts, start => Counts(start, one, role));
            exposed.Add((counts.Exposed, counts.Starts));
            manifest.Add((counts.Manifest, counts.Starts));
            undetected.Add((counts.Undetected, counts.Manifest));
            all += counts.Starts;
        }

        return new GridCell(strategy, one, sensitivity, runs.Count, all, ClusteredProportion.Of(exposed),
            ClusteredProportion.Of(manifest), afterAnHour, ClusteredProportion.Of(undetected),
            Median.Of([.. runs.Select(run => FoundAfter(run, one, role)).OfType<Bounded>()], "s"),
            [.. Losses.Select(metric => LossOf(metric, runs, baseline)).OfType<GridLoss>()])
        {
            Measured = runs,
            First = baseline,
            FollowUp = Comparison.FollowUp.Of(runs, start => Counts(start, one, role)),
        };
    }

    /// <summary>The chance that a start comes to another end within an hour: the mean over starts of 1 − (1 − s)^k,
    /// where k is the chunks of an hour's blocks if the start was exposed, and else 0.</summary>
    /// <remarks>How early or late a node is in an example decides how many blocks it is exposed on. An hour is an hour.
    /// Of use are runs at a sensitivity so low that hardly a node ends over being wrong, which would cut its exposure
    /// short. A chunk on which two behaviours differ from each other counts twice in k.</remarks>
    /// <param name="one">The case.</param>
    /// <param name="role">Whose starts count; null for everybody's.</param>
    /// <param name="exposures">The runs.</param>
    /// <param name="theirs">Their sensitivity.</param>
    /// <param name="sensitivity">The sensitivity that is asked about.</param>
    public static Estimate? InAnHour(
        GridCase one, Role? role, IReadOnlyList<Measurement> exposures, double theirs, double sensitivity)
    {
        List<(double, int)> runs = [];
        foreach (Measurement run in exposures)
        {
            if (run[BlockRate.Rate.Name] is not { } blocksPerSecond) continue;
            (int starts, double chance) = (0, 0);
            foreach (ProcessStart start in run.Starts)
            {
                if (!Counts(start, one, role)) continue;
                starts++;
                if (!start.IsExposed) continue;
                double perBlock = Divergence.Sensitivity.LogOfNone(
                    Divergence.Sensitivity.Scaled(start.ManifestChance, theirs, sensitivity)) / start.ExposedBlocks;
                chance += Divergence.Sensitivity.OfAny(perBlock * blocksPerSecond * SecondsInAnHour);
            }

            runs.Add((chance, starts));
        }

        return ClusteredProportion.OfChances(runs);
    }

    /// <summary>How long the first start that came to another end went unnoticed; null if none did.</summary>
    private static Bounded? FoundAfter(Measurement run, GridCase one, Role? role) =>
        run.Starts.Where(start => Counts(start, one, role) && start.IsManifest)
            .OrderBy(start => start.ManifestAtSeconds).FirstOrDefault() is not { } first ? null
            : first.IsUndetected ? double.PositiveInfinity
            : Math.Max(0, first.DetectedAtSeconds - first.ManifestAtSeconds);

    private static bool Counts(ProcessStart start, GridCase one, Role? role) =>
        (role is null || start.Role == role) && one.Nodes?.Contains(start.Node) != false
        && (one.Class is { } of ? start.Class == of : start.IsNotable);

    private static GridLoss? LossOf(
        MetricDefinition metric, IReadOnlyList<Measurement> runs, IReadOnlyList<Measurement>? baseline)
    {
        if (runs.Count == 0) return null;
        var set = new SetOfRuns("", runs);
        Estimate? more = baseline is null ? null : Estimate.OfMean(
            [.. set.Pairs(new SetOfRuns("", baseline), metric.Name).Select(pair => pair.This.Less(pair.Other))],
            metric.Unit);
        return new GridLoss(metric, Estimate.OfMean(set.Values(metric.Name), metric.Unit), more);
    }
}

/// <summary>What a network lost of one thing.</summary>
/// <param name="Metric">Of what.</param>
/// <param name="Mean">Over runs.</param>
/// <param name="More">Beyond the first case of the same strategy, paired by seed; null for that case.</param>
public sealed record GridLoss(MetricDefinition Metric, Estimate? Mean, Estimate? More);
