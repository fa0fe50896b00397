namespace FlowSim.Upgrades;

/// <summary>A version beacon, and the height of the finalized block that sealed it.</summary>
/// <param name="Beacon">A valid beacon.</param>
public sealed record SealedBeacon(ServiceEvent.VersionBeacon Beacon, Height SealHeight);

/// <summary>The beacons that a node has indexed (flow-go storage, VersionBeacons).</summary>
/// <remarks>Covers finalized blocks only, not forks. Each block keeps its last valid beacon.</remarks>
public sealed class SealedBeacons
{
    private readonly List<SealedBeacon> byHeight = [];

    /// <summary>The beacons to persist, in height order.</summary>
    public IReadOnlyList<SealedBeacon> ToList() => [.. byHeight];

    /// <summary>Indexes a beacon, replacing any at the same height.</summary>
    public void Add(SealedBeacon beacon)
    {
        int at = After(beacon.SealHeight);
        if (at > 0 && byHeight[at - 1].SealHeight == beacon.SealHeight) byHeight[at - 1] = beacon;
        else byHeight.Insert(at, beacon);
    }

    /// <summary>The newest beacon sealed at or below a height, or null.</summary>
    public SealedBeacon? Highest(Height height)
    {
        int at = After(height);
        return at == 0 ? null : byHeight[at - 1];
    }

    /// <summary>The version boundary in force at a height; the initial range if none applies yet.</summary>
    /// <remarks>The contract's entry for height 0 is a placeholder, not a boundary.</remarks>
    public VersionBoundary RangeOf(Height height, VersionBoundary initial) =>
        InForce(byHeight, height) is { Height.Value: > 0 } announced ? announced : initial;

    /// <summary>The boundary in force at a height, given beacons in seal order; null if none covers it.</summary>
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

    /// <summary>The version of the boundary that stopped an image; null if the image meets all that apply.</summary>
    /// <remarks>A node that was catching up may know newer beacons, which no longer list that boundary.</remarks>
    /// <param name="known">The node's beacons in seal order; at least one.</param>
    /// <param name="beyond">How many blocks past a boundary the node stops, which may be past the next one too.</param>
    internal static string? RequiredAtStop(IReadOnlyList<SealedBeacon> known, Image stopped, Height stop, ulong beyond)
    {
        List<VersionBoundary> candidates = [.. known.Reverse().SelectMany(one => one.Beacon.Boundaries)
            .Where(boundary => boundary.Height.Value + beyond == stop.Value)];

        // A verifier's flag can name any height, after the boundary or before it.
        if (InForce(known, stop) is { } passed) candidates.Add(passed);
        candidates.AddRange(known[^1].Beacon.Boundaries);
        return candidates.Select(boundary => boundary.Version).FirstOrDefault(version => !stopped.Meets(version));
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

/// <summary>Validation of version beacons (flow-go model/flow/version_beacon.go).</summary>
public static class BeaconValidity
{
    /// <summary>Whether a version beacon is valid: it has a boundary, all versions parse, heights increase and versions
    /// never decrease.</summary>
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

/// <summary>A semantic version, parsed and ordered as in flow-go (the Go package coreos/go-semver).</summary>
/// <remarks>
/// Its quirks are kept: an empty pre-release counts as none, numbers may have leading zeros, and a pre-release
/// identifier is numeric if it parses as a signed 64-bit integer. Equal numbers with different spellings are ordered as
/// strings. Build metadata is ignored.
/// </remarks>
public sealed class SemanticVersion : IComparable<SemanticVersion>
{
    /// <summary>Image tag suffixes that mark builds of the same code for other processors (flow-go's Makefile and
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

    /// <summary>Parses a version; null unless it is three numbers with well-formed optional suffixes.</summary>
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

    /// <summary>Whether the major, minor and patch numbers equal another version's, ignoring suffixes.</summary>
    public bool HasNumbersOf(SemanticVersion other) =>
        (major, minor, patch) == (other.major, other.minor, other.patch);

    /// <summary>The major and minor number as a maximum version, such as <c>0.42</c>.</summary>
    public string ToMaximum() => FormattableString.Invariant($"{major}.{minor}");

    /// <summary>This version without build suffix and metadata; the pre-release tag stays.</summary>
    public SemanticVersion WithoutBuild()
    {
        string tag = Cut(text, '+').Before;
        string suffix = BuildSuffixes.FirstOrDefault(one => tag.EndsWith(one, StringComparison.Ordinal)) ?? "";
        return Parse(tag[..^suffix.Length]) ?? this;
    }

    /// <summary>Whether this version is above a maximum; false if the maximum is null.</summary>
    /// <param name="maximum">Either major.minor, which allows every patch, or a release's full version.</param>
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
        int at = text.IndexOf(sign);
        return at < 0 ? (text, "") : (text[..at], text[(at + 1)..]);
    }

    /// <summary>Parses a decimal integer as Go does: digits, with an optional sign and leading zeros.</summary>
    private static long? Number(string text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long number)
            ? number
            : null;

    /// <summary>Whether the text is empty, or dot-separated identifiers of letters, digits and hyphens.</summary>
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
