using System.CommandLine;
using System.Text;
using FlowSim.Scenarios.Comparing;
using FlowSim.Scenarios.Evidence.Benchmarks;
using FlowSim.Scenarios.Evidence.Validation;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The commands that test FlowSim's speed, statistics and model.</summary>
internal static class MeasuringVerbs
{
    public static Command Bench(TextWriter output, TextWriter error, int? columns)
    {
        Option<bool> quick = new("--quick")
        {
            Description = "A smoke test that takes seconds; its timings are not meaningful.",
        };
        Option<bool> full = new("--full")
        {
            Description = "The same measurements with longer runs and more repeats; takes several minutes.",
        };
        Option<bool> week = new("--week") { Description = "Also simulate a full week of mainnet." };
        Option<bool> parallel = new("--parallel") { Description = "Also compare one worker with two." };
        Option<string?> json = new("--json") { Description = "Also write the results to this JSON file." };
        Command verb = new("bench", """
            Benchmark FlowSim's speed and memory use.
            Takes about a minute, and prints the method with the results.
            """)
        {
            quick, full, week, parallel, json,
        };
        verb.SetAction(parsed =>
        {
            BenchOptions options = new(parsed.GetValue(quick), parsed.GetValue(week), parsed.GetValue(parallel),
                parsed.GetValue(json))
            {
                IsFull = parsed.GetValue(full),
            };
            return Interruption.RunCancellable(error, cancel =>
                new BenchCommand(options, output, ProgressWriter(error, columns)).Run(cancel));
        });
        return verb;
    }

    public static Command Audit(TextWriter output, TextWriter error, int? columns)
    {
        Argument<string> file = new("FILE") { Description = "A scenario file with several hundred seeds." };
        SelectionOptions filters = new();
        SimulationOptions simulation = new();
        Option<string?> studies = new("--studies") { Description = "Studies to draw per scenario (default: 200)." };
        Option<string?> seeds = new("--seeds") { Description = "Seeds per study (default: 60)." };
        Command verb = new("audit", """
            Test FlowSim's statistics: confidence interval coverage and false verdict rate.
            Draws small studies from many runs, evaluates each after every seed, and counts its errors, using
            the full sample as the reference. Exits with code 1 if a nominal coverage or error rate is not met.
            """)
        {
            file, filters.Scenario, filters.Tag, studies, seeds, simulation.Results, simulation.Workers,
        };
        verb.SetAction(parsed =>
        {
            RunOptions options = simulation.Parse(parsed, parsed.GetRequiredValue(file), filters.Read(parsed));
            using Interruption interruption = new();
            return new AuditCommand(options,
                (int)CommandLine.ParseInteger("--studies", parsed.GetValue(studies), min: 1, max: 100_000,
                    defaultValue: 200),
                (int)CommandLine.ParseInteger("--seeds", parsed.GetValue(seeds), min: 5, max: 10_000, defaultValue: 60),
                output, error, columns).Run(interruption.Token);
        });
        return verb;
    }

    public static Command Robustness(TextWriter output, TextWriter error, int? columns)
    {
        SelectionOptions filters = new();
        SimulationOptions simulation = new();
        JsonOutput json = new();
        Command verb = new("robustness", """
            Find each parameter set's worst case over all conditions and assumptions.
            Simulates every set under every condition, with each assumption as stated and varied, and reports
            where another set wins. Exits with code 1 if a model variant reverses the verdict. To rank the
            assumptions by effect, use 'sensitivity'.
            """)
        {
            filters.File, filters.Scenario, filters.Tag, filters.Seeds, simulation.Results, simulation.Workers,
            simulation.Details, json.Option,
        };
        verb.SetAction(parsed =>
        {
            RunOptions options = simulation.Read(parsed, filters);
            using Interruption interruption = new();
            return json.Run(parsed, options, output,
                (effectiveOptions, writer) => new RobustnessCommand(effectiveOptions, writer, error, columns)
                    .Run(interruption.Token));
        });
        return verb;
    }

    public static Command Sensitivity(TextWriter output, TextWriter error, int? columns)
    {
        SelectionOptions filters = new();
        SimulationOptions simulation = new();
        JsonOutput json = new();
        Option<bool> estimate = new("--estimate")
        {
            Description = "Only rank the inputs of an HCU study by the estimate from the schedule; simulate and write "
                + "nothing.",
        };
        Command verb = new("sensitivity", """
            Rank the model assumptions by effect and report any that reverse the verdict.
            Sensitivity analysis: varies each assumption that the profile or the scenario lists under 'assumed',
            one at a time and all together. Exits with code 1 if one reverses a verdict, or may. It also varies
            an upgrade study's own inputs, which do not affect the exit code. To find the worst case of each
            parameter set, use 'robustness'.
            """)
        {
            filters.File, filters.Scenario, filters.Tag, filters.Seeds, estimate, simulation.Results,
            simulation.Workers, simulation.Details, json.Option,
        };
        verb.SetAction(parsed =>
        {
            RunOptions options = simulation.Read(parsed, filters);
            using Interruption interruption = new();
            return json.Run(parsed, options, output, (effectiveOptions, writer) =>
                new SensitivityCommand(effectiveOptions, writer, error, columns)
                {
                    OnlyEstimates = parsed.GetValue(estimate)
                }.Run(interruption.Token));
        });
        return verb;
    }

    public static Command Validate(TextWriter output, TextWriter error, int? columns)
    {
        Option<string?> only = new("--only") { Description = "Only this family of reference values." };
        Option<string?> reportPath =
            new("--out") { Description = "The report to write (default: results/VALIDATION.md)." };
        Option<string?> workers = new("--workers")
        {
            Description = "Number of parallel runs (default: one per processor).",
        };
        Command verb = new("validate", """
            Test FlowSim's results against published measurements and closed-form values.
            Writes a Markdown report. A value that is not reproduced is reported, and the exit code is still 0.
            To check a scenario file for errors, use 'plan'.
            """)
        {
            only, reportPath, workers,
        };
        verb.SetAction(parsed => Interruption.RunCancellable(error, cancel =>
        {
            ValidateCommand command = new(PublishedFigures.All, output, ProgressWriter(error, columns));
            string path = PrepareReportPath(parsed.GetValue(reportPath));
            int workerCount = (int)CommandLine.ParseInteger(
                "--workers", parsed.GetValue(workers), min: 1, max: 1024, defaultValue: Environment.ProcessorCount);
            return command.Run(parsed.GetValue(only), path, workerCount, cancel);
        }));
        return verb;
    }

    /// <summary>The writer for progress lines; rate-limited if output is redirected.</summary>
    private static TextWriter ProgressWriter(TextWriter error, int? columns) =>
        columns is null ? new ThrottledWriter(error) : error;

    /// <summary>The validation report's path. Without a given path, creates the default results folder.</summary>
    private static string PrepareReportPath(string? givenPath)
    {
        if (givenPath is null) Directory.CreateDirectory("results");
        return givenPath ?? Path.Combine("results", "VALIDATION.md");
    }

    private sealed class ThrottledWriter(TextWriter pipe) : TextWriter
    {
        private readonly ProgressThrottle throttle = new(TimeProvider.System);

        public override Encoding Encoding => pipe.Encoding;

        public override void Write(char value) => pipe.Write(value);

        public override void Write(string? value)
        {
            if (throttle.TryPass()) pipe.Write(value);
        }
    }
}
