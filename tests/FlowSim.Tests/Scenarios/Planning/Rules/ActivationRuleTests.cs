namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>The note on nodes that stop as too old and never get a sufficient image.</summary>
public sealed class ActivationRuleTests
{
    private const string Boundary =
        "{ at: 1s, freeze-period: 10 }, { at: 20s, version-boundary: { height: 120, version: 0.42.0 } }";

    private const string Release = ", releases: [ { image: new, at: 0s } ]";

    internal static string Hcu(string more, string governance = Boundary) =>
        Text("name: hcu, verifiers: like-execution", governance, "", more);

    [TestCase("", "4 execution nodes and 5 verification nodes will exit as outdated for version 0.42.0 at height 120")]
    [TestCase(", rollouts: [ { image: new, of: { nodes: [execution-002] }, from: 30s } ]", "3 execution nodes and 5")]
    [TestCase(", rollouts: [ { image: new, of: { role: execution }, from: 130s } ]", "5 verification nodes will")]
    [TestCase(", rollouts: [ { image: new, from: 130s } ]", null)]
    [TestCase(Release, null)]
    public void At_a_boundary(string more, string? start) =>
        Assert.That(NoteOn(Hcu(more)), start is null ? Is.Null : Does.StartWith(start));

    [Test]
    public void A_deleted_boundary_stops_nobody() =>
        Assert.That(NoteOn(Hcu("", Boundary + ", { at: 40s, delete-boundary: 120 }")), Is.Null);

    [Test]
    public void Expected_stops_are_not_noted() =>
        Assert.That(NoteOn(Hcu("") + "\n    expect: [ { metric: outdated-stops, min: 2 } ]"), Is.Null);

    [TestCase("protocol-version", "protocol", 3, "4 collection nodes, 7 consensus nodes, 4 execution nodes, 5 veri")]
    [TestCase("component-versions", "execution", 1, "4 execution nodes and 5 verification nodes will")]
    public void At_a_version(string strategy, string part, int version, string start)
    {
        string With(string more) => Text($"name: {strategy}",
            $"{{ at: 20s, {part}-version: {{ version: {version}, view: 120 }} }}",
            $", {part}-versions: [0, {version}]", more);
        Assert.That(NoteOn(With("")), Does.StartWith(start).And.Contain(Release[2..]));
        Assert.That(NoteOn(With(Release)), Is.Null);
    }

    private static string? NoteOn(string text) => PlanNotes.Describe(Plan.Of(ScenarioFile.Of("s.yaml", text)))
        .SingleOrDefault(note => note.Contains("will exit as outdated"));

    private static string Text(string strategy, string governance, string support, string more) => $$"""
        format: 2
        scenarios:
          - name: first
            question: Why?
            profile: mainnet-2025
            nodes: { consensus: 7, collection: 4, execution: 4, verification: 5, access: 2 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 600, target-view-time: 800ms }
            protocol: { staking-views: 500, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100,
              governance: [ {{governance}} ] }
            upgrade: { strategy: { {{strategy}} }{{more}},
              images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0{{support}} } ] }
            seeds: 1..2
            duration: { time: 260s }
        """;
}
