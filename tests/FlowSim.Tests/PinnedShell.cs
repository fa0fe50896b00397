using System.Runtime.CompilerServices;

namespace FlowSim.Tests;

/// <summary>Expected output has POSIX quotes, whichever shell starts the tests. Child processes inherit that.</summary>
internal static class PinnedShell
{
    [ModuleInitializer]
    public static void Pin() => Environment.SetEnvironmentVariable(ShellQuoting.OverrideVariable, "sh");
}
