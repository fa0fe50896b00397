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
        Frequent = [],
    };

    private readonly Availability counts = new(nodes: 0);

    /// <summary>The correct state for each diverged one. Without an upgrade, only <c>pipeline.behaviours</c> make a
    /// state diverge.</summary>
    private readonly Dictionary<Commitment, Commitment> corrections = [];

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Executed { Result: var result }:
                Commitment end = Correct(result.Start);
                for (int i = 0; i < result.Chunks.Count; i++) end = Next(end, result.Chunks[i].Content);
                if (end != result.End) corrections[result.End] = end;
                break;
            case Notice.ScriptAnswered { State: { } read }:
                counts.Answered(read, Correct(read));
                break;
            case Notice.ScriptExecuted script:
                counts.Answered(script.Answer, Next(Correct(script.At.Result.End), script.Content));
                break;
        }
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result) =>
        sheet.Put(DivergenceMetrics.ScriptsWrong, counts.Wrong);

    private static Commitment Next(Commitment state, ulong content) =>
        Behaviour.Specified.Execute(default, state, content);

    private Commitment Correct(Commitment state) => corrections.GetValueOrDefault(state, state);
}
