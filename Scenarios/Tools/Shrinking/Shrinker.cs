using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>Minimizes a failing run while preserving its failure.</summary>
/// <remarks><para>Phase one keeps the scenario's size and removes every fault or setting that the failure does not
/// need; the rest are its causes. Phase two shrinks the scenario. A small scenario may fail for unrelated reasons, so a
/// step is accepted only if removing any cause still removes the failure.</para> <para>Invariant violations skip that
/// test: an invariant holds at any size, so every violation shows the same bug.</para></remarks>
/// <param name="runner">Simulates the candidates.</param>
/// <param name="first">The original failing run.</param>
internal sealed class Shrinker(TrialRunner runner, Attempt first, Action<Attempt> onSmallerRun)
{
    /// <summary>
    /// The event budget when a possible cause is removed, as a multiple of the original run's events. It exceeds 1
    /// because a live chain has more events than a halted one.
    /// </summary>
    private const long MaxCostRatio = 4;

    /// <summary>The minimum event budget for size reductions; smaller runs take negligible time.</summary>
    private const long MinEventBudget = 20_000;

    private SameFailureTest sameFailure = new(first);
    private readonly bool isViolation = first.Signature is FailureSignature.Threw;
    private readonly long eventBudgetWithoutCause = MaxCostRatio * first.Outcome.Events;
    private readonly HashSet<string> triedTexts = new() { first.Text };

    /// <summary>The smallest run so far.</summary>
    public Attempt Best { get; private set; } = first;

    /// <summary>Applies all reductions until none succeeds.</summary>
    /// <exception cref="OperationCanceledException">Cancelled; the best so far stays.</exception>
    public void Shrink()
    {
        // Phase one. If the failure needs some faults, first script the random events behind a divergence.
        if (!TryAdopt(Reductions.RemoveFaults(Best.Scenario), sameFailure.FailsAlike, eventBudgetWithoutCause))
        {
            foreach (YamlMapping scripted in sameFailure.Cause?.ScriptedCandidates(Best) ?? [])
            {
                if (TryAdopt(scripted, sameFailure.FailsAlike, eventBudgetWithoutCause)) break;
            }

            Reduce(Reductions.FewerCauses, sameFailure.FailsAlike, eventBudgetWithoutCause);
        }

        // Phase two compares with the result of phase one.
        sameFailure = new SameFailureTest(Best) { Cause = sameFailure.Cause };
        Predicate<Attempt> failsAlike =
            isViolation ? sameFailure.FailsAlike : trial => sameFailure.FailsAlike(trial) && NeedsEveryCause(trial);
        Attempt before;
        do
        {
            before = Best;
            long maxEvents = long.Max(MinEventBudget, Best.Outcome.Events + Best.Outcome.Events / 4);
            foreach (Func<YamlMapping, IEnumerable<YamlMapping>> reduction in Reductions.All)
                Reduce(reduction, failsAlike, maxEvents);
            TryAdopt(Best.Scenario.With("nodes", ShrinkInput.NodeCounts(Best.Run.Scenario)), failsAlike, maxEvents);
        }
        while (Best != before);
    }

    /// <summary>Applies one reduction repeatedly, keeping every successful step.</summary>
    private void Reduce(
        Func<YamlMapping, IEnumerable<YamlMapping>> reduction, Predicate<Attempt> failsAlike, long maxEvents)
    {
        int rejected = 0;
        while (reduction(Best.Scenario).Skip(rejected).FirstOrDefault() is { } next)
        {
            if (!TryAdopt(next, failsAlike, maxEvents)) rejected++;
        }
    }

    /// <summary>Adopts a scenario if it fails in the same way. Each scenario is tried only once.</summary>
    private bool TryAdopt(YamlMapping scenario, Predicate<Attempt> failsAlike, long maxEvents)
    {
        if (!triedTexts.Add(LoneScenario.TextOf(scenario)) || runner.Run(scenario, maxEvents) is not { } attempt
            || IsLarger(attempt.Run, Best.Run) || !failsAlike(attempt)) return false;
        Best = attempt;
        onSmallerRun(attempt);
        return true;
    }

    /// <summary>Whether removing any one cause makes the failure disappear.</summary>
    private bool NeedsEveryCause(Attempt attempt) => !Reductions.FewerCauses(attempt.Scenario)
        .Any(fewer => runner.Run(fewer, eventBudgetWithoutCause) is { } other && sameFailure.FailsAlike(other));

    /// <summary>
    /// Whether a run has more nodes or views than another. Removing a key can enlarge a run, as its default may be
    /// hundreds of nodes, or a week.
    /// </summary>
    private static bool IsLarger(PlannedRun run, PlannedRun other) => run.Spec.Nodes.Count > other.Spec.Nodes.Count
        || run.Set.Timeline.PlannedViews > other.Set.Timeline.PlannedViews;
}
