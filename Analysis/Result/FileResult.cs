using System.Text.Json.Serialization;

namespace FlowSim.Analysis.Result;

/// <summary>The results of one command on one scenario file: what <c>--json</c> prints.</summary>
/// <param name="File">The scenario file's name.</param>
/// <param name="Program">The build that simulated it.</param>
/// <param name="Scenarios">One result for each scenario that was run.</param>
public sealed record FileResult(string File, string Program, IReadOnlyList<ScenarioResult> Scenarios)
{
    /// <summary>The version of the JSON format. Fields and enumerated values are added without raising it.</summary>
    [JsonPropertyOrder(-3)]
    public int Version { get; } = 1;

    /// <summary>The most severe status of any scenario, unless the command itself failed.</summary>
    [JsonPropertyOrder(-2)]
    public ResultStatus Status { get; init; } = Scenarios.Select(result => result.Status).DefaultIfEmpty().Max();

    /// <summary>The exit code of the command.</summary>
    [JsonPropertyOrder(-1)]
    public int ExitCode => ExitCodeOf(SelectedStatus ?? Status);

    /// <summary>The status of only those runs that the command selected. If set, it gives the exit code.</summary>
    internal ResultStatus? SelectedStatus { get; init; }

    internal static int ExitCodeOf(ResultStatus status) => status switch
    {
        ResultStatus.Ok => 0,
        ResultStatus.CheckFailed => 1,
        ResultStatus.Incomplete => 75,
        ResultStatus.InternalError => 3,
        ResultStatus.Interrupted => 130,
        _ => throw new ArgumentOutOfRangeException(nameof(status)),
    };
}

/// <summary>Whether a result can be used, in order of severity.</summary>
public enum ResultStatus
{
    /// <summary>No check failed. There may still be halts that the scenario allows.</summary>
    Ok,

    /// <summary>An unexpected halt, a fork, a missed expectation, a run that ended early or a reversed verdict.
    /// </summary>
    CheckFailed,

    /// <summary>A worker was lost or a file could not be written. Repeating the command resumes it.</summary>
    Incomplete,

    /// <summary>FlowSim violated an invariant. Do not use the result.</summary>
    InternalError,

    /// <summary>The command was interrupted.</summary>
    Interrupted,
}
