using System.Text;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Format;

/// <summary>How many chunks of one kind a release changed. Shares are in millionths.</summary>
/// <param name="Low">The lower end of the share's 95% confidence interval.</param>
/// <param name="High">Its upper end; a one-sided bound if no chunk changed.</param>
internal sealed record ChangedChunks(long Changed, long Total, long Low, long High)
{
    private const long Million = StudyFormat.OneInMillionths;
    private const int BatchCount = 20;

    /// <summary>Independent blocks exceed this ratio of variances in 1% of logs (chi-squared, 19 degrees of freedom).
    /// </summary>
    private const double MaxVarianceRatio = 36.2 / BatchCount;

    /// <summary>The share to simulate, rounded up: the measured one, or its upper bound if no chunk changed.</summary>
    public long Share => Changed == 0 ? High : ((Changed * Million) + Total - 1) / Total;

    /// <summary>
    /// Estimates the share from each block's counts. The sampling unit is the block, as its chunks often change
    /// together. If mismatches come in bursts, the unit is a batch of consecutive blocks.
    /// </summary>
    /// <remarks>The bound enters run IDs, so it is the rule of three, which needs only integers.</remarks>
    public static ChangedChunks Of(IEnumerable<(int Changed, int Total)> blocks)
    {
        (int Changed, int Total)[] entries = [.. blocks.Where(block => block.Total > 0)];
        (long changed, long total) = (entries.Sum(block => (long)block.Changed),
            entries.Sum(block => (long)block.Total));
        if (changed == 0)
        {
            long ruleOfThree = entries.Length < 3 ? Million : ((3 * Million) + entries.Length - 1) / entries.Length;
            return new(Changed: 0, total, Low: 0, High: ruleOfThree);
        }

        (int Changed, int Total)[] batches = [.. entries.Chunk((entries.Length + BatchCount - 1) / BatchCount)
            .Select(batch => (batch.Sum(block => block.Changed), batch.Sum(block => block.Total)))];
        bool hasBursts = SumOfSquares(batches) > MaxVarianceRatio * SumOfSquares(entries);
        Estimate rate = ClusteredRate.Compute(hasBursts ? batches : entries)!;
        return new(changed, total, (long)(rate.Low * Million), (long)Math.Ceiling(rate.High * Million));

        double SumOfSquares((int Changed, int Total)[] units) =>
            units.Select(unit => unit.Changed - ((double)unit.Total * changed / total))
                .Sum(residual => residual * residual);
    }

    public string Describe(string kind)
    {
        string counts = Invariant($"{Changed:N0} of {Total:N0} {kind} chunks");
        if (Total == 0) return $"{counts} (none was replayed, so all may change)";
        if (Changed == 0) return $"{counts} (at most {Percent(High)}; 95 % bound for independent blocks)";
        return $"{counts} ({Percent(Share)}; 95 % CI: {Percent(Low)} to {Percent(High)})";
    }

    private static string Percent(long share) => share is >= Million / 100 and <= Million / 100 * 99
        ? Invariant($"{share / 10_000m:0.#} %")
        : Invariant($"{share / 10_000m:0.####} %");
}

/// <summary>What a release changed when flow-go's <c>util verify-execution-result</c> replayed sealed blocks.</summary>
/// <param name="System">The system chunks, of which each block has one, its last.</param>
/// <param name="User">The chunks with users' transactions.</param>
internal sealed record ReplayLog(ChangedChunks System, ChangedChunks User)
{
    /// <summary>Begins the <see cref="Digest"/>, which replaces the log in workers, stored plans and bundles.</summary>
    public const string DigestPrefix = "flowsim-replay/1 ";

    public static readonly Field<string> Key = new("replay-log", Applies.Always, Scalars.Text,
        "A file with the output of flow-go's 'util verify-execution-result', built from the release. It sets "
            + "'chunks-affected' and 'system-chunk', unless they are written beside it.")
    { SweepRefusalAdvice = "it names a file; write one of 'sets' for each log" };

    /// <summary>Whether to simulate every system chunk as changed: at least half were.</summary>
    public bool ChangesSystemChunk => 2 * System.Changed >= System.Total;

    /// <summary>The share to simulate. Unless all system chunks change, both kinds get the larger one.</summary>
    public long Share => ChangesSystemChunk ? User.Share : Math.Max(System.Share, User.Share);

    /// <summary>The counts as a line that <see cref="ReplayLogReader"/> reads like the log.</summary>
    public byte[] Digest => Encoding.UTF8.GetBytes(DigestPrefix + string.Join(' ', ((ChangedChunks[])[System, User])
        .Select(chunks => Invariant($"{chunks.Changed} {chunks.Total} {chunks.Low} {chunks.High}"))) + "\n");

    /// <summary>The log that a scenario names. Each is read from disk once.</summary>
    public static ReplayLog Of(YamlScalar path, SourceFiles files)
    {
        using MemoryStream digest =
            new(files.IncludeReduced(path, (log, name) => ReplayLogReader.Read(log, name).Digest));
        return ReplayLogReader.Read(digest, path.Text);
    }

    /// <summary>Finds each <c>replay-log</c> in a file or scenario, and writes the values that it measures beside it,
    /// so that they override and vary like typed ones.</summary>
    public static YamlNode ApplyLogs(YamlNode node, SourceFiles files) => ApplyLogs(node, parentKey: "", files);

    public string Describe(string name) =>
        $"Measured in {name}: the release changed {System.Describe("system")} and {User.Describe("user")}.";

    /// <summary>Whether a key lies on a path from the file's root to a study's <c>change</c>.</summary>
    private static bool MayLeadToLog(string parentKey, string key) => (parentKey, key)
        is ("", "scenarios") or ("" or "scenarios", "sets" or "conditions" or "assumed") or ("assumed", "instead")
        or (not ("upgrade-study" or "change"), "upgrade-study") or ("upgrade-study", "change");

    private static YamlNode ApplyLogs(YamlNode node, string parentKey, SourceFiles files)
    {
        if (node is YamlList list)
        {
            YamlNode[] items =
                [.. list.Items.Select(child => child is YamlMapping ? ApplyLogs(child, parentKey, files) : child)];
            return items.SequenceEqual(list.Items) ? node : list with { Items = items };
        }

        if (node is not YamlMapping keys) return node;
        // A set or variant may abbreviate the path to the log, so its keys are first put in their nested form.
        bool isOverride = parentKey is "sets" or "conditions" or "instead";
        if (isOverride && keys.Entries.Any(entry => entry.Key.Text.EndsWith(Key.Key, StringComparison.Ordinal)
            || entry.Key.Text.EndsWith("change", StringComparison.Ordinal)))
            node = keys =
                parentKey is "sets" ? OverrideLayer.NestSetOverrides(keys) : OverrideLayer.NestVariantOverrides(keys);
        if (parentKey is "change" && keys.Find(Key.Key) is YamlScalar { IsEmpty: false } path)
        {
            ReplayLog log = Of(new SectionReader(keys).GetWithPosition(Key), files);
            YamlNode WrittenOr(string key, string value) =>
                keys.Find(key) is { IsEmpty: false } child ? child : Yaml.At(path.At, value)!;
            (string share, string system) = (StudyFormat.ChunksAffected.Key, ImageFormat.SystemChunk.Key);
            return keys.With(share, WrittenOr(share, Scalars.Percent.TextOf(log.Share)))
                .With(system, WrittenOr(system, log.ChangesSystemChunk ? "true" : "false"));
        }

        YamlEntry[] entries = [.. keys.Entries.Select(entry => MayLeadToLog(parentKey, entry.Key.Text)
            ? entry with { Value = ApplyLogs(entry.Value, entry.Key.Text, files) }
            : entry)];
        return entries.SequenceEqual(keys.Entries) ? node : keys with { Entries = entries };
    }
}
