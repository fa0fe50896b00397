using System.Threading;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Watching;

/// <summary>
/// Does the work of <c>flowsim run</c> for one version of the watched file: simulates all scenarios, writes the results
/// folder and prints the results. An edit on the live page interrupts the work, which resumes from the cache.
/// </summary>
/// <param name="scenarios">The scenarios of that version.</param>
/// <param name="server">Serves the report.</param>
/// <param name="output">Receives the results.</param>
/// <param name="error">Receives errors.</param>
internal sealed class FileReports(
    RunOptions options, IReadOnlyList<LiveScenario> scenarios, PageServer server, TextWriter output, TextWriter error)
{
    private static readonly int[] InterimSeedCounts = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];

    private int reportedSeeds;

    public IReadOnlyList<LiveScenario> Scenarios => scenarios;

    /// <summary>Writes the reports that are still missing.</summary>
    /// <param name="warn">Receives a warning for the live page, or null.</param>
    public void Write(Action<string?> warn, CancellationToken cancel)
    {
        int totalSeeds = scenarios.Max(scenario => scenario.SeedCount);
        try
        {
            // A single scenario needs no interim reports, as the live page already shows its interim results.
            IEnumerable<int> interim = scenarios.Count > 1 ? InterimSeedCounts.Where(step => step < totalSeeds) : [];
            foreach (int seeds in interim.Append(totalSeeds))
            {
                if (seeds <= reportedSeeds) continue;
                if (cancel.IsCancellationRequested || !Write(seeds, totalSeeds, warn, cancel)) return;
            }
        }
        catch (ScenarioException invalid)
        {
            // The scenario file or the results folder changed meanwhile.
            server.SetStatus(invalid.Report(), isWrong: true);
            warn(invalid.Message);
        }
    }

    /// <summary>Writes the report for the first seeds; false if interrupted.</summary>
    private bool Write(int seeds, int totalSeeds, Action<string?> warn, CancellationToken cancel)
    {
        using StringWriter printed = new();
        using StringWriter errors = new();
        List<ScenarioResult> results = [];
        RunOptions runOptions = options with
        {
            Selection = options.Selection with { FirstSeeds = seeds },
            // Omit the simulation cost: runs that the live page simulated would count as cached.
            PrintsCost = false,
            OnResult = result =>
            {
                results.Add(result);
                options.OnResult?.Invoke(result);
            },
        };
        RunCommand command = new(runOptions, printed, errors, columns: null)
        {
            OnProgress = progress => server.SetStatus(
                FormattableString.Invariant($"{progress} for {seeds} of {totalSeeds} seeds"), isWrong: false),
        };
        int code = command.Run(cancel);
        if (code == ExitCode.Interrupted)
        {
            server.SetStatus("paused for the live page; the report may be outdated", isWrong: false);
            return false;
        }

        reportedSeeds = seeds;
        if (seeds == totalSeeds)
        {
            output.Write(printed.ToString());
            error.Write(errors.ToString());
        }

        if (command.PageFile is { } page) server.Show(page);
        string errorText = errors.ToString().TrimEnd();
        server.SetStatus(
            errorText.Length > 0 ? errorText : FormattableString.Invariant($"{seeds} of {totalSeeds} seeds"),
            isWrong: code != ExitCode.Ok);
        string[] failingScenarios =
            [.. results.Where(result => result.Problems.Count > 0).Select(result => result.Scenario)];
        bool namesFailing = scenarios.Count > 1 && failingScenarios.Length > 0;
        // Higher exit codes mean that the command itself failed or was interrupted.
        if (code > ExitCode.ExpectationMissed) warn(errorText);
        else warn(namesFailing ? $"Halts or failed checks in the file: {string.Join(", ", failingScenarios)}." : null);
        return true;
    }
}
