using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The parsed <c>tune</c> section: a search for good parameter values.</summary>
/// <param name="Runs">The total run budget.</param>
/// <param name="Ranges">The parameters to vary.</param>
internal sealed record WrittenTune(SourcePosition At, int Runs, IReadOnlyList<TunedRange> Ranges);

/// <summary>A parameter that <c>tune</c> varies.</summary>
/// <param name="Values">The candidate values, in node configuration syntax.</param>
internal sealed record TunedRange(Setting<Parameters> Setting, SourcePosition At, IReadOnlyList<string> Values)
{
    /// <summary>The duration parameter that the values are relative to; null if absolute.</summary>
    public string? RelativeTo { get; init; }

    /// <summary>The input's name in reports.</summary>
    internal string Name { get; init; } = Setting.Field.Key;

    internal InputPath Input => InputList.FindByName(Name)!;

    /// <summary>Whether operators can set the parameter on a node's command line.</summary>
    internal bool IsFlag => Input.Flag is not null;

    /// <summary>Whether the parameter is hard-coded in flow-go.</summary>
    internal bool NeedsRelease => !IsFlag
        && (Input.IsConsensusParameter || Input.Path.StartsWith("pipeline.switches.", StringComparison.Ordinal));

    /// <summary>This parameter's value in a set, as text.</summary>
    public string ValueIn(ParameterSet set) => RelativeTo is null
        ? Input.TextIn(set) ?? Field.None
        : RelativeDuration.TextOf(RelativeTo,
            GoDuration.Parse(Setting.TextIn(set.Parameters)) - RelativeDuration.ValueOf(RelativeTo, set));

    /// <summary>Whether a value lies within the searched range, even if it is not a candidate.</summary>
    public bool Covers(string value) => Values.Contains(value)
        || (TuneFormat.NumberOf(value) >= Values.Min(TuneFormat.NumberOf)
            && TuneFormat.NumberOf(value) <= Values.Max(TuneFormat.NumberOf));

    /// <summary>The candidate values plus a given one, sorted if numeric.</summary>
    public IReadOnlyList<string> ValuesIncluding(string value)
    {
        string[] values = [.. Values.Prepend(value).Distinct()];
        return values.All(text => TuneFormat.NumberOf(text) is not null) ? [.. values.OrderBy(TuneFormat.NumberOf)]
            : values;
    }
}

/// <summary>The <c>tune</c> section: parameter ranges to search.</summary>
/// <remarks>
/// A range is discretized into round numbers. The parameter values found must be robust to a change of one such step.
/// </remarks>
internal static class TuneFormat
{
    /// <summary>An evenly spaced range is at most this many steps wide.</summary>
    private const int MaxSteps = 20;

    /// <summary>Ranges whose ends differ by at least this factor use roughly logarithmic steps.</summary>
    private const int LogarithmicRatio = 20;

    private static readonly decimal[] LogarithmicMantissas = [1, 1.5m, 2, 3, 5, 7];

    private static readonly Field<long> Runs = new("runs", Applies.Always, Scalars.WholeNumberIn(1, 10_000_000),
        "The budget: the most runs that the search and its confirmation may use. 'flowsim plan' estimates the time.",
        isRequired: true)
    {
        Example = "3000",
    };

    private static readonly Field<IReadOnlyList<TunedRange>> Ranges = new("ranges", Applies.Always,
        new MappedShape<IReadOnlyList<(YamlScalar, YamlNode)>, IReadOnlyList<TunedRange>>(
            new TableShape<YamlNode>("parameters with their ranges", new RangeShape(), SweepFormat.InputName),
            (rows, _) => ParseRanges(rows)),
        "The inputs to search, by path or short name, each with a range such as 900ms..2s or a list of values. A "
            + "duration's range may be relative to another, as in cruise-ctl-max-view-duration + 50ms..500ms.",
        isRequired: true)
    {
        Example = "{ hotstuff-min-timeout: 900ms..2s }",
    };

    public static readonly Field<WrittenTune> Tune = new("tune", Applies.Always,
        new Section<WrittenTune>("a search", [Runs, Ranges],
            section => new WrittenTune(section.At, (int)section.Get(Runs), section.Get(Ranges))),
        "Search for parameter values that beat the first of 'sets' in the metrics of 'decides', under all conditions "
            + "and limits. Flags alone and changes that need a flow-go release are searched separately.");

    /// <summary>A value as a number (nanoseconds for durations); null if not numeric.</summary>
    internal static decimal? NumberOf(string value)
    {
        if (decimal.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number))
            return number;
        if (Regex.IsMatch(value, GoDuration.Pattern)) return GoDuration.Parse(value).Nanoseconds;
        // A relative duration, such as "hotstuff-min-timeout - 50ms", counts as its signed offset.
        if (RelativeDuration
            .ParseRelation(new YamlScalar(default, value, IsQuoted: false)) is { By: { } offset } relation)
            return (relation.IsLess ? -1 : 1) * NumberOf(offset.Text);
        return InputNumber.Of(Yaml.Word(value))?.Amount;
    }

    private static TunedRange[] ParseRanges(IReadOnlyList<(YamlScalar Key, YamlNode Range)> rows)
    {
        YamlScalar[] names = [.. rows.Select(row => row.Key with { Text = SweepFormat.InputName.Read(row.Key) })];
        SweepFormat.RejectOverlaps(names);
        return [.. names.Zip(rows, (name, row) => ParseRange(name, row.Range))];
    }

    /// <summary>The candidate values of one input, from a range relative to another duration, a list, or a
    /// range.</summary>
    private static TunedRange ParseRange(YamlScalar key, YamlNode written)
    {
        InputPath input = InputList.FindByName(key.Text)!;
        bool isNodeCount = input.NodeCountKey is not null;
        if (isNodeCount)
            throw key.At.Error("'tune' needs paired runs, and so one network; compare node counts in a 'sweep'");
        if (input.BelongsToStudy)
            throw key.At.Error("'tune' searches no 'upgrade-study'; compare its values in a 'sweep'");
        Setting<Parameters> setting = input.Setting ?? new NonConsensusSetting(input.Field);
        string name = input.Setting?.Field.Key ?? key.Text;
        if (setting.Field.Shape is RelativeDuration
            && RelativeDuration.ParseRelation(written) is { By: { } offsetRange } relation)
        {
            RelativeDuration.RejectUnknown(relation.To, written);
            if (relation.To == name)
                throw written.At.Error($"'{name}' is relative to itself; write the range as durations");
            TunedRange offsets = ParseRange(key, offsetRange);
            return offsets with
            {
                RelativeTo = relation.To,
                Values = [.. offsets.Values.Select(value =>
                    RelativeDuration.TextOf(relation.To, GoDuration.Parse(value), relation.IsLess))],
            };
        }

        string[] ends = [.. ListedValuesOrEnds(written).Select(end => CanonicalText(setting, end))];
        TunedRange range = new(setting, key.At, [.. ends.Distinct()]) { Name = name };
        if (written is YamlList) return range;
        if (NumberOf(ends[0]) is not { } from || NumberOf(ends[1]) is not { } to)
            throw written.At.Error($"'{key.Text}' has no range; write its values as a list");
        if (from >= to)
            throw written.At.Error($"the range {((YamlScalar)written).Text} is "
                + (from == to ? "one value; write it under 'parameters'" : "reversed; write the smaller value first"));
        InputNumber upper = InputNumber.Of(Yaml.Word(ends[1]))!.Value;
        if (from != 0 && upper.Unit != InputNumber.Of(Yaml.Word(ends[0]))?.Unit)
            throw written.At.Error("the ends of this range have different units; write both alike");
        IEnumerable<string> steps = RoundStepsBetween(from, to, FinestStep(input, upper))
            .Select(amount => new YamlScalar(written.At, (upper with { Amount = amount }).Text, IsQuoted: false))
            .Select(value => CanonicalText(setting, value));
        return range with { Values = [.. steps] };
    }

    /// <summary>The smallest step of an input: a millisecond for a duration, 1 for a count or size, else 0 for
    /// any.</summary>
    private static decimal FinestStep(InputPath input, InputNumber sample)
    {
        if (sample.IsDuration) return SimDuration.NanosecondsPerMillisecond;
        bool isWhole = sample.Unit is "B" || input.Field.Shape.Schema(isPartial: true)["type"]?.ToString() is "integer";
        return isWhole ? 1 : 0;
    }

    private static IReadOnlyList<YamlNode> ListedValuesOrEnds(YamlNode written) => written is YamlList list ? list.Items
        : [.. RangeShape.Ends((YamlScalar)written).Select(end => (YamlScalar)written with { Text = end })];

    /// <summary>Validates a parameter value and formats it in node configuration syntax.</summary>
    private static string CanonicalText(Setting<Parameters> setting, YamlNode value)
    {
        setting.Field.Shape.Check(value);
        if (setting is NonConsensusSetting) return InputNumber.Of(value)?.Text ?? SweepFormat.Value.Read(value);
        YamlScalar key = new(value.At, setting.Field.Key, IsQuoted: false);
        SectionReader onlyThisKey = new(new YamlMapping(value.At, [new(key, value)]));
        return setting.TextIn(setting.Read(onlyThisKey, Parameters.Shipped));
    }

    /// <summary>Round numbers between two values, including both ends.</summary>
    private static IEnumerable<decimal> RoundStepsBetween(decimal from, decimal to, decimal finestStep)
    {
        SortedSet<decimal> values = [from, to];
        if (from > 0 && to >= LogarithmicRatio * from)
        {
            values.UnionWith(TimesPowersOfTen(LogarithmicMantissas).SkipWhile(value => value < from)
                .TakeWhile(value => value < to));
        }
        else
        {
            decimal step =
                TimesPowersOfTen([1, 2, 5]).First(value => value >= finestStep && value * MaxSteps >= to - from);
            for (decimal value = Math.Ceiling(from / step) * step; value < to; value += step) values.Add(value);
        }

        return values.Where(value => value == from || value == to || finestStep == 0 || value % finestStep == 0);
    }

    /// <summary>The given mantissas times ascending powers of ten, starting at 1e-6.</summary>
    private static IEnumerable<decimal> TimesPowersOfTen(decimal[] mantissas)
    {
        for (decimal power = 0.000_001m; ; power *= 10)
        {
            foreach (decimal mantissa in mantissas) yield return mantissa * power;
        }
    }

    /// <summary>The <see cref="TunedRange.Setting"/> of an input that lies outside the consensus parameters.</summary>
    private sealed class NonConsensusSetting(Field field) : Setting<Parameters>(field)
    {
        public override string TextIn(Parameters spec) =>
            throw new NotSupportedException($"'{Field.Key}' is no consensus parameter; use TunedRange.ValueIn");

        public override Parameters Read(SectionReader section, Parameters spec) => spec;

        public override Parameters Copy(Parameters from, Parameters to) => to;
    }

    /// <summary>Accepts a range, such as <c>1..5</c> or <c>1 to 5</c>, or a list of values, and returns it
    /// unparsed.</summary>
    private sealed class RangeShape : YamlShape<YamlNode>
    {
        public override string Expected => "a range such as 900ms..2s, or a list of values";

        public override JsonObject Schema(bool isPartial) => new JsonObject
        {
            ["anyOf"] = new JsonArray(
                new JsonObject { ["type"] = "string", ["pattern"] = @"^.+\.\..+$" },
                new JsonObject
                {
                    ["type"] = "array",
                    ["items"] = SweepFormat.Value.Schema(isPartial: false),
                    ["minItems"] = 2,
                }),
        }.Also(@".+\bto\b.+");

        public override YamlNode Read(YamlNode node) => node switch
        {
            YamlScalar scalar when Ends(scalar).Length == 2 => scalar,
            YamlList { Items.Count: > 1 } list => list,
            YamlScalar { Text.Length: > 0 } or YamlList { Items.Count: 1 } => throw node.At.Error(
                "one value leaves nothing to search; write a range such as 900ms..2s, or put the value under "
                + "'parameters'"),
            _ => throw UnexpectedNodeError(node),
        };

        /// <summary>Splits a range into its two ends; any other number of parts means that it is no range.</summary>
        public static string[] Ends(YamlScalar range) =>
            Regex.Split(Keyboard.Normalize(range.Text), @"\s*(?:\.{2,}|\bto\b)\s*");
    }
}
