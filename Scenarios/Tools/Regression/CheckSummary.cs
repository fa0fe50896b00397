using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Scenarios.Regression;

/// <summary>The check's summary at the top of the HTML report: the verdict and the largest changes.</summary>
internal static class CheckSummary
{
    /// <summary>Limits the listed changes, to leave room for the plots.</summary>
    private const int MaxLines = 4;

    private const int MaxLinesPerKind = 3;

    private const int MaxNamedSets = 3;

    private const int MaxCharts = 2;

    public static PageNews ValuesOf(Check check)
    {
        (ScenarioName Scenario, string Text)[] severe = [.. DescribeSafetyChanges(check)
            .Concat(DescribeNewFailures(check)).Concat(DescribeWindowChanges(check)).Take(MaxLinesPerKind)];
        (ScenarioName Scenario, string Text)[] others =
            [.. check.Baseline.Runs.Count == 0 ? [] : DescribeOtherChanges(check)];
        ChangedMetric[] notable = NotableMetrics(check);
        string headline = Headline(check);
        MetricHistory[] charts =
            [.. check.History.Where(history => history.HasChart).SelectMany(history => history.Charts())];
        string[] changes =
        [
            .. severe.Select(change => change.Text), .. DescribeEdits(check).Take(MaxLinesPerKind),
            .. others.Take(MaxLinesPerKind - severe.Length).Select(change => change.Text),
            .. notable.Skip(MaxCharts).Take(MaxLines).Select(DescribeMetric),
        ];
        ScenarioName? mostChanged = check.SafetyChanges.FirstOrDefault(change => change.IsRise)?.Run.Origin
            ?? severe.Concat(others).FirstOrDefault().Scenario;
        return new PageNews(headline, !check.HasPassed)
        {
            Changes = [.. changes.Take(MaxLines), .. check.SearchNotes, .. check.HistoryNotes.Take(1)],
            Pictures = [.. notable.Take(MaxCharts).Select(change => ChartOf(check, change))],
            FirstScenario = mostChanged?.NameInFile,
            Numbers = [.. KeyNumbers(check)],
            Sets = [.. check.Runs.GroupBy(run => $"{run.Key.Scenario}, {run.Key.Set}")
                .Select(set => (set.Key, set.Count(run => !run.IsUnchanged), set.Count()))],
            History = charts.Length > 0 ? new History(charts) : null,
            NewSeeds = NewSeedSection(check),
        };
    }

    /// <summary>The verdict with its date. It names only one safety change, as the lines below give the rest.</summary>
    private static string Headline(Check check)
    {
        string incomplete = check.WhyIncomplete is { } reason ? $"{IncompleteReason.Text(reason)}; " : "";
        string answer = check.SafetyChanges.Count == 0 ? CheckText.Answer(check)
            : HaltSummary.OpeningClauses(check) + CheckText.SafetyHeadline(check, max: 1)
                + NewSeedText.VerdictClause(check);
        return $"Check of {check.Date:yyyy-MM-dd}: {incomplete}{answer}";
    }

    /// <summary>The changed metrics to show, each once. Beside a safety change, only the important ones are
    /// shown.</summary>
    private static ChangedMetric[] NotableMetrics(Check check) => [.. check.ChangedMetrics
        .Where(change => change.Difference.Censoring is not CensoringKind.InPart)
        .Where(change => check.SafetyChanges.Count == 0 || change.IsPrimary || change.Metric.IsWindowMetric
            || change.VerdictKind is VerdictKind.Worse)
        .DistinctBy(change => change.Metric.Name)];

    private static SeedPools? NewSeedSection(Check check)
    {
        if (check.NewSeedRuns.Count + check.HistoryNotes.Count == 0 && !NewSeedText.ScenariosWithPools(check).Any())
            return null;
        IEnumerable<SeedFinding> findings =
            NewSeedText.RunsWithFindings(check.NewSeedRuns)
                .Select(run => new SeedFinding(run.Finding!, run.SuggestedCommand));
        IEnumerable<SeedPool> pools =
            NewSeedText.ScenariosWithPools(check)
                .Select(pool => new SeedPool(pool.Heading, [.. pool.Rates.Select(pool.Line)]));
        return new SeedPools(NewSeedText.Heading(check) ?? "", [.. findings], [.. pools], check.HistoryNotes);
    }

    private static IEnumerable<KeyNumber> KeyNumbers(Check check)
    {
        int worse = check.ChangedMetrics.Count(change => change.VerdictKind is VerdictKind.Worse);
        int likelyWorse = check.ChangedMetrics.Count(change => change.IsLikelyLoss);
        int failed = check.ChangedRuns.Count(run => run.NewFailures.Any()) + check.NewSeedFailures.Count;
        if (check.SafetyChanges is [var gravestChange, ..])
        {
            yield return new KeyNumber(char.ToUpperInvariant(gravestChange.Measure.Noun[0])
                + gravestChange.Measure.Noun[1..],
                gravestChange.Now.ToString(), $"{gravestChange.Before} in the baseline")
            { Tone = gravestChange.IsRise ? Tone.Bad : Tone.Good };
        }

        yield return new KeyNumber("Runs that differ from the baseline",
            Invariant($"{check.ChangedRuns.Count} of {check.Runs.Count}"),
            Invariant($"{check.Runs.Count(run => run.Before is null)} new, ")
                + Invariant($"{check.Runs.Count(run => run.Now is null)} removed"))
        { Tone = check.HasPassed ? Tone.Good : Tone.Plain };
        KeyNumber worseMetrics = new("Metrics that are significantly worse", Invariant($"{worse}"),
            (likelyWorse > 0 ? Invariant($"{likelyWorse} likely worse; ") : "")
                + Invariant($"{check.ChangedMetrics.Count} changed by more than their margin"))
        { Tone = worse > 0 ? Tone.Bad : Tone.Plain };
        KeyNumber failures = new("Runs with a new failure", Invariant($"{failed}"),
            "halts, forks and missed expectations")
        { Tone = failed > 0 ? Tone.Bad : Tone.Plain };
        int findings = NewSeedText.RunsWithFindings(check.NewSeedRuns).Count;
        KeyNumber newSeedFindings = new("Findings in runs with new seeds",
            Invariant($"{findings} of {check.NewSeedRuns.Count}"),
            "halts, divergence and missed expectations")
        { Tone = findings > 0 ? Tone.Bad : Tone.Plain };
        // The summary has room for only three key numbers. If a safety change takes one, show only one of the next two.
        if (check.SafetyChanges.Count == 0 || failed == 0) yield return worseMetrics;
        if (check.SafetyChanges.Count == 0 || failed > 0)
            yield return failed == 0 && check.NewSeedRuns.Count > 0 ? newSeedFindings : failures;
    }

    /// <summary>The changes in halts, incorrect seals and divergence, except the first, which is in the headline. One
    /// change per measure and direction precedes the others.</summary>
    private static IEnumerable<(ScenarioName Scenario, string Text)> DescribeSafetyChanges(Check check) =>
        check.SafetyChanges.DistinctBy(change => (change.Measure, change.IsRise)).Union(check.SafetyChanges).Skip(1)
            .Select(change => (change.Run.Origin, $"{change.Run.Scenario}, set {change.Run.Set}: {change.Text}"));

    private static IEnumerable<(ScenarioName Scenario, string Text)> DescribeWindowChanges(Check check) =>
        check.ChangedRuns.Select(run => (Scenario: run.Key.Origin, Text: CountedWindow.DescribeChange(run)))
            .Where(entry => entry.Text is not null)
            .Distinct().Select(entry => (entry.Scenario, $"{entry.Scenario}: {entry.Text}"));

    /// <summary>Failures that the baseline does not accept; chain failures before missed expectations.</summary>
    private static IEnumerable<(ScenarioName Scenario, string Text)> DescribeNewFailures(Check check) =>
        (from run in check.ChangedRuns
         from code in run.NewFailures
         group run by (Scenario: run.Key.Origin, Code: code) into runs
         orderby RunFailureCode.IsMissedExpectation(runs.Key.Code)
         select (runs.Key.Scenario, $"{NameSets([.. runs])}: {CheckText.DescribeFailure(runs.Key.Code, runs.Count())}"))
        .Concat(check.NewSeedFailures.Select(note => (note.Run.Origin, note.Line)));

    /// <summary>A line per scenario on its changes other than new failures, then a line on where a trace first differs
    /// from the older build's.</summary>
    private static IEnumerable<(ScenarioName Scenario, string Text)> DescribeOtherChanges(Check check)
    {
        foreach (IGrouping<ScenarioName, ComparedRun> changed in check.ChangedRuns
            .Where(run => run.HasOtherTrace || !run.NewFailures.Any()).GroupBy(run => run.Key.Origin))
        {
            HashSet<RunKey> sets = [.. changed.Select(run => run.Key.WithoutSeed())];
            ComparedRun[] runsOfSets = [.. check.Runs.Where(run => sets.Contains(run.Key.WithoutSeed()))];
            string firstChange = CheckText.DescribeSet(check, runsOfSets, includeSafety: false).First();
            yield return (changed.Key, $"{NameSets([.. changed])}: {firstChange}");
        }

        if (check.FirstDifferenceLines is [var firstDifference, ..])
            yield return (check.RunToReplay!.Key.Origin, firstDifference);
    }

    /// <summary>Edits to the scenario file: the changed lines if known, or else the plan differences.</summary>
    private static IEnumerable<string> DescribeEdits(Check check)
    {
        if (!check.HasChanged) return [];
        if (check.Edits.Count > 0) return check.Edits;
        return check.ChangedRuns.Where(run => run is { HasOtherInputs: true, Before: not null, Now: not null })
            .Select(run => CheckText.DescribePlanChange(run.Before!.PlanLines, run.Now!.PlanLines)).Distinct();
    }

    private static string DescribeMetric(ChangedMetric changedMetric) => $"{changedMetric.VerdictText}: "
        + PageNews.DescribeBeforeAndNow(changedMetric.Metric, changedMetric.Before, changedMetric.Now)
        + $" ({changedMetric.Scenario}, set {changedMetric.Set})";

    /// <summary>A plot of a changed metric, with a dot per run.</summary>
    private static BeforeAfterChart ChartOf(Check check, ChangedMetric changedMetric)
    {
        ComparedRun[] runs = [.. check.Runs.Where(run => run is { Before: not null, Now: not null }
            && run.Key.Scenario == changedMetric.Scenario
            && run.Key.Set == changedMetric.Set)];
        string scenario = check.Runs.All(run => run.Key.Scenario == changedMetric.Scenario)
            ? ""
            : $"{changedMetric.Scenario}, ";
        return new BeforeAfterChart($"{changedMetric.VerdictText}: {PageNews.NameOf(changedMetric.Metric)} "
            + $"({scenario}set {changedMetric.Set})", changedMetric.Metric, ValuesOf(run => run.Before!),
            ValuesOf(run => run.Now!))
        { Censoring = (changedMetric.Before.Censoring, changedMetric.Now.Censoring) };

        double[] ValuesOf(Func<ComparedRun, BaselineRun> side) =>
        [
            .. from run in runs
               where side(run).MetricValues.ContainsKey(changedMetric.Metric.Name)
               select side(run).MetricValues[changedMetric.Metric.Name].Value,
        ];
    }

    private static string NameSets(IReadOnlyList<ComparedRun> runs)
    {
        string[] sets = [.. runs.Select(run => run.Key.Set).Distinct()];
        return $"{runs[0].Key.Scenario}, " + sets.Length switch
        {
            1 => $"set {sets[0]}",
            <= MaxNamedSets => $"sets {string.Join(", ", sets)}",
            _ => Invariant($"{sets.Length} sets"),
        };
    }
}
