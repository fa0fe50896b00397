using FlowSim.HotStuff;
using FlowSim.Network;

namespace FlowSim;

/// <summary>What an unread message is worth to a node as things stand.</summary>
internal delegate Worth Appraisal(int node, int from, Message message);

/// <summary>Puts the end of what takes a node time on the agenda.</summary>
internal sealed class WorkScheduler(Agenda agenda, Processing processing, Appraisal worthOf, int nodes)
{
    /// <summary>When each node's last view change is on disk. It signs nothing before.</summary>
    private readonly SimTime[] viewPersisted = new SimTime[nodes];

    /// <summary>A node changes its view, and writes its liveness data.</summary>
    public void PersistView(SimTime now, int node, View view) =>
        viewPersisted[node] = processing.PersistedView(MaySign(now, node), node, view);

    /// <summary>A new process has no write under way.</summary>
    public void Forget(int node) => viewPersisted[node] = SimTime.Zero;

    /// <summary>When a message may leave that is signed now.</summary>
    /// <remarks>Votes and timeout objects wait for the safety data; a proposal's was written before.</remarks>
    public SimTime Persisted(SimTime now, int node, Message message) =>
        ((message as Message.OfCluster)?.Inner ?? message) is Message.Vote or Message.Timeout
            ? processing.Persisted(MaySign(now, node), node, message)
            : now;

    /// <summary>Checks a proposal that came with others, unless it lacks its parent.</summary>
    public void Check(SimTime now, int node, int from, Message proposal, bool isUnchecked)
    {
        SimTime? done = isUnchecked
            ? processing.Unchecked(now, node, from, proposal, isAlone: false)
            : processing.Checked(now, node, from, proposal, isAlone: false);
        if (done is { } at) agenda.PushChecked(at, node, from, proposal);
    }

    /// <summary>Checks a cached proposal whose parent has come.</summary>
    public void CheckFirst(SimTime now, int node, int from, Message proposal)
    {
        if (processing.CheckedFirst(now, node, from, proposal) is { } done)
            agenda.PushChecked(done, node, from, proposal);
    }

    /// <summary>Whoever checked a message takes the next one that is still worth it.</summary>
    public void CheckNext(SimTime now, int node, Message done)
    {
        while (processing.TryGoOn(node, done, out int from, out Message? next))
        {
            Worth worth = worthOf(node, from, next);
            if (worth is Worth.Reading or Worth.Caching)
            {
                SimTime end = worth == Worth.Caching ? now : processing.CheckEnd(now, node, from, next);
                agenda.PushChecked(end, node, from, next);
                return;
            }

            done = next;
        }
    }

    /// <summary>Publishes a proposal at its target, or once it is built.</summary>
    public void Publish(SimTime now, int node, Message.Proposal proposal, SimTime target)
    {
        SimTime ready = processing.Built(MaySign(now, node), node, proposal);
        agenda.Push(SimTime.Max(target, ready), EventClass.Publication, node, node,
            new Publication(proposal, target, ready));
    }

    /// <summary>Does a job.</summary>
    /// <param name="now">True time.</param>
    /// <param name="node">Who does it.</param>
    /// <param name="job">What is done.</param>
    /// <param name="offset">How far the node's clock is ahead.</param>
    public void Begin(SimTime now, int node, Job job, SimDuration offset)
    {
        SimTime done = job is Job.PublishInCluster { Target: var target }
            ? SimTime.Max(processing.Done(MaySign(now, node), node, job), target - offset)
            : processing.Done(now, node, job);
        agenda.Push(done, EventClass.JobDone, node, node, job);
    }

    private SimTime MaySign(SimTime now, int node) => SimTime.Max(now, viewPersisted[node]);
}
