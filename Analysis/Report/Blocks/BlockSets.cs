using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Chooses, orders and labels the sets that are the rows of the tables in Results and in the
/// details.</summary>
internal sealed class BlockSets(ScenarioResult result)
{
    public const string NotInFlowGoMark = "°";

    /// <summary>A ranking shows the baseline and the nine best other sets.</summary>
    private const int MaxSetsInResults = 10;

    /// <summary>Whether the sets of a parameter's sweep are labelled by their values alone, under a caption that has
    /// the <see cref="SweptKey"/>.</summary>
    public bool ShowsValues { get; init; }

    public string? SweptKey => ShowsValues ? result.Sweep?.Key : null;

    /// <summary>All sets, in the order of the result's estimates. In a sweep of the environment, the sets of each level
    /// follow each other.</summary>
    public string[] AllSets => field ??= result.Curve is null
        ? [.. result.Estimates.Select(estimate => estimate.Set).Intersect(result.Sets).Union(result.Sets)]
        : [.. result.Sets.GroupBy(set => SweepCurve.LevelKeyOf(result.LevelsOf(set))).SelectMany(level => level)];

    /// <summary>The end of a title that says what the levels in the labels stand for, such as <c>, by offline
    /// share</c>; empty without levels.</summary>
    public string AxisSuffix
    {
        get
        {
            string[] factors = [.. result.Sets.SelectMany(LevelsInLabel)
                .Where(level => level.Kind is not FactorKind.Series)
                .Select(SweepLabels.Axis).Distinct()];
            return factors is [] ? "" : $", by {Strings.Joined(factors, "and")}";
        }
    }

    /// <summary>The sets that Results shows: the baseline and other references, and the best of the ranking. For a
    /// search, the current set, the chosen ones and those with symptoms.</summary>
    public string[] SetsForResults()
    {
        if (result.Tune is { } tune)
        {
            IEnumerable<string> withSymptoms = AllSets.Where(set => result.SymptomsOf(set).Any());
            return [.. tune.Chosen.Select(proposedSet => proposedSet.Set).Prepend(tune.Today).Union(withSymptoms)];
        }

        if (result.Decision is not { } decision) return AllSets;
        string?[] references = [result.Sets[0], result.BestCell?.Own?.Set, result.BestInFlowGo?.Ranking[0].Set];
        IEnumerable<string> best = references.OfType<string>()
            .Union(decision.Ranking.Select(placedSet => placedSet.Set));
        return [.. AllSets.Intersect(best.Take(MaxSetsInResults))];
    }

    /// <summary>A row's label: the set's name with any mark and remark, as in <c>low-gain° (ruled out)</c>.</summary>
    public string Label(string set)
    {
        string name = Name(set) + (result.IsInFlowGo(set) ? "" : NotInFlowGoMark);
        return RemarkOn(set) is [_, ..] standing ? $"{name} ({standing})" : name;
    }

    public string Name(string set)
    {
        if (SweptKey is not null && result.LevelsOf(set).FirstOrDefault() is { } level) return SweepLabels.Brief(level);
        IEnumerable<string> series = result.Arms.Where(arm => arm.Set == set).Select(arm => arm.Series);
        if (LevelsInLabel(set).Any())
            return string.Join(", ", series.Concat(LevelsInLabel(set).Select(SweepLabels.Brief)));
        if (!result.IsArmStudy && !result.LevelsOf(set).Any() && PrintedRates.ArmOf(result, set, null) is { } arm)
            return arm.Name;
        return SweepLabels.InFull(result, set);
    }

    /// <summary>A line for each set that has a description, from the scenario or built in.</summary>
    public IEnumerable<LabelledLine> Describe(string[] shown, SetDescriptions descriptions)
    {
        foreach (string set in shown)
        {
            string? series = LevelsInLabel(set).FirstOrDefault(level => level.Kind is FactorKind.Series)?.Text;
            if ((descriptions.Find(set) ?? BuiltInMeaning(set)) is { } text)
                yield return new(series ?? Name(set), text);
        }
    }

    /// <summary>The levels that label a point of a curve. Empty for a set that users choose among, which keeps its
    /// name.</summary>
    private IEnumerable<FactorLevel> LevelsInLabel(string set) =>
        result is { Curve: null, VariesNodeCounts: false } ? [] : result.LevelsOf(set);

    /// <summary>Explains the proposal of a search, or a set that is named after a strategy of flow-go.</summary>
    private string? BuiltInMeaning(string set)
    {
        if (result.Tune?.Proposals.FirstOrDefault(proposedSet => proposedSet.Set == set) is { } proposal)
            return SetDescriptions.ListChanges(proposal);
        if (!result.Arms.Any(arm => (arm.Set, arm.Strategy) == (set, set))) return null;
        return set switch
        {
            "hcu" => "height-coordinated upgrade",
            "rolling" => "node by node",
            "spork" => "all nodes stop, and restart from a new root",
            "protocol-version" => "the new image has both the old and the new rules",
            _ => null,
        };
    }

    /// <summary>The remark after a set's name, such as <c>ruled out</c>; empty for most eligible sets, which the Answer
    /// ranks.</summary>
    private string RemarkOn(string set)
    {
        if (result.Committees?.FirstOrDefault(committee => committee.Set == set) is { } size)
            return CommitteeText.Standing(size);
        if (set == RankingLeaders.RecommendedByTune(result)) return "recommended";
        return result.Decision?.Ranking.FirstOrDefault(placedSet => placedSet.Set == set) switch
        {
            null or { IsEligible: true } => "",
            { IsRuledOut: true } => "ruled out",
            _ when result.OverriddenConditions.Any(cancelled => cancelled.AffectsRanking && cancelled.Set == set) =>
                "not ranked",
            _ => ResultTables.PlaceText(result, set),
        };
    }
}
