using FlowSim.Contracts;
using FlowSim.ProtocolState;
using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Predicts which governance transactions the contracts or the protocol state reject, at the target view time.
/// </summary>
/// <remarks>The prediction uses both a low and a high transaction latency. A rejection under only one is reported as
/// possible.</remarks>
internal static class TimingRules
{
    /// <summary>The optimistic transaction latency.</summary>
    private static readonly Latency Fast =
        new(Execution: SimDuration.Zero, ExecutionBlocks: 2, Seal: SimDuration.Zero, SealBlocks: 8);

    /// <summary>
    /// The pessimistic transaction latency. A test checks that it exceeds the highest latency simulated in
    /// mainnet-2025.
    /// </summary>
    private static readonly Latency Slow = new(
        Execution: SimDuration.FromSeconds(3), ExecutionBlocks: 4, Seal: SimDuration.FromSeconds(6), SealBlocks: 11);

    public static IEnumerable<Note> WarnOfRejections(PlannedRun run)
    {
        if (run.EffectiveScenario.Protocol is not { } protocol) yield break;
        Forecast fast = new(run, protocol, Fast);
        Forecast slow = new(run, protocol, Slow);
        foreach (WrittenGovernance act in protocol.Governance.OrderBy(act => act.Time))
        {
            (Rejection? ifFast, Rejection? ifSlow) = (fast.Check(act), slow.Check(act));
            if ((ifSlow ?? ifFast) is not { } rejection) continue;
            string line = Invariant($"line {act.Written.At.Line}");
            bool isCertain = ifFast?.What == ifSlow?.What;
            yield return new Note(line, $"{line}: the transaction sent at {PlannedLength.Format(act.Time)} is "
                + $"{rejection.When}, so {rejection.Who} {(isCertain ? "will" : "may")} "
                + $"{rejection.What}; {rejection.Advice}");
        }
    }

    /// <summary>The latency from submitting a transaction to its execution and to its seal, each as a time plus a
    /// number of blocks.</summary>
    private sealed record Latency(SimDuration Execution, ulong ExecutionBlocks, SimDuration Seal, ulong SealBlocks);

    /// <summary>The parts of a warning: the transaction is <c>When</c>, so <c>Who</c> will <c>What</c>; <c>Advice</c>.
    /// </summary>
    private sealed record Rejection(string When, string Who, string What, string Advice);

    /// <summary>Models the contracts and protocol state under one latency, assuming one block per view. Actions must be
    /// passed in time order.</summary>
    private sealed class Forecast(PlannedRun run, WrittenProtocol protocol, Latency latency)
    {
        private readonly BoundaryCalls contract = new(VersionTable.Empty(protocol.Spec.FreezePeriod));
        private ComponentVersion protocolVersion = new(protocol.Spec.Version, Upgrade: null);
        private ComponentVersion executionVersion;

        /// <summary>Applies an action to the model, and returns why it is rejected; null if it is accepted.</summary>
        public Rejection? Check(WrittenGovernance act)
        {
            ulong executionHeight =
                PlannedLength.ViewAt(act.Time + latency.Execution, run.Set) + latency.ExecutionBlocks;
            ulong sealView = PlannedLength.ViewAt(act.Time + latency.Seal, run.Set) + latency.SealBlocks;
            bool isBoundaryCall = BoundaryCalls.IsBoundaryCall(act.Call);
            if (isBoundaryCall) return CheckBoundary(act.Call!, executionHeight, sealView);
            if (act.Call is not ContractCall.Emit { Event: var requested }) return null;
            string when = Invariant($"sealed near view {sealView}");
            ulong threshold = protocol.Spec.SafetyThreshold;
            if (act.ActiveView is { } activationView && activationView <= sealView + threshold)
                return new Rejection(when, "nodes",
                    Invariant(
                        $"reject view {activationView}, which is within the safety threshold of {threshold} views"),
                    Invariant($"write a view above {sealView + threshold}, or send it earlier"));
            ulong shortestExtension = KeyValueSnapshot.ShortestExtension(threshold);
            return requested switch
            {
                ServiceEvent.SetEpochExtensionViewCount { Value: var views } when views < shortestExtension =>
                    new Rejection(
                    when, "nodes",
                    Invariant($"reject extensions of {views} views, less than twice the safety threshold"),
                    Invariant($"write {shortestExtension} or more")),
                ServiceEvent.ExecutionVersionUpgrade upgrade =>
                    CheckVersion(ref executionVersion, upgrade, sealView, when),
                // With readiness signalling, the version can also rise without governance, so no rejection is
                // predicted.
                ServiceEvent.ProtocolStateVersionUpgrade upgrade when run.Spec.Upgrade?.Strategy.Readiness is null =>
                    CheckVersion(ref protocolVersion, upgrade, sealView, when),
                _ => null,
            };
        }

        private static Rejection? CheckVersion(
            ref ComponentVersion state, ServiceEvent.Activation requested, ulong sealView, string when)
        {
            ulong current = state.VersionAt(new View(sealView - 1));
            if (requested.NewVersion == current + 1)
            {
                state = new ComponentVersion(current, new VersionUpgrade(requested.NewVersion, requested.ActiveView));
                return null;
            }

            string advice = state.Upgrade switch
            {
                { ActivationView.Value: var view } pending when requested.NewVersion == pending.Version =>
                    Invariant($"send it so that it is sealed before view {view}"),
                { ActivationView.Value: var view } pending when requested.NewVersion == pending.Version + 1 =>
                    Invariant($"send it once version {pending.Version} is active, after view {view}"),
                _ => Invariant($"write version {current + 1}"),
            };
            return new Rejection(when, "nodes",
                Invariant($"reject version {requested.NewVersion}, as the chain has version {current} then"), advice);
        }

        private Rejection? CheckBoundary(ContractCall call, ulong executionHeight, ulong sealView)
        {
            if (contract.Execute(call, new Height(executionHeight)) is { } reverted)
            {
                ulong lastUnsafeHeight = ulong.Max(executionHeight + reverted.Table.FreezePeriod, sealView);
                string advice = call switch
                {
                    ContractCall.SetBoundary =>
                        Invariant($"write a height above {lastUnsafeHeight}, or send it earlier"),
                    // The call deletes a boundary that does not exist.
                    _ when reverted.DeletesMissingBoundary => "remove this action",
                    ContractCall.DeleteBoundary => "the boundary then stays in force; send the deletion earlier",
                    _ => "send it before the boundary is set",
                };
                return new Rejection(Invariant($"executed near height {executionHeight}"), "the contract",
                    $"reject {reverted.Subject}: {reverted.Reason}", advice);
            }

            Height? height = (call as ContractCall.SetBoundary)?.Boundary.Height
                ?? (call as ContractCall.DeleteBoundary)?.Height;
            return height?.Value <= sealView
                ? new Rejection(Invariant($"sealed near height {sealView}"), "nodes",
                    Invariant($"learn of it only when execution has reached height {height.Value.Value}"),
                    Invariant($"write a height above {sealView}, or send it earlier"))
                : null;
        }
    }
}
