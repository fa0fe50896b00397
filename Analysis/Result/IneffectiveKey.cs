namespace FlowSim.Analysis.Result;

/// <summary>A key that the user wrote, and that takes effect in no planned run.</summary>
/// <param name="Path">Its full path, such as <c>processing.load-state</c>, whatever name a sweep gave it.</param>
/// <param name="Reason">Why it has no effect, as a clause to follow "as". Keys with the same reason share a
/// warning.</param>
/// <param name="Remedy">What to do about it, as an imperative clause.</param>
internal sealed record IneffectiveKey(string Path, string Reason, string Remedy)
{
    /// <summary>The conditions and model variants that write it.</summary>
    public IReadOnlyList<string> Variants { get; init; } = [];

    /// <summary>The value that the scenario itself writes, if it is a single word; otherwise null.</summary>
    public string? Value { get; init; }

    /// <summary>Whether a path names this key, or a key inside this section. The path may omit leading sections, such
    /// as <c>parameters</c>.</summary>
    public bool Covers(string path) => $".{Path}".EndsWith($".{path}", StringComparison.Ordinal)
        || path.StartsWith($"{Path}.", StringComparison.Ordinal);

    /// <summary>The sets and variants that write the key, as words for a sentence; null if the scenario itself
    /// does.</summary>
    public string? WhereText { get; init; }

    /// <summary>Whether its only effect is to move an upgrade study's schedule, for all sets and conditions
    /// alike.</summary>
    public bool MovesOnlySchedule { get; init; }
}
