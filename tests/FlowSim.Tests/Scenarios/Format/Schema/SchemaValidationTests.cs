using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Documentation;

namespace FlowSim.Tests.Scenarios;

/// <summary>In ajv, the schema accepts the files that FlowSim accepts, and rejects mistakes of form.</summary>
[Long]
public sealed class SchemaValidationTests
{
    private readonly Ajv ajv = new(JsonSchema.Text);

    [OneTimeTearDown]
    public void Stop() => ajv.Dispose();

    [Test]
    public void Every_shipped_scenario_is_valid()
    {
        (string Name, string Text)[] files =
        [
            .. Repository.Files(".yaml").Where(path => !path.StartsWith("tests/", StringComparison.Ordinal))
                .Append("tests/training.yaml").Select(path => (Name: path, Text: Repository.Text(path)))
                .Where(file => Regex.IsMatch(file.Text, "(?m)^scenarios:")),
            .. Example.All.Where(block => block.Kind is "yaml")
                .Select(block => (block.ToString(), ExampleTests.Whole(block.Text))),
        ];
        Assert.That(files.Select(file => file.Name), Is.SupersetOf(
            (string[])["scenarios.yaml", "Scenarios/Templates/rollout.yaml"]).And.Some.Contains(".md:"));
        Assert.That(files.Select(file => (file.Name, Problem: ajv.Problem(file.Text)))
            .Where(file => file.Problem is not null), Is.Empty);
    }

    [TestCase("expect: [{ metric: wait-to-finality-p50, max: 5%, set: b, than: a }]")]
    [TestCase("expect: [{ metric: Wait_To_Finality_P99, min: -1.5s, max: 20s, in: all }]")]
    [TestCase("expect: [{ metric: block-rate, min: -5% Relative, max: none, set: b, than: a }]")]
    [TestCase("expect: { metric: symptoms, max: 0 }")]
    [TestCase("decides: wait-to-finality-p50\nchallenge: [placement=north-america]")]
    [TestCase("name: Spring 2024\nquestion: 42\ntags: nightly, main\nprofile: Mainnet 2025")]
    [TestCase("seeds: 1-3, 7\nduration: 300 views\nmay-halt: yes\nwarmup-views: '10'")]
    [TestCase("duration: 1 h 30 min\ncalm-from: 2d")]
    [TestCase("faults:\nliars: none\nnetwork:\nparameters: []")]
    [TestCase("faults: { crash: { role: Consensus, count: 1 }, during: 10 to 20s }")]
    [TestCase("sets: { a: , b: { KI: 0.3, faults: none } }")]
    [TestCase("sets: [{ name: 1, network.uplink: 1Gbps }, { name: 2, parameters: { KI: 0.3 } }]")]
    [TestCase("sets: [&a { name: a, hotstuff-min-timeout: 2s }, { <<: *a, name: b }]")]
    [TestCase("conditions: [{ name: Slow links, uplink: 100 Mbit/s, faults: none }]")]
    [TestCase("sweep: { Network_Uplink: [1Gbps, 2Gbps], hotstuff-min-timeout: 2s }")]
    [TestCase("parameters: { flags: { hotstuff-min-timeout: 2s } }")]
    [TestCase("parameters: { flags: [--hotstuff-min-timeout, 2s] }")]
    public void Other_spellings_satisfy_both(string keys)
    {
        Assert.That(Plan.Of(Written.Load(FileWith(keys))), Is.Not.Empty);
        Assert.That(ajv.Problem(FileWith(keys)), Is.Null);
    }

    [TestCase("expect: [{ metric: wait-to-finality-p50, max: soon }]")]
    [TestCase("expect: [{ metric: wait-to-finality-p50, max: 5 parsecs }]")]
    [TestCase("expect: [{ metric: Wait_To_Finalty_P50, max: 5 }]")]
    [TestCase("expect: { metric: symptoms, mx: 0 }")]
    [TestCase("duration: 3 months")]
    [TestCase("duration: 3M")]
    [TestCase("may-halt: 2")]
    [TestCase("may-halt:")]
    [TestCase("warmup-views: -1")]
    [TestCase("x-inside: 1")]
    [TestCase("sets: [{ KI: 0.3 }]")]
    [TestCase("sets: { a: { hotstuff-min-timout: 2s } }")]
    [TestCase("sweep: { hotstuff-min-timout: [2s] }")]
    public void A_mistake_in_another_spelling_satisfies_neither(string keys)
    {
        Assert.That(() => Written.Load(FileWith(keys)), Throws.TypeOf<ScenarioException>());
        Assert.That(ajv.Problem(FileWith(keys)), Is.Not.Null);
    }

    [Test]
    public void Shared_anchors_and_the_names_of_format_1_satisfy_both()
    {
        string former = MetricCatalogue.All.Select(metric => FirstNames.LegacyMetricName(metric.Name))
            .First(name => FirstNames.CurrentMetricName(name) is not null);
        string text = FileWith($"seeds: *seeds\nexpect: [{{ metric: {former}, min: 0 }}]")
            .Replace("format: 2", "format: 1\nx-seeds: &seeds 1..2", StringComparison.Ordinal);
        Assert.That(Plan.Of(Written.Load(text)), Is.Not.Empty);
        Assert.That(ajv.Problem(text), Is.Null);
    }

    [Test]
    public void Only_an_upgrade_study_can_do_without_a_duration()
    {
        string study = Studies.SomeStudy.Text("");
        Assert.That(ajv.Problem(study), Is.Null);
        string without = study.Replace("upgrade-study: {  }", "may-halt: true", StringComparison.Ordinal);
        Assert.That(ajv.Problem(without), Is.Not.Null);
        Assert.That(() => Written.Load(without), Throws.Exception.Message.Contains("lacks the key 'duration'"));
    }

    [Test]
    public void The_good_file_satisfies_both() =>
        Assert.That(ajv.Problem(Written.Good), Is.Null);

    [Test]
    public void Every_fault_and_liar_satisfies_both()
    {
        Assert.That(Plan.Of(Written.Load(Written.Stormy)), Has.Count.EqualTo(6));
        Assert.That(ajv.Problem(Written.Stormy), Is.Null);
    }

    [TestCase("during: 10s..20s", "during: 10s")]
    [TestCase("during: 10s..20s", "furing: 10s..20s")]
    [TestCase("loss: 2%", "loss: 2")]
    [TestCase("loss: 2%", "loss: 2%, crash: { role: access }")]
    [TestCase(", rest ]", ", others ]")]
    [TestCase("[ { region: eu-central-1 }, rest ]", "[ rest ]")]
    [TestCase("nodes: [consensus-007]", "nodes: []")]
    [TestCase("to: { role: consensus }", "to: { role: konsensus }")]
    [TestCase("factor: 5", "factor: fast")]
    [TestCase("clock-skew: -2s", "clock-skew: -2")]
    [TestCase("count: 1 } }", "count: 0 } }")]
    [TestCase("{ twins: { role: consensus, count: 1 }, ", "{ ")]
    [TestCase("calm-from: 40s", "calm-from: soon")]
    public void What_the_reader_refuses_of_faults_and_liars_the_schema_refuses(string from, string to)
    {
        string text = Written.StormyBut(from, to);
        Assert.That(() => Written.Load(text), Throws.TypeOf<ScenarioException>());
        Assert.That(ajv.Problem(text), Is.Not.Null);
    }

    [Test]
    public void An_upgrade_satisfies_both() => Assert.That(ajv.Problem(UpgradeFormatTests.Good), Is.Null);

    [TestCase("act: crash", "act: crush")]
    [TestCase("canaries: 1", "canaries: 0")]
    [TestCase("canaries: 1", "canaries: 1, rest: true")]
    [TestCase("max-offline: 20%", "max-offline: 20")]
    [TestCase("from: 100s", "form: 100s")]
    public void What_the_reader_refuses_of_an_upgrade_the_schema_refuses(string from, string to)
    {
        string text = UpgradeFormatTests.Good.Replace(from, to, StringComparison.Ordinal);
        Assert.That(() => Written.Load(text), Throws.TypeOf<ScenarioException>());
        Assert.That(ajv.Problem(text), Is.Not.Null);
    }

    [Test]
    public void A_map_and_margins_satisfy_both() => Assert.That(ajv.Problem(MapTests.Whole), Is.Null);

    [TestCase("within: 30s", "within: soon")]
    [TestCase("within: 30s", "wthin: 30s")]
    [TestCase("lost-views: 2 }", "lost-veiws: 2 }")]
    [TestCase("block-rate: 1%", "block-rate: -1%")]
    [TestCase("share: [0%, 5%, 35%]", "share: [0, 5]")]
    [TestCase("sets: [base, slow]", "sets: []")]
    [TestCase("name: timeout, sets: [base, slow]", "name: timeout")]
    public void What_the_reader_refuses_of_a_map_the_schema_refuses(string from, string to)
    {
        string text = MapTests.Edited(from, to);
        Assert.That(() => Written.Load(text), Throws.TypeOf<ScenarioException>());
        Assert.That(ajv.Problem(text), Is.Not.Null);
    }

    [TestCase("build: 5ms", "build: 800")]
    [TestCase("build: 5ms", "biuld: 5ms")]
    [TestCase("build: 5ms", "build: [5ms]")]
    [TestCase("seeds: 1..3", "seeds: one")]
    [TestCase("seeds: 1..3", "seeds: []")]
    [TestCase("rtt: aws", "rtt: asw")]
    [TestCase("chance: 0.01", "chance: 1.5")]
    [TestCase("duration: { epochs: 1 }", "duration: {}")]
    [TestCase("duration: { epochs: 1 }", "duration: { epochs: 1, views: 5 }")]
    [TestCase("target-view-time: 800ms", "target-view-time: 800ms, target-duration: 80s")]
    [TestCase("profile: mainnet-2024", "profile: mainnet")]
    [TestCase("question: Why?", "warmup: 3")]
    public void What_the_reader_refuses_by_form_the_schema_refuses(string from, string to)
    {
        string text = Written.Edited(from, to);
        Assert.That(() => Written.Load(text), Throws.TypeOf<ScenarioException>());
        Assert.That(ajv.Problem(text), Is.Not.Null);
    }

    private static string FileWith(string keys) => ExampleTests.Whole(
        Regex.IsMatch(keys, "(?m)^sets:") ? keys : $"{keys}\nsets: [{{ name: a }}, {{ name: b, KI: 0.3 }}]");
}
