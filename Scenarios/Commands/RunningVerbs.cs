using System.CommandLine;
using System.Runtime.InteropServices;
using FlowSim.Scenarios.Checking;
using FlowSim.Scenarios.Evidence.Benching;
using FlowSim.Scenarios.Evidence.Validation;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Watching;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>compare</c> command.</summary>
public static class CompareVerb
{
    public static Command Of(TextWriter output, TextWriter error, int? columns)
    {
        Argument<string> file = new("FILE") { Description = "A scenario file." };
        SelectionOptions which = new();
        MakingOptions making = new();
        JsonOutput json = new();
        Option<string?> baseline = new("--baseline")
        {
            Description = "The parameter set to compare with (default: the first).",
        };
        Option<string?> sets = new("--sets") { Description = "Only these parameter sets: a,b,c." };
        Option<string?> metrics = new("--metrics") { Description = "Show these metrics: a,b,c." };
        Option<bool> all = new("--all-metrics") { Description = "Show all metrics, not only the headline metrics." };
        Option<string?> until = new("--until-decided")
        {
            Description = "Add seeds, up to this many, until the primary metrics ('decides') have a verdict or, near "
                + "the margin, a significant direction.",
        };
        Command verb = new("compare", """
            Compare parameter sets in detail: choose the baseline set, metrics and seeds.
            Simulates the missing runs, like 'run', and gives each set a verdict per metric: better, worse,
            equivalent or inconclusive. For a scenario with a map, prints the map.
            """)
        {
            file, which.Scenario, which.Tag, baseline, sets, metrics, all, which.Seeds, until, making.Results,
            making.Workers, making.Fresh, making.Unwatched, making.Engine, making.Figures, json.Option,
        };
        verb.SetAction(parsed =>
        {
            RunOptions options = making.Of(parsed, parsed.GetRequiredValue(file), which.Of(parsed));
            ComparisonOptions compare = new(CommandLine.Words("--sets", parsed.GetValue(sets)),
                parsed.GetValue(baseline), CommandLine.Words("--metrics", parsed.GetValue(metrics)),
                parsed.GetValue(all),
                parsed.GetValue(until) is { } most
                    ? (int)CommandLine.Number("--until-decided", most, 1, 100_000, 0)
                    : null);
            using Interruption interruption = new();
            return json.Run(parsed, options, output,
                (asked, text) => new CompareCommand(asked, compare, text, error, columns).Run(interruption.Token));
        });
        return verb;
    }
}

/// <summary>The <c>check</c> command.</summary>
internal static class CheckVerb
{
    /// <summary>The largest <c>--budget</c>, close to a timer's maximum delay.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1_000);

    public static Command Of(TextWriter output, TextWriter error, int? columns)
    {
        Argument<string> file = new("FILE")
        {
            Description = "A scenario file. Its baseline file is next to it, with the extension .baseline.",
        };
        SelectionOptions which = new();
        MakingOptions making = new();
        Option<string?> accept = new("--accept")
        {
            Description = "Save the current results as the baseline, with this reason.",
        };
        Option<string?> seeds = new("--new-seeds")
        {
            Description = "Also simulate each set with this many new seeds, derived from the date. Lists their "
                + "halts, divergence and missed expectations, and pools them over the nights. A cap of 0 on "
                + "divergence under 'expect' fails the check if only new seeds miss it.",
        };
        Option<string?> budget = new("--budget")
        {
            Description = "Time limit, as in 45m. An unfinished check exits with code 75.",
        };
        Option<string?> night = new("--night")
        {
            Description = "Repeat the check of this date, as in 2026-12-23 (default: today, UTC).",
        };
        Command verb = new("check", """
            Regression test: compare a scenario's results with its accepted baseline file.
            Create or update the baseline file with --accept. A change exits with code 1 until it is accepted.
            To check a file for errors use 'plan'; to test FlowSim itself use 'validate', 'conform' or 'audit'.
            """)
        {
            file, which.Scenario, which.Tag, accept, seeds, budget, night, making.Results, making.Workers,
        };
        verb.SetAction(parsed =>
        {
            RunOptions options = making.Of(parsed, parsed.GetRequiredValue(file), which.Of(parsed));
            CheckOptions check = new(Reason(parsed.GetValue(accept)),
                (int)CommandLine.Number("--new-seeds", parsed.GetValue(seeds), 0, 999, 0),
                parsed.GetValue(budget) is { } most ? BudgetOf(most) : null,
                parsed.GetValue(night) is { } date ? NightOf(date) : DateOnly.FromDateTime(DateTime.UtcNow));
            return Interruption.Guard(error, cancel =>
                new CheckCommand(options, check, output, error, columns).Run(cancel));
        });
        return verb;
    }

    private static string? Reason(string? why) => why is null ? null
        : string.IsNullOrWhiteSpace(why)
            ? throw new ScenarioException("--accept needs a reason; write for instance --accept \"shorter timeouts\"")
            : ScenarioException.OneLine(why.Trim());

    private static TimeSpan BudgetOf(string text)
    {
        if (text.Length > 0 && text.All(char.IsAsciiDigit))
            throw new ScenarioException($"--budget: '{text}' has no unit; write for instance {text}m or 1h30m");
        try
        {
            double seconds = GoDuration.Parse(text).TotalSeconds;
            return seconds > 0 && seconds <= Longest.TotalSeconds
                ? TimeSpan.FromSeconds(seconds)
                : throw new FormatException($"'{text}' is out of range; allowed: more than 0, up to 1000h");
        }
        catch (FormatException e)
        {
            throw new ScenarioException($"--budget: {e.Message}");
        }
    }

    private static DateOnly NightOf(string text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None,
            out DateOnly night)
            ? night
            : throw new ScenarioException($"--night: '{text}' is not a date; write it as in 2026-12-23");
}

/// <summary>The <c>watch</c> command.</summary>
public static class WatchVerb
{
    public static Command Of(TextWriter output, TextWriter error)
    {
        Argument<string> file = new("FILE") { Description = "A scenario file." };
        SelectionOptions which = new();
        MakingOptions making = new();
        Option<string?> port = new("--port") { Description = "The local port to serve on (default: any free port)." };
        Command verb = new("watch", """
            Serve the HTML report locally, with sliders for parameters.
            Results update seed by seed when you move a control or save the file. You can pin a candidate, copy its
            flags, confirm it on fresh seeds, or download a scenario that reproduces the screen. Each input that
            the file contains has a control. FILE is never changed. Ctrl-C stops the server.
            """)
        {
            file, which.Scenario, which.Tag, which.Seeds, port, making.Results, making.Workers,
        };
        verb.SetAction(parsed =>
        {
            RunOptions options = making.Of(parsed, parsed.GetRequiredValue(file), which.Of(parsed));
            int? chosen = parsed.GetValue(port) is { } text
                ? (int)CommandLine.Number("--port", text, 1, 65_535, 0)
                : null;
            using Interruption interruption = new();
            return new WatchCommand(options, chosen, output, error).Run(interruption.Token);
        });
        return verb;
    }
}

/// <summary>The hidden worker command: reads a work order, then processes work items until the input ends.</summary>
/// <remarks>Ignores SIGINT and SIGTERM sent to the process group; the parent handles them.</remarks>
public static class WorkerVerb
{
    public static Command Of(TextWriter output)
    {
        Command verb = new(Worker.Verb, "Internal: a worker process of another flowsim command.");
        verb.Hidden = true;
        verb.SetAction(_ => Listen(output));
        return verb;
    }

    private static int Listen(TextWriter output)
    {
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, signal => signal.Cancel = true);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal => signal.Cancel = true);
        using StreamReader input = new(Console.OpenStandardInput());
        using Inbox inbox = new(input);
        try
        {
            var order = WorkOrder.OfLine(inbox.Next());
            IWork? work = order.Build == Build.ProgramHash
                ? WorkOf(order)
                : null;
            while (true)
            {
                string piece = inbox.Next();
                Reply reply = work is null
                    ? new Reply(null, Failure.OtherBuild)
                    : Reply.Of(work, piece, inbox.Closed);
                output.Write(reply.ToLine(Environment.CpuUsage.TotalTime) + "\n");
                output.Flush();
            }
        }
        catch (OperationCanceledException)
        {
            return ExitCode.Ok;
        }
    }

    private static IWork WorkOf(WorkOrder order) => order.Kind switch
    {
        RunWork.Kind => RunWork.Of(order),
        Workbench.Kind => Workbench.Of(order),
        BenchWork.Kind => new BenchWork(),
        AnswerWork.Kind => new AnswerWork(order),
        _ => throw new ScenarioException($"{Worker.Verb}: there is no work '{order.Kind}'; this verb is FlowSim's own"),
    };
}
