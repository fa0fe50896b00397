using System.Text.Json.Nodes;

namespace FlowSim.Tests.Released;

/// <summary>The comparison of released files notices what a program that selects by name would.</summary>
public sealed class KeptTests
{
    [TestCase("set,metric,value,low\na,rate,1,0\nb,rate,2,0\n", true)]
    [TestCase("value,metric,set\n2,rate,b\n1,rate,a\n", true)]
    [TestCase("set,metric,value\na,lag,9\na,rate,1\nb,rate,2\n", true)]
    [TestCase("set,metric,value\nb,rate,1\na,rate,2\n", false)]
    [TestCase("set,metric,value\na,rate,1\nb,rate,2.0\n", false)]
    [TestCase("set,metric,value\na,rate,1\nb,rate,2\nb,rate,2\n", false)]
    [TestCase("set,metric,value\na,rate,1\n", false)]
    [TestCase("set,metric\na,rate\nb,rate\n", false)]
    public void A_table_may_be_reordered_and_gain_columns_and_metrics(string today, bool passes) => Assert.That(
        Kept.CsvChanges("set,metric,value\na,rate,1\nb,rate,2\n", today).Any(), Is.EqualTo(!passes));

    [TestCase("tx-lost lag rate:after", true)]
    [TestCase("lag rate:after", false)]
    [TestCase("lag tx-lost", false)]
    [TestCase("none", false)]
    public void One_column_must_name_the_censored_metrics_of_three(string today, bool passes) => Assert.That(
        Kept.CsvChanges(
            "digest,censored,censored-by-period,tx-lost-censored\n0a,lag,rate:after,1\n",
            $"digest,censored\n0a,{today}\n").Any(),
        Is.EqualTo(!passes));

    [TestCase("""{"a":[1,2,3],"b":null,"c":4}""", true)]
    [TestCase("""{"a":[3,1,2],"b":null}""", false)]
    [TestCase("""{"a":[1],"b":null}""", false)]
    [TestCase("""{"a":[1,2],"b":0}""", false)]
    [TestCase("""{"a":[1,2]}""", false)]
    public void Json_may_gain_fields_and_append_values(string today, bool passes) => Assert.That(
        Kept.JsonChanges(JsonNode.Parse("""{"a":[1,2],"b":null}"""), JsonNode.Parse(today)).Any(), Is.EqualTo(!passes));

    [TestCase("""[{"metric":"lag","value":9},{"metric":"rate","value":1}]""", true)]
    [TestCase("""[{"metric":"lag","value":1},{"metric":"rate","value":9}]""", false)]
    [TestCase("""[{"metric":"lag","value":1}]""", false)]
    public void Objects_in_a_list_are_found_by_their_keys(string today, bool passes) => Assert.That(
        Kept.JsonChanges(JsonNode.Parse("""[{"metric":"rate","value":1}]"""), JsonNode.Parse(today)).Any(),
        Is.EqualTo(!passes));

    [TestCase("""{"code":"halt","message":"New."}""", true)]
    [TestCase("""{"code":"fork","message":"New."}""", false)]
    [TestCase("""{"code":"halt","message":""}""", false)]
    [TestCase("""{"code":"halt","message":null}""", false)]
    [TestCase("""{"code":"halt"}""", false)]
    public void A_finding_may_change_only_the_words_of_its_message(string today, bool passes) => Assert.That(
        Kept.JsonChanges(JsonNode.Parse("""{"findings":[{"code":"halt","message":"Old."}]}"""),
            JsonNode.Parse($$"""{"findings":[{{today}}]}""")).All(Kept.IsRewording), Is.EqualTo(passes));
}
