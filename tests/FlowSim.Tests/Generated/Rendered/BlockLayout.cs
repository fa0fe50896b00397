namespace FlowSim.Tests.Generated;

/// <summary>In Results and in the details, each row of a block fits 80 columns, and each change has its verdict.
/// </summary>
internal static class BlockLayout
{
    private const int Width = 80;

    public static IEnumerable<string> Violations(RenderedStudy study) =>
    [
        .. Lines(study).Where(line => line.Length > Width).Select(line => $"too wide: {line}"),
        .. study.BlockCells.Where(cell => cell.InBlock is { Change: not "", Verdict: "" })
            .Select(cell => $"a change without its verdict: {cell}"),
        .. study.Blocks.ExceptBy(study.DetailBlocks.Select(SubjectOf(study)), SubjectOf(study))
            .Where(block => block.Rows.Any(row => row.Value is not BlockRows.Unmeasured))
            .Select(block => $"the details lack '{block.Title}'"),
    ];

    /// <summary>With one set, a block's title has its period only if it has one row.</summary>
    private static Func<ResultBlock, string?> SubjectOf(RenderedStudy study) => block =>
        study.Data.Result.Items("sets") is [_] ? BlockMetrics.Of(block.Title, study.Data)
            : block.Title.Replace(", on average", "");

    private static string[] Lines(RenderedStudy study)
    {
        using StringWriter output = new();
        BlockWriter.Write(output, study.Blocks, Width);
        new AnswerWriter(output, Width).Write(new AnswerDetails([], [], [], []) { Blocks = study.DetailBlocks });
        return output.ToString().Split('\n');
    }
}
