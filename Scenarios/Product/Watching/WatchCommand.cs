using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Watching;

/// <summary>The verb <c>watch</c>: keeps a page open beside an editor, and answers anew whenever the file is saved.
/// </summary>
/// <param name="options">What was asked.</param>
/// <param name="port">Where the page is; null for any free port.</param>
/// <param name="output">Gets the address and each answer.</param>
/// <param name="error">Gets everything that is wrong.</param>
public sealed class WatchCommand(RunOptions options, int? port, TextWriter output, TextWriter error)
{
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(200);

    /// <summary>Seeds per look at the answer: all sets have their first runs before any has its second.</summary>
    private static readonly int[] Steps = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];

    /// <summary>Watches until the token is cancelled, which is how it is meant to end.</summary>
    public int Run(CancellationToken cancel)
    {
        if (!File.Exists(options.File)) throw new ScenarioException($"there is no file '{options.File}'");
        using PageServer server = new(port);
        output.Write($"Serving the report for {options.File} at {server.Address} (updates when you save; Ctrl-C "
            + "stops)\n");
        while (!cancel.IsCancellationRequested)
        {
            using var changed = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            // Before the file is read, so that no save falls between the two.
            (DateTime, long)[] before = Stamps();
            Task eye = Task.Run(() => WaitForChange(before, changed), CancellationToken.None);
            Answer(server, changed.Token);
            eye.Wait(CancellationToken.None);
        }

        return ExitCode.Ok;
    }

    private void Answer(PageServer server, CancellationToken cancel)
    {
        try
        {
            server.Tell("loading the scenario file", isWrong: false);
            int all = ScenarioFile.Load(options.File, options.Selection).Scenarios
                .Max(scenario => scenario.Seeds.Count);
            foreach (int seeds in Steps.TakeWhile(step => step < all).Append(all))
            {
                if (!Look(server, seeds, all, cancel)) return;
            }
        }
        catch (ScenarioException wrong)
        {
            string report = wrong.Report();
            error.Write(report + "\n");
            server.Tell(report, isWrong: true);
        }
    }

    /// <summary>Answers by the first seeds.</summary>
    /// <returns>Whether it came to an end.</returns>
    private bool Look(PageServer server, int seeds, int all, CancellationToken cancel)
    {
        using StringWriter said = new();
        using StringWriter wrong = new();
        RunCommand command = new(options with { Selection = options.Selection with { FirstSeeds = seeds } },
            said, wrong, null)
        {
            Progressed = progress => server.Tell(
                FormattableString.Invariant($"{progress} for {seeds} of {all} seeds"), isWrong: false),
        };
        int code = command.Run(cancel);
        if (code == ExitCode.Interrupted) return false;
        if (seeds == all)
        {
            output.Write(said.ToString());
            error.Write(wrong.ToString());
        }

        if (command.PageFile is { } page) server.Show(page);
        string told = wrong.ToString().TrimEnd();
        server.Tell(told.Length > 0 ? told : FormattableString.Invariant($"{seeds} of {all} seeds"),
            isWrong: code != ExitCode.Ok);
        return true;
    }

    /// <remarks>Asked again and again, as not every file system tells.</remarks>
    private void WaitForChange((DateTime, long)[] before, CancellationTokenSource changed)
    {
        while (!changed.Token.WaitHandle.WaitOne(Glance))
        {
            if (!Stamps().SequenceEqual(before)) changed.Cancel();
        }
    }

    /// <summary>The scenario file, and the tables beside it that it may name.</summary>
    private (DateTime, long)[] Stamps()
    {
        string folder = Path.GetDirectoryName(Path.GetFullPath(options.File))!;
        return [Stamp(options.File), .. Directory.EnumerateFiles(folder, "*.csv").Order(StringComparer.Ordinal)
            .Select(Stamp)];
    }

    private static (DateTime, long) Stamp(string path)
    {
        FileInfo file = new(path);
        return file.Exists ? (file.LastWriteTimeUtc, file.Length) : default;
    }
}

/// <summary>Serves a page to browsers on this machine, with a line that says how far the runs are.</summary>
/// <remarks>It listens on the loopback address and answers to that name alone, so that no other machine and no other
/// site can read results.</remarks>
public sealed class PageServer : IDisposable
{
    private const string Html = "text/html; charset=utf-8";

    private readonly HttpListener listener = new();
    private readonly Lock gate = new();
    private readonly byte[] frame = InputFile.BuiltIn("Watching", "watch.html").Bytes;
    private string? page;
    private int version;
    private string line = "";
    private bool isWrong;

    /// <param name="port">The port; null for any that is free.</param>
    /// <exception cref="ScenarioException">The port is taken.</exception>
    public PageServer(int? port)
    {
        int chosen = port ?? FreePort();
        Address = FormattableString.Invariant($"http://127.0.0.1:{chosen}/");
        listener.Prefixes.Add(Address);
        try
        {
            listener.Start();
        }
        catch (HttpListenerException taken)
        {
            throw new ScenarioException(
                FormattableString.Invariant($"--port: {chosen} is not available ({taken.Message}); choose another"));
        }

        _ = Task.Run(Serve);
    }

    /// <summary>What to open.</summary>
    public string Address { get; }

    /// <summary>Shows a line above the page.</summary>
    public void Tell(string text, bool isWrong)
    {
        lock (gate) (line, this.isWrong) = (text, isWrong);
    }

    /// <summary>Shows a page; browsers load it anew.</summary>
    public void Show(string file)
    {
        lock (gate) (page, version) = (file, version + 1);
    }

    public void Dispose() => listener.Close();

    private static int FreePort()
    {
        using TcpListener probe = new(IPAddress.Loopback, 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }

    private async Task Serve()
    {
        while (listener.IsListening)
        {
            try
            {
                Answer(await listener.GetContextAsync().ConfigureAwait(false));
            }
            catch (Exception gone) when (gone is HttpListenerException or IOException or ObjectDisposedException)
            {
                // The browser left, or the command ended.
            }
        }
    }

    private void Answer(HttpListenerContext context)
    {
        using HttpListenerResponse response = context.Response;
        response.Headers["Cache-Control"] = "no-store";
        response.Headers["X-Content-Type-Options"] = "nosniff";
        (string type, byte[]? body) = context.Request is { HttpMethod: "GET", Url.AbsolutePath: var path }
            ? Find(path[1..])
            : ("", null);
        response.StatusCode = (int)(body is null ? HttpStatusCode.NotFound : HttpStatusCode.OK);
        if (body is null) return;
        response.ContentType = type;
        response.OutputStream.Write(body);
    }

    private (string Type, byte[]? Body) Find(string path)
    {
        lock (gate)
        {
            return path switch
            {
                "" => (Html, frame),
                "page" => (Html, page is null ? Encoding.UTF8.GetBytes("<!DOCTYPE html>") : File.ReadAllBytes(page)),
                "state" => ("application/json", Encoding.UTF8.GetBytes(
                    new JsonObject { ["version"] = version, ["line"] = line, ["isWrong"] = isWrong }.ToJsonString())),
                _ => ("", null),
            };
        }
    }
}
