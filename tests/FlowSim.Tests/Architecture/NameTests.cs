namespace FlowSim.Tests.Architecture;

/// <summary>A word has one meaning.</summary>
public sealed class NameTests
{
    private static readonly Type[] Types =
    [
        .. ProductAssemblies.All.SelectMany(assembly => assembly.GetTypes())
            .Where(type => !type.IsNested && type.Namespace?.StartsWith("FlowSim", StringComparison.Ordinal) == true),
    ];

    [Test]
    public void No_two_types_have_one_name() => Assert.That(
        Types.GroupBy(type => type.Name, StringComparer.Ordinal).Where(same => same.Count() > 1)
            .Select(same => string.Join(" and ", same)), Is.Empty);

    [TestCase("Text", "FlowSim.Scenarios.Format", "what somebody wrote is 'Written…'; a text says something in words")]
    [TestCase("Check", "FlowSim.Scenarios.Planning", "a check is a night's; a plan that cannot be meant is not")]
    [TestCase("Figure", "FlowSim.Analysis.Report.Plots", "a figure is a number; a picture is a plot")]
    public void A_word_means_nothing_else_there(string word, string folder, string why) => Assert.That(
        Types.Where(type => type.Namespace == folder && type.Name.EndsWith(word, StringComparison.Ordinal)),
        Is.Empty, why);
}
