namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>A study's description says which set has which value.</summary>
public sealed class PerSetTests
{
    [TestCase("a=x b=x", "x")]
    [TestCase("a=x b=y", "x (in a) or y (in b)")]
    [TestCase("a=x b", "x (in a)")]
    [TestCase("a=x b=x c=x d=y", "y (in d) or x (in the other sets)")]
    [TestCase("a=x b=x c=x d", "x (not in d)")]
    [TestCase("a=x b=x c=x d e f", "x (in some sets)")]
    [TestCase("a=x a=y b=x", "x or y")]
    [TestCase("a b", null)]
    public void A_value_names_its_sets_if_that_is_short(string values, string? expected) => Assert.That(
        new PerSet<string>(values.Split(' '), text => text[..1]).Text(text => text.Split('=').ElementAtOrDefault(1)),
        Is.EqualTo(expected));
}
