using FlowSim.Faults;

namespace FlowSim.Specs;

/// <summary>Operators change settings of running nodes, with flow-go's admin command set-config.</summary>
/// <param name="At">When the first node gets the values.</param>
/// <param name="Over">How much later the last node gets them; zero for a single node.</param>
/// <param name="Nodes">Nodes of one role.</param>
/// <param name="Values">Settings of that role.</param>
internal sealed record LiveChange(SimTime At, SimDuration Over, NodeSet Nodes, IReadOnlyList<LiveValue> Values)
{
    /// <summary>When the last node gets the values.</summary>
    public SimTime Until => At + Over;

    public bool ChangesCruiseControl => Values.Any(value => value.IsOfCruiseControl);
}
