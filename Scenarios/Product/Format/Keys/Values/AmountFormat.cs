using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed metric amount: a duration, a percentage or a number in the metric's unit.</summary>
/// <param name="Text">As written.</param>
/// <param name="Value">Seconds, a share, or the number.</param>
/// <param name="IsDuration">Whether it has a time unit.</param>
/// <param name="IsShare">Whether it has a percent sign.</param>
internal readonly record struct Amount(string Text, double Value, bool IsDuration, bool IsShare)
{
    /// <summary>The amount in the metric's unit; for a percentage, the fraction.</summary>
    /// <exception cref="ScenarioException">The amount is not positive, or is a duration for a metric that is not a
    /// time.</exception>
    public double InUnitOf(MetricDefinition metric, SourcePosition position)
    {
        if (IsDuration && metric.Unit is not "s")
            throw position.Error($"{Text} is a duration, but {metric.Name} has the unit {metric.Unit}; write a number");
        return Value > 0 ? Value : throw position.Error($"{Text} leaves no tolerance; it must be above 0");
    }
}

/// <summary>
/// Parses a metric's <c>min</c> or <c>max</c>. <see cref="AmountFormat.ReadBound"/> checks the unit, which depends on
/// the metric.
/// </summary>
internal sealed class BoundShape : YamlShape<double>
{
    private readonly ScalarShape<double> number = Scalars.Real(-1e15, 1e15);

    public override string Expected => number.Expected;

    public override string Allowed =>
        "a number in the metric's unit, a duration such as 20s, or a percentage such as 5%";

    /// <summary>Whether a value starts like a number and ends in a unit, as <c>20s</c> and <c>5%</c> do.</summary>
    public static bool HasUnit(YamlNode node) =>
        node is YamlScalar { Text: var text } && Regex.IsMatch(Keyboard.Normalize(text), "^[-+0-9.,].*[%A-Za-zµ]\\z");

    public override JsonObject Schema(bool isPartial) => number.Schema(isPartial).Also(Spellings.Duration);

    public override double Read(YamlNode node) => number.Read(node);

    public override string TextOf(double value) => number.TextOf(value);

    public override void Check(YamlNode node)
    {
        if (!HasUnit(node)) Read(node);
    }

    internal override void Examine(YamlNode node, bool isComplete) => Check(node);
}

/// <summary>Parses metric names and values.</summary>
internal static class AmountFormat
{
    private static readonly string AmountPattern =
        $@"{GoDuration.Pattern}|^\d+(\.\d+)?%$|^\d+(\.\d+)?$";

    /// <summary>A metric's name. Names of earlier releases, and names with a period, are accepted too.</summary>
    private static readonly ScalarShape<string> WholeRunMetric = Scalars.OneOf("a metric",
        [.. MetricCatalogue.Nameable.Append(PeriodMetrics.RecoveryLength).Select(metric => metric.Name)],
        [
            .. MetricCatalogue.All.Select(metric => FirstNames.LegacyMetricName(metric.Name))
                .Where(name => FirstNames.CurrentMetricName(name) is not null),
            .. PeriodFormat.Names,
        ], AdviceOnEverydayWord);

    public static readonly ScalarShape<string> Metric = new("a metric",
        text => PeriodFormat.Parse(text, WholeRunMetric.Parse),
        () => WholeRunMetric.Schema(isPartial: false).Also(PeriodFormat.WrittenPattern), write: name => name)
    { InReference = "[a metric](metrics.md)" };

    /// <summary>Parses a duration, a number or a percentage.</summary>
    public static readonly ScalarShape<Amount> AmountShape = new("an amount such as 20ms, 0.5 or 1%",
        text => text.EndsWith('%') ? ParsePercentage(text) : ParseNumberOrDuration(text), () => Schema(AmountPattern));

    /// <summary>Reads a bound in the metric's unit; null if absent.</summary>
    /// <exception cref="ScenarioException">The value does not fit the metric's unit.</exception>
    public static double? ReadBound(SectionReader section, Field<double> field, MetricDefinition metric)
    {
        if (section.Node(field) is not { } node) return null;
        if (node is not YamlScalar written || !BoundShape.HasUnit(node)) return section.Get(field);
        string text = Keyboard.Normalize(written.Text);
        try
        {
            if (!text.EndsWith('%') && metric.Unit is "s")
                return TypedDuration.Parse(text).Nanoseconds / (double)SimDuration.NanosecondsPerSecond;
            if (text.EndsWith('%') && HundredPercentOf(metric) is { } hundredPercent)
                return SignedMillionths(text) / (1e6 / hundredPercent);
        }
        catch (FormatException e)
        {
            throw node.At.Error(e.Message);
        }

        return Numeral.Normalize(text) is null
            ? throw node.At.Error($"'{text}' is not a number; {metric.Name} has the unit {metric.Unit}")
            : section.Get(field);
    }

    /// <summary>The value of 100% in a metric's unit; null if the metric is not a share.</summary>
    internal static double? HundredPercentOf(MetricDefinition metric) =>
        metric.Unit switch { "share" => 1, "per 1000" => 1_000, _ => null };

    /// <summary>Suggests a metric for an everyday word, where edit distance would suggest an unrelated one.</summary>
    private static string? AdviceOnEverydayWord(string word) => word.ToLowerInvariant() switch
    {
        "latency" or "finality" or "delay" or "speed" or "wait" => Advice(ArrivalObserver.FinalP50),
        "throughput" or "tps" => Advice(BlockRate.Rate),
        "divergence" => Advice(WindowMetrics.DivergedExecutionShare),
        var text => FindByReportedName(text) is { } metric ? Advice(metric) : null,
    };

    /// <summary>Finds a metric by its name in reports, such as "finality-latency-p99" or "finality-latency".</summary>
    private static MetricDefinition? FindByReportedName(string text)
    {
        string phrase = text.Replace('-', ' ');
        string[] sortedWords =
            [.. text.Split('-', ' ', '_').Select(word => word is "p50" ? "median" : word)
                .Order(StringComparer.Ordinal)];
        return MetricCatalogue.All.FirstOrDefault(HasHeading)
            ?? MetricCatalogue.All.FirstOrDefault(HasSameWords)
            ?? MetricCatalogue.All.FirstOrDefault(IsHeadlineEndingInPhrase);

        bool HasHeading(MetricDefinition metric) => phrase == KeyMetricText.Heading(metric.Name);

        bool HasSameWords(MetricDefinition metric) =>
            metric.DisplayName.Split(' ').Order(StringComparer.Ordinal).SequenceEqual(sortedWords);

        bool IsHeadlineEndingInPhrase(MetricDefinition metric) => metric.IsHeadline && phrase.Contains(' ')
            && $" {metric.DisplayName}".EndsWith($" {phrase}", StringComparison.OrdinalIgnoreCase);
    }

    private static string Advice(MetricDefinition metric) =>
        $"write {metric.Name} for the {metric.DisplayName}; 'flowsim schema' lists all metrics";

    private static JsonObject Schema(string pattern) => new JsonObject
    {
        ["anyOf"] = new JsonArray(
            new JsonObject { ["type"] = "string", ["pattern"] = pattern },
            new JsonObject { ["type"] = "number", ["minimum"] = 0 }),
    }.Also($"(?!-){Spellings.Duration}");

    private static long SignedMillionths(string text)
    {
        string unsigned = text[0] is '-' or '+' ? text[1..] : text;
        long millionths = Quantity.ParseWithUnit(unsigned, Quantity.Shares, "1%");
        return text[0] is '-' ? -millionths : millionths;
    }

    private static Amount ParsePercentage(string text) =>
        new(text, Quantity.ParseWithUnit(text, Quantity.Shares, "1%") / 1e6, IsDuration: false, IsShare: true);

    private static Amount ParseNumberOrDuration(string text) => Numeral.Normalize(text) is not null
        ? new Amount(text, Quantity.ParseScaled(text, 1_000_000) / 1e6, IsDuration: false, IsShare: false)
        : new Amount(text, ParseSeconds(text), IsDuration: true, IsShare: false);

    private static double ParseSeconds(string text)
    {
        SimDuration duration = TypedDuration.Parse(text);
        return duration >= SimDuration.Zero
            ? duration.Nanoseconds / (double)SimDuration.NanosecondsPerSecond
            : throw new FormatException($"{text} is negative; it must be above 0");
    }
}

/// <summary>The <c>margins</c> section: overrides the default equivalence margin per metric.</summary>
internal static class MarginFormat
{
    private static readonly TableShape<(Amount Amount, SourcePosition At)> Table = new("margins by metric",
        new MappedShape<Amount, (Amount, SourcePosition)>(AmountFormat.AmountShape, (amount,
            node) => (amount, node.At)),
        AmountFormat.Metric);

    public static readonly YamlShape<IReadOnlyDictionary<string, Margin>> Shape =
        new MappedShape<IReadOnlyList<(YamlScalar Key, (Amount Amount, SourcePosition At) Value)>,
            IReadOnlyDictionary<string, Margin>>(Table, (rows, _) => Build(rows));

    private static Dictionary<string, Margin> Build(
        IReadOnlyList<(YamlScalar Key, (Amount Amount, SourcePosition At) Value)> rows)
    {
        Dictionary<string, Margin> margins = [];
        foreach ((YamlScalar key, (Amount amount, SourcePosition position)) in rows)
        {
            MetricDefinition metric = MetricCatalogue.Named(AmountFormat.Metric.Read(key));
            if (!margins.TryAdd(metric.Name, new Margin(amount.InUnitOf(metric, position), amount.IsShare)))
                throw key.At.Error($"{metric.Name} has two margins; keep one");
        }

        return margins;
    }
}
