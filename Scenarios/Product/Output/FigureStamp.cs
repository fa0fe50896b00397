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

    private readonly XxHash128 inputs = new();

    public FigureStamp(ScenarioFile file, ScenarioOutcome outcome, byte[] resultJson)
    {
        ScenarioRuns runs = outcome.Source!;
        IEnumerable<ScenarioRuns> variants = runs.Variants.Prepend(runs).Append(runs.Control).OfType<ScenarioRuns>();
        string[] lines =
        [
            StoredPlan.KeyOf(file, runs.Scenario.NameInFile), $"{outcome.Command}",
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
    public void Write(Stream stream, ReadOnlySpan<byte> figure)
    {
        bool isPng = figure.EndsWith(PngEnd);
        ReadOnlySpan<byte> content = isPng ? figure[..^PngEnd.Length] : figure;
        stream.Write(content);
        stream.Write(TrailerFor(content, isPng));
    }

    /// <summary>Whether a file was drawn from these inputs, and has not been altered since.</summary>
    public bool IsCurrentIn(string path)
    {
        if (!File.Exists(path)) return false;
        try
        {
            ReadOnlySpan<byte> figure = File.ReadAllBytes(path);
            bool isPng = figure.EndsWith(PngEnd);
            int contentLength = figure.Length - TrailerFor([], isPng).Length;
            return contentLength > 0 && figure.EndsWith(TrailerFor(figure[..contentLength], isPng));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The attempt to replace the file reports the reason.
            return false;
        }
    }

    /// <summary>The stamp as a PNG's last chunks, or as a comment in XML.</summary>
    private byte[] TrailerFor(ReadOnlySpan<byte> content, bool isPng)
    {
        XxHash128 hasher = inputs.Clone();
        hasher.Append(content);
        string hash = Convert.ToHexStringLower(hasher.GetCurrentHash());
        if (!isPng) return Encoding.ASCII.GetBytes($"<!-- {Build.Executable} {hash} -->\n");
        // A PNG chunk is its data's length in four bytes, its type and data, and a CRC of those two.
        byte[] textChunk = Encoding.ASCII.GetBytes($"tEXt{Build.Executable}\0{hash}"), checksum = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(checksum, Crc32.HashToUInt32(textChunk));
        return [0, 0, 0, (byte)(textChunk.Length - "tEXt".Length), .. textChunk, .. checksum, .. PngEnd];
    }
}
