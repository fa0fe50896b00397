using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A set, strategy or condition in a chart. It has the same marker in all charts of its scenario.</summary>
/// <param name="Colour">A number that selects colour, shape and dash pattern. Sets count up from 0, the baseline's
/// grey. Conditions and all other series count down from -1, the base case, and have shapes that no set has.</param>
internal sealed record Series(string Name, int Colour)
{
    /// <summary>The series of a set. If a sweep has a line for each of several sets or strategies, all sets of one line
    /// share its colour.</summary>
    public static Series OfSet(ScenarioResult result, string set, string name)
    {
        if (!HasSeveralSweepLines(result)) return new(name, SetOverview.IndexIn(result.Sets, set));
        IEnumerable<string> lines = result.Sets.Select(other => SweepLineOf(result, other)).Distinct();
        return new(name, SetOverview.IndexIn(lines, SweepLineOf(result, set)));
    }

    /// <summary>The line of a sweep that a set is on.</summary>
    /// <param name="index">Its place among the lines; null for the only one.</param>
    public static Series OfLine(ScenarioResult result, string set, string name, int? index)
    {
        if (HasSeveralSweepLines(result)) return OfSet(result, set, name);
        return index is { } line ? OfOther(result, name, line) : OfBaseCase(name);
    }

    /// <summary>The series of the base case, also for a chart whose rows name what they show.</summary>
    public static Series OfBaseCase(string name) => new(name, -1);

    public static Series OfCondition(ScenarioResult result, string condition) =>
        new(MetricFormatter.Heading(condition), -1 - SetOverview.IndexIn(result.Conditions, condition));

    /// <summary>Something that is neither a set nor a condition, such as a curve through several sets.</summary>
    public static Series OfOther(ScenarioResult result, string name, int index) =>
        new(name, -1 - result.Conditions.Count - index);

    /// <summary>A set's name in a chart, marked if it needs a change to flow-go.</summary>
    public static string LabelOf(ScenarioResult result, string set) =>
        ArmLabels.WithFlowGoMark(result, set, result.Arms.FirstOrDefault(arm => arm.Set == set)?.Label);

    private static bool HasSeveralSweepLines(ScenarioResult result) => result.Arms.Any(arm => arm.Factors.Count > 0)
        ? result.Arms.Any(arm => arm.Series != result.Arms[0].Series)
        : result.Levels.Where(pair => pair.Level.Kind is FactorKind.Series).DistinctBy(pair => pair.Level.Text)
            .Skip(1).Any();

    private static string SweepLineOf(ScenarioResult result, string set) =>
        result.Arms.FirstOrDefault(arm => arm.Set == set)?.Series
        ?? result.LevelsOf(set).FirstOrDefault(level => level.Kind is FactorKind.Series)?.Text ?? set;
}
