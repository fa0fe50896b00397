using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The nodes that are to be upgraded, with what each runs today.</summary>
/// <param name="File">The node list's path, as the user typed it.</param>
/// <param name="Nodes">The nodes, sorted by name.</param>
/// <param name="Versions">Each node's version, capped at <paramref name="Target"/>; see
/// <see cref="NewerNodes"/>.</param>
/// <param name="Target">The target version.</param>
internal sealed record Inventory(
    string File, IReadOnlyList<NodeSpec> Nodes, IReadOnlyList<SemanticVersion> Versions, SemanticVersion Target)
{
    /// <summary>Nodes with a newer version than the target, each with that version.</summary>
    public IReadOnlyList<(NodeSpec Node, SemanticVersion Version)> NewerNodes { get; init; } = [];

    /// <summary>The build suffix of each node that has one, such as <c>-arm</c>, by node name.</summary>
    internal IReadOnlyDictionary<string, string> BuildSuffixes { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether no node is older than the target.</summary>
    public bool HasNoOlderNodes => Versions.All(version => version.CompareTo(Target) == 0);

    /// <summary>Whether the target is a downgrade: most nodes are newer, or some are newer and none is older.</summary>
    internal bool IsDowngrade => NewerNodes.Count > 0 && (HasNoOlderNodes || 2 * NewerNodes.Count > Nodes.Count);

    /// <summary>
    /// The most common version among nodes older than the target or, if there are none, among newer nodes.
    /// </summary>
    public SemanticVersion CommonVersion =>
        MostCommon(Versions.Where(version => version.CompareTo(Target) < 0))
            ?? MostCommon(NewerNodes.Select(entry => entry.Version)) ?? Target;

    /// <summary>The version that the target replaces on most nodes.</summary>
    internal SemanticVersion ReplacedVersion =>
        IsDowngrade ? MostCommon(NewerNodes.Select(entry => entry.Version))! : CommonVersion;

    /// <summary>The nodes that are older than the target.</summary>
    internal IEnumerable<NodeSpec> OlderNodes => Nodes.Where((_, i) => Versions[i].CompareTo(Target) < 0);

    /// <summary>The nodes that missed the previous upgrade: their version is older than <see cref="CommonVersion"/>.
    /// </summary>
    public IEnumerable<NodeSpec> NodesLeftBehind
    {
        get
        {
            SemanticVersion usual = CommonVersion;
            return HasNoOlderNodes ? [] : Nodes.Where((_, i) => Versions[i].CompareTo(usual) < 0);
        }
    }

    /// <summary>The version that a node runs today.</summary>
    internal SemanticVersion CurrentVersionOf(NodeSpec node) => NewerNodes
        .FirstOrDefault(entry => entry.Node == node).Version
        ?? Versions[Nodes.TakeWhile(other => other != node).Count()];

    /// <summary>A node's build suffix; empty for the default build.</summary>
    internal string BuildSuffixOf(NodeSpec node) => BuildSuffixes.GetValueOrDefault(node.Name, "");

    /// <summary>The most common version, the newest on a tie; null if there are none.</summary>
    internal static SemanticVersion? MostCommon(IEnumerable<SemanticVersion> versions) => versions
        .GroupBy(version => version.ToString()).OrderByDescending(group => group.Count())
        .ThenByDescending(group => group.First()).FirstOrDefault()?.First();

    public IEnumerable<NodeSpec> NodesOf(Role role) => Nodes.Where(node => node.Role == role);

    /// <summary>The nodes that run the given version.</summary>
    public IEnumerable<NodeSpec> NodesOn(SemanticVersion version) =>
        Nodes.Where((_, i) => Versions[i].CompareTo(version) == 0);

    /// <summary>Reads a node list.</summary>
    /// <param name="defaultVersion">The version or image of nodes for which the list gives none (<c>--from</c>), or
    /// null.</param>
    internal static Inventory Read(string path, string to, RttMatrix? regions = null, string? defaultVersion = null)
    {
        if (defaultVersion is not null && NodeImage.Parse(defaultVersion).Version is null)
            throw new ScenarioException($"--from: '{defaultVersion}' is not a version such as 0.49.0");
        var targetImage = NodeImage.Parse(to);
        SemanticVersion target = targetImage.Version ?? throw new ScenarioException(targetImage.Digest is null
            ? $"--to: '{to}' is not a version such as 0.50.0"
            : "--to: an image digest does not name a version; add the tag, as in execution:v0.50.0@sha256:...");
        InputFile file = InputFile.Read(path, path, problem => new ScenarioException(System.IO.File.Exists(path)
            ? problem
            : $"{problem}; list your nodes in a CSV file with the header id,role,weight,region,operator,version"));
        var list = NodeList.Read(file);
        ListedNode[] listed = [.. list.Nodes.OrderBy(node => node.Id.Text, StringComparer.Ordinal)
            .Select(node => node with
        {
            Version = defaultVersion is null || node.Version is { Text.Length: > 0 }
                ? node.Version : node.Id with { Text = defaultVersion },
            Operator = list.InfersOperators && node.Operator.Text.Length == 0 ? node.Id : node.Operator,
        })];
        SourcePosition fileStart = new(path, 1, 1);
        if (listed[0].Version is null)
            throw fileStart
                .Error("the column 'version' is missing; add each node's current version, as in 0.49.0, or give "
                + "one for all nodes with --from");
        if (listed.FirstOrDefault(node => node.Operator.Text.Length == 0) is { } unowned)
            throw unowned.Operator.At.Error($"{unowned.Id.Text} has no operator; write who runs it");
        NodeImage[] images = ImagesOf([.. listed.Select(node => node.Version!)], targetImage);
        SemanticVersion[] versions = [.. images.Select(image => image.Version!)];
        RttMatrix matrix = regions ?? RttMatrix.Aws;
        NodeSpec[] nodes = [.. listed.Select(node => new NodeSpec(node.Id.Text, node.Role, node.Weight,
            node.Region is null ? 0 : matrix.IndexOf(node.Region), node.Operator.Text))];
        Inventory inventory = new(path, nodes,
            [.. versions.Select(version => version.CompareTo(target) >= 0 ? target : version)], target)
        {
            NewerNodes = [.. nodes.Zip(versions).Where(entry => entry.Second.CompareTo(target) > 0)],
            BuildSuffixes = nodes.Zip(images).Where(entry => entry.Second.BuildSuffix.Length > 0)
                .ToDictionary(entry => entry.First.Name, entry => entry.Second.BuildSuffix),
        };
        inventory.RequireEnoughNodes(fileStart);
        return inventory;
    }

    private void RequireEnoughNodes(SourcePosition fileStart)
    {
        foreach ((Role role, int min, string purpose) in (ReadOnlySpan<(Role, int, string)>)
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
            throw fileStart.Error(FormattableString.Invariant(
                $"a network needs at least {min} {nodes} {purpose}; the list has {count}{weightNote}"));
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
            NodeImage? sameDigest = Array.Find(tagged, nodeImage => nodeImage.Digest! == image.Digest);
            if (image.Version is null)
                return sameDigest ?? throw cell.At.Error(image.Digest is null
                    ? $"'{cell.Text}' is not a version; write for instance 0.49.0, or an image such as "
                        + "execution:v0.49.0"
                    : "an image digest does not name a version; add the tag, as in execution:v0.49.0@sha256:..., to "
                        + "at least one node with this digest");
            if (sameDigest is not null && sameDigest.Version!.CompareTo(image.Version) != 0)
                throw cell.At
                    .Error($"this image digest is tagged {image.Version} here and {sameDigest.Version} elsewhere; "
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
