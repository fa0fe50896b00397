using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>A kind of symptom in the runs of one set under one condition.</summary>
/// <param name="OnlyRival">The one set with which it is compared; null for all.</param>
internal sealed record ScopedSymptom(FindingScope Scope, SharedSymptom Symptom, string? OnlyRival = null);

/// <summary>Compares the symptoms of a result's sets, such as halts, stalls and lost transactions, to say whether a set
/// may be called best. A symptom counts against a set only if a rival avoids it.</summary>
internal static class SetSymptoms
{
    extension(ScenarioResult result)
    {
        /// <summary>A set's symptoms under all conditions, most severe first.</summary>
        public IEnumerable<ScopedSymptom> SymptomsOf(string set) =>
            from sample in result.SamplesOf(set)
            from symptom in sample.Symptoms
            orderby symptom.Kind
            select new ScopedSymptom(sample.Scope, symptom);

        /// <summary>Whether no rival avoids a symptom.</summary>
        public bool AllSetsHave(ScopedSymptom symptom) => !result.SetsThatAvoid(symptom).Any();

        /// <summary>The rivals that avoid a symptom under the same condition: they have it at most half as often, or
        /// less than half as badly, and the value behind it is clearly better with them.</summary>
        public IEnumerable<string> SetsThatAvoid(ScopedSymptom symptom) =>
            from rival in result.Samples
            where rival.Scope with { Set = null } == symptom.Scope with { Set = null }
            where IsRival(result, rival.Scope.Set, symptom.Scope.Set)
            where symptom.OnlyRival is null || rival.Scope.Set == symptom.OnlyRival
            where !rival.Symptoms.Any(theirs => IsAsBad(theirs, symptom.Symptom) || MayHide(theirs, symptom.Symptom))
            where !SymptomValues.AreAlmostAsBad(rival.Runs, symptom.Symptom)
            select rival.Scope.Set!;

        /// <summary>A set's symptoms that a rival lacks. With any, the set may lead, but is never called best.
        /// </summary>
        public IEnumerable<ScopedSymptom> AvoidableSymptomsOf(string set) =>
            result.SymptomsOf(set).Concat(SealsUnverifiedUnlikeBaseline(result, set))
                .Where(scopedSymptom => !scopedSymptom.Symptom.IsImplied && !result.AllSetsHave(scopedSymptom));

        /// <summary>Whether a set that ranks first may be called best, or better than another.</summary>
        public bool MayBeBest(string set) => !result.AvoidableSymptomsOf(set).Any() && !result.LosesMore(set);

        /// <summary>Whether significantly more of a set's transactions are refused or lost than of a rival that one
        /// could choose instead. Losses relieve the later stages, and so flatter the set's latencies.</summary>
        public bool LosesMore(string set) => result.SamplesOf(set).Any(sample => result.LosesMoreIn(sample));

        /// <summary>Whether a set loses significantly more transactions than a rival under one condition.</summary>
        public bool LosesMoreIn(ScopedRuns sample) => ExcessLosses(result, sample).Any(excess => excess.IsSignificant);

        /// <summary>Whether a set's mean loss is over twice such a rival's, significantly or not. A loss in few runs is
        /// never significant, however large it is.</summary>
        public bool MayLoseMore(string set) => result.SamplesOf(set)
            .Any(sample => ExcessLosses(result, sample).Any(excess => excess.IsOverTwice));
    }

    /// <summary>A set's usual unverified seals, where fewer of its baseline's nodes skip approvals. They are no symptom
    /// of its runs, but the time that they save must not make it best.</summary>
    private static IEnumerable<ScopedSymptom> SealsUnverifiedUnlikeBaseline(ScenarioResult result, string set) =>
        from sample in result.SamplesOf(set)
        let share = UsualShareIn(sample)
        from baseline in result.SamplesOf(result.Sets[0])
        where baseline.Scope with { Set = set } == sample.Scope
        where UsualShareIn(baseline).Least < share.Least || UsualShareIn(baseline).Most < share.Most
        let seals = sample.Runs.Select(run =>
            new RunSymptom(SymptomKind.UnverifiedSeals, run, run[PipelineMetrics.UnverifiedSeals.Name]))
        from symptom in Symptoms.GroupByKind(seals.Where(found => found.Size?.Value > 0), sample.Runs.Count)
        select new ScopedSymptom(sample.Scope, symptom, OnlyRival: baseline.Scope.Set);

    private static (long Least, long Most) UsualShareIn(ScopedRuns sample) =>
        sample.Runs.Select(run => run.UsualShareWithoutApprovals).DefaultIfEmpty().Max();

    /// <summary>Whether a set's symptoms are compared with another's. A set that is ruled out is no rival of one that
    /// is not, except for the current set of a search, which the network runs until a proposal replaces it.</summary>
    private static bool IsRival(ScenarioResult result, string? rival, string? set)
    {
        return !IsRuledOut(rival) || IsRuledOut(set) || rival == result.Tune?.Today;

        bool IsRuledOut(string? name) =>
            result.Decision?.Ranking.FirstOrDefault(placedSet => placedSet.Set == name) is { IsRuledOut: true };
    }

    /// <summary>Whether a rival halts or forks at least as often as a set has a lesser symptom, and so does not prove
    /// that avoidable. <see cref="SymptomKind"/> lists the most severe first.</summary>
    private static bool MayHide(SharedSymptom severe, SharedSymptom lesser) =>
        severe.Kind is SymptomKind.Fork or SymptomKind.Halt && severe.Kind < lesser.Kind
        && (long)severe.ByRun.Count * lesser.SampleSize >= (long)lesser.ByRun.Count * severe.SampleSize;

    /// <summary>The comparisons with each alternative whose mean excess is beyond the margin.</summary>
    private static IEnumerable<ExcessLoss> ExcessLosses(ScenarioResult result, ScopedRuns sample) =>
        ExcessLoss.Find(result.Samples, sample).Where(excess => IsFairRivalInLosses(result, excess.Rival));

    /// <summary>Whether a rival is eligible, and its runs neither halt nor end stuck. In a halt, transactions stay
    /// under way instead of being lost, so a rival would gain by halting.</summary>
    private static bool IsFairRivalInLosses(ScenarioResult result, ScopedRuns rival) =>
        !rival.Symptoms.Any(symptom => symptom.Kind is SymptomKind.Halt or SymptomKind.Fork)
        && !rival.Runs.Any(EndsStuck)
        && result.Decision?.Ranking.FirstOrDefault(
            placedSet => placedSet.Set == rival.Scope.Set) is not { IsEligible: false };

    /// <summary>Whether transactions still wait for a stopped stage or access node when the run ends.</summary>
    private static bool EndsStuck(Measurement run) => RunStalls.FindAll(run)
        .Any(stall => stall.IsOpen && stall.IsOutage)
        || (run.Disruptions ?? []).Any(disruption =>
            disruption is { Stage: StalledStage.Clients, During.Until: null }
                && disruption.Held.TotalSeconds >= Stall.OutageSeconds);

    /// <summary>Whether a rival has the same symptom, and halves neither its frequency nor its size. The factor is a
    /// convention, so that a run or two more do not count against a set.</summary>
    private static bool IsAsBad(SharedSymptom theirs, SharedSymptom own)
    {
        if (theirs.Kind != own.Kind) return false;
        bool isOverHalfAsFrequent =
            2L * theirs.ByRun.Count * own.SampleSize > (long)own.ByRun.Count * theirs.SampleSize;
        // A censored size may be larger than it shows, so the rival's counts at its highest.
        bool isUnderHalfAsLarge = 2 * theirs.Worst.Size?.Magnitude.High < own.Worst.Size?.Magnitude.Value;
        return isOverHalfAsFrequent && !isUnderHalfAsLarge;
    }
}
