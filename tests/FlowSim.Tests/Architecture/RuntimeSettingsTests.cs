using System.Diagnostics;
using System.Text.Json;

namespace FlowSim.Tests.Architecture;

/// <summary>Each build has the compiler settings that docs/decisions.md explains.</summary>
public sealed class RuntimeSettingsTests
{
    // 'dotnet pack' and 'dotnet publish' set the two properties that start with an underscore.
    [Long]
    [TestCase("Configuration=Debug", "")]
    [TestCase("Configuration=Release", "")]
    [TestCase("Configuration=Release;_IsPacking=true;PublishAot=false", "true")]
    [TestCase("Configuration=Release;_IsPublishing=true", "true")]
    public void Every_build_is_tiered_and_only_a_tool_is_precompiled(string properties, string readyToRun)
    {
        string[] words =
            ["msbuild", "Scenarios", $"-p:{properties}", "-getProperty:PublishReadyToRun,TieredCompilation"];
        ProcessStartInfo start = new("dotnet", words)
        {
            WorkingDirectory = Repository.Root,
            RedirectStandardOutput = true,
        };
        using Process build = Process.Start(start)!;
        using JsonDocument printed = JsonDocument.Parse(build.StandardOutput.ReadToEnd());
        JsonElement values = printed.RootElement.GetProperty("Properties");
        Assert.That(values.GetProperty("PublishReadyToRun").GetString(), Is.EqualTo(readyToRun));
        Assert.That(values.GetProperty("TieredCompilation").GetString(), Is.Empty, "the default is on");
    }
}
