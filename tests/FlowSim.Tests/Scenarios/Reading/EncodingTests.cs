using System.Text;
using FlowSim.Tests.Calibration;

namespace FlowSim.Tests.Scenarios;

/// <summary>Bytes become the text that was saved, or an error that says how to save it.</summary>
public sealed class EncodingTests
{
    private const string Text = "id,role,operator\na,consensus,Müller\n";

    private static readonly string[] Marked = ["utf-8", "utf-16", "utf-16BE", "utf-32"];

    [TestCaseSource(nameof(Marked))]
    public void A_byte_order_mark_names_the_encoding(string encoding) =>
        Assert.That(InputFile.Of("n.csv", WithMark(encoding, Text)).Text, Is.EqualTo(Text));

    [Test]
    public void A_code_page_is_refused_also_after_the_mark_of_UTF8([Values] bool hasMark) => Assert.That(
        ErrorIn([.. hasMark ? Encoding.UTF8.Preamble : [], .. Encoding.Latin1.GetBytes(Text)]),
        Does.StartWith("n.csv:2:14: this is not UTF-8 text; save the file as UTF-8"));

    [Test]
    public void A_file_that_ends_within_a_letter_is_refused() =>
        Assert.That(ErrorIn(Encoding.UTF8.GetBytes("Café")[..^1]), Does.StartWith("n.csv:1:4: this is not UTF-8"));

    [Test]
    public void UTF16_without_a_mark_and_a_workbook_are_refused()
    {
        Assert.That(ErrorIn(Encoding.Unicode.GetBytes("id,role\n")), Does.Contain("save the file as UTF-8"));
        Assert.That(ErrorIn([(byte)'P', (byte)'K', 3, 4, 20, 0, 6, 0, 0xB5]), Does.Contain("as 'CSV UTF-8'"));
    }

    [Test]
    public void A_log_loses_its_last_line_only_if_that_has_no_line_break(
        [ValueSource(nameof(Marked))] string encoding, [Values("\n", "\r\n", "\r")] string lineBreak)
    {
        string log = "height,seconds\n1,10.25\n2,11.25\n3,12".ReplaceLineEndings(lineBreak);
        Assert.That(FitRun.Read([WithMark(encoding, log + lineBreak)]).Chain.UsableCount, Is.EqualTo(3));
        Assert.That(FitRun.Read([WithMark(encoding, log)]).Chain.UsableCount, Is.EqualTo(2));
    }

    [TestCaseSource(nameof(Marked))]
    public void A_mark_is_no_part_of_JSON(string encoding)
    {
        MeasuredData data = FitRun.Read([WithMark(encoding, HeaderTests.Rest([1, 2, 3]))]);
        Assert.That(data.Chain.UsableCount, Is.EqualTo(3));
        Assert.That(data.Use.Ignored, Is.Empty);
    }

    private static byte[] WithMark(string name, string text)
    {
        var encoding = Encoding.GetEncoding(name);
        return [.. encoding.Preamble, .. encoding.GetBytes(text)];
    }

    private static string ErrorIn(byte[] bytes) =>
        Assert.Throws<ScenarioException>(() => InputFile.Of("n.csv", bytes))!.Message;
}
