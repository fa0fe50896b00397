using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>What the release of a height-coordinated upgrade changes, and the chain that it meets, in real terms.
/// </summary>
/// <param name="Share">The share of changed chunks.</param>
/// <param name="SystemShare">The same for the system chunk, of which every block has one.</param>
/// <param name="BlockSeconds">The target view time.</param>
/// <param name="Load">Transactions per thousand seconds, which set the number of chunks.</param>
internal sealed record RealChange(double Share, double SystemShare, double BlockSeconds, long Load);

/// <summary>An exposed start, and how far the node was behind the activation.</summary>
/// <param name="SecondsBehind">The real blocks up to the activation height that it had not yet executed with this
/// image, at the target view time.</param>
internal sealed record ExposedStart(WindowedCase Start, double SecondsBehind)
{
    public bool HasDiverged => Start.Outcome is CaseOutcome.Diverged;
}

/// <summary>An arm's exposed starts, and the blocks and chunks that such starts executed.</summary>
internal sealed record RiskSample(RealChange Change, IReadOnlyList<ExposedStart> Starts, long Blocks, long Chunks)
{
    /// <summary>Collects the starts; null without any.</summary>
    /// <param name="runs">The runs behind <paramref name="counted"/>.</param>
    public static RiskSample? Of(RealChange change, Measurement[] runs, CountedRun[] counted)
    {
        ExposedStart[] starts = [.. runs.Zip(counted).SelectMany(run => StartsOf(run.First, run.Second, change))];
        // A process that inherits a diverged state records its blocks, but not their chunks.
        ProcessStart[] processes = [.. runs.SelectMany(run => run.Starts)
            .Where(one => one is { Role: Role.Execution, IsExposed: true } && one.ExposedChunks >= one.ExposedBlocks)];
        if (starts.Length == 0 || processes.Length == 0) return null;
        return new RiskSample(
            change, starts, processes.Sum(one => one.ExposedBlocks), processes.Sum(one => one.ExposedChunks));
    }

    private static IEnumerable<ExposedStart> StartsOf(Measurement run, CountedRun counted, RealChange change)
    {
        if (run.Upgrade!.Changes is not [{ Height: { } activation }]) return [];
        double secondsPerBlock = change.BlockSeconds * (run.Clock?.Factor ?? 1);
        return from start in counted.CasesOf(ExposureMetrics.Risk)
               let next = start.Case.StateHeight + 1
               where start is { IsCounted: true, Case.Exposure: not null } && next < activation
               let until = ulong.Min(activation, CountedRun.TriedAbove(start.Case, run) + 1 ?? activation)
               select new ExposedStart(start, (until - next.Value) * secondsPerBlock);
    }
}
