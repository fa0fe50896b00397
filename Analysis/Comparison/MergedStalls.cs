using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Merges what a run's observers recorded into one entry for each stall.</summary>
/// <remarks>There are three sources. A run's health has the long stalls, with their planned lengths. An upgrade's
/// timeline has every stall from 10 s, and the disruptions have the causes of the longest. The first of these that has
/// a stall gives its period.</remarks>
internal static class MergedStalls
{
    /// <summary>A run's stalls with their causes and endings, but without the verdict on which are halts. Those that
    /// begin together are in the order of <see cref="StalledStage"/>.</summary>
    public static RunStall[] FindAll(Measurement run)
    {
        Health health = HealthIndicators.HealthOf(run);
        Stall[] repaired = [.. health.Repairs.Select(during => AsStall(run, StalledStage.Sealing, during))];
        // The merged list begins with the stalls of the health.
        return [.. Merge(run).Select((stall, i) =>
                ToRunStall(run, stall, repaired) with { IsInHealth = i < health.Stalls.Count })
            .OrderBy(stall => (stall.Simulated.From, stall.Stage))];
    }

    /// <summary>The stalls of a run's health, and then those that only its other observers have.</summary>
    public static List<Stall> Merge(Measurement run)
    {
        List<Stall> others = [.. FromUpgradeTimeline(run), .. HealthIndicators.HealthOf(run).ShortStalls];
        AddNew(others, FromDisruptions(run));
        AddNew(others, FromHaltsAtEnd(run));
        List<Stall> merged = [.. HealthIndicators.HealthOf(run).Stalls];
        AddNew(merged, others);
        return merged;
    }

    /// <summary>The entry for a period of a stage that is not in the list.</summary>
    public static RunStall ToRunStall(Measurement run, StalledStage stage, Outage during) =>
        ToRunStall(run, AsStall(run, stage, during), repaired: []);

    private static RunStall ToRunStall(Measurement run, Stall stall, Stall[] repaired)
    {
        // Several disruptions can overlap a stall. The closest match explains it, and only then the longest.
        Disruption? cause = run.Disruptions?.Where(disruption => MayExplain(disruption, stall))
            .OrderByDescending(disruption => IsSame(stall, AsStall(run, disruption)))
            .ThenByDescending(disruption => disruption.Stage == stall.Stage)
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
            repaired.Any(repair => wasDiagnosed ? stall.Overlaps(repair.During) : CoversMostOf(stall, repair));
        return wasRepaired ? StallEnding.Repaired : StallEnding.Resumed;
    }

    /// <summary>The stalls of finalization and sealing in an upgrade's timeline. Its execution is left out, as that
    /// also stalls while a single node executes.</summary>
    private static IEnumerable<Stall> FromUpgradeTimeline(Measurement run) =>
        from timeline in run.Upgrade?.Stages ?? []
        where timeline.Name is "finality" or "sealing"
        from during in timeline.Stalls
        select AsStall(run, timeline.Name is "sealing" ? StalledStage.Sealing : StalledStage.Finalization, during);

    private static IEnumerable<Stall> FromDisruptions(Measurement run) =>
        (run.Disruptions ?? []).Where(disruption => disruption.HasLength)
            .Select(disruption => AsStall(run, disruption));

    private static IEnumerable<Stall> FromHaltsAtEnd(Measurement run)
    {
        if (run.Halted is { } halt)
            yield return AsStall(run, StalledStage.Finalization, new Outage(halt.Since, Until: null));
        if (run.UnsealedSince is { } since)
            yield return AsStall(run, StalledStage.Sealing, new Outage(since, Until: null));
    }

    /// <summary>A disruption's period as a stall. An open one lasts until the end of the run.</summary>
    public static Stall AsStall(Measurement run, Disruption disruption) =>
        AsStall(run, disruption.Stage, disruption.During, disruption.Held);

    /// <param name="fallbackLength">The length of an open period, if the run's end is unknown.</param>
    private static Stall AsStall(
        Measurement run, StalledStage stage, Outage during, SimDuration fallbackLength = default)
    {
        SimTime until = during.Until ?? run.Health?.End ?? run.Upgrade?.End ?? during.From + fallbackLength;
        return new Stall(stage, during.From, until - during.From, IsOpen: during.Until is null);
    }

    private static void AddNew(List<Stall> known, IEnumerable<Stall> candidates)
    {
        Stall[] added = [.. candidates.Where(stall => !known.Exists(other => IsSame(stall, other)))];
        known.AddRange(added);
    }

    /// <summary>Whether two records describe one stall: both last to the end of the run, or one covers most of the
    /// other.</summary>
    private static bool IsSame(Stall stall, Stall other)
    {
        if (stall.Stage != other.Stage) return false;
        // A record may lack a stall's start, and such a stall matches no other.
        if (stall.IsOpen && other.IsOpen) return stall.From is not null && other.From is not null;
        if (stall.IsOpen != other.IsOpen && stall.Stage is not StalledStage.Collection) return false;
        return CoversMostOf(stall, other) || CoversMostOf(other, stall);
    }

    private static bool CoversMostOf(Stall stall, Stall other)
    {
        if (stall.From is not { } from || other.From is not { } otherFrom) return false;
        SimDuration overlap = SimTime.Min(from + stall.Length, otherFrom + other.Length) - SimTime.Max(from, otherFrom);
        return overlap > other.Length.Times(1, 2);
    }
}
