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
        "sweep-each-set", "tune", "decides", "limits", "expect", "may-halt", "margins", "map", "grid", "expanded",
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
        ("upgrade.releases.", "upgrade: { strategy: { name: hcu } }, protocol: { governance: [{ at: 1s, "
            + "freeze-period: 2 }, { at: 9s, version-boundary: { height: 40, version: 0.42.0 } }] }"),
        ("upgrade.operators.restarts.", "upgrade: { operators: { restarts: { every: 9s } } }"),
        ("upgrade.operators.restores.", "upgrade: { operators: { restores: { every: 9s, backup-age: 5s } } }"),
    ];

    /// <summary>An entry of each list, by the list's path. Each also gets the lists around it.</summary>
    private static readonly Dictionary<string, string> Entries = new(StringComparer.Ordinal)
    {
        ["faults"] = $"partition: [{One}, rest], during: 1s..2s",
        ["faults.1.partition"] = "",
        ["liars"] = $"vote-withholder: {One}",
        ["set-config"] = "at: 9s, values: { cruise-ctl-max-view-duration: 900ms }",
        ["pipeline.workload.steps"] = "rate: 9, during: 25s..28s",
        ["pipeline.behaviours"] = $"name: b, sensitivity: 0.1, of: {Executor}",
        ["pipeline.node-switches"] = "of: { role: verification }, switches: { chunk-workers: 1 }",
        ["protocol.members"] = $"of: {Executor}, joins: 0",
        ["protocol.governance"] = "at: 1s, freeze-period: 10",
        ["upgrade.images"] = "",
        ["upgrade.images.1.behaviours"] = "name: b, sensitivity: 0.1",
        ["upgrade.images.1.bugs"] = "name: b, chance: 0.1",
        ["upgrade.images.1.messages"] = "kind: vote, sends: 2",
        ["upgrade.initial"] = $"image: new, of: {Executor}",
        ["upgrade.releases"] = "image: new, at: 1s",
        ["upgrade.rollouts"] = "image: new, from: 20s",
        ["upgrade.rollouts.1.waves"] = "canaries: 1",
        ["upgrade.mistakes"] = $"act: swap, image: new, of: {Executor}, at: 9s",
        ["upgrade.recovery"] = "when: no-seal, for: 10s, steps: [{ act: roll-back }]",
        ["upgrade.recovery.1.steps"] = "",
        ["upgrade.specified"] = "image: new, from-height: 20",
    };

    private static readonly Lazy<JsonNode> Schema = new(() => ScenarioFormat.Section.Schema(isPartial: true));

    private static IEnumerable<string> Roots => ScenarioFormat.Section.Fields.Select(key => key.Key).Except(NoInputs);

    private static IEnumerable<string> ListPaths => Entries.Keys;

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
            foreach (EntryKey key in EntryPaths.FaultAndLiarKeys.Where(entryKey => Exception(entryKey.Path) is null))
            {
                YamlMapping entry = Entry(key);
                string[] inside = [.. key.Steps.Skip(1).Select(step => step.Field.Key)];
                Compare(key.Path, key.Shape.Schema(isPartial: true), Base("").With(key.Root.Key, Yaml.List(entry)),
                    (keys, value) => keys.With(key.Root.Key, Yaml.List(entry.Put(value, inside))));
            }
        }
    }

    [Test]
    public void Every_list_with_keys_has_an_example_and_each_key_a_path()
    {
        Assert.That(Lists().Select(list => list.Path), Is.EquivalentTo(Entries.Keys));
        Assert.That(Lists().SelectMany(KeysOf).Select(key => key.Path)
            .Where(path => InputList.FindByName(path)?.Entry?.Path != path), Is.Empty);
    }

    [Test]
    [Long]
    public void So_does_each_key_of_an_entry_of_any_list([ValueSource(nameof(ListPaths))] string list)
    {
        YamlMapping usual = Entries.Where(entry => entry.Value is not "" && $"{list}.".StartsWith($"{entry.Key}.",
                StringComparison.Ordinal))
            .Aggregate(Base($"{list}."), (all, pair) => Put(all, pair.Key, Yaml.List(Parsed(pair.Value))));
        Assert.That(Outcome(usual), Does.Not.StartWith("!"));
        using (Assert.EnterMultipleScope())
        {
            foreach ((string path, JsonNode schema) in KeysOf(Lists().Single(entry => entry.Path == list))
                // Only a user's own program has procedures.
                .Where(key => Exception(key.Path) is null && !key.Path.Contains(".procedure"))
                // An image repeats hundreds of keys.
                .DistinctBy(key => string.Join('.', key.Path[list.Length..].Split('.').Take(Sizes.Of(3, full: 9)))))
                Compare(path, schema, usual, (keys, value) => Put(keys, path, value), mayBeInvalid: true);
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

    private static IEnumerable<(string Path, JsonNode Entry)> Lists() =>
        Roots.SelectMany(root => ListsIn(root, Schema.Value["properties"]![root]!));

    private static IEnumerable<(string, JsonNode)> ListsIn(string path, JsonNode schema) =>
        from key in Below(path, schema)
        from entry in Forms(key.Item2).Select(form => form["items"]).OfType<JsonNode>()
        where Forms(entry).Any(form => form["properties"] is not null)
        from list in ListsIn($"{key.Item1}.1", entry).Prepend((key.Item1, entry))
        select list;

    private static IEnumerable<(string Path, JsonNode Schema)> KeysOf((string Path, JsonNode Entry) list) =>
        Below($"{list.Path}.1", list.Entry).Skip(1);

    /// <summary>Writes a value plainly, at a path in which 1 stands for a list's first entry.</summary>
    private static YamlMapping Put(YamlMapping keys, string path, YamlNode value)
    {
        return (YamlMapping)Into(keys, path.Split('.'));

        YamlNode Into(YamlNode? node, string[] rest)
        {
            if (rest is []) return value;
            if (rest[0] is "1") return Yaml.List([Into(node!.ItemsOrSelf[0], rest[1..]), .. node.ItemsOrSelf.Skip(1)]);
            YamlMapping section = node as YamlMapping ?? Yaml.Mapping();
            if (rest is ["share"]) section = section.With("count", null);
            return section.With(rest[0], Into(section.Find(rest[0]), rest[1..]));
        }
    }

    private static string? Exception(string path) => InputList.WhyShared(path)
        ?? (InputList.FindByName(path) ?? InputList.FindByName(path.Split('.')[0]) switch
        {
            { Field.SweepRefusalAdvice: not null } whole => whole,
            _ => throw new AssertionException($"{path} is neither an input nor a declared exception"),
        }).WhyNotSweepable;

    /// <summary>Tries the first sample that changes the run. If the scenario accepts none, every layer must refuse the
    /// first.</summary>
    private static void Compare(string path, JsonNode schema, YamlMapping usual,
        Func<YamlMapping, YamlNode, YamlMapping> write, bool mayBeInvalid = false)
    {
        InputPath input = InputList.FindByName(path)!;
        string unchanged = Outcome(usual);
        (string Value, string Run)? best = null;
        foreach (string sample in Forms(schema).SelectMany(form => form["enum"]?.AsArray().Reverse() ?? [])
            .Select(word => word!.ToString()).Concat(Samples).Where(text => input.Field.Shape.Accepts(Yaml.Word(text))))
        {
            string run = Outcome(write(usual, Yaml.Word(sample)));
            if (best is null || run is not ['!', ..]) best = (sample, run);
            if (run is not ['!', ..] && (input.BelongsToStudy || run != unchanged)) break;
        }

        Assert.That(best, Is.Not.Null, $"no sample fits {path}");
        if (best is not var (value, expected)) return;
        // A script's keys and a group need others. Only the nodes of a list have operators, and only collection nodes
        // have a cluster.
        if (!mayBeInvalid && !input.IsInScriptedUpgrade && path.Split('.')[^1] is not ("operator" or "group"
            or "cluster"))
            Assert.That(expected, Does.Not.StartWith("!"), path);
        string name = input.Names.Concat(input.Endings).Where(text => InputList.FindByName(text) == input)
            .MinBy(text => text.Length)!;
        Same(expected, $"sets: [{{ name: a, {name}: {value} }}]");
        Same(expected, $"sweep: {{ {path}: [{value}] }}");
        // A study has one schedule for all its sets and conditions.
        if (input.BelongsToStudy) expected = Outcome(usual, $"sets: [{{ name: a }}, {{ name: b, {path}: {value} }}]");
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
        return Keys(AllRoles, "warmup-views: 2", FlowText.Format(needed));
    }

    private static YamlMapping Entry(EntryKey key) => Parsed($"{key.Kind!.Key}: " + key.Kind.Key switch
    {
        "loss" or "packet-loss" => "1%",
        "slow-link" => "{ extra: 9ms }",
        "duplicate" => "{ chance: 1%, after: 9ms }",
        "partition" => $"[{One}, rest]",
        "slow-node" => "{ factor: 3 }, of: { role: consensus }",
        "clock-skew" => "1s, of: { role: consensus }",
        "selective-sender" => "{ role: consensus }, to: { role: consensus }",
        _ => "{ role: consensus }",
    }).With("during", key.Root == OverrideLayer.Faults ? "1s..2s" : null);

    /// <summary>The hash of the last run's specification, or the error after a <c>!</c>.</summary>
    private static string Outcome(YamlMapping scenario, string more = "")
    {
        try
        {
            SourceFiles files = new(new InputFile("s.yaml", [], ""));
            return Plan.Of(ScenarioFile.ParseDraft(
                files, ScenarioMigration.FormatOf(Parsed("format: 2")), scenario.With(Parsed(more)), []))
                [^1].InputHash;
        }
        catch (ScenarioException refused)
        {
            return $"!{refused.Message}";
        }
    }

    private static IEnumerable<JsonNode> Forms(JsonNode schema) =>
        (schema["anyOf"]?.AsArray().SelectMany(json => Forms(json!)) ?? []).Append(schema);

    private static IEnumerable<(string, JsonNode)> Below(string path, JsonNode schema) => Forms(schema)
        .SelectMany(form => form["properties"]?.AsObject() ?? [])
        .SelectMany(key => Below($"{path}.{key.Key}", key.Value!)).Prepend((path, schema));
}
