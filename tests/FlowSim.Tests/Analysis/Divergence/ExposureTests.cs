using System.Text.Json;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Exporting;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

/// <summary>Answers give diverged nodes per upgrade, and split them into exposure and risk where that holds.</summary>
public sealed class ExposureTests
{
    private const string Network = """
        format: 2
        scenarios:
          - name: tiny
            question: How often do nodes diverge?
            profile: mainnet-2026
            nodes: { consensus: 3, collection: 1, execution: 7, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            seeds: 1..4

        """;

    private const string Restores = Network + """
            processing: { load-state: 8s }
            upgrade-study:
              strategies: [hcu]
              verifiers: like-execution
              change: { chunks-affected: 2% }
              rollout: { over: 1m, roles: execution-and-verification }
              restores: { every: 5m, backup-age: 90s }

        """;

    [Test, Long]
    public void One_set_has_a_row_for_each_kind_of_start_and_every_format_has_the_counts_of_the_cases()
    {
        using Tiny tiny = new(Restores.Replace("2%", "0.5%") + "      joiners: { share: 10%, on-old-image: 0% }\n");
        var answer = Answered.Of(tiny, "--figures");
        CsvRow[] cases =
            [.. CsvRow.Read(tiny.Derived, "divergence-cases.csv").Where(row => row.Has("role", "execution"))];
        CsvRow[] exposed = [.. cases.Where(row => row.Has("counted", "1") && row["exposed-at [s]"].Length > 0)];
        int diverged = cases.Where(row => row.Has("diverged", "1"))
            .DistinctBy(row => (row["seed"], row["node"])).Count();
        double risk = exposed.Average(row => row.Number("diverged"));
        Assert.That(risk, Is.InRange(0.01, 0.99));

        CsvRow[] estimates = CsvRow.Read(tiny.Derived, EstimatesCsv.File);
        Assert.That(ExposureMetrics.All.Select(metric => Row(metric).Number("value")),
            Is.EqualTo((double[])[diverged / 4.0, exposed.Length / 4.0, risk]).Within(1e-12));
        Assert.That(Row(ExposureMetrics.DivergedPerUpgrade).Number("high"),
            Is.EqualTo(7 * Row(WindowMetrics.DivergedExecutionShare).Number("high")).Within(1e-9));
        Assert.That(CsvRow.Read(tiny.Derived, AllRunsCsv.File).Sum(run => run.Number("execution-exposed-starts")),
            Is.EqualTo(exposed.Length));
        JsonElement json = tiny.Result().GetProperty("divergenceRates").All("arms")[0].GetProperty("exposure");
        Assert.That(json.GetProperty("riskPerExposedStart").GetProperty("total").GetInt32(),
            Is.EqualTo(exposed.Length));

        Assert.That(answer.Metrics, Has.Member(ExposureMetrics.Risk.Metric.Name));
        SummaryTable kinds = answer.Details.Tables.Single(table => table.Header.Contains(ExposureTable.RiskHeading));
        Assert.That(kinds.Rows.Skip(1).Select(row => row[0].Trim()),
            Is.EqualTo((string[])["restores", "joins", "other starts"]));
        Assert.That(kinds.Rows.Skip(1).Sum(row => double.Parse(row[1].TrimStart('≥'),
            CultureInfo.InvariantCulture)), Is.EqualTo(diverged / 4.0).Within(0.11), "the rows add up");
        Assert.That(answer.Table.RowOf(ExposureMetrics.Risk.Metric.Name).Cells[0].Text,
            Does.Contain(RichText.Say($"{risk * exposed.Length:0} of {exposed.Length}").Text));
        Assert.That(answer.Text, Does.Not.Contain("rejoin"));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "risk-per-start.svg")),
            Does.Contain("formula").And.Contain("1 min").And.Contain("1 d"));
        Assert.That(tiny.Html().All("pages")[^1].All("charts").Select(chart => chart.Text("kind")),
            Does.Contain("riskchart"));

        CsvRow Row(MetricDefinition metric) => estimates.Single(row => row.Has("metric", metric.Name));
    }

    [Test, Long]
    public void A_node_that_returns_on_the_new_image_is_an_exposed_start()
    {
        ArmExposure exposure = Answered.Of(Network + """
                duration: 8m
                faults: [ { crash: { role: execution, count: 1 }, during: 30s..200s } ]
                divergence-window: 0s..6m
                upgrade-study:
                  strategies: [hcu]
                  change: { chunks-affected: 20% }
                  rollout: { over: 1m, roles: execution-and-verification, staged: 30s }
            """).Arm("hcu").Exposure!;
        Assert.That((exposure.DivergedPerUpgrade.Value, exposure.StartsPerUpgrade!.Value), Is.EqualTo((1, 1)));
        Assert.That(exposure.Kinds.Single().Risk.Diverged.Events, Is.EqualTo(4));
    }

    [Test, Long]
    public void A_zero_without_an_exposed_start_has_no_risk_and_is_explained()
    {
        var answer = Answered.Of(Answered.Case("swap-delay-default"), "--seeds", "2");
        Assert.That(answer.Table.RowOf(ExposureMetrics.ExposedStarts.Name).Cells[0].Text, Is.EqualTo("0"));
        Assert.That(answer.Table.Rows.Select(row => row.Code), Has.None.EqualTo(ExposureMetrics.Risk.Metric.Name));
        Assert.That(answer.Text, Does.Contain("No start was exposed"));
        Assert.That(DetailsOf(answer), Does.Contain("outlasts the backups' age"));
        Assert.That(RiskCurve.Compute(answer.Result.Divergence!), Is.Empty);
    }

    [TestCase("rolling", "chunks-affected: 2%", "under rolling", false)]
    [TestCase("protocol-version", "chunks-affected: 0%, bug: { chunks-affected: 1% }", "with a bug", false)]
    [TestCase("rolling", "chunks-affected: 0%, bug: { chunks-affected: 2%, when: cold, memory: 20 }", "with a bug",
        true)]
    [Long]
    public void Where_exposure_never_ends_the_screen_names_the_period(
        string strategy, string change, string cause, bool hasRisk)
    {
        var answer = Answered.Of(Network + $$"""
                upgrade-study: { strategies: [{{strategy}}], change: { {{change}} }, rollout: { over: 90s } }
            """, "--seeds", "2");
        string period = PeriodText.Length(answer.Result.Divergence!);
        Assert.That(answer.Text, Does.Contain("execution nodes on average").And.Contain($"observed for {period}"));
        Assert.That(answer.Table.Caption, Does.EndWith($"observed for {period}"));
        Assert.That(DetailsOf(answer), Does.Contain(cause).IgnoreCase.And.Contain(period));
        ArmExposure exposure = answer.Arm(strategy).Exposure!;
        Assert.That((exposure.StartsPerUpgrade, exposure.Risk is not null), Is.EqualTo(((Estimate?)null, hasRisk)));
    }

    [Test, Long]
    public void An_outdated_node_rules_the_split_out()
    {
        var answer = Answered.Of(Repository.Text("scenarios.yaml"), "--scenario", "joiner-memory-only", "--seeds", "2");
        Assert.That(answer.Arm("base").Exposure,
            Has.Property("HasOutdatedNodes").True.And.Property("IsExposureTimesRisk").False);
        Assert.That(DetailsOf(answer), Does.Contain("outdated nodes"));
        Assert.That(answer.Text, Does.Not.Contain("risk per"));
    }

    [Test, Long]
    public void Nodes_that_missed_a_release_are_outdated_in_every_format()
    {
        using Tiny tiny = new(Restores.Replace("2%", "0.01%") + "      outdated: { execution: 1 }\n");
        var answer = Answered.Of(tiny, "--seeds", "2");
        Assert.That(DetailsOf(answer), Does.Contain("outdated nodes"));
        Assert.That(answer.Text, Does.Not.Contain("exposed start"));
        Assert.That(CsvRow.Read(tiny.Derived, EstimatesCsv.File).Select(row => row["metric"]),
            Does.Contain(ExposureMetrics.DivergedPerUpgrade.Name).And.Not.Contain(ExposureMetrics.ExposedStarts.Name)
                .And.Not.Contain(ExposureMetrics.Risk.Metric.Name));
        Assert.That(RiskCurve.Compute(answer.Result.Divergence!), Is.Empty);
    }

    [Test, Long]
    public void Blocks_that_a_node_executes_again_expose_it_once()
    {
        // Every restore returns to the same state, and no node diverges.
        Answered answer = Answered.Of(Network + """
                processing: { load-state: 8s }
                upgrade-study:
                  strategies: [hcu]
                  change: { chunks-affected: 0.0001% }
                  rollout: { over: 1m, roles: execution-and-verification }
                  restores: { every: 2m, backup-age: 4m }
            """, "--seeds", "2");
        CountedRun[] runs = [.. answer.Arm("hcu").CountedRuns];
        WindowedCase[] all = [.. runs.SelectMany(run => run.Cases.Where(windowed => run.Rule.Exposes(windowed.Case)))];
        WindowedCase[] repeats = [.. all.Except(runs.SelectMany(run => run.ExposedCases))];
        Assert.That(repeats, Is.Not.Empty);
        Assert.That(runs.SelectMany(run => run.ExposedCases).Select(windowed => (windowed.Run, windowed.Case.Node)),
            Is.SupersetOf(repeats.Select(windowed => (windowed.Run, windowed.Case.Node)).Distinct()));
    }

    [Test, Long]
    public void A_cold_bug_exposes_only_the_nodes_that_can_have_it()
    {
        Answered answer = Answered.Of(Network + """
                upgrade-study:
                  strategies: [rolling]
                  change:
                    chunks-affected: 0%
                    bug: { chunks-affected: 100%, when: cold, memory: 5, of: { nodes: [execution-002] } }
                  rollout: { over: 90s }
            """, "--seeds", "2");
        Assert.That(answer.Arm("rolling").Exposure!.Risk!.Diverged, Has.Property("Events").EqualTo(2)
            .And.Property("Total").EqualTo(2));
    }

    [Test, Long]
    public void A_window_that_closes_while_restores_are_exposed_is_named()
    {
        var answer = Answered.Of(Restores.But(("execution: 7", "execution: 4")) + "      observe: 30s\n",
            "--seeds", "2");
        Assert.That(DetailsOf(answer), Does.Contain("a longer 'divergence-window' counts them"));
        Assert.That(answer.Table.Caption, Does.Contain("observed for "));
    }

    [Test, Long]
    public void No_longer_window_is_advised_for_backups_that_are_older_than_the_runs()
    {
        string text = Restores.But(("every: 5m, backup-age: 90s", "every: 30m, backup-age: 1d"), ("0.5 }", "0 }"));
        Assert.That(DetailsOf(Answered.Of(text, "--seeds", "2")),
            Does.Contain("The backups are older than the runs").And.Not.Contain("a longer 'divergence-window'"));
    }

    [Test, Long]
    public void The_figures_are_swept_and_keep_their_values_when_they_decide_limit_and_are_checked()
    {
        using Tiny tiny = new(Restores + "    sweep: { backup-age: [1m, 90s] }\n");
        var swept = Answered.Of(tiny);
        Assert.That(swept.Result.Whole().RowOf(ExposureMetrics.ExposedStarts.Name).Cells.Select(cell => cell.Value),
            Has.Exactly(2).Not.Null);
        Assert.That(swept.Result.Answer, Does.Contain("exposed start").And.Not.Contain("rejoin"));
        string[] unnamed = Rows();
        Assert.That(unnamed, Has.Length.EqualTo(6));
        File.AppendAllText(tiny.Scenario, """
                decides: [diverged-per-exposed-start, diverged-per-upgrade]
                limits: [ { metric: exposed-starts, max: 0.01 } ]
            """);
        var named = Answered.Of(tiny, "--figures");
        Assert.That(Rows(), Is.EquivalentTo(unnamed));
        Assert.That(named.Result.Limits.Select(limit => limit.State), Has.Some.EqualTo(LimitState.Broken));
        Assert.That(named.Result.Contrasts.Select(contrast => contrast.Metric),
            Does.Contain(ExposureMetrics.DivergedPerUpgrade.Name));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "sweep.svg")),
            Does.Contain("Exposed starts that diverged"));

        File.WriteAllText(tiny.Scenario, Restores + "    decides: [diverged-per-upgrade, exposed-starts]\n");
        tiny.Call("check", "--workers", "1", "--accept", "first");
        File.WriteAllText(tiny.Scenario, File.ReadAllText(tiny.Scenario).Replace("90s", "5s"));
        tiny.Call("check", "--workers", "1");
        using var check = JsonDocument.Parse(File.ReadAllText(Directory.GetFiles(
            Path.GetDirectoryName(tiny.Scenario)!, CheckReports.Json, SearchOption.AllDirectories).Single()));
        JsonElement moved = check.RootElement.All("moved").Single(json => json.Text("metric") is "exposed-starts");
        Assert.That(moved.GetProperty("before").GetDouble(), Is.Positive);
        Assert.That(moved.GetProperty("tonight").GetDouble(), Is.Zero);

        string[] Rows() => [.. CsvRow.Read(tiny.Derived, EstimatesCsv.File)
            .Where(row => ExposureMetrics.All.Any(metric => row.Has("metric", metric.Name)))
            .Select(row => string.Join(',', row.Headings.Select(heading => row[heading])))];
    }

    [Test, Long]
    public void A_sweep_of_the_time_offline_answers_with_the_risk()
    {
        var answer = Answered.Of(Network + """
                sweep: { offline-for: [2s, 1m] }
                upgrade-study:
                  strategies: [hcu]
                  change: { chunks-affected: 5% }
                  rollout: { over: 1m, roles: execution-and-verification }
                  verifiers: like-execution
                  restarts: { every: upgrade, for: 1m, of: { role: execution, count: 1 }, returns-with: new-image }
            """, "--seeds", "2");
        Assert.That(answer.Result.Answer, Does.Match("^Nodes diverged in 2 of 2 runs .* time offline 1m")
            .And.Match(@"risk per exposed start is \d\d% with 2s and 100% with 1m"));
    }

    [TestCase("calm", "stalling"), TestCase("stalling", "calm"), Long]
    public void Of_two_sets_without_divergence_the_one_without_symptoms_ranks_first(string first, string second)
    {
        Dictionary<string, string> sets = new()
        {
            ["calm"] = "{ name: calm }",
            ["stalling"] = "{ name: stalling, upgrade-study: { operators: { downtime: 100s } } }",
        };
        var answer = Answered.Of(Network.But(("execution: 7", "execution: 3")) + $$"""
                decides: [diverged-per-upgrade]
                upgrade-study: { strategies: [protocol-version], rollout: { over: 2m, waves: 1, max-offline: 100% } }
                sets: [ {{sets[first]}}, {{sets[second]}} ]
            """, "--seeds", "2");
        Assert.That(answer.Result.Decision!.Ranking[0].Set, Does.StartWith("calm"), answer.Output);
    }

    [Test, Long]
    public void A_start_that_is_only_due_gives_no_risk()
    {
        ArmExposure exposure = Answered.Of(Network + """
                faults: [ { crash: { role: execution, count: 1 }, during: 30s..10m } ]
                duration: 7m
                upgrade-study: { strategies: [hcu], rollout: { over: 90s }, change: { chunks-affected: 100% } }
            """, "--seeds", "2").Arm("hcu").Exposure!;
        Assert.That((exposure.DivergedPerUpgrade.Censoring, exposure.Risk),
            Is.EqualTo((CensoringKind.AtLeast, (KindRate?)null)));
    }

    [Test, Long]
    public void A_halt_in_a_stratum_is_counted_once()
    {
        ScenarioResult result = Answered.Of(Answered.Case("halt-in-a-stratum")).Result;
        Assert.That(result.Findings.Where(finding => finding.Code is "halt").Sum(finding => finding.Evidence.Runs),
            Is.Positive.And.EqualTo(result.Samples.SelectMany(scope => scope.Runs).Count(Harm.EndsHalted)));
    }

    [Test, Long]
    public void Under_the_same_bug_only_hcu_seals_incorrect_results()
    {
        var answer = Answered.Of(Answered.Case("same-bug"), "--seeds", "2");
        Assert.That(answer.Arm("hcu").RunsWithWrongSeal.Events, Is.Positive);
        Assert.That(answer.Arm("protocol-version").RunsWithWrongSeal.Events, Is.Zero);
        Assert.That(answer.Result.Decision!.Ranking[0].Set, Does.StartWith("protocol-version"));
        Assert.That(answer.Table.Rows.First(row => row.Kind is RowKind.Harm).Code, Is.EqualTo("incorrect-seal"));
        Assert.That(answer.Metrics, Has.None.EqualTo(ExposureMetrics.Risk.Metric.Name));
        Assert.That(answer.Details.Sentences, Has.Some.Contains("The risk under a bug leaves out starts"));
    }

    [Test, Long]
    public void Shipped_studies_rank_strategies_only_under_equal_assumptions()
    {
        string[] files = [.. Repository.Files(".yaml").Where(file => file is "scenarios.yaml"
            || file.StartsWith("Scenarios/Templates", StringComparison.Ordinal)
            || file.StartsWith("Scenarios/Library", StringComparison.Ordinal))];
        int compared = 0;
        foreach (Scenario study in files.SelectMany(file => ShippedFile.Load(file).Scenarios))
        {
            foreach (var level in study.Arms
                .GroupBy(arm => string.Join(' ', arm.Factors.Select(factorLevel => factorLevel.Text)))
                .Where(level => level.Select(arm => arm.Strategy)
                    .Distinct().Skip(1).Any()))
            {
                compared++;
                Assert.That(level.Select(arm => Assumed(study, arm.Set)).Distinct().Count(), Is.EqualTo(1), study.Name);
            }
        }

        Assert.That(compared, Is.AtLeast(10));

        static (long, long, SimDuration?, int) Assumed(Scenario study, string name)
        {
            ParameterSet set = study.Sets.Single(parameterSet => parameterSet.Name == name);
            RunSpec run = Plan.CreatePlannerForSet(study, set, checksInvariants: false)(1).Spec;
            Image image = run.Upgrade!.Images[^1];
            return (image.Bugs.Sum(bug => bug.ChancePerBillion),
                image.Behaviours.Sum(imageBehaviour => imageBehaviour.Behaviour.SensitivityPerBillion),
                run.Upgrade.Operators.Restores?.MeanBetween, run.Nodes.Count(node => node.FirstEpoch > 0));
        }
    }

    private static string DetailsOf(Answered answer) => string.Join(' ', answer.Result.InDetails());
}
