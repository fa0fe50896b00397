namespace FlowSim.Tests.Additions;

/// <summary>A line of the sources with a slip, or as it would have been before a fix of flow-go.</summary>
/// <param name="Name">What is otherwise then.</param>
/// <param name="File">The source file.</param>
/// <param name="Line">The line as it is; it stands there once.</param>
/// <param name="Planted">The line with the change.</param>
/// <param name="PullRequest">flow-go's pull request that put an end to it; null for a slip that nobody made.</param>
public sealed record PlantedChange(string Name, string File, string Line, string Planted, int? PullRequest = null)
{
    /// <summary>Slips of one line each: of rules first, then of metrics.</summary>
    public static readonly IReadOnlyList<PlantedChange> Slips =
    [
        new("timeouts grow a round too early", "Simulator/HotStuff/TimeoutController.cs",
            "long excess = (long)(Failures - happyRounds);",
            "long excess = (long)(Failures - happyRounds) + 1;"),
        new("two thirds of the weight suffice for a certificate, not more", "Simulator/HotStuff/Committee.cs",
            "public static ulong ToCertify(ulong totalWeight) => 2 * (totalWeight / 3) + Math.Max(1, totalWeight "
            + "% 3);",
            "public static ulong ToCertify(ulong totalWeight) => 2 * (totalWeight / 3) + totalWeight % 3;"),
        new("a third of the weight makes others give up, not more", "Simulator/HotStuff/Committee.cs",
            "public static ulong ToTimeout(ulong totalWeight) => totalWeight / 3 + 1;",
            "public static ulong ToTimeout(ulong totalWeight) => totalWeight / 3;"),
        new("the controller's derivative has the wrong sign", "Simulator/HotStuff/CruiseControl.cs",
            "double d = p - previousAverage;",
            "double d = previousAverage - p;"),
        new("the current view is not counted among those left", "Simulator/Chain/ServiceEvent.cs",
            "public ulong ViewsRemaining(View view) => unchecked(FinalView.Value + 1 - view.Value);",
            "public ulong ViewsRemaining(View view) => unchecked(FinalView.Value - view.Value);"),
        new("who is ten blocks behind asks for them", "Simulator/Sync/ChainSync.cs",
            "return distance <= (ulong)config.Tolerance;",
            "return distance < (ulong)config.Tolerance;"),
        new("a timeout certificate has the oldest QC of its signers", "Simulator/HotStuff/TimeoutCollector.cs",
            "if (newestQc is null || timeout.NewestQc.View > newestQc.View) newestQc = timeout.NewestQc;",
            "if (newestQc is null || timeout.NewestQc.View < newestQc.View) newestQc = timeout.NewestQc;"),
        new("a range of blocks lacks its last one", "Simulator/HotStuff/BlockSync.cs",
            "for (Height height = request.From; height.Value <= last; height = height.Next)",
            "for (Height height = request.From; height.Value < last; height = height.Next)"),
        new("a seal waits for a third receipt", "Simulator/Sealing/PayloadRules.cs",
            "if (result.Result.PreviousId != last.Result.Id || result.Receipts.Count < spec.RequiredExecutors) "
            + "continue;",
            "if (result.Result.PreviousId != last.Result.Id || result.Receipts.Count <= spec.RequiredExecutors) "
            + "continue;"),
        new("two verifiers check a chunk, not three", "Simulator/Verification/VerificationSpec.cs",
            "public int PerChunk { get; init; } = 3;",
            "public int PerChunk { get; init; } = 2;"),
        new("the block at a version boundary is still executed", "Simulator/Upgrades/StopControl.cs",
            "if (Boundary.BeforeHeight is not { } stop || height < stop) return true;",
            "if (Boundary.BeforeHeight is not { } stop || height <= stop) return true;"),
        new("the contract passes a version boundary a block late", "Simulator/Contracts/VersionTable.cs",
            "while (upcoming < Boundaries.Count && Boundaries[upcoming].Height <= executedHeight) upcoming++;",
            "while (upcoming < Boundaries.Count && Boundaries[upcoming].Height < executedHeight) upcoming++;"),
        new("an extension of an epoch is a view too long", "Simulator/ProtocolState/EpochRules.cs",
            "new EpochExtension(end.Next, new View(end.Value + parent.EpochExtensionViewCount))),",
            "new EpochExtension(end.Next, new View(end.Value + parent.EpochExtensionViewCount + 1))),"),
        new("collections repeat what is in blocks before them", "Simulator/Clusters/CollectionPayloads.cs",
            "if (transaction.ReferenceHeight > HighestReference "
            + "|| unfinalizedTransactions.Contains(transaction.Id))",
            "if (transaction.ReferenceHeight > HighestReference)"),
        new("the 95th percentile of finality for the 99th", "Analysis/Metrics/FinalityTimes.cs",
            "sheet.Put(P99, NodeLatencies.Quantile(0.99));",
            "sheet.Put(P99, NodeLatencies.Quantile(0.95));"),
        new("repeated timeout messages count as local timeouts", "Analysis/Metrics/ViewTimes.cs",
            "if (!isRebroadcast && timeout.View.Value >= committee.FirstViewAfterWarmup) localTimeouts++;",
            "if (timeout.View.Value >= committee.FirstViewAfterWarmup) localTimeouts++;"),
        new("lost views are divided by a view too few", "Analysis/Metrics/FinalizedChain.cs",
            "ulong views = decidedView - committee.FirstViewAfterWarmup + 1;",
            "ulong views = decidedView - committee.FirstViewAfterWarmup;"),
        new("execution counts from when the client is told", "Analysis/Metrics/TransactionRecord.cs",
            "TimeToExecution = changed.Since - submittedAt;",
            "TimeToExecution = now - submittedAt;"),
        new("one execution node is enough for execution to go on", "Analysis/Divergence/SealableHeight.cs",
            "Height reached = heightByNode.Values.OrderDescending().ElementAtOrDefault(requiredExecutors - 1);",
            "Height reached = heightByNode.Values.Max();"),
        new("who is early counts as back on schedule", "Analysis/Metrics/Recovery.cs",
            "if (Math.Abs(error) > BandSeconds) viewsOnSchedule = 0;",
            "if (error > BandSeconds) viewsOnSchedule = 0;"),
    ];

    /// <summary>What flow-go did before a fix.</summary>
    public static readonly IReadOnlyList<PlantedChange> BeforeFixes =
    [
        new("a block is final after two certified descendants, not one", "Simulator/HotStuff/Forks.cs",
            "if (needsDirectChild && !certified.View.Follows(parent.View)) return;",
            "if (!certified.View.Follows(parent.View) || Find(parent.ParentId) is not { } elder || "
            + "!parent.View.Follows(elder.View)) return; (certified, parent, qc) = (parent, elder, certified.Qc);",
            2954),
        new("timeouts grow from the first failed round on", "Simulator/HotStuff/TimeoutController.cs",
            "happyRounds = config.HappyPathMaxRoundFailures;",
            "happyRounds = 0;",
            3201),
        new("a timeout object is sent once", "Simulator/HotStuff/Replica.cs",
            "into.SetTimer(now + pacemaker.Timeouts.RebroadcastInterval);",
            "return;",
            3277),
        new("nodes wait 2.5 s in a view, not 1.045 s", "Scenarios/Profiles/mainnet-2024.yaml",
            "hotstuff-min-timeout: 1045ms                    # [code] cmd/consensus/main.go",
            "hotstuff-min-timeout: 2500ms",
            5905),
        new("a leader's controller counts from when its own block is built",
            "Simulator/HotStuff/CruiseControl.cs",
            "if (observesConstruction) Observe(block, at, into);",
            "Observe(block, at, into);",
            6392),
        new("of a range of blocks only the first is taken", "Simulator/HotStuff/BlockSync.cs",
            "foreach (Message.Proposal proposal in response.Proposals.Items())",
            "foreach (Message.Proposal proposal in response.Proposals.Take(1))",
            2721),
        new("receipts that come out of order are thrown away", "Simulator/Sealing/SealCandidates.cs",
            "pendingReceipts.Add(receipt);",
            "return;",
            387),
        new("who has one receipt does not ask for the second", "Simulator/Sealing/ConsensusEngine.cs",
            "if (result.Result.BlockId == block.Id && result.Receipts.Count >= spec.RequiredExecutors) return "
            + "true;",
            "if (result.Result.BlockId == block.Id && result.Receipts.Count >= 1) return true;",
            444),
        new("a result with one receipt is a side of an execution fork", "Simulator/Sealing/SealingSpec.cs",
            "public ForkRule ForkRule { get; init; } = ForkRule.PostFix;",
            "public ForkRule ForkRule { get; init; } = ForkRule.PreFix;",
            8470),
        new("fallback mode begins only when the epoch is over", "Simulator/ProtocolState/EpochRules.cs",
            "&& view.Value + parent.FinalizationSafetyThreshold >= "
            + "parent.Epochs.Current.Setup.Views.FinalView.Value;",
            "&& view.Value >= parent.Epochs.Current.Setup.Views.FinalView.Value;",
            2625),
    ];

    public static IEnumerable<PlantedChange> All => Slips.Concat(BeforeFixes);

    public override string ToString() => Name;

    /// <summary>Makes the change.</summary>
    public void Into(ChangedSources sources) => sources.ChangeLine(File, Line, Planted);

    /// <summary>Takes it back.</summary>
    public void OutOf(ChangedSources sources) => sources.Restore(File);
}
