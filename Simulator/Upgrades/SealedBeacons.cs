namespace FlowSim.Upgrades;

/// <summary>A beacon, and the finalized block whose seals brought it.</summary>
/// <param name="Beacon">The beacon, a valid one.</param>
/// <param name="SealHeight">Height of the block that sealed it.</param>
public sealed record SealedBeacon(ServiceEvent.VersionBeacon Beacon, Height SealHeight);

/// <summary>The beacons that a node has indexed (flow-go storage, VersionBeacons).</summary>
/// <remarks>It knows what the node has finalized, and nothing of forks. A block keeps its last valid beacon.</remarks>
public sealed class SealedBeacons
{
    private readonly List<SealedBeacon> byHeight = [];

    /// <summary>What there is to write to disk, by height.</summary>
    public IReadOnlyList<SealedBeacon> ToList() => [.. byHeight];

    /// <summary>Indexes a beacon; the last one at a height counts.</summary>
    public void Add(SealedBeacon beacon)
    {
        int at = After(beacon.SealHeight);
        if (at > 0 && byHeight[at - 1].SealHeight == beacon.SealHeight) byHeight[at - 1] = beacon;
        else byHeight.Insert(at, beacon);
    }

    /// <summary>The newest beacon sealed at or below a height; none if there is none.</summary>
    public SealedBeacon? Highest(Height height)
    {
        int at = After(height);
        return at == 0 ? null : byHeight[at - 1];
    }

    /// <summary>The boundary in force for a height, or the initial range if it is below the first one.</summary>
    /// <remarks>The contract's entry for height 0 stands for no boundary.</remarks>
    public VersionBoundary RangeOf(Height height, VersionBoundary initial) =>
        InForce(byHeight, height) is { Height.Value: > 0 } announced ? announced : initial;

    /// <summary>The boundary in force for a height, by beacons in the order of their seals; null if none covers it.
    /// </summary>
    /// <remarks>A beacon covers the heights from its first boundary on; for earlier ones an older beacon is needed.
    /// </remarks>
    public static VersionBoundary? InForce(IReadOnlyList<SealedBeacon> known, Height height)
    {
        for (int i = known.Count - 1; i >= 0; i--)
        {
            IReadOnlyList<VersionBoundary> boundaries = known[i].Beacon.Boundaries;
            for (int j = boundaries.Count - 1; j >= 0; j--)
            {
                if (boundaries[j].Height <= height) return boundaries[j];
            }
        }

        return null;
    }

    /// <summary>Indexes the last valid beacon among a finalized block's events (badger/mutator.go).</summary>
    /// <param name="height">The block's height.</param>
    /// <param name="events">The service events of its seals, by ascending height.</param>
    public void AddLastOf(Height height, IReadOnlyList<ServiceEvent> events)
    {
        for (int i = events.Count - 1; i >= 0; i--)
        {
            if (events[i] is not ServiceEvent.VersionBeacon beacon || !BeaconValidity.IsValid(beacon)) continue;
            Add(new SealedBeacon(beacon, height));
            return;
        }
    }

    private int After(Height height)
    {
        int at = byHeight.Count;
        while (at > 0 && byHeight[at - 1].SealHeight > height) at--;
        return at;
    }
}

/// <summary>Which version beacons nodes take notice of (flow-go model/flow/version_beacon.go).</summary>
public static class BeaconValidity
{
    /// <summary>Whether there are boundaries, each a version at a greater height and not of a lower version than the
    /// one before.</summary>
    public static bool IsValid(ServiceEvent.VersionBeacon beacon)
    {
        if (beacon.Boundaries.Count == 0) return false;
        (Height height, SemanticVersion? version) = (default, null);
        foreach (VersionBoundary boundary in beacon.Boundaries)
        {
            if (SemanticVersion.Parse(boundary.Version) is not { } parsed) return false;
            if (version is not null && (boundary.Height <= height || parsed.CompareTo(version) < 0)) return false;
            (height, version) = (boundary.Height, parsed);
        }

        return true;
    }
}

/// <summary>A version of software, as flow-go reads and orders it (the Go package coreos/go-semver).</summary>
/// <remarks>
/// Its oddities are kept: an empty pre-release counts as none, numbers may begin with zeros, and a part of a
/// pre-release that reads as a number, negative ones included, is one if it fits 64 bits. Equal numbers spelled in two
/// ways are ordered as texts. What follows the plus sign does not count.
/// </remarks>
public sealed class SemanticVersion : IComparable<SemanticVersion>
{
    /// <summary>The tag endings of builds of the same code for other processors (flow-go's Makefile and
    /// image_builds.yml). Releases until 2024 also had <c>-without-netgo</c>.</summary>
    public static readonly IReadOnlyList<string> BuildSuffixes =
        ["-without-netgo-without-adx", "-without-netgo", "-without-adx", "-arm"];

    private readonly long major;
    private readonly long minor;
    private readonly long patch;
    private readonly string[] preRelease;
    private readonly string text;

    private SemanticVersion(long major, long minor, long patch, string[] preRelease, string text) =>
        (this.major, this.minor, this.patch, this.preRelease, this.text) = (major, minor, patch, preRelease, text);

    /// <summary>Reads a version; none if it is not three numbers with well-formed additions.</summary>
    public static SemanticVersion? Parse(string text)
    {
        (string before, string metadata) = Cut(text, '+');
        (string numbers, string preRelease) = Cut(before, '-');
        string[] parts = numbers.Split('.');
        if (parts.Length != 3 || !AreIdentifiers(numbers) || !AreIdentifiers(preRelease) || !AreIdentifiers(metadata))
            return null;
        return Number(parts[0]) is { } major && Number(parts[1]) is { } minor && Number(parts[2]) is { } patch
            ? new SemanticVersion(major, minor, patch, preRelease.Length == 0 ? [] : preRelease.Split('.'), text)
            : null;
    }

    public int CompareTo(SemanticVersion? other)
    {
        if (other is null) return 1;
        int byNumbers = (major, minor, patch).CompareTo((other.major, other.minor, other.patch));
        return byNumbers != 0 ? byNumbers : ComparePreReleases(preRelease, other.preRelease);
    }

    /// <summary>Whether major, minor and patch number are those of another version, whatever follows them.</summary>
    public bool HasNumbersOf(SemanticVersion other) =>
        (major, minor, patch) == (other.major, other.minor, other.patch);

    /// <summary>Its major and minor number as a maximum version, such as <c>0.42</c>.</summary>
    public string ToMaximum() => FormattableString.Invariant($"{major}.{minor}");

    /// <summary>The version of its release: with the pre-release tag, without build suffix and metadata.</summary>
    public SemanticVersion WithoutBuild()
    {
        string tag = Cut(text, '+').Before;
        string suffix = BuildSuffixes.FirstOrDefault(one => tag.EndsWith(one, StringComparison.Ordinal)) ?? "";
        return Parse(tag[..^suffix.Length]) ?? this;
    }

    /// <summary>Whether it is above a maximum version; false without one.</summary>
    /// <param name="maximum">A major and minor number, which allow every patch, or the whole version of a release.
    /// </param>
    public bool Exceeds(string? maximum) => maximum is not null && (Parse(maximum) is { } exact
        ? WithoutBuild().CompareTo(exact) > 0
        : Parse($"{maximum}.0") is { } highest && (major, minor).CompareTo((highest.major, highest.minor)) > 0);

    public override string ToString() => text;

    private static int ComparePreReleases(string[] a, string[] b)
    {
        if (a.Length == 0 || b.Length == 0) return b.Length.CompareTo(a.Length);
        for (int i = 0; i < Math.Min(a.Length, b.Length); i++)
        {
            int order = CompareParts(a[i], b[i]);
            if (order != 0) return order;
        }

        return a.Length.CompareTo(b.Length);
    }

    private static int CompareParts(string a, string b)
    {
        (long? numberA, long? numberB) = (Number(a), Number(b));
        if (numberA is null != numberB is null) return numberA is null ? 1 : -1;
        int byNumber = numberA is { } x && numberB is { } y ? x.CompareTo(y) : 0;
        return byNumber != 0 ? byNumber : string.CompareOrdinal(a, b);
    }

    private static (string Before, string After) Cut(string text, char sign)
    {
        int at = text.IndexOf(sign, StringComparison.Ordinal);
        return at < 0 ? (text, "") : (text[..at], text[(at + 1)..]);
    }

    /// <summary>A decimal number as Go reads one: a sign and zeros in front are allowed, nothing else is.</summary>
    private static long? Number(string text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long number)
            ? number
            : null;

    /// <summary>Nothing, or parts of letters, digits and hyphens between dots.</summary>
    private static bool AreIdentifiers(string text)
    {
        if (text.Length == 0) return true;
        foreach (string part in text.Split('.'))
        {
            if (part.Length == 0) return false;
            foreach (char c in part)
                if (!char.IsAsciiLetterOrDigit(c) && c != '-') return false;
        }

        return true;
    }
}
