using System.Text;

namespace FlowSim.Tests.Scenarios;

/// <summary>Every cell of a CSV table has the text and the position that it was written with.</summary>
public sealed class CsvLinesTests
{
    private static readonly (string Written, string Read)[] Cells =
    [
        ("a", "a"), ("b  c", "b  c"), ("1.5", "1.5"), ("Müller", "Müller"), ("5\" disk", "5\" disk"),
        ("\"Big\" Corp", "\"Big\" Corp"), ("**bold**", "bold"), ("\"q\"", "q"), ("\"a,b;c\td\"", "a,b;c d"),
        ("\"a \"\"b\"\", c\"", "a \"b\", c"), ("\"two\nlines\"", "two lines"), ("\"a\n# b\"", "a # b"),
    ];

    /// <summary>The first table is longer than the parser's buffer.</summary>
    [Test]
    public void Random_tables_are_read_as_written()
    {
        for (int seed = 0; seed < Sizes.Of(200, full: 5_000); seed++)
        {
            Random random = new(seed);
            char separator = ",;\t"[seed % 3];
            (string text, List<YamlScalar> cells) = Table(random, separator, seed == 0 ? 1_000 : random.Next(1, 6));
            InputFile file = new("t.csv", [], text);
            Assert.That(new CsvLines(file, separator, []).Read().SelectMany(line => line.Item2), Is.EqualTo(cells),
                $"seed {seed}:\n{text}");
        }
    }

    [TestCase("# disks,\"5\na,\"b\"\n")]
    [TestCase("x,\"y\" # disks,\"5\na,\"b\"\n")]
    public void A_quote_in_a_comment_does_not_swallow_the_next_row(string text) => Assert.That(
        TableText.Read(new InputFile("t.csv", [], text)).Rows[1].Select(cell => (cell.At.Line, cell.Text)),
        Is.EqualTo([(2, "a"), (2, "b")]));

    private static (string Text, List<YamlScalar> Cells) Table(Random random, char separator, int rows)
    {
        StringBuilder text = new();
        List<YamlScalar> cells = [];
        int line = 1;
        for (int row = 0; row < rows; row++)
        {
            string written = "";
            for (int left = random.Next(1, 5); left > 0; left--)
            {
                (string cell, string read) = Cells[random.Next(Cells.Length)];
                written += new string(' ', random.Next(2));
                SourcePosition at = new("t.csv", line + written.Count('\n'),
                    written.Length - written.LastIndexOf('\n'));
                cells.Add(new YamlScalar(at, read, IsQuoted: cell.EndsWith('"')));
                written += cell + (left > 1 ? $"{separator}" : random.Next(4) == 0 ? " # note\n" : "\n");
            }

            text.Append(written);
            line += written.Count('\n');
        }

        return (text.ToString(), cells);
    }
}
