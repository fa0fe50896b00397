using System.Text;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Calibration;

/// <summary>The <c>relive</c> command: simulates a recorded period of a real network again. It infers the outages from
/// the block headers, writes a scenario with them, runs it, and compares the result with the recording.</summary>
/// <param name="files">The files with the headers.</param>
/// <param name="profile">The profile's name, as a scenario in the results folder refers to it, and its file.</param>
/// <param name="flags">Other flags to try; null for none.</param>
/// <param name="seeds">The number of runs per set.</param>
/// <param name="options">Run options; their file is the generated scenario.</param>
/// <param name="output">Receives progress and answers.</param>
/// <param name="columns">Terminal width; null if output is redirected.</param>
internal sealed class ReliveCommand(IReadOnlyList<string> files, (string Name, InputFile File) profile, string? flags,
    int seeds, RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private const string ReportName = "relive";

    /// <summary>The minimum number of consecutive headers.</summary>
    private const int MinHeaders = 100;

    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Reads the headers, generates a scenario, simulates it, and writes an HTML report.</summary>
    /// <param name="command">The command line, for the scenario file's header comment.</param>
    /// <param name="cancel">Cancels; finished runs are kept.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(string command, CancellationToken cancel)
    {
        if (MeasuredData.Of(files, error, cancel) is not { } data) return ExitCode.Interrupted;
        data.IgnoreAllButHeaders();
        if (data.Chain.Blocks.Count < MinHeaders)
        {
            // Say what was ignored, as that may explain the error about too few headers below.
            foreach (IgnoredData ignored in data.Use.Ignored) error.Write($"note: ignored {ignored}\n");
        }

        RejectIncomplete(data.Chain.Blocks);
        (IReadOnlyList<Header> blocks, double totalSeconds, string? gapNote) =
            ContiguousHeaders.Of(data.Chain.Blocks, MinHeaders);
        if (gapNote is not null) data.Use.Ignore(IgnoredAs.TooFew, "", FormattableString.Invariant(
            $"{data.Chain.Blocks.Count - blocks.Count:N0} headers outside the longest complete stretch"));
        List<string> notes = [.. data.Chain.NotesOfFiles];
        if (gapNote is not null) notes.Add(gapNote);
        blocks = WithValidIds(blocks, notes);
        Profile baseProfile = Profile.Read(profile.File);
        OfflineInference inference = new(blocks);
        RecordedScenario scenario = new(blocks, inference, profile.Name,
            EpochFormat.Section.Read(baseProfile.Model.Find(ModelFormat.Epoch.Key)!));
        string nodesFileName = $"{Path.GetFileNameWithoutExtension(options.File)}-nodes.csv";
        string nodeListPath = Path.Combine(options.Out, nodesFileName);
        bool isEdited = IsEdited(nodeListPath, inference.Leaders);
        ResultsFolder results = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        results.Reserve(options.File, ResultsFolder.FilesOf(ReportName));
        NewFile.Reserve([options.File]);
        if (isEdited) error.Write($"note: {nodeListPath} was edited, and is used as it is\n");
        else NewFile.Overwrite(nodeListPath, stream => stream.Write(Encoding.UTF8.GetBytes(scenario.NodesCsv)));
        NewFile.ReplaceText(options.File, scenario.ToYamlText(command, nodesFileName, flags, seeds));
        ReliveText text = new(blocks, gapNote is null ? null : totalSeconds, inference, scenario);
        foreach (string note in notes) error.Write($"note: {note}\n");
        output.Write($"{text.Summary}\n");
        data.Use.Write(output);
        Batch batch = new(ScenarioFile.Load(options.File), options, output, error, columns) { PrintsPage = false };
        Measurement[] runs = [];
        IReadOnlyList<string> effectOfFlags = [];
        foreach (ScenarioRuns simulated in batch.Simulate(batch.Plan, cancel))
        {
            runs = simulated.Measured;
            ScenarioOutcome outcome = Evaluator.Evaluate(simulated);
            // Without other flags there is only one set, so the answer uses the result without a comparison.
            ScenarioResult commonResult = Evaluator.CreateCommonOutcome(simulated).Result;
            ComposedAnswer composed =
                ResultText.Of(flags is null ? commonResult : outcome.Result, batch.Terminal.Context);
            if (flags is not null) effectOfFlags = [composed.Answer, .. composed.Details, .. composed.Drawbacks];
            AnswerParts answer = text.AddTo(Composer.PartsOf(composed), runs);
            output.Write("\n");
            batch.Terminal.Print(commonResult, ScreenFit.Fit(answer, story: null));
            batch.Page.Add(outcome);
        }

        int code = batch.Finish();
        if (runs.Length == 0) return code;
        string dataFileNames = string.Join(", ", files.Select(Path.GetFileName));
        Sheet page = text.CreateReport($"Re-simulation of {dataFileNames}", runs, effectOfFlags, notes, data.Use);
        output.Write($"\nHTML report: {results.Write(options.File, page, ReportName)}\n"
            + $"Scenario, to edit and run: {options.File}\n");
        return code;
    }

    /// <summary>Whether the user edited the node list, for example to add regions.</summary>
    /// <exception cref="ScenarioException">The list is invalid or lacks a proposer.</exception>
    private static bool IsEdited(string path, IReadOnlyList<string> leaders)
    {
        if (!File.Exists(path) || RecordedScenario.IsUnedited(File.ReadAllText(path))) return false;
        var nodeList = NodeList.Read(InputFile.Read(path, path, problem => new ScenarioException(problem)));
        string[] missingLeaders = [.. leaders.Except(nodeList.Nodes
            .Where(node => node is { Role: Role.Consensus, Weight: > 0 }).Select(node => node.Id.Text))];
        if (missingLeaders.Length == 0) return true;
        throw new ScenarioException(
            $"{path}: this edited list lacks {Words.Count(missingLeaders.Length, "proposer")}, such as "
            + $"{missingLeaders[0]}; add them as consensus nodes, or delete the file to regenerate it");
    }

    /// <summary>Renames proposers whose ids a node list would reject or misread.</summary>
    private static IReadOnlyList<Header> WithValidIds(IReadOnlyList<Header> blocks, List<string> notes)
    {
        HashSet<string> taken = new(blocks.Select(block => block.Proposer!));
        Dictionary<string, string> renamed = [];
        foreach (string id in taken.Order(StringComparer.Ordinal).ToArray())
        {
            // A table's reader would take these two characters for Markdown.
            if (Scalars.Label.Accepts(Yaml.Word(id)) && !id.AsSpan().ContainsAny('*', '[')) continue;
            string baseName = "node-" + string.Concat(id.Where(char.IsAsciiLetterOrDigit).Take(64)), name = baseName;
            for (int i = 2; !taken.Add(name); i++) name = FormattableString.Invariant($"{baseName}-{i}");
            renamed[id] = name;
        }

        if (renamed.Count == 0) return blocks;
        notes.Add("proposers whose names are not valid node ids were renamed: "
            + Words.List([.. renamed.Select(pair => $"'{DataUse.Excerpt(pair.Key)}' to {pair.Value}")]));
        return [.. blocks.Select(block =>
            renamed.TryGetValue(block.Proposer!, out string? name) ? block with { Proposer = name } : block)];
    }

    private static void RejectIncomplete(IReadOnlyList<Header> blocks)
    {
        if (blocks.Count >= MinHeaders
            && blocks.FirstOrDefault(block => block.View is null || block.Proposer is null) is { } incomplete)
            throw incomplete.At.Error(
                "this header has no view or no proposer, which relive needs to find offline nodes; "
                + "fetch headers from the gRPC API, which has both");
    }
}
