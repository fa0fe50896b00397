using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.MetricFormatter;

namespace FlowSim.Analysis.Report;

/// <summary>Words the outcomes that differ between sets: an opening sentence on the most severe difference, and then a
/// line for each set and condition. It remembers what it has written, so that later lines do not repeat it.</summary>
/// <remarks>A scope is one set under one condition. A fact with a rank is a harm, and a fatal harm is a fork, a halt or
/// a divergence.</remarks>
/// <param name="absences">Words the harms that a set lacks. Null after a verdict, where only sets with facts get a
/// line.</param>
internal sealed class SetLines(OutcomeComparison comparison, Places places, AbsentHarms? absences)
{
    /// <summary>The maximum number of lesser harms and measures in one line.</summary>
    private const int MaxDetails = 2;

    /// <summary>The cause last written for each label, which is not repeated.</summary>
    private readonly Dictionary<string, string> causesByLabel = [];

    /// <summary>The cause last written for any label. It stays empty after a verdict, where each label gets its
    /// cause.</summary>
    private string lastCause = "";

    /// <summary>The label that the opening gave to facts of different sizes; null for none.</summary>
    private string? openingLabel;

    /// <summary>The runs that the opening counted, because they are the same in all sets; null for none.</summary>
    private string? openingRuns;

    /// <summary>Whether the opening applies to every set, so that a line need not repeat its subject.</summary>
    private bool openingCoversAll;

    /// <summary>If there are clearly more lines than this, only the most severe are written.</summary>
    public int MaxLines { get; init; } = 8;

    /// <summary>The sets whose lines are written even beyond <see cref="MaxLines"/>.</summary>
    public IReadOnlyList<string> Recommended { get; init; } = [];

    /// <summary>Whether any clause written so far is about a stall.</summary>
    public bool HasReportedStall { get; private set; }

    /// <summary>Some alike facts as one clause.</summary>
    /// <param name="where">Their sets and conditions, after a space.</param>
    public RichText DescribeFacts(Fact[] alike, RichText? where = null)
    {
        Fact fact = alike[0];
        RichText what = fact.Say(alike);
        HasReportedStall |= fact.Rank is OutcomeRank.Stall;
        // The opening has named the stall for all sets, so this clause gives only its length.
        if (openingCoversAll && fact.Rank is OutcomeRank.Stall && fact.Label == openingLabel)
            what = RichText.Say($"for {Fact.SayLargest(alike)}");
        bool openingSaidIt = what.Text == openingLabel && fact.RunsPhrase is not "";

        // Without the label, an ending needs a subject of its own.
        string? ending = openingSaidIt && fact.Sequel is { Kind: SequelKind.Ending } ? $"it {fact.Sequel.Words}" : null;
        if (ending is not null && fact.RunsPhrase == openingRuns) return ending;
        RichText counted = openingSaidIt ? fact.RunsPhrase.TrimStart() : what + fact.RunsPhrase;
        if (fact.Sequel is { IsInline: true }) return counted + fact.Sequel.Text + where + NameCauseOnce(fact);
        return counted + where + NameCauseOnce(fact) + (ending is null ? fact.Sequel?.Text : $"; {ending}");
    }

    /// <summary>The opening and the lines; null if nothing differs.</summary>
    public RichText? Write()
    {
        if (comparison.Leading is not [_, ..] leading) return null;

        // If all sets that have it are alike, the opening says all about it.
        bool isComplete = leading.DistinctBy(fact => fact.LikenessKey).Count() == 1
            || leading.DistinctBy(fact => (fact.Say([fact]), fact.RunsPhrase, fact.Cause, fact.Sequel)).Count() == 1;
        RichText opening = isComplete ? DescribeFacts(leading, Locate(leading)) : WriteOpening(leading);

        // Within each scope, the facts keep the order of their topics.
        Fact[] selectedFacts = [.. comparison.Differing.GroupBy(fact => fact.Topic).SelectMany(same => same)
            .GroupBy(fact => fact.Scope).SelectMany(SelectFacts)];
        ILookup<FindingScope, Fact> facts = selectedFacts.Where(fact => !SeemsWorst(fact, selectedFacts))
            .Where(fact => !isComplete || fact.Topic != leading[0].Topic)
            .ToLookup(fact => fact.Scope);
        List<FindingScope>[] allLines =
            [.. GroupIntoLines(facts).Where(line => facts.Contains(line[0]) || DenyHarm(line[0]) is not null)];
        List<FindingScope>[] chosen = [.. allLines.Intersect(ChooseLines(allLines, facts))];
        List<RichText> lines = [Capitalized(opening) + ".", .. chosen.Select(line => WriteLine(line, facts))];
        int others = allLines.Except(chosen).Sum(line => line.Count);
        if (others > 0) lines.Add($"and {Strings.Count(others, "more case")}, under {OutcomeTable.Name}");
        return RichText.Join($"\n{AnswerLines.Indent}", lines);
    }

    /// <summary>Selects the facts for one line; the table has the rest. A harm is dropped only beside a fatal
    /// one.</summary>
    private IEnumerable<Fact> SelectFacts(IEnumerable<Fact> facts)
    {
        if (facts.Any(fact => fact.IsFatal))
        {
            return facts.Where(MattersBesideFatal).Select(fact =>
                fact is { Rank: OutcomeRank.Losses, AccompaniesHalt: true } ? fact with { Cause = "" } : fact);
        }

        // Beside another set's halt or divergence, nobody asks how long the plan took.
        bool isOutweighed = comparison.Leading[0].IsFatal;

        // A stall in every run implies the waits and the lost views.
        bool areMeasuresImplied = facts.Any(fact => fact is { Rank: OutcomeRank.Stall, Count.Share: 1 });
        int measureCount = areMeasuresImplied ? 0 : MaxDetails - facts.Count(fact => fact.Rank >= OutcomeRank.Stall);
        Fact[] measures =
            [.. facts.Where(fact => fact.IsMeasure).Where((fact, i) => i < measureCount || fact.IsLasting)];
        Fact? stallWithCause = facts.FirstOrDefault(fact => fact is { Rank: OutcomeRank.Stall, Cause: not "" });
        var kept = facts.Where(fact => fact.IsMeasure ? measures.Contains(fact) : !(fact.IsStep && isOutweighed));

        // Only one stall keeps its cause.
        return kept.Select(fact =>
            fact.Rank is OutcomeRank.Stall && fact != stallWithCause ? fact with { Cause = "" } : fact);
    }

    /// <summary>Whether a measure beside a stall would seem the worst, only because a larger one is left out.</summary>
    private bool SeemsWorst(Fact fact, Fact[] selectedFacts) => fact is { IsMeasure: true, IsLasting: false }
        && selectedFacts.Any(other => other.Scope == fact.Scope && other.Rank is OutcomeRank.Stall)
        && comparison.Differing.Except(selectedFacts)
            .Any(other => other.Topic == fact.Topic && other.Size?.Value > fact.Size?.Value);

    private static bool MattersBesideFatal(Fact fact) => fact.Rank switch
    {
        null => fact.IsRequested,
        OutcomeRank.Stall => fact.Stalls?.Longest.IsSymptom is true,
        OutcomeRank.Losses => true,
        _ => fact.IsFatal || !fact.AccompaniesHalt,
    };

    private string Locate(IEnumerable<Fact> facts) => places.Locate([.. facts.Select(fact => fact.Scope)]);

    /// <summary>Says in which sets the leading outcome happened. If all have it, says where it was clearly
    /// largest.</summary>
    private string WriteOpening(Fact[] leading)
    {
        // Timeouts that lose no view are no harm, and an opening on them would sound like one.
        if (leading[0].Metric is SampleWaits.TimeoutsMetric) return "only the local timeouts differ clearly";

        // The longest stall of each set stands for it.
        Fact[] worstPerScope = [.. leading.GroupBy(fact => fact.Scope, (_, facts) => facts.MinBy(fact => fact.Grade)!)];
        string label = FindCommonLabel(worstPerScope);
        if (worstPerScope.All(fact => fact.Label == label)) openingLabel = label;
        string cause = worstPerScope.DistinctBy(fact => (fact.Label, fact.Cause)).Count() == 1
            ? NameCauseOnce(worstPerScope[0]) : "";
        double? largestSize = worstPerScope.Max(fact => fact.Size?.Value);

        // Any lower bound may be the largest.
        Fact[] largest = Array.FindAll(worstPerScope, fact =>
            fact.Grade == worstPerScope.Min(other => other.Grade)
                || fact.Size?.Censoring is Statistics.CensoringKind.AtLeast);
        bool isEverywhere = worstPerScope.Length == comparison.Scopes.Length;
        openingCoversAll = isEverywhere && leading.Length == worstPerScope.Length;
        bool differOnlyInEnding = worstPerScope.DistinctBy(fact => (fact.Say([fact]), fact.RunsPhrase, fact.Cause))
            .Count() == 1
            && worstPerScope.All(fact => fact.Sequel?.Kind is SequelKind.Ending);
        if (differOnlyInEnding && worstPerScope[0].Say([worstPerScope[0]]).Text == openingLabel)
        {
            openingRuns = worstPerScope[0].RunsPhrase;
            label += openingRuns;
        }

        bool isMeasure = worstPerScope[0] is { Rank: null, Size: not null }
            && (isEverywhere || worstPerScope[0].Superlative is not null);

        // The worst runs of alike sets may be that far apart by chance.
        bool standsOut = isEverywhere && largest.Length < worstPerScope.Length
            && largestSize > 1.5 * worstPerScope.Min(fact => fact.Size?.Value);
        if (isMeasure || standsOut) return label + (worstPerScope[0].Superlative ?? " most") + Locate(largest) + cause;
        return label + Locate(worstPerScope) + cause;
    }

    /// <summary>The most exact label that holds for all facts of a topic.</summary>
    private static string FindCommonLabel(Fact[] facts)
    {
        if (facts.All(fact => fact.Label == facts[0].Label)) return facts[0].Label;
        StageStalls[] stalls = [.. facts.Select(fact => fact.Stalls).OfType<StageStalls>()];
        return stalls.DistinctBy(each => each.IsPlanned).Count() == 1 ? StallText.Label(stalls) : facts[0].Topic;
    }

    /// <summary>Neighbours with alike facts share a line. They are the sets under one condition, or the conditions of
    /// one set, whichever takes fewer lines.</summary>
    private List<List<FindingScope>> GroupIntoLines(ILookup<FindingScope, Fact> facts)
    {
        FindingScope[] bySet = comparison.Scopes;
        IEnumerable<FindingScope> byCondition = bySet.GroupBy(scope => scope.Condition).SelectMany(same => same);

        // Without the healthy sets between them, any alike sets are neighbours.
        if (absences is null) return [.. bySet.GroupBy(Describe, (_, same) => same.ToList())];
        return new[] { bySet, byCondition }
            .Select(order => Outcomes.GroupNeighbours(order, (first, next) => Describe(first) != Describe(next)))
            .MinBy(lines => lines.Count)!;

        string Describe(FindingScope scope) =>
            DenyHarm(scope) + string.Join('\n', facts[scope].Select(fact => fact.LikenessKey));
    }

    /// <summary>If there are too many lines, keeps the most severe lines, one line for each kind of fork or halt, and a
    /// line for each recommended set.</summary>
    private IEnumerable<List<FindingScope>> ChooseLines(List<FindingScope>[] lines, ILookup<FindingScope, Fact> facts)
    {
        if (lines.Length <= MaxLines + 1) return lines;

        // By each line's first fact: harms by rank, then by their share of runs and size. Lines without facts go last.
        List<FindingScope>[] bySeverity =
        [
            .. from line in lines
               let first = facts[line[0]].FirstOrDefault()
               let share = first is null ? 0 : first.Count?.Share
               orderby first?.Rank is null, first?.Rank, -share, first?.Grade ?? int.MaxValue
               select line,
        ];
        IEnumerable<List<FindingScope>> worstOfEachHarm =
            from line in bySeverity
            from fact in facts[line[0]]
                // Only halts and graver harms, whose ranks are lower. A fact without a rank fails the comparison.
            where fact.Rank <= OutcomeRank.Halt
            group line by fact.Topic into same
            select same.First();
        IEnumerable<List<FindingScope>> recommendedLines = Recommended.Take(Strings.MaxNamedSets)
            .SelectMany(set => bySeverity.Where(line => line.Any(scope => scope.Set == set)).Take(1));
        return [.. bySeverity.Take(MaxLines), .. worstOfEachHarm, .. recommendedLines];
    }

    private RichText WriteLine(List<FindingScope> scopes, ILookup<FindingScope, Fact> facts)
    {
        string name = places.Name(scopes) + places.MarkIfNotInFlowGo(scopes);
        IEnumerable<RichText?> clauses = facts[scopes[0]].Select(fact =>
            DescribeFacts(
                [.. scopes.Select(scope => facts[scope].First(other => other.LikenessKey == fact.LikenessKey))]));
        return $"{name}: {RichText.Join("; ", clauses.Prepend(DenyHarm(scopes[0])).OfType<RichText>())}";
    }

    /// <summary>Says that a set lacks a harm of other sets, as in <c>no halt</c>. Null unless that harm is fatal, or
    /// the set has no facts of its own.</summary>
    private string? DenyHarm(FindingScope scope)
    {
        if (absences is null || comparison.Leading[0].Rank is null) return null;
        string[] fatalDenials = [.. comparison.Differing.DistinctBy(fact => fact.Topic)
            .Select(fact => absences.DenyFatal(scope, fact)).OfType<string>().Distinct()];
        bool sharesHarm = comparison.Common.Any(alike => alike[0].Rank is not null);
        bool hasFacts = comparison.Differing.Any(fact => fact.Scope == scope);
        if (fatalDenials is not [] && (hasFacts || sharesHarm)) return Strings.Listed(fatalDenials);
        return hasFacts ? null : absences.Deny(scope, comparison.Leading[0], sharesHarm);
    }

    /// <summary>A fact's cause; empty if it would repeat the one that was last written.</summary>
    private string NameCauseOnce(Fact fact)
    {
        bool isSaid = causesByLabel.GetValueOrDefault(fact.Label, lastCause) == fact.Cause;
        causesByLabel[fact.Label] = fact.Cause;
        if (absences is not null && fact.Cause is not "") lastCause = fact.Cause;
        return isSaid ? "" : fact.Cause;
    }
}
