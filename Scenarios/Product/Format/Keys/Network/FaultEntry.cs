namespace FlowSim.Scenarios.Format;

/// <summary>A built-in kind of fault, with all that sweeps and messages need to know of it.</summary>
/// <param name="Labels">The names that reports give to swept keys of the fault, by their path below the fault's key:
/// for <c>crash</c>, "count" is labelled "offline nodes". The empty path is the fault's key itself. A key that is not
/// listed is labelled with its path.</param>
/// <param name="Example">A value for messages that advise adding the fault, such as "1%"; null to show a node selector
/// or an ellipsis.</param>
/// <param name="ChangesDelays">Whether it changes how long a message or a step of a node takes.</param>
internal sealed record FaultEntry(
    Kind<WrittenFault> Kind, (string Words, string Text)[] Labels, string? Example, bool ChangesDelays)
{
    /// <summary>The word in labels for the length of an entry's period.</summary>
    public const string Length = "length";

    public string Key => Kind.Field.Key;

    /// <summary>The label of the key with this path; null if none is listed.</summary>
    public string? LabelFor(string subPath) => Array.Find(Labels, label => label.Words == subPath).Text;
}
