using System.CommandLine;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Runbooks;

namespace FlowSim.Scenarios.Commands;

/// <summary>The options of <c>brief</c> that describe the real upgrade, for a node list as for a scenario.</summary>
internal sealed class OccasionOptions
{
    private readonly Option<string?> at = new("--at")
    {
        Description = "Time of the upgrade height, the rollout start or the spork, in UTC, as in \"2027-01-13 "
            + "14:00\". The runbook then shows clock times.",
    };

    private readonly Option<string?> height = new("--height")
    {
        Description = "With hcu: the upgrade height on the real chain, for the runbook and the check against "
            + "--snapshot. The simulation uses its own heights.",
    };

    private readonly Option<string?> protocol = new("--protocol-version")
    {
        Description = "With protocol-version: the version that governance activates, as this build did on a test "
            + "network (default: a blank). Only shown in the runbook.",
    };

    private readonly Option<string?> announced = new("--announced")
    {
        Description = "The channel or address of the announcement, for the runbook.",
    };

    private readonly Option<string?> contact = new("--call")
    {
        Description = "Whom operators contact if something goes wrong, for the runbook.",
    };

    private readonly Option<string?> epochEnds = new("--epoch-ends")
    {
        Description = "End of the current epoch, in UTC. The runbook then says whether nodes restart during the "
            + "DKG. Requires --at.",
    };

    private readonly Option<string?> snapshot = new("--snapshot")
    {
        Description = "A file from 'flow snapshot save', instead of --epoch-ends. The plan is checked against "
            + "its version boundaries, a pending protocol version and epoch fallback mode (EFM). Requires --at.",
    };

    public Option[] All => [at, height, protocol, announced, contact, epochEnds, snapshot];

    public Occasion Read(ParseResult parsed, RunbookRequest request)
    {
        if (parsed.GetValue(height) is not null && request.Strategy.Name != StrategySetup.Hcu.Name)
            throw new ScenarioException("--height requires --strategy hcu");
        if (parsed.GetValue(protocol) is not null && request.Strategy is not ByProtocolVersion)
            throw new ScenarioException("--protocol-version requires --strategy protocol-version");
        return Read(parsed, request.Profile, request.Inventory.Nodes, request.Strategy.OpenFor(request));
    }

    public Occasion Read(ParseResult parsed, TestedPlan plan)
    {
        if (parsed.GetValue(height) is not null && plan.Height is null)
            throw new ScenarioException("--height: the plan activates nothing at a height; remove the option");
        if (parsed.GetValue(protocol) is not null && plan.View is null)
            throw new ScenarioException("--protocol-version: the plan activates nothing at a view; remove the option");

        // The real chain's epochs are those of a built-in profile, however the scenario shortens them.
        string profile = plan.Run.Scenario.Profile;
        bool hasEpochs = Profile.BuiltIn.Contains(profile) && EpochLengths.Of(Profile.Named(profile)) is not null;
        return Read(parsed, hasEpochs ? profile : NodeListOptions.DefaultProfile, plan.Nodes,
            (plan.Run.End - UpgradeSteps.ReferenceOf(plan)).Times(plan.Compression));
    }

    /// <param name="openFor">How long after <c>--at</c> the upgrade is still under way.</param>
    private Occasion Read(ParseResult parsed, string profile, IReadOnlyList<NodeSpec> nodes, SimDuration openFor)
    {
        Occasion occasion = new(EpochLengths.Of(Profile.Named(profile))!)
        {
            At = Clock.Read(at.Name, parsed.GetValue(at)),
            Height = CommandLine.ParseInteger(height.Name, parsed.GetValue(height), min: 1, long.MaxValue),
            Announced = parsed.GetValue(announced),
            Contact = parsed.GetValue(contact),
        };
        if (occasion.At?.AddSeconds(openFor.TotalSeconds) < DateTime.UtcNow)
            throw new ScenarioException($"--at: {parsed.GetValue(at)} UTC is in the past; give the planned time");

        string? path = parsed.GetValue(snapshot);
        occasion = occasion with
        {
            Epoch = EpochOf(occasion, Clock.Read(epochEnds.Name, parsed.GetValue(epochEnds)), path, profile, nodes),
            Snapshot = path is null ? null : SnapshotReader.ReadVersions(path),
        };
        return parsed.GetValue(protocol) is { } text
            ? occasion with { ProtocolVersion = ParseProtocolVersion(occasion, text) } : occasion;
    }

    private static long ParseProtocolVersion(Occasion occasion, string text)
    {
        long version = CommandLine.ParseInteger("--protocol-version", text, min: 1, int.MaxValue).Value;
        if (occasion.Snapshot?.Protocol is not { } current || (ulong)version == current + 1) return version;
        throw new ScenarioException(FormattableString.Invariant(
            $"--protocol-version: the snapshot has version {current}, so nodes would ignore {version}, which does not ")
            + "follow it directly; if the release adds no protocol version, use --strategy rolling");
    }

    /// <summary>The epoch in which the upgrade takes place; null if not given.</summary>
    private static EpochAhead? EpochOf(
        Occasion occasion, DateTime? end, string? snapshot, string profile, IReadOnlyList<NodeSpec> nodes)
    {
        if (end is null && snapshot is null) return null;
        if (end is not null && snapshot is not null)
            throw new ScenarioException("--epoch-ends and --snapshot both set the end of the epoch; use one");
        if (occasion.At is not { } at)
            throw new ScenarioException((end is null ? "--snapshot" : "--epoch-ends")
                + " requires --at, the time of the upgrade");
        if (snapshot is not null) return EpochAhead.Read(at, snapshot, profile, nodes);
        return end > at
            ? EpochAhead.FromEnd(end.Value, occasion.ProfileLengths)
            : throw new ScenarioException("--epoch-ends: the epoch ends before the upgrade (--at); give the end of the "
                + "epoch in which the upgrade takes place");
    }
}
