using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Divergence;
using FlowSim.Tests.Generated;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>An answer tells each fact once, and loses none by that.</summary>
public sealed class RepetitionTests
{
    private const string Rejoins = """
        format: 2
        scenarios:
          - name: tiny
            question: Who diverges?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0 }, switches: { required-construction-seal-approvals: 1 } }
            seeds: 1..2
            upgrade-study:
              strategies: [hcu]
              change: { chunks-affected: 100% }
              rollout: { waves: 1, over: 1m }
              restarts: { every: upgrade, for: 1m, of: { role: execution, count: 1 } }
            sets:
              - { name: loose, description: any newer image may start }
              - { name: exact, upgrade-study: { max-version: exact } }

        """;

    private const string Compared = """
        format: 2
        scenarios:
          - name: tiny
            question: Which is faster?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: 1..8
            duration: 30s
            decides: [wait-to-finality-p50]
            sets:
              - { name: slow }
              - { name: fast, description: shorter views, epoch: { target-view-time: 600ms } }

        """;

    private static readonly Lazy<Answered> Diverging = new(() => Answered.Of(Rejoins));

    [Test, Long]
    public void Without_a_metric_the_details_have_the_blocks_and_the_table_has_the_count()
    {
        Assert.That(Diverging.Value.Parts.Table!.Rows.Where(row => row.Code is "diverged-run" or "divergence")
            .Single().Texts(), Is.EqualTo(["2 of 2", "0 of 2"]));
    }

    [Test]
    public void A_set_is_described_once_in_the_details()
    {
        using Tiny tiny = new(Compared);
        string terminal = tiny.AsTyped("run", "--details").Output;
        foreach (string text in (string[])[terminal, File.ReadAllText(Path.Combine(tiny.Derived, "summary.md"))])
        {
            Assert.That(Regex.Matches(text, "(?m)(?<=^(## )?)(Answer|Details)$|shorter views")
                .Select(match => match.Value), Is.EqualTo(["Answer", "Details", "shorter views"]));
        }

        Assert.That(ResultText.Of(tiny.LastResult!).DetailParts.Notes, Has.One.EqualTo("fast: shorter views"));
    }

    [Test]
    public void Only_a_screen_that_is_too_short_ends_with_the_decisions()
    {
        using Tiny tiny = new(Compared + Compared[Compared.IndexOf("  - name", StringComparison.Ordinal)..]
            .Replace("tiny", "again"));
        string[] words = ["run", tiny.Scenario, "--out", tiny.Results, "--workers", "1"];
        Assert.That(Printed(rows: null), Does.Not.Contain("Decision"));
        Assert.That(Printed(rows: 500), Does.Not.Contain("Decision"));
        Assert.That(Printed(rows: 24), Does.Contain("tiny: Which is faster?\n\nAnswer\n  fast is best.\n  For fast")
            .And.EndWith("\n\nDecisions\n  tiny: Which is faster?\n    fast is best.\n"
                + "  again: Which is faster?\n    fast is best.\n"));

        string Printed(int? rows)
        {
            using StringWriter text = new();
            using TextWriter output = rows is { } height ? new Screen(text, 80, height) : text;
            CommandLine.Run(words, output, TextWriter.Null, rows is null ? null : 80);
            return text.ToString();
        }
    }

    [Test]
    public void The_closing_decision_keeps_an_alternative_to_the_leader_but_no_other_detail()
    {
        AnswerContent content =
            new() { Verdict = ["a is best.", "b is the next choice."], Evidence = ["a was run twice."] };

        AnswerFit fit = new(FindingCatalogue.EmptyResult([]), content);
        Assert.That(Composer.PartsOf(new ComposedAnswer { Claims = [.. fit.ListClaims()] }).ClosingLines,
            Is.EqualTo(["a is best.", "b is the next choice."]));
    }

    [TestCase("1\n2\n", false)]
    [TestCase("1\n2\n3\n", true)]
    [TestCase("1\nthis line takes two rows\n", true)]
    [TestCase("1\nsimulating 1\rsimulating 2\r2\n", false)]
    public void A_screen_counts_the_rows_of_both_streams(string notes, bool isFull)
    {
        using StringWriter text = new();
        using Screen screen = new(text, columns: 20, rows: 3);
        screen.Remember(new AnswerParts("Which?", [], ["early"], null, [], []) { ClosingLines = ["early"] });
        screen.Remember(
            new AnswerParts("Which?", ["Error: x"], ["late"], null, [], []) { ClosingLines = ["late"] });
        screen.Sharing(TextWriter.Null).Write(notes);
        screen.EndWithDecisions();
        Assert.That(text.ToString(), Is.EqualTo(isFull ? "\nDecision\n  Which?\n    Error: x\n    late\n" : ""));
    }

    [Test]
    public void Runs_without_events_have_no_replay_but_keep_their_figure_and_their_timeline()
    {
        using Tiny tiny = new(Compared.Replace("1..8", "[1]"));
        tiny.Run("--figures");
        Assert.That(Replayed(tiny), Is.Empty);
        Assert.That(Path.Combine(tiny.Derived, "run.svg"), Does.Exist);
        Assert.That(tiny.Call("replay", "--set", "fast", "--seed", "1").Output, Does.Contain("consensus-001"));
    }

    [Test]
    public void Only_the_runs_with_events_are_replayed_under_their_condition()
    {
        using Tiny tiny = new(Compared.Replace("1..8", "[1]").Replace("30s", "100s")
            + "    conditions: [ { name: down, faults: [ { crash: { role: consensus, count: 2 }, during: 9s.. } ] } ]");
        tiny.Run();
        Assert.That(Replayed(tiny).Select(run => run.Text("scenario")), Is.EqualTo(["tiny@down", "tiny@down"]));
    }

    private static IEnumerable<JsonElement> Replayed(Tiny tiny) => tiny.Html().Items("replay.runs");
}
