using System.Text.Json.Nodes;
using FlowSim.Tests.Edges;

namespace FlowSim.Tests.Scenarios;

/// <summary>Of every key of the format it is known whether another value under it makes another run.</summary>
/// <remarks>
/// The keys are those of the schema, so a new one cannot be forgotten: the worlds must use it, and it decides runs
/// unless it stands here.
/// </remarks>
public sealed class DecidingKeysTests
{
    /// <summary>Keys that say what is asked of runs, what things are called, or which runs there are; those below them
    /// do the same.</summary>
    private static readonly string[] Asking =
    [
        "format", "scenarios[]/name", "scenarios[]/question", "scenarios[]/may-halt", "scenarios[]/calm-from",
        "scenarios[]/assumed", "scenarios[]/conditions[]/name", "scenarios[]/limits",
        "scenarios[]/expect", "scenarios[]/decides", "scenarios[]/margins", "scenarios[]/sets[]/name",
        "scenarios[]/map/x/name",
        "scenarios[]/map/outcome", "scenarios[]/grid/role", "scenarios[]/grid/strategies[]/name",
        "scenarios[]/grid/cases[]/name", "scenarios[]/grid/cases[]/class", "scenarios[]/grid/cases[]/of",
        "scenarios[]/grid/scoreboard", "scenarios[]/tune", "scenarios[]/upgrade-study/rare-cause/seeds-without",
        "scenarios[]/compressed/downtimes", "scenarios[]/compressed/beyond-rule",
        "scenarios[]/divergence-window/during", "scenarios[]/conditions[]/chance", "scenarios[]/tags",
        "scenarios[]/sets[]/description", "scenarios[]/compressed/real-downtime", "scenarios[]/sweep-each-set",
        "scenarios[]/divergence-window/overtime/during", "scenarios[]/divergence-window/bug-memory",
        "scenarios[]/divergence-window/pause", "scenarios[]/expanded", "scenarios[]/upgrade/rollouts[]/name",
    ];

    /// <summary>Keys that have only one value, some as long as the worlds name no other file.</summary>
    private static readonly string[] Single =
    [
        "scenarios[]/network/rtt", "scenarios[]/upgrade/rollouts[]/by", "scenarios[]/upgrade/rollouts[]/waves[]/rest",
        "scenarios[]/pipeline/switches/emergency-sealing/role",
        "scenarios[]/parameters/rules/controller", "scenarios[]/parameters/rules/timeouts",
        "scenarios[]/upgrade/images[]/parameters/rules/controller",
        "scenarios[]/upgrade/images[]/parameters/rules/timeouts",
        "scenarios[]/upgrade-study/change/rules/controller", "scenarios[]/upgrade-study/change/rules/timeouts",
    ];

    /// <summary>Accepted values after which a key is believed to decide nothing.</summary>
    private static readonly int Enough = Sizes.Of(3, full: 6);

    private const int MostTries = 3000;

    [Test, Long]
    public void Every_key_is_on_its_side()
    {
        EditedWorlds worlds = new(1);
        using (Assert.EnterMultipleScope())
        {
            // The study of a set or a condition is read by the same section as the scenario's.
            foreach (string key in worlds.Keys
                .Select(key => key.Replace("sets[]/upgrade-study/", "upgrade-study/", StringComparison.Ordinal))
                .Select(key => key.Replace("conditions[]/upgrade-study/", "upgrade-study/", StringComparison.Ordinal))
                .Distinct(StringComparer.Ordinal))
            {
                // It excludes nearly every other key, so no world has it; OrderingTests tries its values.
                if (IsAtOrBelow(key, "scenarios[]/upgrade-study/orderings")) continue;
                // It names a file; ReplayLogTests tries it.
                if (key is "scenarios[]/upgrade-study/change/replay-log") continue;
                // They need a screening, which takes seconds; UnsafeOrderingsTests tries their values.
                if (key is "scenarios[]/upgrade-study/rare-cause/allocation"
                    or "scenarios[]/upgrade-study/rare-cause/min-seeds") continue;
                // Its own keys are tried. As a whole, it takes hundreds of screenings to draw another cause.
                if (key is "scenarios[]/upgrade-study/rare-cause") continue;
                // They need a program that registers a procedure; ProcedureFormatTests tries them.
                if (key.Split('/').Any(part => part is "procedure" or "procedure-settings")) continue;
                // They exclude the worlds' paces, or name another rollout; OperatorPlanTests tries them.
                if (key.Split('/') is [_, "upgrade", "rollouts[]", "one-by-one" or "after", ..]) continue;
                // Only FlowSim writes them; OpenEndTests tries them.
                if (key is "scenarios[]/duration/earliest" or "scenarios[]/duration/follow-up") continue;
                // It needs several clusters, which the worlds lack; ClusterSelectorTests tries it.
                if (key.Split('/')[^1] is "cluster") continue;
                // No world's study has a spork; SporkStudyTests tries it.
                if (key is "scenarios[]/upgrade-study/spork-preparation") continue;
                // It matters only where a set writes a condition's key; OverrideTests tries that.
                if (key is "scenarios[]/conditions[]/overrides-sets") continue;
                // Each needs the other, so no single edit adds one; the test below tries them.
                if (key is "scenarios[]/map/x/input" or "scenarios[]/map/x/values") continue;
                // A group matters only with a count or share, which the worlds lack here; a test below tries them.
                if (key is "scenarios[]/faults[]/partition[]/group" or "scenarios[]/faults[]/from/group"
                    or "scenarios[]/pipeline/switches/emergency-sealing/group") continue;
                bool isAsking = Array.Exists(Asking, asking => IsAtOrBelow(key, asking));
                bool isSingle = Single.Contains(key, StringComparer.Ordinal);
                (int accepted, bool decides) = Try(worlds, key, isAsking || isSingle ? Enough : int.MaxValue);
                Assert.That(accepted, Is.Positive, $"{key}: the worlds must use it");

                // The window decides runs only where it makes an upgrade study longer.
                if (key is "scenarios[]/divergence-window") continue;
                Assert.That(decides, Is.EqualTo(!isAsking && !isSingle), $"{key} decides a run");
            }
        }
    }

    [TestCase("input: KP, values: [0.1, 0.2]"), TestCase("input: KI, values: [0.3, 0.4]")]
    public void The_input_and_the_values_of_a_map_decide_its_runs(string other)
    {
        Assert.That(IdsOf("input: KI, values: [0.1, 0.2]").Union(IdsOf(other), StringComparer.Ordinal).ToArray(),
            Has.Length.EqualTo(8));

        static IEnumerable<string> IdsOf(string axis) => Plan.Of(ScenarioFile.Of("s.yaml", Generated.AnyStudy.FileOf(
        [
            "seeds: [1]", "duration: 1m",
            $"map: {{ x: {{ name: a, {axis} }}, y: {{ name: b, input: KD, values: [1, 2] }}, "
                + "outcome: { metric: symptoms, max: 0 } }",
        ]))).Select(run => run.Id);
    }

    [TestCase("faults: [{ partition: [{ group: NAME, role: consensus, count: 2 }, rest], during: 5s..9s }]")]
    [TestCase("faults: [{ loss: 1%, from: { group: NAME, role: consensus, count: 2 }, during: 5s.. }]")]
    [TestCase("pipeline: { switches: { emergency-sealing: { group: NAME, role: consensus, count: 2 } } }")]
    public void The_name_of_a_group_decides_its_nodes(string keys)
    {
        Assert.That(IdsOf("a"), Is.Not.EqualTo(IdsOf("b")));

        string[] IdsOf(string name) =>
            Inputs.SomeInputs.Ids(Inputs.SomeInputs.AllRoles, "seeds: 1..5", keys.Replace("NAME", name));
    }

    private static bool IsAtOrBelow(string key, string other) => key.StartsWith(other, StringComparison.Ordinal)
        && (key.Length == other.Length || key[other.Length] is '/' or '[');

    /// <summary>Changes a value and nothing else until the runs have other names.</summary>
    private static (int Accepted, bool Decides) Try(EditedWorlds worlds, string key, int enough)
    {
        JsonObject? world = null;
        HashSet<string> before = [];
        int accepted = 0;
        for (int i = 0; i < MostTries && accepted < enough; i++)
        {
            bool isNew = world is null || i % 10 == 0;
            JsonObject edited = isNew ? worlds.With(key) : worlds.With(key, world!);
            if (Ids(edited) is not { } after) continue;
            accepted++;
            // More runs or fewer: the others are the same.
            if (!isNew && !after.IsSubsetOf(before) && !before.IsSubsetOf(after)) return (accepted, true);
            (world, before) = (edited, after);
        }

        return (accepted, false);
    }

    private static HashSet<string>? Ids(JsonObject world)
    {
        try
        {
            IReadOnlyList<PlannedRun> runs = Plan.Of(ScenarioFile.Of("s.yaml", EditedWorlds.Text(world)));
            // A metric's own period is an input under any key; RequestedPeriodTests tries that.
            return runs is [{ Spec.RequestedPeriods.Count: > 0 }, ..] ? null : [.. runs.Select(run => run.Id)];
        }
        catch (ScenarioException)
        {
            return null;
        }
    }
}
