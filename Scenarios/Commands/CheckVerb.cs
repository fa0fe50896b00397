using System.CommandLine;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Regression;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>check</c> command.</summary>
internal static class CheckVerb
{
    /// <summary>The largest <c>--budget</c>, close to a timer's maximum delay.</summary>
    private static readonly TimeSpan MaxBudget = TimeSpan.FromHours(1_000);

    public static Command Create(TextWriter output, TextWriter error, int? columns)
    {
        Argument<string> file = new("FILE")
        {
            Description = "A scenario file. Its baseline file is next to it, with the extension .baseline.",
        };
        SelectionOptions filters = new();
        SimulationOptions simulation = new();
        Option<string?> accept = new("--accept")
        {
            Description = "Save the current results as the baseline, with this reason.",
        };
        Option<string?> newSeeds = new("--new-seeds")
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
            file, filters.Scenario, filters.Tag, accept, newSeeds, budget, night, simulation.Results,
            simulation.Workers,
        };
        verb.SetAction(parsed =>
        {
            RunOptions options = simulation.Parse(parsed, parsed.GetRequiredValue(file), filters.Read(parsed));
            CheckOptions check = new(ParseReason(parsed.GetValue(accept)),
                (int)CommandLine.ParseInteger("--new-seeds", parsed.GetValue(newSeeds), min: 0, max: 999,
                    defaultValue: 0),
                parsed.GetValue(budget) is { } budgetText ? ParseBudget(budgetText) : null,
                parsed.GetValue(night) is { } date ? ParseDate(date) : DateOnly.FromDateTime(DateTime.UtcNow));
            return Interruption.RunCancellable(error, cancel =>
                new CheckCommand(options, check, output, error, columns).Run(cancel));
        });
        return verb;
    }

    private static string? ParseReason(string? reason)
    {
        if (reason is null) return null;
        if (string.IsNullOrWhiteSpace(reason))
            throw new ScenarioException("--accept needs a reason; write for instance --accept \"shorter timeouts\"");
        return ScenarioException.OneLine(reason.Trim());
    }

    private static TimeSpan ParseBudget(string text)
    {
        if (text.Length > 0 && text.All(char.IsAsciiDigit))
            throw new ScenarioException($"--budget: '{text}' has no unit; write for instance {text}m or 1h30m");
        try
        {
            double seconds = GoDuration.Parse(text).TotalSeconds;
            return seconds > 0 && seconds <= MaxBudget.TotalSeconds
                ? TimeSpan.FromSeconds(seconds)
                : throw new FormatException($"'{text}' is out of range; allowed: more than 0, up to 1000h");
        }
        catch (FormatException e)
        {
            throw new ScenarioException($"--budget: {e.Message}");
        }
    }

    private static DateOnly ParseDate(string text) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None,
            out DateOnly date)
            ? date
            : throw new ScenarioException($"--night: '{text}' is not a date; write it as in 2026-12-23");
}
