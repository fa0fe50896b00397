using System.Text.RegularExpressions;

namespace FlowSim.Tests.Architecture;

/// <summary>A shipped height-coordinated upgrade is flow-go's, or its file says in its first lines what it adds.
/// </summary>
public sealed class TodayTests
{
    private const int FirstLines = 5;

    private static readonly Regex Claim = new(@"today|flow-go", RegexOptions.IgnoreCase);

    private static IEnumerable<string> Shipped => Repository.Files(".yaml")
        .Where(path => Regex.IsMatch(path, "^(scenarios.yaml|Scenarios/(Templates|Library)/)"))
        .Where(path => Regex.IsMatch(Repository.Text(path), @"\bhcu\b|upgrade-study"));

    [TestCaseSource(nameof(Shipped))]
    public void A_shipped_file_states_what_it_adds_to_flow_go(string path) =>
        Assert.That(Offences(Repository.Text(path), ShippedFile.Load(path)), Is.Empty);

    [TestCase("", "base", "", null)]
    [TestCase("", "base", "verifiers: like-execution", "does not state 'like-execution'")]
    [TestCase("# Not in flow-go: like-execution", "base", "verifiers: like-execution", null)]
    [TestCase("# Not in flow-go: like-execution", "base", "max-version: true", "does not state 'max-version'")]
    [TestCase("# Not in flow-go: like-execution", "today", "verifiers: like-execution",
        "s/today adds 'like-execution'")]
    public void An_unstated_addition_and_a_false_name_are_found(string head, string set, string keys, string? offence)
    {
        string text = $$"""
            {{head}}
            format: 2
            scenarios:
              - name: s
                question: What happens?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, access: 1 }
                seeds: [1]
                upgrade-study: { strategies: [hcu] }
                sets: [ { name: {{set}}, upgrade-study: { {{keys}} } } ]
            """;
        Assert.That(Offences(text, ScenarioFile.Of("s.yaml", text)).SingleOrDefault(), Is.EqualTo(offence));
    }

    private static IEnumerable<string> Offences(string text, ScenarioFile file)
    {
        string stated = string.Join(' ', text.Split('\n').Take(FirstLines)
            .SkipWhile(line => !line.Contains("# Not in flow-go:")));
        return Plan.Of(file).SelectMany(run => Additions(run.Spec.Upgrade?.Strategy).Select(key =>
                Claim.IsMatch($"{run.Key.Scenario} {run.Key.Set}") ? $"{run.Key.Scenario}/{run.Key.Set} adds '{key}'"
                : stated.Contains(key) ? null
                : $"does not state '{key}'"))
            .OfType<string>().Distinct();
    }

    /// <summary>What flow-go's upgrade lacks, by the word that a scenario file has for it.</summary>
    private static IEnumerable<string> Additions(Strategy? strategy)
    {
        if (strategy is not HeightCoordinatedUpgrade hcu) yield break;
        if (hcu.Others?.Verification is not null) yield return "like-execution";
        if (hcu.Others is { Consensus: not null } or { Collection: not null }) yield return "also-stop";
        if (hcu.InitialMaxVersion is not null) yield return "max-version";
        if (hcu.Learning is BeaconKnowledge.MemoryOnly) yield return "memory-only";
        if (hcu.Learning is BeaconKnowledge.ProtocolState) yield return "protocol-state";
    }
}
