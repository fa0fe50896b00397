using System.Text.RegularExpressions;

namespace FlowSim.Tests.Architecture;

public sealed class WorkflowTests
{
    [Test]
    public void The_parallel_jobs_run_every_part_once()
    {
        string[] parts = Regex.Match(Repository.Text(".ci/run"), @"(?m)^parts=\((.+)\)").Groups[1].Value.Split(' ');
        Match jobs = Regex.Match(Repository.Text(".github/workflows/ci.yml"), @"parts:\n(?: +- (.+)\n)+");
        Assert.That(jobs.Groups[1].Captures.SelectMany(job => job.Value.Split(' ')), Is.EquivalentTo(parts));
    }

    [Test]
    public void A_scheduled_job_runs_every_part_at_its_full_size() =>
        Assert.That(Repository.Text(".github/workflows/full.yml"),
            Does.Contain("\n  schedule:\n").And.Contain("- run: .ci/run full\n"));
}
