using System.Net;
using System.Net.Http;
using System.Net.NetworkInformation;
using System.Text;
using System.Threading.Tasks;

namespace FlowSim.Tests.Scenarios;

/// <summary>What the server of <c>watch</c> refuses. Every request goes to the test's own server.</summary>
public sealed class PageServerTests
{
    private const string Change = """{ "action": "set", "name": "KI", "value": "0.06" }""";

    [Test]
    public void It_listens_on_loopback_only()
    {
        using PageServer server = new(null, null, TextWriter.Null);
        Assert.That(IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners()
            .Where(end => end.Port == new Uri(server.Address).Port).Select(end => end.Address),
            Is.EqualTo((IPAddress[])[IPAddress.Loopback]));
    }

    [Test]
    public async Task The_page_itself_can_change_a_value() =>
        Assert.That(await Post(Change), Is.EqualTo((HttpStatusCode.OK, true)));

    [TestCase("Origin", null)]
    [TestCase("Origin", "null")]
    [TestCase("Origin", "http://other.invalid")]
    [TestCase("Origin", "http://127.0.0.1:1")]
    [TestCase("Host", "other.invalid")]
    [TestCase("Host", "127.0.0.1.other.invalid")]
    [TestCase("Host", "localhost.other.invalid")]
    public async Task Another_origin_or_host_changes_nothing(string header, string? value)
    {
        (HttpStatusCode status, bool hasChanged) = await Post(Change, request =>
        {
            request.Headers.Remove(header);
            if (value is not null) request.Headers.Add(header, value);
        });
        // The listener itself may refuse another host first.
        Assert.That(status, Is.AnyOf(HttpStatusCode.Forbidden, HttpStatusCode.NotFound, HttpStatusCode.BadRequest));
        Assert.That(hasChanged, Is.False);
    }

    [TestCase("Origin", "http://other.invalid")]
    [TestCase("Sec-Fetch-Site", "cross-site")]
    [TestCase("Host", "other.invalid")]
    public async Task Another_site_reads_nothing(string header, string value)
    {
        Assert.That((await Get("live/scenario")).Status, Is.EqualTo(HttpStatusCode.OK));
        Assert.That((await Get("live/scenario", request => request.Headers.Add(header, value))).Status,
            Is.Not.EqualTo(HttpStatusCode.OK));
    }

    [TestCase("s.yaml")]
    [TestCase("live/..%2Fs.yaml")]
    [TestCase("live/watch.html")]
    public async Task No_path_names_a_file(string path) =>
        Assert.That((await Get(path)).Status, Is.EqualTo(HttpStatusCode.NotFound));

    [TestCase("", HttpStatusCode.BadRequest)]
    [TestCase("[]", HttpStatusCode.BadRequest)]
    [TestCase("""{ "action": "set", "name": "KI", "value": 1 }""", HttpStatusCode.BadRequest)]
    [TestCase("""{ "action": "set", "name": "KI", "value": "1\n2" }""", HttpStatusCode.BadRequest)]
    [TestCase("""{ "action": "set", "name": "KI", "value": "\ud800" }""", HttpStatusCode.BadRequest)]
    [TestCase("""{ "action": "reset", "file": "other.yaml" }""", HttpStatusCode.BadRequest)]
    [TestCase("""{ "action": "save" }""", HttpStatusCode.BadRequest)]
    [TestCase("""{ "action": "set", "name": "profile", "value": "other.yaml" }""", HttpStatusCode.Conflict)]
    [TestCase("""{ "action": "select", "name": "../other.yaml" }""", HttpStatusCode.Conflict)]
    public async Task Only_known_actions_and_controls_are_accepted(string body, HttpStatusCode status) =>
        Assert.That(await Post(body), Is.EqualTo((status, false)));

    [Test]
    public async Task Requests_are_small_json()
    {
        Assert.That(await Post(Change.Replace("0.06", new string('1', LiveRoutes.MaxValueLength + 1))),
            Is.EqualTo((HttpStatusCode.BadRequest, false)));
        Assert.That(await Post(Change.PadRight(PageServer.MaxBodyBytes + 1)),
            Is.EqualTo((HttpStatusCode.RequestEntityTooLarge, false)));
        Assert.That(await Post(Change, request => request.Headers.TransferEncodingChunked = true),
            Is.EqualTo((HttpStatusCode.RequestEntityTooLarge, false)));
        Assert.That(await Post(Change, request => request.Content = new StringContent(Change)),
            Is.EqualTo((HttpStatusCode.UnsupportedMediaType, false)));
        Assert.That(await Post(Change, request => request.Method = HttpMethod.Put),
            Is.EqualTo((HttpStatusCode.MethodNotAllowed, false)));
    }

    private static Task<(HttpStatusCode Status, bool HasChanged)> Get(
        string path, Action<HttpRequestMessage>? alter = null) => Send(path, request => alter?.Invoke(request));

    private static Task<(HttpStatusCode Status, bool HasChanged)> Post(
        string body, Action<HttpRequestMessage>? alter = null) => Send("live/change", request =>
    {
        request.Method = HttpMethod.Post;
        request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        request.Headers.Add("Origin", request.RequestUri!.GetLeftPart(UriPartial.Authority));
        alter?.Invoke(request);
    });

    private static async Task<(HttpStatusCode Status, bool HasChanged)> Send(
        string path, Action<HttpRequestMessage> prepare)
    {
        using LiveSession session = new();
        session.Load(() => ScenarioFile.Of("s.yaml", Tiny.Text), new Selection(null, null, null));
        long before = session.State.Generation;
        using PageServer server = new(null, new LiveRoutes(session, "s.yaml"), TextWriter.Null);
        using HttpClient client = new(new SocketsHttpHandler { UseProxy = false });
        using HttpRequestMessage request = new(HttpMethod.Get, server.Address + path);
        prepare(request);
        using HttpResponseMessage response = await client.SendAsync(request);
        return (response.StatusCode, session.State.Generation != before);
    }
}
