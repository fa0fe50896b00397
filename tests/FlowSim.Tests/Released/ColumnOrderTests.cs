using System.Text;

namespace FlowSim.Tests.Released;

/// <summary>New columns follow those that a writer appended in 0.4.0.</summary>
public sealed class ColumnOrderTests
{
    private static readonly string LastOf040 = LeaderDispute.Kind.Metric.Heading;

    [Test]
    public void Runs_keep_the_position_of_missing_data() =>
        Assert.That(Header(text => RunsCsv.Write(text, [])), Does.Contain($",{LastOf040},not-stored,off-schedule"));

    [Test]
    public void Unnamed_runs_keep_the_position_of_their_origin() => Assert.That(
        Header(text => CsvFormat.Write(text, RunsCsv.Columns, [])),
        Does.Contain($",{LastOf040},file,program,not-stored,off-schedule"));

    [Test]
    [Long]
    public void Arms_keep_the_position_of_missing_data() => Assert.That(
        Header(text => ArmsCsv.Write(text, Simulate.Yaml(Answers.OverrideTests.Study()).Scenarios[0])),
        Does.EndWith("verdict,file,program,qualifiers,difference-qualifiers,not-stored,chance,condition-downtime [s]"));

    [Test]
    public void Exported_runs_keep_the_position_of_the_compression_factor() => Assert.That(
        string.Join(',', RunTables.Runs.Dictionary.Select(line => line.Column)),
        Does.Match(",leader[^,]*,time.compression,off.schedule"));

    private static string Header(Action<TextWriter> write)
    {
        using MemoryStream stream = new();
        using (ReportText text = new(stream, "s.yaml", "flowsim") { NotStored = [NotStored.Runs] }) write(text);
        return Encoding.UTF8.GetString(stream.ToArray()).Split('\n')[0];
    }
}
