using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>An upgrade with the context that validation rules need.</summary>
/// <param name="Written">The upgrade as written.</param>
/// <param name="Spec">The upgrade with resolved nodes. Its lists have the same order as in
/// <paramref name="Written"/>.</param>
/// <param name="InitialNodes">The nodes selected by each entry of <c>initial</c>.</param>
/// <param name="Nodes">The population.</param>
/// <param name="IsResolvedForSeed">Whether random selectors are resolved for one seed; otherwise they yield all
/// candidates.</param>
internal record PlannedUpgrade(
    Scenario Scenario, WrittenUpgrade Written, UpgradeSpec Spec, IReadOnlyList<NodeSet> InitialNodes,
    IReadOnlyList<NodeSpec> Nodes, bool IsResolvedForSeed)
{
    public PlannedLength PlannedLength { get; } = PlannedLength.Of(Scenario);

    /// <summary>The governance actions in time order.</summary>
    public IReadOnlyList<WrittenGovernance> Governance { get; } =
        [.. (Scenario.Protocol?.Governance ?? []).OrderBy(act => act.Time)];

    /// <summary>Whether a selector's nodes are known.</summary>
    public bool AreNodesKnown(WrittenSelector? selector) =>
        IsResolvedForSeed || !Selectors.DependsOnSeed(selector, Scenario);

    /// <summary>
    /// Whether to validate this node selector now. Fixed selectors are validated once, without a seed; random selectors
    /// are validated for each seed.
    /// </summary>
    public bool ShouldValidateNow(WrittenSelector? selector) =>
        IsResolvedForSeed == Selectors.DependsOnSeed(selector, Scenario);

    /// <summary>
    /// Whether this seed draws the epoch members at random. Checks of who is a member are then skipped, so that an
    /// unlucky draw cannot invalidate the plan.
    /// </summary>
    public bool HasDrawnMembers =>
        IsResolvedForSeed
            && (Scenario.Protocol?.Members ?? []).Any(entry => Selectors.DependsOnSeed(entry.Selector, Scenario));

    /// <summary>Whether version beacons stop any node.</summary>
    public bool HasStops => Spec.Images.Any(image =>
        NodesFormat.Roles.Any(role => Spec.Strategy.StopOf(role.Role, image, default) is not null));

    /// <summary>The earliest time at which a node may exit as outdated, at the target view time; null for never.
    /// </summary>
    public SimTime? OutdatedFrom
    {
        get
        {
            if (Scenario.Protocol is not { } protocol) return null;
            if (Spec.Images.Any(image => !image.Protocol.Reads(protocol.Spec.Version))) return SimTime.Zero;
            if (Spec.Strategy.Readiness is not null) return SimTime.Zero;
            // A version boundary counts only if it stops some node.
            ulong? firstHeightOrView = Governance.Where(act => HasStops || act.Call is not ContractCall.SetBoundary)
                .Min(act => act.NewSoftwareFrom);
            return firstHeightOrView is { } first ? Scenario.Sets.Min(set => PlannedLength.TimeOf(first, set)) : null;
        }
    }
}

/// <summary>An upgrade validated independently of any seed.</summary>
internal sealed record UpgradeOfAnySeed(PlannedUpgrade Upgrade) : PlannedUpgrade(Upgrade);

/// <summary>A scenario reduced to the parameter sets that share nodes, protocol and upgrade, for validation.</summary>
internal sealed record SetsSharingNetwork(Scenario Scenario);

/// <summary>The planned end of a scenario's longest run.</summary>
/// <remarks>A run whose length is in views or epochs takes longer than planned if it stalls. To schedule events during
/// a stall, the length must be given as a time.</remarks>
/// <param name="End">The end time.</param>
/// <param name="LastView">The last view, which also bounds the block height.</param>
internal sealed record PlannedLength(SimTime End, View LastView)
{
    public static PlannedLength Of(Scenario scenario)
    {
        PlannedLength longest = new(SimTime.Zero, default);
        foreach (ParameterSet set in scenario.Sets)
        {
            PlannedLength length = Of(set, scenario.Length);
            longest = new PlannedLength(SimTime.Max(longest.End, length.End),
                new View(ulong.Max(longest.LastView.Value, length.LastView.Value)));
        }

        return longest;
    }

    /// <summary>When a view begins, at the target view time.</summary>
    public static SimTime TimeOf(ulong view, ParameterSet set) => SimTime.Zero + new SimDuration((long)(
        (Int128)view * set.Epoch.TargetSeconds * SimDuration.NanosecondsPerSecond / set.Epoch.Views));

    /// <summary>The current view at an instant, at the target view time.</summary>
    public static ulong ViewAt(SimTime time, ParameterSet set) => (ulong)((Int128)(time - SimTime.Zero).Nanoseconds
        * set.Epoch.Views / ((Int128)set.Epoch.TargetSeconds * SimDuration.NanosecondsPerSecond));

    /// <summary>An instant as users write it.</summary>
    public static string Format(SimTime time) => GoDuration.Format(time - SimTime.Zero);

    /// <summary>Rejects a time outside the run.</summary>
    /// <exception cref="ScenarioException">The time is not before the run's planned end.</exception>
    public void Validate(SourcePosition position, SimTime when)
    {
        if (when < End) return;
        throw position
            .Error($"the run is planned to end at {Format(End)}; choose an earlier time, or a longer 'duration'");
    }

    /// <summary>Rejects a height or view outside the run.</summary>
    /// <exception cref="ScenarioException">A height or view lies beyond the run.</exception>
    public void Validate(SourcePosition position, string heightOrView, ulong number)
    {
        if (number <= LastView.Value) return;
        throw position.Error(
            FormattableString
                .Invariant($"the run is planned to last {LastView.Value} views, so the {heightOrView} must not be ")
            + "greater; reduce it, or write a longer 'duration'");
    }

    /// <summary>The planned end of one set's runs.</summary>
    public static PlannedLength Of(ParameterSet set, RunLength length)
    {
        Timeline timeline = set.Timeline;
        if (length.Time is null)
        {
            SimDuration behind = SimDuration.FromSeconds(Math.Abs(set.Epoch.BehindSeconds));
            return new PlannedLength(TimeOf(timeline.PlannedViews, set) + behind, timeline.Stop.View);
        }

        // Without cruise control, or after a live change to it, views may be faster than their target. So take the last
        // view from the stop condition instead of the plan.
        bool isOnTarget = set.Parameters.CruiseControl.Enabled && !set.LiveValues.Any(value => value.IsCruiseControl);
        return new PlannedLength(timeline.Stop.Time, isOnTarget ? new View(timeline.PlannedViews) : timeline.Stop.View);
    }
}
