using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the bounds with <c>than</c> that would let large regressions pass, and suggests a corrected entry.
/// There are two mistakes: bounding only the better side, and writing a percentage that is read as percentage points.
/// </summary>
/// <remarks>All warnings on one bound suggest the same entry, which corrects both mistakes.</remarks>
/// <param name="siblings">All entries under the bound's key.</param>
internal sealed class AmbiguousBound(WrittenLimit bound, IReadOnlyList<WrittenLimit> siblings)
{
    private const string Min = "min", Max = "max";

    private readonly MetricDefinition metric = bound.Limit.Metric;

    /// <summary>The end that bounds a deterioration; null if the bound has no better and worse side.</summary>
    private string? WorseSide => metric.Criterion.Preferred switch
    {
        PreferredDirection.Lower => Max,
        PreferredDirection.Higher => Min,
        // Only a percentage compares absolute values.
        PreferredDirection.Zero when bound.IsRelative || MeansRelative => Max,
        _ => null,
    };

    /// <summary>The only end, if it is on the better side, and no other entry bounds the worse one.</summary>
    private BoundEnd? WrongSide => bound.Ends is [{ Key: Min or Max } only] && WorseSide is { } worse
        && only.Key != worse && !siblings.Any(other => CoversSide(other, worse)) ? only : null;

    /// <summary>The first percentage that means points without saying so.</summary>
    private BoundEnd? AmbiguousEnd =>
        AmountFormat.Whole(metric) is null ? null : bound.Ends.FirstOrDefault(IsPlainPercentage);

    /// <summary>Whether all ends can become relative. Beside an amount in the metric's unit, none can.</summary>
    private bool MeansRelative =>
        AmbiguousEnd is not null && bound.Ends.All(end => end.IsZero || end.IsOpen || IsPlainPercentage(end));

    /// <summary>Adds their warnings to the entries under one key.</summary>
    public static WrittenLimit[] Mark(IReadOnlyList<WrittenLimit> bounds) => [.. bounds.Select(entry =>
        entry.Than is null ? entry : entry with { Warnings = [.. new AmbiguousBound(entry, bounds).Warnings()] })];

    /// <summary>Warns of each ambiguous bound before any run is simulated.</summary>
    public static IEnumerable<Note> Notes(Scenario scenario) =>
        from entry in scenario.Expectations.Select(expected => expected.Written!).Concat(scenario.Limits)
        // Variants have the bounds of their scenario.
        where scenario.Variant is null
        from warning in entry.Warnings.Take(1)
        let subject = FormattableString.Invariant($"the bound in line {entry.At.Line}")
        select new Note(subject, $"{subject} cannot be judged, as {warning.Message}");

    private static bool IsPlainPercentage(BoundEnd end) =>
        end is { IsPercentage: true, Kind: PercentKind.Plain, IsZero: false };

    private IEnumerable<BoundWarning> Warnings()
    {
        if (WrongSide is not null)
        {
            yield return Warning("better-side",
                $"it passes however far {metric.Name} {(WorseSide is Max ? "rises" : "falls")}",
                $"add '{WorseSide}: {Field.None}' to allow that");
        }

        if (AmbiguousEnd is not { } points) yield break;
        IEnumerable<string> literal =
            bound.Ends.Where(IsPlainPercentage).Select(end => $"'{end.Key}: {InPoints(end)}'");
        yield return Warning("percentage-points",
            $"{points.Written.Text} may mean percentage points, or a share of the reference's value",
            MeansRelative ? $"{Strings.Joined(literal, "and")} for points" : null);
    }

    private BoundWarning Warning(string cause, string reason, string? literal)
    {
        string entry = BlockText.InLine(bound.Source! with { Entries = [.. bound.Source.Entries.Select(Corrected)] });
        string remedy = literal is null ? $"write {entry}" : $"write {entry}, or {literal}";
        return new BoundWarning(cause, [entry]) { Reason = reason, Remedy = remedy };
    }

    /// <summary>Whether another entry bounds one side of the same change, in at least the same sets and conditions.
    /// </summary>
    private bool CoversSide(WrittenLimit other, string side) =>
        other.Limit.Metric == metric && other.Than?.Text == bound.Than!.Text
        && (other.Set is null || other.Set.Text == bound.Set?.Text)
        && (other.In is [] || (bound.In is not [] && bound.In.All(name => other.AsSetLimit.HoldsIn(name.Text))))
        && (side is Min ? other.Limit.Min : other.Limit.Max) is not null;

    private YamlEntry Corrected(YamlEntry entry)
    {
        if (bound.Ends.FirstOrDefault(boundEnd => boundEnd.Key == entry.Key.Text) is not { } end) return entry;
        string text = end.Written.Text;
        if (AmbiguousEnd is not null && IsPlainPercentage(end))
            text = MeansRelative ? text + BoundEnd.Relative : InPoints(end);
        if (WrongSide is null) return entry with { Value = Yaml.Word(text) };
        string sign = WorseSide is Min && !end.IsZero ? "-" : "";
        return new YamlEntry(Yaml.Word(WorseSide!), Yaml.Word(sign + text.TrimStart('+', '-', '\u2212')));
    }

    private static string InPoints(BoundEnd end) => end.Amount.Text.TrimEnd('%', ' ') + BoundEnd.Points;
}
