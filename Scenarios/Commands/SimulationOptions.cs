using System.CommandLine;
using System.Text;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The options shared by commands that simulate runs.</summary>
internal sealed record SimulationOptions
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

    public Option<bool> NoOracles { get; } = new("--no-oracles")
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

    internal Option<bool> Details { get; } = new("--details")
    {
        Description = "Also print all tables, intervals, definitions and assumptions.",
    };

    /// <summary>Reads these options. One that the command does not offer has its default.</summary>
    public RunOptions Parse(ParseResult parsed, string file, Selection selection)
    {
        string results = parsed.GetRequiredValue(Results);
        int workers = (int)CommandLine.ParseInteger(
            "--workers", parsed.GetValue(Workers), min: 1, max: 1024, defaultValue: Environment.ProcessorCount);
        bool offersDetails = parsed.CommandResult.Command.Options.Contains(Details);
        return new RunOptions(file, selection, results, workers, parsed.GetValue(Fresh),
            ChecksInvariants: !parsed.GetValue(NoOracles), ParseEngine(parsed.GetValue(Engine)),
            parsed.GetValue(Figures))
        {
            PrintsOnlyAnswer = offersDetails && !parsed.GetValue(Details),
        };
    }

    internal RunOptions Read(ParseResult parsed, SelectionOptions filters) =>
        Parse(parsed, parsed.GetRequiredValue(filters.File), filters.Read(parsed));

    private static QueueKind ParseEngine(string? word)
    {
        if (word is null) return QueueKind.Wheel;
        var engines = Enum.GetValues<QueueKind>().ToDictionary(engine => engine.ToString().ToLowerInvariant());
        return engines.TryGetValue(word, out QueueKind engine)
            ? engine
            : throw new ScenarioException(
                $"--engine: unknown event queue '{word}'; {Suggestions.ListAllowed(word, [.. engines.Keys])}");
    }

    /// <summary>The <c>--out</c> option of every command that reads or writes results.</summary>
    public static Option<string> ResultsOption() => new("--out")
    {
        Description = "The results folder, which also caches runs.",
        DefaultValueFactory = _ => ResultsFolder.Default,
    };
}

/// <summary>The scenario file, and the options that pick runs out of its plan.</summary>
internal sealed record SelectionOptions
{
    /// <summary>The selection of all scenarios, sets and seeds.</summary>
    internal static Selection Everything => new(Scenario: null, Set: null, Seed: null);

    internal Argument<string> File { get; } = new("FILE") { Description = "A scenario file." };

    public Option<string?> Scenario { get; } = new("--scenario")
    {
        Description = "Only this scenario.",
        CompletionSources = { typed => CompletionVerb.ScenariosIn(typed.ParseResult) },
    };

    internal Option<string?> Tag { get; } = new("--tag") { Description = "Only the scenarios with this tag." };

    public Option<string?> Set { get; } = new("--set") { Description = "Only this parameter set." };

    public Option<string?> Seed { get; } = new("--seed")
    {
        Description = "Only this seed, even if the file does not list it.",
    };

    internal Option<string?> Seeds { get; } = new("--seeds")
    {
        Description = "Number of seeds: the file's first ones, then those after its largest (default: the file's).",
    };

    public Selection Read(ParseResult parsed)
    {
        ulong? seed = (ulong?)CommandLine.ParseInteger("--seed", parsed.GetValue(Seed), min: 0, long.MaxValue);
        return new Selection(parsed.GetValue(Scenario), parsed.GetValue(Set), seed)
        {
            Tag = parsed.GetValue(Tag),
            Seeds = (int?)CommandLine.ParseInteger(Seeds.Name, parsed.GetValue(Seeds), min: 1, SeedsFormat.MaxSeeds),
        };
    }
}

/// <summary>A writer that colours verdicts; text and layout stay as in a pipe.</summary>
internal sealed class Coloured(TextWriter terminal) : TextWriter, IToneWriter
{
    public override Encoding Encoding => terminal.Encoding;

    public override void Write(char value) => terminal.Write(value);

    public override void Write(string? value) => terminal.Write(value);

    void IToneWriter.Write(string text, Tone tone) => terminal.Write(tone switch
    {
        Tone.Plain => text,
        Tone.Good => $"\u001b[32m{text}\u001b[0m",
        Tone.Bad => $"\u001b[31m{text}\u001b[0m",
        Tone.Strong => $"\u001b[1m{text}\u001b[0m",
        _ => throw new ArgumentOutOfRangeException(nameof(tone)),
    });

    public override void Flush() => terminal.Flush();
}
