using System.Diagnostics;
using System.Text.Json;
using System.Threading;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Scenarios;

/// <summary>The validator ajv with one schema, in a Node.js process that starts at its first use.</summary>
internal sealed class Ajv(Func<string> schema) : IDisposable
{
    private static readonly string Tools = Path.Combine(Repository.Root, ".ci", "js");

    private readonly Lock turn = new();
    private Process? node;

    /// <summary>Why a YAML document is invalid; null if it is valid.</summary>
    public string? Problem(string yaml)
    {
        lock (turn)
        {
            node ??= Started();
            Send(node, yaml);
            string answer = node.StandardOutput.ReadLine() ?? throw Failure(node);
            return answer.Length == 0 ? null : answer;
        }
    }

    public void Dispose()
    {
        if (node is null) return;
        node.Kill();
        node.Dispose();
    }

    private Process Started()
    {
        // ESLint brings an older ajv, so only the YAML parser shows that the installation is current.
        bool isInstalled = Directory.Exists(Path.Combine(Tools, "node_modules", "yaml"));
        if (!isInstalled && Environment.GetEnvironmentVariable("FLOWSIM_NEEDS_AJV") is not "1")
            Assert.Ignore("There is no ajv; .ci/js/install installs it.");
        Process started = Process.Start(new ProcessStartInfo("node", [Path.Combine(Tools, "schema", "validate.js")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        Send(started, schema());
        return started;
    }

    private static void Send(Process to, string text)
    {
        try
        {
            to.StandardInput.WriteLine(JsonSerializer.Serialize(text));
        }
        catch (IOException)
        {
            throw Failure(to);
        }
    }

    private static InvalidOperationException Failure(Process ended) =>
        new($"ajv failed: {ended.StandardError.ReadToEnd()}");
}
