namespace FlowSim.Sealing;

/// <summary>Finds the receipts for a leader's block, breadth first from the last sealed result: a result comes after
/// the one it builds on (module/builder/consensus/builder.go).</summary>
/// <remarks>In a sealing stall, nearly all unsealed results have all their receipts in finalized blocks. The search
/// caches its order for finalized heights between blocks, and examines only the other results, so that simulating a
/// stall takes linear time.</remarks>
internal sealed class ReceiptSearch(SealingSpec spec, BlockTree tree, PayloadRules rules, ResultTree results)
{
    /// <summary>The results in breadth-first order. Between searches, only results for finalized blocks are
    /// kept.</summary>
    private readonly List<KnownResult> visited = [];

    /// <summary>The visited results whose block or receipts are not all known to be finalized.</summary>
    private readonly List<KnownResult> unsettled = [];

    private long visits;

    /// <summary>The receipts that a child of a block may include.</summary>
    public List<ExecutionReceipt> ChooseFor(TreeBlock parent)
    {
        List<ExecutionReceipt> chosen = [];
        if (results.Find(parent.LastSeal.Result.Id) is not { } lastSealed) return chosen;
        Resume(lastSealed);
        for (int next = FirstIndexFrom(visited[^1].Height); next < visited.Count; next++)
        {
            foreach (KnownResult child in visited[next].Children)
                if (child.IsSettled || rules.IsUnsealedOn(child.Result, parent)) Visit(child);
        }

        for (int i = 0; i < unsettled.Count && chosen.Count < spec.MaxReceipts; i++)
            ChooseReceiptsOf(unsettled[i], parent, chosen);
        unsettled.RemoveAll(static result => result.IsSettled);
        Drop(FirstIndexFrom(tree.Finalized.Height.Next), visited.Count);
        return chosen;
    }

    /// <summary>Updates the cached search order with the results and receipts added since the last search, and drops
    /// sealed results.</summary>
    private void Resume(KnownResult lastSealed)
    {
        Drop(FirstIndexFrom(results.LowestAdded), visited.Count);
        int sealedCount = 0;
        while (sealedCount < visited.Count && visited[sealedCount].Height < lastSealed.Height) sealedCount++;
        Drop(0, sealedCount);

        // Restart the search unless the sealed result is the only cached one at its height: higher results might
        // descend from a competing result.
        if (visited.Count == 0 || visited[0] != lastSealed
            || (visited.Count > 1 && visited[1].Height == lastSealed.Height))
        {
            Drop(0, visited.Count);
            visited.Add(lastSealed);
        }

        lastSealed.SearchOrder = 0;
        unsettled.RemoveAll(static result => result.SearchOrder == 0);
        if (results.Reopened.Count > 0)
        {
            unsettled.AddRange(results.Reopened.FindAll(static result => result.SearchOrder > 0));
            unsettled.Sort(static (one, other) => one.SearchOrder.CompareTo(other.SearchOrder));
        }

        results.ForgetChanges();
    }

    private void Visit(KnownResult result)
    {
        result.SearchOrder = ++visits;
        visited.Add(result);
        if (!result.IsSettled) unsettled.Add(result);
    }

    private void ChooseReceiptsOf(KnownResult result, TreeBlock parent, List<ExecutionReceipt> chosen)
    {
        bool isSettled = result.Height <= tree.Finalized.Height;
        foreach (ExecutionReceipt receipt in result.Receipts.Items())
        {
            if (result.IsIncludedOn(tree.Finalized, receipt)) continue;
            isSettled = false;
            if (chosen.Count < spec.MaxReceipts && !result.IsIncludedOn(parent, receipt)) chosen.Add(receipt);
        }

        result.IsSettled = isSettled;
    }

    private void Drop(int from, int to)
    {
        for (int i = from; i < to; i++) visited[i].SearchOrder = 0;
        visited.RemoveRange(from, to - from);
    }

    private int FirstIndexFrom(Height height)
    {
        int first = visited.Count;
        while (first > 0 && visited[first - 1].Height >= height) first--;
        return first;
    }
}
