using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.RichText;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Turns the symptoms of each set and condition into findings.</summary>
internal static class SymptomFindings
{
    /// <summary>A detector for a kind of symptom.</summary>
    /// <param name="detectInArms">Detects the symptom in the arms of an upgrade, where it can also name strata and the
    /// window. Where it finds the symptom in a set and condition, the general detector skips that set and
    /// condition.</param>
    public static Func<ScenarioResult, IEnumerable<Occurrence>> Detect(
        SymptomKind kind, Func<ScenarioResult, IEnumerable<Occurrence>>? detectInArms = null) => result =>
    {
        Occurrence[] inArms = [.. detectInArms?.Invoke(result) ?? []];
        HashSet<FindingScope> coveredScopes = [.. inArms.Select(occurrence => result.ScopeInSamples(occurrence.Scope))];
        return inArms.Concat(SamplesWith(result, kind).Where(entry => !coveredScopes.Contains(entry.Sample.Scope))
            .Select(entry => Detect(entry.Sample, entry.Symptom)));
    };

    public static RichText SayUnsealed(FindingText text) =>
        SayShare(text, UnsealedText.Predicate(text.Occurrences.SelectMany(occurrence => occurrence.Runs)));

    public static RichText UnsealedClause(Occurrence[] occurrences) => ProblemLabels.LargestShare(occurrences)
        + $" of transactions {UnsealedText.Predicate(occurrences.SelectMany(occurrence => occurrence.Runs))}";

    public static RichText FailedScriptsClause(IEnumerable<Occurrence> occurrences) =>
        ProblemLabels.LargestShare([.. occurrences]) + " of scripts failed in the worst two minutes";

    /// <summary>Opens with the largest share, as in <c>Up to 74% of transactions were not sealed</c>.</summary>
    public static RichText SayShare(FindingText text, string predicate)
    {
        // A share that all occurrences have is in the opening, and need not be repeated as their detail.
        bool isDetailShared = text.Occurrences.All(occurrence => Equals(occurrence.Detail, text.Occurrences[0].Detail));
        FindingText places =
            text.ForOnly(text.Occurrences.Select(occurrence => isDetailShared ? occurrence with { Detail = null }
                : occurrence));
        string upTo = text.Occurrences.Sum(occurrence => occurrence.Evidence.Runs) > 1 ? "Up to " : "";
        double largest = text.Occurrences.Max(occurrence => occurrence.Evidence.Value!.Value);
        return places.SentenceWithRuns(upTo + Say($"{MetricFormatter.Percent(largest)} of transactions {predicate}"));
    }

    /// <summary>Says whether epoch fallback mode ended in the affected runs; null if some run did not store
    /// that.</summary>
    public static Sequel? EndOfFallback(Occurrence[] occurrences)
    {
        Measurement[] runs = [.. occurrences.SelectMany(occurrence => occurrence.Runs)];
        int ended = runs.Count(run => run.Health?.FallbackSeconds is { Censoring: Statistics.CensoringKind.None });
        if (runs.Any(run => run.Health?.FallbackSeconds is null)) return null;
        if (ended == 0) return Sequel.Ending("did not end");
        return Sequel.Ending(ended == runs.Length ? "later ended" : $"ended in {Count(ended, "run")}");
    }

    /// <summary>Names a failed DKG as the cause of epoch fallback mode; null unless one failed in each run. Halted runs
    /// do not count, as a halt causes both.</summary>
    public static string? BlameFailedDkg(Occurrence[] occurrences)
    {
        bool isAlwaysDkg = occurrences.All(found => found.Runs.Count > 0 && found.Runs.All(FellBackAfterFailedDkg));
        return isAlwaysDkg ? ", because the DKG failed" : null;
    }

    private static bool FellBackAfterFailedDkg(Measurement run) => run[Metrics.EpochMetrics.DkgSuccess.Name] < 1
        && !RunDelays.HasForkedOrHalted(run)
        && Symptoms.Detect(run).Any(symptom => symptom.Cause?.Cause is StallCause.EpochFallback);

    public static RichText SayCrashLoops(FindingText text) =>
        text.SentenceWithRuns(MetricFormatter
            .Capitalized(CrashText.Clause(text.Occurrences.SelectMany(occurrence => occurrence.Runs))));

    public static IEnumerable<(ScopedRuns Sample, SharedSymptom Symptom)> SamplesWith(ScenarioResult result,
        SymptomKind kind) =>
        from sample in result.Samples
        from symptom in sample.Symptoms
        where symptom.Kind == kind
        select (sample, symptom);

    /// <summary>The occurrence of a sample's symptom, with the count, value and detail that its kind has.</summary>
    public static Occurrence Detect(ScopedRuns sample, SharedSymptom symptom)
    {
        ILookup<RunKey, Blocker?> causes =
            symptom.ByRun.ToLookup(runSymptom => runSymptom.Run.Key, runSymptom => runSymptom.Cause);
        bool hasCause = !symptom.IsConsequence && symptom.ByRun.Any(runSymptom => runSymptom.Cause is not null);
        Occurrence found = new(sample.Scope, new(symptom.ByRun.Count, symptom.SampleSize))
        {
            AffectsRun = run => causes.Contains(run.Key),
            BlockerIn = hasCause ? run => causes[run.Key].First() : null,
            FollowsDivergence = symptom.FollowsDivergence,
            IsExplained = symptom.IsConsequence,
            IsConsequence = symptom.IsConsequence
                && (symptom.Kind is SymptomKind.CrashLoop
                    || symptom.ByRun.All(runSymptom => Harm.Halt.IsIn(runSymptom.Run))),
        };
        double largest = symptom.Worst.Size?.Value ?? 0;
        int nodeCount = symptom.ByRun.Sum(runSymptom => runSymptom.Nodes.Count);
        string upTo = symptom.ByRun.Count > 1 ? "up to " : "";
        string[] names = [.. symptom.ByRun.SelectMany(runSymptom => runSymptom.Nodes).Distinct()];
        int mostNodesInRun = symptom.ByRun.Max(runSymptom => runSymptom.Nodes.Count);
        string nodesText = names.Length is 1 or 2 && mostNodesInRun == names.Length ? Joined(names, "and")
            : $"{(mostNodesInRun > 1 ? upTo : "")}{Count(mostNodesInRun, "node")}, such as {names.FirstOrDefault()}";
        return symptom.Kind switch
        {
            SymptomKind.UnsealedTransactions or SymptomKind.FailedScripts =>
                WithEvidence(count: null, largest, upTo + MetricFormatter.Percent(largest)),
            SymptomKind.CrashLoop =>
                WithEvidence(nodeCount, largest, CrashText.DescribeWorstRun(symptom),
                    NameOf(CrashLoops.MainCause(symptom.Worst.Run))),
            SymptomKind.StuckNodes => WithEvidence(nodeCount, value: null, nodesText),
            SymptomKind.NodesBehind =>
                WithEvidence(nodeCount, largest, $"{nodesText}, by {upTo}{Count((int)largest, "block")}"),
            SymptomKind.UnverifiedSeals =>
                WithUnverifiedSeals([.. symptom.ByRun.Select(runSymptom => (int)runSymptom.Size!.Value.Value)]),
            _ => found,
        };

        Occurrence WithEvidence(int? count, double? value, RichText detail, string? cause = null) => found with
        {
            Evidence = found.Evidence with { Count = count, Value = value, Cause = cause },
            Detail = detail,
        };

        Occurrence WithUnverifiedSeals(int[] blocks) => WithEvidence(blocks.Sum(), blocks.Average(),
            Count((int)Math.Round(blocks.Average()), "block") + (blocks.Length > 1 ? " per run" : "")
            + WhyUnverified(sample.Runs));
    }

    private static string WhyUnverified(IReadOnlyList<Measurement> runs)
    {
        const string ByEmergency = ", by emergency sealing";
        const string NoneRequired = "as leaders required no approvals";
        double emergency = runs.Sum(run => run[Metrics.PipelineMetrics.EmergencySeals.Name] ?? 0);
        double unverified = runs.Sum(run => Metrics.HealthIndicators.HealthOf(run).UnverifiedSeals);
        if (unverified <= emergency) return ByEmergency;
        return emergency > 0 ? $"{ByEmergency} or {NoneRequired}" : $", {NoneRequired}";
    }
}
