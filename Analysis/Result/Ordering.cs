using System.Text.Json;

namespace FlowSim.Analysis.Result;

/// <summary>The event that a node undergoes in an <see cref="Ordering"/>.</summary>
public enum OrderingEvent
{
    /// <summary>Nothing: the node runs the old image until the activation.</summary>
    None,

    /// <summary>The operator restarts the node with the other image.</summary>
    Upgrade,

    /// <summary>The node crashes, and restarts with the image on its disk.</summary>
    Restart,

    /// <summary>The node starts from a backup of its own disk.</summary>
    Restore,

    /// <summary>The node starts from a copy of another node's disk.</summary>
    Copy,

    /// <summary>The node bootstraps from a snapshot.</summary>
    Join,
}

/// <summary>The periods into which the announcement and the activation divide an upgrade, the earliest first.
/// Canonical orderings compare them by this order.</summary>
public enum UpgradePeriod { BeforeAnnouncement, BeforeActivation, AfterActivation }

/// <summary>The outcome of an <see cref="Ordering"/> for its node, the worst last.</summary>
public enum OrderingOutcome
{
    /// <summary>The node follows the specified rules, and never waits for an image.</summary>
    Correct,

    /// <summary>The node stops until its operator installs another image, and is correct afterwards.</summary>
    Stops,

    /// <summary>The node does not diverge, but never resumes work.</summary>
    Stuck,

    /// <summary>The node computes an incorrect result or verdict. Only this outcome is unsafe.</summary>
    Diverges,
}

/// <summary>One event of one node, ordered against the announcement and the activation of an upgrade.</summary>
/// <param name="Role">Execution or verification.</param>
/// <param name="Time">The period in which the node starts after the event.</param>
/// <param name="IsImageNew">Whether the node's disk has the new image.</param>
/// <param name="State">The period that the node's starting state dates from.</param>
public sealed record Ordering(Role Role, OrderingEvent Event, UpgradePeriod Time, bool IsImageNew, UpgradePeriod State)
{
    /// <summary>The roles whose results depend on the execution rules.</summary>
    internal static IReadOnlyList<Role> Roles { get; } = [Role.Execution, Role.Verification];

    /// <summary>Every distinct ordering in canonical form, sorted by role, event, time and state. A study's sets have
    /// the same order.</summary>
    public static IReadOnlyList<Ordering> All { get; } =
    [
        .. from role in Roles
           from orderingEvent in Enum.GetValues<OrderingEvent>()
           from time in Enum.GetValues<UpgradePeriod>()
           from state in Enum.GetValues<UpgradePeriod>()
           from isImageNew in (bool[])[false, true]
           let ordering = new Ordering(role, orderingEvent, time, isImageNew, state)
           where ordering.Canonical() == ordering
           select ordering,
    ];

    /// <summary>
    /// The name in the study grid, such as <c>restore-after-activation-from-before-activation-new</c>. Only names for
    /// <c>OrderingEvent.None</c> include the role.
    /// </summary>
    public string Name
    {
        get
        {
            string when = Event == OrderingEvent.None ? NameOf(Role) : NameOf(Time);
            string from = State == Time ? "" : $"-from-{NameOf(State)}";
            return $"{NameOf(Event)}-{when}{from}-{(IsImageNew ? "new" : "old")}";
        }
    }

    /// <summary>The member of <see cref="All"/> that an event belongs to.</summary>
    /// <param name="role">Execution or verification.</param>
    /// <param name="at">When the node starts after the event.</param>
    /// <param name="isImageNew">Whether the node's disk has the new image.</param>
    /// <param name="stateAt">The time of the node's starting state: that of the backup or crash.</param>
    /// <param name="announcement">When nodes learn of the upgrade.</param>
    /// <param name="activation">When the new rules take effect.</param>
    internal static Ordering Of(Role role, OrderingEvent orderingEvent, SimTime at, bool isImageNew, SimTime stateAt,
        SimTime announcement, SimTime activation)
    {
        if (!Roles.Contains(role)) throw new ArgumentOutOfRangeException(nameof(role));
        return new Ordering(role, orderingEvent, PeriodOf(at, announcement, activation), isImageNew,
            PeriodOf(stateAt, announcement, activation)).Canonical();
    }

    internal static UpgradePeriod PeriodOf(SimTime time, SimTime announcement, SimTime activation)
    {
        if (time >= activation) return UpgradePeriod.AfterActivation;
        return time >= announcement ? UpgradePeriod.BeforeActivation : UpgradePeriod.BeforeAnnouncement;
    }

    internal static string NameOf(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    /// <summary>The one ordering that stands for all those that are equivalent to this one.</summary>
    private Ordering Canonical() => this switch
    {
        // Without an event, time and state are irrelevant.
        { Event: OrderingEvent.None } =>
            this with { Time = UpgradePeriod.BeforeActivation, State = UpgradePeriod.BeforeActivation },
        // A node's state cannot be newer than its start time.
        _ when State > Time => (this with { State = Time }).Canonical(),
        // Before the activation there is nothing to roll back: the node restarts with the image that it has.
        { Event: OrderingEvent.Upgrade, IsImageNew: false, Time: not UpgradePeriod.AfterActivation } =>
            this with { Event = OrderingEvent.Restart },
        // A node that is upgraded while it is offline restarts from an older state.
        { Event: OrderingEvent.Upgrade } when State < Time => this with { Event = OrderingEvent.Restart },
        // A copied disk counts as a restore if its state is from an earlier period. For a verifier it always does,
        // because each verifier has its own chunks.
        { Event: OrderingEvent.Copy } when Role == Role.Verification || State < Time =>
            this with { Event = OrderingEvent.Restore },
        // A joiner knows only its snapshot, so only the snapshot's time matters.
        { Event: OrderingEvent.Join } => this with { Time = State },
        _ => this,
    };
}
