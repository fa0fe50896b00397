using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Every rule about plans: what is refused, what is noted, and by what one sees it.</summary>
/// <remarks>
/// Refused is what contradicts itself, or can never take effect: a number out of such a plan would answer another
/// question than its author's. What the protocol itself answers, as a boundary in the freeze period, stays possible,
/// and is noted. Noted too is what contradicts nothing, but cannot work as its author may
/// mean it. Rules that look at the same speak in this order, and what is refused by one is not shown to the next.
/// A rule that refuses the absence of something is named in <see cref="Draft"/>, which removes what is wrong.
/// No rule is that keys have values of their form, or that a choice of nodes means somebody: reading says the one, and
/// <see cref="NodeSelection"/> the other.
/// </remarks>
internal static class PlanRules
{
    public static readonly IReadOnlyList<PlanRule> All =
    [
        // What is written: each set, then all of them.
        new Refused<(WrittenScenario, ParameterSet)>(QuestionRules.Length),
        new Refused<(WrittenScenario, ParameterSet)>(StudyRules.ViewTime),
        new Refused<Scenario>(QuestionRules.Cases),
        new Refused<Scenario>(QuestionRules.Chances),
        new Refused<Scenario>(MemberRules.TooFewNodes),
        new Refused<Scenario>(MemberRules.Leaders),
        new Noted<Scenario>(QuestionRules.OneSeed),
        new Noted<Scenario>(QuestionRules.FewSeeds),

        // The world of some sets, and the parameters of each set in it.
        new Refused<SharedWorld>(ProtocolRules.Missing),
        new Refused<SharedWorld>(ProtocolRules.ShortEpochs),
        new Refused<SharedWorld>(ProtocolRules.AfterTheEnd),
        new Refused<SharedWorld>(ImageRules.BesideBehaviours),
        new Refused<(Scenario, ParameterSet)>(ParameterRules.NoStart),

        // An upgrade with all nodes that may be meant, before any seed is known.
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
        new Refused<UpgradeOfAnySeed>(OperatorRules.Habits),
        new Refused<UpgradeOfAnySeed>(OperatorRules.Restores),

        // The same, and also under each seed that draws some of its nodes.
        new Refused<PlannedUpgrade>(RolloutRules.Rollouts),
        new Refused<PlannedUpgrade>(RolloutRules.Waves),
        new Refused<PlannedUpgrade>(RolloutRules.Overlaps),
        new Refused<PlannedUpgrade>(OperatorRules.Acts),
        new Refused<PlannedUpgrade>(OperatorRules.AbsentNodes),
        new Refused<PlannedUpgrade>(RolloutRules.NothingNew),
        new Refused<PlannedUpgrade>(OperatorRules.Recoveries),

        // All else that happens to nodes, likewise.
        new Refused<ResolvedScenario>(FaultRules.Crashes),
        new Refused<ResolvedScenario>(MemberRules.ThinEpochs),

        // The runs of a scenario; for notes one of each set.
        new Refused<PlannedRun[]>(QuestionRules.Metrics),
        new Noted<PlannedRun[]>(FaultRules.UnequalLengths),
        new Noted<PlannedRun[]>(ImageRules.Unused),
        new Noted<PlannedRun[]>(ImageRules.Alike),

        // One run of a set.
        new Noted<PlannedRun>(ParameterRules.Limits),
        new Noted<PlannedRun>(ParameterRules.OfImages),
        new Noted<PlannedRun>(MemberRules.NoQuorum),
        new Noted<PlannedRun>(MemberRules.NoSeals),
        new Noted<PlannedRun>(NetworkRules.Oversized),
        new Noted<PlannedRun>(FaultRules.Late),
        new Noted<PlannedRun>(UsualWarmup.EarlyEvents),
        new Noted<PlannedRun>(ProtocolRules.ShortPhases),
        new Noted<PlannedRun>(ProtocolRules.Restarts),
        new Noted<PlannedRun>(MemberRules.Ejections),
        new Noted<PlannedRun>(OperatorRules.LateReturn),
        new Noted<PlannedRun>(OperatorRules.LateRecovery),
        new Noted<PlannedRun>(StrategyRules.LateSpork),
        new Noted<PlannedRun>(ImageRules.NoWayBack),
        new Noted<PlannedRun>(ImageRules.FactorsOfZero),
        new Noted<PlannedRun>(BehaviourRules.EarlyRollout),
        new Noted<PlannedRun>(BehaviourRules.Untied),
        new Noted<PlannedRun>(BehaviourRules.Unspecified),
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

    /// <exception cref="ScenarioException">What the first rule says that refuses it.</exception>
    public static void Refuse<T>(T planned)
    {
        IReadOnlyList<string> skipped = ScenarioOf(planned)?.Unchecked ?? [];
        foreach (Refused<T> rule in All.OfType<Refused<T>>())
        {
            if (skipped.Contains(rule.Name, StringComparer.Ordinal)) continue;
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
        SharedWorld world => world.Scenario,
        ValueTuple<Scenario, ParameterSet> set => set.Item1,
        PlannedUpgrade upgrade => upgrade.Scenario,
        ResolvedScenario resolved => resolved.Scenario,
        PlannedRun[] runs => runs[0].Scenario,
        _ => null,
    };

    /// <summary>What all rules note about it.</summary>
    public static IEnumerable<Note> Notes<T>(T planned) =>
        All.OfType<Noted<T>>().SelectMany(rule => rule.Notes(planned));
}

/// <summary>A rule about plans.</summary>
/// <param name="Name">Its function, as the list has it.</param>
internal abstract record PlanRule(string Name);

/// <summary>A rule that throws a <see cref="ScenarioException"/> for what cannot be meant.</summary>
/// <typeparam name="T">What it looks at.</typeparam>
internal sealed record Refused<T>(Action<T> Refuse, [CallerArgumentExpression(nameof(Refuse))] string Name = "")
    : PlanRule(Name);

/// <summary>A rule that notes what may not be meant.</summary>
/// <typeparam name="T">What it looks at.</typeparam>
internal sealed record Noted<T>(
    Func<T, IEnumerable<Note>> Notes, [CallerArgumentExpression(nameof(Notes))] string Name = "") : PlanRule(Name);

/// <summary>Something in a plan that cannot work as its author may mean it, although it contradicts nothing.</summary>
/// <param name="Topic">The same for all sets that it concerns, so that it is told once.</param>
/// <param name="Text">What is wrong, and what to write instead.</param>
internal sealed record Note(string Topic, string Text);

/// <summary>The notes on plans as users read them.</summary>
public static class PlanNotes
{
    /// <summary>More sets than these are counted instead of named.</summary>
    private const int MostNamed = 3;

    /// <summary>Tells the notes on runs, each once. In another world only what is not noted of the scenario itself.
    /// </summary>
    public static void Tell(IEnumerable<PlannedRun> runs, TextWriter error)
    {
        foreach (IGrouping<string, string> note in runs.GroupBy(run => run.Scenario)
            .SelectMany(asked => Of(asked).Select(text => (Scenario: asked.Key, Text: text)))
            .DistinctBy(one => (one.Scenario.NameInFile, one.Text))
            .GroupBy(one => one.Text, one => one.Scenario.Name, StringComparer.Ordinal))
            error.Write($"{string.Join(", ", note)}: note: {note.Key}\n");
        foreach (string note in StudyNotes.Incomparable(runs)) error.Write($"note: {note}\n");
    }

    /// <summary>The notes on a scenario: each once, however many of its sets or cells it concerns.</summary>
    /// <param name="runs">The scenario's runs that are meant.</param>
    public static IReadOnlyList<string> Of(IEnumerable<PlannedRun> runs)
    {
        PlannedRun[] sets = [.. runs.DistinctBy(run => run.Set)];
        Scenario scenario = sets[0].Scenario;
        // Generated orderings make on purpose the mistakes that notes warn of.
        if (scenario.OrderingArms.Count > 0) return [.. PlanRules.Notes(scenario).Select(note => note.Text)];
        return
        [
            .. PlanRules.Notes(scenario).Select(note => note.Text), .. scenario.Notes,
            .. PlanRules.Notes(sets).Select(note => note.Text),
            .. Once(sets, run => run.Set.Name, PlanRules.Notes),
        ];
    }

    /// <summary>One line for each topic of the notes on some sets, which names them unless it holds for all.</summary>
    internal static IEnumerable<string> Once<T>(
        IReadOnlyList<T> sets, Func<T, string> name, Func<T, IEnumerable<Note>> notes) =>
        sets.SelectMany(set => notes(set).Select(note => (name(set), Note: note)))
            .GroupBy(told => told.Note.Topic, StringComparer.Ordinal).Select(same => Line([.. same], sets.Count));

    /// <summary>What the notes on a run are about, wherever in its file that stands.</summary>
    public static IReadOnlySet<string> Topics(PlannedRun run) => PlanRules.Notes(run)
        .Select(note => Regex.Replace(note.Topic, "[0-9]+", "")).ToHashSet(StringComparer.Ordinal);

    private static string Line((string Set, Note Note)[] same, int sets)
    {
        string text = same[0].Note.Text;
        if (same.Length == sets && same.All(told => told.Note == same[0].Note)) return text;
        string[] others = [.. same.Skip(1).Select(told => told.Set)];
        string likewise = others.Length <= MostNamed
            ? string.Join(", ", others)
            : FormattableString.Invariant($"{others.Length} others");
        return $"{same[0].Set}: {text}" + (others.Length > 0 ? $" (also {likewise})" : "");
    }
}
