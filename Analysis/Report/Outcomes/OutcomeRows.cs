using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>A cell of the report's table "What happened".</summary>
/// <param name="Severity">Orders the cells of one row: the larger, the worse.</param>
internal sealed record OutcomeCell(KeyCell Cell, double Severity, bool IsLowerBound)
{
    /// <param name="run">The run that has this size; null for a typical value.</param>
    /// <param name="eventName">What the cell counts in that run; see <see cref="KeyCell.Event"/>.</param>
    public static OutcomeCell Of(FormattedValue size, RunKey? run = null, string? eventName = null, string remark = "")
    {
        if (size.EndlessWaits is not null) return new(new KeyCell("never"), double.MaxValue, IsLowerBound: false);
        KeyCell cell = new(size.Narrow + remark) { Run = run, Event = eventName };
        return new(cell, size.Value, size.Censoring is CensoringKind.AtLeast);
    }
}

/// <summary>A row of "What happened", with a cell for each set and condition that has its outcome.</summary>
/// <param name="TextWithoutCell">The text for a set and condition that has no cell.</param>
internal sealed record OutcomeRow(
    string Label, IReadOnlyDictionary<FindingScope, OutcomeCell> Cells, Func<FindingScope, string> TextWithoutCell)
{
    /// <summary>Whether it is a kind, a cause or a size of the row above.</summary>
    public bool IsSubRow { get; init; }

    public bool IsLowerBound => Cells.Values.Any(cell => cell.IsLowerBound);
}

/// <summary>Turns findings into the rows of "What happened".</summary>
internal sealed class OutcomeRows(Outcomes outcomes)
{
    public const string Unknown = "unknown";

    private readonly ScenarioResult result = outcomes.Result;

    /// <summary>The number of runs in each set and condition, as each of its findings counted them. That includes runs
    /// without a measurement.</summary>
    private ILookup<FindingScope, int> RunTotalsByScope => field ??= outcomes.All.Where(finding => finding.HasRunCounts)
        .SelectMany(outcome => outcome.Occurrences)
        .ToLookup(occurrence => result.ScopeInSamples(occurrence.Scope),
            occurrence => occurrence.Evidence.OfRuns!.Value);

    public OutcomeRow[] ListAll() =>
        [.. outcomes.All.Where(HasRow).SelectMany(ListRows), .. new MeasureRows(result).List()];

    /// <summary>Whether a finding gets a row that counts its runs. Stalls do not: their one-minute threshold would set
    /// apart sets that stall for 59 and 61 s. The rows of the stages give their lengths instead.</summary>
    public static bool HasRow(FindingGroup outcome) =>
        outcome is { HasRunCounts: true, Rule.Rank: not OutcomeRank.Stall };

    private IEnumerable<OutcomeRow> ListRows(FindingGroup outcome)
    {
        IEnumerable<OutcomeRow> counts = ProblemRows.List(result, outcome).Select(MakeCountRow);

        if (outcome.Rule.Rate == CountedRate.DivergedRuns && !outcome.IsLate) counts = counts.Concat(ListRejoins());

        // MeasureRows already counts the refused and the lost transactions.
        if (outcome.Rule.Size is not { } size || outcome.Code is LossFindings.Code) return counts;
        var sizes = outcome.Occurrences.Where(occurrence => size.Read(occurrence) is not null)
            .GroupBy(occurrence => result.ScopeInSamples(occurrence.Scope), occurrence => size.Read(occurrence)!)
            .ToDictionary(group => group.Key, group => OutcomeCell.Of(FormattedValue.Largest(group)));
        return sizes.Count == 0 ? counts : counts.Append(new(size.RowLabel, sizes, _ => "-") { IsSubRow = true });

        OutcomeRow MakeCountRow(ProblemRow row) =>
            new(row.Label, row.CountByScope.ToDictionary(count => count.Key, count => CellOf(row, count.Value)),
                SayNoRun)
            { IsSubRow = row.IsSubRow };

        string SayNoRun(FindingScope scope) =>
            CanShow(outcome, scope) ? Invariant($"0 of {CountJudgedRuns(outcome, scope)}") : Unknown;
    }

    /// <summary>The row of diverged rejoins. There is none if the scenario asks for a verdict, as Results then has
    /// it.</summary>
    private IEnumerable<OutcomeRow> ListRejoins()
    {
        Dictionary<FindingScope, DivergenceArm?> arms =
            result.Samples.ToDictionary(sample => sample.Scope, sample => result.FindArm(sample.Scope));
        CountedRate? rejoins = arms.Values.OfType<DivergenceArm>().Select(arm => HarmFacts.FindRejoins(result, arm))
            .OfType<CountedRate>().FirstOrDefault();
        if (rejoins is null || result.AsksVerdict) yield break;
        Dictionary<FindingScope, OutcomeCell> cells = (
            from pair in arms
            let count = pair.Value is null ? null : rejoins.CountIn(pair.Value)
            where count is not null
            let isLowerBound = count.Censored > 0
            let text = Invariant($"{(isLowerBound ? "≥" : "")}{count.Events} of {count.Total}")
            select (pair.Key, new OutcomeCell(new KeyCell(text), count.Events, isLowerBound))).ToDictionary();
        yield return new OutcomeRow("rejoins of execution nodes", cells, _ => "-") { IsSubRow = true };
    }

    private OutcomeCell CellOf(ProblemRow row, RunCount count)
    {
        bool isSevere = !row.IsSubRow && row.Finding.Severity <= FindingSeverity.Critical;
        string text = Invariant($"{(count.IsLowerBound ? "≥" : "")}{count.Runs} of {count.OfRuns}");
        if (ProblemLabels.IsAboutOneRun(result) && RunTotalsByScope.All(runs => runs.Max() == 1)) text = "yes";
        KeyCell cell = new(text, isSevere ? Tone.Bad : Tone.Plain) { Run = count.Example, Event = row.Event };
        return new OutcomeCell(cell, count.Share, count.IsLowerBound);
    }

    /// <summary>Whether the scope's runs would have shown the outcome. One that violated an invariant shows no
    /// other.</summary>
    private bool CanShow(FindingGroup outcome, FindingScope scope) =>
        CountJudgedRuns(outcome, scope) > 0
        && result.OutcomesOf(scope)?.Unobserved.Contains(outcome.Code) is not true;

    /// <summary>The runs that could have an outcome. For an error or a halt, runs without a measurement count
    /// too.</summary>
    private int CountJudgedRuns(FindingGroup outcome, FindingScope scope) =>
        outcome is { Severity: FindingSeverity.Error } or { Rule.Rank: OutcomeRank.Halt }
            ? RunTotalsByScope[scope].Append(result.OutcomesOf(scope)?.Runs ?? 0).Max()
            : result.OutcomesOf(scope)?.Runs ?? 0;
}
