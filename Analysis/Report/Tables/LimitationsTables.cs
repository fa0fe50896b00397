using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>A cell of a table whose columns are upgrade mechanisms.</summary>
/// <param name="Run">The run that demonstrates the value; null for none.</param>
/// <param name="Story">A description of that run.</param>
internal sealed record MechanismCell(string Text, Tone Tone, RunExample? Run, string Story);

/// <summary>A row of the mechanism table, with its label's explanation.</summary>
internal sealed record MechanismRow(string Label, string Meaning, IReadOnlyList<MechanismCell> Cells)
{
    /// <summary>Whether the short answer leaves it out.</summary>
    internal bool IsDetail { get; init; }

    /// <summary>The label with the mark of its group, if it has one.</summary>
    internal RichText GroupedLabel { get; init; } = Label;
}

/// <summary>Builds the table rows that compare upgrade mechanisms: their limitations, and the outcome of each ordering.
/// An ordering is one way in which a node's restart, restore or join falls relative to the upgrade.</summary>
internal static class LimitationsTables
{
    /// <summary>Each limitation of an upgrade mechanism, worded once as removed and once as present.</summary>
    public static readonly IReadOnlyList<(string Removed, string Present)> Limitations =
    [
        ("covers all roles", "nothing stops an outdated node of some role"),
        ("needs no standby", "operators must act at the activation"),
        ("reaches joining nodes", "a new node can miss the announcement"),
        ("refuses too-new software", "a new image processes old blocks"),
    ];

    /// <summary>The goals of an upgrade mechanism, with Roman numerals. Results number goals and limitations from
    /// 1.</summary>
    public static readonly IReadOnlyList<(string Number, string Text)> Goals =
    [
        ("i", "upgrade all roles"), ("ii", "no coordinated restarts"), ("iii", "no doubt about a block's rules"),
    ];

    /// <summary>The rows of the summary table: limitations, goals, the pause of execution, and counts of
    /// orderings.</summary>
    public static IReadOnlyList<MechanismRow> SummaryRows(LimitationsResult result)
    {
        MechanismRow Row(string label, string meaning, Func<MechanismResult, MechanismCell> cell,
            bool isDetail = false) => new(label, meaning, [.. result.Mechanisms.Select(cell)]) { IsDetail = isDetail };

        return
        [
            .. Limitations.Select((words, i) => Row(Invariant($"limitation {i + 1}: {words.Present}"), "",
                mechanism => LimitationCell(mechanism, mechanism.Limitations[i]))),
            Row("goals met", string.Join("; ", Goals.Select(goal => $"{goal.Number} {goal.Text}")), GoalsCell,
                isDetail: true),
            Row("execution paused", "in an upgrade that goes as planned", mechanism => new MechanismCell(
                mechanism.ExecutionPausedSeconds is { } seconds ? Notation.Seconds.Text(seconds).Text : "?", Tone.Plain,
                mechanism.PlannedRun, $"{mechanism.Name}: all nodes follow the plan.")),
            Row("unsafe orderings", "a node diverges after its upgrade, restart, restore, copy or join",
                mechanism => CountCell(mechanism, OrderingOutcome.Diverges, mechanism.Orderings)),
            .. Ordering.Roles.Select(role => Row($"  of {Ordering.NameOf(role)} nodes", "", mechanism => CountCell(
                mechanism, OrderingOutcome.Diverges,
                [.. mechanism.Orderings.Where(orderingResult => orderingResult.Ordering.Role == role)]),
                isDetail: true)),
            Row("stuck orderings", "it does not diverge, but never works again",
                mechanism => CountCell(mechanism, OrderingOutcome.Stuck, mechanism.Orderings)),
            Row("in flow-go", "",
                mechanism => new MechanismCell(Ordering.NameOf(mechanism.InFlowGo), Tone.Plain, Run: null, Story: "")),
        ];
    }

    /// <summary>
    /// A row for each event ordering whose outcome satisfies <c>isWanted</c> under some upgrade mechanism.
    /// </summary>
    public static IReadOnlyList<MechanismRow> Orderings(
        LimitationsResult result, Func<OrderingOutcome, bool> isWanted) =>
    [
        .. from ordering in Ordering.All
           let cells = result.Mechanisms.Select(mechanism =>
               (Mechanism: mechanism, Result: mechanism.Orderings.FirstOrDefault(
                   orderingResult => orderingResult.Ordering == ordering))).ToArray()
           where cells.Any(cell => cell.Result is { } known && isWanted(known.Outcome))
           let label = Ordering.NameOf(ordering.Role) + PlainTable.GroupMark + Describe(ordering)
           select new MechanismRow(label.Text, "", [.. cells.Select(cell => OrderingCell(cell.Mechanism, cell.Result))])
           { GroupedLabel = label },
    ];

    public static SummaryTable Table(LimitationsResult result, string title, IReadOnlyList<MechanismRow> rows) => new(
        title, ["", .. result.Mechanisms.Select(mechanism => mechanism.Name)],
        [.. rows.Select(row => (RichText[])[row.GroupedLabel, .. row.Cells.Select(cell => cell.Text)])], []);

    public static string Words(Enum value) => Ordering.NameOf(value).Replace('-', ' ');

    /// <summary>
    /// Describes an order of events: <c>restore after activation, state from before activation, new image</c>.
    /// </summary>
    public static string Describe(Ordering ordering)
    {
        if (ordering.Event == OrderingEvent.None)
            return ordering.IsImageNew ? "no event, new image staged" : "no event, old image";
        string state = ordering.State == ordering.Time ? "" : $", state from {Words(ordering.State)}";
        return $"{Words(ordering.Event)} {Words(ordering.Time)}{state}, {(ordering.IsImageNew ? "new" : "old")} image";
    }

    /// <summary>An ordering with its role, in one line.</summary>
    public static string Label(Ordering ordering) => $"{Ordering.NameOf(ordering.Role)}, {Describe(ordering)}";

    private static string Story(MechanismResult mechanism, OrderingResult result) =>
        $"{mechanism.Name}, {result.Run.Node}: {Describe(result.Ordering)}. " + result.Outcome switch
        {
            OrderingOutcome.Correct => "It stays correct.",
            OrderingOutcome.Stops => "It stops until its operator changes the image.",
            OrderingOutcome.Stuck => "It is stuck.",
            _ => Invariant($"It diverges: {Limitations[result.Limitation!.Value - 1].Present}."),
        };

    /// <summary>An ordering's outcome, with the number of the limitation that causes it.</summary>
    private static MechanismCell OrderingCell(MechanismResult mechanism, OrderingResult? result)
    {
        if (result is null) return new("?", Tone.Plain, Run: null, Story: "");
        string limitation = result.Limitation is { } number ? Invariant($" ({number})") : "";
        Tone tone = result.Outcome >= OrderingOutcome.Stuck ? Tone.Bad : Tone.Plain;
        return new(Words(result.Outcome) + limitation, tone, result.Run, Story(mechanism, result));
    }

    private static MechanismCell LimitationCell(MechanismResult mechanism, CriterionResult criterion)
    {
        (string text, Tone tone) = criterion.IsMet switch
        {
            true => ("absent", Tone.Good),
            false => ("present", Tone.Bad),
            null => ("unknown", Tone.Plain),
        };
        return new(text, tone, criterion.Run, FindRunDescription(mechanism, criterion.Run) ?? DescribeTest());

        string DescribeTest()
        {
            (string removed, string present) = Limitations[criterion.Number - 1];
            if (criterion.IsMet is false) return $"{mechanism.Name}: {present}.";
            return $"{mechanism.Name}: this run tests whether it {removed}.";
        }
    }

    private static MechanismCell GoalsCell(MechanismResult mechanism)
    {
        string[] met = [.. mechanism.Goals.Where(goal => goal.IsMet is not false)
            .Select(goal => Goals[goal.Number - 1].Number + (goal.IsMet is null ? "?" : ""))];
        CriterionResult example = mechanism.Goals.LastOrDefault(goal => goal.IsMet is false, mechanism.Goals[^1]);
        return new MechanismCell(met.Length == 0 ? "none" : string.Join(", ", met), Tone.Plain, example.Run,
            $"This run {(example.IsMet is false ? "misses" : "tests")} goal {Goals[example.Number - 1].Number}. "
            + FindRunDescription(mechanism, example.Run));
    }

    /// <summary>A cell such as <c>3 of 40</c>: the orderings with an outcome, linked to an example run.</summary>
    public static MechanismCell CountCell(
        MechanismResult mechanism, OrderingOutcome outcome, IReadOnlyList<OrderingResult> all)
    {
        OrderingResult[] matching = [.. all.Where(ordering => ordering.Outcome == outcome)];

        // If no ordering has the outcome, the example is a restore onto the new image after the activation.
        OrderingResult? example = matching.FirstOrDefault() ?? all.FirstOrDefault(result => result.Ordering.IsImageNew
            && result.Ordering is { Event: OrderingEvent.Restore, Time: UpgradePeriod.AfterActivation });
        return new MechanismCell(Invariant($"{matching.Length} of {all.Count}"), matching.Length > 0 ? Tone.Bad
            : Tone.Plain,
            example?.Run, example is null ? "" : Story(mechanism, example));
    }

    private static string? FindRunDescription(MechanismResult mechanism, RunExample? run) =>
        mechanism.Orderings.FirstOrDefault(result => result.Run == run) is { } ordering
            ? Story(mechanism, ordering) : null;
}
