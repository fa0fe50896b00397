using System.Text.RegularExpressions;

namespace FlowSim.Analysis.Text;

/// <summary>Finds the parts of a line that users copy, and that wrapping must therefore keep whole.</summary>
internal static partial class CopiedText
{
    /// <summary>A command ends its line. It follows a label, or stands alone. "flowsim build" only names a build.
    /// </summary>
    private const string Command = @"(?<=^|: |  )(flowsim (?!build )[a-z]|dotnet |promtool ).*|(?<=arguments: ).*";

    private const string QuotedCommand = "'flowsim [^']*'";

    /// <summary>Two or more flags in a row, such as <c>--a=1 --b=2</c>.</summary>
    private const string Flags = @"--[\w-]+=\S+( --[\w-]+=\S+)+";

    /// <summary>A YAML mapping with the key <c>than</c>, which users paste into a scenario as a bound.</summary>
    private const string BoundEntry = @"\{ [^{}]*\bthan: [^{}]* \}";

    /// <summary>A path may have spaces. It follows a label, and ends with its line or before a remark.</summary>
    private const string Path = @"(?<=(Results|[Rr]eport|Runbook|Scenarios?|files?|profile|run): )"
        + @"[^,;()]*?[/\\][^,;()]*?(?= \(|$)";

    /// <summary>The line with an underscore for each space at which it must not break.</summary>
    public static string MaskProtectedSpaces(string line) =>
        Copied().Replace(line, found => found.Value.Replace(' ', '_'));

    [GeneratedRegex($"{Command}|{QuotedCommand}|{Flags}|{BoundEntry}|{Path}")]
    private static partial Regex Copied();
}
