using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Text;

/// <summary>The wording of symptoms, for sentences and table cells.</summary>
internal static class SymptomText
{
    public const string NotStored = "not stored";

    /// <summary>The name of a kind of symptom. For unsealed transactions, it depends on whether the runs sealed them
    /// late or not at all.</summary>
    public static string Noun(params IReadOnlyList<SharedSymptom> same) =>
        same[0].Kind is SymptomKind.UnsealedTransactions
            ? UnsealedText.Noun(same.SelectMany(AffectedRun.ListWith))
            : same[0].Kind.Row().Noun;

    /// <summary>A caveat with a set's worst symptom, such as <c> (but it can halt)</c>, for a sentence that favours the
    /// set.</summary>
    public static string Caveat(ScenarioResult result, string set)
    {
        ScopedSymptom? mostSevere = result.SymptomsOf(set)
            .MinBy(scopedSymptom => (scopedSymptom.Symptom.Kind, -scopedSymptom.Symptom.Count));
        // An upgrade study counts halts within its window, so a second count here could contradict that one.
        if (mostSevere?.Symptom.Kind is SymptomKind.Halt && result.Divergence is not null) return " (but it can halt)";
        if (mostSevere is not null) return $" (but {ClauseWithRuns(result, mostSevere)})";
        return result.LosesMore(set) ? " (but it loses more transactions)" : "";
    }

    /// <summary>What happened, as a clause in lower case: <c>finalization stalled for up to 10 min</c>.</summary>
    public static RichText Clause(SharedSymptom symptom)
    {
        AffectedRun[] runs = AffectedRun.ListWith(symptom);
        CensoredValue size = runs.Select(run => run.Size ?? 0).MaxBy(each => each.Value);
        string upTo = runs.Length > 1 ? "up to " : "";
        return symptom.Kind switch
        {
            SymptomKind.Halt => $"{NameHaltedStage(runs)} halted",
            // The stalls of the four stages, which are adjacent in the enum.
            >= SymptomKind.FinalizationStall and <= SymptomKind.CollectionStall when symptom.IsRecurring =>
                $"{symptom.Kind.Row().Clause} repeatedly",
            >= SymptomKind.FinalizationStall and <= SymptomKind.CollectionStall =>
                Say($"{symptom.Kind.Row().Clause} for "
                    + $"{FormattedValue.Longest(runs.Select(run => run.Size ?? 0))}"),
            SymptomKind.UnsealedTransactions =>
                Say($"{upTo}{MetricFormatter.Percent(size.Value)} of transactions "
                    + $"{UnsealedText.Predicate(runs)}"),
            SymptomKind.FailedScripts =>
                Say($"{upTo}{MetricFormatter.Percent(size.Value)} of scripts failed in the worst two minutes"),
            SymptomKind.Overload => OverloadText.Clause(runs.Select(run => run.Overloads[0])),
            SymptomKind.CrashLoop => CrashText.Clause(runs),
            SymptomKind.NodesBehind => $"nodes fell {upTo}{Count((int)size.Value, "block")} behind",
            _ => symptom.Kind.Row().Clause,
        };
    }

    /// <summary>The clauses of several symptoms, without mere consequences.</summary>
    public static RichText Clauses(IReadOnlyList<SharedSymptom> all) =>
        Joined(all.Where((symptom, i) => i == 0 || !symptom.IsImplied).Select(Clause), "and");

    /// <summary>A clause with its runs and condition: <c>sealing halted in 3 of 4 runs under outage</c>.</summary>
    public static RichText ClauseWithRuns(ScenarioResult result,
        ScopedSymptom scopedSymptom) => Clause(scopedSymptom.Symptom)
        + (scopedSymptom.Symptom.SampleSize > 1
            ? Invariant($" in {scopedSymptom.Symptom.Count} of {scopedSymptom.Symptom.SampleSize} runs") : "")
        + MetricFormatter.Under(scopedSymptom.Scope.Condition ?? result.Conditions[0], result);

    private static string NameHaltedStage(AffectedRun[] runs) =>
        runs.Select(run => run.HaltedStage).Distinct().ToArray() switch
        {
            [StalledStage.Finalization] => "finalization",
            [StalledStage.Sealing] => "sealing",
            _ => "finalization or sealing",
        };
}
