using System.Reflection;
using System.Runtime.Loader;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Rules;

/// <summary>Runs a command with the rule or procedure of a compiled template in this process, which saves the seconds
/// that a new one spends in the JIT compiler. It cannot simulate with workers.</summary>
internal sealed class LoadedHost : AssemblyLoadContext
{
    /// <summary>The output of a command on <c>s.yaml</c> with the code of <c>host.dll</c>.</summary>
    public static string Call(Written files, string verb, string[] options)
    {
        // The runtime reads a path only once, and the tests compile host.dll again.
        string copy = files.PathOf($"host-{Directory.GetFiles(files.Root, "host*.dll").Length}.dll");
        File.Copy(files.PathOf("host.dll"), copy);
        Assembly host = new LoadedHost().LoadFromAssemblyPath(copy);
        (string method, Type type, string name) = host.GetType("Canary") is { } procedure
            ? (nameof(RuleRegistry.Procedure), procedure, "canary")
            : (nameof(RuleRegistry.Controller), host.GetType("ClampedIntegrator", throwOnError: true)!, "clamped");
        MethodInfo register = typeof(RuleRegistry).GetMethod(method)!.MakeGenericMethod(type);

        using StringWriter output = new(), error = new();
        string[] words = [verb, files.PathOf("s.yaml"), "--out", files.PathOf("results"), .. options];
        int code = RuleRegistry.During(
            rules => register.Invoke(rules, [name]), () => CommandLine.Run(words, output, error), host);
        Assert.That(code, Is.EqualTo(ExitCode.Ok), $"{output}{error}");
        return output.ToString();
    }

    protected override Assembly Load(AssemblyName assemblyName) =>
        GetLoadContext(typeof(RuleRegistry).Assembly)!.LoadFromAssemblyName(assemblyName);
}
