namespace FlowSim.Analysis.Result;

/// <summary>The base-case outcome of a set that rolls out software with different consensus rules.</summary>
/// <param name="IsNodeByNode">Whether each node applies the new rules as soon as it has the image, instead of at a
/// protocol version.</param>
/// <param name="ChangesLeaders">Whether the images differ in their leader rule.</param>
/// <param name="RunsWithDispute">Runs in which a node rejected a proposal because of its leader.</param>
/// <param name="RunsWithHalt">Runs in which finalization or sealing halted, whether or not operators repaired it.
/// </param>
public sealed record RuleRollout(
    string Set, bool IsNodeByNode, bool ChangesLeaders, int Runs, int RunsWithDispute, int RunsWithHalt)
{
    /// <summary>Whether a later software image broadcasts QCs while the initial image does not.</summary>
    public bool AddsMessage { get; init; }

    /// <summary>The runs in which a node of any role diverged.</summary>
    public int RunsWithDivergence { get; init; }

    /// <summary>The runs in which finalization or sealing stalled for more than 10 s, halts included.</summary>
    public int RunsWithStall { get; init; }
}
