using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>A cell of "What happened".</summary>
/// <param name="Gravity">It orders the cells of one row.</param>
internal sealed record OutcomeCell(KeyCell Cell, double Gravity, bool IsLowerBound);

/// <summary>A row of "What happened", with a cell for each set and condition that has its outcome.</summary>
/// <param name="Otherwise">The text of any other cell.</param>
internal sealed record OutcomeRow(
    string Label, IReadOnlyDictionary<FindingScope, OutcomeCell> Cells, Func<FindingScope, string> Otherwise)
{
    /// <summary>Whether it is a kind, a cause or a size of the row above.</summary>
    public bool IsPart { get; init; }

    public bool IsLowerBound => Cells.Values.Any(cell => cell.IsLowerBound);
}

/// <summary>Turns outcomes and waits into the rows of "What happened".</summary>
internal sealed class OutcomeRows(Outcomes outcomes)
{
    private const string Unknown = "unknown", Unmeasured = "-";

    private readonly ScenarioResult result = outcomes.Result;

    /// <summary>The runs of each set and condition that has an outcome, with those that have no measurement.</summary>
    private ILookup<FindingScope, int> Totals => field ??= outcomes.All.Where(one => one.CountsRuns)
        .SelectMany(outcome => outcome.Occurrences)
        .ToLookup(one => result.AsSampled(one.Scope), one => one.Evidence.OfRuns!.Value);

    /// <param name="hasWaits">Whether the scenario names no metric.</param>
    public OutcomeRow[] All(bool hasWaits)
    {
        IEnumerable<OutcomeRow> rows = outcomes.All.Where(one => one.CountsRuns)
            .SelectMany(one => hasWaits ? WithoutRetoldSize(one) : OfOutcome(one));
        if (!hasWaits) return [.. rows];
        Achievements plan = new(result);
        IEnumerable<OutcomeRow> times = WaitQuantile.Find(result).Concat(WaitQuantile.OfFinality(outcomes))
            .SelectMany(OfWaits)
            .Append(OfTimes("Time of the activation", plan.Activations))
            .Append(OfTimes("Return to the epoch's schedule", plan.Recoveries))
            .Append(OfTimes("Recovery after the disturbance", plan.CatchUps));
        return [.. rows, .. times.Where(row => row.Cells.Count > 0)];
    }

    private static IEnumerable<OutcomeRow> OfWaits(WaitQuantile waits)
    {
        string period = waits.Each.Any(wait => RunPeriods.Has(wait.Worst.Metric)) ? ", worst period" : "";
        string label = MetricFormatter.Capitalized(waits.Latency.Called) + period;
        yield return OfTimes(label, waits.Each.Select(one => one.Worst));
        yield return OfTimes("before the disturbance", waits.Each.Select(one => one.Before)) with { IsPart = true };
        yield return OfTimes("after the recovery", waits.Each.Select(one => one.After)) with { IsPart = true };
    }

    private static OutcomeRow OfTimes(string label, IEnumerable<TypicalTime?> times) => new(label,
        times.OfType<TypicalTime>().ToDictionary(one => one.Sample.Scope, one => CellOf(one.Median)), _ => Unmeasured);

    private static OutcomeCell CellOf(Figure size, string remark = "", RunKey? run = null) => size.Never is null
        ? new(new KeyCell(size.Narrow + remark) { Run = run }, size.Value, size.Bound is Bound.AtLeast)
        : new(new KeyCell("never"), double.MaxValue, IsLowerBound: false);

    /// <summary>Two sizes of the same transactions, over different periods, would read as two losses.</summary>
    private IEnumerable<OutcomeRow> WithoutRetoldSize(Diagnostic outcome) => OfOutcome(outcome).Select(row =>
        row.IsPart || outcome.Rule.Rank is not OutcomeRank.Losses || !outcome.Occurrences.All(outcome.Rule.IsRetold)
            ? row
            : row with { Label = $"{outcome.Rule.Label} [{outcome.Code}]" });

    private IEnumerable<OutcomeRow> OfOutcome(Diagnostic outcome)
    {
        if (outcome.Rule.Size is { Row: null }) return [OfStalls(outcome)];
        IEnumerable<OutcomeRow> counts = ProblemRows.Of(result, outcome).Select(row =>
            new OutcomeRow(row.Label, row.Counts.ToDictionary(one => one.Key, one => CellOf(row, one.Value)),
                scope => CanShow(outcome, scope) ? Invariant($"0 of {Judged(outcome, scope)}") : Unknown)
            { IsPart = row.IsPart });

        // With one set and condition, the label has the size already.
        if (outcome.Rule.Size?.Row is not { } label || result.Samples.Count == 1) return counts;
        return counts.Append(OfSizes(label, outcome, _ => "") with { IsPart = true });
    }

    /// <summary>The label names the stage if all sets share it, and otherwise each cell does.</summary>
    private OutcomeRow OfStalls(Diagnostic outcome)
    {
        bool hasHalt = outcomes.All.Any(one => one.Rule.Rank is OutcomeRank.Halt);
        (string label, string aside) =
            (outcome.Rule.Label!, hasHalt && outcome.Rule != OtherOutcomes.Pause ? ", apart from halts" : "");
        return outcome.Occurrences.Select(outcome.Rule.KindOf).Distinct().ToArray() is [var stage]
            ? OfSizes($"{label} of {stage}{aside}", outcome, _ => "")
            : OfSizes(label + aside, outcome, one => $" ({outcome.Rule.KindOf(one)})");
    }

    private OutcomeRow OfSizes(string label, Diagnostic outcome, Func<Occurrence, string> remark) => new(label,
        outcome.Occurrences.GroupBy(one => result.AsSampled(one.Scope), (_, own) => own.MaxBy(one => one.Size!.Value)!)
            .ToDictionary(one => result.AsSampled(one.Scope),
                one => CellOf(one.Size!, remark(one), one.Longest?.Run.Key)),
        scope => CanShow(outcome, scope) ? SymptomText.None : Unknown);

    private OutcomeCell CellOf(ProblemRow row, RunCount count)
    {
        bool isGrave = !row.IsPart && row.Finding.Severity <= FindingSeverity.Critical;
        string text = Invariant($"{(count.IsLowerBound ? "≥" : "")}{count.Runs} of {count.OfRuns}");
        if (ProblemLabels.IsOfOneRun(result) && Totals.All(runs => runs.Max() == 1)) text = "";
        KeyCell cell = new(text, isGrave ? Tone.Bad : Tone.Plain) { Run = count.Example };
        return new OutcomeCell(cell, count.Share, count.IsLowerBound);
    }

    private IReadOnlyList<Measurement> RunsOf(FindingScope scope) =>
        result.SamplesOf(scope.Set!).FirstOrDefault(sample => sample.Scope == scope)?.Runs ?? [];

    /// <summary>A run that violated an invariant has no other result.</summary>
    private bool CanShow(Diagnostic outcome, FindingScope scope) =>
        Judged(outcome, scope) > 0 && RunsOf(scope).All(outcome.Rule.CanShow);

    private int Judged(Diagnostic outcome, FindingScope scope) =>
        outcome is { Severity: FindingSeverity.Error } or { Rule.Rank: OutcomeRank.Halt }
            ? Totals[scope].Append(RunsOf(scope).Count).Max()
            : RunsOf(scope).Count;
}
