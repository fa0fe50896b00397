using System.Text.Json;
using FlowSim.Tests.Divergence;
using static FlowSim.Tests.Divergence.MadeUpRuns;

namespace FlowSim.Tests.Answers;

/// <summary>Every code has a result that triggers it, and every format shows it.</summary>
public sealed class EveryFindingTests
{
    private const string P50 = "wait-to-finality-p50";

    private static readonly Dictionary<string, Func<ScenarioResult>> Triggers = new()
    {
        ["internal-error"] = () => With(ProblemKind.InternalError),
        ["lost-run"] = () => With(ProblemKind.RunLost),
        ["no-scenario-file"] = () => Plain() with { NotStored = [NotStored.ScenarioFile] },
        ["violation"] = () => With(ProblemKind.ProtocolViolation),
        ["fork"] = () => With(ProblemKind.Fork),
        ["halt"] = () => Upgrade(Run([], haltedAt: 200)),
        ["incorrect-seal"] = () => Upgrade(Logged(log => log with { WrongSealAt = At(200) })),
        ["outage"] = () => Older(run => run with { Outages = new(SimDuration.FromSeconds(60), SimDuration.Zero) }),
        ["collection-outage"] = () => Older(run => run with { Values = [.. run.Values, new("collection-outage", 90)] }),
        ["off-schedule"] = () =>
            Plain(run => run with { Values = [.. run.Values, new("off-schedule", 1), new("schedule-drift", 0.1)] }),
        ["missed-expectation"] = () => Plain() with
        {
            Problems = [new ResultProblem(ProblemKind.ExpectationMissed, 1, 10) { Metric = P50, Max = 1, Value = 3 }],
        },
        ["override-cancelled"] = () => Plain() with { OverriddenConditions = [new("slow", "a", "processing.build")] },
        ["direct-runs"] = () => WithRisk(new("a", "calm", new(0, 10, null)) { DirectBecause = "restores" }),
        ["estimate-contradicted"] = () => WithRisk(new("a", "calm", new(5, 10, null))
        {
            AsWritten = new(0.001, new(0.01, Statistic.Share, 10) { Low = 0, High = 0.03 }, null),
            ByShare = [.. HaltRiskResult.ListedShares.Select(share =>
                new ShareRisk(share, new(share, Statistic.Share, 10) { Low = 0, High = 1 }, null))],
        }),
        ["early-end"] = () => With(ProblemKind.EpochsUsedUp),
        ["large-operator"] = () => Plain() with { LargeOperators = [new("a", null, [("big", 0.4)], 0.1, 0, 10)] },
        ["plan-caveat"] = () => Plain() with { Caveats = [new("late-operators", "Nobody is late in any run.")] },
        ["not-robust"] = () => With(ProblemKind.VerdictReversed),
        ["compression-bias"] = () => Plain() with { TimeCompression = new TimeCompression(900) { ExceedsRule = true } },
        ["divergence"] = () => With(ProblemKind.Divergence),
        ["unapproved-seals"] = () => Plain(run => run with { Values = [.. run.Values, new("emergency-seals", 1)] }),
        ["dropped-transactions"] = () => Plain(run => run with { Health = new() { PoolDrops = new(100, 3, 0) } }),
        ["lost-transactions"] = () =>
            Plain(run => run with { Health = new() { Fates = new(97, 0, [new(LossReason.Expired, 3)]) } }),
        ["unsealed-transactions"] = () =>
            Plain(run => run with { Health = new() { UnsealedShare = 0.3, WorstTransactionLoss = new(0.3) } }),
        ["failed-scripts"] = () => Plain(run => run with { Health = new() { WorstScriptLoss = new(0.3) } }),
        ["crash-loop"] = () =>
            Plain(run => run with { Health = new() { Crashes = [new("execution-001", CrashCause.Bug, 5)] } }),
        ["missing-beacon-keys"] = () => Plain(run => run with { Health = new() { Keyless = new(2, 10) } }),
        ["nodes-behind"] =
            () => Plain(run => run with { Health = new() { LaggingNodes = [new("access-001", 200, false)] } }),
        ["overload"] = () => Plain(run => run with
        {
            Health = new()
            {
                Overloads = [new(LoadedStage.Receipts, StallCause.ReceiptLimit, default, 3, 2, WorkUnit.Receipts)],
            },
        }),
        ["leader-only-finality"] = () => Plain() with { SetsWithLeaderOnlyFinality = ["a"] },
        ["limit"] = () => Plain(max: 1),
        ["epoch-fallback"] = () => Upgrade(Logged(log => log with { FallbackAt = At(200) })),
        ["not-activated"] = () => Upgrade(Run([]) with
        {
            Upgrade = Run([]).Upgrade! with { Changes = [new RuleChange("new", 9, null, null, null)] },
        }),
        ["called-off"] = () =>
            Upgrade(Run([]), arm => arm with { Recovery = new([], [new(0, CensoringKind.None)], 0, 0, 1) }),
        ["spork"] = () =>
            Upgrade(Run([]), arm => arm with { Recovery = new([], [new(0, CensoringKind.None)], 0, 1, 0) }),
        ["no-effect"] =
            () => Plain() with { IneffectiveKeys = [new("network.jitter", "there is one node", "remove it")] },
        ["ignored-flag"] = () => Plain() with { IgnoredFlags = ["--chunk-alpha is not applied: it has no value."] },
        ["stuck-nodes"] = () => Upgrade(Run([Case(CaseKind.Restart, 150) with { IsStuck = true }])),
        ["unplanned-change"] = () => Upgrade(Logged(log => log with { Heights = new ChainHeights(9, 9, null, 5) })),
        ["outside-window"] = () => Upgrade(Run([Case(CaseKind.Restart, 420, diverged: 430)])),
        ["wrong-rules"] = () => Upgrade(
            Run([Case(CaseKind.Restart, 150) with { Exposure = new Outage(At(150), At(160)) }]),
            arm => arm with { HasHarmfulExposure = true }),
        ["plan-deviation"] = () => Upgrade(Run([]) with { Values = [new(SkippedActions.Count.Name, 1)] }),
        ["procedure-overrun"] = () => Plain(run => run with { Values = [.. run.Values, new("procedure-overrun", 9)] }),
        ["held-rollout"] = () => Plain(run => run with { Health = new() { HeldRollouts = [new("new", 1, 3, true)] } }),
        ["unfinished-rollout"] = () => Plain(run => run with
        {
            Periods = new([new(DisturbanceKind.Rollout, At(10), At(200), false)], At(100), Settling.TooShort, []),
        }),
        ["lasting-fallback"] = () => Plain(run => run with
        {
            Health = new(),
            Values = [.. run.Values, new("fallback-time", 90, CensoringKind.AtLeast)],
        }),
        ["missed-epoch"] = () => WithValue(WindowMetrics.MissedEpoch.Name, 1),
        ["refused-scripts"] = () => WithValue(DivergenceMetrics.ScriptsRefused.Name, 3),
        ["block-rate-surge"] = () => WithValue("peak-block-rate", 4),
        ["message-too-large"] = () => With(ProblemKind.MessageTooLarge),
        ["partial-change"] = () => With(ProblemKind.ChangeUndone),
        ["split-mesh"] = () => With(ProblemKind.MeshSplit),
        ["low-headroom"] = Tuned,
        ["few-outages"] = () => Plain() with { SeedsWithOutage = 4 },
        ["rule-clamped"] = () => Plain(run => run with { Clamps = new(new(10, 2, 1), default) }),
        ["missing-runs"] = () => Plain() with { PlannedRuns = 11 },
        ["not-stored"] = () => Plain() with { NotStored = [NotStored.Views] },
    };

    private static IEnumerable<string> Codes => Triggers.Keys;

    [Test]
    public void Every_code_has_a_trigger_and_a_clean_result_has_no_finding()
    {
        Assert.That(FindingCatalogue.All.Select(rule => rule.Code), Is.EquivalentTo(Codes));
        Assert.That(ResultText.FindingsOf(Plain()), Is.Empty);
        Assert.That(ResultText.FindingsOf(Upgrade(Run([]))), Is.Empty);
    }

    [TestCaseSource(nameof(Codes))]
    public void Every_format_shows(string code)
    {
        ScenarioResult result = ResultText.WithAnswer(Triggers[code]());
        JsonElement finding = JsonDocument.Parse(ResultJson.Of(new FileResult("s.yaml", "", [result]))).RootElement
            .All("scenarios")[0].All("findings").Single();
        Assert.That(finding.Text("code"), Is.EqualTo(code));
        string sentence = finding.Text("message")!;
        Assert.That(sentence, Does.Match(@"^\S+ \S+ \S+ ").And.Not.Match(@"\b[A-Z]{4,}  "));

        ComposedAnswer answer = ResultText.Of(result);
        string line = $"{sentence} [{code}]";
        Assert.That(Flat(Terminal(answer)), Does.Contain(line));
        Assert.That(ComposedAnswerWriter.Markdown(answer).Replace("\\", ""), Does.Contain(line));
        JsonElement page = Page(result), parts = page.GetProperty("parts");
        Assert.That(page.GetProperty("details").Texts("findings"), Has.Some.EndsWith(line));

        // The screen counts its runs, or has its sentence. Stalls, losses and bounds have rows of their own.
        FindingGroup group = answer.Findings.Single();
        if (group is { HasRunCounts: true, Rule.Rank: not OutcomeRank.Stall })
            Assert.That(result.Whole().RowOf(code).Cells.Select(cell => cell.Severity), Has.Some.Positive);
        else if (!group.HasRunCounts && !group.IsInAnswer
            && code is not ("missed-expectation" or "limit" or "not-robust"))
            Assert.That(Flat(Short(result)), Does.Contain(sentence));
        Assert.That(parts.Texts("errors"),
            finding.Text("severity") is "error" ? Is.EqualTo([$"Error: {line}"]) : Is.Empty);
    }

    [Test]
    public void The_table_has_the_outcomes_by_rank()
    {
        Measurement run = Run([Case(CaseKind.Restart, 150) with { IsStuck = true }], haltedAt: 300);
        ScenarioResult result = Upgrade(run with
        {
            Values = [new(SkippedActions.Count.Name, 1)],
            Divergence = run.Divergence! with { WrongSealAt = At(200), FallbackAt = At(200) },
        }) with
        {
            Problems = [new(ProblemKind.EpochsUsedUp, 1, 1) { Set = "a", Status = ResultStatus.CheckFailed }],
            Samples = Triggers["outage"]().Samples,
        };
        Assert.That(result.Whole().Rows.Select(row => row.Code).Intersect(Codes),
            Is.EqualTo(["incorrect-seal", "halt", "epoch-fallback", "plan-deviation", "stuck-nodes", "early-end"]));
    }

    [Test]
    public void An_error_precedes_the_answer()
    {
        ScenarioResult result = With(ProblemKind.InternalError);
        string then = $"[internal-error] Answer {ResultText.Of(result).Answer}";
        Assert.That((string[])[Flat(Short(result)), Flat(Terminal(ResultText.Of(result)))], Has.All.Contain(then));
    }

    [TestCase(59, 59, null)]
    [TestCase(60, 0, "Finalization stalled for up to 60 s in 10")]
    [TestCase(0, 3840, "Sealing stalled for up to 64 min in 10")]
    public void An_outage_counts_from_one_minute(int finalization, int sealing, string? expected)
    {
        ScenarioResult result = Older(run => run with
        {
            Outages = new(SimDuration.FromSeconds(finalization), SimDuration.FromSeconds(sealing)),
        });
        Assert.That(ResultText.FindingsOf(result).SingleOrDefault()?.Message,
            expected is null ? Is.Null : Does.StartWith(expected));
    }

    [Test]
    public void A_stall_that_lasts_to_the_end_without_a_halt_is_an_outage()
    {
        ScenarioResult result =
            Older(
                run => run with { Values = [.. run.Values, new("longest-finality-gap", 200, CensoringKind.AtLeast)] });
        Assert.That(ResultText.FindingsOf(result).Single().Message,
            Is.EqualTo("Finalization stalled for at least 3.3 min in 10 of 10 runs, until the run ended."));
    }

    private static ScenarioResult Older(Func<Measurement, Measurement> change) =>
        Plain(run => Released.MigratedRecord.Complete(change(run)));

    private static ScenarioResult Plain(Func<Measurement, Measurement>? change = null, double? max = null)
    {
        Measurement[] runs = [.. DecisionTests.Set("a", (P50, 3))
            .Select(run => run with { NotStoredParts = [NotStored.Causes] })
            .Select(change ?? (run => run))];
        return SetEvaluation.Evaluate(DecisionTests.Judged([P50], runs) with
        {
            Shortlist = max is null ? null : Shortlist.Of(
                [new Bound(new Limit(MetricCatalogue.Named(P50), null, max), null, [])],
                [new VariantRuns("calm", runs)]),
        });
    }

    private static ScenarioResult WithValue(string metric, double value) =>
        Plain(run => run with { Values = [.. run.Values, new(metric, value)] });

    private static ScenarioResult WithRisk(ArmHaltRisk arm) => Plain() with { HaltRisk = new([arm], []) };

    private static ScenarioResult With(ProblemKind kind) =>
        Plain() with { Problems = [new ResultProblem(kind, 1, 10) { Detail = "something went wrong" }] };

    private static ScenarioResult Upgrade(Measurement run, Func<DivergenceArm, DivergenceArm>? change = null)
    {
        DivergenceResult rates = MadeUpRuns.Result(run);
        return FindingCatalogue.EmptyResult(["a"]) with
        {
            Scenario = "made-up",
            Seeds = 1,
            Runs = 1,
            PlannedRuns = 1,
            Divergence = rates with { Arms = [.. rates.Arms.Select(change ?? (arm => arm))] },
        };
    }

    private static Measurement Logged(Func<DivergenceLog, DivergenceLog> change) =>
        Run([]) with { Divergence = change(Run([]).Divergence!) };

    private static ScenarioResult Tuned()
    {
        ScenarioResult result = SetEvaluation.Evaluate(
            DecisionTests.Judged([P50], DecisionTests.Set("today", (P50, 3)), DecisionTests.Set("a", (P50, 2))));
        ProposedSet set = new("a", [new ChangedParameter("hotstuff-min-timeout", "950ms", "2s", false)])
        {
            LowHeadroom = new TimeoutHeadroom(0.04, 0.1),
        };
        TuneChoice choice = new(TuneAdvice.Change, "a", result.Decision!) { VersusToday = result.Decision!.Gains };
        return result with { Tune = new TuneResult("today", [set], choice, null) };
    }

    private static string Terminal(ComposedAnswer answer)
    {
        using StringWriter text = new();
        ComposedAnswerWriter.WriteTerminal(text, answer, null);
        return text.ToString();
    }

    private static string Short(ScenarioResult result)
    {
        using StringWriter text = new();
        new AnswerWriter(text, null).Write(ResultText.Of(result).Parts);
        return text.ToString();
    }

    private static JsonElement Page(ScenarioResult result) => Reported.Unpacked(PageBlock.Of(result.Page(), "").Data);

    private static string Flat(string text) =>
        string.Join(' ', text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
}
