using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>Finds the plans behind another build's runs of a scenario. The scenario may have been edited between runs,
/// so each call yields one version of it.</summary>
/// <remarks>A candidate is a stored plan, or a scenario file that is planned again. It covers the runs whose trace
/// digests it has.</remarks>
internal sealed class PlanSearch(StoredBuild build, StoredScenarioFiles files, OlderNames names, string name)
{
    private readonly HashSet<string?> usedFiles = [];
    private readonly List<StoredPlan> plans = [.. build.Plans.Where(plan => plan.Name == name)];

    /// <summary>
    /// The likeliest remaining version that has some of the runs; null if none does. A later candidate replaces the
    /// best only if it covers the same runs and more. A rare-cause study's stored strata are never replaced by newly
    /// planned ones.
    /// </summary>
    /// <param name="named">Stored runs of the scenario, in the base case and in any variants.</param>
    public StoredScenario? Next(IReadOnlyList<Measurement> named)
    {
        HashSet<string?> wanted = new(named.Select(run => run.Digest));
        (StoredScenario? best, HashSet<string> covered, bool isGiven) = (null, [], false);
        foreach (ScenarioFile file in
            files.All.Where(scenarioFile => !usedFiles.Contains(scenarioFile.Name) && HasScenario(scenarioFile)))
        {
            foreach (StoredPlan plan in plans.Where(plan => plan.Matches(file))) OfferStored(plan, file.Name);
            bool hasStoredStrata = best is { Stored: not null, IsStratified: true };
            if (covered.Count < wanted.Count && !hasStoredStrata
                && StoredScenarioFiles.OrNothing(() => PlannedAgain(file, named)) is { } found)
                Offer(found.Digests, () => found, winsTie: false);
            isGiven = best is not null && ReferenceEquals(file, files.Given);
            if (isGiven || covered.Count == wanted.Count) break;
        }

        // Try the plans whose file was edited or removed. The user's own file wins, unless only a plan has the strata.
        foreach (StoredPlan plan in plans)
        {
            bool isSettled = best?.Stored is not null || (isGiven && !best!.IsStratified);
            if (!isSettled) OfferStored(plan, source: null);
        }

        usedFiles.Add(best?.Source);
        if (best?.Stored is { } used) plans.Remove(used);
        return best;

        void OfferStored(StoredPlan plan, string? source) => Offer(
            plan.Ids().Select(run => build.RecordOf(run.Id)?.Digest).OfType<string>(),
            () => new StoredScenario(build, plan.Load(), name, named, _ => plan.Ids())
            {
                Stored = plan,
                Source = source,
            }, winsTie: best is { Stored: null } && best.HasOtherStrataThan(plan));

        void Offer(IEnumerable<string> digests, Func<StoredScenario> load, bool winsTie)
        {
            HashSet<string> offered = new(digests.Where(wanted.Contains));
            bool isBetter = winsTie ? offered.IsSupersetOf(covered) : offered.IsProperSupersetOf(covered);
            if (isBetter && StoredScenarioFiles.OrNothing(load) is { } scenario) (best, covered) = (scenario, offered);
        }
    }

    /// <summary>Whether a file that has not been used yet has a set of this name in the scenario.</summary>
    public bool HasFileWith(string set) => files.All.Where(file => !usedFiles.Contains(file.Name))
        .SelectMany(file => file.Scenarios).Where(scenario => scenario.Name == name)
        .Any(scenario => scenario.Sets.Any(parameterSet => parameterSet.Name == set));

    private bool HasScenario(ScenarioFile file) => file.Scenarios.Any(scenario => scenario.Name == name);

    private StoredScenario PlannedAgain(ScenarioFile file, IReadOnlyList<Measurement> named)
    {
        // 'sensitivity' and 'robustness' simulate variants that the file does not list.
        string[] others =
            [.. named.Select(run => run.Key.Scenario).Except(file.Scenarios.Select(scenario => scenario.Name))];
        ScenarioFile whole = others.Length > 0 ? files.With(file, others) ?? file : file;
        return new StoredScenario(build, whole, name, named,
            plan => names.WithOwnRules(file, plan).Concat(RunsByName.Match(build, names, plan)))
        {
            Source = file.Name,
        };
    }
}
