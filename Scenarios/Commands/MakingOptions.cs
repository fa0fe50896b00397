using System.CommandLine;
using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The options of verbs that make runs.</summary>
public sealed record MakingOptions
{
    public Option<string> Results { get; } = ResultsOption();

    public Option<string?> Workers { get; } = new("--workers")
    {
        Description = "Number of parallel runs (default: one per processor).",
    };

    public Option<bool> Fresh { get; } = new("--fresh")
    {
        Description = "Simulate cached runs again and verify that the results are the same.",
    };

    public Option<bool> Unwatched { get; } = new("--no-oracles")
    {
        Description = "Skip the invariant checks, to measure speed.",
    };

    public Option<bool> Figures { get; } = new("--figures")
    {
        Description = "Also write plots, as PNG and SVG.",
    };

    public Option<string?> Engine { get; } = new("--engine")
    {
        Description = "The event queue: wheel (default), or simsharp, which repeats every run on SimSharp and "
            + "compares the digests.",
    };

    public RunOptions Of(ParseResult parsed, string file, Selection selection) => new(file, selection,
        parsed.GetRequiredValue(Results),
        (int)CommandLine.Number("--workers", parsed.GetValue(Workers), 1, 1024, Environment.ProcessorCount),
        parsed.GetValue(Fresh), !parsed.GetValue(Unwatched), EngineOf(parsed.GetValue(Engine)),
        parsed.GetValue(Figures));

    private static QueueKind EngineOf(string? word)
    {
        if (word is null) return QueueKind.Wheel;
        var engines = Enum.GetValues<QueueKind>()
            .ToDictionary(engine => engine.ToString().ToLowerInvariant(), StringComparer.Ordinal);
        return engines.TryGetValue(word, out QueueKind engine)
            ? engine
            : throw new ScenarioException($"--engine {word} is no engine; {Nearest.Allowed(word, [.. engines.Keys])}");
    }

    /// <summary>The option of every verb that reads or writes results.</summary>
    public static Option<string> ResultsOption() => new("--out")
    {
        Description = "The results folder, which also caches runs.",
        DefaultValueFactory = _ => ResultsFolder.Usual,
    };
}

/// <summary>The options that pick runs out of a plan.</summary>
public sealed record SelectionOptions
{
    public Option<string?> Scenario { get; } = new("--scenario")
    {
        Description = "Only this scenario.",
        CompletionSources = { typed => CompletionVerb.ScenariosIn(typed.ParseResult) },
    };

    public Option<string?> Set { get; } = new("--set") { Description = "Only this parameter set." };

    public Option<string?> Seed { get; } = new("--seed")
    {
        Description = "Only this seed, even if the file does not list it.",
    };

    public Selection Of(ParseResult parsed)
    {
        string? seed = parsed.GetValue(Seed);
        return new Selection(parsed.GetValue(Scenario), parsed.GetValue(Set),
            seed is null ? null : (ulong)CommandLine.Number("--seed", seed, 0, long.MaxValue, 0));
    }
}

/// <summary>A terminal on which verdicts have colours. Words and columns are as in a pipe.</summary>
/// <param name="terminal">The terminal.</param>
public sealed partial class Coloured(TextWriter terminal) : TextWriter
{
    private const string Good = "\u001b[32m";
    private const string Bad = "\u001b[31m";
    private const string Strong = "\u001b[1m";
    private const string Plain = "\u001b[0m";

    public override Encoding Encoding => terminal.Encoding;

    public override void Write(char value) => terminal.Write(value);

    public override void Write(string? value) => terminal.Write(value is null ? null : Verdicts().Replace(value, word =>
        (word.ValueSpan.Contains("better", StringComparison.Ordinal) || word.ValueSpan is "within" ? Good
            : word.ValueSpan.Contains("worse", StringComparison.Ordinal) || word.ValueSpan is "out" ? Bad
            : Strong) + word.Value + Plain));

    public override void Flush() => terminal.Flush();

    /// <summary>A verdict in a cell of a table, or what speaks against an answer.</summary>
    [GeneratedRegex(@"(?<=\| )(mostly )?(better|worse|within|out)(?= +\|)|^against it:", RegexOptions.Multiline)]
    private static partial Regex Verdicts();
}
