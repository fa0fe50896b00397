using System.Text.Json;

namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>sensitivity</c>, and worlds that challenge a verdict, as their user meets them.</summary>
public sealed class SensitivityCommandTests
{
    /// <summary>With views of 0.8 s some nodes give up at 1,045 ms; with views of 0.2 s none does.</summary>
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Does a longer timeout spare timeouts?
            profile: testnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 60, target-view-time: 800ms }
            seeds: 1..8
            duration: { epochs: 1 }
            warmup-views: 5
            decides: [local-timeouts]
            assumed:
              - name: distance
                because: nobody says where nodes are
                instead:
                  - { name: far, network: { placement: { us-east-1: 1, ap-southeast-1: 1, sa-east-1: 1 } } }
              - name: pace
                because: it may change
                instead: [ { name: 200ms, epoch: { target-view-time: 200ms } } ]
            sets:
              - name: base
              - name: slow
                hotstuff-min-timeout: 3s
        """;

    [Test]
    [Category(Wording.Category)]
    public void It_says_what_the_answer_depends_on_and_what_reverses_it()
    {
        using Tiny tiny = new(Text);
        (int code, string output, string error) = tiny.Call("sensitivity", "--workers", "1");
        JsonElement answer = tiny.Result().GetProperty("sensitivity").All("answers").Single();
        using (Assert.EnterMultipleScope())
        {
            Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed), "an assumption reverses the verdict");
            Assert.That(error, Is.EqualTo(tiny.Result().All("problems").Single().Text("detail") + "\n"));
            Assert.That(answer.Text("mostInfluential"), Is.EqualTo("pace"));
            Assert.That(answer.All("variants").Select(one => (one.Text("name"), one.Text("verdict"),
                    one.GetProperty("reverses").GetBoolean())),
                Is.EqualTo(new[] { ("pace=200ms", "identical", true), ("distance=far", "better", false) }));
            Assert.That(tiny.DerivedFiles().Keys,
                Is.EqualTo(["all-runs.csv", "estimates.csv", "result.json", "sensitivity.csv", "sensitivity.md"]));
            Assert.That(File.ReadLines(Path.Combine(tiny.Derived, "sensitivity.csv")).Count(), Is.EqualTo(4));
            Wording.Matches("sensitivity.txt",
                Wording.Of(output[output.IndexOf("tiny: Does", StringComparison.Ordinal)..]));
        }

        string[] files = [.. tiny.DerivedFiles().Values];
        Assert.That(tiny.Call("sensitivity").Output, Does.Not.Match("[1-9][0-9]* runs? simulated"), "all are cached");
        Assert.That(tiny.DerivedFiles().Values, Is.EqualTo(files));
    }

    [Test]
    public void A_verdict_that_turns_in_a_challenging_world_says_so()
    {
        using Tiny tiny = new(Text + "\n    challenge: [pace=200ms, distance=far]\n");
        (int code, _, string error) = tiny.Call("compare", "--workers", "1");
        JsonElement problem = tiny.Result().All("problems").Single();
        Assert.That((code, problem.Text("kind")), Is.EqualTo((ExitCode.ExpectationMissed, "verdict-reversed")));
        Assert.That(error, Is.EqualTo(problem.Text("detail") + "\n").And.Contain("pace=200ms"));
        (code, _, string same) = tiny.Run();
        Assert.That((code, same), Is.EqualTo((ExitCode.ExpectationMissed, error)), "run says the same");
    }

    [Test]
    public void There_must_be_something_to_vary()
    {
        int from = Text.IndexOf("    assumed:", StringComparison.Ordinal);
        int to = Text.IndexOf("    sets:", StringComparison.Ordinal);
        using Tiny none = new(Text[..from] + Text[to..]);
        Assert.That(none.Call("sensitivity"), Is.EqualTo((ExitCode.BadInput, "",
            "scenario tiny: neither it nor its profile lists model assumptions; add them under 'assumed'\n")));
    }
}
