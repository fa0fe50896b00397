using System.CommandLine;

namespace FlowSim.Scenarios.Reference;

/// <summary>The command groups and examples of the help. The reference page has the same groups.</summary>
/// <remarks>A command's description is a one-line summary, then details, then optionally indented rows that explain
/// the values of its first argument.</remarks>
internal static class CommandGuide
{
    /// <summary>The visible commands by group, each with the arguments of its examples.</summary>
    public static readonly IReadOnlyList<CommandGroup> Groups =
    [
        new("Everyday commands",
        [
            ("new", ["compare", "divergence"]),
            ("plan", ["compare.yaml"]),
            ("run", ["compare.yaml", "compare.yaml --seeds 40", "compare.yaml --set longer --seed 1"]),
            ("explain", ["compare.yaml", "compare.yaml 41 --set longer --seed 1"]),
            ("watch", ["compare.yaml"]),
            ("check", ["nightly.yaml --accept \"first baseline\"", "nightly.yaml"]),
        ]),
        new("Analyze a study",
        [
            ("compare", ["compare.yaml --baseline longer --until-decided 60"]),
            ("sensitivity", ["compare.yaml"]),
            ("robustness", ["sweep.yaml"]),
        ]),
        new("Work with a real network",
        [
            ("brief", ["nodes.csv --to 0.50.0 --strategy hcu --window 30m"]),
            ("recover", ["--view 137142984 --final-view 137220565 --counter 3277 --extensions 38"]),
            ("fit", ["headers.json metrics.json ping.txt"]),
            ("relive", ["week.csv --flags \"--hotstuff-min-timeout=1300ms\""]),
        ]),
        new("Debug a run",
        [
            ("replay", ["compare.yaml --set longer --seed 1 --views 40..42"]),
            ("shrink", ["nightly.yaml --scenario tenth-off --seed 1"]),
            ("diff", ["nightly.yaml --older ../older"]),
        ]),
        new("Scale and share",
        [
            ("shards", ["slurm compare.yaml --parts 4", "missing compare.yaml --parts 4"]),
            ("records", ["", "--prune"]),
            ("export", ["parquet compare.yaml", "perfetto compare.yaml --set longer --seed 1"]),
            ("pack", ["compare.yaml"]),
            ("unpack", ["compare.zip"]),
        ]),
        new("Editor and shell",
        [
            ("schema", ["--for compare.yaml"]),
            ("completion", ["bash"]),
        ]),
        new("Test FlowSim itself",
        [
            ("validate", [""]),
            ("conform", ["vectors"]),
            ("audit", ["compare.yaml --studies 100 --seeds 20"]),
            ("bench", ["--json bench.json"]),
        ], IsOneLine: true),
    ];

    /// <summary>A command's one-line summary.</summary>
    public static string SummaryOf(Command command) => LinesOf(command)[0];

    /// <summary>The paragraph of a command's description that follows its summary.</summary>
    public static string DetailsOf(Command command) =>
        string.Join('\n', LinesOf(command)[1..].Where(line => !IsChoiceRow(line)));

    /// <summary>The values of the first argument, if the description explains them.</summary>
    public static IReadOnlyList<(string Name, string Meaning)> ChoicesOf(Command command) =>
    [
        .. LinesOf(command).Where(IsChoiceRow).Select(line => line.Trim().Split(' ', 2, StringSplitOptions.TrimEntries))
            .Select(row => (row[0], row[1])),
    ];

    /// <summary>A command's complete example command lines; none for a hidden command.</summary>
    public static IReadOnlyList<string> ExamplesOf(Command command) =>
    [
        .. Groups.SelectMany(group => group.Commands)
            .Where(entry => entry.Name == command.Name)
            .SelectMany(entry => entry.Examples).Select(example => $"flowsim {command.Name} {example}".TrimEnd()),
    ];

    /// <summary>An option's description, with its default or the fact that it is required.</summary>
    public static string TextOf(Option option)
    {
        if (option.Required) return $"{option.Description} Required.";
        if (option.HasDefaultValue && option.GetDefaultValue() is string value)
            return $"{option.Description!.TrimEnd('.')} (default: {value}).";
        return option.Description ?? "";
    }

    private static string[] LinesOf(Command command) =>
        (command.Description ?? "").ReplaceLineEndings("\n").Split('\n');

    private static bool IsChoiceRow(string line) => line.StartsWith(' ');
}

/// <summary>Commands under one heading of the help.</summary>
/// <param name="Commands">The command names, each with its examples' arguments.</param>
/// <param name="IsOneLine">Whether the overview only names the commands, because few users need them.</param>
internal sealed record CommandGroup(string Title, IReadOnlyList<(string Name, string[] Examples)> Commands,
    bool IsOneLine = false)
{
    /// <summary>This group's commands in a command tree.</summary>
    public IEnumerable<Command> CommandsIn(Command root) => Commands.SelectMany(entry =>
        root.Subcommands.Where(command => command.Name == entry.Name));
}
