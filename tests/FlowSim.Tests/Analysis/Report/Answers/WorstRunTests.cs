using System.Text.RegularExpressions;
using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>"See why" and <c>explain</c> agree on the worst run, and the charts of a sweep tell its sets apart.
/// </summary>
public sealed class WorstRunTests
{
    [Test, Long]
    public void A_sweep_points_to_a_run_that_diverged_and_gives_each_set_a_colour()
    {
        using Tiny tiny = new(Answered.Case("backup-sweep"));
        var answer = Answered.Of(tiny);
        Assert.That(answer.Table.RowOf("wrong-rules").Cells.Select(cell => cell.Severity > 0),
            Is.EqualTo([true, false]), "a milder warning is about the other set");
        Assert.That(AgreedRun(tiny, answer), Does.Contain("--set 4m "));

        Assert.That(answer.Result.Charts().Latency!.Conditions[0].Lines.DistinctBy(line => line.Pen.Colour),
            Has.Exactly(2).Items);
    }

    [Test]
    public void The_longest_stall_is_chosen_under_any_condition()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Which stalls?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
                seeds: 1..3
                duration: 150s
                sets: [ { name: a }, { name: b, hotstuff-min-timeout: 2s } ]
                conditions:
                  - { name: brief, faults: [ { crash: { role: consensus, count: 2 }, during: 10s..80s } ] }
                  - { name: long, faults: [ { crash: { role: consensus, count: 2 }, during: 10s..110s } ] }
            """);
        Assert.That(AgreedRun(tiny, Answered.Of(tiny)), Does.StartWith("--scenario tiny@long "));
    }

    /// <summary>The next command's options, which must select the run that a bare <c>explain</c> takes.</summary>
    private static string AgreedRun(Tiny tiny, Answered answer)
    {
        string options = Selection(answer.Parts.Next.Single().Text);
        Assert.That(options, Is.EqualTo(Selection(tiny.Call("explain").Output)));
        return options;

        static string Selection(string text) => Regex.Match(text, @"--scenario \S+ --set \S+ --seed \d+").Value;
    }
}
