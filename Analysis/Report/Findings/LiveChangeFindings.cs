using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the finding on live changes (<c>set-config</c> on running nodes) that some nodes missed,
/// refused, or lost in a restart.</summary>
internal static class LiveChangeFindings
{
    public static IEnumerable<Occurrence> Detect(ScenarioResult result) =>
        from found in ProblemDetector.DetectByKind(
            result, ProblemKind.ChangeMissed, ProblemKind.ChangeUndone, ProblemKind.ChangeRefused)
        select new Occurrence(found) { Label = LabelOf(found.Problem!.Kind) };

    public static RichText Say(FindingText text) => RichText.Join(" ",
        text.Occurrences.GroupBy(occurrence => occurrence.Label!)
            .Select(same => text.ForOnly(same).SentenceWithRuns(same.Key)));

    private static string LabelOf(ProblemKind kind) => kind switch
    {
        ProblemKind.ChangeMissed => "An offline node missed a live change",
        ProblemKind.ChangeUndone => "A restart undid a live change",
        _ => "A node refused a minimum sealing lag above its maximum",
    };
}
