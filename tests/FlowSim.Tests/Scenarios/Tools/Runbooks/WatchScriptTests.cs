using System.Threading.Tasks;

namespace FlowSim.Tests.Scenarios;

/// <summary>The runbook's script succeeds only on a height that it has read, whatever the endpoint does.</summary>
[Platform("Linux,MacOsX")]
public sealed class WatchScriptTests
{
    private const string Finalized = "consensus_compliance_finalized_height";
    private const string Sealed = "consensus_compliance_sealed_height";
    private const string Hangs = "hangs", Fails = "fails", Breaks = "breaks off";

    [TestCase("finalized", Finalized)]
    [TestCase("sealed", Sealed)]
    [TestCase("executed", "execution_runtime_last_executed_block_height{node=\"a b\"}")]
    public async Task It_waits_for_the_exact_height(string kind, string metric) => Assert.That(
        await Run($"{kind} 152000000", $"{Finalized}_total 9e+09\n{metric} 1.51999999e+08", $"{metric} 1.52e+08"),
        Is.EqualTo((0, 2, $"{kind} height: 151999999 of 152000000\n{kind} height: 152000000 of 152000000\n")));

    [Test]
    [Long]
    public async Task It_outlasts_an_endpoint_that_fails_or_hangs()
    {
        // The good answer repeats, as a busy machine may miss the script's timeout.
        (int code, _, string output) = await Run("finalized 7",
            [Fails, Hangs, Breaks, $"{Finalized} +Inf", .. Enumerable.Repeat($"# {Finalized} 9\n{Finalized} 8", 50)]);
        Assert.That((code, output), Is.EqualTo((0, "finalized height: 8 of 7\n")));
    }

    [TestCase($"{Finalized} 1.52000025e+08\n{Sealed} 1.52e+08", 0, "25 blocks")]
    [TestCase($"{Finalized} 1.52000026e+08\n{Sealed} 1.52e+08", 1, "26 blocks .* ABOVE")]
    [TestCase($"{Finalized} 0\n{Sealed} 0", 1, "^$")]
    [TestCase($"{Finalized} 9\n{Sealed} 8\n{Sealed} 7", 1, "^$")]
    [TestCase($"{Finalized} 9", 1, "^$")]
    [TestCase(Fails, 1, "^$")]
    public async Task The_lag_passes_only_if_it_is_known_and_low(string answer, int code, string output)
    {
        (int Code, int Requests, string Output) found = await Run("lag 25", $"{Finalized} 2\n{Sealed} 1", answer);
        Assert.That((found.Code, found.Requests), Is.EqualTo((code, 2)));
        Assert.That(found.Output, Does.Match(output));
    }

    [Test]
    public async Task The_lag_of_a_node_that_hangs_is_unknown() => Assert.That(
        await Run("lag 25", [.. Enumerable.Repeat($"{Finalized} 9\n{Sealed} 8", 20)]), Is.EqualTo((1, 11, "")));

    [TestCase("finalized HEIGHT"), TestCase("sealed 1500-1"), TestCase("final 5"), TestCase("sealed")]
    public async Task A_blank_or_a_typo_restarts_nothing(string arguments) =>
        Assert.That(await Run(arguments, $"{Finalized} 9"), Is.EqualTo((2, 0, "")));

    /// <summary>Runs the script against an endpoint that gives these answers in turn.</summary>
    private static async Task<(int Code, int Requests, string Output)> Run(string arguments, params string[] answers)
    {
        int requests = 0;
        (int code, string output) = await MockNode.Run(NodeScripts.WatchScript, $"metrics {arguments}",
            _ => requests < answers.Length ? Response(answers[requests++]) : null,
            Array.Exists(answers, answer => answer is Hangs) ? "" : "600");
        return (code, requests, output);
    }

    private static string Response(string answer) => answer switch
    {
        Hangs => "",
        Fails => MockNode.Response($"{Finalized} 9\n{Sealed} 9\n", status: 500),
        Breaks => MockNode.Response($"{Finalized} 9\n{Sealed} 9\n", missing: 1),
        _ => MockNode.Response($"{answer}\n"),
    };
}
