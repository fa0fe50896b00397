using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The verdict on an upgrade plan: any conflicts and warnings, and whether the network will halt. It opens the
/// runbook, the evidence page and the terminal's output.</summary>
/// <param name="outcomes">The simulated scenarios' outcomes, the plan's first; empty until they finish.</param>
internal sealed class BriefVerdict(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes)
{
    private const string MayHalt = "Will the network halt?";

    private readonly Preparations checks = new(request, request.Clusters);
    private readonly IReadOnlyList<ActivationConflict> conflicts = ActivationConflicts.FindAll(request);

    /// <summary>Whether a conflict with the snapshot means that nobody should begin.</summary>
    public bool IsBlocked => conflicts.Any(conflict => conflict.Blocks);

    /// <summary>Any conflicts and warnings, and then the answer in a paragraph of its own.</summary>
    public string Text => Join(Sheet.ParagraphBreak,
        [.. conflicts.Select(conflict => conflict.Text), .. Paragraphs().Select(sentences => Join(" ", sentences))]);

    /// <summary>The risk that the plan halts sealing; null unless it is an HCU.</summary>
    public HaltRisk? Risk
    {
        get
        {
            if (request.Strategy is not ByHeight) return null;
            string? change = request.ShareOfAllChunks > 0 ? request.Change : null;
            bool hasComparison = request.Comparison?.Covers(request.ChunkShare) == true;
            return new HaltRisk(change, Planned.Halts, hasComparison ? request.Comparison : null);
        }
    }

    /// <summary>What opens the runbook if the plan itself halted or had other symptoms; otherwise empty.</summary>
    public string Warning
    {
        get
        {
            string advice = request.Strategy is ByHeight && !request.Timing.Drains ? "; try --procedure drain" : "";
            string halts = Planned.Stuck == 0 ? ""
                : $"Warning: this plan halted in {HaltRisk.Runs(Planned.Halts)}{advice}. ";
            if (request.Strategy is NodeByNode && Planned.Stopped > 0)
                halts += $"Warning: without a bug, the rollout was stopped in {Words.Count(Planned.Stopped, "run")}. ";

            // A spork stops finalization on purpose, and the answer says for how long.
            string others = SymptomSentences.Under("Warning: with this plan", Planned.OtherSymptoms
                .Where(symptom => request.Strategy is not BySpork
                    || symptom.Kind is not SymptomKind.FinalizationStall));
            return others.Length == 0 ? halts : $"{halts}{others} ";
        }
    }

    private RunbookResult Planned => outcomes[0];

    /// <summary>What the plan's own runs assume.</summary>
    private string Condition => request.IsRollingDowngrade
        ? $"if {request.Inventory.To} can run on this chain, and no bug of {request.Plan.Abandoned} has struck or "
            + $"strikes"
        : FirstAnswer.AsPlanned;

    private string SimulatedAnswer
    {
        get
        {
            if (Risk is { } risk) return risk.Text;
            if (request.Factor != 1) return new LongAnswer(request, Planned, checks).Text;
            bool isSpork = request.Strategy is BySpork;
            return new FirstAnswer(Planned, isSpork, checks.Fatal) { Condition = Condition }.Text;
        }
    }

    private static string Join(string separator, IEnumerable<string> texts) =>
        string.Join(separator, texts.Select(text => text.Trim()).Where(text => text.Length > 0));

    /// <summary>The paragraphs that follow the conflicts, each as sentences, some of which may be empty.</summary>
    private string[][] Paragraphs()
    {
        if (IsBlocked) return [];
        string restarts = StopText.Warning(request), fatal = checks.Fatal ?? "";
        string premise = request.Strategy is ByProtocolVersion ? ByProtocolVersion.Assumption(request) : "";
        if (request.Plan.Steps.Count == 0)
            return [[LateNodes.MaySet, new LateNodes(request, request.Clusters).Verdict, premise]];
        if (outcomes.Count == 0) return [[restarts], [BriefSheet.Draft, fatal, premise]];
        if (conflicts.Count > 0)
            return [["The simulation leaves out what the snapshot has scheduled.", restarts, Warning, fatal, premise]];
        if (premise is "") return [[restarts, Warning], [MayHalt, SimulatedAnswer]];
        return [[restarts, Warning],
            [MayHalt, "That depends on the build.", premise, "If it passes that check:", SimulatedAnswer]];
    }
}
