using System.Text.Json.Nodes;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios;

/// <summary>Gives a run of a release before 0.14.0 its one list of stalls, and today's verdict on a stall at its end.
/// </summary>
/// <remarks>Those records have three sources. The health has the long stalls, with their planned lengths. An upgrade's
/// timeline has every stall from 10 s, and the disruptions have the longest with their causes. The first of these that
/// has a stall gives its period.</remarks>
internal static class StallMigration
{
    /// <summary>Those releases kept at least this many disruptions of a stage.</summary>
    private const int KeptDisruptions = 8;

    /// <summary>Moves the short stalls of execution, which had a member of their own, to the others.</summary>
    public static void MigrateRows(JsonNode run)
    {
        if (run["health"] is not JsonObject health || !health.Remove("shortStalls", out JsonNode? rows)) return;
        JsonArray stalls = (health["stalls"] ??= new JsonArray()).AsArray();
        foreach (JsonNode? row in rows!.AsArray()) stalls.Add(row!.DeepClone());
    }

    public static Measurement Migrate(Measurement run)
    {
        run = WithHaltAtEnd(run with { Health = run.Health! with { Stalls = Merge(run) } });
        return run with
        {
            Health = run.Health! with { Stalls = [.. RunStalls.FindAll(run).Select(WithPlanAtBoundary)] },
            NotStoredParts = MayLackStalls(run) ? [.. run.NotStoredParts, NotStored.ShortStalls] : run.NotStoredParts,
        };
    }

    /// <summary>The stalls of all sources, each once.</summary>
    public static List<Stall> Merge(Measurement run)
    {
        List<Stall> merged = [.. run.Health?.Stalls ?? []];
        Stall[] ofTimeline =
        [
            .. from timeline in run.Upgrade?.Stages ?? []
               from during in timeline.Stalls
               let stall = Stall.Of(run, StageTimeline.StageNamed(timeline.Name), during)
               select stall with { Planned = merged.Find(other => SharesPause(stall, other))?.Planned },
        ];
        // The health followed the fastest execution node, and the timeline those that a seal needs.
        if (run.Upgrade is not null) merged.RemoveAll(stall => stall.Stage is StalledStage.Execution);
        AddNew(ofTimeline);
        AddNew((run.Disruptions ?? []).Where(IsStall).Select(disruption => Stall.Of(run, disruption)));
        if (run.Halted is { } halt) AddNew([Stall.Of(run, StalledStage.Finalization, new Outage(halt.Since, null))]);
        if (run.UnsealedSince is { } since) AddNew([Stall.Of(run, StalledStage.Sealing, new Outage(since, null))]);
        return merged;

        void AddNew(IEnumerable<Stall> candidates) =>
            merged.AddRange([.. candidates.Where(stall => !merged.Exists(stall.Matches))]);
    }

    private static bool SharesPause(Stall stall, Stall other) => stall.Stage is StalledStage.Execution
        && other is { Planned: not null, Stage: StalledStage.Execution or StalledStage.Sealing }
        && stall.Overlaps(other.During);

    /// <summary>The health has every long stall of collection in which transactions waited.</summary>
    private static bool IsStall(Disruption disruption) => disruption.IsStall
        || (disruption is { Stage: StalledStage.Collection, Obstacle.Cause: not StallCause.UnavailableAccessNodes }
            && (disruption.During.Until - disruption.During.From ?? disruption.Held) < EndedOutages.Shortest);

    /// <summary>The observers of those releases needed up to 10 % of the run to find a halt. With an upgrade, reports
    /// took 30 s without a finalized block for one.</summary>
    private static Measurement WithHaltAtEnd(Measurement run)
    {
        if (run is not { Halted: null, UnsealedSince: null, Health: { End: { } end } health }) return run;
        SimTime finalizedAt = OpenSince(StalledStage.Finalization) ?? end;
        if (run.Upgrade is not null && end - finalizedAt > HaltWatch.ShortestHalt)
            return run with { Halted = new Halt(finalizedAt, Timeout: SimDuration.Zero) };
        return OpenSince(StalledStage.Sealing) is { } sealedAt && HaltWatch.IsSealingHalted(sealedAt, finalizedAt, end)
            ? run with { UnsealedSince = sealedAt }
            : run;

        SimTime? OpenSince(StalledStage stage) =>
            health.Stalls.FirstOrDefault(stall => stall.IsOpen && stall.Stage == stage)?.From;
    }

    /// <summary>A short stall has no stored plan, so one that only waited for nodes at a boundary counts as planned.
    /// </summary>
    private static Stall WithPlanAtBoundary(RunStall stall) =>
        stall is { Simulated.Planned: null, IsAtBoundary: true, IsOutage: false }
        && stall.Cause!.Nodes.All(node => node.How is NodeStallState.Outdated or NodeStallState.Result)
            ? stall.Simulated with { Planned = new(WaitKind.SwapDelay, Wait: default, stall.Simulated.Length) }
            : stall.Simulated;

    private static bool MayLackStalls(Measurement run) => (run.Disruptions ?? [])
        .Where(disruption => run.Upgrade is null ? disruption.HasLength : disruption.Stage is StalledStage.Collection)
        .CountBy(disruption => disruption.Stage).Any(stage => stage.Value >= KeptDisruptions);
}
