namespace FlowSim.Analysis.Divergence;

/// <summary>A node gets an image for its next start.</summary>
internal sealed class Installation : IOutcome
{
    public static readonly OutcomeKind Kind = new("installations", "times",
        "Times that an image was installed on a node.", () => new Installation());

    public long Count { get; private set; }

    public void On(ObservedState state, in TraceEvent entry) => Count += entry.Notice is Notice.Installed ? 1 : 0;
}
