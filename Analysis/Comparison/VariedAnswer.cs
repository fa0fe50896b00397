using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>What is asked in every world: by how much a set differs from the baseline, or what a lone set comes to.
/// </summary>
/// <param name="Metric">The metric.</param>
/// <param name="Set">The set.</param>
/// <param name="Baseline">The baseline; null if there is one set only.</param>
public sealed record VariedQuestion(MetricDefinition Metric, string Set, string? Baseline)
{
    /// <summary>What the question is about, as a column is headed.</summary>
    public string Text => Baseline is null ? Set : $"{Set} − {Baseline}";

    /// <summary>Whether it asks for a set by a metric.</summary>
    public bool IsOf(MetricDefinition metric, string set) => Metric == metric && IsCalled(Set, set);

    /// <summary>The answer in a world.</summary>
    /// <param name="judged">The judged runs of that world.</param>
    /// <param name="assumed">The runs in the world as it is assumed.</param>
    /// <param name="there">The runs of that world, unless it is the assumed one.</param>
    public AnswerThere In(JudgedStudy judged, IReadOnlyList<Measurement> assumed, OtherRuns? there)
    {
        JudgedMetric metric = judged.Metrics.First(one => one.Metric == Metric);
        Judged? set = metric.Others.FirstOrDefault(one => IsCalled(one.Figure.Set, Set));
        return new AnswerThere(there?.Assumption ?? "as assumed", there?.Instead ?? "",
            set is null ? metric.Baseline.Estimate : set.Difference, set?.Claim,
            there is null ? null : Moved(assumed, there.Runs))
        {
            Mean = set is { Unpaired: 0, Sample: { } sample } ? new Bounded(sample.Mean, sample.Bound) : null,
        };
    }

    /// <summary>By how much the answer moves, seed by seed: what a network has in common in both worlds cancels.
    /// </summary>
    private Estimate? Moved(IReadOnlyList<Measurement> assumed, IReadOnlyList<Measurement> there)
    {
        Dictionary<ulong, Bounded> before = BySeed(assumed);
        return Differences.TypicalOf(Metric, [.. BySeed(there).Where(run => before.ContainsKey(run.Key))
            .Select(run => run.Value.Less(before[run.Key]))]);
    }

    private Dictionary<ulong, Bounded> BySeed(IReadOnlyList<Measurement> runs)
    {
        Dictionary<ulong, Bounded> set = ValuesOf(Set, runs);
        if (Baseline is null) return set;
        Dictionary<ulong, Bounded> baseline = ValuesOf(Baseline, runs);
        return set.Where(run => baseline.ContainsKey(run.Key)).ToDictionary(run => run.Key, run =>
            Metric.Criterion.Compared(run.Value).Less(Metric.Criterion.Compared(baseline[run.Key])));
    }

    private Dictionary<ulong, Bounded> ValuesOf(string set, IReadOnlyList<Measurement> runs) => runs
        .Where(run => IsCalled(run.Key.Set, set) && run.Find(Metric.Name) is not null)
        .ToDictionary(run => run.Key.Seed,
            run => HaltCensoring.ValuesOf(run).First(value => IsCalled(value.Name, Metric.Name)).Number);

    private static bool IsCalled(string name, string wanted) => string.Equals(name, wanted, StringComparison.Ordinal);
}

/// <summary>An answer in one world.</summary>
/// <param name="Assumption">What is otherwise there.</param>
/// <param name="Instead">What it is.</param>
/// <param name="Figure">The difference of two sets, or the figure of one; null if it was not measured.</param>
/// <param name="Claim">The verdict on the difference; null for one set.</param>
/// <param name="Moved">By how much the figure moves from the assumed world to this one, seed by seed.</param>
public sealed record AnswerThere(
    string Assumption, string Instead, Estimate? Figure, Claim? Claim, Estimate? Moved)
{
    /// <summary>The mean difference, on which the verdict rests; null for one set, and where runs lack the figure.
    /// </summary>
    public Bounded? Mean { get; init; }

    /// <summary>What the world is called.</summary>
    public string Name => Instead.Length == 0 ? Assumption
        : Assumption is VariedAnswer.Together ? $"{Assumption}, {Instead}"
        : $"{Assumption}={Instead}";

    /// <summary>Whether the verdict speaks for most runs only.</summary>
    public bool IsOfMost => Claim is { } claim && Judgement.IsOfMost(claim, Figure?.N ?? 0);

    /// <summary>Whether the answer moves by more than chance would explain. Few seeds have no interval, so that every
    /// move counts.</summary>
    public bool IsMoved => Moved is { Value: not 0 } moved && !(moved.Low <= 0 && moved.High >= 0);

    /// <summary>Whether the verdict here is another one than there. What is undecided contradicts nothing.</summary>
    public bool Contradicts(AnswerThere other) =>
        IsDecided && other.IsDecided && (Verdict != other.Verdict || Sign != other.Sign);

    /// <summary>Whether there is a verdict.</summary>
    public bool IsDecided => Claim is not (null or Statistics.Claim.NotMeasured or Statistics.Claim.Incomplete
        or Statistics.Claim.Undecided);

    private Claim? Verdict => Claim is Statistics.Claim.Identical ? Statistics.Claim.Equivalent : Claim;

    private int Sign => Claim is Statistics.Claim.Differs ? Math.Sign(Figure!.Value) : 0;

    /// <summary>Whether more seeds or longer runs may well give another verdict than that of the assumed world: so far
    /// the difference is more than the margin on the other side of zero, typically or in the mean, or runs lack it.
    /// </summary>
    /// <param name="assumed">The answer in the assumed world.</param>
    /// <param name="margin">What counts as equal.</param>
    public bool MayContradict(AnswerThere assumed, double margin)
    {
        if (IsDecided || !assumed.IsDecided) return false;
        if (Mean is not { } mean || Figure is null) return true;
        Bounded[] soFar = [new(Figure.Value, Figure.Bound), mean];
        int side = assumed.Verdict is Statistics.Claim.Equivalent ? 0 : Math.Sign(assumed.Mean!.Value.Value);
        return (side <= 0 && soFar.Any(difference => difference.High > margin))
            || (side >= 0 && soFar.Any(difference => difference.Low < -margin));
    }
}

/// <summary>An answer in the assumed world and in others.</summary>
/// <param name="Question">What is asked.</param>
/// <param name="Margin">What counts as equal, in the metric's unit.</param>
/// <param name="Assumed">The answer in the world as it is assumed.</param>
/// <param name="Others">The answers in other worlds.</param>
public sealed record VariedAnswer(
    VariedQuestion Question, double Margin, AnswerThere Assumed, IReadOnlyList<AnswerThere> Others)
{
    /// <summary>What worlds are called in which several assumptions are otherwise.</summary>
    public const string Together = "all together";

    /// <summary>Worlds whose verdict is another one.</summary>
    public IReadOnlyList<AnswerThere> Turned => [.. Others.Where(Assumed.Contradicts)];

    /// <summary>Worlds without a verdict where it may well be another one.</summary>
    public IReadOnlyList<AnswerThere> MayTurn => [.. Others.Where(world => world.MayContradict(Assumed, Margin))];

    /// <summary>Worlds by assumption; the one that moves the answer furthest comes first, all together last.</summary>
    public IReadOnlyList<IGrouping<string, AnswerThere>> ByInfluence =>
    [
        .. Others.GroupBy(other => other.Assumption, StringComparer.Ordinal)
            .OrderBy(worlds => worlds.Key is Together ? 1 : 0).ThenByDescending(Influence),
    ];

    /// <summary>Whether an assumption moves the answer by more than counts as equal.</summary>
    public bool Matters(IEnumerable<AnswerThere> worlds) => Influence(worlds) > Margin;

    /// <summary>What to set otherwise at once for the lowest and the highest answer: of each assumption that world
    /// which moves it furthest. Left out where one assumption alone does it.</summary>
    public IReadOnlyList<(string Name, IReadOnlyList<AnswerThere> Worlds)> Extremes =>
    [
        .. from end in ((int, string)[])[(-1, "lowest"), (1, "highest")]
           let sign = end.Item1
           let worlds = (AnswerThere[])
           [
               .. from worlds in Others.Where(other => other.IsMoved)
                      .GroupBy(other => other.Assumption, StringComparer.Ordinal)
                  let furthest = worlds.MaxBy(world => sign * world.Moved!.Value)!
                  where sign * furthest.Moved!.Value > 0
                  select furthest,
           ]
           where worlds.Length > 1
           select (end.Item2, (IReadOnlyList<AnswerThere>)worlds),
    ];

    /// <summary>The least and the largest figure in some worlds and the assumed one, which must have one.</summary>
    public (Estimate Low, Estimate High) RangeOf(IEnumerable<AnswerThere> worlds)
    {
        Estimate[] figures = [.. worlds.Append(Assumed).Select(world => world.Figure).OfType<Estimate>()];
        return (figures.MinBy(figure => figure.Value)!, figures.MaxBy(figure => figure.Value)!);
    }

    /// <summary>How far an assumption moves the answer, as far as it is no chance.</summary>
    private static double Influence(IEnumerable<AnswerThere> worlds) =>
        worlds.Max(world => world.IsMoved ? Math.Abs(world.Moved!.Value) : 0);
}

/// <summary>Runs of a scenario in a world where something that is assumed is otherwise.</summary>
/// <param name="Assumption">What is assumed.</param>
/// <param name="Instead">What it is there.</param>
/// <param name="Runs">The runs, those of the baseline first.</param>
public sealed record OtherRuns(string Assumption, string Instead, IReadOnlyList<Measurement> Runs);

/// <summary>How the answers of a scenario depend on what is assumed of its world.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Seeds">Distinct seeds.</param>
/// <param name="Answers">A metric that decides, for each set that is held against the baseline.</param>
public sealed record SensitivityStudy(string Scenario, int Seeds, IReadOnlyList<VariedAnswer> Answers)
{
    /// <summary>Holds the same sets under the same seeds beside each other, world by world.</summary>
    /// <param name="runs">The runs in the world as it is assumed, those of the baseline first.</param>
    /// <param name="others">The runs in other worlds.</param>
    /// <param name="criteria">What the scenario says.</param>
    public static SensitivityStudy Of(
        IReadOnlyList<Measurement> runs, IReadOnlyList<OtherRuns> others, Criteria criteria)
    {
        Criteria deciding = criteria.Deciding;
        var assumed = JudgedStudy.Of(runs, deciding);
        var judged = others.Where(other => other.Runs.Count > 0)
            .ToDictionary(other => other, other => JudgedStudy.Of(other.Runs, deciding));
        IReadOnlyList<string> sets = assumed.Study.Sets;
        return new SensitivityStudy(assumed.Study.Scenario, assumed.Study.Seeds,
        [
            .. from metric in assumed.Metrics.Take(assumed.Decisive)
               from set in sets.Count > 1 ? sets.Skip(1) : sets
               let question = new VariedQuestion(metric.Metric, set, sets.Count > 1 ? sets[0] : null)
               select new VariedAnswer(question, metric.Margin ?? 0, question.In(assumed, runs, null),
               [
                   .. from other in others
                      select judged.TryGetValue(other, out JudgedStudy? there)
                          ? question.In(there, runs, other)
                          : new AnswerThere(other.Assumption, other.Instead, null, Claim.NotMeasured, null),
               ]),
        ]);
    }
}
