using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Computes a scenario's divergence result from its runs: how often nodes diverged during an upgrade. Each
/// parameter set in each model variant is one arm of the result. In a grid, a set is a cell, whose name has three
/// parts: strategy, case and sensitivity.</summary>
internal static class DivergenceEvaluation
{
    /// <summary>The parts of a grid cell's name.</summary>
    private const int StrategyPart = 0, CasePart = 1, SensitivityPart = 2;

    /// <summary>The divergence result of the runs; null if no run has an upgrade.</summary>
    /// <param name="planned">All runs of the scenario, followed by the runs of its model variants.</param>
    /// <param name="runs">The runs that have a result.</param>
    public static DivergenceResult? Evaluate(
        IReadOnlyList<PlannedRun> planned, IReadOnlyList<CompletedRun> runs)
    {
        var byArm = runs.Where(run => run.Record.Measurement.Divergence is not null)
            .GroupBy(run => run.Run.Set.Name + VariantSuffixOf(run.Run, planned[0].Scenario))
            .ToArray();
        if (byArm.Length == 0) return null;
        Scenario scenario = planned[0].Scenario;
        // Grid cells share their runs if they differ only in which process starts they report. Count such runs once.
        var distinctArms =
            byArm.DistinctBy(armRuns => scenario.Grid is null ? armRuns.Key : StrategyAndRunIds(armRuns)).ToArray();
        // In a grid, an arm's name has the strategy, and each other part that varies.
        int[] namingParts =
            scenario.Grid is null ? [] : [StrategyPart, .. new[] { CasePart, SensitivityPart }.Where(Varies)];
        ArmRuns[] arms = [.. distinctArms.Select(CreateArm)];
        DivergenceWindow window = PlannedWindow.Compute(planned).ClosedBy(arms.SelectMany(arm => arm.Runs));
        var result = DivergenceResult.Of(scenario.Name, window, scenario.Nodes, arms) with
        {
            MainRole = scenario.Grid?.Grid.Role ?? Role.Execution,
            ComparesStrategies = namingParts is [StrategyPart],
            PlannedActivation = scenario.Study?.Activation,
            Assumptions = scenario.Study?.Assumptions
                ?? AssumptionsOf([.. distinctArms.Select(armRuns => armRuns.First().Run)]),
        };
        result = result.WithImpact(planned, arms);
        return scenario.Compression?.InRealTime(result) ?? result;

        string StrategyAndRunIds(IEnumerable<CompletedRun> armRuns) =>
            $"{CellOf(armRuns.First().Run)[StrategyPart]} {string.Join(' ', armRuns.Select(run => run.Run.Id))}";

        bool Varies(int part) =>
            distinctArms.Select(armRuns => CellOf(armRuns.First().Run)[part]).Distinct().Skip(1).Any();

        ArmRuns CreateArm(IEnumerable<CompletedRun> armRuns)
        {
            PlannedRun first = armRuns.First().Run;
            return new ArmRuns(NameOf(first) + VariantSuffixOf(first, scenario),
                [.. armRuns.Select(run => run.Record.Measurement)], scenario.Seeds.Count, DescribeIfNotInFlowGo(first))
            {
                NameWithoutCondition = NameOf(first),
                Nodes = first.EffectiveScenario.Nodes,
                Plans = [.. armRuns.Select(run => run.Run.Spec)],
                Change = ChangeOf(first),
                SweepCell = SweptCellOf(first),
            };
        }

        string NameOf(PlannedRun run) =>
            scenario.Grid is null ? run.Set.Name : string.Join('+', namingParts.Select(i => run.Set.Cell[i]));

        string[] CellOf(PlannedRun run) =>
            [.. run.Set.Cell.SkipLast(1), run.Set.Cell[^1] + VariantSuffixOf(run, scenario)];
    }

    /// <summary>A run's images as the scenario writes them, before time compression raises the shares of chunks that
    /// they affect.</summary>
    private static IEnumerable<Image> ImagesWithRealShares(PlannedRun run) => run.Scenario.Compression is null
        ? run.Spec.Upgrade!.Images
        : run.EffectiveScenario.Upgrade!.WrittenImages.Select(text => text.Image);

    /// <summary>The change of rules at its real scale. Null unless the run has one height-coordinated upgrade whose new
    /// image lacks the old rules.</summary>
    private static RealChange? ChangeOf(PlannedRun run)
    {
        if (run.Spec.Upgrade!.Strategy is not HeightCoordinatedUpgrade) return null;
        if (ImagesWithRealShares(run).Select(image => image.ForEveryBlock).Distinct().ToArray() is not [var oldRules,
            var newRules])
            return null;
        return new RealChange(Sensitivity.ChanceOfDifference(oldRules, newRules),
            Sensitivity.ChanceOfDifference(oldRules.ForChunk(isSystem: true), newRules.ForChunk(isSystem: true)),
            run.Set.Epoch.TargetView.TotalSeconds, run.Spec.Pipeline?.Workload.CallsPerThousandSeconds ?? 0);
    }

    /// <summary>The name of the point of a sweep to which a run belongs.</summary>
    private static string SweptCellOf(PlannedRun run) =>
        run.Scenario.ReportedArms.FirstOrDefault(arm => arm.Set == run.Set.Name) is { } studyArm
            ? string.Join('+', studyArm.Factors.Select(level => level.Text))
            : SweepFormat.NameOf(run.Set.SweptLevels);

    private static string VariantSuffixOf(PlannedRun run, Scenario scenario) =>
        run.Scenario == scenario ? "" : $"@{run.Scenario.Variant}";

    /// <summary>A sentence on each bug that has conditions.</summary>
    private static IEnumerable<string> DescribeBugConditions(PlannedRun run) =>
        from bug in run.EffectiveScenario.Upgrade?.WrittenImages.SelectMany(image => image.Bugs) ?? []
        where bug.Conditions is { Spec: not null }
        select $" Bug '{bug.Name.Text}' strikes{bug.Conditions!.Text.TrimStart(',')}; "
            + $"{bug.Conditions.DescribeVerifiers(run.Spec.Nodes)}.";

    /// <summary>Describes the assumed fraction of chunks on which images differ, because divergence rates scale with
    /// it.</summary>
    /// <param name="runs">A run of each set.</param>
    private static string[] AssumptionsOf(PlannedRun[] runs)
    {
        Image[] images = [.. runs.SelectMany(ImagesWithRealShares)];
        IEnumerable<string> conditions = runs.SelectMany(DescribeBugConditions).Distinct();
        string? rules = FormatShares(images.SelectMany(image => image.Behaviours)
            .Select(entry => (entry.Behaviour.SensitivityPerBillion, entry.Behaviour.Difference)));
        if (images.SelectMany(image => image.Behaviours).Any(entry => entry.Behaviour.ChangesSystemChunk))
            rules += ", and every system chunk where 'system-chunk' is set";
        string[] bugs = [.. images.SelectMany(image => image.Bugs)
            .GroupBy(BugFormat.EffectText, bug => (bug.ChancePerBillion, bug.Difference))
            .Select(effect => $"a bug that {effect.Key} on {FormatShares(effect)}")];
        if (rules is null && bugs is []) return ["No image has other rules or a bug."];
        string rulesText = rules is null ? "unchanged rules" : $"rules that change {rules}";
        string bugsText = string.Join(", and ", bugs.DefaultIfEmpty("no bug"));
        return [$"The software has {rulesText}, and {bugsText}." + string.Concat(conditions)];

        static string? FormatShares(IEnumerable<(long PerBillion, Difference Kind)> shares) => shares.Any()
            ? string.Join(" or ", shares.GroupBy(entry => entry.Kind, entry => entry.PerBillion)
                .OrderBy(kind => kind.Key)
                .Select(kind => $"{FormatPercents(kind)} of chunks{DifferenceFormat.SentenceSuffix(kind.Key)}"))
            : null;

        static string FormatPercents(IEnumerable<long> perBillion) => string.Join(" or ", perBillion.Distinct()
            .OrderDescending().Select(share => FormattableString.Invariant($"{share / 1e7:0.#######}%")));
    }

    private static string? DescribeIfNotInFlowGo(PlannedRun run)
    {
        FlowGoGap[] gaps = FlowGoGaps.UsedBy(run.EffectiveScenario, run.Spec);
        return gaps is [] ? null : string.Join(' ', gaps.Select(gap => $"{gap.Text}."));
    }
}
