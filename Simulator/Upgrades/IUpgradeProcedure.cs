using System.Threading;
using FlowSim.HotStuff;
using SimEvent = SimSharp.Event;

namespace FlowSim.Upgrades;

/// <summary>A user's way to carry out one rollout, as a SimSharp process. Each run has its own instance.</summary>
/// <remarks>Its public properties with a setter and of type <c>int</c>, <c>long</c>, <c>double</c> or <c>TimeSpan</c>
/// are its settings, which a scenario gives under <c>procedure-settings</c>.</remarks>
public interface IUpgradeProcedure
{
    /// <summary>Whether governance announces the upgrade only on <see cref="Operators.SendBoundary"/>.</summary>
    bool SendsBoundary => false;

    /// <summary>The process. It starts with the run, so that it can prepare for <see cref="Operators.Begin"/>.
    /// </summary>
    IEnumerable<SimEvent> Run(Operators operators);
}

/// <summary>A registered procedure, and the values of its settings.</summary>
/// <param name="Code">Its name and the hash of its code. It creates an <see cref="IProcedureHost"/>.</param>
internal sealed record Procedure(UserRule Code)
{
    /// <summary>The settings that the scenario gives, ordered by name.</summary>
    public IReadOnlyList<ProcedureSetting> Settings { get; init; } = [];
}

/// <summary>The value of a procedure's setting. A duration is in seconds.</summary>
internal sealed record ProcedureSetting(string Name, double Value);

/// <summary>Runs a user's code. That takes reflection and a watchdog, which the simulator does not have.</summary>
internal interface IProcedureHost
{
    IUpgradeProcedure Create(IReadOnlyList<ProcedureSetting> settings);

    /// <summary>Executes a run under a watchdog, which abandons it if a call of the user's code does not
    /// return.</summary>
    /// <exception cref="RuleException">A call did not return in time.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    T Supervise<T>(Func<T> run, ProcedureCalls calls, CancellationToken cancel);

    /// <summary>The user's source file and line at which an exception was thrown; null if unknown.</summary>
    string? SourceOf(Exception thrown);
}

/// <summary>What a run and its watchdog, which is on another thread, share about calls of the user's code.</summary>
internal sealed class ProcedureCalls
{
    private volatile ProcedureCall? current;
    private volatile bool isAbandoned;

    /// <summary>The call that has not returned yet; null for none.</summary>
    public ProcedureCall? Current { get => current; set => current = value; }

    /// <summary>Whether the watchdog abandoned the run, so that it must end if the call returns after all.</summary>
    public bool IsAbandoned { get => isAbandoned; set => isAbandoned = value; }
}

/// <summary>One call of a procedure's code.</summary>
internal sealed record ProcedureCall(string Procedure, SimTime At)
{
    /// <summary>The error that ends the command.</summary>
    /// <param name="clause">What the procedure did, as a clause.</param>
    /// <param name="source">The file and line; null if unknown.</param>
    public RuleException Error(string clause, string? source = null, Exception? cause = null) => new(
        FormattableString.Invariant($"the procedure '{Procedure}' failed at {At.TotalSeconds:0.###} s")
        + (source is null ? "" : $" ({source})") + $": {clause}", cause);
}

/// <summary>A procedure did something that FlowSim does not allow. The message says what, as a clause.</summary>
internal sealed class ProcedureMistake(string message) : InvalidOperationException(message);
