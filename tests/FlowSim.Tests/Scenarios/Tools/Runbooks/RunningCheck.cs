using System.Threading;
using System.Threading.Tasks;
using static System.FormattableString;

namespace FlowSim.Tests.Scenarios;

/// <summary>One run of check-node.sh in simulated time. The simulation waits while the script reads the node, and the
/// script's sleep lasts until the simulation has advanced by as much.</summary>
internal sealed class RunningCheck : IDisposable
{
    private const string Sleep = "sleep ";

    private readonly ReplayedNode node;
    private readonly SemaphoreSlim wake = new(0);
    private readonly Task<(int Code, string Output)> script;
    private TaskCompletionSource asleep = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private SimTime now, due;
    private bool isAbandoned;

    public RunningCheck(ReplayedNode node, SimTime start)
    {
        (this.node, now) = (node, start);
        script = MockNode.Shell(NodeScripts.CheckScript, $"exec sh {NodeScripts.CheckScript} state $NODE $NODE/metrics",
            Answer,
            edit: text => Invariant($"date() {{ echo {ReplayedNode.Clock}; }}\n")
                + $"sleep() {{ curl -q -s --noproxy '*' -d \"{Sleep}$1\" \"$NODE\"; }}\n{text}");
        Task.WaitAny(script, asleep.Task);
    }

    /// <summary>The script's output; null if it has not ended by the given time.</summary>
    public string? OutputBy(SimTime time)
    {
        if (!script.IsCompleted && time >= due)
        {
            (now, asleep) = (time, new(TaskCreationOptions.RunContinuationsAsynchronously));
            wake.Release();
            Task.WaitAny(script, asleep.Task);
        }

        return script.IsCompleted ? script.Result.Output : null;
    }

    public void Dispose()
    {
        isAbandoned = true;
        wake.Release();
        script.Wait();
        wake.Dispose();
    }

    private string? Answer(string body)
    {
        if (isAbandoned) return null;
        if (!body.StartsWith(Sleep, StringComparison.Ordinal)) return node.Answer(body, now);
        due = now + SimDuration.FromSeconds(long.Parse(body[Sleep.Length..], null));
        asleep.SetResult();
        wake.Wait();
        return isAbandoned ? null : MockNode.Response("");
    }
}
