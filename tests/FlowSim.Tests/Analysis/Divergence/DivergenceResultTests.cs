using static FlowSim.Tests.Divergence.MadeUpRuns;

namespace FlowSim.Tests.Divergence;

/// <summary>How the window counts cases, and what the result says first. The window is 100 to 400 s.</summary>
internal sealed class DivergenceResultTests
{
    private static IEnumerable<TestCaseData> Outcomes =>
    [
        Outcome("diverged", Run([Case(CaseKind.Restore, 200, 230)]), CaseOutcome.Diverged),
        Outcome("diverged after the window", Run([Case(CaseKind.Restore, 200, 430)]), CaseOutcome.NotDiverged),
        Outcome("before the window", Run([Case(CaseKind.Restart, 99)]), CaseOutcome.OutsideWindow),
        Outcome("last restart", Run([Case(CaseKind.Restart, 340)]), CaseOutcome.NotDiverged),
        Outcome("late restart", Run([Case(CaseKind.Restart, 341, 350)]), CaseOutcome.OutsideWindow),
        Outcome("late upgrade", Run([Case(CaseKind.Upgrade, 341)]), CaseOutcome.Censored),
        Outcome("upgrade after the window", Run([Case(CaseKind.Upgrade, 401)]), CaseOutcome.OutsideWindow),
        Outcome("halt", Run([Case(CaseKind.Upgrade, 200)], haltedAt: 300), CaseOutcome.Censored),
        Outcome("halt after the window", Run([Case(CaseKind.Upgrade, 200)], haltedAt: 410), CaseOutcome.NotDiverged),
        Outcome("over before the halt",
            Run([Case(CaseKind.Restart, 200) with { EndedAt = At(250) }], haltedAt: 300), CaseOutcome.NotDiverged),
        Outcome("after the halt",
            Run([Case(CaseKind.Upgrade, 310) with { ObservedAt = null }], haltedAt: 300), CaseOutcome.NotObserved),
        Outcome("still loading", Run([Case(CaseKind.Join, 310) with { ObservedAt = null }]), CaseOutcome.Censored),
        Outcome("short run", Run([Case(CaseKind.Upgrade, 200)], end: 300), CaseOutcome.Censored),
        Outcome("still exposed",
            Run([Case(CaseKind.Upgrade, 200) with { Exposure = new Outage(At(200), At(450)) }]), CaseOutcome.Censored),
        Outcome("no longer exposed",
            Run([Case(CaseKind.Upgrade, 200) with { Exposure = new Outage(At(200), At(300)) }]),
            CaseOutcome.NotDiverged),
        Outcome("of a diverged node",
            Run([Case(CaseKind.Restart, 200) with { WasDiverged = true }]), CaseOutcome.AlreadyDiverged),
    ];

    [TestCaseSource(nameof(Outcomes))]
    public CaseOutcome A_case_has_its_outcome(Measurement run) => Result(run).Arms[0].Cases.Single().Outcome;

    [Test]
    public void A_divergence_outside_the_window_is_reported_with_the_answer()
    {
        DivergenceResult result = Result(Run([Case(CaseKind.Upgrade, 200, 450)]));
        Assert.That((result.Arms[0].RunsWithDivergence.Events, result.Arms[0].NodesOutsideWindow), Is.EqualTo((0, 1)));
        Assert.That(DivergenceText.Failures(result, isShort: true).Single(), Does.EndWith("[outside-window]"));
        Assert.That(DivergenceText.Answer(result), Does.Contain("in the window"));
    }

    [TestCase(0, true), TestCase(1, false)]
    public void A_divergence_after_the_window_is_no_warning_if_operators_repaired_the_run(int outages, bool warns)
    {
        Outage[] stalls = outages == 0 ? [] : [new Outage(At(300), At(440))];
        DivergenceResult result = Result(Run([Case(CaseKind.Upgrade, 200, 450)]) with
        {
            Values = [new("recovered-outages", outages), new("outage-time", 140 * outages),
                new(DivergenceMetrics.SealingDowntime.Name, 140 * outages)],
            Health = new Health
            {
                Stalls = outages == 0 ? [] : [new(StalledStage.Sealing, At(300), At(440) - At(300), IsOpen: false)],
                Repairs = stalls,
            },
        });
        Assert.That(DivergenceText.Failures(result, isShort: true),
            Has.Exactly(warns ? 1 : 0).EndsWith("[outside-window]"));
    }

    /// <summary>Every run has a divergence in the window, and the first has another after it.</summary>
    [TestCase(1, true), TestCase(40, false)]
    public void A_later_divergence_leads_only_if_it_would_move_a_rate_beyond_the_margin(int runs, bool leads)
    {
        DivergenceResult result = Result([.. Enumerable.Range(1, runs).Select(seed => Run(
            [Case(CaseKind.Upgrade, 200, 210), Case(CaseKind.Upgrade, 200, seed == 1 ? 450 : null, node: 2)],
            seed: (ulong)seed))]);
        Assert.That(DivergenceText.Failures(result, isShort: true),
            Has.Exactly(leads ? 1 : 0).EndsWith("[outside-window]"));
        Assert.That(DivergenceText.ListCaveats(result),
            Has.Exactly(leads ? 0 : 1).EqualTo("Diverged outside the window, and not counted: 1 node."));
    }

    [Test]
    public void Halts_under_several_strategies_are_not_pooled()
    {
        DivergenceResult result = Result(Run([], haltedAt: 300), Run([], seed: 2), Run([], haltedAt: 200, set: "b"));
        Assert.That(DivergenceText.Failures(result, isShort: true), Is.EqualTo((string[])
        [
            "Warning: Finalization stopped in 1 of 2 runs of a and in 1 of 1 run of b, at 200 to 300 s. [halt]",
        ]));
    }

    [Test]
    public void A_halt_or_fallback_after_the_window_is_named_and_changes_no_rate()
    {
        DivergenceResult result =
            Result(Run([], haltedAt: 420) with { Divergence = new DivergenceLog([], [], At(410)) });
        Assert.That((result.Arms[0].RunsHalted.Events, result.Arms[0].RunsInFallback.Events), Is.EqualTo((0, 0)));
        Assert.That(DivergenceText.Failures(result, isShort: true),
            Has.Count.EqualTo(2).And.All.Contain("(after the counted period in 1 run)"));
    }

    [Test]
    public void A_stall_that_ends_by_itself_after_the_window_is_no_halt()
    {
        Stall stall = new(StalledStage.Finalization, At(300), At(450) - At(300), IsOpen: false);
        DivergenceArm arm = Result(Run([]) with { Health = new Health { Stalls = [stall] } }).Arms[0];
        Assert.That((arm.RunsHalted.Events, arm.Halts.Count), Is.EqualTo((0, 0)));
        Assert.That(arm.CountedRuns.Single().IsCutShort);
    }

    [Test]
    public void First_starts_are_cases_only_where_one_of_them_diverged()
    {
        DivergenceCase clean = Case(CaseKind.FirstStart, 0, node: 2);
        Assert.That(Result(Run([clean])).Arms[0].Cases, Is.Empty);
        DivergenceResult result = DivergenceResult.Of("made-up", MadeUpRuns.Window with { From = SimTime.Zero }, Nodes,
            [new ArmRuns("a", [Run([clean, Case(CaseKind.FirstStart, 0, 150)])], 1)]);
        Assert.That(result.Arms[0].Find(Role.Execution)!.Find(CaseKind.FirstStart)!.Diverged,
            Has.Property("Events").EqualTo(1).And.Property("Total").EqualTo(2));
    }

    [Test]
    public void A_forked_run_is_named_and_counts_in_no_rate()
    {
        DivergenceResult result = Result(Run([Case(CaseKind.Upgrade, 200, 210)]) with { ForkedSince = At(150) });
        Assert.That((result.Arms[0].Runs, result.Arms[0].ForkedRuns, result.Arms[0].Cases.Count),
            Is.EqualTo((0, 1, 0)));
        using StringWriter text = new();
        ComposedAnswerWriter.WriteTerminal(text, UpgradeEvidence.Of(result, isShort: true), null);
        Assert.That(text.ToString(), Does.Contain("[fork]"));
    }

    [Test]
    public void Time_to_detection_is_a_Kaplan_Meier_median()
    {
        // Detected after 10, 40 and 50 s; undetected for 20 s. Survival: 3/4 at 10 s, 3/8 at 40 s.
        RoleDivergence role = Result(Run([Detected(1, 10), Case(CaseKind.Upgrade, 200, 380, node: 2), Detected(3, 40),
            Detected(4, 50)], end: 400)).Arms[0].Find(Role.Execution)!;
        Assert.That(role.MedianTimeToDetection, Is.EqualTo(new CensoredValue(40, CensoringKind.None)));
        Assert.That(Result(Run([Case(CaseKind.Upgrade, 200, 370)], end: 400)).Arms[0].Find(Role.Execution)!
            .MedianTimeToDetection, Is.EqualTo(new CensoredValue(30, CensoringKind.AtLeast)));

        DivergenceCase repaired = Case(CaseKind.Upgrade, 200) with
        {
            Divergence = new NodeDivergence(At(210), 7) { RepairedAt = At(230) },
        };
        Assert.That(Result(Run([repaired])).Arms[0].Find(Role.Execution)!.MedianTimeToDetection,
            Is.EqualTo(new CensoredValue(20, CensoringKind.AtLeast)));

        static DivergenceCase Detected(int node, long after) => Case(CaseKind.Upgrade, 200, node: node) with
        {
            Divergence = new NodeDivergence(At(210), 7) { DetectedAt = At(210 + after) },
        };
    }

    [Test]
    public void Every_shape_of_result_has_its_halts_in_the_answer_and_by_set([Range(1, 9)] int arms)
    {
        Random random = new(arms);
        for (int trial = 0; trial < 20; trial++)
        {
            int seeds = random.Next(1, 6);
            DivergenceResult result = Result([.. from arm in Enumerable.Range(0, arms)
                from seed in Enumerable.Range(1, seeds)
                select Run([.. Enumerable.Range(0, random.Next(4)).Select(node => Case(
                        (CaseKind)random.Next(6), 200, random.Next(8) == 0 ? 210 : null, node))],
                    haltedAt: random.Next(6) == 0 ? 300 : null, seed: (ulong)seed,
                    set: FormattableString.Invariant($"strategy-number-{arm}"))]);
            ComposedAnswer answer = UpgradeEvidence.Of(result, isShort: true);
            using StringWriter terminal = new();
            ComposedAnswerWriter.WriteTerminal(terminal, answer, null);
            Assert.That(terminal.ToString().Split('\n'), Has.All.Length.AtMost(100));
            DivergenceArm[] halted = [.. result.Arms.Where(arm => arm.Halts.Count > 0)];
            Assert.That(answer.Lines.Any(line => line.Contains("inalization halted", StringComparison.Ordinal)),
                Is.EqualTo(halted.Length > 0), terminal.ToString());
            Assert.That(answer.Findings.Where(finding => finding.Code is "halt")
                    .SelectMany(finding => finding.Occurrences)
                    .Select(occurrence => (occurrence.Scope.Set, occurrence.Evidence.Runs)),
                Is.EquivalentTo(halted.Select(arm => (arm.Set, arm.Halts.Count))));
        }
    }

    private static TestCaseData Outcome(string name, Measurement run, CaseOutcome outcome) =>
        new TestCaseData(run).SetArgDisplayNames(name).Returns(outcome);
}
