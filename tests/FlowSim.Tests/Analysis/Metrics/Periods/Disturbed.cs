using FlowSim.Tests.Scenarios.Inputs;
using Choices = FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Periods;

/// <summary>Small scenarios with disturbances. Their keys are separated by semicolons.</summary>
internal static class Disturbed
{
    public const string P50 = "wait-to-finality-p50", P99 = "wait-to-finality-p99";
    public const string Late = "epoch: { behind-schedule: 20s }";
    public const string AllRoles = "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }";
    public const string WideLimit = "flags: --cruise-ctl-max-view-duration=1200ms --hotstuff-min-timeout=1335ms";
    public const string LowGains = "constants: { KI: 0.06, KP: 0.5, KD: 0.5 }";

    public static string Nodes(int count) =>
        $"nodes: {{ consensus: {Choices.Text(count)}, collection: 0, execution: 0, verification: 0, access: 0 }}";

    public static string Crash(string during, string who = "count: 1") =>
        $"{{ crash: {{ role: consensus, {who} }}, during: {during} }}";

    public static string Live(string at, string max) =>
        $"{{ at: {at}, values: {{ cruise-ctl-max-view-duration: {max} }} }}";

    public static string Images(string parameters) => "images: [ { name: old, version: 0.42.0 }, "
        + $"{{ name: new, version: 0.42.0, parameters: {{ {parameters} }} }} ], operators: {{ downtime: 5s }}";

    public static string Rollout(string window = "1m") =>
        $"rollouts: [ {{ image: new, from: 40s, window: {window}, max-offline: 10% }} ]";

    public static string Text(string keys) => ConditionCases.File($"{keys}; {Nodes(5)}; duration: 4m");

    public static ScenarioResult Result(string keys) => Simulate.Yaml(Text(keys)).Scenarios[0];

    public static Measurement Run(string keys) => Result(keys).Samples[0].Runs[0];

    public static AnswerParts Parts(this ScenarioResult result) => ResultText.Of(result).Parts;

    public static double Value(this ScenarioResult result, string metric, string set) =>
        result.Find(metric, set)!.Estimate!.Value;

    public static Contrast Change(this ScenarioResult result, string metric, string set) =>
        result.Find(metric, set)!.VersusBaseline!;

    public static IEnumerable<string> Titles(this ScenarioResult result) =>
        result.Whole().MetricRows().Select(row => row.Label);
}
