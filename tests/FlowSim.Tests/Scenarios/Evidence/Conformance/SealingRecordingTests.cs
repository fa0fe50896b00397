using FlowSim.Scenarios.Evidence.Conformance;

namespace FlowSim.Tests.Conformance;

/// <summary>After a divergence, runs end as networks of flow-go's sealing code did, and the replay notices when they
/// do not.</summary>
public sealed class SealingRecordingTests
{
    private const string Rows = "situations.csv";

    [Test]
    [Long]
    public void All_situations_agree()
    {
        using RecordedFiles files = new RecordedFiles().With("sealing");
        Assert.That(Conform(files), Is.EqualTo((0, "sealing  57 cases, 0 mismatches\n57 cases, 0 mismatches\n")));
    }

    [TestCase("k2-right-last-3s")]
    [TestCase("k2-right-offline")]
    [TestCase("differs-register-k7")]
    [TestCase("differs-events-k2")]
    public void A_situation_agrees_in_which_an_earlier_release_differed(string situation)
    {
        using RecordedFiles files = Only(situation);
        Assert.That(Conform(files), Is.EqualTo((0, "sealing  1 cases, 0 mismatches\n1 cases, 0 mismatches\n")));
    }

    [TestCase("k2-right", ",state,", ",events,", "outcome: expected fork-exit, actual sealing")]
    [TestCase("k2-right", "none,38,45,3,41,48", "correct,38,45,3,41,48", "sealed_result")]
    [TestCase("k2-right", "38,45,3,41,48", "30,45,3,41,48", "last_sealed")]
    [TestCase("k2-right", "38,45,3,41,48", "38,55,3,41,48", "last_finalized")]
    [TestCase("k2-right", "38,45,3,41,48", "38,45,7,41,48", "nodes_exited: expected all, actual only leaders")]
    [TestCase("k2-right", "38,45,3,41,48", "38,45,3,45,48", "fork_height")]
    [TestCase("k2-right", "38,45,3,41,48", "38,45,3,41,58", "first_exit_block")]
    [TestCase("k1-right", "179,186", "170,186", "last_finalized - last_sealed")]
    public void Another_outcome_is_a_mismatch(string situation, string from, string to, string expected)
    {
        using RecordedFiles files = Only(situation).Altered("sealing", Rows, from, to);
        (int code, string output) = Conform(files);
        Assert.That(code, Is.EqualTo(1));
        Assert.That(output, Does.StartWith($"mismatch: sealing: case {situation} seed 1 field {expected}"));
    }

    [TestCase(",state,", ",other,", "difference is 'other', not state, events or register")]
    [TestCase("k2-right,", "k9-right,", "situations.yaml has no scenario of this name")]
    [TestCase("38,45", "x,45", "situations.csv:2: last_sealed is 'x', not a number")]
    public void A_damaged_row_is_refused(string from, string to, string expected)
    {
        using RecordedFiles files = Only("k2-right").Altered("sealing", Rows, from, to);
        (int code, string output) = Conform(files);
        Assert.That(code, Is.EqualTo(2));
        Assert.That(output, Does.Contain(expected));
    }

    /// <summary>The recordings with the scenario and the first row of one situation.</summary>
    private static RecordedFiles Only(string situation)
    {
        const string Start = "  - name: ";
        RecordedFiles files = new RecordedFiles().With("sealing");
        string[] rows = File.ReadAllLines(Path.Combine(files.Folder, "sealing", Rows));
        string[] scenarios = File.ReadAllText(Path.Combine(files.Folder, "sealing", "situations.yaml")).Split(Start);
        return files
            .WithText("sealing", Rows,
                $"{rows[0]}\n{rows.First(row => row.StartsWith($"{situation},", StringComparison.Ordinal))}\n")
            .WithText("sealing", "situations.yaml", scenarios[0] + Start
                + scenarios.Single(scenario => scenario.StartsWith($"{situation}\n", StringComparison.Ordinal)));
    }

    private static (int Code, string Output) Conform(RecordedFiles files)
    {
        using var output = new StringWriter { NewLine = "\n" };
        return (ConformCommand.Run(files.Folder, output, output), output.ToString());
    }
}
