using System.Threading;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

/// <summary>Where progress is shown.</summary>
/// <param name="Writer">Gets the lines.</param>
/// <param name="IsTerminal">Whether a line can be rewritten.</param>
public sealed record ProgressOutput(TextWriter Writer, bool IsTerminal);

/// <summary>How far the runs are: one line that is rewritten on a terminal, or few lines in a pipe.</summary>
/// <remarks>A failed run is not progress: it gets its line at once.</remarks>
public sealed class Progress : IDisposable
{
    private const string ClearLine = "\r\u001b[K";
    private static readonly TimeSpan Often = TimeSpan.FromSeconds(2);

    private readonly int total;
    private readonly TextWriter output;
    private readonly bool isTerminal;
    private readonly int workers;
    private readonly Action<string>? told;
    private readonly Lock gate = new();
    private readonly TimeProvider clock;
    private readonly ProgressThrottle pipe;
    private readonly Stage[] stages;
    private long begun;
    private long last;
    private string note = "";
    private int done;
    private int current;
    private double share;

    /// <summary>The lines that wait for the end of a pause; null if there is no pause.</summary>
    private string? held;

    /// <param name="total">Runs.</param>
    /// <param name="output">Gets the lines.</param>
    /// <param name="isTerminal">Whether a line can be rewritten.</param>
    /// <param name="workers">Runs at a time.</param>
    /// <param name="told">Gets the line too; null for nobody.</param>
    public Progress(int total, TextWriter output, bool isTerminal, int workers, Action<string>? told)
        : this(total, output, isTerminal, workers, told, TimeProvider.System)
    {
    }

    /// <summary>The same with another clock, and with the runs if each scenario's are counted by themselves. The time
    /// left is then that until the next answer: runs of different scenarios say little of each other.</summary>
    internal Progress(int total, TextWriter output, bool isTerminal, int workers, Action<string>? told,
        TimeProvider clock, IReadOnlyList<PlannedRun>? byScenario = null)
    {
        stages = byScenario is not { Count: > 0 } ? [new Stage(null, total)]
            : [.. byScenario.CountBy(run => run.Scenario.NameInFile, StringComparer.Ordinal)
                .Select(scenario => new Stage(scenario.Key, scenario.Value))];
        this.clock = clock;
        pipe = new ProgressThrottle(clock);
        begun = clock.GetTimestamp();
        this.total = total;
        this.output = output;
        this.isTerminal = isTerminal;
        this.workers = workers;
        this.told = told;
        Rewrite();
    }

    /// <summary>Counts a run.</summary>
    public void Finished(FinishedRun run)
    {
        lock (gate)
        {
            done++;
            Count(run);
            share = 0;
            Rewrite();
            if (isTerminal || run.IsReused) return;
            if (run.Failure is null) WriteIfDue();
            else if (held is null) output.Write(Line(run));
            else held += Line(run);
        }
    }

    /// <summary>Hears how much of one of the present runs is simulated.</summary>
    public void Within(double part)
    {
        lock (gate)
        {
            // Once a later scenario has simulated runs, this process is no longer at the present one.
            share = stages.Skip(current + 1).Any(stage => stage.Simulated > 0) ? 0 : part;
            if (clock.GetElapsedTime(last) >= Often) Rewrite();
            if (!isTerminal) WriteIfDue();
        }
    }

    /// <summary>An interim result: a line of its own on a terminal, part of the next progress line in a pipe.</summary>
    internal void Note(string text)
    {
        lock (gate)
        {
            if (isTerminal) output.Write($"{ClearLine}{text}\n");
            else note = $"; {text}";
        }
    }

    /// <summary>Shows no progress while something else is printed. Runs are counted meanwhile, and do not wait.
    /// </summary>
    internal void PauseFor(Action print)
    {
        lock (gate)
        {
            if (isTerminal) output.Write(ClearLine);
            held = "";
        }

        print();
        lock (gate)
        {
            output.Write(held);
            held = null;
            pipe.Restart();
            Rewrite();
        }
    }

    public void Dispose()
    {
        if (isTerminal) output.Write(ClearLine);
    }

    private void Count(FinishedRun run)
    {
        Stage own = stages.First(stage =>
            stage.Scenario?.Equals(run.Run.Scenario.NameInFile, StringComparison.Ordinal) ?? true);
        own.Done++;
        if (!run.IsReused) own.Simulated++;
        while (current < stages.Length - 1 && stages[current].Done >= stages[current].Runs)
        {
            stages[++current].Simulated = 0;
            begun = clock.GetTimestamp();
        }
    }

    private void WriteIfDue()
    {
        if (held is not null || !pipe.TryPass()) return;
        output.Write($"{Text}{note}\n");
        note = "";
    }

    private void Rewrite()
    {
        last = clock.GetTimestamp();
        if (isTerminal && held is null) output.Write(ClearLine + Text);
        told?.Invoke(Text);
    }

    private string Text => FormattableString.Invariant($"{stages[current].Done}/{stages[current].Runs} runs")
        + (stages.Length > 1 ? FormattableString.Invariant($" of scenario {current + 1}/{stages.Length}") : "")
        + (share > 0 ? FormattableString.Invariant($", {100 * share:F0} % of the next") : "") + Remaining();

    private string Line(FinishedRun run) => FormattableString.Invariant(
        $"{done}/{total} {run.Run.Scenario.Name} {run.Run.Set.Name} seed {run.Run.Spec.Seed}: FAILED\n");

    /// <summary>Time left at the pace so far; runs cached cost nothing. Other runs of the moment are taken
    /// to be as far as the one that is known.</summary>
    private string Remaining()
    {
        (int left, int simulated) = (stages[current].Runs - stages[current].Done, stages[current].Simulated);
        double begunToo = share * Math.Min(workers, left);
        if (simulated + begunToo == 0 || left == 0) return "";
        double pace = clock.GetElapsedTime(begun).TotalSeconds / (simulated + begunToo);
        return FormattableString.Invariant($", about {Math.Ceiling(pace * (left - begunToo))} s left");
    }

    /// <summary>The runs of one scenario, or all runs if it has no name.</summary>
    private sealed record Stage(string? Scenario, int Runs)
    {
        public int Done { get; set; }

        /// <summary>Runs that were simulated since it became the present stage.</summary>
        public int Simulated { get; set; }
    }
}
