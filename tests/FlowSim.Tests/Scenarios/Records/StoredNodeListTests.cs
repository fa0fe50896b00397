using System.Text;

namespace FlowSim.Tests.Scenarios;

/// <summary>A stored plan has what was read of a node list, and nothing else of it.</summary>
public sealed class StoredNodeListTests
{
    private const string Private = "PRIVATE";

    private const string Scenario = """
          - name: own
            question: Why?
            profile: mainnet-2024
            epoch: { views: 30, target-view-time: 800ms }
            seeds: 1
            duration: { epochs: 1 }
            sets: [ { name: shipped } ]
            nodes: n.json

        """;

    private const string Table = """
        Kept by PRIVATE
        contact,id,role,stake,region,operator,version,address
        # Ask PRIVATE
        PRIVATE,a,consensus,"1,000",us-east-1,Müller  & Co,PRIVATE,PRIVATE
        "PRIVATE, Jr.",b,SN,2000,,,PRIVATE,PRIVATE
        PRIVATE,c,consensus,1000,eu-central-1,Beta # PRIVATE
        """;

    private static readonly string[] Lists =
    [
        Table,
        "| id | role | contact |\n|---|---|---|\n| a | consensus | PRIVATE |\n\nNotes by PRIVATE",
        "id  role       contact\na   consensus  PRIVATE\nb   access     PRIVATE",
        "id,role,address,contact\na,consensus,😀.alpha.org:3569,PRIVATE\nb,consensus,192.0.2.1,PRIVATE",
        """
        [ { "Role": "consensus", "Address": "[2001:db8::1]:3569", "Weight": 7, "Stake": 0, "Mail": "PRIVATE" },
          { "Role": "consensus", "Address": "n.beta.org:3569", "Stake": 9, "Team": { "Phone": "PRIVATE" } } ]
        """,
        """
        Result: [A.86.FlowIDTableStaking.NodeInfo(id: "5b2c", role: 2, networkingAddress: "n1.alpha.org:3569",
            networkingKey: "PRIVATE", tokensStaked: 1000.00000000, delegators: [1, 2])]
        """,
        WithKeys(SomeSnapshot.Small with { Ejected = ["1a2"] }),
        """
        { "SealingSegment": [], "Epochs": { "Current": { "Counter": 3, "InitialIdentities": [
          { "NodeID": "5b2c", "Role": "consensus", "Weight": 1000, "StakingPubKey": "PRIVATE" } ] } } }
        """,
    ];

    [TestCaseSource(nameof(Lists))]
    public void Every_form_is_stored_without_what_was_not_read(string list) => AssertExcerpt(Scenario, list);

    [Test]
    public void A_snapshot_that_is_also_the_state_keeps_that([Values] SnapshotLayout layout) => AssertExcerpt(
        Scenario.Replace("epoch: { views: 30, target-view-time: 800ms }", "state: n.json"),
        WithKeys(SomeSnapshot.Small.Healthy with { Layout = layout }));

    [Test]
    public void Each_scenario_keeps_its_own_reading_of_a_comment()
    {
        string naming = Scenario.Replace("name: own", "name: naming")
            + "    faults: [ { crash: { operator: 'Team # B' }, during: 1s..2s } ]\n";
        using Written files = Folder(Scenario + naming, "id,role,operator\na,consensus,A\nb,consensus,Team # B\n");
        ScenarioFile file = files.Load();
        StoredPlan[] plans = StoredPlan.Create(file, Plan.Of(file));
        Assert.That(plans.SelectMany(plan => Ids(plan.Load())), Is.EqualTo(Ids(file)));
    }

    [Test]
    public void A_plan_is_not_of_a_list_with_other_nodes()
    {
        using Written files = Folder(Scenario, Table);
        StoredPlan plan = PlanOf(files.Load());
        Assert.That(plan.Matches(files.With("n.json", Table.Replace("2000", "3000")).Load()), Is.False);
    }

    [Test]
    public void A_plan_with_the_whole_list_opens_and_is_of_its_file()
    {
        using Written files = Folder(Scenario, Table);
        ScenarioFile file = files.Load();
        StoredPlan whole = PlanOf(file) with { Files = file.Files.Pack() };
        Assert.That(whole.Matches(file), Is.True);
        Assert.That(Ids(whole.Load()), Is.EqualTo(Ids(file)));
    }

    private static void AssertExcerpt(string scenario, string list)
    {
        using Written files = Folder(scenario, list);
        ScenarioFile file = files.Load();
        StoredPlan plan = StoredPlan.Read(PlanOf(file).Serialize());
        Assert.That(Encoding.UTF8.GetString(plan.Files.Included["n.json"]), Does.Not.Contain(Private));
        Assert.That(Ids(plan.Load()), Is.EqualTo(Ids(file)));
        Assert.That(Assumptions(plan.Load()), Is.EqualTo(Assumptions(file)));

        ScenarioFile edited = files.With("n.json", list.Replace(Private, "edited")).Load();
        Assert.That(PlanOf(edited).Serialize(), Is.EqualTo(plan.Serialize()));
        Assert.That(plan.Matches(edited), Is.True);
    }

    private static string WithKeys(SomeSnapshot snapshot) =>
        snapshot.Json.Replace("\"Role\":", $"\"StakingPubKey\":\"{Private}\",\"Role\":");

    private static Written Folder(string scenarios, string list) =>
        new Written().With("s.yaml", $"format: 2\nscenarios:\n{scenarios}").With("n.json", list);

    private static StoredPlan PlanOf(ScenarioFile file) => StoredPlan.Create(file, Plan.Of(file)).Single();

    private static string[] Ids(ScenarioFile file) => [.. Plan.Of(file).Select(run => run.Id)];

    /// <summary>The notes without their folder, except those on text that was not read.</summary>
    private static string[] Assumptions(ScenarioFile file) =>
    [
        .. file.Scenarios[0].Notes.Remarks
            .Where(note => !note.Contains("ignored columns") && !note.Contains("a comment"))
            .Select(note => note[note.IndexOf(": ", StringComparison.Ordinal)..]),
    ];
}
