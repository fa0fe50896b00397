using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.MetricFormatter;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Lists the harms of each sample (the runs of one set and condition) as facts. They come from the findings
/// about the network, the unsealed transactions and the stalls. Facts of similar size get the same grade.</summary>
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

    /// <summary>All harms, the most severe first. Running the wrong rules is none, unless nodes diverge.</summary>
    public IEnumerable<Fact> List() => outcomes.Reported.Where(finding => finding.Rule.Concern is not Concern.Exposure)
        .SelectMany(ListFacts).Concat(ListUnsealed()).Concat(ListStalls()).OrderBy(fact => fact.Rank);

    private IEnumerable<Fact> ListStalls() => Fact.AssignGrades(
        result.Outcomes.SelectMany(sample => ChooseStalls([.. sample.Stalls])).Select(Describe),
        HarmFindings.DistinctSizeRatio);

    /// <summary>Counts the transactions that stayed unsealed, unless a finding does or the Answer gives a verdict. A
    /// finding on a halt or an overload explains such transactions, but does not count them.</summary>
    private IEnumerable<Fact> ListUnsealed() => Fact.AssignGrades(
        from sample in result.Outcomes
        let runs = sample[OutcomeValue.OverdueTransactions]?.ByRun.Where(run => run.Value.Value > 0).ToArray()
        where runs is [_, ..] && !result.AsksVerdict && !HasFindingOnUnsealed(sample.Scope)
        let counts = runs.Select(run => FormattedValue.Count(run.Value))
        let count = new RunCount(runs.Length, sample.Runs, null)
        select new Fact(sample.Scope, "transactions stayed unsealed",
            Say($"{FormattedValue.Largest(counts).WordsWithoutIdleUpTo} transactions stayed unsealed"))
        {
            Rank = OutcomeRank.Losses,
            Size = FormattedValue.Largest(counts),
            Count = count,
            RunsPhrase = NameRuns(count),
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

        RichText clause = ProblemLabels.Describe(finding, occurrences).WithOpening(MarkIfLate);
        if (ProblemLabels.IsAboutOneRun(result)) clause += ProblemLabels.DescribeOnset(rule, occurrences);
        string topic = rule.Rank is OutcomeRank.Halt ? CountedRate.Halts.Event : rule.Label!;
        Fact fact = new(scope, MarkIfLate(topic), clause)
        {
            Rank = rule.Rank,
            Finding = finding,
            Label = MarkIfLate(ProblemLabels.NameWithoutSize(finding, occurrences)),
            Size = occurrences.Select(occurrence => rule.Size?.Read(occurrence) ?? occurrence.Size)
                .MaxBy(size => size?.Value),
            Count = count,
            AccompaniesHalt =
                occurrences.All(occurrence => occurrence.Runs is [_, ..] runs && runs.All(run => run.IsHalted)),
            RunsPhrase = NameRuns(count),
            Cause = rule.Reason?.Invoke(occurrences) ?? AffectedRuns.CauseClause(occurrences) ?? "",
            Sequel = hasDetail ? Sequel.Aside(occurrences[0].Detail!.Text) : rule.Sequel?.Invoke(occurrences),
            Metric = result.Divergence is null ? null : rule.Rate?.Metric,
        };
        return rule.Rate == CountedRate.DivergedRuns ? WithDivergedNodes(fact) : fact;

        // A late finding occurred only after the period that rates count.
        string MarkIfLate(string what) => InLowerCase(finding.IsLate ? LateFindings.Label(what) : what);
    }

    /// <summary>Adds why nodes diverged, and how many: of the starts whose rate decides, or else per run.</summary>
    private Fact WithDivergedNodes(Fact fact)
    {
        if (fact.Finding!.IsLate || result.FindArm(fact.Scope) is not { RunsWithDivergence.Events: > 0 } arm)
            return fact;
        RoleDivergence role = FindRoleHarmedByMishaps(arm) ?? DivergenceValues.LeadingRole(result.Divergence!, arm);
        FormattedValue nodes = DivergenceValues.PerUpgrade(arm, role);
        string[] starts = [.. result.RankingMetricsAsWritten.Select(CountedRate.Of)
            .Where(rate => rate?.Rate is not null && rate.CountIn(arm)?.Events > 0).Select(rate => rate!.Words(arm))];
        string? size = starts is not [] ? Strings.Joined(starts, "and") : null;

        // A verdict compares the diverged execution nodes itself, if they decide.
        if (!result.JudgesMetrics || role.Role is not Role.Execution)
            size ??= $"{nodes} {Strings.NodesOf(role.Role)}{(arm.Runs > 1 ? " on average" : "")}";
        CommonestCause? cause = CommonestCause.FindBySet(result.Divergence! with { Arms = [arm] })
            .FirstOrDefault(found => found.Role == role.Role);
        return fact with
        {
            Size = nodes,
            DivergedRole = role.Role,
            Sequel = size is null ? null : Sequel.Aside(size),
            Cause = cause is null ? "" : CauseOfDivergence.Because(cause),
        };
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
        return new(stalls.Scope, StallTopic, Say($"{label} for {stalls.Size.WordsWithoutIdleUpTo}"))
        {
            Rank = OutcomeRank.Stall,
            Label = label,
            Stalls = stalls,
            Size = stalls.Size,
            Count = stalls.Count,
            RunsPhrase = NameRuns(stalls.Count),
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

    /// <summary>For instance <c> in 3 of 10 runs</c>; empty for the only run.</summary>
    private string NameRuns(RunCount count) => result.RareCause is null && count.OfRuns == 1 ? ""
        : Say($" in {(count.IsLowerBound ? "at least " : "")}{count.Runs} of {Strings.Count(count.OfRuns, "run")}")
            .Text;
}
