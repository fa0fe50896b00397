using System.Collections.Concurrent;
using System.Diagnostics.Tracing;
using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary>Large objects cause full garbage collections, which would cost a study of short runs more than its
/// simulations.</summary>
public sealed class LargeObjectTests
{
    /// <summary>The program's System.GC.LOHThreshold. That of the tests is higher.</summary>
    private const int Large = 512 * 1024;

    [TestCase("consensus: 4, collection: 0, execution: 0, verification: 0, access: 0")]
    [TestCase("consensus: 4, collection: 2, execution: 2, verification: 3, access: 1")]
    public void A_short_run_allocates_no_large_object(string nodes)
    {
        PlannedRun run = Plan.Of(ScenarioFile.Of("s.yaml", $$"""
            format: 2
            scenarios:
              - name: short
                question: What does a run cost?
                profile: mainnet-2026
                nodes: { {{nodes}} }
                seeds: [1]
                duration: { views: 100 }
            """))[0];
        using Allocations allocations = new();
        new RunRecorder("id", run.Spec, run.Scenario.WarmupViews)
            .Simulate(run.Key, checksInvariants: true, [], TestHooks.Default, CancellationToken.None);
        Assert.That(allocations.LargeOnThisThread(), Is.Empty);
    }

    /// <summary>The runtime reports an allocation after every 100 KB, and so each large one.</summary>
    private sealed class Allocations : EventListener
    {
        private const EventKeywords GarbageCollection = (EventKeywords)1;

        private readonly BlockingCollection<(long Thread, string Type)> large = [];

        /// <summary>The types of the large objects that the calling thread has allocated so far.</summary>
        public string[] LargeOnThisThread()
        {
            // Events arrive late, but in order. A last object marks their end, and names the thread.
            GC.KeepAlive(new Marker[Large]);
            List<(long Thread, string Type)> earlier = [];
            while (large.TryTake(out (long Thread, string Type) next, TimeSpan.FromMinutes(2)))
            {
                if (next.Type.Contains(nameof(Marker), StringComparison.Ordinal))
                    return [.. earlier.Where(entry => entry.Thread == next.Thread).Select(entry => entry.Type)];
                earlier.Add(next);
            }

            throw new InvalidOperationException("the runtime reports no allocations");
        }

        protected override void OnEventSourceCreated(EventSource eventSource)
        {
            if (eventSource.Name is "Microsoft-Windows-DotNETRuntime")
                EnableEvents(eventSource, EventLevel.Verbose, GarbageCollection);
        }

        protected override void OnEventWritten(EventWrittenEventArgs eventData)
        {
            if (eventData.EventName?.StartsWith("GCAllocationTick", StringComparison.Ordinal) != true) return;
            if ((ulong)Field("ObjectSize") >= Large) large.Add((eventData.OSThreadId, (string)Field("TypeName")));

            object Field(string name) => eventData.Payload![eventData.PayloadNames!.IndexOf(name)]!;
        }

        private readonly record struct Marker(byte Value);
    }
}
