using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Released;

/// <summary>A scenario file of format 1 is judged like one of format 2.</summary>
public sealed class FirstFormatTests
{
    private const string Halt = "duration: 100s; faults: [ { crash: { role: consensus, count: 2 }, during: 5s.. } ]";

    [TestCase(Halt, 1)]
    [TestCase($"{Halt}; may-halt: true", 0)]
    [TestCase($"{Halt}; may-halt: true; expect: [ {{ metric: wait-to-finality-p50, max: 200s }} ]", 1)]
    [TestCase("duration: { views: 5 }; faults: [ { crash: { role: consensus, count: 1 }, during: 3s.. } ]", null)]
    public void Both_formats_have_one_exit_code(string keys, int? expected)
    {
        using Tiny first = new(Text(1, keys)), second = new(Text(2, keys));
        int code = second.Run().Code;

        Assert.That((first.Run().Code, code), Is.EqualTo((code, expected ?? code)));
    }

    [Test]
    public void An_expectation_that_format_2_refuses_is_never_met()
    {
        RunSpec spec = Plan.Of(ScenarioFile.Of("s.yaml", Text(2, "duration: 20s")))[0].Spec;
        string[] bounds =
        [
            .. from metric in MetricCatalogue.All
               where MetricCatalogue.UnmetRequirement(metric, spec) is not null
               select $"{{ metric: {metric.Name}, max: {(metric.Unit is "s" ? "0s" : "0")} }}",
        ];
        BoundVerdict[] verdicts =
        [
            .. from some in bounds.Chunk(50)
               let text = Text(1, $"duration: 20s; expect: [ {string.Join(", ", some)} ]")
               from bound in Simulate.Yaml(text).Scenarios[0].Bounds
               select bound.Verdict,
        ];

        Assert.That(verdicts, Has.Length.EqualTo(bounds.Length).And.All.EqualTo(BoundVerdict.Unknown));
        Assert.That(() => Simulate.Yaml(Text(2, $"duration: 20s; expect: [ {bounds[0]} ]")),
            Throws.TypeOf<ScenarioException>());
    }

    [Test]
    public void An_error_beside_an_old_name_points_into_the_file() => Assert.That(
        () => ScenarioFile.Of("s.yaml", Text(1, "duration: 5s; expect: [ { metric: d2-lone-forks, max: few } ]")),
        Throws.TypeOf<ScenarioException>().With.Message.StartWith("s.yaml:9:45:"));

    private static string Text(int format, string keys) => $$"""
        format: {{format}}
        scenarios:
          - name: tiny
            question: Is it judged alike?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: [1]
            {{keys.Replace("; ", "\n    ")}}
        """;
}
