namespace FlowSim.Chain;

/// <summary>Consecutive receipts for one result in a payload. Every node reads every block, so it takes their
/// executors as one set.</summary>
/// <param name="Positions">Where the receipts are in the payload's list.</param>
internal readonly record struct ReceiptGroup(ExecutionResult Result, NodeBits Executors, Range Positions)
{
    public static ReceiptGroup[] Split(ReadOnlySpan<ExecutionReceipt> receipts)
    {
        List<ReceiptGroup> groups = [];
        for (int next = 0; next < receipts.Length;)
        {
            (int first, ExecutionResult result, NodeBits executors) = (next, receipts[next].Result, default);
            while (next < receipts.Length && receipts[next].Result.Id == result.Id)
                executors.Add(receipts[next++].Executor);
            groups.Add(new ReceiptGroup(result, executors, first..next));
        }

        return [.. groups];
    }
}
