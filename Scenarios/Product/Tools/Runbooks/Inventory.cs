using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The nodes that are to be upgraded, with what each runs today.</summary>
/// <param name="File">The node list's path, as the user typed it.</param>
/// <param name="Nodes">The nodes, sorted by name.</param>
/// <param name="Versions">Each node's version, capped at <paramref name="To"/>; see <see cref="Newer"/>.</param>
/// <param name="To">The target version.</param>
internal sealed record Inventory(
    string File, IReadOnlyList<NodeSpec> Nodes, IReadOnlyList<SemanticVersion> Versions, SemanticVersion To)
{
    /// <summary>Nodes with a newer version than the target, each with that version.</summary>
    public IReadOnlyList<(NodeSpec Node, SemanticVersion Version)> Newer { get; init; } = [];

    /// <summary>The build suffix of each node that has one, such as <c>-arm</c>, by node name.</summary>
    internal IReadOnlyDictionary<string, string> Flavours { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether no node is older than the target.</summary>
    public bool IsDone => Versions.All(version => version.CompareTo(To) == 0);

    /// <summary>Whether the target is a downgrade: most nodes are newer, or some are newer and none is older.</summary>
    internal bool IsDowngrade => Newer.Count > 0 && (IsDone || 2 * Newer.Count > Nodes.Count);

    /// <summary>
    /// The most common version among nodes older than the target or, if there are none, among newer nodes.
    /// </summary>
    public SemanticVersion CommonVersion =>
        MostCommon(Versions.Where(version => version.CompareTo(To) < 0))
            ?? MostCommon(Newer.Select(entry => entry.Version)) ?? To;

    /// <summary>The version that the target replaces on most nodes.</summary>
    internal SemanticVersion Replaced =>
        IsDowngrade ? MostCommon(Newer.Select(entry => entry.Version))! : CommonVersion;

    /// <summary>The nodes that are older than the target.</summary>
    internal IEnumerable<NodeSpec> Older => Nodes.Where((_, i) => Versions[i].CompareTo(To) < 0);

    /// <summary>The nodes that missed the previous upgrade: their version is older than <see cref="CommonVersion"/>.
    /// </summary>
    public IEnumerable<NodeSpec> LeftBehind
    {
        get
        {
            SemanticVersion usual = CommonVersion;
            return IsDone ? [] : Nodes.Where((_, i) => Versions[i].CompareTo(usual) < 0);
        }
    }

    /// <summary>The version that a node runs today.</summary>
    internal SemanticVersion Current(NodeSpec node) => Newer.FirstOrDefault(entry => entry.Node == node).Version
        ?? Versions[Nodes.TakeWhile(other => other != node).Count()];

    /// <summary>A node's build suffix; empty for the default build.</summary>
    internal string FlavourOf(NodeSpec node) => Flavours.GetValueOrDefault(node.Name, "");

    /// <summary>The most common version, the newest on a tie; null if there are none.</summary>
    internal static SemanticVersion? MostCommon(IEnumerable<SemanticVersion> versions) => versions
        .GroupBy(version => version.ToString()).OrderByDescending(same => same.Count())
        .ThenByDescending(same => same.First()).FirstOrDefault()?.First();

    public IEnumerable<NodeSpec> NodesOf(Role role) => Nodes.Where(node => node.Role == role);

    /// <summary>The nodes that run the given version.</summary>
    public IEnumerable<NodeSpec> On(SemanticVersion version) =>
        Nodes.Where((_, i) => Versions[i].CompareTo(version) == 0);

    /// <summary>Reads a node list.</summary>
    /// <param name="from">The version or image of nodes for which the list gives none (<c>--from</c>), or null.</param>
    internal static Inventory Read(string path, string to, RttMatrix? regions = null, string? from = null)
    {
        if (from is not null && NodeImage.Parse(from).Version is null)
            throw new ScenarioException($"--from: '{from}' is not a version such as 0.49.0");
        var wanted = NodeImage.Parse(to);
        SemanticVersion target = wanted.Version ?? throw new ScenarioException(wanted.Digest is null
            ? $"--to: '{to}' is not a version such as 0.50.0"
            : "--to: an image digest does not name a version; add the tag, as in execution:v0.50.0@sha256:...");
        InputFile file = InputFile.Read(path, path, problem => new ScenarioException(System.IO.File.Exists(path)
            ? problem
            : $"{problem}; list your nodes in a CSV file with the header id,role,weight,region,operator,version"));
        var list = NodeList.Read(file);
        ListedNode[] listed = [.. list.Nodes.OrderBy(node => node.Id.Text, StringComparer.Ordinal)
            .Select(node => node with
        {
            Version = from is null || node.Version is { Text.Length: > 0 }
                ? node.Version : node.Id with { Text = from },
            Operator = list.InfersOperators && node.Operator.Text.Length == 0 ? node.Id : node.Operator,
        })];
        SourcePosition start = new(path, 1, 1);
        if (listed[0].Version is null)
            throw start.Error("the column 'version' is missing; add each node's current version, as in 0.49.0, or give "
                + "one for all nodes with --from");
        if (listed.FirstOrDefault(node => node.Operator.Text.Length == 0) is { } unowned)
            throw unowned.Operator.At.Error($"{unowned.Id.Text} has no operator; write who runs it");
        NodeImage[] images = ImagesOf([.. listed.Select(node => node.Version!)], wanted);
        SemanticVersion[] versions = [.. images.Select(image => image.Version!)];
        RttMatrix matrix = regions ?? RttMatrix.Aws;
        NodeSpec[] nodes = [.. listed.Select(node => new NodeSpec(node.Id.Text, node.Role, node.Weight,
            node.Region is null ? 0 : matrix.IndexOf(node.Region), node.Operator.Text))];
        Inventory inventory = new(path, nodes,
            [.. versions.Select(version => version.CompareTo(target) >= 0 ? target : version)], target)
        {
            Newer = [.. nodes.Zip(versions).Where(entry => entry.Second.CompareTo(target) > 0)],
            Flavours = nodes.Zip(images).Where(entry => entry.Second.Flavour.Length > 0)
                .ToDictionary(entry => entry.First.Name, entry => entry.Second.Flavour),
        };
        inventory.RequireEnoughNodes(start);
        return inventory;
    }

    private void RequireEnoughNodes(SourcePosition start)
    {
        foreach ((Role role, int min, string why) in (ReadOnlySpan<(Role, int, string)>)
            [
                (Role.Consensus, 1, "to build blocks"), (Role.Collection, 1, "to collect transactions"),
                (Role.Execution, 2, "for the receipts of a seal"), (Role.Verification, 3, "to verify a chunk"),
                (Role.Access, 1, "to serve clients"),
            ])
        {
            int count = NodesOf(role).Count(node => node.Weight > 0);
            if (count >= min) continue;
            string nodes = $"{NodesFormat.NameOf(role)} node{(min == 1 ? "" : "s")}";
            string weightNote = count < NodesOf(role).Count() ? " with a weight above 0" : "";
            throw start.Error(FormattableString.Invariant(
                $"a network needs at least {min} {nodes} {why}; the list has {count}{weightNote}"));
        }
    }

    /// <summary>
    /// Parses the node list's version cells. A digest without a tag takes the tag that it has elsewhere.
    /// </summary>
    private static NodeImage[] ImagesOf(YamlScalar[] cells, NodeImage target)
    {
        NodeImage[] images = [.. cells.Select(cell => NodeImage.Parse(cell.Text))];
        NodeImage[] tagged =
            [.. images.Prepend(target).Where(image => image is { Version: not null, Digest: not null })];
        return [.. cells.Zip(images, Resolve)];

        NodeImage Resolve(YamlScalar cell, NodeImage image)
        {
            NodeImage? known = Array.Find(tagged, nodeImage => nodeImage.Digest! == image.Digest);
            if (image.Version is null)
                return known ?? throw cell.At.Error(image.Digest is null
                    ? $"'{cell.Text}' is not a version; write for instance 0.49.0, or an image such as "
                        + "execution:v0.49.0"
                    : "an image digest does not name a version; add the tag, as in execution:v0.49.0@sha256:..., to "
                        + "at least one node with this digest");
            if (known is not null && known.Version!.CompareTo(image.Version) != 0)
                throw cell.At.Error($"this image digest is tagged {image.Version} here and {known.Version} elsewhere; "
                    + "the digest decides what runs, so correct one of the tags");
            // Reject a number with a leading zero in its second or third part, such as 49.00.00. That is a
            // spreadsheet's date or time, and as version 49.0.0 it would turn an upgrade into a downgrade.
            if (Regex.IsMatch(cell.Text.Trim(), @"\A0?[1-9][0-9]*\.(0[0-9]\.[0-9]+|[0-9]+\.0[0-9])\z"))
                throw cell.At.Error($"'{cell.Text}' looks like a date or time made by a spreadsheet; format the column "
                    + "as text, or write versions with a 'v', as in v0.49.0");
            return image;
        }
    }
}
