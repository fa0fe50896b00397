using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Bounds;

/// <summary>A cap of 0 on divergence judges the new seeds of a check.</summary>
public sealed class DivergenceCapTests
{
    /// <summary>Seed 1 does not diverge. Of the new seeds of <see cref="Night"/>, one does.</summary>
    private static readonly string[] Study =
    [
        "nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }",
        "upgrade-study: { strategies: [hcu], change: { chunks-affected: 0.3% }, verifiers: like-execution, "
        + "restarts: { every: upgrade, for: 1m, of: { role: execution, count: 1 }, returns-with: new-image } }",
    ];

    private static readonly string[] Night = ["--new-seeds", "2", "--night", "2027-01-02"];

    [Test]
    public void Every_metric_that_is_named_after_divergence_counts()
    {
        string[] capped = [.. MetricCatalogue.Nameable.Where(metric => new Limit(metric, null, 0).ForbidsDivergence())
            .Select(metric => metric.Name)];
        Assert.That(capped, Is.SupersetOf(MetricCatalogue.Nameable.Select(metric => metric.Name)
            .Where(name => Regex.IsMatch(name, "(?<!cloned-)diverged|manifest|undetected"))));
        Assert.That(capped.Intersect(["exposed-starts", "fallback-run", "restarts", "lost-views"]), Is.Empty);
    }

    [Test, Long]
    public void A_diverged_new_seed_fails_a_cap_that_all_seeds_of_its_set_meet()
    {
        using Tiny job = Job.Of([.. Study, "seeds: [1]"]);
        job.Call("check", "--accept", "first");
        string[] diverged = [.. Regex.Matches(job.Call("check", Night).Output, @"seed (\d+): \d nodes? diverged")
            .Select(line => line.Groups[1].Value)];
        Assert.That(diverged, Has.Length.EqualTo(1));

        string[] caps =
        [
            "diverged-nodes, max: 0", "diverged-per-rejoin, max: 0%", "diverged-run, max: 0, in: all",
            "diverged-per-upgrade, max: 0", "diverged-execution-share, max: 0", "manifest-restarts, max: 0",
        ];
        foreach (string cap in caps.Take(Sizes.Of(2, full: caps.Length)))
            Assert.That(FailedSeeds("[1]", $"expect: [ {{ metric: {cap} }} ]"), Is.EqualTo(diverged), cap);

        Assert.That(FailedSeeds("[1]", "limits: [ { metric: diverged-nodes, max: 0 } ]"), Is.Empty);
        Assert.That(FailedSeeds("[1]", "expect: [ { metric: diverged-run, max: 50% } ]"), Is.Empty);
        Assert.That(FailedSeeds($"[1, {diverged[0]}]", "expect: [ { metric: diverged-nodes, max: 0 } ]"), Is.Empty);

        string[] FailedSeeds(string seeds, string bounds)
        {
            File.WriteAllText(job.Scenario, Job.Text([.. Study, $"seeds: {seeds}", bounds]));
            int code = job.Call("check", [.. Night, "--accept", "again"]).Code;
            string[] failed = [.. job.JUnit().Descendants("failure")
                .Select(failure => Regex.Match(failure.Value, @"seed (\d+)").Groups[1].Value)];
            Assert.That(code, Is.EqualTo(failed is [] ? 0 : 1), bounds);
            return failed;
        }
    }

    [Test, Long]
    public void A_new_seed_without_a_case_passes()
    {
        const string Rate = "diverged-per-restart";
        using Tiny job = Job.Of(Job.Roles, "seeds: 1..3", "duration: 2m", "divergence-window: 0s..2m",
            "upgrade: { images: [ { name: old, version: 0.41.0 } ], "
            + "operators: { downtime: 1s, restarts: { every: 4m, of: { role: execution } } } }",
            $"expect: [ {{ metric: {Rate}, max: 0 }} ]");
        Assert.That(job.Call("check", [.. Night, "--accept", "first"]).Code, Is.Zero);
        Assert.That(job.CheckedBounds().Fields("verdict"), Is.EqualTo((string[])["met"]));

        string[] causes = [.. NewSeeds.Derive(new DateOnly(2027, 1, 2), 2).Select(CauseWith)];
        Assert.That(causes, Does.Contain("no-case"));

        string CauseWith(ulong seed)
        {
            string text = File.ReadAllText(job.Scenario);
            File.WriteAllText(job.Scenario, Regex.Replace(text, "seeds: .*", $"seeds: [{seed}]"));
            job.AsTyped("run");
            return job.Bounds().Fields("cause").Single();
        }
    }
}
