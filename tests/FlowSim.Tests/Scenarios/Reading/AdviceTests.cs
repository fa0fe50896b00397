using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Scenarios;

/// <summary>What the reference or an error says to write is accepted.</summary>
public sealed class AdviceTests
{
    [Test]
    public void Every_default_that_is_a_value_can_be_written_out()
    {
        HashSet<YamlShape> shapes = [];
        Visit(ScenarioFormat.Section);
        (Field Field, string Value)[] defaults =
        [
            .. from field in shapes.SelectMany(shape => shape.Fields).Distinct()
               let match = Regex.Match(field.Description,
                   @"Default (\[.*?\]|[^ ]+?|all nodes|all roles|all blocks|no limit)(?:[.,;:]| \()(?: |\z)")
               where match.Success && match.Groups[1].Value is not "lognormal"
               select (field, match.Groups[1].Value),
        ];
        Assert.That(defaults, Has.Length.GreaterThan(100));
        Assert.That(
            from entry in defaults
            let section = new Section<bool>("a section", [entry.Field], _ => true)
            where !section.Accepts(YamlText.Parse(new InputFile("s.yaml", [], $"{entry.Field.Key}: {entry.Value}")))
            select $"{entry.Field.Key}: {entry.Value}", Is.Empty);

        void Visit(YamlShape shape)
        {
            foreach (YamlShape inner in shapes.Add(shape) ? shape.Inner : []) Visit(inner);
        }
    }

    [TestCase("orderings: none", "")]
    [TestCase("rare-cause: none", "decides: [halted]")]
    [TestCase("", "faults: none")]
    [TestCase("", "network: { extra-rtt: none }")]
    [TestCase("", "limits: [ { metric: halted, max: 5%, in: all } ]")]
    [TestCase("", "sets: [ { name: a, upgrade-study: { orderings: none } } ]")]
    public void A_default_that_is_written_out_changes_no_run(string study, string key) => Assert.That(
        SomeStudy.Runs($"strategies: [hcu], {study}", key).Single().Id,
        Is.EqualTo(SomeStudy.Runs("strategies: [hcu]").Single().Id));

    [Test]
    public void Orderings_accept_the_default_time_compression() => Assert.That(Written.Load("""
        format: 2
        scenarios:
          - { name: s, question: q, profile: mainnet-2026, seeds: [1],
              upgrade-study: { strategies: [hcu], orderings: all, time-compression: auto } }
        """).Scenarios.Single().Study!.OrderingArms, Has.Count.EqualTo(1));

    [Test]
    public void None_in_a_set_overrides_the_scenario()
    {
        ParameterSet[] sets = [.. Written.Load("""
            format: 2
            scenarios:
              - name: s
                question: q
                profile: mainnet-2025
                seeds: [1]
                duration: 30s
                upgrade:
                  images: [ { name: old, version: 0.41.0 } ]
                  operators: { restores: { every: 1h, backup-age: 1m } }
                sets:
                  - { name: with, upgrade: { operators: { downtime: 5s } } }
                  - { name: without, upgrade: { operators: { restores: none } } }
            """).Scenarios[0].Sets];
        Assert.That(sets.Select(set => set.Upgrade!.WrittenOperator.Restores is not null),
            Is.EqualTo((bool[])[true, false]));
    }

    [Test]
    public void Within_takes_a_percentage_of_a_share() => Assert.That(
        SomeStudy.Runs("strategies: [hcu]", "limits: [ { metric: halted, within: 5% } ]")[0].Scenario.Limits[0].Limit,
        Is.EqualTo(new Limit(MetricCatalogue.Named("halted"), -0.05, 0.05)));

    [TestCase("", "sweep: { time-compression: [1, 2] }", "write a scenario for each value")]
    [TestCase("", "sweep: { strategy: [hcu, rolling] }", "list them under 'strategies' in 'upgrade-study'")]
    [TestCase("strategy: when-ready", "", "write 'strategies'")]
    [TestCase("", "sweep: { backup-age: '30s, 90s' }", "'30s, 90s'; write [30s, 90s]")]
    [TestCase("", "sweep: { chunks-affected: '0,5%' }", "write [0.5%] or [0, 5%]")]
    [TestCase("", "limits: [ { metric: finality-p50, within: 5% } ]",
        "has the unit s; write a duration, or name a set to compare with under 'than'")]
    public void An_error_says_what_to_write(string study, string key, string end) =>
        Assert.That(Error(study, key), Does.EndWith(end));

    [TestCase("images: []", "")]
    [TestCase("rollouts: []", "")]
    [TestCase("governance: []", "")]
    [TestCase("", "final-view: 100")]
    [TestCase("", "staking-views: 100")]
    public void No_key_is_sent_to_a_place_that_a_study_refuses(string study, string key) =>
        Assert.That(Error(study, key), Does.Contain("unknown key").And.Not.Contain("it belongs"));

    private static string Error(string study, string key) =>
        Assert.Throws<ScenarioException>(() => SomeStudy.Runs(study, key))!.Report();
}
