namespace FlowSim.Tests.Answers;

/// <summary>An answer over a broken network tells its gravest symptom, and calls no affected set best.</summary>
[Long]
public sealed class SymptomAnswerTests
{
    [TestCase("no-access-nodes", "collection-outage", "unavailable access nodes")]
    [TestCase("slow-executors", "unsealed-transactions", @"[6-9]\d%")]
    [TestCase("fallback-unreported", "epoch-fallback", "2 of 2 runs")]
    [TestCase("fallback-unnamed", "epoch-fallback", "six-in-dkg")]
    [TestCase("never-catches-up", "nodes-behind", @"6\d\d blocks")]
    [TestCase("clock-jump-unrecovered", "off-schedule", "early")]
    [TestCase("halt-not-in-answer", "halt", "1 of 2 runs")]
    [TestCase("emergency-seals-as-code", "unapproved-seals", "without the approvals")]
    [TestCase("day-late", "outage", @"stalled for (at least )?24 h")]
    [TestCase("compressed-outage", "collection-outage", @"\b(9|10|11)(\.\d)? min")]
    [TestCase("compressed-back-off", "collection-outage", @"\b(19|20|21) min")]
    [TestCase("size-sweep", "off-schedule", "not held in [^.]*hotstuff-min-timeout=4s")]
    public void Problems_has_the_symptom_and_the_Answer_has_the_gravest(string file, string code, string words)
    {
        ScenarioResult result = Case(file);
        ComposedAnswer statement = ResultText.Of(result);
        Assert.That(statement.Findings.Single(finding => finding.Code == code).Text, Does.Match(words));
        PageAnswer answer = result.PartsShown();
        if (code.EndsWith("outage", StringComparison.Ordinal))
        {
            Assert.That(answer.Answer, Has.Some.Match("stalled|halted"));
            return;
        }
        Assert.That(answer.AffectedBy(code), Is.Not.Empty);
        IEnumerable<string> explained = statement.Findings
            .Where(finding => finding.Occurrences.All(found => found.IsConsequence || found.IsExplained))
            .Select(finding => finding.Code);
        string gravest = answer.ProblemsShown().Select(problem => problem.Code).Except(explained).First();
        Assert.That(answer.Answer, Has.Some.Match(Generated.KnownHarm.Of(gravest)!.Words).IgnoreCase);
    }

    [TestCase("winner-loses-a-node", "nodes-behind")]
    [TestCase("winner-overloads", "overload")]
    [TestCase("winner-skips-approvals", "unapproved-seals")]
    [TestCase("fallback-wins", "epoch-fallback")]
    [TestCase("fallback-set-is-best", "epoch-fallback")]
    public void A_winner_with_a_symptom_that_its_rival_lacks_only_leads(string file, string code)
    {
        ScenarioResult result = Case(file);
        Assert.That((result.Decision!.Outcome, result.Decision.Leader), Is.EqualTo((DecisionOutcome.Leads, "fast")));
        Assert.That(result.Decision.Best, Is.Empty);
        Assert.That(result.Claims[0].Sets, Does.Contain("fast"));
        PageAnswer answer = result.PartsShown();
        Assert.That(answer.Answer[0], Does.Match(@"^fast leads, but has a problem that \S+ avoids: \w"));
        Assert.That(answer.Answer, Has.None.Match(@"\b(best|better)\b"));
        Assert.That(answer.AffectedBy(code), Has.Some.StartWith("fast"));
        Assert.That(ResultText.Of(result).ListSentences(Section.Outcomes), Has.Some.Contain("fast"));
    }

    [Test]
    public void Compression_that_may_understate_a_stall_is_named() => Assert.That(
        ResultText.Of(Case("compressed-back-off")).Parts.Assumptions.Single().Text,
        Does.Contain("may shorten stalls"));

    [Test]
    public void Problems_keeps_every_set_with_a_symptom()
    {
        string levels = string.Join(", ", Enumerable.Range(0, 16).Select(i => $"{60 + i}ms").Append("800ms"));
        ScenarioResult result = Simulate.Yaml($$"""
            format: 2
            scenarios:
              - name: s
                question: Which view time?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 10000 }
                seeds: [1]
                duration: 100s
                sweep: { target-view-time: [{{levels}}] }
            """).Scenarios[0];
        Assert.That(result.PartsShown().AffectedBy("off-schedule"), Has.Length.EqualTo(16).And.All.EndWith("ms: 1"));
    }

    private static ScenarioResult Case(string name) => Simulate.Yaml(AnswerCases.Text(name)).Scenarios[0];
}
