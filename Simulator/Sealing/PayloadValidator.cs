namespace FlowSim.Sealing;

/// <summary>Validates the payloads of received blocks.</summary>
/// <remarks>
/// flow-go state/protocol/badger/mutator.go, module/validation/{receipt,seal}_validator.go. Validation requires neither
/// approvals nor a second execution node; only the builder does (required-verification-seal-approvals is 0).
/// </remarks>
internal sealed class PayloadValidator(
    SealingSpec spec, PayloadRules rules, CollectionLedger ledger, ResultTree results)
{
    private readonly HashSet<CollectionId> collectionsOnFork = [];
    private readonly HashSet<ulong> receiptKeysInPayload = [];
    private readonly Dictionary<ResultId, ExecutionResult> resultsInPayload = [];

    /// <summary>Whether a block's payload is valid on its fork.</summary>
    public bool IsValid(Block block, TreeBlock parent)
    {
        if (ledger.Shared.IsKnownValid(block)) return true;
        if (!Validate(block, parent)) return false;
        ledger.Shared.RecordValid(block);
        return true;
    }

    private bool Validate(Block block, TreeBlock parent) => block.Payload is Payload.Main main
        && main.Guarantees.Count <= spec.MaxGuarantees && main.Receipts.Count <= spec.MaxReceipts
        && main.Seals.Count <= spec.MaxSeals
        && AreGuaranteesValid(main.Guarantees, parent) && AreReceiptsValid(main.Receipts, parent)
        && AreSealsValid(main, parent);

    private bool AreGuaranteesValid(IReadOnlyList<Guarantee> guarantees, TreeBlock parent)
    {
        if (guarantees.Count == 0) return true;
        PayloadRules.CollectUnfinalized(parent, collectionsOnFork);
        foreach (Guarantee guarantee in guarantees.Items())
        {
            if (!collectionsOnFork.Add(guarantee.CollectionId) || ledger.Contains(guarantee.CollectionId)
                || !rules.HasValidReference(guarantee, parent)) return false;
        }

        return true;
    }

    private bool AreReceiptsValid(IReadOnlyList<ExecutionReceipt> payloadReceipts, TreeBlock parent)
    {
        receiptKeysInPayload.Clear();
        resultsInPayload.Clear();
        foreach (ExecutionReceipt receipt in payloadReceipts.Items())
        {
            ExecutionResult result = receipt.Result;
            if (!receiptKeysInPayload.Add(receipt.Key) || !rules.IsUnsealedOn(result, parent)
                || !rules.IsFromActiveExecutor(receipt)) return false;
            KnownResult? known = results.Find(result.Id);
            if (known?.IsIncludedOn(parent, receipt) == true) return false;
            if (known?.IncorporationOn(parent) is null && !ExtendsKnownResult(result, parent)) return false;
            resultsInPayload.TryAdd(result.Id, result);
        }

        return true;
    }

    /// <summary>Whether a result correctly extends one on the fork or earlier in this payload.</summary>
    private bool ExtendsKnownResult(ExecutionResult result, TreeBlock parent) =>
        FindOnFork(result.PreviousId, parent) is { } previous && rules.IsWellFormed(result, previous);

    private ExecutionResult? FindOnFork(ResultId id, TreeBlock parent)
    {
        Seal last = parent.LastSeal;
        if (id == last.Result.Id) return last.Result;
        if (resultsInPayload.TryGetValue(id, out ExecutionResult? inPayload)) return inPayload;
        if (results.Find(id) is not { } known || known.Height <= last.Height) return null;
        return known.IncorporationOn(parent) is null ? null : known.Result;
    }

    private bool AreSealsValid(Payload.Main main, TreeBlock parent)
    {
        Seal last = parent.LastSeal;
        foreach (Seal seal in main.Seals.Items())
        {
            if (seal.Height != last.Height.Next || seal.Height != seal.Result.Height
                || seal.BlockId != seal.Result.BlockId || seal.Result.PreviousId != last.Result.Id
                || !rules.IsUnsealedOn(seal.Result, parent)) return false;
            if (results.Find(seal.Result.Id)?.IncorporationOn(parent) is not { } incorporated
                || !PayloadRules.MaySeal(incorporated, parent)) return false;
            last = seal;
        }

        return main.LastSeal.Result.Id == last.Result.Id;
    }
}
