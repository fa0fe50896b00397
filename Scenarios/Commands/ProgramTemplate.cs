using System.Text;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Commands;

/// <summary>The templates of <c>flowsim new</c> that consist of two files: a single-file C# program that hosts FlowSim
/// with a user's rule or procedure, and a scenario that uses it.</summary>
internal static class ProgramTemplate
{
    public static readonly string[] Kinds = ["rule", "own-procedure"];

    private const string LibraryPackage = "FlowSim.Library";

    public static InputFile Scenario(string kind) => InputFile.BuiltIn("Templates", $"{kind}.yaml.txt");

    /// <summary>FlowSim's project file when running from a clone; otherwise null.</summary>
    private static string? ProjectInClone
    {
        get
        {
            for (DirectoryInfo? folder = new(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
            {
                string project = Path.Combine(folder.FullName, "Scenarios", "Scenarios.csproj");
                if (File.Exists(project) && File.Exists(Path.Combine(folder.FullName, "FlowSim.sln"))) return project;
            }

            return null;
        }
    }

    /// <summary>The paths and contents of the C# program and the scenario. The name's extension is optional.</summary>
    public static (string Path, byte[] Bytes)[] Files(string kind, string name)
    {
        string stem = Path.GetExtension(name) is ".cs" or ".yaml" or ".yml" ? Path.ChangeExtension(name, null) : name;
        string reference = ProjectInClone is { } project
            ? $"#:project {project}\n"
            : $"#:package {LibraryPackage}@{Build.Version}\n#:property RestoreAdditionalProjectSources=packages\n";
        string program = reference + InputFile.BuiltIn("Templates", $"{kind}.cs.txt").Text;
        return [($"{stem}.cs", Encoding.UTF8.GetBytes(program)), ($"{stem}.yaml", Scenario(kind).Bytes)];
    }

    /// <summary>Instructions for using the generated files.</summary>
    public static string NextStepsText(string program, string scenario)
    {
        string packages = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(program))!, "packages");
        string packStep = ProjectInClone is not null ? ""
            : $"  in a clone of FlowSim {Build.Version}, pack the library:  "
                + $"dotnet pack Scenarios -p:Library=true -o {Quote.Argument(packages)}\n";
        return $"Wrote {program} and {scenario}. Next:\n" + packStep
            + "  build the program, simulate and print the answer:  "
            + $"dotnet run {Quote.Argument(program)} -- run {Quote.Argument(scenario)}\n";
    }
}
