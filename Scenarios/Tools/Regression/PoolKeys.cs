using System.Security.Cryptography;
using System.Text;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Regression;

/// <summary>The hashes that decide which nightly checks of a parameter set are comparable, so that their runs with new
/// seeds are pooled into one failure rate.</summary>
internal static class PoolKeys
{
    /// <summary>Hashes a set's inputs for every seed, and the other settings that decide whether a run has an adverse
    /// event.</summary>
    public static string HashInputs(PlannedRun runOfSet)
    {
        Scenario scenario = runOfSet.Scenario;
        // Two studies with different time compression can have the same runs, whose stalls then differ in real time.
        RealClock? clock = scenario.Study?.Clocks?.GetValueOrDefault(runOfSet.Set.Name);
        return Hash(
        [
            .. SetInputs.Describe(scenario, runOfSet.Set),
            Invariant($"{scenario.Compression?.Factor} {clock?.Downtime.Value:R} {clock?.SwapDelay.Value:R}"),
            runOfSet.HasSchedule ? "scheduled" : "unscheduled",
        ]);
    }

    /// <summary>Hashes the expectations on a set's single runs, in any order, and the rules that judge them.</summary>
    /// <param name="window">The scenario's divergence window; null without an upgrade.</param>
    public static string HashExpectations(PlannedRun runOfSet, string? window) => Hash(
    [
        .. ExpectationsFor(runOfSet)
            .Select(expectation => RunFailureCode.CodeOf(expectation)
                + (expectation.Limit.Metric.IsWindowMetric ? $" in {window}" : ""))
            .Distinct().Order(StringComparer.Ordinal),
        // "False" has no meaning, but the hashes in stored histories include it.
        $"False {runOfSet.Scenario.MayHalt}",
    ]);

    /// <summary>The expectations that judge a single run of the set. Those with <c>than</c> compare two sets, and so
    /// are left out.</summary>
    public static IEnumerable<WrittenBound> ExpectationsFor(PlannedRun runOfSet) => runOfSet.Scenario.Expectations
        .Where(expectation => expectation.Than is null
            && expectation.Judges(runOfSet.Set.Name, runOfSet.Scenario.Condition));

    private static string Hash(string[] lines) =>
        Build.ShortOf(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines)))));
}
