namespace FlowSim.Tests.Upgrades;

/// <summary>Repairs and drains extend a run only while sealing can resume.</summary>
[Long]
public sealed class HopelessRecoveryTests
{
    private const string Drain = "drain: { window: 1m }";
    private const string Repair = "recovery: { for: 1m, diagnosis: 1m, spork-after: 1m }";

    [TestCase("crash: { role: execution, count: 3 }", $"{Drain}, {Repair}")]
    [TestCase("crash: { role: execution, count: 3 }", Repair)]
    [TestCase("crash: { role: execution, count: 3 }", "drain: { deadline: 1h }")]
    [TestCase("pause: { role: execution, count: 3 }", $"{Drain}, {Repair}")]
    [TestCase("crash: { role: verification }", $"{Drain}, {Repair}")]
    public void A_run_whose_nodes_never_return_ends_in_a_halt(string fault, string procedure)
    {
        (RunSpec spec, Measurement run, SimTime end) = Run($"{fault}, during: 125s..", procedure);

        SimDuration spork = procedure is Repair ? spec.Upgrade!.Runbook!.SporkAfter : SimDuration.Zero;
        Assert.That(end, Is.LessThan(spec.Stop.Time + spork + SimDuration.FromSeconds(900)));
        Assert.That((run.UnsealedSince is not null, Harm.Halt.IsIn(run)), Is.EqualTo((true, true)));
    }

    [Test]
    public void A_lasting_partition_ends_the_run_an_hour_after_the_spork()
    {
        (RunSpec spec, Measurement run, SimTime end) =
            Run("partition: [ { role: verification }, rest ], during: 125s..", $"{Drain}, {Repair}");

        Assert.That(end.TotalSeconds - spec.Upgrade!.Runbook!.SporkAfter.TotalSeconds, Is.InRange(3_600, 5_400));
        Assert.That(run.UnsealedSince, Is.Not.Null);
    }

    [Test]
    public void A_run_waits_for_nodes_that_return_late()
    {
        (RunSpec spec, Measurement run, SimTime end) =
            Run("crash: { role: execution, count: 3 }, during: 125s..25m", $"{Drain}, {Repair}");

        Assert.That((spec.Stop.Time.TotalSeconds < 1_500, end.TotalSeconds > 1_500), Is.EqualTo((true, true)));
        Assert.That(run.UnsealedSince, Is.Null);
    }

    private static (RunSpec Spec, Measurement Run, SimTime End) Run(string fault, string procedure)
    {
        RunSpec spec = Plan.Of(ScenarioFile.Of("s.yaml", $$"""
            format: 2
            scenarios:
              - name: endless
                question: What if nodes never return?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
                pipeline: { workload: { rate: 0 }, switches: { {{Scenarios.Written.ApprovalRequired}} } }
                seeds: [112]
                faults: [ { {{fault}} } ]
                upgrade-study: { strategies: [hcu], change: { chunks-affected: 10% }, verifiers: by-operator,
                  rollout: { roles: execution-and-verification }, {{procedure}} }
            """)).Single().Spec;
        RunObserver observer = new(default, spec, 0);
        // Fail instead of simulating a day.
        Listener guard = new(entry =>
        {
            if (entry.At.TotalSeconds > 20_000) throw new InvalidOperationException("The run does not end.");
        });
        RunResult result = Simulation.Run(spec, [.. OracleCatalogue.All(spec), observer, guard]);
        return (spec, observer.Measure(result), result.EndedAt);
    }
}
