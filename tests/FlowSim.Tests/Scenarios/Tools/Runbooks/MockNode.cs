using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Threading;
using System.Threading.Tasks;

namespace FlowSim.Tests.Scenarios;

/// <summary>Runs a runbook's script against an HTTP server on a free loopback port. The script never sleeps.</summary>
internal static class MockNode
{
    private const string LengthHeader = "Content-Length:";

    /// <param name="arguments">What follows the server's address and a slash: a path, and further arguments.</param>
    /// <param name="answer">The response to a request's body. An empty one hangs, and null ends the script.</param>
    /// <param name="timeout">The value of WATCH_TIMEOUT.</param>
    public static async Task<(int Code, string Output)> Run(
        string name, string arguments, Func<string, string?> answer, string timeout = "600") =>
        await Shell(name, $"exec sh {name} $NODE/{string.Join(' ', arguments.Split(' ').Select(word => $"'{word}'"))}",
            answer, timeout);

    /// <summary>Runs a command line in a folder with the script. $NODE is the server's address.</summary>
    /// <param name="edit">Changes the script's text.</param>
    public static async Task<(int Code, string Output)> Shell(string name, string command,
        Func<string, string?> answer, string timeout = "600", Func<string, string>? edit = null)
    {
        string text = NodeScripts.TextOf(name);
        using Written files = new Written().With(name, $"sleep() {{ :; }}\n{edit?.Invoke(text) ?? text}");
        using TcpListener endpoint = new(IPAddress.Loopback, 0);
        endpoint.Start();
        using Process script = Process.Start(new ProcessStartInfo("sh", ["-c", command])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["WATCH_TIMEOUT"] = timeout, ["NODE"] = $"http://{endpoint.LocalEndpoint}" },
            WorkingDirectory = files.Root,
        })!;

        // A thread of its own answers within the script's timeout, even while other tests occupy the thread pool.
        await Task.Factory.StartNew(() =>
        {
            while (!script.HasExited)
            {
                if (!endpoint.Server.Poll(TimeSpan.FromMilliseconds(20), SelectMode.SelectRead)) continue;
                using TcpClient client = endpoint.AcceptTcpClient();
                if (!TryServe(client.GetStream(), answer)) script.Kill(entireProcessTree: true);
            }
        }, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        return (script.ExitCode, await script.StandardOutput.ReadToEndAsync());
    }

    /// <param name="missing">How many more bytes the header announces than the body has.</param>
    public static string Response(string body, int status = 200, int missing = 0) =>
        FormattableString.Invariant(
            $"HTTP/1.1 {status} X\r\n{LengthHeader} {Encoding.UTF8.GetByteCount(body) + missing}\r\n\r\n{body}");

    private static bool TryServe(Stream stream, Func<string, string?> answer)
    {
        using StreamReader request = new(stream);
        char[] body = [];
        while (request.ReadLine() is { Length: > 0 } line)
        {
            if (line.StartsWith(LengthHeader, StringComparison.Ordinal))
                body = new char[int.Parse(line[LengthHeader.Length..], CultureInfo.InvariantCulture)];
        }

        int length = request.ReadBlock(body);
        if (answer(new string(body, 0, length)) is not { } response) return false;
        if (response is "") request.ReadToEnd();
        else stream.Write(Encoding.UTF8.GetBytes(response));
        return true;
    }
}
