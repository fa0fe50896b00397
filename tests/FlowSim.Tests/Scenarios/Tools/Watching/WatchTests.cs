using System.Net;
using System.Net.Http;
using System.Net.Sockets;
using System.Text.Json;
using System.Threading;
using System.Threading.Tasks;

namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>watch</c> as a browser and an editor meet it.</summary>
public sealed class WatchTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);

    [Test]
    public async Task A_saved_file_is_answered_anew()
    {
        using Tiny tiny = new();
        using CancellationTokenSource end = new(Patience);
        int port = FreePort();
        RunOptions options = new(tiny.Scenario, new Selection(null, null, null), tiny.Results, 1, IsFresh: false,
            ChecksInvariants: true);
        Task<int> watching = Task.Run(() =>
            new WatchCommand(options, port, TextWriter.Null, TextWriter.Null).Run(end.Token));
        using HttpClient browser = new() { BaseAddress = new Uri($"http://127.0.0.1:{port}") };

        await Until(browser, state => state.Line is "2 of 2 seeds" && !state.IsWrong, end.Token);
        Assert.That(await browser.GetStringAsync("report"), Does.Contain("<iframe"));
        string first = await browser.GetStringAsync("page");
        Assert.That(first, Does.Contain("data-scenario=\"tiny\""));

        File.WriteAllText(tiny.Scenario,
            Tiny.Text.Replace("Does it run?", "Does it run again?", StringComparison.Ordinal));
        await Until(browser, state => state.Version > 1 && state.Line is "2 of 2 seeds", end.Token);
        Assert.That(await browser.GetStringAsync("page"), Is.Not.EqualTo(first), "the question is another");
        Assert.That(await browser.GetStringAsync("live/scenario"), Is.EqualTo(File.ReadAllText(tiny.Scenario)));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "summary.md")), Does.Contain("Does it run again?"));

        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("seeds:", "sedes:", StringComparison.Ordinal));
        await Until(browser, state => state.IsWrong, end.Token);
        Assert.That((await State(browser)).Line, Does.Contain(":8:5: unknown key 'sedes'"));
        Assert.That(await browser.GetStringAsync("live/state"), Does.Contain("sedes").And.Contain("Current\":false"));

        using HttpResponseMessage other = await browser.GetAsync("records");
        Assert.That(other.StatusCode, Is.EqualTo(HttpStatusCode.NotFound), "nothing else is served");
        await end.CancelAsync();
        Assert.That(await watching, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void There_must_be_a_file()
    {
        using StringWriter error = new();
        Assert.That(CommandLine.Run(["watch", "nowhere/s.yaml"], TextWriter.Null, error),
            Is.EqualTo(ExitCode.BadInput));
        Assert.That(error.ToString(), Is.EqualTo("there is no file 'nowhere/s.yaml'\n"));
    }

    private static async Task Until(HttpClient browser, Func<PageState, bool> isSo, CancellationToken cancel)
    {
        while (!isSo(await State(browser))) await Task.Delay(50, cancel);
    }

    internal static int FreePort()
    {
        using TcpListener probe = new(IPAddress.Loopback, 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }

    /// <remarks>Nobody answers before the command has begun.</remarks>
    private static async Task<PageState> State(HttpClient browser)
    {
        try
        {
            return JsonSerializer.Deserialize<PageState>(
                await browser.GetStringAsync("state"), JsonSerializerOptions.Web)!;
        }
        catch (HttpRequestException)
        {
            return new PageState(0, "", IsWrong: false);
        }
    }

    private sealed record PageState(int Version, string Line, bool IsWrong);
}
