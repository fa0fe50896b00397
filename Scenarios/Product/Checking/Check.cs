using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Checking;

/// <summary>What a night's runs came to, held against the baseline.</summary>
/// <param name="File">The scenario file as its user wrote it.</param>
/// <param name="Night">The night.</param>
/// <param name="Baseline">What was accepted before.</param>
/// <param name="Runs">Every run of the file or the baseline.</param>
/// <param name="Moved">Figures that moved beyond their margins.</param>
/// <param name="Missed">A line for each expectation that is missed and was not when the baseline was accepted.</param>
public sealed record Check(string File, DateOnly Night, Baseline Baseline, IReadOnlyList<ComparedRun> Runs,
    IReadOnlyList<MovedFigure> Moved, IReadOnlyList<RunNote> Missed)
{
    /// <summary>A line for each run under a new seed that broke a check of the protocol, or whose chain stopped.
    /// </summary>
    public IReadOnlyList<RunNote> Found { get; init; } = [];

    /// <summary>The runs with new seeds that have a result. Only those in <see cref="Found"/> fail the check.</summary>
    internal IReadOnlyList<NewRun> NewRuns { get; init; } = [];

    /// <summary>The runs with new seeds that have none.</summary>
    internal IReadOnlyList<RunKey> Unfinished { get; init; } = [];

    /// <summary>The history of each scenario, with this check; empty if the check could not be added to it.</summary>
    internal IReadOnlyList<ScenarioHistory> History { get; init; } = [];

    /// <summary>A line for each file of the history that was left out, and each pool with unfinished runs.</summary>
    internal IReadOnlyList<string> HistoryNotes { get; init; } = [];

    /// <summary>A line for each run that has no result.</summary>
    public IReadOnlyList<RunNote> Failed { get; init; } = [];

    /// <summary>Changes in halts, incorrect seals and divergence, the gravest first. They lead every report.</summary>
    internal IReadOnlyList<SafetyChange> Safety { get; init; } = [];

    /// <summary>The findings of the current runs with the file's seeds. They do not affect the verdict.</summary>
    internal IReadOnlyList<(string Scenario, ResultFinding Finding)> Findings { get; init; } = [];

    /// <summary>Why the night is not judged; null if it is.</summary>
    public string? Unjudged { get; init; }

    /// <summary>A line for each scenario with a search, which a check does not repeat.</summary>
    internal IReadOnlyList<string> Searches { get; init; } = [];

    /// <summary>Whether runs of a study with a rare cause changed. <see cref="Moved"/> leaves those out.</summary>
    internal bool HasScreenedChanges { get; init; }

    /// <summary>The options that a printed command needs to act on the same runs.</summary>
    internal string Options { get; init; } = "";

    /// <summary>A line for each of the scenario file that somebody changed, where the older file was kept.</summary>
    public IReadOnlyList<string> Edits { get; init; } = [];

    /// <summary>A line for each verdict that turns in another world, and was not accepted.</summary>
    public IReadOnlyList<string> Turned { get; init; } = [];

    /// <summary>A line for each verdict that turns only as FlowSim judges the same runs otherwise than when they were
    /// accepted: no change of theirs.</summary>
    public IReadOnlyList<string> Rejudged { get; init; } = [];

    /// <summary>The first night of the present course of runs that changed, where nights are kept.</summary>
    public IReadOnlyDictionary<RunKey, DateOnly> Since { get; init; } = new Dictionary<RunKey, DateOnly>();

    /// <summary>Where the first run that changed parts from an older program's; nothing without one.</summary>
    public IReadOnlyList<string> Beginning { get; init; } = [];

    /// <summary>The run that shows best where a change of the program begins; null if the program changed nothing.
    /// </summary>
    public ComparedRun? First => Runs.Where(run => run is { Before: not null, Now: not null, IsAskedOtherwise: false }
            && (run.HasParted || run.Recounted.Count > 0))
        .MinBy(run => run.HasParted ? run.PartedBefore?.Value ?? ulong.MaxValue - 1 : ulong.MaxValue);

    /// <summary>The run that an older program is asked for: that, or one that somebody changed in the file. The program
    /// may have changed it too.</summary>
    public ComparedRun? Asked => First
        ?? Runs.FirstOrDefault(run => run is { Now: not null, IsAskedOtherwise: true, IsUnchanged: false });

    /// <summary>The runs that are not as they were.</summary>
    public IReadOnlyList<ComparedRun> Changed => [.. Runs.Where(run => !run.IsUnchanged)];

    /// <summary>Whether there is nothing to say.</summary>
    public bool IsUnchanged => Unjudged is null && !HasChanged && Found.Count == 0;

    /// <summary>Whether something is not as it was accepted.</summary>
    public bool HasChanged => Changed.Count > 0 || Turned.Count > 0;
}

/// <summary>Why a check has no verdict. <c>check.json</c> has these released values; people read
/// <see cref="Text"/>.</summary>
internal static class Incomplete
{
    public const string InternalError = "FlowSim is wrong, so this night is not judged";
    public const string RunsMissing = "not all runs were made, so this night is not judged";
    public const string SeedsMissing = "not all new seeds were tried, so this night is not judged";
    public const string ReportsMissing = "check incomplete: some reports were not written";

    public static string Text(string why) => why switch
    {
        InternalError => "check incomplete: internal error in FlowSim",
        RunsMissing => "check incomplete: some runs were not simulated",
        SeedsMissing => "check incomplete: some new seeds were not simulated",
        _ => why,
    };
}

/// <summary>One run, held against the baseline.</summary>
/// <param name="Before">What was accepted; null for a run that is new.</param>
/// <param name="Now">What it came to; null for a run that is no longer asked for.</param>
/// <param name="Recounted">Metrics whose figures differ.</param>
/// <param name="IsAskedOtherwise">Whether somebody changed what decides it: a parameter, or the world.</param>
public sealed record ComparedRun(
    RunLine? Before, RunLine? Now, IReadOnlyList<string> Recounted, bool IsAskedOtherwise)
{
    /// <summary>Whether it is of a study that is expanded differently than in the baseline's release, so that an edit
    /// of the file can be neither shown nor ruled out.</summary>
    internal bool IsCauseUnknown { get; init; }

    /// <summary>Which run it is.</summary>
    public RunKey Key => (Now ?? Before)!.Key;

    /// <summary>Whether it went another way than before, as far as fingerprints say.</summary>
    public bool HasParted => Before is { IsDigestOld: false } && Now is not null
        && !string.Equals(Before.Digest, Now.Digest, StringComparison.Ordinal);

    /// <summary>What is wrong with it and was not, or not accepted yet.</summary>
    public IEnumerable<string> NewlyWrong => (Now?.Wrong ?? []).Where(word => Before?.Is(word) != true);

    /// <summary>What was wrong with it and no longer is.</summary>
    public IEnumerable<string> NoLongerWrong =>
        Before is null || Now is null ? [] : Before.Wrong.Where(word => !Now.Is(word));

    /// <summary>Whether something else is wrong with it than was accepted.</summary>
    public bool IsOtherwiseWrong => NewlyWrong.Concat(NoLongerWrong).Any();

    /// <summary>Whether there is nothing to say.</summary>
    public bool IsUnchanged => Before is not null && Now is not null
        && !HasParted && !IsOtherwiseWrong && Recounted.Count == 0;

    /// <summary>The checkpoint before which it parted from the older run; null if that was after the last.</summary>
    public View? PartedBefore => Before!.Checkpoints.Zip(Now!.Checkpoints)
        .Where(pair => pair.First != pair.Second).Select(pair => (View?)pair.First.View).FirstOrDefault();

    /// <summary>Holds tonight's runs against a baseline.</summary>
    /// <remarks>
    /// A name means the same every night, whatever stands under it. Only a run whose name is new is looked for among
    /// those whose name is gone: by what decides it, or by its digest, as another program may describe it otherwise.
    /// </remarks>
    /// <param name="baseline">What was accepted.</param>
    /// <param name="tonight">What runs came to.</param>
    /// <param name="asked">The names of all runs that are asked for, also of those that were lost.</param>
    /// <param name="isMeant">Whether a scenario is in question: what others came to is not missed.</param>
    public static IReadOnlyList<ComparedRun> Of(
        Baseline baseline, Baseline tonight, IReadOnlySet<RunKey> asked, Predicate<string> isMeant)
    {
        Dictionary<RunKey, RunLine> byKey = baseline.Runs.ToDictionary(run => run.Key);
        List<RunLine> gone = [.. baseline.Runs.Where(run => isMeant(run.Key.Scenario) && !asked.Contains(run.Key))];
        HashSet<string> known = [.. baseline.Metrics];
        bool isSameFile = string.Equals(baseline.Files, tonight.Files, StringComparison.Ordinal);
        List<ComparedRun> compared = [];
        foreach (RunLine now in tonight.Runs)
        {
            if (!byKey.TryGetValue(now.Key, out RunLine? before))
            {
                before = gone.Find(run => run.Key.Seed == now.Key.Seed && run.HasInputsOf(now))
                    ?? gone.Find(run => run.Key.Seed == now.Key.Seed && Same(run.Digest, now.Digest))
                    ?? gone.Find(run => run.Key.Seed == now.Key.Seed && now.IsOfStudy && IsSameArm(run.Key, now.Key));
                if (before is not null) gone.Remove(before);
            }

            string[] differing = before is null ? [] : Differing(before, now, known);
            // An expected downtime also depends on the chances, and on the runs under their conditions.
            bool mayBeEdited = before is not null && !isSameFile
                && (!before.HasInputsOf(now) || differing.Contains(WindowMetrics.Downtime.Name, StringComparer.Ordinal))
                && !(before.Written is { } written && Same(written, now.Written ?? ""));
            bool isUnknown = mayBeEdited && before!.Written is null && now.IsOfStudy;
            compared.Add(new ComparedRun(before, now, differing, mayBeEdited && !isUnknown)
            {
                IsCauseUnknown = isUnknown,
            });
        }

        return [.. compared, .. gone.Select(run => new ComparedRun(run, null, [], IsAskedOtherwise: false))];
    }

    /// <summary>The name of a study's set ends with its share of affected chunks, which an edit may change.</summary>
    private static bool IsSameArm(RunKey one, RunKey other) => Same(one.Scenario, other.Scenario)
        && ScenarioGrid.PartsOf(one.Set) is [var strategy, "all", _]
        && ScenarioGrid.PartsOf(other.Set) is [var now, "all", _] && Same(strategy, now);

    private static string[] Differing(RunLine before, RunLine now, HashSet<string> known) =>
    [
        .. before.Figures.Keys.Union(now.Figures.Keys.Where(known.Contains), StringComparer.Ordinal)
            .Where(metric => before.Figures.TryGetValue(metric, out Bounded was)
                != now.Figures.TryGetValue(metric, out Bounded value) || was != value),
    ];

    private static bool Same(string one, string other) => string.Equals(one, other, StringComparison.Ordinal);
}

/// <summary>A line about one run.</summary>
public sealed record RunNote(RunKey Run, string Line)
{
    /// <summary>Why a run has no result. What is said of a lost worker names its run already.</summary>
    public static RunNote Of(FinishedRun failed) => new(failed.Run.Key,
        failed.Failure!.IsLost ? failed.Failure.Line : $"{failed.Run.Name}: {failed.Failure.Line}");
}

/// <summary>A metric that moved beyond its margin in a parameter set.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Set">The parameter set.</param>
/// <param name="Metric">The metric.</param>
/// <param name="Before">Its figure in the baseline.</param>
/// <param name="Now">Its figure tonight.</param>
/// <param name="Difference">By how much a run typically moved.</param>
/// <param name="Margin">What would have counted as equal; null for nothing.</param>
/// <param name="Claim">What that says of seeds that were not simulated.</param>
/// <param name="MoreSeeds">How many more would likely say it; null if it is said, or too many.</param>
public sealed record MovedFigure(string Scenario, string Set, MetricDefinition Metric, Estimate Before, Estimate Now,
    Estimate Difference, double? Margin, Claim Claim, int? MoreSeeds)
{
    /// <summary>Whether it is a primary metric of its scenario.</summary>
    internal bool IsPrimary { get; init; }

    /// <summary>The medians of the absolute values, where 0 is best; otherwise null.</summary>
    internal (Estimate Before, Estimate Now)? Absolute { get; init; }

    /// <summary>The two values that the difference refers to.</summary>
    internal (Estimate Before, Estimate Now) Compared => Absolute ?? (Before, Now);

    internal double InMargins => Margin > 0 ? Math.Abs(Difference.Value) / Margin.Value : 0;

    /// <summary>Whether it has no verdict, but moved the bad way with an interval that excludes 0. The adjustment for
    /// many tests guards claims of a gain, and must not hide a loss.</summary>
    internal bool IsLikelyLoss => Claim is Claim.Undecided or Claim.Incomplete or Claim.Differs
        && Metric.Criterion.IsHigherGood is { } isHigherGood && (IsPrimary || Metric.IsHeadline || Metric.IsTrouble)
        && Difference is { HasInterval: true } && (isHigherGood ? Difference.High < 0 : Difference.Low > 0);

    /// <summary>All that moved: the primary metrics, then the others. Within each, what is significantly worse comes
    /// first, and then the order is that of the catalogue.</summary>
    /// <param name="runs">The runs, held against the baseline.</param>
    /// <param name="criteria">By scenario, how its sets are judged.</param>
    public static IReadOnlyList<MovedFigure> Of(
        IReadOnlyList<ComparedRun> runs, IReadOnlyDictionary<string, Criteria> criteria) =>
        new ChangeTests(runs, criteria).Moved;
}

/// <summary>What makes <c>run</c> end with exit code 1 because of one run, in a word each.</summary>
public static class WrongRun
{
    /// <summary>More nodes are at fault than the protocol tolerates, and it broke.</summary>
    public const string Broken = "broken";

    internal const string ChainStopped = "chain-stopped";

    internal const string Forked = "forked";

    private const string Missed = "missed:";

    /// <summary>What is wrong with a run; mostly nothing.</summary>
    public static IEnumerable<string> Words(PlannedRun run, RunRecord record)
    {
        if (OfChain(run, record) is { } word) yield return word;
        if (CutShort.IsCutShort(run, record)) yield return "cut-short";
        // What is expected, is expected in the world of the file.
        if (run.Scenario.World is not null) yield break;
        foreach (string bounds in Expected.MissedBy(run.Scenario, record.Measurement).Select(BoundsOf)
            .Distinct(StringComparer.Ordinal))
            yield return Missed + bounds;
    }

    /// <summary>What is wrong with the chain of a run, unless its scenario allows it; mostly nothing.</summary>
    public static string? OfChain(PlannedRun run, RunRecord record) =>
        !BrokenChains.IsMissed(run.Scenario, [record.Measurement]) ? null
        : record.Measurement.ForkedSince is not null ? Forked
        : record.Measurement.Halted is not null ? ChainStopped
        : "sealing-stopped";

    /// <summary>Whether a word says that a figure is not as expected, and the chain may be well.</summary>
    public static bool IsMissed(string word) => word.StartsWith(Missed, StringComparison.Ordinal);

    /// <summary>A word as people read it.</summary>
    internal static string Text(string word) => word switch
    {
        Broken => "a protocol invariant was violated",
        ChainStopped => "finalization halted",
        "sealing-stopped" => "sealing halted",
        "cut-short" => "the simulation ended early or before a fault began",
        _ => Sentence(word),
    };

    /// <summary>A word as <c>check.json</c> has it. These values are released and do not change.</summary>
    /// <exception cref="FormatException">It is none of these words.</exception>
    public static string Sentence(string word) => word switch
    {
        Broken => "the protocol broke",
        Forked => "the chain forked",
        ChainStopped => "the chain stopped",
        "sealing-stopped" => "sealing stopped",
        "cut-short" => "the run ended before its time or before a fault",
        _ when IsMissed(word) => "missed the expected " + word[Missed.Length..]
            .Replace("≥", " ≥ ", StringComparison.Ordinal).Replace("≤", " ≤ ", StringComparison.Ordinal),
        _ => throw new FormatException($"'{word}' says nothing of a run"),
    };

    /// <summary>An expectation as one word: with other bounds it is another.</summary>
    private static string BoundsOf(Expectation expectation) => string.Create(CultureInfo.InvariantCulture,
        $"{expectation.Metric}{(expectation.Min is { } min ? $"≥{min:R}" : "")}")
        + string.Create(CultureInfo.InvariantCulture, $"{(expectation.Max is { } max ? $"≤{max:R}" : "")}");
}
