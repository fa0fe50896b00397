namespace FlowSim.Analysis.Result;

/// <summary>How one set fared whose images differ in their consensus rules, in the base case.</summary>
/// <param name="Set">The set.</param>
/// <param name="IsNodeByNode">Whether a node follows new rules as soon as it has the image, and not from a protocol
/// version on.</param>
/// <param name="ChangesLeaders">Whether the images differ in their leader rule.</param>
/// <param name="Runs">Its runs.</param>
/// <param name="RunsWithDispute">Those in which a node rejected a proposal because of its leader.</param>
/// <param name="RunsWithHalt">Those in which finalization or sealing was halted at the end.</param>
public sealed record RuleRollout(
    string Set, bool IsNodeByNode, bool ChangesLeaders, int Runs, int RunsWithDispute, int RunsWithHalt)
{
    /// <summary>Whether a later image broadcasts QCs, and the first does not.</summary>
    public bool AddsMessage { get; init; }

    /// <summary>The runs in which a node of any role diverged.</summary>
    public int RunsWithDivergence { get; init; }

    /// <summary>The runs in which finalization or sealing stalled for more than 10 s, halts included.</summary>
    public int RunsWithStall { get; init; }
}
