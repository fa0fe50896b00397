using System.Text.RegularExpressions;

namespace FlowSim.Tests;

/// <summary>Checks that each scenario's answer fits one screen, as <c>.ci/screens</c> does for scenarios.yaml.
/// </summary>
internal static partial class OneScreen
{
    private const int MaxLines = 30, MaxColumns = 100;

    /// <param name="output">What <c>run</c> printed without <c>--details</c>.</param>
    /// <param name="file">The scenario file. Its path is the user's, and does not count.</param>
    public static void AssertFits(string output, string file)
    {
        string text = output.Replace(Quote.Argument(file), "FILE");
        string[] screens = [.. Screens().Matches(text).Select(screen => screen.Value)];
        Assert.That(screens, Is.Not.Empty, output);
        foreach (string screen in screens)
        {
            string[] lines = screen.Split('\n');
            Assert.That(lines, Has.Length.AtMost(MaxLines), screen);

            // The next command is never wrapped, so that it can be pasted.
            Assert.That(lines.SkipLast(1).Where(line => line.Length > MaxColumns), Is.Empty, screen);
        }
    }

    /// <summary>From a scenario's question to its next command.</summary>
    [GeneratedRegex(@"^\S.*?^Next: [^\n]*", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Screens();
}
