using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Analysis;

/// <summary>How counts of failures are reported: what is a mean, a share of runs, or censored says so.</summary>
public sealed class CountReportTests
{
    private const string Upgrade = """
        format: 2
        scenarios:
          - name: d
            question: How many starts diverge?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 3, execution: 4, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.1 }, switches: { ledger: service } }
            epoch: { views: 4000, target-view-time: 800ms }
            protocol:
              staking-views: 3900
              dkg-phase-views: 20
              safety-threshold: 20
              extension-views: 100
              governance:
                - { at: 1s, freeze-period: 10 }
                - { at: 20s, version-boundary: { height: 100, version: 0.42.0 } }
            sets: [ { name: base } ]
            decides: [manifest-restarts, undetected]
            upgrade:
              strategy: { name: hcu, verifiers: like-execution }
              releases: [ { image: new, at: 0s } ]
              images:
                - { name: old, version: 0.41.0 }

        """;

    private const string Metering =
        "{ name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }";

    private static readonly MetricDefinition Count = MetricCatalogue.Named("manifest-restarts");

    [Test, Long]
    public void A_bound_on_the_share_of_runs_does_not_stand_under_the_unit_of_a_count()
    {
        using Written files = Run(Upgrade + """
                    - { name: new, version: 0.42.0, bugs: [ { name: slip, chance: 0.00001 } ] }
                  operators: { downtime: 5s, swap-delay: 5s }
                seeds: 1..3
                duration: { time: 110s }
            """, out string output);
        // 1 - 0.025^(1/3) = 0.71
        Assert.That(output, Does.Match(@"\[manifest-restarts:runs-with-any\] +0 of 3\n +95% CI +0-71%"));
        Assert.That(Report(files, "summary.md"), Does.Match(
            @"manifest-restarts.*\| mean 0\.00; runs with any: 0 of 3 \(95% CI 0 to 71%\)"));
    }

    [Test, Long]
    public void A_mean_is_not_called_a_median()
    {
        using Written files = Run(Upgrade + $$"""
                    - {{Metering}}
                  mistakes: [ { act: stage, of: { nodes: [execution-003] }, at: 0s, image: new } ]
                  operators: { downtime: 5s, swap-delay: 5s, execution-crash-every: 240s }
                seeds: 1..8
                duration: { time: 110s }
            """, out string output);
        Assert.That(output, Does.Contain("are 0.25 per run (any in 1 of 8 runs)")
            .And.Match(@"\[manifest-restarts\] +0\.25\n")
            .And.Match(@"\[manifest-restarts:runs-with-any\] +1 of 8\n +95% CI +0\.3-53%"));
        Assert.That(Report(files, "divergence.md"), Does.Contain("| expected share diverged")
            .And.Contain("crash loop, so they depend on run length"));
    }

    [TestCase(150, true)]
    [TestCase(220, false)]
    [Long]
    public void A_start_that_is_not_detected_yet_is_censored(int seconds, bool isCensored)
    {
        using Written files = Run(Upgrade
            .Replace("consensus: 4, collection: 3", "consensus: 7, collection: 4")
            .Replace("verification: 3, access: 1", "verification: 5, access: 2")
            .Replace("rate: 0.1", "rate: 0.5")
            .Replace("height: 100", "height: 80") + $$"""
                    - {{Metering}}
                  mistakes:
                    - { act: restore-backup, of: { nodes: [execution-003] }, at: 110s, backup: 40s, image: new }
                  operators: { downtime: 10s, swap-delay: { lognormal: { median: 20s, sigma: 0.6 } } }
                processing: { load-state: 8s }
                seeds: 1..2
                duration: { time: {{seconds}}s }
            """, out string output);
        string[][] starts = [.. Report(files, "divergence.csv").Split('\n').Select(line => line.Split(','))];
        int at = Array.IndexOf(starts[0], "manifest-at [s]");
        IEnumerable<string> followed = starts.Where(row => row is [_, _, _, "restored-backup", ..])
            .GroupBy(row => row[2])
            .Select(run => seconds - double.Parse(run.First()[at], CultureInfo.InvariantCulture)).Order()
            .Select(time => time.ToString("0", CultureInfo.InvariantCulture)).Distinct();
        string censored = $"followed for {string.Join(" to ", followed)} s";
        foreach (string text in (string[])[output, Report(files, "summary.md"), Report(files, "divergence.md")])
        {
            Assert.That(text.Contains(censored), Is.EqualTo(isCensored), text);
        }

        Assert.That(Report(files, "summary.md").Contains(
            $"2 of 2 (95% CI 16 to 100%); not detected by the end of the run ({censored})"),
            Is.EqualTo(isCensored));
    }

    /// <summary>Exact coverage where 10 % of the runs have five failures and the others none.</summary>
    [Test]
    public void The_interval_for_runs_with_any_has_its_coverage([Values(5, 10, 20, 40)] int runs)
    {
        const double share = 0.1;
        double coverage = 0;
        for (int affected = 0; affected <= runs; affected++)
        {
            Measurement[] study = Runs("a", [.. Enumerable.Range(0, runs).Select(run => run < affected ? 5.0 : 0)]);
            using StringWriter csv = new(CultureInfo.InvariantCulture);
            CompareCsv.Write(csv, Judge(study));
            double[] any = [.. csv.ToString().Split('\n').Single(line => line.Contains(
                $",{Count.Name},")).Split(',')[^6..^3]
                .Select(cell => double.Parse(cell, CultureInfo.InvariantCulture))];
            Assert.That(any[0], Is.EqualTo(affected));
            if (any[1] <= share && share <= any[2])
                coverage += MathNet.Numerics.Distributions.Binomial.PMF(share, runs, affected);
        }

        Assert.That(coverage, Is.AtLeast(0.95));
    }

    [Test]
    public void Runs_that_ended_early_without_a_failure_widen_the_interval() => Assert.That(
        SummaryTable.FormatEstimate(SetEstimate.Of(new SetSample("a",
            Runs("a", 2, 0, 0, 0, new CensoredValue(0, CensoringKind.AtLeast))), Count), Count),
        Is.EqualTo("mean ≥ 0.40; runs with any: ≥ 1 of 5 (95% CI 0.51 to 85%); censored in 1"));

    [Test]
    public void A_difference_of_counts_is_a_mean_without_an_interval()
    {
        StudyComparison comparison = Judge([.. Runs("a", 0, 0, 1, 0, 0), .. Runs("b", 6, 0, 0, 5, 0)]);
        Assert.That(CompareTable.Build(comparison, metric => metric == Count).Rows.Single()[4],
            Is.EqualTo("mean +2.00; higher in 2, lower in 1 of 5 pairs"));
        SummaryTable stacked = StackedTable.Build(comparison, metric => metric == Count);
        Assert.That(stacked.Header[1], Is.EqualTo("per run, n=5"));
        Assert.That(stacked.Rows[2].Take(3), Is.EqualTo(new[] { "  b", "mean 2.20; 2/5 runs", "mean +2.00" }));
    }

    private static StudyComparison Judge(Measurement[] runs) => StudyComparison.Of(runs, Criteria.Default);

    private static Measurement[] Runs(string set, params CensoredValue[] counts) =>
    [
        .. counts.Select((count, seed) => StudyTests.Run(set, (ulong)seed, 0.8) with
        {
            Values = [new MetricValue(Count.Name, count.Value, count.Censoring)],
        }),
    ];

    private static Written Run(string scenario, out string output)
    {
        Written files = new Written().With("s.yaml", scenario);
        using StringWriter said = new(CultureInfo.InvariantCulture);
        CommandLine.Run(
            ["run", files.PathOf("s.yaml"), "--out", files.PathOf("results"), "--workers", "1", "--details"],
            said, said);
        output = said.ToString();
        return files;
    }

    private static string Report(Written files, string name) => File.ReadAllText(files.PathOf($"results/s/d/{name}"));
}
