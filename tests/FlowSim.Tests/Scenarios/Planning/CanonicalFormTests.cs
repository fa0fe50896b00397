using System.Text;

namespace FlowSim.Tests.Scenarios;

/// <summary>Two different specifications never share a canonical text, and so never a record.</summary>
public sealed class CanonicalFormTests
{
    [Test]
    public void Each_change_of_any_property_at_any_depth_gives_another_text()
    {
        var changes = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach ((string change, object? spec) in Variants.Of(typeof(RunSpec)))
        {
            string text = TextOf((RunSpec)spec!);
            Assert.That(changes.TryAdd(text, change), Is.True, () => $"{change} is written as {changes[text]}");
        }

        Assert.That(changes.Values, Has.Some.StartsWith("Seed").And.Some.StartsWith("Parameters.CruiseControl.OwnBlock")
            .And.Some.Contains("SelectiveSender.Favoured").And.Some.Contains("Emit.Event"));
    }

    /// <summary>So <c>plan</c> shows every parameter that is not as shipped.</summary>
    [Test]
    public void Each_parameter_has_a_key_that_shows_its_value()
    {
        Setting<Parameters>[] settings =
            [.. ParameterFormat.FlagSettings, .. ParameterFormat.ConstantSettings, .. RulesFormat.All];
        var ofSets = Variants.Of(typeof(Parameters)).Where(variant =>
            !variant.Change.StartsWith("Rules.Activation", StringComparison.Ordinal)
            && !variant.Change.Contains("Code = edited", StringComparison.Ordinal));
        Assert.That(ofSets.Select(variant => string.Join(' ',
            settings.Select(setting => setting.TextIn((Parameters)variant.Value!)))), Is.Unique);
    }

    private static string TextOf(RunSpec spec) => Encoding.UTF8.GetString(CanonicalForm.Json(spec));
}
