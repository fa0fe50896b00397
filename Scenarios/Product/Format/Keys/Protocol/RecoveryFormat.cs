using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>An entry of <c>recovery</c>: what operators do about an incident, and how long they take.</summary>
internal static class RecoveryFormat
{
    private const string Install = "install";

    private static readonly SimDuration Month = SimDuration.FromSeconds(30 * 86_400);

    private static readonly Field<Alarm> Alert = new("when", Applies.Always, Choices.Define("an alert",
        [("no-final-block", Alarm.NoFinalBlock), ("no-seal", Alarm.NoSeal), ("node-failure", Alarm.NodeFailure)]),
        "The alert that triggers the recovery: finalization stalls, sealing stalls, or a node exits with an error. "
        + "After node-failure the steps apply only to that node.", isRequired: true);

    internal static readonly Field<SimDuration> AlertAfter = new("for", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(10), Month),
        "How long the stall must last before the alert fires. ASSUMPTION.", defaultText: "5m")
    { Label = "Alert after", Assumption = Assumes.AlertAfter };

    internal static readonly Field<Quantiles> Diagnosis = new("diagnosis", Applies.Always,
        Distributions.OfLongDurations,
        "Time from the alert until operators know what to do. ASSUMPTION.")
    {
        DefaultInWords = "lognormal, median 30m, sigma 0.8",
        Default = "{ lognormal: { median: 30m, sigma: 0.8 } }",
        Assumption = Assumes.Diagnosis,
        Label = "Diagnosis time",
        Range = new("diagnosis", "the diagnosis time", Factor: 3, Order: 11),
    };

    /// <summary>A step's action, with the role that it acts on. <c>install</c> has neither a remedy nor a
    /// role.</summary>
    private static readonly Field<(string Name, Remedy? Remedy, Role? Role)> Act = new("act",
        Applies.Always, Choices.Define(
        "an operator action",
        [
            (Install, (Install, (Remedy?)null, (Role?)null)),
            ("roll-back", ("roll-back", Remedy.RollBack, Role.Execution)),
            ("verify-again", ("verify-again", Remedy.VerifyAgain, Role.Verification)),
            ("clear-fork-evidence", ("clear-fork-evidence", Remedy.ClearForkEvidence, Role.Consensus)),
            ("emergency-sealing", ("emergency-sealing", Remedy.EmergencySealing, Role.Consensus)),
        ]),
        "install: nodes with a different image restart with this one. roll-back: execution nodes that failed, "
        + "contradict a seal or have unsealed results of another image load their state, and re-execute the blocks for "
        + "which their own result is not sealed. verify-again: verification nodes re-verify their chunks of unsealed "
        + "results, with no limit on chunk workers. clear-fork-evidence: consensus nodes restart without their "
        + "stored execution fork evidence, and require an approval until their finalized blocks are sealed. "
        + "emergency-sealing: from then on, consensus nodes seal old results without approvals.", isRequired: true);

    private static readonly Field<WrittenSelector> StepNodes = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes to act on.")
    { DefaultInWords = "all nodes that the action applies to" };

    private static readonly Field<SimDuration> StepDelay = new("after", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Month),
        "Delay after the diagnosis. The swap-delay and the downtime under 'operators' are added for each node.")
    { DefaultInWords = "0s" };

    private static readonly Field<YamlScalar> Image = new("image", Applies.Always, ImageName.Shape,
        "For install: the image to install.");

    private static readonly Field<IReadOnlyList<WrittenRecoveryStep>> Steps = new("steps", Applies.Always,
        new ListShape<WrittenRecoveryStep>("a list of steps", new Section<WrittenRecoveryStep>("a recovery step",
            [Act, StepNodes, StepDelay, Image], ReadStep), 1, 100),
        "The operators' actions. Steps that are due at the same time on a node share one restart.", isRequired: true);

    public static readonly Section<WrittenRecovery> Section = new("an incident recovery",
        [Alert, AlertAfter, Diagnosis, Steps], Build);

    private static WrittenRecovery Build(SectionReader section)
    {
        Alarm alarm = section.Get(Alert);
        if (alarm == Alarm.NodeFailure && section.Has(AlertAfter))
            throw section.Error("node-failure alerts immediately; remove 'for'", AlertAfter);
        var defaults = new RecoveryPlan(alarm, []);
        RecoveryPlan plan = defaults with
        {
            For = section.GetOrDefault(AlertAfter, defaults.For),
            Diagnosis = section.GetOrDefault(Diagnosis, defaults.Diagnosis),
        };
        return new WrittenRecovery(section.At, plan, section.Get(Steps));
    }

    private static WrittenRecoveryStep ReadStep(SectionReader section)
    {
        (string act, Remedy? remedy, Role? role) = section.Get(Act);
        bool isInstall = remedy is null;
        if (isInstall && !section.Has(Image)) throw section.Error($"'{act}' lacks the key 'image'", Act);
        if (!isInstall && section.Has(Image))
            throw section.Error($"'image' does not apply to '{act}'; remove it", Image);
        return new WrittenRecoveryStep(
            section.At, section.GetOrDefault(StepNodes, null!), role, section.GetOrDefault(StepDelay, SimDuration.Zero),
            section.GetOrDefault(Image, null!), remedy);
    }
}
