using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The main picture of a divergence study: a square per set and seed, coloured by outcome, above charts of the
/// heights that one diverged node executed.</summary>
/// <param name="Groups">The sets under each condition.</param>
/// <param name="Panes">That node's chart in a set in which it did not diverge, if there is one, and then in the set in
/// which it did. Empty if no execution node diverged, or the records lack the heights.</param>
internal sealed record DivergencePicture(
    string Title, IReadOnlyList<SeedGroup> Groups, IReadOnlyList<TimeChart> Panes) : Chart
{
    /// <summary>With more seeds, a bar of the outcomes replaces the squares.</summary>
    public const int MaxSquares = 40;

    /// <summary>The legend: the outcomes that occur.</summary>
    public IReadOnlyList<RunOutcome> Keys => [.. Groups.SelectMany(group => group.Rows).SelectMany(row => row.Parts)
        .Select(part => part.Outcome).Distinct().OrderBy(outcome => outcome.SortKey)];

    /// <summary>The picture of a study of orderings, in which each square is an ordering.</summary>
    public static DivergencePicture Draw(string scenario, LimitationsResult orderings) =>
        new("Divergence by mechanism and ordering",
            [new SeedGroup("", [.. orderings.Mechanisms.Select(mechanism => SeedRow.Count(scenario, mechanism))])], []);

    /// <summary>The picture of an upgrade's runs, and of their control; null if no run is counted.</summary>
    public static DivergencePicture? Draw(ScenarioResult result, Table table, RecordedRuns runs)
    {
        DivergenceArm[] arms = [.. result.Divergence!.Arms.Where(arm => arm.Runs > 0)];
        if (arms is []) return null;
        ulong[] seeds = [.. arms.SelectMany(arm => arm.CountedRuns).Select(run => run.Key.Seed).Distinct().Order()];
        ulong[] seedsWithSquare = seeds.Length > MaxSquares ? [] : seeds;
        var byCondition = arms.ToLookup(arm => arm.Condition ?? result.Conditions[0]);
        SeedGroup[] groups = [.. byCondition.Select(same => new SeedGroup(
            byCondition.Count > 1 ? BugTable.Heading(result, same.Key) : "",
            [.. same.Select(arm => SeedRow.Count(Series.LabelOf(result, arm.Set), arm, seedsWithSquare))]))];
        if (result.Control?.Result.Divergence?.Arms is [{ Runs: > 0 } control] && groups is [{ Rows: [var own] }])
        {
            IEnumerable<SeedRow> rows = table.Columns.Select(column => column.IsControl
                ? SeedRow.Count(column.Heading, control, seedsWithSquare) with { Set = null }
                : own with { Label = column.Heading });
            groups = [new SeedGroup("", [.. rows])];
        }

        return new DivergencePicture(seedsWithSquare is [] ? "Runs of each set, by outcome"
            : "Divergence by set and seed",
            groups, NodeHeights.Compare(result, runs));
    }
}

/// <summary>The sets under one condition.</summary>
/// <param name="Title">The condition; empty without conditions.</param>
internal sealed record SeedGroup(string Title, IReadOnlyList<SeedRow> Rows);

/// <summary>The runs of one set under one condition.</summary>
/// <param name="Scenario">The scenario's name in commands, with the condition.</param>
/// <param name="Set">Null for the control, whose runs cannot be replayed.</param>
/// <param name="Text">The counts.</param>
/// <param name="Squares">One for each seed of the study, or null where the set lacks it. Empty for a bar.</param>
/// <param name="Parts">The runs by outcome, the gravest first.</param>
internal sealed record SeedRow(string Label, string Scenario, string? Set, string Text,
    IReadOnlyList<SeedSquare?> Squares, IReadOnlyList<OutcomeCount> Parts)
{
    /// <summary>The row of an arm, with a square for each of some seeds.</summary>
    public static SeedRow Count(string label, DivergenceArm arm, ulong[] seeds)
    {
        // A set that cannot diverge has no unknown runs, even if they were cut short.
        bool mayHideDivergence = CountedRate.DivergedRuns.CountIn(arm)!.Censored > 0;
        SeedSquare[] runs = [.. arm.CountedRuns.Select(run =>
            new SeedSquare(Invariant($"seed {run.Key.Seed}"), arm.Set, run.Key.Seed, OutcomeOf(run)))];
        return new SeedRow(label, arm.Scenario, arm.Set, CountsText(arm, mayHideDivergence),
            [.. seeds.Select(seed => Array.Find(runs, run => run.Seed == seed))], CountOutcomes(runs));

        RunOutcome OutcomeOf(CountedRun run) => new(run.HasDiverged, run.IsHalted, run.HasIncorrectSeal,
            IsUnknown: mayHideDivergence && run.DivergenceCount.Censored > 0 && !HasDivergedOutside(run))
        { HasDivergedOutside = HasDivergedOutside(run) };
    }

    /// <summary>The row of a mechanism, with a square for its worst run in each ordering.</summary>
    public static SeedRow Count(string scenario, MechanismResult mechanism)
    {
        SeedSquare?[] squares = [.. Ordering.All.Select(ordering =>
            mechanism.Orderings.FirstOrDefault(result => result.Ordering == ordering) is { } orderingResult
                ? SquareOf(orderingResult) : null)];
        int stuck = mechanism.OrderingsWith(OrderingOutcome.Stuck).Length;
        string counts =
            Invariant($"{mechanism.OrderingsWith(OrderingOutcome.Diverges).Length} of {mechanism.Orderings.Count} ")
            + (stuck == 0 ? "diverged" : Invariant($"diverged, {stuck} stuck"));
        string label = ArmLabels.WithFlowGoMark(mechanism.Name, mechanism.InFlowGo is not FlowGoSupport.No);
        return new SeedRow(label, scenario, mechanism.Name, counts, squares,
            CountOutcomes(squares.OfType<SeedSquare>()));
    }

    private static bool HasDivergedOutside(CountedRun run) =>
        !run.HasDiverged && run.Cases.Any(windowed => windowed.Case.Divergence is not null);

    private static SeedSquare SquareOf(OrderingResult result)
    {
        bool isStuck = result.Outcome is OrderingOutcome.Stuck;
        RunOutcome outcome = new(HasDiverged: result.Outcome is OrderingOutcome.Diverges, IsHalted: isStuck,
            HasIncorrectSeal: false, IsUnknown: false);
        return new SeedSquare(LimitationsTables.Label(result.Ordering), result.Run.Set, result.Run.Seed,
            isStuck ? outcome with { Text = "stuck" } : outcome);
    }

    private static OutcomeCount[] CountOutcomes(IEnumerable<SeedSquare> runs) => [.. runs.CountBy(run => run.Outcome)
        .OrderByDescending(same => same.Key.SortKey).Select(same => new OutcomeCount(same.Key, same.Value))];

    private static string CountsText(DivergenceArm arm, bool isLowerBound)
    {
        List<string> counts =
            [Invariant($"{(isLowerBound ? "≥" : "")}{arm.RunsWithDivergence.Events} of {arm.Runs} diverged")];
        int outside = arm.CountedRuns.Count(HasDivergedOutside);
        if (outside > 0) counts.Add(Invariant($"{outside} more outside the window"));
        if (arm.RunsHalted.Events > 0) counts.Add(Invariant($"{arm.RunsHalted.Events} halted"));
        if (arm.RunsWithWrongSeal.Events > 0)
            counts.Add(Invariant($"{arm.RunsWithWrongSeal.Events} sealed incorrectly"));
        return string.Join(", ", counts);
    }
}

/// <summary>One run in the picture.</summary>
/// <param name="Name">Its seed or its ordering, in words.</param>
internal sealed record SeedSquare(string Name, string Set, ulong Seed, RunOutcome Outcome);

internal sealed record OutcomeCount(RunOutcome Outcome, int Runs);

/// <summary>What happened in the observation window of a run.</summary>
/// <param name="IsUnknown">Whether no node diverged, but a halt or the window's end came first.</param>
internal sealed record RunOutcome(bool HasDiverged, bool IsHalted, bool HasIncorrectSeal, bool IsUnknown)
{
    /// <summary>Whether nodes diverged only outside the observation window.</summary>
    public bool HasDivergedOutside { get; init; }

    /// <summary>The outcome in words, such as <c>diverged, halted</c>, unless another text is set.</summary>
    public string Text
    {
        get
        {
            List<string> facts = [DivergenceText];
            if (IsHalted) facts.Add("halted");
            if (HasIncorrectSeal) facts.Add("incorrect seal");
            return field ?? string.Join(", ", facts);
        }

        init;
    }

    /// <summary>Sorts the harmless outcome first.</summary>
    internal (bool, bool, bool, bool, bool) SortKey =>
        (HasDiverged, HasIncorrectSeal, IsHalted, HasDivergedOutside, IsUnknown);

    private string DivergenceText => this switch
    {
        { HasDiverged: true } => "diverged",
        { HasDivergedOutside: true } => "diverged outside the window",
        { IsUnknown: true } => "divergence unknown",
        _ => "no divergence",
    };
}
