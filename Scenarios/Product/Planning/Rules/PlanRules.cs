using System.Runtime.CompilerServices;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>The registry of plan validation rules: errors (<see cref="ErrorRule{T}"/>) and warnings
/// (<see cref="WarningRule{T}"/>).</summary>
/// <remarks>A setting is an error if it is contradictory or can never take effect, since the results would answer a
/// different question than intended. Cases that the protocol itself handles, such as a boundary in the freeze period,
/// can be simulated and get a warning, as do consistent settings that probably do not work as intended. A rule's
/// subject is the type that it takes. Rules for the same subject run in this order and stop at the first error. To find
/// further errors, <see cref="Draft"/> removes the invalid parts of a file, so it must list by name each rule that
/// would report such a part as missing. Value formats are checked by the parser, and empty selectors by
/// <see cref="NodeSelection"/>.</remarks>
internal static class PlanRules
{
    public static readonly IReadOnlyList<PlanRule> All =
    [
        // Rules for each parsed parameter set, then for the whole scenario.
        new ErrorRule<(WrittenScenario, ParameterSet)>(QuestionRules.RejectTooShortRun),
        new ErrorRule<(WrittenScenario, ParameterSet)>(StudyRules.ValidateViewTime),
        new ErrorRule<Scenario>(QuestionRules.ValidateGridCases),
        new ErrorRule<Scenario>(QuestionRules.ValidateChances),
        new ErrorRule<Scenario>(WaitRules.RejectCompressedRecovery),
        new ErrorRule<Scenario>(LoadRules.RejectCompressedSteps),
        new ErrorRule<Scenario>(MemberRules.RejectTooFewNodes),
        new ErrorRule<Scenario>(MemberRules.ValidateLeaders),
        new ErrorRule<Scenario>(SweepRules.ValidateChallenge),
        new WarningRule<Scenario>(QuestionRules.WarnOfSingleSeed),
        new WarningRule<Scenario>(QuestionRules.WarnOfFewSeeds),
        new WarningRule<Scenario>(SweepRules.WarnOfFewSeeds),
        new WarningRule<Scenario>(SweepRules.WarnOfSetsOutsideSweep),
        new WarningRule<Scenario>(QuestionRules.WarnOfCancelledOverrides),

        // Rules for the nodes, protocol and upgrade that sets share, then for each set's parameters.
        new ErrorRule<SetsSharingNetwork>(ProtocolRules.RejectMissingSection),
        new ErrorRule<SetsSharingNetwork>(ProtocolRules.ShortEpochs),
        new ErrorRule<SetsSharingNetwork>(ProtocolRules.RejectEventsAfterEnd),
        new ErrorRule<SetsSharingNetwork>(ImageRules.BesideBehaviours),
        new ErrorRule<(Scenario, ParameterSet)>(ParameterRules.NoStart),

        // Upgrade rules checked once without a seed, where selectors yield all candidates.
        new ErrorRule<UpgradeOfAnySeed>(ImageRules.Behaviours),
        new ErrorRule<UpgradeOfAnySeed>(StrategyRules.HeightInImage),
        new ErrorRule<UpgradeOfAnySeed>(StrategyRules.TimeInImage),
        new ErrorRule<UpgradeOfAnySeed>(ImageRules.Bugs),
        new ErrorRule<UpgradeOfAnySeed>(StrategyRules.ValidateSpork),
        new ErrorRule<UpgradeOfAnySeed>(StrategyRules.Awaited),
        new ErrorRule<UpgradeOfAnySeed>(MaxVersionRules.RejectUnenforced),
        new ErrorRule<UpgradeOfAnySeed>(GovernanceRules.Boundaries),
        new ErrorRule<UpgradeOfAnySeed>(ImageRules.First),
        new ErrorRule<UpgradeOfAnySeed>(GovernanceRules.Versions),
        new ErrorRule<UpgradeOfAnySeed>(ImageRules.Specified),
        new ErrorRule<UpgradeOfAnySeed>(RolloutRules.Releases),
        new ErrorRule<UpgradeOfAnySeed>(DrainRules.OneBoundary),
        new ErrorRule<UpgradeOfAnySeed>(DrainRules.RejectExcessMishaps),
        new ErrorRule<UpgradeOfAnySeed>(ProcedureRules.RejectUnrunnable),
        new ErrorRule<UpgradeOfAnySeed>(OperatorRules.Habits),
        new ErrorRule<UpgradeOfAnySeed>(OperatorRules.ValidateRandomRestores),

        // Upgrade rules checked without a seed, and again for each seed if selectors are random.
        new ErrorRule<PlannedUpgrade>(RolloutRules.ValidateRollouts),
        new ErrorRule<PlannedUpgrade>(RolloutRules.RejectEmptyWaves),
        new ErrorRule<PlannedUpgrade>(RolloutRules.RejectOverlaps),
        new ErrorRule<PlannedUpgrade>(OperatorRules.ValidateActs),
        new ErrorRule<PlannedUpgrade>(OperatorRules.AbsentNodes),
        new ErrorRule<PlannedUpgrade>(RolloutRules.NothingNew),
        new ErrorRule<PlannedUpgrade>(OperatorRules.Recoveries),

        // Fault, membership and placement rules, checked without a seed and then per seed.
        new ErrorRule<ResolvedScenario>(FaultRules.RejectOverlappingCrashes),
        new ErrorRule<ResolvedScenario>(MemberRules.ThinEpochs),
        new ErrorRule<ResolvedScenario>(NetworkRules.RejectMissingRoundTrips),
        new ErrorRule<ResolvedScenario>(LiveChangeRules.RejectRefusedValues),

        // Rules for all runs of a scenario; warnings see one run per set.
        new ErrorRule<PlannedRun[]>(QuestionRules.Metrics),
        new ErrorRule<PlannedRun[]>(PeriodRules.RejectOutsideRun),
        new ErrorRule<PlannedRun[]>(ClusterRules.RejectUnreachedClusters),
        new ErrorRule<RunsOfVariants>(QuestionRules.ValidatePrimaryMetrics),
        new WarningRule<PlannedRun[]>(BoundRules.WarnOfAmbiguousBounds),
        new WarningRule<PlannedRun[]>(BoundRules.WarnIfCannotFail) { Caveat = "cannot-fail" },
        new WarningRule<PlannedRun[]>(FaultRules.WarnOfUnequalLengths) { Caveat = "unequal-lengths" },
        new WarningRule<PlannedRun[]>(ImageRules.WarnOfUnusedImages),

        // Warnings checked on one run of each set.
        new WarningRule<PlannedRun>(ParameterRules.WarnOfTimingConflicts),
        new WarningRule<PlannedRun>(ParameterRules.WarnOfConflictsInImages),
        new WarningRule<PlannedRun>(MemberRules.WarnOfNoQuorum),
        new WarningRule<PlannedRun>(MemberRules.WarnOfNoSeals),
        new WarningRule<PlannedRun>(MemberRules.WarnOfNoCollections),
        new WarningRule<PlannedRun>(NetworkRules.WarnOfOversizedMessages),
        new WarningRule<PlannedRun>(FaultRules.WarnOfLateFaults),
        new WarningRule<PlannedRun>(ClusterRules.WarnOfOtherEpoch) { Caveat = "cluster-of-another-epoch" },
        new WarningRule<PlannedRun>(LiveChangeRules.WarnOfLateChanges),
        new WarningRule<PlannedRun>(LiveChangeRules.WarnOfTimingConflicts),
        new WarningRule<PlannedRun>(LiveChangeRules.WarnOfThrottleInImage),
        new WarningRule<PlannedRun>(LoadRules.WarnOfLateStep) { Caveat = "step-after-the-end" },
        new WarningRule<PlannedRun>(LoadRules.WarnOfTooManyReceipts),
        new WarningRule<PlannedRun>(DefaultWarmup.WarnOfEarlyEvents) { Caveat = "in-warm-up" },
        new WarningRule<PlannedRun>(ProtocolRules.WarnOfShortDkgPhases),
        new WarningRule<PlannedRun>(ProtocolRules.WarnOfRestartsInDkg),
        new WarningRule<PlannedRun>(MemberRules.WarnOfEjections),
        new WarningRule<PlannedRun>(MemberRules.WarnOfNoApprovals),
        new WarningRule<PlannedRun>(SwitchRules.WarnOfUnreadSwitches) { Caveat = "unread-switch" },
        new WarningRule<PlannedRun>(SelectorRules.WarnOfRepeatedDraws) { Caveat = "repeated-selector" },
        new WarningRule<PlannedRun>(OperatorRules.WarnOfLateReturn),
        new WarningRule<PlannedRun>(RestoreRules.WarnOfTooFewExecutors),
        new WarningRule<PlannedRun>(OperatorRules.WarnOfLateRecovery) { Caveat = "recovery-after-the-end" },
        new WarningRule<PlannedRun>(WaitRules.WarnOfLateOperators) { Caveat = "late-operators" },
        new WarningRule<PlannedRun>(StrategyRules.WarnOfLateSpork) { Caveat = "spork-after-the-end" },
        new WarningRule<PlannedRun>(ImageRules.WarnOfImpossibleDowngrade),
        new WarningRule<PlannedRun>(BehaviourRules.WarnOfEarlyRollout),
        new WarningRule<PlannedRun>(BehaviourRules.WarnOfUntiedBehaviour),
        new WarningRule<PlannedRun>(BehaviourRules.WarnOfLateStop),
        new WarningRule<PlannedRun>(MaxVersionRules.WarnOfTooWideRange),
        new WarningRule<PlannedRun>(MaxVersionRules.WarnOfMissingBoundary),
        new WarningRule<PlannedRun>(MaxVersionRules.WarnOfBlockedDowngrade),
        new WarningRule<PlannedRun>(ForkRules.WarnOfRevisedForks),
        new WarningRule<PlannedRun>(ForkRules.WarnOfSameVersion),
        new WarningRule<PlannedRun>(TimingRules.WarnOfRejections),
        new WarningRule<PlannedRun>(ActivationRules.WarnOfStrandedNodes),
        new WarningRule<PlannedRun>(GovernanceRules.WarnOfConsensusStops),
        new WarningRule<PlannedRun>(StrategyRules.WarnOfTooFewLeaders),
        new WarningRule<PlannedRun>(FlowGoRules.WarnIfNotInFlowGo),
    ];

    /// <summary>Applies the error rules for this type of subject, except those that a <see cref="Draft"/>
    /// skips.</summary>
    /// <exception cref="ScenarioException">The error of the first rule that fails.</exception>
    public static void Validate<T>(T subject)
    {
        IReadOnlyList<string> skippedRules = ScenarioOf(subject)?.SkippedRules ?? [];
        foreach (ErrorRule<T> rule in All.OfType<ErrorRule<T>>())
        {
            if (skippedRules.Contains(rule.Name)) continue;
            try
            {
                rule.Validate(subject);
            }
            catch (ScenarioException error)
            {
                error.Rule ??= rule.Name;
                throw;
            }
        }
    }

    private static Scenario? ScenarioOf(object? subject) => subject switch
    {
        Scenario scenario => scenario,
        SetsSharingNetwork shared => shared.Scenario,
        (Scenario scenario, ParameterSet) => scenario,
        PlannedUpgrade upgrade => upgrade.Scenario,
        ResolvedScenario resolved => resolved.Scenario,
        PlannedRun[] runs => runs[0].Scenario,
        RunsOfVariants all => all.Runs[0].Scenario,
        _ => null,
    };

    /// <summary>Applies all warning rules for this type of subject.</summary>
    public static IEnumerable<Note> Notes<T>(T subject) =>
        All.OfType<WarningRule<T>>().SelectMany(rule => rule.Notes(subject));
}

/// <summary>A plan validation rule.</summary>
/// <param name="Name">The rule's method name, as written in <see cref="PlanRules.All"/>.</param>
internal abstract record PlanRule(string Name);

/// <summary>A rule that throws a <see cref="ScenarioException"/> for an invalid plan.</summary>
/// <typeparam name="T">The subject that it validates.</typeparam>
internal sealed record ErrorRule<T>(Action<T> Validate, [CallerArgumentExpression(nameof(Validate))] string Name = "")
    : PlanRule(Name);

/// <summary>A rule that warns about probably unintended settings.</summary>
/// <typeparam name="T">The subject that it validates.</typeparam>
internal sealed record WarningRule<T>(
    Func<T, IEnumerable<Note>> Notes, [CallerArgumentExpression(nameof(Notes))] string Name = "") : PlanRule(Name)
{
    /// <summary>The code under which a result repeats the rule's notes as findings (<see cref="PlanCaveats"/>); null if
    /// it does not.</summary>
    public string? Caveat { get; init; }
}

/// <summary>A warning about a valid plan that probably does not work as intended.</summary>
/// <param name="Topic">What the warning is about, whatever its wording and values.</param>
/// <param name="Text">What is wrong, and what to write instead.</param>
internal sealed record Note(string Topic, string Text);
