using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>The rules for the outages of an upgrade study (<c>restarts</c> with <c>for</c>): how their length affects
/// the compression and the schedule, and how they are described.</summary>
/// <remarks><c>for</c> is the time offline, and <c>of</c> selects the nodes. <c>Every</c> is the mean time online
/// between outages, or null for a single outage that ends at the activation. Restarts are ordinary if they affect all
/// nodes with the usual downtime. An outage is compressed exactly, without a floor, so that a returning node replays as
/// many affected chunks as it would in real time.</remarks>
internal static class StudyOutages
{
    /// <summary>A shorter time offline does not lower the compression factor any further.</summary>
    private static readonly SimDuration MinResolvedOutage = SimDuration.FromSeconds(60);

    /// <summary>With this share of the consensus nodes offline at once, finalization stalls often.</summary>
    private const double StallingShare = 0.2;

    /// <summary>Below this chance per run of an outage across the activation, a study seldom sees one.</summary>
    private const double RareChance = 0.1;

    /// <summary>The longest time offline; zero without one.</summary>
    public static SimDuration LongestTimeOffline(IEnumerable<StudyVariant> variants) =>
        variants.Max(variant => variant.Study.Restarts?.For) ?? SimDuration.Zero;

    /// <summary>Rejects restarts that are incomplete, or that seed screening cannot predict.</summary>
    public static void RejectConflicts(WrittenStudy study)
    {
        if (study.Restarts is not { IsLikeCrashEvery: false } restarts) return;
        if (restarts is { Every: null } and ({ For: null } or { Nodes: null }))
            throw restarts.At.Error($"'every: {RestartFormat.OncePerUpgrade}' needs 'for' and 'of', the time and the "
                + $"nodes; write for instance '{RestartFormat.Example}'");
        if (study.RareCause is { Event: not Analysis.Measures.CaseKind.Restore, At: var at })
            throw at.Error("'rare-cause' predicts when each node restarts, and cannot with 'for' or 'of' under "
                + $"'restarts'; remove it, and write 'every: {RestartFormat.OncePerUpgrade}' for an outage in every "
                + "run");
    }

    /// <summary>Whether no divergence depends on the rollout's real length. Under <c>hcu</c>, waves leave out the
    /// execution and verification nodes, so that holds unless something else is timed by the rollout.</summary>
    public static bool IsRolloutIncidental(StudyVariant variant)
    {
        (_, WrittenStudy study, StudyNetwork network) = variant;
        bool upgradesScripts = network.PipelineSpec.Workload.ScriptsPerMillion > 0
            && study.Rollout.RolesInWaves(StrategySetup.Hcu).Contains(Role.Access);
        return study.Strategies.All(setup => setup == StrategySetup.Hcu) && !upgradesScripts
            // Old releases derived the age of backups from the rollout's length.
            && (study.Restores is null || !OldPlanning.LimitsBackupAgeByRollout)
            && study is { Joiners: null, Change: { Bug: null, Rules: null }, Procedure.Outdated: null }
            && study.Rollout is { CrossesSwitchover: false, TestsLiveness: false, Canary: null, MissedWaveChance: 0 }
            && study.Rollout is { Gate: null, Soak.Nanoseconds: 0 }
            && study.Change.Costs == ReleaseCosts.None;
    }

    /// <summary>The largest factor at which an outage that ends at the activation still lasts a whole block; null
    /// without such an outage.</summary>
    /// <remarks>At a larger factor, most nodes would miss no block, and the others far more than their time offline.
    /// </remarks>
    public static CompressionLimit? LimitToOneBlock(StudyVariant variant)
    {
        if (variant.Study.Restarts is not { Every: null, For: { } offline }) return null;
        SimDuration resolved = SimDuration.Max(offline, MinResolvedOutage);
        return CompressionLimit.Of(resolved.Nanoseconds / variant.Network.TargetView.Nanoseconds,
            $"a time offline of {StudyText.Interval(resolved)}", "as long as a block");
    }

    /// <summary>How much earlier a run must begin, so that the chain exists when a node goes offline.</summary>
    /// <param name="variant">The study in simulated time.</param>
    /// <param name="history">The time for which the chain would exist before the activation anyway.</param>
    public static SimDuration HeadStart(StudyVariant variant, SimDuration history) => variant.Study.Restarts switch
    {
        { Every: null, For: { } offline } => SimDuration.Max(SimDuration.Zero, offline - history),
        // Any start in the window may end an outage.
        { For: { } offline } => offline,
        _ => SimDuration.Zero,
    };

    /// <summary>How long a run continues after the last node has gone offline: for its return, for catching up, which
    /// takes up to a quarter of the time offline, and for its upgrade at the height.</summary>
    /// <param name="variant">The study in simulated time.</param>
    public static SimDuration Overtime(StudyVariant variant)
    {
        if (variant.Study.Restarts is not { For: { } offline } restarts) return SimDuration.Zero;
        SimDuration untilReturn = restarts.Every is null ? SimDuration.Zero : offline;
        return StudySchedule.RoundUpToSeconds(untilReturn + offline.Times(1, 4)
            + variant.Network.SwapDelay + variant.Network.LoadStateTime.Times(2) + DivergenceWindow.FollowUp);
    }

    /// <summary>How long a consensus node is offline on average within a period, apart from its upgrade.</summary>
    public static SimDuration ConsensusOffline(StudyVariant variant, SimDuration period)
    {
        (_, WrittenStudy study, StudyNetwork network) = variant;
        SimDuration offlinePerSelectedNode = study.Restarts switch
        {
            { Every: { } every, For: { } offline } => period.Times(offline.Nanoseconds, (every + offline).Nanoseconds),
            { Every: { } every } =>
                period.Times(long.Min(network.Downtime.Nanoseconds, every.Nanoseconds), every.Nanoseconds),
            var once => once?.For ?? SimDuration.Zero,
        };
        return offlinePerSelectedNode.Times(CountSelected(variant, Role.Consensus), network.CountOf(Role.Consensus));
    }

    /// <summary>The outages of all sets in a sentence; null for none.</summary>
    public static string? DescribeOutages(PerSet<StudyVariant> all)
    {
        static bool HasOutage(StudyVariant variant) => variant.Study.Restarts is { IsLikeCrashEvery: false };
        if (all.Text(variant =>
            HasOutage(variant) ? NodesText(variant.Study.Restarts!) : null) is not { } nodes) return null;
        PerSet<StudyVariant> sets = all.Where(HasOutage);
        string what = sets.Time(variant => variant.Study.Restarts!.For) is { } time
            ? $"An outage of {time}" : "A restart";
        return $"{what} takes {nodes} offline {sets.Text(variant => DescribeTiming(variant.Study.Restarts!))}.";
    }

    /// <summary>Warns of outages that are probably unintended, stall the network, rarely span the activation, or are
    /// shorter than a simulated block.</summary>
    public static IEnumerable<Note> Notes(UncompressedStudy real)
    {
        if (real.Study.Restarts is { HasImpliedRate: true, Every: { } defaultInterval } implied)
            yield return new Note("implied restarts",
                $"without 'every', 'restarts' restarts {NodesText(implied)} every "
                + $"{StudyText.Interval(defaultInterval)} on average, and 'returns-with' needs 'for'; for one outage, "
                + $"write '{RestartFormat.Example}'");
        if (real.Study.Restarts is not { For: { } offline } restarts) yield break;
        SimDuration block = real.Clock.Real(real.Network.TargetView);
        if (restarts.Every is null && offline < block)
            yield return new Note("offline within a block", $"a simulated block stands for {StudyText.Span(block)}, so "
                + $"a node that is offline for {StudyText.Interval(offline)} misses one block or none; its risk per "
                + "exposed start is too high, so sweep such short times in a scenario of their own");
        // The chance that a selected node is offline at the activation.
        double share = restarts.Every is { } every ? offline.TotalSeconds / (every + offline).TotalSeconds : 1;
        double consensusShareOffline =
            share * CountSelected(real.Variant, Role.Consensus) / real.Network.CountOf(Role.Consensus);
        if (consensusShareOffline >= StallingShare)
            yield return new Note("consensus offline",
                Invariant($"about {100 * consensusShareOffline:0}% of the consensus ")
                + "nodes are offline at once, so finalization may stall; to take only execution nodes offline, write "
                + "'of: { role: execution, count: 1 }' under 'restarts'");
        double offlineAtActivation = share * CountSelected(real.Variant, Role.Execution);
        if (offlineAtActivation is > 0 and < RareChance && restarts.ReturnsWithNewImage
            && real.Study is { Rollout.StagedFor: null, Change.Bug: null })
            yield return new Note("seldom across", "an execution node is offline at the activation in only "
                + Invariant($"1 of {1 / offlineAtActivation:N0} runs; for the risk of such a return, write 'every: ")
                + $"{RestartFormat.OncePerUpgrade}' under 'restarts'");
    }

    /// <summary>The default primary metrics of a study in which the same execution nodes return once with the new image
    /// in every set, after different times offline; otherwise null. Only the risk that they diverge can differ
    /// then.</summary>
    public static IReadOnlyList<string>? DefaultRiskMetrics(WrittenStudy[] all)
    {
        if (!all.All(IsExposedOnlyByOneReturn)) return null;
        StudyRestarts[] restarts = [.. all.Select(study => study.Restarts!)];
        bool differInTimeAlone = restarts.DistinctBy(studyRestarts => studyRestarts.For).Count() > 1
            && restarts.DistinctBy(NodesText).Count() == 1;
        return differInTimeAlone ? [ExposureMetrics.Risk.Metric.Name, WindowMetrics.Halted.Name] : null;
    }

    private static bool IsExposedOnlyByOneReturn(WrittenStudy study) =>
        study.Strategies.SequenceEqual([StrategySetup.Hcu])
        && study.Restarts is { Every: null, ReturnsWithNewImage: true, Nodes.Choice.Role: Role.Execution }
        && study is { ChangesResults: true, MaxVersionCap: VersionCap.None, Change.Bug: null, Procedure.Outdated: null }
        && study is { Restores: null, Joiners: null, HasEarlyNodes: false };

    /// <summary>The most nodes of a role that the selector can take.</summary>
    private static int CountSelected(StudyVariant variant, Role role)
    {
        int nodesOfRole = variant.Network.CountOf(role);
        if (variant.Study.Restarts?.Nodes is not ({ } selector, _)) return nodesOfRole;
        if (selector.Role is { } other && other != role) return 0;
        int matching = selector.Names is { } names
            ? variant.Network.Nodes.Count(node =>
                node.Role == role && names.Any(name => Reading.Suggestions.IsSame(name.Text, node.Name)))
            : nodesOfRole;
        long? ofShare = selector.SharePerMillion * (selector.Role is null ? variant.Network.Nodes.Count : matching)
            / StudyFormat.OneInMillionths;
        return (int)long.Min(matching, selector.Count ?? ofShare ?? matching);
    }

    private static string DescribeTiming(StudyRestarts restarts) => restarts.Every is { } every
        ? $"after {StudyText.Interval(every)} online on average"
        : "once, until about the activation";

    private static string NodesText(StudyRestarts restarts)
    {
        if (restarts.Nodes is not ({ } selector, { } text)) return "every node";
        if (selector.Cluster is not null) return SelectorPhrase.Describe(selector);
        if (selector is not { Names: null, Region: null, Operator: null, Except: [], Group: null })
            return $"the nodes {Reading.FlowText.Format(text)}";
        string node = selector.Role is { } role ? $"{NodesFormat.NameOf(role)} node" : "node";
        return selector switch
        {
            { Count: { } count } => Words.Count((int)count, node),
            { SharePerMillion: { } share } => $"{Reading.Scalars.Percent.TextOf(share)} of the {node}s",
            _ => $"every {node}",
        };
    }
}
