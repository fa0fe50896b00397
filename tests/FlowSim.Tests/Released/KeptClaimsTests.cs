using System.Text.Json.Nodes;

namespace FlowSim.Tests.Released;

/// <summary>The comparison with an archived answer allows new prose, and notices each lost fact.</summary>
public sealed class KeptClaimsTests
{
    private const string Archived = """
        {
          "decision": { "outcome": "trade-off" },
          "claims": [
            { "topic": "symptoms", "rank": "symptom", "sentence": "Halt", "sets": ["a", "c"], "code": "halt" },
            { "topic": "study", "rank": "conclusion", "sentence": "Best", "sets": ["a", "b"] },
            { "topic": "study", "rank": "qualifier", "sentence": "Typically", "sets": [] },
            { "topic": "study", "rank": "detail", "sentence": "Tie", "sets": [] },
            { "topic": "budget", "rank": "detail", "sentence": "Stages", "sets": [] },
            { "topic": "symptoms", "rank": "minor", "sentence": "Stall", "sets": ["d"], "code": "outage" },
            { "topic": "model", "rank": "caveat", "sentence": "Few", "sets": [], "label": "seeds" },
            { "topic": "study", "rank": "outline", "sentence": "Costs", "sets": [] },
            { "topic": "study", "rank": "drawback", "sentence": "Blocks", "sets": [] },
            { "topic": "study", "rank": "drawback", "sentence": "Messages", "sets": [] },
            { "topic": "model", "rank": "note", "sentence": "Terms", "sets": [] }
          ]
        }
        """;

    [Test]
    public void Other_sentences_may_go() => Assert.That(Without("Typically", "Tie", "Costs", "Terms"), Is.Empty);

    [TestCase("'sentence': '", "'sentence': 'Reworded ")]
    [TestCase("'detail'", "'minor'")]
    [TestCase("'qualifier'", "'conclusion'")]
    [TestCase("'claims': [", "'claims': [{ 'topic': 'load', 'rank': 'drawback', 'sentence': 'New', 'sets': [] },")]
    public void Sentences_may_change_move_or_be_added(string old, string now) =>
        Assert.That(Edited(old, now), Is.Empty);

    [TestCase("Stages", "topic budget")]
    [TestCase("Halt", "symptom halt")]
    [TestCase("Stall", "problem outage")]
    [TestCase("Blocks", "drawback 2")]
    [TestCase("Few", "label seeds")]
    [TestCase("Best", "the conclusion for [a, b]")]
    public void A_sentence_with_a_fact_must_stay(string sentence, string fact) =>
        Assert.That(Without(sentence), Has.Member($".claims: lost {fact}"));

    [TestCase("'budget'", "'load'", "lost topic budget")]
    [TestCase("'halt'", "'overload'", "lost symptom halt")]
    [TestCase("'symptom'", "'detail'", "lost symptom halt")]
    [TestCase("['a', 'c']", "['a']", "lost symptom halt of c")]
    [TestCase("'drawback'", "'note'", "lost drawback 1")]
    [TestCase("'seeds'", "'runs'", "lost label seeds")]
    [TestCase("['a', 'b']", "['a']", "lost the conclusion for [a, b]")]
    [TestCase("['a', 'b']", "['a', 'b', 'c']", "lost the conclusion for [a, b]")]
    [TestCase("'sentence'", "'text'", ".sentence is missing")]
    [TestCase("'trade-off'", "'winner'", ".decision.outcome: ")]
    public void A_fact_must_not_change(string old, string now, string change) =>
        Assert.That(Edited(old, now), Has.Some.Contains(change));

    private static string[] Without(params string[] sentences)
    {
        JsonNode today = JsonNode.Parse(Archived)!;
        int removed = today["claims"]!.AsArray().RemoveAll(claim => sentences.Contains($"{claim!["sentence"]}"));
        Assert.That(removed, Is.EqualTo(sentences.Length));
        return [.. Kept.JsonChanges(JsonNode.Parse(Archived), today)];
    }

    private static string[] Edited(string old, string now)
    {
        string today = Archived.Replace(old.Replace('\'', '"'), now.Replace('\'', '"'));
        Assert.That(today, Is.Not.EqualTo(Archived));
        return [.. Kept.JsonChanges(JsonNode.Parse(Archived), JsonNode.Parse(today))];
    }
}
