using System.Collections.Concurrent;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Parses distributions: a constant, uniform, exponential or lognormal.</summary>
/// <remarks>The limits on median and sigma keep a lognormal's top quantile far inside 64 bits: a median of one hour
/// times exp(3 × 4.2) is below 1.2e18 nanoseconds, and one month times exp(1.2 × 4.8) is below 8.3e17.</remarks>
internal static class Distributions
{
    /// <summary>The random draw that selects a distribution's median: the middle of the 64-bit range.</summary>
    public const ulong MedianDraw = 1UL << 63;

    private const double WidestSigma = 3;
    private const double WidestSigmaOfLong = 1.2;
    private const long LargestRatio = 1_000;
    private const int MaxCached = 1_000;

    /// <summary>The quantile tables made so far, by kind and parameters. Each takes 16 KB, and a sweep reads the same
    /// ones for every set.</summary>
    private static readonly ConcurrentDictionary<(string Kind, long First, double Second), Quantiles> Tables = new();

    /// <summary>A distribution of durations, in nanoseconds.</summary>
    public static readonly YamlShape<Quantiles> OfDurations = DistributionShape(
        "a duration such as 5ms, or one of {uniform}, {exponential}, {lognormal}",
        NanosecondsShape(SimDuration.FromSeconds(3600)));

    /// <summary>A distribution of durations up to a month, in nanoseconds.</summary>
    public static readonly YamlShape<Quantiles> OfLongDurations = DistributionShape(
        "a duration such as 5m, or one of {uniform}, {exponential}, {lognormal}",
        NanosecondsShape(SimDuration.FromSeconds(30 * 86_400)),
        WidestSigmaOfLong);

    /// <summary>A distribution of ratios, in millionths.</summary>
    public static readonly YamlShape<Quantiles> OfRatios = DistributionShape(
        "a number such as 0.02, or one of {uniform}, {exponential}, {lognormal}",
        Scalars.Millionths(LargestRatio));

    internal static Quantiles Constant(long value) => Cached("constant", value, 0, () => Quantiles.Constant(value));

    private static MappedShape<SimDuration, long> NanosecondsShape(SimDuration max) => new(
        Scalars.Duration(SimDuration.Zero, max), (time, _) => time.Nanoseconds, count => new SimDuration(count));

    private static EitherShape<Quantiles> DistributionShape(
        string expected, YamlShape<long> amount, double widestSigma = WidestSigma)
    {
        Field<Quantiles> uniform = new("uniform", Applies.Always, new MappedShape<IReadOnlyList<long>, Quantiles>(
            new ListShape<long>("a pair [low, high]", amount, 2, 2), Uniform),
            "Uniform between low and high.");
        Field<Quantiles> exponential = new("exponential", Applies.Always, new MappedShape<long, Quantiles>(
            amount, (mean, _) => Cached("exponential", mean, 0, () => Quantiles.Exponential(mean))),
            "Exponential with this mean.");
        Field<Quantiles> lognormal = new("lognormal", Applies.Always, LognormalSection(amount, widestSigma),
            "Lognormal, given by its median and the standard deviation of its logarithm.");
        Field<Quantiles>[] kinds = [uniform, exponential, lognormal];
        Section<Quantiles> form =
            new("a distribution", kinds, section => section.Get(kinds.First(section.Has)), exactlyOne: kinds);
        MappedShape<long, Quantiles> constant = new(amount,
            map: (value, _) => Constant(value),
            unmap: cost => cost.IsConstant ? cost.Min : throw new NotSupportedException("this is no constant"));
        return new EitherShape<Quantiles>(expected, scalar: constant, list: null, mapping: form)
        {
            Advice = node => AdviceToWriteUniform(node, amount),
        };
    }

    private static Quantiles Cached(string kind, long firstParameter, double secondParameter, Func<Quantiles> make)
    {
        if (Tables.TryGetValue((kind, firstParameter, secondParameter), out Quantiles? table)) return table;
        if (Tables.Count >= MaxCached) Tables.Clear();
        return Tables[(kind, firstParameter, secondParameter)] = make();
    }

    /// <summary>A hint to write a range or pair as <c>uniform</c>; null for other input.</summary>
    private static string? AdviceToWriteUniform(YamlNode node, YamlShape<long> amount)
    {
        IReadOnlyList<YamlNode> ends = node is YamlScalar range && WindowFormat.EndsOf(range.Text) is var (low, high)
            ? [range with { Text = low }, range with { Text = high }]
            : node.ItemsOrSelf;
        return ends is [YamlScalar first, YamlScalar last] && ends.All(amount.Accepts) && !amount.Accepts(node)
            ? $"for a range write {{ uniform: [{first.Text}, {last.Text}] }}"
            : null;
    }

    private static Section<Quantiles> LognormalSection(YamlShape<long> amount, double widestSigma)
    {
        Field<long> median = new("median", Applies.Always, amount, "The median.", isRequired: true);
        Field<double> sigma = new("sigma", Applies.Always, Scalars.Real(0, widestSigma),
            "Standard deviation of the natural logarithm.", isRequired: true);
        return new Section<Quantiles>("a lognormal distribution", [median, sigma],
            section => Cached("lognormal", section.Get(median), section.Get(sigma),
                () => Quantiles.Lognormal(section.Get(median), section.Get(sigma))));
    }

    private static Quantiles Uniform(IReadOnlyList<long> range, YamlNode node) => range[0] <= range[1]
        ? Cached("uniform", range[0], range[1], () => Quantiles.Uniform(range[0], range[1]))
        : throw node.At.Error("the range is reversed; write [low, high]");
}
