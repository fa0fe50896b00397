using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Calibration;

/// <summary>The verb <c>relive</c> on the headers of simulated days in which some nodes were away.</summary>
public sealed class ReliveTests
{
    /// <summary>Ten consensus nodes for half an hour.</summary>
    private const string Days = """
        format: 2
        scenarios:
          - name: real
            question: What happened here?
            profile: mainnet-2024
            nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
            duration: { time: 30m }
            faults:
              - { crash: { nodes: [consensus-003] }, during: 5m..10m }
              - { crash: { nodes: [consensus-003, consensus-007] }, during: 15m..18m }
              - { crash: { role: consensus, count: 5 }, during: 20m..21m }
              - { slow-link: { extra: 300ms }, from: { nodes: [consensus-005] }, during: 0s.. }
            seeds: [5]
            sets: [ { name: shipped } ]
        """;

    /// <summary>A node that is away for some minutes is found to within half a minute, also beside another one. So are
    /// the minute without blocks, and the leader that is always late.</summary>
    [Test]
    public void Hidden_absences_are_found_and_played_again()
    {
        using Written files = new Written().With("s.yaml", Days);
        string headers = files.PathOf("real.csv");
        Assert.That(Run(files, "replay", files.PathOf("s.yaml"), "--headers", headers).Code, Is.EqualTo(ExitCode.Ok));
        (int code, string output, string error) = Run(files, "relive", headers, "--seeds", "1", "--workers", "1",
            "--flags", "--hotstuff-min-timeout=1500ms");
        error = Regex.Replace(error, ".* have no (operator|region).*\n", "");
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        string written = File.ReadAllText(files.PathOf("results/real-relived.yaml"));
        (string What, int From, int Until)[] found = [.. Regex.Matches(written,
            @"- \{ [\w-]+: .*?(consensus-\d+|count: \d+).*during: (\d+)s\.\.(\d*)").Select(fault => (
                fault.Groups[1].Value, int.Parse(fault.Groups[2].Value, CultureInfo.InvariantCulture),
                int.TryParse(fault.Groups[3].Value, CultureInfo.InvariantCulture, out int until) ? until : 0))];
        (string, int, int)[] hidden =
        [
            ("consensus-003", 300, 600), ("consensus-007", 900, 1080), ("consensus-003", 900, 1080),
            ("count: 4", 1200, 1260), ("consensus-005", 0, 0),
        ];
        Assert.That(found.Select(one => one.What), Is.EqualTo(hidden.Select(one => one.Item1)), written);
        foreach (((_, int from, int until), (_, int began, int ended)) in found.Zip(hidden))
            Assert.That(Math.Max(Math.Abs(from - began), Math.Abs(until - ended)), Is.LessThan(30), written);
        Assert.That(output, Does.Match(@" recorded .*\n  Blocks per second \D+\d"));

        // The file runs as it is.
        Assert.That(Run(files, "run", files.PathOf("results/real-relived.yaml")).Output, Does.Contain(
            "0 runs simulated, 2 cached"));
    }

    [TestCase("height,timestamp\n1,0.8\n", "relive needs 100 or more block headers, better a day's; the input has 1")]
    [TestCase("height,timestamp\n*", "0.csv:2:1: this header has no view or no proposer, which relive needs to find "
        + "offline nodes; fetch headers from the gRPC API, which has both")]
    public void Headers_that_do_not_tell_are_refused(string text, string why)
    {
        using Written files = new();
        string rows = string.Concat(
            Enumerable.Range(1, 100).Select(i => FormattableString.Invariant($"{i},{0.8 * i}\n")));
        files.With("0.csv", text.Replace("*", rows, StringComparison.Ordinal));
        (int code, _, string error) = Run(files, "relive", files.PathOf("0.csv"));
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.EndWith(why + "\n"));
        Assert.That(Directory.Exists(files.PathOf("results")), Is.False, "nothing was written");
    }

    /// <summary>A stretch without headers is no time in which a network stood still.</summary>
    [Test]
    public void Missing_headers_are_left_out_of_all_figures()
    {
        using Written files = new Written().With("gap.csv", Headers(0.8, [.. Range(1, 150), .. Range(1001, 300)]));
        (int code, string output, string error) = Run(files, "relive", files.PathOf("gap.csv"), "--seeds", "1");
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        Assert.That(error, Does.StartWith("note: 850 headers are missing between heights 1 and 1300, the first at "
            + "151. Only the longest complete stretch is simulated, heights 1001 to 1300. To simulate 1 to 150 too, "
            + "pass each as its own file\n"));
        Assert.That(output, Does.StartWith(
            "4 min of 17 min (headers are missing): 300 blocks by 10 nodes, 0.0 lost views per 1,000, 0 "));
        Assert.That(output, Does.Contain("Ignored:\n  150 headers outside the longest complete stretch\n"));
        Assert.That(output, Does.Contain("\nAnswer\n  The simulation matches the recorded block rate"));
    }

    [Test]
    public void Headers_with_gaps_everywhere_are_refused()
    {
        using Written files = new Written().With(
            "tenth.csv", Headers(0.8, [.. Range(0, 200).Select(height => 1 + 10 * height)]));
        (int code, _, string error) = Run(files, "relive", files.PathOf("tenth.csv"));
        Assert.That((code, error), Is.EqualTo((ExitCode.BadInput, "1,791 headers are missing between heights 1 and "
            + "1991, the first at 2; relive needs 100 in a row, but the longest stretch has 1; fetch the rest\n")));
    }

    /// <summary>Views of 2.4 s are more than the controller of the simulated days asks for.</summary>
    [Test, Long]
    public void Days_that_do_not_fit_are_called_so()
    {
        using Written files = new Written().With("slow.csv", Headers(2.4, Range(1, 300)));
        string output = Run(files, "relive", files.PathOf("slow.csv"), "--seeds", "1",
            "--flags", "--hotstuff-min-timeout=1500ms").Output;
        Assert.That(Answers.Wording.Flat(output), Does.Match(
            @"not match the recorded period in blocks per second: 0\.41\d recorded, \d\.\d{3} "
            + @"simulated.*\. So the effect of the other flags is unreliable"));
        Assert.That(Regex.Matches(output, "(?m)^(Answer|Assumed|Next|Details)")
            .Select(part => part.Value), Is.EqualTo(["Answer", "Assumed", "Next"]));
        Assert.That(File.ReadAllText(files.PathOf("results/slow-relived/relive.html")),
            Does.Contain("<p>The effect of the other flags is unreliable"));
    }

    [Test]
    public void Regions_in_the_node_list_stay_and_are_used()
    {
        using Written files = new Written().With("real.csv", Headers(0.8, Range(1, 200)));
        string list = files.PathOf("results/real-relived-nodes.csv");
        Assert.That(Relive().Error, Does.Contain("10 of its 10 nodes have no region"));
        string edited = File.ReadAllText(list).Replace("n3,consensus,100,,", "n3,consensus,100,eu-west-1,me",
            StringComparison.Ordinal);
        File.WriteAllText(list, edited);
        Assert.That(Relive().Error, Does.StartWith($"note: {list} was edited, and is used as it is\n")
            .And.Contain("9 of its 10 nodes have no region"));
        Assert.That(File.ReadAllText(list), Is.EqualTo(edited));

        File.WriteAllText(list, edited.Replace("n4,consensus,100,,\n", "", StringComparison.Ordinal));
        Assert.That(Relive(), Is.EqualTo((ExitCode.BadInput, "", $"{list}: this edited list lacks 1 proposer, such "
            + "as n4; add them as consensus nodes, or delete the file to regenerate it\n")));

        (int Code, string Output, string Error) Relive() =>
            Run(files, "relive", files.PathOf("real.csv"), "--seeds", "1");
    }

    [Test]
    public void Proposers_and_file_names_stay_text()
    {
        const string Name = "day #1, [b]";
        using Written files = new Written().With($"{Name}.csv", Headers(0.8, Range(1, 200))
            .Replace(",n1\n", ",=1+1\n", StringComparison.Ordinal).Replace(",n2\n", ",@11\n", StringComparison.Ordinal)
            .Replace(",n3\n", ",\"a, b\"\n", StringComparison.Ordinal) + "201,160.8,201,\"n");
        (int code, string output, string error) = Run(files, "relive", files.PathOf($"{Name}.csv"), "--seeds", "1");
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        Assert.That(error, Does.Contain("'=1+1' to node-11 and '@11' to node-11-2"));
        Assert.That(output, Does.Contain("200 blocks by 10 nodes").And.Contain(":202:1: the file ends within"));
        Assert.That(File.ReadAllText(files.PathOf($"results/{Name}-relived-nodes.csv")),
            Does.Contain("\n\"a, b\",consensus").And.Contain("\nnode-11,consensus"));
    }

    private static int[] Range(int first, int count) => [.. Enumerable.Range(first, count)];

    /// <summary>Headers of ten nodes that lead in turn and miss nothing.</summary>
    private static string Headers(double viewSeconds, int[] heights) => "height,timestamp,view,proposer\n"
        + string.Concat(heights.Select(height => FormattableString.Invariant(
            $"{height},{viewSeconds * height:F3},{height},n{height % 10}\n")));

    private static (int Code, string Output, string Error) Run(Written files, params string[] words)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run([.. words, "--out", files.PathOf("results")], output, error);
        return (code, output.ToString(), error.ToString());
    }
}
