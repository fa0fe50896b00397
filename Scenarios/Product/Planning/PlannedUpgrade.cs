using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>An upgrade with all in its world that could contradict it.</summary>
/// <param name="Scenario">The world.</param>
/// <param name="Text">The upgrade as written.</param>
/// <param name="Spec">The same with nodes, entry by entry.</param>
/// <param name="Starters">Whom each entry of <c>initial</c> means.</param>
/// <param name="Nodes">The population.</param>
/// <param name="IsOfOneSeed">Whether draws are made; else all candidates stand for those that a seed would draw.
/// </param>
internal record PlannedUpgrade(
    Scenario Scenario, WrittenUpgrade Text, UpgradeSpec Spec, IReadOnlyList<NodeSet> Starters,
    IReadOnlyList<NodeSpec> Nodes, bool IsOfOneSeed)
{
    public PlannedLength PlannedLength { get; } = PlannedLength.Of(Scenario);

    /// <summary>What governance does, in the order of its times.</summary>
    public IReadOnlyList<WrittenGovernance> Governance { get; } =
        [.. (Scenario.Protocol?.Governance ?? []).OrderBy(act => act.Time)];

    /// <summary>Whether it is known who is meant.</summary>
    public bool IsSettled(WrittenChoice? choice) => IsOfOneSeed || choice is not { IsDrawn: true };

    /// <summary>Whether this is the time to look at a choice's nodes: once before any seed is known, or under each
    /// seed if that draws them.</summary>
    public bool IsDue(WrittenChoice? choice) => IsOfOneSeed == choice is { IsDrawn: true };

    /// <summary>Whether this seed has drawn who joins or leaves: a plan is not refused over that.</summary>
    public bool HasDrawnMembers => IsOfOneSeed && (Scenario.Protocol?.Members ?? []).Any(entry => entry.Of.IsDrawn);

    /// <summary>Whether beacons make anybody stop.</summary>
    public bool HasStops => Spec.Images.Any(image =>
        NodesFormat.Roles.Any(role => Spec.Strategy.StopOf(role.Role, image, default) is not null));

    /// <summary>From when on a node may say that it is too old, by the targets; null for never.</summary>
    public SimTime? OutdatedFrom
    {
        get
        {
            if (Scenario.Protocol is not { } protocol) return null;
            if (Spec.Images.Any(image => !image.Protocol.Reads(protocol.Spec.Version))) return SimTime.Zero;
            if (Spec.Strategy.Readiness is not null) return SimTime.Zero;
            return Governance.Where(act => HasStops || act.Call is not ContractCall.SetBoundary)
                .Min(act => act.NewSoftwareFrom) is { } first
                ? Scenario.Sets.Min(set => PlannedLength.TimeOf(first, set))
                : null;
        }
    }
}

/// <summary>An upgrade before any seed is known.</summary>
internal sealed record UpgradeOfAnySeed(PlannedUpgrade Upgrade) : PlannedUpgrade(Upgrade);

/// <summary>A scenario with only those of its sets that meet one world.</summary>
internal sealed record SharedWorld(Scenario Scenario);

/// <summary>How far the longest run of a scenario gets by its plan.</summary>
/// <remarks>A run of so many views or epochs may take longer than planned when it stands still; who wants something to
/// happen then gives the run a time.</remarks>
/// <param name="End">When it is over.</param>
/// <param name="Last">Its last view; blocks are no more than views.</param>
internal sealed record PlannedLength(SimTime End, View Last)
{
    public static PlannedLength Of(Scenario scenario)
    {
        PlannedLength farthest = new(SimTime.Zero, default);
        foreach (ParameterSet set in scenario.Sets)
        {
            PlannedLength reach = Of(set, scenario.Length);
            farthest = new PlannedLength(SimTime.Max(farthest.End, reach.End),
                new View(ulong.Max(farthest.Last.Value, reach.Last.Value)));
        }

        return farthest;
    }

    /// <summary>When a view is entered by the targets.</summary>
    public static SimTime TimeOf(ulong view, ParameterSet set) => SimTime.Zero + new SimDuration((long)(
        (Int128)view * set.Epoch.TargetSeconds * SimDuration.NanosecondsPerSecond / set.Epoch.Views));

    /// <summary>The view that is entered last before an instant by the targets.</summary>
    public static ulong ViewAt(SimTime at, ParameterSet set) => (ulong)((Int128)(at - SimTime.Zero).Nanoseconds
        * set.Epoch.Views / ((Int128)set.Epoch.TargetSeconds * SimDuration.NanosecondsPerSecond));

    /// <summary>An instant as users write it.</summary>
    public static string Format(SimTime at) => GoDuration.Format(at - SimTime.Zero);

    /// <exception cref="ScenarioException">Something is to happen when the run is over.</exception>
    public void Refuse(Place at, SimTime when)
    {
        if (when < End) return;
        throw at.Error($"the run is planned to end at {Format(End)}; choose an earlier time, or a longer 'duration'");
    }

    /// <exception cref="ScenarioException">A height or view lies beyond the run.</exception>
    public void Refuse(Place at, string what, ulong number)
    {
        if (number <= Last.Value) return;
        throw at.Error(
            FormattableString.Invariant($"the run is planned to last {Last.Value} views, so the {what} must not be ")
            + "greater; reduce it, or write a longer 'duration'");
    }

    /// <summary>How far the runs of one set get.</summary>
    public static PlannedLength Of(ParameterSet set, RunLength length)
    {
        Timeline timeline = set.Timeline;
        if (length.Time is null)
        {
            SimDuration behind = SimDuration.FromSeconds(Math.Abs(set.Epoch.BehindSeconds));
            return new PlannedLength(TimeOf(timeline.PlannedViews, set) + behind, timeline.Stop.View);
        }

        // Nothing holds views to their target when the controller is off.
        return new PlannedLength(timeline.Stop.Time, set.Parameters.CruiseControl.Enabled
            ? new View(timeline.PlannedViews)
            : timeline.Stop.View);
    }
}
