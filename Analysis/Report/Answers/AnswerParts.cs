namespace FlowSim.Analysis.Report;

/// <summary>An answer as every format prints it: all of these parts, in this order.</summary>
/// <param name="Question">The scenario's name and question.</param>
/// <param name="Errors">Why the answer must not be used.</param>
/// <param name="Answer">The lines of the section Answer.</param>
/// <param name="Table">Null without values.</param>
/// <param name="Next">What to change or run next.</param>
internal sealed record AnswerParts(string Question, IReadOnlyList<string> Errors, IReadOnlyList<string> Answer,
    Table? Table, IReadOnlyList<LabelledLine> Assumptions, IReadOnlyList<LabelledLine> Next)
{
    /// <summary>The main events of the only run, labelled with their times. They precede the table.</summary>
    public IReadOnlyList<LabelledLine> Timeline { get; init; } = [];

    /// <summary>The findings on the study itself, such as a key without effect. They follow the table.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The line on what no run had, which follows those; empty for none.</summary>
    public string Absent { get; init; } = "";

    /// <summary>Whether a terminal gives the table the empty lines between the parts.</summary>
    public bool IsCompact { get; init; }

    /// <summary>The Answer without its evidence, which a terminal's <see cref="Screen"/> repeats at its end.</summary>
    public IReadOnlyList<string> ClosingLines { get; init; } = [];
}

/// <summary>What <c>--details</c> adds to an answer: why things happened, and how they were computed.</summary>
/// <param name="Sentences">The size of the study, and what explains its answer.</param>
/// <param name="Findings">A line for each bound, and for each finding in each set and condition, with its times, causes
/// and code.</param>
/// <param name="Notes">The sets' descriptions, the tables' notes, the drawbacks, the methods and all inputs.</param>
internal sealed record AnswerDetails(IReadOnlyList<string> Sentences, IReadOnlyList<SummaryTable> Tables,
    IReadOnlyList<string> Findings, IReadOnlyList<string> Notes)
{
    /// <summary>The table with all its rows, columns, intervals and changes. It precedes the others.</summary>
    public Table? Table { get; init; }

    /// <summary>All main events of the only run.</summary>
    public IReadOnlyList<LabelledLine> Timeline { get; init; } = [];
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
