using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Planning;

/// <summary>Generates a lower and a higher value of each upgrade study input, for sensitivity analysis.</summary>
/// <remarks>
/// Rates, fractions and ages are unmeasured and vary tenfold; operator delays vary threefold. Unlike variants under
/// <c>assumed</c>, each value gets its own study timeline, so the base case's runs are unchanged.
/// </remarks>
internal sealed class StudyInputs
{
    private const int Wide = 10, Narrow = 3;

    /// <summary>The longest time before activation at which a study may put the new image on disk.</summary>
    private static readonly SimDuration Month = SimDuration.FromSeconds(30 * 86_400);

    private static readonly Func<SimDuration, SimDuration>[] Scales =
        [time => Part(time, Narrow), time => time.Times(Narrow)];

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
    public static IReadOnlyList<Assumption> Of(
        WrittenScenario text, Profile profile, Closure files, WrittenSet? set = null)
    {
        if (text.Study is null) return [];
        StudyVariant variant = StudyVariant.AllOf(text, profile, files, [])
            .First(one => set is null || ReferenceEquals(one.Set, set));
        return [.. new StudyInputs(text, set is null ? text.Study : variant.Study, variant).All().OfType<Assumption>()
            .ExceptBy(new OtherWorlds(text, profile).Assumed.Select(one => one.Name.Text), one => one.Name.Text,
                StringComparer.Ordinal)];
    }

    /// <summary>Returns the scenario with one input changed.</summary>
    /// <param name="input">The variant with the new value.</param>
    /// <param name="set">The set to change; null for all sets that do not override the input.</param>
    public static WrittenScenario Applied(WrittenScenario text, OtherWorld input, WrittenSet? set = null)
    {
        (string nodes, string key) = (WorldFormat.Nodes.Key, StudyFormat.Key.Key);
        if (input.World.Find(nodes) is { } count)
        {
            YamlNode all = Layers.Merged(NodesFormat.Shape, text.At, text.World.Find(nodes), count);
            return text with { Source = text.Source!.With(nodes, all), World = text.World.With(nodes, all) };
        }

        return set is null
            ? text with { Source = text.Source!.With(key, Over(text.Source!.Find(key))) }
            : text with
            {
                Sets = [.. text.Sets.Select(one =>
                    ReferenceEquals(one, set) ? one with { Study = Over(one.Study) } : one)],
            };

        YamlNode Over(YamlNode? own) => Layers.Merged(StudyFormat.Key.Shape, text.At, own, input.Study);
    }

    private IEnumerable<Assumption?> All()
    {
        long chunks = study.Change.ChunksAffected;
        yield return Input("chunks-affected", "the share of affected chunks", "change", "chunks-affected",
            from share in (long[])[long.Max(1, chunks / Wide), long.Min(chunks * Wide, StudyFormat.Everything)]
            where chunks > 0 && share != chunks
            let percent = Scalars.Percent.TextOf(share)
            select new Level(percent, $"at {percent}", percent));
        yield return Input("restore-rate", "the restore rate", "restores", "every",
            Intervals(study.RestoreRate?.MeanBetween));
        yield return Input("backup-age", "the backup age", "restores", "backup-age", Ages());
        yield return Input("staging", "the staging time", "rollout", "staged",
            study.Rollout.Staged is not { } staged ? [Time(variant.Waves.Length)] :
            [
                new Level("none", "without staging", SimDuration.Zero),
                .. staged < Month ? [Time(SimDuration.Min(staged.Times(Wide), Month))] : (Level[])[],
            ]);
        yield return Input("restart-rate", "the restart rate", "restarts", "every", Intervals(study.RestartsEvery));
        yield return Input("joiners", "the number of joiners", "joiners", "share", Joiners());
        yield return Input("joiner-image", "the joiners' image", "joiners", "on-old-image",
            from image in ((string Name, long Old)[])[("new", 0), ("old", StudyFormat.Everything)]
            where study.Joiners is { } joiners && joiners.OnOldImage != image.Old
            select new Level(image.Name, $"if all are {image.Name}", Scalars.Percent.TextOf(image.Old)));
        yield return Input("downtime", "the downtime", "operators", "downtime",
            Times(study.Operators.Find("downtime")!));
        yield return Input("swap-delay", "the swap delay", "operators", "swap-delay",
            Times(study.Operators.Find("swap-delay")!));
        if (study.SwapsVerifiers && study.Strategies.Contains(StrategySetup.Hcu))
        {
            yield return Input("verifier-restarts", "the period of the verifiers' restarts", "verifier-restarts", null,
                Periods());
        }

        if (study.Runbook is { } runbook)
        {
            yield return Input("diagnosis", "the diagnosis time", RunbookFormat.Key, "diagnosis",
                Times((runbook.Text as YamlMapping)?.Find("diagnosis")
                    ?? At(study.At, Median(runbook.Spec.Alert.Diagnosis))!));
        }

        yield return Input("execution-nodes", "the number of execution nodes", WorldFormat.Nodes.Key, "execution",
            ExecutionNodes());
    }

    /// <summary>
    /// One study input with its alternative values; null if <c>assumed</c> already varies the same key.
    /// </summary>
    /// <param name="key">Null if the levels replace the whole section.</param>
    private Assumption? Input(string name, string called, string section, string? key, IEnumerable<Level> levels)
    {
        static YamlNode? Under(YamlNode? node, string key) => node is YamlMapping keys ? keys.Find(key) : node;
        if (text.Assumed.SelectMany(one => one.Instead).Any(other =>
            Under(other.Study, section) is YamlMapping keys && (key is null || keys.Find(key) is not null)))
            return null;
        return new Assumption(Word(name), "it is an input of the study", [.. levels.Select(Variant)])
        {
            Called = called,
            IsCapped = key is "backup-age" && study.RestoreRate?.OldestBackup.Times(Wide) is { } oldest
                && StudyClock.FollowedAge(oldest, variant.Waves.Length) < oldest,
        };

        OtherWorld Variant(Level level)
        {
            var keys = (YamlMapping)At(study.At,
                Mapping((section, key is null ? level.Value : Mapping((key, level.Value)))))!;
            bool isOfStudy = !section.Equals(WorldFormat.Nodes.Key, StringComparison.Ordinal);
            return new OtherWorld(Word(level.Name), isOfStudy ? Mapping() : keys, [], [])
            {
                Study = isOfStudy ? keys : null,
                IsInput = true,
                Phrase = level.Phrase,
            };
        }
    }

    /// <summary>A longer and a shorter mean interval; the shorter is limited so that nodes stay mostly online.
    /// </summary>
    private IEnumerable<Level> Intervals(SimDuration? written) => written is not { } every ? [] :
        from time in (SimDuration[])
        [
            every.Times(Wide), SimDuration.Min(every, SimDuration.Max(
                Part(every, Wide), StudySchedule.Seconds(ScheduleEstimator.ShortestInterval(variant.World)))),
        ]
        where time != every
        select new Level($"every-{NameOf(time)}", $"at one in {TextOf(time)}", time);

    /// <summary>
    /// A younger and an older range of backup ages. The older is capped at what the observation window covers.
    /// </summary>
    private IEnumerable<Level> Ages()
    {
        if (study.RestoreRate is not { OldestBackup.Nanoseconds: > 0 } rate) yield break;
        (SimDuration youngest, SimDuration oldest) = (rate.YoungestBackup, rate.OldestBackup);
        SimDuration most = StudyClock.FollowedAge(oldest.Times(Wide), variant.Waves.Length);
        yield return Range(Part(youngest, Wide), Part(oldest, Wide));
        if (most > oldest)
            yield return Range(StudyClock.Milliseconds(youngest.Times(most.Nanoseconds, oldest.Nanoseconds)), most);

        static Level Range(SimDuration from, SimDuration to) => from == to ? Time(to) : new Level(
            $"{NameOf(from)}..{NameOf(to)}", $"at up to {TextOf(to)}", $"{StudyText.Of(from)}..{StudyText.Of(to)}");
    }

    /// <summary>A shorter and a longer period for the restarts of verification nodes, named after its length.</summary>
    private IEnumerable<Level> Periods() =>
        from scale in Scales
        let before = SimDuration.Min(scale(study.Procedure.Restarts.Before), Month)
        let after = SimDuration.Min(scale(study.Procedure.Restarts.After), Month)
        where (before, after) != study.Procedure.Restarts
        select Time(before + after) with { Value = Mapping(("before", before), ("after", after)) };

    /// <summary>
    /// Two alternative shares of joining nodes: zero, and twice the share of execution nodes that join in the base
    /// case, capped at 50%.
    /// </summary>
    private IEnumerable<Level> Joiners()
    {
        if (study.Joiners is null || variant.JoinerShare is not (_, int joining, int all)) yield break;
        yield return new Level("none", "with none", "0%");
        int percent = int.Min(50, (200 * joining + all / 2) / all);
        if (percent * all > 100 * joining)
            yield return new Level(Invariant($"{percent}%"), Invariant($"at {percent}%"), Invariant($"{percent}%"));
    }

    /// <summary>A third fewer and a third more execution nodes; no variants for an explicit node list.</summary>
    private IEnumerable<Level> ExecutionNodes()
    {
        string key = WorldFormat.Nodes.Key;
        if ((text.World.Find(key) ?? variant.World.Profile.World.Find(key)) is not YamlMapping) return [];
        int all = variant.World.Nodes.Count(node => node.Role == Role.Execution), step = int.Max(1, all / Narrow);
        return ((int[])[all - step, all + step])
            .Select(count => new Level(Invariant($"{count}"), Invariant($"with {count}"), count));
    }

    /// <summary>A shorter and a longer version of a duration or distribution, each named after its median.</summary>
    private static IEnumerable<Level> Times(YamlNode written)
    {
        SimDuration median = Median(Distributions.OfLongDurations.Read(written));
        return median == SimDuration.Zero ? [] :
            from scale in Scales
            select Time(scale(median)) with { Value = StudyClock.Scaled(written, scale) };
    }

    private static SimDuration Median(Quantiles time) =>
        SimDuration.FromMilliseconds((long)Math.Round(time.Value(ulong.MaxValue / 2) / 1e6));

    /// <summary>Divides a duration, rounding to whole seconds unless the result is below one.</summary>
    private static SimDuration Part(SimDuration time, int parts) => time.Times(1, parts) is var part
        && part.TotalSeconds >= 1 ? SimDuration.FromSeconds((long)Math.Round(part.TotalSeconds))
        : StudyClock.Milliseconds(part);

    private static Level Time(SimDuration time) => new(NameOf(time), $"at {TextOf(time)}", time);

    private static string NameOf(SimDuration time) =>
        TextOf(time).Replace(" ", "", StringComparison.Ordinal).Replace("min", "m", StringComparison.Ordinal);

    private static string TextOf(SimDuration time) => time.TotalSeconds switch
    {
        >= 2 * 86_400 and var seconds => Invariant($"{seconds / 86_400:0.#} d"),
        >= 2 * 3_600 and var seconds => Invariant($"{seconds / 3_600:0.#} h"),
        >= 2 * 60 and var seconds => Invariant($"{seconds / 60:0.#} min"),
        var seconds => Invariant($"{seconds:0.###} s"),
    };

    /// <summary>An alternative value of a study input.</summary>
    /// <param name="Phrase">See <see cref="OtherWorld.Phrase"/>.</param>
    /// <param name="Value">The key's value.</param>
    private sealed record Level(string Name, string Phrase, object Value);
}
