namespace FlowSim.Scenarios.Format;

/// <summary>A built-in kind of fault, with all that sweeps and messages need to know of it.</summary>
/// <param name="Labels">The names of swept keys, by their words below the fault's key; that key itself has no words.
/// Any other key is named by its words.</param>
/// <param name="Example">The key's value in advice to add the fault; null for a node selector or an ellipsis.</param>
/// <param name="Delays">Whether it changes how long a message or a step of a node takes.</param>
internal sealed record FaultEntry(
    Kind<WrittenFault> Kind, (string Words, string Text)[] Labels, string? Example, bool Delays)
{
    public string Key => Kind.Field.Key;

    /// <summary>Null unless <see cref="Labels"/> has the key.</summary>
    public string? LabelFor(string words) => Array.Find(Labels, label => label.Words == words).Text;
}
