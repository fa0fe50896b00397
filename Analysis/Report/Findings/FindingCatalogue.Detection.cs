using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Result.FindingSeverity;
using Finder = System.Func<FlowSim.Analysis.Result.ScenarioResult,
    System.Collections.Generic.IEnumerable<FlowSim.Analysis.Report.Occurrence>>;

namespace FlowSim.Analysis.Report;

/// <summary>Joins the result's detectors to their wording, and applies them.</summary>
internal static partial class FindingCatalogue
{
    /// <summary>The kinds of finding on what happened to the network, and not on the study.</summary>
    internal static IEnumerable<FindingRule> OutcomeRules => All.Where(rule => rule.Rank is not null);

    /// <summary>A result's findings: one group per code, most severe first.</summary>
    /// <param name="result">The result, with the labels of its arms.</param>
    /// <param name="isShort">Whether a sentence names only its first few sets.</param>
    internal static FindingGroup[] DetectAll(ScenarioResult result, bool isShort) => Detect(All, result, isShort);

    /// <summary>A result's findings in the form that result.json lists.</summary>
    internal static IReadOnlyList<ResultFinding> List(ScenarioResult result, IEnumerable<FindingRule>? rules = null)
    {
        ArmLabels labels = new(result);
        ScenarioResult labelled = labels.Labelled();
        return [.. Detect(rules ?? All, labelled, isShort: false)
            .SelectMany(finding => finding.ToResultFindings(labelled, labels.SetOf))];
    }

    /// <summary>The findings of some rules, by severity. Among warnings, those that fail a check come first.</summary>
    internal static FindingGroup[] Detect(IEnumerable<FindingRule> rules, ScenarioResult result, bool isShort) =>
    [
        .. from rule in rules
           let found = rule.Detect(result).ToArray()
           where found.Length > 0
           let finding = FindingGroup.Of(rule, found, result, isShort)
           orderby finding.Severity, finding.Severity is Warning && !finding.FailsCheck
           select finding,
    ];

    private static Finder Find(ProblemKind kind) => Find(result => ProblemDetector.Detect(result, kind));

    private static Finder Find(SymptomKind kind) => Find(result => SymptomDetector.Detect(result, kind));

    private static Finder Find(Func<ScenarioResult, IEnumerable<Finding>> detect) =>
        Find(detect, found => new Occurrence(found));

    private static Finder Find(Func<ScenarioResult, IEnumerable<Finding>> detect,
        Func<Finding, Occurrence> describe) => result => detect(result).Select(describe);

    private static Finder Find(Func<ScenarioResult, IEnumerable<Finding>> detect,
        Func<Finding, ScenarioResult, Occurrence> describe) =>
        result => detect(result).Select(found => describe(found, result));

    /// <summary>The rule for a step of the plan that did not happen, whose label says all.</summary>
    private static FindingRule Shortfall(
        string code, string label, Func<ScenarioResult, IEnumerable<Finding>> detect, string meaning) =>
        new(code, label, Warning, Find(detect), text => text.SentenceWithRuns(label), meaning)
        { Rank = OutcomeRank.FailedPlan };

    /// <summary>
    /// An empty result. Callers fill in one part, so that the finding detectors can run on that part alone.
    /// </summary>
    internal static ScenarioResult EmptyResult(IReadOnlyList<string> sets) => new()
    {
        Scenario = "",
        Question = "",
        Nodes = 0,
        Seeds = 0,
        Runs = 0,
        PlannedRuns = 0,
        Sets = sets,
    };
}
