using System.ComponentModel;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Regression;

/// <summary>The format of <c>check.json</c>. Its property names are released, and the descriptions become the manual's
/// reference page.</summary>
internal sealed partial record CheckJson(
    [property: Description("`flowsim-check/1`. Fields may be added, and never change their meaning.")] string Format,
    [property: Description("The scenario file.")] string File,
    [property: Description("The date of the check, as in `2026-12-23`.")] DateOnly Night,
    [property: Description("The FlowSim version and build.")] string Program,
    [property: Description("Whether all runs match the baseline, without unexpected symptoms or violations.")]
    bool Unchanged,
    [property: Description("Why the check is incomplete, such as a full disk; null if it is complete.")]
    string? Unjudged,
    [property: Description("The answer in one sentence.")] string Answer,
    [property: Description("Every run of the file or the baseline.")] IReadOnlyList<CheckJson.Run> Runs,
    [property: Description("Metrics that changed by more than their margin, the worse ones first.")]
    IReadOnlyList<CheckJson.Figure> Moved,
    [property: Description("Where the first changed run differs from the build of the last passing check.")]
    IReadOnlyList<string> Beginning,
    [property: Description("A line for each expectation that is newly missed.")]
    IReadOnlyList<string> Missed,
    [property: Description("A line for each verdict that a model variant newly reverses.")]
    IReadOnlyList<string> Turned,
    [property: Description("A line for each run with a new seed that failed.")] IReadOnlyList<string> Found,
    [property: Description("A line for each run without a result, after a lost worker or an internal error.")]
    IReadOnlyList<string> Failed)
{
    private static readonly CheckFileJson IndentedJson = new(new JsonSerializerOptions(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    });

    [Description("Changes in halts, incorrect seals and divergence, significant or not; rises first.")]
    public IReadOnlyList<Count> Safety { get; init; } = [];

    [Description("Every run with a new seed that has a result.")]
    public IReadOnlyList<NewSeed> NewSeeds { get; init; } = [];

    [Description("The rates of events among the new seeds of all nights with the current inputs and simulator.")]
    public IReadOnlyList<Rate> Pooled { get; init; } = [];

    [Description("A line for each file of the history that is damaged or newer, for a history that starts again, "
        + "and for each pool with unfinished runs.")]
    public IReadOnlyList<string> HistoryNotes { get; init; } = [];

    [Description("The [findings](warnings.md) of the current runs with the file's seeds, accepted or not.")]
    public IReadOnlyList<Warned> Findings { get; init; } = [];

    [Description("The story of the worst run that fails the check with a harm or a divergence, as lines.")]
    public IReadOnlyList<string> Story { get; init; } = [];

    [JsonInclude]
    internal IReadOnlyList<Judged> Bounds { get; init; } = [];

    public static void Write(Stream stream, Check check) =>
        JsonSerializer.Serialize(stream, Of(check), IndentedJson.CheckJson);

    private static CheckJson Of(Check check) => new("flowsim-check/1", check.File, check.Date, Build.Name,
        check.HasPassed, check.WhyIncomplete, CheckText.Answer(check),
        Runs: [.. check.Runs.Select(run => Run.Of(run, check.DigestSince))],
        Moved: [.. check.ChangedMetrics.OrderBy(change => ChangeTests.SortRank(change.VerdictKind)).Select(Figure.Of)],
        check.FirstDifferenceLines,
        Missed: [.. check.NewlyMissed.Select(note => note.Line)],
        Turned: check.ReversedVerdicts,
        Found: [.. check.NewSeedFailures.Select(note => note.Line)],
        Failed: [.. check.RunsWithoutResult.Select(note => note.Line)])
    {
        // The count of diverged runs goes last, so that the entries of earlier releases keep their indexes.
        Safety = [.. check.SafetyChanges
            .OrderBy(change => change.Measure.Metric == Analysis.Metrics.RateMetrics.DivergedRun)
            .Select(Count.Of)],
        NewSeeds = [.. check.NewSeedRuns.Select(run =>
            new NewSeed(run.Key.Scenario, run.Key.Set, run.Key.Seed, run.HistoryRecord.Events, run.Finding,
                run.Replay))],
        Pooled = [.. check.History.SelectMany(pool => pool.Rates, Rate.Of)],
        Story = check.Story?.LinesAtWidth(null) ?? [],
        Bounds = [.. check.Bounds.Select(Judged.Of)],
        HistoryNotes = check.HistoryNotes,
        Findings =
            [.. check.Findings.Select(entry => new Warned(entry.Scenario, entry.Finding.Scope.Set, entry.Finding.Code,
                Strings.NameOf(entry.Finding.Severity), entry.Finding.Message))],
    };

    /// <summary>An expectation or limit in one set.</summary>
    internal sealed record Judged(
        [property: Description("The scenario.")] string Scenario,
        [property: Description("The parameter set.")] string Set,
        [property: Description("`expect` or `limits`.")] string Key,
        [property: Description("The bound's position under that key, from 0.")] int Entry,
        [property: Description("The [metric](metrics.md).")] string Metric,
        [property: Description("`met`, `missed` or `unknown`.")] string Verdict,
        [property: Description("The judged value, as in [result.json](result-json.md); null for none.")]
        double? Value,
        [property: Description("The same as a line, with the bound.")] string Message,
        [property: Description("Why the bound is ambiguous, as in [result.json](result-json.md); usually "
            + "empty.")]
        IReadOnlyList<BoundWarning> Warnings)
    {
        internal static Judged Of(CheckedBound bound) => new(bound.Scenario, bound.Result.Set,
            Strings.NameOf(bound.Result.Key), bound.Result.Entry, bound.Result.Metric,
            Strings.NameOf(bound.Result.Verdict), bound.Result.Value, bound.Text, bound.Result.Warnings);
    }

    /// <summary>A finding of one scenario's current runs.</summary>
    public sealed record Warned(
        [property: Description("The scenario.")] string Scenario,
        [property: Description("The parameter set; null for all.")] string? Set,
        [property: Description("Its code.")] string Code,
        [property: Description("Its severity.")] string Severity,
        [property: Description("The same as a sentence, with its evidence.")] string Message);

    /// <summary>A run with a new seed.</summary>
    public sealed record NewSeed(
        [property: Description("The scenario.")] string Scenario,
        [property: Description("The parameter set.")] string Set,
        [property: Description("The seed.")] ulong Seed,
        [property: Description("Its events, named as in the [history](#historydatejson); usually empty.")]
        IReadOnlyList<string> Events,
        [property: Description("The same as a line with the values; null without events.")] string? Finding,
        [property: Description("The command that replays it.")] string Replay);

    /// <summary>The rate of an event in the pooled runs of one set.</summary>
    public sealed record Rate(
        [property: Description("The scenario.")] string Scenario,
        [property: Description("The parameter set.")] string Set,
        [property: Description("The event.")] string Event,
        [property: Description("Runs that had it.")] int Count,
        [property: Description("Pooled runs whose outcome is known.")] int Runs,
        [property: Description("The lower end of the anytime-valid confidence interval, from 0 to 1.")] double Low,
        [property: Description("Its upper end.")] double High,
        [property: Description("Its two-sided confidence level.")] double Level,
        [property: Description("The first pooled date.")] DateOnly Since,
        [property: Description("The number of pooled dates.")] int Nights,
        [property: Description("What changed before the pool began: `scenario`, `simulator`, "
            + "`scenario and simulator`, or null.")]
        string? Change)
    {
        [Description("Further runs: unfinished ones and, except in their own rates, violations and forks. For "
            + "`off-schedule`, also those whose schedule could not be judged. `high` "
            + "assumes that all of them had the event, and `low` that none did.")]
        public int Unknown { get; init; }

        [Description("Those of them that did not finish.")]
        public int Unfinished { get; init; }

        internal static Rate Of(ScenarioHistory pool, PooledRate rate) => new(pool.Name, rate.Set, rate.Event.Name,
            rate.Count, rate.Runs, rate.Share.Low, rate.Share.High, Estimate.Confidence, rate.Dates[0],
            rate.Dates.Count, rate.Change)
        { Unknown = rate.Unknown, Unfinished = rate.Unfinished };
    }

    /// <summary>A change in halts, incorrect seals or divergence.</summary>
    public sealed record Count(
        [property: Description("The scenario.")] string Scenario,
        [property: Description("The parameter set.")] string Set,
        [property: Description("The [metric](metrics.md), or `halted-at-end` for runs that ended halted or stalled.")]
        string Metric,
        [property: Description("The count in the baseline, summed over the seeds that both have.")] int Before,
        [property: Description("Its denominator; null if the metric is not a share.")] int? BeforeOf,
        [property: Description("The current count.")] int Now,
        [property: Description("Its denominator.")] int? NowOf,
        [property: Description("Whether the paired test finds the change significant.")] bool Significant)
    {
        internal static Count Of(SafetyChange change) => new(change.Run.Scenario, change.Run.Set,
            change.Measure.Metric.Name, change.Before.Count, change.Before.Total, change.Now.Count, change.Now.Total,
            change.IsSignificant);
    }

    /// <summary>A run compared with the baseline.</summary>
    public sealed record Run(
        [property: Description("The scenario.")] string Scenario,
        [property: Description("The parameter set.")] string Set,
        [property: Description("The seed.")] ulong Seed,
        [property: Description("`unchanged`, `changed`, `new`, or `gone` if it left the file or lost the check's tag.")]
        string State,
        [property: Description("Its current digest.")] string? Digest,
        [property: Description("Its digest in the baseline.")] string? Before,
        [property: Description("The first checkpoint view at which its trace differs, if known.")] ulong? PartedBefore,
        [property: Description("The date of the first check with its current digest, if known.")] DateOnly? Since,
        [property: Description("Metrics whose values differ.")] IReadOnlyList<string> Metrics,
        [property: Description("Its halts, forks and missed expectations; usually empty.")] IReadOnlyList<string> Wrong)
    {
        internal static Run Of(ComparedRun run, IReadOnlyDictionary<RunKey, DateOnly> since) => new(
            run.Key.Scenario, run.Key.Set, run.Key.Seed, StateOf(run), run.Now?.Digest, run.Before?.Digest,
            run.HasOtherTrace ? run.FirstDifferingCheckpoint?.Value : null,
            since.TryGetValue(run.Key, out DateOnly date) ? date : null, run.DifferingMetrics,
            [.. (run.Now?.FailureCodes ?? []).Select(RunFailureCode.JsonText)]);

        private static string StateOf(ComparedRun run) => run switch
        {
            { Before: null } => "new",
            { Now: null } => "gone",
            { IsUnchanged: true } => "unchanged",
            _ => "changed",
        };
    }

    /// <summary>A metric that changed by more than its margin.</summary>
    public sealed record Figure(
        [property: Description("The scenario.")] string Scenario,
        [property: Description("The parameter set.")] string Set,
        [property: Description("The [metric](metrics.md).")] string Metric,
        [property: Description("The unit of all values here.")] string Unit,
        [property: Description("The median (for failure counts and window metrics, the mean) in the baseline.")]
        double? Before,
        [property: Description("The same for the current runs.")] double? Tonight,
        [property: Description("The same for the differences per seed.")] double? Difference,
        [property: Description("The equivalence margin; null if there is none.")] double? Margin,
        [property: Description("The verdict on the change: `worse`, `better`, `differs`, `undecided`.")]
        string Verdict)
    {
        internal static Figure Of(ChangedMetric change) => new(change.Scenario, change.Set, change.Metric.Name,
            change.Metric.Unit, FiniteOrNull(change.Before), FiniteOrNull(change.Now), FiniteOrNull(change.Difference),
            change.Margin,
            CompareTable.Name(change.VerdictKind));

        private static double? FiniteOrNull(Estimate estimate) =>
            double.IsFinite(estimate.Value) ? estimate.Value : null;
    }

    [JsonSerializable(typeof(CheckJson))]
    private sealed partial class CheckFileJson : JsonSerializerContext;
}
