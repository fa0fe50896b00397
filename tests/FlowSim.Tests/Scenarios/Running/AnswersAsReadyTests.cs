using System.Text.RegularExpressions;
using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary><c>run</c> prints each scenario when its runs are done.</summary>
public sealed class AnswersAsReadyTests
{
    private const string Head = "format: 2\nscenarios:\n";
    private const string Halts = "faults: [ { crash: { role: consensus, count: 2 }, during: 5s.. } ]";

    private static readonly string Three = Head + Scenario("a", 1) + Scenario("b", 2) + Scenario("c", 3);

    [Test]
    public void An_answer_is_printed_before_the_next_scenario_is_simulated()
    {
        const string Condition = "conditions: [ { name: behind, epoch: { behind-schedule: 5s } } ]";
        using Tiny tiny = new(Head + Scenario("a", 1, Condition) + Scenario("b", 2) + Scenario("c", 3));
        List<int> cached = [];
        using Listener output = new("Does it run?", () => cached.Add(tiny.Records().Count));
        Assert.That(new RunCommand(Options(tiny), output, TextWriter.Null, null).Run(default), Is.Zero);
        Assert.That(cached, Is.EqualTo((int[])[2, 3, 4]));
    }

    [Test]
    public void An_interruption_keeps_the_answers_so_far_and_resumes()
    {
        using Tiny tiny = new(Three);
        using CancellationTokenSource source = new();
        using Listener output = new("Does it run?", source.Cancel);
        using StringWriter error = new();
        List<ScenarioResult> results = [];
        int code = new RunCommand(Options(tiny) with { OnResult = results.Add }, output, error, null).Run(source.Token);
        Assert.That(code, Is.EqualTo(ExitCode.Interrupted));
        Assert.That(error.ToString(), Does.StartWith("interrupted: 1 of 3 runs are cached"));
        Assert.That(output.ToString(), Does.StartWith("a: ").And.Not.Contain("\nb: "));
        Assert.That(results, Is.Empty, "--json has no partial result");
        Assert.That(tiny.Run().Output, Does.Contain("2 runs simulated, 1 cached"));
    }

    [Test]
    public void Other_workers_continue_while_one_evaluates_and_the_order_holds()
    {
        IReadOnlyList<PlannedRun> plan = Plan.Of(Written.Load(Three + Scenario("d", 4)));
        ScenarioQueue queue = new(plan.Select(run => run.Scenario), plan, plan);
        List<string> served = [];
        queue.MarkFinished(plan[1]);
        queue.EvaluateCompleted(_ => Assert.Fail("a is not complete"));
        queue.MarkFinished(plan[0]);
        queue.EvaluateCompleted(scenario =>
        {
            served.Add(scenario.Name);
            if (served.Count > 1) return;
            queue.MarkFinished(plan[2]);
            queue.EvaluateCompleted(_ => Assert.Fail("another worker neither waits nor overtakes"));
        });
        Assert.That(served, Is.EqualTo((string[])["a", "b", "c"]));
        Assert.That(queue.Remaining.Select(scenario => scenario.Name), Is.EqualTo((string[])["d"]));
    }

    [Test]
    public void A_scenario_waits_for_a_run_of_its_plan_that_only_a_later_one_asks_for()
    {
        IReadOnlyList<PlannedRun> plan = Plan.Of(Written.Load(
            Head + Scenario("a", 1).Replace("[1]", "[1, 2]") + Scenario("b", 2)
            + Scenario("c", 3)));
        ScenarioQueue queue = new(plan.Select(run => run.Scenario).Distinct(), plan, [plan[0], plan[2], plan[3]]);
        List<string> served = [];
        queue.MarkFinished(plan[0]);
        queue.EvaluateCompleted(scenario => served.Add(scenario.Name));
        Assert.That(served, Is.Empty);
        queue.MarkFinished(plan[2]);
        queue.EvaluateCompleted(scenario => served.Add(scenario.Name));
        Assert.That(served, Is.EqualTo((string[])["a", "b"]));
    }

    [Test]
    public void Short_answers_hide_no_halt_and_no_missed_expectation()
    {
        using Tiny tiny = new(Head + Scenario("fine", 1) + Scenario("allowed", 2, Halts + "\n    may-halt: true")
            + Scenario("missed", 3, "expect: [ { metric: mean-view-time, max: 0.1 } ]") + Scenario("halted", 4, Halts));
        (int code, string output, _) = tiny.AsTyped("run", "--workers", "1");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        string[] answers = Regex.Split(output, @"\n\n(?=\w+: Does it run\?|\d+ runs simulated)");
        Assert.That(answers[0], Does.Contain("finality latency").And.Contain("\nNo run had a stall"));
        const string HaltRow = @"\n  Finalization halted +yes +no\n";
        Assert.That(answers[1], Does.StartWith("allowed: Does it run?\n").And.Match(HaltRow));
        Assert.That(answers[2], Does.StartWith("missed: Does it run?\n").And.Match(@"\n  Expect .*, missed\n"));
        Assert.That(answers[3], Does.StartWith("halted: Does it run?\n").And.Match(HaltRow));
        Assert.That(output, Does.EndWith($"Report: {Path.Combine(tiny.Results, "s.html")}\n"));
        Assert.That(tiny.AsTyped("run", "--scenario", "halted").Output, Does.StartWith(answers[3] + "\n\n"));

        string page = File.ReadAllText(Path.Combine(tiny.Results, "s.html"));
        (int again, string details, _) = tiny.Run("--details");
        Assert.That((again, File.ReadAllText(Path.Combine(tiny.Results, "s.html"))), Is.EqualTo((code, page)));
        string text = tiny.Run("--scenario", "fine").Output;
        Assert.That(text, Does.Contain("\nResults: ").And.Match("\nReport: .*\nStory of a run: .*\n\\z"));
        Assert.That(details, Does.StartWith(text[..text.IndexOf("Results: ", StringComparison.Ordinal)]));
    }

    [Test]
    public void Progress_has_its_own_stream_and_gives_way_to_answers()
    {
        using Tiny tiny = new(Three);
        using StringWriter progress = new();
        List<string> before = [];
        using Listener output = new("Does it run?", () => before.Add(progress.ToString().Split("\r\u001b[K")[^1]));
        int code = CommandLine.Run(["run", tiny.Scenario, "--out", tiny.Results, "--workers", "1"], output,
            TextWriter.Null, 100, new ProgressOutput(progress, IsTerminal: true));
        Assert.That(code, Is.Zero);
        Assert.That(before, Is.EqualTo((string[])["", "", ""]), "the line is cleared before each answer");
        Assert.That(progress.ToString(), Does.Contain("0/1 runs of scenario 2/3"));
        Assert.That(output.ToString(), Does.Not.Contain(" of scenario "));
    }

    private static RunOptions Options(Tiny tiny) =>
        new(tiny.Scenario, new Selection(null, null, null), tiny.Results, 1, IsFresh: false, ChecksInvariants: true);

    private static string Scenario(string name, int seed, string more = "") => $$"""
          - name: {{name}}
            question: Does it run?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 30, target-view-time: 800ms }
            seeds: [{{seed}}]
            duration: { epochs: 1 }
            warmup-views: 5
            {{more}}

        """;

    /// <summary>Acts whenever some words are written.</summary>
    private sealed class Listener(string words, Action act) : StringWriter
    {
        public override void Write(string? value)
        {
            base.Write(value);
            if (value?.Contains(words) == true) act();
        }
    }
}
