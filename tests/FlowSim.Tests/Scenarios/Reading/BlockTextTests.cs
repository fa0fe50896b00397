using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Scenarios;

/// <summary>What FlowSim writes as YAML it reads again as the same.</summary>
public sealed class BlockTextTests
{
    private static string[] Files =>
        [.. Repository.Files(".yaml").Where(path => path.StartsWith("Scenarios/Library/", StringComparison.Ordinal))];

    [TestCaseSource(nameof(Files))]
    public void A_file_stays_the_same(string path)
    {
        YamlMapping file = Parse(Repository.Text(path));
        Assert.That(FlowText.Format(Parse(BlockText.Format(file))), Is.EqualTo(FlowText.Format(file)));
    }

    [Test]
    public void A_key_may_follow_an_anchored_value_in_braces([Values("1", "\"two words\"")] string value) =>
        Assert.That(FlowText.Format(Parse($"{{ a: &x {value}, b: 2, c: *x }}")),
            Is.EqualTo(FlowText.Format(Parse($"a: {value}\nb: 2\nc: {value}"))));

    [TestCase("b: c", "'b: c'")]
    [TestCase("What, if [this] is so?", "'What, if [this] is so?'")]
    [TestCase("--a=1 --b=2s", "--a=1 --b=2s")]
    [TestCase("- no list", "'- no list'")]
    [TestCase("1..10", "1..10")]
    [TestCase("a # b", "'a # b'")]
    [TestCase("", "''")]
    [TestCase("\"quotes\" and \\", "'\"quotes\" and \\'")]
    [TestCase("Zürich", "Zürich")]
    public void A_text_has_quotes_if_it_needs_them(string text, string written)
    {
        string quoted = System.Text.Json.JsonSerializer.Serialize(text);
        Assert.That(BlockText.Format(Parse($"key: {quoted}")), Is.EqualTo($"key: {written}\n"));
    }

    private static YamlMapping Parse(string text) =>
        (YamlMapping)YamlText.Parse(InputFile.Of("s.yaml", System.Text.Encoding.UTF8.GetBytes(text)));
}
