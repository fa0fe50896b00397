using System.Text;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>Stored files still open after Git has checked them out with CRLF line ends.</summary>
public sealed class LineEndTests
{
    private static IEnumerable<string> Archives =>
        [.. Release.All, "edbd1227", "a25a2a3a-studies", "d061462e-studies", "d2d7f817-studies", "adcffc05-studies"];

    [Test]
    public void Cached_runs_and_a_baseline_are_used()
    {
        using Tiny tiny = new();
        tiny.Call("check", "--accept", "first", "--workers", "1");
        Convert(tiny.PathOf("."));
        string[] records = Contents(Path.Combine(tiny.Results, "records"));

        Assert.That(tiny.Call("run", "--workers", "1").Output, Does.Contain("0 runs simulated, 4 cached"));
        Assert.That(tiny.Call("check", "--workers", "1").Code, Is.Zero);
        Assert.That(Contents(Path.Combine(tiny.Results, "records")), Is.EqualTo(records).And.All.EndsWith("\r\n"));
    }

    [Test]
    public void A_run_that_is_simulated_again_agrees_with_its_record()
    {
        using Tiny tiny = new();
        tiny.Run();
        var store = RecordStore.In(tiny.Results, Assert.Fail);
        string id = Plan.Of(ScenarioFile.Load(tiny.Scenario))[0].Id;
        byte[] simulated = File.ReadAllBytes(store.PathOf(id));
        Convert(tiny.Results);
        Assert.That(() => store.Publish(id, simulated), Throws.Nothing);
    }

    [Long]
    [TestCaseSource(nameof(Archives))]
    public void Every_stored_file_is_read_as_before(string archive)
    {
        using Release then = new(archive);
        string[] before = [.. Stored(then.PathOf("."))];
        Convert(then.PathOf("."));
        Assert.That(Stored(then.PathOf(".")), Is.EqualTo(before).And.Not.Empty);
    }

    /// <summary>Without plans, the runs get their names from reports, name files and the bundle's checksums.</summary>
    [Long]
    [TestCase("396851e", null, "4840ea")]
    [TestCase("59b6fc07", "search", "ec39e3")]
    [TestCase("d061462e", "host/own", "264b45")]
    [TestCase("adcffc05", "listed", "431ea9")]
    [TestCase("adcffc05", "search", "431ea9")]
    public void The_reports_on_stored_runs_stay(string archive, string? bundle, string build)
    {
        using Release then = new(archive);
        string folder = bundle is null ? Opened(then, "results", build) : Unpacked(then, bundle, build);
        string[] before = Contents(folder);
        Directory.Delete(folder, recursive: true);
        // Releases without plans get them when their runs are first opened.
        if (archive != Release.Fifteenth)
            Array.ForEach(Directory.GetFiles(then.PathOf("."), "*.plan", SearchOption.AllDirectories), File.Delete);
        Convert(then.PathOf("."));
        Assert.That(Contents(Opened(then, bundle is null ? "results" : "un/results", build)), Is.EqualTo(before));
    }

    [Test]
    public void A_session_of_watch_is_offered()
    {
        using Release then = new(Release.Fifteenth);
        Convert(then.PathOf("."));
        SessionFiles sessions = new(then.PathOf("results"), then.PathOf("watched.yaml"));
        Assert.That(sessions.Find([]), Has.Length.EqualTo(1));
    }

    /// <summary>Converts every file that Git takes for text.</summary>
    private static void Convert(string folder)
    {
        foreach (string path in FilesIn(folder, "*"))
        {
            string text = File.ReadAllText(path, Encoding.Latin1);
            if (text.AsSpan().ContainsAny('\0', '\r')) continue;
            File.WriteAllText(path, text.Replace("\n", "\r\n"), Encoding.Latin1);
        }
    }

    /// <summary>What is read from the records, shards, violations, plans, names, histories and baselines.</summary>
    private static IEnumerable<string> Stored(string root)
    {
        foreach (string results in Directory.GetDirectories(root, "records", SearchOption.AllDirectories)
            .Select(records => Path.GetDirectoryName(records)!))
        {
            foreach (var files in RecordStore.In(results, Assert.Fail).Files().GroupBy(file => file.Build))
            {
                using StringWriter error = new();
                StoredBuild build = new(results, files.Key, [.. files], error);
                Assert.That(error.ToString(), Is.Empty);
                yield return string.Join('\n', ((IEnumerable<string>)
                [
                    .. build.RecordsWithDuplicates.Select(run => $"{run.Id} {run.Measurement.Digest}"),
                    .. build.Violations.Select(violation => $"{violation}"),
                    .. build.Plans.Select(plan => Encoding.UTF8.GetString(plan.Serialize())),
                    .. new NameFiles(results).ReadAll(files.Key).Select(name => $"{name}"),
                ]).Order(StringComparer.Ordinal));
            }
        }

        foreach (string path in FilesIn(root, "*.baseline"))
        {
            using StringWriter text = new();
            var file = InputFile.Read(path, path, said => new ScenarioException(said));
            BaselineText.Write(text, BaselineText.Read(file));
            yield return text.ToString();
        }

        foreach (string folder in Directory.GetDirectories(root, "history", SearchOption.AllDirectories))
        {
            HistoryFolder history = new(folder);
            yield return string.Join(' ', history.Add(new DateOnly(2027, 1, 9), [])
                .Where(entry => entry.Scenarios.Any()).Select(entry => entry.Night));
            Assert.That(history.Notes, Is.Empty);
        }
    }

    private static string[] Contents(string folder) => [.. FilesIn(folder, "*").Select(File.ReadAllText)];

    private static IEnumerable<string> FilesIn(string folder, string pattern) =>
        Directory.GetFiles(folder, pattern, SearchOption.AllDirectories).Order(StringComparer.Ordinal);
}
