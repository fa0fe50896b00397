using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Runbooks;

namespace FlowSim.Scenarios.EpochRecovery;

/// <summary>Words the runbook for recovering from epoch fallback mode (EFM). Its parts are the transaction's arguments,
/// the steps, what to do after a missed deadline or a rejection, the block rate afterwards, and the inputs.</summary>
/// <remarks>In EFM, the network keeps extending its epoch. The recovery names its first view, so it must be sealed
/// before the next extension. A step has a title, who acts, an instruction, a command or null, the expected result, and
/// what to do otherwise.</remarks>
internal sealed class RecoverSheet(RecoveryRequest request, BlockRateForecast forecast)
{
    /// <summary>What testnet's operators advised after their recovery of November 2026 had failed at 9,999.</summary>
    private const ulong ComputeLimit = 100_000;

    private const string OverwriteArgument = "unsafeAllowOverwrite", ArgumentsFile = "recovery.json";
    private const string IfMissed = "What if you miss the deadline?", IfRejected = "What if the recovery is rejected?";

    /// <summary>The network's state in which the recovery is submitted.</summary>
    private readonly FallbackState at = request.At;
    private readonly RecoveryEpoch recovery = request.Recovery;
    private readonly RecoveryEpoch recoveryIfMissed = request.RecoveryIfMissed;
    private readonly Deadlines deadlines = forecast.Deadlines;

    private readonly IReadOnlyList<string> memberProblems =
        request.Snapshot is { } snapshot ? RecoveryRules.MemberProblems(snapshot) : [];

    private string CurrentCounter =>
        request.Counter is { } counter ? WithoutSeparators(counter) : "the nodes' epoch counter";

    private string RecoveryCounter =>
        request.Counter is { } counter ? WithoutSeparators(counter + 1) : "the nodes' counter + 1";

    public Sheet Create() => new("Recovery from epoch fallback mode (EFM)", DescribeDeadline(),
        [ArgumentsPart(), StepsPart(), MissedPart(), RejectedPart(), SurgePart(), InputsPart()],
        [
            $"Simulated with {Build.Name} and profile {request.Profile}, {Words.Count(request.Seeds, "seed")} per "
                + "minimum view duration. The length of a surge is calculated with the block-time controller alone.",
        ])
    {
        Caution = NodeScripts.Caution,
        Summary = [.. Summary()],
        Facts =
        [
            ("Submit by", FormatTime(deadlines.Earliest(at.LastViewToSubmit))),
            ("Recovery epoch begins, at the earliest", FormatTime(deadlines.Earliest(recovery.FirstView))),
            ("Its target end", FormatTime(recovery.TargetEnd)),
            ("Its target end on a retry", FormatTime(recoveryIfMissed.TargetEnd)),
        ],
    };

    private string DescribeDeadline()
    {
        string missed = request.IsTooLate
            ? $"It is too late for the current extension. Wait for view {WithSeparators(at.View)}, at the earliest "
                + $"{DescribeEarliest(at.View)}. "
            : "";
        string clock = request.HasClock
            ? $" Relative times count from {FormatTime(request.RequestedAt)} UTC, when the view was read."
            : "";
        string warning = memberProblems.Count > 0
            ? $" Warning: nodes would reject a recovery with the current members: {JoinSentence(memberProblems)}"
            : "";
        return $"{missed}Submit the recovery before view {WithSeparators(at.LastViewToSubmit)}, "
            + $"{DescribeEarliest(at.LastViewToSubmit)}."
            + DescribeLag() + clock + warning;
    }

    private string DescribeLag()
    {
        if (!request.KnowsTargetEnd)
            return " This assumes that the network is on schedule. If it is behind, that view can come as early as "
                + $"{FormatTime(deadlines.EarliestIfBehind(at.LastViewToSubmit))}; "
                + "give --snapshot or --target-end to be sure.";
        return deadlines.SecondsBehind >= 60
            ? $" The network is {SnapshotLayer.DescribeLag(deadlines.SecondsBehind)} and catches up, so views are "
                + "shorter than their target."
            : "";
    }

    private IEnumerable<(string, string)> Summary()
    {
        yield return ("Arguments", ArgumentsOf(recovery));
        yield return ("Compute limit", $"{WithSeparators(ComputeLimit)}, with the service account as the payer.");
        yield return ("Block rate surge", SurgePart().Answer);
        if (request.Sources.Note is { } note) yield return ("Note", note);
        if (deadlines.IsTargetReachable) yield break;
        yield return ("Warning", "With the profile's flags the network cannot hold its target view time of "
            + FormattableString.Invariant($"{at.Lengths.ViewTime.TotalSeconds * 1000:0} ms. If your nodes have ")
            + "other cruise-ctl flags, give them in a --profile file: they change all times and rates here.");
    }

    private SheetPart ArgumentsPart() => new("What do you submit?",
        $"The recoverEpoch transaction (recover_epoch.cdc), for an epoch of {WithSeparators(recovery.Views)} views "
        + $"with a staking phase of {WithSeparators(recovery.StakingViews)} views.")
    {
        Table =
        [
            ["", "Submit by", "before view", "First view", "Views", "Staking views", "Duration", "Target end"],
            Row(request.IsTooLate ? "After the extension" : "Now", at, recovery),
            Row("If missed", at.AfterNextExtension, recoveryIfMissed),
        ],
        Points =
        [
            ("Checked", "The views satisfy the contract's isValidPhaseConfiguration, follow the current final view, "
                + "and leave time for the DKG before the commit deadline. " + DescribeMemberCheck()),
        ],
    };

    private string DescribeMemberCheck()
    {
        if (request.Snapshot is not { Members.Count: > 0 } snapshot) return "Members and keys were not checked.";
        if (memberProblems.Count > 0) return "The members failed the check; see the warning above.";
        return "Unless members have unstaked, every required role has a member with weight"
            + (snapshot.BeaconHolders.Count > 0 ? ", and enough members hold a random beacon key." : ".");
    }

    private string ArgumentsOf(RecoveryEpoch epoch) =>
        $"recoveryEpochCounter {(request.Counter is null ? "unknown (give --counter)" : RecoveryCounter)}, "
        + FormattableString.Invariant($"startView {epoch.FirstView}, stakingEndView {epoch.StakingEndView}, ")
        + FormattableString.Invariant($"endView {epoch.FinalView}, targetDuration {epoch.Seconds}")
        + (request.KnowsTargetEnd ? FormattableString.Invariant($", targetEndTime {epoch.TargetEnd}.")
            : ", targetEndTime unknown (give --target-end or --snapshot).");

    /// <summary>
    /// The flow-go command that generates the recovery arguments. Values that only the operator knows are capitalized
    /// placeholders.
    /// </summary>
    private string CommandOf(RecoveryEpoch epoch) =>
        $"util epochs efm-recover-tx-args --recovery-epoch-counter {(request.Counter is null ? "N" : RecoveryCounter)} "
        + FormattableString.Invariant($"--epoch-length {epoch.Views} --epoch-staking-phase-length ")
        + FormattableString.Invariant($"{epoch.StakingViews} --epoch-timing-recovery-duration {epoch.Seconds} ")
        + "--collection-clusters "
        + $"{(request.Snapshot?.Clusters is { } clusters ? WithoutSeparators((ulong)clusters) : "CLUSTERS")} "
        + $"--root-chain-id {request.Snapshot?.ChainId ?? "CHAIN"} --access-address HOST:PORT --access-network-key KEY "
        + $"--config FILE --internal-priv-dir DIR --out {ArgumentsFile}";

    private string[] Row(string name, FallbackState state, RecoveryEpoch epoch) =>
    [
        name, FormatTime(deadlines.Earliest(state.LastViewToSubmit)), WithSeparators(state.LastViewToSubmit),
        WithSeparators(epoch.FirstView),
        WithSeparators(epoch.Views), WithSeparators(epoch.StakingViews), $"{WithSeparators((ulong)epoch.Seconds)} s",
        FormatTime(epoch.TargetEnd),
    ];

    private SheetPart StepsPart() =>
        new("What are the steps?",
            $"{NodeScripts.UntriedNotice} Run it on {NodeScripts.WitnessNode}. No step stops a node. "
            + "Restart none to open its admin port: a consensus node without a random beacon key would exit.")
        { Steps = [FetchTool, .. RateLimitSteps(), .. SubmissionSteps(), .. FollowUpSteps()] };

    private static SheetStep FetchTool => NodeScripts.FetchTool(Actor.Governance, "the consensus nodes' version",
        "Get it before anything else: it generates the arguments.");

    private static string CommandToLimit(SimDuration shortest) => NodeScripts.AdminCommand("set-config",
        $$"""{"cruise-ctl-min-view-duration": "{{GoDuration.FormatFlag(shortest)}}"}""");

    private IEnumerable<SheetStep> RateLimitSteps()
    {
        if (forecast.WithRateLimit is not { } limited) yield break;
        string offline = forecast.WithOneOffline is { } safe && safe.MinViewDuration < forecast.Steps[0]
            ? $" While a consensus node is offline, use {GoDuration.FormatFlag(safe.MinViewDuration)}, or the network "
                + "falls behind schedule."
            : "";
        string updated = recovery.AheadOfSchedule(at) != 0 && forecast.RateLimit - limited.PeakRate >= 0.1
            ? FormattableString.Invariant($", and about {limited.PeakRate:0.0} with the timing config updated")
            : "";
        yield return new("Limit the block rate", Actor.Consensus,
            $"Send the admin command set-config to every node, and again after any restart.{offline}",
            CommandToLimit(forecast.Steps[0]), FormattableString.Invariant(
                $"The old and the new value. The rate is then at most {forecast.RateLimit:0.0} blocks/s{updated}."),
            "Tell the coordinator that this node has no limit.");
    }

    private SheetStep WaitStep(FallbackState extended) => new("Wait for the extension", Actor.Coordinator,
        $"It comes at view {WithSeparators(extended.View)}, at the earliest {DescribeEarliest(extended.View)}.",
        NodeScripts.StateCommand, $"Epoch phase 'fallback' and final view {WithoutSeparators(extended.FinalView)}.",
        "If the final view is higher, write this runbook again from a new snapshot.");

    private IEnumerable<SheetStep> SubmissionSteps()
    {
        // The arguments follow the final view, which the extension has yet to move.
        if (request.IsTooLate) yield return WaitStep(at);
        yield return new("Find the members that have unstaked", Actor.Governance,
            "Read FlowIDTableStaking.NodeInfo(nodeID: ID).initialWeight for every current member, of every role. The "
                + "tool does not, and the transaction fails if one has weight 0. In a staking auction, it first gives "
                + "weight 0 to those whose next stake is below the minimum, so count them too. Joiners must wait for "
                + "the epoch after the recovery epoch; tell their operators.", null, "No member has weight 0.",
            "Add --exclude-node-ids ID for each such member whenever you generate arguments, and tell its operator to "
                + "keep running until the recovery epoch has begun. Do not submit unless the others fill every "
                + "cluster, and include two execution nodes, as many verification nodes as check each chunk, and 62% "
                + "of the holders of a random beacon key.");
        yield return new("Generate the arguments", Actor.Governance,
            (request.Counter is null ? $"N is {RecoveryCounter}. " : "")
                + "FILE and DIR have the configuration and keys "
                + "of the internal nodes, which must be more than two thirds of each cluster. For an access node "
                + "without TLS, give --insecure instead of its key.",
            CommandOf(recovery), $"{ArgumentsFile} has the arguments at the top, with members, clusters and keys.",
            "Do not submit. If a cluster lacks internal nodes, exclude partner collection nodes. In any other case, "
                + "write this runbook again from a new snapshot.");
        yield return new("Check the counter", Actor.Governance, "Read FlowEpoch.currentEpochCounter.", null,
            $"It is {CurrentCounter}. Leave {OverwriteArgument}, the last argument, at false.",
            $"If it is {RecoveryCounter}, set {OverwriteArgument} to true. "
            + "With any other value the transaction fails.");
        yield return new("Check the network", Actor.Coordinator, "Do so just before the submission.",
            NodeScripts.StateCommand,
            $"HEALTHY, with epoch phase 'fallback' and final view {WithoutSeparators(at.FinalView)}.",
            "If no node answers, write this runbook again from a new snapshot, and compare the arguments. After any "
                + $"other answer, do not submit. If the final view is higher, go to '{IfMissed}'");
        yield return SubmitStep;
        yield return new("Check the recovery", Actor.Coordinator, "Do so once the transaction is sealed.",
            NodeScripts.StateCommand, "Epoch phase 'committed', within minutes. The recovery epoch begins with view "
                + $"{WithSeparators(recovery.FirstView)}, at the earliest {DescribeEarliest(recovery.FirstView)}.",
            $"Go to '{IfRejected}'");
    }

    /// <remarks>Only the service account's transactions are exempt from the largest compute limit (flow-go's
    /// access/validator/validator.go, checkGasLimit).</remarks>
    private static SheetStep SubmitStep => new("Submit", Actor.Governance,
        "ACCOUNT is the service account. It must be the payer, or nodes refuse a compute limit above 9,999. Testnet's "
            + "recovery of 120 members failed at 9,999, and a larger network may need more than the limit here. If "
            + "several people sign, give the limit to 'flow transactions build'. The transaction's imports need "
            + "addresses, or entries in flow.json.",
        $"flow transactions send recover_epoch.cdc --args-json \"$(cat {ArgumentsFile})\" "
            + $"--compute-limit {WithoutSeparators(ComputeLimit)} --signer ACCOUNT --network NETWORK",
        "It is sealed without an error.", $"Go to '{IfRejected}'");

    private IEnumerable<SheetStep> FollowUpSteps()
    {
        long secondsAhead = recovery.AheadOfSchedule(at);
        if (secondsAhead != 0)
        {
            yield return new("Update the timing config", Actor.Governance,
                "Once the phase is committed, submit update_epoch_timing_config.cdc with "
                    + $"{DescribeTimingConfig(recovery)}. If the config now has another duration, keep that one.", null,
                $"It is sealed before view {WithSeparators(recovery.StakingEndView)}, "
                + $"{DescribeEarliest(recovery.StakingEndView)}.",
                "Submit it again. Without it, later epochs get target end times "
                    + $"{Words.Time(Math.Abs(secondsAhead))} too {(secondsAhead > 0 ? "early" : "late")}.");
        }

        if (forecast.WithRateLimit is not { LoweringTimes: [var first, ..] }) yield break;
        string values = string.Join(", then ", forecast.Steps.Skip(1).Select(GoDuration.FormatFlag));
        yield return new("Lift the limit", Actor.Consensus,
            $"{(secondsAhead == 0 ? "Send" : "After the timing config is updated, send")} {values}, each after "
                + $"{Forecast.SettledMinutes} minutes at the target rate. The first is due "
                + $"{(request.HasClock ? "around " : "")}{FormatTime(first)}.", CommandToLimit(forecast.Steps[1]),
            "The block rate stays at its target.", "Send no lower value until it is back there.");
    }

    private string DescribeTimingConfig(RecoveryEpoch epoch) =>
        $"duration {WithoutSeparators(at.Lengths.Seconds)}, refCounter {RecoveryCounter} and refTimestamp "
        + (request.KnowsTargetEnd ? WithoutSeparators((ulong)epoch.TargetEnd) : "equal to targetEndTime");

    /// <summary>The runbook's section on what to do if the epoch is extended again before the recovery.</summary>
    private SheetPart MissedPart()
    {
        FallbackState extended = at.AfterNextExtension;
        string end = recoveryIfMissed.TargetEnd == recovery.TargetEnd
            ? "The target end stays the same, with a shorter epoch."
            : "The original target end is then out of reach, so it moves by "
                + $"{Words.Time(recoveryIfMissed.TargetEnd - recovery.TargetEnd)}.";
        return new SheetPart(IfMissed, $"Nodes then reject the old startView. {end}")
        {
            Steps =
            [
                WaitStep(extended),
                new("Generate new arguments", Actor.Governance,
                    "First look for unstaked members once more. "
                        + "Then check the counter, and submit before view "
                        + $"{WithSeparators(extended.LastViewToSubmit)}, "
                        + $"{DescribeEarliest(extended.LastViewToSubmit)}. For the timing config, "
                        + $"use {DescribeTimingConfig(recoveryIfMissed)}.",
                    CommandOf(recoveryIfMissed), ArgumentsOf(recoveryIfMissed),
                    "Do not submit. Write this runbook again."),
            ],
        };
    }

    /// <summary>
    /// The runbook's section on a rejected recovery. recover_epoch.cdc calls recoverNewEpoch or recoverCurrentEpoch,
    /// depending on the contract's counter.
    /// </summary>
    private SheetPart RejectedPart() => new(IfRejected,
        "If the transaction failed, the contract is unchanged: fix the cause in its error, and submit again. If it had "
            + "no error, take these steps.")
    {
        Steps =
        [
            new("Confirm the rejection", Actor.Coordinator, "Nodes log why they rejected EpochRecover, as a warning.",
                NodeScripts.StateCommand, "HEALTHY, with epoch phase 'fallback'.",
                "Do not retry. Overwriting a recovery that succeeded makes the contract disagree with the nodes."),
            new("Retry",
                Actor.Governance, "Look for unstaked members once more. Generate all arguments again, as for a "
                    + "missed deadline if the final view is "
                    + $"no longer {WithoutSeparators(at.FinalView)}. Keep recoveryEpochCounter at {RecoveryCounter}, "
                    + $"and set {OverwriteArgument} to true (--unsafe-overwrite-epoch-data). Submit, "
                    + "and check a node after the seal.",
                NodeScripts.StateCommand, "Epoch phase 'committed'.", "Repeat these two steps."),
        ],
    };

    private SheetPart SurgePart()
    {
        string target = FormattableString.Invariant($"{1 / at.Lengths.ViewTime.TotalSeconds:0.0#} blocks/s");
        return new SheetPart("Does the block rate surge afterwards?",
            (forecast.WithCurrentSchedule.Surge, forecast.WithMovedSchedule.Surge) switch
            {
                (null, null) => FormattableString.Invariant(
                    $"No. It peaks at {forecast.WithCurrentSchedule.PeakRate:0.0} blocks/s; the target is {target}."),
                ({ } surge, null) =>
                    $"Yes, unless you update the timing config: {DescribeSurge(forecast.WithCurrentSchedule, surge)} "
                    + $"The target is {target}.",
                (_, { } surge) =>
                    $"Yes, because the network is behind schedule: {DescribeSurge(forecast.WithMovedSchedule, surge)} "
                    + $"The target is {target}.",
            })
        {
            IsSimulated = true,
            Table =
            [
                [
                    "Minimum view duration", "Views/s while behind schedule", "with one consensus node offline",
                    "Time to catch up one hour",
                ],
                .. forecast.Tried.Select(IReadOnlyList<string> (tried) =>
                [
                    $"{GoDuration.FormatFlag(tried.MinViewDuration)}"
                        + $"{(tried.MinViewDuration == forecast.ConfiguredMinimum ? " (profile)" : "")}",
                    FormattableString.Invariant($"{1 / tried.Seconds:0.0}"),
                    tried.SecondsWithOneOffline is { } slow ? FormattableString.Invariant($"{1 / slow:0.0}")
                        : "no quorum",
                    forecast.SecondsPerHourLate(tried.Seconds) is { } needed ? Words.Time(needed) : "never",
                ]),
            ],
        };
    }

    private SheetPart InputsPart()
    {
        RecoverSources sources = request.Sources;
        List<(string, string)> points = [];
        if (sources.Read.Count > 0) points.Add(($"Read from {request.Snapshot?.File}", JoinSentence(sources.Read)));
        if (sources.Given.Count > 0)
            points.Add(("Given as options", string.Join(", ", sources.Given)
                + (sources.Read.Count > 0 ? "; these override the snapshot." : ".")));
        if (sources.Assumed.Count > 0)
            points.Add(($"Assumed, with profile {request.Profile}", JoinSentence(sources.Assumed)));
        if (sources.Conflicts.Count > 0)
            points.Add(("Conflicts with the profile",
                $"The snapshot's values (first) apply: {JoinSentence(sources.Conflicts)}"));
        points.Add(("Deadlines", "They are rounded down and allow for a network that catches up at "
            + FormattableString.Invariant($"{deadlines.HighestRate:0.0} views/s until it is on schedule. ")
            + "The view is the limit; the time is an early estimate."));
        return new SheetPart("What is this based on?", "") { Points = points };
    }

    private string DescribeSurge(Forecast forecast, (long From, long Until) surge) =>
        FormattableString.Invariant($"up to {forecast.PeakRate:0.0} blocks/s, ")
        + $"{DescribeStart(surge.From)}, for "
        + $"{(forecast.EndsOnTarget ? Words.Time(surge.Until - surge.From) : "two weeks or more")}.";

    /// <summary>A view's earliest time, absolute and relative to the observation.</summary>
    private string DescribeEarliest(ulong view)
    {
        long time = deadlines.Earliest(view);
        return request.HasClock ? $"on {FormatTime(time)} UTC ({TimeLeft(time)})" : TimeLeft(time);
    }

    private string DescribeStart(long time) =>
        time <= request.RequestedAt ? "starting now" : $"starting {FormatTime(time)}";

    private string FormatTime(long time) => request.HasClock
        ? DateTime.UnixEpoch.AddSeconds(time).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture)
        : TimeLeft(time);

    /// <summary>Formats the time left, rounded down to the precision shown, so that a deadline is never late.</summary>
    private string TimeLeft(long time)
    {
        long seconds = time - request.RequestedAt;
        // From two days on, the precision is a tenth of a day.
        long step = seconds switch { < 60 => 1, < 600 => 10, < 2 * 86_400 => 60, _ => 8_640 };
        return $"in {Words.Time(seconds / step * step)}";
    }

    private static string JoinSentence(IReadOnlyList<string> items) => string.Join("; ", items) + ".";

    private static string WithSeparators(ulong number) => number.ToString("N0", CultureInfo.InvariantCulture);

    private static string WithoutSeparators(ulong number) => number.ToString(CultureInfo.InvariantCulture);
}
