using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>How far along a sweep of the environment one line meets its limits under one condition. A line is the sets
/// that differ only in their level. Its public properties are in result.json.</summary>
/// <param name="Line">The listed set or strategy, and the levels of other factors; empty if there are none.</param>
internal sealed record LimitThreshold(string Line, string Condition)
{
    /// <summary>The harshest level up to which every level meets all limits without a halt; null if the mildest does
    /// not.</summary>
    public JudgedLevel? Bears => JudgedLevel.LastMet(Levels);

    /// <summary>The mildest level that breaks a limit or halts; null for none. Any levels between the two are
    /// unconfirmed.</summary>
    public JudgedLevel? FailsAt => JudgedLevel.FirstMissed(Levels);

    /// <summary>The other lines that fail at a level which this one bears.</summary>
    public IReadOnlyList<string> BearsMoreThan { get; private init; } = [];

    /// <summary>The threshold of each limit by itself, in which a halt does not count.</summary>
    public IReadOnlyList<SingleLimitThreshold> Limits { get; private init; } = [];

    /// <summary>The verdict of all limits at each level, the mildest first.</summary>
    public IReadOnlyList<JudgedLevel> Levels { get; private init; } = [];

    /// <summary>The thresholds along a factor, by condition and line. A condition whose runs the factor does not change
    /// has none.</summary>
    public static LimitThreshold[] FindAll(ScenarioResult result, string axis)
    {
        var limits = result.Bounds.Where(bound => bound.Key is BoundKey.Limits)
            .ToLookup(bound => (bound.Set, bound.Condition));
        (string Set, FactorLevel Level)[] points = [.. result.Levels.Where(point => point.Level.Factor == axis)];
        LimitThreshold[] thresholds =
        [
            .. from condition in result.Conditions
               where points[0].Level.OnlyIn?.Contains(condition) ?? true
               from line in points.GroupBy(point => LineOf(result, point.Set, axis))
               let judged = line.Where(point => limits.Contains((point.Set, condition)))
                   .OrderBy(point => point.Level.Harshness).ToArray()
               where judged.Length > 0
               select Judge(line.Key, condition, judged),
        ];
        return [.. thresholds.Select(threshold => threshold with
        {
            BearsMoreThan = [.. thresholds.Where(other => threshold.BearsMore(other, result))
                .Select(other => other.Line)],
        })];

        LimitThreshold Judge(string line, string condition, (string Set, FactorLevel Level)[] levels) =>
            new(line, condition)
            {
                Levels = [.. levels.Select(point =>
                    JudgedLevel.Of(point, [.. limits[(point.Set, condition)]], Halts(result, point.Set, condition)))],
                Limits =
                [
                    .. from point in levels
                       from bound in limits[(point.Set, condition)]
                       group JudgedLevel.Of(point, [bound], halts: false) by (bound.Entry, bound.Bound) into limit
                       orderby limit.Key.Entry
                       select new SingleLimitThreshold(limit.Key.Entry, limit.Key.Bound,
                           JudgedLevel.LastMet(limit), JudgedLevel.FirstMissed(limit)),
                ],
            };
    }

    /// <summary>The lines that bear more than every other in some condition, and less in none.</summary>
    public static string[] FindBest(IReadOnlyList<LimitThreshold> thresholds)
    {
        string[] lines = [.. thresholds.Select(threshold => threshold.Line).Distinct()];
        if (lines.Length < 2) return [];
        return [.. lines.Where(line =>
            lines.All(other => other == line || (Exceeds(line, other) && !Exceeds(other, line))))];

        bool Exceeds(string line, string other) =>
            thresholds.Any(threshold => threshold.Line == line && threshold.BearsMoreThan.Contains(other));
    }

    /// <summary>Lines with other levels of the environment are no rivals, as nobody chooses among those.</summary>
    private bool BearsMore(LimitThreshold other, ScenarioResult result) =>
        other.Condition == Condition && other.FailsAt is { } failed
        && Levels.TakeWhile(level => level.Verdict is BoundVerdict.Met).Any(level =>
            SweepCurve.LevelKeyOf(result.LevelsOf(level.Set)) == SweepCurve.LevelKeyOf(result.LevelsOf(failed.Set)));

    private static bool Halts(ScenarioResult result, string set, string condition) => result.Problems.Any(problem =>
        problem.IsHalt && problem.Set == set && (problem.Condition ?? result.Conditions[0]) == condition);

    private static string LineOf(ScenarioResult result, string set, string axis) => string.Join('+',
    [
        .. result.Arms.Where(arm => arm.Set == set).Select(arm => arm.Series),
        .. result.LevelsOf(set).Where(level => level.Factor != axis)
            .Select(level => level.Kind is FactorKind.Series ? level.Text : $"{level.Factor}={level.Text}"),
    ]);
}

/// <summary>How far a line meets one of its limits.</summary>
/// <param name="Entry">The limit's position under <c>limits</c>, from 0.</param>
/// <param name="Bound">The limit in words.</param>
internal sealed record SingleLimitThreshold(int Entry, string Bound, JudgedLevel? Bears, JudgedLevel? FailsAt);

/// <summary>A level of a sweep with the verdict of some limits on its set.</summary>
internal sealed record JudgedLevel(string Set, FactorLevel Level, BoundVerdict Verdict)
{
    /// <summary>The level as it was simulated, such as a share of whole nodes.</summary>
    public FactorLevel Simulated => Level.ForDisplay;

    /// <summary>Whether a run halted, forked or violated an invariant, which rules the level out.</summary>
    public bool Halts { get; private init; }

    /// <summary>The limit with the worst verdict.</summary>
    internal BoundResult Worst { get; private init; } = null!;

    public static JudgedLevel Of((string Set, FactorLevel Level) point, BoundResult[] limits, bool halts)
    {
        BoundResult worst = limits.MaxBy(bound => bound.Verdict)!;
        BoundVerdict verdict = halts ? BoundVerdict.Missed : worst.Verdict;
        return new(point.Set, point.Level, verdict) { Halts = halts, Worst = worst };
    }

    public static JudgedLevel? LastMet(IEnumerable<JudgedLevel> levels) =>
        levels.TakeWhile(level => level.Verdict is BoundVerdict.Met).LastOrDefault();

    public static JudgedLevel? FirstMissed(IEnumerable<JudgedLevel> levels) =>
        levels.FirstOrDefault(level => level.Verdict is BoundVerdict.Missed);
}
