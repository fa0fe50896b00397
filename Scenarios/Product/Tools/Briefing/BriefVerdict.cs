using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Briefing;

/// <summary>What opens a runbook, its evidence and the terminal's output.</summary>
/// <param name="outcomes">The simulated scenarios' outcomes, the plan's first; empty until they finish.</param>
internal sealed class BriefVerdict(RunbookRequest order, IReadOnlyList<RunbookResult> outcomes)
{
    private const string MayHalt = "Will the network halt?";

    private readonly Preparations checks = new(order, order.Clusters);
    private readonly IReadOnlyList<ActivationConflict> conflicts = ActivationConflicts.FindAll(order);

    /// <summary>Whether a conflict with the snapshot means that nobody should begin.</summary>
    public bool IsBlocked => conflicts.Any(conflict => conflict.Blocks);

    /// <summary>Any conflicts and warnings, and then the answer in a paragraph of its own.</summary>
    public string Text => Join(Sheet.ParagraphBreak,
        [.. conflicts.Select(conflict => conflict.Text), .. Paragraphs().Select(sentences => Join(" ", sentences))]);

    public HaltRisk? Risk => order.Strategy is not ByHeight ? null
        : new HaltRisk(order.ShareOfAllChunks > 0 ? order.Change : null, Planned.Halts,
            order.Comparison?.Covers(order.ChunkShare) == true ? order.Comparison : null);

    /// <summary>What opens the runbook if the plan itself halted or had other symptoms; otherwise empty.</summary>
    public string Warning
    {
        get
        {
            string advice = order.Strategy is ByHeight && !order.Timing.Drains ? "; try --procedure drain" : "";
            string halts = Planned.Stuck == 0 ? ""
                : $"Warning: this plan halted in {HaltRisk.Runs(Planned.Halts)}{advice}. ";
            if (order.Strategy is NodeByNode && Planned.Stopped > 0)
                halts += $"Warning: without a bug, the rollout was stopped in {Words.Count(Planned.Stopped, "run")}. ";

            // A spork stops finalization on purpose, and the answer says for how long.
            string others = SymptomSentences.Under("Warning: with this plan", Planned.OtherSymptoms
                .Where(one => order.Strategy is not BySpork || one.Kind is not SymptomKind.FinalizationStall));
            return others.Length == 0 ? halts : $"{halts}{others} ";
        }
    }

    private RunbookResult Planned => outcomes[0];

    /// <summary>What the plan's own runs assume.</summary>
    private string Condition => order.IsRollingDowngrade
        ? $"if {order.Inventory.To} can run on this chain, and no bug of {order.Plan.Abandoned} has struck or strikes"
        : FirstAnswer.AsPlanned;

    private string Simulated => Risk?.Text ?? (order.Factor == 1
        ? new FirstAnswer(Planned, order.Strategy is BySpork, checks.Fatal) { Condition = Condition }.Text
        : new LongAnswer(order, Planned, checks).Text);

    private static string Join(string separator, IEnumerable<string> texts) =>
        string.Join(separator, texts.Select(one => one.Trim()).Where(one => one.Length > 0));

    private string[][] Paragraphs()
    {
        if (IsBlocked) return [];
        string restarts = StopText.Warning(order), fatal = checks.Fatal ?? "";
        string premise = order.Strategy is ByProtocolVersion ? ByProtocolVersion.Assumption(order) : "";
        if (order.Plan.Steps.Count == 0)
            return [[LateNodes.MaySet, new LateNodes(order, order.Clusters).Verdict, premise]];
        if (outcomes.Count == 0) return [[restarts], [BriefSheet.Draft, fatal, premise]];
        if (conflicts.Count > 0)
            return [["The simulation leaves out what the snapshot has scheduled.", restarts, Warning, fatal, premise]];
        if (premise is "") return [[restarts, Warning], [MayHalt, Simulated]];
        return [[restarts, Warning],
            [MayHalt, "That depends on the build.", premise, "If it passes that check:", Simulated]];
    }
}
