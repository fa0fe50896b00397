namespace FlowSim.Tests.Scenarios;

/// <summary>The runtime settings of child processes.</summary>
public sealed class ChildProcessTests
{
    /// <remarks>A user's own program, or their environment, can turn profiling on in any worker.</remarks>
    [Test]
    public void No_worker_uses_conditional_escape_analysis([Values] bool isProfiled)
    {
        var environment = ChildProcess.CreateStartInfo("flowsim", ["worker"], isProfiled).Environment;

        Assert.That(environment["DOTNET_JitObjectStackAllocationConditionalEscape"], Is.EqualTo("0"));
    }
}
