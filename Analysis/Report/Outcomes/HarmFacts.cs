using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.MetricFormatter;
using static FlowSim.Analysis.Report.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Lists the harms of each sample (the runs of one set and condition) as facts. They come from the findings
/// about the network, the unsealed transactions and the stalls. Facts of similar size get the same grade, so that one
/// clause can tell them for several sets.</summary>
internal sealed class HarmFacts(Outcomes outcomes)
{
    private const string StallTopic = "the chain was interrupted";

    /// <summary>Losses are alike within this factor, as they are often few, and vary much by chance.</summary>
    private const double LossFactor = 2;

    private readonly ScenarioResult result = outcomes.Result;

    /// <summary>Selects the stalls that may be reported.</summary>
    public Predicate<StageStalls> IncludesStalls { get; init; } = _ => true;

    /// <summary>The factor within which the sizes of a kind of harm are alike.</summary>
    public static double SizeFactorOf(OutcomeRank? rank) =>
        rank is OutcomeRank.Losses ? LossFactor : HarmFindings.DistinctSizeRatio;

    /// <summary>All harms, the most severe first.</summary>
    public IEnumerable<Fact> List() => outcomes.Reported.SelectMany(ListFacts).Concat(ListUnsealed())
        .Concat(Fact.AssignGrades(ListStalls().Select(Describe), HarmFindings.DistinctSizeRatio))
        .OrderBy(fact => fact.Rank);

    /// <summary>Counts the transactions that stayed unsealed, unless a finding does or the Answer gives a verdict. A
    /// finding on a halt or an overload explains such transactions, but does not count them.</summary>
    private IEnumerable<Fact> ListUnsealed() => Fact.AssignGrades(
        from sample in result.Outcomes
        let runs = sample[OutcomeValue.OverdueTransactions]?.ByRun.Where(run => run.Value.Value > 0).ToArray()
        where runs is [_, ..] && !result.AsksVerdict && !HasFindingOnUnsealed(sample.Scope)
        let counts = runs.Select(run => FormattedValue.Count(run.Value))
        let count = new RunCount(runs.Length, sample.Runs, null)
        select new Fact(sample.Scope, "transactions stayed unsealed",
            alike => Say($"{Fact.SayLargest(alike)} transactions stayed unsealed"))
        {
            Rank = OutcomeRank.Losses,
            Size = FormattedValue.Largest(counts),
            Count = count,
            RunsPhrase = NameRuns(count, countsEvenIfAll: false),
            Metric = TransactionHarm.Slow.Name,
        },
        LossFactor);

    private bool HasFindingOnUnsealed(FindingScope scope) => outcomes.Reported.Any(finding =>
        finding.Rule.Symptom is SymptomKind.UnsealedTransactions
        && finding.Occurrences.Any(occurrence => result.ScopeInSamples(occurrence.Scope) == scope));

    private IEnumerable<Fact> ListFacts(FindingGroup finding) => Fact.AssignGrades(
        finding.Occurrences.GroupBy(occurrence => result.ScopeInSamples(occurrence.Scope))
            .Select(group => Describe(finding, group.Key, [.. group])),
        SizeFactorOf(finding.Rule.Rank));

    private Fact Describe(FindingGroup finding, FindingScope scope, Occurrence[] occurrences)
    {
        FindingRule rule = finding.Rule;
        RunCount count = ProblemRows.CountByScope(result, occurrences)[scope];

        // A lone occurrence's detail follows in parentheses, unless the rule words its own clause.
        bool hasDetail = occurrences is [{ Detail: not null, Label: null, IsTrendOnly: false }]
            && rule.ClauseWithSize?.Invoke(occurrences) is null && rule.Severity is not FindingSeverity.Error;

        // A verdict, or an outcome that stops the plan (FailedPlan or graver), always gets its count of runs as
        // evidence. Elsewhere the count is omitted if all runs are affected.
        bool needsCount =
            rule.Rank <= OutcomeRank.FailedPlan || (result.AsksVerdict && finding.Code is not LossFindings.Code);
        Fact fact = new(scope, MarkIfLate(rule.Label!), SayAlike)
        {
            Rank = rule.Rank,
            Finding = finding,
            Label = MarkIfLate(ProblemLabels.NameWithoutSize(finding, occurrences)),
            Size = occurrences.Select(occurrence => rule.Size?.Read(occurrence) ?? occurrence.Size)
                .MaxBy(size => size?.Value),
            Count = count,
            AccompaniesHalt =
                occurrences.All(occurrence => occurrence.Runs is [_, ..] runs && runs.All(run => run.IsHalted)),
            RunsPhrase = NameRuns(count, countsEvenIfAll: needsCount),
            Cause = rule.Reason?.Invoke(occurrences) ?? AffectedRuns.CauseClause(occurrences) ?? "",
            Sequel = hasDetail ? Sequel.Aside(occurrences[0].Detail!.Text) : rule.Sequel?.Invoke(occurrences),
            Metric = result.Divergence is null ? null : rule.Rate?.Metric,
        };
        return rule.Rate == CountedRate.DivergedRuns ? WithDivergedNodes(fact) : fact;

        // A late finding occurred only after the period that rates count.
        string MarkIfLate(string what) => InLowerCase(finding.IsLate ? LateFindings.Label(what) : what);

        RichText SayAlike(Fact[] alike)
        {
            Occurrence[] all = [.. finding.Occurrences
                .Where(occurrence => alike.Any(other => other.Scope == result.ScopeInSamples(occurrence.Scope)))];
            RichText what = ProblemLabels.Describe(finding, all).WithOpening(MarkIfLate);
            return ProblemLabels.IsAboutOneRun(result) ? what + ProblemLabels.DescribeOnset(rule, all) : what;
        }
    }

    /// <summary>Adds how many nodes diverged, which may differ even between sets whose runs all diverge.</summary>
    private Fact WithDivergedNodes(Fact fact)
    {
        if (result.FindArm(fact.Scope) is not { RunsWithDivergence.Events: > 0 } arm) return fact;
        RoleDivergence role = FindRoleHarmedByMishaps(arm) ?? DivergenceValues.LeadingRole(result.Divergence!, arm);
        FormattedValue nodes = DivergenceValues.PerUpgrade(arm, role);
        string averageNote = arm.Runs > 1 ? " on average" : "";

        // Where nodes keep diverging or rejoining, the counts depend on how long they were observed.
        averageNote += FindRejoins(result, arm) is { } rejoins
            ? $", and {rejoins.Words(arm)}, over {PeriodText.Length(result.Divergence!)}"
            : PeriodText.Over(result.Divergence!, [arm]);
        Sequel count = Sequel.Aside($"{nodes} {Strings.NodesOf(role.Role)}{averageNote}");
        return fact with { Size = nodes, DivergedRole = role.Role, Sequel = count };
    }

    /// <summary>An arm's counts for the role of which clearly more nodes diverge in the set than in its control; null
    /// without such a role, or if none of its nodes diverged in this arm.</summary>
    private RoleDivergence? FindRoleHarmedByMishaps(DivergenceArm arm)
    {
        if (result is not { Control: not null, Outcomes: [var set, var control] }) return null;
        DivergenceArm? without = result.FindArm(control.Scope);
        return result.FindArm(set.Scope)?.Roles.OrderByDescending(role => role.Role == result.Divergence!.MainRole)
            .Where(role =>
                role.Nodes.Events > HarmFindings.DistinctSizeRatio * (without?.Find(role.Role)?.Nodes.Events ?? 0))
            .Take(1).Select(role => arm.Find(role.Role)).FirstOrDefault(role => role?.Nodes.Events > 0);
    }

    /// <summary>The rate of diverged rejoins, if it is worth reporting: some diverged, and there are more rejoins than
    /// runs. Null also if the study reports the risk per exposed start instead, which does not depend on the
    /// window.</summary>
    public static CountedRate? FindRejoins(ScenarioResult result, DivergenceArm arm)
    {
        CountedRate rejoins = CountedRate.Of(RateMetrics.Rejoin.Metric.Name)!;
        if (rejoins.CountIn(arm) is not { Events: > 0 } count || count.Total <= arm.Runs) return null;
        return ReportedMetrics.OfUpgrade(result).Contains(rejoins.Metric) ? rejoins : null;
    }

    /// <summary>Chooses the stalls to report. Each sample's come from <see cref="ChooseStalls"/>. Where samples are
    /// told side by side, a stall that is reported for only one would seem specific to it, so two corrections follow. A
    /// sample's longest stall is also reported for every sample that stalled as long in that stage, and a lesser stall
    /// of under a minute that all samples have is left to the table.</summary>
    /// <remarks>Sealing stalls for 40 s in sets A and B, and finalization for 5 min in B alone. On its own, B would
    /// report only the 5 min. As the 40 s are A's longest stall, they are reported for B too.</remarks>
    private IEnumerable<StageStalls> ListStalls()
    {
        StageStalls[][] chosenBySample =
            [.. result.Outcomes.Select(sample => ChooseStalls([.. sample.Stalls]).ToArray())];
        if (chosenBySample.Length < 2 || result.AsksVerdict || result.Control is not null)
            return chosenBySample.SelectMany(stalls => stalls);
        StageStalls[] all =
            [.. result.Outcomes.SelectMany(sample => sample.Stalls).Where(stalls => !stalls.Longest.IsHalt)];
        StageStalls[] longest = [.. chosenBySample.SelectMany(stalls => stalls.Take(1))];
        IEnumerable<StageStalls> equallyLong = all.Where(stalls =>
            (stalls.Longest.IsIndependent || IsInAllSamples(stalls)) && longest.Any(other => IsAsLong(stalls, other)));
        IEnumerable<StageStalls> lesser = chosenBySample.SelectMany(stalls => stalls.Skip(1))
            .Where(stalls => stalls.Size.Value >= Stall.OutageSeconds || !IsInAllSamples(stalls));
        return longest.Concat(lesser).Concat(equallyLong)
            .DistinctBy(stalls => (stalls.Scope, stalls.Stage, stalls.IsPlanned));

        bool IsInAllSamples(StageStalls stalls) =>
            all.Count(other => IsAsLong(stalls, other) && IsAsLong(other, stalls)) == chosenBySample.Length;
    }

    /// <summary>Whether <paramref name="stalls"/> is of the same stage and kind (planned or not) as the other, and not
    /// clearly shorter.</summary>
    private static bool IsAsLong(StageStalls stalls, StageStalls other) =>
        (stalls.Stage, stalls.IsPlanned) == (other.Stage, other.IsPlanned)
        && HarmFindings.DistinctSizeRatio * stalls.Size.Value >= other.Size.Value;

    /// <summary>A sample's stalls to report, the longest first: its longest unplanned stall, its longest planned pause,
    /// and each stall of half a minute or more with a further cause. Any stall under half as long as the longest is
    /// left out: of 100 s, 60 s and 40 s with three causes, the first two are reported.</summary>
    private IEnumerable<StageStalls> ChooseStalls(StageStalls[] all)
    {
        StageStalls[] candidates = [.. all.Where(stage => stage.Longest.IsIndependent)
            .Select(stage => PreferSealing(stage, all)).Distinct().Where(stage => IncludesStalls(stage))
            .OrderByDescending(stage => stage.Size.Value)];
        StageStalls[] longest = [.. candidates.DistinctBy(stage => stage.IsPlanned)];
        return candidates.Where(stage => 2 * stage.Size.Value >= candidates[0].Size.Value)
            .Where(stage => longest.Contains(stage) || stage.Size.Value >= Stall.OutageSeconds / 2)
            .DistinctBy(CauseUnlessPlanned);

        static string? CauseUnlessPlanned(StageStalls stage) => stage.IsPlanned ? null : stage.Main.Cause ?? "";
    }

    /// <summary>Replaces a stall of execution with the stall of sealing that has the same cause, if any, because
    /// clients notice the latter.</summary>
    private static StageStalls PreferSealing(StageStalls stalls, StageStalls[] all) =>
        stalls.Stage is not StalledStage.Execution ? stalls : all.FirstOrDefault(other =>
            other is { Stage: StalledStage.Sealing, Longest.IsHalt: false } && other.IsPlanned == stalls.IsPlanned
            && other.Main.Cause == stalls.Main.Cause, stalls);

    public Fact Describe(StageStalls stalls)
    {
        string label = StallText.Label([stalls]);
        return new(stalls.Scope, StallTopic, alike => Say($"{label} for {Fact.SayLargest(alike)}"))
        {
            Rank = OutcomeRank.Stall,
            Label = label,
            Stalls = stalls,
            Superlative = " longest",
            Size = stalls.Size,
            Count = stalls.Count,
            RunsPhrase = NameRuns(stalls.Count, countsEvenIfAll: result.AsksVerdict),
            Cause = StallText.Because(stalls),
            Sequel = StallText.SequelOf(stalls),
            // The metric to suggest for comparing sets by this stall.
            Metric = stalls.Stage switch
            {
                StalledStage.Finalization => FinalizedChain.LongestGap.Name,
                _ when stalls.SlowsTransactions => TransactionHarm.Slow.Name,
                _ => PipelineMetrics.SealingLagMax.Name,
            },
        };
    }

    /// <summary>For instance <c> in 3 of 10 runs</c>; empty where the count says nothing.</summary>
    private string NameRuns(RunCount count, bool countsEvenIfAll)
    {
        bool isImplied = count.OfRuns == 1 || (!countsEvenIfAll && count.Runs == count.OfRuns);
        if (result.RareCause is null && isImplied) return "";
        return Say($" in {(count.IsLowerBound ? "at least " : "")}{count.Runs} of {Strings.Count(count.OfRuns, "run")}")
            .Text;
    }
}
