namespace FlowSim.Analysis.Result;

/// <summary>Why a bound probably does not test what its author means. Its public properties are the fields of
/// <c>warnings</c> in result.json and check.json.</summary>
/// <param name="Cause">The stable name of its kind.</param>
/// <param name="Message">What the bound does, what to write instead, and how to keep its meaning.</param>
/// <param name="Write">The entries to write instead, as YAML; several if it needs several periods.</param>
internal sealed record BoundWarning(string Cause, string Message, IReadOnlyList<string> Write)
{
    internal BoundKey Key { get; init; }

    /// <summary>The bound's position under its key, from 0.</summary>
    internal int Entry { get; init; }
}
