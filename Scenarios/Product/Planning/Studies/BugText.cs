using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Describes an upgrade study's bug in one phrase, with all the values that its sets and sweeps give it. A
/// <see cref="StudyVariant"/> is the study with one set's values.</summary>
internal static class BugText
{
    private static readonly Func<StudyBug, object?>[] Keys =
    [
        bug => bug.Effect, bug => bug.ChunksAffected, bug => bug.When, bug => bug.Memory, bug => bug.Conditions.Nodes,
        bug => bug.Conditions.Spec?.SharePerMillion, bug => bug.From?.Height, bug => bug.IsInBoth,
    ];

    /// <summary>The words after "a bug": its effect, its share of chunks and its conditions. Sets are described
    /// separately if one description would suggest combinations of values that no set has.</summary>
    public static string Describe(StudyVariant[] faulty)
    {
        if (HasEveryCombination(BugsOf(faulty))) return Merged(faulty);
        IEnumerable<string> bySet = faulty.GroupBy(variant => StudyArms.SetOf(variant.Set))
            .Select(same => Merged([.. same]));
        return string.Join(", or ", bySet.Distinct());
    }

    /// <summary>The nodes that can get an image with the bug. A rolling upgrade reaches only its own roles.</summary>
    private static NodeSpec[] Reached(StudyVariant variant, StudyBug bug)
    {
        WrittenStudy study = variant.Study;
        bool reachesAll = bug.IsInBoth || study.Joiners is not null
            || study.Strategies.Any(setup => setup != StrategySetup.Rolling);
        return [.. variant.Network.Nodes.Where(node => reachesAll || study.Rollout.Roles.Listed.Contains(node.Role))];
    }

    /// <summary>The words after "on 1% of chunks": the conditions, any first height, whether both images have the bug,
    /// and whether verifiers share it.</summary>
    public static string Conditions(params StudyVariant[] faulty)
    {
        StudyBug[] bugs = BugsOf(faulty);
        string heights = Alternatives.Format(bugs.Select(bug => bug.From?.Height ?? 0),
            height => Invariant($"{height}"));
        string images = Alternatives.Format(bugs.Select(bug => bug.IsInBoth ? "both images" : "the new image"));
        string[] verifiers = [.. faulty.Zip(bugs, (variant, bug) => bug.Conditions.Verifiers(Reached(variant, bug)))
            .Distinct()];
        string fromHeight = bugs.Any(bug => bug.From is not null) ? $", from height {heights}" : "";
        string inImages = bugs.Any(bug => bug.IsInBoth) ? $", in {images}" : "";
        string sharing = verifiers is [var only] ? only : "verifiers may share it in some sets";
        return WrittenBugConditions.TextOf([.. bugs.Select(bug => bug.Conditions)])
            + $"{fromHeight}{inImages} ({sharing})";
    }

    private static string Merged(StudyVariant[] faulty)
    {
        StudyBug[] bugs = BugsOf(faulty);
        string effects = Alternatives.Format(bugs.Select(bug => BugFormat.EffectText(bug.Effect)));
        string shares = Alternatives.Format(bugs.Select(bug => bug.ChunksAffected), Scalars.Percent.TextOf);
        string[] kinds = [.. bugs.Select(bug => bug.Difference).Distinct().Select(DifferenceFormat.Text)];
        return $"{effects}{(kinds is [var kind] ? kind : "")} on {shares} of chunks{Conditions(faulty)}";
    }

    /// <summary>Whether the bugs form a full factorial design over the described properties.</summary>
    private static bool HasEveryCombination(StudyBug[] bugs)
    {
        int distinct = bugs.DistinctBy(bug => string.Join('\n', Keys.Select(key => key(bug)))).Count();
        return distinct >= Keys.Aggregate(1.0, (product, key) => product * bugs.DistinctBy(key).Count());
    }

    private static StudyBug[] BugsOf(StudyVariant[] faulty) => [.. faulty.Select(variant => variant.Study.Change.Bug!)];
}
