using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Chooses the factor by which an upgrade study compresses operator time, and applies it.</summary>
/// <remarks>Divergence depends on the order of operator events and the affected chunks between them. Dividing all
/// operator times by k, with each chunk representing k chunks, preserves both. Protocol times do not shrink and so
/// weigh k times more; k is limited to keep them short relative to every compressed interval. Downtimes shrink too,
/// preserving the fraction of nodes offline at once, but not below a floor, the study's defaults. All arms use the
/// smallest factor that any of them allows. A long time offline, or an old backup, also calls for compression. A short
/// time offline does not prevent it. The constructor chooses k, <see cref="Compress"/> applies it to a study, and the
/// other members convert between real and simulated time or explain the choice.</remarks>
internal sealed partial class StudyClock
{
    /// <summary>After compression, each interval, such as a wave, must last this many times the slowest of divergence
    /// detection, a restart and an image swap. Derived from Library/Studies/time-compression.yaml.</summary>
    public const int Separation = 10;

    /// <summary>The shortest rollout that is compressed by default. Shorter ones are cheap to simulate.</summary>
    public static readonly SimDuration ShortestCompressedTime = SimDuration.FromSeconds(3_600);

    /// <summary>A minimum median that keeps every delay at its length.</summary>
    private static readonly SimDuration UnreachableFloor = SimDuration.FromSeconds(366 * 86_400);

    /// <summary>Compression does not take the median downtime and image swap delay below these values.</summary>
    private readonly SimDuration minDowntime, minSwapDelay;

    private readonly IReadOnlyList<StudyVariant> variants;
    /// <summary>The factor under <c>time-compression</c>; null if the study leaves it to this class.</summary>
    private readonly (int Factor, SourcePosition At)? writtenFactor;
    /// <summary>The limit that decides the largest safe factor, with its reason.</summary>
    private readonly CompressionLimit strictestLimit;

    /// <summary>The edits that the study needs before a time offline or a lateness can be compressed.</summary>
    private readonly IEnumerable<string> editsToCompress;

    private SimDuration longestRollout;

    /// <param name="variants">The study in each set, in real time.</param>
    /// <exception cref="ScenarioException">The requested compression factor is not feasible.</exception>
    public StudyClock(WrittenScenario text, IReadOnlyList<StudyVariant> variants)
    {
        (this.variants, writtenFactor) = (variants, text.Study!.Compression);
        (minDowntime, minSwapDelay) =
            (FloorOf(InputList.FindByName("downtime")!), FloorOf(InputList.FindByName("swap-delay")!));
        editsToCompress = WaitRules.EditsToCompress(text, variants);
        longestRollout = variants.Max(variant => variant.Waves.Length);
        string? realTimeKey = FindUncompressibleKey(text);
        if (realTimeKey is not null && writtenFactor is { Factor: > 1, At: var at })
            throw at.Error(
                $"the entries of '{realTimeKey}' act on the protocol's clock and cannot be compressed; write "
                + $"'time-compression: 1', or remove '{realTimeKey}'");
        bool isLong =
            variants.Any(variant => variant.Study.Rollout.Over?.Time >= ShortestCompressedTime) && realTimeKey is null;
        foreach (StudyVariant variant in variants)
            StudyProcedures.ValidateCompression(variant.Study, writtenFactor?.Factor, isLong);
        CompressionLimit[] bugLimits = [.. variants.SelectMany(StudyBugs.Limits)
            .Select(entry => CompressionLimit.Of(entry.Factor, entry.Subject, entry.Predicate))];
        CompressionLimit[] limits = [.. variants.SelectMany(ListLimits), .. bugLimits];
        if (writtenFactor is var (factor, position)
            && bugLimits.MinBy(entry => entry.Factor) is { } strictest && factor > strictest.Factor)
            throw position.Error(Invariant($"a factor of {factor} would change the bug's rates: {strictest.Why}; ")
                + AdviseSmallerFactor(limits.Min(entry => entry.Factor)));
        if (realTimeKey is not null)
            limits = [new(1, $"'{realTimeKey}' cannot be compressed") { Remedy = $"remove '{realTimeKey}'" },
                .. limits];
        (CompressionLimit Limit, bool KeepsRollout)? ofLongWaits =
            StudyOutages.LongestTimeOffline(variants) >= ShortestCompressedTime ? ChooseForLongOutages(limits)
                : ChooseForOldBackups(limits);
        (strictestLimit, KeepsRollout) = ofLongWaits ?? (limits.MinBy(entry => entry.Factor)!, KeepsRollout: false);
        HasLongTimes = HasLongRollout || ofLongWaits is not null;
        Factor = writtenFactor?.Factor ?? (HasLongTimes ? strictestLimit.Factor : 1);
        RestoreTail = BackupAges.LongestSimulatedAge(variants, longestRollout, Factor);
    }

    /// <summary>Real seconds per simulated second.</summary>
    public int Factor { get; }

    /// <summary>Whether the longest rollout lasts an hour or more. DKG phases then near their real length.</summary>
    public bool HasLongRollout => longestRollout >= ShortestCompressedTime;

    /// <summary>Whether the rollout, a time offline or a backup's age calls for compression.</summary>
    public bool HasLongTimes { get; }

    /// <summary>Whether the rollout is simulated at its default length, because no divergence depends on it and it is
    /// too short for the factor that the outages or backups need.</summary>
    public bool KeepsRollout { get; }

    /// <summary>The real length of the longest rollout if it is long enough to compress; otherwise null, as for runs
    /// stored by release 0.2.0. The schedule then uses fractions of this length, so its real times are the same at
    /// every allowed factor.</summary>
    public SimDuration? CompressibleRollout => !OldPlanning.PlansStudiesAs020 && !KeepsRollout
        && longestRollout >= DivergenceWindow.FollowUp.Times(2 * Separation) ? longestRollout : null;

    /// <summary>The time compression; null at factor 1.</summary>
    public TimeCompression? Compression => Factor == 1 ? null : new TimeCompression(Factor)
    {
        ShortensDowntimes = variants.Select(variant => OperatorsOf(variant.Study)).Any(operators =>
            Median(operators.Downtime) > minDowntime || Median(operators.SwapDelay) > minSwapDelay),
        ExceedsRule = Factor > strictestLimit.Factor,
    };

    /// <summary>Explains the factor; null for a rollout under an hour without <c>time-compression</c>.</summary>
    public string? Explanation => (writtenFactor, Factor) switch
    {
        (null, 1) => HasLongTimes ? $"Time compression: none, as {strictestLimit.Why}." : null,
        (null, _) =>
            Invariant($"Time compression: factor {Factor}, the largest at which {strictestLimit.SatisfiedCondition}."),
        _ => Invariant($"Time compression: factor {Factor}, set by hand; the rule allows {strictestLimit.Factor}."),
    };

    /// <summary>States the real times that the simulated downtime and swap delay stand for.</summary>
    public string DescribeDowntimes(StudyVariant variant)
    {
        if (variants.Any(studyVariant => studyVariant.Study.Runbook is not null))
            return "Downtimes and recoveries are not compressed.";
        if (variants.Any(studyVariant => studyVariant.Study.IsRealAroundHeight))
            return "Downtimes and the verifiers' restarts around the height are not compressed.";
        OperatorSpec simulated = OperatorsOf(Compress(variant));
        (SimDuration down, SimDuration swap) = (Median(simulated.Downtime), Median(simulated.SwapDelay));
        return $"Downtime and swap delay are simulated as {StudyText.Span(down)} and {StudyText.Span(swap)}, which "
            + $"stand for {StudyText.Interval(Real(down))} and {StudyText.Interval(Real(swap))}.";
    }

    /// <summary>Warnings that the factor biases results, or leaves the runs slow.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            if (Factor > strictestLimit.Factor)
                yield return Invariant(
                    $"'time-compression: {Factor}' may bias every rate: {strictestLimit.Why}, which allows ")
                    + Invariant($"{strictestLimit.Factor}; remove the key to use that factor");
            if (writtenFactor is null && variants.Max(variant => variant.Study.Rollout.Late?.Delay) is { } lateness
                && Simulated(lateness) > ShortestCompressedTime.Times(2))
                yield return $"each run simulates {StudyText.Interval(Simulated(lateness))} until the late operators "
                    + $"return, which is slow, as {strictestLimit.Why}; {RemedyForLateness(lateness)}";
            if (DescribeSlowSet() is { } slow) yield return slow;
            if (Factor > 1 && variants.Any(variant => variant.Study is { Runbook: not null, Change.Bug: not null }))
                yield return "a recovery is not compressed, so activation overtakes it more often than in real time, "
                    + "and more outages wait for the bug's fix; write a smaller 'time-compression' to measure them";
            if (IsOutOfScale(spec => spec.Downtime, minDowntime) || IsOutOfScale(spec => spec.SwapDelay, minSwapDelay))
                yield return $"time compression shortens no downtime below {StudyText.Span(minDowntime)} and no swap "
                    + $"delay below {StudyText.Span(minSwapDelay)}, so the sets' different 'operators' are not to "
                    + "scale; write a smaller 'time-compression' to compare them";
        }
    }

    /// <summary>The real time that the window stays open after activation, for restores of older backups.</summary>
    public SimDuration RestoreTail { get; private set; }

    /// <summary>The clock for a schedule of one set alone, at the same factor.</summary>
    public StudyClock ForOnly(StudyVariant real)
    {
        var own = (StudyClock)MemberwiseClone();
        own.longestRollout = real.Waves.Length;
        own.RestoreTail = BackupAges.LongestSimulatedAge([real], real.Waves.Length, Factor);
        return own;
    }

    /// <summary>The simulated length of a real duration, in whole milliseconds.</summary>
    public SimDuration Simulated(SimDuration real) =>
        Factor == 1 ? real : TruncateToMilliseconds(real.Times(1, Factor));

    /// <summary>The simulated length of a real duration, to the nanosecond, so reports can convert it back.</summary>
    public SimDuration Exact(SimDuration real) => real.Times(1, Factor);

    /// <summary>The clock that converts a compressed variant's stalls to real time.</summary>
    public RealClock RealClockOf(StudyVariant variant)
    {
        (OperatorSpec real, OperatorSpec simulated) = (OperatorsOf(variant.Real.Study), OperatorsOf(variant.Study));
        return new RealClock(Factor, Ratio(spec => spec.Downtime), Ratio(spec => spec.SwapDelay));

        double Ratio(Func<OperatorSpec, Quantiles> delay) => Median(delay(simulated)) is { Nanoseconds: > 0 } time
            ? Median(delay(real)).TotalSeconds / time.TotalSeconds
            : 1;
    }

    /// <summary>The clock of a scenario that only declares its compression, so that its real delays are unknown. A
    /// delay that compression has shortened to its floor may stand for any longer one.</summary>
    /// <param name="simulated">Its operators; null if they are unknown.</param>
    public static RealClock Inferred(TimeCompression compression, OperatorSpec? simulated)
    {
        if (compression.RealDowntime is { } real && simulated is not null
            && Median(simulated.Downtime) is { Nanoseconds: > 0 } shortened)
            return new RealClock(compression.Factor, real.TotalSeconds / shortened.TotalSeconds, SwapDelay: 1);
        return new RealClock(
            compression.Factor, Ratio("downtime", simulated?.Downtime), Ratio("swap-delay", simulated?.SwapDelay));

        CensoredValue Ratio(string key, Quantiles? delay)
        {
            SimDuration floor = InputList.FindByName(key)!.Field.CompressionFloor!.Value;
            // Compression never shortens a delay below its floor, so such a delay is real.
            if (!compression.ShortensDowntimes || (delay is not null && Median(delay) < floor)) return 1;
            return delay is not null && Median(delay) > floor
                ? compression.Factor : new CensoredValue(1, CensoringKind.AtLeast);
        }
    }

    public SimDuration Real(SimDuration simulated) => simulated.Times(Factor);

    /// <summary>A DKG phase's real length: the profile's, at most 1/24 of a long rollout; otherwise zero.</summary>
    public SimDuration DkgPhase(SimDuration ofProfile) =>
        HasLongRollout ? SimDuration.Min(ofProfile, longestRollout.Times(1, 24)) : SimDuration.Zero;

    /// <summary>Converts a study's durations to simulated time. <c>compressed</c> scales its shares later.</summary>
    /// <exception cref="ScenarioException">A compressed interval would be too short.</exception>
    public WrittenStudy Compress(StudyVariant variant)
    {
        (WrittenStudy study, StudyWaves waves) = (variant.Study, variant.Waves);
        if (Factor == 1) return study;
        // First shorten the delays that have a floor, then divide the intervals.
        WrittenStudy shortened = ReadStudy(InputList.InStudies.Where(path => path.Field.CompressionFloor is not null)
            .Aggregate(study.ScenarioKeys, ShortenDelay));
        YamlMapping keys = shortened.ScenarioKeys;
        foreach ((InputPath input, YamlNode real) in CompressionLimits.CompressedIntervals(variant))
        {
            if (KeepsRollout && input.Names[0] is CompressionLimit.RolloutInput) continue;
            YamlNode value = InputPath.WithDurationsScaled(real, Simulated);
            if (!input.Field.Shape.Accepts(value))
                throw FactorTooLarge($"only {FlowText.Format(value)} for {input.Field.CompressedIntervalName}");
            keys = input.Put(keys, Yaml.At(study.At, value));
        }

        WrittenStudy divided = ReadStudy(keys);
        divided = divided with
        {
            Strategies = study.Strategies,
            Rollout = divided.Rollout with { LeavesTimeToLoad = study.Rollout.LeavesTimeToLoad },
        };
        if (divided.Restarts is { For: { } offline } restarts)
            divided = divided with { Restarts = restarts with { For = Exact(offline) } };
        if (waves.OneByOne is not null) return divided;
        if (KeepsRollout) return divided with { Rollout = divided.Rollout with { Over = null } };
        SimDuration rolloutLength = divided.Rollout.Over!.Value.Time;
        SimDuration restartsTime = (StudyNetwork.Percentile99(OperatorsOf(shortened).Downtime)
            + variant.Network.StartUp)
            .Times(waves.Batches * study.Rollout.CumulativeShares.Count);
        // Allow 1% for rounding, which can make a rollout without slack a little too short.
        if (restartsTime > rolloutLength.Times(101, 100))
            throw FactorTooLarge(
                $"{StudyText.Format(rolloutLength)} for the rollout, "
                + $"whose restarts take {StudyText.Format(restartsTime)}");
        return divided with
        {
            Rollout = divided.Rollout with { Over = (SimDuration.Max(rolloutLength, restartsTime), study.At) },
        };

        static WrittenStudy ReadStudy(YamlMapping root) => StudyFormat.Key.Read(root.Find(StudyFormat.Key.Key)!);
    }

    public static SimDuration TruncateToMilliseconds(SimDuration time) =>
        SimDuration.FromMilliseconds(time.Nanoseconds / SimDuration.NanosecondsPerMillisecond);

    public static OperatorSpec OperatorsOf(WrittenStudy study) => OperatorFormat.Section.Read(study.Operators).Spec;

    /// <summary>Whether compression distorts the ratios between the parameter sets' operator delays. It does if their
    /// medians differ and the shortest would fall below <paramref name="min"/>.</summary>
    private bool IsOutOfScale(Func<OperatorSpec, Quantiles> delay, SimDuration min)
    {
        if (Factor <= 1) return false;
        SimDuration[] medians = [.. variants.Select(variant => Median(delay(OperatorsOf(variant.Study)))).Distinct()];
        return medians.Length > 1 && Simulated(medians.Min()) < min;
    }

    public static SimDuration Median(Quantiles time) => TruncateToMilliseconds(
        new SimDuration(time.Value(ulong.MaxValue / 2) + SimDuration.NanosecondsPerMillisecond / 2));

    /// <summary>Scales a delay so that its median falls to <paramref name="min"/>, but never lengthens it.</summary>
    public static SimDuration ScaleDownToMedian(SimDuration time, Quantiles quantiles, SimDuration min) =>
        Median(quantiles) > min ? time.Times(min.Nanoseconds, Median(quantiles).Nanoseconds) : time;

    /// <summary>The first key with faults, live changes or load steps, which act on the protocol's clock.</summary>
    private string? FindUncompressibleKey(WrittenScenario text)
    {
        if (InjectedFaults.FirstKeyUsedIn(text) is { } faultKey) return faultKey;
        if (text.Sets.Any(set => set.LiveChangesIn(text).Count > 0)
            || text.Conditions.Any(variant => variant.LiveChanges.Count > 0)) return SetConfigFormat.Name;
        return variants.Any(variant => variant.Network.PipelineSpec.Workload.Steps.Count > 0) ? "steps" : null;
    }

    private IEnumerable<CompressionLimit> ListLimits(StudyVariant variant) =>
        new CompressionLimits(variant, longestRollout, minDowntime, minSwapDelay).All();

    /// <summary>How to shorten runs that wait long for late operators.</summary>
    private string RemedyForLateness(SimDuration lateness)
    {
        const string Shorter = "a shorter 'by'";
        if (strictestLimit.RequiredLength is null || editsToCompress.Any()) return $"write {Shorter}";
        int wanted = (int)(lateness.Nanoseconds / ShortestCompressedTime.Nanoseconds);
        if (!strictestLimit.LimitsRollout)
            return $"{CompressionLimit.Remedies([strictestLimit], wanted).Single()}, or write {Shorter}";
        return variants.All(variant => variant.Study.UpgradesExecutionOneByOne) ? $"write a longer 'soak' or {Shorter}"
            : $"write the rollout's real length, such as 'over: 2d', or {Shorter}";
    }

    /// <summary>Warns if one set's short interval makes the runs of all sets slow; otherwise null.</summary>
    private string? DescribeSlowSet()
    {
        if (writtenFactor is not null || KeepsRollout || Simulated(longestRollout) <= ShortestCompressedTime.Times(2))
            return null;
        (string Set, CompressionLimit Limit)[] sets = [.. variants.Where(variant => variant.Overrides.Count == 0)
            .Select(variant => (variant.Set.Name, ListLimits(variant).MinBy(entry => entry.Factor)!))
            .OrderBy(entry => entry.Item2.Factor)];
        ((string slowest, CompressionLimit slowestLimit), (string fastest, CompressionLimit fastestLimit)) =
            (sets[0], sets[^1]);
        if (slowestLimit.Factor != Factor || slowestLimit.RequiredLength is null
            || fastestLimit.Factor < Separation * Factor) return null;
        string backupAdvice = slowestLimit.RequiredLength?.Input is "backup-age"
            ? $", or vary how far a node is behind by '{RestartFormat.OfflineForAlias}', with '{RestartFormat.Example}'"
            : "";
        return "each run simulates over "
            + $"{StudyText.Span(StudySchedule.RoundUpToSeconds(Simulated(longestRollout)))}, which is slow: "
            + Invariant($"all sets share one compression factor, and '{slowest}' allows {Factor} where '{fastest}' ")
            + Invariant($"allows {fastestLimit.Factor}, as {slowestLimit.Why}; ")
            + "move the short values to a scenario with a shorter "
            + $"'over'{backupAdvice}";
    }

    /// <summary>Divides a distribution's durations by the factor, but not below the minimum median.</summary>
    private YamlMapping ShortenDelay(YamlMapping keys, InputPath delay)
    {
        if (delay.ValueIn(keys) is not { } node || node is YamlScalar { Text: Field.None }) return keys;
        (Quantiles time, SimDuration floor) = (Distributions.OfLongDurations.Read(node), FloorOf(delay));
        if (Median(time) <= floor) return keys;
        return delay.Put(keys, InputPath.WithDurationsScaled(node,
            duration => TruncateToMilliseconds(SimDuration
                .Max(Simulated(duration), ScaleDownToMedian(duration, time, floor)))));
    }

    /// <summary>The median below which compression does not take a delay. Downtimes are not compressed at all if
    /// outages, or the pause at the height, are measured in real time.</summary>
    private SimDuration FloorOf(InputPath delay) =>
        delay.Field.CompressionFloor > SimDuration.Zero
            && variants.Any(variant => variant.Study.Runbook is not null || variant.Study.IsRealAroundHeight)
            ? UnreachableFloor
            : delay.Field.CompressionFloor!.Value;

    private ScenarioException FactorTooLarge(string remainder) => (writtenFactor?.At ?? variants[0].Study.At).Error(
        Invariant($"a factor of {Factor} leaves {remainder}; {AdviseSmallerFactor(strictestLimit.Factor)}"));

    /// <summary>The advice on a factor that is too large. A long time offline may be refused without one.</summary>
    private string AdviseSmallerFactor(int max)
    {
        bool hasWait =
            variants.Any(variant => variant.Study.Rollout.Late is not null || variant.Study.Restarts?.For is not null);
        if (hasWait && editsToCompress.Any()) return "write 'time-compression: 1'";
        return Invariant($"write at most {max}")
            + (StudyOutages.LongestTimeOffline(variants) < ShortestCompressedTime ? ", or remove 'time-compression'"
                : "");
    }
}
