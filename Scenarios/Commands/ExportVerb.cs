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
            string wanted = parsed.GetRequiredValue(format);
            if (!Formats.Contains(wanted))
                throw new ScenarioException(
                    $"export: unknown format '{wanted}'; {Suggestions.Allowed(wanted, Formats)}");
            string scenarios = parsed.GetRequiredValue(filters.File);
            string name = Path.GetFileNameWithoutExtension(scenarios);
            string ending = wanted switch
            {
                Parquet => "-parquet",
                OpenMetrics => ".openmetrics",
                _ => ".pftrace",
            };
            string? build = parsed.GetValue(program);
            if (build is not null && wanted is not Parquet)
                throw new ScenarioException($"--program works only with {Parquet}; {wanted} simulates the runs again");
            string target = parsed.GetValue(to)
                ?? NewFile.ReserveDefault((build is null ? name : $"{name}-{build}") + ending);
            SimDuration interval = EveryOf(parsed.GetValue(every));
            DateTime begin = Clock.Read(at.Name, parsed.GetValue(at)) ?? DefaultStart;
            string results = parsed.GetRequiredValue(simulation.Results);
            ExportCommand Load() => new(
                new RunOptions(scenarios, filters.Read(parsed), results, Workers: 1, IsFresh: false,
                    ChecksInvariants: true), target, output, error);
            // Another build's runs are found only if the scenario is planned as that build planned it.
            ExportCommand command = build is null ? Load() : StoredReading.ReadAs(build, Load);
            if (wanted is not Parquet)
            {
                NewFile.EnsureWritable(to.Name, target);
                RejectEnding(to.Name, target, ending);
            }

            return Interruption.Guard(error, cancel => wanted switch
            {
                Parquet when build is not null => command.Parquet(
                    build, new RecordsCommand(results, [], output, error) { Source = scenarios }.RunsOf(build), cancel),
                Parquet => command.Parquet(cancel),
                OpenMetrics => command.OpenMetrics(parsed.GetValue(node), interval, begin, cancel),
                _ => command.Perfetto(parsed.GetValue(node), cancel),
            });
        });
        return verb;
    }

    /// <summary>
    /// Rejects a path without the export's extension, so that no scenario or other data is overwritten.
    /// </summary>
    private static void RejectEnding(string option, string path, string ending)
    {
        if (!path.EndsWith(ending, StringComparison.OrdinalIgnoreCase))
            throw new ScenarioException($"{option}: '{path}' does not end in {ending}; write '{path}{ending}'");
    }

    private static SimDuration EveryOf(string? text)
    {
        try
        {
            SimDuration every = GoDuration.Parse(text ?? "15s");
            if (every < SimDuration.FromSeconds(1))
                throw new FormatException($"{text} is too short; the minimum is 1s");
            return every;
        }
        catch (FormatException wrong)
        {
            throw new ScenarioException($"--every: {wrong.Message}");
        }
    }
}
