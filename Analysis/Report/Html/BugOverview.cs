using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The main chart of an upgrade study whose conditions are bugs in the release. It shows all conditions, as
/// the base case has no bug and so says least.</summary>
internal sealed class BugOverview(ScenarioResult result)
{
    /// <summary>A heatmap of the harmed runs of each plan under each bug.</summary>
    public Heatmap Chart => new("Bugs", "Runs with a halt or an incorrect seal", "if the release has", "plan",
        BugTable.Headings(result), [.. result.Sets.Select(LabelOf)],
        [.. from set in result.Sets from condition in result.Conditions select CellOf(set, condition)]);

    private string LabelOf(string set) => Series.LabelOf(result, set);

    private HeatCell CellOf(string set, string condition)
    {
        if (result.OverridesCondition(set, condition)
            || PrintedRates.ArmOf(result, set, condition) is not { Runs: > 0 } arm)
            return new(null, "-", ContrastText.NotTested, $"{LabelOf(set)} was not tested under {condition}.");
        (int harmed, int runs) = (arm.RunsHarmed, arm.Runs);
        string?[] counts =
        [
            arm.RunsHalted.Events > 0 ? Strings.Count(arm.RunsHalted.Events, "halt") : null,
            arm.RunsWithWrongSeal.Events > 0 ? Invariant($"{arm.RunsWithWrongSeal.Events} incorrect") : null,
        ];
        string harms = string.Join(", ", counts.OfType<string>());
        return new HeatCell((double)(runs - harmed) / runs, Invariant($"{harmed} of {runs}"), harms,
            Invariant($"{LabelOf(set)}, {MetricFormatter.Heading(condition)}: {arm.RunsHalted.Events} of ")
            + $"{Strings.Count(runs, "run")} halted, and "
                + Invariant($"{arm.RunsWithWrongSeal.Events} sealed an incorrect result."));
    }
}
