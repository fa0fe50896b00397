using FlowSim.Scenarios.Evidence.Conformance;

namespace FlowSim.Tests.Conformance;

/// <summary>Each ordering ends as it did with flow-go's code, and the replay notices one that does not.</summary>
public sealed class OrderingRecordingTests
{
    [Test, Long]
    public void All_recorded_orderings_agree_and_an_invented_one_does_not()
    {
        using RecordedFiles files = new RecordedFiles().With("orderings");
        File.AppendAllText(Path.Combine(files.Folder, "orderings", "orderings.csv"),
            "invented,today,join-after-activation-old,correct\n");
        using StringWriter output = new() { NewLine = "\n" };
        Assert.That(ConformCommand.Run(files.Folder, output, output), Is.EqualTo(1));
        Assert.That(output.ToString(), Does.Contain("case invented/join-after-activation-old")
            .And.Contain("expected correct, actual stuck").And.Contain("orderings  193 cases, 1 mismatch"));
    }

    [Test]
    public void Rows_without_their_scenario_are_refused()
    {
        using RecordedFiles files = new RecordedFiles().WithText("orderings", "orderings.csv", "setting\n");
        using StringWriter output = new();
        Assert.That(ConformCommand.Run(files.Folder, output, output), Is.EqualTo(2));
        Assert.That(output.ToString(), Does.Contain("orderings.yaml is missing"));
    }
}
