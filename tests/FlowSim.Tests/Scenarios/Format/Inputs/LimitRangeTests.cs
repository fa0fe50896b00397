using System.Text.RegularExpressions;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>A sweep with limits opens with the levels that meet them, whatever its factor, and plots their metric.
/// </summary>
public sealed partial class LimitRangeTests
{
    private const string Metric = "wait-to-finality-p50";

    private const string FewestNodes =
        "nodes: { consensus: 5, collection: 1, execution: 3, verification: 3, access: 1 }";

    private static readonly Dictionary<string, (string[] Keys, string Factor, string[] Levels)> Sweeps = new()
    {
        ["parameter"] = ([], "target-view-time", ["500ms", "600ms", "700ms", "800ms", "850ms"]),
        ["fault"] = ([$"faults: [{SlowLink}]"], "slow-link.extra", ["0s", "10ms", "20ms", "40ms", "80ms"]),
        ["size"] = ([], "consensus-nodes", ["4", "5", "6", "7", "10"]),
        ["upgrade"] = ([FewestNodes, "pipeline: { workload: { rate: 0 } }",
                "upgrade-study: { strategies: [protocol-version], rollout: { over: 1m }, observe: 60s }"],
            "chunks-affected", ["1%", "10%", "50%", "100%"]),
    };

    /// <summary>Each level gets a limit of its own, which it meets, breaks, or has as its very median.</summary>
    [Test, Long]
    public void The_opening_agrees_with_the_bounds([Values("parameter", "fault", "size", "upgrade")] string kind)
    {
        (string[] keys, string factor, string[] levels) = Sweeps[kind];
        using Tiny tiny = new();
        ScenarioResult plain = Run(levels, $"{{ metric: {Metric}, max: 100s }}");
        string[] sets = [.. plain.Levels.Select(level => level.Set).Distinct()];
        for (int seed = 0; seed < Sizes.Of(4, full: 40); seed++)
        {
            Random random = new(seed);
            string limits = string.Join(", ", sets.Select(set => FormattableString.Invariant(
                $"{{ metric: {Metric}, set: '{set}', max: {Cap(set, random.Next(5))} }}")));
            string[] shuffled = [.. levels.OrderBy(_ => random.Next())];
            ScenarioResult result = Run(shuffled, limits);

            string[] opening = Opening(result);
            string where = $"seed {seed}: {string.Join(' ', opening)}";
            BoundVerdict[] verdicts =
                [.. sets.Select(set => result.Bounds.Single(bound => bound.Set == set).Verdict)];
            Assert.That(Read(opening, levels), Is.EqualTo(Expected(verdicts)), where);
            Assert.That(Opening(Run(levels, limits)), Is.EqualTo(opening), where);
        }

        double Cap(string set, int draw) => draw switch
        {
            0 => plain.Find(Metric, set)!.Estimate!.Value,
            1 or 2 => 0.01,
            _ => 100,
        };

        ScenarioResult Run(string[] written, string limits)
        {
            File.WriteAllText(tiny.Scenario, Text([.. keys, "seeds: 1..5", $"limits: [{limits}]",
                $"sweep: {{ {factor}: [{string.Join(", ", written)}] }}"]));
            (_, _, string error) = tiny.AsTyped("run");
            return tiny.LastResult ?? throw new AssertionException(error);
        }
    }

    [Test, Long]
    public void A_sweep_of_a_fault_opens_with_its_threshold_and_ranks_no_level()
    {
        using Tiny tiny = new(Text($"faults: [{Crash}], seeds: 1..5, duration: 1m, decides: [{Metric}]",
            "nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }",
            "sweep: { crash.share: [30%, 0%, 10%] }, limits: [{ metric: lost-views, max: 50 }]"));
        tiny.AsTyped("run");
        AnswerParts parts = ResultText.Of(tiny.LastResult!).Parts;

        Assert.That(parts.Answer[0], Does.StartWith("The limit on views without a finalized block is met for offline ")
            .And.EndWith("at 0%, but not at 1 of 10 nodes (10%)."));
        Assert.That(parts.Table!.Rows[0].Verdicts(), Is.All.Empty);
        Assert.That(parts.Table.Rows[0].Cells.Select(cell => cell.Change), Has.Some.Not.Null);
        Assert.That(Drawn(tiny), Is.EqualTo(("views without a finalized block", 50)));
    }

    [Test, Long]
    public void A_limit_on_a_symptom_has_its_own_verdict_and_picture()
    {
        using Tiny tiny = new(Text($"seeds: 1..5, duration: 2m, decides: [{Metric}]",
            "parameters: { cruise-ctl-max-view-duration: target-view-time + 110ms }",
            "sweep: { target-view-time: [800ms, 30ms] }, limits: [{ metric: off-schedule, max: 0 }]"));
        tiny.AsTyped("run");
        AnswerParts parts = ResultText.Of(tiny.LastResult!).Parts;

        Assert.That(parts.Answer[0], Does.EndWith("is met for target-view-time at 800ms, but not at 30ms."));
        Assert.That(parts.Table!.RowOf("limits:0").Texts().Select(text => text.Split(", ")[^1]),
            Is.EqualTo(["met", "missed"]));
        Assert.That(Drawn(tiny), Is.EqualTo(("share of runs off schedule", 0)));
    }

    /// <summary>The main picture's metric, and the top of its allowed range.</summary>
    private static (string, double) Drawn(Tiny tiny)
    {
        System.Text.Json.JsonElement main = tiny.Html().GetProperty("main");
        return (main.Text("title")!.ToLowerInvariant().Split([" at most", " ≤", " (", ","], StringSplitOptions.None)[0],
            main.All("facets")[0].GetProperty("band").GetProperty("high").GetDouble());
    }

    private static string[] Opening(ScenarioResult result) => [.. result.Answer.Split('\n')
        .TakeWhile((line, i) => i == 0 || line.StartsWith("They are ", StringComparison.Ordinal))];

    /// <summary>A level that breaks a limit is named if none meets them, or if it is the nearest to one that does.
    /// </summary>
    private static BoundVerdict?[] Expected(BoundVerdict[] verdicts) =>
    [
        .. verdicts.Select((verdict, i) => verdict is not BoundVerdict.Missed || !verdicts.Contains(BoundVerdict.Met)
            || BeginsMet(verdicts[(i + 1)..]) || BeginsMet(Enumerable.Reverse(verdicts[..i]))
                ? verdict
                : (BoundVerdict?)null),
    ];

    private static bool BeginsMet(IEnumerable<BoundVerdict> outwards) =>
        outwards.Where(verdict => verdict is not BoundVerdict.Unknown).Take(1).Contains(BoundVerdict.Met);

    /// <summary>What a reader learns of each level; null for nothing.</summary>
    private static BoundVerdict?[] Read(string[] opening, string[] levels)
    {
        var told = new BoundVerdict?[levels.Length];
        foreach (string clause in opening.SelectMany(line => line.Split(", but ")))
        {
            BoundVerdict verdict = clause.Contains("not confirmed") ? BoundVerdict.Unknown
                : clause.Contains("not met") || clause.Contains("not at ") ? BoundVerdict.Missed
                : BoundVerdict.Met;
            foreach (Match range in Range().Matches(Regex.Replace(clause, @" \(.*?\)", "")))
            {
                int[] ends =
                    [.. range.Groups["level"].Captures.Select(capture => Array.IndexOf(levels, capture.Value))];
                for (int i = ends.Min(); i <= ends.Max(); i++)
                {
                    Assert.That(told[i], Is.Null, "A level has one verdict.");
                    told[i] = verdict;
                }
            }
        }

        return told;
    }

    [GeneratedRegex(@"(?<level>\d[\w%]*)( (up|down) to (?<level>\d[\w%]*))?")]
    private static partial Regex Range();
}
