namespace FlowSim.Tests.Generated;

/// <summary>A symptom that a run clearly has.</summary>
/// <param name="ToldBy">Its kind, and those that may stand for it in this run, as a halt does for lost transactions.
/// </param>
/// <param name="Seconds">A lower bound on the real length of a stall that ended; otherwise 0.</param>
/// <param name="NeedsAllRuns">Whether it counts only if every run of the set has it.</param>
internal sealed record ClearSymptom(SymptomKind Kind, SymptomKind[] ToldBy, double Seconds, bool NeedsAllRuns);

/// <summary>Judges a run from its trace. Of the product's judgement, it uses only the names of the symptoms.</summary>
/// <remarks>Each measure has two thresholds. Between them, a symptom needs no mention, and a mention is no false alarm.
/// </remarks>
internal sealed class TraceJudge
{
    /// <summary>Real seconds without progress, beyond a planned pause.</summary>
    private static readonly Band Stall = new(45, 65);

    /// <summary>Seconds without progress at the end of a run.</summary>
    private static readonly Band LastStall = new(15, 75);

    /// <summary>The share of transactions that are not sealed within <see cref="Patience"/>.</summary>
    private static readonly Band Unsealed = new(0.07, 0.12);

    /// <summary>Blocks by which a node ends behind.</summary>
    private static readonly Band Lag = new(20, 110);

    /// <summary>The final error of the schedule, as a share of the run.</summary>
    private static readonly Band Late = new(0.005, 0.12);

    private static readonly SymptomKind[] Stalls =
        [SymptomKind.Halt, SymptomKind.FinalizationStall, SymptomKind.ExecutionStall, SymptomKind.SealingStall];

    /// <summary>Seconds for which a client waits, and within which a healthy network seals a transaction.</summary>
    private const double Patience = 120, InFlight = 30;

    /// <summary>Seconds within which a gap must close, at the rate of the last minute.</summary>
    private const double CatchUp = 300, Minute = 60;

    private readonly List<ClearSymptom> clear = [];
    private readonly HashSet<SymptomKind> possible = [];
    private readonly RunTrace trace;
    private readonly RunSpec spec;
    private readonly OperatorWaits waits;
    private readonly bool hasShortenedWaits;

    /// <param name="isCompressed">Whether the run's operators are faster than <paramref name="waits"/> says.</param>
    public TraceJudge(RunTrace trace, OperatorWaits waits, bool isCompressed)
    {
        (this.trace, spec, this.waits) = (trace, trace.Spec, waits);
        hasShortenedWaits = isCompressed && waits != new OperatorWaits();
        if (trace.HasFork)
        {
            // Two chains have no common measures.
            possible.UnionWith(Enum.GetValues<SymptomKind>());
            Rate(SymptomKind.Fork, true, true);
            return;
        }

        JudgeSeals();
        JudgeStages();
        Rate(SymptomKind.EpochFallback, trace.EntersFallback, trace.EntersFallback);
        Rate(SymptomKind.CalledOff, trace.IsCalledOff, trace.IsCalledOff);
        if (spec.Pipeline is not null) JudgeTransactions(spec.Pipeline.Workload);
        Rate(SymptomKind.Overload, spec.Pipeline is not null && HasBottleneck(spec.Pipeline), false);
        for (int node = 0; node < spec.Nodes.Count; node++) JudgeNode(node);
        JudgeSchedule();
    }

    /// <summary>The symptoms that an answer must show.</summary>
    public IEnumerable<ClearSymptom> Clear =>
        clear.Select(symptom => symptom with { ToldBy = [.. symptom.ToldBy.Where(possible.Contains)] });

    /// <summary>The symptoms that an answer may show.</summary>
    public IReadOnlySet<SymptomKind> Possible => possible;

    /// <summary>Whether execution paused for over a minute, which an answer must show even if planned.</summary>
    public bool HasLongPause { get; private set; }

    /// <summary>The least and the most seconds for which the plan may pause execution and sealing.</summary>
    private (double Least, double Most) Plan
    {
        get
        {
            if (trace.PausedAt.Count == 0) return default;
            double restart = waits.SwapDelay + waits.Downtime + 15;
            return spec.Upgrade!.Drain is { } drain
                ? (drain.Window.TotalSeconds, restart + waits.Downtime + (drain.Window + drain.Grace).TotalSeconds)
                : (waits.SwapDelay, restart);
        }
    }

    private static bool Stays(double gap, double minuteAgo) => gap > (minuteAgo - gap) * CatchUp / Minute;

    private void Rate(SymptomKind kind, bool isPossible, bool isClear, SymptomKind[]? orBy = null, double seconds = 0,
        bool needsAllRuns = false)
    {
        if (isPossible || isClear) possible.Add(kind);
        if (isClear) clear.Add(new ClearSymptom(kind, [kind, .. orBy ?? []], seconds, needsAllRuns));
    }

    /// <summary>Whether the inputs slow a stage down. Halts, restarts and upgrades alone overload nothing.</summary>
    private bool HasBottleneck(PipelineSpec pipeline)
    {
        Quantiles[] times =
            [spec.Processing.ExecuteBlock, spec.Processing.ExecuteTransaction, spec.Processing.VerifyChunk];
        return pipeline.Sealing.MaxGuarantees < SealingSpec.FlowGo.MaxGuarantees
            || spec.NodeFaults.OfType<NodeFault.Slow>().Any(fault => fault.FactorPerMillion > 2_000_000)
            || times.Any(time => new SimDuration(time.Min).TotalSeconds > spec.Epochs[0].TargetViewTimeSeconds);
    }

    private void JudgeSeals()
    {
        // If a release changes the rules, the trace alone does not say from which block they are correct.
        bool hasNewRules = spec.Upgrade?.Images.Any(
            image => image.Behaviours.Any(imageBehaviour => imageBehaviour.Behaviour.ChangesChunks))
            is true;
        Rate(SymptomKind.IncorrectSeal, hasNewRules && trace.HasDisagreement, !hasNewRules && trace.SealsOtherRules);
        // Only the profile gives single nodes other approvals here, and their seals are the usual ones.
        bool hasUsualOnes = spec.Pipeline?.OfNodes.Any(own => own.Spec.Sealing.RequiredApprovals == 0) is true;
        Rate(SymptomKind.UnverifiedSeals, spec.Pipeline?.Sealing.RequiredApprovals is 0,
            hasUsualOnes ? trace.SealsInEmergency : trace.SealsUnverified);
    }

    private void JudgeStages()
    {
        Rate(SymptomKind.Halt, trace.IsRepaired, false);
        Period[] finalization = JudgeStage(SymptomKind.FinalizationStall, trace.Finalized.Gaps(trace.End), []);
        if (spec.Pipeline is null) return;
        Period[] execution = JudgeStage(SymptomKind.ExecutionStall, trace.Executed.Gaps(trace.End), finalization);
        Period[] sealing =
            JudgeStage(SymptomKind.SealingStall, trace.Sealed.Gaps(trace.End), [.. finalization, .. execution]);
        HasLongPause = execution.Any(stall => stall.Length > Stall.Broken);

        // Collection stalls only while transactions wait. After a long stall of sealing, they arrive expired.
        Period[] idle = trace.Collected.Gaps(trace.End);
        Period[] waited = [.. idle.Select(gap =>
            gap with { From = trace.Submissions.FirstOrDefault(at => at > gap.From, gap.Until) })];
        Rate(SymptomKind.CollectionStall, idle.Any(gap => gap.Length > Stall.Healthy), false);
        JudgeStage(SymptomKind.CollectionStall, waited,
            [.. finalization, .. sealing.Where(period => period.Length > CatchUp)]);
    }

    /// <summary>Judges the part of each stall that no earlier stage explains, and returns the stalls.</summary>
    private Period[] JudgeStage(SymptomKind kind, Period[] gaps, Period[] upstream)
    {
        // Timeouts back off for as long as a node is offline, so compression leaves no upper bound.
        Rate(kind, hasShortenedWaits, false);
        Period[] stalls = [.. gaps.Where(gap => gap.Length > LastStall.Healthy)];
        foreach (Period stall in stalls)
        {
            bool isPlanned = trace.PausedAt.Any(pause =>
                (pause.Key, kind) is (Role.Execution, SymptomKind.ExecutionStall) or (_, SymptomKind.SealingStall)
                && stall.Overlap(new Period(pause.Value, pause.Value + Plan.Least)) > 0);
            (double least, double most) = isPlanned ? Plan : default;
            double explained = upstream.Select(stall.Overlap).DefaultIfEmpty().Max();
            double excess = (explained > 0 ? stall.Length - explained : RealLength(stall)) - most;
            bool hasEnded = stall.Until < trace.End;
            bool mayBeHalt = !hasEnded && kind is SymptomKind.FinalizationStall or SymptomKind.SealingStall;
            Rate(kind, stall.Length - least > Stall.Healthy, !mayBeHalt && excess > Stall.Broken, [SymptomKind.Halt],
                hasEnded ? excess : 0);
            if (mayBeHalt) Rate(SymptomKind.Halt, true, stall.Length - most > LastStall.Broken, Stalls);
        }

        return stalls;
    }

    /// <summary>A lower bound on a stall's real seconds. If a node's return ended it, then the part of the node's
    /// absence that lies in the stall is stretched as that absence was compressed.</summary>
    private double RealLength(Period stall) => !hasShortenedWaits ? stall.Length : stall.Length + (
        from restart in trace.Restarts
        where restart.Down.Until <= stall.Until && restart.Down.Until > stall.Until - LastStall.Healthy
        let waited = restart.Down.Overlap(stall)
        where waited > LastStall.Healthy
        let written = restart.Cause is StopCause.Outdated ? waits.SwapDelay : waits.Downtime
        select waited * Math.Max(0, (written / restart.Down.Length) - 1)).DefaultIfEmpty().Min();

    /// <summary>The chain's seals give the least share that clients lost, and their statuses the greatest.</summary>
    private void JudgeTransactions(Workload workload)
    {
        (ulong Id, double At)[] calls = [.. FirstCalls(workload)];
        double least = Missing(trace.SealedOnChain, Patience) / calls.Length;
        double most = Math.Max(Missing(trace.SealedForClient, Patience) / Older(Patience).Count(),
            Missing(trace.SealedForClient, InFlight) / Older(InFlight).Count());
        bool isPlanned = Plan.Most > Patience / 2;
        SymptomKind[] causes = [.. Stalls, SymptomKind.CollectionStall];
        Rate(SymptomKind.UnsealedTransactions, hasShortenedWaits || most > Unsealed.Healthy || calls.Any(BeginsLoss),
            !isPlanned && least > Unsealed.Broken, causes);

        bool BeginsLoss((ulong Id, double At) first)
        {
            (ulong Id, double At)[] window = [.. calls.Where(call => call.At >= first.At && call.At < first.At + 120)];
            int failed = window.Count(call => !trace.SealedOnChain.ContainsKey(call.Id)
                && (call.At + InFlight <= trace.End || trace.Refused.Contains(call.Id)));
            return failed >= 10 && failed > Unsealed.Healthy * window.Length;
        }

        IEnumerable<(ulong Id, double At)> Older(double age) => calls.Where(call => call.At + age <= trace.End);

        double Missing(Dictionary<ulong, double> sealedAt, double age) => Older(age)
            .Count(call => sealedAt.GetValueOrDefault(call.Id, double.MaxValue) > call.At + Patience);
    }

    /// <summary>Replays the workload without a network, so that no offline node can delay a client's clock.</summary>
    private IEnumerable<(ulong Id, double At)> FirstCalls(Workload workload)
    {
        EventScheduler scheduler = new(new TimingWheel());
        Arrivals clients = new(scheduler, workload, spec.Nodes, new KeyedRandom(spec.Seed));
        clients.Begin();
        while (scheduler.TryPop(SimTime.Zero + SimDuration.FromSeconds((long)trace.End), out Event due))
        {
            var call = (ClientCall)due.Payload!;
            clients.OnCallArrived(call);
            if (!call.IsScript) yield return (call.Id, scheduler.Now.TotalSeconds);
        }
    }

    private void JudgeNode(int node)
    {
        Rate(SymptomKind.CrashLoop, trace.ErrorExits.Count(node.Equals) > 1, trace.BugCrashes.Count(node.Equals) > 2);
        Climb climb = trace.Nodes[node];
        double lag = LagAt(trace.End);
        bool hasFailed = trace.Failures.TryGetValue(node, out double failedAt) && climb.Last.At <= failedAt + 1;
        bool isHeld = spec.NodeFaults.Any(fault => fault.Effect.IsOffline && fault.Nodes.Contains(node)
            && fault.During.Until.TotalSeconds > trace.End - Minute);
        bool isOnline = !trace.IsDown(node)
            && !trace.Restarts.Exists(restart => restart.Node == node && restart.Down.Until > trace.End - Minute);
        bool isFar = !isHeld && lag > Lag.Broken && Stays(lag, LagAt(trace.End - Minute));
        bool isAwaited = trace.End - failedAt < waits.SwapDelay + waits.Downtime + Minute && trace.IsDown(node);
        Rate(SymptomKind.StuckNodes,
            trace.Failures.ContainsKey(node) && (lag > Lag.Healthy || trace.IsDown(node) || hasFailed),
            isFar && hasFailed && !isAwaited, [SymptomKind.NodesBehind, .. Stalls]);
        Rate(SymptomKind.NodesBehind, lag > Lag.Healthy && (!isHeld || spec.NodeFaults.All(IsOver)),
            isFar && isOnline && !hasFailed, [SymptomKind.StuckNodes, SymptomKind.UnsealedTransactions, .. Stalls]);

        double LagAt(double time) => (double)trace.Finalized.LastBy(time).Height - climb.LastBy(time).Height;

        bool IsOver(NodeFault fault) => !fault.Nodes.Contains(node) || fault.During.Until.TotalSeconds < trace.End;
    }

    private void JudgeSchedule()
    {
        double error = ErrorAt(trace.End), share = error / trace.End;
        bool isStalled = trace.End - trace.Views.Last.At > LastStall.Healthy;
        bool mayBeDelay = spec.NodeFaults.Select(fault => fault.During)
            .Concat(spec.LinkFaults.Select(fault => fault.During)).Any(during => during.Until != SimTime.Never);
        Rate(SymptomKind.OffSchedule, share > Late.Healthy || isStalled,
            !mayBeDelay && share > Late.Broken && Stays(error, ErrorAt(trace.End - Minute)),
            [SymptomKind.Halt, SymptomKind.FinalizationStall, SymptomKind.EpochFallback], needsAllRuns: true);

        double ErrorAt(double time)
        {
            (double at, ulong view) = trace.Views.LastBy(time);
            EpochTiming epoch = spec.Epochs.LastOrDefault(timing => timing.FirstView.Value <= view, spec.Epochs[0]);
            double viewsLeft = epoch.FinalView.Value + 1.0 - view;
            return Math.Abs(at + (viewsLeft * epoch.TargetViewTimeSeconds) - epoch.TargetEnd);
        }
    }

    /// <summary>A value is healthy up to the first threshold, and broken above the second.</summary>
    private readonly record struct Band(double Healthy, double Broken);
}
