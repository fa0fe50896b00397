using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>The parts of an answer, as the terminal prints them without <c>--details</c>.</summary>
public sealed class ShortAnswerTests
{
    private const string P50 = "wait-to-finality-p50";

    private const string Study = """
        format: 2
        scenarios:
          - name: tiny
            question: Who diverges?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            seeds: 1..3
            upgrade-study:
              strategies: [protocol-version, rolling]
              change: { chunks-affected: 100% }
              rollout: { waves: [50%, rest], over: 1m }
        """;

    /// <summary>Asserts that a result's answer has its conclusion, its bound on rare events and each finding.</summary>
    internal static void AssertComplete(ScenarioResult result)
    {
        ComposedAnswer answer = ResultText.Of(result);
        string said = Flat(Printed(result));
        foreach (AnswerClaim claim in answer.Claims.Where(claim => claim.Section < Section.Assumptions))
            Assert.That(said, Does.Contain(Flat(claim.Sentence)));

        if (answer.Findings is []) return;
        IReadOnlyList<string> lines = answer.DetailParts.Findings;
        foreach (FindingGroup finding in answer.Findings.Where(finding => finding.Code is not ""))
            Assert.That(lines, Has.Some.EndsWith($"[{finding.Code}]"));
    }

    [Test]
    public void Every_table_has_the_paired_change_and_no_other_difference()
    {
        // The medians differ by 1 s, and the median pair by 2 s.
        double[] before = [5, 5, 5, 5, 6, 6, 6, 8, 8, 8], after = [3, 3, 3, 3, 5, 5, 5, 6, 6, 6];
        StudyComparison comparison = Judged([P50], Runs("today", 10, seed => [(P50, before[seed])]),
            Runs("new", 10, seed => [(P50, after[seed])]));
        ScenarioResult result = SetEvaluation.Evaluate(comparison);
        SummaryTable[] tables = [StackedTable.Build(comparison, _ => true), CompareTable.Build(comparison, _ => true)];
        foreach (string[] cells in tables.Select(table => table.Rows.SelectMany(row => row).ToArray())
            .Append([result.Whole().RowOf(P50).Cells[1].Change!.Narrow.Text]))
            Assert.That(cells, Has.One.Match(@"^-2\.00(?! to)").And.None.StartsWith("-1.00"));
        string said = Printed(result);
        Assert.That(result.InDetails(), Has.One.StartsWith("10 seeds can miss events that occur in under 26%"));
        Assert.That(said, Does.Contain("-25%").And.Not.Contain("17%").And.Not.Contain("1.00 s"));
        Assert.That(result.Screen().Rows[0].Cells[1].RelativeChange!.Narrow.Text, Is.EqualTo("-25%"));
    }

    [Test]
    public void Only_a_coloured_terminal_gets_escapes()
    {
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50], Set("today", (P50, 40)), Set("new", (P50, 20))));
        using StringWriter coloured = new();
        new AnswerWriter(new Coloured(coloured), 100).Write(ResultText.Of(result).Parts);
        Assert.That(coloured.ToString(), Does.Contain("\e[1mAnswer"));
        Assert.That(Regex.Replace(coloured.ToString(), @"\e\[\d+m", ""), Is.EqualTo(Printed(result, 100)));
    }

    [Test]
    public void The_next_command_stays_on_one_line()
    {
        string command = "flowsim run" + string.Concat(Enumerable.Repeat(" --set long", 12));
        using StringWriter text = new();
        new AnswerWriter(ProseWriter.For(text, 40), 40).Write(new AnswerParts("s", [], [], null, [],
            [new("Next", command)]));
        Assert.That(text.ToString(), Does.EndWith($"\nNext: {command}\n"));
    }

    [Test]
    public void Many_sets_fit_the_terminal_without_their_descriptions([Values(40, 80, 100)] int columns)
    {
        string text = string.Join(' ', Enumerable.Repeat("long", 30));
        ScenarioResult result = SetEvaluation.Evaluate(Judged([P50],
            [.. Enumerable.Range(0, 15).Select(i => Runs($"s{(char)('a' + i)}", 20, _ => [(P50, 20 - i)]))]));
        string said = Printed(
            result with { Descriptions = new Dictionary<string, string>() { ["sa"] = text } },
            columns);
        Assert.That(said.Split('\n').TakeWhile(line => !line.StartsWith("Next: ", StringComparison.Ordinal)),
            Has.All.Length.AtMost(columns));
        Assert.That(said, Does.Not.Contain("long long"));
        foreach (string set in result.Sets) Assert.That(said, Does.Match($@"\n +{set}\s\s"));
        Assert.That(result.Whole().Places(), Is.EqualTo(result.Sets));
    }

    [Test, Long]
    public void One_run_tells_its_story_and_several_count_their_halts()
    {
        using Tiny tiny = new(Study);
        tiny.AsTyped("run", "--set", "rolling", "--seed", "1");
        PageAnswer story = tiny.PartsShown();
        Assert.That(story.Answer[0], Does.Match(@"^\w+ halted "));
        Assert.That(story.AffectedBy("halt"), Is.EqualTo(["1"]));
        // The harms fill the screen.
        Assert.That(tiny.AsTyped("run", "--set", "rolling", "--seed", "1", "--details").Output,
            Does.Match(@"\w+-00\d.* at block \d+"));
        using Tiny calm = new(Study);
        calm.AsTyped("run", "--set", "protocol-version", "--seed", "1");
        Assert.That(calm.PartsShown().Absent, Does.Contain("a diverged node"));

        string notes = tiny.AsTyped("run").Error;
        PageAnswer all = tiny.PartsShown();
        Table table = tiny.LastResult!.Whole();
        IReadOnlyList<Cell> cells = table.RowOf("diverged-execution-share").Cells;
        Assert.That(table.Columns.Select(column => column.IsInFlowGo), Is.EqualTo([false, true]));
        Assert.That(cells[0].IsByDesign);
        Assert.That(cells[1].Value!.Low, Is.Positive);
        Assert.That(all.AffectedBy("halt").Single(), Does.Match("^rolling: [1-3]$"));
        Assert.That(string.Join(' ', tiny.LastResult!.AssumedValues.Select(value => value.Clause)),
            Does.Contain("100% of chunks").And.Contain("no bug"));
        Assert.That(notes, Does.Not.Contain("not implemented"));
    }

    [Test, Long]
    public void A_node_that_diverges_on_the_old_version_is_in_the_table()
    {
        using Tiny tiny = new(Architecture.Repository.Text("scenarios.yaml"));
        tiny.AsTyped("run", "--scenario", "joiner-memory-only");
        PageAnswer answer = tiny.PartsShown();
        Assert.That(answer.Answer, Has.One.Contain("the old image executed"));
        Assert.That(tiny.LastResult!.Whole().RowOf("diverged-per-upgrade").Cells[0].Value!.Value, Is.EqualTo(1));
    }

    private static string Printed(ScenarioResult result, int? columns = null)
    {
        using StringWriter text = new();
        new AnswerWriter(text, columns).Write(ResultText.Of(result).Parts);
        return text.ToString();
    }

    private static string Flat(string text) => Regex.Replace(text, @"\s+", " ");
}
