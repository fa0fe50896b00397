using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the forms of a bound with <c>than</c> that pass large regressions, and rewrites its entry.</summary>
/// <remarks>Every warning of a bound gives the same entries, which have none of the forms.</remarks>
/// <param name="siblings">All entries under the bound's key.</param>
/// <param name="variants">The base case and the conditions in which the bound applies.</param>
internal sealed class MisleadingBound(
    BoundKey key, WrittenLimit bound, IReadOnlyList<WrittenLimit> siblings, IReadOnlyList<BoundPeriods> variants)
{
    private const string Min = "min", Max = "max";

    private readonly MetricDefinition metric = bound.Limit.Metric;

    /// <summary>The end that bounds a deterioration; null if the bound has no better and worse side.</summary>
    private string? WorseSide => metric.Criterion.Good switch
    {
        Good.Lower => Max,
        Good.Higher => Min,
        // Only a percentage compares absolute values.
        Good.Zero when bound.IsRelative || MeansRelative => Max,
        _ => null,
    };

    /// <summary>The conditions by each period that they need; empty unless the whole run dilutes the bound.</summary>
    private IGrouping<Period, string>[] Periods => field ??= NeededPeriods();

    /// <summary>The only end, if it is on the better side, and no other entry bounds the worse one.</summary>
    private BoundEnd? WrongSide => bound.Ends is [{ Key: Min or Max } only] && WorseSide is { } worse
        && only.Key != worse && !siblings.Any(other => Bounds(other, worse)) ? only : null;

    /// <summary>The first percentage that means points without saying so.</summary>
    private BoundEnd? Points =>
        AmountFormat.Whole(metric) is null ? null : bound.Ends.FirstOrDefault(IsPlainPercentage);

    /// <summary>Whether all ends can become relative. Beside an amount in the metric's unit, none can.</summary>
    private bool MeansRelative =>
        Points is not null && bound.Ends.All(end => end.IsZero || end.IsOpen || IsPlainPercentage(end));

    /// <summary>The warnings on a scenario's bounds.</summary>
    /// <param name="all">All variants of the scenario.</param>
    public static IReadOnlyList<BoundWarning> In(Scenario main, IEnumerable<Scenario> all)
    {
        BoundPeriods[] variants = [.. all.Where(one => main.World is null && main.Conditions.Contains(one.World))
            .Prepend(main).Select(one => new BoundPeriods(one))];
        return
        [
            .. Under(BoundKey.Expect, [.. main.Expectations.Select(one => one.Written!)],
                (entry, there) => main.Expectations[entry].AsSetLimit.HoldsIn(there.Condition)),
            .. Under(BoundKey.Limits, main.Limits,
                (entry, there) => main.Limits[entry].AsSetLimit.HoldsIn(there.Condition)),
        ];

        IEnumerable<BoundWarning> Under(
            BoundKey key, IReadOnlyList<WrittenLimit> bounds, Func<int, Scenario, bool> applies) =>
            from entry in bounds.Index()
            where entry.Item.Than is not null
            let judged = Array.FindAll(variants, one => applies(entry.Index, one.Scenario))
            from warning in new MisleadingBound(key, entry.Item, bounds, judged).Warnings()
            select warning with { Key = key, Entry = entry.Index };
    }

    private static bool IsPlainPercentage(BoundEnd end) =>
        end is { IsPercentage: true, Kind: PercentKind.Plain, IsZero: false };

    private IEnumerable<BoundWarning> Warnings()
    {
        if (Periods.Length > 0)
        {
            yield return Warning("whole-run",
                $"pools {metric.Name} over the whole of a disturbed run, so its verdict depends on the run's length",
                $"To keep the whole run, write 'metric: {metric.Name}{PeriodMetrics.WholeRun}'");
        }

        if (WrongSide is not null)
        {
            yield return Warning("better-side",
                $"passes however far {metric.Name} {(WorseSide is Max ? "rises" : "falls")}, although that is the "
                + "worse direction", $"To leave that side open, add '{WorseSide}: {Field.None}'");
        }

        if (Points is not { } points) yield break;
        string size = points.Amount.Text.TrimEnd('%', ' ');
        IEnumerable<string> literal =
            bound.Ends.Where(IsPlainPercentage).Select(end => $"'{end.Key}: {InPoints(end)}'");
        yield return Warning("percentage-points",
            $"reads {points.Written.Text} as {size} percentage points{InUnit(points)}, and not as a share of the "
            + "reference's value",
            MeansRelative ? $"To keep the points, write {Strings.Joined(literal, "and")}" : null);
    }

    private BoundWarning Warning(string cause, string effect, string? keep)
    {
        string[] entries = [.. Entries().Select(entry => BlockText.InLine(entry))];
        string subject = Invariant($"the {(key is BoundKey.Expect ? "expectation" : "limit")} in line {bound.At.Line}");
        string message = $"{subject} {effect}. Write {Strings.Joined(entries, "and")} instead";
        return new BoundWarning(cause, keep is null ? message : $"{message}. {keep}", entries);
    }

    private string InUnit(BoundEnd end)
    {
        if (metric.Unit is "share") return "";
        return Invariant($" ({(end.Key is Min ? bound.Limit.Min : bound.Limit.Max):0.###} {metric.Unit})");
    }

    private IGrouping<Period, string>[] NeededPeriods()
    {
        if (!PeriodMetrics.IsLatency(metric.Name) || bound.IsOfWholeRun) return [];
        Period[][] needed = [.. variants.Select(one => one.Of(bound.AsSetLimit))];
        if (Array.Find(needed, periods => periods.Length > 0) is not [var first, ..]) return [];
        // Undisturbed runs have the same value in every period.
        return
        [
            .. from one in needed.Zip(variants)
               from period in one.First.DefaultIfEmpty(first)
               group one.Second.Scenario.Condition by period,
        ];
    }

    /// <summary>Whether another entry bounds one side of the same change, in at least the same sets.</summary>
    private bool Bounds(WrittenLimit other, string side) =>
        other.Limit.Metric == metric && other.Than?.Text == bound.Than!.Text
        && (other.Set is null || other.Set.Text == bound.Set?.Text)
        && other.HasConditions == bound.HasConditions
        && other.In.Select(one => one.Text).SequenceEqual(bound.In.Select(one => one.Text))
        && (side is Min ? other.Limit.Min : other.Limit.Max) is not null;

    private IEnumerable<YamlMapping> Entries()
    {
        YamlMapping entry = bound.Source! with { Entries = [.. bound.Source.Entries.Select(Corrected)] };
        if (Periods is []) return [entry];
        return Periods.Select(same => (same.Count() == variants.Count ? entry : entry.With("in", Yaml.List(same)))
            .With("metric", PeriodMetrics.In(metric.Name, same.Key).Name));
    }

    private YamlEntry Corrected(YamlEntry entry)
    {
        if (bound.Ends.FirstOrDefault(one => one.Key == entry.Key.Text) is not { } end) return entry;
        string text = end.Written.Text;
        if (Points is not null && IsPlainPercentage(end))
            text = MeansRelative ? text + BoundEnd.Relative : InPoints(end);
        if (WrongSide is null) return entry with { Value = Yaml.Word(text) };
        string sign = WorseSide is Min && !end.IsZero ? "-" : "";
        return new YamlEntry(Yaml.Word(WorseSide!), Yaml.Word(sign + text.TrimStart('+', '-', '\u2212')));
    }

    private static string InPoints(BoundEnd end) => end.Amount.Text.TrimEnd('%', ' ') + BoundEnd.Points;
}
