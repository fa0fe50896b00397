using System.Threading;

namespace FlowSim.Scenarios.Running;

/// <summary>How far the runs are: one line that is rewritten on a terminal; in a pipe, a line every ten seconds at
/// most.</summary>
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
    private readonly long begun;
    private long last;
    private string note = "";
    private int done;
    private int simulated;
    private double share;

    /// <param name="total">Runs.</param>
    /// <param name="output">Gets the lines.</param>
    /// <param name="isTerminal">Whether a line can be rewritten.</param>
    /// <param name="workers">Runs at a time.</param>
    /// <param name="told">Gets the line too; null for nobody.</param>
    public Progress(int total, TextWriter output, bool isTerminal, int workers, Action<string>? told)
        : this(total, output, isTerminal, workers, told, TimeProvider.System)
    {
    }

    /// <summary>The same with another clock.</summary>
    internal Progress(
        int total, TextWriter output, bool isTerminal, int workers, Action<string>? told, TimeProvider clock)
    {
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
            if (!run.IsReused) simulated++;
            share = 0;
            Rewrite();
            if (isTerminal || run.IsReused) return;
            if (run.Failure is not null) output.Write(Line(run));
            else WriteIfDue();
        }
    }

    /// <summary>Hears how much of one of the present runs is simulated.</summary>
    public void Within(double part)
    {
        lock (gate)
        {
            share = part;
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

    public void Dispose()
    {
        if (isTerminal) output.Write(ClearLine);
    }

    private void WriteIfDue()
    {
        if (!pipe.TryPass()) return;
        output.Write($"{Text}{note}\n");
        note = "";
    }

    private void Rewrite()
    {
        last = clock.GetTimestamp();
        if (isTerminal) output.Write(ClearLine + Text);
        told?.Invoke(Text);
    }

    private string Text => FormattableString.Invariant($"{done}/{total} runs")
        + (share > 0 ? FormattableString.Invariant($", {100 * share:F0} % of the next") : "") + Remaining();

    private string Line(FinishedRun run) => FormattableString.Invariant(
        $"{done}/{total} {run.Run.Scenario.Name} {run.Run.Set.Name} seed {run.Run.Spec.Seed}: FAILED\n");

    /// <summary>Time left at the pace so far; runs cached cost nothing. Other runs of the moment are taken
    /// to be as far as the one that is known.</summary>
    private string Remaining()
    {
        double begunToo = share * Math.Min(workers, total - done);
        if (simulated + begunToo == 0 || done == total) return "";
        double pace = clock.GetElapsedTime(begun).TotalSeconds / (simulated + begunToo);
        return FormattableString.Invariant($", about {Math.Ceiling(pace * (total - done - begunToo))} s left");
    }
}
