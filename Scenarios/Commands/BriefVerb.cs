using System.CommandLine;
using FlowSim.Scenarios.Runbooks;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>brief</c> command line, for a scenario file or a node list.</summary>
internal static class BriefVerb
{
    public static Command Create(TextWriter output, TextWriter error, int? columns, ProgressOutput? progress)
    {
        (NodeListOptions planning, OccasionOptions occasion) = (new(), new());
        (SimulationOptions simulation, SelectionOptions filters) = (new(), new());
        filters.File.Description = "A scenario file (.yaml) with an upgrade, or a node list: a CSV file with the "
            + "columns id, role, weight, region, operator and version, or another list such as node-config.json.";
        filters.Seeds.Description = "Seeds for the plan (default: the scenario's; for a node list, 10). A mishap gets "
            + "a fifth of this number or of 10, and half if its harm depends on which chunks change.";
        Command verb = new("brief", """
            Try an upgrade plan against mishaps, and write its runbook.
            Finds the smallest size at which each mishap does harm. From a node list, it first writes the plan.
            Cached runs are reused.
            """)
        {
            filters.File, filters.Scenario, filters.Tag, filters.Set, filters.Seeds,
        };
        foreach (Option option in (Option[])[.. occasion.All, .. planning.All, simulation.Results, simulation.Workers])
            verb.Add(option);
        verb.SetAction(parsed =>
        {
            RunOptions options = simulation.Read(parsed, filters) with
            {
                ProgressOutput = progress ?? new ProgressOutput(TextWriter.Null, IsTerminal: false),
            };
            using Interruption interruption = new();
            BriefCommand brief = new(options, CommandLine.AsTyped(parsed), output, error, columns, interruption.Token);
            if (Path.GetExtension(options.File).ToLowerInvariant() is ".yaml" or ".yml")
            {
                Reject(planning.All, "plans the upgrade of a node list, and a scenario has its own plan");
                return brief.Run(plan => occasion.Read(parsed, plan));
            }

            Reject([filters.Scenario, filters.Tag, filters.Set],
                "chooses a plan in a scenario file, whose name ends in .yaml");
            RunbookRequest request = planning.Read(parsed, options);
            return brief.Run(request with { Occasion = occasion.Read(parsed, request) });

            void Reject(Option[] others, string reason)
            {
                if (Array.Find(others, option => parsed.GetResult(option) is { Implicit: false }) is { } given)
                    throw new ScenarioException($"{given.Name} {reason}; remove the option");
            }
        });
        return verb;
    }
}
