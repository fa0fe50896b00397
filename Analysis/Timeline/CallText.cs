using FlowSim.ProtocolState;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Timeline;

/// <summary>Words for governance's transactions, and for why they fail.</summary>
internal static class CallText
{
    /// <summary>For instance <c>the boundary for 0.43.0 at height 120</c>.</summary>
    public static string Name(ContractCall call, RunSpec spec) => call switch
    {
        ContractCall.Recover or ContractCall.RecoverEpoch => "an epoch recovery",
        ContractCall.Emit { Event: var emitted } => Name(emitted, spec),
        _ => Contracts.BoundaryCalls.Describe(call),
    };

    public static string DescribeRevertedRecovery(Height block) =>
        Invariant($"in the block at height {block.Value} the contract rejects an epoch recovery: ")
        + "its counter is neither that of the contract's current epoch nor the next";

    public static string WhyIgnored(Notice.ServiceEventJudged judged) => (EventVerdict)judged.Verdict switch
    {
        EventVerdict.InvalidActivationView => "its seal comes too late for the safety threshold",
        EventVerdict.InvalidUpgradeVersion => "it is not the next version, or another one is pending",
        EventVerdict.InvalidValue => "it is too short for the safety threshold",
        _ => Describe((EpochEventFault)judged.Fault),
    };

    private static string Describe(EpochEventFault fault) => fault switch
    {
        EpochEventFault.WrongCounter => "its counter is not that of the next epoch",
        EpochEventFault.WrongFirstView => "its first view does not follow the current epoch's last",
        EpochEventFault.TooLate => "it is sealed within the safety threshold of the epoch's end",
        EpochEventFault.NotInFallback => "the network is not in epoch fallback mode",
        EpochEventFault.NextEpochPresent => "the next epoch is already set up",
        _ => $"it is invalid ({Identifiers.SplitIntoWords(fault.ToString())})",
    };

    private static string Name(ServiceEvent emitted, RunSpec spec) => emitted switch
    {
        ServiceEvent.EjectNode eject => $"the ejection of {spec.Nodes[eject.Id.Index].Name}",
        ServiceEvent.ProtocolStateVersionUpgrade upgrade => NameActivation("protocol", upgrade),
        ServiceEvent.ExecutionVersionUpgrade upgrade => NameActivation("execution", upgrade),
        ServiceEvent.SetEpochExtensionViewCount views => Invariant($"an epoch extension of {views.Value} views"),
        ServiceEvent.SetParameters set => Invariant($"new parameters from view {set.ActiveView.Value}"),
        _ => $"a service event ({Identifiers.SplitIntoWords(emitted.GetType().Name)})",
    };

    private static string NameActivation(string component, ServiceEvent.Activation upgrade) =>
        Invariant($"the activation of {component} version {upgrade.NewVersion} at view {upgrade.ActiveView.Value}");
}
