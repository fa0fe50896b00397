using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>The maximum-version safeguard: <c>max-version</c> of a boundary, and <c>initial-max-version</c> of the
/// strategy <c>hcu</c>.</summary>
internal static class MaxVersionFormat
{
    /// <summary>What flow-go lacks of it, as a clause about flow-go.</summary>
    public const string Ahead = "whose version boundaries give only a minimum version";

    /// <summary>Stands for the version of the boundary itself.</summary>
    private const string Own = "own";

    private const string Expected = "a major and minor version such as 0.42";

    public static readonly Field<string?> OfBoundary = new("max-version",
        new ScalarShape<string?>($"{Expected}, or true", VersionOrTruth, () => Schema("string", "number", "boolean")),
        "For 'hcu': the highest major and minor version that may execute or verify blocks from this height on, such as "
        + "0.42; true is that of 'version'. Patches are free. It also caps the blocks below the first boundary, at the "
        + $"strategy's 'initial-max-version'. Not implemented in flow-go, {Ahead}. Default none.");

    public static readonly Field<string> Initial = new("initial-max-version",
        new ScalarShape<string>(Expected, Version, () => Schema("string", "number")),
        "The highest major and minor version that may execute or verify blocks below the first boundary, from the "
        + "start of the run. Not implemented in flow-go. Default the first image's if a boundary has a 'max-version', "
        + "or else none.");

    /// <summary>The maximum that is written for a boundary with a minimum; null for none.</summary>
    public static string? Of(Values boundary, SemanticVersion minimum)
    {
        string? maximum = boundary.Or(OfBoundary, null);
        if (maximum is Own) return minimum.ToMaximum();
        return minimum.Exceeds(maximum)
            ? throw boundary.Error($"the maximum {maximum} is below the boundary's minimum version {minimum}, so no "
                + $"image could execute its blocks; write {minimum.ToMaximum()} or higher. The blocks before it are "
                + $"capped by the previous boundary, or by the strategy's '{Initial.Key}'", OfBoundary)
            : maximum;
    }

    /// <summary>The strategy of an upgrade, with what a maximum version implies: a cap from the start of the run, and
    /// verification nodes that stop at boundaries.</summary>
    public static Strategy StrategyOf(WrittenUpgrade upgrade, WrittenProtocol? protocol)
    {
        Strategy written = upgrade.Strategy;
        if (written is not HeightCoordinatedUpgrade hcu
            || (hcu.InitialMaxVersion is null && FirstCapped(protocol) is null)) return written;
        RoleStops others = hcu.Others ?? new RoleStops();
        return hcu with
        {
            InitialMaxVersion = hcu.InitialMaxVersion ?? upgrade.Images[0].Version!.ToMaximum(),
            Others = others with { Verification = others.Verification ?? default(Stretch) },
        };
    }

    /// <summary>The first governance action that sets a maximum; null if none does.</summary>
    public static WrittenGovernance? FirstCapped(WrittenProtocol? protocol) => protocol?.Governance
        .FirstOrDefault(act => act.Call is ContractCall.SetBoundary { Boundary.MaxVersion: not null });

    private static JsonObject Schema(params string[] types) => new()
    {
        ["anyOf"] = new JsonArray([.. types.Select(type => new JsonObject { ["type"] = type })]),
    };

    private static string? VersionOrTruth(string text) => Keyboard.Typed(text).ToLowerInvariant() switch
    {
        "true" or "yes" or "on" => Own,
        "false" or "no" or "off" or "none" => null,
        _ => Version(text),
    };

    private static string Version(string text) =>
        (ImageFormat.VersionIn(text) ?? ImageFormat.VersionIn(Regex.Replace(text.Trim(), @"\.[xX*]$", "") + ".0"))
            ?.ToMaximum() ?? throw new FormatException($"'{text}' is not {Expected}");
}
