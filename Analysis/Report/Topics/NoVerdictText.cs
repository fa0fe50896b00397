using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Result.OpenReason;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Words each <see cref="OpenReason"/> as a clause, with advice on how to get a verdict.</summary>
/// <param name="nameSet">Names a set.</param>
internal sealed class NoVerdictText(ScenarioResult result, NoVerdict why, Func<string, string> nameSet)
{
    public const string AboutMargin = "the change is about as large as the margin";

    private const string LengthenAdvice = "lengthen 'duration'", OtherMetricAdvice =
        "name another metric under 'decides'";

    /// <summary>Names the sets that the runs cannot separate. It is called only if needed, as naming a set marks it as
    /// mentioned.</summary>
    public Func<string> Rivals { get; init; } = () => "the sets";

    /// <summary>Whether it begins a sentence. A set's name keeps its case there.</summary>
    public bool StartsSentence { get; init; }

    /// <summary>The reason as a clause to follow "but", with any advice. Advice on seeds is left to the
    /// details.</summary>
    public string Objection => WordReason() switch
    {
        (var clause, { } advice) when !why.NeedsSeeds => $"{clause}; {advice}",
        var (clause, _) => clause,
    };

    /// <summary>How to get a verdict; null if the Next section or the table of problems says that.</summary>
    public string? Advice => WordReason().Advice;

    /// <summary>Advice such as <c>margin 0.10 s; about 68 seeds should decide</c>. Null unless the contrast is
    /// inconclusive although its interval excludes 0.</summary>
    public static string? Hint(Contrast? change) =>
        change is { IsUndecidedButNonzero: true } ? $"margin {MarginOf(change)}; {Forecast(change)}" : null;

    /// <summary>What more seeds can do for a decision, as a sentence; null if nothing is open.</summary>
    public static string? AdviseOnSeeds(ScenarioResult result, Decision decision)
    {
        var why = NoVerdict.Find(result, decision);
        bool isOpen = decision.Outcome is DecisionOutcome.Inconclusive;

        // Telling is the comparison that the forecast of seeds cites.
        if (why.IsObstacle || decision.Forecast.LimitingContrast is not { } contrast)
        {
            if (!isOpen) return null;
            return why.Code is DecisionReason.NeedsSeeds ? "More seeds narrow the intervals."
                : "More seeds cannot rank the sets.";
        }

        if (result.Seeds < decision.FewestSeeds)
        {
            string equivalence = contrast.IsWindowMetric
                ? "" : Invariant($", and equivalence {SequentialTest.MinPairsForMean}");
            return Invariant($"A difference needs at least {decision.FewestSeeds} seeds{equivalence}.");
        }

        return AdviseOnSeeds(result, contrast);
    }

    /// <summary>What more seeds can do for one comparison; null if it has a verdict.</summary>
    public static string? AdviseOnSeeds(ScenarioResult result, Contrast? contrast)
    {
        if (contrast is null or { IsSignificant: true } or { IsEqual: true }) return null;
        if (contrast is { CannotDiffer: true } or { Verdict: VerdictKind.Incomplete })
            return "More seeds cannot rank the sets.";
        bool isWithinMargin = contrast is { Margin: > 0, SizeInMargins: <= 1 };
        string relation = isWithinMargin ? "so far differ by less than" : "are not shown to differ by";
        string sets = new DisplayNames(result, marksNotInFlowGo: false).Sets([contrast.Set, contrast.Reference]);
        return $"{sets} {relation} the {MarginOf(contrast)} margin in "
            + $"{result.LabelledMetric(contrast.Metric).DisplayName}"
            + $"{MetricFormatter.Under(contrast, result)}; {Forecast(contrast)}.";
    }

    /// <summary>The whole reason, with the sets that it is about.</summary>
    public string Statement()
    {
        if (why.IsCensored) return $"{CapitalizeIfFirst("the runs")} cannot separate {Rivals()}, because {Objection}";

        // These reasons are whole statements. The others object to a set that has a gain.
        if (why.Change is not { } pair || why.Reason is CannotDiffer or SlowerNetwork or WithinMargin or Noise)
            return why.Reason is NoMetric or MistimedRejoins ? CapitalizeIfFirst(Objection) : Objection;
        string relation = why.Reason switch
        {
            OnlyLikely => "is likely better than",
            _ => "has a gain over",
        };
        return $"{nameSet(pair.Set)} {relation} {nameSet(pair.Reference)}, but {Objection}";
    }

    private (string Clause, string? Advice) WordReason() => why.Reason switch
    {
        MissingRuns => ($"{NamedSets} lacks some of the runs that other sets have", "repeat the command"),
        StuckRollout or HeldUp => ($"the rollout of {NamedSets} waits for a node that does not catch up", null),
        CutRollout => ($"runs of {NamedSets} ended before the rollout did", null),
        TooShort => (ShortRuns.Clause(result, MissingPeriods.FindAll(result)), null),
        Unmeasured => (DecisionText.ExplainNotMeasured(result, why.Metric), null),
        UnconfirmedLimit => ($"{(why.Sets is [] ? "no set is" : $"{NamedSets} is not")} shown to meet the limits",
            LimitText.Advice(result)),
        MistimedRejoins => ("the rate per rejoin ranks no rolling upgrade", $"{OtherMetricAdvice}, such as 'halted'"),
        NoMetric => ("no deciding metric can compare the sets", OtherMetricAdvice),
        NoCases =>
            ($"{NamedSets} has no start that the metric counts", $"give every set such starts, or {OtherMetricAdvice}"),
        Compressed => (CompressionText.ExplainLowerBound(result, Change.Metric)!, CompressionText.Remedy),
        CutWindow => ("some runs ended before the window did", $"write {NeededDuration.FormatKey(result)}"),
        Halts => ("some runs halted or ended first",
            "remove the cause of the halts" + (Change.IsWindowMetric ? ", or write 'decides: [halted]'" : "")),
        Endless => (BoundText.EndlessReason, OtherMetricAdvice),
        Unsettled => (BoundText.NeverSettles, OtherMetricAdvice),
        ShortPeriod => ("the period after the recovery is too short", LengthenAdvice),
        NoPeriod => ($"{NamedSets} has no such period", "name another period under 'decides'"),
        EndedFirst => ("some runs ended too early", LengthenAdvice),
        StallsLonger => ("stalls for longer", null),
        SuspectedLoss => ($"may be worse in {BlockTitle.Format(result, Change.Metric, Change.Condition)}", null),
        FailsMore => ("its upgrade fails more often", null),
        LosesMore => ("loses more transactions than another set", null),
        AvoidableProblem => (DescribeAvoidable(result.AvoidableSymptomsOf(why.Sets[0]).First()), null),
        IncompletePlan => ("did not complete its plan in every run", null),
        Diverges => ("its nodes diverge", null),
        EndlessLeader => ("loses too many transactions for a full comparison", null),
        CensoredLeader => ("its runs ended too early for a full comparison", null),
        SettlesLater => ("takes longer to settle", null),
        CannotDiffer => ($"{PairNames} cannot differ in the deciding metrics", null),
        SlowerNetwork =>
            ($"{nameSet(Change.Set)} has a lower latency than {nameSet(Change.Reference)}, but is the slower network",
                null),
        SmallSoFar => ("so far by less than the margin", Forecast(Change)),
        MayBeNegligible => ("the gain may be negligible", Forecast(Change)),
        OnlyLikely => (Change.SeedsToDecide is null ? "not significantly" : "that needs more seeds", Forecast(Change)),
        WithinMargin => ($"{PairNames} so far differ by less than the equivalence margin", Forecast(Change)),
        Noise => ($"{Strings.Count(result.Seeds, "seed")} cannot separate {Rivals()}", Forecast(Change)),
        _ => throw new InvalidOperationException($"{why.Reason} has no words"),
    };

    private Contrast Change => why.Change!;

    private string NamedSets => OverrideText.JoinAtMostFour(why.Sets, nameSet);

    private string PairNames =>
        OverrideText.JoinAtMostFour(result.Sets.Intersect([Change.Set, Change.Reference]), nameSet);

    private string CapitalizeIfFirst(string words) => StartsSentence ? MetricFormatter.Capitalized(words) : words;

    private string DescribeAvoidable(ScopedSymptom symptom)
    {
        string rival = result.SetsThatAvoid(symptom).First();
        bool hasItToo = result.SymptomsOf(rival).Any(scopedSymptom =>
            scopedSymptom.Symptom.Kind == symptom.Symptom.Kind
                && scopedSymptom.Scope.Condition == symptom.Scope.Condition);
        string contrast = hasItToo ? $"is smaller with {nameSet(rival)}" : $"{nameSet(rival)} avoids";
        return $"has a problem that {contrast}: {SymptomLabel.NounOf(symptom.Symptom)}"
            + MetricFormatter.Under(symptom.Scope.Condition ?? result.Conditions[0], result);
    }

    private static string MarginOf(Contrast change) =>
        new MetricFormatter(change.Metric, [], change.Margin).FormatDifferenceSize(change.Margin ?? 0).Text;

    private static string Forecast(Contrast change)
    {
        if (change.SeedsToDecide is { } seeds) return Invariant($"about {seeds} seeds should decide");
        return change.IsAboutMargin ? AboutMargin : Invariant($"{SeedsNeeded.Max} seeds may not decide");
    }
}
