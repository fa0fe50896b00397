namespace FlowSim.Tests.Scenarios;

/// <summary>Tests of nights after one that was accepted.</summary>
internal abstract class AcceptedNight
{
    /// <summary>The files that the first night leaves, by relative path. Each test gets a copy.</summary>
    private static readonly Lazy<(string Name, byte[] Bytes)[]> Accepted = new(AcceptTheFirstNight);

    protected Tiny Night { get; private set; } = null!;

    protected string Baseline => Night.PathOf("s.baseline");

    [SetUp]
    public void CopyTheFirstNight()
    {
        Night = new Tiny();
        foreach ((string name, byte[] bytes) in Accepted.Value)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Night.PathOf(name))!);
            File.WriteAllBytes(Night.PathOf(name), bytes);
        }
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

    private static (string Name, byte[] Bytes)[] AcceptTheFirstNight()
    {
        using Tiny first = new();
        Assert.That(first.Call("check", "--night", "2026-12-23").Code, Is.EqualTo(ExitCode.ExpectationMissed),
            "nothing is accepted yet");
        Assert.That(first.Call("check", "--accept", "first night", "--night", "2026-12-23").Code,
            Is.EqualTo(ExitCode.Ok));
        string root = Path.GetDirectoryName(first.Scenario)!;
        return [.. Directory.EnumerateFiles(root, "*", SearchOption.AllDirectories)
            .Select(path => (Path.GetRelativePath(root, path), File.ReadAllBytes(path)))];
    }
}
