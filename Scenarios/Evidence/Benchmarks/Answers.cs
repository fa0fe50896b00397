using System.Threading;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Evidence.Benchmarks;

/// <summary>
/// End-to-end benchmark: the CPU time of <c>flowsim run</c> on the templates of <c>flowsim new</c>, from process start
/// to report.
/// </summary>
internal sealed class Answers(BenchPlan plan, CancellationToken cancel)
{
    /// <summary>Times each template in turn, each time in a new process.</summary>
    /// <exception cref="WorkerLostException">A worker process exited.</exception>
    /// <exception cref="WorkFailedException">The run failed.</exception>
    public BenchTable Measure()
    {
        (string File, List<double> Seconds)[] files = [.. plan.AnswerFiles.Select(file => (file, new List<double>()))];
        string folder = Directory.CreateTempSubdirectory("flowsim-").FullName;
        try
        {
            for (int repeat = 1; repeat <= plan.LongRepeats; repeat++)
            {
                foreach ((string file, List<double> seconds) in files)
                {
                    string path = Path.Combine(folder, FormattableString.Invariant($"{repeat}"), file);
                    Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                    File.WriteAllBytes(path, InputFile.BuiltIn("Templates", file).Bytes);
                    seconds.Add(MeasureCpu(path).TotalSeconds);
                }
            }
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        return new BenchTable("answers",
            "End to end: 'flowsim run' on a template with one worker, including process start",
            ["template", "CPU-s"], [.. files.Select(entry => new object[] { entry.File, Spread.Of(entry.Seconds) })],
            plan.AnswerSeeds is { } seeds ? [FormattableString.Invariant($"seeds of each set: {seeds}")] : []);
    }

    private TimeSpan MeasureCpu(string file)
    {
        using Worker process = new(WorkOrder.Of(AnswerWork.Kind, $"{plan.AnswerSeeds}"));
        if (process.RunTask(file, cancel).Failure is { } failure) throw new WorkFailedException(failure);
        return process.CpuTime;
    }
}

/// <summary>Worker task for end-to-end runs: each item is a scenario file in a folder that the caller
/// deletes.</summary>
/// <param name="order">Holds the number of seeds per parameter set; empty for all seeds.</param>
internal sealed class AnswerWork(WorkOrder order) : IWork
{
    public const string Kind = "answers";

    public string Do(string piece, CancellationToken cancel)
    {
        Selection selection = new(Scenario: null, Set: null, Seed: null)
        {
            FirstSeeds = order.Text.Length == 0 ? null : int.Parse(order.Text, CultureInfo.InvariantCulture),
        };
        using StringWriter output = new();
        string results = Path.Combine(Path.GetDirectoryName(piece)!, "results");
        RunOptions options = new(piece, selection, results, Workers: 1, IsFresh: false, ChecksInvariants: true);
        int code = new RunCommand(options, output, error: output, columns: null).Run(cancel);
        return code == ExitCode.Ok ? "{}" : throw new ScenarioException($"run failed ({code}): {output}");
    }
}
