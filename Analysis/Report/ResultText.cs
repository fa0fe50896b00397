using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>The one wording of a result, shared by the terminal, Markdown, HTML and JSON.</summary>
public static class ResultText
{
    /// <summary>The statement of a result.</summary>
    /// <param name="result">The result.</param>
    /// <param name="isShort">Whether long lists of failures and sets are cut, as for a screen.</param>
    public static Statement Of(ScenarioResult result, bool isShort = true)
    {
        result = new ArmLabels(result).Labelled();
        Statement statement = Body(result, isShort).WithOutages(result);
        string[] missing = result.Runs < result.PlannedRuns && result.Divergence is null
            ? [Invariant($"{result.Runs} of {result.PlannedRuns} planned runs have a result.")]
            : [];
        // Without the scenario file, even the times of the halts may not be real ones.
        ILookup<bool, NotStored> leads = (result.NotStored ?? []).ToLookup(gap => gap <= NotStored.TimeCompression);
        return statement with
        {
            Title = result.Question.Length > 0 ? $"{result.Scenario}: {result.Question}" : result.Scenario,
            Size = statement.Size.Length > 0 ? statement.Size : Size(result),
            Details = [.. statement.Details,
                .. ResultTables.IsAboutTransactions(result) ? [ResultTables.TwoClocks] : (string[])[]],
            // Halts lead, and a divergence result words its own.
            Failures =
            [
                .. NotStoredText.Lines(leads[true]),
                .. ProblemText.Lines(result, problem => problem.Kind < ProblemKind.ExpectationMissed, isShort),
                .. statement.Failures,
                .. ProblemText.Lines(result, problem => problem.Kind >= ProblemKind.ExpectationMissed, isShort),
                .. LimitWarnings.Lines(result, isShort),
            ],
            Notes = [.. NotStoredText.Lines(leads[false]), .. missing, .. statement.Notes],
        };
    }

    /// <summary>The same result with the first sentence of its statement.</summary>
    public static ScenarioResult WithAnswer(ScenarioResult result) => result with { Answer = Of(result).Answer };

    /// <summary>One line for the summary of a file: the kinds of failure, then the answer.</summary>
    public static string Summary(ScenarioResult result) =>
        string.Concat(Triage.Of(result).Labels.Select(label => $"{label.Text}; "))
        + (result is { Divergence: { } divergence, PrimaryMetrics.Count: 0, Arms.Count: 0, Map: null }
            ? ByArm(divergence)
            : Of(result).Answer);

    /// <summary>Its place in that summary, the lowest first: failures, halts, divergence, exposure, the rest.</summary>
    public static int Rank(ScenarioResult result) => Triage.Of(result).Rank;

    /// <summary>Without a primary metric, divergence is the question of a scenario with an upgrade.</summary>
    internal static bool AsksForDivergence(ScenarioResult result) =>
        result is { Divergence: not null, Map: null, Kind: <= StudyKind.Divergence }
            and ({ PrimaryMetrics.Count: 0 } or { Arms.Count: > 0 });

    private static Statement Body(ScenarioResult result, bool isShort)
    {
        if (result.Runs == 0) return new Statement("No run has a result.");
        if (result is { Estimates.Count: 0, NotStored: [NotStored.ScenarioFile, ..] })
            return new Statement("These runs have no answer without their scenario file.");
        if (result is { Arms.Count: > 0, Kind: StudyKind.Divergence, Divergence: not null })
            return new ArmText(result).Of(isShort);
        Statement own = result switch
        {
            { RareCause: { } risks } => RareCauseText.Of(risks, isShort),
            { Limitations: { } table } => LimitationsText.Of(result, table, isShort),
            { Map: { } map } => MapText.Of(map),
            { Tune: { } tune } => new TuneText(result, tune).Of(isShort),
            { Sensitivity: { } sensitivity } => SensitivityStatement.Of(result, sensitivity, isShort),
            { Robustness: { } robustness } => RobustnessStatement.Of(result, robustness, isShort),
            { Estimates.Count: 0 } => new Statement("") { Tables = ScoreTables(result.Scoreboard) },
            { Committees: { } committees } => new CommitteeText(result, committees).Of(isShort),
            { Sets.Count: 1 } => SingleSetText.Of(result),
            _ => DecisionText.Of(result, isShort),
        };
        if (result.Divergence is not { } divergence) return own;
        Statement rates = DivergenceAnswer.Of(divergence, isShort).WithImpact(divergence);
        if (!AsksForDivergence(result)) return own.Then(rates);
        return rates.Then(own with { Answer = "", Details = [.. ExpectationText.Tally(result)], Notes = [] });
    }

    private static string Size(ScenarioResult result) =>
        (result.Committees is { } all ? Invariant($"{all.Min(one => one.ConsensusNodes)} to ")
            + Invariant($"{all.Max(one => one.ConsensusNodes)} consensus nodes, ")
            : result.Nodes > 0 ? Invariant($"{result.Nodes} nodes, ") : "")
        + (result.Sets.Count > 1
            ? $"{Count(result.Sets.Count, result.Kind is StudyKind.Map or StudyKind.Grid ? "cell" : "set")} x "
            : "")
        + (result.Conditions.Count > 1 ? $"{Count(result.Conditions.Count, "condition")} x " : "")
        + Count(result.Seeds, "seed");

    private static SummaryTable[] ScoreTables(IReadOnlyList<ScoreResult> scores) => scores.Count == 0 ? [] :
    [
        new SummaryTable("Seeds that meet each criterion",
            ["", .. scores.Select(score => score.Strategy).Distinct(StringComparer.Ordinal)],
            [
                .. scores.GroupBy(score => score.Criterion, StringComparer.Ordinal).Select(criterion => (string[])
                    [criterion.Key, .. criterion.Select(score =>
                        Invariant($"{score.Met}/{score.Seeds} {score.Verdict}"))]),
            ], []),
    ];
}
