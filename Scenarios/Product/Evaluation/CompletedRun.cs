using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>A planned run whose record has everything that verdicts need. A cached record does not.</summary>
/// <remarks>Only <see cref="RunCompletion"/> makes one, so that every command judges a run alike.</remarks>
internal abstract class CompletedRun(PlannedRun run, RunRecord record)
{
    public PlannedRun Run { get; } = run;

    public RunRecord Record { get; } = record;

    public Measurement Measurement => Record.Measurement;

    public void Deconstruct(out PlannedRun run, out RunRecord record) => (run, record) = (Run, Record);
}
