using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>An arm's stalls of finalization, execution or sealing within the observation window.</summary>
/// <param name="Name">The stage: finality, execution or sealing.</param>
/// <param name="LongestResumed">The longest stall of each run whose stalls all ended.</param>
/// <param name="Unresolved">Runs that ended during a stall.</param>
internal sealed record LayerStalls(string Name, IReadOnlyList<SimDuration> LongestResumed, int Unresolved)
{
    internal static LayerStalls Of(string name, IEnumerable<Measurement> runs, DivergenceWindow window)
    {
        Stall[][] stallsByRun = [.. runs.Select(run => StallsInWindow(run, StageTimeline.StageNamed(name), window))
            .Where(stalls => stalls.Length > 0)];
        return new LayerStalls(name,
            [.. stallsByRun.Where(run => !run[^1].IsOpen).Select(run => run.Max(stall => stall.Length))],
            stallsByRun.Count(run => run[^1].IsOpen));
    }

    internal static Stall[] StallsInWindow(Measurement run, StalledStage stage, DivergenceWindow window) =>
    [
        .. from entry in RunStalls.FindAll(run)
           let stall = entry.Simulated
           where stall.Stage == stage && stall.Length > Stall.ShortestReported
           where stall.From + Stall.ShortestReported < window.Until
           where stall.IsOpen || stall.From + stall.Length >= window.From
           select stall,
    ];
}
