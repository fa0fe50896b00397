using System.Diagnostics;
using System.Text;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests;

/// <summary>Runs a script in a real PowerShell. Without one, the test is skipped unless CI requires it.</summary>
internal static class PowerShellScript
{
    /// <summary>Returns the script's output.</summary>
    public static string Run(Written folder, string script)
    {
        string? pwsh = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .Select(directory => Path.Combine(directory, "pwsh")).FirstOrDefault(File.Exists);
        if (pwsh is null && Environment.GetEnvironmentVariable("FLOWSIM_NEEDS_PWSH") is not "1")
            Assert.Ignore("There is no pwsh on the PATH.");
        folder.With("script.ps1", script);
        ProcessStartInfo start = new(pwsh ?? "pwsh", ["-NoProfile", "-NonInteractive", "-File", "script.ps1"])
        {
            WorkingDirectory = folder.Root,
            Environment = { ["POWERSHELL_TELEMETRY_OPTOUT"] = "1", ["POWERSHELL_UPDATECHECK"] = "Off" },
            RedirectStandardOutput = true,
            StandardOutputEncoding = Encoding.UTF8,
        };
        using Process process = Process.Start(start)!;
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return output;
    }
}
