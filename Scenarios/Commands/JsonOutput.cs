using System.CommandLine;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The option <c>--json</c>: standard output gets the typed result and nothing else.</summary>
internal sealed class JsonOutput
{
    public Option<bool> Option { get; } = new("--json")
    {
        Description = "Print the result as JSON instead of text. Files and the exit code are the same.",
    };

    /// <summary>Runs a command. With <c>--json</c>, discards its text output and prints its results as JSON.</summary>
    /// <param name="command">Runs with the given options and writer, and returns the exit code.</param>
    public int Run(ParseResult parsed, RunOptions options, TextWriter output, Func<RunOptions, TextWriter, int> command)
    {
        if (!parsed.GetValue(Option)) return command(options, output);
        if (options.Shard is not null)
            throw new ScenarioException("--json: a shard has no result; run without --shard when all shards are done");
        List<ScenarioResult> results = [];
        try
        {
            int code =
                FailedWrites.TrackDuring(() => command(options with { OnResult = results.Add }, TextWriter.Null));
            return WriteResults(code);
        }
        catch (Exception exception) when (exception.GetBaseException() is OutOfMemoryException)
        {
            // The caller still gets JSON, with the results so far.
            WriteResults(ExitCode.InputOutputFailure);
            throw;
        }

        int WriteResults(int code)
        {
            FileResult result = new(Path.GetFileName(options.File), Build.Name, results)
            {
                Status = Enum.GetValues<ResultStatus>().First(status => FileResult.ExitCodeOf(status) == code),
            };
            ProseWriter.Verbatim(output).Write(ResultJson.Of(result));
            return code;
        }
    }
}
