using FlowSim.Tests.Scenarios.Inputs;
using static System.FormattableString;

namespace FlowSim.Tests.Generated;

/// <summary>Generated disturbances, in runs that end just after them and much later.</summary>
[Long]
public sealed class TemporaryDelayTests
{
    private static readonly string[] Kinds =
    [
        "partition: [{ role: consensus, share: 50% }, rest]", "crash: { role: consensus, count: 3 }",
        "crash: { role: consensus, count: 2 }", "crash: { role: consensus }", "pause: { role: consensus, count: 4 }",
        "slow-link: { extra: 700ms }", "slow-node: { factor: 20 }, of: { role: consensus }", "loss: 60%",
    ];

    private static readonly string[] Drifts =
    [
        "cruise-ctl-min-view-duration: 1500ms, cruise-ctl-max-view-duration: 1500ms, hotstuff-min-timeout: 2500ms",
        "cruise-ctl-enabled: false, cruise-ctl-fallback-proposal-duration: 1500ms, hotstuff-min-timeout: 2500ms",
    ];

    private static IEnumerable<int> Seeds =>
        GeneratedCases.Selected ?? Enumerable.Range(0, Sizes.Of(8, full: 64));

    [TestCaseSource(nameof(Seeds))]
    public void No_duration_is_off_schedule_after_one_disturbance(int seed)
    {
        Random draw = new(seed);
        int from = draw.Next(1, 10) * (draw.Next(2) == 0 ? 1 : 15), until = from + draw.Next(1, 6) * draw.Next(5, 50);
        int[] ends = [until + draw.Next(1, 10), until + draw.Next(10, 70), until + draw.Next(70, 200)];
        foreach (int end in ends)
        {
            string text = Text(seed, from, until, end, "");
            Assert.That(IsOffSchedule(text), Is.False, text);
        }
    }

    [TestCaseSource(nameof(Seeds))]
    public void No_disturbance_hides_a_lasting_drift(int seed)
    {
        Random draw = new(seed);
        int from = draw.Next(5, 80), until = from + draw.Next(5, 40);
        foreach (int end in (int[])[90, draw.Next(91, 180), draw.Next(180, 300)])
        {
            string text = Text(seed, from, until, end, $"parameters: {{ {Drifts[draw.Next(Drifts.Length)]} }}");
            Assert.That(IsOffSchedule(text), text);
        }
    }

    private static bool IsOffSchedule(string text) => Simulate.Yaml(text).Scenarios[0].Samples[0].Symptoms
        .Any(symptom => symptom.Kind is SymptomKind.OffSchedule);

    private static string Text(int seed, int from, int until, int end, string keys) => ConditionCases.File(
        "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }; may-halt: true; "
        + Invariant($"seeds: [{seed + 1}]; duration: {end}s; {keys}; ")
        + Invariant($"faults: [ {{ {Kinds[seed % Kinds.Length]}, during: {from}s..{until}s }} ]"));
}
