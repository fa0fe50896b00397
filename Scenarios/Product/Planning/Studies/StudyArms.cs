using System.Text.RegularExpressions;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>An arm of an upgrade study: one parameter set under one strategy.</summary>
internal sealed record PlannedArm(StudyVariant Variant, StrategySetup Strategy, StudyArm CreateArm);

/// <summary>Enumerates and names the arms of an upgrade study.</summary>
/// <remarks>The study expands to a scenario in which each arm is a set, named <c>SET+STRATEGY+CELL</c> without the
/// parts that do not vary. A cell is one combination of a sweep's levels. Users refer to an arm by its label, which
/// differs from that name only in a grid.</remarks>
internal static class StudyArms
{
    /// <summary>
    /// Whether the study expands into a grid instead of sets, to keep the result names of release 0.2.0.
    /// </summary>
    /// <remarks>Those names include the share of affected chunks, so they cannot be used if a condition overrides the
    /// study's keys, or if an overlay may add images.</remarks>
    public static bool IsGrid(WrittenScenario text)
    {
        bool hasOnePlainSet = text.Sets is [{ Study: null, Upgrade: null, Levels: [] }];
        return hasOnePlainSet && !text.StudyOverrides.Any() && !StudyOverlay.IsUsedIn(text);
    }

    /// <summary>All arms: by set, then strategy, then cell of the sweep.</summary>
    /// <exception cref="ScenarioException">There are too many arms.</exception>
    public static PlannedArm[] List(WrittenScenario text, IReadOnlyList<StudyVariant> variants)
    {
        bool hasSets = text.Source!.Find("sets") is { IsEmpty: false };
        bool namesStrategy = variants.Any(variant => variant.Study.Strategies.Count > 1)
            || (!hasSets && text.Sets[0].Levels.Count == 0);
        IGrouping<string, StudyVariant>[] sets = [.. variants.GroupBy(variant => BaseNameOf(variant.Set))];
        // For compatibility, arm names drop a set name's trailing plus, unless two sets would then collide.
        ILookup<string, string> setsByTrimmedName = sets.Select(set => set.Key).ToLookup(name => name.TrimEnd('+'));
        PlannedArm[] arms =
        [
            .. from set in sets
               let name = setsByTrimmedName[set.Key.TrimEnd('+')].Count() > 1 ? set.Key : set.Key.TrimEnd('+')
               from strategy in set.First().Study.Strategies
               from variant in set
               let nameParts = (string[])[hasSets ? name : "", namesStrategy ? strategy.Name : ""]
               let arm = IsGrid(text)
                   ? CreateGridArm(text.Study!, variant.Network, strategy)
                   : CreateArm(variant.Set, strategy, nameParts)
               select new PlannedArm(variant, strategy, arm),
        ];
        RunLimits.ValidateArms(arms.Length, hasOrderings: false, text.Study!.At);
        return arms;
    }

    /// <summary>A set's name without its sweep-cell suffix; empty if that is the whole name.</summary>
    public static string BaseNameOf(WrittenSet set) => set.Levels.Count == 0 ? set.Name : set.Series ?? "";

    /// <summary>
    /// Copies the study's metrics, limits, expectations and model variants to the expanded scenario. Arm labels become
    /// set names.
    /// </summary>
    /// <exception cref="ScenarioException">A key names an unknown arm or needs more arms.</exception>
    public static WrittenScenario CopyQuestion(WrittenScenario expanded, WrittenScenario text,
        IReadOnlyList<StudyArm> arms)
    {
        var sweepLines = SweepLines.Of(arms);
        WrittenBound[] expected = [.. text.Expectations.Select(ResolveSetNames)];
        WrittenBound[] limits = [.. text.Limits.Select(ResolveSetNames)];
        if (arms.Count == 1 && text.Challenge is [{ At: var challengePosition }, ..])
            throw challengePosition.Error("'challenge' needs a verdict to test: at least two sets or strategies");
        return expanded with
        {
            Decides = text.Decides,
            Criteria = text.Criteria,
            Conditions = text.Conditions,
            Assumed = text.Assumed,
            Challenge = text.Challenge,
            Expectations = expected,
            Limits = limits,
        };

        // Checks the bound with labels, which error messages show, and then replaces them with set names.
        WrittenBound ResolveSetNames(WrittenBound bound)
        {
            bound.WithSetsRenamed(LabelOf).Check(text, [.. sweepLines.Names, .. arms.Select(arm => arm.Label)]);
            return sweepLines.WithPairs(bound.WithSetsRenamed(name => FindSet(name, arms)));
        }

        string LabelOf(string name) => arms.FirstOrDefault(arm => arm.Set == name)?.Label ?? name;
    }

    /// <summary>Resolves an arm label to its set name; other names are returned unchanged.</summary>
    public static string FindSet(string name, IReadOnlyList<StudyArm> arms) =>
        arms.FirstOrDefault(arm => arm.Label == Scalars.CanonicalSetName(name))?.Set ?? name;

    private static string CellNameOf(WrittenSet set) => SweepFormat.NameOf(set.Levels);

    /// <summary>An arm named as its cell in the grid: the strategy, "all" nodes, and the share of chunks that the
    /// images' rules change.</summary>
    private static StudyArm CreateGridArm(WrittenStudy study, StudyNetwork network, StrategySetup strategy)
    {
        bool hasRules = study.ShipsRules || network.Outdated.Count > 0;
        double share = hasRules ? study.Change.ChunksAffected / 1e6 : 0;
        return new StudyArm($"{strategy.Name}+all+{GridStudy.LabelOf(share)}", strategy.Name, strategy.Name);
    }

    private static StudyArm CreateArm(WrittenSet set, StrategySetup strategy, string[] nameParts)
    {
        static string Joined(IEnumerable<string> parts) => string.Join('+', parts.Where(part => part.Length > 0));
        // Sweep values may contain characters that are invalid in set names.
        string cell = Regex.Replace(CellNameOf(set).Replace(" ", ""), @"[^\w.%+=-]", "-");
        string name = Scalars.GeneratedName(Joined([.. nameParts, cell]));
        return new StudyArm(name, name, strategy.Name)
        {
            Series = Joined(nameParts) is { Length: > 0 } line ? line : strategy.Name,
            Factors = [.. set.Levels.Select(SweepFactors.LevelOf)],
            NameParts = SweepFormat.NameParts(name, nameParts, set.Levels),
        };
    }
}
