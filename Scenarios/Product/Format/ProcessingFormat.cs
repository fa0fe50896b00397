using FlowSim.Network;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>processing</c> section.</summary>
public static class ProcessingFormat
{
    private static readonly Quantiles Free = Quantiles.Constant(0);

    private static readonly Settings<ProcessingSpec> Settings = new(new ProcessingSpec
    {
        BuildProposal = Free,
        ValidateProposal = Free,
        VerifyVote = Free,
        VerifyTimeout = Free,
        Persist = Free,
    });

    private static readonly Setting<ProcessingSpec> Cores = Settings.Of("cores", Scalars.Whole(1, 1_000),
        "Votes, or timeout objects, that a node checks at a time; flow-go has 8 workers for votes and 4 for timeout "
            + "objects.", spec => spec.Cores, (spec, cores) => spec with { Cores = (int)cores });

    private static readonly IReadOnlyList<Setting<ProcessingSpec>> Costs =
    [
        Needed("build", "The leader builds a payload and signs the proposal.",
            spec => spec.BuildProposal, (spec, cost) => spec with { BuildProposal = cost }),
        Needed("validate", "A receiver checks a proposal and extends its state, one at a time.",
            spec => spec.ValidateProposal, (spec, cost) => spec with { ValidateProposal = cost }),
        Cost("check-signature",
            "Checking one signature. A vote has two, a timeout object three and a proposal four, certificates "
                + "included.",
            spec => spec.CheckSignature, (spec, cost) => spec with { CheckSignature = cost }),
        Needed("verify-vote", "The next leader takes a vote; its signatures come on top.",
            spec => spec.VerifyVote, (spec, cost) => spec with { VerifyVote = cost }),
        Needed("verify-timeout", "A node takes a timeout object; its signatures come on top.",
            spec => spec.VerifyTimeout, (spec, cost) => spec with { VerifyTimeout = cost }),
        Needed("persist", "Safety data reaches the disk before a vote, proposal or timeout object leaves.",
            spec => spec.Persist, (spec, cost) => spec with { Persist = cost }),
        Cost("build-collection", "A cluster's leader builds a collection and signs the proposal.",
            spec => spec.BuildCollection, (spec, cost) => spec with { BuildCollection = cost }),
        Cost("validate-collection", "A cluster member checks a proposal of its cluster, one at a time.",
            spec => spec.ValidateCollection, (spec, cost) => spec with { ValidateCollection = cost }),
        Cost("execute-block", "An execution node executes a block, its transactions left out.",
            spec => spec.ExecuteBlock, (spec, cost) => spec with { ExecuteBlock = cost }),
        Cost("execute-transaction", "An execution node executes one transaction.",
            spec => spec.ExecuteTransaction, (spec, cost) => spec with { ExecuteTransaction = cost }),
        Cost("load-state", "An execution node loads its state after a restart.",
            spec => spec.LoadState, (spec, cost) => spec with { LoadState = cost }),
        Cost("reach-ledger", "An execution node finds the process that keeps its state after a restart.",
            spec => spec.ReachLedger, (spec, cost) => spec with { ReachLedger = cost }),
        Cost("verify-chunk", "A verification node executes a chunk again.",
            spec => spec.VerifyChunk, (spec, cost) => spec with { VerifyChunk = cost }),
        Cost("serve-call", "An access node takes a client's call.",
            spec => spec.ServeCall, (spec, cost) => spec with { ServeCall = cost }),
    ];

    /// <summary>The names of the costs.</summary>
    public static readonly IReadOnlyList<string> Keys = [.. Costs.Select(cost => cost.Field.Key)];

    public static readonly Section<ProcessingSpec> Section = Settings.Section("processing", [Cores, .. Costs]);

    private static Setting<ProcessingSpec> Cost(string key, string description,
        Func<ProcessingSpec, Quantiles> get, Func<ProcessingSpec, Quantiles, ProcessingSpec> set) =>
        Settings.Of(key, Distributions.OfDurations, description, get, set);

    private static Setting<ProcessingSpec> Needed(string key, string description,
        Func<ProcessingSpec, Quantiles> get, Func<ProcessingSpec, Quantiles, ProcessingSpec> set) =>
        Settings.Needed(key, Distributions.OfDurations, description, get, set);
}

/// <summary>Distributions as a researcher writes them: a constant, or one of three named forms.</summary>
/// <remarks>
/// The bounds keep the top quantile of the widest lognormal far inside 64 bits: an hour's median times
/// exp(3 × 4.2) is below 1.2e18 nanoseconds, a month's times exp(1.2 × 4.8) below 8.3e17.
/// </remarks>
public static class Distributions
{
    private const double WidestSigma = 3;
    private const double WidestSigmaOfLong = 1.2;
    private const long LargestRatio = 1_000;

    /// <summary>Of durations, in nanoseconds.</summary>
    public static readonly Shape<Quantiles> OfDurations = Of(
        "a duration such as 5ms, or one of {uniform}, {exponential}, {lognormal}",
        Nanoseconds(SimDuration.FromSeconds(3600)));

    /// <summary>Of durations up to a month, in nanoseconds.</summary>
    public static readonly Shape<Quantiles> OfLongDurations = Of(
        "a duration such as 5m, or one of {uniform}, {exponential}, {lognormal}",
        Nanoseconds(SimDuration.FromSeconds(30 * 86_400)),
        WidestSigmaOfLong);

    /// <summary>Of ratios, in millionths.</summary>
    public static readonly Shape<Quantiles> OfRatios = Of(
        "a number such as 0.02, or one of {uniform}, {exponential}, {lognormal}",
        Scalars.Millionths(LargestRatio));

    private static MappedShape<SimDuration, long> Nanoseconds(SimDuration most) => new(
        Scalars.Duration(SimDuration.Zero, most), (time, _) => time.Nanoseconds, count => new SimDuration(count));

    private static EitherShape<Quantiles> Of(
        string expected, Shape<long> amount, double widestSigma = WidestSigma)
    {
        Field<Quantiles> uniform = new("uniform", new MappedShape<IReadOnlyList<long>, Quantiles>(
            new ListShape<long>("a pair [low, high]", amount, 2, 2), Uniform),
            "Equally likely from low to high.");
        Field<Quantiles> exponential = new("exponential", new MappedShape<long, Quantiles>(
            amount, (mean, _) => Quantiles.Exponential(mean)), "Exponential with this mean.");
        Field<Quantiles> lognormal = new("lognormal", Lognormal(amount, widestSigma),
            "Lognormal: its median, and the standard deviation of its logarithm.");
        Section<Quantiles> form = new("a distribution", [uniform, exponential, lognormal],
            at => at.Has(uniform) ? at.Get(uniform)
                : at.Has(exponential) ? at.Get(exponential) : at.Get(lognormal),
            uniform, exponential, lognormal);
        MappedShape<long, Quantiles> constant = new(amount, (value, _) => Quantiles.Constant(value),
            cost => cost.IsConstant ? cost.Least : throw new NotSupportedException("this is no constant"));
        return new EitherShape<Quantiles>(expected, constant, null, form) { Advice = node => AsUniform(node, amount) };
    }

    /// <summary>How to write a range or a pair as a distribution; null for anything else.</summary>
    private static string? AsUniform(YamlNode node, Shape<long> amount)
    {
        IReadOnlyList<YamlNode> ends = node is YamlScalar range && WindowFormat.EndsOf(range.Text) is var (low, high)
            ? [range with { Text = low }, range with { Text = high }]
            : node.Each;
        return ends is [YamlScalar first, YamlScalar last] && ends.All(amount.Takes) && !amount.Takes(node)
            ? $"for a range write {{ uniform: [{first.Text}, {last.Text}] }}"
            : null;
    }

    private static Section<Quantiles> Lognormal(Shape<long> amount, double widestSigma)
    {
        Field<long> median = new("median", amount, "Half of the draws are below it.", isRequired: true);
        Field<double> sigma = new("sigma", Scalars.Real(0, widestSigma),
            "Standard deviation of the natural logarithm.", isRequired: true);
        return new Section<Quantiles>("a lognormal distribution", [median, sigma],
            at => Quantiles.Lognormal(at.Get(median), at.Get(sigma)));
    }

    private static Quantiles Uniform(IReadOnlyList<long> range, YamlNode node) => range[0] <= range[1]
        ? Quantiles.Uniform(range[0], range[1])
        : throw node.At.Error("the range is reversed; write [low, high]");
}
