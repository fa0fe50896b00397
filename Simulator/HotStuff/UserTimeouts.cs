namespace FlowSim.HotStuff;

/// <summary>
/// Computes one process's view timeouts with a user's rule, clamped to the limits and in whole milliseconds.
/// </summary>
/// <param name="rule">An <see cref="ITimeoutRule"/>.</param>
/// <param name="node">The node's name, for errors.</param>
/// <param name="enteredAt">When the process adopted the rule.</param>
internal sealed class UserTimeouts(UserRule rule, string node, SimTime enteredAt)
{
    private readonly GuardedRule<ITimeoutRule> guarded = new("timeout", rule, node);

    /// <summary>Negative if the rule last asked for less than the minimum timeout, positive if for more than the
    /// maximum, and otherwise 0.</summary>
    public int LastClamp { get; private set; }

    /// <summary>The timeout of a view that the node enters now.</summary>
    /// <param name="now">The node's clock.</param>
    /// <param name="change">The view change, with flow-go's timeout.</param>
    /// <param name="config">The parameters in force.</param>
    public SimDuration Enter(SimTime now, ViewChange change, PacemakerConfig config)
    {
        var input = new TimeoutInput(change.ByTc, (now - enteredAt).TotalSeconds, change.Timeout.TotalSeconds, config);
        enteredAt = now;
        double seconds =
            guarded.EvaluateSeconds(change.To, input, static (timeoutRule, asked) => timeoutRule.Timeout(asked));

        // Round to nanoseconds before truncating to milliseconds: as a double, 1.045 s is just below 1,045 ms.
        var requested = new SimDuration(GoMath.ToInt64(seconds * SimDuration.NanosecondsPerSecond + 0.5));
        SimDuration limited = SimDuration.Min(SimDuration.Max(requested, config.MinTimeout), config.MaxTimeout);
        LastClamp = requested.Nanoseconds.CompareTo(limited.Nanoseconds);
        return SimDuration.FromMilliseconds(limited.Nanoseconds / SimDuration.NanosecondsPerMillisecond);
    }
}
