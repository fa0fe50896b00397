using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Collects the rows of <c>all-runs.csv</c>, one per run. A row also has its set's levels: the value of each
/// factor that the scenario varies, such as the strategy or a swept input.</summary>
internal static class RunRows
{
    /// <summary>Every run behind an outcome, and those that failed.</summary>
    public static IReadOnlyList<RunRow> List(ScenarioOutcome outcome)
    {
        if (outcome.Rows is { } rows) return rows;
        if (outcome.Source is not { } runs) return List(outcome.Runs);
        return List(runs, outcome.Result.RareCause, FactorsOf(runs.Scenario));
    }

    /// <summary>The rows of runs whose plan is not stored.</summary>
    public static RunRow[] List(IEnumerable<Measurement> runs) => [.. runs.Select(run => new RunRow(run.Key, run))];

    /// <summary>The rows of a scenario and its conditions and model variants.</summary>
    /// <param name="factors">The levels of each set.</param>
    public static RunRow[] List(ScenarioRuns runs, RareCauseResult? rareCause,
        Func<string, IReadOnlyList<FactorLevel>> factors)
    {
        // A run takes its divergence counts from the first result that lists the run. The scenario's own result comes
        // first, because it is the printed one and covers the conditions too.
        IEnumerable<DivergenceResult?> results = runs.Variants.Prepend(runs).Select(variant => variant.Divergence)
            .Concat(rareCause?.Samples.Select(sample => sample.Result) ?? []);
        ILookup<RunKey, CountedRun> divergenceCounts = results.SelectMany(result => result?.Arms ?? [])
            .SelectMany(arm => arm.CountedRuns).ToLookup(run => run.Key);
        var weights = (rareCause is null ? [] : RunWeight.AllIn(rareCause)).ToDictionary(weight => weight.Run);
        IReadOnlySet<ulong>? ordinarySeeds =
            runs.Scenario.Study?.Strata?.UnscreenedSeeds is { Count: > 0 } seeds ? seeds : null;
        return [.. runs.Variants.Prepend(runs).SelectMany(RowsOf)];

        IEnumerable<RunRow> RowsOf(ScenarioRuns variant)
        {
            IEnumerable<RunRow> completed = variant.Completed.Select(run => List(run.Run, run.Record));
            IEnumerable<RunRow> failed = variant.Failures
                .Select(run => List(run.Run, record: null) with { IsViolation = run.Failure!.IsResult });
            return completed.Concat(failed).DistinctBy(row => row.Key).Select(row => row with
            {
                Factors = factors(row.Key.Set),
                Chance = ChanceOf(runs.Scenario.Chances, variant.Scenario.Condition),
                Counted = divergenceCounts[row.Key].FirstOrDefault(),
                StratumWeight = weights.GetValueOrDefault(row.Key),
                IsInRandomSample = ordinarySeeds?.Contains(row.Key.Seed),
            });
        }
    }

    /// <summary>The row of one run, without what only its study knows.</summary>
    public static RunRow List(PlannedRun run, RunRecord? record) => new(run.Key, record?.Measurement)
    {
        Spec = run.Spec,
        LengthSeconds = record is null ? null : new SimTime(record.EndedAtNanoseconds).TotalSeconds,
    };

    /// <summary>The levels of a scenario's sets: those of its arms, sweep, map or grid.</summary>
    private static Func<string, IReadOnlyList<FactorLevel>> FactorsOf(Scenario scenario)
    {
        ILookup<string, FactorLevel> levels = LevelsIn(scenario)
            .SelectMany(set => set.Levels, (set, level) => (set.Name, level))
            .ToLookup(entry => entry.Name, entry => entry.level);
        return set => [.. levels[set]];
    }

    /// <summary>A level as it is written; it has a value if it is a number, a share or a duration.</summary>
    public static FactorLevel CreateLevel(string factor, string text) =>
        new(factor, text, SweepFactors.NumberOf(Yaml.Word(text)));

    /// <summary>Each set with its levels.</summary>
    public static IEnumerable<(string Name, FactorLevel[] Levels)> LevelsIn(Scenario scenario) => scenario switch
    {
        { Arms.Count: > 0 } => scenario.Arms.Select(arm => (arm.Set, (FactorLevel[])
            [new("strategy", arm.Strategy, Value: null), new("series", arm.Series, Value: null), .. arm.Factors])),
        { Map.Map: { X: var x, Y: var y } } =>
            from yLevel in y.Levels
            from xLevel in x.Levels
            select (ScenarioMap.CellName(xLevel, yLevel),
                (FactorLevel[])[LevelOfAxis(x, xLevel), LevelOfAxis(y, yLevel)]),
        { HasOrderings: true } => LevelsOfCells(scenario, "mechanism", "ordering"),
        { Grid: not null } => LevelsOfCells(scenario, "strategy", "case", "sensitivity"),
        _ => scenario.Sets.Select(set => (set.Name, SweepFactors.LevelsOf(set))),
    };

    private static FactorLevel LevelOfAxis(WrittenAxis axis, WrittenLevel level)
    {
        if (axis.IsSets) return new FactorLevel(axis.Name, level.Label, Value: null);
        if (axis.Input is not { } input) return CreateLevel(axis.Name, level.Label.Replace(" ", ""));
        return SweepFactors.LevelOf(new(input, level.Value!)) with { Factor = axis.Name };
    }

    private static IEnumerable<(string, FactorLevel[])> LevelsOfCells(Scenario scenario, params string[] factors) =>
        scenario.Sets.Select(set => (set.Name, factors.Zip(set.Cell, (factor, part) =>
            factor is "sensitivity" ? CreateLevel(factor, part)
                : new FactorLevel(factor, part, Value: null)).ToArray()));

    /// <summary>A condition's probability, or for the base case 1 minus the sum of all conditions; null if the
    /// condition has no <c>chance</c>.</summary>
    private static double? ChanceOf(Chances chances, string condition)
    {
        if (chances.All.Count == 0) return null;
        if (condition is VariantComparison.BaseCase) return chances.BaseCaseShare / 1e6;
        return chances.All.Where(entry => entry.Condition == condition).Max(entry => (double?)(entry.Share / 1e6));
    }
}
