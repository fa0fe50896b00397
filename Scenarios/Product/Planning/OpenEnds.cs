using FlowSim.Analysis.Comparison;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Tells a run whose length is only an estimate what it must wait for. The simulator decides when that is
/// over.</summary>
internal static class OpenEnds
{
    /// <summary>Gives a run its open end, if the scenario's <c>duration</c> has an earliest end.</summary>
    public static RunSpec AddTo(RunSpec spec, Scenario scenario, ParameterSet set)
    {
        if (scenario.Length is not { Earliest: { } written, FollowUp: var writtenFollowUp }) return spec;
        SimDuration followUp = writtenFollowUp ?? DivergenceWindow.FollowUp;
        SimTime earliest = TimedEvents(spec).Select(at => at + followUp).Append(SimTime.Zero + written)
            .Append(scenario.DivergenceWindow?.ObservedUntil ?? SimTime.Zero).Max();
        // A study waits for its window's last block, which follows all steps.
        IEnumerable<ulong> heights = spec.Stop.Awaited is null ? AwaitedHeights(spec, scenario) : [];
        // A fault that begins just before the estimate needs time to show, and a later one is no part of the run.
        earliest = FaultPeriods(spec).Where(period => period.From <= spec.Stop.Time)
            .Select(period => period.From + followUp).Append(SimTime.Min(earliest, spec.Stop.Time)).Max();
        OpenEnd open = new(earliest, SimDuration.Min(followUp, earliest - SimTime.Zero))
        {
            LastHeight = new Height(heights.Where(height => PlannedLength.TimeOf(height, set) <= spec.Stop.Time)
                .DefaultIfEmpty().Max()),
        };
        return spec with { Stop = spec.Stop with { Open = open } };
    }

    /// <summary>The plan's line on the length of a run that ends by itself.</summary>
    public static string Describe(SimTime estimate, Scenario scenario)
    {
        string clock = scenario.Compression is null ? "" : " of simulated time";
        string reason = PeriodRules.FindLengthSetter(scenario) is { } metric ? $", to judge {metric.Name}" : "";
        return $"duration: about {PlannedLength.Format(estimate)}{clock}{reason}; a run ends when its outcome is "
            + $"known, at most {StudyText.Interval(OpenEnd.LongestExtension)} after that or after a runbook or "
            + "procedure";
    }

    /// <summary>When each event with a fixed time is over. One that never ends counts with its beginning.</summary>
    public static IEnumerable<SimTime> TimedEvents(RunSpec spec) =>
    [
        .. FaultPeriods(spec).Select(period => period.Until == SimTime.Never ? period.From : period.Until),
        .. spec.LiveChanges.Select(change => change.At + change.Over),
        .. spec.Protocol?.Governance.Select(act => act.At) ?? [],
        .. spec.Upgrade is { } upgrade ? TimedSteps(upgrade) : [],
    ];

    /// <summary>Whether random restarts, restores or outages go on after the last step.</summary>
    public static bool HasRandomEvents(RunSpec spec) => spec.Outages is not null
        || spec.Upgrade?.Operators is not (null or { Crashes: [], Restarts: null, Restores: null });

    private static IEnumerable<Window> FaultPeriods(RunSpec spec) =>
        spec.NodeFaults.Select(fault => fault.During).Concat(spec.LinkFaults.Select(fault => fault.During))
            .Concat(spec.Pipeline?.Workload.Steps.Select(step => step.During) ?? []);

    private static IEnumerable<SimTime> TimedSteps(UpgradeSpec upgrade) =>
    [
        .. upgrade.Releases.Select(release => release.At),
        .. upgrade.Rollouts.Select(rollout => rollout.From),
        .. upgrade.Acts.Select(act => act.At),
        .. upgrade.Strategy.Spork is { } spork ? [spork.At] : (SimTime[])[],
        .. upgrade.Specified.OfType<SpecifiedChange.FromTime>().Select(change => change.Time),
        .. upgrade.Images.SelectMany(image => image.Behaviours).Select(rules => rules.FromTime).OfType<SimTime>(),
    ];

    /// <summary>The heights and views at which a step takes place. A chain that has a height has passed that view.
    /// </summary>
    private static IEnumerable<ulong> AwaitedHeights(RunSpec spec, Scenario scenario)
    {
        if (spec.Upgrade is not { } upgrade) return [];
        ulong stopDelay = (upgrade.Strategy as HeightCoordinatedUpgrade)?.Others?.Farthest ?? 0;
        ulong?[] heights =
        [
            .. (scenario.Protocol?.Governance ?? []).Select(act => act.NewSoftwareFrom + stopDelay),
            .. upgrade.Specified.OfType<SpecifiedChange.FromHeight>().Select(change => change.Height.Value),
            .. upgrade.Images.SelectMany(image => image.Behaviours).Select(rules => rules.FromHeight?.Value),
            .. upgrade.Images.SelectMany(image => image.Bugs).Select(bug => bug.From.Value),
            .. upgrade.Rollouts.Select(rollout => rollout.NotBefore?.Value),
            upgrade.Late?.AfterHeight?.Value, upgrade.Late?.AfterView?.Value,
        ];
        return heights.OfType<ulong>();
    }
}
