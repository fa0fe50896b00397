using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Fills the rows of one metric's table in Results: each set's value and interval, and its change and verdict
/// against the baseline.</summary>
/// <param name="isDetailed">Whether changes are in the metric's unit, and each set keeps its own interval.</param>
internal sealed class BlockRows(ScenarioResult result, bool isDetailed)
{
    public const string Unmeasured = "-", NotReached = "not reached";

    public const string LimitMet = "meets limit", LimitBroken = "breaks limit", LimitOpen = "may break limit";

    private readonly ResultCells cells = new(result);

    private readonly ILookup<EstimateKey, BoundResult> limitsByKey = result.Bounds
        .Where(bound => bound.Key is BoundKey.Limits)
        .ToLookup(bound => new EstimateKey(bound.Metric, bound.Set, bound.Condition));

    /// <summary>The rows of one block, and the margin of their changes. These share one unit, so that each can be
    /// compared with the margin.</summary>
    public (BlockRow[] Rows, string Margin) Fill(IEnumerable<(string Label, EstimateKey Key)> rowKeys)
    {
        BlockRow[] rows = [.. rowKeys.Select(rowKey => RowWithValue(rowKey.Label, rowKey.Key))];
        if (result.Sets.Count == 1) return (Array.ConvertAll(rows, WithChangeFromBaseCase), Margin: "");

        // A metric that only has limits shows their verdicts instead of a comparison.
        if (Array.Exists(rows, row => LimitVerdict(row.Key!) is not null))
            return (Array.ConvertAll(rows, row => row with { Verdict = LimitVerdict(row.Key!) ?? "" }), Margin: "");

        Contrast?[] contrasts = Array.ConvertAll(rows, ContrastOf);
        Contrast[] printedContrasts = [.. contrasts.OfType<Contrast>().Where(IsPrinted).Select(ForDisplay)];
        Contrast[] shownChanges = [.. rows.Zip(contrasts).Where(entry => HasChange(entry.First, entry.Second))
            .Select(entry => entry.Second!)];
        bool isInPercent = !isDetailed && shownChanges is not [] && shownChanges.All(PairedChange.CanShowInPercent);
        rows = [.. rows.Zip(contrasts, (row, change) => WithChangeFromBaseline(row, change, isInPercent))];
        // A set's own interval says nothing about its verdict, so Results prints only the paired change's interval.
        if (!isDetailed && printedContrasts is not [] && !ComparesLevels)
            rows = Array.ConvertAll(rows, WithoutInterval);
        return (rows, ComparesLevels ? ""
            : PairedChange.FormatMargin(isInPercent ? shownChanges : printedContrasts, isInPercent));
    }

    /// <summary>Whether the changes are between the levels of an environment, among which nobody chooses.</summary>
    private bool ComparesLevels => result.Curve is { Levels: [] };

    /// <summary>Whether a row meets its limits; null without limits, or if the metric ranks the sets.</summary>
    private string? LimitVerdict(EstimateKey key)
    {
        if (cells.Deciding.Contains(PeriodMetrics.WithoutPeriod(key.Metric))) return null;
        return limitsByKey[key].Max(bound => (BoundVerdict?)bound.Verdict) switch
        {
            null => null,
            BoundVerdict.Met => LimitMet,
            BoundVerdict.Missed => LimitBroken,
            _ => LimitOpen,
        };
    }

    private BlockRow RowWithValue(string label, EstimateKey key)
    {
        BlockRow row = new(label, Unmeasured) { Key = key };
        if (Placeholder(key) is var (text, term)) return row with { Value = text, Term = term };
        if (CellOf(key) is not { } cell) return row;
        return row with
        {
            Value = cell.Amount.Text,
            Interval = IntervalText(cell),
            Tone = cell.Tone,
            Bar = BarOf(cell),
            IsZeroByConstruction = cell.IsZeroByConstruction,
        };
    }

    /// <summary>The text that replaces a misleading value, such as <c>not reached</c>; null to print the
    /// value.</summary>
    private (string Text, BlockTerm? Term)? Placeholder(EstimateKey key)
    {
        if (result.OverridesCondition(key.Set, key.Condition)) return (ContrastText.NotTested, null);
        if (!RunPeriods.IsMetricByPeriod(key.Metric)) return null;
        if (SamplePeriods.Of(result, key.Set, key.Condition) is not { IsDisturbed: true } sample) return null;
        if (key.Metric is RunPeriods.RecoveryLength && 2 * sample.UnsteadyRuns >= sample.Runs)
            return (BlockTerm.Unsettled.Word, BlockTerm.Unsettled);
        bool isUnreached = PeriodMetrics.Find(key.Metric)?.Period is Period.After && sample.AfterFrom is null;
        return isUnreached ? (NotReached, null) : null;
    }

    /// <summary>A row's value; null if it is unmeasured. Diverged nodes of other roles than execution, and exposed
    /// starts, come from the divergence result.</summary>
    private KeyCell? CellOf(EstimateKey key)
    {
        if (PrintedRates.ArmOf(result, key.Set, key.Condition) is not { } arm)
            return cells.Format(key.Metric, key.Set, key.Condition);
        if (BlockTitle.CountsNonExecutionNodes(result, key.Metric))
        {
            if (arm.Find(result.Divergence!.MainRole) is not { } role) return null;
            return ResultCells.Format(result.Divergence, role.Nodes, role.ByConstruction is not null);
        }

        bool isOfStarts = key.Metric == ExposureMetrics.ExposedStarts.Name;
        if (isOfStarts && new ExposureTable(result).TotalRow(arm).Starts is { Text: not "" } starts) return starts;
        return cells.Format(key.Metric, key.Set, key.Condition);
    }

    /// <summary>The comparison behind a row's verdict; null if it has none.</summary>
    private Contrast? ContrastOf(BlockRow row)
    {
        if (row.Value is Unmeasured || Placeholder(row.Key!) is not null) return null;
        if (ContrastOf(row.Key!) is not { Verdict: not VerdictKind.NotMeasured } change) return null;
        bool lacksCases = change.Verdict is VerdictKind.Incomplete && NoVerdict.SetWithoutCases(change) is not null;
        return lacksCases ? null : change;
    }

    private Contrast? ContrastOf(EstimateKey key)
    {
        if (BlockTitle.CountsNonExecutionNodes(result, key.Metric)) return null;
        // The change of a latency that pools its periods could contradict the verdict.
        bool isPooled = PeriodText.OverWholeRun(result, key.Metric, key.Condition) is not "";
        if (isPooled && result.RankingMetrics.Any(RunPeriods.IsMetricByPeriod)
            && !result.RankingMetrics.Contains(key.Metric))
            return null;
        if (result.Find(key.Metric, key.Set, key.Condition)?.VersusBaseline is { } tested) return tested;
        if (key.Metric != CountedRate.DivergedRuns.Metric || result.Curve is not null) return null;
        return result.DivergedRuns.Between(key.Set, result.Sets[0], key.Condition);
    }

    private BlockRow WithChangeFromBaseline(BlockRow row, Contrast? change, bool isInPercent)
    {
        if (change is null) return row;
        if (!ComparesLevels) row = row with { Verdict = ContrastText.Word(change), Term = ContrastText.TermOf(change) };
        if (!ComparesLevels && row.Tone is Tone.Plain) row = row with { Tone = ContrastText.ToneOf(change) };
        if (!HasChange(row, change)) return row;
        return WithChange(row, isInPercent ? PairedChange.FormatRelative(change)
            : PairedChange.FormatAbsolute(ForDisplay(change)));
    }

    /// <summary>Whether a row shows its change: it must have a known size, and the sets must differ.</summary>
    private bool HasChange(BlockRow row, Contrast? change)
    {
        if (change?.Difference is null or { Censoring: CensoringKind.InPart } || change.InvolvesEndlessWait)
            return false;
        if (change.AreTwins || change is { Verdict: VerdictKind.Identical, IsEqual: true }) return false;
        return row.Bar is not null && IsPrinted(change);
    }

    /// <summary>Whether a change is printed. It never is for the schedule's state, and only in the details for an
    /// upgrade's counts and shares.</summary>
    private bool IsPrinted(Contrast change)
    {
        if (change.Metric == ScheduleDrift.Drift.Name) return false;
        return isDetailed
            || !(change.IsWindowMetric && (change.Unit is "share" || ExposureMetrics.IsCount(change.Metric)));
    }

    private Contrast ForDisplay(Contrast change) => ExposureValues.ForDisplay(result, change);

    /// <summary>Adds a lone set's change from the base case. No test covers that change, so only the details show
    /// it.</summary>
    private BlockRow WithChangeFromBaseCase(BlockRow row)
    {
        EstimateKey key = row.Key!;
        if (!isDetailed || result.Find(key.Metric, key.Set, key.Condition) is not { } metricEstimate) return row;
        if (metricEstimate.VersusBaseCase is not { Censoring: not CensoringKind.InPart } change) return row;
        if (ReportedMetrics.IsAboutNodes(key.Metric) || row.Bar is null) return row;
        FormattedValue value = new MetricFormatter(key.Metric, [metricEstimate.Estimate?.Value],
            change.Value).Format(change, isSigned: true);
        return WithChange(row, value) with { Verdict = ContrastText.NotTested };
    }

    private static BlockRow WithoutInterval(BlockRow row) => row with
    {
        Value = row.IsZeroByConstruction ? row.Value + row.Interval : row.Value,
        Interval = "",
    };

    private static BlockRow WithChange(BlockRow row, FormattedValue change) =>
        row with { Change = change.Narrow.Text, ChangeInterval = change.Ends()?.Text ?? "" };

    /// <summary>The interval beside a value, or the mark of a zero by construction.</summary>
    private static string IntervalText(KeyCell cell)
    {
        if (cell.IsZeroByConstruction) return DivergenceRows.ZeroMark;
        if (cell.Value is not { } value) return "";
        UnitAt unit = value.Notation.Unit is "%" ? UnitAt.Last : UnitAt.Neither;
        return value.Ends(unit, value.Low < 0 ? " to " : "-")?.Text ?? "";
    }

    /// <summary>The bar that draws a value; null if it has no finite size. So a row with a bar has a usable
    /// value.</summary>
    private static ValueBar? BarOf(KeyCell cell)
    {
        if (cell.Value is not { IsUnknown: false, EndlessWaits: null } value || !double.IsFinite(value.Value))
            return null;
        if (cell.IsZeroByConstruction) return new ValueBar(0, null, null);
        return new ValueBar(value.Value, value.Low, value.High);
    }
}
