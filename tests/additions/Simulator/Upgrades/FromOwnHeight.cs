namespace FlowSim.Upgrades;

/// <summary>Images execute as specified below a height that they know, and in their own way from there on.
/// </summary>
internal sealed record FromOwnHeight(Height First) : Strategy
{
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
