using System.Collections.Concurrent;
using System.Threading;

namespace FlowSim.Tests.Answers;

/// <summary>Every harm in every kind of study. The set <c>fast</c> has the lowest latency and downtime, and the harm.
/// </summary>
public sealed class HarmTableTests
{
    private const string Head = """
        format: 2
        scenarios:
          - name: s
            question: Which set is best?
            profile: mainnet-2026
            nodes: { consensus: 10, collection: 1, execution: 2, verification: 3, access: 1 }
            seeds: 1..12

        """;

    private const string Decides = "decides: [wait-to-finality-p50]", Length = "duration: 60s";
    private const string Sets = "sets: [ { name: slow }, { name: fast, hotstuff-min-timeout: 2s } ]";
    private const string Limits = "limits: [ { metric: wait-to-finality-p50, max: 2.5 } ]";
    private const string Hcu = "upgrade-study: { strategies: [hcu], rollout: { over: 1m }, verifiers: by-operator, "
        + "verifier-restarts: { before: 0s, after: 10s }, change: { chunks-affected: 0% }, "
        + "recovery: { for: 1m, diagnosis: 10s } }";

    private const string Sweep = "sweep: { downtime: [10s, 7s] }";

    private const string Arms =
        "sets: [ { name: slow }, { name: fast, upgrade-study: { operators: { downtime: 5s } } }";

    private static readonly Dictionary<string, Func<Planted, string>> Kinds = new()
    {
        ["comparison"] = runs => Answer(Evaluator.Evaluate(runs.Of(Length, Decides, Sets))),
        ["best baseline"] = runs => Answer(Evaluator.Evaluate(
            runs.Of(Length, Decides, "sets: [ { name: fast }, { name: slow, hotstuff-min-timeout: 2s } ]"))),
        ["condition"] = runs => Answer(Evaluator.Evaluate(
            (runs with { Condition = "behind" }).Of(Length, Decides, Sets,
            "conditions: [ { name: behind, epoch: { behind-schedule: 5s } } ]"))),
        ["limits"] = runs => Answer(Evaluator.Evaluate(runs.Of(Length, Limits, Sets))),
        ["committees"] = runs => Answer(Evaluator.Evaluate(
            runs.Of(Length, Limits, "sets: [ { name: slow }, { name: fast, consensus-nodes: 11 } ]"))),
        ["map"] = runs => Answer(Evaluator.Evaluate(runs.Of(Length, Sets,
            "map: { x: { name: offline, share: [0%, 25%], "
            + "fault: { crash: { role: consensus }, during: 0s.. } }, y: { name: set, sets: [fast, slow] }, "
            + "outcome: { metric: wait-to-finality-p50, max: 2.5 } }"))),
        ["sensitivity"] = runs => Varied(runs, VariantEvaluation.Sensitivity),
        ["robustness"] = runs => Varied(runs, VariantEvaluation.Robustness),
        ["tune"] = Tuned,
        ["upgrade study"] = runs => Answer(Evaluator.Evaluate(runs.Of(Hcu, Decides, $"{Arms} ]"))),
        ["sweep with a trend"] = runs => Answer(Evaluator.Evaluate(runs.Of(Hcu, Decides, Sweep))),
        ["flat sweep"] = runs =>
            Answer(Evaluator.Evaluate(runs.Of(Hcu, "decides: [diverged-execution-share]", Sweep))),
        ["downtime"] = runs => Answer(Evaluator.Evaluate(runs.Of(Hcu, $"{Arms} ]"))),
        ["best in flow-go"] = runs => Answer(Evaluator.Evaluate(runs.Of(Hcu,
            Arms + ", { name: other, upgrade-study: { verifiers: like-execution, max-version: exact } } ]"))),
        ["rule rollout"] = runs => Answer(Evaluator.Evaluate(runs.Of("upgrade-study: { "
            + "strategies: [rolling], rollout: { over: 1m }, change: { rules: { broadcast-qc: true } }, "
            + "recovery: runbook }"))),
    };

    private static readonly Dictionary<string, string> Words = new()
    {
        ["halt"] = "halt|stalled|stopped",
        ["incorrect-seal"] = "incorrect",
        ["called-off"] = "called off",
        ["collection-outage"] = "[Cc]ollection stall",
        ["off-schedule"] = "off schedule|not held|epoch (ran|was on course)",
    };

    private static readonly Lazy<(ModelVariants Worlds, IReadOnlyList<PlannedRun> Plan)> Variants = new(() =>
    {
        ScenarioFile file = FileOf(Length, Decides, Sets);
        ModelVariants varied = new(file, file.Scenarios[0]);
        return (varied, Plan.Of(file.With(file.Scenarios[0], Sizes.Of(varied.Names.Take(2), full: varied.Names))));
    });

    private static IEnumerable<string> KindNames => Kinds.Keys;

    private static IEnumerable<string> Codes => Harm.All.Select(harm => harm.Code);

    [Test, Long]
    public void No_conclusion_favours_a_set_without_naming_its_harm(
        [ValueSource(nameof(KindNames))] string kind, [ValueSource(nameof(Codes))] string harm)
    {
        string answer = Kinds[kind](new Planted(harm));
        Assert.That(answer, Does.Match(Words[harm]));
        Assert.That(answer, Does.Not.Match("can ship|(?<!no set )is best|Recommended"));
    }

    [Test, Long]
    public void Without_a_harm_none_is_named([ValueSource(nameof(KindNames))] string kind) =>
        // Without a metric, the Answer also has the short stall of the underlying run.
        Assert.That(Kinds[kind](new Planted(null)), Does.Not.Match(
            $@"(?<!no |No run |and it )({string.Join('|', Words.Values)})(?! for 1\d s)"));

    [Test]
    public void Sets_that_share_a_harm_are_still_ranked([ValueSource(nameof(Codes))] string harm)
    {
        ScenarioOutcome outcome = Evaluator.Evaluate(new Planted(harm) { IsShared = true }.Of(Length, Decides, Sets));
        Assert.That(outcome.Result.Decision!.Winners, Is.EqualTo(["fast"]));
        Assert.That(outcome.Result.Decision.Ranking.Select(set => set.Harms), Has.All.EqualTo((string[])[harm]));
        Assert.That(Answer(outcome), Does.Match($"fast is best.*With every set, .*({Words[harm]})"));
    }

    /// <summary>The p-value of n equal signs is 2^-n, which first falls below 5% at n = 5. A copy of the set, as a
    /// further rival, changes nothing.</summary>
    [TestCase(4UL, SetPlace.Leads)]
    [TestCase(5UL, SetPlace.SealsIncorrectly)]
    public void Significantly_more_incorrect_seals_disqualify(ulong seeds, SetPlace place) => Assert.That(
        Evaluator.Evaluate(new Planted("incorrect-seal") { Seeds = seeds }.Of(Length, Decides,
            Sets[..^1] + ", { name: fast-too, hotstuff-min-timeout: 2s } ]")).Result.Decision!
            .PlaceOf("fast").Place, Is.EqualTo(place));

    private static string Answer(ScenarioOutcome outcome) => Answer(outcome.Result);

    private static string Answer(ScenarioResult result) => string.Join(' ', ResultText.Of(result).Parts.Answer);

    private static ScenarioFile FileOf(params string[] keys) =>
        ScenarioFile.Of("s.yaml", Head + string.Concat(keys.Select(key => $"    {key}\n")));

    private static string Varied(Planted runs, Func<ScenarioRuns, ModelVariants, ScenarioOutcome> evaluate) =>
        Answer(evaluate(runs.Of(Variants.Value.Plan), Variants.Value.Worlds));

    private static string Tuned(Planted runs)
    {
        StudyComparison comparison = runs.Of(Length, Decides, Sets).Comparison;
        ProposedSet set = new("fast", [new ChangedParameter("hotstuff-min-timeout", "2s", "1045ms", false)]);
        return Answer(TuneEvaluation.AddTo(
            SetEvaluation.Evaluate(comparison), comparison,
            TuneEvaluation.Evaluate(comparison, [set], searchedFlags: true)));
    }

    /// <summary>Copies of one healthy run, with planted values.</summary>
    private sealed record Planted(string? Code)
    {
        private static readonly ConcurrentDictionary<string, Lazy<RunRecord>> Healthy = new();

        private static readonly ConcurrentDictionary<string, IReadOnlyList<PlannedRun>> Plans = new();

        public ulong Seeds { get; init; } = 4;

        public bool IsShared { get; init; }

        public string? Condition { get; init; }

        public ScenarioRuns Of(params string[] keys) =>
            Of(Plans.GetOrAdd(string.Join('\n', keys), _ => Plan.Of(FileOf(keys))));

        public ScenarioRuns Of(IReadOnlyList<PlannedRun> plan)
        {
            RunRecord healthy = Healthy.GetOrAdd(plan[0].Id, _ => new Lazy<RunRecord>(
                () => RunWork.Simulate(plan[0], [], TestHooks.Default, CancellationToken.None))).Value;
            return ScenarioRuns.LoadWithVariants(
                plan[0].Scenario, plan.Select(run => run.Scenario).Distinct().Skip(1), plan,
                run => healthy with { Measurement = WithHealth(Changed(healthy.Measurement, run)) }, [], null);
        }

        /// <summary>Gives a run the health that its planted values imply. It leaves out the transactions that the
        /// only collection node loses when it restarts.</summary>
        private static Measurement WithHealth(Measurement run) => run with
        {
            Health = RecordMigration.Complete(run with { Health = null }, run.Health!.End!.Value).Health! with
            {
                UnsealedShare = null,
                UnverifiedSeals = run.Health.UnverifiedSeals,
            },
        };

        private Measurement Changed(Measurement run, PlannedRun planned)
        {
            bool isFast = planned.Scenario.Sets.Count == 1
                || planned.Set.Name.Contains("fast")
                || planned.Set.Name.Contains("7s");
            double noise = 0.002 * planned.Spec.Seed;
            run = With(run with { Key = planned.Key, Digest = planned.Id },
                "wait-to-finality-p50", (isFast ? 2 : 3) + noise);
            if (run.Upgrade is not null) run = With(run, "sealing-lost", (isFast ? 10 : 5000) + noise);
            if (Code is null || !(isFast || IsShared) || planned.Spec.Seed > Seeds
                || planned.Scenario.Variant != Condition) return run;
            Outage[] stall = [new(SimTime.FromSeconds(100), SimTime.FromSeconds(130))];
            return Code switch
            {
                "halt" => With(With(run, "recovered-outages", 1), "outage-time", 30) with
                {
                    Upgrade = run.Upgrade is not { } timeline ? null : timeline with
                    {
                        Stages = [.. timeline.Stages.Select(layer => layer with { Stalls = stall })],
                    },
                },
                "incorrect-seal" => With(run, "unnoticed-wrong-seals", 1),
                "collection-outage" => With(run, Code, 90),
                "off-schedule" => With(With(run, Code, 1), "schedule-drift", 0.1) with
                {
                    Saturation = new Saturation(new SaturatedViews(10_000_000, 1_000_000), default),
                },
                _ => With(run, Code, 1),
            };
        }

        private static Measurement With(Measurement run, string metric, double value) => run with
        {
            Values =
                [.. run.Values.Where(metricValue => metricValue.Name != metric), new(metric, value)],
        };
    }
}
