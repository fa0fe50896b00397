using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words the finding on live changes (<c>set-config</c> on running nodes) that some nodes missed,
/// refused, or lost in a restart.</summary>
internal static class LiveChangeFindings
{
    public static IEnumerable<Occurrence> Detect(ScenarioResult result) =>
        from problem in result.Problems
        let label = LabelOf(problem.Kind)
        where label is not null
        let occurrence = ProblemFindings.Detect(problem)
        select occurrence with
        {
            Label = label,
            Evidence = occurrence.Evidence with { Cause = Strings.NameOf(problem.Kind), Count = problem.NodesDueBack },
        };

    public static RichText Say(FindingText text) => RichText.Join(" ",
        text.Occurrences.GroupBy(occurrence => occurrence.Label!)
            .Select(same => text.ForOnly(same).SentenceWithRuns(same.Key)));

    private static string? LabelOf(ProblemKind kind) => kind switch
    {
        ProblemKind.ChangeMissed => "An offline node missed a live change",
        ProblemKind.ChangeUndone => "A restart undid a live change",
        ProblemKind.ChangeRefused => "A node refused a minimum sealing lag above its maximum",
        _ => null,
    };
}
