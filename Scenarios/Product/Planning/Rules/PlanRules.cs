using System.Runtime.CompilerServices;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>The registry of plan validation rules: errors (<see cref="Refused{T}"/>) and warnings
/// (<see cref="Noted{T}"/>).</summary>
/// <remarks>A setting is an error if it is contradictory or can never take effect, since the results would answer a
/// different question than intended. Cases that the protocol itself handles, such as a boundary in the freeze period,
/// can be simulated and get a warning, as do consistent settings that probably do not work as intended. Rules for the
/// same subject run in this order and stop at the first error. A rule that rejects the absence of something must be
/// listed in <see cref="Draft"/>, which removes invalid parts. Value formats are checked by the parser, and empty
/// selectors by <see cref="NodeSelection"/>.</remarks>
internal static class PlanRules
{
    public static readonly IReadOnlyList<PlanRule> All =
    [
        // Rules for each parsed parameter set, then for the whole scenario.
        new Refused<(WrittenScenario, ParameterSet)>(QuestionRules.Length),
        new Refused<(WrittenScenario, ParameterSet)>(StudyRules.ViewTime),
        new Refused<Scenario>(QuestionRules.Cases),
        new Refused<Scenario>(QuestionRules.Chances),
        new Refused<Scenario>(WaitRules.Compressed),
        new Refused<Scenario>(LoadRules.Compressed),
        new Refused<Scenario>(MemberRules.TooFewNodes),
        new Refused<Scenario>(MemberRules.Leaders),
        new Refused<Scenario>(SweepRules.Challenge),
        new Noted<Scenario>(QuestionRules.OneSeed),
        new Noted<Scenario>(QuestionRules.FewSeeds),
        new Noted<Scenario>(SweepRules.FewSeeds),
        new Noted<Scenario>(SweepRules.Uncrossed),
        new Noted<Scenario>(QuestionRules.Cancelled),

        // Rules for the nodes, protocol and upgrade that sets share, then for each set's parameters.
        new Refused<SetsSharingNetwork>(ProtocolRules.Missing),
        new Refused<SetsSharingNetwork>(ProtocolRules.ShortEpochs),
        new Refused<SetsSharingNetwork>(ProtocolRules.AfterTheEnd),
        new Refused<SetsSharingNetwork>(ImageRules.BesideBehaviours),
        new Refused<(Scenario, ParameterSet)>(ParameterRules.NoStart),

        // Upgrade rules checked once without a seed, where selectors yield all candidates.
        new Refused<UpgradeOfAnySeed>(ImageRules.Behaviours),
        new Refused<UpgradeOfAnySeed>(StrategyRules.HeightInImage),
        new Refused<UpgradeOfAnySeed>(StrategyRules.TimeInImage),
        new Refused<UpgradeOfAnySeed>(ImageRules.Bugs),
        new Refused<UpgradeOfAnySeed>(StrategyRules.Spork),
        new Refused<UpgradeOfAnySeed>(StrategyRules.Awaited),
        new Refused<UpgradeOfAnySeed>(MaxVersionRules.Enforced),
        new Refused<UpgradeOfAnySeed>(GovernanceRules.Boundaries),
        new Refused<UpgradeOfAnySeed>(ImageRules.First),
        new Refused<UpgradeOfAnySeed>(GovernanceRules.Versions),
        new Refused<UpgradeOfAnySeed>(ImageRules.Specified),
        new Refused<UpgradeOfAnySeed>(RolloutRules.Releases),
        new Refused<UpgradeOfAnySeed>(DrainRules.OneBoundary),
        new Refused<UpgradeOfAnySeed>(DrainRules.Hazards),
        new Refused<UpgradeOfAnySeed>(ProcedureRules.Room),
        new Refused<UpgradeOfAnySeed>(OperatorRules.Habits),
        new Refused<UpgradeOfAnySeed>(OperatorRules.Restores),

        // Upgrade rules checked without a seed, and again for each seed if selectors are random.
        new Refused<PlannedUpgrade>(RolloutRules.Rollouts),
        new Refused<PlannedUpgrade>(RolloutRules.Waves),
        new Refused<PlannedUpgrade>(RolloutRules.Overlaps),
        new Refused<PlannedUpgrade>(OperatorRules.Acts),
        new Refused<PlannedUpgrade>(OperatorRules.AbsentNodes),
        new Refused<PlannedUpgrade>(RolloutRules.NothingNew),
        new Refused<PlannedUpgrade>(OperatorRules.Recoveries),

        // Fault, membership and placement rules, checked without a seed and then per seed.
        new Refused<ResolvedScenario>(FaultRules.Crashes),
        new Refused<ResolvedScenario>(MemberRules.ThinEpochs),
        new Refused<ResolvedScenario>(NetworkRules.Unmeasured),
        new Refused<ResolvedScenario>(LiveChangeRules.Values),

        // Rules for all runs of a scenario; warnings see one run per set.
        new Refused<PlannedRun[]>(QuestionRules.Metrics),
        new Refused<PlannedRun[]>(ClusterRules.Unreached),
        new Refused<RunsOfVariants>(QuestionRules.PrimaryMetrics),
        new Noted<PlannedRun[]>(BoundRules.Ambiguous),
        new Noted<PlannedRun[]>(BoundRules.CannotFail) { Caveat = "cannot-fail" },
        new Noted<PlannedRun[]>(FaultRules.UnequalLengths) { Caveat = "unequal-lengths" },
        new Noted<PlannedRun[]>(ImageRules.Unused),

        // Warnings checked on one run of each set.
        new Noted<PlannedRun>(ParameterRules.Limits),
        new Noted<PlannedRun>(ParameterRules.OfImages),
        new Noted<PlannedRun>(MemberRules.NoQuorum),
        new Noted<PlannedRun>(MemberRules.NoSeals),
        new Noted<PlannedRun>(MemberRules.NoCollections),
        new Noted<PlannedRun>(NetworkRules.Oversized),
        new Noted<PlannedRun>(FaultRules.Late),
        new Noted<PlannedRun>(ClusterRules.OtherEpoch) { Caveat = "cluster-of-another-epoch" },
        new Noted<PlannedRun>(LiveChangeRules.Late),
        new Noted<PlannedRun>(LiveChangeRules.Limits),
        new Noted<PlannedRun>(LiveChangeRules.ThrottleInImage),
        new Noted<PlannedRun>(LoadRules.Late) { Caveat = "step-after-the-end" },
        new Noted<PlannedRun>(LoadRules.Receipts),
        new Noted<PlannedRun>(UsualWarmup.EarlyEvents) { Caveat = "in-warm-up" },
        new Noted<PlannedRun>(ProtocolRules.ShortPhases),
        new Noted<PlannedRun>(ProtocolRules.Restarts),
        new Noted<PlannedRun>(MemberRules.Ejections),
        new Noted<PlannedRun>(MemberRules.NoApprovals),
        new Noted<PlannedRun>(SwitchRules.Unread) { Caveat = "unread-switch" },
        new Noted<PlannedRun>(SelectorRules.Repeated) { Caveat = "repeated-selector" },
        new Noted<PlannedRun>(OperatorRules.LateReturn),
        new Noted<PlannedRun>(RestoreRules.TooFewExecutors),
        new Noted<PlannedRun>(OperatorRules.LateRecovery) { Caveat = "recovery-after-the-end" },
        new Noted<PlannedRun>(WaitRules.Late) { Caveat = "late-operators" },
        new Noted<PlannedRun>(StrategyRules.LateSpork) { Caveat = "spork-after-the-end" },
        new Noted<PlannedRun>(ImageRules.NoWayBack),
        new Noted<PlannedRun>(BehaviourRules.EarlyRollout),
        new Noted<PlannedRun>(BehaviourRules.Untied),
        new Noted<PlannedRun>(BehaviourRules.StopsLate),
        new Noted<PlannedRun>(MaxVersionRules.TooWide),
        new Noted<PlannedRun>(MaxVersionRules.NoBoundary),
        new Noted<PlannedRun>(MaxVersionRules.NoDowngrade),
        new Noted<PlannedRun>(ForkRules.Revised),
        new Noted<PlannedRun>(ForkRules.SameVersion),
        new Noted<PlannedRun>(TimingRules.TooLate),
        new Noted<PlannedRun>(ActivationRules.Stranded),
        new Noted<PlannedRun>(GovernanceRules.ConsensusStops),
        new Noted<PlannedRun>(StrategyRules.TooFewTurns),
        new Noted<PlannedRun>(StrategyRules.AheadOfFlowGo),
    ];

    /// <summary>Applies the error rules for this type of subject.</summary>
    /// <exception cref="ScenarioException">The error of the first rule that fails.</exception>
    public static void Refuse<T>(T planned)
    {
        IReadOnlyList<string> skipped = ScenarioOf(planned)?.Unchecked ?? [];
        foreach (Refused<T> rule in All.OfType<Refused<T>>())
        {
            if (skipped.Contains(rule.Name)) continue;
            try
            {
                rule.Refuse(planned);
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
        ValueTuple<Scenario, ParameterSet> set => set.Item1,
        PlannedUpgrade upgrade => upgrade.Scenario,
        ResolvedScenario resolved => resolved.Scenario,
        PlannedRun[] runs => runs[0].Scenario,
        RunsOfVariants all => all.Runs[0].Scenario,
        _ => null,
    };

    /// <summary>Applies all warning rules for this type of subject.</summary>
    public static IEnumerable<Note> Notes<T>(T planned) =>
        All.OfType<Noted<T>>().SelectMany(rule => rule.Notes(planned));
}

/// <summary>A plan validation rule.</summary>
/// <param name="Name">The rule's method name, as written in <see cref="PlanRules.All"/>.</param>
internal abstract record PlanRule(string Name);

/// <summary>A rule that throws a <see cref="ScenarioException"/> for an invalid plan.</summary>
/// <typeparam name="T">The subject that it validates.</typeparam>
internal sealed record Refused<T>(Action<T> Refuse, [CallerArgumentExpression(nameof(Refuse))] string Name = "")
    : PlanRule(Name);

/// <summary>A rule that warns about probably unintended settings.</summary>
/// <typeparam name="T">The subject that it validates.</typeparam>
internal sealed record Noted<T>(
    Func<T, IEnumerable<Note>> Notes, [CallerArgumentExpression(nameof(Notes))] string Name = "") : PlanRule(Name)
{
    /// <summary>The <c>cause</c> under which results repeat the notes (<see cref="PlanCaveats"/>); null if they do not.
    /// </summary>
    public string? Caveat { get; init; }
}

/// <summary>A warning about a valid plan that probably does not work as intended.</summary>
/// <param name="Topic">What the warning is about, whatever its wording and values.</param>
/// <param name="Text">What is wrong, and what to write instead.</param>
internal sealed record Note(string Topic, string Text);
