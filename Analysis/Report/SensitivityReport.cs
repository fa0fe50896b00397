using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>What an answer hangs on and what turns it, in a sentence.</summary>
public static class SensitivityText
{
    private const int MostNamed = 3;

    /// <summary>A sentence for every answer.</summary>
    public static IEnumerable<string> Of(SensitivityStudy study) => study.Answers.Select(answer =>
        answer.Assumed.Figure is null
            ? $"{answer.Question.Metric.Name}: not measured in this world; name another metric under 'decides'"
            : $"{Influence(answer, study.Answers.Count == 1 ? "The answer" : answer.Question.Text)}{Verdict(answer)}.");

    /// <summary>A line for every answer that an assumption turns or may turn.</summary>
    public static IEnumerable<string> Turns(string scenario, IEnumerable<VariedAnswer> answers) =>
        from answer in answers
        where answer.Turned.Count + answer.MayTurn.Count > 0
        select $"{scenario}: {answer.Question.Text}: {Turn(answer)}";

    /// <summary>A figure with its sign, if it is a difference.</summary>
    public static string Number(VariedAnswer answer, Estimate figure)
    {
        string format = "F" + answer.Question.Metric.Decimals.ToString(CultureInfo.InvariantCulture);
        string sign = answer.Question.Baseline is not null && figure.Value > 0 ? "+" : "";
        return Bounded.Sign(figure.Bound) + sign + figure.Value.ToString(format, CultureInfo.InvariantCulture);
    }

    private static string Influence(VariedAnswer answer, string subject)
    {
        IGrouping<string, AnswerThere> first = answer.ByInfluence[0];
        string most = answer.Matters(first)
            ? $"{subject} hangs most on {first.Key}: {Between(answer, first)}"
            : $"{subject} hangs on no single assumption: none is shown to move it by more than "
                + Margin(answer);
        // Where one assumption alone gives the lowest or the highest answer, that is the end for all together too.
        return answer.Others.Any(world => world.Assumption is VariedAnswer.Together)
            ? $"{most}, with all together {Between(answer, answer.Others)}"
            : most;
    }

    private static string Verdict(VariedAnswer answer)
    {
        if (answer.Assumed.Claim is null) return "";
        AnswerThere[] decided = [.. answer.Others.Where(world => world.IsDecided)];
        string name = CompareTable.Name(answer.Assumed);
        if (!answer.Assumed.IsDecided)
            return $"; the verdict is {name}" + (decided.Length > 0 ? $", and {Verdicts(decided)}" : "");
        if (answer.Turned.Count + answer.MayTurn.Count > 0) return $"; {Turn(answer)}";
        string open = NotShown(answer);
        return open.Length == 0 ? "; no assumption turns it" : $"; no assumption is shown to turn it, but it is {open}";
    }

    private static string Turn(VariedAnswer answer)
    {
        string Open(AnswerThere world) => $"{world.Name} ({SoFar(answer, world)})";
        string[] turns =
        [
            .. answer.Turned.Count > 0 ? (string[])[$"turns to {Verdicts(answer.Turned)}"] : [],
            .. answer.MayTurn.Count > 0 ? (string[])[$"may turn with {Named(answer.MayTurn, Open)}"] : [],
        ];
        return $"{CompareTable.Name(answer.Assumed)} {string.Join("; it ", turns)}";
    }

    /// <summary>What is known of a world without a verdict.</summary>
    private static string SoFar(VariedAnswer answer, AnswerThere there)
    {
        if (there is not { Figure: { } figure, Mean: { } mean }) return CompareTable.Name(there);
        string unit = answer.Question.Metric.Unit;
        return figure.Value * mean.Value < 0
            ? $"typically {Number(answer, figure)} {unit} so far, in the mean "
                + $"{Number(answer, figure with { Value = mean.Value })} {unit}"
            : $"{Number(answer, figure)} {unit} so far";
    }

    /// <summary>Where a verdict is not shown, and whether the difference is too small there.</summary>
    private static string NotShown(VariedAnswer answer)
    {
        ILookup<bool, AnswerThere> open = answer.Others.Where(world => !world.IsDecided)
            .ToLookup(world => Math.Abs(world.Figure?.Value ?? double.NaN) <= answer.Margin);
        string[] parts =
        [
            .. open[true].Any() ? (string[])[$"within the margin of {Margin(answer)} with {Names(open[true])}"] : [],
            .. open[false].Any() ? (string[])[$"not shown with {Names(open[false])}"] : [],
        ];
        return string.Join(" and ", parts);
    }

    private static string Margin(VariedAnswer answer) =>
        FormattableString.Invariant($"{answer.Margin:0.####} {answer.Question.Metric.Unit}");

    private static string Verdicts(IReadOnlyList<AnswerThere> worlds) =>
        Named(worlds, world => $"{CompareTable.Name(world)} with {world.Name}");

    private static string Names(IEnumerable<AnswerThere> worlds) => Named([.. worlds], world => world.Name);

    private static string Named(IReadOnlyList<AnswerThere> worlds, Func<AnswerThere, string> name)
    {
        int more = worlds.Count - MostNamed;
        return string.Join(", ", worlds.Take(MostNamed).Select(name))
            + (more > 0 ? FormattableString.Invariant($" and {more} more") : "");
    }

    private static string Between(VariedAnswer answer, IEnumerable<AnswerThere> worlds)
    {
        (Estimate low, Estimate high) = answer.RangeOf(worlds);
        return $"between {Number(answer, low)} and {Number(answer, high)} {answer.Question.Metric.Unit}";
    }
}

/// <summary>The answer of a scenario world by world, what moves it most first.</summary>
public static class SensitivityTable
{
    /// <summary>The sentences of all answers, and the worlds of the first.</summary>
    /// <param name="study">The study.</param>
    /// <param name="notes">What else is to be said of the worlds.</param>
    public static SummaryTable Of(SensitivityStudy study, IReadOnlyList<string> notes)
    {
        VariedAnswer shown = study.Answers[0];
        string sentences = string.Concat(SensitivityText.Of(study).Select(sentence => sentence + "\n"));
        string title = FormattableString.Invariant($"{study.Scenario}: {shown.Question.Metric.Heading} of ")
            + FormattableString.Invariant($"{shown.Question.Text}, world by world ({study.Seeds} seeds)");
        IEnumerable<AnswerThere> worlds = shown.ByInfluence.SelectMany(worlds => worlds).Prepend(shown.Assumed);
        return new SummaryTable(sentences + title, ["assumption", "instead", "answer", "moves it by", "verdict"],
            [.. worlds.Select(world => RowOf(shown, world))],
            [
                .. notes,
                "moves it by: typical difference from the world as assumed, seed by seed; an interval that holds 0 may "
                    + "be chance",
                .. study.Answers.Count > 1 ? (string[])["the other answers, world by world: sensitivity.csv"] : [],
            ]);
    }

    private static IReadOnlyList<string> RowOf(VariedAnswer answer, AnswerThere world) =>
    [
        world.Assumption, world.Instead,
        world.Figure is { } figure ? SensitivityText.Number(answer, figure) : "-",
        world.Moved is not { } moved ? ""
            : answer.Question.Metric.Reported(moved).ToBareText(answer.Question.Metric.Decimals, isDifference: true),
        world.Claim is null ? "" : CompareTable.Name(world),
    ];
}

/// <summary>Every answer in every world as a file, a line each.</summary>
public static class SensitivityCsv
{
    public static readonly IReadOnlyList<Column<(string Scenario, VariedQuestion Asked, AnswerThere There)>> Columns =
    [
        new("scenario", "The scenario.", row => row.Scenario),
        new("metric", "The metric.", row => row.Asked.Metric.Name),
        new("unit", "Its unit.", row => row.Asked.Metric.Unit),
        new("set", "The parameter set.", row => row.Asked.Set),
        new("baseline", "The set that it is compared with; empty if there is one set only.",
            row => row.Asked.Baseline),
        new("assumption", "What is otherwise in this world.", row => row.There.Assumption),
        new("instead", "What holds there.", row => row.There.Instead),
        new("n", "Seeds.", row => row.There.Figure?.N ?? 0),
        new("answer", "The set less the baseline at the median seed, or the median run of a lone set.",
            row => row.There.Figure?.Value),
        new("low", "Lower end of its interval.", row => row.There.Figure?.Low),
        new("high", "Upper end.", row => row.There.Figure?.High),
        new("verdict", "The verdict there.", row => row.There.Claim is null ? null : CompareTable.Name(row.There)),
        new("moved", "The answer less the answer in the world as assumed, at the median seed.",
            row => row.There.Moved?.Value),
        new("moved-low", "Lower end of its interval.", row => row.There.Moved?.Low),
        new("moved-high", "Upper end.", row => row.There.Moved?.High),
    ];

    public static void Write(TextWriter text, SensitivityStudy study) => CsvFormat.Write(text, Columns,
        from answer in study.Answers
        from world in answer.Others.Prepend(answer.Assumed)
        select (study.Scenario, answer.Question, world));
}
