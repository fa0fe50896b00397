using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>
/// The summary of a map (an outcome at each level of two factors): up to which level the outcome holds.
/// </summary>
internal static class MapText
{
    /// <summary>The share of a cell's runs that must meet the outcome for it to hold there.</summary>
    public const double MinShareToHold = 0.9;

    public static AnswerContent Describe(ScenarioResult result)
    {
        MapResult map = result.Map!.ForDisplay;
        AnswerContent notes = new() { Notes = [.. UncountedNotes(map)] };
        if (result.Unchanged.NoSetCanDiffer) return notes;
        List<RichText> verdict = [Answer(map)];
        IGrouping<string, MapCellResult>[] lines = Lines(map);
        if (!lines.SelectMany(line => line).All(OutcomeHolds))
        {
            verdict.AddRange(lines.Skip(1).Select(line =>
                Say($"With {NameOf(map, line)}, that holds {DescribeBoundary(map, line)}.")));
        }

        return notes with
        {
            Recommended = [.. map.Cells.Where(cell => cell.Met.Events > 0).Select(cell => cell.Set)],
            Verdict = verdict,
        };
    }

    /// <summary>The opening sentence: that the outcome holds everywhere, or else where it does in the first
    /// series.</summary>
    public static RichText Answer(MapResult map)
    {
        IGrouping<string, MapCellResult>[] lines = Lines(map);
        if (lines.Length == 0) return "No run can be counted: each forked or ended before its fault.";
        if (lines.SelectMany(line => line).All(OutcomeHolds))
            return $"{MetricFormatter.Capitalized(Outcome(map))} in {DescribeAllCells(map)}.";
        return $"With {NameOf(map, lines[0])}, {Outcome(map)} {DescribeBoundary(map, lines[0])}.";
    }

    /// <summary>The cells that have counted runs, grouped into series. Each series fixes one factor and varies the
    /// other. It fixes x if that axis lists parameter sets, and otherwise y.</summary>
    public static IGrouping<string, MapCellResult>[] Lines(MapResult map) => [.. map.Cells
        .Where(cell => cell.Met.Total > 0).GroupBy(cell => map.IsXSets ? cell.X : cell.Y)];

    public static bool OutcomeHolds(MapCellResult cell) => cell.Met.Events >= MinShareToHold * cell.Met.Total;

    private static RichText DescribeAllCells(MapResult map) => map.Cells.All(cell => cell.Met.Events == cell.Met.Total)
        ? "every counted run"
        : Say($"{RunCounts(Lines(map).SelectMany(line => line).MinBy(Share)!)} runs or more in every cell");

    private static double Share(MapCellResult cell) => cell.Met.Share!.Value;

    public static string NameOf(MapResult map, IGrouping<string, MapCellResult> line) =>
        map.IsXSets || map.IsYSets ? line.Key : $"{WithoutSpaceBeforePercent(line.Key)} {map.YName}";

    public static string WithoutSpaceBeforePercent(string level) => level.Replace(" %", "%");

    /// <summary>Describes the first adjacent levels between which the outcome starts or stops holding.</summary>
    private static string DescribeBoundary(MapResult map, IEnumerable<MapCellResult> line)
    {
        MapCellResult[] cells = [.. line];
        string factor = map.IsXSets ? map.YName : map.XName;
        int firstChange = Array.FindIndex(cells, cell => OutcomeHolds(cell) != OutcomeHolds(cells[0]));
        if (firstChange > 0)
        {
            return $"in {RunCounts(cells[firstChange - 1])} runs at {Level(cells[firstChange - 1])} {factor}, but "
                + $"{(OutcomeHolds(cells[0]) ? "only " : "")}{RunCounts(cells[firstChange])} at "
                + $"{Level(cells[firstChange])}";
        }

        return OutcomeHolds(cells[0])
            ? $"in {RunCounts(cells.MinBy(Share)!)} runs or more at every level of {factor}"
            : $"in at most {RunCounts(cells.MaxBy(Share)!)} runs at any level of {factor}";

        string Level(MapCellResult cell) => WithoutSpaceBeforePercent(map.IsXSets ? cell.Y : cell.X);
    }

    private static string RunCounts(MapCellResult cell) => Invariant($"{cell.Met.Events}/{cell.Met.Total}");

    public static string Outcome(MapResult map) => LimitText.DescribeBounds(map.Metric, map.Min, map.Max);

    private static List<string> UncountedNotes(MapResult map)
    {
        List<string> notes = [];
        int unmeasured = map.Cells.Sum(cell => cell.NotMeasured), leftOut = map.Cells.Sum(cell => cell.LeftOut);
        if (unmeasured > 0) notes.Add(Invariant($"Runs without the metric count as not met: {unmeasured}."));
        if (leftOut > 0)
        {
            notes.Add(
                Invariant($"Runs that forked, ended early or cannot have the metric are not counted: {leftOut}."));
        }

        return notes;
    }
}
