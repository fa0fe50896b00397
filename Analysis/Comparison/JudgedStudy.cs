using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>What a scenario says about how its sets are judged.</summary>
/// <param name="Decides">The metrics that answer its question, named beforehand; none if it names none.</param>
/// <param name="Margins">Margins that take the place of the usual ones, by metric.</param>
public sealed record Criteria(IReadOnlyList<string> Decides, IReadOnlyDictionary<string, Margin> Margins)
{
    public static readonly Criteria Usual = new([], new Dictionary<string, Margin>(StringComparer.Ordinal));

    /// <summary>The committee of each set; empty unless their sizes differ.</summary>
    public IReadOnlyList<CommitteeSize> Committees { get; init; } = [];

    /// <summary>Whether two sets have the same committee, and so the same leaders under a seed.</summary>
    internal bool ArePaired(string set, string other) => SizeOf(set) == SizeOf(other);

    private int? SizeOf(string set) =>
        Committees.FirstOrDefault(one => one.Set.Equals(set, StringComparison.Ordinal))?.ConsensusNodes;

    /// <summary>The same, where something has to: the median wait for finality if none is named.</summary>
    public Criteria Deciding => Decides.Count > 0 ? this : this with { Decides = [ArrivalObserver.FinalP50.Name] };

    /// <summary>How a metric is judged here.</summary>
    public Criterion Of(MetricDefinition metric) => Margins.TryGetValue(metric.Name, out Margin own)
        ? metric.Criterion with { Margin = own, Why = "set by the scenario" }
        : metric.Criterion;

    /// <summary>What counts as equal in a metric, in its unit; null for nothing.</summary>
    public double? MarginOf(MetricComparison metric) =>
        metric.Sets[0].Estimate is { } baseline ? Of(metric.Metric).Margin.InUnit(baseline.Value) : null;
}

/// <summary>The committee size of a parameter set.</summary>
/// <param name="Set">The set.</param>
/// <param name="ConsensusNodes">Its number of consensus nodes.</param>
/// <param name="Settings">A name for what else it overrides; empty for nothing.</param>
public sealed record CommitteeSize(string Set, int ConsensusNodes, string Settings);

/// <summary>One set against another, mostly the baseline, by one metric.</summary>
/// <param name="Figure">The set's own figure.</param>
/// <param name="Difference">By how much a pair of runs typically differs; null without pairs.</param>
/// <param name="Sample">Differences of compared figures on the seeds both have; null for none.</param>
/// <param name="Unpaired">Common seeds that were measured in one of the two only, or in neither.</param>
/// <param name="AdjustedP">p-value of the difference after Holm's adjustment.</param>
/// <param name="Claim">What follows.</param>
/// <param name="SeedsNeeded">Seeds in all that would likely decide; null if decided, or too many.</param>
public sealed record Judged(SetFigure Figure, Estimate? Difference, PairedSample? Sample, int Unpaired,
    double AdjustedP, Claim Claim, int? SeedsNeeded)
{
    /// <summary>The mean difference, where something rare leads it further from the median than what counts as equal;
    /// otherwise null.</summary>
    public Bounded? MeanBeside { get; init; }

    /// <summary>Whether the difference is one in most runs only: what is rare may outweigh it.</summary>
    public bool IsOfMost => !IsOfWindow && Judgement.IsOfMost(Claim, Sample?.N ?? 0);

    internal bool IsOfWindow { get; init; }

    /// <summary>Whether the two sets have committees of different sizes, so that there is no difference to test.
    /// </summary>
    internal bool IsUnpaired { get; init; }

    internal WorstCaseLead AtWorst { get; init; }
}

/// <summary>The sets of a scenario in another world.</summary>
/// <param name="Condition">The condition; calm for none.</param>
/// <param name="Judged">The sets there.</param>
public sealed record JudgedThere(string Condition, JudgedStudy Judged)
{
    /// <summary>What holds there in place of what is assumed; empty for nothing.</summary>
    public string Instead { get; init; } = "";

    /// <summary>Sets that break a limit there.</summary>
    public IReadOnlyList<string> Out { get; init; } = [];

    /// <summary>In how much it differs from the world that is calm and as assumed.</summary>
    public int Changes => (Condition is JudgedThere.Calm ? 0 : 1) + (Instead.Length > 0 ? 1 : 0);

    /// <summary>What a sentence calls it, for instance <c>bad-day with jitter=triple</c>.</summary>
    public string Name => Instead.Length == 0 ? Condition
        : Condition is JudgedThere.Calm ? Instead
        : $"{Condition} with {Instead}";

    /// <summary>What the world without a condition is called.</summary>
    public const string Calm = "calm";
}

/// <summary>One metric over all sets.</summary>
/// <param name="Metric">The metric.</param>
/// <param name="Criterion">How it judges.</param>
/// <param name="Margin">What counts as equal, in the metric's unit; null for nothing.</param>
/// <param name="Baseline">The baseline's figure.</param>
/// <param name="Against">By set: those after it, each against it. A metric that does not decide has those against the
/// baseline only.</param>
public sealed record JudgedMetric(MetricDefinition Metric, Criterion Criterion, double? Margin, SetFigure Baseline,
    IReadOnlyList<IReadOnlyList<Judged>> Against)
{
    /// <summary>The other sets against the baseline.</summary>
    public IReadOnlyList<Judged> Others => Against[0];

    /// <summary>1 if a set is shown to be better than another, -1 if it is shown to be worse, and 0 if neither is.
    /// </summary>
    internal int Lead(int set, int other) => set == other ? 0
        : set > other ? -Lead(other, set)
        : ClaimOf(set, other) switch
        {
            Claim.Worse => 1,
            Claim.Better => -1,
            Claim.NotMeasured or Claim.Incomplete or Claim.Undecided or Claim.Identical or Claim.Equivalent
                or Claim.Differs => 0,
            var claim => throw new InvalidOperationException($"{claim} has no order"),
        };

    /// <summary>The verdict on a later set against an earlier one. A metric that does not decide is tested against the
    /// baseline only, so its other pairs are undecided.</summary>
    internal Claim ClaimOf(int set, int later) =>
        set < Against.Count ? Against[set][later - set - 1].Claim : Claim.Undecided;
}

/// <summary>A study whose differences are judged; the first set is the baseline.</summary>
/// <param name="Study">The figures.</param>
/// <param name="Metrics">Every metric of the catalogue, those that decide first.</param>
/// <param name="Decisive">How many of them decide.</param>
/// <param name="Claims">Differences that are tested.</param>
/// <param name="FewestSeeds">Fewer seeds cannot show a difference in what decides, or else in anything.</param>
/// <param name="Broken">In how many runs of each set the chain did not go on.</param>
public sealed partial record JudgedStudy(Study Study, IReadOnlyList<JudgedMetric> Metrics, int Decisive, int Claims,
    int FewestSeeds, IReadOnlyList<BrokenRuns> Broken)
{
    /// <summary>Judges the sets of one scenario.</summary>
    /// <param name="runs">Its runs, the baseline's first.</param>
    /// <param name="criteria">What the scenario says.</param>
    public static JudgedStudy Of(IReadOnlyList<Measurement> runs, Criteria criteria)
    {
        var study = Study.Of(runs);
        SetOfRuns[] sets = SetOfRuns.Group(runs);
        MetricComparison[] metrics = [.. study.Metrics.OrderBy(metric => Decides(metric) ? 0 : 1)];
        int decisive = metrics.Count(Decides);
        Differences[][][] differences = [.. metrics.Select((metric, i) =>
            Between(sets, metric, criteria, i < decisive ? Math.Max(1, sets.Length - 1) : 1))];
        Family family = new([.. differences.Select(metric => metric.SelectMany(pairs => pairs).ToArray())], decisive);
        JudgedMetric[] judged = [.. metrics.Select((metric, i) => Judge(metric, differences[i], family, criteria))];
        return new JudgedStudy(study, Reserved(judged, study, sets, criteria), decisive, family.Claims,
            SequentialTest.Fewest(family.LeastEvidence),
            [.. sets.Select(set => BrokenRuns.Of(set.Runs))])
        {
            Runs = runs,
            Groups = sets,
            Criteria = criteria,
        };

        bool Decides(MetricComparison metric) => criteria.Decides.Contains(metric.Metric.Name, StringComparer.Ordinal);
    }

    internal IReadOnlyList<Measurement> Runs { get; private init; } = [];

    /// <summary>Whether its runs have window metrics, so that a halt is a metric like any other.</summary>
    internal bool IsOfUpgrade => Runs.Any(run => run.RuledOut is not null);

    /// <summary>Whether answers show a metric that does not decide.</summary>
    internal bool IsShown(MetricDefinition metric) => IsOfUpgrade ? metric.IsOfWindow : metric.IsHeadline;

    /// <summary>The same runs by set.</summary>
    internal SetOfRuns[] Groups { get; private init; } = [];

    /// <summary>The committees of its sets; empty unless their sizes differ.</summary>
    public IReadOnlyList<CommitteeSize> Committees =>
        Study.Sets.All(set => Criteria.ArePaired(set, Study.Sets[0])) ? [] :
        [.. Study.Sets.Join(Criteria.Committees, set => set, one => one.Set, (_, one) => one, StringComparer.Ordinal)];

    /// <summary>The condition of these runs themselves.</summary>
    public string Condition { get; init; } = JudgedThere.Calm;

    /// <summary>Sets with a run that has no result, because more nodes were faulty than the protocol tolerates.
    /// </summary>
    public IReadOnlyList<string> Violated { get; init; } = [];

    /// <summary>These runs, then those under each condition.</summary>
    public IReadOnlyList<JudgedThere> Worlds => [new JudgedThere(Condition, this), .. Conditions];

    /// <summary>The same with the default primary metric if the scenario names none.</summary>
    public JudgedStudy WithDefaultMetric() => Decisive > 0 ? this : Of(Runs, Criteria.Deciding) with
    {
        Condition = Condition,
        Violated = Violated,
        Conditions = Conditions,
        Shortlist = Shortlist,
        Challenged = Challenged,
        Assumed = Assumed,
    };

    /// <summary>Some of the sets, judged by themselves with the first as the baseline.</summary>
    internal JudgedStudy Among(IEnumerable<string> sets) =>
        Of([.. sets.Select(IndexOf).Where(at => at >= 0).SelectMany(at => Groups[at].Runs)], Criteria);

    /// <summary>A set's position; -1 if it has no runs here.</summary>
    internal int IndexOf(string set) =>
        Array.FindIndex(Groups, group => group.Name.Equals(set, StringComparison.Ordinal));

    /// <summary>A set's figure; null if it has no runs here.</summary>
    internal SetFigure? FigureOf(JudgedMetric metric, string set) =>
        IndexOf(set) switch { < 0 => null, 0 => metric.Baseline, var at => metric.Others[at - 1].Figure };

    private Criteria Criteria { get; init; } = Criteria.Usual;

    /// <summary>The same sets under each condition.</summary>
    public IReadOnlyList<JudgedThere> Conditions { get; init; } = [];

    /// <summary>The sets that keep to the limits; null without limits.</summary>
    public Shortlist? Shortlist { get; init; }

    /// <summary>What decides in the worlds that challenge the answer.</summary>
    public IReadOnlyList<VariedAnswer> Challenged { get; init; } = [];

    /// <summary>What is assumed of the world, by name.</summary>
    public IReadOnlyList<string> Assumed { get; init; } = [];

    /// <summary>What more seeds may still decide of that which decides.</summary>
    /// <remarks>Rare halts do not count while another metric decides too: they would take hundreds of seeds.</remarks>
    public IReadOnlyList<Judged> Open =>
    [
        .. from metric in Metrics.Take(Decisive)
           from set in metric.Others.Concat(IsOfUpgrade ? OfLeader(metric) : [])
           where set.Claim is Claim.Undecided || set.IsOfMost
               || (set.Claim is Claim.Identical && Study.Seeds < SequentialTest.FewestForMean
                   && !(set.IsOfWindow && !set.Difference!.HasSpread))
           where !(metric.Metric == WindowMetrics.Halted && Decisive > 1
               && IsRare(set.Sample!.Above + set.Sample.Below, set.Sample.N))
           select set,
    ];

    /// <summary>The pairs of the set that is best in the first metric, other than that with the baseline.</summary>
    private IEnumerable<Judged> OfLeader(JudgedMetric metric)
    {
        Criterion criterion = Metrics[0].Criterion;
        int leader = Enumerable.Range(0, Groups.Length).MinBy(set =>
            FigureOf(Metrics[0], Groups[set].Name)?.Estimate is { } estimate
                ? (criterion.IsHigherGood is true ? -1 : 1)
                    * criterion.Compared(estimate.Span?.Most ?? estimate.Value).Value
                : double.MaxValue);
        return from set in Enumerable.Range(1, Groups.Length - 1)
               where leader > 0 && set != leader
               select metric.Against[Math.Min(set, leader)][Math.Abs(set - leader) - 1];
    }

    /// <summary>Whether at most two pairs differ, or at most 10% of them.</summary>
    internal static bool IsRare(int differing, int pairs) => differing <= Math.Max(2, pairs / 10);

    /// <summary>Whether no number of seeds would decide, as some runs did not finish or measure it.</summary>
    public bool IsHopeless => Decisions.Any(set => set.Claim is Claim.Incomplete or Claim.NotMeasured);

    private IEnumerable<Judged> Decisions => Metrics.Take(Decisive).SelectMany(metric => metric.Others);

    /// <summary>With how many seeds to go on; null if it is decided, cannot be, or there are enough.</summary>
    /// <param name="most">How many are enough.</param>
    public int? NextSeeds(int most)
    {
        IReadOnlyList<Judged> open = Open;
        if (open.Count == 0 || Study.Seeds >= most) return null;
        // Early estimates are rough: never more than twice as many at once.
        int likely = open.Max(set => set.IsOfMost || set.Claim is Claim.Identical ? SequentialTest.FewestForMean
            : set.SeedsNeeded ?? SeedsNeeded.Most);
        return Math.Clamp(likely, Study.Seeds + 1, Math.Min(most, Math.Max(FewestSeeds, 2 * Study.Seeds)));
    }

    /// <summary>Each of the first sets with all after it.</summary>
    private static Differences[][] Between(SetOfRuns[] sets, MetricComparison metric, Criteria criteria, int first) =>
    [
        .. sets.Take(first).Select((against, i) => sets.Skip(i + 1).Select(set =>
            criteria.ArePaired(set.Name, against.Name)
                ? Differences.Of(set, against, set.CommonSeeds(against), metric.Metric, criteria.MarginOf(metric))
                : new Differences(null, null, 0, null, "")).ToArray()),
    ];

    private static JudgedMetric[] Reserved(JudgedMetric[] judged, Study study, SetOfRuns[] sets, Criteria criteria)
    {
        MetricComparison waits = study.Metrics.Single(metric => metric.Metric == Standstill.Tells);
        int[][] longer = [.. Between(sets, waits, criteria, sets.Length - 1)
            .Select(against => against.Select(Standstill.Longer).ToArray())];
        return
        [
            .. judged.Select(metric => metric with
            {
                Against = [.. metric.Against.Select((others, i) => others.Select((set, k) => set with
                {
                    Claim = Standstill.Reserved(set.Claim, metric.Metric, longer[i][k]),
                }).ToArray())],
            }),
        ];
    }

    private static JudgedMetric Judge(
        MetricComparison metric, Differences[][] differences, Family family, Criteria criteria)
    {
        Criterion criterion = criteria.Of(metric.Metric);
        double? margin = criteria.MarginOf(metric);
        return new JudgedMetric(metric.Metric, criterion, margin, metric.Sets[0], [.. differences.Select((others, i) =>
            others.Select((pairs, k) => Judge(metric.Sets[i], metric.Sets[i + 1 + k], pairs)).ToArray())]);

        Judged Judge(SetFigure against, SetFigure set, Differences pairs)
        {
            bool isMeasured = (set.Estimate ?? against.Estimate) is not null;
            double p = family.AdjustedP(pairs);
            (Claim claim, int? needed) = pairs.Unpaired > 0 && isMeasured ? (Claim.Incomplete, null)
                : pairs.Sample is null ? (Claim.NotMeasured, null)
                : family.Verdict(pairs, criterion);
            return new Judged(set, pairs.Typical, pairs.Sample, pairs.Unpaired, p, claim, needed)
            {
                MeanBeside = pairs.Typical is { } typical ? SetFigure.Beside(typical, pairs.Sample!, margin) : null,
                IsOfWindow = pairs.IsOfWindow,
                AtWorst = family.LeadAtWorst(pairs),
                IsUnpaired = !criteria.ArePaired(set.Set, against.Set),
            };
        }
    }
}

/// <summary>One metric over all sets, the baseline first.</summary>
public sealed record MetricComparison(MetricDefinition Metric, IReadOnlyList<SetFigure> Sets);

/// <summary>
/// What the runs of one scenario say about its parameter sets; the first set is the baseline.
/// </summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Sets">Names of the sets in the order given.</param>
/// <param name="Seeds">Distinct seeds.</param>
/// <param name="Metrics">Every metric of the catalogue, measured or not.</param>
public sealed record Study(
    string Scenario, IReadOnlyList<string> Sets, int Seeds, IReadOnlyList<MetricComparison> Metrics)
{
    /// <summary>Puts the figures of the sets of one scenario side by side.</summary>
    /// <exception cref="ArgumentException">No runs, several scenarios, or a run given twice.</exception>
    public static Study Of(IReadOnlyList<Measurement> runs)
    {
        SetOfRuns[] sets = SetOfRuns.Group(runs);
        bool isOfUpgrade = runs.Any(run => run.RuledOut is not null);
        return new Study(runs[0].Key.Scenario, [.. sets.Select(set => set.Name)],
            runs.Select(run => run.Key.Seed).Distinct().Count(),
            [.. (isOfUpgrade ? MetricCatalogue.Known : MetricCatalogue.All).Select(metric =>
                new MetricComparison(metric, [.. sets.Select(set => SetFigure.Of(set, metric))]))]);
    }
}
