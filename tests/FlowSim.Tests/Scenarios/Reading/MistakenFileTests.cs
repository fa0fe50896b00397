using System.Text;
using CsCheck;

namespace FlowSim.Tests.Scenarios;

/// <summary>Files that are wrong, or strange, as a whole.</summary>
public sealed class MistakenFileTests
{
    [TestCase("", "s.yaml:1:1: the file is empty; it must begin with 'format: 2'")]
    [TestCase("# nothing\n", "s.yaml:1:1: the file is empty; it must begin with 'format: 2'")]
    [TestCase("- 1\n",
        "s.yaml:1:1: expected the file, found a list; write the lines 'format: 2' and 'scenarios:' above it")]
    [TestCase("format: 2\nscenarios: []\n---\nformat: 1\n",
        "s.yaml:3:1: a second YAML document starts here; put each document in its own file")]
    [TestCase("format: 2\nscenarios: []\n",
        "s.yaml:2:12: expected a list of at least one scenario, found an empty list")]
    [TestCase("format: 2\n\u0000",
        "s.yaml:2:1: this is not UTF-8 text; save the file as UTF-8 (in a spreadsheet, as 'CSV UTF-8')")]
    public void Files_as_a_whole(string text, string message)
    {
        using Written files = new Written().With("s.yaml", text);
        Assert.That(files.Mistake(), Is.EqualTo(message).NoClip);
    }

    [Test]
    public void Binary_missing_and_directory()
    {
        using Written files = new();
        Assert.That(files.Mistake(), Is.EqualTo("there is no file 's.yaml'"));
        files.With("s.yaml", [(byte)'a', (byte)'\n', (byte)'b', 0xFF, 0xFE]);
        Assert.That(files.Mistake(), Does.StartWith("s.yaml:2:2: this is not UTF-8 text; save the file as UTF-8"));
        System.IO.File.Delete(files.PathOf("s.yaml"));
        System.IO.Directory.CreateDirectory(files.PathOf("s.yaml"));
        Assert.That(files.Mistake(), Is.EqualTo("'s.yaml' is a directory; a file is needed"));
    }

    [Test]
    public void Two_scenarios_of_one_name()
    {
        string second =
            Written.Good[Written.Good.IndexOf("  - name: first", System.StringComparison.Ordinal)..];
        using Written files = new Written().With("s.yaml", $"{Written.Good}\n{second}");
        Assert.That(files.Mistake(),
            Is.EqualTo("s.yaml:26:11: two scenarios are called 'first', the first in line 3; rename one"));
    }

    [Test]
    public void Nesting_without_end_is_refused()
    {
        StringBuilder deep = new();
        deep.Append('[', 100_000);
        using Written files = new Written().With("s.yaml", deep.ToString());
        Assert.That(files.Mistake(), Is.EqualTo("s.yaml:1:31: this is nested too deeply"));
    }

    [TestCase("profile: mainnet-2024", "profile: LONG", "s.yaml:5:14: 'mmm")]
    [TestCase("KI: 0.06", "LONG: 1", "s.yaml:21:22: unknown key 'mmm")]
    [TestCase("uplink: 1Gbps", "uplink: 1LONG", "s.yaml:11:15: 'mmm")]
    [TestCase("metric: mean-view-time", "metric: LONG", "s.yaml:25:19: 'mmm")]
    [Long]
    public void An_endless_word_is_cut(string from, string to, string start)
    {
        string word = new('m', Sizes.Of(100_000, full: 1_000_000));
        using Written files = new Written().With("s.yaml",
            Written.Edited(from, to.Replace("LONG", word, System.StringComparison.Ordinal)));
        Assert.That(files.Mistake(), Does.StartWith(start).And.EndsWith(" …"));
        Assert.That(files.Mistake(), Has.Length.LessThan(1600));
    }

    [Test]
    public void Aliases_of_aliases_cost_nothing()
    {
        StringBuilder bomb = new("format: 2\nscenarios: &a0 [x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 30; i++)
            bomb.Append(CultureInfo.InvariantCulture, $"a{i}: &a{i} [*a{i - 1}, *a{i - 1}, *a{i - 1}, *a{i - 1}]\n");
        using Written files = new Written().With("s.yaml", bomb.ToString());
        Assert.That(files.Mistake(), Does.StartWith("s.yaml:9:15: the aliases in this file copy more than 100,000"));
    }

    [Test, Long]
    public void A_million_aliases_are_refused_before_they_are_read()
    {
        StringBuilder text = new(Written.Good.Replace("- name: first", "- &s\n    name: first",
            System.StringComparison.Ordinal));
        for (int i = 0; i < 1_000_000; i++) text.Append("\n  - *s");
        using Written files = new Written().With("s.yaml", text.ToString());
        Assert.That(files.Mistake(), Does.EndWith("the aliases in this file copy more than 100,000 keys and values"));
    }

    [Test]
    public void A_large_file_is_refused_unread()
    {
        using Written files = new Written().With("s.yaml", new byte[50_000_000]);
        Assert.That(files.Mistake(), Is.EqualTo("'s.yaml' is larger than 16 MiB; no FlowSim input is that large"));
    }

    [TestCase("\r\n", "")]
    [TestCase("\n", "\uFEFF")]
    [TestCase("\r\n", "\uFEFF")]
    public void Line_ends_and_marks_of_other_systems_are_fine(string lineEnd, string mark)
    {
        string text = mark + Written.Good.ReplaceLineEndings(lineEnd);
        Assert.That(Plan.Of(Written.Load(text)), Has.Count.EqualTo(6));
    }

    [Test, Long]
    public void Whatever_is_typed_the_answer_is_a_mistake_or_a_plan()
    {
        string[] pieces = ["\t", "\n", " ", "-", "- ", "? ", ": ", "[", "]", "{", "}", "&a", "*a", "!", "!!x ",
            "|", ">", "'", "\"", "#", "%", "@", "`", ",", "0", "-1", "1e999", "\\", "\0", "\u2028", "😀", "---\n",
            "...\n", "<<: "];
        const string Text = Written.Good + "\n    set-config:\n"
            + "      - { at: 5s, over: 2s, of: { share: 30% }, values: { cruise-ctl-max-view-duration: 700ms } }";
        Assert.That(Plan.Of(Written.Load(Text)), Is.Not.Empty);
        Gen<int> piece = Gen.Int[0, pieces.Length - 1];
        Gen.Select(Gen.Int[0, Text.Length], Gen.Int[0, 4], piece, piece)
            .Sample((at, cut, first, second) =>
            {
                int end = System.Math.Min(Text.Length, at + cut);
                try
                {
                    Plan.Of(Written.Load(Text[..at] + pieces[first] + pieces[second] + Text[end..]));
                }
                catch (ScenarioException mistake)
                {
                    return !mistake.Message.Contains('\n', System.StringComparison.Ordinal);
                }

                return true;
            }, iter: Sizes.Of(500, full: 3000));
    }
}
