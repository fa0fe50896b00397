using System.Text.Json;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.PrintedNumber;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>What no estimate stands behind is in the data files too: the runs that stalled, a drift's worst run, a
/// divergence's period and nodes, the verdicts of limits, and the fates of nodes.</summary>
internal sealed class UntabledFigures(RenderedStudy study)
{
    /// <summary>The times of a fate, which no table has.</summary>
    public const string FateTime =
        $@"(?<verb>back|restored|bootstrapped|reconnected|diverged|joined|left|ejected) (at|by) {Amount}";

    public const string CatchUp = $"caught up (at once|(in|within) {Amount})";

    public const string FateNodes = @"\d+ [a-z ]*nodes(?= were back| reconnected| bootstrapped| caught up| left)";

    /// <summary>The tables have this mean only for execution nodes.</summary>
    public const string MeanNodes = $@"(?<amount>{Numeric}) of (?<m>\d+) (?<role>[a-z]+) nodes on average";

    private const string Amount = $"(?<amount>{Numeric}{Time})";

    private const string Stall =
        "(?<stage>collection|finalization|execution|sealing) (?<verb>stalled|paused as planned) "
        + $@"for [\w .]*?{Amount}( or more)? in (?<n>\d+) of (?<m>\d+) runs";

    private readonly StudyData data = study.Data;

    public IEnumerable<string> Violations() =>
    [
        .. Check(Stall, "wrong count of stalled runs", IsCounted),
        .. Check($"by (?<amount>{Numeric})% in the worst run", "not the worst drift", IsWorstDrift),
        .. Check($"epoch ended (up to |at least )?{Amount} (late|early)", "not the epoch's end", IsEpochEnd),
        .. Check($"((diverged|per upgrade|nodes|average) over|^Within) {Amount}", "not the window", IsWindow),
        .. Check(MeanNodes, "not the mean of the diverged nodes", IsMeanOfNodes),
        .. Check(FateTime, "not the time of a fate", IsTimeOfFate),
        .. Check(CatchUp, "not the time to catch up", IsCatchUp),
        .. study.BlockCells.Where(cell => cell.InBlock!.Verdict.Says("limit") && !IsVerdictOfLimit(cell))
            .Select(cell => $"not the limit's verdict: {cell}"),
    ];

    private static PrintedNumber AmountIn(Match told) => In(told.Groups["amount"].Value)[0];

    /// <summary>A clause may speak for several sets, and then has the figure of the worst.</summary>
    private IEnumerable<string> Check(string pattern, string fault, Func<Match, DataSample, bool> holds) =>
        from sentence in study.Sentences
        from told in Pattern(pattern).Matches(sentence)
        where !data.Samples.Any(sample => holds(told, sample))
        select $"{fault}, '{told.Value}': {sentence}";

    private static bool IsCounted(Match told, DataSample sample)
    {
        JsonElement[] stalls = [.. sample.Stalls
            .Where(stall => Same(stall.Text("stage"), told.Groups["stage"].Value) && stall.Number("seconds") > 10)];
        if (told.Groups["verb"].Value is not "stalled")
            return told.Whole("m") == sample.Runs.Length && told.Whole("n") is > 0 and var n && n <= sample.Runs.Length;

        // The Answer counts the runs whose stall has the cause of the longest.
        JsonElement[] unplanned = [.. stalls.Where(stall => !stall.Is("isPlanned"))];
        string? cause = unplanned.OrderByDescending(stall => stall.Number("seconds"))
            .Select(stall => stall.Text("cause")).FirstOrDefault();
        return told.Whole("m") == sample.Runs.Length && told.Whole("n")
            == unplanned.Where(stall => stall.Text("cause") == cause).DistinctBy(stall => stall.Word("seed")).Count();
    }

    private static double? Largest(DataSample sample, string column) =>
        sample.Runs.Max(run => run.FindNumber(column) is { } value ? Math.Abs(value) : (double?)null);

    private static bool IsWorstDrift(Match told, DataSample sample) =>
        AmountIn(told).Is(100 * Largest(sample, ScheduleDrift.Drift.Name));

    private static bool IsEpochEnd(Match told, DataSample sample) =>
        AmountIn(told).Is(Largest(sample, EpochEnds.WorstError.Name));

    /// <summary>The window ends early if all runs do.</summary>
    private bool IsWindow(Match told, DataSample sample)
    {
        double? until = data.Result.Number("divergenceRates.untilSeconds");
        double? end = Largest(sample, "run-length") * (Largest(sample, "time-compression") ?? 1);
        double? from = data.Result.Number("divergenceRates.fromSeconds");
        return AmountIn(told).Is(until - from) || (end < until && AmountIn(told).Is(end - from));
    }

    private bool IsMeanOfNodes(Match told, DataSample sample) => (
        from arm in data.Result.Items("divergenceRates.arms")
        from role in arm.Items("roles")
        where Same(role.Text("role"), told.Groups["role"].Value)
        let runs = arm.Number("runsWithDivergence.total")
        select AmountIn(told).Is(role.Number("diverged.events") / runs)
            && role.Number("diverged.total") == told.Whole("m") * runs).Contains(true);

    private IEnumerable<JsonElement> FatesOf(DataSample sample) => data.Result.Items("health")
        .Where(health => data.ScopeOf(health) with { Stratum = sample.Scope.Stratum } == sample.Scope)
        .SelectMany(health => health.Items("nodes"));

    /// <summary>The latest or longest of the nodes that had one event and ending.</summary>
    private IEnumerable<double?> LargestByGroup(DataSample sample, string field) => FatesOf(sample)
        .GroupBy(fate => (fate.Text("kind"), fate.Text("ending"), fate.Is("isRandom")))
        .Select(same => same.Max(fate => fate.Number(field)));

    private bool IsTimeOfFate(Match told, DataSample sample) => LargestByGroup(sample, told.Groups["verb"].Value switch
    {
        "diverged" => "divergedSeconds",
        "back" or "restored" or "bootstrapped" or "reconnected" => "backSeconds",
        _ => "switchSeconds",
    }).Any(AmountIn(told).Is);

    private bool IsCatchUp(Match told, DataSample sample) => LargestByGroup(sample, "catchUpSeconds")
        .Any(seconds => told.Groups["amount"].Success ? AmountIn(told).Is(seconds) : seconds < 1);

    private bool IsVerdictOfLimit(ShownCell cell)
    {
        CellData cells = new(data);
        string metric = cells.MetricOf(cell)!;
        string?[] verdicts = [.. data.Result.Items("bounds")
            .Where(bound => bound.Text("key") is "limits" && data.ScopeOf(bound) == cells.SamplesOf(cell)[0].Scope)
            .Where(bound => PeriodMetrics.WithoutPeriod(bound.Text("metric")!) == PeriodMetrics.WithoutPeriod(metric))
            .Select(bound => bound.Text("verdict"))];
        return cell.InBlock!.Verdict switch
        {
            BlockRows.LimitBroken => verdicts.Contains("missed"),
            BlockRows.LimitOpen => verdicts.Contains("unknown") && !verdicts.Contains("missed"),
            _ => verdicts is [_, ..] && verdicts.All(verdict => verdict is "met"),
        };
    }
}
