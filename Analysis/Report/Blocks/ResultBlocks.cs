using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the Results section and the details, for every output format. A block is a small table of one
/// metric, with a row per set or condition. All blocks have the same columns, whatever the study.</summary>
/// <remarks><see cref="BlockChoice"/> picks the metrics, <see cref="BlockSets"/> the sets and <see cref="BlockRows"/>
/// fills the rows. This class puts them together, with titles, a caption and notes.</remarks>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class ResultBlocks(ScenarioResult result, bool isDetailed)
{
    private const string MedianLevel = "90% CI", MeanLevel = "95% CI";

    private readonly BlockSets sets = new(result) { ShowsValues = !isDetailed };
    private readonly BlockRows rows = new(result, isDetailed);
    private readonly BlockChoice choice = new(result);

    public static KeyTable Results(ScenarioResult result, SetDescriptions descriptions) =>
        new ResultBlocks(result, isDetailed: false).Results(descriptions);

    /// <summary>The blocks of the details. The table's own rows repeat them for the public API.</summary>
    public static SummaryTable Details(ScenarioResult result) =>
        new ResultBlocks(result, isDetailed: true).Details();

    /// <summary>What the changes in Results and in the details are measured from.</summary>
    public static string NameBaseline(ScenarioResult result) =>
        new ResultBlocks(result, isDetailed: true).BaselineName();

    private KeyTable Results(SetDescriptions descriptions)
    {
        string[] shown = sets.SetsForResults();
        ResultBlock[] candidates = BuildBlocks(choice.ChooseForResults(), shown);
        ResultBlock[] blocks = Array.FindAll(candidates, block => HasValue(block) && !IsUnrequestedZero(block));
        if (blocks is []) blocks = [.. candidates.OrderByDescending(HasValue).Take(1)];
        List<string> notes = [];
        if (blocks.SelectMany(block => block.Rows).Any(HasSurprisingChange)) notes.Add(PairedChange.Definition);
        int omitted = sets.AllSets.Except(shown).Count();
        if (omitted > 0) notes.Add($"The details have {Count(omitted, "more set")}.");
        if (SlownessNote(result) is { } slowness) notes.Add(slowness);
        return new KeyTable(CaptionOf(blocks), [], [], notes)
        {
            Blocks = WithSharedHeadings(blocks),
            Sets = [.. sets.Describe(shown, descriptions).Distinct()],
        };
    }

    /// <summary>Whether a row's change differs so much from its value minus the baseline's that it needs a
    /// note.</summary>
    private bool HasSurprisingChange(BlockRow row) => row is { Change: not "", Key: { } key }
        && result.Find(key.Metric, key.Set, key.Condition)?.VersusBaseline is { } change
        && PairedChange.DiffersFromMedians(change);

    /// <summary>Heads counts, shares and means alike as "value" if there are several kinds. Their intervals have the
    /// same level, so the blocks can then share one header.</summary>
    private static ResultBlock[] WithSharedHeadings(ResultBlock[] blocks)
    {
        if (blocks.Where(block => block.Level is MeanLevel).DistinctBy(block => block.Statistic).Count() < 2)
            return blocks;
        return Array.ConvertAll(blocks, block => block switch
        {
            { Statistic: "mean" } => block with { Statistic = "value", Title = $"{block.Title}, on average" },
            { Level: MeanLevel } => block with { Statistic = "value" },
            _ => block,
        });
    }

    private SummaryTable Details()
    {
        BlockSubject[] subjects = choice.ChooseForDetails();
        ResultBlock[] headlines = BuildBlocks(choice.ChooseHeadlines().Except(subjects), sets.SetsForResults());
        ResultBlock[] blocks = [.. BuildBlocks(subjects, sets.AllSets).Concat(headlines).Where(HasValue)];
        IEnumerable<RichText[]> lines =
            from block in blocks
            from row in block.Rows
            select (RichText[])[block.Title + PlainTable.GroupMark + row.Label, .. row.Cells];
        string[] header = ["", "value", "CI", ResultTables.ChangeHeading, "CI of the change", "verdict"];
        return new SummaryTable(CaptionOf(blocks), header, cells: [.. lines],
            [.. MethodNotes(blocks), .. KeyLegend.Describe(blocks)])
        { Blocks = blocks };
    }

    private ResultBlock[] BuildBlocks(IEnumerable<BlockSubject> subjects, string[] shown)
    {
        if (result.Sets.Count > 1) return [.. subjects.Select(subject => BlockWithRowPerSet(subject, shown))];
        return [.. subjects.GroupBy(subject => PeriodMetrics.WithoutPeriod(subject.Metric),
            (metric, sameMetric) => BlockOfOnlySet(metric, sameMetric))];
    }

    private ResultBlock BlockWithRowPerSet(BlockSubject subject, string[] shown)
    {
        (string metric, string condition) = subject;
        string title =
            BlockTitle.Format(result, metric, condition, BlockTitle.UnitSuffix(result, metric)) + sets.AxisSuffix;
        (BlockRow[] blockRows, string margin) =
            rows.Fill(shown.Select(set => (sets.Label(set), new EstimateKey(metric, set, condition))));
        return ToBlock(metric, title, blockRows, row => $" with {sets.Name(row.Key!.Set)}") with
        {
            Margin = margin,
            HasOwnIntervals = isDetailed || margin is "",
        };
    }

    /// <summary>A block for a scenario with one set. Its rows are the conditions and periods.</summary>
    private ResultBlock BlockOfOnlySet(string metric, IEnumerable<BlockSubject> subjects)
    {
        IEnumerable<(string, EstimateKey)> rowKeys = subjects
            .OrderBy(subject => result.Conditions.ToList().IndexOf(subject.Condition))
            .Select(subject =>
                (RowLabelOf(subject), new EstimateKey(subject.Metric, result.Sets[0], subject.Condition)));
        BlockRow[] blockRows = Array.FindAll(rows.Fill(rowKeys).Rows, HasValue);
        if (blockRows is []) return BlockWithRowPerSet(subjects.First(), sets.AllSets);
        if (blockRows is [{ Key: { } only }]) return BlockWithRowPerSet(new(only.Metric, only.Condition), sets.AllSets);
        string title = BlockTitle.Name(result, metric) + BlockTitle.UnitSuffix(result, metric);
        if (!result.IsInFlowGo(result.Sets[0])) title += BlockSets.NotInFlowGoMark;
        return ToBlock(metric, title, blockRows, row => $" ({row.Label})");
    }

    private string RowLabelOf(BlockSubject subject)
    {
        string period = BlockTitle.PeriodSuffix(result, subject.Metric, subject.Condition).TrimStart();
        if (result.Conditions.Count == 1) return period;
        string condition = BugTable.Heading(result, subject.Condition);
        return period is "" ? condition : $"{condition}, {period}";
    }

    private ResultBlock ToBlock(string metric, string title, BlockRow[] rows, Func<BlockRow, string> suffixOf)
    {
        bool isMedian = MetricCatalogue.Named(metric) is { IsWindowMetric: false, CountsFailures: false };
        return new ResultBlock(MetricFormatter.Capitalized(title), StatisticOf(metric, isMedian),
            isMedian ? MedianLevel : MeanLevel, rows, new BlockNotes(result, rows, suffixOf).ListNotes(isDetailed));
    }

    /// <summary>The heading of a block's column of values.</summary>
    private string StatisticOf(string metric, bool isMedian)
    {
        if (metric == ScheduleDrift.Drift.Name) return "state";
        if (result.Divergence is not null && CountedRate.Of(metric) is not null) return "count";
        if (BlockTitle.CountsNonExecutionNodes(result, metric)) return "count";
        if (result.Seeds == 1) return "value";
        if (isMedian) return "median";
        return MetricCatalogue.Named(ExposureValues.ForDisplay(result, metric)).Unit is "share" ? "share" : "mean";
    }

    private static bool HasValue(ResultBlock block) => block.Rows.Any(HasValue);

    private static bool HasValue(BlockRow row) => row.Value is not BlockRows.Unmeasured;

    /// <summary>A zero by construction is left to the details, unless the file asks for its metric.</summary>
    private bool IsUnrequestedZero(ResultBlock block) => IsZeroByConstruction(block)
        && !(result.NamesMetric && result.KeyMetrics.Contains(block.Rows[0].Key!.Metric));

    private static bool IsZeroByConstruction(ResultBlock block) =>
        block.Rows.Where(HasValue).All(row => row.IsZeroByConstruction);

    private string CaptionOf(ResultBlock[] blocks)
    {
        string caption = Count(result.Seeds, "run") + (result.Sets.Count > 1 ? " per set" : "");
        if (MetricsOf(blocks).Any(DependsOnWindow))
            caption += $", observed for {PeriodText.Length(result.Divergence!)}";
        if (sets.SweptKey is { } key) caption += $", by {key}";
        bool isCompared = blocks.SelectMany(block => block.Rows).Any(ComparesWithBaseline);
        return isCompared ? $"{caption}, vs {BaselineName()}" : caption;
    }

    private static bool ComparesWithBaseline(BlockRow row) => row.Change is not ""
        || row.Verdict is not ("" or BlockRows.LimitMet or BlockRows.LimitBroken or BlockRows.LimitOpen);

    private bool DependsOnWindow(string metric) =>
        MetricCatalogue.Named(metric).IsWindowMetric && PeriodText.Over(result, metric) is not "";

    private string BaselineName()
    {
        if (result.Sets.Count == 1) return "the base case";
        if (result.Curve is { Levels: [_, ..] }) return "the first set at each level";
        return result.VariesNodeCounts ? SweepLabels.InFull(result, result.Sets[0]) : sets.Name(result.Sets[0]);
    }

    private IEnumerable<string> MethodNotes(ResultBlock[] blocks)
    {
        ResultBlock[] medians = Array.FindAll(blocks, block => block.Statistic is "median");
        if (medians is not [] && result.Seeds < Median.MinRuns)
            yield return $"A confidence interval of a median needs {Count(Median.MinRuns, "seed")}.";
        if (medians.SelectMany(block => block.Rows).Any(row => row.Change is not ""))
            yield return PairedChange.Definition;
        string[] metrics = MetricsOf(blocks);
        bool hasWaits = metrics.Any(metric =>
            PeriodMetrics.KindOf(metric) is LatencyKind.ToFinality or LatencyKind.ToExecution or LatencyKind.ToSeal);
        if (hasWaits && metrics.Any(ClientLatencies.IsClientLatency) && !ResultTables.IsAboutTransactions(result))
            yield return ResultTables.TimeVersusLatencyNote;
        if (result is { Limits.Count: > 0, IsArmStudy: false }) yield return LimitText.Rule(result);
    }

    private static string[] MetricsOf(ResultBlock[] blocks) => [.. blocks.Select(block => block.Rows[0].Key!.Metric)];

    /// <summary>The warning under Results that a slower network can have a lower latency; null if it does not
    /// apply.</summary>
    private static string? SlownessNote(ScenarioResult result)
    {
        if (result.LatencyCauses is [] || ReportedMetrics.AreLoweredBySlowness(result)) return null;
        return ReportedMetrics.ForQuestion(result).Any(SlowerNetworks.CanLower) ? NetworkText.SlowerIsNoGain : null;
    }
}
