using System.Text.RegularExpressions;

namespace FlowSim.ProfileConverter;

/// <summary>Reads what the runtime writes under <c>DOTNET_WritePGOData=1</c>, and rejects every line that it does not
/// expect. The format is that of <c>PgoManager::WritePgoData</c> in <c>src/coreclr/vm/pgo.cpp</c>.</summary>
internal sealed class TextProfile
{
    private const string Trailer = "*** END PGO Data ***";

    private static readonly Regex FileHeader = new(@"^\*\*\* START PGO Data, max index = \d+ \*\*\*$");
    private static readonly Regex MethodHeader =
        new(@"^@@@ codehash \w+ methodhash \w+ ilSize 0x(?<size>[0-9A-F]+) records 0x(?<probes>[0-9A-F]+)$");
    private static readonly Regex ProbeHeader = new(
        @"^Schema InstrumentationKind (?<kind>\d+) ILOffset (?<offset>\d+) Count (?<values>\d+) Other (?<detail>\d+)$");

    private readonly IEnumerator<string> lines;
    private int lineNumber;

    private TextProfile(IEnumerator<string> lines) => this.lines = lines;

    /// <exception cref="InvalidDataException">The text is cut short, or has another format.</exception>
    public static List<MethodProfile> Parse(IEnumerable<string> text)
    {
        using IEnumerator<string> lines = text.GetEnumerator();
        return new TextProfile(lines).ReadFile();
    }

    private List<MethodProfile> ReadFile()
    {
        Require(FileHeader, ReadLine(), "the file's header");
        List<MethodProfile> methods = [];
        for (string line = ReadLine(); line != Trailer; line = ReadLine()) methods.Add(ReadMethod(line));
        return methods;
    }

    private MethodProfile ReadMethod(string firstLine)
    {
        GroupCollection header = Require(MethodHeader, firstLine, "a method's header");
        string name = ReadLabelled("MethodName: ");
        ReadLabelled("Signature: ");
        Probe[] probes = Repeat(Convert.ToInt32(header["probes"].Value, 16), ReadProbe);

        // The lengths that occur depend on the size of the training's networks, so no code should be fitted to them.
        return new MethodProfile(name, Convert.ToInt32(header["size"].Value, 16),
            [.. probes.Where(probe => probe.Kind is not (ProbeKind.LengthCount or ProbeKind.SampledLengths))]);
    }

    private Probe ReadProbe()
    {
        GroupCollection header = Require(ProbeHeader, ReadLine(), "a probe's header");
        Probe probe = new((ProbeKind)Field("kind"), Field("offset"), Field("detail"));
        int values = Field("values");
        return probe.Kind switch
        {
            ProbeKind.BranchCount or ProbeKind.SampleCount or ProbeKind.LengthCount =>
                probe with { Counts = Repeat(values, ReadCount) },
            ProbeKind.SampledTypes => probe with { Targets = Repeat(values, () => ReadTarget("TypeHandle: ")) },
            ProbeKind.SampledDelegates => probe with { Targets = Repeat(values, () => ReadTarget("MethodHandle: ")) },
            ProbeKind.SampledLengths => probe with { Targets = Repeat(values, ReadLine) },
            _ => throw Unexpected("a known kind of probe"),
        };

        // The runtime prints signed fields as unsigned.
        int Field(string name) => unchecked((int)uint.Parse(header[name].Value, CultureInfo.InvariantCulture));
    }

    private int ReadCount() => uint.TryParse(ReadLine(), CultureInfo.InvariantCulture, out uint count)
        ? int.CreateSaturating(count)
        : throw Unexpected("a count");

    private string? ReadTarget(string label) => ReadLabelled(label) is not "NULL" and var name ? name : null;

    private string ReadLabelled(string label)
    {
        string line = ReadLine();
        return line.StartsWith(label, StringComparison.Ordinal) ? line[label.Length..] : throw Unexpected($"'{label}'");
    }

    private string ReadLine()
    {
        lineNumber++;
        return lines.MoveNext() ? lines.Current : throw new InvalidDataException("the text profile is cut short.");
    }

    private GroupCollection Require(Regex pattern, string line, string expected) =>
        pattern.Match(line) is { Success: true } match ? match.Groups : throw Unexpected(expected);

    private InvalidDataException Unexpected(string expected) => new(
        FormattableString.Invariant($"line {lineNumber} of the text profile should have {expected}, but is ")
        + $"'{lines.Current}'. Has the runtime's format changed?");

    private static T[] Repeat<T>(int times, Func<T> read) => [.. Enumerable.Range(0, times).Select(_ => read())];
}
