using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Planning;

/// <summary>Generates a lower and a higher value of each upgrade study input, for sensitivity analysis.</summary>
/// <remarks>Rates, fractions and ages are unmeasured and vary tenfold; operator delays vary threefold. Each input
/// becomes an <see cref="Assumption"/>, whose alternatives (<c>Instead</c>) are those values. Unlike variants under
/// <c>assumed</c>, each value gets its own study timeline, so the base case's runs are unchanged.</remarks>
internal sealed class StudyInputs
{
    /// <summary>The longest time before activation at which a study may put the new image on disk.</summary>
    public static readonly SimDuration MaxStagingLead = SimDuration.FromSeconds(30 * 86_400);

    private readonly WrittenScenario text;
    private readonly WrittenStudy study;

    private readonly StudyVariant variant;

    private StudyInputs(WrittenScenario text, WrittenStudy study, StudyVariant variant) =>
        (this.text, this.study, this.variant) = (text, study, variant);

    /// <summary>
    /// The study inputs to vary, except those listed under <c>assumed</c>. An input that the study does not use has no
    /// alternative values.
    /// </summary>
    /// <param name="files">The files that the scenario references.</param>
    /// <param name="set">The set whose values are varied; null for the scenario's values.</param>
    public static IReadOnlyList<Assumption> Select(
        WrittenScenario text, Profile profile, SourceFiles files, WrittenSet? set = null)
    {
        if (text.Study is null) return [];
        // The list begins with each set in the base case.
        List<StudyVariant> sets = StudyVariant.AllOf(text, profile, files, plannedOverrides: [])[..text.Sets.Count];
        StudyVariant variant = sets.First(studyVariant => set is null || ReferenceEquals(studyVariant.Set, set));
        IEnumerable<Assumption> inputs = set is null
            ? new StudyInputs(text, text.Study, variant).CreateAssumptions(sets)
            : new StudyInputs(text, variant.Study, variant).CreateAssumptions(sets: []);
        IEnumerable<string> assumedNames =
            new ScenarioVariants(text, profile).Assumed.Select(assumption => assumption.Name.Text);
        return [.. inputs.ExceptBy(assumedNames, assumption => assumption.Name.Text)];
    }

    /// <summary>Returns the scenario with one input changed.</summary>
    /// <param name="input">The variant with the new value.</param>
    /// <param name="set">The set to change; null for all sets that do not override the input.</param>
    public static WrittenScenario Apply(WrittenScenario text, ModelVariant input, WrittenSet? set = null)
    {
        if (input.Rewrite is { } rewrite) return rewrite(text);
        if (set is not null && input.Study is not null)
        {
            WrittenSet changed = set.WithSections(Overrides.Merged(set.Sections, input.Keys));
            return text with
            { Sets = [.. text.Sets.Select(writtenSet => ReferenceEquals(writtenSet, set) ? changed : writtenSet)] };
        }

        return text with { Source = Override(text.Source!, input.Keys), Model = Override(text.Model, input.Model) };

        static YamlMapping Override(YamlMapping mapping, YamlMapping keys) =>
            mapping.With((YamlMapping)ScenarioFormat.Section.Merge(mapping, keys));
    }

    /// <summary>The variant that overrides these keys of a scenario.</summary>
    public static ModelVariant CreateVariant(string name, YamlMapping keys, string phrase = "") =>
        new(Word(name), keys.With(StudyFormat.Key.Key, null), [], [])
        { Study = keys.Find(StudyFormat.Key.Key), IsInput = true, Phrase = phrase };

    /// <summary>The inputs with a declared range, unless <c>assumed</c> already varies their key.</summary>
    /// <param name="sets">The sets that the variants must reach.</param>
    private IEnumerable<Assumption> CreateAssumptions(IReadOnlyList<StudyVariant> sets)
    {
        foreach (InputPath input in InputList.InStudies.Where(path => path.Field.Range is not null)
            .OrderBy(path => path.Field.Range!.Order))
        {
            SensitivityRange range = input.Field.Range!;
            if (text.Assumed.SelectMany(assumption => assumption.Instead)
                .Any(alternative => input.WrittenIn(alternative.Keys) is not null))
                continue;
            IEnumerable<Level>? levels = LevelsOf(input, range.Kind, range.Factor);
            Assumption forAllSets = CreateAssumption(range.Name, range.Label, input.Path, levels ?? []);
            // If the sets differ in the input, each one's value is scaled instead. The common values stay selectable by
            // name.
            ScaledInput perSet = new(input, sets);
            ModelVariant[]? scaled = perSet.IsNeeded(study) ? [.. perSet.Variants(forAllSets.Instead)] : null;
            if (levels is null && scaled is null or []) continue;
            yield return forAllSets with
            {
                Instead = scaled ?? forAllSets.Instead,
                Unlisted = scaled is null ? [] : forAllSets.Instead,
                IsCapped = range.Kind is RangeKind.BackupAge && study.RestoreRate?.OldestBackup.Times(range.Factor)
                    > BackupAges.MaxCoveredUncompressed(variant.Waves.Length),
            };
        }

        yield return CreateAssumption("execution-nodes", "the number of execution nodes", "nodes.execution",
            VaryExecutionNodes());
    }

    private Assumption CreateAssumption(string name, string label, string path, IEnumerable<Level> levels)
    {
        return new(Word(name), "it is an input of the study", [.. levels.Select(ToVariant)]) { Label = label };

        ModelVariant ToVariant(Level level) =>
            CreateVariant(level.Name, Mapping().Put(At(study.At, level.Value), path.Split('.')), level.Phrase);
    }

    /// <summary>An input's alternative values; null if it belongs to a procedure that the study lacks.</summary>
    private IEnumerable<Level>? LevelsOf(InputPath input, RangeKind kind, int factor) => (kind, ValueOf(input)) switch
    {
        (RangeKind.BackupAge, _) => VaryAges(factor),
        (RangeKind.Joiners, _) => VaryJoiners(factor),
        (RangeKind.VerifierPeriod, _) => study.HasTimedVerifierRestarts ? VaryPeriods(factor) : null,
        (RangeKind.Blocks, _) =>
            study.Change.Bug is { ColdBlocks: > 0 } bug ? VaryBlocks(bug.ColdBlocks, factor) : null,
        (RangeKind.Staging, _) => VaryStaging(factor),
        (_, null or YamlScalar { Text: Field.None }) => kind is RangeKind.Plain ? null : [],
        (RangeKind.Rate, var every) => VaryIntervals(RestoreFormat.Interval.Read(every), factor),
        (RangeKind.Images, _) => VaryJoinerImages(),
        (_, var share) when input.Field is Field<long> => VaryShare(ShareFormat.Share.Read(share), factor),
        (_, var time) => VaryDuration(input.WrittenIn(study.ScenarioKeys) ?? At(study.At, Median(time))!, factor),
    };

    /// <summary>No staging and earlier staging; if the study has none, staging one rollout length ahead.</summary>
    private List<Level> VaryStaging(int factor)
    {
        if (study.Rollout.StagedFor is not { } staged) return [LevelOf(variant.Waves.Length)];
        List<Level> levels = [new Level("none", "without staging", SimDuration.Zero)];
        if (staged < MaxStagingLead) levels.Add(LevelOf(SimDuration.Min(staged.Times(factor), MaxStagingLead)));
        return levels;
    }

    private IEnumerable<Level> VaryJoinerImages() =>
        from image in ((string Name, long OldShare)[])[("new", 0), ("old", StudyFormat.OneInMillionths)]
        where study.Joiners is { } joiners && joiners.OnOldImage != image.OldShare
        select new Level(image.Name, $"if all are {image.Name}", Scalars.Percent.TextOf(image.OldShare));

    private static IEnumerable<Level> VaryShare(long current, int factor) =>
        from share in (long[])[long.Max(1, current / factor), long.Min(current * factor, StudyFormat.OneInMillionths)]
        where current > 0 && share != current
        let percent = Scalars.Percent.TextOf(share)
        select new Level(percent, $"at {percent}", percent);

    private static IEnumerable<Level> VaryBlocks(long current, int factor) =>
        from blocks in (long[])[long.Max(1, current / factor),
            long.Min(current * factor, BugConditionFormat.LongestMemory)]
        where blocks != current
        select new Level(Invariant($"{blocks}"), $"at {Words.Count((int)blocks, "block")}", blocks);

    private YamlNode? ValueOf(InputPath input) => input.QuantityIn(study.ScenarioKeys);

    private static Func<SimDuration, SimDuration>[] ShrinkAndStretch(int factor) =>
        [time => Divide(time, factor), time => time.Times(factor)];

    /// <summary>A longer and a shorter mean interval; the shorter is limited so that nodes stay mostly online.
    /// </summary>
    private IEnumerable<Level> VaryIntervals(SimDuration every, int factor)
    {
        SimDuration floor = StudySchedule.RoundUpToSeconds(ScheduleEstimator.ShortestInterval(variant.Network));
        SimDuration shorter = SimDuration.Min(every, SimDuration.Max(Divide(every, factor), floor));
        return from time in (SimDuration[])[every.Times(factor), shorter]
               where time != every
               select new Level($"every-{NameOf(time)}", $"at one in {TextOf(time)}", time);
    }

    /// <summary>
    /// A younger and an older range of backup ages. The older is capped at what the observation window covers.
    /// </summary>
    private IEnumerable<Level> VaryAges(int factor)
    {
        if (study.RestoreRate is not { OldestBackup.Nanoseconds: > 0 } rate) yield break;
        (SimDuration youngest, SimDuration oldest) = (rate.YoungestBackup, rate.OldestBackup);
        SimDuration max =
            SimDuration.Min(oldest.Times(factor), BackupAges.MaxCoveredUncompressed(variant.Waves.Length));
        yield return AgeRangeLevel(Divide(youngest, factor), Divide(oldest, factor));
        if (max > oldest)
            yield return AgeRangeLevel(StudyClock
                .TruncateToMilliseconds(youngest.Times(max.Nanoseconds, oldest.Nanoseconds)), max);

        static Level AgeRangeLevel(SimDuration from, SimDuration to) => from == to ? LevelOf(to) : new Level(
            $"{NameOf(from)}..{NameOf(to)}", $"at up to {TextOf(to)}",
            $"{StudyText.Format(from)}..{StudyText.Format(to)}");
    }

    /// <summary>A shorter and a longer period for the restarts of verification nodes, named after its length.</summary>
    private IEnumerable<Level> VaryPeriods(int factor) =>
        from scale in ShrinkAndStretch(factor)
        let before = SimDuration.Min(scale(variant.VerifierRestarts.Before), MaxStagingLead)
        let after = SimDuration.Min(scale(variant.VerifierRestarts.After), MaxStagingLead)
        where (before, after) != variant.VerifierRestarts
        select LevelOf(before + after) with { Value = Mapping(("before", before), ("after", after)) };

    /// <summary>
    /// Two alternative shares of joining nodes: zero, and a multiple of the share of execution nodes that join in the
    /// base case, capped at 50%.
    /// </summary>
    private IEnumerable<Level> VaryJoiners(int factor)
    {
        if (study.Joiners is null || variant.JoinerShare is not (_, int joining, int executionNodes)) yield break;
        yield return new Level("none", "with none", "0%");
        int percent = int.Min(50, (100 * factor * joining + executionNodes / 2) / executionNodes);
        if (percent * executionNodes > 100 * joining)
            yield return new Level(Invariant($"{percent}%"), Invariant($"at {percent}%"), Invariant($"{percent}%"));
    }

    /// <summary>A third fewer and a third more execution nodes; no variants for an explicit node list.</summary>
    private IEnumerable<Level> VaryExecutionNodes()
    {
        string key = ModelFormat.Nodes.Key;
        if ((text.Model.Find(key) ?? variant.Network.Profile.Model.Find(key)) is not YamlMapping) return [];
        int executionNodes = variant.Network.Nodes.Count(node => node.Role == Role.Execution), step =
            int.Max(1, executionNodes / 3);
        return ((int[])[executionNodes - step, executionNodes + step])
            .Select(count => new Level(Invariant($"{count}"), Invariant($"with {count}"), count));
    }

    /// <summary>A shorter and a longer version of a duration or distribution, each named after its median.</summary>
    private static IEnumerable<Level> VaryDuration(YamlNode written, int factor)
    {
        SimDuration median = Median(written);
        return median == SimDuration.Zero ? [] :
            from scale in ShrinkAndStretch(factor)
            select LevelOf(scale(median)) with { Value = InputPath.WithDurationsScaled(written, scale) };
    }

    private static SimDuration Median(YamlNode time) => SimDuration.FromMilliseconds(
        (long)Math.Round(Distributions.OfLongDurations.Read(time).Value(ulong.MaxValue / 2) / 1e6));

    /// <summary>Divides a duration, rounding to whole seconds unless the result is below one.</summary>
    private static SimDuration Divide(SimDuration time, int parts)
    {
        SimDuration part = time.Times(1, parts);
        if (part.TotalSeconds < 1) return StudyClock.TruncateToMilliseconds(part);
        return SimDuration.FromSeconds((long)Math.Round(part.TotalSeconds));
    }

    private static Level LevelOf(SimDuration time) => new(NameOf(time), $"at {TextOf(time)}", time);

    private static string NameOf(SimDuration time) => TextOf(time).Replace(" ", "").Replace("min", "m");

    private static string TextOf(SimDuration time) => time.TotalSeconds switch
    {
        >= 2 * 86_400 and var seconds => Invariant($"{seconds / 86_400:0.#} d"),
        >= 2 * 3_600 and var seconds => Invariant($"{seconds / 3_600:0.#} h"),
        >= 2 * 60 and var seconds => Invariant($"{seconds / 60:0.#} min"),
        var seconds => Invariant($"{seconds:0.###} s"),
    };

    /// <summary>An alternative value of a study input.</summary>
    /// <param name="Phrase">The value in a sentence, such as "at 5 min" or "without staging".</param>
    /// <param name="Value">The key's value.</param>
    private sealed record Level(string Name, string Phrase, object Value);
}
