using System.Text.Json.Serialization;

namespace FlowSim.Analysis.Report;

/// <summary>A small table in the report's section Results: one metric, in one period, under one condition, with a row
/// for each set. A study with only one set has a row for each condition and period instead.</summary>
/// <param name="Statistic">The heading of the values, such as <c>median</c>.</param>
/// <param name="Level">The heading of their intervals, such as <c>90% CI</c>.</param>
/// <param name="Notes">What has no column, such as a calculated risk or a skewed mean.</param>
internal sealed record ResultBlock(
    string Title, string Statistic, string Level, IReadOnlyList<BlockRow> Rows, IReadOnlyList<string> Notes)
{
    /// <summary>The equivalence margin, in the unit of the changes; empty without any.</summary>
    public string Margin { get; init; } = "";

    /// <summary>False if only the changes have intervals.</summary>
    public bool HasOwnIntervals { get; init; } = true;

    /// <summary>The title with the margin, as every format prints it.</summary>
    public string Caption => Margin is "" ? Title : $"{Title} (margin {Margin})";

    /// <summary>The headings of <see cref="BlockRow.Cells"/>.</summary>
    public string[] Headings => [Statistic, HasOwnIntervals ? Level : "", "change", $"its {Level}", "verdict"];

    /// <summary>The positions of the cells that some row fills.</summary>
    public static int[] FilledColumns(IEnumerable<ResultBlock> blocks) =>
    [
        .. blocks.SelectMany(block => block.Rows).SelectMany(row => row.Cells.Index())
            .Where(cell => cell.Item is not "").Select(cell => cell.Index).Distinct().Order(),
    ];
}

/// <summary>A row of a <see cref="ResultBlock"/>. A text is empty where it does not apply.</summary>
internal sealed record BlockRow(string Label, string Value)
{
    /// <summary>The position of <see cref="Verdict"/> in <see cref="Cells"/>.</summary>
    public const int VerdictColumn = 4;

    public string Interval { get; init; } = "";

    /// <summary>The paired change from the baseline.</summary>
    public string Change { get; init; } = "";

    public string ChangeInterval { get; init; } = "";

    public string Verdict { get; init; } = "";

    /// <summary>Bad if the value counts a problem, and otherwise good if the verdict is.</summary>
    public Tone Tone { get; init; }

    /// <summary>The value and interval to draw; null without a finite value.</summary>
    public ValueBar? Bar { get; init; }

    /// <summary>The estimate that it shows; null for a value from elsewhere.</summary>
    [JsonIgnore]
    public EstimateKey? Key { get; init; }

    /// <summary>A term in its value or verdict that the legend explains; null for none.</summary>
    internal BlockTerm? Term { get; init; }

    /// <summary>Whether the value is 0 because the scenario's schedule allows nothing else.</summary>
    internal bool IsZeroByConstruction { get; init; }

    [JsonIgnore]
    public string[] Cells => [Value, Interval, Change, ChangeInterval, Verdict];
}

/// <summary>Identifies an estimate of a result.</summary>
/// <param name="Metric">With its period, if any.</param>
internal sealed record EstimateKey(string Metric, string Set, string Condition);

/// <summary>A value with its interval, for drawing. If only one end is null, that end is open.</summary>
internal sealed record ValueBar(double Value, double? Low, double? High);
