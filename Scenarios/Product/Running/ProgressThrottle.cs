namespace FlowSim.Scenarios.Running;

/// <summary>Limits progress in a pipe to a line every ten seconds, the first after ten seconds.</summary>
/// <param name="clock">The wall clock.</param>
public sealed class ProgressThrottle(TimeProvider clock)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private long last = clock.GetTimestamp();

    /// <summary>Whether a line may be written now; if so, the next interval begins.</summary>
    public bool TryPass()
    {
        if (clock.GetElapsedTime(last) < Interval) return false;
        last = clock.GetTimestamp();
        return true;
    }
}
