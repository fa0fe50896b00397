using FlowSim.Tests.Scenarios.Inputs;
using static System.FormattableString;

namespace FlowSim.Tests.Generated;

/// <summary>A fault that is active when its run ends is lasting, however its period is written.</summary>
[Long]
public sealed class FaultSpellingTests
{
    private const string Committee = "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Slow = "slow-link: { extra: 700ms }";

    private static readonly string[] Kinds =
    [
        "crash: { nodes: [consensus-001, consensus-002] }", Slow, "partition: [{ role: consensus, share: 50% }, rest]",
        "loss: 60%", "clock-skew: -1m, of: { role: consensus }", "pause: { nodes: [consensus-001] }",
        "slow-node: { factor: 20 }, of: { role: consensus }", "crash: { role: consensus }", "packet-loss: 20%",
    ];

    private static readonly string[] Settings =
    [
        "", "parameters: { hotstuff-min-timeout: 3s }", "parameters: { cruise-ctl-max-view-duration: 600ms }",
        "outages: { of: { role: consensus }, every: 5m, for: 10s }",
    ];

    private static IEnumerable<int> Seeds => Enumerable.Range(0, Sizes.Of(Kinds.Length, full: 10 * Kinds.Length));

    [TestCaseSource(nameof(Seeds))]
    public void The_same_runs_have_the_same_symptoms_and_drift(int seed)
    {
        Random draw = new(seed);
        int end = draw.Next(80, 240), from = draw.Next(3) switch { 0 => 0, 1 => draw.Next(5, 40), _ => end - 18 };
        string duration = draw.Next(3) == 0 ? Invariant($"{{ views: {end * 3 / 2} }}") : Invariant($"{end}s");
        string earlier = draw.Next(3) == 0 ? "{ slow-link: { extra: 300ms }, during: 10s..30s }, " : "";
        string keys = Invariant($"seeds: [{seed + 1}]; duration: {duration}; {Settings[draw.Next(Settings.Length)]}");
        string kind = Kinds[seed % Kinds.Length];
        int cut = draw.Next(from + 1, end);
        List<FormattableString> spellings = [$"{from}s..50m", $"{from}s..2h", $"{from}s..{end}s"];
        // Crashes of one node must not meet.
        if (!kind.StartsWith("crash", StringComparison.Ordinal)) spellings.Add($"{from}s..{cut}s {cut}s..");
        Measurement open = Run(Written(Invariant($"{from}s..")));

        var same = spellings.Select(Invariant).Select(Written).Select(text => (Text: text, Run: Run(text)))
            .Where(entry => entry.Run.Digest == open.Digest).ToArray();

        Assert.That(same, Is.Not.Empty, Invariant($"seed {seed} compares nothing"));
        foreach ((string text, Measurement run) in same)
            Assert.That(Verdict(run), Is.EqualTo(Verdict(open)), Invariant($"seed {seed}: {text}"));

        // The default warm-up depends on the written faults, and is an input of the run.
        string Written(string periods) => $"{keys}; warmup-views: 5; faults: [ {earlier}{Faults(kind, periods)} ]";
    }

    [Test]
    public void Equal_delays_that_overlap_add_up()
    {
        const string Keys = "duration: 4m; warmup-views: 5; parameters: { hotstuff-min-timeout: 3s }; faults: ";
        const string Half = "slow-link: { extra: 200ms }", Whole = "slow-link: { extra: 400ms }";
        Measurement stacked = Run($"{Keys}[ {{ {Half}, during: 10s.. }}, {{ {Half}, during: 10s..220s }} ]");
        Measurement inTurn = Run($"{Keys}[ {{ {Whole}, during: 10s..220s }}, {{ {Half}, during: 220s.. }} ]");
        Assert.That((stacked.Digest, Verdict(stacked)), Is.EqualTo((inTurn.Digest, Verdict(inTurn))));
    }

    [TestCase("30s..4m")]
    [TestCase("30s..5m")]
    public void A_node_that_stays_offline_misses_the_bounds_on_the_schedule(string during)
    {
        ScenarioResult result = Result("duration: 4m; parameters: { hotstuff-min-timeout: 5s }; "
            + $"faults: [ {{ crash: {{ role: consensus, count: 1 }}, during: {during} }} ]; "
            + "expect: [ { metric: symptoms, max: 0 }, { metric: schedule-drift, within: 1% } ]");
        Assert.That(result.Bounds.Select(bound => bound.Verdict), Has.Exactly(2).EqualTo(BoundVerdict.Missed));
    }

    [Test]
    public void A_series_of_faults_stays_the_normal_state_if_the_run_ends_within_the_last() => Assert.That(
        Run($"duration: 250s; faults: [ {Faults(Slow, "10s..110s 120s..220s 230s..330s")} ]")["schedule-drift"],
        Is.Positive);

    [Test]
    public void A_fault_near_the_end_cancels_no_early_drift() => Assert.That(
        Run("duration: 130s; parameters: { cruise-ctl-max-view-duration: 600ms }; "
            + $"faults: [ {Faults(Slow, "90s..5m")} ]")["schedule-drift"], Is.Negative);

    [Test]
    public void The_periods_keep_the_written_end() => Assert.That(
        Run($"duration: 60s; faults: [ {Faults(Slow, "30s..2m")} ]")["wait-to-finality-p50:during"], Is.Positive);

    private static string Faults(string kind, string periods) =>
        string.Join(", ", periods.Split(' ').Select(during => $"{{ {kind}, during: {during} }}"));

    private static string Verdict(Measurement run) => string.Join("; ", Symptoms.Detect(run)
        .Select(symptom => Invariant($"{symptom.Kind} {symptom.Size?.Value}"))
        .Append(Invariant($"drift {run.Find("schedule-drift")?.Value} {run.Find("schedule-drift")?.Censoring}")));

    private static ScenarioResult Result(string keys) =>
        Simulate.Yaml(ConditionCases.File($"{keys}; {Committee}; may-halt: true")).Scenarios[0];

    private static Measurement Run(string keys) => Result(keys).Samples[0].Runs[0];
}
