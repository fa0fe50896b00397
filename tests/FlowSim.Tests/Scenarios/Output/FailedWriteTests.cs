using System.Text.Json.Nodes;
using System.Threading.Tasks;
using static FlowSim.Tests.Scenarios.WritingCommands;

namespace FlowSim.Tests.Scenarios;

/// <summary>No command succeeds if one of its outputs was not written.</summary>
public sealed class FailedWriteTests
{
    private static IEnumerable<TestCaseData> Cases =>
        Writers.Select(writer => new TestCaseData(writer.Before, writer.Command, writer.Code));

    /// <summary>A file that <c>--to</c> names may be replaced, and <c>new</c> replaces nothing.</summary>
    private static IEnumerable<TestCaseData> Repeatable => Writers
        .Where(writer => !writer.Command.Contains("--to @s.") && !writer.Command.Contains("@mine"))
        .Select(writer => new TestCaseData(writer.Before, writer.Command));

    [TestCaseSource(nameof(Cases))]
    [Long]
    public void Each_output_that_is_blocked_fails_the_command(string? before, string command, int code)
    {
        using Written files = CreateInputs();
        if (before is not null) Assert.That(Run(files, before).Code, Is.EqualTo(ExitCode.Ok));
        string[] inputs = FilesIn(files);
        (int first, _, string said) = Run(files, command);
        Assert.That(first, Is.EqualTo(ExitCode.Ok), said);
        // A cached run that is in the way is set aside and simulated again.
        string[] outputs = [.. FilesIn(files).Except(inputs).Where(path =>
            !path.StartsWith(Path.Combine(files.Root, "results", RecordStore.FolderName), StringComparison.Ordinal))];
        Assert.That(outputs, Is.Not.Empty);
        foreach (string path in Sizes.Of(outputs.DistinctBy(Path.GetExtension), full: outputs))
        {
            File.Delete(path);
            Directory.CreateDirectory(path);
            (int blocked, string output, string error) = Run(files, command);
            Assert.That((blocked, error.Length > 0), Is.EqualTo((code, true)), $"{path}: {error}");
            if (output.StartsWith('{')) Assert.That((string?)JsonNode.Parse(output)!["status"], Is.Not.EqualTo("ok"));
            Directory.Delete(path);
        }
    }

    [TestCaseSource(nameof(Repeatable))]
    [Long]
    public void A_command_replaces_its_own_outputs_and_refuses_a_users_file_in_their_place(
        string? before, string command)
    {
        using Written files = CreateInputs();
        if (before is not null) Run(files, before);
        string[] inputs = FilesIn(files);
        Run(files, command);
        (int again, _, string said) = Run(files, command);
        Assert.That(again, Is.EqualTo(ExitCode.Ok), said);
        string records = Path.Combine(files.Root, "results", RecordStore.FolderName);
        string[] outputs = [.. FilesIn(files).Except(inputs)
            .Where(path => !path.StartsWith(records, StringComparison.Ordinal) && !Signatures.IsDataFile(path))];
        Assert.That(outputs, Is.Not.Empty);
        bool simulates = command.Contains(Out);
        if (simulates && Directory.Exists(records)) Directory.Delete(records, recursive: true);
        foreach (string path in outputs)
        {
            // Without its hash, a file with this content was never FlowSim's.
            using (var hashes = FolderHashes.Lock(FolderHashes.FolderOf(path))) hashes.Retain(path);
            byte[] own = File.Exists(path) ? File.ReadAllBytes(path) : [];
            File.WriteAllText(path, "my data\n");
            (int code, _, string error) = Run(files, command);
            Assert.That((code, File.ReadAllText(path)), Is.EqualTo((ExitCode.BadInput, "my data\n")), path);
            Assert.That(error, Does.Contain(Path.GetFileName(path)));
            Assert.That(simulates && Directory.Exists(records), Is.False, $"{path} was refused after simulating");
            File.WriteAllBytes(path, own);
        }
    }

    [Test]
    public void A_check_without_its_report_is_incomplete()
    {
        using Written files = CreateInputs();
        Directory.CreateDirectory(files.PathOf("results/s.csv"));
        (int code, _, string error) = Run(files, $"check @s.yaml --accept first {Out}");
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(error, Does.Contain("s.csv: not written"));
        Assert.That((string?)JsonNode.Parse(File.ReadAllText(files.PathOf("results/s/check.json")))!["unjudged"],
            Is.EqualTo(IncompleteReason.ReportsMissing));
    }

    [TestCase(ExitCode.Ok, ExitCode.InputOutputFailure)]
    [TestCase(ExitCode.ExpectationMissed, ExitCode.ExpectationMissed)]
    [TestCase(ExitCode.Inconsistent, ExitCode.Inconsistent)]
    public void A_failed_write_counts_on_any_thread_even_if_the_command_ignores_it(int returned, int code)
    {
        using Written files = new();
        Assert.That(FailedWrites.TrackDuring(() => Task.Run(() =>
        {
            Assert.Throws<IOException>(() => NewFile.Replace(files.PathOf("a"), _ => throw new IOException("full")));
            return returned;
        }).GetAwaiter().GetResult()), Is.EqualTo(code));
        Assert.That(FailedWrites.TrackDuring(() => ExitCode.Ok), Is.EqualTo(ExitCode.Ok),
            "the next one is not affected");
    }

    [Test]
    public void A_figure_that_cannot_be_drawn_is_a_failed_write()
    {
        using Written files = new();
        ReportFolder folder = new(files.Root, "s.yaml", "s", arePlotsRequested: true);
        int code = FailedWrites.TrackDuring(() =>
        {
            folder.WriteText("plot.svg", _ => throw new DllNotFoundException("libSkiaSharp"));
            return ExitCode.Ok;
        });
        Assert.That((code, folder.HasFailed), Is.EqualTo((ExitCode.InputOutputFailure, true)));
    }
}
