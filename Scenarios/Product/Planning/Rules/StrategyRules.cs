using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that each upgrade strategy has the trigger it needs: a fork compiled into an image, a spork's time
/// or a governance action. Also warns of strategies that are unlikely to finish.</summary>
/// <remarks>Every rule is called for every upgrade, and returns at once if the strategy is not the rule's
/// own.</remarks>
internal static class StrategyRules
{
    private const long Million = 1_000_000;

    /// <summary>Some release must have a fork height within the run, even if a later release postpones it.</summary>
    public static void HeightInImage(PlannedUpgrade plan)
    {
        if (plan.Spec.Strategy is not CompiledHeightUpgrade) return;
        (WrittenImageBehaviour firstFork, bool isOfNewest) = ForkRules.FindEarliest(plan, "from-height", "height");
        string noun = isOfNewest ? "height in the newest image" : "first activation height";
        plan.PlannedLength.Validate(plan.Written.WrittenStrategy.At, noun, firstFork.Value.FromHeight!.Value.Value);
    }

    /// <summary>Some release must have a fork time within the run, even if a later release postpones it.</summary>
    public static void TimeInImage(PlannedUpgrade plan)
    {
        if (plan.Spec.Strategy is not CompiledTimeUpgrade) return;
        WrittenImageBehaviour firstFork = ForkRules.FindEarliest(plan, "from-time", "time").Entry;
        plan.PlannedLength.Validate(firstFork.ConditionAt, firstFork.Value.FromTime!.Value);
    }

    /// <summary>Rejects a spork after the run's end, or one combined with a governance upgrade.</summary>
    public static void ValidateSpork(PlannedUpgrade plan)
    {
        if (plan.Spec.Strategy.Spork is not { } spork) return;
        plan.PlannedLength.Validate(plan.Written.WrittenStrategy.Find(SporkFormat.At)!.At, spork.At);
        foreach (WrittenGovernance act in plan.Governance)
        {
            if (act.NewSoftwareFrom is not null)
                throw act.Written.At.Error("a spork already changes the software; "
                    + "remove version-boundary and protocol-version");
        }
    }

    /// <summary>Governance must send the event that the strategy waits for, and a <c>stop-height</c> must be within the
    /// run.</summary>
    public static void Awaited(PlannedUpgrade plan)
    {
        WrittenStrategy text = plan.Written.WrittenStrategy;
        if (ActFor(plan.Spec.Strategy.Awaits) is { } act
            && !plan.Governance.Any(governance => act.Matches(governance.Call)))
            throw text.At.Error($"'{text.Name}' needs a governance action, and there is none; write a '{act.Name}' "
                + "under protocol.governance" + OtherStrategy.SuggestIfValid(plan, "rolling"));
        if (text.Find(StrategyFormat.StopHeight) is { } stop)
            plan.PlannedLength.Validate(stop.At, "stop-height", (ulong)StrategyFormat.StopHeight.Read(stop));
    }

    /// <summary>The governance action that produces the awaited event; null if none is awaited.</summary>
    private static (string Name, Predicate<ContractCall?> Matches)? ActFor(AwaitedEvent awaited) => awaited switch
    {
        AwaitedEvent.Nothing => null,
        AwaitedEvent.VersionBoundary => ("version-boundary", call => call is ContractCall.SetBoundary),
        AwaitedEvent.ProtocolVersion => ("protocol-version",
            call => call is ContractCall.Emit { Event: ServiceEvent.ProtocolStateVersionUpgrade }),
        AwaitedEvent.ExecutionVersion => ("execution-version",
            call => call is ContractCall.Emit { Event: ServiceEvent.ExecutionVersionUpgrade }),
        _ => throw new ArgumentOutOfRangeException(nameof(awaited), awaited, "governance has no such act"),
    };

    /// <summary>Warns if nodes return from a spork only after the run ends.</summary>
    public static IEnumerable<Note> WarnOfLateSpork(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy.Spork: { } spork } upgrade) return [];
        SimTime returnTime = spork.At + spork.Preparation + OperatorRules.MedianOf(upgrade.Operators.SwapDelay);
        if (returnTime < run.End) return [];
        return [new Note("spork after the end",
            $"the spork stops all nodes at {PlannedLength.Format(spork.At)} and they are typically back at "
            + $"{PlannedLength.Format(returnTime)}, but the run ends at {PlannedLength.Format(run.End)}; write a "
            + "longer 'duration', or a shorter 'preparation'")];
    }

    /// <summary>Warns if a version activates once enough leaders signal readiness in their blocks, but too few
    /// consensus nodes lead a view within the period in which signals count.</summary>
    public static IEnumerable<Note> WarnOfTooFewLeaders(PlannedRun run)
    {
        if (run.Spec.Upgrade?.Strategy.Readiness is not { } readiness) yield break;
        int members = run.Spec.Nodes.Count(node => node.IsMemberIn(0));
        // The share of the members, rounded up.
        long requiredSignals = ((members * readiness.SharePerMillion) + Million - 1) / Million;
        if (ExpectedLeaders(members, readiness.Within) >= requiredSignals) yield break;
        ulong sufficientViews = readiness.Within;
        while (ExpectedLeaders(members, sufficientViews) < requiredSignals) sufficientViews *= 2;
        yield return new Note("too few turns",
            FormattableString.Invariant(
                $"within {readiness.Within} views only about {ExpectedLeaders(members, readiness.Within)} of ")
            + FormattableString
                .Invariant($"{members} consensus nodes propose a block, but {requiredSignals} must signal ")
            + "readiness, so the version will rarely activate; write for instance "
            + FormattableString.Invariant($"'within: {sufficientViews}'"));
    }

    /// <summary>The expected number of distinct random leaders in this many views, rounded.</summary>
    private static long ExpectedLeaders(int members, ulong views)
    {
        double notYetLeaders = members;
        // Stop once further views cannot change the rounded result.
        for (ulong view = 0; view < views && notYetLeaders > 0.1; view++) notYetLeaders *= 1 - (1d / members);
        return (long)Math.Floor(members - notYetLeaders + 0.5);
    }
}
