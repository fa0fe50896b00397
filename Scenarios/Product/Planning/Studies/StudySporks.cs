using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates, plans and describes the <c>spork</c> strategy of an upgrade study. A spork stops all nodes and
/// restarts the network from a new root snapshot.</summary>
/// <remarks>The network is stopped while the snapshot is prepared. The runs of all strategies, and their observation
/// window, last longer by that pause, but gain no observed blocks and no random restarts or restores. So every strategy
/// is judged on as much running time as in a study without a spork, and gets the same client load.</remarks>
internal static class StudySporks
{
    /// <summary>Rejects the keys that cannot apply to a spork.</summary>
    public static void RejectConflicts(WrittenStudy study, WrittenScenario text)
    {
        if (!study.HasSpork) return;
        if (study.RareCause is { At: var rareCausePosition })
            throw rareCausePosition
                .Error("'rare-cause' predicts each node's starts on one chain, and a spork replaces the chain "
                + "and its backups; remove the key, or move spork to a scenario of its own");
        if (study.Rollout.Phase is not RolloutPhase.None)
            throw study.At.Error("'phase' tests whether an epoch's transition survives the rollout, and a spork "
                + "abandons that transition; remove 'phase', or move spork to a scenario of its own");
        if (study is { Procedure.UserProcedure.At: var procedurePosition, Strategies.Count: 1 })
            throw procedurePosition
                .Error("a spork restarts all nodes at once, so a procedure has nothing to upgrade; write "
                + "'procedure: none', or add another strategy");
        if (text.Source!.Find(DivergenceWindowFormat.Key.Key) is { } window)
            throw window.At.Error("with a spork, the window must stay open while no blocks are made, so the study "
                + "derives it; remove 'divergence-window', and write 'observe' under 'upgrade-study' for its end");
    }

    /// <summary>Rejects a spork in a study of orderings.</summary>
    public static void ValidateOrderings(WrittenStudy study, SourcePosition at)
    {
        if (study.HasSpork)
            throw at.Error("an ordering is one node's start before or after the activation, but a spork starts all "
                + "nodes from a new root; remove spork from the 'strategies', or remove 'orderings'");
    }

    /// <summary>The simulated time from the stop of a study's spork to its root; zero without a spork.</summary>
    public static SimDuration PreparationTime(WrittenStudy study, StudyClock clock) =>
        study.HasSpork ? clock.Simulated(study.SporkPreparation) : SimDuration.Zero;

    /// <summary>Replaces the rollouts, which a spork does not allow, with operator actions that put the image on disk.
    /// Such one-off actions are listed under <c>mistakes</c>.</summary>
    public static UpgradePlan ReplaceRolloutsWithStaging(UpgradePlan plan)
    {
        IEnumerable<YamlMapping> actions = plan.Rollouts.Select(staging => Yaml.Mapping(("act", ActFormat.Stage),
            ("of", staging.Nodes), ("at", StudyText.Format(staging.From)), ("image", staging.Image)));
        return (plan with { Rollouts = [] }).With("mistakes", actions);
    }

    /// <summary>What a spork assumes; empty without a spork.</summary>
    public static IEnumerable<string> Assumptions(IEnumerable<StudyVariant> variants)
    {
        if (!variants.Any(variant => variant.Study.HasSpork)) yield break;
        yield return "In a spork, all nodes stop at the activation.";
        yield return "Every node starts the new software from the spork's root, and clients keep sending.";
        yield return "All runs last longer by the wait for the snapshot, which the observed period leaves out.";
    }

    /// <summary>Further sentences on the spork, for the study's detailed description.</summary>
    public static IEnumerable<string> Details(UncompressedStudy uncompressed)
    {
        WrittenStudy[] studiesWithSpork = [.. uncompressed.StudiesOfAllSets.Where(study => study.HasSpork)];
        if (studiesWithSpork.Length == 0) yield break;
        yield return "A spork has no waves. It starts a new epoch, and discards all backups.";
        if (studiesWithSpork.Any(study => study.Joiners is not null))
            yield return "Nodes that join before a spork have the old image, and later ones start from its root.";
    }
}
