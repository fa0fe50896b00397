using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>Gives each recorded stall of a run its cause and its ending.</summary>
internal static class ExplainedStalls
{
    /// <summary>A run's stalls, not yet classified. Those that begin together are in the order of
    /// <see cref="StalledStage"/>.</summary>
    public static RunStall[] FindAll(Measurement run)
    {
        Stall[] repaired =
            [.. (run.Health?.Repairs ?? []).Select(during => Stall.Of(run, StalledStage.Sealing, during))];
        IReadOnlyList<Stall> listed = run.Health?.Stalls ?? [];
        // A lost quorum is a halt before it is long enough for the list.
        IEnumerable<Stall> youngHalts = HaltsAtEnd(run).Where(halt => !listed.Any(halt.Matches));
        return [.. listed.Concat(youngHalts).Select(stall => Explain(run, stall, repaired))
            .OrderBy(stall => (stall.Simulated.From, stall.Stage))];
    }

    private static IEnumerable<Stall> HaltsAtEnd(Measurement run)
    {
        if (run.Halted is { } halt)
            yield return Stall.Of(run, StalledStage.Finalization, new Outage(halt.Since, Until: null));
        if (run.UnsealedSince is { } since)
            yield return Stall.Of(run, StalledStage.Sealing, new Outage(since, Until: null));
    }

    private static RunStall Explain(Measurement run, Stall stall, Stall[] repaired)
    {
        // Several disruptions can overlap a stall. The closest match explains it, and only then the longest.
        Disruption? cause = run.Disruptions?.Where(disruption => MayExplain(disruption, stall))
            .OrderByDescending(disruption => stall.Matches(Stall.Of(run, disruption)))
            .ThenByDescending(disruption => disruption.Stage == stall.Stage)
            .ThenByDescending(disruption => disruption.Cluster is null || disruption.Cluster == stall.Cluster)
            .ThenByDescending(disruption => disruption.Held).FirstOrDefault();
        return new RunStall(run, stall, EndingOf(stall, cause, repaired)) { Disruption = cause };
    }

    private static bool MayExplain(Disruption disruption, Stall stall)
    {
        // A record may hold only a stall's length.
        if (stall.From is null)
        {
            bool isOpen = disruption.During.Until is null;
            return disruption.Stage == stall.Stage && (!disruption.IsStall || isOpen == stall.IsOpen);
        }

        // What blocks execution is recorded as a disruption of sealing.
        return stall.Overlaps(disruption.During)
            && (disruption.Stage == stall.Stage || stall.Stage.Follows(disruption.Stage)
                || (stall.Stage is StalledStage.Execution && disruption.IsStall));
    }

    /// <summary>How a stall ended. The repair of a sealing stall also ends the stall of an earlier stage that caused
    /// it.</summary>
    private static StallEnding EndingOf(Stall stall, Disruption? cause, Stall[] repaired)
    {
        if (stall.IsOpen) return StallEnding.Open;
        if (stall.Stage is StalledStage.Collection) return StallEnding.Resumed;
        bool wasDiagnosed = cause?.Stage == stall.Stage && cause.WasDiagnosed;
        bool wasRepaired =
            repaired.Any(repair => wasDiagnosed ? stall.Overlaps(repair.During) : stall.CoversMostOf(repair));
        return wasRepaired ? StallEnding.Repaired : StallEnding.Resumed;
    }
}
