using System.Text.Json.Nodes;
using FlowSim.Tests.Released;
using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Answers;

/// <summary>Every format has the same latency budget, and says what it lacks.</summary>
public sealed class LatencyBudgetTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: What does a slow request tick cost?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 1 }, switches: { required-construction-seal-approvals: 1 } }
            duration: { time: 90s }
            warmup-views: 5
            seeds: 1..2
            decides: [tx-seal-p50]
            sets: [ { name: shipped }, { name: slow, flags: --chunk-request-interval=5s } ]
        """;

    private static readonly Lazy<ScenarioResult> Compared = new(() => Simulate.Yaml(Text).Scenarios[0]);

    [Test]
    [Long]
    public void The_sentence_the_table_and_the_data_files_agree()
    {
        using Scenarios.Tiny tiny = new(Text);
        string details = tiny.Run("--figures").Output;
        string Read(string name) => File.ReadAllText(Path.Combine(tiny.Derived, name));
        double Tick(string set) => Kept.Cells(Read("latency-stages.csv"), "set", "stage", "mean")
            .Where(row => row.StartsWith($"{set},wait-for-request-tick,", StringComparison.Ordinal))
            .Average(row => double.Parse(row.Split(',')[2], CultureInfo.InvariantCulture));
        (double usual, double slow) = (Tick("shipped"), Tick("slow"));
        JsonNode json = JsonNode.Parse(Read("result.json"))!["scenarios"]![0]!["latencyBudgets"]![1]!;
        Assert.That(Read("latency-stages.csv"), Does.StartWith("set,seed,stage,mean,"));
        Assert.That((double)json["stages"]!["wait-for-request-tick"]!, Is.EqualTo(slow).Within(1e-6));
        Assert.That(new[] { details, Read("summary.md") }, Has.All.Match(
            FormattableString.Invariant($@"request tick\W+waiting\W+{usual:F2} s\W+{slow:F2} s")));
        Assert.That(Read("latency-stages.svg"), Does.Contain(FormattableString.Invariant($"{usual:F2} → {slow:F2}")));
        Assert.That(details, Does.Match(FormattableString.Invariant(
            $@"slow differs from shipped most in .wait for the request tick.\s+\(\+{slow - usual:F2}")));
    }

    [TestCase("tx-seal-p50", true, true)]
    [TestCase("tx-finality-p99", true, false)]
    [TestCase("mean-view-time", false, false)]
    public void It_leads_only_as_far_as_the_question_is_latency(string metric, bool isDrawn, bool namesTick)
    {
        ScenarioResult result = Compared.Value with { PrimaryMetrics = [metric] };
        Assert.That(result.Page().Pages.SelectMany(page => page.Charts).OfType<Budget>().Any(), Is.EqualTo(isDrawn));
        Assert.That(Said(result).Contains("request tick"), Is.EqualTo(namesTick));
    }

    [TestCase(2_000_000, false)]
    [TestCase(500_000, true)]
    public void A_difference_on_which_the_seeds_disagree_may_be_chance(long inSecondSeed, bool isDoubted)
    {
        ScenarioResult result = With(run => new LatencyBudget(9, 9, [.. run.Budget!.Microseconds.Select(_ =>
            run.Key switch { { Set: "shipped" } => 1_000_000, { Seed: 1 } => 2_000_000, _ => inSecondSeed })]));
        Assert.That(Said(result), Does.Contain("most in"));
        Assert.That(Said(result).Contains("may be chance"), Is.EqualTo(isDoubted));
    }

    [Test]
    public void Unsealed_transactions_are_counted_wherever_a_mean_is_shown()
    {
        ScenarioResult half = With(run => run.Budget! with { Transactions = 2 * run.Budget.Sealed });
        Assert.That(Said(half), Does.Contain("50%"));
        Assert.That(StageBudget.Describe(half)!.Tables[0].Rows[^1][^1], Is.EqualTo("50%"));
        Assert.That(StageChart.All(half)[0].Bars[1].Text, Does.Contain("50%"));
        Assert.That(StageChart.All(half)[0].Bars[1].Unsealed, Is.EqualTo(0.5));
        ScenarioResult none = With(run => run.Key.Set is "slow" ? new LatencyBudget(9, 0, []) : run.Budget);
        Assert.That(StageChart.All(none)[0].Bars[1].Text, Is.EqualTo("none sealed"));
        Assert.That(Said(none), Is.Empty);
    }

    [Test]
    public void An_older_record_shows_not_stored()
    {
        ScenarioResult old = With(_ => null);
        ScenarioResult mixed = With(run => run.Key is { Set: "slow", Seed: 1 } ? null : run.Budget);
        Assert.That(Said(old), Does.Contain("not stored"));
        Assert.That(old.LatencyBudgets!.Select(budget => budget.IsStored), Is.EqualTo([false, false]));
        Assert.That(StageChart.All(mixed)[0].Bars[1].Text, Is.EqualTo("not stored"));
    }

    [Test]
    public void A_shard_keeps_the_budget()
    {
        PlannedRun run = SmallUpgrade.Planned(Text);
        RunRecord record = RunWork.Simulate(run, [], TestHooks.Default, default);
        PackedRun shard = new(record.Build, [.. MetricCatalogue.All.Select(metric => metric.Name)]);
        Assert.That(shard.Read(record.Id, shard.Write(record), run.Key).Measurement.Budget!.StoredNumbers,
            Is.EqualTo(record.Measurement.Budget!.StoredNumbers));
    }

    private static string Said(ScenarioResult result) =>
        string.Concat(StageBudget.Describe(result)!.ListOtherClaims().Select(claim => claim.Sentence));

    private static ScenarioResult With(Func<Measurement, LatencyBudget?> budget) => Compared.Value with
    {
        Samples = [.. Compared.Value.Samples.Select(sample => sample with
        {
            Runs = [.. sample.Runs.Select(run =>
                run with
                {
                    Budget = budget(run),
                    NotStoredParts = budget(run) is null ? [NotStored.LatencyBudget] : [],
                })],
        })],
    };
}
