using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A version or container image as a node list names it, such as
/// <c>registry/execution:v0.50.0-arm@sha256:…</c>.</summary>
/// <param name="Version">The release, without the build suffix; null if the text names none.</param>
/// <param name="BuildSuffix">The tag's build suffix, such as <c>-arm</c>; empty for the default build.</param>
/// <param name="Digest">The image digest, in lower case; null without one.</param>
internal sealed record NodeImage(SemanticVersion? Version, string BuildSuffix, string? Digest)
{
    /// <summary>Parses a version or image reference; never throws.</summary>
    public static NodeImage Parse(string text)
    {
        text = Keyboard.Normalize(text);
        Match withDigest = Regex.Match(text, @"\A(?:(?<tag>.*)@)?(?<digest>sha(?:256|512):[0-9a-f]+)\z",
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
        string tag = withDigest.Success ? withDigest.Groups["tag"].Value : text;
        string? digest = withDigest.Success ? withDigest.Groups["digest"].Value.ToLowerInvariant() : null;
        string buildSuffix = SemanticVersion.BuildSuffixes
            .FirstOrDefault(suffix => tag.EndsWith(suffix, StringComparison.OrdinalIgnoreCase)) ?? "";
        return new NodeImage(ImageFormat.ParseVersion(tag[..^buildSuffix.Length]), buildSuffix, digest);
    }

    /// <summary>The version that a build reports, and compares with version boundaries.</summary>
    /// <remarks>flow-go compiles the whole tag in, so the suffix reads as a pre-release: 0.50.0-arm is below
    /// 0.50.0.</remarks>
    public static SemanticVersion ReportedVersion(SemanticVersion version, string buildSuffix) =>
        SemanticVersion.Parse(version + buildSuffix)!;
}
