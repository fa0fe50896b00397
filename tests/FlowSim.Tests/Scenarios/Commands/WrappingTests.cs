namespace FlowSim.Tests.Scenarios;

/// <summary>A terminal gets wrapped prose, and whole lines of whatever users copy.</summary>
public sealed class WrappingTests
{
    private const int Columns = 60;

    [TestCase("To accept it: ", "flowsim check 'my file.yaml' --accept \"a good reason\"", "")]
    [TestCase("  repeat:  ", "dotnet run rule.cs -- run rule.yaml --seed 1 --fresh", "")]
    [TestCase("Name another file, as in ", "'flowsim new compare mine.yaml'", ", and try again.")]
    [TestCase("  flags: ", "--hotstuff-min-timeout=2s --cruise-ctl-enabled=true", "")]
    [TestCase("Results: ", "my own results/of the first study/tiny", " (data: all-runs.csv)")]
    [TestCase("", "| a row | of a table | that is far too wide |", "")]
    [TestCase("", "a row   of a table   that is far too wide", "")]
    [TestCase("", "\r1/200 runs of scenario 1/3, about 20 s left", "")]
    public void What_users_copy_stays_whole(string before, string copied, string after)
    {
        using StringWriter terminal = new();
        using ProseWriter writer = new(terminal, 30);
        writer.Write($"{before}{copied}{after}\n");
        writer.Write("This sentence is too long ");
        writer.Write("for one line.\n");
        Assert.That(terminal.ToString(), Does.Contain(copied).And.EndWith("is too long for\n  one line.\n"));
    }

    [TestCase("plan FILE"), TestCase("explain FILE 20 --set base --seed 1 --out OUT")]
    [TestCase("explain FILE --set base --seed 1 --out OUT")]
    public void A_terminal_gets_the_words_of_a_pipe_within_its_width(string command)
    {
        using Tiny tiny = new(Tiny.Text + "\n    faults: [{ crash: { role: consensus, count: 2 }, during: 5s..25s }]");
        (string pipe, string terminal) = (Output(tiny, command, null), Output(tiny, command, Columns));
        Assert.That(WordsOf(terminal), Is.EqualTo(WordsOf(pipe)));
        Assert.That(TooWide(pipe), Is.Not.Empty);
        Assert.That(TooWide(terminal), Is.Empty);

        static string[] WordsOf(string text) => text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);

        static IEnumerable<string> TooWide(string text) => text.Split('\n').Where(line => line.Length > Columns
            && WordsOf(line) is [not ("flowsim" or ['-', '-', ..]), _, ..]);
    }

    [TestCase("schema"), TestCase("completion bash"), TestCase("plan FILE --expand")]
    [TestCase("run FILE --json --workers 1 --out OUT"), TestCase("shards slurm FILE --parts 2 --out OUT")]
    public void Data_is_never_wrapped(string command)
    {
        using Tiny tiny = new();
        Assert.That(Output(tiny, command, Columns), Is.EqualTo(Output(tiny, command, null)));
    }

    private static string Output(Tiny tiny, string command, int? columns)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        string[] words = [.. command.Split(' ')
            .Select(word => word switch { "FILE" => tiny.Scenario, "OUT" => tiny.Results, _ => word })];
        Assert.That(CommandLine.Run(words, output, error, columns), Is.Zero, error.ToString());
        return output.ToString();
    }
}
