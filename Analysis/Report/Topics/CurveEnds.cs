using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Reads out the cells of Results at both ends of a curve's lines, in one metric.</summary>
internal sealed class CurveEnds(ScenarioResult result, CurveLine[] lines, string metric)
{
    /// <summary>Of more lines, the Answer has the two that end lowest and highest.</summary>
    private const int MostLines = 4;

    private readonly ResultCells cells = new(result);

    /// <summary>The sets whose values it gives.</summary>
    public IEnumerable<string> Quoted => Told.SelectMany(line => new[] { line.Points[0].Set, line.Points[^1].Set });

    /// <summary>The first condition that measures the metric; null for none.</summary>
    private string? Condition { get; } = FirstMeasuring(result, metric);

    private Tally? Counted => result.Subject.IsOfUpgrade() ? Tally.Of(metric) : null;

    private CurveLine[] Told
    {
        get
        {
            if (lines.Length <= MostLines) return lines;
            CurveLine[] sorted = [.. lines.OrderBy(line => ValueOf(line.Points[^1].Set) ?? double.PositiveInfinity)];
            return [sorted[0], sorted[^1]];
        }
    }

    /// <summary>The same without the lines that are 0 throughout.</summary>
    public CurveEnds WithoutZeros() =>
        new(result, [.. lines.Where(line => line.Points.Any(point => ValueOf(point.Set) > 0))], metric);

    public Prose Text()
    {
        if (Condition is null)
        {
            return result.Decides is [] ? Say($"No run measured {MetricCatalogue.Named(metric).Called}.")
                : Say($"{Digits.Capitalized(DecisionText.NotMeasured(metric))}.");
        }

        IEnumerable<Prose> sentences = Told.GroupBy(line => Values(line, isFirst: false).Text)
            .Select((alike, i) => Sentence([.. alike], isFirst: i == 0));
        return Join(" ", sentences) + (lines.Length > MostLines ? " The other lines end between these." : "");
    }

    private static string? FirstMeasuring(ScenarioResult result, string metric)
    {
        ResultCells cells = new(result);
        return result.Conditions.FirstOrDefault(there => result.Sets.Any(set => cells.Of(metric, set, there) != null));
    }

    private double? ValueOf(string set) => cells.Of(metric, set, Condition ?? result.Conditions[0])?.Figure?.Value
        ?? result.Find(metric, set, Condition)?.Compared?.Value;

    private Prose Sentence(CurveLine[] alike, bool isFirst)
    {
        string with = alike[0].Name is "" ? "" : $"with {Joined(alike.Select(line => line.Name), "and")}, ";
        return $"{Digits.Capitalized(with + Subject(isFirst))} {Values(alike[0], isFirst)}.";
    }

    private string Subject(bool isFirst)
    {
        string under = isFirst ? Digits.Under(Condition, result, metric) : "";
        if (Counted is { } tally) return $"{tally.Event}{(result.Conditions.Count > 1 ? under : "")} in";
        bool isPlural = Digits.IsPlural(MetricCatalogue.Named(metric));
        if (!isFirst) return isPlural ? "they are" : "it is";
        return new ReadoutNames(result).Metric(metric) + CompressionText.ClockOf(result, metric)
            + $"{under} {(isPlural ? "are" : "is")}";
    }

    private Prose Values(CurveLine line, bool isFirst)
    {
        var (start, end) = (line.Points[0], line.Points[^1]);
        string noun = Counted is { } tally && ValueOf(start.Set) is not null ? $" {tally.NounFor(0)}" : "";
        string level = isFirst ? SweepLabels.InWords(start.Level) : start.Level.Text;
        Prose first = $"{cells.Words(metric, start.Set, Condition)}{noun} at {level}";
        if (line.Points.Count == 1) return first;
        return $"{first} and {cells.Words(metric, end.Set, Condition)} at {end.Level.Text}";
    }
}
