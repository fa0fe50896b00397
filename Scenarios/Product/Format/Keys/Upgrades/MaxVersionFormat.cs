using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>Which part of a version boundary's minimum version also serves as its maximum.</summary>
internal enum VersionCap : byte
{
    /// <summary>There is no maximum, as in flow-go.</summary>
    None,

    /// <summary>Only the major and minor number are capped, so patch releases stay allowed.</summary>
    Minor,

    /// <summary>The whole version is capped, except its build suffix.</summary>
    Exact,
}

/// <summary>The maximum-version safeguard: <c>max-version</c> of a boundary or a study, and
/// <c>initial-max-version</c> of the strategy <c>hcu</c>.</summary>
internal static class MaxVersionFormat
{
    /// <summary>The keyword that makes the boundary's (or first image's) full version the maximum.</summary>
    public const string Exact = "exact";

    /// <summary>Text for messages: the extra work that <c>max-version: exact</c> causes.</summary>
    public const string CostOfExact = "every release of an execution or verification node needs a boundary";

    /// <summary>Marks a maximum equal to the boundary's own major and minor version.</summary>
    private const string SameAsMinimum = "own";

    private const string Expected = "a major and minor version such as 0.42";

    public static readonly Field<string?> BoundaryKey = new("max-version", Applies.Always,
        new ScalarShape<string?>($"{Expected}, true or {Exact}", ParseVersionOrBoolean,
            () => Schema("string", "number", "boolean")),
        "For 'hcu': the highest major and minor version that may execute or verify blocks from this height on, such as "
        + "0.42; true is that of 'version'. Neither excludes patch releases. exact is the whole 'version' without a "
        + $"build suffix such as -arm, so {CostOfExact}. It also caps the blocks below the first boundary, at the "
        + "strategy's 'initial-max-version'.", defaultText: "none")
    {
        // Only a strategy with a maximum version has an initial range.
        Gaps =
        [
            new("max-version", "whose version boundaries give only a minimum version",
                run => run.Upgrade?.Strategy.InitialRange is not null)
            { Assumes = ["boundaries give a maximum version"] },
        ],
    };

    public static readonly Field<VersionCap> InStudy = new(BoundaryKey.Key, Applies.UnderHcu,
        new ScalarShape<VersionCap>($"true, false or {Exact}", ParseCap, () => new JsonObject
        {
            ["anyOf"] = new JsonArray(Scalars.Truth.Schema(isPartial: false), new JsonObject { ["const"] = Exact }),
        }),
        "Under hcu, version boundaries also give a maximum version. A node that is too new for a block stops, and its "
        + "operator runs the old image up to the boundary. true compares the major and minor number; exact also "
        + $"covers patch releases, but {CostOfExact}. Other strategies ignore it.",
        defaultText: "false")
    {
        Gaps = BoundaryKey.Gaps,
        Alias = "max-version",
        Label = "Maximum version (not in flow-go)",
        SliderStops = "false true",
        AppliesToOrderings = true,
        NoEstimateIf = cap => cap != VersionCap.None,
    };

    public static readonly Field<string> InitialKey = new("initial-max-version", Applies.Always,
        new ScalarShape<string>($"{Expected}, or {Exact}", ParseMaximum, () => Schema("string", "number")),
        "The highest major and minor version that may execute or verify blocks below the first boundary, from the "
        + "start of the run; exact is the first image's whole version.")
    {
        Gaps = BoundaryKey.Gaps,
        DefaultInWords = "the first image's if a boundary has a 'max-version' (exact if the first such boundary is), "
            + "or else none",
    };

    /// <summary>The YAML value of a version boundary's <c>max-version</c>; null if there is no maximum.</summary>
    public static string? ToYaml(VersionCap cap, string version) => cap switch
    {
        VersionCap.None => null,
        VersionCap.Minor => SemanticVersion.Parse(version)!.ToMaximum(),
        _ => Exact,
    };

    /// <summary>Resolves a boundary's <c>max-version</c> against its minimum version; null if unset.</summary>
    public static string? Resolve(SectionReader boundary, SemanticVersion minimum)
    {
        string? maximum = boundary.GetOrDefault(BoundaryKey, null);
        if (maximum is SameAsMinimum) return minimum.ToMaximum();
        if (maximum is Exact) return minimum.WithoutBuild().ToString();
        return minimum.Exceeds(maximum)
            ? throw boundary.Error($"the maximum {maximum} is below the boundary's minimum version {minimum}, so no "
                + $"image could execute its blocks; write {minimum.ToMaximum()} or higher. The blocks before it are "
                + $"capped by the previous boundary, or by the strategy's '{InitialKey.Key}'", BoundaryKey)
            : maximum;
    }

    /// <summary>
    /// Builds an upgrade's strategy. If the plan sets any maximum version, <c>hcu</c> also caps the version from the
    /// start of the run, and verification nodes stop at version boundaries.
    /// </summary>
    public static Strategy StrategyOf(WrittenUpgrade upgrade, WrittenProtocol? protocol)
    {
        Strategy written = upgrade.Strategy;
        if (written is not HeightCoordinatedUpgrade hcu
            || (hcu.InitialMaxVersion is null && FirstCapped(protocol) is null)) return written;
        RoleStops otherRoles = hcu.Others ?? new RoleStops();
        SemanticVersion firstVersion = upgrade.Images[0].Version!;
        // Without an 'initial-max-version', the first capped boundary decides whether the initial maximum is exact.
        bool isExact = hcu.InitialMaxVersion is null
            ? FirstCapped(protocol)!.Call is ContractCall.SetBoundary set && set.Boundary.HasExactMax()
            : hcu.InitialMaxVersion is Exact;
        return hcu with
        {
            InitialMaxVersion =
                isExact ? firstVersion.WithoutBuild().ToString() : hcu.InitialMaxVersion ?? firstVersion.ToMaximum(),
            Others = otherRoles with { Verification = otherRoles.Verification ?? default(StopRange) },
        };
    }

    /// <summary>The first governance action that sets a maximum; null if none does.</summary>
    public static WrittenGovernance? FirstCapped(WrittenProtocol? protocol) => protocol?.Governance
        .FirstOrDefault(act => act.Call is ContractCall.SetBoundary { Boundary.MaxVersion: not null });

    private static JsonObject Schema(params string[] types) => new()
    {
        ["anyOf"] = new JsonArray([.. types.Select(type => new JsonObject { ["type"] = type })]),
    };

    private static string? ParseVersionOrBoolean(string text) => Keyboard.Normalize(text).ToLowerInvariant() switch
    {
        "true" or "yes" or "on" => SameAsMinimum,
        "false" or "no" or "off" or "none" => null,
        _ => ParseMaximum(text),
    };

    private static VersionCap ParseCap(string text)
    {
        if (Suggestions.FindSame(text, [Exact]) is not null) return VersionCap.Exact;
        if (!Scalars.Truth.Accepts(Yaml.Word(text)))
            throw new FormatException($"'{text}' is not a kind of maximum; allowed: true, false, {Exact}");
        return Scalars.Truth.Parse(text) ? VersionCap.Minor : VersionCap.None;
    }

    /// <summary>Parses <c>exact</c>, or a version such as 0.42, 0.42.x or 0.42.1 into its major and minor
    /// number.</summary>
    private static string ParseMaximum(string text)
    {
        if (Suggestions.IsSame(text, Exact)) return Exact;
        string withoutWildcard = Regex.Replace(text.Trim(), @"\.[xX*]$", "");
        SemanticVersion? version = ImageFormat.ParseVersion(text) ?? ImageFormat.ParseVersion(withoutWildcard + ".0");
        return version?.ToMaximum() ?? throw new FormatException($"'{text}' is not {Expected}, or '{Exact}'");
    }
}
