using System.Net;
using System.Text;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>
/// HTTP routes of the live page. No request names a file: a change is a control name and a short text.
/// </summary>
/// <param name="fileName">The name of the user's file.</param>
internal sealed class LiveRoutes(LiveSession session, string fileName)
{
    public const int MaxValueLength = 200;

    private const string ContentSecurityPolicy =
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
        + "frame-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static readonly TimeSpan PollTimeout = TimeSpan.FromSeconds(20);

    /// <summary>The response to a GET request; null for another path.</summary>
    public async Task<PageResponse?> Get(string path, Func<string, string?> query) => path switch
    {
        "" => new PageResponse(PageResponse.Html, Resource("live.html")) { Policy = ContentSecurityPolicy },
        "live/live.js" => new PageResponse("text/javascript", Resource("live.js")),
        "live/controls.js" => new PageResponse("text/javascript", ResultPage.Controls.Script),
        "live/live.css" =>
            new PageResponse("text/css", ResultPage.Theme + ResultPage.Controls.Style + Resource("live.css")),
        "live/frame" => ReportResponse(fileName, []),
        "live/report" => session.State is { HasFinalResult: true, Screen: { } screen } state
            ? ReportResponse(state.Scenario!.FileName, screen.Blocks)
            : PageResponse.Refused(HttpStatusCode.Conflict, "the results are not final"),
        "live/state" => await Poll(ParseRevision(query("after")), ParseRevision(query("drawn"))).ConfigureAwait(false),
        // While the user's file is broken, this serves the draft of the file's last valid version.
        "live/scenario" => session.State is { ControlError: null, Draft: { } draft }
            ? new PageResponse("application/yaml", draft.Text)
            : PageResponse.Refused(HttpStatusCode.Conflict, "a value is invalid"),
        _ => null,
    };

    /// <summary>Carries out a change: <c>{ "action": "set", "name": "KI", "value": "0.06" }</c>.</summary>
    /// <returns>The generation that includes the change.</returns>
    public PageResponse Post(byte[] body)
    {
        if (ParseFields(body) is not { } fields)
            return PageResponse.Refused(HttpStatusCode.BadRequest, "expected a JSON object with 'action', 'name' and "
                + $"'value', each one line of at most {MaxValueLength} characters");
        string name = fields.GetValueOrDefault("name", "");
        Action? change = fields.GetValueOrDefault("action") switch
        {
            "set" => () => session.Set(name, fields.GetValueOrDefault("value", "")),
            "select" => () => session.Select(name),
            "start-at" => () => session.StartAt(name),
            "unpin" => () => session.Unpin(name),
            "resume" => () => session.Resume(name),
            "undo" => session.Undo,
            "pin" => session.Pin,
            "reset" => session.Reset,
            "confirm" => session.Confirm,
            _ => null,
        };
        if (change is null) return PageResponse.Refused(HttpStatusCode.BadRequest, "there is no such action");
        try
        {
            change();
            return new PageResponse(PageResponse.Json, session.State.Generation.ToString(CultureInfo.InvariantCulture));
        }
        catch (ScenarioException refused)
        {
            return PageResponse.Refused(HttpStatusCode.Conflict, refused.Message);
        }
    }

    /// <summary>The fields of a change; null if the body has unknown, repeated or long ones, or control
    /// characters.</summary>
    private static Dictionary<string, string>? ParseFields(byte[] body)
    {
        try
        {
            using var json = JsonDocument.Parse(body);
            Dictionary<string, string> fields = [];
            foreach (JsonProperty field in json.RootElement.EnumerateObject())
            {
                if (field.Name is not ("action" or "name" or "value")
                    || field.Value.GetString() is not { Length: <= MaxValueLength } text
                    || text.Any(ScenarioException.AffectsDisplay) || !fields.TryAdd(field.Name, text)) return null;
            }

            return fields;
        }
        catch (Exception invalid) when (invalid is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Long poll: returns the state once it differs from the browser's revision, or after a timeout.</summary>
    private async Task<PageResponse> Poll(long knownRevision, long drawnRevision)
    {
        using CancellationTokenSource timeout = new(PollTimeout);
        await ((Task)session.WaitFor(state => state.Revision != knownRevision, timeout.Token))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return new PageResponse(PageResponse.Json, LiveJson.Serialize(session.State, drawnRevision));
    }

    private static PageResponse ReportResponse(string file, PageBlock[] blocks)
    {
        using MemoryStream page = new();
        ResultPage.Write(page, file, Build.Name, blocks);
        return new PageResponse(PageResponse.Html, Encoding.UTF8.GetString(page.ToArray()));
    }

    private static long ParseRevision(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number) ? number : -1;

    private static string Resource(string name) => InputFile.BuiltIn("Watching", name, typeof(LiveRoutes)).Text;
}
