using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios;

/// <summary>An answer names the defaults that can decide it, with the values that its runs had.</summary>
public sealed class AssumedValueTests
{
    private const string MaxOffline = "upgrade-study.rollout.max-offline", LoadState = "processing.load-state";
    private const string SwapDelay = "upgrade-study.operators.swap-delay", Bug = "upgrade-study.change.bug";
    private const string Downtime = "upgrade-study.operators.downtime", Flips = "upgrade.strategy.flips";
    private const string Chunks = "upgrade-study.change.chunks-affected", Ledger = "pipeline.switches.ledger";
    private const string Approvals = "pipeline.without-approvals", Roles = "upgrade-study.rollout.roles";
    private const string Crash = "faults: [{ crash: { role: execution, count: 1 }, during: 20s..30s";

    private const string Script = "upgrade: { strategy: { name: rolling }, images: [{ name: old, version: 0.41.0 }, "
        + "{ name: new, version: 0.42.0 }], rollouts: [{ image: new, of: { role: consensus }, from: 20s";

    [Test]
    public void Every_declaration_has_a_key_that_a_scenario_can_write()
    {
        Assert.That(AssumedValues.Keys.Select(keys => keys.Key),
            Is.EquivalentTo(typeof(Assumes).GetFields().Select(field => field.GetValue(null))));
        foreach ((string path, Field field) in AssumedValues.Keys.SelectMany(keys => keys))
            Assert.That(KeyPath.FieldAt(ScenarioFormat.Section, path), Is.SameAs(field), path);
        Assert.That(AssumedValues.Keys.Select(keys => keys.Count()), Has.All.AtMost(2), "in a study and in a script");
    }

    [TestCase("strategies: rolling, rollout: { roles: [consensus], waves: 1 }", MaxOffline, "25%")]
    [TestCase("strategies: rolling, rollout: { max-offline: 25% }", MaxOffline, null)]
    [TestCase("strategies: hcu, rollout: { roles: execution-and-verification }", MaxOffline, null)]
    [TestCase("strategies: [rolling, hcu], rollout: { roles: execution-and-verification }", Roles, "under rolling")]
    [TestCase("strategies: hcu, rollout: { roles: execution-and-verification }", Roles, null)]
    [TestCase("strategies: beacon-flag", Flips, "knows the boundary")]
    [TestCase("strategies: hcu", Flips, null)]
    [TestCase("strategies: hcu", Chunks, " 1% ")]
    [TestCase("strategies: rolling, rollout: { over: 2d }", Chunks, " 1% ")]
    [TestCase("strategies: hcu", Bug, "no bug")]
    [TestCase("strategies: hcu, change: { bug: { chunks-affected: 1% } }", Bug, null)]
    [TestCase("strategies: hcu", SwapDelay, "20 s")]
    [TestCase("strategies: hcu, operators: { swap-delay: 5m }", SwapDelay, null)]
    [TestCase("strategies: rolling", SwapDelay, null)]
    [TestCase("strategies: rolling", Downtime, "10 s")]
    [TestCase($"strategies: hcu, rollout: {{ roles: execution-and-verification }}, {StoppingVerifiers}",
        Downtime, null)]
    [TestCase("strategies: hcu", LoadState, null)]
    [TestCase("strategies: hcu, restores: {}", LoadState, "10 min")]
    [TestCase("strategies: hcu, restores: {}", "upgrade-study.restores.backup-age", "1 min to 6 min")]
    [TestCase("strategies: hcu, recovery: runbook", "upgrade-study.recovery.diagnosis", "a median of 30 min")]
    [TestCase("strategies: spork", "upgrade-study.spork-preparation", "150 min")]
    public void A_study_assumes_what_applies_and_is_not_written(string study, string key, string? value) =>
        Assert.That(Assumed(Runs(study), key), value is null ? Is.Null : Does.Contain(value));

    [TestCase($"{Crash}, loses: everything }}]", LoadState, "10 min")]
    [TestCase($"{Crash} }}]", LoadState, null)]
    [TestCase($"{Crash} }}]", Ledger, "a ledger service")]
    [TestCase("faults: []", Ledger, null)]
    [TestCase($"{Crash} }}]", Approvals, " without waiting for verifiers")]
    [TestCase("faults: [{ crash: { role: access, count: 1 }, during: 20s..30s }]", Approvals, null)]
    [TestCase("decides: [tx-seal-p50]", Approvals, "1 approval")]
    [TestCase("processing: { verify-chunk: 5s }", Approvals, "1 approval")]
    [TestCase($"conditions: [{{ name: lost, {Crash}, loses: everything }}] }}]", LoadState, "10 min")]
    [TestCase("faults: [{ packet-loss: 1%, during: 0s.. }]", "network.sizes.proposal", " kB")]
    [TestCase("faults: [{ loss: 1%, during: 0s.. }]", "network.sizes.proposal", null)]
    [TestCase($"{Script} }}] }}", "upgrade.rollouts.max-offline", "all nodes")]
    [TestCase($"{Script}, max-offline: 20% }}] }}", "upgrade.rollouts.max-offline", null)]
    [TestCase($"{Script} }}] }}", "upgrade.operators.downtime", "a median of 2 min")]
    [TestCase($"{Script} }}] }}", "upgrade.images.bugs", "no bug")]
    public void A_script_assumes_its_profile_and_its_own_defaults(string keys, string key, string? value)
    {
        string text = "format: 2\nscenarios:\n  - { name: s, question: Why, profile: mainnet-2026, seeds: [1], "
            + $"duration: 10m, {Small}, pipeline: {{ clusters: 1 }}, {keys} }}\n";
        Assert.That(Assumed(Plan.Of(ScenarioFile.Of("s.yaml", text)), key),
            value is null ? Is.Null : Does.Contain(value));
    }

    [TestCase("sets: [{ name: a }, { name: b, swap-delay: 1m }]", "operators react after 20 s unless varied")]
    [TestCase("conditions: [{ name: slow, upgrade-study: { operators: { swap-delay: 1m } } }]",
        "operators react after 20 s unless varied")]
    [TestCase("sweep: { swap-delay: [20s, 1m] }", null)]
    public void A_key_that_only_some_runs_have_is_assumed_in_the_others(string keys, string? clause)
    {
        IReadOnlyList<PlannedRun> runs = Runs("strategies: hcu", keys);
        Assert.That(Assumed(runs, SwapDelay), Is.EqualTo(clause));
        Assert.That(AssumedValues.In(runs).Single(value => value is { Key: SwapDelay, IsWritten: true }).Clause,
            Does.EndWith("1 min"));
    }

    [Test]
    public void An_image_that_fails_to_start_in_one_set_varies_the_bug() => Assert.That(
        Assumed(Runs("strategies: hcu", "sets: [{ name: a }, { name: b, upgrade.images.new.fails-to-start: true }]"),
            Bug),
        Does.EndWith("unless varied"));

    [TestCase("strategies: beacon-flag", "0.13.0", Flips, "at the height")]
    [TestCase("strategies: hcu, restores: {}", "0.12.0", LoadState, null)]
    [TestCase("strategies: hcu", "0.13.0", Approvals, "1 approval")]
    public void Stored_runs_have_the_defaults_of_their_release(string study, string release, string key, string? value)
    {
        string? Read() => Assumed(Plan.Of(ScenarioFile.Of("s.yaml", Text(study).Replace("2025", "2026"))), key);
        string? then = StoredReading.ReadAs("", Read, new Version(release));
        Assert.That(then, value is null ? Is.Null : Does.Contain(value));
        Assert.That(Read(), Is.Not.Null.And.Not.EqualTo(then));
    }

    [Test]
    public void The_assumed_limit_is_the_one_of_the_waves()
    {
        const string Study = "strategies: rolling, rollout: { roles: [consensus], waves: 1, wait-for: started";
        IReadOnlyList<PlannedRun> runs = Runs($"{Study} }}");
        string share = Assumed(runs, MaxOffline)!.Split(' ').Single(word => word.EndsWith('%'));
        Assert.That(Runs($"{Study}, max-offline: {share} }}")[0].Id, Is.EqualTo(runs[0].Id));
        Assert.That(Runs($"{Study}, max-offline: 50% }}")[0].Id, Is.Not.EqualTo(runs[0].Id));
    }

    [Test]
    public void The_screen_counts_what_does_not_fit_and_the_details_give_every_key()
    {
        IReadOnlyList<AssumedValue> values = AssumedValues.In(
            Runs("strategies: [hcu, beacon-flag], restores: {}, restarts: {}, joiners: {}, recovery: runbook"));
        ScenarioResult result = FindingCatalogue.EmptyResult([]) with { AssumedValues = values, IsScaledDown = true };
        LabelledLine[] all = AssumedText.List(result);
        LabelledLine line = AssumedText.Summarize(result).Single();
        string[] shown = line.Text.Split("; ");

        Assert.That(TerminalLines.Wrapped(line.InOneText, 100, "  ").Count(), Is.EqualTo(3));
        Assert.That(shown[..^1], Is.EqualTo(all.Take(shown.Length - 1).Select(assumption => assumption.Text)));
        Assert.That(all.Take(shown.Length - 1).Select(assumption => assumption.Label),
            Is.SupersetOf(["nodes", Flips, LoadState]));
        Assert.That(int.Parse(shown[^1].Split(' ')[0], CultureInfo.InvariantCulture),
            Is.EqualTo(all.Length - (shown.Length - 1)));
        foreach (AssumedValue value in values)
            Assert.That(AssumedText.Details(result), Has.One.Contains($"{value.Clause} ({value.Key})"));
    }

    private static string? Assumed(IEnumerable<PlannedRun> runs, string key) =>
        AssumedValues.In(runs).SingleOrDefault(value => value.Key == key && !value.IsWritten)?.Clause;
}
