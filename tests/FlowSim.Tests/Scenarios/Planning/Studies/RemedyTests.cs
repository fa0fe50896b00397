using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>A study's messages offer only edits that pass planning.</summary>
public sealed class RemedyTests
{
    private const string Day =
        "strategies: hcu, restarts: { every: upgrade, for: 1d, of: { role: execution, count: 1 } }";

    [Test]
    public void The_edits_that_compress_an_outage_include_what_compression_rules_out()
    {
        Assert.That(Mistake($"{Day}, real-time: throughout, recovery: runbook", "decides: [sealing-lost]"),
            Does.Contain("remove 'real-time', and remove 'recovery'. "));
        Assert.That(Runs(Day, "decides: [sealing-lost]"), Is.Not.Empty);
    }

    [Test]
    public void Late_operators_of_waves_one_by_one_get_a_soak_and_no_length()
    {
        static string[] Notes(string more) => Warnings(Runs("strategies: rolling, rollout: { waves: one-by-one, "
            + $"late: {{ of: {{ role: execution, count: 1 }}, by: 1d }}{more} }}"));

        Assert.That(Notes(""), Has.One.Contains("'soak: 4h'").And.None.Contains("'over"));
        Assert.That(Notes(", soak: 4h"), Has.None.Contains("which is slow"));
    }

    [TestCase("waves: 4, over: 10s", false)]
    [TestCase("waves: 1, over: 20s", true)]
    public void A_larger_offline_limit_is_offered_only_if_it_helps(string waves, bool helps)
    {
        Assert.That(Mistake($"rollout: {{ {waves} }}").Contains("max-offline"), Is.EqualTo(helps));
        Assert.That(() => Runs($"rollout: {{ {waves}, max-offline: 100% }}"),
            helps ? Throws.Nothing : Throws.TypeOf<ScenarioException>());
    }

    private static string Mistake(string study, params string[] keys) =>
        Assert.Throws<ScenarioException>(() => Runs(study, keys))!.Message;
}
