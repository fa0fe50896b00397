using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>What a scenario assumes of its world, and the worlds in which some of it is otherwise.</summary>
/// <remarks>
/// A world is called by what is otherwise: <c>tenth-away</c>, a condition, or <c>placement=north-america</c>, an
/// assumption; several stand with commas. The scenario in it is called <c>NAME@WORLD</c>, and is an ordinary scenario
/// under that name: <c>--scenario</c> takes it.
/// </remarks>
/// <param name="scenario">The scenario.</param>
/// <param name="profile">Its profile.</param>
public sealed class OtherWorlds(WrittenScenario scenario, Profile profile)
{
    private const char Mark = '@';
    private const string NotAssumed = "there is no assumption or alternative";

    /// <summary>All assumptions; a scenario's own take the place of the profile's of the same name.</summary>
    public IReadOnlyList<Assumption> Assumed { get; } =
    [
        .. profile.Assumed.Where(one => !scenario.Assumed.Any(own => IsCalled(own.Name, one.Name.Text))),
        .. scenario.Assumed,
    ];

    /// <summary>What the scenario mentions; without it, a study's own inputs cannot be varied.</summary>
    internal Closure? Files { get; init; }

    /// <summary>What a world is called.</summary>
    public static string NameOf(params IEnumerable<(string Assumption, string Instead)> otherwise) =>
        string.Join(',', otherwise.Select(one => $"{one.Assumption}={one.Instead}"));

    /// <summary>What a scenario is called in a world; null for the world that its file says.</summary>
    public static string NameIn(string scenario, string? world) => world is null ? scenario : scenario + Mark + world;

    /// <summary>A scenario's name without its world, and the world if it names one.</summary>
    public static (string Scenario, string? World) Parts(string name) =>
        name.Split(Mark, 2) is [var scenario, var world] ? (scenario, world) : (name, null);

    /// <summary>What is otherwise in a world. What a scenario says of its world holds against the profile's
    /// assumptions, and its own assumptions and conditions against that.</summary>
    /// <exception cref="ScenarioException">There is no such world.</exception>
    public (IReadOnlyList<OtherWorld> Below, IReadOnlyList<OtherWorld> Above) LayersOf(string? world)
    {
        (List<OtherWorld> below, List<OtherWorld> above) = ([], []);
        Place? at = scenario.Challenge.FirstOrDefault(challenge => IsCalled(challenge, world))?.At;
        foreach (string part in world?.Split(',') ?? [])
        {
            string[] words = part.Split('=', 2);
            if (words.Length == 1)
            {
                above.Add(Named(part, scenario.Conditions, one => one.Name, "there is no condition", at));
                continue;
            }

            IReadOnlyList<Assumption> known = Files is null || Assumed.Any(one => IsCalled(one.Name, words[0]))
                ? Assumed
                : [.. Assumed, .. StudyInputs.Of(scenario, profile, Files).Where(input => input.Instead.Count > 0)];
            Assumption assumption = Named(words[0], known, one => one.Name, NotAssumed, at);
            OtherWorld instead = Named(words[1], assumption.Instead, one => one.Name, NotAssumed, at);
            (instead.IsInput || scenario.Assumed.Contains(assumption) ? above : below).Add(instead);
        }

        return (below, above);
    }

    /// <summary>What a plan has of some runs in other worlds.</summary>
    public static IReadOnlyList<PlannedRun> Of(IReadOnlyList<PlannedRun> runs, IReadOnlyList<PlannedRun> plan)
    {
        HashSet<RunKey> keys = [.. runs.Select(run => run.Key)];
        return [.. plan.Where(run => run.Scenario.World is not null && !keys.Contains(run.Key)
            && keys.Contains(run.Key with { Scenario = run.Scenario.NameInFile }))];
    }

    private static T Named<T>(string wanted, IReadOnlyList<T> all, Func<T, YamlScalar> nameOf, string lack, Place? at)
    {
        foreach (T one in all)
        {
            if (IsCalled(nameOf(one), wanted)) return one;
        }

        string problem = $"{lack} '{wanted}'; " + (all.Count > 0
            ? Nearest.Allowed(wanted, [.. all.Select(one => nameOf(one).Text)])
            : "define it under 'conditions', or write ASSUMPTION=ALTERNATIVE, as in placement=north-america");
        throw at?.Error(problem) ?? new ScenarioException(problem);
    }

    private static bool IsCalled(YamlScalar name, string? text) =>
        string.Equals(name.Text, text, StringComparison.Ordinal);
}
