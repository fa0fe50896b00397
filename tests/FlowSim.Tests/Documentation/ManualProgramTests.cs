using FlowSim.Tests.Released;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Documentation;

/// <summary>The C# that users are shown needs only public names.</summary>
public sealed class ManualProgramTests
{
    private static IEnumerable<TestCaseData> Programs => DocumentedApi.Programs()
        .Select(program => new TestCaseData(program.Source).SetArgDisplayNames(program.File));

    [TestCaseSource(nameof(Programs)), Long]
    public void A_program_of_the_manual_compiles(string source)
    {
        using Written files = new();
        UserProgram.Compile(files, source);
        Assert.That(files.PathOf("host.dll"), Does.Exist);
    }

    [Test]
    public void The_programs_include_the_guides_and_the_templates() => Assert.That(
        DocumentedApi.Programs().Select(program => Path.GetFileName(program.File)),
        Is.SupersetOf((string[])["ARCHITECTURE.md", "result-json.md", "try-your-own-rule.md", "rule.cs.txt"]));
}
