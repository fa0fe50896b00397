using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Answers;

/// <summary>The scenario files whose answers the tests check.</summary>
internal static class AnswerCases
{
    public const string Folder = "tests/FlowSim.Tests/Analysis/Report/Answers/cases";

    public static string Text(string name) => Repository.Text($"{Folder}/{name}.yaml");
}
