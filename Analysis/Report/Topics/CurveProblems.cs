using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Tells the mildest level of a sweep at which a run has a problem, or a limit is broken. A level that the
/// runs cannot judge is no pass.</summary>
internal sealed class CurveProblems
{
    /// <summary>Enough to judge the schedule after a warm-up.</summary>
    private const int AmpleViews = 3 * DriftPeriods.JudgedViews;

    private readonly ScenarioResult result;
    private readonly Onset[] onsets;

    public CurveProblems(ScenarioResult result, CurveLine[] lines)
    {
        this.result = result;
        ILookup<string?, Problem> problems = All().ToLookup(one => one.Set);
        onsets =
        [
            .. from line in lines
               let milder = line.Points.TakeWhile(point => !problems.Contains(point.Set)).Count()
               select new Onset(line, milder, line.Points.SelectMany(point => problems[point.Set]).FirstOrDefault()),
        ];
    }

    /// <summary>The codes of the problems whose runs other sentences count.</summary>
    public IReadOnlyList<string> Counted { get; init; } = [];

    /// <summary>The first problem of each line, with all its sets.</summary>
    public HashSet<(string Code, string? Set)> Told => field ??=
    [
        .. from onset in onsets
           where onset.First is not null
           from point in onset.Line.Points
           select (onset.First!.Code, point.Set),
    ];

    /// <summary>The points before the first problem of each line.</summary>
    private IEnumerable<(string Set, FactorLevel Level)> Milder =>
        onsets.SelectMany(onset => onset.Line.Points.Take(onset.Index));

    /// <summary>The length with which the runs would show the first problem; null if they are long enough.</summary>
    public static double? NeededSeconds(ScenarioResult result)
    {
        if (result is not { Curve: not null, Arms: [] }) return null;
        CurveProblems problems = new(result, CurveLine.All(result));
        return problems.Milder.SelectMany(point => problems.Unjudged(point.Set))
            .SelectMany(run => new[] { 2 * run.Periods?.End.TotalSeconds, AmpleViews * run[ViewTimes.Mean.Name] })
            .Max();
    }

    /// <summary>Whether the text names a problem of this very set.</summary>
    public bool Names(string set) => onsets.Any(onset => onset.First?.Set == set);

    public string Text()
    {
        string gaps = string.Join(", and ", Gaps());
        if (onsets.Any(onset => onset.First is not null))
            return First() + (gaps is "" ? "" : $"\nProblems may begin earlier: {gaps}.");
        if (gaps is not "") return $"It is unknown whether a level has a problem: {gaps}.";
        return $"No level had a problem {InSimulatedTime()}.";
    }

    /// <summary>For instance <c>in 10 runs of 6 min</c>. Longer runs may show problems that these do not.</summary>
    private string InSimulatedTime()
    {
        string runs = $"in {Count(result.Seeds, "run")}";
        if (result is { Arms.Count: > 0, Divergence: { } rates })
            return $"{runs} observed for {PeriodText.Length(rates)}";
        double[] seconds = [.. result.Samples.SelectMany(sample => sample.Runs)
            .Select(run => run.Periods?.End.TotalSeconds).OfType<double>()];
        if (seconds is []) return runs;
        Figure shortest = Figure.Duration(seconds.Min()), longest = Figure.Duration(seconds.Max());
        return shortest.Words.Equals(longest.Words) ? $"{runs} of {shortest}" : $"{runs} of {shortest} to {longest}";
    }

    private string First()
    {
        Onset[][] alike = [.. onsets.OrderBy(one => (one.First is null, one.Index))
            .GroupBy(one => (one.Level, one.First?.Name, one.First?.Where)).Select(same => same.ToArray())];
        if (alike is not [var all]) return $"The first level with a problem:{string.Concat(alike.Select(Item))}";
        string everywhere = onsets.Length == 1 ? "" : " on every line";
        return $"The first level with a problem is {SweepLabels.InWords(all[0].Level!)}{everywhere} ({What(all)}).";
    }

    private string Item(Onset[] same)
    {
        string start = $"\n  {OverrideText.Named(same.Select(one => one.Line.Name))}:";
        if (same[0].Level is not { } level) return $"{start} none {InSimulatedTime()}";
        return $"{start} {SweepLabels.InWords(level)} ({What(same)})";
    }

    private string What(Onset[] same)
    {
        Problem problem = same[0].First!;
        if (Counted.Contains(problem.Code)) return problem.Name + problem.Where;
        return problem.Name + InRuns([.. same.Select(one => one.First!.Count).OfType<RunCount>()]) + problem.Where;
    }

    private static string InRuns(RunCount[] counts)
    {
        if (counts.MinBy(count => count.Share) is not { OfRuns: > 1 } least) return "";
        bool isExact = counts.All(count => count.Runs == least.Runs && !count.IsLowerBound);
        return Invariant($" in {(isExact ? "" : "at least ")}{least.Runs} of {least.OfRuns} runs");
    }

    /// <summary>What the runs leave open at the levels without a problem.</summary>
    private IEnumerable<string> Gaps()
    {
        if (LevelsWhere(set => Unjudged(set).Any()) is { } unjudged)
            yield return $"the runs are too short to judge the epoch schedule at {unjudged}";
        if (LevelsWhere(set => LimitText.Of(result, set).Any(one => one.State is LimitState.Unconfirmed)) is { } open)
            yield return $"a limit is not confirmed at {open}";
    }

    private string? LevelsWhere(Func<string, bool> isSo)
    {
        FactorLevel[] found = [.. Milder.Where(point => isSo(point.Set)).Select(point => point.Level)];
        IEnumerable<FactorLevel> inOrder = Milder.Select(point => point.Level).Intersect(found);
        return found is [] ? null : Capped(inOrder.Select(level => level.Shown.Text).Distinct(), "and");
    }

    private IEnumerable<Measurement> Unjudged(string set) => result.SamplesOf(set).SelectMany(sample => sample.Runs)
        .Where(run => ScheduleDrift.IsStored(run) && !ScheduleDrift.IsKnown(run));

    /// <summary>Each set's problems as the table of Problems counts them, the gravest first.</summary>
    private IEnumerable<Problem> All()
    {
        foreach (Diagnostic finding in ProblemRows.InOrder(FindingCatalogue.Of(result, isShort: true)))
        {
            if (!finding.CountsRuns) continue;
            var counts = ProblemRows.Counts(result, ProblemScopes.BySet(result, finding).Occurrences);
            string name = finding.Code is "limit" ? "a limit is broken" : finding.Code;
            foreach ((FindingScope scope, RunCount count) in counts.OrderByDescending(one => one.Value.Share))
                yield return new(scope.Set, finding.Code, name, FindingText.Where(result, scope), count);
        }

        foreach (LimitResult limit in result.Limits.Where(one => one.State is LimitState.Broken))
        {
            string under = MetricFormatter.Under(limit.Condition, result);
            yield return new(limit.Set, "limit", $"breaks the limit {limit.InPercent}", under, null);
        }
    }

    private sealed record Problem(string? Set, string Code, string Name, string Where, RunCount? Count);

    /// <summary>Where a line's problems begin.</summary>
    /// <param name="Index">The number of points before that.</param>
    /// <param name="First">Null if it has none.</param>
    private sealed record Onset(CurveLine Line, int Index, Problem? First)
    {
        public FactorLevel? Level => First is null ? null : Line.Points[Index].Level;
    }
}
