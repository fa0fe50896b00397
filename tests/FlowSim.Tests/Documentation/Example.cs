using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Documentation;

/// <summary>A fenced block of a page.</summary>
/// <param name="Page">The page, as a path below the root.</param>
/// <param name="Line">The line of its fence.</param>
/// <param name="Kind">The word after the fence: yaml, csv, python, console, diff.</param>
/// <param name="File">The file that the text before the block says to save it as, or to change.</param>
/// <param name="Text">What stands in it.</param>
public sealed partial record Example(string Page, int Line, string Kind, string? File, string Text)
{
    public override string ToString() => $"{Page}:{Line}";

    /// <summary>All blocks of the documentation, in the order of pages and lines.</summary>
    public static IReadOnlyList<Example> All { get; } =
        [.. Repository.Files(".md").Where(IsDocumentation).SelectMany(Of)];

    /// <summary>Command lines of FlowSim in it, without the program's name.</summary>
    public IEnumerable<string> Commands => CommandsIn(Text);

    public static IEnumerable<string> CommandsIn(string text) =>
        Command().Matches(text).Select(match => match.Groups[1].Value.Trim());

    /// <summary>A command line split as a shell splits it.</summary>
    public static string[] Words(string command) =>
        [.. Regex.Matches(command, @"([""'])(?<word>.*?)\1|(?<word>\S+)").Select(word => word.Groups["word"].Value)];

    private static bool IsDocumentation(string page) =>
        page is "README.md" or "ARCHITECTURE.md" || page.StartsWith("docs/", StringComparison.Ordinal);

    private static IEnumerable<Example> Of(string page)
    {
        string text = Repository.Text(page);
        foreach (Match block in Fence().Matches(text))
        {
            string before = text[..block.Index];
            Match saved = SavedAs().Match(before);
            yield return new Example(page, before.Count(c => c == '\n') + 1, block.Groups[1].Value,
                saved.Success ? saved.Groups[1].Value : null, block.Groups[2].Value);
        }
    }

    [GeneratedRegex("^```(\\w*)\n(.*?)^```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Fence();

    [GeneratedRegex(@"`([\w.-]+\.(?:yaml|csv|py))`[^`\n]*:\n\n\z")]
    private static partial Regex SavedAs();

    /// <remarks>A comment after two spaces and # is for the reader.</remarks>
    [GeneratedRegex(@"^(?:\$ )?(?:(?:\./)?flowsim|dotnet run -c Release --project Scenarios --) (.*?)"
        + @"(?: [|>] .*)?(?:  +#.*)?$", RegexOptions.Multiline)]
    private static partial Regex Command();
}
