using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.MetricFormatter;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The rows that only some kinds of study have, such as a map's outcome or a halt risk.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class StudyRows(ScenarioResult result, ColumnSource[] columns)
{
    private static readonly double[] TabulatedShares = [0.0001, 0.001, 0.01, 0.1, 1];

    public IEnumerable<Row> List()
    {
        IEnumerable<Row> rows =
        [
            .. ListMap(), .. ListScores(), .. ListOrderings(), .. ListRuleRollouts(), .. ListHaltRisks(),
            .. ListRareRisks(), .. ListInputs(), .. ListSensitivity(), .. ListRobustness(),
        ];
        return rows.Where(row => row.Cells.Any(cell => cell != Cell.Empty));
    }

    private Row RowOf(string code, string label, RowKind kind, Func<ColumnSource, Cell?> cellOf) =>
        new(code, Capitalized(label), kind, Array.ConvertAll(columns, column => cellOf(column) ?? Cell.Empty));

    private static Cell? CellOf(IntervalEstimate? estimate, Notation notation) =>
        estimate is null ? null : Cell.Of(FormattedValue.Of(estimate, notation));

    /// <summary>A count of the runs that meet something. The fewer they are, the graver it is.</summary>
    private static Cell CountMet(int met, int runs) => HarmRows.ShareOfRuns(met, runs) with { Severity = runs - met };

    private IEnumerable<Row> ListMap()
    {
        if (result.Map is not { } map) yield break;
        yield return RowOf($"{map.Metric}:within-limits", $"runs in which {MapText.Outcome(map)}", RowKind.Asked,
            column => map.Cells.Where(cell => cell.Set == column.Set)
                .Select(cell => CountMet(cell.Met.Events, cell.Met.Total)).FirstOrDefault());
    }

    /// <summary>In a study of orderings, the criteria only serve to judge its limitations and goals.</summary>
    private IEnumerable<Row> ListScores() => result.Scoreboard.GroupBy(score => score.Criterion).Select(criterion =>
        RowOf($"criterion:{criterion.Key}", $"runs that meet '{criterion.Key}'",
            result.Limitations is null ? RowKind.Asked : RowKind.Detail,
            column => criterion.Where(score => score.Strategy == column.Set)
                .Select(score => CountMet(score.Met, score.Seeds)).FirstOrDefault()));

    private IEnumerable<Row> ListOrderings()
    {
        if (result.Limitations is not { } study) return [];
        List<string> names = [.. study.Mechanisms.Select(mechanism => mechanism.Name)];
        return LimitationsTables.SummaryRows(study).Select((row, i) => RowOf(Invariant($"orderings:{i + 1}"),
            row.Label, row.IsDetail ? RowKind.Detail : RowKind.Asked,
            column => row.Cells.ElementAtOrDefault(names.IndexOf(column.Set)) is not { } cell ? null : new(cell.Text)
            {
                Tone = cell.Tone,
                Run = cell.Run is { } run ? new RunKey(result.Scenario, run.Set, run.Seed) : null,
            }));
    }

    private IEnumerable<Row> ListRuleRollouts()
    {
        if (result.RuleRollouts is not { } rollouts) yield break;
        yield return RowOf("rule-rollout:dispute", "runs with a disputed leader", RowKind.Asked, column => rollouts
            .Where(rollout => rollout.Set == column.Set && column.Condition == result.Conditions[0])
            .Select(rollout => HarmRows.ShareOfRuns(rollout.RunsWithDispute, rollout.Runs)).FirstOrDefault());
    }

    private IEnumerable<Row> ListHaltRisks()
    {
        if (result.HaltRisk is not { Estimated: [_, ..] arms }) yield break;
        RowKind own = HaltRiskText.FindOnlyArm(result) is null ? RowKind.Detail : RowKind.Asked;
        foreach (Row row in AtShare("as-written", "", own, own, arm => arm.AsWritten)) yield return row;
        foreach (double share in TabulatedShares)
        {
            string percent = Notation.Risk.Text(share).Text;
            foreach (Row row in AtShare($"at-{percent}", $" if {percent} of chunks change", RowKind.Differing,
                RowKind.Detail, arm => arm.ByShare.FirstOrDefault(risk => risk.Share == share))) yield return row;
        }

        yield return RowOf("critical-chunks", "critical chunks per run (their cap)", RowKind.Detail, column =>
            ArmOf(column) is { } arm ? new(Invariant($"{arm.CriticalChunks:0.##} ({arm.MostCriticalChunks})")) : null);

        ArmHaltRisk? ArmOf(ColumnSource column) =>
            Array.Find(arms, arm => (arm.Set, arm.Condition) == (column.Set, column.Condition));

        Row[] AtShare(
            string code, string suffix, RowKind ofRisk, RowKind ofDowntime, Func<ArmHaltRisk, ShareRisk?> at) =>
        [
            RowOf($"halt-risk:{code}", $"estimated halt risk{suffix}", ofRisk,
                column => ArmOf(column) is { } arm ? CellOf(at(arm)?.Risk, Notation.Risk) : null),
            RowOf($"downtime:{code}", $"expected downtime{suffix}", ofDowntime,
                column => ArmOf(column) is { } arm ? CellOf(at(arm)?.DowntimeSeconds, Notation.Downtime) : null),
        ];
    }

    /// <summary>The risks per upgrade, which weigh the strata's runs by their probability.</summary>
    private IEnumerable<Row> ListRareRisks()
    {
        if (result.RareCause is not { } rare) return [];
        if (rare.Screening is null)
        {
            (RiskOutcome Outcome, string Name)[] outcomes = [(RiskOutcome.Divergence, "a divergence"),
                (RiskOutcome.IncorrectSeal, "an incorrect seal"), (RiskOutcome.Halt, "a halt")];
            Stratum[] strata = [Stratum.WithCause, Stratum.WithoutCause];
            return from harm in outcomes
                   from part in strata
                   where harm.Outcome is RiskOutcome.Divergence
                       || rare.Risks.Any(own => own.Stratum == part && own.Outcome == harm.Outcome && own.Events > 0)
                   select Risk(part, harm.Outcome, $"{harm.Name} {RareCauseText.NameStratum(rare, part)}");
        }

        return [Risk(Stratum.Total, RiskOutcome.Halt, "a halt"),
            Risk(Stratum.Total, RiskOutcome.IncorrectSeal, "an incorrect seal")];

        Row Risk(Stratum stratum, RiskOutcome outcome, string what) => RowOf(
            $"risk:{Strings.NameOf(outcome)}:{Strings.NameOf(stratum)}", $"risk per upgrade of {what}", RowKind.Asked,
            column => rare.Find(column.Set, stratum, outcome) is { } risk ? RiskCell(rare, risk) : null);
    }

    /// <summary>A risk that the runs can only bound is given as that bound.</summary>
    private static Cell RiskCell(RareCauseResult rare, StratumRisk risk)
    {
        FormattedValue value = OrderingRiskText.ValueOf(risk);
        if (rare.Screening is null && (rare.IsTruncated || risk.UnfinishedRuns > 0))
            return risk.Events == 0 ? Cell.Unknown : Cell.Of(value with { Censoring = CensoringKind.AtLeast });
        bool isUpperBound =
            risk.Events == 0 || (rare.Screening is not null && new OrderingRiskText(rare).HasOnlyUpperBound(risk));
        return isUpperBound && value.High is not null ? new($"≤{value.UpperEnd}") { Value = value } : Cell.Of(value);
    }

    /// <summary>The range of an upgrade's estimated divergence over each of its inputs.</summary>
    private IEnumerable<Row> ListInputs()
    {
        if (!AnswerTable.ShowsInputs(result)) return [];
        IReadOnlyList<ScheduleEstimate> all = result.ScheduleEstimates!;
        IEnumerable<Row> ranges = all.SelectMany(estimate => estimate.Inputs, (_, input) => input.Name).Distinct()
            .Select(name => RowOf($"from-schedule:{name}", $"range with other values of {name}", RowKind.Differing,
                column => Find(column) is { } estimate ? RangeOf(estimate, name) : null));
        return ranges.Prepend(RowOf("from-schedule", "diverged execution nodes, estimated", RowKind.Asked,
            column => Find(column) is { } estimate ? new(EstimateText.Percent(estimate.Share).Text) : null));

        ScheduleEstimate? Find(ColumnSource column) => all.FirstOrDefault(estimate => estimate.Set == column.Set);

        static Cell? RangeOf(ScheduleEstimate estimate, string name)
        {
            if (estimate.Inputs.FirstOrDefault(input => input.Name == name) is not { } input) return null;
            (InputLevel low, InputLevel high) = input.LowestAndHighest(estimate.Share);
            (RichText from, RichText until) = (EstimateText.Percent(low.Share), EstimateText.Percent(high.Share));
            return new(from.Equals(until) ? "no effect" : $"{from} to {(input.IsCapped ? "≥" : "")}{until}");
        }
    }

    /// <summary>Each answer under each model variant, and how far the variant shifts it.</summary>
    private IEnumerable<Row> ListSensitivity()
    {
        if (result.Sensitivity is not { } study || AnswerTable.ShowsInputs(result)) yield break;
        foreach ((int i, SensitivityAnswer answer) in SensitivityTopic.InOrder(study)
            .Where(answer => answer.Variants.Append(answer.Assumed).Any(effect => effect.Estimate is not null)).Index())
        {
            MetricFormatter format = SensitivityText.FormatterOf(answer);
            string label = format.Label + (answer.Reference is null ? "" : $", {answer.Set} minus {answer.Reference}");
            yield return RowOf(answer.Metric, label, RowKind.Asked, column => Find(column) switch
            {
                { IsUntested: true } => new(ContrastText.NotTested),
                { Estimate.Censoring: CensoringKind.InPart } => Cell.Halted,
                { Estimate: { } value } effect => Cell.Of(format.Format(value, answer.Reference is not null)) with
                {
                    Verdict = ContrastText.VerdictOf(effect.Verdict ?? VerdictKind.NotMeasured),
                    Severity = effect.Reverses ? 1 : 0,
                    Tone = effect.Reverses ? Tone.Bad : Tone.Plain,
                },
                _ => null,
            });
            yield return RowOf($"{answer.Metric}:shift", "its shift by the variant",
                i == 0 ? RowKind.Asked : RowKind.Detail,
                column => Find(column)?.Shift is { } shift ? Cell.Of(format.Format(shift, isSigned: true)) : null);

            VariantEffect? Find(ColumnSource column) =>
                answer.Variants.Prepend(answer.Assumed).FirstOrDefault(effect => effect.Name == column.Set);
        }
    }

    private IEnumerable<Row> ListRobustness()
    {
        if (result.Robustness is not { } study) yield break;
        yield return RowOf("cases-lost", "cases in which it is beaten, halts or breaks a limit", RowKind.Asked,
            column => new(Invariant($"{study.CountCasesLostBy(column.Set)} of {study.DistinctCases}")));
        foreach (IGrouping<string, WorstCase> metric in study.WorstCases.GroupBy(worst => worst.Metric))
        {
            MetricFormatter format = new(metric.Key, metric.Where(worst => worst.HaltedRuns == 0)
                .Select(worst => worst.Estimate?.Value).Concat(study.Cases[0].Estimates
                    .Where(own => own.Metric == metric.Key).Select(own => own.Estimate?.Value)));
            yield return RowOf(metric.Key, $"{format.Label}, as assumed", RowKind.Asked, column => CellOf(
                study.Cases[0].Estimates.FirstOrDefault(own => (own.Metric, own.Set) == (metric.Key, column.Set))
                    ?.Estimate, format.Notation));
            yield return RowOf($"{metric.Key}:worst-case", $"{format.Label}, worst case", RowKind.Asked, column =>
                Find(column) is { HaltedRuns: > 0 } ? Cell.Halted : CellOf(Find(column)?.Estimate, format.Notation));
            yield return RowOf($"{metric.Key}:where", "that worst case", RowKind.Asked,
                column => Find(column) is { } worst and ({ Estimate: not null } or { HaltedRuns: > 0 })
                    ? new(Heading(worst.Case)) : null);

            WorstCase? Find(ColumnSource column) => metric.FirstOrDefault(worst => worst.Set == column.Set);
        }
    }
}
