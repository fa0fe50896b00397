using System.Text.RegularExpressions;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>The Answer of a curve or a grid does not read out its table.</summary>
public sealed class SweepAnswerTests
{
    private const string Asked = "decides: [wait-to-finality-p50]";

    private const string Views = "target-view-time: [900ms, 850ms, 800ms, 750ms, 700ms, 650ms, 600ms]";

    [TestCase($"sweep: {{ {Views}, persist: [2ms, 20ms, 40ms, 80ms] }}")]
    [TestCase($"sweep: {{ {Views}, KD: [1, 2, 3, 4] }}")]
    [TestCase($"{Asked}, sweep: {{ {Views}, KD: [1, 2, 3, 4] }}")]
    [TestCase($"{Asked}, seeds: 1..8, sweep: {{ target-view-time: [900ms, 800ms, 700ms] }}")]
    public void Only_a_few_latencies_are_told_and_as_the_table_prints_them(string keys)
    {
        ComposedAnswer said = ResultText.Of(Simulate.Yaml(Text(keys)).Scenarios[0]);
        AnswerParts parts = said.Parts;
        string[] printed =
            [.. Latencies(said.DetailParts.Table!.Rows.SelectMany(row => row.Texts()))];
        Assert.That(Latencies(parts.Answer).ToArray(), Has.Length.AtMost(4).And.Unique.And.SubsetOf(printed));
        Assert.That(Latencies(parts.Table!.Rows[0].Texts()).ToArray(), Has.Length.EqualTo(parts.Table.Columns.Count));
        Assert.That(Regex.Count(string.Join(' ', parts.Answer), "lowest"), Is.AtMost(1));
    }

    private static IEnumerable<string> Latencies(IEnumerable<string> texts) =>
        texts.SelectMany(text => Regex.Matches(text, @"\d+\.\d+(?=\ss\b)")).Select(match => match.Value);
}
