using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>The lines above an answer: halts, missed expectations and the like.</summary>
public static class ProblemText
{
    /// <summary>A screen has no more lines than these for one kind of problem.</summary>
    private const int MostLines = 4;

    internal const string FormatChange = "after a change of the message format";

    /// <summary>That cause of a halt with its evidence; empty if no message was dropped.</summary>
    internal static string Unreadable(long? messages) => messages > 0
        ? Invariant($", {FormatChange}: nodes dropped {messages:N0} messages that they cannot decode")
        : "";

    /// <summary>One problem, for instance <c>HALT  longer: finalization stopped in 5 of 5 runs, at 60 s.</c></summary>
    /// <param name="problem">The problem.</param>
    /// <param name="namesSet">Whether there are several sets to tell apart.</param>
    public static string Line(ResultProblem problem, bool namesSet)
    {
        string where = string.Join(" ", ((string?[])[namesSet ? problem.Set : null,
            problem.Condition is null ? null : $"under {problem.Condition}"]).OfType<string>());
        string stratum = problem.LostNodes is { } lost ? $"[{lost} lost] "
            : problem.Stratum is { } of ? $"[{NameOf(of)}] " : "";
        return $"{Label(problem.Kind)}  {stratum}{(where.Length > 0 ? $"{where}: " : "")}{What(problem)}.";
    }

    internal static IEnumerable<string> Lines(ScenarioResult result, Func<ResultProblem, bool> isWanted, bool isShort)
    {
        foreach (IGrouping<ProblemKind, ResultProblem> kind in Own(result).Where(isWanted).GroupBy(one => one.Kind))
        {
            int count = kind.Count();
            int told = !isShort || count <= MostLines ? count : MostLines - 1;
            foreach (ResultProblem problem in kind.Take(told)) yield return Line(problem, result.Sets.Count > 1);
            if (told == count) continue;
            yield return $"{Label(kind.Key)}  The same in "
                + Invariant($"{kind.Skip(told).Sum(one => one.Runs)} more runs of {count - told} other sets or ")
                + "conditions; result.json lists all.";
        }
    }

    /// <summary>The kinds of problem in a word each.</summary>
    internal static IEnumerable<TriageLabel> Labels(ScenarioResult result) =>
        Own(result).Union(result.Problems.Where(problem => problem.Kind == ProblemKind.Overload))
            .Select(problem => new TriageLabel(Label(problem.Kind), problem.Status != ResultStatus.Ok ? Severity.Failure
                : problem.IsHalt ? Severity.Halt
                : problem.Kind is ProblemKind.Divergence ? Severity.Divergence
                : Severity.Other));

    private static IEnumerable<ResultProblem> Own(ScenarioResult result) =>
        result.Problems.Where(problem => !problem.IsInDivergence || result is { Divergence: null, RareCause: null });

    private static string Label(ProblemKind kind) => kind switch
    {
        ProblemKind.InternalError => "ERROR",
        ProblemKind.RunLost => "LOST",
        ProblemKind.ProtocolViolation => "VIOLATION",
        ProblemKind.Fork => "FORK",
        ProblemKind.Halt or ProblemKind.Stall or ProblemKind.SealingStall or ProblemKind.ResumedHalt => "HALT",
        ProblemKind.ExpectationMissed => "MISSED",
        ProblemKind.EpochsUsedUp or ProblemKind.FaultNotReached => "ENDED EARLY",
        ProblemKind.VerdictReversed => "NOT ROBUST",
        ProblemKind.Overload => "OVERLOAD",
        ProblemKind.MessageTooLarge => "TOO LARGE",
        ProblemKind.MeshSplit => "SPLIT MESH",
        ProblemKind.Divergence => DivergenceFailures.Diverged,
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    private static string What(ResultProblem problem)
    {
        string runs = Invariant($"in {problem.Runs} of {Count(problem.OfRuns, "run")}");
        string cause = Unreadable(problem.UnreadableMessages);
        string detail = cause + (problem.Detail is null ? "" : $"; {problem.Detail.TrimEnd('.')}");
        return problem.Kind switch
        {
            ProblemKind.InternalError => $"FlowSim failed {runs}, so do not use this result{detail}",
            ProblemKind.RunLost => $"a worker process was lost {runs}; repeat the command",
            ProblemKind.ProtocolViolation => $"more nodes were faulty than the protocol tolerates {runs}{detail}",
            ProblemKind.Fork =>
                $"two blocks of one height were finalized {runs}, {When(problem)}; do not use their metrics",
            ProblemKind.Halt => $"finalization stopped {runs}, {When(problem)}{detail}",
            ProblemKind.Stall => $"finalization stalled {runs}, {When(problem)}, until the end{detail}",
            ProblemKind.SealingStall => $"sealing stalled {runs}, {When(problem)}, until the end{detail}",
            ProblemKind.ResumedHalt => $"the chain halted {runs}, {When(problem)}{cause}, and resumed",
            ProblemKind.ExpectationMissed => Expectation(problem, runs),
            ProblemKind.EpochsUsedUp => $"the epochs were used up before the duration {runs}; write longer epochs",
            ProblemKind.FaultNotReached => $"a fault never began {runs}{detail}",
            ProblemKind.VerdictReversed => problem.Detail!.TrimEnd('.'),
            ProblemKind.Overload when problem.Metric is null => $"{problem.Detail}, {runs}",
            ProblemKind.Overload => Invariant($"{problem.Metric} is {100 * problem.Value:0.#}%, so latencies behind ")
                + "that stage grow with the length of the run and are marked ≥",
            ProblemKind.MessageTooLarge => $"messages were not sent {runs}, {From(problem)}{detail}",
            ProblemKind.MeshSplit => $"a gossip mesh stayed split {runs}, {From(problem)}{detail}",
            ProblemKind.Divergence => $"nodes reported chunk faults, or a state that differs from the seals, {runs}",
            var kind => throw new InvalidOperationException($"{kind} has no text"),
        };
    }

    private static string Expectation(ResultProblem problem, string runs)
    {
        Limit limit = new(MetricCatalogue.Named(problem.Metric!), problem.Min, problem.Max);
        string worst = problem.Value is not { } value ? "not measured"
            : limit.IsMet(value) ? "censored, as the run halted or ended first"
            : "worst: " + new Digits(problem.Metric!, [value], value - (value > limit.Max ? limit.Max : limit.Min))
                .Text(value);
        return $"expected {limit.Text}; missed {runs} ({worst})";
    }

    private static string From(ResultProblem problem) => Invariant($"from {problem.FirstSeconds:0} s");

    private static string When(ResultProblem problem) => problem.LastSeconds is 0 ? "from the start"
        : problem.LastSeconds - problem.FirstSeconds < 1 ? Invariant($"at {problem.LastSeconds:0} s")
        : Invariant($"at {problem.FirstSeconds:0} to {problem.LastSeconds:0} s");
}
