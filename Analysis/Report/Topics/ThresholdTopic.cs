using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the answer of a sweep inside conditions: the level that the sets bear under each condition, and which
/// set bears the most.</summary>
internal sealed class ThresholdTopic(ScenarioResult result, SweepCurve curve)
{
    /// <summary>A condition's line has so many different thresholds. The details have all.</summary>
    private const int MaxClauses = 3;

    private readonly LimitRange limits = new(result);

    private readonly int lineCount = curve.JudgedLines.DistinctBy(line => line.Line).Count();

    public AnswerContent Describe()
    {
        FactorLevel level = curve.JudgedLines[0].Levels[^1].Level;
        string heading = $"The {(ThresholdText.IsFalling(level) ? "lowest" : "highest")} "
            + $"{LevelNames.NameFactor(level)} that meets {limits.Subject}";
        IEnumerable<RichText> items =
            from condition in curve.JudgedLines.OrderByDescending(line => line.IsSwept).GroupBy(line => line.Condition)
            where condition.Key is not VariantComparison.BaseCase
                || condition.Any(line => line.Verdict is BoundVerdict.Missed)
            group MetricFormatter.Heading(condition.Key) by DescribeCondition([.. condition]) into same
            select RichText.Say($"{Joined(same, "and")}: {same.Key}");
        return new()
        {
            Verdict = [AnswerLines.List(heading, items), DescribeOpen(), NameBest()],
            Details = [.. curve.Thresholds.Select(DescribeInFull).Select(text => (RichText?)text)],
        };
    }

    /// <summary>The harshest level first, and what could not be judged last.</summary>
    private string DescribeCondition(LimitThreshold[] lines)
    {
        IGrouping<string, LimitThreshold>[] groups = [.. lines
            .OrderByDescending(line => line.Bears is not null).ThenByDescending(line => line.Bears?.Level.Harshness)
            .ThenBy(line => line.OpenAt is not null).GroupBy(NameBorne)];
        List<string> clauses = [.. groups.Take(MaxClauses).Select(same => same.Key + NameLines([.. same]))];
        int others = groups.Skip(MaxClauses).Sum(same => same.Count());
        if (others > 0) clauses.Add($"--details has {Count(others, "more set")}");
        return (lines[0].IsSwept ? "" : "not swept; ") + string.Join("; ", clauses);
    }

    private static string NameBorne(LimitThreshold line)
    {
        if (!line.IsSwept) return line.Verdict is BoundVerdict.Missed ? "fails" : NameOf(line.Verdict);
        if (line.Bears is not { Simulated: var level })
            return line.OpenAt is null ? $"not even {line.Levels[0].Simulated.Text}" : NameOf(BoundVerdict.Unknown);
        return line.IsBracketed ? level.Text : $"{level.Text} or {(ThresholdText.IsFalling(level) ? "less" : "more")}";
    }

    private string NameLines(LimitThreshold[] lines)
    {
        if (lines is [{ Line: "" }]) return "";
        return lineCount > 1 && lines.Length == lineCount ? " with every set"
            : $" with {OverrideText.JoinAtMostFour(lines.Select(NameLine))}";
    }

    private string NameLine(LimitThreshold line) => ArmLabels.WithFlowGoMark(result, line.Levels[0].Set, line.Line);

    /// <summary>Null if no level has several sets to choose from.</summary>
    private string? NameBest()
    {
        if (curve.Levels is [] || lineCount < 2) return null;
        return curve.BearsMost is [var best, ..]
            ? $"Of the sets, {NameLine(curve.Thresholds.First(line => line.Line == best))} bears the most."
            : "No set is shown to bear more than all others.";
    }

    /// <summary>Why the first levels that are not borne could not be judged; null if all could.</summary>
    private string? DescribeOpen()
    {
        BoundResult[] open = [.. curve.Thresholds.Select(line => line.OpenAt?.Worst).OfType<BoundResult>()];
        if (open.GroupBy(bound => bound.Cause).MaxBy(same => same.Count())?.First() is not { Cause: { } cause } first)
            return null;
        string why = open.All(bound => bound.Cause == cause) ? "" : "for instance, ";
        return $"{MetricFormatter.Capitalized(Count(open.Length, "threshold"))} {(open is [_] ? "is" : "are")} open "
            + $"({why}{BoundText.Reason(cause, first.Source.Limit)}): {BoundText.Remedy(first)}.";
    }

    private string DescribeInFull(LimitThreshold line)
    {
        string?[] clauses =
        [
            line.Bears is { } borne ? $"bears {SweepLabels.Brief(borne.Level)}" : null,
            line.OpenAt is { } open ? $"cannot be judged at {open.Simulated.Text}" : null,
            line.FailsAt is { } miss ? $"fails at {ThresholdText.NameFailure(miss, limits.HasSeveralLimits)}" : null,
        ];
        return $"Under '{line.Condition}', {(line.Line is "" ? "the network" : NameLine(line))} "
            + $"{Joined(clauses.OfType<string>(), "and")}.";
    }
}
