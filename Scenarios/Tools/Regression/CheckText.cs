using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Output;
using static System.FormattableString;

namespace FlowSim.Scenarios.Regression;

/// <summary>Words a check for all its reports: the one-sentence verdict, the changes of each parameter set, the table
/// of changed metrics, and suggested commands. A safety change is one in halts, incorrect seals or
/// divergence.</summary>
internal static class CheckText
{
    private const int MaxChangedMetrics = 12;

    private const int MaxNamed = 3;

    /// <summary>The verdict in one sentence.</summary>
    public static string Answer(Check check) => HaltSummary.OpeningClauses(check) + CompareWithBaseline(check)
        + string.Concat(DescribeUnexpectedSymptoms(check.Runs).Concat(DescribeViolations(check.Bounds))
            .Select(line => $"; {line}"))
        + NewSeedText.VerdictClause(check);

    /// <summary>A line on the violations that leave some expectations unknown; none without any.</summary>
    internal static string[] DescribeViolations(IEnumerable<CheckedBound> bounds) => bounds
        .Any(bound => bound.HasViolation)
        ? ["the check fails, accepted or not, as a run that violated an invariant meets no expectation"]
        : [];

    /// <summary>A line for each bound in each set, the gravest verdicts first.</summary>
    internal static IEnumerable<string> Bounds(Check check) =>
        check.Bounds.OrderByDescending(bound => bound.Result.Verdict).Select(bound => bound.TextWithScenarioAndSet);

    /// <summary>A line on the symptoms of some runs that miss an expectation; none without any.</summary>
    internal static string[] DescribeUnexpectedSymptoms(IReadOnlyList<ComparedRun> runs) =>
        Symptoms.GroupByKind(runs.SelectMany(run => run.Now?.UnexpectedSymptoms ?? []), runs.Count) is [_, ..] symptoms
            ? [$"the check fails on unexpected symptoms, accepted or not: {SymptomText.Clauses(symptoms)}"]
            : [];

    /// <summary>The most severe warnings about the current runs, and the number of further ones in check.md.</summary>
    internal static IEnumerable<string> Warnings(Check check)
    {
        const int MaxWarnings = 3;
        string[] warnings = [.. check.Findings.Where(entry => entry.Finding.Severity is not FindingSeverity.Note)
            .OrderBy(entry => entry.Finding.Severity)
            .Select(entry => $"Warning in {entry.Scenario}: {DescribeFinding(entry.Finding)}")];
        return warnings.Length <= MaxWarnings ? warnings
            : [.. warnings.Take(MaxWarnings), Invariant($"check.md has {warnings.Length - MaxWarnings} more.")];
    }

    internal static string DescribeFinding(ResultFinding finding) => $"{finding.Message} [{finding.Code}]";

    private static string CompareWithBaseline(Check check)
    {
        string baseline = Path.GetFileName(Baseline.PathOf(check.File));
        if (check is { WhyIncomplete: not null, Runs.Count: 0 }) return $"no run was compared with {baseline}";
        if (!check.HasChanged && check.NewSeedFailures.Count == 0)
        {
            IEnumerable<string> reevaluated =
                check.ReevaluatedVerdicts.Select(line => $"; this build evaluates the same runs differently: {line}");
            return (check.WhyIncomplete is null ? "unchanged: " : "so far ")
                + $"{CountRuns(check.Runs.Count)} {(check.Runs.Count == 1 ? "matches" : "match")} {baseline}"
                + DescribeAcceptedFailures(check) + string.Concat(reevaluated);
        }

        if (check.Baseline.Runs.Count == 0)
            return Invariant($"there is no {baseline} yet: {RunsAre(check.Runs.Count)} new");
        List<string> parts = [];
        int changed = check.ChangedRuns.Count;
        if (changed > 0)
            parts.Add(Invariant($"{changed} of {CountRuns(check.Runs.Count)} ")
                + $"{(changed == 1 ? "differs" : "differ")} from {baseline}");
        if (check.ReversedVerdicts.Count > 0) parts.Add("a model variant reverses a verdict");
        if (check.NewSeedFailures.Count > 0)
            parts.Add($"{CountRuns(check.NewSeedFailures.Count)} with new seeds failed");
        string headline = check.SafetyChanges.Count == 0 ? "" : $"{SafetyHeadline(check, MaxNamed)}; ";
        return headline + string.Join(", and ", parts) + DescribeDroppedScenarios(check) + DescribeChange(check);
    }

    /// <summary>The verdict's clause on accepted scenarios that the check no longer covers; empty for none.</summary>
    private static string DescribeDroppedScenarios(Check check) => string.Concat(
        from sameReason in check.Runs.GroupBy(run => run.Key.Origin.NameInFile)
            .Where(scenario => check.WhyIncomplete is null && scenario.All(run => run.Now is null))
            .GroupBy(scenario => scenario.First().LostTag, scenario => scenario.Key)
        let names = sameReason.Count() > MaxNamed ? Invariant($"{sameReason.Count()} scenarios")
            : Strings.Joined(sameReason, "and")
        let verb = sameReason.Count() == 1 ? "is" : "are"
        select sameReason.Key is { } tag ? $"; {names} lost the tag '{tag}'"
            : $"; {names} {verb} no longer in the file");

    /// <summary>New forks and invariant violations, then the largest change in up to <paramref name="max"/> safety
    /// measures.</summary>
    internal static string SafetyHeadline(Check check, int max)
    {
        bool isOneSet = check.Runs.DistinctBy(run => run.Key.WithoutSeed()).Count() == 1;
        bool isOneScenario = check.Runs.DistinctBy(run => run.Key.Scenario).Count() == 1;
        SafetyChange[] named = [.. check.SafetyChanges.DistinctBy(change => (change.Measure, change.IsRise)).Take(max)];
        List<string> clauses =
        [
            .. CountCodes(check.ChangedRuns.SelectMany(run => run.NewFailures).Where(IsForkOrViolation))
                .Select(failure => DescribeFailure(failure.Code, failure.Count)),
            .. named.Select(change => change.Description + Location(change.Run) + change.SignificanceSuffix),
        ];
        int more = check.SafetyChanges.Count - named.Length;
        if (more > 0)
            clauses.Add(Invariant($"{more} more {(more == 1 ? "change" : "changes")} in halts or divergence"));
        bool hasOtherWindow = check.ChangedRuns.Any(run => CountedWindow.DescribeChange(run) is not null
            && named.Any(change => change.Run.WithoutSeed() == run.Key.WithoutSeed()));
        if (hasOtherWindow) clauses.Add("the divergence window changed too");
        return string.Join("; ", clauses);

        string Location(RunKey run)
        {
            if (isOneSet) return "";
            return isOneScenario ? $" in set {run.Set}" : $" in {run.Scenario}, set {run.Set}";
        }
    }

    private static bool IsForkOrViolation(string code) =>
        code is RunFailureCode.InvariantViolated or RunFailureCode.Forked;

    /// <summary>The verdict's clause on what changed: new failures, or else metrics.</summary>
    private static string DescribeChange(Check check)
    {
        ComparedRun[] changed = [.. check.ChangedRuns.Where(run => run is { Before: not null, Now: not null })];
        if (changed.Length == 0) return "";
        bool hasSafetyHeadline = check.SafetyChanges.Count > 0;
        // Failures come first: a halted chain leaves few metrics to compare.
        if (changed.SelectMany(run => run.NewFailures)
            .FirstOrDefault(code => !hasSafetyHeadline || !IsForkOrViolation(code)) is { } failure)
            return $"; {DescribeFailure(failure, changed.Count(run => run.NewFailures.Contains(failure)))}";
        // If the headline already names a safety change, add only the other metrics that are significantly worse.
        if (hasSafetyHeadline)
            return NameByVerdict(check.ChangedMetrics
                .Except(check.SafetyChanges.Select(change => change.Test).OfType<ChangedMetric>()).Where(IsWorse));
        int lostMetrics = changed
            .SelectMany(run => run.DifferingMetrics.Where(name => !run.Now!.MetricValues.ContainsKey(name)))
            .Distinct().Count();
        if (lostMetrics > 0)
            return Invariant($"; no longer measured: {lostMetrics} {(lostMetrics == 1 ? "metric" : "metrics")}");
        if (check is { ChangedMetrics.Count: 0, HasRareCauseChanges: true })
            return "; metrics of screened seeds are not compared, the report has the current risks";
        if (check.ChangedMetrics.Count == 0) return "; no metric changed by more than its margin";
        return DescribeChangedMetrics(check);
    }

    /// <summary>Names the worse metrics if there are any. Otherwise it names the first of these groups that has one:
    /// primary metrics without a verdict, better metrics, and those that merely differ.</summary>
    private static string DescribeChangedMetrics(Check check)
    {
        // A metric that moved in several sets is named once: as worse, likely worse, or primary without a verdict, in
        // that order. Among other changes, one with a verdict is preferred.
        ChangedMetric[] mostSevere = [.. check.ChangedMetrics.GroupBy(change => change.Metric.Name)
            .Select(sets =>
                sets.MaxBy(change =>
                    (IsWorse(change), change.IsLikelyLoss, IsUndecidedPrimary(change), !IsUndecided(change)))!)];
        // Improved metrics must not hide a likely loss or a primary metric without a verdict.
        string undecidedClause = NameByVerdict(mostSevere.Where(IsUndecidedPrimary));
        IEnumerable<ChangedMetric> atWorstLikelyLoss = check.ChangedMetrics
            .Where(change => mostSevere.Any(gravest => gravest.IsLikelyLoss && gravest.Metric == change.Metric));
        string worseClause = NameByVerdict(mostSevere.Where(IsWorse)) + LikelyLosses(atWorstLikelyLoss);
        if (worseClause.Length > 0) return worseClause + undecidedClause;
        if (check.ChangedMetrics.All(change => change.VerdictKind is VerdictKind.Undecided))
            return "; the metric changes are inconclusive, add seeds to the file and its baseline";
        IEnumerable<string> others = ((VerdictKind[])[VerdictKind.Better, VerdictKind.Differs])
            .Select(verdict => NameByVerdict(mostSevere.Where(change => change.VerdictKind == verdict)));
        return others.Prepend(undecidedClause).FirstOrDefault(clause => clause.Length > 0) ?? NameByVerdict(mostSevere);

        static bool IsUndecided(ChangedMetric change) =>
            change is { IsLikelyLoss: false, VerdictKind: VerdictKind.Undecided or VerdictKind.Incomplete };

        static bool IsUndecidedPrimary(ChangedMetric change) => change.IsPrimary && IsUndecided(change);
    }

    private static bool IsWorse(ChangedMetric change) => change.VerdictKind is VerdictKind.Worse;

    /// <summary>A clause per verdict that names its first metrics; empty for none.</summary>
    private static string NameByVerdict(IEnumerable<ChangedMetric> changes) => string.Concat(
        from sameVerdict in changes.GroupBy(change => change.VerdictText, change => change.Metric.DisplayName)
        let metrics = sameVerdict.Distinct().ToArray()
        select $"; {sameVerdict.Key}: {string.Join(", ", metrics.Take(MaxNamed))}"
            + AndMore(metrics.Length, MaxNamed));

    /// <summary>Such as "; likely worse: p99 finality latency (5.21 to 6.71 s)"; empty for none.</summary>
    private static string LikelyLosses(IEnumerable<ChangedMetric> changes)
    {
        ChangedMetric[] losses = [.. changes.Where(change => change.IsLikelyLoss)
            .OrderByDescending(change => change.IsPrimary).ThenByDescending(change => change.Metric.IsHeadline)
            .ThenByDescending(change => change.Metric.Unit is "s").ThenByDescending(change => change.ChangeInMargins)
            .DistinctBy(change => change.Metric)];
        if (losses.Length == 0) return "";
        IEnumerable<string> named = losses.Take(MaxNamed).Select(loss =>
            $"{loss.Metric.DisplayName} "
            + $"({PageNews.DescribeChange(loss.Metric, loss.Compared.Before, loss.Compared.Now)})");
        return $"; {losses[0].VerdictText}: {string.Join(", ", named)}{AndMore(losses.Length, MaxNamed)}";
    }

    private static string AndMore(int total, int shown) => total > shown ? Invariant($" and {total - shown} more") : "";

    /// <summary>A line per set and kind of change; sets with a safety change first.</summary>
    public static IEnumerable<string> Changes(Check check) =>
        from set in check.SafetyChanges.Select(change => change.Run).Concat(check.ChangedRuns.Select(run => run.Key))
            .Select(run => run.WithoutSeed()).Distinct()
        from line in DescribeSet(check, [.. check.Runs.Where(run => run.Key.WithoutSeed() == set)], includeSafety: true)
        select $"{set.Scenario}, set {set.Set}: {line}";

    /// <summary>Lists the failures that the baseline accepts, as a reminder.</summary>
    private static string DescribeAcceptedFailures(Check check) => string.Concat(
        CountCodes(check.Runs.Where(run => run.Now?.UnexpectedSymptoms is []).SelectMany(run => run.Now!.FailureCodes))
            .Select(failure =>
                Invariant($"; accepted earlier: {RunFailureCode.Text(failure.Code)} in {failure.Count}")));

    /// <summary>The table of metrics that changed by more than their margins; null if none did.</summary>
    public static SummaryTable? TabulateChanges(Check check, int max = MaxChangedMetrics)
    {
        if (check.ChangedMetrics.Count == 0) return null;
        string[][] primary = Rows(isPrimary: true), rows = [.. primary, .. Rows(isPrimary: false)];
        // Always show all primary metrics, and some others.
        max = Math.Max(max, primary.Length + max / 2);
        List<string> notes = [];
        if (rows.Length > max) notes.Add(Invariant($"{rows.Length - max} more not shown"));
        notes.Add("baseline, current: medians over seeds; paired change: the median of the differences per seed");
        NoteIfAny(change => change.Metric.CountsFailures, "for failure counts, all are means per run");
        NoteIfAny(change => change.Metric.IsWindowMetric,
            "for metrics of the divergence window, all are means, with a 95% CI");
        NoteIfAny(change => change.IsLikelyLoss,
            "likely worse: the change is not significantly worse, but its CI excludes 0");
        NoteIfAny(change => change is { VerdictKind: VerdictKind.Undecided, IsLikelyLoss: false },
            "inconclusive: the change is not significant");
        NoteIfAny(change => change.MoreSeeds is not null,
            "+n: a verdict needs about n more seeds, in the scenario and in its baseline");
        return new SummaryTable("",
            ["scenario", "set", "metric", "baseline", "current", ResultTables.ChangeHeading, "verdict"],
            [.. rows.Take(max)], notes);

        void NoteIfAny(Func<ChangedMetric, bool> applies, string note)
        {
            if (check.ChangedMetrics.Any(applies)) notes.Add(note);
        }

        // Sets with identical changes share a row.
        string[][] Rows(bool isPrimary) => [.. check.ChangedMetrics.Where(change => change.IsPrimary == isPrimary)
            .Select(RowOf).GroupBy(row => row with { Set = "" }, row => row.Set, (row, sets) => (string[])
                [row.Scenario, string.Join(", ", sets), row.Metric, row.Before, row.Now, row.Change, row.Verdict])];
    }

    internal static string DescribeMetric(ChangedMetric change)
    {
        MetricRow row = RowOf(change);
        return $"{row.Metric}: baseline {row.Before}, current {row.Now}, {ResultTables.ChangeHeading} {row.Change}: "
            + row.Verdict;
    }

    /// <summary>The command that accepts the current results as the baseline.</summary>
    public static string AcceptCommand(Check check) =>
        $"{CommandHint.Executable} check {Quote.Argument(check.File)}{check.SelectionOptions} --accept \"reason\"";

    /// <summary>
    /// The command that finds the first difference from an older build; null if no run with unedited inputs changed.
    /// </summary>
    public static string? DiffCommandFor(Check check) => check.EarliestDifferingRun is not { Key: var run } ? null
        : Invariant($"{CommandHint.Executable} diff {Quote.Argument(check.File)} ")
            + Invariant($"--scenario {Quote.Argument(run.Scenario)} ")
            + Invariant($"--set {Quote.Argument(run.Set)} --seed {run.Seed} --older OLDER_BUILD");

    /// <summary>Describes how the runs of a set changed.</summary>
    /// <param name="includeSafety">Whether to begin with its changes in safety and in the divergence window.</param>
    internal static IEnumerable<string> DescribeSet(Check check, IReadOnlyList<ComparedRun> set, bool includeSafety)
    {
        if (includeSafety)
        {
            foreach (SafetyChange change in
                check.SafetyChanges.Where(safetyChange => set.Any(run => run.Key == safetyChange.Run)))
                yield return change.Text;
            if (set.Select(CountedWindow.DescribeChange).OfType<string>().FirstOrDefault() is { } window)
                yield return window;
        }

        int total = set.Count;
        ComparedRun[] changed = [.. set.Where(run => !run.IsUnchanged)];
        ComparedRun[] withOtherTrace = [.. changed.Where(run => run.HasOtherTrace)];
        if (withOtherTrace.Length > 0)
        {
            DateOnly[] since = [.. withOtherTrace.Where(run => check.DigestSince.ContainsKey(run.Key))
                .Select(run => check.DigestSince[run.Key]).Where(date => date < check.Date)];
            string first = withOtherTrace.Min(run => run.FirstDifferingCheckpoint?.Value) is { } view
                ? Invariant($", first before view {view}")
                : "";
            yield return Invariant($"traces differ in {withOtherTrace.Length} of {CountRuns(total)}{first}")
                + (since.Length > 0 ? Invariant($", since {since.Min():yyyy-MM-dd}") : "");
        }

        ComparedRun[] withOtherMetrics =
            [.. changed.Where(run => !run.HasOtherTrace && run.DifferingMetrics.Count > 0)];
        if (withOtherMetrics.Length > 0)
        {
            string[] metrics = [.. withOtherMetrics.SelectMany(run => run.DifferingMetrics).Distinct()];
            const int MaxListedMetrics = 8;
            yield return Invariant($"metrics differ in {withOtherMetrics.Length} of {CountRuns(total)} ")
                + (withOtherMetrics.Any(run => run.Before!.IsDigestOld)
                    ? "(the baseline's digests are too old to compare traces): "
                    : "with identical traces: ")
                + string.Join(", ", metrics.Take(MaxListedMetrics)) + AndMore(metrics.Length, MaxListedMetrics);
        }

        if (changed.FirstOrDefault(run => run.HasOtherInputs) is { } edited)
            yield return DescribePlanChange(edited.Before!.PlanLines,
                StoredPlanText.Comparable(edited.Now!, edited.Before));
        foreach (HostChange rules in changed.Select(run => run.HostChange).OfType<HostChange>().Distinct())
            yield return rules.Text;
        if (changed.Any(run => run.IsCauseUnknown))
            yield return "the baseline is from an earlier release, which expanded 'upgrade-study' differently; whether "
                + "the study was also edited is unknown";
        if (withOtherTrace.Any(run => OldPlanning.HadOtherDefaults(run.Before!.Release)))
            yield return "some defaults have changed since the baseline's release; the changelog lists them";
        string novelty = changed.All(run => run.Before is null) ? "" : ", not in the baseline";
        foreach ((string code, int count) in CountCodes(changed.SelectMany(run => run.NewFailures)))
            yield return DescribeFailure(code, count) + novelty;
        foreach ((string code, int count) in CountCodes(changed.SelectMany(run => run.ResolvedFailures)))
            yield return Invariant($"resolved in {CountRuns(count)}: {RunFailureCode.Text(code)}");
        // Without a baseline every run is new, so do not repeat that for each set.
        int added = changed.Count(run => run.Before is null);
        if (check.Baseline.Runs.Count > 0 && added > 0) yield return $"{RunsAre(added)} new";
        ComparedRun[] removed = [.. changed.Where(run => run.Now is null)];
        if (removed.Length > 0)
            yield return $"{RunsAre(removed.Length)} no longer "
                + (removed[0].LostTag is { } tag ? $"checked: the scenario lost the tag '{tag}'" : "in the file");
    }

    /// <summary>Describes an edit of the scenario file by comparing the stored plans.</summary>
    internal static string DescribePlanChange(IReadOnlyList<string> before, IReadOnlyList<string> now)
    {
        string[] removed = [.. Settings(before).Except(Settings(now))];
        string[] addedWords = [.. Settings(now).Except(Settings(before))];
        return (addedWords.Length, removed.Length) switch
        {
            (0, 0) when !before.Any(IsHash) => "their inputs changed, in the file or in this release of FlowSim",
            (0, 0) => "their inputs in the file changed",
            (0, _) => $"removed from the file: {string.Join(", ", removed)}",
            (_, 0) => $"added to the file: {string.Join(", ", addedWords)}",
            _ => $"the file has {string.Join(", ", addedWords)} instead of {string.Join(", ", removed)}",
        };

        // Compare flags one by one. Skip calibration notes, which come from the profile and not from the file.
        static IEnumerable<string> Settings(IEnumerable<string> plan) => plan
            .Where(line => !line.StartsWith("calibrated: ", StringComparison.Ordinal) && !IsHash(line)
                && !line.StartsWith(CheckScope.TagLinePrefix, StringComparison.Ordinal)
                && !line.StartsWith(HostChange.PlanLinePrefix, StringComparison.Ordinal)
                && !line.StartsWith(CountedWindow.PlanLinePrefix, StringComparison.Ordinal))
            .SelectMany(line => line.StartsWith("--", StringComparison.Ordinal) ? line.Split(' ') : [line]);

        static bool IsHash(string line) => line.StartsWith(BaselineRun.YamlHashPrefix, StringComparison.Ordinal);
    }

    /// <summary>A failure and the number of runs that have it.</summary>
    internal static string DescribeFailure(string code, int runs) =>
        Invariant($"{RunFailureCode.Text(code)} in {CountRuns(runs)}");

    private static IEnumerable<(string Code, int Count)> CountCodes(IEnumerable<string> codes) =>
        codes.CountBy(code => code).Select(code => (code.Key, code.Value));

    private static MetricRow RowOf(ChangedMetric change)
    {
        int decimals = change.Metric.Decimals;
        (Estimate before, Estimate now) = change.Compared;
        return new(change.Scenario, change.Set,
            Metric: (change.Absolute is null ? "" : "absolute ") + change.Metric.Heading,
            Before: before.ToValueText(decimals), Now: now.ToValueText(decimals),
            Change: change.Metric.Reported(change.Difference).ToSignedText(decimals),
            Verdict: change.VerdictText + (change.MoreSeeds is { } more ? Invariant($" +{more}") : ""));
    }

    private static string CountRuns(int count) => Invariant($"{count} {(count == 1 ? "run" : "runs")}");

    private static string RunsAre(int count) => $"{CountRuns(count)} {(count == 1 ? "is" : "are")}";

    private sealed record MetricRow(
        string Scenario, string Set, string Metric, string Before, string Now, string Change, string Verdict);
}
