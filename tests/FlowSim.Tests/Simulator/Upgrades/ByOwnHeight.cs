namespace FlowSim.Tests.Upgrades;

/// <summary>The strategy that tests add to FlowSim's: every image executes as specified below a height that it knows,
/// and in its own way from there on. The last image is the right one then.</summary>
internal sealed record ByOwnHeight(Height First) : Strategy
{
    private static readonly Field<long> Start = new("from", Applies.Always, Scalars.WholeNumberIn(1, 1_000_000),
        "The height. Default 40.");

    /// <summary>The entry that makes scenarios know it.</summary>
    public static StrategyKind Kind { get; } = new("by-own-height", "images change at a height that they know",
        at => _ => new ByOwnHeight(new Height((ulong)at.GetOrDefault(Start, 40))))
    { Keys = [Start] };

    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => new FromFirst(First, image);

    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked) =>
        [new SpecifiedChange.FromHeight(First, images.Count - 1)];

    private sealed class FromFirst(Height first, Image image) : IBehaviours
    {
        public Behaviour Get(Height height, CommittedState? state) =>
            height < first ? Behaviour.Specified : image.ForEveryBlock;
    }
}
