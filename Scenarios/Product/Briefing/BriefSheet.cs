using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Briefing;

/// <summary>Builds the operators' runbook.</summary>
/// <param name="order">The upgrade.</param>
/// <param name="outcomes">The simulated scenarios' outcomes, the plan's first; empty until they finish.</param>
/// <param name="trials">The outcomes of all scenarios by name, which for a recovery trial is its cause's.</param>
internal sealed class BriefSheet(BriefOrder order, IReadOnlyList<Outcome> outcomes,
    IReadOnlyDictionary<string, Outcome> trials)
{
    public const string MayHalt = "Will the network halt?";

    /// <summary>A blank to fill in by hand.</summary>
    public const string Blank = "________________";

    /// <summary>How much text the operators' rows may have for an HCU's steps to fit on the same page.</summary>
    private const int MostRows = 8, MostPerRow = 120;

    internal const string Draft = "Draft: wait for the simulation to finish, and send the finished runbook. ";

    private readonly Inventory inventory = order.Inventory;
    private readonly FleetSchedule plan = order.Plan;
    private readonly Preparations checks = new(order, order.Clusters);

    public Sheet Make() => new(
        $"{(plan.IsDowngrade ? "Downgrade" : "Upgrade")} to {inventory.To}"
            + (order.Clock.At is { } at ? $" on {Date(at)}" : ""),
        RestartText.Warning(order) + (outcomes.Count == 0 ? Draft : Warning) + order.Playbook.Told(order),
        [.. First(), .. Day(), .. Ready(), Check(), Trouble(), .. Simulated()],
        [
            outcomes.Count == 0 ? "If the simulation was interrupted, repeat the command; finished runs are kept." :
                $"Simulated with {Build.Name} and the profile {order.Profile}: "
                    + $"{Words.Count(Planned.Runs.Count, "run")} of the plan, and {order.FewerSeeds} of each variant. "
                    + $"Node list: {Path.GetFileName(inventory.File)}.",
            .. TimeNotes(),
            .. order.Epoch?.Notes ?? [],
            .. order.HasUsualKeys ? (string[])[] :
            [
                "The DKG and the epoch switchover are not simulated: the snapshot's DKG duration differs from that of "
                    + $"the profile {order.Profile}.",
            ],
            .. plan.Nodes(StepKind.Revert).Any() ? (string[])
            [
                "Assumed: nodes that were upgraded too early revert "
                    + (order.Timing.Drains ? "minutes before the height" : "at the latest time in the table")
                    + ", and have not diverged by then.",
            ] : [],
            .. Fleet(plan),
            .. order.Playbook.Assumed,
            .. order.Playbook is ByHeight ? (string[])
            [
                AssumedShare(order),
                $"Assumed: {order.TransactionRate} transactions per second. A higher load makes more chunks, and so "
                    + "more halts.",
            ] : [],
            .. EmergencyCases.Notes(order),
            .. order is { Playbook: ByHeight, Chosen.Name: var chosen }
                ? [$"The procedure '{chosen}' was set with --procedure, and not compared with others."]
                : (string[])[],
            .. order.Comparison is { } compared ? [compared.Assumptions] : (string[])[],
        ])
    {
        Summary = [.. Summary()],
        Facts =
        [
            .. Contacts,
            .. plan.Boundary is not { } boundary ? ((string, string)[])[] :
            [
                ("Upgrade height", order.Height?.ToString(CultureInfo.InvariantCulture) ?? Blank),
                ("Version boundary", boundary.ToString()),
            ],
            ("Cancel", order.Playbook.CallOff(order)),
        ],
    };

    /// <summary>The runbook for a fleet without outdated nodes, which needs no simulation.</summary>
    public Sheet Done() => new($"Upgrade to {inventory.To}", "No node is outdated.", [.. Ready(), Trouble()],
        [.. Fleet(plan)])
    { Facts = Contacts };

    public static string AssumedShare(BriefOrder order) =>
        order.Replay is { } measured ? $"{measured} Simulated: {order.Change}."
            : $"Assumed: the release changes the result of {order.Change}. Measure it, and use --replay-log.";

    /// <summary>Summarizes the versions that were read from the node list.</summary>
    public static IEnumerable<string> Fleet(FleetSchedule plan)
    {
        Inventory inventory = plan.Inventory;
        yield return "Current versions: " + string.Join(", ", inventory.Nodes.Select(inventory.Current).Order()
            .GroupBy(version => version.ToString(), StringComparer.Ordinal)
            .Select(same => $"{Words.Count(same.Count(), "node")} on {same.Key}")) + ".";
        if (inventory.Flavours.Count > 0)
            yield return $"Build suffixes ({string.Join(", ", inventory.Flavours.Values
                .Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal))}) mark builds of the same release; "
                + "each node keeps its suffix.";
        string[] kept = [.. plan.KeptNewer.Select(one => one.Node.Name)];
        if (kept.Length > 0)
            yield return $"Newer than {inventory.To}, and assumed compatible with it: {Words.List(kept)}. The plan "
                + "does not change them." + (inventory.IsDone ? " To downgrade them, use --strategy rolling." : "");
    }

    /// <summary>What opens the runbook if the plan itself halted or had other symptoms; otherwise empty.</summary>
    public string Warning
    {
        get
        {
            string advice = order.Playbook is ByHeight && !order.Timing.Drains ? "; try --procedure drain" : "";
            string halts = Planned.Stuck == 0 ? ""
                : $"Warning: this plan halted in {HaltRisk.Runs(Planned.Halts)}{advice}. ";
            if (order.Playbook is NodeByNode && Planned.Stopped > 0)
                halts += $"Warning: without a bug, the rollout was stopped in {Words.Count(Planned.Stopped, "run")}. ";
            string others = SymptomSentences.Under("Warning: with this plan", Planned.OtherSymptoms);
            return others.Length == 0 ? halts : $"{halts}{others} ";
        }
    }

    /// <inheritdoc cref="RunSections.UnderBugs"/>
    public string UnderBugs => new RunSections(order, outcomes).UnderBugs;

    private (string Name, string Text)[] Contacts =>
        [("Announced in", order.Announced ?? Blank), ("If something goes wrong, call", order.Contact ?? Blank)];

    private Outcome Planned => outcomes[0];

    /// <summary>What the plan's own runs assume.</summary>
    private string Condition => order.IsRollingDowngrade ? $"if no bug of {plan.Abandoned} strikes meanwhile"
        : FirstAnswer.AsPlanned;

    /// <summary>Whether a rolling plan fits its window, and which bugs it finds; empty for other plans.</summary>
    public static IEnumerable<(string Name, string Text)> Reach(BriefOrder order) =>
        RestartText.Overrun(order)
            .Concat(NodeByNode.TimesOf(order) is { } times ? RollingText.Reach(order, times) : []);

    /// <summary>The assumptions behind the schedule's times, and how they are simulated.</summary>
    private IEnumerable<string> TimeNotes()
    {
        if (order.Factor > 1)
        {
            yield return FormattableString.Invariant($"Time is compressed {order.Factor} times, so restarts follow ")
                + "each other more closely than in reality, and no DKG is simulated.";
        }

        if (order is { Factor: > 1, Playbook: ByProtocolVersion })
            yield return "The wait for the activation view is not compressed, so the report dates it too late.";
        if (order.Playbook is ByHeight)
        {
            if (order.IsShort) yield break;
            yield return $"The plan uses {Words.Time(ByHeight.Period(order))} of the window of "
                + $"{Words.Time(order.Window)}, because an HCU's restarts belong near the height.";
            yield break;
        }

        yield return AssumedLoading(order);
        if (NodeByNode.TimesOf(order) is not { } times) yield break;
        yield return FormattableString.Invariant($"Assumed: {times.ChunksPerSecond:0.#} chunks per second, from ")
            + $"{order.TransactionRate} transactions per second and one cluster. A block has one chunk per collection, "
            + "and one more. With half as many chunks, soak twice as long.";
        if (order.Playbook is ByProtocolVersion) yield break;
        yield return "The runs with a bug end with the third turn, so their delays cover only a part of the plan.";
    }

    public static string AssumedLoading(BriefOrder order) => order.LoadState is { } time
        ? $"Assumed: an execution node loads its state for {Words.Time(time)} at each start."
        : "Assumed: a ledger service keeps each execution node's state. If nodes load it, use --load-state.";

    private IEnumerable<(string, string)> Summary()
    {
        foreach ((string, string) line in Reach(order)) yield return line;
        if (outcomes.Count > 0)
        {
            yield return (Headlines.Risk, Risk?.Summary ?? $"{MayHalt} {HaltAnswer}");
            yield return (Headlines.Downtime, Headlines.DowntimeOf(order, outcomes, Risk?.Chance ?? 0));
            if (UnderBugs.Length > 0) yield return ("With a bug", UnderBugs);
        }

        if (order.Drains) yield return (Headlines.Bug, Headlines.DrainTrade);
        if ((checks.RepairInDkg ?? checks.RestartsInDkg) is { } warning) yield return ("Timing", warning);
        foreach ((string, string) line in Headlines.Upgraded(plan)) yield return line;
    }

    private SheetPart[] Simulated() => outcomes.Count > 0
        ? [
            Halt(), .. new RunSections(order, outcomes).All,
            .. EmergencyCases.Part(order, trials),
            .. order is { Comparison: { } compared, Chosen: null } ? [compared.Part] : (SheetPart[])[],
        ]
        : checks.Fatal is { } fatal ? [new SheetPart(MayHalt, fatal)]
        : [];

    private SheetPart[] Ready()
    {
        if (order.Playbook.Needed.Count == 0 && plan.Steps.Count > 0) return [];
        SheetPart late = new LateNodes(order, order.Clusters).Part;
        return order.Playbook is ByProtocolVersion ? [ByProtocolVersion.Activation(order), late] : [late];
    }

    private SheetPart[] First()
    {
        if (plan.IsDowngrade) return [RollingText.BeforeDowngrade(plan, order.Playbook is BySpork)];
        return plan.RevertsExecutors ? [RollingText.BeforeRevert(plan)] : [];
    }

    private SheetPart[] Day()
    {
        IReadOnlyList<IReadOnlyList<string>> table = Duties.Of(order), own = [.. table.Skip(Duties.Heads)];
        SheetPart first = new("Who does what?", "")
        { Table = table, Heads = Duties.Heads, Points = order.Playbook.Precautions(order) };
        if (plan.InTurns is { } turns) return [RollingText.Turns(order, plan, turns), first, .. RestartText.Part(plan)];
        if (order.Playbook is not ByHeight) return [first, .. RestartText.Part(plan)];
        SheetPart[] rest = PrecautionText.Later(order, plan);
        if (own.Count > MostRows || own.Sum(row => row.Sum(cell => cell.Length)) > MostRows * MostPerRow)
        {
            first = first with { Table = [["", .. table[0].Skip(1)], .. table.Take(1..Duties.Heads)] };
            rest = [new("Which nodes are yours?", "") { Table = [table[0], .. own] }, .. rest];
        }

        first = first with { Commands = PrecautionText.Commands(order) };
        return [first, rest[0] with { IsOnNewSheet = true }, .. rest[1..]];
    }

    private SheetPart Trouble() => new("What if finalization or sealing stalls?",
        "Identify the cause before you change any software. If consensus nodes exit with 'inconsistent seals for the "
            + "same block', execution nodes disagree, and restarts alone do not help. One coordinator announces "
            + "each step, once all nodes have finished the previous one.")
    {
        Table =
        [
            .. Rows().Select(row => outcomes.Count > 0 ? row : [.. row.SkipLast(1)]),
        ],
        Points = StepText.TermsFor(order),
        IsOnNewSheet = true,
    };

    private IEnumerable<IReadOnlyList<string>> Rows() =>
    [
        ["Symptom", "Steps, in order", "Seen in the simulation"],
        .. Briefing.Trouble.Of(order, outcomes)
            .Select(trouble => trouble.Row(order, trials.GetValueOrDefault(trouble.Cause.Name))),
        [
            "Anything else", $"Change nothing. Call {order.Contact ?? Blank}, who may order all nodes to "
                + $"{StepText.Names(IncidentCause.Unknown)}. If two repairs fail, "
                + $"{StepText.Names(IncidentCause.RepairFailed)}.",
            Briefing.Trouble.Unexplained(outcomes) is > 0 and { } others ? $"In {Words.Count(others, "run")}."
                : "In no run.",
        ],
    ];

    private HaltRisk? Risk => order.Playbook is not ByHeight ? null
        : new HaltRisk(order.ShareOfAllChunks > 0 ? order.Change : null, Planned.Halts,
            order.Comparison?.Covers(order.ChunkShare) == true ? order.Comparison : null);

    private string HaltAnswer => Risk?.Text ?? (order.Factor == 1
        ? new FirstAnswer(Planned, order.Playbook is BySpork, checks.Fatal) { Condition = Condition }.Text
        : new LongAnswer(order, Planned, checks).Text);

    private SheetPart Halt() => new(MayHalt,
        $"{HaltAnswer} {SymptomSentences.Under("With this plan", Planned.OtherSymptoms)}".TrimEnd())
    {
        IsSimulated = order.Factor == 1 || Planned.Stuck > 0,
    };

    private SheetPart Check() => new("What to check beforehand?", "") { Points = checks.All };

    private static string Date(DateTime at) => at.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
