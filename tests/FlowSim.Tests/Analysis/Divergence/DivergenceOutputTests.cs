using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

/// <summary>What a user gets of a staged upgrade under three strategies, in every format.</summary>
[Long]
public sealed class DivergenceOutputTests
{
    private static readonly string[] Strategies = ["hcu", "protocol-version", "rolling"];

    private Tiny tiny = null!;
    private ScenarioResult result = null!;
    private int code;
    private string output = "";
    private Dictionary<string, string>[] cases = [];

    [OneTimeSetUp]
    public void Run()
    {
        // Both cases of the grid are the same runs.
        tiny = new Tiny(UpgradeTexts.SmallStaged.But(("seeds: 1..3", "seeds: [2, 3, 4]"), ("      strategies:\n",
            "      cases: [ { name: all }, { name: restarted, class: restarted-unchanged } ]\n      strategies:\n")));
        (code, output, string error) = tiny.Run("--figures");
        Assert.That(tiny.Derived, Does.Exist, error);
        result = tiny.LastResult!;
        cases = Rows("divergence-cases.csv");
    }

    [OneTimeTearDown]
    public void Clean() => tiny.Dispose();

    [Test]
    public void A_recount_of_the_cases_equals_the_table_and_the_rates_file()
    {
        IReadOnlyList<string>[] table = [.. DivergenceTable.Build(result.Divergence!).Rows
            .TakeWhile(row => row[0] is not "execution nodes: distinct nodes")];
        List<string> shown = [];
        foreach (IReadOnlyList<string> line in table)
        {
            string[] label = line[0].Split(": ");
            string[] kinds = [.. label[1].Split(", ").Select(kind => kind.Replace(' ', '-'))];
            string? group = label.ElementAtOrDefault(2);
            shown.AddRange(kinds);
            if (group is "others") continue;
            Assert.That(line.Skip(1).Select(cell => Regex.Match(cell, @"\d+/\d+|-|see").Value),
                Is.EqualTo(Strategies.Select(strategy => kinds is ["old-version"] && strategy is not "rolling" ? "see"
                    : Recount(strategy, "execution", kinds, group) is var count and not "0/0" ? count : "-")), line[0]);
        }

        Assert.That(shown, Is.SupersetOf((string[])["upgrade", "restart", "restore", "join"]));
        Assert.That(table.Select(line => line[0]), Has.Some.EndsWith(": new image, old state"));
        Dictionary<string, string>[] rates = [.. Rows("divergence-rates.csv").Where(row => row["measure"] is "cases")];
        Assert.That(rates.Select(row => $"{row["events"]}/{row["total"]}"),
            Is.Not.Empty.And.EqualTo(rates.Select(row => Recount(row["label"], row["role"], [row["kind"]]))));
        Dictionary<string, string>[] groups = Rows("divergence-groups.csv");
        Assert.That(groups.Select(row => $"{row["events"]}/{row["total"]}"), Is.Not.Empty.And.EqualTo(
            groups.Select(row => Recount(row["label"], row["role"], [row["kind"]], GroupOf(row)))));
    }

    [Test]
    public void Under_hcu_restores_diverge_and_plain_restarts_do_not()
    {
        Assert.That(cases.Where(row => IsOf(row, "hcu") && row["diverged"] is "1").Select(row => row["kind"]),
            Is.Not.Empty.And.All.EqualTo("restore"));
        Assert.That(Recount("hcu", "execution", ["restart"]), Does.Match("^0/[1-9]"));
        Assert.That(cases.Where(row => IsOf(row, "protocol-version")).Select(row => row["diverged"]),
            Is.All.EqualTo("0"));
    }

    [Test]
    public void Every_strategy_lists_its_joiners_and_restores([ValueSource(nameof(Strategies))] string strategy) =>
        Assert.That(((string[])["join", "restore"]).Select(kind => cases.Count(row => IsOf(row, strategy)
            && row["role"] is "execution" && row["kind"] == kind)),
            Is.All.EqualTo(3));

    [Test]
    public void The_halt_is_in_every_format()
    {
        // How many runs halt depends on the seeds: two upgraded nodes must be caught up at the first difference.
        Dictionary<string, string>[] runs = [.. Rows("runs.csv").Where(row => row["set"] is "rolling+all+0.01")];
        Assert.That(runs, Has.Length.EqualTo(3));
        int stopped = runs.Count(row => row["execution-forks [nodes]"].TrimStart('>', '=') is not "0");
        Assert.That(stopped, Is.Positive, "choose seeds with an execution fork");
        Assert.That(code, Is.Zero);
        Assert.That(tiny.PartsShown().AffectedBy("halt"), Is.EqualTo((string[])[$"rolling: {stopped}"]));
        foreach (string text in (string[])[output, Text("divergence.md"), Text("grid.md")])
            Assert.That(text, Does.Match($@"\[halt\\?\]([ |]|0 of 3)+{stopped} of 3"));
        int halted = runs.Count(row => row["finality-lost [s]"].StartsWith('>')
            || row["sealing-lost [s]"].StartsWith('>'));
        Assert.That(Rows("divergence-rates.csv").Where(row => row["measure"] is "runs-halted")
            .Select(row => int.Parse(row["events"], CultureInfo.InvariantCulture)), Is.EqualTo([0, 0, halted]));
        Assert.That(new Generated.ExportedFigure(Text("divergence.svg")).Text,
            Does.Match(FormattableString.Invariant($@"rolling (\([^)]*\) )*⚠ finalization halted: {halted} of 3")));
    }

    [Test]
    public void Cases_that_share_their_runs_have_the_same_divergences()
    {
        string[] counts = [.. Strategies.Select(strategy => $"{Diverged(strategy)} of 3")];
        Assert.That(result.Screen().RowOf("divergence").Texts(), Is.EqualTo(counts));
        Assert.That(CellsIn("grid.md", "divergence"), Is.EqualTo(counts));
        Assert.That(CellsIn("divergence.md", "divergence"), Is.EqualTo(counts));

        int Diverged(string strategy) => cases.Where(row => IsOf(row, strategy) && row["diverged"] is "1")
            .DistinctBy(row => row["seed"]).Count();
    }

    [Test]
    public void Replay_marks_the_first_wrong_block()
    {
        Dictionary<string, string> first = cases.First(row => row["diverged"] is "1");
        string timeline = tiny.Call("replay", "--set", first["set"], "--seed", first["seed"]).Output;
        Assert.That(Regex.Count(timeline,
            $"DIVERGED {first["node"]}: first incorrect result at height {first["first-wrong-height"]} "),
            Is.EqualTo(2));
    }

    [Test]
    public void Cases_survive_both_kinds_of_record()
    {
        PlannedRun run = Plan.Of(Written.Load(UpgradeTexts.Restored))[0];
        RunObserver observer = new(run.Key, run.Spec, 0);
        var record = RunRecord.Of(run, Simulation.Run(run.Spec, [observer]), observer);
        PackedRun shard = new(record.Build, [.. MetricCatalogue.All.Select(metric => metric.Name)]);
        IReadOnlyList<DivergenceCase> simulated = record.Measurement.Divergence!.Cases;
        Assert.That(simulated,
            Has.Some.Matches<DivergenceCase>(nodeCase => nodeCase?.Divergence?.DetectedAt is not null));
        Assert.That(RecordText.Read(RecordText.Write(record), run.Key).Measurement.Divergence!.Cases,
            Is.EqualTo(simulated));
        Assert.That(shard.Read(run.Id, shard.Write(record), run.Key).Measurement.Divergence!.Cases,
            Is.EqualTo(simulated));
    }

    [Test]
    public void A_file_of_several_scenarios_has_a_summary_line_for_each()
    {
        using Tiny two = new(UpgradeTexts.Restored + "\n" + Tiny.Text.But(("format: 2\nscenarios:\n", ""))
            .But(("name: tiny", "name: timeouts\n    decides: [finality-p50]"), ("min: 0.5", "min: 1.4")));
        Assert.That(two.Run().Output.Split("\nSummary\n")[1].Split('\n'), Has.ItemAt(0)
            .StartsWith("timeouts  missed-expectation; ")
            .And.ItemAt(1).StartsWith("tiny      ").And.ItemAt(1).Contains("1.0 of 4 execution nodes"));
    }

    [TestCase("0s..", "needs an end")]
    [TestCase("10s..70s", "must be longer than 1m")]
    public void A_window_that_cannot_be_counted_is_refused(string window, string why) => Assert.That(
        () => Written.Load($"{UpgradeTexts.Restored}\n    divergence-window: {window}"),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(why));

    [Test]
    public void A_divergence_under_a_condition_is_in_the_answer_and_the_files()
    {
        using Tiny conditions = new(UpgradeTexts.Restored.But(
            ("act: restore-backup", "act: stage"), ("at: 110s, backup: 40s", "at: 0s")) + """

                decides: [diverged-nodes]
                conditions: [ { name: crashy, faults: [ { crash: { nodes: [execution-003] }, during: 30s..35s } ] } ]
            """);
        var answer = Answered.Of(conditions);
        Assert.That(answer.Result.Findings.Where(finding => finding.Code is "divergence")
            .Select(finding => (finding.Scope.Condition, finding.Evidence.Runs)), Is.EqualTo([("crashy", 2)]));
        Assert.That(answer.Parts.Answer, Has.Some.Match("^Nodes diverged in 2 of 2 runs under condition 'crashy'"));
        Assert.That(File.ReadLines(Path.Combine(conditions.Derived, "divergence-cases.csv")),
            Has.Exactly(2).Match("^tiny@crashy,base,.*,restart,.*,diverged,"));
    }

    [Test]
    public void An_act_at_a_random_time_points_to_random_restores() => Assert.That(
        () => Written.Load(UpgradeTexts.Restored.But(("at: 110s", "at: 100s..200s"))),
        Throws.TypeOf<ScenarioException>().With.Message.Contains("'restores: { every:"));

    /// <summary>The cells of a finding's row in the whole table of a Markdown file.</summary>
    private string[] CellsIn(string file, string finding) =>
        [.. Text(file).Split('\n').First(line => line.StartsWith('|') && line.Contains($"[{finding}]"))
            .Split('|')[2..^1].Select(cell => cell.Trim())];

    private static bool IsOf(Dictionary<string, string> row, string strategy) =>
        row["set"].StartsWith(strategy + "+", StringComparison.Ordinal);

    private static string GroupOf(Dictionary<string, string> row) =>
        $"{row["image-group"]} image, {row["state-group"]} state";

    private string Recount(string strategy, string role, string[] kinds, string? group = null)
    {
        Dictionary<string, string>[] counted = [.. cases.Where(row => IsOf(row, strategy)
            && (row["role"], row["counted"], GroupOf(row)) == (role, "1", group ?? GroupOf(row))
            && kinds.Contains(row["kind"]))];
        return FormattableString.Invariant($"{counted.Count(row => row["diverged"] is "1")}/{counted.Length}");
    }

    private string Text(string name) => File.ReadAllText(Path.Combine(tiny.Derived, name));

    private Dictionary<string, string>[] Rows(string name)
    {
        string[][] lines = [.. Text(name).TrimEnd().Split('\n').Select(line => line.Split(','))];
        return [.. lines.Skip(1).Select(line => lines[0].Zip(line).ToDictionary())];
    }
}
