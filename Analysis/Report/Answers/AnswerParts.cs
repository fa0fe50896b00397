namespace FlowSim.Analysis.Report;

/// <summary>An answer as every format prints it: all of these parts, in this order.</summary>
/// <param name="Question">The scenario's name and question.</param>
/// <param name="Errors">Why the answer must not be used.</param>
/// <param name="Answer">The lines of the section Answer.</param>
/// <param name="Results">The table Results; null without values, or if the scenario asks only what happened.</param>
/// <param name="Problems">The table "What happened". With nothing to list, it has only a caption; without runs, it is
/// null.</param>
/// <param name="Next">What to change or run next.</param>
internal sealed record AnswerParts(string Question, IReadOnlyList<string> Errors, IReadOnlyList<string> Answer,
    KeyTable? Results, KeyTable? Problems, IReadOnlyList<LabelledLine> Assumptions, IReadOnlyList<LabelledLine> Next)
{
    /// <summary>The expectations and limits, labelled with their verdicts. They follow the tables.</summary>
    public IReadOnlyList<LabelledLine> Bounds { get; init; } = [];

    /// <summary>The sets' descriptions. They precede Results.</summary>
    public IReadOnlyList<LabelledLine> Sets { get; init; } = [];

    /// <summary>The Answer without its evidence, which a terminal's <see cref="Screen"/> repeats at its end.</summary>
    public IReadOnlyList<string> ClosingLines { get; init; } = [];
}

/// <summary>What <c>--details</c> adds to an answer: why things happened, and how they were computed.</summary>
/// <param name="Sentences">The size of the study, and what explains its answer.</param>
/// <param name="Findings">A line for each finding in each set and condition, with its times and causes.</param>
/// <param name="Notes">The tables' notes, the drawbacks, the methods and all inputs.</param>
internal sealed record AnswerDetails(IReadOnlyList<string> Sentences, IReadOnlyList<SummaryTable> Tables,
    IReadOnlyList<string> Findings, IReadOnlyList<string> Notes)
{
    /// <summary>All blocks, with the interval of each change. They precede the tables.</summary>
    public IReadOnlyList<ResultBlock> Blocks { get; init; } = [];

    /// <summary>The caption of the blocks, which names their baseline; null without blocks.</summary>
    public string? Caption { get; init; }

    /// <summary>These details without the descriptions of sets that an answer printed before them already
    /// has.</summary>
    public AnswerDetails WithoutSetsOf(AnswerParts answer) =>
        this with { Notes = [.. Notes.Except(answer.Sets.Select(set => set.InOneText))] };
}

/// <summary>What an answer needs besides its result, such as the parts of the commands that it suggests.</summary>
/// <param name="File">The scenario file, quoted for a shell.</param>
/// <param name="Options">The options that end every command, each after a space.</param>
internal sealed record AnswerContext(string File = "FILE", string Options = "")
{
    /// <summary>The command that starts this program.</summary>
    public string Executable { get; init; } = "flowsim";

    /// <summary>The option <c>--seeds</c> after a space, if the command had it.</summary>
    public string Seeds { get; init; } = "";

    /// <summary>The story of the only run, if that is what the scenario asks for.</summary>
    public RunStory? Story { get; init; }

    /// <summary>Gives a set's flags; null if they are unknown, or the same in all sets.</summary>
    public Func<string, WinnerFlags?> FindFlags { get; init; } = _ => null;
}
