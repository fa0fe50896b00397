using FlowSim.Tests.Tidy;

namespace FlowSim.Tests.Documentation;

/// <summary>The generated reference says what the code says.</summary>
public sealed class ReferenceTests
{
    [Test]
    public void It_is_what_the_definitions_say()
    {
        string[] stale =
        [
            .. ReferencePages.All(CommandLine.Verbs)
                .Where(page => !string.Equals(page.Text, Repository.Text($"{ReferencePages.Folder}/{page.File}"),
                    StringComparison.Ordinal))
                .Select(page => page.File),
        ];
        Assert.That(stale, Is.Empty, "regenerate them with: flowsim docs");
    }
}
