using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The sets of a sweep that differ only in the level of its axis.</summary>
/// <param name="Name">What they have in common; empty if there is only one line.</param>
/// <param name="Points">From the mildest level to the harshest; words stay as written.</param>
internal sealed record CurveLine(string Name, IReadOnlyList<(string Set, FactorLevel Level)> Points)
{
    /// <summary>The lines of the sets that were run.</summary>
    public static CurveLine[] All(ScenarioResult result, string axis)
    {
        // A set whose runs all violated an invariant has only a problem.
        HashSet<string?> run = [.. result.Sets, .. result.Problems.Select(one => one.Set)];
        return
        [
            .. result.Levels.Where(one => one.Level.Factor == axis && run.Contains(one.Set))
                .GroupBy(one => NameOf(result, one.Set, level => level.Factor != axis))
                .Select(line => new CurveLine(line.Key, [.. line.OrderBy(one => Harshness(one.Level))])),
        ];
    }

    /// <summary>A set's name by some of its levels, such as <c>min timeout 2s</c>.</summary>
    public static string NameOf(ScenarioResult result, string set, Func<FactorLevel, bool> isNamed)
    {
        IEnumerable<string> series = result.Arms.Where(arm => arm.Set == set).Select(arm => arm.Series);
        string name = !result.LevelsOf(set).Any() ? set
            : string.Join(" + ", series.Concat(result.LevelsOf(set).Where(isNamed).Select(SweepLabels.InWords)));
        return name is "" || result.IsInFlowGo(set) ? name : name + ArmLabels.NotInFlowGo;
    }

    /// <summary>A word such as <c>none</c> or <c>unlimited</c> comes before the numbers.</summary>
    private static double? Harshness(FactorLevel level) =>
        level.Value is { } value ? (level.IsHigherMilder ? -1 : 1) * Math.Abs(value) : null;
}
