using FlowSim.HotStuff;

namespace FlowSim.Scenarios.Workers;

/// <summary>How FlowSim's own failures are told: in one line, with the stack trace only on demand.</summary>
/// <param name="Line">What broke, in one line.</param>
/// <param name="Digest">Fingerprint of the run up to it, if the simulation itself found the fault.</param>
/// <param name="Details">The stack trace.</param>
/// <param name="IsLost">Whether nothing is wrong with the run: its worker was lost, and it can be made again.</param>
/// <param name="IsResult">Whether FlowSim made no mistake: more nodes were at fault than the protocol tolerates.
/// </param>
public sealed record Failure(
    string Line, string? Digest, string Details, bool IsLost = false, bool IsResult = false)
{
    /// <summary>The environment variable that asks for stack traces.</summary>
    public const string TraceVariable = "FLOWSIM_TRACE";

    /// <summary>What a worker answers to an order of another build.</summary>
    public static readonly Failure OtherBuild =
        new("worker lost: the FlowSim build was replaced during the simulation", null, "", IsLost: true);

    /// <summary>Whether a user's own rule failed, which is no mistake of FlowSim's.</summary>
    public bool IsOfRule { get; init; }

    /// <summary>The stack trace, or nothing if it was not asked for.</summary>
    public string Trace =>
        Environment.GetEnvironmentVariable(TraceVariable) is "1" ? Details.ReplaceLineEndings("\n") + "\n" : "";

    /// <summary>A violation, a mistake in FlowSim or in a user's rule, or a lack of memory.</summary>
    public static Failure Of(Exception failure) => failure.GetBaseException() is OutOfMemoryException
        ? new("out of memory: finished runs are cached; repeat the command with more memory, fewer --workers or a "
            + "smaller study", null, failure.ToString(), IsLost: true)
        : failure is RuleException
            ? new(ScenarioException.OneLine(failure.Message), null, $"{failure.InnerException}") { IsOfRule = true }
            : OfFault(failure);

    /// <summary>Ends the command if a user's rule failed: the other runs would fail alike, and have no use.</summary>
    /// <param name="run">The name of the run.</param>
    internal void ThrowIfOfRule(string run)
    {
        if (IsOfRule) throw new WorkFailedException(this with { Line = $"{run}: {Line}" });
    }

    private static Failure OfFault(Exception failure) => new(
        ScenarioException.OneLine(failure is InvariantViolation
            ? $"invariant violated: {failure.Message}"
            : $"internal error: {failure.GetType().Name}: {failure.Message}"),
        (failure as InvariantViolation)?.Digest, failure.ToString(),
        IsResult: failure is InvariantViolation { IsResult: true });

    /// <summary>The loss of a worker.</summary>
    /// <param name="lost">How it was lost.</param>
    /// <param name="work">What it was doing.</param>
    public static Failure Of(WorkerLostException lost, string work) => new(
        ScenarioException.OneLine($"worker lost: the process that simulated {work} {lost.Message}"), null, lost.Said,
        IsLost: true);
}
