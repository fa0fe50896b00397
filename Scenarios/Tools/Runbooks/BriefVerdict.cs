using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The verdict on an upgrade plan: any conflicts and warnings, and whether the network will halt. It opens the
/// runbook, the evidence page and the terminal's output.</summary>
/// <param name="outcomes">The simulated scenarios' outcomes, the plan's first; empty until they finish.</param>
internal sealed class BriefVerdict(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes)
{
    private const string HaltQuestion = "Will the network halt?";

    private readonly Preparations preparations = new(request, request.Clusters);
    private readonly IReadOnlyList<ActivationConflict> conflicts = ActivationConflicts.FindAll(request);

    /// <summary>Whether a conflict with the snapshot means that nobody should begin.</summary>
    public bool IsBlocked => conflicts.Any(conflict => conflict.IsBlocking);

    /// <summary>Any conflicts and warnings, and then the answer in a paragraph of its own.</summary>
    public string Text => JoinNonEmpty(Sheet.ParagraphBreak,
        [.. conflicts.Select(conflict => conflict.Text), .. Paragraphs()
            .Select(sentences => JoinNonEmpty(" ", sentences))]);

    /// <summary>The risk that the plan halts sealing; null unless it is an HCU.</summary>
    public HaltRisk? Risk
    {
        get
        {
            if (request.Strategy is not ByHeight) return null;
            string? change = request.ShareOfAllChunks > 0 ? request.ChangeText : null;
            bool hasComparison = request.Comparison?.Covers(request.ChunkShare) == true;
            return new HaltRisk(change, PlannedOutcome.StuckRate, hasComparison ? request.Comparison : null);
        }
    }

    /// <summary>The warnings that open the runbook if the plan's own runs halted or had other symptoms; otherwise
    /// empty.</summary>
    public string Warning
    {
        get
        {
            string advice = request is { Strategy: ByHeight, Drains: false, RequiresApprovals: true }
                ? "; try --procedure drain" : "";
            string halts = PlannedOutcome.StuckRunCount == 0 ? ""
                : $"Warning: this plan halted in {HaltRisk.FormatRuns(PlannedOutcome.StuckRate)}{advice}. ";
            if (request.Strategy is NodeByNode && PlannedOutcome.StoppedRolloutCount > 0)
                halts += "Warning: without a bug, the rollout was stopped in "
                    + $"{Words.Count(PlannedOutcome.StoppedRolloutCount, "run")}. ";

            // A spork stops finalization on purpose, and the answer says for how long.
            string otherSymptoms = SymptomSentences
                .DescribeUnder("Warning: with this plan", PlannedOutcome.OtherSymptoms
                .Where(symptom => request.Strategy is not BySpork
                    || symptom.Kind is not SymptomKind.FinalizationStall));
            return otherSymptoms.Length == 0 ? halts : $"{halts}{otherSymptoms} ";
        }
    }

    private RunbookResult PlannedOutcome => outcomes[0];

    /// <summary>What the plan's own runs assume.</summary>
    private string Condition => request.IsRollingDowngrade
        ? $"if {request.Inventory.Target} can run on this chain, and no bug of {request.Plan.AbandonedVersions} has "
            + "struck or strikes"
        : HaltAnswer.AsPlanned;

    /// <summary>The answer to <see cref="HaltQuestion"/>: an HCU's halt risk, or else what the plan's runs show, with
    /// closed-form estimates if their time is compressed.</summary>
    private string SimulatedAnswer
    {
        get
        {
            if (Risk is { } risk) return risk.Text;
            if (request.CompressionFactor != 1)
                return new CompressedHaltAnswer(request, PlannedOutcome, preparations).Text;
            bool isSpork = request.Strategy is BySpork;
            string? dkgFailure = preparations.DkgFailureWarning;
            return new HaltAnswer(PlannedOutcome, isSpork, dkgFailure) { Condition = Condition }.Text;
        }
    }

    private static string JoinNonEmpty(string separator, IEnumerable<string> texts) =>
        string.Join(separator, texts.Select(text => text.Trim()).Where(text => text.Length > 0));

    /// <summary>The paragraphs that follow the conflicts, each as sentences, some of which may be empty.</summary>
    private string[][] Paragraphs()
    {
        if (IsBlocked) return [];
        string stopWarning = StopText.Warning(request), dkgFailure = preparations.DkgFailureWarning ?? "";
        string premise = request.Strategy is ByProtocolVersion ? ByProtocolVersion.DescribeAssumption(request) : "";
        bool hasNothingToRestart = request.Plan.Steps.Count == 0;
        if (hasNothingToRestart)
            return [[LateNodes.ActivationQuestion, new LateNodes(request, request.Clusters).Verdict, premise]];
        bool isStillSimulating = outcomes.Count == 0;
        if (isStillSimulating) return [[stopWarning], [BriefSheet.DraftNotice, dkgFailure, premise]];
        bool runsOmitScheduledEvents = conflicts.Count > 0;
        if (runsOmitScheduledEvents)
            return [["The simulation leaves out what the snapshot has scheduled.", stopWarning, Warning, dkgFailure,
                premise]];
        bool dependsOnBuild = premise.Length > 0;
        if (dependsOnBuild)
            return [[stopWarning, Warning],
                [HaltQuestion, "That depends on the build.", premise, "If it passes that check:", SimulatedAnswer]];
        return [[stopWarning, Warning], [HaltQuestion, SimulatedAnswer]];
    }
}
