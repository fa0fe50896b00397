using System.Text;

namespace FlowSim.Tests.Scenarios;

/// <summary>Whatever spelling the parser of a key accepts, its schema accepts in ajv.</summary>
[Long]
public sealed class SchemaSpellingTests
{
    private static readonly string[] Samples =
    [
        "0", "1", "2", "7", "-1", "+3", "0.5", ".5", "1.5", "0,5", "1_000", "1,000", "1 000", "1e3", "1E-2", "2k", "1M",
        "'7'", "'0.5'", "２", "v2", "0.42", "0.42.x", "v0.42.1", "2024",
        "true", "False", "YES", "no", "on", "Off", "y", "t", "'true'",
        "5%", "0.5 %", "2,5%", "+5%", "-5%", "100%", "5 percent", "5 Pct", "5％",
        "800ms", "-2s", "+2s", "2.s", "1h30m", "1 h 30 min", "2,5s", "2.5 Seconds", "1 minute and 5 seconds", "2d",
        "1.5 days", "1w", "5µs", "PT2.5S", "00:00:02.5", "“5s”", "' 5s'", "target-view-time + 110ms",
        "10s..20s", "10s..", "10..20s", "0..1d", "10s - 20s", "10s–20s", "1 min to 2 min", "1m until 2m", "10s...20s",
        "1..10", "1-10", "1 to 10", "1, 2, 5..7", "300 views", "2 Epochs", "1k views",
        "20kB", "20 KiB", "1.5 mb", "20k", "300 bytes", "1Gbps", "1.5 Gbit/s", "10 MB/s", "1G", "Unlimited",
        "1.5x", "2 X", "x2", "20×", "25%, rest", "25%, 25%, 50%", "Rest", "One by one", "one_by_one", "AUTO",
        "none", "None", "never", "no limit", "all", "all nodes", "all roles", "all blocks", "Exact", "Own Result",
        "Ordinary", "Runbook", "Once per upgrade", "Consensus", "consensus, execution", "HCU", "hcu, rolling",
        "Protocol Version", "Flow-Go", "AWS", "Mainnet 2025", "own.yaml", "list.csv", "LIST.CSV", "state.JSON",
        "block-rate", "Block Rate", "wait-to-finality-p99:after", "Wait-To-Finality-P99 After",
        "block-rate:worst", "block-rate:5m..", "'Block Rate: 90s to 3m'",
        "a", "Longer timeout", "a_b/c", "a.b", "Zürich", "東京", "70%", "a+b=c", "placement=north-america", "größe=2",
        "--hotstuff-min-timeout=1s", "-hotstuff-min-timeout 1s", "", "[]", "{}", "[1]", "[1s, 2s]", "[a, b]",
    ];

    [Test]
    public void Every_key_takes_the_spellings_of_its_parser()
    {
        Field[] keys = [.. Fields(ScenarioFormat.Section, []).DistinctBy(Kind, StringComparer.Ordinal)];
        Section<int> all = new("all keys",
            [.. keys.Select((key, index) => new Renamed($"k{index}", key) { Default = key.Default })], _ => 0);
        using Ajv ajv = new(() => LenientSchema.Widen(JsonSchema.Canonical(all)).ToJsonString());
        // Most samples are errors for most keys, and errors are slow to word.
        int step = Sizes.Of(5, full: 1);
        (Field Key, string Sample, string Text)[] accepted =
        [
            .. from key in keys.Index()
               from sample in Samples.Where((_, index) => (index + key.Index) % step == 0)
               let text = $"k{key.Index}: {sample}\n"
               where Reads(all, text)
               select (key.Item, sample, text),
        ];
        Assert.That(accepted, Has.Length.GreaterThan(1_500 / step), "the walk reached the whole format");
        IEnumerable<string> refused = accepted.Where(entry => ajv.Problem(entry.Text) is not null)
            .GroupBy(entry => entry.Key, entry => entry.Sample)
            .Select(same => $"{same.Key.Key} ({same.Key.Shape.Expected}): {string.Join(" | ", same)}");
        Assert.That(string.Join('\n', refused), Is.Empty);
    }

    private static bool Reads(YamlShape section, string text) => !section
        .Mistakes(YamlText.Parse(InputFile.Of("f", Encoding.UTF8.GetBytes(text))), isComplete: true).Any();

    /// <summary>Keys that differ only in their limits have the same spellings.</summary>
    private static string Kind(Field key) => $"{key.Shape.Expected} {key.UnsetWord} {key.MayBeEmpty}";

    private static IEnumerable<Field> Fields(YamlShape shape, HashSet<YamlShape> seen) => !seen.Add(shape) ? []
        : [.. shape.Fields, .. shape.Inner.SelectMany(candidate => Fields(candidate, seen))];

    private sealed class Renamed(string name, Field key) : Field(name, key.Shape, "", isRequired: false);
}
