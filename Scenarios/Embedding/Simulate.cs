using System.Threading;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Tuning;

namespace FlowSim.Scenarios.Embedding;

/// <summary>FlowSim as a library: from the text of a scenario file to its typed result.</summary>
public static class Simulate
{
    /// <summary>Simulates every scenario on the calling thread, with the invariant checks on. It writes no file, uses
    /// no cache, and reads only files that the text names, relative to the working directory.</summary>
    /// <param name="yaml">The text of a scenario file.</param>
    /// <param name="name">The file name used in messages and in the result.</param>
    /// <returns>What <c>flowsim run --json</c> prints.</returns>
    /// <exception cref="ScenarioException">The text has an error; the message gives its line.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static FileResult Yaml(string yaml, string name = "scenario.yaml", CancellationToken cancel = default)
    {
        var file = ScenarioFile.Of(name, yaml);
        IEnumerable<Scenario> baseCases =
            Plan.Of(file).Select(run => run.Scenario).Where(scenario => scenario.Variant is null).Distinct();
        return new FileResult(name, Build.Name, [.. baseCases.Select(scenario => Evaluate(scenario).WithAnswer())]);

        ScenarioOutcome Evaluate(Scenario scenario)
        {
            bool isParameterSearch = scenario.Tune is not null;
            if (isParameterSearch) return SearchEvaluation.InMemory(file, scenario, cancel);
            return Evaluator.Evaluate(ScenarioRuns.Simulate(file, scenario, new MemoryRuns(), cancel));
        }
    }
}
