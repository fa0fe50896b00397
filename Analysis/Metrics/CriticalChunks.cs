using System.Threading;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts an upgrade's critical chunks: those that would halt sealing if the release changed their result,
/// because too few of their verifiers apply the same rules as the execution nodes.</summary>
/// <remarks>The observed run cannot tell, as verifiers drop the chunks of sealed blocks. So its seed is simulated again
/// with every chunk changed and, if a changed chunk disturbed it, with none.</remarks>
internal sealed class CriticalChunks(RunSpec spec) : IMeter
{
    public const long Billion = 1_000_000_000;

    public static readonly MetricDefinition CriticalCount = new("critical-chunks", "chunks",
        "Chunks that would halt sealing if the release changed them: those that never get their approvals when the "
        + "seed is simulated again with every chunk changed. Not measured where the halt risk needs direct runs.",
        Criterion.Absolute(PreferredDirection.Lower, 0.5, MarginReasons.Chosen), CensoringPolicy.Nothing, 1)
    { IsHiddenIfUnmeasured = true, Label = "critical chunks" };

    public static readonly MetricDefinition TransitionCount = new("transition-chunks", "chunks",
        "Chunks that are finalized but unsealed at some time while execution and verification nodes leave the old "
        + "image, plus those of 30 s for an unobserved backlog.", Criterion.HowOften, CensoringPolicy.Nothing, 1)
    { IsHiddenIfUnmeasured = true, Label = "transition chunks" };

    public static readonly MetricDefinition PlannedDowntime = new("planned-downtime", "s",
        "`sealing-lost` if the release changes no chunk.",
        Criterion.Absolute(PreferredDirection.Lower, 10, MarginReasons.TenViews), CensoringPolicy.Nothing, 1)
    { IsHiddenIfUnmeasured = true, Label = "planned downtime" };

    public static readonly Requirement Requested =
        new("'halt-risk: by-critical-chunks'", spec => spec.Upgrade?.CountsCriticalChunks == true);

    public static readonly MeterKind Kind =
        new([CriticalCount, TransitionCount, PlannedDowntime], (spec, _) => new CriticalChunks(spec))
        { Needs = Requested, NeededFrequentNotices = [typeof(Notice.Finalized)] };

    private readonly SealingProbe probe = new();

    /// <summary>Ends the additional simulations.</summary>
    public CancellationToken Cancel { get; set; }

    /// <summary>The feature of a run that prevents estimating its halt risk from critical chunks; null if it has none.
    /// </summary>
    public static string? UnsupportedFeature(RunSpec spec)
    {
        UpgradeSpec upgrade = spec.Upgrade!;
        return spec switch
        {
            _ when upgrade.Strategy is not HeightCoordinatedUpgrade || spec.Pipeline is null =>
                "a strategy other than hcu",
            _ when upgrade.Images.Any(image => image.Bugs.Count > 0) || spec.Pipeline.Deviations.Count > 0 => "bugs",
            _ when upgrade.Operators.Restores is not null => "restores",
            { Upgrade.Operators.Restarts.Lasting: not null } => "a time offline",
            _ when upgrade.Rollouts.Any(rollout => HasExecutionNode(rollout.Nodes)) =>
                "early or staged execution nodes",
            _ when spec.Nodes.Any(node => node.FirstEpoch > 0) => "joiners",
            _ when upgrade.Initial.Any(image => image > 0) => "outdated nodes",
            _ when spec.SwitchesOf(Role.Consensus).Any(pipeline => pipeline.HasEmergencySealing) => "emergency sealing",
            _ when spec.AllRequiredApprovals.Skip(1).Any() => "required approvals that differ between nodes or change",
            { Upgrade: { Runbook.TriesEmergencySealing: true } or { Drain.AutoUpgrades: > 0 } } => "emergency sealing",
            { Pipeline.Verification.DescendantApproval: false } => "withheld approvals",
            _ when upgrade.RealTime is not null => "time compression",
            _ when upgrade.Acts.Count + upgrade.Recoveries.Count > 0 => "scripted operator actions",
            // The first image is the old one, and the second is the release.
            _ when upgrade.Images is not [{ Behaviours.Count: 0 }, { Behaviours.Count: 1 }] =>
                "anything but one change of execution rules",
            _ when upgrade.Images[1].ForEveryBlock.ChangesSystemChunk => "a changed system chunk",
            _ => null,
        };

        bool HasExecutionNode(NodeSet nodes) =>
            nodes.Members.ToArray().Any(node => spec.Nodes[node].Role == Role.Execution);
    }

    public void On(in TraceEvent entry) => probe.On(entry);

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        if (UnsupportedFeature(spec) is not null || MeasurePlannedDowntime(end) is not { } planned) return;
        RunSpec allChanged = WithChangedShare(Billion);
        RunSpec unrepaired = allChanged with { Upgrade = allChanged.Upgrade! with { Runbook = null } };
        if (SaturatedRun.Count(unrepaired, Cancel) is not var (critical, transition)) return;
        sheet.Put(CriticalCount, critical);
        sheet.Put(TransitionCount, transition);
        sheet.Put(PlannedDowntime, planned);
    }

    /// <summary>The sealing downtime if no chunk changes. The observed run shows it, unless it had a chunk
    /// fault.</summary>
    private double? MeasurePlannedDowntime(SimTime end)
    {
        if (!probe.HasChunkFault) return probe.DowntimeSeconds(end);
        SealingProbe unchanged = new();
        return unchanged.DowntimeSeconds(Simulation.Run(WithChangedShare(0), [unchanged], cancel: Cancel).EndedAt);
    }

    /// <summary>The run with another share of chunks that its rule changes affect.</summary>
    private RunSpec WithChangedShare(long perBillion)
    {
        return spec with { Upgrade = spec.Upgrade! with { Images = [.. spec.Upgrade.Images.Select(ChangeImage)] } };

        Image ChangeImage(Image image) => image with { Behaviours = [.. image.Behaviours.Select(ChangeRules)] };

        ImageBehaviour ChangeRules(ImageBehaviour entry) =>
            entry with { Behaviour = entry.Behaviour with { SensitivityPerBillion = perBillion } };
    }

    private sealed class SealingProbe : IProbe
    {
        private readonly StageGaps sealing = new();
        private bool isRepaired;

        public bool HasChunkFault { get; private set; }

        /// <summary>The downtime of sealing; null if it did not end without a repair.</summary>
        public double? DowntimeSeconds(SimTime end) =>
            isRepaired || sealing.IsStalled(end) ? null : sealing.Downtime(end).Value;

        public void On(in TraceEvent entry)
        {
            HasChunkFault |= entry.Notice is Notice.ChunkFault;
            isRepaired |= entry.Notice is Notice.StepTaken or Notice.Mended;
            if (entry.Notice is Notice.Finalized { Block.Payload: Payload.Main payload })
                sealing.Reach(payload.LastSeal.Height, entry.At);
        }
    }
}
