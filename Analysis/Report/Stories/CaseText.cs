using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Says in a story on which occasion a node diverged or got stuck.</summary>
internal sealed class CaseText(RunSpec spec, Measurement run)
{
    /// <summary>How long after their starts a cold bug struck some nodes, before their occasion; otherwise empty.
    /// </summary>
    public static string Age(IEnumerable<DivergenceCase> cases) => cases.Select(one => one.Divergence!.Trigger)
        .Where(bug => bug?.When is ProcessAge.Cold).Select(bug => bug!.Blocks).Distinct().Order().ToArray() switch
    {
        [] => "",
        [var only] => $"{Strings.Count((int)only, "block")} ",
        [var least, .., var most] => Invariant($"{least} to {most} blocks "),
    };

    /// <summary>The occasion, which is the same for all nodes that share a chapter.</summary>
    public string Describe(DivergenceCase one)
    {
        BugTrigger? bug = one.Divergence?.Trigger;
        string[] conditions = [.. ((string?[])
        [
            bug?.When is ProcessAge.Warm ? "with a warm cache" : null, bug?.IsByChance is true ? "by chance" : null,
            bug?.IsNodeSpecific is true ? "through a bug that only some nodes have" : null,
        ]).OfType<string>()];
        if (bug?.When is ProcessAge.Cold)
        {
            CaseKind start = one.Kind.Traits().IsRejoin ? one.Kind : CaseKind.Restart;
            return string.Join(", ", [$"{start.Traits().OfOne} image {one.Image}", .. conditions]);
        }

        string image = ImageAtDivergence(one);
        bool isLatent = image != one.Image && one.Exposure is null;
        return string.Join(", ", [.. conditions, isLatent ? $"on image {image}, whose bug image {one.Image} had too"
            : $"{one.Kind.Traits().OfOne} image {one.Image}{(bug is null ? Rules(one) : "")}"]);
    }

    /// <summary>The occasion of a node's last start, if that was refused; otherwise null. It opened no case.</summary>
    public string? RefusedStart(string node, RecordedTimeline timeline)
    {
        TimelineEvent last = timeline.Events.LastOrDefault(one =>
            one.Kind is TimelineEventKind.Started or TimelineEventKind.RefusedToStart && spec.Nodes[one.Node].Name == node);
        if (last.Kind is not TimelineEventKind.RefusedToStart) return null;
        DivergenceCase? refused = run.Divergence!.NextStarts.FirstOrDefault(one => one.Node == node);
        return refused is null ? null : $"{refused.Kind.Traits().OfOne} image {refused.Image}";
    }

    private string ImageAtDivergence(DivergenceCase one) => run.Divergence!.Cases.LastOrDefault(other =>
        other.Node == one.Node && other.BeganAt <= one.Divergence?.At, one).Image;

    /// <summary>Why a new image gave another result; empty if the occasion says it all.</summary>
    private string Rules(DivergenceCase one) => one switch
    {
        _ when DivergenceReasons.Identify(one, run, spec.Upgrade) is DivergenceReason.Bug => ", which has a bug",
        not { Group: { IsImageNew: true, IsStateOld: true } } => "",
        _ when one.Divergence?.Height >= run.Upgrade?.Changes.Max(change => change.Height) => "",
        _ when spec.Upgrade!.HasNetworkReference => ", while the network still follows the old rules",
        _ => " with a pre-activation state",
    };
}
