using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The chart of a study whose conditions are bugs. Its base case has none, and says least.</summary>
internal sealed class BugOverview(ScenarioResult result)
{
    /// <summary>Each plan under each bug.</summary>
    public Heatmap Chart => new("Bugs", "Runs with a halt or an incorrect seal", "if the release has", "plan",
        BugTable.Headings(result), [.. result.Sets.Select(Name)],
        [.. from set in result.Sets from condition in result.Conditions select Cell(set, condition)]);

    private string Name(string set) => Series.LabelOf(result, set);

    private (int Runs, int Of) Harmed(string set, string condition) => result.IsCancelled(set, condition) ? default
        : PrintedRates.ArmOf(result, set, condition) is { } arm ? (arm.RunsHarmed, arm.Runs) : default;

    private HeatCell Cell(string set, string condition)
    {
        (int harmed, int runs) = Harmed(set, condition);
        if (runs == 0) return new(null, "-", ContrastText.NotTested, $"{Name(set)} was not tested under {condition}.");
        Comparison.DivergenceArm arm = PrintedRates.ArmOf(result, set, condition)!;
        string harms = string.Join(", ", ((string?[])
        [
            arm.RunsHalted.Events > 0 ? Strings.Count(arm.RunsHalted.Events, "halt") : null,
            arm.RunsWithWrongSeal.Events > 0 ? Invariant($"{arm.RunsWithWrongSeal.Events} incorrect") : null,
        ]).OfType<string>());
        return new HeatCell((double)(runs - harmed) / runs, Invariant($"{harmed} of {runs}"), harms,
            Invariant($"{Name(set)}, {MetricFormatter.Heading(condition)}: {arm.RunsHalted.Events} of ")
            + $"{Strings.Count(runs, "run")} halted, and "
                + Invariant($"{arm.RunsWithWrongSeal.Events} sealed an incorrect result."));
    }
}
