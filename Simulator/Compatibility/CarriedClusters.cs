namespace FlowSim.Clusters;

/// <content>For programs written against 0.3.0 and earlier.</content>
public sealed partial record CollectionDisk
{
    /// <summary>What a node kept when a spork continued the epoch. A spork now starts a new epoch, and the node keeps
    /// only its <see cref="Store"/>.</summary>
    /// <param name="chain">The main chain up to its new root, whose last blocks may be news to the node.</param>
    /// <returns>Null when the epoch that it knew is over, and its clusters with it.</returns>
    public CollectionDisk? Carried(Ledger chain)
    {
        int epoch = Main.Epoch;
        for (Height height = Main.Finalized.Height.Next; height <= chain.Height; height = height.Next)
            Main.Finalize(chain.At(height)!.Block);
        return Main.Epoch == epoch ? this : null;
    }
}
