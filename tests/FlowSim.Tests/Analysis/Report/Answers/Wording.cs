using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Answers;

/// <summary>Holds wording in files that one command regenerates:
/// <c>FLOWSIM_UPDATE_SNAPSHOTS=1 dotnet test --filter Category=Snapshot</c>.</summary>
internal static partial class Wording
{
    public const string Category = "Snapshot";
    public const string Folder = "tests/FlowSim.Tests/Analysis/Report/Answers/snapshots/";
    public const string UpdateVariable = "FLOWSIM_UPDATE_SNAPSHOTS";

    /// <summary>Compares text with the snapshot of this name.</summary>
    public static void Matches(string name, string text)
    {
        string path = Path.Combine(Repository.Root, Folder, name);
        if (Environment.GetEnvironmentVariable(UpdateVariable) is "1") File.WriteAllText(path, text);
        Assert.That(text, Is.EqualTo(File.ReadAllText(path)).NoClip,
            $"{name} differs; if that is intended, run the tests with {UpdateVariable}=1. It is now:\n{text}");
    }

    /// <summary>What a command printed about its scenarios, without progress, paths and timings.</summary>
    public static string Of(string output) => Varying().Replace(output, "").TrimEnd() + "\n";

    /// <summary>Text without the codes of findings and Markdown's emphasis, which interrupt an answer.</summary>
    public static string Uncoded(string text) => Regex.Replace(text, @" \[[a-z-]+\]|\*\*", "");

    /// <summary>Text in one line, without indents and Markdown's bullets and emphasis.</summary>
    public static string Flat(string text) => Regex.Replace(text.Replace("**", ""), @"\s*\n- |\s+", " ");

    /// <summary>Standard error of a process without the lines of progress, which depend on the machine's load.
    /// </summary>
    public static string WithoutProgress(string error) => ProgressLine().Replace(error, "");

    [GeneratedRegex(@"^\d+/\d+ .*\n", RegexOptions.Multiline)]
    private static partial Regex ProgressLine();

    [GeneratedRegex(@"^(\d+/\d+ runs|Results: |Report: |Next: | *Story of a run|  ([a-z ]+  )?flowsim "
        + @"|\d+ runs? simulated).*\n",
        RegexOptions.Multiline)]
    private static partial Regex Varying();
}
