using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static System.FormattableString;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The mishaps that <c>brief</c> tries. Each method declares one, and yields nothing for a plan to which it
/// does not apply. To add one, write such a method, and list it in <see cref="All"/>.</summary>
internal sealed class MishapCatalogue(TestedPlan plan, MishapEdits edits)
{
    /// <summary>How long after the activation operators act on a failed release.</summary>
    private static readonly SimDuration RollbackDelay = Minutes(3);

    /// <summary>How late a late operator is, and for how long after the activation a bug can strike.</summary>
    private static readonly SimDuration Lateness = Minutes(10), BugWindow = Minutes(10);

    private static readonly string[] BugShares = ["0.01%", "0.1%", "1%"];

    private readonly NodeSpec[] executors = plan.Run.Spec.Pipeline is null ? [] : plan.FindUpgrading(Role.Execution);

    /// <summary>The plan with all its nodes, if the tested one is scaled down. Advice counts these.</summary>
    public TestedPlan RealPlan { get => field ?? plan; init; }

    public IEnumerable<PlanMishap> All =>
    [
        .. EarlyRestart(), .. NodesFormat.Roles.SelectMany(entry => NeverUpgraded(entry.Role)), .. MissedActivation(),
        .. OlderBackup(), .. Joiners(), .. MoreChunks(), .. Bug(), .. Rollback(), .. Cancellation(), .. LongerPause(),
    ];

    private static SimDuration Minutes(int count) => SimDuration.FromSeconds(60 * count);

    private static MishapSize[] ByNodes<T>(T[] nodes, Func<T[], YamlMapping> condition) =>
    [
        .. Enumerable.Range(1, nodes.Length).Select(count =>
            new MishapSize(Invariant($"nodes-{count}"), Invariant($"{count}"), condition(nodes[..count]))),
    ];

    /// <summary>The nodes restart soon after the staging, which is the worst case.</summary>
    private IEnumerable<PlanMishap> EarlyRestart()
    {
        if (executors.Length == 0 || plan.FindStaged() is not [_, ..] staged) yield break;
        yield return new("early-restart", "Execution nodes restart on the staged image", edits.Scenario,
            ByNodes(staged, early => edits.Add("mistakes", early.GroupBy(node => node.At, node => node.Node)
                .Select(same => MishapEdits.Act("crash", same, RestartTime(same.Key))))))
        {
            Total = staged.Length,
            FirstTries = [0, staged.Length - 1],
            IsRandom = true,
            DependsOnShare = true,
            // The pause of a restart has nothing to do with its image.
            Counts = damage => damage.IsGrave || damage.Kind is DamageKind.Divergence,
            Advice = borne => borne == 0 ? "Do not stage it." : $"Stage it on at most {Words.Count(borne, "node")}.",
        };

        SimTime RestartTime(SimTime stagedAt) =>
            stagedAt + SimDuration.Min(Minutes(1), (plan.Activation!.Value - stagedAt).Times(1, 2));
    }

    private IEnumerable<PlanMishap> NeverUpgraded(Role role)
    {
        if (plan.FindUpgrading(role) is not [_, ..] nodes) yield break;
        string name = NodesFormat.NameOf(role);
        PlanMishap never = new($"{name}-never", $"{role} nodes never upgrade", edits.WithFixedEnd,
            ByNodes(nodes, late => edits.Delay(late, MishapEdits.Forever)))
        {
            Total = nodes.Length,
            // If the images do not understand each other, a network that stays old works, and a mixed one may not.
            FirstTries = plan.ChangesNetworking ? [(nodes.Length - 1) / 2] : [],
            DependsOnShare = role is Role.Execution or Role.Verification && plan.RequiresApprovals,
            Counts = damage => damage.Kind is not DamageKind.StuckNodes,
            Advice = borne => $"First have {Words.Count(CountNeeded(borne), $"{name} node")} ready.",
            Obstacle = plan.Upgrade.Late is null ? null : "the plan has its own 'late'",
        };

        // Without an activation, there is no time by which to be late.
        yield return plan.Activation is null ? never : never with
        {
            Milder = onset => never with
            {
                Name = $"{name}-late",
                Title = $"{role} nodes are {Words.Time(Lateness.Times(plan.Compression))} late",
                Scenario = edits.Scenario,
                Sizes = ByNodes(nodes, late => edits.Delay(late, Lateness)),
                FirstTries = [onset - 1, onset],
                DependsOnShare = false,
            },
        };

        // Three verifiers can hold up a chunk however many there are. The other roles fail by a share.
        int CountNeeded(int borne)
        {
            int real = RealPlan.FindUpgrading(role).Length;
            return real - (role is Role.Verification ? borne : borne * real / nodes.Length);
        }
    }

    /// <summary>A node that the plan's own faults keep offline would hide a mishap.</summary>
    private NodeSpec? FindSoundExecutor() =>
        executors.Except(plan.Run.Spec.NodeFaults.SelectMany(fault => plan.NodesIn(fault.Nodes))).Concat(executors)
            .FirstOrDefault();

    private IEnumerable<PlanMishap> MissedActivation()
    {
        if (FindSoundExecutor() is not { } node || plan.Activation is not { } at) yield break;
        string during = $"{MishapEdits.TextOf(at - Minutes(2))}..{MishapEdits.TextOf(at + Minutes(2))}";
        YamlMapping outage = Mapping(("faults", List(Mapping(("crash", MishapEdits.Of([node])), ("during", during)))));
        yield return OfOneNode("missed-activation", "An execution node misses the activation", outage, plan.Old,
            outage.With(edits.Add("mistakes", [MishapEdits.Act("stage", [node], at).With("image", plan.Old.Name)])));
    }

    private IEnumerable<PlanMishap> OlderBackup()
    {
        if (FindSoundExecutor() is not { } node) yield break;
        YamlMapping restore =
            MishapEdits.Act("restore-backup", [node], edits.After).With("backup", MishapEdits.TextOf(edits.Before));
        yield return OfOneNode("older-backup", "An execution node restores an older backup",
            edits.Add("mistakes", [restore]), plan.Old, edits.Add("mistakes", [restore.With("image", plan.Old.Name)]));
    }

    private IEnumerable<PlanMishap> Joiners()
    {
        // The next epoch begins with a spork, so no node can join before or after one.
        if (executors.Length == 0 || !plan.IsBreaking || plan.Upgrade.Strategy.Spork is not null) yield break;
        yield return Joiner("early-joiner", "early, on the new", edits.Before, plan.Release, plan.Old);
        yield return Joiner("late-joiner", "late, on the old", edits.After, plan.Old, plan.Release);

        PlanMishap Joiner(string name, string how, SimTime at, Image image, Image right) => OfOneNode(name,
            $"An execution node joins {how} image", edits.Join(at, image), right, edits.Join(at, right)) with
        {
            // The node joins with the setup phase, whose DKG is no part of the mishap.
            Counts = damage => damage.Kind is not DamageKind.EpochFallback,
            Obstacle = plan.Keys.Find("state") is null ? null : "the plan's 'state' fixes when nodes can join",
        };
    }

    private PlanMishap OfOneNode(string name, string title, YamlMapping condition, Image right, YamlMapping remedy) =>
        new(name, title, edits.Scenario, MishapSize.Once(condition))
        {
            DependsOnShare = true,
            Advice = _ => $"Start it on {right.Version}"
                + (plan.SwapsAtHeight && right == plan.Old ? ", up to the height." : "."),
            Remedy = remedy,
        };

    /// <summary>If the larger share alone does harm, it hides that of the mishaps which are tried with it.</summary>
    private IEnumerable<PlanMishap> MoreChunks()
    {
        if (!plan.HasSmallShare) yield break;
        var upgrade = (YamlMapping)TestedPlan.WithLargerShare(plan.Keys).Find("upgrade")!;
        yield return new("more-chunks", $"The release changes {TestedPlan.LargerShare} of chunks", edits.Scenario,
            MishapSize.Once(MishapEdits.InUpgrade(("images", upgrade.Find("images")))))
        { Advice = _ => "Measure the share with a replay." };
    }

    /// <summary>A bug in the events is the hardest to notice, as a node's own check compares only the state.</summary>
    private IEnumerable<PlanMishap> Bug()
    {
        if (executors.Length == 0) yield break;
        SimTime until = plan.Activation is null ? edits.After : edits.Resumption + BugWindow;
        bool isAtOnce = plan.SwapsAtHeight || plan.Upgrade.Strategy.Spork is not null;
        SimDuration window = isAtOnce ? BugWindow : until - plan.Start;

        // No block is built while a spork is prepared.
        ulong below = plan.ViewAt(plan.Activation + BugWindow ?? until);
        yield return new("bug", $"A bug changes events in the first {Words.Time(window.Times(plan.Compression))}",
            edits.WithFixedEnd,
            [.. BugShares.Select((share, i) => new MishapSize(Invariant($"share-{i + 1}"), share, WithBug(share)))])
        {
            // A rare bug can pass a soak that stops a frequent one.
            FirstTries = [.. Enumerable.Range(0, BugShares.Length)],
            IsRandom = true,
            MayNotStrike = true,
            Advice = _ => "First replay sealed blocks.",
        };

        YamlMapping WithBug(string share) => edits.ChangeRelease(image => image.With("bugs",
            (YamlNode[])[.. image.Find("bugs")?.ItemsOrSelf.OfType<YamlMapping>() ?? [], Mapping(("name", "mishap"),
                ("chance", share), ("difference", "events"), ("below-height", below))]));
    }

    private IEnumerable<PlanMishap> Rollback()
    {
        if (executors.Length == 0 || plan.Activation is null || plan.Old == plan.Release) yield break;

        // After a spork, operators take a while to start their nodes at all.
        SimTime at = plan.Upgrade.Strategy.Spork is null ? edits.Resumption + RollbackDelay : edits.After;
        YamlMapping relabelled = edits.ReleaseKeys.With("name", "old-code").With("behaviours", null).With("bugs", null);
        yield return new("rollback", "Execution nodes return to the old version", edits.Scenario,
            MishapSize.Once(ReturnTo(plan.Old.Name, [])))
        {
            // The nodes restart together, and use the old rules on purpose.
            Counts = damage => damage.IsGrave || damage.Kind is DamageKind.UnfinishedUpgrade,
            Obstacle = edits.WithdrawalObstacle,
            Advice = _ => $"Old code as {plan.Release.Version} resumes the old rules.",
            Remedy = ReturnTo("old-code", [relabelled]),
        };

        YamlMapping ReturnTo(string image, YamlMapping[] added) => edits.Withdraw(at, image, ("mistakes",
            plan.Entries("upgrade", "mistakes").Append(MishapEdits.Act("swap", executors, at).With("image", image))),
            ("images", added.Length == 0 ? null : plan.Entries("upgrade", "images").Concat(added)));
    }

    private IEnumerable<PlanMishap> Cancellation()
    {
        if (plan is not { Boundary.Time: var sent, Height: { } height, Activation: { } at }) yield break;
        SimDuration step = at - sent > Minutes(5) ? Minutes(1) : SimDuration.FromSeconds(10);
        SimTime[] times = [.. Enumerable.Range(1, int.MaxValue - 1).Select(count => sent + step.Times(count))
            .TakeWhile(time => time < at)];
        if (times.Length == 0) yield break;
        int inTime = times.Count(time => plan.ViewAt(time) + plan.FreezePeriod < height);
        yield return new("cancellation", "Governance cancels shortly before the height", edits.Scenario,
            [.. times.Select(time => new MishapSize($"at-{MishapEdits.TextOf(time)}",
                Invariant($"{height - plan.ViewAt(time):N0} blocks"), CancelAt(time)))])
        {
            FirstTries = [inTime - 1, inTime],
            Counts = damage => damage.Kind is not DamageKind.UnfinishedUpgrade,
            Advice = _ => "Keep to the deadline, which has a margin.",
            Obstacle = edits.WithdrawalObstacle,
        };

        YamlMapping CancelAt(SimTime time)
        {
            SimTime withdrawn = time + step.Times(1, 2);
            int[] begun = [.. Enumerable.Range(0, plan.Upgrade.Rollouts.Count).Where(one => plan.StartOf(one) < time)];
            YamlMapping[] unstaging = begun.Any(one => plan.Upgrade.Rollouts[one].Image == plan.ReleaseIndex)
                ? [Mapping(("image", plan.Old.Name), ("from", MishapEdits.TextOf(withdrawn)), ("restart", "false"))]
                : [];
            return edits.Withdraw(withdrawn, plan.Old.Name,
                    ("rollouts", List(begun.Select(one => edits.Rollouts[one]).Concat(unstaging))))
                .With(edits.AddGovernance(Mapping(("at", MishapEdits.TextOf(time)), ("delete-boundary", height))));
        }
    }

    /// <summary>The plan's own pause may be too long already, so the base case has a short one.</summary>
    private IEnumerable<PlanMishap> LongerPause()
    {
        if (executors.Length == 0 || !plan.SwapsAtHeight) yield break;
        var step = SimDuration.FromSeconds(30);
        int lifetime = (int)(plan.TimeOf(Access.AccessSpec.FlowGo.GreatestAge).Nanoseconds / step.Nanoseconds);
        yield return new("longer-pause", "Execution pauses in total for", edits.WithPause(SimDuration.FromSeconds(10)),
            [.. Enumerable.Range(1, 2 * lifetime).Select(count => step.Times(count)).Select(pause =>
                new MishapSize(Invariant($"for-{pause.TotalSeconds:0}s"), Words.Time(pause),
                    Mapping(("processing", Mapping(("load-state", pause))))))])
        {
            FirstTries = [lifetime - 2, lifetime - 1],
            Counts = damage => damage.IsGrave || damage.Kind is DamageKind.ExpiredTransactions,
            Advice = _ => "Load faster, or use ledger services.",
            MeasureSize = MeasurePause,
            Obstacle = plan.Compression == 1 ? null : "time compression hides when transactions expire",
        };

        static string? MeasurePause(IReadOnlyList<Measurement> runs) =>
            runs.SelectMany(RunStalls.FindAll).Where(stall => stall.Stage is StalledStage.Execution)
                .Max(stall => (double?)stall.Length.Seconds.Value) is { } seconds
                ? Invariant($"{seconds / 60:0.#} min") : null;
    }
}
