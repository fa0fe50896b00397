using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Stratifies a study's seeds by the predicted number of diverged or stuck execution nodes.</summary>
/// <remarks>A seed determines a schedule of operator events, from which <see cref="LostNodes"/> predicts that number
/// without a run. An arm is one strategy under one set. A stratum depends only on the seed, so estimates are unbiased
/// for every arm, whichever arm makes the prediction. Weights are estimated from fixed seeds that no run uses,
/// independently of the file's seeds.</remarks>
internal static class OrderingStrata
{
    private const int MaxSchedules = 1_000_000;

    /// <summary>The most node starts to predict while estimating the strata, about two seconds of work.</summary>
    private const double MaxStarts = 4e7;

    /// <summary>Finding seeds for the strata may take this many times as long as estimating the strata.</summary>
    private const int MaxSearchEffort = 20;

    /// <summary>
    /// The first seed used to estimate stratum weights; larger than any seed derived from the file's.
    /// </summary>
    private const ulong FirstScreeningSeed = 1UL << 62;

    /// <summary>
    /// With proportional allocation, each stratum gets by default at least one seed per this many seeds in the file.
    /// The three rare strata then add at most 15% to the runs.
    /// </summary>
    private const int SeedsPerMinSeed = 20;

    /// <summary>
    /// Builds the strata and picks their seeds. Each seed in the file yields one seed per stratum, or fewer under
    /// proportional allocation.
    /// </summary>
    /// <exception cref="ScenarioException">Finding enough seeds would take too long.</exception>
    public static (SeedStrata Strata, ulong[] Seeds) Build(
        Scenario scenario, WrittenRareCause cause, IReadOnlyList<ulong> fileSeeds)
    {
        if (cause.MinSeeds > fileSeeds.Count)
            throw cause.At.Error(Invariant($"'min-seeds' can be at most the number of 'seeds', {fileSeeds.Count}"));
        bool isProportional = cause.IsByWeight;
        int defaultMinSeeds = (fileSeeds.Count + SeedsPerMinSeed - 1) / SeedsPerMinSeed;
        int minSeedsPerStratum = isProportional ? cause.MinSeeds ?? defaultMinSeeds : fileSeeds.Count;
        (OrderingScreening screening, LostNodes? prediction) = EstimateStrata(scenario);
        int maxSeedsPerStratum = MaxSearchEffort * screening.Strata.Min(stratum => stratum.Schedules);
        if (prediction is not null && minSeedsPerStratum > maxSeedsPerStratum)
            throw cause.At
                .Error(Invariant($"finding {minSeedsPerStratum:N0} seeds in the rarest stratum would take too ")
                + Invariant($"long; use at most {maxSeedsPerStratum:N0} '{(isProportional ? "min-seeds" : "seeds")}'"));
        (ulong Seed, NodeRange Lost)[] seeds = [.. Allocate(fileSeeds, minSeedsPerStratum, screening, prediction)];
        var strataBySeed = seeds.ToDictionary(entry => entry.Seed, _ => Stratum.ByOrderings);
        SeedStrata result = new(cause, Probability: 1, strataBySeed)
        {
            Screening = screening,
            LostNodes = seeds.ToDictionary(entry => entry.Seed, seed => seed.Lost),
            // Under proportional allocation, the file's seeds are also an ordinary random sample.
            UnscreenedSeeds = new HashSet<ulong>(isProportional && prediction is not null ? fileSeeds : []),
        };
        return (result, [.. seeds.Select(entry => entry.Seed)]);
    }

    /// <summary>
    /// Estimates the strata and their weights. Seeds are classified using one study arm: the one with the most
    /// predicted diverged or stuck nodes in a pilot sample.
    /// </summary>
    private static (OrderingScreening Screening, LostNodes? Prediction) EstimateStrata(Scenario scenario)
    {
        Candidate[] arms = [.. scenario.Sets.Select((set, i) => CandidateOf(scenario, i))];
        int[] lostInPilot = [.. arms.Select(CountLostInPilot)];
        Candidate? predictingArm = arms.Index().Where(arm => arm.Item.Prediction is not null)
            .OrderByDescending(arm => (double)lostInPilot[arm.Index] / PilotSize(arm.Item)).Select(arm => arm.Item)
            .FirstOrDefault();
        int[] histogram = predictingArm is null ? []
            : LossHistogram(predictingArm.Prediction!, SampleSize(predictingArm.Prediction!));
        IReadOnlyList<ScreenedStratum> strata =
            predictingArm is null ? [] : OrderingScreening.MergeIntoStrata(histogram);
        // Stratifying gains precision only with several strata, and only for arms that lose nodes.
        bool hasGain = strata.Count > 1;
        StrategyWithoutGain[] withoutGain =
        [
            .. arms.Index().Where(arm => !hasGain || (arm.Item != predictingArm && lostInPilot[arm.Index] == 0))
                .Select(arm =>
                    new StrategyWithoutGain(arm.Item.Name, ReasonForNoGain(arm.Item, lostInPilot[arm.Index]))),
        ];
        if (hasGain) return (new OrderingScreening(predictingArm!.Name, histogram.Sum(), strata, withoutGain),
            predictingArm.Prediction);
        int executionNodes = scenario.Nodes.Count(node => node.Role == Role.Execution), schedules =
            int.Max(1, histogram.Sum());
        ScreenedStratum whole =
            new(new NodeRange(0, executionNodes, executionNodes), schedules, Weight: 1, Low: 1, High: 1);
        return (new OrderingScreening(null, schedules, [whole], withoutGain), Prediction: null);

        int CountLostInPilot(Candidate arm) => arm.Prediction is null
            ? 0
            : LossHistogram(arm.Prediction, PilotSize(arm)).Select((count, nodes) => count * nodes).Sum();

        // Without a reason of its own, an arm either loses nodes in most schedules alike, or in none.
        NoGain ReasonForNoGain(Candidate arm, int lostNodes) =>
            arm.Reason ?? (2 * lostNodes > PilotSize(arm) ? NoGain.SameLoss : NoGain.NoUnsafeOrdering);

        int PilotSize(Candidate arm) => int.Max(1, SampleSize(arm.Prediction!) / int.Max(10, arms.Length));
    }

    private static Candidate CandidateOf(Scenario scenario, int index)
    {
        PlannedRun run =
            Plan.CreatePlannerForSet(scenario, scenario.Sets[index], checksInvariants: false)(scenario.Seeds[0]);
        OrderingArm arm = scenario.Study!.ArmMechanisms[index];
        string label = scenario.Arms[index].Label;
        if (!arm.Strategy.HasActivationPoint) return new Candidate(label, NoGain.NoActivation, Prediction: null);
        if (run.Spec.Upgrade!.Images.Any(image => image.Bugs.Count > 0))
            return new Candidate(label, NoGain.Bug, Prediction: null);
        return new Candidate(label, Reason: null, new LostNodes(run, arm));
    }

    private static int SampleSize(LostNodes prediction) =>
        (int)Math.Min(MaxSchedules, MaxStarts / prediction.Starts.MeanStartsPerSeed);

    /// <summary>A histogram of the predicted number of diverged or stuck nodes, over this many seeds.</summary>
    private static int[] LossHistogram(LostNodes prediction, int schedules)
    {
        int[] histogram = new int[prediction.Starts.ExecutionNodeCount + 1];
        for (int i = 0; i < schedules; i++) histogram[prediction.CountUnderSeed(FirstScreeningSeed + (ulong)i)]++;
        return histogram;
    }

    /// <summary>
    /// Assigns the file's seeds to their strata. Strata below the minimum size are filled with seeds derived from the
    /// file's first ones.
    /// </summary>
    private static IEnumerable<(ulong, NodeRange)> Allocate(
        IReadOnlyList<ulong> fileSeeds, int minSeedsPerStratum, OrderingScreening screening, LostNodes? prediction)
    {
        int[] stratumOfSeed = [.. fileSeeds.Select(seed => StratumOf(seed, screening, prediction))];
        int[] missingSeeds = [.. screening.Strata
            .Select((_, stratum) => minSeedsPerStratum - stratumOfSeed.Count(number => number == stratum))];
        foreach ((int i, ulong seed) in fileSeeds.Index())
        {
            ulong[] fillerSeeds = i < minSeedsPerStratum ? FindSeedPerStratum(seed, screening, prediction) : [];
            foreach ((int stratum, ScreenedStratum screened) in screening.Strata.Index())
            {
                if (stratum == stratumOfSeed[i]) yield return (seed, screened.LostNodes);
                else if (missingSeeds[stratum]-- > 0) yield return (fillerSeeds[stratum], screened.LostNodes);
            }
        }
    }

    /// <summary>For each stratum, the first seed in the sequence seed, seed + stride, … that falls into it.</summary>
    private static ulong[] FindSeedPerStratum(ulong seed, OrderingScreening screening, LostNodes? prediction)
    {
        ulong?[] found = new ulong?[screening.Strata.Count];
        for (int missing = found.Length; missing > 0; seed += SeedScreening.Stride)
        {
            int stratum = StratumOf(seed, screening, prediction);
            if (found[stratum] is not null) continue;
            found[stratum] = seed;
            missing--;
        }

        return [.. found.Select(number => number!.Value)];
    }

    private static int StratumOf(ulong seed, OrderingScreening screening, LostNodes? prediction)
    {
        (int lost, int stratum) = (prediction?.CountUnderSeed(seed) ?? 0, 0);
        // The strata are ordered from the most lost nodes to the fewest.
        while (lost < screening.Strata[stratum].LostNodes.Min) stratum++;
        return stratum;
    }

    /// <summary>A study arm with its predictor of diverged or stuck nodes, or the reason why it has no
    /// predictor.</summary>
    private sealed record Candidate(string Name, NoGain? Reason, LostNodes? Prediction);
}
