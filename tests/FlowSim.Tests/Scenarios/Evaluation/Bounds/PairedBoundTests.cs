using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Bounds;

/// <summary>The syntax that <c>expect</c> and <c>limits</c> share. Views of 880 ms are 10% longer than those of 800 ms.
/// </summary>
public sealed class PairedBoundTests
{
    private const string Sets = "sets: [ { name: today }, { name: slow, epoch: { target-view-time: 880ms } } ]";

    [TestCase("max: 5%, set: slow, than: today", "slow missed")]
    [TestCase("max: +15%, than: today", "slow met")]
    [TestCase("max: -5%, than: slow", "today met")]
    [TestCase("min: 0, max: 15 %, than: today", "slow met")]
    [TestCase("within: 5%, than: slow", "today missed")]
    [TestCase("max: 40ms, than: today", "slow missed")]
    [TestCase("max: 840ms, set: today", "today met")]
    [TestCase("within: 840ms, set: slow", "slow missed")]
    [Long]
    public void Both_keys_give_one_verdict_and_only_expect_fails(string bound, string expected)
    {
        foreach (string key in (string[])["expect", "limits"])
        {
            using Tiny job = With($"{key}: [ {{ metric: mean-view-time, {bound} }} ]");
            int code = job.AsTyped("run").Code;
            string verdict = expected.Split(' ')[1];
            Assert.That(job.Bounds().Fields("set", "verdict"), Is.EqualTo(new[] { expected }));
            Assert.That(code, Is.EqualTo((key, verdict) is ("expect", "missed") ? 1 : 0));
            Assert.That(job.LastResult!.Screen().RowOf($"{key}:0").Texts(), Has.One.Match($@"\d.*, {verdict}$"));
        }
    }

    [Test]
    public void A_selected_set_brings_its_reference_whose_own_miss_is_not_selected([Values(5, 15)] int percent)
    {
        using Tiny job = With(FormattableString.Invariant($"expect: [ {{ metric: mean-view-time, max: {percent}%, ")
            + "than: today }, { metric: mean-view-time, max: 1ms, set: today } ]");
        Assert.That(job.Run("--set", "slow", "--seed", "2").Code, Is.EqualTo(percent < 10 ? 1 : 0));
        Assert.That(job.Bounds().Fields("set", "runs"), Is.EqualTo(new[] { "slow 1", "today 1" }));
        Assert.That(job.Bounds()[0].GetProperty("value").GetDouble(), Is.EqualTo(0.1).Within(0.02));
    }

    [Test, Long]
    public void A_check_fails_on_a_paired_change_until_it_is_accepted_and_skips_new_seeds()
    {
        using Tiny job = With("expect: [ { metric: mean-view-time, max: 15%, than: today } ]");
        string text = File.ReadAllText(job.Scenario).Replace("today", "v1.0 (live)");
        File.WriteAllText(job.Scenario, text);
        Assert.That(job.Call("check", "--accept", "first").Code, Is.Zero);
        File.WriteAllText(job.Scenario, text.Replace("15%", "5%"));
        Assert.That(job.Call("check").Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(job.JUnit().Descendants("failure").Single().Value, Does.Contain("≤ 5% vs v1.0 (live)"));

        job.Call("check", "--accept", "slower");
        (int code, string output, string error) = job.Call("check", "--new-seeds", "2");
        Assert.That((code, error), Is.EqualTo((0, "")));
        Assert.That(output, Does.Contain("set slow: missed: expect change").And.Contain("no findings"));
    }

    [TestCase("", "calm met,bad missed")]
    [TestCase(", in: [calm]", "calm met")]
    [TestCase(", in: [bad]", "bad missed")]
    [TestCase(", in: all", "calm met,bad missed")]
    [Long]
    public void An_expectation_applies_under_its_conditions(string where, string expected)
    {
        using Tiny job = Job.Of(Job.Committee, "seeds: [1]", "duration: 1m",
            "conditions: [ { name: bad, faults: [ { crash: { count: 1 }, during: 0s.. } ] } ]",
            $"expect: [ {{ metric: lost-views, max: 50{where} }} ]");
        Assert.That(job.Run().Code, Is.EqualTo(expected is "calm met" ? 0 : 1));
        Assert.That(job.Bounds().Fields("condition", "verdict"), Is.EqualTo(expected.Split(',')));
        job.Call("check");
        Assert.That(job.CheckedBounds().Fields("verdict"), Is.EqualTo(job.Bounds().Fields("verdict")));
    }

    [Test]
    public void A_percentage_of_a_share_is_in_points()
    {
        using Tiny job = With("limits: [ { metric: wait-over-10s, max: 5%, than: today } ]");
        job.Run("--seed", "1");
        Assert.That(job.Bounds().Fields("max", "isRelative"), Is.EqualTo(new[] { "0.05 False" }));
    }

    [TestCase("max: 5%", "under 'than'")]
    [TestCase("min: -1s, max: 5%, than: today", "different units")]
    [TestCase("max: 5%, set: today, than: today", "compared with itself")]
    [TestCase("max: 5%, than: toady", "there is no set 'toady'")]
    [TestCase("max: 1s, set: slwo", "there is no set 'slwo'")]
    [TestCase("max: 1s, in: [storm]", "there is no condition 'storm'")]
    public void A_mistake_gets_its_remedy(string bound, string message)
    {
        foreach (string key in (string[])["expect", "limits"])
        {
            using Tiny job = With($"{key}: [ {{ metric: mean-view-time, {bound} }} ]");
            (int code, _, string error) = job.Run();
            Assert.That(code, Is.EqualTo(2));
            Assert.That(error, Does.Contain(message));
        }
    }

    private static Tiny With(string bounds) => Job.Of(Job.Committee, "seeds: 1..5", "duration: 2m", Sets, bounds);
}
