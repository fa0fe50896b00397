using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.ExceptionServices;
using System.Text;
using System.Text.Json.Serialization;
using System.Threading;

namespace FlowSim.Scenarios.Workers;

/// <summary>This process and workers beside it, so that no two pieces of work share a heap.</summary>
/// <param name="order">The plan they work on.</param>
/// <param name="here">The same plan as this process made it.</param>
/// <param name="count">Pieces at a time; the first slot is this process.</param>
public sealed class WorkerPool(WorkOrder order, IWork here, int count) : IDisposable
{
    private readonly WorkSlot[] slots =
        [.. Enumerable.Range(0, count).Select(i => new WorkSlot(order, i == 0 ? here : null))];

    /// <summary>Processor time of the workers up to their last answers.</summary>
    public TimeSpan CpuBeside => new(slots.Sum(slot => slot.CpuBeside.Ticks));

    /// <inheritdoc cref="Share{TSlot}"/>
    public void Share(int pieces, Func<WorkSlot, int, CancellationToken, bool> work, CancellationToken cancel) =>
        Share(slots, pieces, work, cancel);

    public void Dispose()
    {
        foreach (WorkSlot slot in slots) slot.Dispose();
    }

    /// <summary>Gives numbered pieces one by one to whichever slot is free, and waits for all.</summary>
    /// <param name="slots">Who works: the first on the calling thread, each other on a thread of its own.</param>
    /// <param name="pieces">How many pieces there are.</param>
    /// <param name="work">Has a slot do a piece; false if the slot can do no more.</param>
    /// <param name="cancel">Stops soon.</param>
    /// <exception cref="OperationCanceledException">Cancelled before the last piece was done.</exception>
    /// <remarks>Another exception of a piece stops the others, and is thrown. If no slot can do more, the remaining
    /// pieces stay undone: <paramref name="work"/> knows why.</remarks>
    public static void Share<TSlot>(
        IReadOnlyList<TSlot> slots, int pieces, Func<TSlot, int, CancellationToken, bool> work,
        CancellationToken cancel)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        int next = -1;
        int left = pieces;
        Exception? failed = null;

        void Work(TSlot slot)
        {
            try
            {
                while (!stop.IsCancellationRequested && Interlocked.Increment(ref next) is var piece && piece < pieces)
                {
                    bool goesOn = work(slot, piece, stop.Token);
                    Interlocked.Decrement(ref left);
                    if (!goesOn) return;
                }
            }
            catch (Exception e)
            {
                // That the others were then cancelled is no news.
                Interlocked.CompareExchange(ref failed, e, null);
                stop.Cancel();
            }
        }

        List<Thread> others = [];
        for (int i = 1; i < Math.Min(slots.Count, pieces); i++)
        {
            TSlot slot = slots[i];
            Thread thread = new(() => Work(slot));
            thread.Start();
            others.Add(thread);
        }

        Work(slots[0]);
        foreach (Thread thread in others) thread.Join();
        if (failed is not null) ExceptionDispatchInfo.Throw(failed);
        if (left > 0) cancel.ThrowIfCancellationRequested();
    }
}

/// <summary>Does pieces of a plan: this process itself, or a worker that starts when it is first needed.</summary>
/// <param name="order">The plan.</param>
/// <param name="here">The plan as this process made it; null for a worker.</param>
public sealed class WorkSlot(WorkOrder order, IWork? here) : IDisposable
{
    private Worker? worker;

    /// <summary>Processor time of the worker up to its last answer.</summary>
    public TimeSpan CpuBeside => worker?.Cpu ?? TimeSpan.Zero;

    /// <summary>Does a piece.</summary>
    /// <param name="piece">Its name in the plan.</param>
    /// <param name="what">What the piece is, for the message if the worker is lost.</param>
    /// <param name="cancel">Ends the worker.</param>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    public Reply Do(string piece, string what, CancellationToken cancel)
    {
        if (here is not null) return Reply.Of(here, piece, cancel);
        try
        {
            worker ??= new Worker(order);
            return worker.Ask(piece, cancel);
        }
        catch (WorkerLostException lost)
        {
            return new Reply(null, Failure.Of(lost, what));
        }
    }

    public void Dispose() => worker?.Dispose();
}

/// <summary>A process of FlowSim beside this one that works on one plan: a piece's name in, its reply out.</summary>
/// <remarks>
/// It touches no file that anybody keeps, so it may be killed at any time. It ends with its input, hence with this
/// process, however that ends.
/// </remarks>
public sealed class Worker : IDisposable
{
    /// <summary>The hidden verb by which FlowSim starts itself.</summary>
    public const string Verb = "worker";

    private const int MostSaid = 10_000;
    private const int SignalBase = 128;
    private const int Interrupt = 2;
    private const int Terminate = 15;

    /// <summary>Time for a process whose output has ended to end itself.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private readonly Process process;
    private readonly StringBuilder said = new();

    /// <summary>Starts it.</summary>
    /// <param name="order">The plan it is to work on.</param>
    /// <exception cref="WorkerLostException">It cannot be started.</exception>
    public Worker(WorkOrder order)
    {
        try
        {
            process = Self.Start(Verb);
        }
        catch (Win32Exception failed)
        {
            throw new WorkerLostException($"could not be started ({failed.Message})", "");
        }

        process.ErrorDataReceived += (_, line) => Hear(line.Data);
        process.BeginErrorReadLine();
        Tell(order.ToLine());
    }

    /// <summary>The number of the process.</summary>
    public int Id => process.Id;

    /// <summary>Processor time of the process up to its last answer.</summary>
    public TimeSpan Cpu { get; private set; }

    /// <summary>Has it do a piece and waits.</summary>
    /// <param name="piece">The piece's name in the plan.</param>
    /// <param name="cancel">Ends the process.</param>
    /// <exception cref="OperationCanceledException">Cancelled, or a signal to all of us came very early.</exception>
    /// <exception cref="WorkerLostException">It ended.</exception>
    public Reply Ask(string piece, CancellationToken cancel)
    {
        using CancellationTokenRegistration killing = cancel.Register(process.Kill);
        Tell(piece);
        (Reply Reply, TimeSpan Cpu)? answer =
            process.StandardOutput.ReadLine() is { } line ? Reply.OfLine(line) : null;
        cancel.ThrowIfCancellationRequested();
        if (answer is null) throw Lost();
        Cpu = answer.Value.Cpu;
        return answer.Value.Reply;
    }

    public void Dispose()
    {
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }

    /// <remarks>That a worker is lost shows when its answer is read.</remarks>
    private void Tell(string line)
    {
        try
        {
            process.StandardInput.Write(line + "\n");
            process.StandardInput.Flush();
        }
        catch (IOException)
        {
        }
    }

    private Exception Lost()
    {
        if (!process.WaitForExit(Grace)) process.Kill();
        process.WaitForExit();
        int signal = process.ExitCode - SignalBase;
        if (signal is Interrupt or Terminate) return new OperationCanceledException();
        string how = signal > 0
            ? FormattableString.Invariant($"ended by signal {signal}; it may have run out of memory")
            : FormattableString.Invariant($"ended with exit code {process.ExitCode}");
        lock (said)
        {
            // With this code the worker has named the cause itself, such as a lack of memory for the plan.
            return new WorkerLostException(
                process.ExitCode is ExitCode.InputOutputFailure ? $"ended: {said.ToString().TrimEnd()}" : how,
                said.ToString());
        }
    }

    private void Hear(string? line)
    {
        lock (said)
        {
            if (line is not null && said.Length < MostSaid) said.Append(line).Append('\n');
        }
    }
}

/// <summary>What a worker replies when it was given a piece of work: the result, or why there is none.</summary>
public sealed record Reply(string? Result, Failure? Failure)
{
    private const string Done = "done";
    private const string Failed = "failed";

    /// <summary>Does a piece in this process.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    public static Reply Of(IWork work, string piece, CancellationToken cancel)
    {
        try
        {
            return new Reply(work.Do(piece, cancel), null);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            return new Reply(null, Failure.Of(failure));
        }
    }

    /// <summary>The reply as a worker writes it: processor time of its process so far, length, kind and JSON.</summary>
    public string ToLine(TimeSpan cpu)
    {
        string json = Result ?? JsonSerializer.Serialize(Failure!, WorkerJson.Default.Failure);
        return string.Create(CultureInfo.InvariantCulture,
            $"{cpu.Ticks} {json.Length} {(Result is null ? Failed : Done)} {json}");
    }

    /// <summary>Reads a worker's line; null if the worker ended before the line did.</summary>
    public static (Reply Reply, TimeSpan Cpu)? OfLine(string line)
    {
        if (line.Split(' ', 4) is not [var ticks, var length, var kind, var json]
            || int.Parse(length, CultureInfo.InvariantCulture) != json.Length) return null;
        return (kind is Done
                ? new Reply(json, null)
                : new Reply(null, JsonSerializer.Deserialize(json, WorkerJson.Default.Failure)),
            TimeSpan.FromTicks(long.Parse(ticks, CultureInfo.InvariantCulture)));
    }
}

/// <summary>What a worker is told, line by line, by whoever started it.</summary>
/// <remarks>The end of the input ends the worker wherever it is: nobody waits for an answer any more.</remarks>
public sealed class Inbox : IDisposable
{
    private readonly BlockingCollection<string> lines = [];
    private readonly CancellationTokenSource closing = new();

    public Inbox(TextReader input) => new Thread(() => Read(input)) { IsBackground = true }.Start();

    /// <summary>Cancelled when the input ends.</summary>
    public CancellationToken Closed => closing.Token;

    /// <summary>Waits for the next line.</summary>
    /// <exception cref="OperationCanceledException">The input has ended.</exception>
    public string Next() => lines.Take(closing.Token);

    public void Dispose() => closing.Cancel();

    private void Read(TextReader input)
    {
        while (input.ReadLine() is { } line) lines.Add(line);
        closing.Cancel();
    }
}

/// <summary>A plan of work in named pieces.</summary>
/// <remarks>
/// Every process of one build makes the same plan from the same <see cref="WorkOrder"/>. So a share of the plan is a
/// list of names, and no process has to send another what a piece consists of.
/// </remarks>
public interface IWork
{
    /// <summary>Does a piece, one at a time.</summary>
    /// <returns>The result: a JSON object in ASCII, on one line.</returns>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    string Do(string piece, CancellationToken cancel);
}

/// <summary>What another process needs to make the same plan.</summary>
/// <param name="Kind">The kind of work.</param>
/// <param name="Text">All that decides the plan.</param>
/// <param name="Build">The build that made the plan; another build refuses the order.</param>
public sealed record WorkOrder(string Kind, string Text, string Build)
{
    /// <summary>An order to workers of this build.</summary>
    public static WorkOrder Of(string kind, string text) => new(kind, text, Scenarios.Build.ProgramHash);

    /// <summary>Reads the line that a worker is told first.</summary>
    public static WorkOrder OfLine(string line) => JsonSerializer.Deserialize(line, WorkerJson.Default.WorkOrder)!;

    /// <summary>The order as that line.</summary>
    public string ToLine() => JsonSerializer.Serialize(this, WorkerJson.Default.WorkOrder);
}

/// <summary>What processes of FlowSim tell each other, beside results.</summary>
[JsonSerializable(typeof(WorkOrder))]
[JsonSerializable(typeof(Failure))]
internal sealed partial class WorkerJson : JsonSerializerContext;

/// <summary>A piece of work failed, here or in a worker, and all that was to follow from it with it.</summary>
/// <param name="failure">What is to be told.</param>
public sealed class WorkFailedException(Failure failure) : Exception(failure.Line)
{
    public Failure Failure { get; } = failure;
}

/// <summary>A worker's process came to an unexpected end: killed, short of memory, or never started.</summary>
/// <param name="how">How it ended, as the end of a sentence about the worker.</param>
/// <param name="said">What it wrote to its error output.</param>
public sealed class WorkerLostException(string how, string said) : Exception(ScenarioException.OneLine(how))
{
    /// <summary>The last words of the worker.</summary>
    public string Said { get; } = said;
}
