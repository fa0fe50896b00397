using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>Tables with a set per column, and empty rows and cells that people read in another way.</summary>
public sealed class SetLayoutTests
{
    private const string Timeout = "hotstuff-min-timeout";

    [TestCase($"Parameter,Current,Proposed\nKI,,0.06\n{Timeout},2500ms,1200ms\n")]
    [TestCase($"# Plan\n\n| Parameter | Current | Proposed |\n|-|-|-|\n| `KI` | - | .06 |\n| **Timeouts** | | |\n"
        + $"| `--{Timeout}` | 2.5s | 1200ms |\n\nSource: our meeting, in May\n")]
    [TestCase($"Exported;May\n;Current;Proposed\nKI;;0,06\n{Timeout} (ms);2500;1200\n")]
    [TestCase($"#,Group,Setting,Unit,Current,,Proposed,Notes\n1,PID,KI,-,,,0.06,soft\n2,,{Timeout},s,2.5,,1.2\n")]
    [TestCase($"Notes,Current,Proposed,Parameter\nsoft,,0.06,KI\n,2500ms,1200ms,{Timeout}\n")]
    [TestCase($"name\tCurrent\tProposed\ndescription\told\tnew\nKI\t\t0.06\nMin timeout\t2500ms\t1200ms\n")]
    [TestCase($"Parameter             Current  Proposed\nKI                             0.06\n"
        + $"{Timeout}  2.5s     1.2s")]
    [TestCase($"                      Current  Proposed\nKI                             0.06\n"
        + $"{Timeout}  2.5s     1.2s")]
    [TestCase($"name      KI    {Timeout}\nCurrent         2.5s\nProposed  0.06  1.2s")]
    [TestCase($"    name    KI  {Timeout}\n Current                        2.5s\n"
        + "Proposed  0.06                  1.2s")]
    [TestCase($"## Timeouts\n\n| Parameter | Current | Proposed |\n|-|-|-|\n"
        + $"| KI | | .06 |\n| {Timeout} | 2.5s | 1.2s |")]
    [TestCase($"Timeouts\nParameter,Current,Proposed\nKI,,0.06\n{Timeout},2.5s,1.2s\n\nSource: our meeting, in May")]
    [TestCase($$"""
        [{"input": "{{Timeout}}", "Current": "2.5s", "Proposed": "1.2s"}, {"input": "KI", "Proposed": 0.06}]
        """)]
    public void A_table_has_the_runs_of_its_sets(string table) => Assert.That(
        Planned(table).Select(run => (run.Set.Name, run.Id)),
        Is.EqualTo(Runs(
            $"sets: [{{ name: current, {Timeout}: 2.5s }}, {{ name: proposed, KI: 0.06, {Timeout}: 1.2s }}]")
            .Select(run => (run.Set.Name, run.Id))));

    [TestCase("KI,1,2\nKP,3,4", "set-1 set-2", null)]
    [TestCase("Parameter,KI,KP\nKI,1,2\nKP,3,4", "ki kp", null)]
    [TestCase("set,KI,KP\nKP,1,2\nKI,3,4", "kp ki", null)]
    [TestCase(",KI,KP\nKP,1,2\nKI,3,4", "kp ki", "each row is read as a set")]
    [TestCase("Parameter,Current,Proposed\nKI,1,\nKP,1,2", "current proposed", "not the 1 of column 'Current'")]
    [TestCase("KP,KI\n,\n1,0.2\n1.5,0.06", "set-1 set-2", "sets.csv:2:1: row 2 is empty, so it is no set")]
    [TestCase("KP,KI\n-,-\n1,0.2", "set-1", "row 2 is empty")]
    [TestCase("KI\n\n1\n2", "set-1 set-2", "row 2 is empty")]
    [TestCase($"{Timeout},KI\nms,\n,\n1200,1", "set-1", "row 3 is empty")]
    [TestCase("| KP | KI |\n|-|-|\n| | |\n| 1 | 2 |", "set-1", "row 3 is empty")]
    [TestCase("""[{}, {"KI": 1}]""", "set-1", "row 1 is empty")]
    [TestCase("KI,,1\nKP,,2", "set-1", "column 2 is empty, so it is no set")]
    [TestCase("| KP | KI |\n|-|-|\n| 1 | 2 |", "set-1", null)]
    [TestCase("KP,KI\n1,2\n,\n3,4\n,", "set-1 set-2", null)]
    [TestCase("name,KI\n,\na,1", "a", null)]
    [TestCase("## Timeouts\nKI\n1\n2", "set-1 set-2", null)]
    [TestCase("Parameter,No change,Max throughput\nKI,1,2", "no-change max-throughput", null)]
    [TestCase("name  KP  KI  KD\nbaseline   2   0.6\nb          1   0.2", "baseline b", "'2' belongs to 'KP'")]
    [TestCase("name  KP  KI  KD\nbaseline  2  0.6\nb  1  0.2", "baseline b", null)]
    [TestCase("Parameter  a  b\nKP  1  2\nKI            3", "a b", "'3' belongs to 'a'")]
    public void What_may_be_meant_otherwise_gets_a_note(string table, string sets, string? note)
    {
        IReadOnlyList<PlannedRun> runs = Planned(table);
        Assert.That(runs.Select(run => run.Set.Name), Is.EqualTo(sets.Split(' ')).IgnoreCase);
        Assert.That(PlanNotes.Describe(runs).Where(text => text.Contains("sets.csv:")),
            note is null ? Is.Empty : Has.One.Contains(note));
    }

    [TestCase("name  KP  KI  KD\nbaseline   2   0.6\nb          1   0.2")]
    [TestCase("name KP KI KD\nbaseline 2 0.6\nb 1 0.2")]
    [TestCase("name  KP  KI  KD\nbaseline  2  0.6\nb         1   0.2")]
    public void A_table_that_is_not_aligned_is_read_in_order(string table) => Assert.That(
        Planned(table).Select(run => run.Id),
        Is.EqualTo(Ids("sets: [{ name: baseline, KP: 2, KI: 0.6 }, { name: b, KP: 1, KI: 0.2 }]")));

    [TestCase("Change (ms)", "compare")]
    [TestCase("Delta vs current", "compare")]
    [TestCase("abs_diff", "compare")]
    [TestCase("Δ%", "compare")]
    [TestCase("Proposed − Current", "compare")]
    [TestCase("Min", "give the range")]
    [TestCase("Max. value (ms)", "give the range")]
    [TestCase("Upper limit", "give the range")]
    public void A_difference_or_a_range_is_no_set(string heading, string words)
    {
        using Written files = With($"Parameter,{heading},Current,Proposed\nKP,1,2,3");
        Assert.That(files.Mistake(), Does.Contain($"'{heading}' seems to {words}"));
    }

    [TestCase("Parameter,a,b\nKP,2,3\n,,\nMinimum HotStuff view timeout (ms),1500,2000", "row 'Minimum HotStuff view")]
    [TestCase("Parameter,a,b\nKP,2,3\n\nHotStuff: leader rule,reputation", "row 'HotStuff: leader rule' is neither")]
    [TestCase("Parameter,a,b\nKP,2,3\nKD,2,3\nKI;1;2", "'KI;1;2' is a single cell")]
    [TestCase("Title\n\nParameter,a,b\nKI,1,low", "sets.csv:4:6: row 4 ('KI'), column 'b': 'low' is not a number")]
    [TestCase("KP,1,2\nKI,1,low", "row 2 ('KI'), column 3: 'low'")]
    [TestCase("Parameter,a,b\nhotstuf-min-timeout,1s,2s", "row 'hotstuf-min-timeout' is neither an input")]
    [TestCase(",a,b\nhotstuf-min-timeout,1s,2s\nKI,1,2", $"did you mean '{Timeout}'")]
    [TestCase("hotstuf-min-timeout,1s,2s\nKI,1,2", $"did you mean '{Timeout}'")]
    [TestCase("Parameter,a,b\nKI,1,0,06", "row 2, column 4: '06' has no heading")]
    [TestCase("Parameter,a,b\nKI,1,2\n,3,4", "row 3: '3' has no input")]
    [TestCase("Parameter,a,b\nKI,1,2\nconstants.KI,3,4", "the rows 'KI' and 'constants.KI' both give")]
    [TestCase("Parameter,a,b,Change\nKI,1,3,2", "'Change' seems to compare other columns")]
    [TestCase("Parameter,a,b", "the table has no values")]
    public void A_mistake_has_its_row_and_column(string table, string words)
    {
        using Written files = With(table);
        Assert.That(files.Mistake(), Does.Contain(words));
    }

    [TestCase("{0}", "c{0}")]
    [TestCase("[{0}]", "{{\"c{0}\": 1}}")]
    public void Too_many_columns_are_refused_before_their_names_are_read(string whole, string cell)
    {
        IEnumerable<string> cells =
            Enumerable.Range(0, 1_001).Select(i => string.Format(CultureInfo.InvariantCulture, cell, i));
        using Written files = With(whole.Replace("{0}", string.Join(',', cells)));
        Assert.That(files.Mistake(), Does.Contain("more than 1,000 columns"));
    }

    private static IReadOnlyList<PlannedRun> Planned(string table)
    {
        using Written files = With(table);
        return Plan.Of(files.Load());
    }

    private static Written With(string table) =>
        new Written().With("s.yaml", Text("sets: sets.csv")).With("sets.csv", table);
}
