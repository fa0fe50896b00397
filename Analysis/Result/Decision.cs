using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>What a comparison of parameter sets recommends.</summary>
public enum DecisionOutcome
{
    /// <summary>One set wins, or several that each beat the baseline tie for first.</summary>
    Winner,

    /// <summary>The eligible sets are within the equivalence margins of each other, or identical.</summary>
    Equivalent,

    /// <summary>
    /// Neither of two leading sets dominates: the primary metrics show both a gain and a loss. A single metric can show
    /// both, for example if its median and mean disagree.
    /// </summary>
    TradeOff,

    /// <summary>The runs show neither a winner nor equivalence.</summary>
    Inconclusive,

    /// <summary>Every set breaks a limit or halts.</summary>
    NoneEligible,

    /// <summary>The sets differ only in primary metrics without a preferred direction, or in a latency that is lower on
    /// the slower network.</summary>
    Unranked,

    /// <summary>A set would win by the primary metrics, but something speaks against it, such as a symptom that a rival
    /// avoids.</summary>
    Leads,
}

/// <summary>Why a decision has no best set, or has one without a measured gain.</summary>
public enum DecisionReason
{
    /// <summary>The study cannot rank its sets, for example because runs or measurements are missing.</summary>
    CannotRank,

    /// <summary>Halts, time compression or the end of the runs hide a difference.</summary>
    Censored,

    /// <summary>The sets cannot differ in the primary metrics, whatever the seed.</summary>
    CannotDiffer,

    /// <summary>Something speaks against the set that is ahead, such as a symptom that a rival avoids.</summary>
    LeaderHasProblem,

    /// <summary>The lower latency is that of the slower network.</summary>
    SlowerNetwork,

    /// <summary>More seeds may decide.</summary>
    NeedsSeeds,

    /// <summary>The best set wins because its rivals halt, or are not shown to meet the limits.</summary>
    RivalsFail,
}

/// <summary>A set's standing in a decision, the best first. Rankings sort by this order, and all places from
/// <see cref="BreaksLimit"/> on rule a set out.</summary>
public enum SetPlace
{
    Winner,

    /// <summary>The set would win by the primary metrics, but something speaks against it.</summary>
    Leads,

    /// <summary>The set is eligible, and no eligible set beats it.</summary>
    Unbeaten,

    /// <summary>Some of the set's runs are missing, or a condition does not reach it.</summary>
    MissingRuns,

    /// <summary>A limit is neither confirmed nor significantly broken.</summary>
    LimitUnconfirmed,

    Beaten,

    BreaksLimit,

    /// <summary>Some run halted, forked or violated an invariant. In an upgrade study, a halt does not count.</summary>
    Halts,

    /// <summary>The set seals incorrect results in significantly more runs than another.</summary>
    SealsIncorrectly,
}

/// <summary>A set's entry in the ranking.</summary>
/// <param name="Beats">The sets that this one dominates: it is better in a primary metric and worse in none.</param>
public sealed record PlacedSet(string Set, SetPlace Place, IReadOnlyList<string> Beats)
{
    /// <summary>The finding codes of the harms that the set has in any run, most severe first.</summary>
    public IReadOnlyList<string> Harms => [.. HarmKinds.Select(harm => harm.Code)];

    internal IReadOnlyList<Harm> HarmKinds { get; init; } = [];

    internal bool IsEligible => Place is <= SetPlace.Unbeaten or SetPlace.Beaten;

    /// <summary>Missing runs and an unconfirmed limit rule no set out, as more runs may make it eligible.</summary>
    internal bool IsRuledOut => Place is SetPlace.BreaksLimit or SetPlace.Halts or SetPlace.SealsIncorrectly;
}

/// <summary>The recommendation or tie among parameter sets. All commands decide by the same rule.</summary>
/// <remarks><see cref="DecisionRule"/> makes it, and <see cref="DecisionReview"/> completes it. A set is
/// <em>eligible</em> if it meets the limits and does not halt. It <em>beats</em> another if it is better in a primary
/// metric and worse in none.</remarks>
/// <param name="Ranking">All sets, the best first.</param>
public sealed record Decision(DecisionOutcome Outcome, IReadOnlyList<PlacedSet> Ranking)
{
    /// <summary>The winners; empty unless the outcome is <see cref="DecisionOutcome.Winner"/>.</summary>
    public IReadOnlyList<string> Winners => SetsAt(SetPlace.Winner);

    /// <summary>The sets that win by the primary metrics, also those that only lead.</summary>
    internal IReadOnlyList<string> Frontrunners =>
        [.. Ranking.Where(set => set.Place <= SetPlace.Leads).Select(set => set.Set)];

    internal bool HasFrontrunner => Outcome is DecisionOutcome.Winner or DecisionOutcome.Leads;

    /// <summary>Why <see cref="Best"/> is empty, or rests on no measured gain. Null if the outcome says all, as for a
    /// clear winner or a trade-off.</summary>
    public DecisionReason? Reason { get; init; }

    /// <summary>
    /// Whether there are several winners or unbeaten sets, all shown to be equivalent. A non-significant difference is
    /// not enough.
    /// </summary>
    public bool AreEquivalent { get; init; }

    /// <summary>The winners that are equivalent to each other, if all other sets are beaten or ruled out.</summary>
    public IReadOnlyList<string> Best { get; init; } = [];

    /// <summary>
    /// The other unbeaten sets that are not shown to be equivalent to the top-ranked set.
    /// </summary>
    public IReadOnlyList<string> NotRuledOut { get; init; } = [];

    /// <summary>The top-ranked set against those that are <see cref="NotRuledOut"/>.</summary>
    internal IReadOnlyList<Contrast> VersusRivals { get; init; } = [];

    /// <summary>Total seeds that would likely separate <see cref="NotRuledOut"/> from the first set, at most 500; null
    /// if there is no such set, or more seeds cannot help.</summary>
    public int? SeedsNeeded { get; init; }

    /// <summary>The seeds needed to settle the rivals of the set that the Answer is about.</summary>
    internal SeedForecast Forecast { get; init; } = new([]);

    internal BaselineStanding Standing { get; init; } = new("");

    /// <summary>The leading set, which the report's conclusion describes; null if no set is eligible.</summary>
    public string? Leader { get; init; }

    /// <summary>The set that the leader is compared with; null if there is none.</summary>
    public string? Reference { get; init; }

    /// <summary>Primary metrics in which the leader is better than the reference, the largest effect first.</summary>
    public IReadOnlyList<Contrast> Gains { get; init; } = [];

    /// <summary>Primary metrics in which the leader is worse than the reference.</summary>
    public IReadOnlyList<Contrast> Costs { get; init; } = [];

    /// <summary>Primary metrics without a gain, a loss or equivalence.</summary>
    public IReadOnlyList<Contrast> Open { get; init; } = [];

    /// <summary>Primary metrics that no run measured. If there are any, no set wins.</summary>
    public IReadOnlyList<string> Unmeasured { get; init; } = [];

    /// <summary>
    /// The unbeaten sets, except those with no gain and a suspected loss against the best set
    /// (<see cref="Contrast.IsSuspectedLoss"/>).
    /// </summary>
    internal IReadOnlyList<string> Contenders { get; init; } = [];

    /// <summary>
    /// Sets that cannot win on downtime because they cancel the upgrade or seal an incorrect result more often than
    /// another set.
    /// </summary>
    internal IReadOnlyList<(string Set, Harm Harm)> SetsThatFailMore { get; init; } = [];

    /// <summary>The sets whose rollout the end of a run cut short. They beat no other.</summary>
    internal IReadOnlyList<string> SetsWithUnfinishedRollout { get; init; } = [];

    /// <summary>The sets whose rollout a stuck node ended; empty if that holds for all sets. They beat only each
    /// other.</summary>
    internal IReadOnlyList<string> SetsWithStuckRollout { get; init; } = [];

    /// <summary>The latencies that unbeaten sets lower by being slower, the largest difference first.</summary>
    internal IReadOnlyList<Contrast> GainsFromSlowness { get; init; } = [];

    /// <summary>The leader in each deciding metric under each condition. Only reports need them.</summary>
    internal Lazy<MetricLead[]> MetricLeads { get; init; } = new([]);

    /// <summary>The fewest seeds with which a difference can be significant.</summary>
    public int FewestSeeds { get; init; }

    /// <summary>Decides between the sets of a study, in its base case and under its conditions.</summary>
    internal static Decision Of(StudyComparison comparison) => Of(comparison.Variants, comparison.Shortlist);

    /// <summary>Decides between sets across some conditions or model variants.</summary>
    /// <param name="variants">
    /// The verdicts per condition or variant. The first entry has all sets, baseline first.
    /// </param>
    /// <param name="limits">The results of the limit checks; null without limits.</param>
    internal static Decision Of(IReadOnlyList<VariantComparison> variants, Shortlist? limits = null) =>
        new DecisionRule(variants, limits).Decide();

    internal IReadOnlyList<string> SetsAt(SetPlace place) =>
        [.. Ranking.Where(set => set.Place == place).Select(set => set.Set)];

    internal PlacedSet PlaceOf(string set) => Ranking.First(placedSet => placedSet.Set == set);

    /// <summary>Whether a set is better than another in a primary metric and worse in none.</summary>
    internal bool Beats(string set, string other) => PlaceOf(set).Beats.Contains(other);
}
