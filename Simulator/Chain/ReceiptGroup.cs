namespace FlowSim.Chain;

/// <summary>Consecutive receipts for one result in a block's payload. Every node reads every block, and saves time by
/// handling their executors as one set.</summary>
/// <param name="Positions">Where the receipts are in the payload's list.</param>
internal readonly record struct ReceiptGroup(ExecutionResult Result, NodeBits Executors, Range Positions)
{
    public static ReceiptGroup[] Split(ReadOnlySpan<ExecutionReceipt> receipts)
    {
        List<ReceiptGroup> groups = [];
        for (int next = 0; next < receipts.Length;)
        {
            int first = next;
            ExecutionResult result = receipts[first].Result;
            NodeBits executors = default;
            while (next < receipts.Length && receipts[next].Result.Id == result.Id)
                executors.Add(receipts[next++].Executor);
            groups.Add(new ReceiptGroup(result, executors, first..next));
        }

        return [.. groups];
    }
}
