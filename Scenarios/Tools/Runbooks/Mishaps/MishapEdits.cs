using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The times, base cases and conditions from which mishaps are declared. A condition replaces a list whole, so
/// each repeats the plan's own entries.</summary>
internal sealed class MishapEdits
{
    /// <summary>The longest delay that <c>late</c> takes.</summary>
    public static readonly SimDuration Forever = SimDuration.FromSeconds(720 * 3_600);

    private const string JoinerName = "execution-joiner";

    /// <summary>Enough for a stall to count as a halt, and for a node that is behind to meet some old blocks.</summary>
    private static readonly SimDuration Margin = SimDuration.FromSeconds(300);

    private readonly TestedPlan plan;
    private readonly MishapFile file;
    private readonly SimTime end;

    /// <param name="ownRuns">The plan's own runs. They show how long it takes, which the planner overestimates.</param>
    public MishapEdits(TestedPlan plan, MishapFile file, IEnumerable<Measurement> ownRuns)
    {
        (this.plan, this.file) = (plan, file);
        SimTime needed = ownRuns.Select(run => run.OwnEnd ?? plan.Run.End).Append(Resumption + Margin.Times(3)).Max();

        // Rounded, so that further seeds seldom change the length, and with it every cached run.
        end = SimTime.Zero + Margin.Times((needed.Nanoseconds + Margin.Nanoseconds - 1) / Margin.Nanoseconds);
    }

    /// <summary>When the release can first run under the new rules. In a rolling upgrade, that is the start.</summary>
    public SimTime Resumption =>
        (plan.Activation ?? plan.Start) + (plan.Upgrade.Strategy.Spork?.Preparation ?? SimDuration.Zero);

    /// <summary>A time at which the network has the old rules.</summary>
    public SimTime Before => plan.Activation - Margin ?? plan.Start;

    /// <summary>A time at which the upgrade is over, or nearly so.</summary>
    public SimTime After => end - Margin;

    /// <summary>The usual base case, whose runs continue while a node is due back or a stall is open.</summary>
    public YamlMapping Scenario => WithFixedEnd.Put(Word(TextOf(end)), "duration", "earliest");

    /// <summary>The base case for a mishap that is never over.</summary>
    /// <remarks>A study's window and <c>recovery: runbook</c> would prolong a halted run by hours.</remarks>
    public YamlMapping WithFixedEnd => plan.Keys.Put(null, "upgrade", HaltRiskFormat.Key.Key)
        .Put(plan.Entries("upgrade", "recovery") is [_, ..] steps ? List(steps.AsEnumerable()) : null,
            "upgrade", "recovery")
        .With("divergence-window", null).With("duration", Mapping(("time", TextOf(end))));

    /// <summary>Why <see cref="Withdraw"/> is impossible; null if it is not.</summary>
    public string? WithdrawalObstacle =>
        plan.Upgrade.Drain is null ? null : "the model cannot withdraw the release of a drain";

    public YamlMapping[] Rollouts => plan.Entries("upgrade", "rollouts");

    public YamlMapping ReleaseKeys => Images[plan.ReleaseIndex];

    private YamlMapping[] Images => plan.Entries("upgrade", "images");

    /// <summary>A time in whole seconds. One before the run's start becomes its first second.</summary>
    public static string TextOf(SimTime time) =>
        ((YamlScalar)List(SimDuration.FromSeconds(Math.Max(1, (long)time.TotalSeconds))).Items[0]).Text;

    public static YamlMapping Of(IEnumerable<NodeSpec> nodes) =>
        UpgradePlan.SelectorOfNames(nodes.Select(node => node.Name));

    /// <summary>An entry of <c>mistakes</c>.</summary>
    public static YamlMapping Act(string act, IEnumerable<NodeSpec> nodes, SimTime at) =>
        Mapping(("act", act), ("of", Of(nodes)), ("at", TextOf(at)));

    public static YamlMapping InUpgrade(params IReadOnlyList<(string, object?)> keys) =>
        Mapping(("upgrade", Mapping(keys)));

    /// <summary>Adds entries to a list of <c>upgrade</c>.</summary>
    public YamlMapping Add(string list, IEnumerable<YamlMapping> entries) =>
        InUpgrade((list, plan.Entries("upgrade", list).Concat(entries)));

    public YamlMapping AddGovernance(YamlMapping act) =>
        Mapping(("protocol", Mapping(("governance", plan.Entries("protocol", "governance").Append(act)))));

    public YamlMapping ChangeRelease(Func<YamlMapping, YamlMapping> change) =>
        InUpgrade(("images", Images.Select((image, index) => index == plan.ReleaseIndex ? change(image) : image)));

    /// <summary>Operators who do nothing until some time after the activation.</summary>
    public YamlMapping Delay(IEnumerable<NodeSpec> nodes, SimDuration by) => InUpgrade(("late", Mapping(
        ("of", Of(nodes)), ("by", by), ("after-height", plan.Height), ("after-view", plan.View),
        ("after", (plan.Height ?? plan.View) is null ? TextOf(Resumption) : null))));

    /// <summary>Replaces the release by another image, also for the nodes that exit later.</summary>
    /// <param name="keys">The keys of <c>upgrade</c> that install the image.</param>
    public YamlMapping Withdraw(SimTime at, string image, params IReadOnlyList<(string, object?)> keys)
    {
        YamlMapping[] releases = plan.Entries("upgrade", "releases");
        YamlMapping release = Mapping(("image", image), ("at", TextOf(at)));
        return InUpgrade([.. keys, ("releases", releases.Length == 0 ? null : releases.Append(release))]);
    }

    /// <summary>A further execution node, which the rollouts leave out. It starts with the epoch's setup phase.
    /// </summary>
    public YamlMapping Join(SimTime at, Image image)
    {
        NodeSpec joiner = plan.FindUpgrading(Role.Execution)[0] with { Name = JoinerName, Operator = JoinerName };
        YamlMapping of = Of([joiner]);

        // Every node starts on the first image, unless 'initial' names another.
        YamlMapping[] initial = image == plan.Upgrade.Images[0] ? [] : [Mapping(("image", image.Name), ("of", of))];
        return Mapping(
            ("nodes", file.WriteNodes(MishapFile.JoinerList, [.. plan.Nodes, joiner], plan.Run.Spec.Network.Regions)),
            ("protocol", Mapping(("staking-views", Math.Max(1, plan.ViewAt(SimTime.Max(SimTime.Zero, at)))),
                ("members", plan.Entries("protocol", "members").Append(Mapping(("of", of), ("joins", 1)))))),
            ("upgrade", Mapping(("rollouts", Rollouts.Select(WithoutJoiner)),
                ("initial", plan.Entries("upgrade", "initial").Concat(initial)))));

        static YamlMapping WithoutJoiner(YamlMapping rollout)
        {
            YamlMapping selector = rollout.Find("of") as YamlMapping ?? Mapping();
            bool mayMatch = (selector.Find("nodes") ?? selector.Find("operator") ?? selector.Find("group")) is null
                && selector.Find("role") is null or YamlScalar { Text: "execution" };
            return !mayMatch ? rollout : rollout.With("of",
                selector.With("except", (YamlNode[])[.. selector.Find("except")?.ItemsOrSelf ?? [], Word(JoinerName)]));
        }
    }

    /// <summary>A base case in which execution nodes restart at once, so that the loading time is the pause.</summary>
    public YamlMapping WithPause(SimDuration loadTime) => Scenario
        .MapScalars((path, text) => path.Split('/') is [.., "ledger"] ? "in-process" : text)
        .Put(Word("in-process"), "pipeline", "switches", "ledger")
        .Put(List(loadTime).Items[0], "processing", "load-state")
        .Put(Word("0s"), "upgrade", "operators", "swap-delay")
        .Put(Word("1s"), "upgrade", "operators", "execution-downtime");
}
