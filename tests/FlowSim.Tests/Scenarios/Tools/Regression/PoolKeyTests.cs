namespace FlowSim.Tests.Scenarios;

/// <summary>Two sets have the same hash of inputs if every seed gives them the same run, and only then.</summary>
public sealed class PoolKeyTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: s
            question: q
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 2, execution: 3, verification: 3, access: 1 }
            network: { rtt: rtt.csv, placement: { a: 1, b: 1 } }
            epoch: { views: 300, target-view-time: 800ms }
            duration: { epochs: 1 }
            seeds: 1..2
            faults:
              - { pause: { role: consensus, count: 1 }, during: 5s..6s }
              - { pause: { group: one, role: execution, count: 1 }, during: 7s..8s }
              - { pause: { group: two, role: execution, count: 1 }, during: 9s..10s }
              - { pause: { group: one }, during: 11s..12s }
            upgrade:
              images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1 } ]
              initial: [ { image: new, of: { role: verification }, chance: 0.01% } ]
            sets: [ { name: base } ]
            expect: [ { metric: mean-view-time, max: 2 }, { metric: symptoms, max: 0 } ]
        """;

    private const string Table = ",a,b\na,2,80\nb,80,2\n";

    private static readonly Lazy<PlannedRun> Unedited = new(() => FirstRun(Text, Table));

    [TestCase("800ms", "0.8s")]
    [TestCase("name: s\n", "name: t\n")]
    [TestCase("question: q", "question: Why?")]
    [TestCase("1..2", "7..9")]
    [TestCase("{ name: base }", "{ name: renamed }, { name: other, hotstuff-min-timeout: 3s }")]
    [TestCase("role: consensus, count: 1", "share: 25%, role: consensus")]
    [TestCase("{ metric: mean-view-time, max: 2 }, { metric: symptoms, max: 0 }",
        "{ max: 0, metric: symptoms }, { metric: mean-view-time, max: 2.0 }")]
    public void Names_and_spellings_change_neither_hash(string before, string after) =>
        Assert.That(Hashes(Edited(before, after)), Is.EqualTo(Hashes(Unedited.Value)));

    [TestCase("max: 2 }", "max: 3 }")]
    [TestCase("expect: [", "expect: [ { metric: halted, max: 0 },")]
    public void An_expectation_changes_only_its_own_hash(string before, string after)
    {
        (string inputs, string expectations) = Hashes(Edited(before, after));
        Assert.That(inputs, Is.EqualTo(Hashes(Unedited.Value).Inputs));
        Assert.That(expectations, Is.Not.EqualTo(Hashes(Unedited.Value).Expectations));
    }

    [Test]
    public void An_edit_that_changes_the_runs_of_few_seeds_changes_the_inputs()
    {
        PlannedRun edited = Edited("0.01%", "0.02%");
        Assert.That(edited.InputHash, Is.EqualTo(Unedited.Value.InputHash));
        Assert.That(Hashes(edited).Inputs, Is.Not.EqualTo(Hashes(Unedited.Value).Inputs));
    }

    [TestCase("{ group: one }", "{ group: two }")]
    [TestCase("role: consensus, count: 1", "role: consensus, count: 1, except: [consensus-004]")]
    [TestCase("mainnet-2026", "mainnet-2024")]
    public void Another_draw_or_profile_changes_the_inputs(string before, string after) =>
        Assert.That(Hashes(Edited(before, after)).Inputs, Is.Not.EqualTo(Hashes(Unedited.Value).Inputs));

    [TestCase("80.0", true)]
    [TestCase("81", false)]
    public void An_included_table_counts_by_its_values(string value, bool isSame) => Assert.That(
        Hashes(FirstRun(Text, Table.Replace("80", value))) == Hashes(Unedited.Value), Is.EqualTo(isSame));

    private static (string Inputs, string Expectations) Hashes(PlannedRun run) =>
        (PoolKeys.HashInputs(run), PoolKeys.HashExpectations(run, null));

    private static PlannedRun Edited(string before, string after)
    {
        Assert.That(Text.Contains(before, StringComparison.Ordinal), $"the scenario lacks {before}");
        return FirstRun(Text.Replace(before, after), Table);
    }

    private static PlannedRun FirstRun(string text, string table)
    {
        using Written files = new Written().With("s.yaml", text).With("rtt.csv", table);
        return Plan.Of(files.Load())[0];
    }
}
