using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the bounds that would let large regressions pass, and suggests a corrected YAML entry. A bound is a
/// limit or an expectation; its ends are keys such as <c>min</c> and <c>max</c>. With <c>than</c>, it applies to the
/// difference from a reference set.</summary>
/// <remarks>There are two mistakes. One is to bound only the better side, as with a <c>min</c> for a latency. The other
/// is a plain <c>5%</c> for a metric that is itself a share: that is read as percentage points, but may mean 5 % of the
/// reference's value. All warnings on one bound suggest the same entry, which corrects both.</remarks>
/// <param name="siblings">All entries under the bound's key.</param>
internal sealed class AmbiguousBound(WrittenBound bound, IReadOnlyList<WrittenBound> siblings)
{
    private const string Min = "min", Max = "max";

    private readonly MetricDefinition metric = bound.Limit.Metric;

    /// <summary>The key that limits a deterioration, such as <c>max</c> if lower is better; null if neither direction
    /// is worse.</summary>
    private string? WorseSideKey => metric.Criterion.Preferred switch
    {
        PreferredDirection.Lower => Max,
        PreferredDirection.Higher => Min,
        // Only a relative bound compares absolute values, of which the higher one is worse.
        PreferredDirection.Zero when bound.IsRelative || CanBeRelative => Max,
        _ => null,
    };

    /// <summary>The bound's only end, if that is on the better side and no other entry bounds the worse one; otherwise
    /// null.</summary>
    private BoundEnd? LoneBetterEnd
    {
        get
        {
            if (bound.Ends is not [{ Key: Min or Max } onlyEnd] || WorseSideKey is not { } worseKey) return null;
            return onlyEnd.Key == worseKey || siblings.Any(other => CoversSide(other, worseKey)) ? null : onlyEnd;
        }
    }

    /// <summary>The first end that is a plain percentage, if the metric is a share; otherwise null.</summary>
    private BoundEnd? AmbiguousEnd =>
        AmountFormat.HundredPercentOf(metric) is null ? null : bound.Ends.FirstOrDefault(IsPlainPercentage);

    /// <summary>Whether the ambiguous percentage can be rewritten as a share of the reference's value. It cannot if
    /// another end is an amount in the metric's unit.</summary>
    private bool CanBeRelative =>
        AmbiguousEnd is not null && bound.Ends.All(end => end.IsZero || end.IsOpen || IsPlainPercentage(end));

    /// <summary>Copies the bounds under one key, and sets the warnings of those that have <c>than</c>.</summary>
    public static WrittenBound[] AddWarnings(IReadOnlyList<WrittenBound> bounds) => [.. bounds.Select(entry =>
        entry.Than is null ? entry : entry with { Warnings = [.. new AmbiguousBound(entry, bounds).Warnings()] })];

    /// <summary>Warns of each ambiguous bound before any run is simulated.</summary>
    public static IEnumerable<Note> Notes(Scenario scenario) =>
        from entry in scenario.Bounds
        // A variant shares its bounds with the base case, which already has the warning.
        where scenario.Variant is null
        from warning in entry.Warnings.Take(1)
        let subject = FormattableString.Invariant($"the bound in line {entry.Source.At.Line}")
        select new Note(subject, $"{subject} cannot be judged, as {warning.Message}");

    private static bool IsPlainPercentage(BoundEnd end) =>
        end is { IsPercentage: true, Kind: PercentKind.Plain, IsZero: false };

    private IEnumerable<BoundWarning> Warnings()
    {
        if (LoneBetterEnd is not null)
        {
            yield return Warning("better-side",
                $"it passes however far {metric.Name} {(WorseSideKey is Max ? "rises" : "falls")}",
                $"add '{WorseSideKey}: {Field.None}' to allow that");
        }

        if (AmbiguousEnd is not { } ambiguousEnd) yield break;
        IEnumerable<string> literal =
            bound.Ends.Where(IsPlainPercentage).Select(end => $"'{end.Key}: {InPoints(end)}'");
        yield return Warning("percentage-points",
            $"{ambiguousEnd.Written.Text} may mean percentage points, or a share of the reference's value",
            CanBeRelative ? $"{Strings.Joined(literal, "and")} for points" : null);
    }

    /// <param name="literal">Advice for a user who meant the bound as it is read; null for none.</param>
    private BoundWarning Warning(string cause, string reason, string? literal)
    {
        string entry =
            BlockText.FormatInline(bound.Source with { Entries = [.. bound.Source.Entries.Select(CorrectEntry)] });
        string remedy = literal is null ? $"write {entry}" : $"write {entry}, or {literal}";
        return new BoundWarning(cause, [entry]) { Reason = reason, Remedy = remedy };
    }

    /// <summary>Whether another entry bounds one side of the same change, in at least the same sets and conditions.
    /// </summary>
    private bool CoversSide(WrittenBound other, string side)
    {
        if (other.Limit.Metric != metric || other.Than != bound.Than) return false;
        // Without a set or a list of conditions, an entry applies to all of them.
        if (other.Set is not null && other.Set != bound.Set) return false;
        bool coversConditions =
            other.Conditions is [] || (bound.Conditions is not [] && bound.Conditions.All(other.AppliesUnder));
        return coversConditions && (side is Min ? other.Limit.Min : other.Limit.Max) is not null;
    }

    /// <summary>Gives an end's percentage an explicit meaning, and moves a lone end to the worse side. Other entries
    /// are unchanged.</summary>
    private YamlEntry CorrectEntry(YamlEntry entry)
    {
        if (bound.Ends.FirstOrDefault(boundEnd => boundEnd.Key == entry.Key.Text) is not { } end) return entry;
        string text = end.Written.Text;
        if (AmbiguousEnd is not null && IsPlainPercentage(end))
            text = CanBeRelative ? text + BoundEnd.Relative : InPoints(end);
        if (LoneBetterEnd is null) return entry with { Value = Yaml.Word(text) };
        string sign = WorseSideKey is Min && !end.IsZero ? "-" : "";
        return new YamlEntry(Yaml.Word(WorseSideKey!), Yaml.Word(sign + text.TrimStart('+', '-', '\u2212')));
    }

    private static string InPoints(BoundEnd end) => end.Amount.Text.TrimEnd('%', ' ') + BoundEnd.Points;
}
