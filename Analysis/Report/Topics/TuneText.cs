using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Text.ContrastText;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the answer of <c>flowsim tune</c>: whether to change today's parameter values, and to which. It
/// advises separately on flags, which operators can set now, and on constants, which need a flow-go release. So there
/// are two choices: <c>Overall</c>, among all proposed sets, and <c>FlagsOnly</c>. Each has an advice and, if any, the
/// proposed set that it is about.</summary>
internal sealed class TuneText(ScenarioResult result, TuneResult tune)
{
    public AnswerContent Describe()
    {
        AnswerContent content = new() { Tables = [.. ParameterTables()] };
        if (result.Unchanged.NoSetCanDiffer) return content;

        content = content with
        {
            Extras = [.. AdvisedSets.SelectMany(Weaknesses), .. WarnOfRangeEnds()],
            Drawbacks =
                [.. DrawbackText.Lines(result, result.Drawbacks), .. tune.Chosen.SelectMany(Weaknesses)],
            Notes =
            [
                .. tune.Chosen.SelectMany(PassedChecks), "All values come from seeds that the search did not use.",
                .. result.Challenges.Count > 0 ? DecisionText.NoteOnModelAssumptions(result) : [],
            ],
        };
        if (result.HasUntestedSet) return content;

        string? advised = tune.Overall.Set ?? RankingLeaders.RecommendedByTune(result);
        return content + new AnswerContent
        {
            Verdict = [Answer()],
            Recommended = [.. new[] { advised, InterimSet }.OfType<string>()],
            Evidence = [.. ListEvidence(), result.Drawbacks is [] ? null : new DrawbackSummary(result).Text()],
            Notes = [DecisionText.DefaultMetric(result)],
            Details =
            [
                .. DescribeChoice(tune.Overall), .. HasSeparateFlagsAdvice && tune.FlagsOnly is { } flags
                    ? DescribeChoice(flags) : [],
                .. LimitText.Exclusions(result, tune.Overall.Decision.Ranking),
            ],
        };
    }

    /// <summary>Whether the advice without a release differs from the overall one.</summary>
    private bool HasSeparateFlagsAdvice
    {
        get
        {
            if (OverallAdvisesFlags) return false;
            bool needsMoreThanFlags = tune.Overall.Set is { } set && tune.Find(set).Flags is null;
            return needsMoreThanFlags || (tune.FlagsOnly is { } choice && choice.Set != tune.Overall.Set);
        }
    }

    /// <summary>Whether the overall advice is to change flags.</summary>
    private bool OverallAdvisesFlags =>
        tune.Overall is { Advice: TuneAdvice.Change, Set: { } set } && tune.Find(set).Flags is not null;

    /// <summary>The set that is advised until a release; null for none.</summary>
    private string? InterimSet =>
        HasSeparateFlagsAdvice && tune.FlagsOnly is { } flags && !AdvisesKeepingFlags(flags) ? flags.Set : null;

    /// <summary>The drawback that the conclusion warns of; null for none.</summary>
    public Drawback? WarnedDrawback =>
        tune.Overall is { Advice: TuneAdvice.Change or TuneAdvice.NoSingleWinner, Set: { } set }
        && RankingLeaders.FindMissedExpectation(result, set) is null ? SeriousDrawback(set) : null;

    /// <summary>The chosen sets, without flags that the summary advises against.</summary>
    private IEnumerable<ProposedSet> AdvisedSets =>
        tune.Chosen.Where(proposedSet => proposedSet.Set == tune.Overall.Set || !AdvisesKeepingFlags(tune.FlagsOnly!));

    /// <summary>A row per changed parameter, a column per set; nothing without changes.</summary>
    public IEnumerable<SummaryTable> ParameterTables()
    {
        ProposedSet[] sets = [.. tune.Chosen, .. tune.Proposals.Where(set => !tune.Chosen.Contains(set))];
        string[][] rows =
        [
            .. from change in sets.SelectMany(set => set.Changes).DistinctBy(parameter => parameter.Name)
               orderby change.NeedsRelease
               select (string[])[change.Name, change.Today, .. sets.Select(set =>
                   set.Changes.FirstOrDefault(parameter => parameter.Name == change.Name)?.Value ?? "same")],
        ];
        if (rows.Length == 0) yield break;
        string[] header = ["", $"{tune.Today} (today)", .. sets.Select(proposedSet => proposedSet.Set)];
        yield return new SummaryTable("Parameter values", header, [.. rows, ["needs", "", .. sets.Select(Needs)]], []);

        static string Needs(ProposedSet set) => set switch
        {
            { HasOtherChanges: true } => "other changes too",
            { NeedsRelease: true } => "a release",
            _ => set.Changes.All(change => change.IsFlag) ? "flags only" : "more than flags",
        };
    }

    private RichText Answer()
    {
        TuneChoice choice = tune.Overall;
        if (choice.Set is null)
        {
            return choice.Advice switch
            {
                TuneAdvice.Keep => $"Keep today's values. {SayNoGain(choice, "set")}",
                TuneAdvice.NoneEligible =>
                    "No recommendation: today's values and every set found break a limit or halt.",
                _ => $"No verdict: {WhyNoVerdict(choice)}.",
            };
        }

        ProposedSet set = tune.Find(choice.Set);
        if (choice.Advice is TuneAdvice.Change or TuneAdvice.NoSingleWinner
            && RankingLeaders.FindMissedExpectation(result, set.Set) is { } missed)
        {
            return $"Not recommended yet: the leading set, {set.Set}, misses the expectation on {missed.Metric} "
                + Invariant($"in {missed.Runs} of {Count(missed.OfRuns, "run")}.");
        }

        RichText warning = Warning();
        string advice = result.MayBeBest(set.Set) ? "Recommended: " : "Leading, despite its problems: ";
        return (choice.Advice is TuneAdvice.Change ? advice : "")
            + Sentence(choice, SetDescriptions.ListChanges(set)) + warning;
    }

    /// <summary>The sentence that advises on a set, with the gain or the broken limit behind it.</summary>
    private RichText Sentence(TuneChoice choice, string name)
    {
        Contrast? gain = Gain(choice);
        Contrast? cost = choice.VersusToday.FirstOrDefault(contrast => contrast.IsCost && !contrast.IsMedianAgainstMean)
            ?? SeriousDrawback(choice.Set!)?.Contrast;
        RichText reason = choice.Decision.PlaceOf(tune.Today).Place switch
        {
            SetPlace.Halts => " Today's values halt.",
            SetPlace.SealsIncorrectly => " Today's values seal incorrect results.",
            SetPlace.BreaksLimit => " Today's values break a limit.",
            _ when gain is null => "",
            _ => (gain.IsOfMostRuns ? " It typically " : " It ") + Effect(gain, hasAmount: false)
                + Say($"{Where(gain)}: {ValueOf(gain, gain.Set)}, vs {ValueOf(gain, gain.Reference)} today."),
        };
        return choice.Advice switch
        {
            TuneAdvice.Change => Say($"{name}.{reason}"),
            TuneAdvice.NoSingleWinner => Say($"No single winner, but prefer {name} to today's values.{reason}"),
            TuneAdvice.TradeOff when gain is null =>
                $"Trade-off: {name} has both gains and costs vs today's values.",
            TuneAdvice.TradeOff => Say($"Trade-off: {name} {Effect(gain, hasAmount: false)}{Where(gain)} but ")
                + (cost is null ? "not both typically and on average."
                    : Say($"{Effect(cost, hasAmount: false)}{Where(cost)}.")),
            _ => $"No verdict on {name}: {WhyNoVerdict(choice)}.",
        };

        string Where(Contrast contrast) => MetricFormatter.Under(contrast.Condition, result);
    }

    private RichText ValueOf(Contrast contrast, string set) =>
        new ResultCells(result).Words(contrast.Metric, set, contrast.Condition);

    /// <summary>Why there is no verdict, with any advice to add seeds, because a search prints such advice nowhere
    /// else.</summary>
    private string WhyNoVerdict(TuneChoice choice)
    {
        bool isConfirmed = choice.Decision.PlaceOf(choice.Set ?? tune.Today).Place is not SetPlace.LimitUnconfirmed;
        NoVerdict why = isConfirmed ? NoVerdict.Find(result, choice.Decision, choice.VersusToday)
            : new(OpenReason.UnconfirmedLimit, Change: null, choice.Set ?? tune.Today);
        NoVerdictText text = new(result, why, set => set);
        return why.NeedsSeeds ? $"{text.Statement()}; {text.Advice}" : text.Statement();
    }

    /// <summary>
    /// The proposed set's largest gain over the baseline, under any condition. If the same metric also improves in the
    /// base case, returns that comparison instead.
    /// </summary>
    public static Contrast? Gain(TuneChoice choice)
    {
        Contrast[] gains = [.. choice.VersusToday.Where(contrast => contrast.IsGain && !contrast.IsMedianAgainstMean)];
        if (gains is not [var largest, ..]) return choice.VersusToday.FirstOrDefault(TuneEvaluation.MayGain);
        return Array.Find(gains, gain => gain.Metric == largest.Metric && gain.Condition is VariantComparison.BaseCase)
            ?? largest;
    }

    private Drawback? SeriousDrawback(string set) => result.Drawbacks
        .Where(drawback => drawback.IsSerious && drawback.Contrast.Set == set)
        .OrderByDescending(drawback => drawback.IsOffSchedule).FirstOrDefault();

    /// <summary>
    /// A drawback serious enough for the report's conclusion: more failures, or epochs that miss their schedule.
    /// </summary>
    private RichText Warning() => WarnedDrawback switch
    {
        { IsOffSchedule: true, Contrast: { SetValue: { } error } worse } =>
            Say($" Drawback: epochs end {ValueOf(worse, worse.Set)} {(error < 0 ? "early" : "late")}")
                + $"{MetricFormatter.Under(worse.Condition, result)}.",
        { Contrast: var worse } =>
            Say($" Drawback: it {Effect(worse, hasAmount: false)}{MetricFormatter.Under(worse.Condition, result)}, ")
                + Say($"from {ValueOf(worse, worse.Reference)} to {ValueOf(worse, worse.Set)}."),
        null => "",
    };

    private string SayNoGain(TuneChoice choice, string what) => $"No {what} that the search tried is shown to beat them"
        + (choice.Decision.Ranking.Any(set => set.Place is SetPlace.BreaksLimit or SetPlace.LimitUnconfirmed)
            ? " within the limits." : ".");

    private IEnumerable<RichText> ListEvidence()
    {
        foreach (string line in Caveats(tune.Overall)) yield return line;
        if (OverallAdvisesFlags && tune.SearchedConstants)
            yield return "With a release: no change of a constant is shown to do better.";
        if (!HasSeparateFlagsAdvice) yield break;
        bool changesNonFlags = tune.Overall.Set is { } best && tune.Find(best) is { NeedsRelease: false } chosen
            && chosen.Changes.Any(change => !change.IsFlag);
        if (changesNonFlags && tune.FlagsOnly is null) yield break;
        yield return (changesNonFlags ? "With flags alone: " : "Without a release: ")
            + AdviseWithoutRelease(tune.FlagsOnly);
        foreach (string line in tune.FlagsOnly is { } flags ? Caveats(flags) : []) yield return line;
    }

    private RichText AdviseWithoutRelease(TuneChoice? choice) => choice switch
    {
        null => "keep today's flags. The ranges include no flag.",
        { Advice: TuneAdvice.Keep } => $"keep today's flags. {SayNoGain(choice, "combination")}",
        { Advice: TuneAdvice.NoneEligible } => "today's flags and every combination found break a limit or halt.",
        { Set: null } => $"{WhyNoVerdict(choice)}.",
        _ when AdvisesKeepingFlags(choice) =>
            Say($"keep today's flags. {Sentence(choice, choice.Set + SymptomText.Caveat(result, choice.Set))}"),
        _ => Sentence(choice,
            SetDescriptions.ListChanges(tune.Find(choice.Set)) + SymptomText.Caveat(result, choice.Set)),
    };

    private bool AdvisesKeepingFlags(TuneChoice choice) => choice.Advice is TuneAdvice.TradeOff
        or TuneAdvice.Inconclusive
        && choice.Decision.PlaceOf(tune.Today).Place < SetPlace.BreaksLimit;

    /// <summary>The chosen set's name and its gain, which the key table repeats.</summary>
    private IEnumerable<RichText> DescribeChoice(TuneChoice choice)
    {
        if (choice.Set is null) yield break;
        RichText sentence = $"This is {choice.Set}";
        if (Gain(choice) is { Difference: not null } gain)
        {
            string condition = MetricFormatter.Under(gain.Condition, result);
            string advice = NoVerdictText.Hint(gain) is { } hint ? $"; {Word(gain)}: {hint}" : "";
            sentence += Say(
                $": {LabelOf(gain)} {ContrastText.Values(gain)}{condition} ({DescribeDifference(gain)}{advice})");
        }

        yield return sentence + ".";
        if (choice.Advice is TuneAdvice.NoSingleWinner)
        {
            yield return $"No eligible set beats {Joined(choice.Decision.SetsAt(SetPlace.Unbeaten), "or")}; "
                + "the tables show how they differ.";
        }
    }

    private IEnumerable<string> Caveats(TuneChoice choice)
    {
        if (choice.Set is null) yield break;
        ProposedSet set = tune.Find(choice.Set);
        string[] ties = [.. choice.Decision.Frontrunners.Where(winner => winner != set.Set)];
        if (ties.Length > 0 && ties.Length < choice.Decision.Frontrunners.Count)
        {
            yield return choice.Decision.AreEquivalent ? $"{set.Set} is equivalent to {Joined(ties, "and")}."
                : $"{set.Set} is not yet separated from {Joined(ties, "or")}.";
        }

        if (choice.Advice is TuneAdvice.Change && RankingLeaders.FindMissedExpectation(result, set.Set) is null
            && set.Flags is { } flags)
            yield return $"Flags: {flags}";
        if (set.NeedsRelease && set.Changes.Any(parameter => parameter.IsFlag))
            yield return $"Do not set the flags of {set.Set} before the release: they were confirmed only with it.";
    }

    /// <summary>Says if a set is fragile: one step in a parameter makes it clearly worse, or a model variant beats
    /// it.</summary>
    private static IEnumerable<RichText> Weaknesses(ProposedSet set)
    {
        if (set.WorstStep is { } step && (step.IsRuledOut || !step.IsWithinMargin))
        {
            RichText effect = step switch
            {
                { IsRuledOut: true } => Invariant($"most of {step.Seeds} runs break a limit or halt."),
                { Loss: { } loss } => Say($"{MetricCatalogue.Named(step.Metric).DisplayName} is "
                    + $"{new MetricFormatter(step.Metric, [], loss).FormatDifferenceSize(loss)} worse (mean "
                    + $"of {step.Seeds} seeds)."),
                _ => "some runs halt or end too early.",
            };
            yield return $"Drawback of {set.Set}: one step away, at {step.Parameter} {step.Value}, " + effect;
        }

        if (set.Variants is { Unbeaten.Count: 0 } variants)
            yield return $"Drawback of {set.Set}: it {RobustnessText.DescribeLosses(variants, set.Set)}.";
    }

    private IEnumerable<string> PassedChecks(ProposedSet set)
    {
        List<string> passed = [];
        if (set.WorstStep is { IsRuledOut: false, IsWithinMargin: true } step)
            passed.Add(Invariant($"one step in any parameter stays within the margin ({step.Seeds} seeds)"));
        if (set.Variants is { Robust.Count: > 0 } variants)
        {
            passed.Add($"in the base case, none of {Count(variants.DistinctCases - 1, "model variant")} rules it out "
                + $"or favours {tune.Today}");
        }

        if (passed.Count > 0) yield return $"Robustness of {set.Set}: {string.Join("; ", passed)}.";
    }

    private string[] WarnOfRangeEnds() =>
        tune.Chosen.SelectMany(set => set.AtRangeEnd).Distinct().ToArray() is [_, ..] names
            ? [$"Better values may lie beyond the end of the range in {Joined(names, "and")}."]
            : [];
}
