using System.Text;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Output;

/// <summary>Hashes what a scenario's reports are made from, for <see cref="RecordedHash.Source"/>.</summary>
internal static class ReportSources
{
    /// <summary>Identifies a scenario's inputs: its text, the files that it names, and the build. It is the same for
    /// every command and selection, and ignores the scenario file's comments and other scenarios.</summary>
    /// <param name="name">The scenario's name in the file.</param>
    public static string HashInputs(ScenarioFile file, string name)
    {
        Scenario baseCase = file.Scenarios.First(scenario => scenario.NameInFile == name);
        YamlMapping written = LoneScenario.Read(file.Files.Root, name);
        YamlNode withSets = SetTable.ReplaceTablePaths(Yaml.Mapping(("scenarios", Yaml.List(written))), file.Files);
        Dictionary<string, string> hashedScalars = [];
        return Hash(
        [
            Build.ProgramHash, Path.GetFileName(file.Name), FormattableString.Invariant($"{baseCase.Format}"),
            WithFileHashes(withSets),
            written.Find("profile") is YamlScalar profile && ProfileName.IsPath(profile.Text)
                ? WithFileHashes(YamlText.Parse(file.Files.Include(profile))) : "",
            .. OwnRules.UsedByScenarios([baseCase]).Select(rule => rule.Code),
        ]);

        // The loaded files would not do, as a model variant's files are loaded only by commands that simulate it.
        string WithFileHashes(YamlNode keys) => BlockText.Format(((YamlMapping)keys).MapScalars((_, text) =>
            hashedScalars.GetValueOrDefault(text) ?? (hashedScalars[text] = WithFileHash(text))));

        string WithFileHash(string text)
        {
            using Stream? content = file.Files.OpenIfNamed(text);
            return content is null ? text : $"{text} {FolderHashes.HashOf(content)}";
        }
    }

    /// <summary>Identifies all that an outcome's plots depend on besides the inputs, so that a current one need not be
    /// drawn again.</summary>
    /// <remarks>It covers the runs and the result instead of the charts' data, as selecting that would already slow a
    /// cached run.</remarks>
    public static string HashPlotted(ScenarioOutcome outcome, byte[] resultJson)
    {
        ScenarioRuns runs = outcome.Source!;
        IEnumerable<ScenarioRuns> variants = runs.Variants.Prepend(runs).Append(runs.Control).OfType<ScenarioRuns>();
        return Hash(
        [
            $"{outcome.Command}",
            // A shard's records lack the views and the timeline.
            .. from variant in variants
               from run in variant.Completed
               let isRequested = runs.Requested?.Contains(run.Run.Key)
               select $"{run.Run.Name} {run.Record.Digest} {run.Record.IsPacked} {isRequested}",
            // 'compare --sets' takes the rates of divergence from all sets.
            .. outcome.DivergenceReport.Result?.Divergence?.Arms.Select(arm =>
                FormattableString.Invariant($"{arm.Name} {arm.Runs}")) ?? [],
            .. outcome.Comparison?.Metrics.Select(entry => $"{outcome.SelectedMetrics?.Invoke(entry.Metric)}") ?? [],
            Encoding.UTF8.GetString(resultJson),
        ]);
    }

    private static string Hash(string[] lines)
    {
        using MemoryStream text = new(Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        return FolderHashes.HashOf(text);
    }
}
