namespace FlowSim.Clusters;

/// <content>For programs written against 0.3.0 and earlier.</content>
public sealed partial record CollectionDisk
{
    /// <summary>The state that a collection node keeps if a spork continues the epoch. Unused by the simulator: its
    /// sporks start a new epoch, and the node keeps only its <see cref="Store"/>.</summary>
    /// <param name="chain">The main chain up to its new root; the node may lack the last blocks.</param>
    /// <returns>Null if the node's epoch, and so its clusters, have ended.</returns>
    public CollectionDisk? Carried(Ledger chain)
    {
        int epoch = Main.Epoch;
        for (Height height = Main.Finalized.Height.Next; height <= chain.Height; height = height.Next)
            Main.Finalize(chain.At(height)!.Block);
        return Main.Epoch == epoch ? this : null;
    }
}
