using System.Text.Json.Nodes;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>Each key of the schema gives the same run in a scenario, a set, a sweep and a condition, or says why not.
/// </summary>
public sealed class EveryInputTests
{
    private const string One = "{ role: consensus, count: 1 }", Executor = "{ role: execution, count: 1 }";

    /// <summary>The keys that name, multiply or judge runs, and are part of none.</summary>
    private static readonly string[] NoInputs =
    [
        "name", "question", "tags", "calm-from", "conditions", "assumed", "challenge", "sets", "sweep",
        "sweep-each-set", "tune", "decides", "limits", "expect", "may-halt", "margins", "map", "grid",
    ];

    private static readonly string[] Samples =
    [
        "2", "20%", "4m", "3s", "700ms", "1", "3kB", "true", "false", "reputation", "flow-go", "consensus", "us-east-1",
        "600", "30", "8", "300000", "--chunk-workers=2", "50Mbps", "5s..9s", "1ms", "aws", "new", "0.41.0",
    ];

    /// <summary>What a scenario needs before a key whose path contains the word is valid.</summary>
    private static readonly (string Word, string Keys)[] Needs =
    [
        ("upgrade-study", "upgrade-study: { strategies: [hcu] }"),
        ("change.bug.", "upgrade-study: { change: { bug: { chunks-affected: 1% } } }"),
        (".bug.memory", "upgrade-study: { change: { bug: { when: cold } } }"),
        ("change.rules", "upgrade-study: { strategies: [rolling] }"),
        (".burst", "pipeline: { workload: { arrivals: bursts } }"),
        ("outages.", "outages: { of: { role: consensus }, every: 5m, for: 9s }"),
        ("upgrade.", "protocol: {}, upgrade: { images: [{ name: old, version: 0.41.0 }, "
            + "{ name: new, version: 0.42.0 }] }"),
        ("upgrade.operators.restarts.", "upgrade: { operators: { restarts: { every: 9s } } }"),
        ("upgrade.operators.restores.", "upgrade: { operators: { restores: { every: 9s, backup-age: 5s } } }"),
    ];

    private static readonly Lazy<JsonNode> Schema = new(() => ScenarioFormat.Section.Schema(isPartial: true));

    private static IEnumerable<string> Roots => ScenarioFormat.Section.Fields.Select(key => key.Key).Except(NoInputs);

    [Test]
    [Long]
    public void A_value_gives_the_same_run_wherever_it_is_written([ValueSource(nameof(Roots))] string root)
    {
        using (Assert.EnterMultipleScope())
        {
            foreach ((string path, JsonNode schema) in Below(root, Schema.Value["properties"]![root]!))
            {
                if (path is "nodes" or "parameters") continue;
                // Dozens of times have the same distributions.
                bool isOfDistribution = path.Split('.') is [.., "exponential"] or [.., "lognormal", _];
                if (isOfDistribution && root is not "network" && !Sizes.AreFull) continue;
                if (Exception(path) is { } why)
                    Assert.That(() => Load($"sweep: {{ {path}: [1] }}"), Throws.Exception.Message.EndsWith(why), path);
                else Compare(path, schema, Base(path), (keys, value) => keys.Put(value, path.Split('.')));
            }
        }
    }

    [Test]
    [Long]
    public void So_does_each_key_of_a_fault_or_a_Byzantine_behaviour()
    {
        using (Assert.EnterMultipleScope())
        {
            foreach (EntryKey key in EntryKey.All.Where(one => Exception(one.Path) is null))
            {
                YamlMapping entry = Entry(key);
                string[] inside = [.. key.Chain.Select(one => one.Key)];
                Compare(key.Path, key.Shape.Schema(isPartial: true), Base("").With(key.List.Key, Yaml.List(entry)),
                    (keys, value) => keys.With(key.List.Key, Yaml.List(entry.Put(value, inside))));
            }
        }
    }

    [TestCase("faults", $"[{Crash}, {SlowLink}]")]
    [TestCase("liars", $"[{{ twins: {One}, twin-region: sa-east-1 }}]")]
    [TestCase("set-config", "[{ at: 9s, values: { cruise-ctl-enabled: false } }]")]
    [TestCase("network.placement", "{ eu-central-1: 1, us-east-1: 1 }")]
    [TestCase("network.extra-rtt.eu-central-1", "70ms")]
    [TestCase("pipeline.workload.steps", "[{ rate: 9, during: 25s..28s }]")]
    [TestCase("upgrade.rollouts", $"[{{ image: new, of: {Executor}, from: 20s }}]")]
    public void So_does_a_list_or_table_that_was_empty(string path, string value)
    {
        YamlMapping usual = Base(path);
        string expected = Outcome(usual.Put(Parsed($"x: {value}").Find("x"), path.Split('.')));
        Assert.That(expected, Is.Not.EqualTo(Outcome(usual)).And.Not.StartWith("!"));
        foreach (string layer in (string[])["sets", "conditions"])
            Assert.That(Outcome(usual, $"{layer}: [{{ name: a, {path}: {value} }}]"), Is.EqualTo(expected), layer);
    }

    private static string? Exception(string path) => InputList.WhyShared(path)
        ?? (InputList.Called(path) ?? InputList.Called(path.Split('.')[0]) switch
        {
            { Field.OnlyInSets: not null } whole => whole,
            _ => throw new AssertionException($"{path} is neither an input nor a declared exception"),
        }).Refusal;

    /// <summary>Tries the first sample that changes the run. If the scenario accepts none, every layer must refuse the
    /// first.</summary>
    private static void Compare(
        string path, JsonNode schema, YamlMapping usual, Func<YamlMapping, YamlNode, YamlMapping> write)
    {
        InputPath input = InputList.Called(path)!;
        string unchanged = Outcome(usual);
        (string Value, string Run)? best = null;
        foreach (string sample in Forms(schema).SelectMany(form => form["enum"]?.AsArray().Reverse() ?? [])
            .Select(word => word!.ToString()).Concat(Samples).Where(one => input.Field.Shape.Takes(Yaml.Word(one))))
        {
            string run = Outcome(write(usual, Yaml.Word(sample)));
            if (best is null || run is not ['!', ..]) best = (sample, run);
            if (run is not ['!', ..] && (input.IsOfStudy || run != unchanged)) break;
        }

        Assert.That(best, Is.Not.Null, $"no sample fits {path}");
        if (best is not var (value, expected)) return;
        // A script's keys need many others, and only the nodes of a list have operators.
        if (!input.IsScripted && !path.EndsWith(".operator", StringComparison.Ordinal))
            Assert.That(expected, Does.Not.StartWith("!"), path);
        string name = input.Names.Concat(input.Endings).Where(one => InputList.Called(one) == input)
            .MinBy(one => one.Length)!;
        Same(expected, $"sets: [{{ name: a, {name}: {value} }}]");
        Same(expected, $"sweep: {{ {path}: [{value}] }}");
        // A study has one schedule for all its sets and conditions.
        if (input.IsOfStudy) expected = Outcome(usual, $"sets: [{{ name: a }}, {{ name: b, {path}: {value} }}]");
        Same(expected, $"conditions: [{{ name: a, {name}: {value} }}]");

        void Same(string run, string keys) =>
            Assert.That(Outcome(usual, keys), run is ['!', ..] ? Does.StartWith("!") : Is.EqualTo(run), keys);
    }

    private static YamlMapping Base(string path)
    {
        YamlMapping needed = Needs.Where(need => path.Contains(need.Word))
            .Select(need => Parsed(need.Keys))
            .Aggregate(Yaml.Mapping(), (lower, upper) => Overrides.Merged(lower, upper));
        if (path.Split('.') is [.., "lognormal", _] inner)
            needed = needed.Put(Parsed($"median: {(inner[1] is "jitter" ? "0.1" : "5ms")}, sigma: 0.1"),
                inner.AsSpan(..^1));
        return Keys(AllRoles, "warmup-views: 2", FlowText.Of(needed));
    }

    private static YamlMapping Entry(EntryKey key) => Parsed($"{key.Kind.Key}: " + key.Kind.Key switch
    {
        "loss" or "packet-loss" => "1%",
        "slow-link" => "{ extra: 9ms }",
        "duplicate" => "{ chance: 1%, after: 9ms }",
        "partition" => $"[{One}, rest]",
        "slow-node" => "{ factor: 3 }, of: { role: consensus }",
        "clock-skew" => "1s, of: { role: consensus }",
        "selective-sender" => "{ role: consensus }, to: { role: consensus }",
        _ => "{ role: consensus }",
    }).With("during", key.List == OverrideLayer.Faults ? "1s..2s" : null);

    /// <summary>The hash of the last run's specification, or the error after a <c>!</c>.</summary>
    private static string Outcome(YamlMapping scenario, string more = "")
    {
        try
        {
            Closure files = new(new InputFile("s.yaml", [], ""));
            return Plan.Of(ScenarioFile.Of(files, FileFormat.Of(Parsed("format: 2")), scenario.With(Parsed(more)), []))
                [^1].Asked;
        }
        catch (ScenarioException refused)
        {
            return $"!{refused.Message}";
        }
    }

    private static IEnumerable<JsonNode> Forms(JsonNode schema) =>
        (schema["anyOf"]?.AsArray().SelectMany(one => Forms(one!)) ?? []).Append(schema);

    private static IEnumerable<(string, JsonNode)> Below(string path, JsonNode schema) => Forms(schema)
        .SelectMany(form => form["properties"]?.AsObject() ?? [])
        .SelectMany(key => Below($"{path}.{key.Key}", key.Value!)).Prepend((path, schema));
}
