using System.CommandLine;
using System.Text;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>schema</c> command: prints the JSON Schema of scenario files, or installs it for editors.</summary>
internal static class SchemaVerb
{
    private const string SchemaFileName = "flowsim.schema.json";

    /// <summary>The YAML language server's modeline, supported by Visual Studio Code, JetBrains, Vim and Emacs.
    /// </summary>
    private const string ModelinePrefix = "# yaml-language-server: $schema=";

    private static readonly byte[] ByteOrderMark = [0xef, 0xbb, 0xbf];

    public static Command Create(TextWriter output)
    {
        Option<string?> file = new("--for")
        {
            Description =
                $"Write {SchemaFileName} next to this scenario file, and refer to it in the file's first line, "
                + "where editors look for it.",
        };
        Command verb = new("schema", """
            Print the JSON Schema of scenario files: all keys, metrics and profiles.
            Editors use it for completion and to show each key's description; --for sets that up.
            """)
        {
            file,
        };
        verb.SetAction(parsed =>
        {
            if (parsed.GetValue(file) is { } scenario) InstallSchemaFor(scenario, output);
            else ProseWriter.Verbatim(output).Write(JsonSchema.Text());
            return ExitCode.Ok;
        });
        return verb;
    }

    private static void InstallSchemaFor(string scenario, TextWriter output)
    {
        if (!File.Exists(scenario)) throw new ScenarioException($"--for: there is no file '{scenario}'");
        byte[] bytes = File.ReadAllBytes(scenario);
        // A zero byte indicates UTF-16 or UTF-32, which a UTF-8 line would corrupt.
        if (Array.IndexOf(bytes, (byte)0) >= 0)
            throw new ScenarioException($"--for: {scenario} is not UTF-8; save it as UTF-8 first");
        string schema = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(scenario))!, SchemaFileName);
        NewFile.Reserve([schema], option: null);
        NewFile.ReplaceText(schema, JsonSchema.Text());
        string text = Encoding.UTF8.GetString(bytes);
        if (!text.Contains(ModelinePrefix))
        {
            string lineEnding = text.Contains("\r\n") ? "\r\n" : "\n";
            int textStart = bytes.AsSpan().StartsWith(ByteOrderMark) ? ByteOrderMark.Length : 0;
            NewFile.Update(scenario, stream => stream.Write(
                [.. bytes[..textStart], .. Encoding.UTF8.GetBytes($"{ModelinePrefix}{SchemaFileName}{lineEnding}"),
                    .. bytes[textStart..]]));
        }

        output.Write($"Wrote {schema}; the first line of {scenario} refers to it.\n");
    }
}
