using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>Finds the plans behind another build's runs of a scenario. The scenario may have been edited between runs,
/// so each call yields one version of it.</summary>
/// <remarks>A candidate is a stored plan, or a scenario file that is planned again. It covers the runs whose trace
/// digests it has.</remarks>
internal sealed class PlanSearch(StoredBuild build, StoredScenarioFiles files, OlderNames names, string scenarioName)
{
    private readonly HashSet<string?> usedFiles = [];
    private readonly List<StoredPlan> unusedPlans = [.. build.Plans.Where(plan => plan.Name == scenarioName)];

    /// <summary>
    /// The likeliest remaining version that has some of the runs; null if none does. A later candidate replaces the
    /// best only if it covers the same runs and more. A rare-cause study's stored strata are never replaced by newly
    /// planned ones.
    /// </summary>
    /// <param name="storedRuns">Stored runs of the scenario, in the base case and in any variants.</param>
    public StoredScenario? NextVersion(IReadOnlyList<Measurement> storedRuns)
    {
        HashSet<string?> wantedDigests = new(storedRuns.Select(run => run.Digest));
        (StoredScenario? best, HashSet<string> coveredDigests, bool isUsersFile) = (null, [], false);
        foreach (ScenarioFile file in
            files.All.Where(scenarioFile => !usedFiles.Contains(scenarioFile.Name) && HasScenario(scenarioFile)))
        {
            foreach (StoredPlan plan in unusedPlans.Where(plan => plan.Matches(file))) OfferStored(plan, file.Name);
            bool hasStoredStrata = best is { StoredPlan: not null, IsStratified: true };
            if (coveredDigests.Count < wantedDigests.Count && !hasStoredStrata
                && StoredScenarioFiles.TryRead(() => PlannedAgain(file, storedRuns)) is { } found)
                Offer(found.Digests, () => found, winsTie: false);
            isUsersFile = best is not null && ReferenceEquals(file, files.UsersFile);
            if (isUsersFile || coveredDigests.Count == wantedDigests.Count) break;
        }

        // Try the plans whose file was edited or removed. The user's own file wins, unless only a plan has the strata.
        foreach (StoredPlan plan in unusedPlans)
        {
            bool isSettled = best?.StoredPlan is not null || (isUsersFile && !best!.IsStratified);
            if (!isSettled) OfferStored(plan, source: null);
        }

        usedFiles.Add(best?.SourcePath);
        if (best?.StoredPlan is { } used) unusedPlans.Remove(used);
        return best;

        void OfferStored(StoredPlan plan, string? source) => Offer(
            plan.Ids().Select(run => build.RecordOf(run.Id)?.Digest).OfType<string>(),
            () => new StoredScenario(build, plan.Load(), scenarioName, storedRuns, _ => plan.Ids())
            {
                StoredPlan = plan,
                SourcePath = source,
            }, winsTie: best is { StoredPlan: null } && best.HasOtherStrataThan(plan));

        void Offer(IEnumerable<string> digests, Func<StoredScenario> load, bool winsTie)
        {
            HashSet<string> offered = new(digests.Where(wantedDigests.Contains));
            bool isBetter = winsTie ? offered.IsSupersetOf(coveredDigests) : offered.IsProperSupersetOf(coveredDigests);
            if (isBetter && StoredScenarioFiles.TryRead(load) is { } scenario)
                (best, coveredDigests) = (scenario, offered);
        }
    }

    /// <summary>Whether a file that has not been used yet has a set of this name in the scenario.</summary>
    public bool HasUnusedFileWithSet(string set) => files.All.Where(file => !usedFiles.Contains(file.Name))
        .SelectMany(file => file.Scenarios).Where(scenario => scenario.Name == scenarioName)
        .Any(scenario => scenario.Sets.Any(parameterSet => parameterSet.Name == set));

    private bool HasScenario(ScenarioFile file) => file.Scenarios.Any(scenario => scenario.Name == scenarioName);

    private StoredScenario PlannedAgain(ScenarioFile file, IReadOnlyList<Measurement> storedRuns)
    {
        // 'sensitivity' and 'robustness' simulate variants that the file does not list.
        string[] unlistedVariants =
            [.. storedRuns.Select(run => run.Key.Scenario).Except(file.Scenarios.Select(scenario => scenario.Name))];
        ScenarioFile fileWithVariants =
            unlistedVariants.Length > 0 ? files.WithVariants(file, unlistedVariants) ?? file : file;
        return new StoredScenario(build, fileWithVariants, scenarioName, storedRuns,
            plan => names.MatchRunsWithOwnRules(file, plan).Concat(RunsByName.Match(build, names, plan)))
        {
            SourcePath = file.Name,
        };
    }
}
