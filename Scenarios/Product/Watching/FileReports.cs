using System.Threading;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Watching;

/// <summary>What <c>flowsim run</c> does for one version of the user's file: the runs of all its scenarios, the results
/// folder and the terminal. It yields to the controls, and resumes from the cache.</summary>
/// <param name="options">What was asked.</param>
/// <param name="scenarios">The scenarios of that version.</param>
/// <param name="server">Serves the report.</param>
/// <param name="output">Gets the answers.</param>
/// <param name="error">Gets everything that is wrong.</param>
internal sealed class FileReports(
    RunOptions options, IReadOnlyList<LiveScenario> scenarios, PageServer server, TextWriter output, TextWriter error)
{
    /// <summary>Seeds per report: all sets have their first runs before any has its second.</summary>
    private static readonly int[] Steps = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];

    private int reported;

    public IReadOnlyList<LiveScenario> Scenarios => scenarios;

    /// <summary>Writes the reports that are still missing.</summary>
    /// <param name="warn">Gets what the live page should point to, or null.</param>
    /// <param name="cancel">Stops soon.</param>
    public void Write(Action<string?> warn, CancellationToken cancel)
    {
        int all = scenarios.Max(scenario => scenario.Seeds);
        try
        {
            // The live page has the interim results of a single scenario.
            foreach (int seeds in Steps.Where(step => step < all && scenarios.Count > 1).Append(all))
            {
                if (seeds > reported && (cancel.IsCancellationRequested || !Write(seeds, all, warn, cancel))) return;
            }
        }
        catch (ScenarioException wrong)
        {
            // The file has changed again, or the results folder has.
            server.Tell(wrong.Report(), isWrong: true);
            warn(wrong.Message);
        }
    }

    /// <returns>Whether it came to an end.</returns>
    private bool Write(int seeds, int all, Action<string?> warn, CancellationToken cancel)
    {
        using StringWriter said = new();
        using StringWriter wrong = new();
        List<ScenarioResult> results = [];
        RunOptions some = options with
        {
            Selection = options.Selection with { FirstSeeds = seeds },
            // The live page has simulated runs that would count as cached here.
            TellsCost = false,
            OnResult = result =>
            {
                results.Add(result);
                options.OnResult?.Invoke(result);
            },
        };
        RunCommand command = new(some, said, wrong, null)
        {
            Progressed = progress => server.Tell(
                FormattableString.Invariant($"{progress} for {seeds} of {all} seeds"), isWrong: false),
        };
        int code = command.Run(cancel);
        if (code == ExitCode.Interrupted)
        {
            server.Tell("paused for the live page; the report may be outdated", isWrong: false);
            return false;
        }

        reported = seeds;
        if (seeds == all)
        {
            output.Write(said.ToString());
            error.Write(wrong.ToString());
        }

        if (command.PageFile is { } page) server.Show(page);
        string told = wrong.ToString().TrimEnd();
        server.Tell(told.Length > 0 ? told : FormattableString.Invariant($"{seeds} of {all} seeds"),
            isWrong: code != ExitCode.Ok);
        string[] failing = [.. results.Where(result => result.Problems.Count > 0).Select(result => result.Scenario)];
        warn(code > ExitCode.ExpectationMissed ? told
            : scenarios.Count > 1 && failing.Length > 0
                ? $"Halts or failed checks in the file: {string.Join(", ", failing)}."
            : null);
        return true;
    }
}
