namespace FlowSim.Tests.Scenarios;

/// <summary>The runbook's choice of a procedure, and the risk of a halt that it gives for that.</summary>
public sealed class HaltRiskTests
{
    private static readonly VerifierTiming Quick = new("quick", SimDuration.Zero, SimDuration.FromSeconds(10));

    /// <summary>The drain pauses 320 s longer. With a backlog, the quick procedure's regret passes that where
    /// 4 h × (1 - (1 - p)^200) is about 640 s, at p = 0.0226%.</summary>
    [TestCase(0.00022, "quick")]
    [TestCase(0.00023, "drain")]
    public void The_choice_has_the_smallest_regret_under_any_condition(double share, string best)
    {
        Assert.That((Compared(share).Best.Name, Compared(share).Rivals.Count()), Is.EqualTo((best, 0)));
        Assert.That(Compared(share).Summary, Does.StartWith($"'{best}' loses the least time in its worst case. "));
    }

    [Test]
    public void For_an_unmeasured_release_the_choice_holds_at_any_share() =>
        Assert.That((Compared(0.0001) with { IsShareKnown = false }).Best, Is.EqualTo(VerifierTiming.Drain));

    [Test]
    public void For_a_measured_release_it_holds_at_the_upper_confidence_limit() =>
        Assert.That((Compared(0.00015) with { MaxShare = 0.00087 }).Best, Is.EqualTo(VerifierTiming.Drain));

    [Test]
    public void A_lead_within_the_noise_is_said_to_be_open() =>
        Assert.That(Compared(0.00023, noise: 20).Rivals, Is.EqualTo([Quick]));

    /// <summary>1 - (1 - p)^n, with 5 critical chunks on a healthy network, and 200 with a backlog.</summary>
    [Test]
    public void The_summary_has_the_risk_without_a_fault_and_in_the_worst_case() => Assert.That(
        Compared(0.0001).Summary,
        Does.Match(@"If 0.01% of chunks change, its halt risk is 0.05% \(.*, and 1.98% \(.* is 40 s behind.$"));

    [Test]
    public void Direct_runs_of_the_reduced_network_count_if_they_halt()
    {
        Measurement run = Run(1, new RiskBasis.Direct("system chunk"));
        ProcedureRuns cell = new(Quick, StressCondition.Healthy, [run, run with { UnsealedSince = SimTime.Zero }]);
        Assert.That(new ProcedureComparison(0.01, [cell], IsShareKnown: true).Summary,
            Is.EqualTo("If 1% of chunks change, its halt risk is 1 of 2 runs."));
    }

    [Test]
    public void Without_critical_chunks_the_halted_runs_count()
    {
        Measurement direct = Run(2, new RiskBasis.Direct("emergency sealing")) with { UnsealedSince = SimTime.Zero };
        ProcedureRuns cell =
            new(Quick, StressCondition.Healthy, [Run(1, new RiskBasis.Counted(0, 5, 9, 20, null)), direct]);
        Assert.That((cell.HasRiskEstimate, cell.HaltRiskAt(0.01).Value), Is.EqualTo((false, 0.5)));
        Assert.That(cell.DowntimeSeconds(0.01, ProcedureStudy.AssumedHaltLength), Is.EqualTo([25, 2_700]));
    }

    [TestCase(0, "quick")]
    [TestCase(3, "drain")]
    public void A_procedure_cannot_lead_by_sealing_unverified(int unverified, string best)
    {
        ProcedureComparison compared = new(0.01, [.. Compared(0.01).Cells.Select(cell => cell with
        {
            Runs = [.. cell.Runs.Select(run => run with
            {
                Risk = new RiskBasis.Direct("emergency sealing"),
                Values = cell.Timing.Drains ? [new("sealing-lost", 80)]
                    : [new("sealing-lost", 40), new("emergency-seals", unverified)],
            })],
        })], IsShareKnown: true);
        Assert.That(compared.Best.Name, Is.EqualTo(best));
    }

    private static ProcedureComparison Compared(double share, int noise = 0) => new(share,
    [
        .. from timing in (VerifierTiming[])[Quick, VerifierTiming.Drain]
           from strain in StressCondition.All
           let critical = timing.Drains ? 0 : strain == StressCondition.Backlog ? 200 : 5
           select new ProcedureRuns(timing, strain, [.. Enumerable.Range(1, 10).Select(seed => Run(seed,
               new RiskBasis.Counted(share, critical, 250,
                   timing.Drains ? 340 + (seed % 2 == 0 ? noise : -noise) : 20, null)))]),
    ], IsShareKnown: true);

    private static Measurement Run(int seed, RiskBasis risk) => new(new RunKey("s", "a", (ulong)seed),
        [new MetricValue(DivergenceMetrics.SealingDowntime.Name, 25)], new DurationHistogram(), new ViewSeries(1, []))
    { Risk = risk };
}
