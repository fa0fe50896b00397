using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios.Rules;

namespace FlowSim.Tests.Scenarios;

/// <summary>A refused file gets all its independent errors at once, and none that follows from another.</summary>
public sealed class AllErrorsTests
{
    /// <summary>A correct grid. Its strategies are in lines 24, 30 and 32.</summary>
    private const string Study = """
        format: 2
        scenarios:
          - name: staged
            question: Who diverges?
            profile: mainnet-2025
            nodes: { consensus: 10, collection: 6, execution: 4, verification: 12, access: 4 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 400, target-view-time: 800ms }
            protocol: { staking-views: 150, dkg-phase-views: 40, safety-threshold: 30, extension-views: 100 }
            upgrade:
              images:
                - { name: old, version: 0.41.0 }
                - { name: new, version: 0.42.0, protocol-versions: [0, 3] }
              rollouts:
                - { image: new, of: { role: execution }, from: 240s, waves: [ { share: 25% }, { rest: true } ] }
                - { image: new, of: { role: access }, from: 250s }
              mistakes:
                - { act: restore-backup, of: { role: execution, count: 1 }, at: 500s, backup: 400s }
              operators: { downtime: 10s }
            seeds: 1..5
            duration: { time: 620s }
            grid:
              strategies:
                - name: hcu
                  upgrade: { strategy: { name: hcu } }
                  protocol:
                    governance:
                      - { at: 1s, freeze-period: 10 }
                      - { at: 20s, version-boundary: { height: 540, version: 0.42.0 } }
                - { name: protocol-version, upgrade: { strategy: { name: protocol-version } },
                    protocol: { governance: [ { at: 20s, protocol-version: { version: 3, view: 540 } } ] } }
                - { name: rolling }
              cases: [ { name: calm }, { name: away, faults: [ { crash: { nodes: [access-001] }, during: 5s..9s } ] } ]
              sensitivities: [1, 0.01]
        """;

    /// <summary>Edits that each make one error, its line and some of its words.</summary>
    private static readonly (string From, string To, int Line, string Words)[] Errors =
    [
        ("    question: Who diverges?", "    question: []", 4, "found an empty list"),
        ("staking-views: 150", "staking-views: 350", 9, "an epoch must have more"),
        ("version: 0.41.0 }", "verison: 0.41.0 }", 12, "unknown key 'verison'"),
        ("[0, 3] }", "[0, 3], bugs: [ { name: slip } ] }", 13, "lacks the key 'chance'"),
        ("share: 25%", "share: 10%", 15, "10% of the 4 execution nodes rounds to none"),
        ("image: new, of: { role: access }", "image: nwe, of: { role: access }", 16, "there is no image 'nwe'"),
        ("of: { role: execution, count: 1 }", "of: { share: 10% }", 18, "could equivocate"),
        ("operators: { downtime: 10s }", "operators: { downtime: soon }", 19, "'soon'"),
        ("seeds: 1..5", "seeds: 5..1", 20, "is reversed"),
        ("height: 540", "height: 9", 29, "to simulate the rejection (in strategy 'hcu')"),
        ("version: 3, view", "version: 5, view", 31, "(in strategy 'protocol-version')"),
        ("[access-001]", "[access-009]", 33, "(in case 'away')"),
        ("[1, 0.01]", "[1, 7]", 34, "7"),
    ];

    private static string[] Reported(string text)
    {
        using Tiny tiny = new(text);
        using StringWriter output = new();
        using StringWriter error = new();
        Assert.That((CommandLine.Run(["plan", tiny.Scenario], output, error), output.ToString()),
            Is.EqualTo((ExitCode.BadInput, "")));
        return error.ToString().Replace(tiny.Scenario, "s.yaml").TrimEnd().Split('\n');
    }

    private static int[] LinesOf(string[] reported) =>
        [.. reported.Select(line => int.Parse(line.Split(':')[1], CultureInfo.InvariantCulture))];

    private static void AssertAll((string From, string To, int Line, string Words)[] errors)
    {
        string[] reported =
            Reported(errors.Aggregate(Study, (text, entry) => Contradictory.Edited(text, entry.From, entry.To)));
        Assert.That(LinesOf(reported), Is.EqualTo(errors.Select(error => error.Line)), string.Join('\n', reported));
        foreach ((string line, string words) in reported.Zip(errors.Select(error => error.Words)))
            Assert.That(line, Does.Contain(words));
    }

    [Test]
    public void One_error_is_one_line_whatever_the_cells_and_seeds()
    {
        Assert.That(Plan.Of(Written.Load(Study)), Has.Count.EqualTo(60));
        foreach ((string, string, int, string) error in Errors) AssertAll([error]);
    }

    [Test, Long]
    public void Errors_of_format_and_of_the_plan_come_together_in_the_order_of_the_file([Range(0, 5)] int seed)
    {
        Random random = new(seed);
        AssertAll([.. Errors.Where(_ => seed == 0 || random.Next(2) == 0)]);
    }

    [Test]
    public void A_shared_key_that_one_strategy_cannot_have_is_reported_with_that_strategy() => AssertAll(
    [
        ("      operators:", "      releases: [ { image: new, at: 0s } ]\n      operators:", 19,
            "write 'releases' under the strategies that have one (in strategy 'rolling')"),
        ("height: 540", "height: high", 30, "'high'"),
    ]);

    [Test]
    public void Every_scenario_is_checked_by_every_command_that_reads_the_file()
    {
        string second = Tiny.Text[Tiny.Text.IndexOf("  - name", StringComparison.Ordinal)..];
        string text = Contradictory.Edited(Tiny.Text, "warmup-views: 5", "warmup-views: 500") + "\n"
            + Contradictory.Edited(second, "name: tiny", "name: two").Replace("duration: { epochs: 1 }", "colour: red")
            + "\n"
            + Contradictory.Edited(second, "mean-view-time", "execution-pause");
        string[] reported = Reported(text);
        Assert.That(LinesOf(reported), Is.EqualTo(new[] { 10, 17, 23, 31, 44 }), string.Join('\n', reported));
        Assert.That(reported[1], Does.Contain("lacks the key 'duration'"));
        using Tiny tiny = new(text);
        foreach (string verb in (string[])["run", "compare", "replay"])
            Assert.That(tiny.Call(verb).Error.TrimEnd().Split('\n'), Has.Length.EqualTo(5), verb);
    }

    [Test]
    public void All_keys_of_a_section_are_checked()
    {
        string[] reported = Reported(Contradictory.Edited(Study, "{ image: new, of: { role: access }, from: 250s }",
            "{ colour: red, of: { role: acces }, window: long, size: 3 }"));
        Assert.That(reported.Select(line => Regex.Match(line, "'[a-z]+'").Value),
            Is.EquivalentTo(new[] { "'image'", "'from'", "'colour'", "'acces'", "'long'", "'size'" }));
    }

    [TestCase("{ name: new, version: 0.42.0,", "{ name: new, version: latest,")]
    [TestCase("- { at: 1s, freeze-period: 10 }", "- { at: 1s, freeze-period: ten }")]
    [TestCase("- { at: 1s, freeze-period: 10 }", "- { at: 1s, frost: 10 }")]
    [TestCase("version-boundary: { height: 540, version: 0.42.0 }", "version-boundary: { height: 540 }")]
    [TestCase("    protocol: { staking", "    protocl: { staking")]
    [TestCase("    duration:", "    duratoin:")]
    [TestCase("execution: 4,", "execution: four,")]
    [TestCase("time: 620s", "time: long")]
    public void What_only_follows_from_an_error_is_not_reported(string from, string to) =>
        Assert.That(Reported(Contradictory.Edited(Study, from, to)), Has.Length.EqualTo(1));

    /// <summary>Each value in turn is made nonsense.</summary>
    [TestCase(Study)]
    [TestCase(Written.Stormy)]
    [TestCase(Contradictory.AtHeight)]
    [TestCase(Contradictory.ByVersion)]
    [Long]
    public void No_wrong_value_brings_a_second_error(string text)
    {
        List<string> twice = [];
        int refused = 0;
        foreach (Match value in Regex.Matches(text, @"(?<=: )[\w.%-]+(?=,| }|$)", RegexOptions.Multiline))
        {
            try
            {
                ScenarioFile.Of("s.yaml", $"{text[..value.Index]}[[x]]{text[(value.Index + value.Length)..]}");
            }
            catch (ScenarioException wrong)
            {
                refused++;
                if (wrong.Report() is var report && report.Contains('\n'))
                    twice.Add(report);
            }
        }

        Assert.That(refused, Is.GreaterThan(30));
        Assert.That(twice, Is.Empty);
    }

    [Test]
    public void No_part_of_a_correct_file_is_taken_for_wrong_when_looked_at_alone()
    {
        foreach (string path in Directory.EnumerateFiles(Path.Combine(SchemaTests.Repository(), "Scenarios"), "*.yaml",
            SearchOption.AllDirectories).Where(path => path.Contains("Templates")
                || path.Contains("Studies")))
        {
            YamlNode file = YamlText.Parse(new SourceFiles(path).Root);
            Assert.That(ScenarioFormat.File.Mistakes(file, isComplete: true).Select(exception => exception.Message),
                Is.Empty);
        }
    }

    [Test]
    public void Twenty_errors_are_shown_at_most()
    {
        string[] reported = Reported(Tiny.Text + "\n    faults:\n"
            + string.Concat(Enumerable.Repeat("      - { crash: { nodes: [nobody] }, during: 1s..2s }\n", 500)));
        Assert.That(LinesOf(reported[..^1]), Is.EqualTo(Enumerable.Range(18, 20)));
        Assert.That(reported[^1], Is.EqualTo("s.yaml: there are more errors; these are the first 20"));
    }

    [Test]
    public void The_rules_that_are_skipped_exist()
    {
        var parts = PrivateFields.ReadStatic<(string Path, string[] Rules)[]>(typeof(Draft), "RemovableParts");
        var skippable = PrivateFields.ReadStatic<(string Rule, string[] Rules)[]>(typeof(Draft), "SkippableRules");
        IEnumerable<string> skipped = parts.SelectMany(part => part.Rules)
            .Concat(skippable.SelectMany(entry => entry.Rules.Append(entry.Rule)));
        Assert.That(skipped, Is.Not.Empty);
        Assert.That(skipped.Except(PlanRules.All.Select(rule => rule.Name)), Is.Empty);
    }
}
