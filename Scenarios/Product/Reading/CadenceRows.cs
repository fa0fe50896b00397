using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>
/// Parses printed Cadence structs into table rows: <c>FlowIDTableStaking.NodeInfo(id: "5b2c…", role: 2, …)</c>.
/// </summary>
internal static class CadenceRows
{
    /// <summary>Matches <c>name: value</c>. Group 1 is the name, group 2 a quoted value, and group 3 an array or a bare
    /// value.</summary>
    private const string FieldPattern = """(\w+): *(?:"((?:[^"\\]|\\.)*)"|(\[[^\]]*\]|[^,()"\[]+))""";

    private static readonly Regex Field = new(FieldPattern);
    private static readonly Regex NodeInfoStruct = new($@"NodeInfo\((?>\s*{FieldPattern},?)*");

    /// <summary>A file's rows, under a header with the first structure's field names.</summary>
    public static List<List<YamlScalar>> Read(InputFile file)
    {
        List<List<YamlScalar>> rows = [];
        (int line, int previousStart) = (1, 0);
        foreach (Match info in NodeInfoStruct.Matches(file.Text).Cast<Match>())
        {
            line += file.Text.AsSpan(previousStart, info.Index - previousStart).Count('\n');
            previousStart = info.Index;
            int lastLineBreak = info.Index == 0 ? -1 : file.Text.LastIndexOf('\n', info.Index - 1);
            SourcePosition at = new(file.Name, line, Column: info.Index - lastLineBreak);
            Match[] fields = [.. Field.Matches(info.Value).Cast<Match>()];
            if (rows.Count == 0) rows.Add([.. fields.Select(field => Cell(field.Groups[1]))]);
            rows.Add([.. fields.Select(field => Cell(field.Groups[2].Success ? field.Groups[2] : field.Groups[3]))]);

            YamlScalar Cell(Group text) => new(at, text.Value.Trim(), IsQuoted: false);
        }

        return rows;
    }
}
