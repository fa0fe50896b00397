using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the keys of a file that take effect in no run. Nothing is judged until a command asks.</summary>
internal sealed class IneffectiveKeySearch(SourceFiles files, int format)
{
    /// <summary>How the output of <c>shrink</c> begins. The command that runs the file follows, and then its failure.
    /// </summary>
    public const string ShrinkHeadingPrefix = "# To reproduce: ";

    private const int MaxNamedWriters = 3;

    private readonly List<Lazy<KeyVerdicts>> verdictsByScenario = [];

    /// <summary>Whether the file's opening comment says that a command wrote it, so that its keys are not the
    /// user's.</summary>
    private bool IsGenerated
    {
        get
        {
            string[] heading = [.. files.Root.Text.Split('\n').TakeWhile(line => line.StartsWith('#'))];
            return heading.Any(line => line.Contains(" overwrites this file"))
                || (heading is [var first, _, ..] && first.StartsWith(ShrinkHeadingPrefix, StringComparison.Ordinal)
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
        verdictsByScenario.Add(verdicts);
        return new(() => IsGenerated ? [] : [.. verdicts.Value.Ineffective.Where(IsReported).Select(Describe)]);

        bool IsReported(KeyVerdict verdict) => !IsWrittenByExpansion(variants[0], verdict.Key)
            && !verdictsByScenario.Exists(other => other != verdicts && other.Value.Uses(verdict));
    }

    private static IneffectiveKey Describe(KeyVerdict verdict)
    {
        KeyNeed[] causes = [.. verdict.UnmetNeeds.DistinctBy(need => need.Reason)];
        bool isPlainScenarioValue =
            verdict.Writers[0].Writer == KeyWriter.Scenario && verdict.Key is { IsInList: false, Value: YamlScalar };
        return new IneffectiveKey(verdict.Key.Path, string.Join(", or ", causes.Select(need => need.Reason)),
            causes[0].Remedy)
        {
            Variants = DistinctNames(
                verdict.Writers.Where(layer => layer.Writer is KeyWriter.Variant or KeyWriter.Challenge)
                .Select(layer => layer.Name!)),
            WhereText =
                DescribeWriters(
                    DistinctNames(verdict.Writers.Select(layer => layer.IsSwept ? "the sweep" : layer.Name))),
            Value = isPlainScenarioValue ? verdict.Key.Value.InOneLine : null,
            MovesOnlySchedule = verdict.MovesOnlySchedule,
        };
    }

    private static string[] DistinctNames(IEnumerable<string?> names) => [.. names.OfType<string>().Distinct()];

    private static string? DescribeWriters(string[] writers) => writers.Length switch
    {
        0 => null,
        > MaxNamedWriters => FormattableString.Invariant($"{writers[0]} and {writers.Length - 1} others"),
        _ => Words.List(writers),
    };

    /// <summary>Whether <c>plan --expand</c> wrote a key. The other keys of its output are the user's.</summary>
    private bool IsWrittenByExpansion(Scenario scenario, WrittenKey key) => key.Root is "upgrade" or "protocol"
        or "epoch"
        && (files.Root.Text.Contains($"# {ExpandedFile.Heading(scenario.NameInFile)}")
            || files.Root.Text.Contains($"# {ExpandedFile.VariantHeading(scenario.NameInFile)}"));

    private Scenario? TryResolve(WrittenScenario written, string? variant)
    {
        try
        {
            return new ScenarioResolver(files, format).Resolve(written, variant);
        }
        catch (ScenarioException)
        {
            return null;
        }
    }
}
