using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Text;

/// <summary>The wording of why nodes got stuck.</summary>
internal static class StuckText
{
    /// <summary>The commonest reason why nodes are stuck, after a comma; null if none is stored.</summary>
    public static string? Reason(IEnumerable<StuckNode> nodes)
    {
        string[] reasons = [.. nodes.GroupBy(node => node.Cause).OrderByDescending(same => same.Count())
            .Select(same => same.CountBy(Describe).MaxBy(reason => reason.Value).Key)];
        return reasons is [] ? null : $",{(reasons is [_] ? "" : " mostly")}{reasons[0]}";
    }

    private static string Describe(StuckNode node) => node.Cause switch
    {
        StuckCause.NoProgress => DescribeStart(node),
        StuckCause.Outdated => $" as image {node.Image} lacks the required version",
        StuckCause.SchemaTooNew => $" as the database schema is too new{DescribeStart(node)}",
        StuckCause.BrokenImage => $" as {(node.Image is null ? "the image" : $"image {node.Image}")} fails to start",
        _ => $" as they exit {CrashText.DescribeCause((CrashCause)node.Cause)}",
    };

    /// <summary>The start after which a node got stuck, after a space; empty if none is recorded.</summary>
    public static string DescribeStart(StuckNode? node) =>
        node is { After: { } start } ? $" {start.Traits().PhraseForOne} image {node.Image}" : "";
}
