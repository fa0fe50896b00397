using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>How far along a sweep of the environment one line meets its limits under one condition. A line is the sets
/// that differ only in their level. Its public properties are in result.json.</summary>
/// <param name="Line">The listed set or strategy, and the levels of other factors; empty if there are none.</param>
internal sealed record LimitThreshold(string Line, string Condition)
{
    /// <summary>The harshest level up to which every level meets all limits without a halt or an incorrect
    /// seal; null if the mildest does not.</summary>
    public JudgedLevel? Bears => JudgedLevel.LastMet(Levels);

    /// <summary>The mildest level that breaks a limit, halts or seals an incorrect result; null for none. Any levels
    /// between the two are unconfirmed.</summary>
    public JudgedLevel? FailsAt => JudgedLevel.FirstMissed(Levels);

    /// <summary>The other lines that fail at a level which this one bears.</summary>
    public IReadOnlyList<string> BearsMoreThan { get; private init; } = [];

    /// <summary>The threshold of each limit by itself, in which halts and incorrect seals do not count.</summary>
    public IReadOnlyList<SingleLimitThreshold> Limits { get; private init; } = [];

    /// <summary>The verdict of all limits at each level, the mildest first.</summary>
    public IReadOnlyList<JudgedLevel> Levels { get; private init; } = [];

    /// <summary>Whether the factor changes the condition's runs. If not, the levels only repeat each other.</summary>
    internal bool IsSwept => Levels[0].Level.OnlyIn?.Contains(Condition) ?? true;

    /// <summary>The worst verdict of any level.</summary>
    internal BoundVerdict Verdict => Levels.Max(level => level.Verdict);

    /// <summary>The first level that is not borne, if it could not be judged; otherwise null.</summary>
    internal JudgedLevel? OpenAt => Levels.FirstOrDefault(level => level.Verdict is not BoundVerdict.Met)
        is { Verdict: BoundVerdict.Unknown } open ? open : null;

    /// <summary>Whether the level after the last borne one fails. If not, the line may bear more.</summary>
    internal bool IsBracketed => FailsAt is not null && OpenAt is null;

    /// <summary>Judges the levels of a factor, by condition and line.</summary>
    public static LimitThreshold[] FindAll(ScenarioResult result, string axis)
    {
        var limits = result.Bounds.Where(bound => bound.Key is BoundKey.Limits)
            .ToLookup(bound => (bound.Set, bound.Condition));
        if (limits.Count == 0) return [];
        LimitThreshold[] thresholds =
        [
            .. from condition in result.Conditions
               from line in result.Levels.Where(point => point.Level.Factor == axis)
                   .GroupBy(point => LineOf(result, point.Set, axis))
               where line.Any(point => limits.Contains((point.Set, condition)))
               select Judge(line.Key, condition, [.. line.OrderBy(point => point.Level.Harshness)]),
        ];
        return [.. thresholds.Select(threshold => threshold with
        {
            BearsMoreThan = [.. thresholds.Where(other => threshold.BearsMore(other, result))
                .Select(other => other.Line)],
        })];

        LimitThreshold Judge(string line, string condition, (string Set, FactorLevel Level)[] levels) =>
            new(line, condition)
            {
                // A level without a limit, such as the one that 'than' names, can only fail.
                Levels =
                [
                    .. from point in levels
                       let level = JudgedLevel.Of(point, limits[(point.Set, condition)]).WithHarms(result, condition)
                       where level.Worst is not null || level.Verdict is BoundVerdict.Missed
                       select level,
                ],
                Limits =
                [
                    .. from point in levels
                       from bound in limits[(point.Set, condition)]
                       group JudgedLevel.Of(point, [bound]) by (bound.Entry, bound.Bound) into limit
                       orderby limit.Key.Entry
                       select new SingleLimitThreshold(limit.Key.Entry, limit.Key.Bound,
                           JudgedLevel.LastMet(limit), JudgedLevel.FirstMissed(limit)),
                ],
            };
    }

    /// <summary>The name of a set's line along a factor.</summary>
    public static string LineOf(ScenarioResult result, string set, string axis) => string.Join('+',
    [
        .. result.Arms.Where(arm => arm.Set == set).Select(arm => arm.Series),
        .. result.LevelsOf(set).Where(level => level.Factor != axis)
            .Select(level => level.Kind is FactorKind.Series ? level.Text : $"{level.Factor}={level.Text}"),
    ]);

    /// <summary>The same threshold with other names for the sets of its levels.</summary>
    public LimitThreshold WithSetLabels(Func<string, string> label) =>
        this with { Levels = [.. Levels.Select(level => level with { Set = label(level.Set) })] };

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

    /// <summary>Whether a run sealed an incorrect result, which rules the level out too.</summary>
    public bool SealsIncorrectly { get; private init; }

    /// <summary>The limit with the worst verdict; null if none judges the level.</summary>
    internal BoundResult? Worst { get; private init; }

    public static JudgedLevel Of((string Set, FactorLevel Level) point, IEnumerable<BoundResult> limits)
    {
        BoundResult? worst = limits.MaxBy(bound => bound.Verdict);
        return new(point.Set, point.Level, worst?.Verdict ?? BoundVerdict.Unknown) { Worst = worst };
    }

    /// <summary>Adds what rules the level out whatever its limits say. A scenario that allows an incorrect seal has no
    /// problem for it, so the runs are asked too.</summary>
    public JudgedLevel WithHarms(ScenarioResult result, string condition)
    {
        Measurement[] runs = result.RunsOf(Set, condition);
        bool halts = runs.Any(RunStalls.HasHalt) || result.Problems.Any(problem =>
            problem.IsHalt && problem.Set == Set && (problem.Condition ?? result.Conditions[0]) == condition);
        bool sealsIncorrectly = runs.Any(Harm.IncorrectSeal.IsIn);
        return this with
        {
            Verdict = halts || sealsIncorrectly ? BoundVerdict.Missed : Verdict,
            Halts = halts,
            SealsIncorrectly = sealsIncorrectly,
        };
    }

    public static JudgedLevel? LastMet(IEnumerable<JudgedLevel> levels) =>
        levels.TakeWhile(level => level.Verdict is BoundVerdict.Met).LastOrDefault();

    public static JudgedLevel? FirstMissed(IEnumerable<JudgedLevel> levels) =>
        levels.FirstOrDefault(level => level.Verdict is BoundVerdict.Missed);
}
