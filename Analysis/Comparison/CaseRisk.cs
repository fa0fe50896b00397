using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>The calculated risk of one case, such as a restart: how many chunks the node executes under the wrong rules
/// in real terms, and the chance that at least one of them gets an incorrect result.</summary>
internal readonly record struct CaseRisk(double Chunks, double Chance)
{
    /// <summary>The mean chance of the counted cases; null without any. An unknown one makes it a lower bound.
    /// </summary>
    public static CensoredValue? Mean(IEnumerable<WindowedCase> cases)
    {
        CaseRisk?[] risks = [.. cases.Where(windowed => windowed.IsCounted).Select(windowed => windowed.Risk)];
        if (risks.All(risk => risk is null)) return null;
        double mean = risks.Average(risk => risk?.Chance ?? 0);
        return new CensoredValue(mean, risks.Any(risk => risk is null) ? CensoringKind.AtLeast : CensoringKind.None);
    }
}

/// <summary>Calculates the risk of a run's cases from the chunks of their processes.</summary>
/// <remarks>A case's exposure is the period in which its node uses the wrong rules. The chunks that its processes
/// worked on then are scaled to all blocks at risk, and to real time.</remarks>
internal sealed class CaseRisks(Measurement run, RunSpec? plan, ExposureRule rule, OlderBackups? backups)
{
    private readonly ILookup<DivergenceCase?, ProcessStart> processesByCase = GroupProcessesByCase(run);

    /// <summary>A case's risk; null if it is unknown, or the node inherited a diverged state.</summary>
    public CaseRisk? Compute(WindowedCase windowed)
    {
        DivergenceCase nodeCase = windowed.Case;
        if (nodeCase.WasDiverged || nodeCase.Role is not (Role.Execution or Role.Verification)) return null;
        // A compressed run simulates the blocks around the upgrade height in real time, so a verifier's chunks stand
        // for no fixed number of real ones.
        if (nodeCase is { Role: Role.Verification, Exposure: not null } && plan?.Upgrade?.RealTime is not null)
            return null;
        if (nodeCase.Exposure is null) return IsUnknown(windowed) ? null : new CaseRisk(Chunks: 0, Chance: 0);

        ProcessStart[] caseProcesses = [.. processesByCase[nodeCase]];
        if (caseProcesses is []) return null;
        long exposedBlocks = caseProcesses.Sum(process => process.ExposedBlocks);
        double scale = (double)BlocksAtRisk(windowed, exposedBlocks) / exposedBlocks;
        if (scale == 0) return new CaseRisk(Chunks: 0, Chance: 0);
        double chunks = caseProcesses.Sum(process => process.ExposedChunks) * (run.Clock?.Factor ?? 1);
        double logOfNone = caseProcesses.Sum(process => Sensitivity.LogOfNone(process.DivergenceChance));
        return new CaseRisk(Math.Round(scale * chunks), Sensitivity.ChanceOfAny(scale * logOfNone));
    }

    private static ILookup<DivergenceCase?, ProcessStart> GroupProcessesByCase(Measurement run)
    {
        var exposed = run.Divergence!.Cases.Where(nodeCase => nodeCase.Exposure is not null)
            .ToLookup(nodeCase => nodeCase.Node);
        return run.Starts.Where(process => process.IsExposed && !InheritsDivergence(process))
            .ToLookup(process => CaseOf(process.StartedAtSeconds, exposed[process.Node]));
    }

    private static bool InheritsDivergence(ProcessStart process) =>
        process.DivergedAtSeconds <= process.StartedAtSeconds;

    /// <summary>The case whose exposure a process began or continued, or else the next one.</summary>
    private static DivergenceCase? CaseOf(double startedAtSeconds, IEnumerable<DivergenceCase> exposed) =>
        exposed.LastOrDefault(nodeCase =>
            nodeCase.BeganAt.TotalSeconds <= startedAtSeconds
                && !(nodeCase.Exposure!.Value.Until?.TotalSeconds <= startedAtSeconds))
        ?? exposed.FirstOrDefault(nodeCase => nodeCase.BeganAt.TotalSeconds > startedAtSeconds);

    /// <summary>Whether the risk of a case without exposure is unknown rather than 0.</summary>
    private bool IsUnknown(WindowedCase windowed)
    {
        DivergenceCase nodeCase = windowed.Case;
        bool gotDivergedStateElsewhere = rule.EndsByItself && nodeCase.Divergence is not null;
        bool mayYetBeExposed =
            nodeCase is { ObservedAt: null, EndedAt: null } && nodeCase.Group?.IsStateOld is not false;
        return gotDivergedStateElsewhere || mayYetBeExposed;
    }

    /// <summary>The blocks at which a case could diverge. A node that diverges exits before the last old block. Those
    /// that it skips still count, or the risk would depend on the outcome. Blocks that it had executed with the same
    /// image before do not.</summary>
    private long BlocksAtRisk(WindowedCase windowed, long exposedBlocks)
    {
        if (!rule.ReplaysOldBlocks(windowed.Case)
            || RiskSample.BlocksBehind(windowed.Case, run) is not { } blocksBehind)
            return exposedBlocks;
        bool isCutShort = windowed.Case.Divergence is not null || windowed.Case.Exposure is { Until: null };
        return (isCutShort ? blocksBehind : long.Min(blocksBehind, exposedBlocks))
            + (backups?.CountMissingBlocks(windowed.Case) ?? 0);
    }
}
