using System.Text;

namespace FlowSim.Tests.Scenarios;

/// <summary>The operators' page has what the user wrote, as text.</summary>
public sealed class OperatorsPageTests
{
    [Test]
    public void Names_and_options_stay_text_and_the_page_loads_nothing()
    {
        using Written files = BriefFiles.WithExample("nodes.csv");
        files.With("nodes.csv", File.ReadAllText(files.PathOf("nodes.csv")).Replace("Beta", "Beta&*Co*"));
        Sheet sheet = files.SheetOf(files.ReadOptions("--strategy", "rolling", "--call", "<script>Grace",
            "--announced", "the *forum*"));
        using MemoryStream stream = new();
        SheetHtml.Write(stream, sheet);

        Assert.That(Encoding.UTF8.GetString(stream.ToArray()), Does.Contain("Beta&amp;*Co*")
            .And.Contain("&lt;script&gt;Grace").And.Not.Match("<script|<img|<link|src=|https?:(?!//localhost:)"));
        Assert.That(sheet.Markdown(), Does.Contain(@"\*Co\*")
            .And.Contain(@"- **If something goes wrong, call:** \<script\>Grace")
            .And.Contain(@"- **Announced in:** the \*forum\*"));
        Assert.That(string.Concat(sheet.Steps().Select(step => step.Command)), Does.Not.Contain("Beta"));
    }
}
