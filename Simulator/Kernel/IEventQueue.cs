namespace FlowSim.Kernel;

/// <summary>The event queue of a simulation engine. Every implementation yields the same total order.</summary>
internal interface IEventQueue
{
    /// <summary>Adds an event that is not earlier than the last one taken.</summary>
    void Push(in Event entry);

    /// <summary>Takes the next event if it is due at or before the given instant.</summary>
    bool TryPop(SimTime until, out Event entry);

    /// <summary>Whether ties are broken by sequence number even if events are pushed out of sequence.</summary>
    bool SortsInsertions => false;
}
