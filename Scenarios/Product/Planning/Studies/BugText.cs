using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Describes an upgrade study's bug in one phrase, with all the values that its sets and sweeps give it. A
/// <see cref="StudyVariant"/> is the study with one set's values.</summary>
internal static class BugText
{
    private static readonly Func<StudyBug, object?>[] DescribedProperties =
    [
        bug => bug.Effect, bug => bug.ChunksAffected, bug => bug.When, bug => bug.ColdBlocks,
        bug => bug.Conditions.NodesText,
        bug => bug.Conditions.Spec?.SharePerMillion, bug => bug.FromHeight?.Height, bug => bug.IsInBothImages,
    ];

    /// <summary>The words after "a bug": its effect, its share of chunks and its conditions. Sets are described
    /// separately if one description would suggest combinations of values that no set has.</summary>
    public static string Describe(StudyVariant[] variantsWithBug)
    {
        if (HasEveryCombination(BugsOf(variantsWithBug))) return DescribeTogether(variantsWithBug);
        IEnumerable<string> bySet = variantsWithBug.GroupBy(variant => StudyArms.BaseNameOf(variant.Set))
            .Select(variantsOfSet => DescribeTogether([.. variantsOfSet]));
        return string.Join(", or ", bySet.Distinct());
    }

    /// <summary>The nodes that can get an image with the bug. A rolling upgrade reaches only its own roles.</summary>
    private static NodeSpec[] NodesThatMayGetBug(StudyVariant variant, StudyBug bug)
    {
        WrittenStudy study = variant.Study;
        bool reachesAll = bug.IsInBothImages || study.Joiners is not null
            || study.Strategies.Any(setup => setup != StrategySetup.Rolling);
        return [.. variant.Network.Nodes.Where(node => reachesAll || study.Rollout.Roles.Listed.Contains(node.Role))];
    }

    /// <summary>The words after "on 1% of chunks": the conditions, any first height, whether both images have the bug,
    /// and whether verifiers share it.</summary>
    public static string DescribeConditions(params StudyVariant[] variantsWithBug)
    {
        StudyBug[] bugs = BugsOf(variantsWithBug);
        string heights = Alternatives.Format(bugs.Select(bug => bug.FromHeight?.Height ?? 0),
            height => Invariant($"{height}"));
        string images = Alternatives.Format(bugs.Select(bug => bug.IsInBothImages ? "both images" : "the new image"));
        string[] verifiers = [.. variantsWithBug
            .Zip(bugs, (variant, bug) => bug.Conditions.DescribeVerifiers(NodesThatMayGetBug(variant, bug)))
            .Distinct()];
        string fromHeight = bugs.Any(bug => bug.FromHeight is not null) ? $", from height {heights}" : "";
        string inImages = bugs.Any(bug => bug.IsInBothImages) ? $", in {images}" : "";
        string sharing = verifiers is [var only] ? only : "verifiers may share it in some sets";
        return WrittenBugConditions.TextOf([.. bugs.Select(bug => bug.Conditions)])
            + $"{fromHeight}{inImages} ({sharing})";
    }

    private static string DescribeTogether(StudyVariant[] variantsWithBug)
    {
        StudyBug[] bugs = BugsOf(variantsWithBug);
        string effects = Alternatives.Format(bugs.Select(bug => BugFormat.EffectText(bug.Effect)));
        string shares = Alternatives.Format(bugs.Select(bug => bug.ChunksAffected), Scalars.Percent.TextOf);
        string[] kinds = [.. bugs.Select(bug => bug.Difference).Distinct().Select(DifferenceFormat.SentenceSuffix)];
        return $"{effects}{(kinds is [var kind] ? kind : "")} on {shares} of "
            + $"chunks{DescribeConditions(variantsWithBug)}";
    }

    /// <summary>Whether the bugs form a full factorial design over the described properties.</summary>
    private static bool HasEveryCombination(StudyBug[] bugs)
    {
        int combinations =
            bugs.DistinctBy(bug => string.Join('\n', DescribedProperties.Select(property => property(bug)))).Count();
        return combinations >= DescribedProperties
            .Aggregate(1.0, (product, property) => product * bugs.DistinctBy(property).Count());
    }

    private static StudyBug[] BugsOf(StudyVariant[] variantsWithBug) =>
        [.. variantsWithBug.Select(variant => variant.Study.Change.Bug!)];
}
