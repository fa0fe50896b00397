namespace FlowSim.Analysis.Result;

/// <summary>A key that the user wrote, and that takes effect in no planned run.</summary>
/// <param name="Path">Its full path, such as <c>processing.load-state</c>, whatever name a sweep gave it.</param>
/// <param name="Reason">A clause that follows "as". Keys with the same reason share a warning.</param>
/// <param name="Remedy">An imperative clause.</param>
internal sealed record IneffectiveKey(string Path, string Reason, string Remedy)
{
    /// <summary>The conditions and model variants that write it.</summary>
    public IReadOnlyList<string> Variants { get; init; } = [];

    /// <summary>The value that the scenario itself writes, if it is a single word; otherwise null.</summary>
    public string? Value { get; init; }

    /// <summary>Whether it is the key at a path, or a section that has it. The path may omit <c>parameters</c>.
    /// </summary>
    public bool Covers(string path) => $".{Path}".EndsWith($".{path}", StringComparison.Ordinal)
        || path.StartsWith($"{Path}.", StringComparison.Ordinal);

    /// <summary>Names the sets and variants in a sentence; null for a key of the scenario itself.</summary>
    public string? Where { get; init; }

    /// <summary>Whether it does move a study's schedule, but for all sets and conditions alike.</summary>
    public bool MovesOnlySchedule { get; init; }
}
