namespace FlowSim.Upgrades;

/// <summary>Tracks pending operator actions, so that none is dropped silently.</summary>
/// <param name="report">Emits a trace event.</param>
internal sealed class OpenActions(Action<SimTime, int, Notice> report)
{
    private readonly LinkedList<Entry> open = [];

    public bool HasAny => open.Count > 0;

    /// <summary>Registers a planned action; if it stays open, the end of the run reports it.</summary>
    public Entry Open(int node, OperatorAction action) => new(this, node, action);

    /// <summary>Reports an action that is not carried out.</summary>
    public void Skip(SimTime now, int node, OperatorAction action, SkipReason reason) =>
        report(now, node, new Notice.Skipped(action, reason));

    /// <summary>Reports all open actions as skipped when the run ends.</summary>
    public void End(SimTime now)
    {
        while (open.First is { Value: var entry }) entry.Skip(now, entry.ReasonIfUnfinished);
    }

    /// <summary>A planned action. Only the first call that closes it counts.</summary>
    internal sealed class Entry
    {
        private readonly OpenActions owner;
        private readonly int node;
        private readonly OperatorAction action;
        private readonly LinkedListNode<Entry> listNode;

        public Entry(OpenActions owner, int node, OperatorAction action)
        {
            (this.owner, this.node, this.action) = (owner, node, action);
            listNode = owner.open.AddLast(this);
        }

        /// <summary>The skip reason reported if the run ends now.</summary>
        public SkipReason ReasonIfUnfinished { get; set; } = SkipReason.RunEnded;

        public bool IsOpen => listNode.List is not null;

        /// <summary>Closes the action as carried out.</summary>
        public void Done() => listNode.List?.Remove(listNode);

        /// <summary>Closes the action and reports it as skipped.</summary>
        public void Skip(SimTime now, SkipReason reason)
        {
            if (!IsOpen) return;
            Done();
            owner.Skip(now, node, action, reason);
        }
    }
}
