using System.Diagnostics.CodeAnalysis;

namespace FlowSim.Network;

/// <summary>A pool of equal workers at every node that check messages in order of arrival.</summary>
/// <remarks>What waits is judged when a worker takes it: by then it may be known or past, and cost nothing.</remarks>
public sealed class Workers(int nodes, int workersPerNode)
{
    private readonly Worker[] workers = new Worker[nodes * workersPerNode];
    private readonly Backlog[] backlogs = new Backlog[nodes];

    /// <summary>Gives a message to a worker that has nothing to do; false if there is none.</summary>
    public bool TryBegin(int node, Message message)
    {
        if (IsBusy(node)) return false;
        workers[Find(node, null)].Message = message;
        backlogs[node].Busy++;
        return true;
    }

    /// <summary>Lets a message wait for a worker.</summary>
    /// <param name="node">Who has to check it.</param>
    /// <param name="from">Its sender.</param>
    /// <param name="message">What came.</param>
    /// <param name="capacity">How many messages with a capacity may wait; null for one that no queue bounds.</param>
    /// <returns>False if so many wait already.</returns>
    public bool TryWait(int node, int from, Message message, int? capacity)
    {
        ref Backlog backlog = ref backlogs[node];
        if (backlog.Bounded >= capacity) return false;
        if (capacity is not null) backlog.Bounded++;
        if (backlog.Ring is null || backlog.Count == backlog.Ring.Length) backlog.Grow();
        backlog.Ring[(backlog.First + backlog.Count++) & (backlog.Ring.Length - 1)] =
            new Entry(from, message, capacity is not null);
        return true;
    }

    /// <summary>Lets a message wait ahead of all others; no queue bounds it.</summary>
    internal void WaitFirst(int node, int from, Message message)
    {
        ref Backlog backlog = ref backlogs[node];
        if (backlog.Ring is null || backlog.Count == backlog.Ring.Length) backlog.Grow();
        backlog.First = (backlog.First - 1) & (backlog.Ring.Length - 1);
        backlog.Ring[backlog.First] = new Entry(from, message, false);
        backlog.Count++;
    }

    /// <summary>The worker that is done with a message takes the next one.</summary>
    /// <returns>False if nothing waits, or if no worker had the message.</returns>
    public bool TryGoOn(int node, Message done, out int from, [NotNullWhen(true)] out Message? next)
    {
        (from, next) = (0, null);
        int worker = Find(node, done);
        if (worker < 0) return false;
        ref Backlog backlog = ref backlogs[node];
        if (backlog.Count == 0)
        {
            workers[worker].Message = null;
            backlog.Busy--;
            return false;
        }

        ref Entry first = ref backlog.Ring![backlog.First];
        (from, next) = (first.From, first.Message);
        if (first.IsBounded) backlog.Bounded--;
        first = default;
        // An empty ring begins anew, so that short queues stay in one cache line.
        backlog.First = --backlog.Count == 0 ? 0 : (backlog.First + 1) & (backlog.Ring.Length - 1);
        workers[worker].Message = next;
        return true;
    }

    /// <summary>Whether all workers of a node have something to do.</summary>
    public bool IsBusy(int node) => backlogs[node].Busy == workersPerNode;

    /// <summary>How many messages wait for a worker.</summary>
    public int Waiting(int node) => backlogs[node].Count;

    /// <summary>Drops what a node's workers have to do.</summary>
    public void Forget(int node)
    {
        Array.Clear(workers, node * workersPerNode, workersPerNode);
        backlogs[node] = default;
    }

    /// <summary>The worker of a node that has a message, or none for null; -1 if there is no such worker.</summary>
    private int Find(int node, Message? message)
    {
        int first = node * workersPerNode;
        for (int i = first; i < first + workersPerNode; i++)
        {
            if (ReferenceEquals(workers[i].Message, message)) return i;
        }

        return -1;
    }

    private readonly record struct Entry(int From, Message Message, bool IsBounded);

    /// <summary>A struct, as storing into an array of a base class costs a type check.</summary>
    private struct Worker
    {
        public Message? Message;
    }

    /// <summary>The queue of one node, and how many of its workers are busy.</summary>
    private struct Backlog
    {
        public Entry[]? Ring;
        public int First;
        public int Count;
        public int Bounded;
        public int Busy;

        [MemberNotNull(nameof(Ring))]
        public void Grow()
        {
            var larger = new Entry[Math.Max(4, 2 * Count)];
            for (int i = 0; i < Count; i++) larger[i] = Ring![(First + i) & (Ring.Length - 1)];
            (Ring, First) = (larger, 0);
        }
    }
}
