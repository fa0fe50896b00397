using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The finding on what the runs ended too early for.</summary>
internal static class UnfinishedFindings
{
    public static IEnumerable<Occurrence> Of(ScenarioResult result) =>
        from problem in result.Problems
        where problem.Kind is ProblemKind.EpochsUsedUp or ProblemKind.FaultNotReached or ProblemKind.NodesDueBack
            or ProblemKind.ActionTooLate
        let one = ProblemFindings.Of(problem)
        select one with
        {
            Evidence = one.Evidence with { Cause = NameOf(problem.Kind), Count = problem.Nodes },
            IsLowerBound = problem.Censors,
            Detail = problem.Kind switch
            {
                ProblemKind.EpochsUsedUp => "the epochs were used up before the duration; write longer epochs",
                ProblemKind.FaultNotReached => Prose.Say($"a fault never began: {one.Detail}"),
                _ => one.Detail,
            },
        };

    public static Prose Say(FindingText text) => Prose.Join(" ", text.All.GroupBy(LeadOf)
        .Select(same => text.Of(same).InRuns(same.Key, Advice([.. same]))));

    /// <summary>The key and value of a duration, in quotes.</summary>
    public static string Duration(double seconds) =>
        Invariant($"'duration: {{ time: {Math.Ceiling(seconds / 60)}m }}'");

    /// <summary>Whether the end of the runs censors how many nodes diverge.</summary>
    public static bool Censors(ScenarioResult result) => result.Problems.Any(problem => problem.Censors);

    /// <summary>The duration that observes all nodes that were due back.</summary>
    public static string Duration(ScenarioResult result) =>
        Duration(ProblemFindings.Where(result, ProblemKind.NodesDueBack).Max(problem => problem.Value!.Value));

    public static string LeadOf(Occurrence one)
    {
        if (Is(one, ProblemKind.NodesDueBack)) return "Nodes were still offline, loading or catching up at the end";
        return Is(one, ProblemKind.ActionTooLate) ? "An action came too late" : "The simulation ended too early";
    }

    public static string? Advice(Occurrence[] all) => !Is(all[0], ProblemKind.NodesDueBack) ? null
        : (all.Any(one => one.IsLowerBound) ? "they may yet diverge, so " : "")
            + $"write {Duration(all.Max(one => one.Evidence.Value ?? 0))} to observe their return";

    private static bool Is(Occurrence one, ProblemKind kind) => one.Evidence.Cause == NameOf(kind);
}
