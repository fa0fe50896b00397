using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>What a sweep without a metric is about: the gravest outcome that half of some level's runs have, and that
/// differs between the levels. Its Answer opens with that, and its picture plots it.</summary>
/// <param name="Kinds">One outcome, or both the stalls and the planned pauses.</param>
/// <param name="Levels">How each set fared under each condition; spared ones are absent.</param>
internal sealed record LeadingOutcome(
    IReadOnlyList<Diagnostic> Kinds, IReadOnlyDictionary<FindingScope, LevelOutcome> Levels)
{
    /// <summary>Whether it differs in size, and not only in how many runs have it.</summary>
    public bool DiffersInSize { get; private init; }

    /// <summary>Null unless the result sweeps one number, and some outcome qualifies.</summary>
    public static LeadingOutcome? Find(Outcomes outcomes) => Differing(outcomes, leastShare: 0.5);

    /// <summary>The same without regard to how rare it is.</summary>
    public static LeadingOutcome? FindRare(Outcomes outcomes) => Differing(outcomes, leastShare: 0);

    /// <summary>The time that differs between the levels: that of the activation, or else the wait. Null for none.
    /// </summary>
    public static (string Called, TypicalTime[] Times)? Times(ScenarioResult result)
    {
        if (new Achievements(result).Activations is [_, ..] activations) return ("time of the activation", activations);
        return ToldWaits(result).FirstOrDefault(one => one.Contrasted is not null) is { } waits
            ? (waits.Latency.Called, [.. waits.Told.Select(wait => wait.Worst)])
            : null;
    }

    private static LeadingOutcome? Differing(Outcomes outcomes, double leastShare)
    {
        ScenarioResult result = outcomes.Result;
        if (CurveLine.NumericFactor(result) is null) return null;
        // A pause that outlasts its plan is a stall, so the two lie on one curve.
        IEnumerable<Diagnostic[]> kinds = outcomes.Told.GroupBy(
            one => one.Rule == OtherOutcomes.Pause ? OtherOutcomes.Stall : one.Rule, (_, same) => same.ToArray());
        foreach (Diagnostic[] same in kinds)
        {
            Dictionary<FindingScope, LevelOutcome> levels = ByLevel(result, same);
            LevelOutcome?[][] curves = [.. Curves(result)
                .Select(scopes => scopes.Select(levels.GetValueOrDefault).ToArray())
                .Where(curve => curve.Any(level => level?.Count.Share >= leastShare))];
            bool isSized = curves.Any(curve => SizesDiffer(same[0].Rule, [.. curve.OfType<LevelOutcome>()]));
            if (isSized || curves.Any(PresenceDiffers)) return new(same, levels) { DiffersInSize = isSized };
        }

        return null;
    }

    /// <summary>The levels of each line under each condition.</summary>
    private static IEnumerable<IEnumerable<FindingScope>> Curves(ScenarioResult result) =>
        from line in CurveLine.Told(result)
        from there in line.Points.SelectMany(point => result.SamplesOf(point.Set)).GroupBy(one => one.Scope.Condition)
        select there.Select(sample => sample.Scope);

    private static Dictionary<FindingScope, LevelOutcome> ByLevel(ScenarioResult result, Diagnostic[] kinds)
    {
        ILookup<FindingScope, Occurrence> all =
            kinds.SelectMany(kind => kind.Occurrences).ToLookup(one => result.AsSampled(one.Scope));
        return ProblemRows.Counts(result, all.SelectMany(own => own))
            .ToDictionary(one => one.Key, one => new LevelOutcome(one.Value, SizeOf(one.Key)));

        Figure? SizeOf(FindingScope scope)
        {
            if (kinds[0].Rule.Size is not null) return all[scope].Select(one => one.Size).MaxBy(size => size?.Value);
            if (kinds[0].Rule.Tally != Tally.DivergedRuns || !result.Subject.IsOfUpgrade()) return null;
            return new ResultCells(result)
                .Of(ExposureMetrics.Diverged.Name, scope.Set!, scope.Condition ?? result.Conditions[0])?.Figure;
        }
    }

    /// <summary>Counts that are less than half of the runs apart may be chance.</summary>
    private static bool PresenceDiffers(LevelOutcome?[] curve) => curve.Contains(null)
        || curve.Max(level => level!.Count.Share) - curve.Min(level => level!.Count.Share) >= 0.5;

    /// <summary>The worst run's losses are often few, and vary much by chance.</summary>
    private static bool SizesDiffer(FindingRule rule, LevelOutcome[] some) => some.Max(level => level.Size?.Value)
        > (rule.Rank is OutcomeRank.Losses ? 2 : HarmFindings.SizeFactor) * some.Min(level => level.Size?.Value);

    /// <summary>The tail shows a disturbance best, unless it falls on lost transactions. Without one, the median counts
    /// too.</summary>
    public static WaitQuantile[] ToldWaits(ScenarioResult result)
    {
        if (WaitQuantile.Find(result) is not [var median, var tail]) return [];
        if (tail.Told.Any(wait => wait.Worst.Median.Never is not null))
            return median.Told.Any(wait => wait.Worst.Median.Never is not null) ? [] : [median];
        bool needsMedian = median.Told.All(wait => wait.Before is null)
            || median.Told.Any(wait => wait.After is not null);
        return needsMedian ? [median, tail] : [tail];
    }
}

/// <summary>An outcome in the runs of one level.</summary>
/// <param name="Size">Null if it has none.</param>
internal sealed record LevelOutcome(RunCount Count, Figure? Size);
