using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the keys of a file that take effect in no run. Nothing is judged until a command asks.</summary>
internal sealed class IneffectiveKeySearch(SourceFiles files, int format)
{
    /// <summary>How the output of <c>shrink</c> begins. The command that runs the file follows, and then its failure.
    /// </summary>
    public const string Shrunk = "# To reproduce: ";

    private const int MaxNamed = 3;

    private readonly List<Lazy<KeyVerdicts>> scenarios = [];

    /// <summary>Whether the file's opening comment says that a command wrote it, so that its keys are not the
    /// user's.</summary>
    private bool IsGenerated
    {
        get
        {
            string[] heading = [.. files.Root.Text.Split('\n').TakeWhile(line => line.StartsWith('#'))];
            return heading.Any(line => line.Contains(" overwrites this file"))
                || (heading is [var first, _, ..] && first.StartsWith(Shrunk, StringComparison.Ordinal)
                    && first.Contains($" run {Path.GetFileName(files.Root.Name)}"));
        }
    }

    /// <summary>Adds a scenario of the file, and returns its ineffective keys. A key that scenarios share through a
    /// YAML alias counts only if none of them uses it.</summary>
    /// <param name="variants">The scenario as written, and then its variants. It is complete before any result is asked
    /// for.</param>
    public Lazy<IReadOnlyList<IneffectiveKey>> Add(IReadOnlyList<Scenario> variants)
    {
        Lazy<KeyVerdicts> verdicts = new(() => new KeyVerdicts(variants, TryResolve));
        scenarios.Add(verdicts);
        return new(() => IsGenerated ? [] : [.. verdicts.Value.Idle.Where(IsReported).Select(Describe)]);

        bool IsReported(KeyVerdict verdict) => !IsExpanded(variants[0], verdict.Key)
            && !scenarios.Exists(other => other != verdicts && other.Value.Uses(verdict));
    }

    private static IneffectiveKey Describe(KeyVerdict key)
    {
        KeyNeed[] causes = [.. key.UnmetNeeds.DistinctBy(need => need.Reason)];
        bool isPlainScenarioValue =
            key.Writers[0].Writer == KeyWriter.Scenario && key.Key is { IsInList: false, Value: YamlScalar };
        return new IneffectiveKey(key.Key.Path, string.Join(", or ", causes.Select(need => need.Reason)),
            causes[0].Remedy)
        {
            Variants = Distinct(
                key.Writers.Where(layer => layer.Writer is KeyWriter.Variant or KeyWriter.Challenge)
                .Select(layer => layer.Name!)),
            Where =
                Where(Distinct(key.Writers.Select(layer => layer.IsSwept ? "the sweep" : layer.Name))),
            Value = isPlainScenarioValue ? key.Key.Value.InOneLine : null,
            MovesOnlySchedule = key.MovesOnlySchedule,
        };
    }

    private static string[] Distinct(IEnumerable<string?> names) => [.. names.OfType<string>().Distinct()];

    private static string? Where(string[] writers) => writers.Length switch
    {
        0 => null,
        > MaxNamed => FormattableString.Invariant($"{writers[0]} and {writers.Length - 1} others"),
        _ => Words.List(writers),
    };

    /// <summary>Whether <c>plan --expand</c> wrote a key. The other keys of its output are the user's.</summary>
    private bool IsExpanded(Scenario scenario, WrittenKey key) => key.Root is "upgrade" or "protocol" or "epoch"
        && (files.Root.Text.Contains($"# {ExpandedFile.Heading(scenario.NameInFile)}")
            || files.Root.Text.Contains($"# {ExpandedFile.OfVariant(scenario.NameInFile)}"));

    private Scenario? TryResolve(WrittenScenario text, string? variant)
    {
        try
        {
            return new ScenarioResolver(files, format).Resolve(text, variant);
        }
        catch (ScenarioException)
        {
            return null;
        }
    }
}
