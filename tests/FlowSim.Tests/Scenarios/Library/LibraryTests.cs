namespace FlowSim.Tests.Scenarios;

/// <summary>The incidents on file: each of their scenarios keeps its promises under its first seed.</summary>
public sealed class LibraryTests
{
    /// <summary>The scenarios of docs/evidence.md, with what it says of them that <c>expect</c> cannot check.
    /// </summary>
    private static readonly Dictionary<string, string?> Documented = new(StringComparer.Ordinal)
    {
        ["mainnet-halt"] = @"execution\s+fork",
        ["after-the-fix"] = null,
        ["early-node-alone"] = null,
        ["early-node-small-change"] = @"execution\s+fork",
        // The sixth node is offline from 140 to 145 s.
        ["keys-deleted"] = "halted at 14[0-5] s, because too few nodes had a random beacon key",
        ["keys-required"] = "because consensus lost its quorum",
        ["keys-kept"] = null,
        ["restart-without-reset"] = null,
        ["reset-in-key-generation"] = null,
        ["reset-for-long"] = null,
        ["reset-and-one-more"] = null,
        ["verifier-overload"] = "Verification was overloaded",
        ["reported-load"] = null,
    };

    private static IEnumerable<TestCaseData> All =>
        Directory.EnumerateFiles(Path.Combine(SchemaTests.Repository(), "Scenarios", "Library"), "*.yaml")
            .Order(StringComparer.Ordinal)
            .SelectMany(path => ShippedFile.Load(path).Scenarios
                .Select(scenario => new TestCaseData(path, scenario.Name).SetArgDisplayNames(scenario.Name)));

    [Test]
    public void Large_scenarios_can_run_and_state_the_digest_on_record()
    {
        string large = Path.Combine(SchemaTests.Repository(), "Scenarios", "Library", "Large");
        string[] records = File.ReadAllLines(
            Path.Combine(SchemaTests.Repository(), "tests", "FlowSim.Tests", "Golden", "large.txt"));
        Assert.That(records.Select(record => record.Split(' ')[0] + ".yaml"),
            Is.EquivalentTo(Directory.EnumerateFiles(large, "*.yaml").Select(Path.GetFileName)));
        foreach (string record in records)
        {
            string path = Path.Combine(large, record.Split(' ')[0] + ".yaml");
            Assert.That(File.ReadAllText(path), Does.Contain(record.Split(' ')[1]), path);
            Assert.That(Plan.Of(ShippedFile.Load(path)), Has.Count.EqualTo(1), path);
        }
    }

    [Test]
    public void Studies_can_be_planned()
    {
        string studies = Path.Combine(SchemaTests.Repository(), "Scenarios", "Library", "Studies");
        string[] files = Directory.GetFiles(studies, "*.yaml");
        Assert.That(files, Is.Not.Empty);
        foreach (string path in files) Assert.That(Plan.Of(ShippedFile.Load(path)), Is.Not.Empty, path);
    }

    [Test]
    public void The_page_of_incidents_names_scenarios_that_are_tested()
    {
        string page = Architecture.Repository.Text("docs/evidence.md");
        IEnumerable<string> named = All
            .Select(one => (File: Path.GetFileName((string)one.Arguments[0]!), Name: (string)one.Arguments[1]!))
            .Where(one => page.Contains($"flowsim run Scenarios/Library/{one.File}", StringComparison.Ordinal)
                && page.Contains($"`{one.Name}`", StringComparison.Ordinal))
            .Select(one => one.Name);
        Assert.That(named, Is.EquivalentTo(Documented.Keys));
    }

    /// <summary>Only the full size has the variant of a halt that lasts three hours.</summary>
    private static IEnumerable<TestCaseData> Simulated =>
        All.Where(one => Sizes.AreFull || one.Arguments[1] is not "mainnet-halt-asleep");

    [TestCaseSource(nameof(Simulated))]
    [Long]
    public void An_incident_goes_as_the_rules_have_it(string path, string scenario) => Run(path, scenario, "1");

    /// <summary>In these runs the fork comes before any seal, and eight views in a row time out.</summary>
    [TestCase("migrations.yaml", "forgotten-by-two", "2")]
    [TestCase("upgrades-rolling.yaml", "rolling-capped", "2")]
    [Long]
    public void Expectations_hold_where_a_seed_takes_another_course(string file, string scenario, string seed) =>
        Run(Path.Combine(SchemaTests.Repository(), "Scenarios", "Library", file), scenario, seed);

    private static void Run(string path, string scenario, string seed)
    {
        string results = Directory.CreateTempSubdirectory("flowsim-test-").FullName;
        try
        {
            using StringWriter output = new();
            using StringWriter error = new();
            int code = CommandLine.Run(["run", path, "--scenario", scenario, "--seed", seed, "--workers", "1",
                "--out", results], output, error);
            Assert.That(code, Is.Zero, error.ToString() + output);
            OneScreen.AssertFits(output.ToString(), path);
            if (Documented.GetValueOrDefault(scenario) is { } said) Assert.That(output.ToString(), Does.Match(said));
            Scenario run = ShippedFile.Load(path).Scenarios
                .Single(s => string.Equals(s.Name, scenario, StringComparison.Ordinal));
            Assert.That(run.Expectations, Is.Not.Empty);
        }
        finally
        {
            Directory.Delete(results, recursive: true);
        }
    }
}
