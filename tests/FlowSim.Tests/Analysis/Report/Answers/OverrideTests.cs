using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>A condition or assumption that a set cancels is reported, and supports no claim on that set.</summary>
public sealed class OverrideTests
{
    private const string Code = "override-cancelled", Reversed = "overrides-sets: true, ";
    private const string Prompt = "verifier-restarts: { before: 0s, after: 10s }";
    private const string QuickRestores = "processing: { load-state: 8s }";
    private const string Late = "upgrade-study: { verifier-restarts: { before: 0s, after: 5m } }";

    private const string Assumed = "assumed: [ { name: disk, because: b, instead: [ "
        + "{ name: slow, processing: { persist: 150ms } } ] } ]";

    /// <summary>Keys of a study: the inherited value, and what conditions write instead.</summary>
    private static readonly string[][] Restated =
    [
        [$"upgrade-study: {{ {Prompt} }}", Late, "upgrade-study: { verifier-restarts: { before: 9s } }"],
        ["upgrade-study: { operators: { swap-delay: 20s } }", "upgrade-study: { operators: { swap-delay: 4m } }",
            "upgrade-study: { operators: { swap-delay: 20000ms, downtime: 5s } }"],
        ["upgrade-study: { early: none, restores: none }", "upgrade-study: { early: { execution: 1 } }",
            "upgrade-study: { restores: {} }"],
        ["upgrade-study: { recovery: { for: 1m } }", "upgrade-study: { recovery: none }",
            "upgrade-study: { recovery: { diagnosis: 9m } }"],
        ["processing: { persist: 2ms }", "processing: { persist: { exponential: 9ms } }", "processing: { cores: 1 }"],
        ["pipeline: { switches: { emergency-sealing: false } }", "pipeline: { workload: { rate: 2 } }",
            "pipeline: { switches: { emergency-sealing: { share: 50% } } }"],
        ["flags: --emergency-sealing-active=false", "pipeline: { workload: { rate: 2 } }",
            "pipeline: { switches: { emergency-sealing: true } }"],
    ];

    private static IEnumerable<int> Seeds => Enumerable.Range(0, Sizes.Of(Restated.Length, full: 24));

    public static string Consensus(string set, params string[] keys) => $$"""
        format: 2
        scenarios:
          - name: s
            question: q
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 1000, target-view-time: 800ms }
            duration: 30s
            seeds: 1..10
            decides: [wait-to-finality-p50]
            sets: [ { name: inherits }, { name: own, {{set}} } ]
            {{string.Join("\n    ", keys)}}
        """;

    internal static string Study(params string[] keys) => $$"""
        format: 2
        scenarios:
          - name: s
            question: q
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 4, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            seeds: 1..2
            upgrade-study:
              strategies: [hcu]
              change: { chunks-affected: 3% }
              rollout: { over: 1m }
              verifiers: by-operator
              {{Prompt}}
              recovery: { for: 1m, diagnosis: 2m }
            {{string.Join("\n    ", keys)}}
        """;

    [Test]
    public void A_restating_set_of_a_study_has_the_same_runs_unless_it_is_reported(
        [ValueSource(nameof(Seeds))] int seed)
    {
        Random random = new(seed);
        string[] keys = Restated[seed % Restated.Length];
        string[] conditions = [.. keys[1..], Restated[random.Next(Restated.Length)][random.Next(1, 3)]];
        string order = random.Next(3) == 0 ? Reversed : "";
        var file = ScenarioFile.Of("s.yaml", Study($"sets: [ {{ name: a }}, {{ name: b, {keys[0]} }} ]",
            $"conditions: [ {string.Join(", ", conditions.Zip("xyz", (condition, name) =>
                $"{{ name: {name}, {order}{condition} }}"))} ]"));
        foreach (var runs in Plan.Of(file).Where(run => run.Spec.Seed == 1).GroupBy(run => run.Scenario).Skip(1))
        {
            bool areEqual = runs.DistinctBy(run => run.Id).Count() == 1;
            Assert.That(runs.Key.CancelledOverrides.Select(cancelled => cancelled.Set), areEqual ? Is.Empty
                : Is.EqualTo(["b"]));
            Assert.That(areEqual || order.Length == 0);
        }
    }

    [TestCase("1%", "", true)]
    [TestCase("1%", Reversed, false)]
    [TestCase("0%", "", false)]
    public void A_set_can_cancel_the_default_that_a_condition_implies(string share, string order, bool isCancelled)
    {
        var file = ScenarioFile.Of("s.yaml", Study("sets:", "- { name: a }",
                $"- {{ name: b, upgrade-study: {{ change: {{ chunks-affected: {share} }} }} }}", "conditions:",
                $"- {{ name: c, {order}upgrade-study: {{ change: {{ rules: {{ broadcast-qc: true }} }} }} }}")
            .Replace("[hcu]", "[rolling]")
            .Replace("chunks-affected: 3%", "release: minor"));
        Assert.That(file.Scenarios[1].CancelledOverrides.Select(cancelled => (cancelled.Set, cancelled.Keys)),
            isCancelled ? Is.EqualTo([("b", "upgrade-study.change.chunks-affected")]) : Is.Empty);
        Assert.That(Plan.Of(file).Where(run => run is { Spec.Seed: 1, Scenario.Variant: "c" })
            .DistinctBy(run => run.Id).Count(), Is.EqualTo(isCancelled ? 2 : 1));
    }

    [Test]
    [Long]
    public void A_restating_set_is_never_better_or_worse([Range(0, 11)] int seed)
    {
        Random random = new(seed);
        string time = FormattableString.Invariant($"{random.Next(100, 400)}ms");
        (string set, string condition) = (seed % 4) switch
        {
            0 => ("processing: { persist: 2ms }", $"processing: {{ persist: {time} }}"),
            1 => ("epoch: { target-view-time: 800ms }", $"epoch: {{ target-view-time: {time} }}"),
            2 => ("processing: { verify-vote: 1ms }", "processing: { verify-vote: 1m }"),
            _ => ("processing: { persist: 2ms }", $"processing: {{ build: {time} }}"),
        };
        bool isReversed = seed >= 8;
        ScenarioResult result = Result(Consensus(set,
            $"conditions: [ {{ name: c, {(isReversed ? Reversed : "")}{condition} }} ]",
            seed / 4 == 1 ? "limits: [ { metric: wait-to-finality-p50, max: 0.1, than: own } ]" : ""));
        Assert.That(result.Estimates.Select(estimate => estimate.VersusBaseline).Concat(result.Contrasts)
            .Select(contrast => contrast?.Verdict),
            Has.None.AnyOf(VerdictKind.Better, VerdictKind.Worse, VerdictKind.Differs));
        Assert.That(result.Decision!.Winners, Is.Empty);
        Assert.That(result.Decision.SetsAt(SetPlace.BreaksLimit), Is.Empty);
        Assert.That(result.Findings.Any(finding => finding.Code is Code), Is.EqualTo(!isReversed && seed % 4 < 3));
    }

    [Long]
    [TestCase(Late, Prompt, "upgrade-study.verifier-restarts.after")]
    [TestCase("upgrade-study: { operators: { swap-delay: 4m } }", "operators: { swap-delay: 40s }",
        "upgrade-study.operators.swap-delay")]
    public void An_escaped_chance_gives_no_verdict_or_break_even(string condition, string set, string key)
    {
        ScenarioResult result = Result(Study($"conditions: [ {{ name: night, chance: 50%, {condition} }} ]",
            $"sets: [ {{ name: inherits }}, {{ name: own, upgrade-study: {{ {set} }} }} ]"));
        ResultFinding finding = result.Findings.Single(resultFinding => resultFinding.Code is Code);
        Assert.That((finding.Severity, finding.Scope, finding.Evidence.Cause, result.Status),
            Is.EqualTo((FindingSeverity.Critical, new FindingScope("own", "night"), key, ResultStatus.Ok)));
        Assert.That(ResultText.Of(result).Conclusion, Does.StartWith("No verdict: 'night' does not reach own."));
        Assert.That(result.Contrasts, Is.Empty);
        Assert.That(result.Downtime!.BreakEvens, Is.Empty);
    }

    [Test]
    [Long]
    public void Equal_sets_are_identical_under_a_condition_that_overrides_them() => Assert.That(
        Result(Study($"conditions: [ {{ name: late, chance: 50%, {Reversed}{Late} }} ]",
                $"sets: [ {{ name: inherits }}, {{ name: restates, upgrade-study: {{ {Prompt} }} }} ]"))
            .Contrasts.Select(contrast => contrast.Verdict).Distinct(), Is.EqualTo([VerdictKind.Identical]));

    [Test]
    [Long]
    public void A_challenge_that_reaches_no_set_is_not_claimed()
    {
        ScenarioResult result = Result(Study("challenge: [scripts=late]",
            $"assumed: [ {{ name: scripts, because: b, instead: [ {{ name: late, {Late} }} ] }} ]", "sets:",
            "- { name: spread, upgrade-study: { verifier-restarts: { before: 2m, after: 2m } } }",
            "- { name: at-height, upgrade-study: { verifier-restarts: { before: 0s, after: 2s } } }"));
        Assert.That(result.Findings.Where(finding => finding.Code is Code).Select(finding => finding.Scope), Is.EqualTo(
            [new FindingScope("spread", "scripts=late"), new FindingScope("at-height", "scripts=late")]));
        Assert.That(result.Challenges, Is.Empty);
        Assert.That(result.Contrasts, Is.Not.Empty);
    }

    [Long]
    [TestCase("900ms", ResultStatus.CheckFailed)]
    [TestCase("5ms", ResultStatus.Ok)]
    public void A_partly_overridden_challenge_fails_if_the_verdict_changes(string time, ResultStatus status) =>
        Assert.That(Result(Consensus(
            "processing: { persist: 2ms }, flags: --cruise-ctl-max-view-duration=600ms --hotstuff-min-timeout=700ms",
            Assumed.Replace("150ms", $"1ms, validate: {time}"), "challenge: [disk=slow]")
            .Replace("30s", "1m")).Status, Is.EqualTo(status));

    [Test]
    public void An_assumption_passes_its_precedence_to_its_variants()
    {
        var file = ScenarioFile.Of("s.yaml", Consensus("processing: { persist: 1ms }", "challenge: [disk=slow]",
            Assumed.Replace("because", Reversed + "because")));
        Assert.That(Plan.Of(file).Where(run => run.Scenario.Variant is not null)
            .Select(run => run.Spec.Processing.Persist.Min).Distinct(), Is.EqualTo([150_000_000]));
    }

    [Long]
    [TestCase("sensitivity", Assumed, "as assumed; persist=0.5ms is not tested")]
    [TestCase("robustness", Assumed, "No verdict: not every set is tested in 3 cases")]
    [TestCase("compare", "conditions: [ { name: c, processing: { persist: 150ms } } ]", "No verdict: 'c' does not")]
    [TestCase("run", "conditions: [ { name: c, processing: { persist: 150ms } } ]\n"
        + "    tune: { runs: 1200, ranges: { KI: [0.2, 0.6] } }", "No verdict: 'c' does not")]
    public void No_command_claims_what_was_not_tested(string command, string keys, string answer)
    {
        using Tiny tiny = new(Consensus("processing: { persist: 2ms }", keys)
            .Replace("1..10", "1..8")
            .Replace("30s", "15s"));
        using StringWriter output = new(), error = new();
        int code = CommandLine.Run([command, tiny.Scenario, "--workers", "1", "--out",
            Path.Combine(Path.GetDirectoryName(tiny.Scenario)!, "out")], output, error);
        Assert.That(code, Is.Zero, error.ToString());
        Assert.That(Wording.Flat(output.ToString()), Does.Contain(answer).And.Contain("not tested for own, whose own"));
    }

    [TestCase("operators: { swap-delay: 40s }", "swap-delay", "x0.33 x3", "1m 2m")]
    [TestCase("operators: { swap-delay: 20s }", "swap-delay", "x0.33 x3", "1m 1m")]
    [TestCase("operators: { swap-delay: 40s }", "downtime", "3s 30s", "30s 30s")]
    [TestCase("change: { chunks-affected: 25% }", "chunks-affected", "x0.1 x4", "12% 100%")]
    [TestCase("change: { chunks-affected: 100% }", "chunks-affected", "x0.1 x10", "30% 100%")]
    [TestCase("rollout: { staged: 0s }", "staging", "all-60s", "1m 1m")]
    [TestCase("restores: {}", "restore-rate", "x10 x0.1", "none 10h")]
    [TestCase("restores: { backup-age: 6m..12m }", "backup-age", "x0.1 x5", "none 30m..1h")]
    [TestCase("rollout: { staged: 1m }", "staging", "x0 x10", "0s 10m")]
    [TestCase("verifier-restarts: { before: 2s }", "verifier-restarts", "x0.33 x3",
        "before: 0s, after: 30s after: 30s, before: 6s")]
    public void Sensitivity_scales_every_set_by_one_factor(string set, string name, string levels, string last)
    {
        var file = ScenarioFile.Of("s.yaml",
            Study(QuickRestores, $"sets: [ {{ name: a }}, {{ name: b, upgrade-study: {{ {set} }} }} ]"));
        StudySource source = file.Scenarios[0].Study?.Source!;
        IReadOnlyList<ModelVariant> variants = StudyInputs.Select(source.Text, source.Profile, file.Files)
            .Single(assumption => name == assumption.Name.Text).Instead;
        Assert.That(string.Join(' ', variants.Select(variant => variant.Name.Text)), Is.EqualTo(levels));
        WrittenScenario varied = StudyInputs.Apply(source.Text, variants[^1]);
        Assert.That(string.Join(' ', varied.Sets.Select(writtenSet => FlowText.Format(InputList.FindByName(name)!
            .ValueIn(StudyFormat.Key.Read(Overrides.MergedStudy(varied, writtenSet)).ScenarioKeys)!))),
            Is.EqualTo(last));
        Assert.That(varied.Sets[0].Study, Is.Null);
    }

    [Test]
    public void A_variant_that_one_set_rules_out_says_so() => Assert.That(
        () => ScenarioFile.Of("s.yaml", Study(QuickRestores, "challenge: [restore-rate=x10]", "sets:",
            "- { name: a, upgrade-study: { restores: {} } }",
            "- { name: b, upgrade-study: { restores: { every: 1m } } }")),
        Throws.TypeOf<ScenarioException>().With.Message.Contains("in set 'b', the restore rate is at its limit"));

    [TestCase("swap-delay=60s", 1)]
    [TestCase("swap-delay=x3", 0)]
    public void A_released_variant_name_still_plans_and_is_reported(string variant, int cancelled) => Assert.That(
        ScenarioFile.Of("s.yaml", Study($"challenge: [{variant}]",
                "sets: [ { name: a }, { name: b, upgrade-study: { operators: { swap-delay: 40s } } } ]"))
            .Scenarios[1].CancelledOverrides, Has.Count.EqualTo(cancelled));

    private static ScenarioResult Result(string yaml) => Simulate.Yaml(yaml).Scenarios.Single();
}
