using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>Finds the plans of a scenario's stored runs, one version of the scenario at a time.</summary>
/// <param name="name">The scenario's name in its file.</param>
internal sealed class PlanSearch(StoredBuild build, StoredScenarioFiles files, OlderNames names, string name)
{
    private readonly HashSet<string?> usedFiles = [];
    private readonly List<StoredPlan> plans = [.. build.Plans.Where(plan => plan.Name == name)];

    /// <summary>
    /// The likeliest remaining version that has some of the runs; null if none does. A later candidate replaces a match
    /// only if it has the same runs and more. Stored strata are never replaced by newly planned ones.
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
            if (covered.Count < wanted.Count && best is not { Stored: not null, IsStratified: true }
                && StoredScenarioFiles.OrNothing(() => PlannedAgain(file, named)) is { } found)
                Offer(found.Digests, () => found, winsTie: false);
            isGiven = best is not null && ReferenceEquals(file, files.Given);
            if (isGiven || covered.Count == wanted.Count) break;
        }

        // The file of these plans was edited or removed.
        foreach (StoredPlan plan in plans)
        {
            if (best?.Stored is null && (!isGiven || best!.IsStratified)) OfferStored(plan, source: null);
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
            if ((winsTie ? offered.IsSupersetOf(covered) : offered.IsProperSupersetOf(covered))
                && StoredScenarioFiles.OrNothing(load) is { } scenario) (best, covered) = (scenario, offered);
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
