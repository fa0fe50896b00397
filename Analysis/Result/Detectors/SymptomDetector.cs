using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>Why blocks were sealed without approvals.</summary>
internal enum UnverifiedCause : byte
{
    EmergencySealing,
    NoApprovalsRequired,
}

/// <summary>Turns the symptoms of each set and condition into findings.</summary>
internal static class SymptomDetector
{
    /// <param name="inArms">The symptom in the arms of an upgrade, where it can also name strata and the window. Their
    /// sets and conditions are not searched again.</param>
    public static IEnumerable<Finding> Detect(ScenarioResult result, SymptomKind kind,
        IEnumerable<Finding>? inArms = null)
    {
        Finding[] known = [.. inArms ?? []];
        HashSet<FindingScope> coveredScopes = [.. known.Select(found => result.ScopeInSamples(found.Scope))];
        return known.Concat(SamplesWith(result, kind).Where(entry => !coveredScopes.Contains(entry.Sample.Scope))
            .Select(entry => Detect(entry.Sample, entry.Symptom)));
    }

    public static IEnumerable<(ScopedRuns Sample, SharedSymptom Symptom)> SamplesWith(ScenarioResult result,
        SymptomKind kind) =>
        from sample in result.Samples
        from symptom in sample.Symptoms
        where symptom.Kind == kind
        select (sample, symptom);

    /// <summary>The finding of a sample's symptom, with the count and value that its kind has.</summary>
    public static Finding Detect(ScopedRuns sample, SharedSymptom symptom)
    {
        bool hasCause = symptom.Kind is SymptomKind.EpochFallback
            || (!symptom.IsConsequence && symptom.ByRun.Any(runSymptom => runSymptom.Cause is not null));
        AffectedRun[] runs = !hasCause ? AffectedRun.ListWith(symptom)
            : [.. symptom.ByRun.Select(runSymptom => AffectedRun.Of(runSymptom).BlockedBy(runSymptom.Cause))];
        if (symptom.Kind is SymptomKind.UnverifiedSeals)
            runs = [.. runs.Zip(symptom.Runs, (run, record) => run with { OwnCauses = [.. WhyUnverified(record)] })];
        return FindingRuns.Of(sample, runs, EvidenceOf(symptom)) with
        {
            Symptom = symptom.Kind,
            FollowsDivergence = symptom.FollowsDivergence,
            IsExplained = symptom.IsConsequence,
            IsConsequence =
                symptom.IsConsequence && (symptom.Kind is SymptomKind.CrashLoop || runs.All(run => run.IsHalted)),
        };
    }

    private static FindingEvidence EvidenceOf(SharedSymptom symptom)
    {
        double largest = symptom.Worst.Size?.Value ?? 0;
        int nodeCount = symptom.ByRun.Sum(runSymptom => runSymptom.Nodes.Count);
        return symptom.Kind switch
        {
            SymptomKind.UnsealedTransactions or SymptomKind.FailedScripts => new() { Value = largest },
            SymptomKind.CrashLoop => new()
            {
                Count = nodeCount,
                Value = largest,
                Cause = JsonName.Of(CrashLoops.MainCause(symptom.Worst.Run)),
            },
            SymptomKind.StuckNodes => new() { Count = nodeCount },
            SymptomKind.NodesBehind => new() { Count = nodeCount, Value = largest },
            SymptomKind.UnverifiedSeals => new()
            {
                Count = symptom.ByRun.Sum(runSymptom => (int)runSymptom.Size!.Value.Value),
                Value = symptom.ByRun.Average(runSymptom => (int)runSymptom.Size!.Value.Value),
            },
            _ => new(),
        };
    }

    private static IEnumerable<FindingCause> WhyUnverified(Measurement run)
    {
        double emergency = run[PipelineMetrics.EmergencySeals.Name] ?? 0;
        if (emergency > 0) yield return CauseOf(UnverifiedCause.EmergencySealing);
        if (HealthIndicators.HealthOf(run).UnverifiedSeals > emergency)
            yield return CauseOf(UnverifiedCause.NoApprovalsRequired);

        FindingCause CauseOf(UnverifiedCause cause) => new(JsonName.Of(cause), 1, run.Key, Block: null, Nodes: []);
    }
}
