using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Output;

/// <summary>Ends a PNG or SVG file with a hash of its content and of all that it was drawn from, so that a current plot
/// need not be drawn again.</summary>
/// <remarks>The file itself has the hash, so a killed or concurrent process cannot make a stale one seem current. The
/// hash covers the runs and the result instead of the charts' data, as selecting that would already slow a cached
/// run.</remarks>
internal sealed class FigureStamp
{
    /// <summary>The chunk that ends every PNG file.</summary>
    private static readonly byte[] PngEnd = [0, 0, 0, 0, .. "IEND"u8, 0xAE, 0x42, 0x60, 0x82];

    private const string ScenarioLabel = " scenario ";

    private readonly XxHash128 inputs = new();

    /// <summary>Identifies the scenario's text, its files and the build, but not the command or its options.</summary>
    private readonly string scenarioKey;

    public FigureStamp(ScenarioFile file, ScenarioOutcome outcome, byte[] resultJson)
    {
        ScenarioRuns runs = outcome.Source!;
        scenarioKey = StoredPlan.KeyOf(file, runs.Scenario.NameInFile);
        IEnumerable<ScenarioRuns> variants = runs.Variants.Prepend(runs).Append(runs.Control).OfType<ScenarioRuns>();
        string[] lines =
        [
            $"{outcome.Command}",
            // A shard's records lack the views and the timeline.
            .. from variant in variants
               from run in variant.Completed
               let isRequested = runs.Requested?.Contains(run.Run.Key)
               select $"{run.Run.Name} {run.Record.Digest} {run.Record.IsPacked} {isRequested}",
            // 'compare --sets' takes the rates of divergence from all sets.
            .. outcome.DivergenceReport.Result?.Divergence?.Arms.Select(arm =>
                FormattableString.Invariant($"{arm.Name} {arm.Runs}")) ?? [],
            .. outcome.Comparison?.Metrics.Select(entry => $"{outcome.SelectedMetrics?.Invoke(entry.Metric)}") ?? [],
        ];
        inputs.Append(Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        inputs.Append(resultJson);
    }

    /// <summary>Writes a figure with its stamp.</summary>
    /// <param name="name">The name of its file.</param>
    public void Write(Stream stream, string name, ReadOnlySpan<byte> figure)
    {
        bool isPng = figure.EndsWith(PngEnd);
        ReadOnlySpan<byte> content = isPng ? figure[..^PngEnd.Length] : figure;
        stream.Write(content);
        stream.Write(TrailerFor(name, content, isPng));
    }

    /// <summary>Whether a file was drawn from these inputs, and has not been altered or renamed since.</summary>
    public bool IsCurrentIn(string path)
    {
        ReadOnlySpan<byte> figure = ReadIfPossible(path);
        (string name, bool isPng) = (Path.GetFileName(path), figure.EndsWith(PngEnd));
        int contentLength = figure.Length - TrailerFor(name, [], isPng).Length;
        return contentLength > 0 && figure.EndsWith(TrailerFor(name, figure[..contentLength], isPng));
    }

    /// <summary>Whether a file has the stamp of another scenario or build, whichever command drew it.</summary>
    public bool IsOutdatedIn(string path)
    {
        ReadOnlySpan<byte> figure = ReadIfPossible(path);
        int trailerLength = TrailerFor("", [], figure.EndsWith(PngEnd)).Length;
        string trailer = Encoding.ASCII.GetString(figure[Math.Max(0, figure.Length - trailerLength)..]);
        return trailer.Contains(Build.Executable) && trailer.Contains(ScenarioLabel) && !trailer.Contains(scenarioKey);
    }

    private static byte[] ReadIfPossible(string path)
    {
        try
        {
            return File.Exists(path) ? File.ReadAllBytes(path) : [];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The attempt to replace the file reports the reason.
            return [];
        }
    }

    /// <summary>The stamp as a PNG's last chunks, or as a comment in XML.</summary>
    private byte[] TrailerFor(string name, ReadOnlySpan<byte> content, bool isPng)
    {
        XxHash128 hasher = inputs.Clone();
        hasher.Append(Encoding.UTF8.GetBytes(name));
        hasher.Append(content);
        string stamp = Convert.ToHexStringLower(hasher.GetCurrentHash()) + ScenarioLabel + scenarioKey;
        if (!isPng) return Encoding.ASCII.GetBytes($"<!-- {Build.Executable} {stamp} -->\n");
        // A PNG chunk is its data's length in four bytes, its type and data, and a CRC of those two.
        byte[] textChunk = Encoding.ASCII.GetBytes($"tEXt{Build.Executable}\0{stamp}"), checksum = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(checksum, Crc32.HashToUInt32(textChunk));
        return [0, 0, 0, (byte)(textChunk.Length - "tEXt".Length), .. textChunk, .. checksum, .. PngEnd];
    }
}
