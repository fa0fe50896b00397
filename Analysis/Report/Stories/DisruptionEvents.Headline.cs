using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.StoryWords;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <remarks>This part writes the headline: a few sentences on what went wrong in one run, and why. The fields, the
/// events and the terms "disruption" and "main disruption" are in DisruptionEvents.cs.</remarks>
internal sealed partial class DisruptionEvents
{
    public string Headline => string.Join(' ', ListOutcomeSentences()
        .DefaultIfEmpty(HealthyHeadline)
        .Concat(SizedOutcome.Shortfalls(run).Select(outcome => $"{MetricFormatter.Capitalized(outcome.Clause)}."))
        .Concat(LoadEvents.Outcome(run))
        .Concat(DescribePlannedPause())
        .Concat(LossText.Sentences(AffectedRun.Of(run)))
        .Concat(DescribeFailedScripts()));

    /// <summary>The headline of a run in which nothing went wrong. A story has no divergence window, so it leaves out
    /// only the nodes that went offline in the last minute.</summary>
    private string HealthyHeadline
    {
        get
        {
            if (run.Upgrade is not { End: var end }) return "The run did not halt.";
            int unobservedCount = UnobservedNode.FindAll(run, spec, end, new DivergenceWindow(SimTime.Zero, end))
                .Count(node => node.MayDiverge);
            return unobservedCount == 0 ? "The run did not halt, and no node diverged."
                : $"The run did not halt, but ended before the return of "
                    + $"{Count(unobservedCount, "node")} that could diverge.";
        }
    }

    private bool LeadsWithAccessLag =>
        accessLag is not null && symptoms is [{ Cause.Cause: StallCause.ExpiredTransactions }, ..];

    private bool LeadsWithDivergence => diverged.Length > 0 && !LeadsWithAccessLag && (Main is null || !IsSevere(Main));

    /// <summary>When the first incorrect result was sealed, and its block; null for none.</summary>
    private (SimTime At, ulong Block)? FirstIncorrectSeal
    {
        get
        {
            if (timeline.Events.FindAll(entry => entry.Kind is TimelineEventKind.IncorrectSeal) is [var first])
                return (first.At, first.Block);
            if (run.Divergence is { WrongSealAt: { } at, Heights.FirstIncorrectSeal: { } block }) return (at, block);
            return null;
        }
    }

    private bool IsInHeadline(Disruption disruption) =>
        !IsHalted && (disruption == Main || disruption == Array.Find(Disruptions, IsPlanned));

    /// <summary>What happened: every symptom, the gravest first, and then what else a reader must know.</summary>
    private IEnumerable<string> ListOutcomeSentences()
    {
        HashSet<StallCause> namedCauses = [];
        foreach (RunSymptom symptom in
            symptoms.Where(runSymptom => !runSymptom.IsConsequence && !ForkStalls.Contains(SourceOf(runSymptom))))
        {
            if (symptom.Kind is SymptomKind.Halt && Array.Find(Disruptions, PrecedesMain) is { } earlier)
            {
                yield return $"{earlier.Stage} halted at {words.Time(earlier.During.From)}"
                    + $"{CauseText.Because(earlier.Obstacle)}.";
            }
            yield return MetricFormatter.Capitalized(Clause(symptom))
                + (symptom.Cause is { } cause && namedCauses.Add(cause.Cause) ? $"{CauseText.Because(cause)}." : ".");
        }

        string[] consequences = [.. ListConsequences()];
        if (consequences is not []) yield return $"As a result, {Joined(consequences, "and")}.";
        if (DescribeDivergence() is { } divergence) yield return divergence;
        if (IsHalted) yield break;
        if (HealthIndicators.StaysInFallback(run)) yield return "Epoch fallback mode did not end.";
        if (Main is { } longest && IsReportedAsStall(longest) && !IsSevere(longest) && !IsPlanned(longest))
            yield return DescribeStall(longest);
    }

    /// <summary>Clauses on the symptoms that follow from others. The stalls of several stages share one.</summary>
    private IEnumerable<string> ListConsequences() => symptoms
        .Where(symptom => symptom is { IsConsequence: true, FollowsDivergence: false })
        .GroupBy(symptom => symptom.Kind.Row().Stage is not null, (areStalls, same) => areStalls && same.Count() > 1
            ? [Joined(same.Select(symptom => symptom.Kind.Row().Stage!), "and") + " stalled"]
            : same.Select(PlainClause))
        .SelectMany(clauses => clauses);

    private string DescribeStall(Disruption stall)
    {
        string where = stall.Stage is StalledStage.Collection && AffectsOneCluster(stall) ? " in a cluster" : "";
        return $"{stall.Stage} stalled for {Length(stall)}{where}{CauseText.Because(stall.Obstacle)}.";
    }

    /// <summary>The first planned pause. If such a pause is the main disruption, the longest other stall follows.
    /// </summary>
    private IEnumerable<string> DescribePlannedPause()
    {
        if (IsHalted || Array.FindAll(Disruptions, IsPlanned) is not [var first, ..] pauses) yield break;
        bool isMainPlanned = pauses.Contains(Main);
        Disruption? followUp = FollowUpOf(first);
        string followUpNote = followUp is not null && (followUp != Main || isMainPlanned)
            ? $", and then for another {Length(followUp)}"
            : "";
        string why = IsAtBoundary(first) ? " at the activation" : ", as planned";
        yield return $"{first.Stage} paused for {Length(first)}{why}{followUpNote}.";

        if (isMainPlanned
            && Disruptions.Where(IsOtherStall).MaxBy(disruption => Seconds(disruption).Value) is { } other)
            yield return DescribeStall(other);

        bool IsOtherStall(Disruption disruption) => IsReportedAsStall(disruption) && !IsSevere(disruption)
            && disruption != followUp && !pauses.Any(pause => pause.During.Overlaps(disruption.During));
    }

    private IEnumerable<string> DescribeFailedScripts()
    {
        if (!LossDetector.HasFailedScripts(run)) yield break;
        string scripts = LossText.SayScripts(FormattedValue.Count(LossDetector.CountFailedScripts(run))).Text;
        yield return $"{MetricFormatter.Capitalized(scripts)} failed{LossText.WhyScriptsFailed}.";
    }

    /// <summary>The sentence on diverged nodes; null for none. After a halt, only their crash loop needs one.</summary>
    private string? DescribeDivergence()
    {
        string[] nodes = [.. diverged.Select(nodeCase => nodeCase.Node)];
        if (symptoms.FirstOrDefault(symptom => symptom.FollowsDivergence) is { Nodes: var crashed })
        {
            string[] all = [.. nodes.Union(crashed)];
            string howMany = crashed.Count < all.Length ? Invariant($"{crashed.Count} of them ") : "";
            return Sentence($"{words.Nodes(all)} diverged, and {howMany}then crashed repeatedly");
        }

        if (IsHalted) return null;
        if (nodes.Length > 0) return Sentence($"{words.Nodes(nodes)} diverged");
        bool disagree = run[PipelineMetrics.DivergedExecutors.Name] > 0 || run[PipelineMetrics.ChunkFaults.Name] > 0;
        return disagree ? "Nodes disagreed on execution results." : null;
    }

    private static string PlainClause(RunSymptom symptom) =>
        SymptomText.Clause(new SharedSymptom(symptom.Kind, [symptom], 1)).Text;

    /// <summary>A symptom, with the details that only a single run has.</summary>
    private string Clause(RunSymptom symptom)
    {
        string clause = PlainClause(symptom);
        return (symptom.Kind, SourceOf(symptom)) switch
        {
            (SymptomKind.Halt, { } halt) when ForkStalls is [var first, ..] =>
                $"{halt.Stage} stalled at {words.Time(first.During.From)} and halted at {words.Time(halt.During.From)}",
            (SymptomKind.Halt, { During.Until: null } halt) => $"{clause} at {words.Time(halt.During.From)}",
            (SymptomKind.Halt, { } halt) => $"{clause} for {Length(halt)}",
            (_, { } longest) when symptom.IsRecurring => $"{clause}, for up to {Length(longest)} at a time",
            // A halt, or a stall of any stage: these kinds are adjacent in the enum.
            ( >= SymptomKind.Halt and <= SymptomKind.CollectionStall, null) when symptom.Cause is null =>
                $"{clause}: {CauseText.Name(StallCause.NotIdentified)}",
            (SymptomKind.IncorrectSeal, _) when FirstIncorrectSeal is var (_, block) =>
                Invariant($"{clause} for block {block}"),
            (SymptomKind.Overload, _) when run.Health!.Overloads[0] is var largest =>
                $"{OverloadText.Clause([largest])} ({OverloadText.Rates(largest)})",
            (SymptomKind.CrashLoop, _) =>
                $"{clause} ({CrashText.CountCrashes(symptom.Size!.Value, words.Nodes(symptom.Nodes, Naming.Short))})",
            (SymptomKind.NodesBehind or SymptomKind.StuckNodes, _) =>
                $"{clause} ({words.Nodes(symptom.Nodes, Naming.Short)})",
            (SymptomKind.OffSchedule, _) => clause + DescribeScheduleError(symptom),
            _ => clause,
        };
    }

    /// <summary>How far the run was off schedule, after a colon; empty if that is not known.</summary>
    private string DescribeScheduleError(RunSymptom symptom)
    {
        if (ScheduleSymptom.FindEpochError(run) is { } missed)
            return $": it ended {FormattedValue.Duration(missed.Magnitude)} {Side(missed.Value)}, {CruiseControl()}";
        if (ScheduleDrift.DriftOfSet([run]) is { } drift)
        {
            string direction = drift > 0 ? "long" : "short";
            return $": views were {MetricFormatter.Percent(Math.Abs(drift))} too {direction}, {CruiseControl()}";
        }

        if (symptom.ErrorSeconds is not { } error) return "";
        return $": it was still {FormattedValue.Duration(Math.Abs(error))} {Side(error)} at the end";

        string CruiseControl() => $"and cruise control {LiveChangeEvents.StateOfCruiseControl(spec)}";

        static string Side(double lateness) => lateness > 0 ? "late" : "early";
    }
}
