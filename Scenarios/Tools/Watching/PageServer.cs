using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Watching;

/// <summary>An HTTP response.</summary>
internal sealed record PageResponse(string MediaType, string Body)
{
    public const string Html = "text/html";
    public const string Json = "application/json";

    public HttpStatusCode Status { get; init; } = HttpStatusCode.OK;

    /// <summary>The Content-Security-Policy header. Reports have their own policy in addition.</summary>
    public string Policy { get; init; } = "frame-ancestors 'self'";

    public static PageResponse Refused(HttpStatusCode status, string why) => new("text/plain", why) { Status = status };
}

/// <summary>Serves the report and a progress line to local browsers.</summary>
/// <remarks>It listens on the loopback address only. The Host check stops DNS rebinding, and the Origin check stops
/// other sites in the same browser.</remarks>
internal sealed class PageServer : IDisposable
{
    internal const int MaxBodyBytes = 4_096;

    private const string Host = "127.0.0.1";
    private const string HostName = "localhost";

    private static readonly TimeSpan BodyTimeout = TimeSpan.FromSeconds(10);

    private readonly HttpListener listener = new();
    private readonly Lock gate = new();
    private readonly LiveRoutes? live;
    private readonly TextWriter error;
    private string? reportPath;
    private int reportVersion;
    private string status = "";
    private bool isWrong;

    /// <param name="port">The port; null for any free port.</param>
    /// <param name="live">The live page's routes, which move the report to <c>/report</c>; may be null.</param>
    /// <param name="error">Receives internal errors.</param>
    internal PageServer(int? port, LiveRoutes? live, TextWriter error)
    {
        (this.live, this.error) = (live, error);
        int chosenPort = port ?? FreePort();
        Address = FormattableString.Invariant($"http://{Host}:{chosenPort}/");
        listener.Prefixes.Add(Address);
        if (NeedsHostName()) listener.Prefixes.Add(FormattableString.Invariant($"http://{HostName}:{chosenPort}/"));
        try
        {
            listener.Start();
        }
        catch (HttpListenerException unavailable)
        {
            throw new ScenarioException(
                FormattableString
                    .Invariant($"--port: {chosenPort} is not available ({unavailable.Message}); choose another"));
        }

        _ = Task.Run(Serve);
    }

    public string Address { get; }

    /// <summary>Sets the status line above the report.</summary>
    public void SetStatus(string text, bool isWrong)
    {
        lock (gate) (status, this.isWrong) = (text, isWrong);
    }

    /// <summary>Serves a report file and makes browsers reload.</summary>
    public void Show(string file)
    {
        lock (gate) (reportPath, reportVersion) = (file, reportVersion + 1);
    }

    public void Dispose() => listener.Close();

    private static int FreePort()
    {
        using TcpListener probe = new(IPAddress.Loopback, 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }

    /// <summary>
    /// Whether to add a listener prefix for <see cref="HostName"/>. It is added only if it opens no second socket.
    /// </summary>
    /// <remarks>
    /// On Windows, the IP address's prefix accepts any Host header, and a host name would listen on all interfaces.
    /// Elsewhere a prefix accepts one Host and binds its first address, which Scenarios.csproj forces to IPv4.
    /// </remarks>
    private static bool NeedsHostName()
    {
        try
        {
            return !OperatingSystem.IsWindows()
                && IPAddress.Loopback.Equals(Dns.GetHostAddresses(HostName).FirstOrDefault());
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private static bool IsDisconnect(Exception failed) =>
        failed is HttpListenerException or IOException or ObjectDisposedException or TimeoutException;

    private async Task Serve()
    {
        while (listener.IsListening)
        {
            try
            {
                HttpListenerContext context = await listener.GetContextAsync().ConfigureAwait(false);
                _ = Task.Run(() => Respond(context));
            }
            catch (Exception disconnect) when (IsDisconnect(disconnect))
            {
                // The browser disconnected, or the server stopped.
            }
        }
    }

    private async Task Respond(HttpListenerContext context)
    {
        HttpListenerResponse response = context.Response;
        try
        {
            PageResponse reply = RefusalOf(context.Request) ?? await Route(context.Request).ConfigureAwait(false);
            byte[] body = Encoding.UTF8.GetBytes(reply.Body);
            response.StatusCode = (int)reply.Status;
            response.KeepAlive = reply.Status == HttpStatusCode.OK;
            response.ContentType = $"{reply.MediaType}; charset=utf-8";
            response.ContentLength64 = body.Length;
            response.Headers["Cache-Control"] = "no-store";
            response.Headers["X-Content-Type-Options"] = "nosniff";
            response.Headers["Cross-Origin-Resource-Policy"] = "same-origin";
            response.Headers["Content-Security-Policy"] = reply.Policy;
            await response.OutputStream.WriteAsync(body).ConfigureAwait(false);
            response.Close();
        }
        catch (Exception failed)
        {
            if (!IsDisconnect(failed))
            {
                Failure failure = Failure.Of(failed);
                error.Write($"{failure.Line}\n{failure.Trace}");
            }

            response.Abort();
        }
    }

    /// <summary>The error response for a disallowed request; null if allowed.</summary>
    /// <remarks>The port in the Host header may differ, as behind an SSH tunnel.</remarks>
    private static PageResponse? RefusalOf(HttpListenerRequest request)
    {
        string host = request.Headers["Host"] ?? "";
        if (host.Split(':') is not ([Host or HostName] or [Host or HostName, _]))
            return PageResponse.Refused(HttpStatusCode.Forbidden, $"use the address {Host} or {HostName}");
        bool isChange = request.HttpMethod is not "GET";
        // Without an Origin header, allow only reading, and from another site only by opening the page itself.
        bool isForeign = request.Headers["Origin"] is { } origin
            ? origin != $"http://{host}"
            : isChange || (request.Headers["Sec-Fetch-Site"] is "cross-site" or "same-site"
                && request.Headers["Sec-Fetch-Dest"] is not "document");
        if (isForeign) return PageResponse.Refused(HttpStatusCode.Forbidden, "requests must come from the page itself");
        if (!isChange) return null;
        if (request.HttpMethod is not "POST")
            return PageResponse.Refused(HttpStatusCode.MethodNotAllowed, "use GET or POST");
        if (request.ContentType?.Split(';')[0] is not PageResponse.Json)
            return PageResponse.Refused(HttpStatusCode.UnsupportedMediaType, $"use {PageResponse.Json}");
        if (request.ContentLength64 is < 0 or > MaxBodyBytes)
            return PageResponse.Refused(HttpStatusCode.RequestEntityTooLarge,
                $"a request needs a Content-Length of at most {MaxBodyBytes} bytes");
        return null;
    }

    private async Task<PageResponse> Route(HttpListenerRequest request)
    {
        string path = request.Url!.AbsolutePath[1..];
        PageResponse? found = null;
        if (request.HttpMethod is "GET")
        {
            if (live is not null) found = await live.Get(path, key => request.QueryString[key]).ConfigureAwait(false);
            found ??= RouteReport(path);
        }
        else if (live is not null && path is "live/change")
        {
            byte[] body = new byte[request.ContentLength64];
            await request.InputStream.ReadExactlyAsync(body).AsTask().WaitAsync(BodyTimeout).ConfigureAwait(false);
            found = live.Post(body);
        }

        return found ?? PageResponse.Refused(HttpStatusCode.NotFound, "not found");
    }

    private PageResponse? RouteReport(string path)
    {
        lock (gate)
        {
            return path switch
            {
                "" or "report" =>
                    new(PageResponse.Html, InputFile.BuiltIn("Watching", "watch.html", typeof(PageServer)).Text),
                "page" => new(PageResponse.Html, reportPath is null ? "<!DOCTYPE html>" : File.ReadAllText(reportPath)),
                "state" => new(PageResponse.Json,
                    new JsonObject { ["version"] = reportVersion, ["line"] = status, ["isWrong"] = isWrong }
                        .ToJsonString()),
                _ => null,
            };
        }
    }
}
