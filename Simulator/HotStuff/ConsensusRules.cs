using FlowSim.ProtocolState;

namespace FlowSim.HotStuff;

/// <summary>Consensus rules of the main chain that flow-go does not have. Voting and locking never change.</summary>
public sealed record ConsensusRules
{
    /// <summary>No change.</summary>
    public static readonly ConsensusRules FlowGo = new();

    /// <summary>Whether votes also go to the block's proposer, who broadcasts the QC.</summary>
    public bool BroadcastsQc { get; init; }

    /// <summary>Whether a node applies the 2-chain rule to a QC without waiting for a block that carries it.</summary>
    public bool FinalizesOnQc { get; init; }

    /// <summary>Leader reputation: for how many views a failed leader is skipped; 0 for none.</summary>
    public ulong LeaderPenalty { get; init; }

    /// <summary>An <see cref="ILeaderRule"/>, which takes precedence over reputation.</summary>
    public UserRule? Leaders { get; init; }

    /// <summary>An <see cref="IViewTimeRule"/>.</summary>
    public UserRule? Controller { get; init; }

    /// <summary>An <see cref="ITimeoutRule"/>.</summary>
    public UserRule? Timeouts { get; init; }

    /// <summary>From when they apply; null for as soon as a node runs them.</summary>
    public RuleActivation? Activation { get; init; }

    /// <summary>Those that come from a user's program.</summary>
    public IEnumerable<UserRule> Own => new[] { Controller, Timeouts, Leaders }.OfType<UserRule>();

    /// <summary>Whether the software knows the message that carries a QC.</summary>
    internal bool ReadsQcs => BroadcastsQc || FinalizesOnQc || Activation?.Before.ReadsQcs == true;

    internal bool ChoosesLeaders => Leaders is not null || LeaderPenalty > 0;

    internal bool HasUserRule => (Leaders ?? Controller ?? Timeouts) is not null;

    /// <summary>The rules in force in a view, by the protocol state of its block or of an ancestor.</summary>
    internal ConsensusRules In(View view, Block asOf) =>
        Activation is null || (asOf.State as KeyValueSnapshot)?.VersionAt(view) >= Activation.Version
            ? this
            : Activation.Before;
}

/// <summary>The protocol version from whose first view some rules apply.</summary>
/// <param name="Version">The version.</param>
/// <param name="Before">The rules until then.</param>
public sealed record RuleActivation(ulong Version, ConsensusRules Before);

/// <summary>A rule from a user's program.</summary>
/// <param name="Name">Its name in scenario files.</param>
/// <param name="Code">A hash of its code, which stands for it in run IDs.</param>
/// <param name="Create">Creates an instance.</param>
public sealed record UserRule(string Name, string Code, Func<object> Create);

/// <summary>A user's rule threw an exception, or returned a result that is invalid or not repeatable.</summary>
public sealed class RuleException(string message, Exception? cause = null) : Exception(message, cause);
