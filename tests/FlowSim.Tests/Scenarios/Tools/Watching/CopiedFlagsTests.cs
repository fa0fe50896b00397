namespace FlowSim.Tests.Scenarios;

/// <summary>"Copy flags" lists what a set changes, and nothing else.</summary>
public sealed class CopiedFlagsTests
{
    [TestCase("", "", "# No flag changes.\n")]
    [TestCase("", "hotstuff-min-timeout: 2s", "# For consensus nodes\n--hotstuff-min-timeout=2000ms\n")]
    [TestCase("hotstuff-min-timeout: 2s", "", "# For consensus nodes\n--hotstuff-min-timeout=1045ms\n")]
    [TestCase("flags: --chunk-workers=7", "", "# Remove the baseline's flag '--chunk-workers=7'.\n")]
    [TestCase("", "constants: { KP: 0.75 }",
        "# No flag changes.\n# Constants that need a flow-go release: KP=0.75 (default 2)\n")]
    public void Only_changes_are_listed(string baseline, string set, string text) =>
        Assert.That(Copied(baseline, set), Is.EqualTo(text));

    /// <summary>A week has 604,800 s. Mainnet's phases last 2,400 s and 576,000 s.</summary>
    [TestCase("600ms", "1,008,000", "dkgPhaseLen=4000, stakingLen=960000, epochLen=1008000")]
    [TestCase("650ms", "930,462", "dkgPhaseLen=3692, stakingLen=886154, epochLen=930462")]
    [TestCase("1s", "604,800", "dkgPhaseLen=2400, stakingLen=576000, epochLen=604800")]
    public void A_view_time_is_the_view_count_of_the_real_epoch_and_not_of_the_simulated_one(
        string viewTime, string views, string arguments) =>
        Assert.That(Copied("", $"epoch: {{ target-view-time: {viewTime} }}"),
            Does.Contain($"an epoch of 168 h needs {views} views (mainnet-2026 has 756,000).\n")
                .And.EndWith($"{arguments}\n"));

    private static string Copied(string baseline, string set)
    {
        Scenario scenario = Written.Load($$"""
            format: 2
            scenarios:
              - name: s
                question: q
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
                epoch: { views: 1000, target-view-time: 800ms }
                seeds: [1]
                duration: 30s
                sets: [ { name: a, {{baseline}} }, { name: b, {{set}} } ]
            """).Scenarios[0];
        return CopiedFlags.Format(scenario, scenario.Sets[1]);
    }
}
