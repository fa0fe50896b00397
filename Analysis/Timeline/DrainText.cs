namespace FlowSim.Analysis.Timeline;

/// <summary>Words a node's steps in a drain, to follow its name in a timeline. In a drain, execution nodes wait at an
/// upgrade's boundary height while the verification nodes upgrade.</summary>
internal static class DrainText
{
    public static string Describe(DrainStep step) => step switch
    {
        DrainStep.StopSet => "gets a manual stop",
        DrainStep.StopLost => "has lost its manual stop",
        DrainStep.Stopped => "stops executing, and stays up",
        DrainStep.Paused => "starts with execution paused",
        DrainStep.AutoUpgrade => "upgrades automatically, before its turn",
        DrainStep.Sealed => "is told that the last old block is sealed",
        DrainStep.SealOverdue => "is told that the last old block's seal is overdue",
        DrainStep.VerifiersDown => "is told that the old verification nodes are down",
        DrainStep.VerifierOverdue => "still has the old image at the deadline",
        DrainStep.Unannounced => "is told that no version beacon has the boundary",
        DrainStep.Moved => "is told that the boundary has moved",
        DrainStep.Cancelled => "is told that the boundary is deleted",
        DrainStep.StopResent => "gets its manual stop again",
        DrainStep.StopLifted => "has its manual stop moved out of reach",
        DrainStep.Restarted => "restarts to clear its stop",
        _ => throw new ArgumentOutOfRangeException(nameof(step)),
    };
}
