using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Documentation;

/// <summary>Does what a page tells its reader to do, in a folder of its own: saves files, edits them, runs commands.
/// </summary>
internal sealed partial class ReaderSession : IDisposable
{
    private const string Prompt = "$ ";
    private const string ShowExitCode = "$ echo $?";
    private const string RunScript = "$ python3 ";

    /// <summary>Names a Python with pandas and Matplotlib. <c>.ci/run</c> sets it, so that no script is skipped.
    /// </summary>
    private const string PythonVariable = "FLOWSIM_PYTHON";

    private readonly Written folder = new();

    /// <summary>The folder has the tour, as a clone does.</summary>
    public ReaderSession() => folder.With("scenarios.yaml", Repository.Text("scenarios.yaml"));

    public string PathOf(string name) => folder.PathOf(name);

    public void Dispose() => folder.Dispose();

    /// <summary>Carries out a block, and returns the text that it should have.</summary>
    public string Follow(Example example)
    {
        if (example.Kind is "console") return Run(example);
        if (example.File is not null)
            folder.With(example.File, example.Kind is "diff" ? Edited(example) : example.Text);
        return example.Text;
    }

    /// <summary>A command must succeed, unless the page shows its exit code.</summary>
    private string Run(Example example)
    {
        string[] lines = example.Text.TrimEnd('\n').Split('\n');
        List<string> result = [];
        int code = 0;
        for (int at = 0; at < lines.Length;)
        {
            string command = lines[at++];
            string[] quoted = [.. lines[at..].TakeWhile(line => !line.StartsWith(Prompt, StringComparison.Ordinal))];
            at += quoted.Length;
            result.Add(command);
            if (command is ShowExitCode)
            {
                result.Add(code.ToString(CultureInfo.InvariantCulture));
                continue;
            }

            (code, string output) = Execute(example, command);
            if (lines.ElementAtOrDefault(at) is not ShowExitCode)
                Assert.That(code, Is.Zero, $"{example}: '{command}' failed; quote '{ShowExitCode}' if it should.\n"
                    + output);
            string[] printed = [.. Varying().Replace(output, "").TrimEnd().Split('\n').Select(line => line.TrimEnd())];
            result.AddRange(Transcript.Requote(quoted, printed));
        }

        return string.Join('\n', result) + "\n";
    }

    private (int Code, string Output) Execute(Example example, string command)
    {
        if (command.StartsWith(RunScript, StringComparison.Ordinal))
            return Start([Python()], Example.Words(command[RunScript.Length..]));
        Assert.That(Example.CommandsIn(command).Count(), Is.EqualTo(1), $"{example}: cannot run '{command}'");
        return Start(TestedProgram.Command, Example.Words(Example.CommandsIn(command).Single()));
    }

    private string Python()
    {
        if (Environment.GetEnvironmentVariable(PythonVariable) is { Length: > 0 } named) return named;
        if (!HasPlottingPackages("python3"))
            Assert.Ignore($"Found no python3 with pandas and Matplotlib; name one in {PythonVariable}.");
        return "python3";
    }

    private bool HasPlottingPackages(string python)
    {
        try
        {
            return Start([python], ["-c", "import pandas, matplotlib"]).Code == 0;
        }
        catch (Win32Exception)
        {
            return false;
        }
    }

    private (int Code, string Output) Start(string[] program, string[] words)
    {
        ProcessStartInfo start = new(program[0], [.. program[1..], .. words])
        {
            WorkingDirectory = folder.Root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using Process process = Process.Start(start)!;
        Task<string> error = process.StandardError.ReadToEndAsync();
        if (words[0] is "watch" && Serves(process))
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
            return (0, "");
        }

        string output = process.StandardOutput.ReadToEnd() + Wording.WithoutProgress(error.Result);
        process.WaitForExit();
        return (process.ExitCode, output);
    }

    private static bool Serves(Process process)
    {
        while (process.StandardOutput.ReadLine() is { } line)
            if (line.Contains("http://")) return true;
        return false;
    }

    /// <summary>The file after a diff of one hunk, which leaves out the file's comments.</summary>
    private string Edited(Example diff)
    {
        string[] file = [.. File.ReadAllLines(PathOf(diff.File!)).Select(line => Comment().Replace(line, ""))];
        string[] kept = File.ReadAllLines(PathOf(diff.File!));
        string[] hunk = diff.Text.TrimEnd('\n').Split('\n');
        string[] Without(char mark) => [.. hunk.Where(line => line[0] != mark).Select(line => line[1..])];
        string[] before = Without('+');
        int[] places =
        [
            .. Enumerable.Range(0, file.Length)
                .Where(at => file.Skip(at).Take(before.Length).SequenceEqual(before)),
        ];
        Assert.That(places, Has.Length.EqualTo(1), $"{diff}: the lines to change must occur once in {diff.File}");
        string[] after = [.. kept[..places[0]], .. Without('-'), .. kept[(places[0] + before.Length)..]];
        return string.Join('\n', after) + "\n";
    }

    [GeneratedRegex(" +#.*")]
    private static partial Regex Comment();

    /// <summary>Progress and timings, which differ from run to run and cannot be quoted.</summary>
    [GeneratedRegex(@"^([\d,]+/[\d,]+ runs|[\d,]+ runs? simulated).*\n", RegexOptions.Multiline)]
    private static partial Regex Varying();
}
