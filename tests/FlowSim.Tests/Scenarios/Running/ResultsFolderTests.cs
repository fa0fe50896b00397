using System.Diagnostics;

namespace FlowSim.Tests.Scenarios;

/// <summary>What lies in a results folder, whoever writes there.</summary>
public sealed class ResultsFolderTests
{
    [Test]
    public void Two_files_with_the_same_names_have_reports_of_their_own()
    {
        using Tiny one = new();
        using Tiny other = new(Tiny.Text.Replace("views: 60", "views: 65", StringComparison.Ordinal));
        string[] calls = [one.Scenario, other.Scenario, one.Scenario];
        foreach (string file in calls) Run(file, one.Results);
        string second = Path.Combine(one.Results, "s-2", "tiny", "runs.csv");
        Assert.That(File.ReadAllText(second), Is.Not.EqualTo(File.ReadAllText(Path.Combine(one.Derived, "runs.csv"))));
        Assert.That(Directory.GetDirectories(one.Results).Select(Path.GetFileName),
            Is.EquivalentTo([".names", ".plans", "records", "s", "s-2"]));
        Assert.That(File.ReadLines(Path.Combine(one.Results, "s", "made.txt")).First(), Is.EqualTo("../s.yaml"));
    }

    /// <remarks>A job that writes its scenario into a new folder each night, and reads one path.</remarks>
    [TestCase(1)]
    [TestCase(2)]
    [Long]
    public void The_newest_figures_are_always_at_the_plain_name(int format)
    {
        using Tiny first = new();
        string results = first.Results;
        List<string> nights = [];
        foreach (int views in (int[])[60, 65, 70])
        {
            using Tiny night = new(Tiny.Text.Replace("views: 60", $"views: {views}", StringComparison.Ordinal)
                .Replace("format: 2", $"format: {format}", StringComparison.Ordinal));
            Run(night.Scenario, results);
            nights.Add(File.ReadAllText(Path.Combine(results, "s", "tiny", "runs.csv")));
            string[] kept = [.. Directory.GetFiles(results, "runs.csv", SearchOption.AllDirectories)
                .Select(File.ReadAllText)];
            Assert.That(kept.Distinct(StringComparer.Ordinal), Is.EquivalentTo(nights), "all nights are still there");
            if (nights.Count > 1)
                Assert.That(File.ReadAllText(Path.Combine(results, $"s-{nights.Count}", "tiny", "runs.csv")),
                    Is.EqualTo(nights[^1]));
            Assert.That(File.Exists(Path.Combine(results, "s.html")), Is.True);
        }

        Assert.That(nights, Is.Unique);
    }

    [Test]
    public void Every_report_names_program_file_and_scenario()
    {
        using Tiny tiny = new();
        tiny.Run();
        tiny.Call("compare", "--workers", "1");
        foreach (string path in Directory.GetFiles(tiny.Derived))
        {
            if (Path.GetExtension(path) is not (".md" or ".csv")) continue;
            Assert.That(File.ReadAllText(path),
                Does.Contain(Build.Name).And.Contain("s.yaml").And.Contain("tiny"), path);
        }
    }

    /// <remarks>As a table that a spreadsheet holds open.</remarks>
    [Test]
    public void A_report_that_cannot_be_replaced_costs_a_line_and_the_exit_code()
    {
        using Tiny tiny = new();
        Directory.CreateDirectory(Path.Combine(tiny.Derived, "runs.csv", "in the way"));
        (int code, string output, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(output, Does.Contain("\n  Mean view time [mean-view-time]"));
        Assert.That(error, Does.StartWith($"{tiny.Derived}: not written: runs.csv ("));
        Assert.That(error.Split('\n'), Has.Length.EqualTo(2));
        Assert.That(File.Exists(Path.Combine(tiny.Derived, "summary.md")), Is.True);
    }

    [Test]
    public void Leftovers_of_killed_processes_are_removed_and_no_others()
    {
        using Tiny tiny = new();
        tiny.Run();
        int gone;
        using (Process process = Process.Start("dotnet", ["--list-sdks"]))
        {
            process.WaitForExit();
            gone = process.Id;
        }

        string live = $"x.json.tmp.{Environment.ProcessId}.{Guid.Empty:N}";
        string[] places = [tiny.Results, Path.Combine(tiny.Results, "records", "ab"), tiny.Derived];
        foreach (string place in places)
        {
            Directory.CreateDirectory(place);
            File.WriteAllText(Path.Combine(place, $"x.json.tmp.{gone}.{Guid.Empty:N}"), "");
            File.WriteAllText(Path.Combine(place, live), "");
            File.WriteAllText(Path.Combine(place, "my.tmp.notes"), "");
        }

        tiny.Run();
        foreach (string place in places)
        {
            Assert.That(Directory.GetFiles(place, "*.tmp.*").Select(Path.GetFileName),
                Is.EquivalentTo(["my.tmp.notes", live]));
        }
    }

    private static void Run(string file, string results) => Assert.That(CommandLine.Run(
        ["run", file, "--out", results, "--workers", "1"], TextWriter.Null, TextWriter.Null), Is.EqualTo(ExitCode.Ok));
}
