using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>The divergences within the observation window that share a role, a kind of start and a reason.</summary>
/// <param name="Start">The kind of case, such as <c>restore</c>.</param>
/// <param name="Cause">Null if the record fits several reasons or none.</param>
/// <param name="Count">The divergences, over all runs.</param>
internal sealed record DivergenceGroup(string Role, string Start, string? Cause, int Count, int Runs, RunKey Example)
{
    /// <summary>The causes in a set and condition, the commonest first; null if divergence was not measured.</summary>
    public static DivergenceGroup[]? FindAll(ScenarioResult result, FindingScope scope)
    {
        DivergenceArm? arm = result.FindArm(scope) ?? UpgradeDetector.ListArms(result)
            .FirstOrDefault(stratum => result.ScopeInSamples(stratum.Place.Scope) == scope).Arm;
        if (arm is null) return null;
        return
        [
            .. from windowed in arm.Cases
               where windowed.DivergedInWindow
               group windowed.Run by (windowed.Case.Role, windowed.Case.Kind, windowed.Cause) into same
               orderby same.Count() descending
               let cause = same.Key.Cause is { } reason ? JsonName.Of(reason) : null
               select new DivergenceGroup(JsonName.Of(same.Key.Role), JsonName.Of(same.Key.Kind), cause,
                   same.Count(), same.Distinct().Count(), same.First()),
        ];
    }
}
