namespace FlowSim.Scenarios.Reading;

/// <summary>When a key takes effect. Every field declares one, so that planning can report a key that does not.
/// </summary>
/// <param name="onlyIf">The condition as the key reference prints it after "only if"; null for always.</param>
internal class KeyCondition(string? onlyIf)
{
    public string? OnlyIf => onlyIf;
}

/// <summary>Marks a key whose default can decide an answer, which then names it.</summary>
internal abstract class KeyAssumption;
