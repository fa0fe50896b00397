using System.CommandLine;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Storage;

namespace FlowSim.Scenarios.Commands;

/// <summary>The commands that manage cached runs.</summary>
internal static class UpkeepVerbs
{
    /// <summary>The <c>records</c> command: lists or prunes cached runs.</summary>
    public static Command Records(TextWriter output, TextWriter error)
    {
        Option<string> results = SimulationOptions.ResultsOption();
        Option<bool> prune = new("--prune")
        {
            Description = "Delete the cached runs of other builds, unless used within the last day.",
        };
        Option<string?> keep = new("--keep")
        {
            Description = "With --prune: also keep these builds, as listed: a,b,c.",
        };
        Option<string?> program = new("--program")
        {
            Description = "Print the answers and write the reports of this build's cached runs, as listed.",
        };
        Option<string?> file = new("--file")
        {
            Description = "With --program: the scenario file, as it was simulated (default: search the results "
                + "folder, its parent and the current folder).",
        };
        Command verb = new("records", """
            List or prune the cached runs in the results folder.
            Runs are cached per FlowSim build, because the simulated rules may change between builds. The runs
            of another build can be shown, but are not reused.
            """)
        {
            results, prune, keep, program, file,
        };
        verb.SetAction(parsed =>
        {
            string folder = parsed.GetRequiredValue(results);
            IReadOnlyList<string> keptBuilds = CommandLine.SplitNames("--keep", parsed.GetValue(keep)) ?? [];
            RecordsCommand command = new(folder, keptBuilds, output, error) { ScenarioPath = parsed.GetValue(file) };
            return command.Run(parsed.GetValue(prune), parsed.GetValue(program));
        });
        return verb;
    }

    /// <summary>The <c>pack</c> command: zips a scenario file with its cached runs.</summary>
    public static Command Pack(TextWriter output, TextWriter error)
    {
        Argument<string> file = new("FILE") { Description = "A scenario file." };
        Option<string?> zip = new("--to")
        {
            Description = "The zip file to write (default: FILE.zip in the current folder).",
        };
        Option<string> results = SimulationOptions.ResultsOption();
        Command verb = new("pack", """
            Bundle a scenario file and its cached runs in a zip file, to share them.
            Includes the files that the scenario refers to, and its baseline file.
            """)
        {
            file, zip, results,
        };
        verb.SetAction(parsed =>
        {
            string scenario = parsed.GetRequiredValue(file);
            return new PackCommand(scenario, parsed.GetRequiredValue(results), output, error).Run(
                parsed.GetValue(zip) ?? NewFile.ReserveDefault($"{Path.GetFileNameWithoutExtension(scenario)}.zip"));
        });
        return verb;
    }

    /// <summary>The <c>unpack</c> command: extracts a zip file written by <c>pack</c>.</summary>
    public static Command Unpack(TextWriter output)
    {
        Argument<string> zip = new("ZIP") { Description = "A zip file written by 'flowsim pack'." };
        Option<string?> folder = new("--to")
        {
            Description = "The folder to create (default: the name of the zip file).",
        };
        Command verb = new("unpack", """
            Extract a zip file written by 'pack'.
            Verifies every file, and prints which build simulated the runs and what to do next.
            """)
        {
            zip, folder,
        };
        verb.SetAction(parsed =>
        {
            string packed = parsed.GetRequiredValue(zip);
            return new UnpackCommand(packed, output).Run(
                parsed.GetValue(folder) ?? Path.GetFileNameWithoutExtension(packed));
        });
        return verb;
    }
}
