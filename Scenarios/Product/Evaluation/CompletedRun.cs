using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>A planned run with its record, after <see cref="RunCompletion"/> has added the values that depend on the
/// scenario, such as the symptoms. A record from the cache lacks those.</summary>
/// <remarks>It is abstract so that only <see cref="RunCompletion"/> can make one, and every command judges a run
/// alike.</remarks>
internal abstract class CompletedRun(PlannedRun run, RunRecord record)
{
    public PlannedRun Run { get; } = run;

    public RunRecord Record { get; } = record;

    public Measurement Measurement => Record.Measurement;

    public void Deconstruct(out PlannedRun run, out RunRecord record) => (run, record) = (Run, Record);
}
