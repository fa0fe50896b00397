namespace FlowSim.Tests.Metamorphic;

/// <summary>What does not decide a run changes no figure of it.</summary>
public sealed class SameWorldTests
{
    private const string Scenario = """
          - name: NAME
            question: Does anything else matter?
            profile: mainnet-2024
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 60, target-view-time: 800ms }
            seeds: SEEDS
            duration: { time: 60s }
            faults: [ { crash: { role: consensus, count: COUNT }, during: 20s.. } ]
            sets:

        """;

    private const string One = "      - { name: one }\n";
    private const string Two = "      - { name: two, constants: { KI: 0.06 } }\n";

    /// <summary>One chain goes on with two of seven away, and stops with three.</summary>
    [TestCase(2)]
    [TestCase(3)]
    public void Names_order_and_company_change_no_figure(int away)
    {
        string[] alone = Figures(MeasuredRuns.Of("format: 2\nscenarios:\n" + Text("tiny", "1..2", away, One + Two)));
        string renamed = One.Replace("one", "zebra", StringComparison.Ordinal);
        Measurement[] among = MeasuredRuns.Of("format: 2\nscenarios:\n" + Text("other", "1..1", 1, One)
            + Text("renamed", "0..3", away, Two + "      - { name: more, constants: { KP: 1 } }\n" + renamed));
        Assert.That(Figures(among), Is.SupersetOf(alone));
    }

    [TestCase(2)]
    [TestCase(3)]
    public void Sets_that_differ_in_name_only_are_identical(int away)
    {
        string twin = One.Replace("one", "twin", StringComparison.Ordinal);
        Measurement[] runs = MeasuredRuns.Of("format: 2\nscenarios:\n" + Text("tiny", "1..3", away, One + twin));
        Assert.That(MeasuredRuns.Claims(runs).Values.Distinct(),
            Is.SubsetOf(new[] { VerdictKind.Identical, VerdictKind.NotMeasured }).And.Contains(VerdictKind.Identical));
    }

    private static string Text(string name, string seeds, int away, string sets) => Scenario
        .Replace("NAME", name, StringComparison.Ordinal).Replace("SEEDS", seeds, StringComparison.Ordinal)
        .Replace("COUNT", $"{away}", StringComparison.Ordinal) + sets;

    /// <summary>The figures of each run, without its name.</summary>
    private static string[] Figures(Measurement[] runs) =>
        [.. runs.Select(run => $"{run.Key.Seed} {run.Digest}: {string.Join("; ", run.Values)}")];
}
