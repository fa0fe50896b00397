using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static FlowSim.Analysis.Text.MetricFormatter;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The steps of the plan that ran, read from its scenario and in the order of their earliest times. Simulated
/// times and heights become real ones by their distance from the plan's reference.</summary>
/// <remarks>The log lines are in flow-go's stop_control.go and upgrade_statemachine.go.</remarks>
internal sealed class UpgradeSteps(TestedPlan plan, Occasion occasion)
{
    /// <summary>The page "Network Upgrade (Spork) Process" of onflow/docs.</summary>
    public const string SporkGuide = "https://developers.flow.com/protocol/node-ops/node-operation/network-upgrade";

    private const string SeeSlips = $"Follow 'If an HCU slips, moves or is cancelled' in {NodeScripts.RepairsPage}.";

    /// <summary>A shorter window at a height is more than a person can meet.</summary>
    private static readonly SimDuration LongestScriptedWindow = SimDuration.FromSeconds(10);

    private static readonly string[] SettingKeys = ["flags", "parameters", "switches"];

    private readonly Clock clock = ClockOf(plan, occasion);

    /// <summary>The simulated time that <c>--at</c> names. A view is set only once its rollout is over.</summary>
    public static SimTime ReferenceOf(TestedPlan plan) => (plan.View is null ? plan.Activation : null) ?? plan.Start;

    public static Clock ClockOf(TestedPlan plan, Occasion occasion) => new(plan switch
    {
        { Height: not null } => "the height",
        { View: null, Activation: not null } => "the announced time",
        _ => "the start",
    }, occasion.At);

    public SheetStep[] List(int firstNumber)
    {
        (SimTime At, int? Rollout, SheetStep? Step)[] entries =
        [
            .. plan.Governance.SelectMany(StepsOf, (act, step) => (act.Time, (int?)null, (SheetStep?)step))
                .Concat(LiveChanges().Concat(AtActivation()).Select(one => (one.At, (int?)null, (SheetStep?)one.Step)))
                .Concat(plan.Upgrade.Rollouts.Select((_, i) => (plan.StartOf(i), (int?)i, (SheetStep?)null)))
                .OrderBy(entry => entry.Item1),
        ];
        return [.. entries.Select(entry => entry.Step ?? StepOf(entry.Rollout!.Value, NumberOf))];

        int NumberOf(int rollout) => firstNumber + Array.FindIndex(entries, entry => entry.Rollout == rollout);
    }

    private string When(SimTime at) => clock.Phrase((at - ReferenceOf(plan)).Times(plan.Compression));

    /// <summary>A height on the real chain; without <c>--height</c>, a placeholder that no command accepts.</summary>
    private string RealHeight(ulong simulated)
    {
        if (plan.Height is not { } upgrade) return Invariant($"{simulated}");
        long distance = (long)simulated - (long)upgrade;
        if (occasion.Height is { } real) return Invariant($"{Math.Max(1, real + distance)}");
        return distance == 0 ? "HEIGHT" : Invariant($"HEIGHT_{(distance < 0 ? "MINUS" : "PLUS")}_{Math.Abs(distance)}");
    }

    private SheetStep StepOf(int index, Func<int, int> numberOf)
    {
        Rollout rollout = plan.Upgrade.Rollouts[index];
        RolloutText text = new(plan, rollout);
        string version = DescribeImage(rollout.Image);
        string when = DescribeStart(index, numberOf);
        if (!rollout.Restarts)
        {
            return new("Stage", text.Operators, $"{when}, put {version} on the disks of {text.Nodes}.", Command: null,
                "No node restarts. A crash or reboot would start that image.",
                "Call: that node now runs the staged image.");
        }

        bool isScripted = rollout is { NotBefore: not null, Waves.Count: < 2, Pace: Pace.Window window }
            && window.Length <= LongestScriptedWindow && plan.SwapsAtHeight
            && plan.NodesIn(rollout.Nodes).All(node => node.Role is Role.Verification);
        return new("Restart", text.Operators, $"{when}, restart {text.Nodes} with {version}.{text.Pacing}"
                + (isScripted ? " Start this script before the deadline for cancelling." : ""),
            isScripted ? NodeScripts.WatchCommand($"finalized {RealHeight(rollout.NotBefore!.Value.Value)} && RESTART")
                : null,
            text.Check, rollout.IsGated ? $"Stop all restarts. {PreparationSteps.SeeStall}" : "Call.");
    }

    /// <summary>An image's version, and any settings with which nodes start it.</summary>
    private string DescribeImage(int index)
    {
        YamlMapping keys = plan.Entries("upgrade", "images")[index];
        Image image = plan.Upgrade.Images[index];
        return (image.Version?.ToString() ?? image.Name) + string.Concat(SettingKeys.Select(keys.Find)
            .OfType<YamlNode>().Select(settings => $" and {FlowText.Format(settings)}"));
    }

    private string DescribeStart(int index, Func<int, int> numberOf)
    {
        Rollout rollout = plan.Upgrade.Rollouts[index];
        string own = rollout.NotBefore is { Value: var height } && plan.Height is not null
            ? $"once block {RealHeight(height)} is finalized" : When(plan.StartOf(index));

        // A node that runs the release too early can diverge on any block, so its planned time is only a deadline.
        bool isRevert = plan.SwapsAtHeight && rollout.Image != plan.ReleaseIndex
            && plan.StartOf(index) < plan.Activation && rollout.Nodes.Members.ToArray().All(node =>
                plan.Upgrade.InitialImageOf(node).Version?.CompareTo(plan.Release.Version) >= 0);
        if (rollout.AwaitedFrom(index) is not { } awaited)
            return isRevert ? $"Now, and at the latest {own}" : Capitalized(own);
        string after = Invariant($"Once the coordinator says that step {numberOf(awaited)} has ended");
        if (isRevert) return $"{after}, and at the latest {own}";
        return plan.StartOf(index) > plan.StartOf(awaited) ? $"{after}, and at the earliest {own}" : after;
    }

    private IEnumerable<SheetStep> StepsOf(WrittenGovernance act)
    {
        if (act.Call is ContractCall.Emit { Event: ServiceEvent.Activation }) return SetView(act);
        if (act.Call is not ContractCall.SetBoundary { Boundary: var boundary })
        {
            string keys = FlowText.Format(((YamlMapping)act.Written).With("at", null).MapScalars((_, text) =>
                act.Call is ContractCall.DeleteBoundary deletion ? RealHeight(deletion.Height.Value) : text));
            return [new("Send", Actor.Governance, $"{Capitalized(When(act.Time))}: {keys}.", Command: null,
                "It is sealed.", "Call.")];
        }

        return
        [
            .. plan.Upgrade.Drain is null ? [] : (SheetStep[])[SetStop(boundary.Height.Value)],
            new("Set the boundary", Actor.Governance,
                $"No later than {When(act.Time)}, require {boundary.Version} from block "
                    + $"{RealHeight(boundary.Height.Value)} on.", Command: null,
                "Execution nodes log 'New version beacon found', with that block as stop_height.",
                "Upgrade no node, and move the upgrade."),
            new("Decide", Actor.Coordinator, "Run this shortly before the deadline for cancelling."
                    + (plan.RequiresApprovals
                        ? " Repeat it until the height, and name a consensus operator who stands by." : ""),
                NodeScripts.WatchCommand("lag 25"), "At most 25 unsealed blocks, and all operators are ready.",
                SeeSlips),
        ];
    }

    private SheetStep SetStop(ulong height) => new("Set the stop", Actor.Execution,
        "Send this, and report it, as governance waits for that. A restart erases the stop. Unless the upgrade was "
            + "moved or cancelled, send it again after each restart, and 10 min before the height. The log's 'Cannot "
            + "change stop boundary' confirms it.",
        NodeScripts.StopAtCommand(RealHeight(height)), "'ok'.",
        $"Send it with {RealHeight(height - 1)}, and at once with {RealHeight(height)}. Call unless both answer 'ok'.");

    private SheetStep[] SetView(WrittenGovernance act)
    {
        string version = occasion.ProtocolVersion?.ToString(CultureInfo.InvariantCulture) ?? BriefSheet.Blank;

        // A view that is set before the rollouts have ended must leave them the time that the plan does.
        ulong lead = act is { AwaitsRollouts: false, ActiveView: { } view } && view > plan.ViewAt(act.Time)
            ? Math.Max(occasion.LeadViews, (view - plan.ViewAt(act.Time)) * (ulong)plan.Compression)
            : occasion.LeadViews;
        string when = act.AwaitsRollouts
            ? "Only if no restart was stopped, every soak is over, and every node passes its check again"
            : Capitalized(When(act.Time));
        return
        [
            new("Check the build", Actor.Coordinator,
                $"Check a node of each role on a test network where this very build has activated version {version}.",
                NodeScripts.StateCommand, $"HEALTHY, with the commit of {plan.Release.Version} and that version.",
                "Set no view: a build that lacks the version halts finalization there."),
            new("Set the view", Actor.Governance, Invariant($"{when}, activate version {version} at least {lead:N0} ")
                    + $"views ({Words.Time(occasion.ChainLengths.SecondsOf(lead))}) ahead.", Command: null,
                "It is sealed, and no node logs 'invalid service event detected'.",
                "Send a later view. Never try another version."),
        ];
    }

    private IEnumerable<(SimTime At, SheetStep Step)> LiveChanges() =>
        from change in plan.Run.Set.LiveChanges.Zip(plan.Run.Spec.LiveChanges)
        select (change.Second.At, new SheetStep("Change a setting", "the nodes' operators",
            $"{Capitalized(When(change.Second.At))}, send set-config: "
                + $"{FlowText.Format(((YamlMapping)change.First.Source).With("at", null))}.", Command: null,
            "The node accepts it. A restart erases it.", "Call."));

    private IEnumerable<(SimTime At, SheetStep Step)> AtActivation()
    {
        if (plan.Activation is not { } at) return [];
        SheetStep[] steps = plan.Upgrade switch
        {
            { Strategy.Spork: { } spork } => [Spork(spork)],
            { Drain: { } drain } => Drain(drain),
            _ when plan.SwapsAtHeight =>
            [
                new("Upgrade at the height", Actor.Execution, $"Have a script start {plan.Release.Version} once the "
                        + "node exits at the height. Never restart by the clock.", Command: null,
                    "HEALTHY, once two execution nodes have loaded their state.", PreparationSteps.SeeStall),
            ],
            _ =>
            [
                new("Check the activation", Actor.All, "Check every node once the new rules apply.", Command: null,
                    "HEALTHY, with any new protocol version.", PreparationSteps.SeeStall),
            ],
        };
        return steps.Select(step => (at, step));
    }

    private SheetStep[] Drain(Drain drain)
    {
        string lastOld = RealHeight(plan.Height!.Value - 1);
        return
        [
            new("Restart after the last old seal", Actor.Verification,
                "Start this before the deadline for cancelling.",
                NodeScripts.WatchCommand($"sealed {lastOld} && RESTART"),
                $"The node restarts within {Words.Time(drain.Window)} after that seal. Report it.",
                "Call. Never restart by the clock."),
            new("Give the signal", Actor.Coordinator,
                "Once all old verification nodes are reported down, tell the execution operators to upgrade.",
                Command: null, $"That is within {Words.Time(drain.Window + drain.Grace)} after that seal.", SeeSlips),
            new("Upgrade on the signal", Actor.Execution,
                "Keep the node up until the signal: one earlier node can halt sealing. If it exits before that, start "
                    + $"only {plan.Old.Version}, with --pause-execution. On the signal, run this without that flag.",
                NodeScripts.WatchCommand($"executed {lastOld} && RESTART"),
                "HEALTHY, once two execution nodes have loaded their state.", PreparationSteps.SeeStall),
        ];
    }

    /// <remarks>flow-go reads the root snapshot only if its database has no state (initState in cmd/scaffold.go).
    /// </remarks>
    private SheetStep Spork(SporkPlan spork) => new("Spork", Actor.All,
        $"Stop {When(spork.At)}. The root snapshot is expected {When(spork.At + spork.Preparation)}. Follow Flow's "
            + $"guide ({SporkGuide}) with {plan.Release.Version}, but copy the node's data before you clear it. A node "
            + $"that keeps its data resumes the old chain, and {NodeScripts.CheckScript} cannot tell the two apart.",
        Command: null, "The node began with an empty database, and finalizes new blocks.", "Call.");
}
