using FlowSim.Execution;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Format;

/// <summary>Says that a key's default can decide an answer, and words the value that a run has. It applies wherever
/// the key's <see cref="Field.Condition"/> holds and there is a value.</summary>
/// <param name="rank">Its place among the assumptions; the lowest is the most decisive.</param>
/// <param name="clause">The assumption, with <c>{0}</c> for the value.</param>
/// <param name="valueIn">The value in a run; null if it does not bear on that run.</param>
internal sealed class DecisiveDefault(int rank, string clause, Func<PlannedFacts, string?> valueIn) : KeyAssumption
{
    public int Rank => rank;

    /// <summary>Whether the value is one that the key's written word leaves open, and so is still assumed.</summary>
    public bool IsLeftOpen { get; init; }

    /// <summary>Whether a run has left the default by a key that does not declare it.</summary>
    public Predicate<PlannedFacts> IsSetOtherwise { get; init; } = _ => false;

    public string? ValueIn(PlannedFacts run) => valueIn(run);

    /// <summary>The clause for the values of all sets.</summary>
    public string Describe(IEnumerable<string> values) =>
        string.Format(CultureInfo.InvariantCulture, clause, Alternatives.Format(values));
}

/// <summary>The defaults that can decide an answer. A study's key and a script's key for the same thing share one.
/// </summary>
internal static class Assumes
{
    /// <summary>The keys by which a file changes the nodes' work, and so may hold up approvals.</summary>
    private static readonly string[] KeysOfWork =
        ["processing", "pipeline.switches", "pipeline.node-switches", "pipeline.workload.steps"];

    public static readonly DecisiveDefault Flips = new(1, "beacon-flag flips {0}", run =>
        (run.Spec.Upgrade?.Strategy as BeaconFlagUpgrade)?.Flip switch
        {
            null => null,
            FlagFlip.AtHeight => "at the height",
            _ => "once a node knows the boundary",
        });

    public static readonly DecisiveDefault ProposalSize = new(2, "a proposal has {0}", run =>
        run.Spec.LinkFaults.Any(fault => fault is LinkFault.PacketLoss { LosesAll: false })
            ? Invariant($"{run.Spec.Network.Sizes.Proposal / 1_000m:0.###} kB") : null);

    public static readonly DecisiveDefault LoadState = new(3, "an execution node loads its state in {0}", run =>
        MayStartExecutionNodes(run) && !NeverLoadedState(run) ? Time(run.Scenario.Processing.LoadState) : null);

    public static readonly DecisiveDefault OtherRoles =
        new(4, "all roles restart under {0}", StrategiesBesideHcu) { IsLeftOpen = true };

    public static readonly DecisiveDefault MaxOffline =
        new(4, "at most {0} of a role, or one node, is offline at once", run =>
            run.Study is { } study && RolesFormat.All.Any(role =>
                study.HasWavesOf(role) && !(role is Role.Execution && study.Rollout.IsOneByOne)
                && !RestartsByOperator(run, role))
                ? Scalars.Percent.TextOf(study.Rollout.OfflineShare) : null);

    public static readonly DecisiveDefault UnlimitedWaves = new(4, "{0} of a wave may be offline at once", run =>
        !run.Scenario.IsStudy && run.Spec.Upgrade?.Rollouts.Any(rollout =>
            rollout is { Restarts: true, IsByOperator: false, MaxOfflinePerMillion: null }) is true
            ? "all nodes" : null);

    public static readonly DecisiveDefault ChangedChunks = new(5, "the release changes {0} of chunks", ChangedShare);

    public static readonly DecisiveDefault Bug = new(6, "the release {0}", run =>
        !HasRelease(run) || run.Spec.Upgrade!.Images.Any(HasBug) ? null
            : IsHarmlessScript(run) ? "changes no result and has no bug" : "has no bug")
    { IsSetOtherwise = run => run.Spec.Upgrade?.Images.Any(image => image.FailsOn is not null) is true };

    public static readonly DecisiveDefault SporkPreparation = new(7, "a spork's root is ready after {0}", run =>
        run.Spec.Upgrade?.Strategy.Spork is { } spork ? Time(run.Study?.SporkPreparation ?? spork.Preparation) : null);

    public static readonly DecisiveDefault Diagnosis = new(8, "a diagnosis takes {0}", run =>
        (RunbookOf(run)?.Alert ?? run.Scenario.Upgrade?.Recoveries.FirstOrDefault()?.Plan) is { } alert
            ? Time(alert.Diagnosis) : null);

    public static readonly DecisiveDefault ReturnsWith = new(9, "a node that missed the height returns with {0}", run =>
        run.Study switch
        {
            not { UsesReturnsWith: true } => null,
            { Restarts.ReturnsWithNewImage: true } => "the new image",
            { Rollout.StagedFor: null } => "the old image",
            _ => "the staged image",
        });

    public static readonly DecisiveDefault RestartRate =
        new(10, "a node restarts every {0} on average", run => Time(run.Study?.RestartsEvery));

    public static readonly DecisiveDefault RestoreRate =
        new(11, "a node is restored every {0} on average", run => Time(run.Study?.RestoreRate?.MeanBetween));

    public static readonly DecisiveDefault BackupAge = new(12, "a backup is {0} old", run =>
        run.Study?.RestoreRate is not { YoungestBackup: var youngest, OldestBackup: var oldest } ? null
            : youngest == oldest ? Time(oldest) : $"{Time(youngest)} to {Time(oldest)}");

    public static readonly DecisiveDefault JoinersImage = new(13, "{0} of joiners have the old image", run =>
        run.Study?.Joiners is { } joiners && run.Spec.Upgrade?.Strategy.Spork is null
            ? Scalars.Percent.TextOf(joiners.OnOldImage) : null);

    public static readonly DecisiveDefault SwapDelay = new(14, "operators react after {0}", run =>
        run.Spec.Upgrade is not null && AwaitsOperators(run.Study) ? OperatorsTime(run, spec => spec.SwapDelay) : null);

    public static readonly DecisiveDefault Downtime = new(15, "a restart takes {0}", run =>
        run.Spec.Upgrade is null ? null : OperatorsTime(run, spec => spec.Downtime));

    public static readonly DecisiveDefault Approvals = new(17, "a seal needs {0}", RequiredApprovals);

    public static readonly DecisiveDefault VerifierRestarts = new(18, "verifiers restart {0}", VerifierPeriod);

    public static readonly DecisiveDefault Ledger = new(19, "execution nodes have {0}", run =>
        !MayStartExecutionNodes(run) ? null
            : run.Spec.Pipeline!.Execution.Ledger is LedgerPlace.Service ? "a ledger service" : "an in-process ledger");

    public static readonly DecisiveDefault AlertAfter =
        new(20, "a stall raises an alert after {0}", run => Time(RunbookOf(run)?.Alert.For));

    public static readonly DecisiveDefault FixAfter =
        new(21, "a bug's fix takes {0}", run => Time(RunbookOf(run)?.FixAfter));

    public static readonly DecisiveDefault SporkAfter =
        new(22, "an emergency spork takes {0}", run => Time(RunbookOf(run)?.SporkAfter));

    public static readonly DecisiveDefault Load = new(23, "clients send {0} per second", run =>
        run.Scenario.Pipeline?.Spec.Workload.CallsPerThousandSeconds is { } calls
            ? Invariant($"{calls / 1_000m:0.###} request{(calls == 1_000 ? "" : "s")}") : null);

    private static bool HasRelease(PlannedFacts run) => run.Spec is { Pipeline: not null, Upgrade.Images.Count: > 1 };

    private static bool IsHarmlessScript(PlannedFacts run) => !run.Scenario.IsStudy
        && run.Spec.Upgrade!.Images.All(image => image.Behaviours.Count == 0 && !HasBug(image));

    private static bool HasBug(Image image) => image.Bugs.Count > 0 || image.FailsOn is not null;

    /// <summary>Whether an overlay restarts a role operator by operator, which lifts a study's limit.</summary>
    private static bool RestartsByOperator(PlannedFacts run, Role role) =>
        run.Spec.Upgrade!.Rollouts.Any(rollout => rollout.IsByOperator && run.IncludesRole(rollout.Nodes, role));

    /// <summary>The strategies that <c>roles: execution-and-verification</c> does not limit, as it does hcu.</summary>
    private static string? StrategiesBesideHcu(PlannedFacts run) =>
        run.Study is { Rollout.Roles.SparesOthersUnderHcu: true, Strategies: { Count: > 1 } strategies }
        && strategies.Contains(StrategySetup.Hcu)
            ? string.Join(" and ", strategies.Where(other => other != StrategySetup.Hcu).Select(other => other.Name))
            : null;

    private static string? RequiredApprovals(PlannedFacts run)
    {
        if (run.Spec.Pipeline is not { } pipeline || run.CountOf(Role.Verification) == 0) return null;
        if (!MayDependOnVerifiers(run)) return null;
        (int required, int without) = (pipeline.Sealing.RequiredApprovals, ApprovalsFormat.CountWithout(run.Spec));
        string approvals = Invariant($"{required} approval{(required == 1 ? "" : "s")}");
        int committee = run.Spec.Nodes.Count(node => node.IsParticipant);
        if (without == 0) return approvals;
        return Invariant($"{approvals}, but {without} of {committee} consensus nodes ")
            + $"{(without == 1 ? "seals" : "seal")} without waiting for verifiers";
    }

    /// <summary>Whether results may be incorrect or approvals late, or the file asks about seals.</summary>
    private static bool MayDependOnVerifiers(PlannedFacts run) =>
        run.Spec is not { Upgrade: null, Outages: null, Liars.Count: 0, LinkFaults.Count: 0, Pipeline.Deviations: [] }
        || run.Spec.NodeFaults.Any(fault =>
            run.IncludesRole(fault.Nodes, Role.Execution) || run.IncludesRole(fault.Nodes, Role.Verification))
        || run.Scenario.NamedMetrics.Any(metric => metric.Name.Contains("seal", StringComparison.Ordinal))
        || Array.Exists(KeysOfWork, run.IsWritten);

    private static Runbook? RunbookOf(PlannedFacts run) => run.Scenario.Upgrade?.Runbook?.Spec;

    /// <summary>Whether nodes may stop as outdated, or operators respond to an incident. Only a study rules that out.
    /// </summary>
    private static bool AwaitsOperators(WrittenStudy? study) =>
        study is not { Runbook: null } || study.Strategies.Any(strategy => strategy.HasActivationPoint);

    private static bool MayStartExecutionNodes(PlannedFacts run) => run.Spec.Pipeline is not null
        && (run.Study is not { Restarts: null, Restores: null, Runbook: null } study || run.HasFaults
            || study.Rollout.Roles.Listed.Contains(Role.Execution));

    private static bool NeverLoadedState(PlannedFacts run) => OldPlanning.RestoresWithoutLoading
        && !run.Operations.MayRollBack && !run.AnyNode(pipeline => pipeline.Execution.Ledger is LedgerPlace.InProcess);

    /// <summary>The images as written have the real shares, which time compression raises in the runs.</summary>
    private static string? ChangedShare(PlannedFacts run)
    {
        bool isControl = run.Study?.Rollout.MissedWaveChance == StudyFormat.OneInMillionths;
        if (!HasRelease(run) || IsHarmlessScript(run) || isControl || run.Study?.Change.Log is not null) return null;
        long perBillion = run.Scenario.Upgrade!.WrittenImages.SelectMany(written => written.Image.Behaviours)
            .Select(entry => entry.Behaviour.SensitivityPerBillion).DefaultIfEmpty().Max();
        return Invariant($"{perBillion / 1e7:0.#######}%");
    }

    private static string? VerifierPeriod(PlannedFacts run)
    {
        if (run.Study is not { HasTimedVerifierRestarts: true, Procedure.Restarts: var (before, after) }) return null;
        string end = Time(after) ?? OperatorsTime(run, spec => spec.SwapDelay);
        if (before == SimDuration.Zero)
            return after == SimDuration.Zero ? "at the height" : $"within {end} after the height";
        return after == SimDuration.Zero ? $"within {Time(before)} before the height"
            : $"from {Time(before)} before the height to {end} after it";
    }

    /// <summary>A time of the operators. Only a compressed study has a real time that differs from the run's.</summary>
    private static string OperatorsTime(PlannedFacts run, Func<OperatorSpec, Quantiles> timeOf) =>
        Time(timeOf(run is { Scenario.Compression: not null, Study: { } study }
            ? OperatorFormat.Section.Read(study.Operators).Spec : run.Spec.Upgrade!.Operators));

    private static string? Time(SimDuration? time) => time is { } known ? DurationWords.Interval(known) : null;

    /// <summary>Words a time that may be random, as in "10 s" or "a median of 2 min".</summary>
    private static string Time(Quantiles time)
    {
        bool varies = time.Value(0) != time.Value(ulong.MaxValue);
        double seconds = Math.Round(time.Value(Distributions.MedianDraw) / 1e9, digits: varies ? 0 : 3);
        string median = DurationWords.Interval(SimDuration.FromMilliseconds((long)Math.Round(seconds * 1e3)));
        return varies ? $"a median of {median}" : median;
    }
}
