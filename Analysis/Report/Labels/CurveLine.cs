using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>One line in the plot of a sweep: the sets that differ only in the level of the factor on its
/// axis.</summary>
/// <param name="Name">What these sets have in common; empty if there is only one line.</param>
/// <param name="Points">From the level that is easiest on the network to the hardest. Levels that are words keep their
/// order.</param>
internal sealed record CurveLine(string Name, IReadOnlyList<(string Set, FactorLevel Level)> Points)
{
    /// <summary>The points by their numbers. A word such as <c>none</c> stays at the mild end.</summary>
    public (string Set, FactorLevel Level)[] Ascending => [.. Points.OrderBy(point =>
        point.Level.Position ?? (point.Level.IsHigherMilder ? double.PositiveInfinity : double.NegativeInfinity))];

    /// <summary>The lines that the Answer reports. Sets that users choose among form lines only if one numeric factor
    /// varies; otherwise they are compared one by one.</summary>
    public static CurveLine[] SelectReported(ScenarioResult result)
    {
        if (!LatencySubject.DescribesSets(result)) return [];
        bool sweepsEnvironmentOrSize = result.Curve is not null || result.VariesNodeCounts;
        if (sweepsEnvironmentOrSize) return ListAll(result);
        if (FindNumericFactor(result) is not { } axis) return [];
        return result.IsArmStudy ? ListAll(result) : ListAlong(result, axis);
    }

    /// <summary>The only factor that varies, if at least two of its levels are numbers; otherwise null.</summary>
    public static string? FindNumericFactor(ScenarioResult result)
    {
        IEnumerable<FactorLevel> sweptLevels = result.Sets.SelectMany(result.LevelsOf)
            .Where(level => level.Kind is not FactorKind.Series).DistinctBy(level => (level.Factor, level.Text));
        FactorLevel[][] factors = [.. sweptLevels.GroupBy(level => level.Factor, (_, same) => same.ToArray())
            .Where(levels => levels.Length > 1)];
        return factors is [var only] && only.Count(level => level.IsNumber) > 1 ? only[0].Factor : null;
    }

    public static string JoinNames(IEnumerable<CurveLine> lines) =>
        Strings.Capped(lines.Select(line => line.Name), "and");

    /// <summary>The lines of the sets that were run: along the environment, a node count, or a study's first factor.
    /// </summary>
    public static CurveLine[] ListAll(ScenarioResult result)
    {
        if (result.Curve is { } curve) return ListAlong(result, curve.Axis);
        if (result.Committees is { } committees) return ListBySize(result, committees);
        return [.. StudyArm.GroupIntoSweepLines(result.Arms.Where(arm => result.Sets.Contains(arm.Set)))
            .Select(OfArms)];

        CurveLine OfArms(StudyArm[] arms)
        {
            string axis = arms[0].Factors[0].Factor;
            return new(NameOf(result, arms[0].Set, level => level.Factor != axis),
                [.. arms.Select(arm => (arm.Set, arm.Factors[0]))]);
        }
    }

    /// <summary>A set's name by some of its levels, such as <c>min timeout 2s</c>.</summary>
    public static string NameOf(ScenarioResult result, string set, Func<FactorLevel, bool> isNamed) =>
        MarkIfNotInFlowGo(result, set, NameWithoutMark(result, set, isNamed));

    /// <summary>Like <see cref="NameOf"/>, but never followed by "(not in flow-go)".</summary>
    public static string NameWithoutMark(ScenarioResult result, string set, Func<FactorLevel, bool> isNamed)
    {
        if (!result.LevelsOf(set).Any()) return set;
        IEnumerable<string> series = result.Arms.Where(arm => arm.Set == set).Select(arm => arm.Series);
        IEnumerable<string> levels =
            result.LevelsOf(set).Where(isNamed)
                .Select(level => SweepLabels.InWords(SweepLabels.ForAllSets(result, level)));
        return string.Join(" + ", series.Concat(levels));
    }

    private static string MarkIfNotInFlowGo(ScenarioResult result, string set, string name) =>
        name is "" ? "" : ArmLabels.WithFlowGoMark(result, set, name);

    private static CurveLine[] ListAlong(ScenarioResult result, string axis)
    {
        // A set whose runs all violated an invariant has only a problem.
        HashSet<string?> simulated = [.. result.Sets, .. result.Problems.Select(problem => problem.Set)];
        return
        [
            .. result.Levels.Where(entry => entry.Level.Factor == axis && simulated.Contains(entry.Set))
                .GroupBy(entry => NameOf(result, entry.Set, level => level.Factor != axis))
                .Select(line => new CurveLine(line.Key, [.. line.OrderBy(entry => entry.Level.Harshness)])),
        ];
    }

    /// <summary>A line over the node counts for each group of sets whose other settings are equal.</summary>
    private static CurveLine[] ListBySize(ScenarioResult result, IReadOnlyList<CommitteeResult> committees)
    {
        CommitteeResult[][] lines =
            [.. committees.GroupBy(committee => committee.Settings)
                .Select(line => line.OrderBy(committee => committee.Size).ToArray())];
        return [.. lines.Select(line => new CurveLine(
            MarkIfNotInFlowGo(result, line[0].Set, Name(line)),
            [.. line.Select(committee => (committee.Set, SizeOf(committee)))]))];

        string Name(CommitteeResult[] line) => line switch
        {
            _ when lines.Length == 1 => "",
            [var only] => only.Set,
            [{ Settings: "" } first, ..] => result.LevelsOf(first.Set)
                .FirstOrDefault(level => level.Kind is FactorKind.Series)?.Text ?? "the scenario's settings",
            _ => line[0].Settings,
        };
    }

    private static FactorLevel SizeOf(CommitteeResult set) =>
        new(Strings.NodesOf(set.VariedRole), Invariant($"{set.Size}"), set.Size) { Kind = FactorKind.Size };
}
