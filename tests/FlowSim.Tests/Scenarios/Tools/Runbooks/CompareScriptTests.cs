using System.Text.Json.Nodes;
using System.Threading.Tasks;
using static System.FormattableString;

namespace FlowSim.Tests.Scenarios;

/// <summary>The runbook's script prints MATCH only if a working execution node has computed a new sealed result.
/// </summary>
[Platform("Linux,MacOsX")]
public sealed class CompareScriptTests
{
    private const string Same = """[{"BlockID":"@b", "ID": "@a","PreviousResultID":"@c"}]""";
    private const string Other = """[{"BlockID":"@b","ID":"@c","PreviousResultID":"@a"}]""";

    [TestCase(Same, Same, "0 MATCH: .* height 1005 ")]
    [TestCase(Other, Same, "1 DIFFERS: .* height 993 ")]
    [TestCase(Same, Other, "1 DIFFERS: .* height 999 ")]
    [TestCase(Same, null, "2 UNKNOWN: .* no result .* 1065")]
    [TestCase("""[{"ID":"@a"},{"ID":"@c"}]""", Same, "2 UNKNOWN")]
    [TestCase("null", Same, "2 UNKNOWN")]
    public async Task It_compares_the_own_result_with_the_seal(string first, string? later, string expected) =>
        Assert.That(await new Node { First = first, Later = later }.Compare(), Does.Match($"^{expected}"));

    [TestCase(0, 0, 0, "has finalized no block")]
    [TestCase(6, 0, 0, "no block after height 993 was sealed")]
    [TestCase(60, 60, 420, "latest block is .* old")]
    [TestCase(60, 60, -420, "in the future")]
    public async Task An_old_seal_is_no_match(int finalizes, int seals, int age, string why) => Assert.That(
        await new Node { Finalizes = finalizes, Seals = seals, Age = age }.Compare(),
        Does.Match($"^2 UNKNOWN: .*{why}"));

    [Test]
    public async Task Another_role_is_no_match() => Assert.That(
        await new Node { Commands = """["read-results"]""" }.Compare(), Does.Match("^2 UNKNOWN.*not an execution"));

    [Test]
    public async Task An_answer_that_breaks_off_is_no_match() =>
        Assert.That(await new Node { MissingBytes = 1 }.Compare(), Does.StartWith("2 UNKNOWN"));

    /// <summary>Answers with the fields of flow-go's admin commands. In an answer, @x is an identifier.</summary>
    private sealed class Node
    {
        private int polls;

        public string Commands { get; init; } = """["read-results", "stop-at-height"]""";

        /// <summary>The result for the first seal.</summary>
        public string First { get; init; } = Same;

        /// <summary>The result for later seals; null if the node has stopped executing.</summary>
        public string? Later { get; init; } = Same;

        /// <summary>The blocks that are finalized between two polls.</summary>
        public int Finalizes { get; init; } = 6;

        public int Seals { get; init; } = 6;

        /// <summary>The age of the latest block, in seconds.</summary>
        public int Age { get; init; }

        public int MissingBytes { get; init; }

        public async Task<string> Compare()
        {
            (int code, string output) = await MockNode.Run(NodeScripts.CompareScript, "", Answer);
            return Invariant($"{code} {output}");
        }

        private static string Expanded(string text) => "abcdef".Aggregate(text,
            (all, id) => all.Replace($"@{id}", new string(id, 64)));

        private string Answer(string body)
        {
            JsonNode request = JsonNode.Parse(body)!, data = request["data"]!;
            long timestamp = DateTimeOffset.UtcNow.AddSeconds(-Age).ToUnixTimeMilliseconds();
            string? output = ((string?)request["commandName"], data["block"]?.ToString(), (string?)data["seal"]) switch
            {
                ("list-commands", _, _) => Commands,
                ("read-blocks", "final", _) => Invariant($$"""[{"Timestamp": {{timestamp}}, "View": 7}]"""),
                ("read-seals", "final", _) => LatestSeal(polls++),
                ("read-seals", _, ['e', ..]) => """{"BlockID":"@b","FinalState":"@d","ResultID":"@a"}""",
                ("read-results", ['b', ..], _) => polls == 1 ? First : Later,
                _ => null,
            };
            if (output is null) return MockNode.Response("{}", status: 500);
            return MockNode.Response(Expanded($$"""{"output":{{output}} }"""), missing: MissingBytes);
        }

        private string LatestSeal(int poll) => Invariant($$"""
            [{"BlockHeight":{{1000 + poll * Finalizes}},"BlockID":"@f",
              "LastSeal":{"BlockHeight":{{993 + poll * Seals}},"BlockID":"@b", "SealID":"@e"},"Seals":[]}]
            """);
    }
}
