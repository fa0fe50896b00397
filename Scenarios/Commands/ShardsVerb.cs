using System.CommandLine;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Sharding;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>shards</c> command.</summary>
internal static class ShardsVerb
{
    private const string Missing = "missing";
    private const string Verify = "verify";

    private static readonly string[] Actions = [.. ShardScript.All.Select(script => script.Name), Missing, Verify];

    public static Command Create(TextWriter output, TextWriter error)
    {
        Argument<string> action = new("WHAT") { Description = $"One of {string.Join(", ", Actions)}." };
        action.CompletionSources.Add(Actions);
        SelectionOptions filters = new();
        SimulationOptions simulation = new();
        Option<string?> parts = new("--parts")
        {
            Description = "Number of shards (default: about five minutes of work each, at least one run).",
        };
        Option<string?> runs = new("--runs") { Description = "With verify: number of runs to repeat (default: 20)." };
        Command verb = new("shards", """
            Split a large study into shards for a cluster.
            WHAT is one of:
              slurm         Print a Slurm script that simulates all shards.
              parallel      Print the same for GNU parallel.
              kubernetes    Print the same as a Kubernetes job.
              missing       List the shards that lack runs.
              verify        Repeat some runs on this machine and compare the results.
            """)
        {
            action, filters.File, filters.Scenario, filters.Tag, filters.Set, filters.Seeds, parts, runs,
            simulation.Results, simulation.Workers,
        };
        verb.SetAction(parsed =>
        {
            string actionName = parsed.GetRequiredValue(action);
            if (!Actions.Contains(actionName))
                throw new ScenarioException(
                    $"shards: unknown action '{actionName}'; {Suggestions.ListAllowed(actionName, Actions)}");
            RunOptions options = simulation.Read(parsed, filters);
            int? shardCount =
                (int?)CommandLine.ParseInteger(parts.Name, parsed.GetValue(parts), min: 1, Shard.MaxCount);
            ShardedStudy study = new(options, shardCount);
            if (actionName is Missing) return new ShardsCommand(options, study, output, error).PrintMissing();
            if (actionName is Verify)
            {
                int sampleSize = (int)CommandLine.ParseInteger(runs.Name, parsed.GetValue(runs), min: 1, int.MaxValue,
                    defaultValue: 20);
                return Interruption.RunCancellable(error, cancel =>
                    new ShardsCommand(options, study, output, error).Verify(sampleSize, cancel));
            }

            PlanNotes.Print(study.Sample, error);
            // Scenarios that share their list of ineffective keys warn only once.
            var scenarios = study.Sample.Select(run => run.Scenario).DistinctBy(scenario => scenario.Notes.IdleKeys);
            foreach (var scenario in scenarios)
                error.Write(string
                    .Concat(PlanNotes.IneffectiveKeyWarnings(scenario).Select(line => $"{scenario.Name}: {line}\n")));
            output.Write(ShardScript.All.First(script => script.Name == actionName).WriteScript(study));
            return ExitCode.Ok;
        });
        return verb;
    }
}
