using System.Text;

namespace FlowSim.Tests.Analysis;

/// <summary>A sheet keeps what users wrote as text.</summary>
public sealed class SheetTests
{
    private const string Hostile = "<b>x</b> | *y*";

    private static readonly Sheet Some = new(Hostile, Hostile,
        [
            new SheetPart(Hostile, Hostile) { Points = [(Hostile, Hostile)], Table = [[Hostile, "b"], [Hostile, "d"]] },
            new SheetPart("Alone", "") { IsSimulated = true },
        ], [Hostile])
    {
        Facts = [(Hostile, Hostile)],
    };

    [Test]
    public void In_html()
    {
        using MemoryStream stream = new();
        SheetHtml.Write(stream, Some);
        string page = Encoding.UTF8.GetString(stream.ToArray());
        Assert.That(page, Does.Contain("<h1>&lt;b&gt;x&lt;/b&gt; | *y*</h1>").And.Not.Contain("<b>x"));
        Assert.That(page, Does.Contain("<th scope=\"col\">b</th>").And.Contain("<td>d</td>"));
        Assert.That(page, Does.Contain("default-src 'none'; style-src 'sha256-").And.Not.Contain("{{"));
        Assert.That(page, Does.Not.Contain("<p></p>"));
    }

    [Test]
    public void In_steps_that_are_numbered_throughout()
    {
        SheetPart part = new("Q", "") { Steps = [new(Hostile, Hostile, Hostile, "a > b", Hostile, Hostile)] };
        using MemoryStream stream = new();
        using StringWriter text = new();
        SheetHtml.Write(stream, Some with { Parts = [part, part] });
        SheetText.Write(text, Some with { Parts = [part, part] });
        Assert.That(Encoding.UTF8.GetString(stream.ToArray()),
            Does.Contain("<ol start=\"2\">").And.Not.Contain("<b>x"));
        Assert.That(text.ToString(), Does.Contain("\n2. ").And.Contain("`a > b`").And.Not.Contain("<b>x"));
    }

    [Test]
    public void In_markdown()
    {
        using StringWriter text = new();
        SheetText.Write(text, Some);
        const string kept = @"\<b\>x\</b\> \| \*y\*";
        Assert.That(text.ToString(), Is.EqualTo($"""
            # {kept}

            {kept}

            - **{kept}:** {kept}

            **{kept}** {kept}

            | {kept} | b |
            |---|---|
            | {kept} | d |

            - **{kept}.** {kept}

            **Alone (simulated)**

            - {kept}

            """.ReplaceLineEndings("\n")));
    }
}
