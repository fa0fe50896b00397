namespace FlowSim.Tests.Answers;

/// <summary>A sensitivity analysis claims nothing about a variant under which the chain halted.</summary>
public sealed class UnjudgedVariantTests
{
    [TestCase(CensoringKind.InPart, true), TestCase(CensoringKind.None, false)]
    public void A_variant_with_an_unknown_shift_is_named(CensoringKind censoring, bool isNamed)
    {
        IntervalEstimate value = new(1.232, Statistic.Median, 6), shift = new(-0.05, Statistic.Median, 6);
        VariantEffect assumed = new("as assumed", "as assumed", "", value, VerdictKind.Undecided);
        SensitivityAnswer answer = new("wait-to-finality-p50", "s", "longer", "shipped", 0.1, assumed,
        [
            assumed with { Name = "jitter=triple", Shift = shift },
            assumed with { Name = "disk=dead", Shift = shift with { Censoring = censoring } },
        ]);

        Assert.That(SensitivityTopic.Answer(answer).Text.Contains("could not be judged with disk=dead;"),
            Is.EqualTo(isNamed));
    }
}
