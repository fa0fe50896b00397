using System.CommandLine;
using FlowSim.Scenarios.Exporting;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Runbooks;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Storage;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>export</c> command.</summary>
internal static class ExportVerb
{
    private const string Parquet = "parquet";
    private const string OpenMetrics = "openmetrics";
    private const string Perfetto = "perfetto";

    /// <summary>The default start time, since dashboards need a calendar date.</summary>
    private static readonly DateTime DefaultStart = new(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private static readonly string[] Formats = [Parquet, OpenMetrics, Perfetto];

    public static Command Create(TextWriter output, TextWriter error)
    {
        Argument<string> format = new("FORMAT") { Description = $"One of {string.Join(", ", Formats)}." };
        format.CompletionSources.Add(Formats);
        SelectionOptions filters = new();
        SimulationOptions simulation = new();
        Option<string?> to = new("--to")
        {
            Description = "The output path (default: the folder FILE-parquet, FILE.openmetrics or FILE.pftrace).",
        };
        Option<string?> node = new("--node")
        {
            Description = "With openmetrics or perfetto: only this node.",
        };
        Option<string?> every = new("--every")
        {
            Description = "With openmetrics: the scrape interval, as in 5s (default: 15s).",
        };
        Option<string?> at = new("--at")
        {
            Description = "With openmetrics: the start time of the runs, in UTC, as in \"2027-01-13 14:00\", to "
                + "align them with real data (default: 2026-01-01 00:00).",
        };
        Option<string?> program = new("--program")
        {
            Description = "With parquet: export the cached runs of this other build, as 'flowsim records' lists it.",
        };
        Command verb = new("export", """
            Export runs as Parquet tables, Prometheus metrics or a Perfetto trace.
            FORMAT is one of:
              parquet       The cached runs, as tables for notebooks and databases.
              openmetrics   What Prometheus would scrape from the nodes, with flow-go's metric names.
              perfetto      One run, as a trace.
            """)
        {
            format, filters.File, filters.Scenario, filters.Tag, filters.Set, filters.Seed, filters.Seeds, to, node,
            every, at, program, simulation.Results,
        };
        verb.SetAction(parsed =>
        {
            string formatName = parsed.GetRequiredValue(format);
            if (!Formats.Contains(formatName))
                throw new ScenarioException(
                    $"export: unknown format '{formatName}'; {Suggestions.ListAllowed(formatName, Formats)}");
            string scenarioPath = parsed.GetRequiredValue(filters.File);
            string name = Path.GetFileNameWithoutExtension(scenarioPath);
            string suffix = formatName switch
            {
                Parquet => "-parquet",
                OpenMetrics => ".openmetrics",
                _ => ".pftrace",
            };
            string? otherBuild = parsed.GetValue(program);
            if (otherBuild is not null && formatName is not Parquet)
                throw new ScenarioException(
                    $"--program works only with {Parquet}; {formatName} simulates the runs again");
            string target = parsed.GetValue(to)
                ?? NewFile.ReserveDefault((otherBuild is null ? name : $"{name}-{otherBuild}") + suffix);
            SimDuration interval = ParseInterval(parsed.GetValue(every));
            DateTime startTime = Clock.Read(at.Name, parsed.GetValue(at)) ?? DefaultStart;
            string results = parsed.GetRequiredValue(simulation.Results);
            ExportCommand CreateExport() => new(
                new RunOptions(scenarioPath, filters.Read(parsed), results, Workers: 1, IsFresh: false,
                    ChecksInvariants: true), target, output, error);
            // Another build's runs are found only if the scenario is planned as that build planned it.
            ExportCommand command =
                otherBuild is null ? CreateExport() : StoredReading.ReadAs(otherBuild, CreateExport);
            if (formatName is not Parquet)
            {
                NewFile.EnsureWritable(to.Name, target);
                RequireSuffix(to.Name, target, suffix);
            }

            return Interruption.RunCancellable(error, cancel => formatName switch
            {
                Parquet when otherBuild is not null => command.WriteParquet(
                    otherBuild, new RecordsCommand(results, [], output, error) { ScenarioPath = scenarioPath }
                        .RunsOf(otherBuild), cancel),
                Parquet => command.WriteParquet(cancel),
                OpenMetrics => command.WriteOpenMetrics(parsed.GetValue(node), interval, startTime, cancel),
                _ => command.WritePerfettoTrace(parsed.GetValue(node), cancel),
            });
        });
        return verb;
    }

    /// <summary>
    /// Rejects a path without the export's extension, so that no scenario or other data is overwritten.
    /// </summary>
    private static void RequireSuffix(string option, string path, string suffix)
    {
        if (!path.EndsWith(suffix, StringComparison.OrdinalIgnoreCase))
            throw new ScenarioException($"{option}: '{path}' does not end in {suffix}; write '{path}{suffix}'");
    }

    private static SimDuration ParseInterval(string? text)
    {
        try
        {
            SimDuration every = GoDuration.Parse(text ?? "15s");
            if (every < SimDuration.FromSeconds(1))
                throw new FormatException($"{text} is too short; the minimum is 1s");
            return every;
        }
        catch (FormatException exception)
        {
            throw new ScenarioException($"--every: {exception.Message}");
        }
    }
}
