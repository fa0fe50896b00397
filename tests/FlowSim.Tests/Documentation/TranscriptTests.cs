namespace FlowSim.Tests.Documentation;

/// <summary>A quotation survives only if it is right, and an update keeps what the page omits.</summary>
public sealed class TranscriptTests
{
    private static readonly string[] Output =
        ["study", "", "median 2.9 s", "p99 8.1 s", "timeouts 244", "", "drawback: none", "report: a.html"];

    [TestCase("…|median 2.9 s|p99 8.1 s|…|report: a.html")]
    [TestCase("study||median 2.9 s|…")]
    public void A_right_quotation_is_unchanged(string quoted) => Assert.That(Requote(quoted), Is.EqualTo(quoted));

    [TestCase("…|median 3.0 s|p99 8.1 s|…|report: a.html", "…|median 2.9 s|p99 8.1 s|…|report: a.html")]
    [TestCase("median 2.9 s|timeouts 244|…", "median 2.9 s|p99 8.1 s|timeouts 244|…")]
    [TestCase("median 2.9 s|p90 5 s|p99 8.1 s|…", "median 2.9 s|p99 8.1 s|…")]
    [TestCase("timeouts 244|…|?", "timeouts 244|…||drawback: none|report: a.html")]
    [TestCase("report: a.html|…|study", "report: a.html|…")]
    public void A_wrong_quotation_is_cut_again(string quoted, string expected) =>
        Assert.That(Requote(quoted), Is.EqualTo(expected));

    private static string Requote(string quoted) => string.Join('|', Transcript.Requote(quoted.Split('|'), Output));
}
