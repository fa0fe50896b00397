using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios;

/// <summary>A lone set's control is its run without faults and mishaps, on the same schedule.</summary>
public sealed class ControlPlanTests
{
    private const string Outage = "faults: [{ crash: { role: consensus, count: 1 }, during: 10s..20s }]";
    private const string Hcu = "strategies: [hcu], change: { chunks-affected: 100% }";
    private const string Roles = "nodes: { consensus: 4, collection: 2, execution: 4, verification: 4, access: 1 }";

    [TestCase(Outage, "faults")]
    [TestCase($"faults: [{SlowLink}]", "faults")]
    [TestCase("outages: { of: { role: consensus }, every: 20m, for: 1m }", "outages")]
    [TestCase("liars: [{ twins: { role: consensus, count: 1 } }]", "Byzantine nodes")]
    [TestCase($"{Outage}, liars: [{{ twins: {{ role: consensus, count: 1 }} }}]", "faults and Byzantine nodes")]
    [TestCase("pipeline: { workload: { steps: [{ rate: 9, during: 10s..20s }] } }", "load steps")]
    [TestCase("pipeline: { behaviours: [{ name: odd, of: { role: execution }, sensitivity: 1 }] }", "deviating nodes")]
    public void It_is_the_run_of_the_file_without_them(string keys, string names)
    {
        PlannedRun control = Controls.Derive(Runs(Roles, "warmup-views: 5", keys)).Single();
        Assert.That(ControlText.Names(control.RemovedMishaps!), Is.EqualTo(names));
        Assert.That(control.InputHashesOfAllReleases, Does.Contain(Runs(Roles, "warmup-views: 5").Single().InputHash));
    }

    [Test]
    public void A_recovery_goes_with_its_fault()
    {
        PlannedRun run = Runs(Roles, Outage, "epoch: { views: 400, target-view-time: 800ms }",
            "protocol: { staking-views: 60, dkg-phase-views: 60, safety-threshold: 20, extension-views: 200, "
            + "governance: [{ at: 30s, recover: {} }] }").Single();
        Assert.That((run.Spec.Protocol!.Governance.Count, Controls.Derive(run).Spec.Protocol!.Governance.Count),
            Is.EqualTo((1, 0)));
    }

    [TestCase("")]
    [TestCase($"{Outage}, sets: [{{ name: a }}, {{ name: b, KI: 1 }}]")]
    [TestCase($"{Outage}, conditions: [{{ name: far, KI: 1 }}]")]
    [TestCase($"{Outage}, decides: [block-rate]")]
    [TestCase($"{Outage}, limits: [{{ metric: symptoms, max: 0 }}]")]
    [TestCase($"{Outage}, expect: [{{ metric: symptoms, max: 0 }}]")]
    [TestCase($"{Roles}, upgrade-study: {{ {Hcu} }}")]
    [TestCase($"{Roles}, upgrade-study: {{ {Hcu}, verifier-restarts: {{ before: 20s, after: 20s }} }}")]
    [TestCase($"{Roles}, upgrade-study: {{ strategies: [spork], rollout: {{ staged: 1m }} }}")]
    public void Other_scenarios_have_none(string keys) => Assert.That(Controls.Derive(Runs(keys)), Is.Empty);

    [TestCase("rollout: { late: { of: { role: execution, count: 1 }, by: 5m } }", "late operators")]
    [TestCase("rollout: { never: 20% }", "outdated nodes")]
    [TestCase("restarts: { every: 10m }", "restarts")]
    [TestCase("restores: { every: 30m, backup-age: 1m }", "restores")]
    [TestCase("joiners: { share: 25% }", "joining nodes")]
    [TestCase("early: { execution: 1, verification: 1 }", "early nodes")]
    [TestCase("outdated: { execution: 1, verification: 1 }", "outdated nodes")]
    public void A_study_has_the_control_of_its_expansion(string mishap, string names)
    {
        ScenarioFile study = Load(Roles, $"upgrade-study: {{ {Hcu}, {mishap} }}");
        PlannedRun run = Plan.Of(study).Single(), control = Controls.Derive([run]).Single();
        Assert.That(ControlText.Names(control.RemovedMishaps!), Is.EqualTo(names));
        Assert.That((control.Spec.Stop, control.Spec.Epochs, control.Spec.Protocol),
            Is.EqualTo((run.Spec.Stop, run.Spec.Epochs, run.Spec.Protocol)));
        Assert.That(Mishaps.FindIn(control.Spec), Is.Empty);

        var expansion = ScenarioFile.Of("s.yaml", ExpandedFile.TextOf(study, study.Scenarios));
        Assert.That(Controls.Derive(Plan.Of(expansion)).Single().Id, Is.EqualTo(control.Id));
    }

    [TestCase("restores: { every: 30d }", 1)]
    [TestCase("restarts: { every: 30d }", 1)]
    [TestCase("restores: { every: 2m, backup-age: 20s }", 2)]
    [TestCase("restarts: { every: 5m }", 2)]
    [TestCase("outdated: { execution: 1 }", 2)]
    public void It_has_its_runs_length_and_is_simulated_only_if_a_mishap_happened(string mishap, int simulated)
    {
        ScenarioFile file = Load(Roles, "processing: { load-state: 8s }", $"upgrade-study: {{ {Hcu}, {mishap} }}");
        MemoryRuns source = new(threads: 2);
        var runs = ScenarioRuns.Simulate(file, file.Scenarios[0], source, default);
        RunRecord run = runs.Completed.Single().Record, control = runs.Control!.Completed.Single().Record;

        Assert.That(source.SimulatedCount, Is.EqualTo(simulated));
        Assert.That(control.EndedAtNanoseconds, Is.EqualTo(run.EndedAtNanoseconds));
        Assert.That(control.Digest == run.Digest, Is.EqualTo(simulated == 1));
    }

    [TestCase("early: { execution: 2, verification: 1 }")]
    [TestCase("outdated: { execution: 1, verification: 1 }")]
    [TestCase("joiners: { share: 25%, on-old-image: 100% }")]
    public void Its_upgrade_succeeds(string mishap)
    {
        ScenarioResult result =
            Simulate.Yaml(Text(Roles, $"upgrade-study: {{ {Hcu}, drain: {{ window: 10s }}, {mishap} }}")).Scenarios[0];
        Measurement control = result.Control!.Sample.Runs.Single();
        Assert.That(Symptoms.Detect(control).Select(symptom => symptom.Kind), Is.Empty);
        Assert.That((control["upgrades-passed"], control["diverged-nodes"]), Is.EqualTo((1.0, 0.0)));
    }

    [Test]
    public void It_is_counted_and_cached_but_enters_no_table_of_runs()
    {
        using Tiny job = new(Text(Outage, "seeds: 1..2"));
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(ScenarioFile.Load(job.Scenario)));
        Assert.That(plan.ToString(), Does.Contain("control: the same seeds without faults; 2 runs\n4 runs, about"));

        job.Call("check", "--accept", "first");
        Assert.That(job.Records(), Has.Count.EqualTo(2));
        Assert.That(job.Run().Output, Does.Contain("0 runs simulated, 2 cached; 2 controls simulated, 0 cached; "));
        Assert.That(job.Run().Output, Does.Contain("0 controls simulated, 2 cached; "));
        Assert.That((job.LastResult!.Runs, job.LastResult.Control!.Sample.Runs.Count), Is.EqualTo((2, 2)));
        Assert.That(File.ReadAllLines(Path.Combine(job.Derived, "all-runs.csv")), Has.Length.EqualTo(3));
    }

    [Test, Long]
    public void Workers_simulate_it_and_a_stored_study_opens_with_or_without_it()
    {
        using Tiny job = new(Text(Outage, "seeds: 1..3"));
        job.Call("check", "--accept", "first");
        Assert.That(Stored(job), Does.Not.Contain("without faults").And.Not.Contain("not compared"));
        Assert.That(job.Run("--workers", "2").Output, Does.Contain("3 controls simulated"));
        Assert.That(Stored(job), Does.Contain("without faults").And.Not.Contain("not compared"));

        static string Stored(Tiny job)
        {
            using StringWriter output = new();
            Assert.That(CommandLine.Run(["records", "--out", job.Results, "--program", Build.Hash], output, output),
                Is.Zero);
            return output.ToString();
        }
    }
}
