using System.Diagnostics;
using System.Net.Http;
using System.Text.Json.Nodes;
using System.Threading.Tasks;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Additions;

/// <summary>A key of studies is declared, listed in its section and used. Nothing else knows of it.</summary>
[Long]
public sealed class AddedInputTests
{
    private const string Study = """
        format: 2
        scenarios:
          - name: s
            question: Does a sign-off matter?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            seeds: [1]
            upgrade-study: { strategies: [hcu], restores: { backup-age: 2m, every: 30d }, sign-off: 3s }

        """;

    private static ChangedSources Sources => AdditionsBuild.Sources;

    /// <summary>Takes the steps.</summary>
    public static void AddTo(ChangedSources sources)
    {
        const string Format = "Scenarios/Product/Format/Keys/Studies/StudyFormat.cs";
        sources.Add("Scenarios/Product/Format/Keys/SignOff.cs", Repository.Text("tests/additions/Product/SignOff.cs"));
        sources.Extend(Format, ".. ProcedureFormat.Keys", ", SignOff.Key");
        sources.Extend(Format, "OperatorFormat.Section.Read(operators);",
            " operators = SignOff.Added(section, operators);");
        sources.Add("input.yaml", Study);
    }

    [TestCase("sets", "[ { name: a }, { name: b, upgrade-study: { sign-off: 9s } } ]")]
    [TestCase("sweep", "{ upgrade-study.sign-off: [3s, 9s] }")]
    public void It_varies_in(string key, string value)
    {
        Sources.Add($"input-{key}.yaml", $"{Study}    {key}: {value}");
        Assert.That(Sources.Run("plan", $"input-{key}.yaml", "--expand").Output,
            Does.Contain("downtime: 13s").And.Contain("downtime: 19s"));
    }

    [Test]
    public void Sensitivity_varies_it() => Assert.That(
        Sources.Run("sensitivity", "input.yaml", "--estimate", "--json").Output,
        Does.Contain("sign-off=1s").And.Contain("sign-off=9s"));

    [Test]
    public async Task Watch_has_its_slider()
    {
        using Process watch = Sources.Begin("watch", "input.yaml", "--workers", "1");
        try
        {
            string? address = null;
            while (address is null && await watch.StandardOutput.ReadLineAsync().ConfigureAwait(false) is { } line)
                address = Array.Find(line.Split(' '), word => word.StartsWith("http:", StringComparison.Ordinal));
            using SocketsHttpHandler direct = new() { UseProxy = false };
            using HttpClient client = new(direct);
            JsonNode? state = null;
            while ((state?["panel"] ?? state?["error"]) is null)
            {
                Uri next = new(new Uri(address!), $"live/state?after={state?["revision"]}");
                state = JsonNode.Parse(await client.GetStringAsync(next).ConfigureAwait(false));
            }

            JsonNode control = state!["panel"]!["controls"]!.AsArray()
                .Single(json => (string?)json!["label"] is "Wait for sign-off")!;
            Assert.That(((string?)control["value"], control["stops"]!.AsArray().Count), Is.EqualTo(("3s", 3)));
        }
        finally
        {
            watch.Kill(entireProcessTree: true);
            await watch.WaitForExitAsync().ConfigureAwait(false);
        }
    }
}
