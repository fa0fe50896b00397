using System.Collections.Concurrent;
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

    private static readonly Setting<ProcessingSpec> Cores = Settings.Of("cores", Applies.Always,
        Scalars.Whole(1, 1_000),
        "Number of votes, or timeout objects, that a node verifies in parallel; flow-go has 8 workers for votes and 4 "
        + "for timeout objects.", spec => spec.Cores, (spec, cores) => spec with { Cores = (int)cores });

    internal static readonly IReadOnlyList<Setting<ProcessingSpec, Quantiles>> Costs =
    [
        Needed("build", Applies.Always, "Time for the leader to build a payload and sign the proposal.",
            spec => spec.BuildProposal, (spec, cost) => spec with { BuildProposal = cost }),
        Needed("validate", Applies.Always,
            "Time to validate a proposal and extend the protocol state; proposals are processed sequentially.",
            spec => spec.ValidateProposal, (spec, cost) => spec with { ValidateProposal = cost }),
        Cost("check-signature", Applies.Always,
            "Time to verify one signature. A vote has two, a timeout object three and a proposal four, including "
            + "certificates.",
            spec => spec.CheckSignature, (spec, cost) => spec with { CheckSignature = cost }),
        Needed("verify-vote", Applies.Always,
            "Time for the next leader to process a vote, excluding signature verification.",
            spec => spec.VerifyVote, (spec, cost) => spec with { VerifyVote = cost }),
        Needed("verify-timeout", Applies.Always, "Time to process a timeout object, excluding signature verification.",
            spec => spec.VerifyTimeout, (spec, cost) => spec with { VerifyTimeout = cost }),
        Needed("persist", Applies.Always,
            "Time of one disk write: of the safety data before a vote, proposal or timeout object is "
            + "sent, and of the liveness data at each view change.",
            spec => spec.Persist, (spec, cost) => spec with { Persist = cost }),
        Cost("build-collection", Applies.On(Role.Collection),
            "Time for a cluster leader to build a collection and sign the proposal.",
            spec => spec.BuildCollection, (spec, cost) => spec with { BuildCollection = cost }),
        Cost("validate-collection", Applies.On(Role.Collection),
            "Time for a cluster member to validate a cluster proposal; proposals are processed sequentially. One draw "
            + "per proposal serves all members.",
            spec => spec.ValidateCollection, (spec, cost) => spec with { ValidateCollection = cost }),
        Cost("deduplicate-transaction", Applies.On(Role.Collection),
            "Time per transaction that a cluster hashes to find duplicates, with one draw per proposal. It adds to "
            + "build-collection for the transactions of about 1,185 blocks, and to validate-collection for those of "
            + "600 or more, so both grow with the load.",
            spec => spec.DeduplicateTransaction ?? Free,
            (spec, cost) => spec with { DeduplicateTransaction = cost.Equals(Free) ? null : cost }),
        Cost("execute-block", Applies.On(Role.Execution),
            "Time to execute a block, excluding its transactions. One draw per height serves all nodes.",
            spec => spec.ExecuteBlock, (spec, cost) => spec with { ExecuteBlock = cost }),
        Cost("execute-transaction", Applies.WithTransactions,
            "Time to execute one transaction. One draw serves all nodes and forks.",
            spec => spec.ExecuteTransaction, (spec, cost) => spec with { ExecuteTransaction = cost }),
        Cost("load-state", Applies.WithStateLoading,
            "Time for an execution node to load its state after a restart, or for its ledger service after a rollback.",
            spec => spec.LoadState, (spec, cost) => spec with { LoadState = cost }),
        Cost("reach-ledger", Applies.WithLedgerService,
            "Time for an execution node to reconnect to its ledger service after a restart.",
            spec => spec.ReachLedger, (spec, cost) => spec with { ReachLedger = cost }),
        Cost("verify-chunk", Applies.On(Role.Verification),
            "Time for a verification node to re-execute a chunk. One draw serves all nodes.",
            spec => spec.VerifyChunk, (spec, cost) => spec with { VerifyChunk = cost }),
        Cost("serve-call", Applies.On(Role.Access), "Time for an access node to handle a client request.",
            spec => spec.ServeCall, (spec, cost) => spec with { ServeCall = cost }),
    ];

    public static readonly IReadOnlyList<string> Keys = [.. Costs.Select(cost => cost.Field.Key)];

    public static readonly Section<ProcessingSpec> Section = Settings.Section("processing", [Cores, .. Costs]);

    private static Setting<ProcessingSpec, Quantiles> Cost(string key, KeyCondition applies, string description,
        Func<ProcessingSpec, Quantiles> get, Func<ProcessingSpec, Quantiles, ProcessingSpec> set) =>
        Settings.Of(key, applies, Distributions.OfDurations, description, get, set);

    private static Setting<ProcessingSpec, Quantiles> Needed(string key, KeyCondition applies, string description,
        Func<ProcessingSpec, Quantiles> get, Func<ProcessingSpec, Quantiles, ProcessingSpec> set) =>
        Settings.Needed(key, applies, Distributions.OfDurations, description, get, set);
}

/// <summary>Parses distributions: a constant, uniform, exponential or lognormal.</summary>
/// <remarks>The limits on median and sigma keep a lognormal's top quantile far inside 64 bits: a median of one hour
/// times exp(3 × 4.2) is below 1.2e18 nanoseconds, and one month times exp(1.2 × 4.8) is below 8.3e17.</remarks>
public static class Distributions
{
    private const double WidestSigma = 3;
    private const double WidestSigmaOfLong = 1.2;
    private const long LargestRatio = 1_000;
    private const int MostShared = 1_000;

    /// <summary>The tables made so far. Each takes 16 KB, and a sweep reads the same ones for every set.</summary>
    private static readonly ConcurrentDictionary<(string Kind, long First, double Second), Quantiles> Tables = new();

    /// <summary>A distribution of durations, in nanoseconds.</summary>
    public static readonly Shape<Quantiles> OfDurations = Of(
        "a duration such as 5ms, or one of {uniform}, {exponential}, {lognormal}",
        Nanoseconds(SimDuration.FromSeconds(3600)));

    /// <summary>A distribution of durations up to a month, in nanoseconds.</summary>
    public static readonly Shape<Quantiles> OfLongDurations = Of(
        "a duration such as 5m, or one of {uniform}, {exponential}, {lognormal}",
        Nanoseconds(SimDuration.FromSeconds(30 * 86_400)),
        WidestSigmaOfLong);

    /// <summary>A distribution of ratios, in millionths.</summary>
    public static readonly Shape<Quantiles> OfRatios = Of(
        "a number such as 0.02, or one of {uniform}, {exponential}, {lognormal}",
        Scalars.Millionths(LargestRatio));

    internal static Quantiles Constant(long value) => Shared("constant", value, 0, () => Quantiles.Constant(value));

    private static MappedShape<SimDuration, long> Nanoseconds(SimDuration most) => new(
        Scalars.Duration(SimDuration.Zero, most), (time, _) => time.Nanoseconds, count => new SimDuration(count));

    private static EitherShape<Quantiles> Of(
        string expected, Shape<long> amount, double widestSigma = WidestSigma)
    {
        Field<Quantiles> uniform = new("uniform", Applies.Always, new MappedShape<IReadOnlyList<long>, Quantiles>(
            new ListShape<long>("a pair [low, high]", amount, 2, 2), Uniform),
            "Uniform between low and high.");
        Field<Quantiles> exponential = new("exponential", Applies.Always, new MappedShape<long, Quantiles>(
            amount, (mean, _) => Shared("exponential", mean, 0, () => Quantiles.Exponential(mean))),
            "Exponential with this mean.");
        Field<Quantiles> lognormal = new("lognormal", Applies.Always, Lognormal(amount, widestSigma),
            "Lognormal, given by its median and the standard deviation of its logarithm.");
        Section<Quantiles> form = new("a distribution", [uniform, exponential, lognormal],
            at => at.Has(uniform) ? at.Get(uniform)
                : at.Has(exponential) ? at.Get(exponential) : at.Get(lognormal),
            uniform, exponential, lognormal);
        MappedShape<long, Quantiles> constant = new(amount,
            (value, _) => Constant(value),
            cost => cost.IsConstant ? cost.Least : throw new NotSupportedException("this is no constant"));
        return new EitherShape<Quantiles>(expected, constant, null, form) { Advice = node => AsUniform(node, amount) };
    }

    private static Quantiles Shared(string kind, long first, double second, Func<Quantiles> make)
    {
        if (Tables.TryGetValue((kind, first, second), out Quantiles? known)) return known;
        if (Tables.Count >= MostShared) Tables.Clear();
        return Tables[(kind, first, second)] = make();
    }

    /// <summary>A hint to write a range or pair as <c>uniform</c>; null for other input.</summary>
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
        Field<long> median = new("median", Applies.Always, amount, "The median.", isRequired: true);
        Field<double> sigma = new("sigma", Applies.Always, Scalars.Real(0, widestSigma),
            "Standard deviation of the natural logarithm.", isRequired: true);
        return new Section<Quantiles>("a lognormal distribution", [median, sigma],
            at => Shared("lognormal", at.Get(median), at.Get(sigma),
                () => Quantiles.Lognormal(at.Get(median), at.Get(sigma))));
    }

    private static Quantiles Uniform(IReadOnlyList<long> range, YamlNode node) => range[0] <= range[1]
        ? Shared("uniform", range[0], range[1], () => Quantiles.Uniform(range[0], range[1]))
        : throw node.At.Error("the range is reversed; write [low, high]");
}
