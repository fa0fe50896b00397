using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Varies an input for a sensitivity analysis, if the study's sets differ in it. One value for all would erase
/// their difference, or not reach them, so each set's value is multiplied by the same factor.</summary>
/// <param name="sets">The study in each set.</param>
/// <remarks>The input's <see cref="SensitivityRange"/> gives the largest factor. The range's kind sets further limits,
/// such as 100 % for a share.</remarks>
internal sealed class ScaledInput(InputPath input, IReadOnlyList<StudyVariant> sets)
{
    private readonly SensitivityRange range = input.Field.Range!;
    /// <summary>The input itself, or its sub-keys if no single value can vary it.</summary>
    private readonly InputPath[] parts = input.WhyNotSweepable is null ? [input] : [.. input.VariableParts];

    /// <summary>Whether a set writes the input, or uses it although the scenario does not.</summary>
    public bool IsNeeded(WrittenStudy scenario) => sets.Any(set =>
        parts.Any(part => part.FixedIn(set.Set.Sections) is not null)
        || (SizeIn(set.Study) > 0 && SizeIn(scenario) == 0));

    /// <summary>A lower and a higher variant, as far as every set allows, named like <c>x0.33</c>.</summary>
    /// <param name="common">The variants with one value for all sets, for an input that is 0 in all.</param>
    public IEnumerable<ModelVariant> Variants(IEnumerable<ModelVariant> common)
    {
        (string Set, (double Least, double Most) Factors)[] limits =
            [.. sets.Where(set => SizeIn(set.Study) > 0).Select(set => (set.Set.Name, FactorRangeIn(set)))];
        // No factor changes 0, but staging and the share of images are worth trying even then.
        if (limits.Length == 0)
            return common.Where(_ => range.Kind is RangeKind.Staging or RangeKind.Images).Select(ForAllSets);
        return VariantWithinLimits([.. limits.Select(limit => (limit.Set, limit.Factors.Least))])
            .Concat(VariantWithinLimits([.. limits.Select(limit => (limit.Set, limit.Factors.Most))]));
    }

    /// <summary>The variant with the factor closest to 1 that any set's limit allows. A share of 100% stays as it is.
    /// Any other value that is already at its limit makes the variant an error, which is reported.</summary>
    private IEnumerable<ModelVariant> VariantWithinLimits((string Set, double Factor)[] limits)
    {
        (string Set, double Factor)[] withRoom = [.. limits.Where(limit => !IsAtLimit(limit.Factor))];
        if (withRoom.Length == 0) yield break;
        double factor = withRoom.MinBy(entry => Math.Abs(entry.Factor - 1)).Factor;
        string? setAtLimit = limits.FirstOrDefault(limit => IsAtLimit(limit.Factor)).Set;
        bool mayStayAtLimit = input.Field is Field<long> && range.Kind != RangeKind.Joiners;
        yield return StudyInputs.CreateVariant(NameOf(factor), Yaml.Mapping()) with
        {
            Rewrite = text => setAtLimit is null || mayStayAtLimit
                ? ScaleInScenario(text, factor)
                : throw text.At.Error($"in set '{setAtLimit}', {range.Label} is at its limit"),
        };

        bool IsAtLimit(double allowedFactor) => NameOf(allowedFactor) is "x1";
    }

    /// <summary>A name such as <c>x3</c>. A rate is written as the time between events, so its factor is
    /// inverted.</summary>
    private string NameOf(double factor) =>
        FormattableString.Invariant($"x{(range.Kind is RangeKind.Rate ? 1 / factor : factor):0.##}");

    /// <summary>A variant that gives the input one value, in the scenario and in every set that overrides it.</summary>
    private ModelVariant ForAllSets(ModelVariant level) =>
        StudyInputs.CreateVariant($"all-{level.Name.Text}", Yaml.Mapping()) with
        {
            Rewrite = text => text.Sets.Where(set => input.WrittenIn(set.Sections) is not null)
                .Aggregate(StudyInputs.Apply(text, level), (varied, set) => StudyInputs.Apply(varied, level, set)),
        };

    /// <summary>The input's millionths, blocks, or longest time in nanoseconds; 0 if it is unused.</summary>
    private double SizeIn(WrittenStudy study)
    {
        if (range.Kind is RangeKind.VerifierPeriod && !study.HasTimedVerifierRestarts) return 0;
        if (range.Kind is RangeKind.Blocks) return study.Change.Bug?.ColdBlocks ?? 0;
        return parts.Max(part => part.QuantityIn(study.ScenarioKeys) switch
        {
            null or YamlScalar { Text: Field.None } => 0,
            var value when part.Field is Field<long> share => share.Read(value),
            var value when part.Field is Field<Quantiles> time =>
                StudyNetwork.Percentile99(time.Read(value)).Nanoseconds,
            var value => RestoreFormat.Ages.Read(value).Oldest.Nanoseconds,
        });
    }

    private (double Least, double Most) FactorRangeIn(StudyVariant set)
    {
        (double size, double smallestFactor) = (SizeIn(set.Study), 1.0 / range.Factor);
        double FactorUpTo(double max) => Math.Clamp(max / size, 1, range.Factor);
        return range.Kind switch
        {
            RangeKind.Rate =>
                (Math.Clamp(ScheduleEstimator.ShortestInterval(set.Network).Nanoseconds / size, smallestFactor, 1),
                    range.Factor),
            RangeKind.BackupAge =>
                (smallestFactor, FactorUpTo(BackupAges.MaxCoveredUncompressed(set.Waves.Length).Nanoseconds)),
            RangeKind.Staging => (0, FactorUpTo(StudyInputs.MaxStagingLead.Nanoseconds)),
            RangeKind.Blocks => (Math.Max(smallestFactor, 1 / size), FactorUpTo(BugConditionFormat.LongestMemory)),
            RangeKind.Joiners => (0, FactorUpTo(StudyFormat.OneInMillionths / 2.0)),
            RangeKind.Images => (0, StudyFormat.OneInMillionths / size),
            RangeKind.Plain or RangeKind.VerifierPeriod =>
                (smallestFactor, FactorUpTo(input.Field is Field<long> ? StudyFormat.OneInMillionths
                    : StudyInputs.MaxStagingLead.Nanoseconds)),
            _ => throw new InvalidOperationException($"{range.Kind} has no limits"),
        };
    }

    /// <summary>Scales the input in the scenario, and in each set that would not inherit the right value. Writing it
    /// into every set would override a condition that changes the input.</summary>
    private WrittenScenario ScaleInScenario(WrittenScenario text, double factor)
    {
        string key = StudyFormat.Key.Key;
        WrittenScenario scaled = text with { Source = PutScaled(text.Source!, text.Study!.ScenarioKeys, text.Source!) };
        return scaled with { Sets = [.. text.Sets.Select(ScaleSet)] };

        WrittenSet ScaleSet(WrittenSet set)
        {
            YamlMapping originalKeys = StudyFormat.Key.Read(Overrides.MergedStudy(text, set)).ScenarioKeys;
            YamlMapping inheritedKeys = Yaml.Mapping((key, Overrides.MergedStudy(scaled, set)));
            return set.WithSections(PutScaled(set.Sections, originalKeys, inheritedKeys));
        }

        // Writes each part's scaled original value into the mapping, unless that is the value in force already.
        YamlMapping PutScaled(YamlMapping mapping, YamlMapping original, YamlMapping inherited) =>
            parts.Aggregate(mapping, (keys, part) =>
                Multiply(part.QuantityIn(original), factor) is { } value
                    && FlowText.Format(value) != FlowText.Format(part.ValueIn(inherited)!)
                    ? part.Put(keys, Yaml.At(text.Study!.At, value))
                    : keys);
    }

    /// <summary>Scales a number of blocks, a share or durations; null if the value is missing or <c>none</c>.</summary>
    private YamlNode? Multiply(YamlNode? value, double factor)
    {
        if (value is null or YamlScalar { Text: Field.None }) return null;
        if (input.Field is not Field<long> number)
        {
            return InputPath.WithDurationsScaled(
                value, time => SimDuration.FromMilliseconds((long)Math.Round(time.Nanoseconds / 1e6 * factor)));
        }

        long product = (long)Math.Round(number.Read(value) * factor);
        return Yaml.Word(range.Kind is RangeKind.Blocks
            ? number.TextOf(long.Max(1, product))
            : Scalars.Percent.TextOf(long.Min(StudyFormat.OneInMillionths, product)));
    }
}
