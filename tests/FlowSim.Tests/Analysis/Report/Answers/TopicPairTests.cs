using System.Text.Json;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Answers;

/// <summary>No topic of an answer erases another, in any format.</summary>
public sealed class TopicPairTests
{
    private const string Study = """
        format: 2
        scenarios:
          - name: s
            question: What does the release do?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 3, execution: 3, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            seeds: 1..2

        """;

    private const string Release = "rollout: { waves: 1, over: 90s }, change: { chunks-affected: 0%, "
        + "processing: { validate: 300ms } }";

    /// <summary>Simulated studies of one and of two arms. Both measure the impact of their release.</summary>
    private static readonly Lazy<ScenarioResult>[] Studies =
    [
        new(() => Simulated($"upgrade-study: {{ strategies: [rolling], {Release} }}")),
        new(() => Simulated($"upgrade-study: {{ strategies: [rolling, protocol-version], {Release} }}")),
    ];

    private enum Topic
    {
        Symptoms, Overrides, Unchanged, Rules, Liveness, HaltRisk, Impact, Load, Estimates, Exposure, Budget,
        Expectations, Outages, Model,
    }

    /// <summary>How a result comes to have each optional topic, and words that only this topic says.</summary>
    private static readonly Dictionary<Topic, (Func<ScenarioResult, ScenarioResult> Add, string Words)> Topics = new()
    {
        [Topic.Symptoms] = (result => result with
        {
            Samples = [.. result.Samples.Select(sample => sample with
            {
                Runs = [.. sample.Runs.Select(run =>
                    run with { Health = run.Health! with { UnsealedShare = 0.5, WorstTransactionLoss = new(0.5) } })],
            })],
        }, "were not sealed"),
        [Topic.Overrides] = (
            result => result with
            {
                OverriddenConditions = [new("slow", result.Sets[^1], "build") { AffectsRanking = true }],
            },
            "'slow' does not reach"),
        [Topic.Unchanged] = (
            result => result with { Unchanged = new([new(VariedKind.BuiltInVariant, "load=high", null, 2)]) },
            "no run changed: load=high"),
        [Topic.Rules] = (result => result with { RuleRollouts = [new(result.Sets[0], true, false, 2, 0, 0)] },
            "The new rules"),
        [Topic.Liveness] = (result => result with
        {
            Samples = [.. result.Samples.Select(sample => sample with
            {
                Runs = [.. sample.Runs.Select(run => run with
                {
                    Values =
                        [.. run.Values,
                            .. WindowMetrics.LivenessMetrics.Select(metric => new MetricValue(metric.Name, 1))],
                })],
            })],
        }, "Late nodes per run"),
        [Topic.HaltRisk] = (WithHaltRisk, "estimated halt risk is|has fewer critical chunks"),
        [Topic.Impact] = (result => result, "After the rollout"),
        [Topic.Load] = (result => result with
        {
            Samples = [.. result.Samples.Select(sample => sample with
            {
                Runs = [.. sample.Runs.Select(run =>
                    run with { Health = run.Health! with { Load = new(5, 100, 1, [8, 9], []) } })],
            })],
        }, "processing times set the capacity"),
        [Topic.Estimates] = (result => result with
        {
            ScheduleEstimates =
                [new(result.Sets[0], 0.1, 0.001, 100, []) { Inputs = [new("x", "x", [new("y", "at half", 0.01)])] }],
        }, "The estimated divergence"),
        [Topic.Exposure] = (result => result with
        {
            Divergence = result.Divergence! with
            {
                Arms = [.. result.Divergence.Arms.Select(arm =>
                    arm with { Exposure = new ArmExposure(ExposureSource.Bug, 3, new Estimate(1, 0, 2, "nodes", 2)) })],
            },
        }, "the longer the network runs"),
        [Topic.Budget] = (result => result with
        {
            Samples = [.. result.Samples.Select(sample =>
                sample with
                {
                    Runs = [.. sample.Runs.Select(run => run with { NotStoredParts = [NotStored.LatencyBudget] })],
                })],
        }, "by stage is not stored"),
        [Topic.Expectations] = (
            result => FirstSentenceTests.WithMetExpectation(result, new Limit(WindowMetrics.Halted, null, 0)),
            "its expectation is met"),
        [Topic.Outages] = (result => result with { SeedsWithOutage = 1 }, "had node outages"),
        [Topic.Model] = (result => result with { TimeCompression = new(900) { ExceedsRule = true } },
            "Compression may bias this"),
    };

    private static readonly Topic[] OnlyInDetails =
        [Topic.Unchanged, Topic.Liveness, Topic.Estimates, Topic.Exposure, Topic.Budget];

    private static IEnumerable<TestCaseData> Pairs =>
        from arms in Enumerable.Range(1, Studies.Length)
        from first in Topics.Keys
        from second in Topics.Keys
        where first < second && (arms > 1 || (first is not Topic.Overrides && second is not Topic.Overrides))
        where Sizes.AreFull || arms == ArmsFor(first, second)
        select new TestCaseData(arms, first.ToString(), second.ToString());

    [TestCaseSource(nameof(Pairs)), Long]
    public void Both_topics_are_in_every_format(int arms, string first, string second)
    {
        Topic[] pair = [Enum.Parse<Topic>(first), Enum.Parse<Topic>(second)];
        ScenarioResult result =
            pair.Aggregate(Studies[arms - 1].Value, (candidate, topic) => Topics[topic].Add(candidate));
        ComposedAnswer answer = ResultText.Of(result);
        foreach ((string format, string text) in Formats(result))
        {
            bool isShort = format is "short";
            foreach (Topic topic in pair.Except(isShort ? OnlyInDetails : []))
            {
                // The screen may only count a topic whose own claim moved to the details.
                string words = Topics[topic].Words;
                bool mayCount = isShort && answer.Details.Any(claim => Regex.IsMatch(Wording.Flat(claim), words));
                Assert.That(text, Does.Match(mayCount ? $@"{words}|--details has \d+ more line" : words),
                    $"{topic} in {format}");
            }

            foreach (AnswerClaim claim in answer.Claims.Where(own => own.Section < Section.Assumptions))
                Assert.That(text, Does.Contain(Wording.Flat(claim.Sentence)), format);

            // An assumption is printed as a clause, without its capital and its full stop.
            int missing = answer.ClaimsIn(Section.Assumptions).Count(claim => !text.Contains(claim.Sentence[1..^1]));
            Match count = Regex.Match(isShort ? text : "", @"; (\d+) more in --details\.");
            Assert.That(count.Success ? count.Groups[1].Value : "0", Is.EqualTo($"{missing}"), format);
        }
    }

    [Test, Long]
    public void The_verdict_precedes_the_outcomes_and_those_the_reasons()
    {
        ScenarioResult result = Topics.Values.Aggregate(Studies[1].Value, (value, topic) => topic.Add(value));
        Assert.That(ResultText.Of(result).Answer, Does.Match(
            "^The scenario passes.*No verdict: .*were not sealed.*Compression may bias this.*had node outages"));
        Assert.That(result.InDetails(), Has.Some.StartWith("After the rollout"));
    }

    [Test, Long]
    public void One_period_of_each_latency_outranks_the_harms()
    {
        IEnumerable<Period?> periods = Studies[1].Value.Whole().Rows
            .Where(row => row is { Kind: RowKind.Asked, SidePeriod: null })
            .Select(row => PeriodMetrics.Find(row.Code)?.Period);
        Assert.That(periods.OfType<Period>().Distinct(), Is.EqualTo([Period.After]));
    }

    [Test, Long]
    public void A_rule_does_not_hide_a_slower_release()
    {
        foreach (ScenarioResult result in Simulate.Yaml(AnswerCases.Text("rule-hides-slowdown")).Scenarios)
        {
            Assert.That(Formats(result).Values, Has.All.Match(@"block finalization time is (1\.9|2\.0)\d s vs 1\.6"));
            Assert.That(Formats(result).Values, Has.All.Contain("During the rollout"));
            Assert.That(ResultText.Of(result).Tables.Select(table => table.Title), Has.One.StartsWith("Impact of"));
        }
    }

    /// <summary>A set's name, such as <c>rolling+all+0</c>, is for files and commands.</summary>
    [Test, Long]
    public void Every_topic_calls_an_arm_by_its_label()
    {
        ScenarioResult result = Topics.Values.Aggregate(Studies[1].Value, (value, topic) => topic.Add(value));
        ComposedAnswer answer = ResultText.Of(result, isShort: false);
        Assert.That(result.Sets, Has.All.Contain("+all+"));
        Assert.That(answer.Claims.Select(claim => claim.Sentence).Concat(answer.Failures)
            .Concat(answer.Tables.SelectMany(table => table.Rows.Append(table.Header).SelectMany(row => row))),
            Has.None.Contain("+all+"));
    }

    /// <summary>Pairs take turns in the studies that suit them.</summary>
    private static int ArmsFor(Topic first, Topic second) =>
        first is Topic.Overrides || second is Topic.Overrides ? 2 : 1 + ((int)first + (int)second) % 2;

    private static ScenarioResult Simulated(string study) => Simulate.Yaml($"{Study}    {study}\n").Scenarios[0];

    private static ScenarioResult WithHaltRisk(ScenarioResult result)
    {
        ShareRisk[] risks = [.. HaltRiskResult.ListedShares.Select(share =>
            new ShareRisk(share, new(share, Statistic.Share, 2) { Low = 0, High = 1 }, null))];
        return result with
        {
            HaltRisk = new([.. result.Sets.Select(set => new ArmHaltRisk(set, "calm", new(0, 2, null))
            {
                AsWritten = risks[0],
                ByShare = risks,
                SaferThan = [.. result.Sets.Except([set])],
            })], []),
        };
    }

    private static Dictionary<string, string> Formats(ScenarioResult result)
    {
        using StringWriter brief = new(), details = new();
        new AnswerWriter(brief, null).Write(ResultText.Of(result).Parts);
        ComposedAnswerWriter.WriteTerminal(details, ResultText.Of(result), null);
        JsonElement page = Reported.Unpacked(PageBlock.Of(result.Page(), "").Data);
        JsonElement json = JsonDocument.Parse(ResultJson.Of(new FileResult("s.yaml", "", [result]))).RootElement;
        return new (string Name, string Text)[]
        {
            ("short", brief.ToString()),
            ("details", details.ToString()),
            ("Markdown", ComposedAnswerWriter.Markdown(ResultText.Of(result)).Replace("\\", "")),
            ("HTML", string.Join(' ', ((string[])["parts", "details"]).Select(page.GetProperty)
                .SelectMany(Reported.StringsIn))),
            ("JSON",
                string.Join(' ', json.All("scenarios")[0].All("claims").Select(element => element.Text("sentence")))),
        }.ToDictionary(entry => entry.Name, entry => Wording.Flat(entry.Text));
    }
}
