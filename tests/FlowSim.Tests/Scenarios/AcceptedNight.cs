namespace FlowSim.Tests.Scenarios;

/// <summary>Tests of nights after one that was accepted.</summary>
public abstract class AcceptedNight
{
    protected Tiny Night { get; private set; } = null!;

    protected string Baseline => Night.PathOf("s.baseline");

    [SetUp]
    public void AcceptTheFirstNight()
    {
        Night = new Tiny();
        Assert.That(Check("--night", "2026-12-23").Code, Is.EqualTo(ExitCode.ExpectationMissed),
            "nothing is accepted yet");
        Assert.That(Check("--accept", "first night", "--night", "2026-12-23").Code, Is.EqualTo(ExitCode.Ok));
    }

    [TearDown]
    public void Delete() => Night.Dispose();

    protected (int Code, string Output, string Error) Check(params string[] more) =>
        Night.Call("check", ["--workers", "1", .. more]);

    protected Baseline Read() =>
        BaselineText.Read(InputFile.Read(Baseline, Baseline, problem => new ScenarioException(problem)));

    protected static void Edit(string path, string before, string after)
    {
        string text = File.ReadAllText(path);
        Assert.That(text, Does.Contain(before));
        File.WriteAllText(path, text.Replace(before, after, StringComparison.Ordinal));
    }
}
