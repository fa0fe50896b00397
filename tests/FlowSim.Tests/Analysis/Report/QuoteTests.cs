namespace FlowSim.Tests.Analysis;

/// <summary>Quoted text reaches each target unchanged.</summary>
internal sealed class QuoteTests
{
    private static IEnumerable<string> Samples()
    {
        string[] pieces = [.. "a1 '\"\\$`(){}[]#:,=-~*&|<>!%@;\n\r\tü\u0085\u2028".Select(char.ToString), "😀"];
        Random random = new(1);
        return Enumerable.Range(0, 300).Select(i => string.Concat(random.GetItems(pieces, i % 7)));
    }

    [Test]
    public void A_YAML_parser_reads_each_scalar_back()
    {
        YamlDotNet.RepresentationModel.YamlStream yaml = [];
        yaml.Load(new StringReader($"[{string.Join(", ", Samples().Select(Quote.Yaml))}]"));
        Assert.That(((YamlDotNet.RepresentationModel.YamlSequenceNode)yaml.Documents[0].RootNode)
            .Select(node => node.ToString()), Is.EqualTo(Samples()));
    }

    [TestCase("=1+1.yaml", "'=1+1.yaml")]
    [TestCase("-1+1.yaml", "'-1+1.yaml")]
    [TestCase("+a.yaml", "'+a.yaml")]
    [TestCase("@a,b", "\"'@a,b\"")]
    [TestCase("a \"b\"\r", "\"a \"\"b\"\"\r\"")]
    [TestCase("-1.5E-05", "-1.5E-05")]
    [TestCase("-1m30s", "-1m30s")]
    [TestCase("-3 until the chain stood still", "-3 until the chain stood still")]
    [TestCase("-", "-")]
    [TestCase(">=2", ">=2")]
    public void A_CSV_field_is_never_a_formula_and_numbers_stay(string text, string field) =>
        Assert.That(Quote.Csv(text), Is.EqualTo(field));

    [TestCase("a<b>.yaml", MarkdownPlace.Text, @"a\<b\>.yaml")]
    [TestCase("[a](b) &lt; ~c~\n# d", MarkdownPlace.Text, @"\[a\](b) \&lt; \~c\~ \# d")]
    [TestCase("~5 s & $1", MarkdownPlace.Text, "~5 s & $1")]
    [TestCase("a=_b_ <i> [a](b) *c*", MarkdownPlace.Table, @"a=\_b\_ \<i> [a\](b) \*c\*")]
    [TestCase("N_itg* <1 [2, 3] (n=4)", MarkdownPlace.Table, "N_itg* <1 [2, 3] (n=4)")]
    [TestCase("run a`b", MarkdownPlace.Code, "`` run a`b ``")]
    [TestCase("`a` | b\n", MarkdownPlace.Cell, @"`a` \| b ")]
    public void Markdown_shows_the_text_as_it_is(string text, MarkdownPlace place, string quoted) =>
        Assert.That(Quote.Markdown(text, place), Is.EqualTo(quoted));
}
