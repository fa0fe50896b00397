using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>Looks up and regroups a result's samples.</summary>
internal static class SampleLookups
{
    private static readonly ListIndex<SampleOutcomes, FindingScope> OutcomesByScope = new(sample => sample.Scope);

    extension(ScenarioResult result)
    {
        /// <summary>What happened in a set and condition; null if it has no runs.</summary>
        public SampleOutcomes? OutcomesOf(FindingScope scope) =>
            OutcomesByScope.Find(result.Outcomes, scope).FirstOrDefault();

        /// <summary>A set's samples under a condition: one, unless its seeds are stratified.</summary>
        public IEnumerable<ScopedRuns> SamplesUnder(string set, string condition) =>
            result.SamplesOf(set).Where(sample => (sample.Scope.Condition ?? result.Conditions[0]) == condition);

        public Measurement[] RunsOf(string set, string condition) =>
            [.. result.SamplesUnder(set, condition).SelectMany(sample => sample.Runs)];

        /// <summary>The divergence rates of a set and condition; null for none. A grid's sets go by their arms'
        /// names.</summary>
        public DivergenceArm? FindArm(FindingScope scope) =>
            PrintedRates.ArmOf(result, scope.Set!, scope.Condition ?? result.Conditions[0])
            ?? result.Divergence?.Arms.FirstOrDefault(arm => arm.Name == scope.Set);

        /// <summary>Replaces each set by its group, and pools the runs of each group.</summary>
        /// <param name="groupOf">The name of a set's group; null to drop the set.</param>
        public ScenarioResult MergeSets(Func<string, string?> groupOf) => result with
        {
            Sets = [.. result.Sets.Select(groupOf).OfType<string>().Distinct()],
            Samples =
            [
                .. from sample in result.Samples
                   group sample by sample.Scope with { Set = groupOf(sample.Scope.Set!) } into same
                   where same.Key.Set is not null
                   select new ScopedRuns(same.Key, [.. same.SelectMany(sample => sample.Runs)]),
            ],
        };
    }
}
