using System.Text.Json;
using System.Text.RegularExpressions;
using System.Threading;
using FlowSim.Tests.Scenarios;
using Choices = FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Bounds;

/// <summary>Random bounds on every metric, in healthy, halted, short and violating runs.</summary>
[Long]
public sealed class BoundPropertyTests
{
    private const string Upgrade = "upgrade: { images: [ { name: old, version: 0.41.0 }, "
        + "{ name: new, version: 0.41.1, flags: --hotstuff-min-timeout=1100ms } ], operators: { downtime: 1s }, "
        + "rollouts: [ { image: new, from: 4s, of: { role: consensus, count: 1 } } ] }";

    private static IEnumerable<TestCaseData> Cases =>
        from kind in (string[])["healthy", "halted", "short", "violating"]
        from number in Enumerable.Range(0, Sizes.Of(1, full: 5))
        select new TestCaseData(kind, number);

    [TestCaseSource(nameof(Cases))]
    public void No_unmeasured_value_meets_a_bound_and_all_reports_agree(string kind, int number)
    {
        Choices draw = new(number);
        string[] keys = KeysOf(kind, draw);
        using Tiny job = Job.Of(keys);
        PlannedRun planned = Plan.Of(ScenarioFile.Load(job.Scenario))[0];
        // A scenario can name only the metrics that it may measure. The others are judged directly.
        ILookup<bool, MetricDefinition> isNamed =
            MetricCatalogue.Nameable.ToLookup(metric => MetricCatalogue.UnmetRequirement(metric, planned.Spec) is null);
        string entries = Choices.List([.. isNamed[true].Select(metric =>
            Choices.Map($"metric: {metric.Name}", draw.Pick("max: 0", "max: 1000000", "min: 0", "within: 1000000")))]);
        File.WriteAllText(job.Scenario, Job.Text([.. keys, $"expect: {entries}",
            "limits: [ { metric: block-rate, min: 0.1 }, { metric: symptoms, max: 0 } ]"]));
        var file = ScenarioFile.Load(job.Scenario);
        var runs = ScenarioRuns.Simulate(file, file.Scenarios[0], new MemoryRuns(), CancellationToken.None);
        Measurement? run = runs.Measured.SingleOrDefault();
        Assert.That((run is null, run?.Halted is not null), Is.EqualTo((kind is "violating", kind is "halted")));
        foreach (MetricDefinition metric in MetricCatalogue.Nameable) AssertDirectly(metric, planned.Key, run);

        job.AsTyped("run");
        JsonElement[] bounds = job.Bounds();
        Assert.That(bounds, Has.Length.EqualTo(isNamed[true].Count() + 2));
        foreach (JsonElement met in bounds.Where(bound => bound.GetProperty("verdict").ValueEquals("met")))
        {
            string metric = met.GetProperty("metric").ToString();
            Assert.That(ValueOf(run, metric) is not null || IsLenient(run, metric), metric);
        }

        AssertCheckAgrees(job, bounds);
        Assert.That(job.Call("check").Code, Is.EqualTo(kind is "halted" or "violating" ? 1 : 0));
    }

    private static string[] KeysOf(string kind, Choices draw)
    {
        string[] network = [Job.Roles, Upgrade, $"seeds: [{Choices.Text(1 + draw.Below(1_000))}]"];
        return kind switch
        {
            "healthy" => [.. network, "duration: 150s"],
            "short" => [.. network, $"duration: {Choices.Text(15 + draw.Below(15))}s"],
            "halted" => [.. network, "duration: 150s",
                $"faults: [ {{ crash: {{ role: consensus, count: 2 }}, during: {draw.Pick("15s", "50s")}.. }} ]"],
            _ => [Job.Committee, "seeds: [2]", "duration: 2m", Job.Twins],
        };
    }

    private static CensoredValue? ValueOf(Measurement? run, string metric) =>
        RateMetrics.IsRate(metric) && run?.Counts?.GetValueOrDefault(metric).Total is 0 ? null : run?.Find(metric);

    /// <summary>A cap on <c>off-schedule</c> judges whether that symptom was observed.</summary>
    private static bool IsLenient(Measurement? run, string metric) =>
        metric is "off-schedule" && run is not null
        && (run.Halted is null || Symptoms.Detect(run).Any(symptom => symptom.Kind is SymptomKind.OffSchedule));

    /// <summary>Judges a bound that every exact value meets, in one run and in a set of its copies.</summary>
    private static void AssertDirectly(MetricDefinition metric, RunKey key, Measurement? run)
    {
        Bound wide = new(new Limit(metric, -1e9, 2e9), null, []);
        bool isExact = ValueOf(run, metric.Name) is { Censoring: CensoringKind.None };
        RunCheck expected = new BoundJudge(IsExpectation: true).Judge(wide, key, run);
        if (isExact && run!.Halted is null) Assert.That(expected.Verdict, Is.EqualTo(BoundVerdict.Met), metric.Name);
        if (isExact) return;
        Assert.That(expected.Verdict is BoundVerdict.Met, Is.EqualTo(IsLenient(run, metric.Name)), metric.Name);
        if (ValueOf(run, metric.Name) is not null || (run?.Halted is not null && IsLenient(run, metric.Name))) return;

        RunKey[] copies = [.. from set in (string[])["a", "b"]
                              from seed in Enumerable.Range(1, 5)
                              select key with { Set = set, Seed = (ulong)seed }];
        VariantRuns variant = run is null ? new(VariantComparison.BaseCase, []) { Violations = copies }
            : new(VariantComparison.BaseCase, [.. copies.Select(copy => run with { Key = copy })]);
        foreach (Bound limit in (Bound[])[wide, wide with { Than = "a" }])
        {
            SetCheck limited = BoundJudge.ForLimits.Judge(limit, "b", variant);
            Assert.That(limited.Verdict, Is.EqualTo(BoundVerdict.Unknown), metric.Name);
            Assert.That(BoundText.Remedy(limited.Cause!.Value, limited.Bound.Limit),
                Does.Not.Contain("seeds"), metric.Name);
        }
    }

    private static void AssertCheckAgrees(Tiny job, JsonElement[] bounds)
    {
        string summary = job.Call("check", "--accept", "first").Output;
        string[] fields = ["key", "entry", "metric", "verdict", "value"];
        Assert.That(job.CheckedBounds().Fields(fields), Is.EqualTo(bounds.Fields(fields)));
        foreach (string report in (string[])[summary, job.JUnit().Descendants("system-out").Single().Value])
        {
            IEnumerable<string> told = Regex.Matches(report, "(met|missed|unknown): (?:expect|limit) (.+?)"
                    + "(?: in the (?:worst|last) two minutes| after the recovery"
                    + "| at the end of the runs| over the whole run)?: ")
                .Select(line => $"{line.Groups[1].Value} {line.Groups[2].Value}");
            Assert.That(told, Is.EquivalentTo(bounds.Fields("verdict", "bound")));
        }
    }
}
