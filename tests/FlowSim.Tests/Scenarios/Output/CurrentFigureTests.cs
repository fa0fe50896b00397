using System.Xml.Linq;
using SkiaSharp;

namespace FlowSim.Tests.Scenarios;

/// <summary>A figure is drawn again if, and only if, it could differ.</summary>
[Long]
public sealed class CurrentFigureTests
{
    private static readonly DateTime LongAgo = new(2001, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private static readonly string[] Both = ["decides.png", "decides.svg"];

    [Test]
    public void An_unchanged_figure_is_not_drawn_again()
    {
        using Tiny tiny = new();
        Assert.That(Drawn(tiny, "run", "--figures"), Is.SupersetOf(Both));
        Assert.That(Drawn(tiny, "run"), Is.Empty);
        string other = Tiny.Text.Split("scenarios:")[1].Replace("name: tiny", "name: other");
        File.AppendAllText(tiny.Scenario, $" # A comment.{other}");
        Assert.That(Drawn(tiny, "run", "--figures", "--scenario", "tiny"), Is.Empty);
    }

    [TestCase("views: 60", "views: 65")]
    [TestCase("Does it run?", "Does it still run?")]
    [TestCase("name: base", "name: usual")]
    [TestCase("seeds: 1..2", "seeds: 1..3")]
    public void An_edit_gives_the_figure_of_an_empty_folder(string before, string after)
    {
        using Tiny edited = WithFigure(Tiny.Text, "run");
        using Tiny fresh = WithFigure(Tiny.Text.Replace(before, after), "run");
        File.Copy(fresh.Scenario, edited.Scenario, overwrite: true);
        Assert.That(Drawn(edited, "run"), Is.EqualTo(Both));
        Assert.That(edited.DerivedFiles(), Is.EqualTo(fresh.DerivedFiles()));
    }

    [Test]
    public void Another_selection_of_the_same_runs_is_drawn()
    {
        using Tiny tiny = WithFigure(Tiny.Text, "compare");
        Assert.That(Drawn(tiny, "compare"), Is.Empty);
        Assert.That(Drawn(tiny, "compare", "--metrics", "block-rate"), Is.EqualTo(Both));
        Assert.That(Drawn(tiny, "compare", "--metrics", "mean-view-time"), Is.EqualTo(Both));
        Assert.That(Drawn(tiny, "compare", "--metrics", "mean-view-time", "--baseline", "slow"), Is.EqualTo(Both));
        Assert.That(Drawn(tiny, "run", "--seed", "1"), Is.EqualTo(Both));
        Assert.That(Drawn(tiny, "run", "--seed", "2"), Is.EqualTo(Both));
    }

    [TestCase("decides.png"), TestCase("decides.svg")]
    public void A_missing_or_altered_file_is_drawn_again(string name)
    {
        using Tiny tiny = WithFigure(Tiny.Text, "run");
        string path = Path.Combine(tiny.Derived, name);
        byte[] original = File.ReadAllBytes(path), altered = [.. original];
        altered[altered.Length / 2] ^= 1;
        foreach (byte[]? content in (byte[]?[])[null, altered, original[..^1]])
        {
            if (content is null) File.Delete(path);
            else File.WriteAllBytes(path, content);
            Assert.That(Drawn(tiny, "run"), Is.EqualTo(Both));
            Assert.That(File.ReadAllBytes(path), Is.EqualTo(original).AsCollection);
        }
    }

    [TestCase("run", "finality", "compare"), TestCase("compare", "compare", "run")]
    public void Another_commands_figure_stays_only_while_the_scenario_does(string owner, string figure, string other)
    {
        // Sets without a difference have no figure of changes.
        string text = Tiny.Text.Replace("hotstuff-min-timeout: 3s", "epoch: { target-view-time: 1s }");
        using Tiny tiny = new(text);
        string[] files = [$"{figure}.png", $"{figure}.svg"];
        Assert.That(Drawn(tiny, owner, "--figures"), Is.SupersetOf(files));
        Assert.That(Drawn(tiny, other).Intersect(files), Is.Empty);
        File.WriteAllText(tiny.Scenario, text.Replace("views: 60", "views: 65"));
        Assert.That(tiny.Call(other, ["--workers", "1"]).Code, Is.Zero);
        Assert.That(tiny.DerivedFiles().Keys.Intersect([.. files, .. Both]), Is.EquivalentTo(Both));
    }

    [Test]
    public void A_figure_that_was_copied_over_another_is_drawn_again()
    {
        using Tiny tiny = new();
        Drawn(tiny, "run", "--figures");
        File.Copy(Path.Combine(tiny.Derived, "finality.png"), Path.Combine(tiny.Derived, Both[0]), overwrite: true);
        Assert.That(Drawn(tiny, "run"), Is.EqualTo(Both));
    }

    [Test]
    public void A_figure_is_a_valid_file()
    {
        using Tiny tiny = WithFigure(Tiny.Text, "run");
        using SKBitmap png = SKBitmap.Decode(Path.Combine(tiny.Derived, "decides.png"));
        XElement svg = XElement.Load(Path.Combine(tiny.Derived, "decides.svg"));
        Assert.That((png.Width, png.Height), Is.EqualTo(((int)svg.Attribute("width")!, (int)svg.Attribute("height")!)));
    }

    /// <summary>A folder with one figure, as a command updates only those that exist.</summary>
    private static Tiny WithFigure(string text, string verb)
    {
        Tiny tiny = new(text);
        Directory.CreateDirectory(tiny.Derived);
        File.WriteAllText(Path.Combine(tiny.Derived, Both[0]), "");
        Assert.That(Drawn(tiny, verb), Is.EqualTo(Both));
        return tiny;
    }

    /// <summary>The figures' files that a command writes.</summary>
    private static string[] Drawn(Tiny tiny, string verb, params string[] options)
    {
        foreach (string name in Figures()) File.SetLastWriteTimeUtc(Path.Combine(tiny.Derived, name), LongAgo);
        string[] before = Figures();
        (int code, _, string error) = tiny.Call(verb, ["--workers", "1", .. options]);
        Assert.That(code, Is.Zero, error);
        Assert.That(Figures(), Is.SupersetOf(before));
        return [.. Figures().Where(name => File.GetLastWriteTimeUtc(Path.Combine(tiny.Derived, name)) != LongAgo)];

        string[] Figures() =>
            [.. tiny.DerivedFiles().Keys.Where(name => name[^4..] is ".png" or ".svg" && !KeptFiles.IsKept(name))];
    }
}
