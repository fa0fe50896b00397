namespace FlowSim.Scenarios.Reading;

/// <summary>When a key takes effect. Every field declares one, so that planning can report a key that does not.
/// </summary>
internal class KeyCondition;

/// <summary>Marks a key whose default can decide an answer, which then names it.</summary>
internal abstract class KeyAssumption;
