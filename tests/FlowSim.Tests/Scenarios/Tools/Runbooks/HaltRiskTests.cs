namespace FlowSim.Tests.Scenarios;

/// <summary>The runbook's choice of a procedure, and its one answer to "Will the network halt?".</summary>
public sealed class HaltRiskTests
{
    private static readonly VerifierTiming Quick = new("quick", SimDuration.Zero, SimDuration.FromSeconds(10));

    /// <summary>The drain pauses 320 s longer. With a backlog, the quick procedure's regret passes that where
    /// 4 h × (1 - (1 - p)^200) is about 640 s, at p = 0.0226%.</summary>
    [TestCase(0.00022, "quick", "At 0.03 % of chunks, the choice would be 'drain'.")]
    [TestCase(0.00023, "drain", "At 0.01 % of chunks, the choice would be 'quick'.")]
    public void The_choice_has_the_smallest_regret_under_any_condition(double share, string best, string other)
    {
        Assert.That((Compared(share).Best.Name, Compared(share).Rivals.Count()), Is.EqualTo((best, 0)));
        Assert.That(Compared(share).Section.Answer, Does.EndWith(
            best is "drain" ? $"{other} The trade-off: {Headlines.DrainTradeOff}" : other));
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

    [TestCase(0.0001, 0, "about 0.050 % of upgrades", "5 critical chunks in 10 runs",
        "behind, sealing halts in about 2.0")]
    [TestCase(1, 0, "It did not", "the estimated risk is 0 %: no chunk in 10 runs", "only a risk above 31 %")]
    [TestCase(0.0001, 5, "about 50 % of upgrades (95 % CI: 19 % to 81 %; 5 of 10 runs with all nodes)")]
    [TestCase(1, 1, "It can.", "1 of 10 runs with all nodes")]
    [TestCase(0, 0, "Not from the upgrade itself")]
    [TestCase(0, 10, "at least 69 % of upgrades (95 % bound; 10 of 10 runs with all nodes)")]
    public void The_answer_names_its_runs(double share, int whole, params string[] expected)
    {
        var halts = Frequency.OfRuns(Enumerable.Range(0, 10).Select(run => run < whole));
        string text = new HaltRisk(share > 0 ? "some chunks" : null, halts, Compared(share)).Text;
        foreach (string part in expected) Assert.That(text, Does.Contain(part));
    }

    [TestCase(2, "0 of 2 runs with all nodes, which gives no estimate. So few runs can miss even a frequent halt.")]
    [TestCase(10, "which gives no estimate. That many runs rule out only a risk above 31 % (95 % bound).")]
    public void A_bound_is_called_one_and_left_out_if_it_says_nothing(int runs, string expected) => Assert.That(
        new HaltRisk("some chunks", Frequency.OfRuns(new bool[runs]), null).Text,
        Does.Contain(expected).And.Not.Contain("at most").And.Not.Contain("It can"));

    [Test]
    public void Direct_runs_of_the_reduced_network_count_if_they_halt()
    {
        Measurement run = Run(1, new RiskBasis.Direct("system chunk"));
        ProcedureRuns cell = new(Quick, StressCondition.Healthy, [run, run with { UnsealedSince = SimTime.Zero }]);
        Assert.That(new HaltRisk("some chunks", Frequency.OfRuns(new bool[10]), new(0.01, [cell], true)).Chance,
            Is.EqualTo(0.5));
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
