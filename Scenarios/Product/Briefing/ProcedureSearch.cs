using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Briefing;

/// <summary>Finds the procedure for an HCU that loses the least time.</summary>
/// <param name="output">Receives progress.</param>
/// <param name="evaluate">Simulates scenarios and returns their results in order; null on failure.</param>
internal sealed class ProcedureSearch(BriefOrder order, TextWriter output,
    Func<IReadOnlyList<YamlMapping>, IReadOnlyList<ScenarioResult>?> evaluate)
{
    /// <summary>
    /// Bounds on the simulated share of changed chunks, in millionths. Below <c>Lowest</c>, detecting a difference in
    /// halts needs hundreds of seeds. The first pilot study uses at most <c>HighestFirst</c>, because at higher shares
    /// all procedures may halt in every run.
    /// </summary>
    private const long Lowest = 10_000, HighestFirst = 40_000, Highest = 320_000;

    /// <summary>
    /// How many pilot runs must halt for a share of changed chunks to be chosen. Procedures differ most if the worst
    /// one halts in many runs, but not all.
    /// </summary>
    private const int EnoughHalts = ProcedureStudy.PilotSeeds / 2;

    /// <summary>The share of all chunks that the user's release changes, in millionths.</summary>
    public static long Asked(BriefOrder order) =>
        (long)Math.Round(order.ShareOfAllChunks * Format.StudyFormat.Everything);

    /// <summary>Compares the HCU procedures; returns null if a simulation failed.</summary>
    public ProcedureComparison? Run()
    {
        IReadOnlyList<VerifierTiming> timings = VerifierTiming.Candidates(order);
        if (Share(timings[0]) is not { } share) return null;
        ProcedureStudy study = new(order, share);
        output.Write($"Comparing procedures at {ProcedureComparison.Percent(share)} of chunks.\n");
        if (evaluate([study.Timings(timings)]) is not [var timed]) return null;
        ProcedureComparison first = new(Asked(order), share, timings, timed);
        return evaluate([study.Timings(timings), study.Precautions(first.Best)]) is [_, var stressed]
            ? first with { Precautions = stressed }
            : null;
    }

    /// <summary>
    /// Chooses the share of changed chunks to simulate. Starts from the user's share, clamped, and doubles it until the
    /// baseline procedure halts often enough, but not beyond <c>Highest</c>.
    /// </summary>
    private long? Share(VerifierTiming baseline)
    {
        long share = Math.Clamp(Asked(order), Lowest, HighestFirst);
        for (; 2 * share <= Highest; share *= 2)
        {
            if (evaluate([new ProcedureStudy(order, share).Pilot(baseline)]) is not [var pilot]) return null;
            int halts = pilot.Divergence!.Arms[0].RunsHalted.Events;
            output.Write($"Pilot at {ProcedureComparison.Percent(share)} of chunks: "
                + FormattableString.Invariant($"{halts} of {Words.Count(pilot.Seeds, "run")} halted ")
                + $"with verification nodes restarting {baseline.Text}.\n");
            if (halts >= EnoughHalts) break;
        }

        return share;
    }
}
