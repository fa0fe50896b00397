using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Words the circumstances in which a node diverged or got stuck, such as after a restore, for a run's
/// story.</summary>
internal sealed class CaseText(RunSpec spec, Measurement run)
{
    /// <summary>How many blocks after their start a cold-start bug struck some nodes, as in <c>3 to 5 blocks </c>;
    /// otherwise empty.</summary>
    public static string DescribeBlocksSinceStart(IEnumerable<DivergenceCase> cases)
    {
        var blockCounts = cases.Select(nodeCase => nodeCase.Divergence!.Trigger)
            .Where(bug => bug?.When is ProcessAge.Cold).Select(bug => bug!.Blocks).Distinct().Order().ToArray();
        return blockCounts switch
        {
            [] => "",
            [var only] => $"{Strings.Count((int)only, "block")} ",
            [var min, .., var max] => Invariant($"{min} to {max} blocks "),
        };
    }

    /// <summary>The circumstances of a case: the kind of start, the image, and what triggered any bug. Nodes with the
    /// same text share an event.</summary>
    public string Describe(DivergenceCase nodeCase)
    {
        BugTrigger? bug = nodeCase.Divergence?.Trigger;
        List<string> conditions = [];
        if (bug?.When is ProcessAge.Warm) conditions.Add("with a warm cache");
        if (bug?.IsByChance is true) conditions.Add("by chance");
        if (bug?.IsNodeSpecific is true) conditions.Add("through a bug that only some nodes have");
        if (bug?.When is ProcessAge.Cold)
        {
            CaseKind start = nodeCase.Kind.Traits().IsRejoin ? nodeCase.Kind : CaseKind.Restart;
            return string.Join(", ", [$"{start.Traits().PhraseForOne} image {nodeCase.Image}", .. conditions]);
        }

        string image = ImageAtDivergence(nodeCase);
        bool isLatent = image != nodeCase.Image && nodeCase.Exposure is null;
        if (isLatent) conditions.Add($"on image {image}, whose bug image {nodeCase.Image} had too");
        else if (bug is null)
            conditions.Add($"{nodeCase.Kind.Traits().PhraseForOne} image {nodeCase.Image}{ExplainRules(nodeCase)}");
        else conditions.Add($"{nodeCase.Kind.Traits().PhraseForOne} image {nodeCase.Image}");
        return string.Join(", ", conditions);
    }

    private string ImageAtDivergence(DivergenceCase nodeCase) => run.Divergence!.Cases.LastOrDefault(other =>
        other.Node == nodeCase.Node && other.BeganAt <= nodeCase.Divergence?.At, nodeCase).Image;

    /// <summary>Why a new image gave another result; empty if the occasion says it all.</summary>
    private string ExplainRules(DivergenceCase nodeCase) => nodeCase switch
    {
        _ when DivergenceReasons.Identify(nodeCase, run, spec.Upgrade) is DivergenceReason.Bug => ", which has a bug",
        not { Group: { IsImageNew: true, IsStateOld: true } } => "",
        _ when nodeCase.Divergence?.Height >= run.Upgrade?.Changes.Max(change => change.Height) => "",
        _ when spec.Upgrade!.HasNetworkReference => ", while the network still follows the old rules",
        _ => " with a pre-activation state",
    };
}
