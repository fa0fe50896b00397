using FlowSim.HotStuff;
using FlowSim.Network;

namespace FlowSim;

/// <summary>Classifies a message at a node before validation.</summary>
internal delegate FilterResult MessageFilter(int node, int from, Message message);

/// <summary>Schedules the completion of nodes' time-consuming work.</summary>
internal sealed class WorkScheduler(EventScheduler scheduler, Processing processing, MessageFilter filter, int nodes)
{
    /// <summary>When each node finishes persisting its last view change; it signs nothing until then.</summary>
    private readonly SimTime[] viewPersisted = new SimTime[nodes];

    /// <summary>Starts the disk write of a node's liveness data after a view change.</summary>
    public void PersistView(SimTime now, int node, View view) =>
        viewPersisted[node] = processing.PersistViewEnd(EarliestSigning(now, node), node, view);

    /// <summary>Drops a restarted node's pending disk write.</summary>
    public void DropPendingWrite(int node) => viewPersisted[node] = SimTime.Zero;

    /// <summary>When a message signed now may be sent.</summary>
    /// <remarks>Votes and timeout objects wait until the safety data is persisted; for a proposal, that is part of
    /// building it.</remarks>
    public SimTime SendableAt(SimTime now, int node, Message message) =>
        ((message as Message.OfCluster)?.Inner ?? message) is Message.Vote or Message.Timeout
            ? processing.PersistEnd(EarliestSigning(now, node), node, message)
            : now;

    /// <summary>Schedules the validation of a proposal from a batch. Validation is skipped if its parent is
    /// missing.</summary>
    public void Check(SimTime now, int node, int from, Message proposal, bool lacksParent)
    {
        SimTime? done = lacksParent
            ? processing.SubmitWithoutCheck(now, node, from, proposal, countsTowardsLimit: false)
            : processing.SubmitForCheck(now, node, from, proposal, countsTowardsLimit: false);
        if (done is { } at) scheduler.PushChecked(at, node, from, proposal);
    }

    /// <summary>Validates a cached proposal whose parent has arrived.</summary>
    public void CheckFirst(SimTime now, int node, int from, Message proposal)
    {
        if (processing.SubmitFirst(now, node, from, proposal) is { } done)
            scheduler.PushChecked(done, node, from, proposal);
    }

    /// <summary>Gives the worker that finished a message the next queued message that still needs handling.</summary>
    public void CheckNext(SimTime now, int node, Message done)
    {
        while (processing.TryTakeNext(node, done, out int from, out Message? next))
        {
            FilterResult filterResult = filter(node, from, next);
            if (filterResult is FilterResult.Reading or FilterResult.Caching)
            {
                SimTime end = filterResult == FilterResult.Caching ? now : processing.CheckEnd(now, node, from, next);
                scheduler.PushChecked(end, node, from, next);
                return;
            }

            done = next;
        }
    }

    /// <summary>Schedules a proposal's publication at its target time, or once it is built if that is later.</summary>
    public void Publish(SimTime now, int node, Message.Proposal proposal, SimTime target)
    {
        SimTime ready = processing.BuildEnd(EarliestSigning(now, node), node, proposal);
        scheduler.Push(SimTime.Max(target, ready), EventClass.Publication, node, node,
            new Publication(proposal, target, ready));
    }

    /// <summary>Schedules a job's completion.</summary>
    /// <param name="now">True time.</param>
    public void BeginJob(SimTime now, int node, Job job, SimDuration clockOffset)
    {
        SimTime done = job is Job.PublishInCluster { Target: var target }
            ? SimTime.Max(processing.Done(EarliestSigning(now, node), node, job), target - clockOffset)
            : processing.Done(now, node, job);
        scheduler.Push(done, EventClass.JobDone, node, node, job);
    }

    private SimTime EarliestSigning(SimTime now, int node) => SimTime.Max(now, viewPersisted[node]);
}
