using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A set, strategy or condition in a chart. It has the same marker in all charts of its scenario.</summary>
/// <param name="Colour">Selects colour, shape and dash pattern. Sets count up from 0, the baseline's grey. All else
/// counts down from -1, the base case, and has shapes that no set has.</param>
internal sealed record Series(string Name, int Colour)
{
    /// <summary>A set, with a number that no other set has.</summary>
    public static Series OfSet(ScenarioResult result, string set, string name) =>
        new(name, SetOverview.IndexIn(result.Sets, set));

    /// <summary>The line of a study's sweep that a set is on, for a chart that has each line only once.</summary>
    public static Series OfLine(ScenarioResult result, string set, string name)
    {
        StudyArm? arm = result.Arms.FirstOrDefault(one => one.Set == set);
        if (arm is not { Factors.Count: > 0 }) return OfSet(result, set, name);
        IEnumerable<string> lines = result.Arms.Select(one => one.Series).Distinct();
        return new Series(name, 1 + SetOverview.IndexIn(lines, arm.Series));
    }

    /// <summary>Estimates under the scenario's own assumptions, whose rows say what they are.</summary>
    public static Series OfBaseCase(string name) => new(name, -1);

    public static Series OfCondition(ScenarioResult result, string condition) =>
        new(MetricFormatter.Heading(condition), -1 - SetOverview.IndexIn(result.Conditions, condition));

    /// <summary>Something that is neither a set nor a condition, such as a curve through several sets.</summary>
    public static Series OfOther(ScenarioResult result, string name, int index) =>
        new(name, -1 - result.Conditions.Count - index);

    /// <summary>A set's name in a chart, marked if it needs a change to flow-go.</summary>
    public static string LabelOf(ScenarioResult result, string set) =>
        (result.Arms.FirstOrDefault(arm => arm.Set == set)?.Label ?? set)
        + (result.IsInFlowGo(set) ? "" : ArmLabels.NotInFlowGo);
}
