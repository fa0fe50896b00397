using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts the scripts (clients' read-only queries) that get an incorrect answer in a run without an upgrade.
/// It executes each result again by the specified rules, which never change in such a run, to know the correct
/// state.</summary>
internal sealed class ScriptObserver : IMeter
{
    public static readonly MeterKind Kind = new(
        [DivergenceMetrics.ScriptsRefused, DivergenceMetrics.ScriptsWrong], (_, _) => new ScriptObserver())
    {
        Needs = new("scripts without an upgrade",
            spec => spec.Upgrade is null && Requirement.ScriptsOrUpgrade.IsMet(spec)),
        NeededFrequentNotices = [],
    };

    private readonly Availability answers = new(requiredExecutors: 1);

    /// <summary>The correct state for each diverged one. Without an upgrade, only <c>pipeline.behaviours</c> make a
    /// state diverge.</summary>
    private readonly Dictionary<Commitment, Commitment> correctByDiverged = [];

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Executed { Result: var result }:
                Commitment correctEnd = CorrectStateFor(result.Start);
                for (int i = 0; i < result.Chunks.Count; i++)
                    correctEnd = ExecuteCorrectly(correctEnd, result.Chunks[i].Content);
                if (correctEnd != result.End) correctByDiverged[result.End] = correctEnd;
                break;
            case Notice.ScriptAnswered { State: { } stateRead }:
                answers.RecordScriptAnswer(stateRead, CorrectStateFor(stateRead));
                break;
            case Notice.ScriptExecuted script:
                answers.RecordScriptAnswer(script.Answer,
                    ExecuteCorrectly(CorrectStateFor(script.At.Result.End), script.Content));
                break;
        }
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result) =>
        sheet.Put(DivergenceMetrics.ScriptsWrong, answers.IncorrectScripts);

    private static Commitment ExecuteCorrectly(Commitment state, ulong content) =>
        Behaviour.Specified.Execute(default, state, content);

    private Commitment CorrectStateFor(Commitment state) => correctByDiverged.GetValueOrDefault(state, state);
}
