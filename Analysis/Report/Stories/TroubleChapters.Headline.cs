using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Report.StoryWords;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

internal sealed partial class TroubleChapters
{
    public string Headline => string.Join(' ', Outcomes()
        .DefaultIfEmpty(Harmless)
        .Concat(LoadChapters.Outcome(run))
        .Concat(Disruptions.Where(IsPlanned).Take(IsHalted ? 0 : 1).Select(PlannedPause)));

    /// <inheritdoc cref="RunStory.TellsDivergence"/>
    public bool TellsDivergence => !Outcomes().Any() || Divergence() is not null;

    /// <summary>The headline of a run in which nothing went wrong. A story has no divergence window, so it leaves out
    /// only the nodes that went offline in the last minute.</summary>
    private string Harmless
    {
        get
        {
            if (run.Upgrade is not { End: var end }) return "The run did not halt.";
            int open = UnobservedNode.Of(run, spec, end, new DivergenceWindow(SimTime.Zero, end))
                .Count(node => node.MayDiverge);
            return open == 0 ? "The run did not halt, and no node diverged."
                : $"The run did not halt, but ended before the return of {Count(open, "node")} that could diverge.";
        }
    }

    /// <summary>What happened: every symptom, the gravest first, and then what else a reader must know.</summary>
    private IEnumerable<string> Outcomes()
    {
        HashSet<StallCause> told = [];
        foreach (RunSymptom one in symptoms.Where(one => !one.IsConsequence && !Onset.Contains(Behind(one))))
        {
            if (one.Kind is SymptomKind.Halt && Array.Find(Disruptions, Precedes) is var (of, during, _, why, _))
                yield return $"{of} halted at {words.Time(during.From)}{CauseText.Because(why)}.";
            yield return Digits.Capitalized(Clause(one))
                + (one.Cause is { } cause && told.Add(cause.Cause) ? $"{CauseText.Because(cause)}." : ".");
        }

        string[] consequences = [.. symptoms.Where(one => one is { IsConsequence: true, FollowsDivergence: false })
            .GroupBy(one => one.Kind is >= SymptomKind.FinalizationStall and <= SymptomKind.CollectionStall)
            .SelectMany(same => same.Key ? [Joined(same.Select(Stage), "and") + " stalled"] : same.Select(Plain))];
        if (consequences is not []) yield return $"As a result, {Joined(consequences, "and")}.";
        if (Divergence() is { } divergence) yield return divergence;
        if (IsHalted) yield break;
        if (LongestUnplanned() is not { } longest || !IsToldAsStall(longest) || IsGrave(longest)) yield break;
        string where = longest.Of is Progression.Collection && IsOfOneCluster(longest) ? " in a cluster" : "";
        yield return $"{longest.Of} stalled for {Length(longest)}{where}{CauseText.Because(longest.Obstacle)}.";
    }

    /// <summary>The main disruption. If that is a planned pause, the longest stall apart from such pauses.</summary>
    private Disruption? LongestUnplanned()
    {
        if (Main is null || !IsPlanned(Main)) return Main;
        Disruption[] pauses = Array.FindAll(Disruptions, IsPlanned);
        return Disruptions.Where(one => IsToldAsStall(one) && IsApart(one)).MaxBy(one => Seconds(one).Value);

        bool IsApart(Disruption one) =>
            one != Sequel(pauses[0]) && !pauses.Any(pause => pause.During.Overlaps(one.During));
    }

    private string PlannedPause(Disruption pause)
    {
        string text = $"{pause.Of} paused for {Length(pause)}"
            + (IsAtBoundary(pause) ? " at the activation" : ", as planned");
        if (Sequel(pause) is not { } next || next == LongestUnplanned()) return $"{text}.";
        return $"{text}, and then for another {Length(next)}.";
    }

    /// <summary>The sentence on diverged nodes; null for none. After a halt, only their crash loop needs one.</summary>
    private string? Divergence()
    {
        string[] nodes = [.. diverged.Select(one => one.Node)];
        if (symptoms.FirstOrDefault(one => one.FollowsDivergence) is { Nodes: var crashed })
        {
            string[] all = [.. nodes.Union(crashed)];
            string some = crashed.Count < all.Length ? Invariant($"{crashed.Count} of them ") : "";
            return Sentence($"{words.Nodes(all)} diverged, and {some}then crashed repeatedly");
        }

        if (IsHalted) return null;
        if (nodes.Length > 0) return Sentence($"{words.Nodes(nodes)} diverged");
        bool disagree = run[PipelineMetrics.DivergedExecutors.Name] > 0 || run[PipelineMetrics.ChunkFaults.Name] > 0;
        return disagree ? "Nodes disagreed on execution results." : null;
    }

    private static string Stage(RunSymptom stall) => Strings.NameOf(stall.Kind).Split('-')[0];

    private static string Plain(RunSymptom one) => SymptomText.Clause(new SharedSymptom(one.Kind, [one], 1)).Text;

    /// <summary>A symptom, with the details that only a single run has.</summary>
    private string Clause(RunSymptom one)
    {
        string clause = Plain(one);
        return (one.Kind, Behind(one)) switch
        {
            (SymptomKind.Halt, { } halt) when Onset is [var first, ..] =>
                $"{halt.Of} stalled at {words.Time(first.During.From)} and halted at {words.Time(halt.During.From)}",
            (SymptomKind.Halt, { During.Until: null } halt) => $"{clause} at {words.Time(halt.During.From)}",
            (SymptomKind.Halt, { } halt) => $"{clause} for {Length(halt)}",
            ( >= SymptomKind.Halt and <= SymptomKind.CollectionStall, null) => $"{clause}: {CauseText.Name(default)}",
            (SymptomKind.IncorrectSeal, _) when FirstIncorrectSeal is var (_, block) =>
                Invariant($"{clause} for block {block}"),
            (SymptomKind.Overload, _) when run.Health!.Overloads[0] is var largest =>
                $"{OverloadText.Clause([largest])} ({OverloadText.Rates(largest)})",
            (SymptomKind.CrashLoop, _) => $"{clause} ({CrashText.Crashes(one, words.Nodes(one.Nodes, Naming.Short))})",
            (SymptomKind.NodesBehind or SymptomKind.StuckNodes, _) =>
                $"{clause} ({words.Nodes(one.Nodes, Naming.Short)})",
            (SymptomKind.OffSchedule, _) when ScheduleDrift.Of([run]) is { } drift =>
                $"{clause}: views were {Digits.Percent(Math.Abs(drift))} too {(drift > 0 ? "long" : "short")}, and "
                + $"cruise control {LiveChapters.StateOfCruiseControl(spec)}",
            (SymptomKind.OffSchedule, _) when one.Size?.Value * log.EndedAt.TotalSeconds is { } error => $"{clause}: "
                + $"it was still {Figure.Duration(Math.Abs(error))} {(error > 0 ? "late" : "early")} at the end",
            _ => clause,
        };
    }
}
