using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Lists the limits on the factor by which an upgrade study may compress time. Restarts, image swaps and the
/// detection of divergence shrink little or not at all, so each compressed interval must stay long compared with
/// them.</summary>
/// <param name="variant">The study in one set, in real time.</param>
/// <param name="longestRollout">The longest rollout of any set.</param>
/// <param name="minDowntime">The median below which compression does not take the downtime.</param>
/// <param name="minSwapDelay">The same for the swap delay.</param>
internal sealed class CompressionLimits(
    StudyVariant variant, SimDuration longestRollout, SimDuration minDowntime, SimDuration minSwapDelay)
{
    /// <summary>How many times as long as the slowest of those times an interval must stay.</summary>
    private const int Separation = StudyClock.Separation;

    private readonly WrittenStudy study = variant.Study;
    private readonly StudyNetwork network = variant.Network;
    private readonly StudyWaves waves = variant.Waves;
    private readonly OperatorSpec operators = StudyClock.OperatorsOf(variant.Study);

    /// <summary>The shortest downtime that compression leaves, with the start-up.</summary>
    private SimDuration Downtime =>
        StudyClock.ScaleDownToMedian(network.Downtime - network.StartUp, operators.Downtime, minDowntime)
            + network.StartUp;

    private SimDuration SwapDelay =>
        StudyClock.ScaleDownToMedian(network.SwapDelay - network.StartUp, operators.SwapDelay, minSwapDelay)
            + network.StartUp;

    /// <summary>The study's values of the inputs that compression divides, and that limit its factor.</summary>
    public static IEnumerable<(InputPath Input, YamlNode Value)> CompressedIntervals(StudyVariant variant) =>
        from input in InputList.InStudies
        where input.Field.CompressedIntervalName is not null
        let value = input.QuantityIn(variant.Waves.WithEffectiveOver(variant.Study.ScenarioKeys))
        where value is YamlScalar { Text: not Field.None }
        select (input, value);

    public IEnumerable<CompressionLimit> All()
    {
        List<CompressionLimit> limits =
            [.. LimitsOfRealTimeWindow(), .. LimitsThatForbidCompression(), .. LimitsOfIntervals()];
        if (LimitOfRestartBatches() is { } ofBatches) limits.Add(ofBatches);
        if (StudyOutages.LimitToOneBlock(variant) is { } ofOutages) limits.Add(ofOutages);
        return limits;
    }

    /// <summary>The limits of a study that keeps real time while verification nodes restart around the upgrade
    /// height.</summary>
    private IEnumerable<CompressionLimit> LimitsOfRealTimeWindow()
    {
        if (!study.IsRealAroundHeight) yield break;
        // The restarts must fit into the window, which ends half a rollout after the height.
        SimDuration realTimeWindow = variant.RealTimeWindow.Before + variant.RealTimeWindow.After;
        yield return CreateLimit(CompressionLimit.RolloutInput, ("the rollout", longestRollout), multiple: 3,
            ("the real time around the height", realTimeWindow));
        // Downtimes keep their length, so compression multiplies the share of nodes that are offline.
        (string Input, SimDuration? Between)[] stops =
        [
            ("restarts-every", study.Restarts is { For: null, Every: var every } ? every : null),
            ("restores-every", study.RestoreRate?.MeanBetween),
        ];
        foreach ((string input, SimDuration? between) in stops.Where(stop => stop.Between is not null)
            .OrderBy(stop => stop.Between))
        {
            yield return CreateLimit(input, ("the time between a node's stops", between!.Value), multiple: 100,
                ("a restart", Downtime + network.LoadStateTime));
        }
    }

    private IEnumerable<CompressionLimit> LimitsThatForbidCompression()
    {
        // Operators restart the verification nodes, and the study keeps real time throughout, not only around the
        // height.
        if (study is { SwapsVerifiers: true, IsRealAroundHeight: false })
            yield return new CompressionLimit(1, "'real-time' is throughout") { Remedy = "remove 'real-time'" };

        bool hasUserProcedure = study.UserProcedureForWaves is not null;
        if (hasUserProcedure)
            yield return new CompressionLimit(1, "'procedure' is in real time") { Remedy = "remove 'procedure'" };

        // No compression: with it, early-upgraded nodes would execute most affected chunks during catch-up, where
        // divergence causes no fork.
        if (study.HasEarlyNodes)
        {
            yield return new CompressionLimit(1, "whether 'early' nodes cause a fork depends on real time")
            { Remedy = "remove 'early'" };
        }
    }

    private IEnumerable<CompressionLimit> LimitsOfIntervals()
    {
        (string Name, SimDuration Length)[] fixedTimes =
        [
            ("detection", SimDuration.Max(network.PipelineSpec.Execution.CheckInterval, DivergenceWindow.FollowUp)),
            ("a restart", Downtime + network.LoadStateTime),
            ("a swap", SwapDelay + network.LoadStateTime),
        ];
        (string Name, SimDuration Length) slowestFixedTime = fixedTimes.MaxBy(time => time.Length);
        if (waves.OneByOne is { WaveLength: var waveLength })
        {
            yield return CreateLimit("soak", ("a wave", waveLength), Separation, slowestFixedTime);
        }
        else if (waves.Slot > SimDuration.Zero)
        {
            int waveCount = study.Rollout.CumulativeShares.Count;
            yield return CompressionLimit.Of(("a wave", waves.Slot), Separation, slowestFixedTime) with
            {
                RequiredLength = (CompressionLimit.RolloutInput, slowestFixedTime.Length.Times(Separation * waveCount)),
            };
        }

        foreach ((InputPath input, YamlNode value) in CompressedIntervals(variant))
        {
            // The format of backup ages reads a single duration as well as a range, whose upper end counts.
            if (RestoreFormat.Ages.Read(value).Oldest is { Nanoseconds: > 0 } length)
                yield return CreateLimit(input.Names[0], (input.Field.CompressedIntervalName!, length), Separation,
                    slowestFixedTime);
        }
    }

    /// <summary>A wave must be long enough for its batches of restarts. This limits the factor only once downtimes have
    /// stopped shrinking with it. With 'wait-for', a batch also has time to catch up, which does not shrink.</summary>
    private CompressionLimit? LimitOfRestartBatches()
    {
        SimDuration batchesTime = (Downtime + waves.CatchUp).Times(2 * waves.Batches);
        // Waves that go one by one take the time that they need.
        if (batchesTime == SimDuration.Zero || waves.OneByOne is not null) return null;
        // Up to this factor, the downtime shrinks with the wave.
        bool hasFixedPart = network.StartUp + waves.CatchUp > SimDuration.Zero;
        long downtimeFactor =
            hasFixedPart ? 1 : StudyClock.Median(operators.Downtime).Nanoseconds / minDowntime.Nanoseconds;
        long factor = long.Max(downtimeFactor, waves.Slot.Nanoseconds / batchesTime.Nanoseconds);
        var limit = CompressionLimit.Of(factor, $"a wave ({StudyText.Interval(waves.Slot)})",
            $"twice as long as its {Words.Count(waves.Batches, "batch", "batches")} of restarts");
        int waveCount = study.Rollout.CumulativeShares.Count;
        return limit with { RequiredLength = (CompressionLimit.RolloutInput, batchesTime.Times(waveCount)) };
    }

    private static CompressionLimit CreateLimit(
        string input, (string, SimDuration) interval, int multiple, (string, SimDuration Length) uncompressed) =>
        CompressionLimit.Of(interval, multiple, uncompressed) with
        {
            RequiredLength = (input, uncompressed.Length.Times(multiple))
        };
}
