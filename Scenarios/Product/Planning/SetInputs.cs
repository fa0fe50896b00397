using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Describes the inputs of a set's runs for all seeds at once, whatever their spelling and names, so that an
/// edit of the scenario can be detected.</summary>
/// <remarks>A run's ID covers only the nodes that its seed drew, so an edit of a small chance may change no ID at all.
/// The description therefore also has the run with all candidates, and the size and candidates of each draw.</remarks>
internal static class SetInputs
{
    /// <summary>Without a seed, a random selector covers all its candidates, and so hides the entries that it may
    /// override. The runs of this many seeds show those.</summary>
    private const ulong ReferenceSeedCount = 20;

    /// <summary>Lines that are equal for two sets if every seed gives them the same run.</summary>
    public static IEnumerable<string> Describe(Scenario scenario, ParameterSet set)
    {
        Scenario effective = scenario.WithSet(set);
        List<string> draws = [];
        List<string> runHashes = [HashRun(effective, set, seed: null, draws)];
        ulong lastSeed = draws.Count == 0 ? 1 : ReferenceSeedCount;
        for (ulong seed = 1; seed <= lastSeed; seed++) runHashes.Add(HashRun(effective, set, seed, draws));
        return runHashes.Concat(draws.Distinct().Order(StringComparer.Ordinal));
    }

    private static string HashRun(Scenario effective, ParameterSet set, ulong? seed, List<string> draws)
    {
        try
        {
            ResolvedScenario resolved = new(effective, seed is { } known ? new KeyedRandom(known) : null, draws);
            return RunId.HashInputs(Plan.CreateSpec(effective, set, seed ?? 0, resolved), effective.WarmupViews);
        }
        catch (ScenarioException)
        {
            // Random 'members' can be invalid for a seed that the file does not list, which must not fail the caller.
            return "invalid";
        }
    }
}
