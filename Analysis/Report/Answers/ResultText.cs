using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>The single source of a result's wording for terminal, Markdown, HTML and JSON.</summary>
public static class ResultText
{
    /// <summary>Builds a result's summary.</summary>
    /// <param name="isShort">Whether to truncate long lists of failures and sets.</param>
    public static Statement Of(ScenarioResult result, bool isShort = true)
    {
        ArmLabels labels = new(result);
        ScenarioResult labelled = labels.Labelled();
        Diagnostic[] diagnostics = FindingCatalogue.Of(labelled, isShort);
        Statement statement = Body(labelled, isShort);
        // The report's conclusion may be quoted alone, so mark each set in it that flow-go lacks.
        if (labels.Marked() is { } marked) statement = statement with { Answer = Body(marked, isShort).Answer };
        statement = statement.WithHaltRisk(labelled).WithOutages(labelled).WithRules(labelled).WithOverrides(labelled);
        return statement with
        {
            Answer = WithHarms(labelled, statement, Qualified(labelled, statement.Answer, diagnostics)),
            Title = result.Question.Length > 0 ? $"{result.Scenario}: {result.Question}" : result.Scenario,
            Size = statement.Size.Length > 0 ? statement.Size : Size(result),
            Tables = new SetDescriptions(result).Noted(statement.Tables),
            Notes = [.. statement.Notes, .. EstimateText.Notes(labelled)],
            Details = [.. statement.Details, .. EstimateText.Deciding(labelled),
                .. JoinerText.Lines(result.Joiners ?? []),
                .. ResultTables.IsAboutTransactions(result) ? [ResultTables.TwoClocks] : (string[])[]],
            Minor = [.. statement.Minor, .. EstimateText.Deciding(labelled), ResultTables.TwoClocks,
                .. JoinerText.Lines(result.Joiners?.Where(one => !JoinerText.IsFarOff(one)) ?? [])],
            Diagnostics = diagnostics,
        };
    }

    /// <summary>A copy of the result with its conclusion, findings and qualifiers filled in.</summary>
    public static ScenarioResult WithAnswer(ScenarioResult result) =>
        Qualification.Applied(result) with { Answer = Of(result).Answer, Findings = FindingsOf(result) };

    /// <summary>A result's findings, most severe first.</summary>
    public static IReadOnlyList<ResultFinding> FindingsOf(ScenarioResult result)
    {
        ArmLabels labels = new(result);
        ScenarioResult labelled = labels.Labelled();
        return [.. FindingCatalogue.Of(labelled, isShort: false)
            .SelectMany(one => one.Findings(labelled, labels.SetOf))];
    }

    /// <summary>One line for the summary of a file: the kinds of failure, then the report's conclusion.</summary>
    public static string Summary(ScenarioResult result) =>
        string.Concat(Triage.Of(result).Labels.Select(label => $"{label.Text}; "))
        + (result is { Divergence: { } divergence, PrimaryMetrics.Count: 0, Arms.Count: 0, Map: null }
            ? ByArm(divergence)
            : Of(result).Answer);

    /// <summary>
    /// A scenario's sort key, lowest first: failures, halts, divergence, wrong software version without divergence, the
    /// rest.
    /// </summary>
    public static int Rank(ScenarioResult result) => Triage.Of(result).Rank;

    /// <summary>
    /// Whether the report leads with divergence: it does in an upgrade study, and in any other upgrade scenario without
    /// a primary metric.
    /// </summary>
    internal static bool AsksForDivergence(ScenarioResult result) =>
        result is { Divergence: not null, Map: null, Kind: <= StudyKind.Divergence }
            and ({ PrimaryMetrics.Count: 0 } or { Arms.Count: > 0 });

    /// <summary>
    /// An empty result. Callers fill in one part, so that the finding detectors can run on that part alone.
    /// </summary>
    internal static ScenarioResult Frame(IReadOnlyList<string> sets) => new()
    {
        Scenario = "",
        Question = "",
        Kind = StudyKind.Single,
        Nodes = 0,
        Seeds = 0,
        Runs = 0,
        PlannedRuns = 0,
        Sets = sets,
    };

    /// <summary>
    /// Appends caveats to the report's conclusion: a single set's longest outage, features that flow-go lacks, and bias
    /// from time compression.
    /// </summary>
    private static string Qualified(ScenarioResult result, string answer, Diagnostic[] diagnostics)
    {
        if (answer.Length == 0 || result.Runs == 0) return answer;
        if (result is { Sets.Count: 1, RareCause: null } && !result.Problems.Any(problem => problem.IsHalt)
            && diagnostics.FirstOrDefault(one => one.Code is RunFindings.Outage)?.Occurrences
                .MaxBy(one => one.Evidence.Value) is { } longest)
        {
            answer = $"{answer.TrimEnd('.')}; {HaltFindings.Stalled([longest])}"
                + $"{FindingText.Where(result, longest.Scope)}.";
        }

        if (result is { Sets: [var only], RareCause: null } && !result.IsInFlowGo(only)
            && !answer.Contains(ArmLabels.NotInFlowGo, StringComparison.Ordinal))
            answer = $"{answer.TrimEnd('.')}{ArmLabels.NotInFlowGo}.";
        bool isBiased = result.TimeCompression is { } compression && (compression.ExceedsRule
            || (result.Divergence is { } rates && ImpactText.Leads(rates))
            || result.PrimaryMetrics.Any(metric => Qualification.IsBiased(compression, MetricCatalogue.Named(metric))));
        return isBiased ? $"{answer} Compression may bias this." : answer;
    }

    /// <summary>Adds the harms of the favoured sets to a conclusion. A single set's answer reports its own halts.
    /// </summary>
    private static string WithHarms(ScenarioResult result, Statement statement, string answer)
    {
        bool isSingle = result is { Sets.Count: 1, RareCause: null, Map: null, Limitations: null };
        return HarmText.Added(answer, result, isSingle ? result.Sets : statement.Favoured, (harm, scope) =>
            harm == Harm.Halt && (statement.TellsHalts ? scope.Condition is null : isSingle));
    }

    private static Statement Body(ScenarioResult result, bool isShort)
    {
        if (result is { PlannedRuns: 0, Sensitivity.Inputs: { } inputs }) return InputStatement.Of(result, inputs);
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
        Statement rates = DivergenceAnswer.Of(divergence).WithImpact(divergence);
        if (!AsksForDivergence(result)) return own.Then(rates);
        if (result.Scoreboard.Count > 0) rates = rates with { Key = own.Tables[0] };
        return rates.Then(
            own with { Answer = "", Details = [.. ExpectationText.Tally(result)], Notes = [], Caveats = [] });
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
