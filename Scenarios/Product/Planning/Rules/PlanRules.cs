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
        new ErrorRule<(WrittenScenario, ParameterSet)>(QuestionRules.Length),
        new ErrorRule<(WrittenScenario, ParameterSet)>(StudyRules.ViewTime),
        new ErrorRule<Scenario>(QuestionRules.Cases),
        new ErrorRule<Scenario>(QuestionRules.Chances),
        new ErrorRule<Scenario>(WaitRules.Compressed),
        new ErrorRule<Scenario>(LoadRules.Compressed),
        new ErrorRule<Scenario>(MemberRules.TooFewNodes),
        new ErrorRule<Scenario>(MemberRules.Leaders),
        new ErrorRule<Scenario>(SweepRules.Challenge),
        new WarningRule<Scenario>(QuestionRules.OneSeed),
        new WarningRule<Scenario>(QuestionRules.FewSeeds),
        new WarningRule<Scenario>(SweepRules.FewSeeds),
        new WarningRule<Scenario>(SweepRules.Uncrossed),
        new WarningRule<Scenario>(QuestionRules.Cancelled),

        // Rules for the nodes, protocol and upgrade that sets share, then for each set's parameters.
        new ErrorRule<SetsSharingNetwork>(ProtocolRules.Missing),
        new ErrorRule<SetsSharingNetwork>(ProtocolRules.ShortEpochs),
        new ErrorRule<SetsSharingNetwork>(ProtocolRules.AfterTheEnd),
        new ErrorRule<SetsSharingNetwork>(ImageRules.BesideBehaviours),
        new ErrorRule<(Scenario, ParameterSet)>(ParameterRules.NoStart),

        // Upgrade rules checked once without a seed, where selectors yield all candidates.
        new ErrorRule<UpgradeOfAnySeed>(ImageRules.Behaviours),
        new ErrorRule<UpgradeOfAnySeed>(StrategyRules.HeightInImage),
        new ErrorRule<UpgradeOfAnySeed>(StrategyRules.TimeInImage),
        new ErrorRule<UpgradeOfAnySeed>(ImageRules.Bugs),
        new ErrorRule<UpgradeOfAnySeed>(StrategyRules.Spork),
        new ErrorRule<UpgradeOfAnySeed>(StrategyRules.Awaited),
        new ErrorRule<UpgradeOfAnySeed>(MaxVersionRules.Enforced),
        new ErrorRule<UpgradeOfAnySeed>(GovernanceRules.Boundaries),
        new ErrorRule<UpgradeOfAnySeed>(ImageRules.First),
        new ErrorRule<UpgradeOfAnySeed>(GovernanceRules.Versions),
        new ErrorRule<UpgradeOfAnySeed>(ImageRules.Specified),
        new ErrorRule<UpgradeOfAnySeed>(RolloutRules.Releases),
        new ErrorRule<UpgradeOfAnySeed>(DrainRules.OneBoundary),
        new ErrorRule<UpgradeOfAnySeed>(DrainRules.Hazards),
        new ErrorRule<UpgradeOfAnySeed>(ProcedureRules.Room),
        new ErrorRule<UpgradeOfAnySeed>(OperatorRules.Habits),
        new ErrorRule<UpgradeOfAnySeed>(OperatorRules.Restores),

        // Upgrade rules checked without a seed, and again for each seed if selectors are random.
        new ErrorRule<PlannedUpgrade>(RolloutRules.Rollouts),
        new ErrorRule<PlannedUpgrade>(RolloutRules.Waves),
        new ErrorRule<PlannedUpgrade>(RolloutRules.Overlaps),
        new ErrorRule<PlannedUpgrade>(OperatorRules.Acts),
        new ErrorRule<PlannedUpgrade>(OperatorRules.AbsentNodes),
        new ErrorRule<PlannedUpgrade>(RolloutRules.NothingNew),
        new ErrorRule<PlannedUpgrade>(OperatorRules.Recoveries),

        // Fault, membership and placement rules, checked without a seed and then per seed.
        new ErrorRule<ResolvedScenario>(FaultRules.Crashes),
        new ErrorRule<ResolvedScenario>(MemberRules.ThinEpochs),
        new ErrorRule<ResolvedScenario>(NetworkRules.Unmeasured),
        new ErrorRule<ResolvedScenario>(LiveChangeRules.Values),

        // Rules for all runs of a scenario; warnings see one run per set.
        new ErrorRule<PlannedRun[]>(QuestionRules.Metrics),
        new ErrorRule<PlannedRun[]>(ClusterRules.Unreached),
        new ErrorRule<RunsOfVariants>(QuestionRules.PrimaryMetrics),
        new WarningRule<PlannedRun[]>(BoundRules.Ambiguous),
        new WarningRule<PlannedRun[]>(BoundRules.CannotFail) { Caveat = "cannot-fail" },
        new WarningRule<PlannedRun[]>(FaultRules.UnequalLengths) { Caveat = "unequal-lengths" },
        new WarningRule<PlannedRun[]>(ImageRules.Unused),

        // Warnings checked on one run of each set.
        new WarningRule<PlannedRun>(ParameterRules.Limits),
        new WarningRule<PlannedRun>(ParameterRules.OfImages),
        new WarningRule<PlannedRun>(MemberRules.NoQuorum),
        new WarningRule<PlannedRun>(MemberRules.NoSeals),
        new WarningRule<PlannedRun>(MemberRules.NoCollections),
        new WarningRule<PlannedRun>(NetworkRules.Oversized),
        new WarningRule<PlannedRun>(FaultRules.Late),
        new WarningRule<PlannedRun>(ClusterRules.OtherEpoch) { Caveat = "cluster-of-another-epoch" },
        new WarningRule<PlannedRun>(LiveChangeRules.Late),
        new WarningRule<PlannedRun>(LiveChangeRules.Limits),
        new WarningRule<PlannedRun>(LiveChangeRules.ThrottleInImage),
        new WarningRule<PlannedRun>(LoadRules.Late) { Caveat = "step-after-the-end" },
        new WarningRule<PlannedRun>(LoadRules.Receipts),
        new WarningRule<PlannedRun>(DefaultWarmup.EarlyEvents) { Caveat = "in-warm-up" },
        new WarningRule<PlannedRun>(ProtocolRules.ShortPhases),
        new WarningRule<PlannedRun>(ProtocolRules.Restarts),
        new WarningRule<PlannedRun>(MemberRules.Ejections),
        new WarningRule<PlannedRun>(MemberRules.NoApprovals),
        new WarningRule<PlannedRun>(SwitchRules.Unread) { Caveat = "unread-switch" },
        new WarningRule<PlannedRun>(SelectorRules.Repeated) { Caveat = "repeated-selector" },
        new WarningRule<PlannedRun>(OperatorRules.LateReturn),
        new WarningRule<PlannedRun>(RestoreRules.TooFewExecutors),
        new WarningRule<PlannedRun>(OperatorRules.LateRecovery) { Caveat = "recovery-after-the-end" },
        new WarningRule<PlannedRun>(WaitRules.Late) { Caveat = "late-operators" },
        new WarningRule<PlannedRun>(StrategyRules.LateSpork) { Caveat = "spork-after-the-end" },
        new WarningRule<PlannedRun>(ImageRules.NoWayBack),
        new WarningRule<PlannedRun>(BehaviourRules.EarlyRollout),
        new WarningRule<PlannedRun>(BehaviourRules.Untied),
        new WarningRule<PlannedRun>(BehaviourRules.StopsLate),
        new WarningRule<PlannedRun>(MaxVersionRules.TooWide),
        new WarningRule<PlannedRun>(MaxVersionRules.NoBoundary),
        new WarningRule<PlannedRun>(MaxVersionRules.NoDowngrade),
        new WarningRule<PlannedRun>(ForkRules.Revised),
        new WarningRule<PlannedRun>(ForkRules.SameVersion),
        new WarningRule<PlannedRun>(TimingRules.TooLate),
        new WarningRule<PlannedRun>(ActivationRules.Stranded),
        new WarningRule<PlannedRun>(GovernanceRules.ConsensusStops),
        new WarningRule<PlannedRun>(StrategyRules.TooFewTurns),
        new WarningRule<PlannedRun>(StrategyRules.AheadOfFlowGo),
    ];

    /// <summary>Applies the error rules for this type of subject, except those that a <see cref="Draft"/>
    /// skips.</summary>
    /// <exception cref="ScenarioException">The error of the first rule that fails.</exception>
    public static void Validate<T>(T planned)
    {
        IReadOnlyList<string> skipped = ScenarioOf(planned)?.Unchecked ?? [];
        foreach (ErrorRule<T> rule in All.OfType<ErrorRule<T>>())
        {
            if (skipped.Contains(rule.Name)) continue;
            try
            {
                rule.Validate(planned);
            }
            catch (ScenarioException wrong)
            {
                wrong.Rule ??= rule.Name;
                throw;
            }
        }
    }

    private static Scenario? ScenarioOf(object? planned) => planned switch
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
    public static IEnumerable<Note> Notes<T>(T planned) =>
        All.OfType<WarningRule<T>>().SelectMany(rule => rule.Notes(planned));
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
