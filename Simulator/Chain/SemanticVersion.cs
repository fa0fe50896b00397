namespace FlowSim.Chain;

/// <summary>A semantic version, parsed and ordered as in flow-go (the Go package coreos/go-semver).</summary>
/// <remarks>
/// Its quirks are kept: an empty pre-release counts as none, numbers may have leading zeros, and a pre-release
/// identifier is numeric if it parses as a signed 64-bit integer. Equal numbers with different spellings are ordered as
/// strings. Build metadata is ignored.
/// </remarks>
internal sealed class SemanticVersion : IComparable<SemanticVersion>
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
        (string withoutMetadata, string metadata) = Cut(text, '+');
        (string numbers, string preRelease) = Cut(withoutMetadata, '-');
        string[] parts = numbers.Split('.');
        if (parts.Length != 3 || !AreIdentifiers(numbers) || !AreIdentifiers(preRelease) || !AreIdentifiers(metadata))
            return null;
        return ParseNumber(parts[0]) is { } major && ParseNumber(parts[1]) is { } minor
            && ParseNumber(parts[2]) is { } patch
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
        string suffix = BuildSuffixes.FirstOrDefault(buildSuffix => tag.EndsWith(buildSuffix, StringComparison.Ordinal))
            ?? "";
        return Parse(tag[..^suffix.Length]) ?? this;
    }

    /// <summary>Whether this version is above a maximum; false if the maximum is null.</summary>
    /// <param name="maximum">Either major.minor, which allows every patch, or a release's full version.</param>
    public bool Exceeds(string? maximum)
    {
        if (maximum is null) return false;
        if (Parse(maximum) is { } exact) return WithoutBuild().CompareTo(exact) > 0;
        return Parse($"{maximum}.0") is { } highest && (major, minor).CompareTo((highest.major, highest.minor)) > 0;
    }

    public override string ToString() => text;

    private static int ComparePreReleases(string[] a, string[] b)
    {
        // A release, which has no pre-release tag, is newer than its pre-releases.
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
        (long? numberA, long? numberB) = (ParseNumber(a), ParseNumber(b));
        // A numeric identifier precedes any other.
        if (numberA.HasValue != numberB.HasValue) return numberA.HasValue ? -1 : 1;
        int byNumber = numberA is { } x && numberB is { } y ? x.CompareTo(y) : 0;
        return byNumber != 0 ? byNumber : string.CompareOrdinal(a, b);
    }

    private static (string Before, string After) Cut(string text, char separator)
    {
        int at = text.IndexOf(separator);
        return at < 0 ? (text, "") : (text[..at], text[(at + 1)..]);
    }

    /// <summary>Parses a decimal integer as Go does: digits, with an optional sign and leading zeros.</summary>
    private static long? ParseNumber(string text) =>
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
