using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The rows that count the runs with each finding, and that give each stage's longest gap.</summary>
internal sealed class HarmRows(Outcomes outcomes, ColumnSource[] columns)
{
    private readonly ScenarioResult result = outcomes.Result;

    /// <summary>The number of runs in each set and condition, as each of its findings counted them. That includes runs
    /// without a measurement.</summary>
    private readonly ILookup<FindingScope, int> runTotals = outcomes.All.Where(finding => finding.HasRunCounts)
        .SelectMany(finding => finding.Occurrences)
        .ToLookup(found => outcomes.Result.ScopeInSamples(found.Scope), found => found.Evidence.OfRuns!.Value);

    /// <summary>Stalls have no count: their one-minute threshold would set apart sets that stall for 59 and 61 s. The
    /// gaps give their lengths instead.</summary>
    public IEnumerable<Row> List() => outcomes.All
        .Where(finding => finding is { HasRunCounts: true, Rule.Rank: not OutcomeRank.Stall }).Select(CountRuns)
        .Concat(StageStalls.Stages.Select(ListGaps).OfType<Row>()
            .OrderByDescending(row => row.Cells.Max(cell => cell.Severity)));

    /// <summary>Each column's worst cell. No command opens a control's run, which has the key of the set's.</summary>
    public static Cell[] WorstCells(ColumnSource[] columns, Func<FindingScope, Cell> cellOf) =>
        Array.ConvertAll(columns, column =>
        {
            Cell worst =
                column.Scopes.Select(cellOf).MaxBy(cell => (cell.Severity, cell == Cell.Unknown)) ?? Cell.Empty;
            return column.Column.IsControl ? worst with { Run = null } : worst;
        });

    private Row CountRuns(FindingGroup finding)
    {
        Dictionary<FindingScope, RunCount> counts = ProblemRows.CountByScope(result, finding.Occurrences);
        ILookup<FindingScope, FormattedValue?> sizes = finding.Occurrences
            .ToLookup(found => result.ScopeInSamples(found.Scope), found => finding.Rule.Size?.Read(found));
        Occurrence[] all = [.. finding.Occurrences];
        string label = finding.Rule.RowLabel?.Invoke(all) ?? ProblemLabels.NameWithoutSize(finding, all);
        int? gravity = GravityOf(finding);
        return new Row(finding.Code, finding.IsLate ? LateFindings.Label(label) : label,
            gravity is null ? RowKind.Detail : RowKind.Harm,
            WorstCells(columns, scope => NameStratum(CellOf(scope), scope)))
        { Gravity = gravity, RemarkLabel = finding.Rule.Size?.RowLabel ?? "" };

        Cell CellOf(FindingScope scope)
        {
            int judged = CountJudgedRuns(finding, scope);
            if (!counts.TryGetValue(scope, out RunCount? count))
            {
                SampleOutcomes? sample = result.OutcomesOf(scope);
                if (judged == 0 || sample?.Unobserved.Contains(finding.Code) is true) return Cell.Unknown;
                if (finding.Rule.Symptom is SymptomKind.OffSchedule && sample is { OffsetDrifts: > 0 })
                {
                    Cell drifts = ShareOfRuns(sample.OffsetDrifts, judged);
                    return drifts with { Text = $"not on average ({drifts.Text})" };
                }

                // As a column's worst cell, it holds for all strata, whose runs do not add up.
                return result.RareCause is null ? ShareOfRuns(0, judged) : new Cell("none");
            }

            Cell cell = ShareOfRuns(count.Runs, count.OfRuns, count.IsLowerBound);
            FormattedValue[] own = [.. sizes[scope].OfType<FormattedValue>()];
            return cell with
            {
                Remark = own is [] ? "" : FormattedValue.Largest(own).Narrow.Text,
                Severity = count.Share,
                Tone = Tone.Bad,
                Run = count.Example,
                Event = finding.Code,
            };
        }
    }

    /// <summary>A harm in a study of a rare cause says which stratum had it.</summary>
    private Cell NameStratum(Cell cell, FindingScope scope)
    {
        if (cell.Severity == 0 || result.RareCause is not { } rare || rare.Screening is { Strata.Count: <= 1 })
            return cell;
        string stratum = scope.LostNodes is null ? RareCauseText.NameStratum(rare, scope.Stratum)
            : $"{scope.LostNodes} nodes predicted lost";
        return cell with { Text = $"{cell.Text}, {stratum}" };
    }

    /// <summary>For instance <c>3 of 10</c>, with the share's interval; <c>yes</c> or <c>no</c> for one run.</summary>
    public static Cell ShareOfRuns(int events, int runs, bool isLowerBound = false)
    {
        if (runs == 0) return Cell.Empty;
        FormattedValue share = FormattedValue.Of(Frequency.OfRuns(Enumerable.Range(0, runs).Select(i => i < events)))!;
        return runs == 1 ? new(events > 0 ? "yes" : "no") { Value = share.WithInterval(isShown: false) }
            : new(Invariant($"{(isLowerBound ? "≥" : "")}{events} of {runs}")) { Value = share };
    }

    /// <summary>Null for a finding that other rows show better: a broken limit, or a loss that they count or
    /// explain.</summary>
    private int? GravityOf(FindingGroup finding) => finding switch
    {
        { Severity: FindingSeverity.Error } => -1,
        // A limit can be met although some runs break it.
        { Code: "limit" } when !result.Bounds.Any(bound => bound.Verdict is BoundVerdict.Missed) =>
            (int)OutcomeRank.Losses,
        { Rule.Rank: null } or { Code: LossFindings.Code } => null,
        { Rule.Rank: OutcomeRank.Losses } when !outcomes.Reported.Any(other => other.Code == finding.Code) => null,
        // Wrong rules without a divergence harmed nobody yet.
        { Rule.Concern: Concern.Exposure } => (int)OutcomeRank.Losses + 1,
        _ => (int)finding.Rule.Rank,
    };

    /// <summary>The runs that could have an outcome. For an error or a halt, runs without a measurement count
    /// too.</summary>
    private int CountJudgedRuns(FindingGroup finding, FindingScope scope) =>
        finding is { Severity: FindingSeverity.Error } or { Rule.Rank: OutcomeRank.Halt }
            ? runTotals[scope].Append(result.OutcomesOf(scope)?.Runs ?? 0).Max()
            : result.OutcomesOf(scope)?.Runs ?? 0;

    /// <summary>The row of a stage; null if no run had a gap in it.</summary>
    private Row? ListGaps(StalledStage stage)
    {
        if (!result.Outcomes.Any(sample => sample.Stalls.Any(stalls => stalls.Stage == stage))) return null;

        // Execution counts as stalled while too few nodes execute for a seal, even if one still does.
        string name = stage is StalledStage.Execution ? "sealable execution" : Strings.NameOf(stage);
        return new Row($"gap:{Strings.NameOf(stage)}", $"Longest gap in {name}", RowKind.Harm,
            WorstCells(columns, scope => NameStratum(GapOf(result.OutcomesOf(scope), stage), scope)))
        { Gravity = (int)OutcomeRank.Stall, RemarkLabel = "runs with over 10 s" };
    }

    private static Cell GapOf(SampleOutcomes? sample, StalledStage stage)
    {
        StageStalls[] gaps = [.. sample?.Stalls.Where(stalls => stalls.Stage == stage) ?? []];
        if (gaps.MaxBy(stalls => stalls.Longest.Seconds) is not { Longest: var longest } own)
        {
            return sample is not { ShowsStalls: true } ? Cell.Unknown
                : Cell.Of(new(Stall.ShortestReported.TotalSeconds, Notation.Seconds, CensoringKind.AtMost));
        }

        // A shorter gap that was still open might have become the longest.
        Cell cell = Cell.Of(FormattedValue.Longest(gaps.SelectMany(stalls => stalls.Causes)
            .SelectMany(cause => cause.LongestPerRun, (_, stall) => stall.Length)));
        int runs = gaps.SelectMany(stalls => stalls.Causes)
            .SelectMany(cause => cause.LongestPerRun, (_, stall) => stall.Run).Distinct().Count();
        string planned = longest switch
        {
            { IsPlanned: true } => ", planned",
            { PlannedSeconds: >= 1 } => $", {FormattedValue.Duration(longest.PlannedSeconds).Narrow} planned",
            _ => "",
        };
        return cell with
        {
            Text = cell.Text + planned,
            Remark = runs < sample!.Runs ? Invariant($"{runs} of {sample.Runs}") : "",
            Severity = longest.Seconds,
            Tone = longest.IsPlanned ? Tone.Plain : Tone.Bad,
            Run = longest.Run,
            Event = StallText.NameEvent(stage, own.IsPlanned),
        };
    }
}
