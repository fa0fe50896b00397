using System.Reflection;

namespace FlowSim.Tests.Architecture;

/// <summary>Results flow one way.</summary>
public sealed class ExporterTests
{
    [Test]
    public void No_exporter_evaluates()
    {
        string[] exporters = ["ReportFiles.cs", "FolderExporter.cs", "TerminalExporter.cs", "PageReport.cs",
            "ResultsFolder.cs"];
        Type[] evaluators = [typeof(Evaluator), typeof(SetEvaluation), typeof(MapReport), typeof(GridReport)];
        bool Evaluates(MemberInfo member) => evaluators.Contains(member.DeclaringType)
            || (member.DeclaringType == typeof(ScenarioRuns) && member.Name is "get_Judged" or "get_Costs");
        Assert.That(Uses(file => Path.GetFileName(file) is "RunCommand.cs", Evaluates), Is.Not.Empty);
        Assert.That(Uses(file => exporters.Contains(Path.GetFileName(file)), Evaluates), Is.Empty);
    }

    private static (string File, string Member)[] Uses(Func<string, bool> isUser, Func<MemberInfo, bool> isUsed) =>
    [
        .. from user in SourceMap.Methods
           where isUser(user.File)
           from member in References.MembersOf(user.Method)
           where isUsed(member)
           select (user.File, $"{member.DeclaringType?.Name}.{member.Name}"),
    ];
}
