using System.Diagnostics;
using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary>What Linux and macOS say of processes and their children.</summary>
internal static class Family
{
    private const string Processes = "/" + "proc";

    /// <summary>Waits until a process has started another.</summary>
    public static int AwaitChild(Process parent)
    {
        while (true)
        {
            foreach ((int child, int itsParent, _) in All())
            {
                if (itsParent == parent.Id) return child;
            }

            if (parent.HasExited) throw new InvalidOperationException("it ended without a child");
            Thread.Sleep(5);
        }
    }

    /// <summary>Whether a process still does anything; one that nobody has buried does not.</summary>
    public static bool IsAlive(int process) => All().Any(one => one.Id == process && !one.State.StartsWith('Z'));

    /// <remarks>macOS has no files about processes, and a small Linux has no <c>ps</c>.</remarks>
    private static IEnumerable<(int Id, int Parent, string State)> All() =>
        from line in OperatingSystem.IsLinux() ? Process.GetProcesses().Select(one => LineOf(one.Id)) : Listed()
        let words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        where words.Length >= 3
        select (int.Parse(words[0], CultureInfo.InvariantCulture), int.Parse(words[1], CultureInfo.InvariantCulture),
            words[2]);

    private static string[] Listed()
    {
        using Process list = Process.Start(new ProcessStartInfo("ps", "-A -o pid= -o ppid= -o stat=")
        {
            RedirectStandardOutput = true,
        })!;
        return list.StandardOutput.ReadToEnd().Split('\n');
    }

    private static string LineOf(int process)
    {
        try
        {
            string[] lines = File.ReadAllLines(Path.Combine(Processes, $"{process}", "status"));
            string? Value(string key) =>
                lines.FirstOrDefault(line => line.StartsWith(key, StringComparison.Ordinal))?[key.Length..].Trim();
            return $"{process} {Value("PPid:")} {Value("State:")}";
        }
        catch (IOException)
        {
            return "";
        }
    }
}
