using System.CommandLine;
using FlowSim.Scenarios.Calibration;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The commands that read a real network's data.</summary>
internal static class FittingVerbs
{
    /// <summary>The <c>fit</c> command: calibrates a profile.</summary>
    public static Command Fit(TextWriter output, TextWriter error, int? columns)
    {
        Argument<string[]> files = new("FILES")
        {
            Description = "Block headers (JSON from access nodes, or a table of heights and times), flow-go metrics "
                + "(Prometheus range queries, OpenMetrics or Grafana CSV), or 'ping' output.",
            Arity = ArgumentArity.OneOrMore,
        };
        Option<string> profile = new("--profile")
        {
            Description = "The profile to start from, by name or as a file. The assumptions under its 'assumed' are "
                + "tested.",
            DefaultValueFactory = _ => "mainnet-2024",
        };
        Option<string?> seeds = new("--seeds") { Description = "Seeds per candidate model (default: 4)." };
        Option<string?> flags = new("--flags")
        {
            Description = "Flags that the consensus nodes are known to have, as in "
                + "\"--cruise-ctl-max-view-duration=910ms\", or 'profile' for all of the profile's. Others are "
                + "unknown.",
        };
        Option<string?> gains = new("--gains")
        {
            Description = "Known gains of the block-time controller, as in KP=2,KI=0.6,KD=3, or 'profile'. Others are "
                + "unknown.",
        };
        SimulationOptions simulation = new();
        Command verb = new("fit", """
            Calibrate a profile to a real network's block headers, metrics and ping times.
            Simulates each candidate model, reports which assumptions the data confirm, contradict or leave
            open, and writes a profile of the network. Flags and gains are treated as unknown unless given.
            """)
        {
            files, profile, flags, gains, seeds, simulation.Results, simulation.Workers,
        };
        verb.SetAction(parsed =>
        {
            string[] dataFiles = parsed.GetRequiredValue(files);
            string name = Path.GetFileNameWithoutExtension(dataFiles[0]);
            string scenarioPath = Path.Combine(parsed.GetRequiredValue(simulation.Results), $"{name}-fit.yaml");
            RunOptions options = simulation.Parse(parsed, scenarioPath, SelectionOptions.Everything);
            using Interruption interruption = new();
            InputFile profileFile = ReadProfile(parsed.GetRequiredValue(profile));
            int seedsPerModel =
                (int)CommandLine.ParseInteger("--seeds", parsed.GetValue(seeds), min: 2, max: 100, defaultValue: 4);
            return new FitCommand(dataFiles, profileFile, seedsPerModel, options, output, error, columns)
            {
                KnownFlags = parsed.GetValue(flags),
                KnownGains = parsed.GetValue(gains),
            }.Run(interruption.Token);
        });
        return verb;
    }

    /// <summary>The <c>relive</c> command: re-simulates a network's history.</summary>
    public static Command Relive(TextWriter output, TextWriter error, int? columns)
    {
        Argument<string[]> files = new("FILES")
        {
            Description = "Block headers with heights, times, views and proposers: tables, or JSON of the gRPC API.",
            Arity = ArgumentArity.OneOrMore,
        };
        Option<string?> flags = new("--flags")
        {
            Description = "Consensus node flags to try on the same period, as in \"--hotstuff-min-timeout=1300ms\".",
        };
        Option<string> profile = new("--profile")
        {
            Description = "The profile, by name or as a file written by 'fit'.",
            DefaultValueFactory = _ => "mainnet-2024",
        };
        Option<string?> seeds = new("--seeds")
        {
            Description = "Number of seeds (default: 3, or 8 with --flags, which a verdict needs).",
        };
        SimulationOptions simulation = new();
        Command verb = new("relive", """
            Re-simulate a real network's history from its block headers, with other flags too.
            Infers which nodes were offline and which leaders were late, and writes a scenario file that you can
            edit and run. To print the timeline of a simulated run, use 'replay'.
            """)
        {
            files, flags, profile, seeds, simulation.Results, simulation.Workers,
        };
        verb.SetAction(parsed =>
        {
            string[] dataFiles = parsed.GetRequiredValue(files);
            string folder = parsed.GetRequiredValue(simulation.Results), profileArgument =
                parsed.GetRequiredValue(profile);
            string name = Path.GetFileNameWithoutExtension(dataFiles[0]);
            RunOptions options = simulation.Parse(
                parsed, Path.Combine(folder, $"{name}-relived.yaml"), SelectionOptions.Everything);
            string? triedFlags = parsed.GetValue(flags);
            SourcePosition flagsPosition = new(flags.Name, Line: 1, Column: 1);
            if (triedFlags is not null) Flags.Shape.Check(new YamlScalar(flagsPosition, triedFlags, IsQuoted: true));
            // The scenario file is written to the results folder, so it names a profile file relative to that.
            string profileReference = ProfileName.IsPath(profileArgument)
                ? Path.GetRelativePath(folder, profileArgument).Replace('\\', '/') : profileArgument;
            using Interruption interruption = new();
            string command = CommandLine.AsTyped(parsed);
            int seedCount = (int)CommandLine.ParseInteger(seeds.Name, parsed.GetValue(seeds), min: 1, max: 1000,
                defaultValue: triedFlags is null ? 3 : 8);
            return new ReliveCommand(dataFiles, (profileReference, ReadProfile(profileArgument)), triedFlags, seedCount,
                options, output, error, columns)
                .Run(command, interruption.Token);
        });
        return verb;
    }

    private static InputFile ReadProfile(string name)
    {
        if (ProfileName.IsPath(name))
            return InputFile.Read(name, name, problem => new ScenarioException($"--profile: {problem}"));
        if (Profile.BuiltIn.Contains(name)) return InputFile.BuiltIn("Profiles", $"{name}.yaml");
        throw new ScenarioException(
            $"--profile: '{name}' is not a profile; {Suggestions.ListAllowed(name, Profile.BuiltIn)}");
    }
}
