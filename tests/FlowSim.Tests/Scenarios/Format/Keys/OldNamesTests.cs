namespace FlowSim.Tests.Scenarios;

/// <summary>Files of format 1 mean what they always meant, and one table says how.</summary>
public sealed class OldNamesTests
{
    private const string Text = """
        format: 1
        scenarios:
          - name: rj2
            question: Is a file of format 1 still read?
            profile: mainnet-2025
            seeds: 1
            duration: { views: 5 }
            margins: { d2-lone-forks: 2, rj6-exposed: 3 }
            sets:
              - name: d1-exposures
            expect:
              - { metric: d17-late-upgrades, max: 0 }
              - { metric: rj-other-starts, max: 0 }
              - { metric: lost-views, max: 1000, set: d1-exposures }
        """;

    [Test]
    public void A_file_of_format_1_is_read_under_todays_names()
    {
        Scenario scenario = Read(Text).Scenarios[0];
        using (Assert.EnterMultipleScope())
        {
            Assert.That(scenario.Criteria.Margins.Keys,
                Is.EquivalentTo(["lone-execution-forks", "restored-backup-exposed"]));
            Assert.That(scenario.Expectations.Select(one => one.Limit.Metric.Name),
                Is.EqualTo(["late-announcements", "unclassified-starts", "lost-views"]));
            Assert.That((scenario.Name, scenario.Sets[0].Name), Is.EqualTo(("rj2", "d1-exposures")),
                "names that the user gave stay");
        }
    }

    [TestCase("d2-lone-forks", "s.yaml:8:16: 'd2-lone-forks' is the name in format 1; write 'lone-execution-forks'")]
    [TestCase("rj6-exposed", "s.yaml:8:16: 'rj6-exposed' is the name in format 1; write 'restored-backup-exposed'")]
    public void A_file_of_format_2_with_an_old_name_is_told_todays(string old, string mistake)
    {
        string text = Text.Replace("format: 1", "format: 2", StringComparison.Ordinal)
            .Replace("{ d2-lone-forks: 2, rj6-exposed: 3 }", $"{{ {old}: 2 }}", StringComparison.Ordinal);
        Assert.That(() => Read(text), Throws.TypeOf<ScenarioException>().With.Message.EqualTo(mistake));
    }

    [Test]
    public void Every_class_and_outcome_has_a_name_that_the_old_one_leads_to()
    {
        string[] classes = [.. Enumerable.Range(1, 12).Select(i => $"rj{i}"), "rj-other"];
        Assert.That(classes.Select(old => FirstNames.CurrentMetricName($"{old}-starts")),
            Is.EqualTo(Enum.GetValues<RejoinClass>()[1..].Select(one => $"{ClassMetrics.NameOf(one)}-starts")));
    }

    private static ScenarioFile Read(string text) => ScenarioFile.Of("s.yaml", text);
}
