using System.Diagnostics;
using System.Runtime.Versioning;

namespace FlowSim.Tests.Scenarios;

/// <summary>The runbook's script prints MATCH only if a node's own result is the sealed one.</summary>
[Platform("Linux,MacOsX"), UnsupportedOSPlatform("windows")]
public sealed class CompareScriptTests
{
    /// <summary>Stands in for curl. Its answers have the fields of flow-go's admin commands, and @x is an identifier.
    /// </summary>
    private const string Node = """
        #!/bin/sh
        case $* in
          *'invalid/admin/run_command '*'"read-seals", "data": {"block": "final"}'*)
            echo '{"output":[{"BlockID":"@f","LastSeal":{"BlockID":"@b", "SealID":"@e"},"Seals":[]}]}' ;;
          *'"read-seals", "data": {"seal": "@e"}'*)
            echo '{"output":{"BlockID":"@b","FinalState":"@d","ResultID":"@a"}}' ;;
          *'"read-results", "data": {"block": "@b"}'*) RESULT ;;
          *) exit 22 ;;
        esac

        """;

    [TestCase("""echo '{"output":[{"BlockID":"@b", "ID": "@a","PreviousResultID":"@c"}]}'""", 0, "MATCH")]
    [TestCase("""echo '{"output":[{"BlockID":"@b","ID":"@c","PreviousResultID":"@a"}]}'""", 1, "DIFFERS")]
    [TestCase("""echo '{"output":[{"ID":"@a"},{"ID":"@c"}]}'""", 2, "UNKNOWN")]
    [TestCase("""echo '{"output":[{"ID":"@a"'; exit 18""", 2, "UNKNOWN")]
    [TestCase("echo", 2, "UNKNOWN")]
    [TestCase("exit 22", 2, "UNKNOWN")]
    public void It_compares_the_own_result_with_the_seal(string result, int code, string word)
    {
        string node = "abcdef".Aggregate(Node.Replace("RESULT", result, StringComparison.Ordinal),
            (text, id) => text.Replace($"@{id}", new string(id, 64), StringComparison.Ordinal));
        using Written files = new Written().With("curl", node.ReplaceLineEndings("\n"))
            .With("c.sh", InputFile.BuiltIn("Briefing", RollingText.Script).Text);
        File.SetUnixFileMode(files.PathOf("curl"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        using Process script = Process.Start(new ProcessStartInfo("sh", [files.PathOf("c.sh"), "http://node.invalid/"])
        {
            RedirectStandardOutput = true,
            Environment = { ["PATH"] = $"{files.Root}:{Environment.GetEnvironmentVariable("PATH")}" },
        })!;
        string output = script.StandardOutput.ReadToEnd();
        script.WaitForExit();
        Assert.That((script.ExitCode, output.Split(':')[0]), Is.EqualTo((code, word)));
    }
}
