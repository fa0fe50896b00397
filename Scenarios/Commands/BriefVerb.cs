using System.CommandLine;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Runbooks;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The <c>brief</c> command: turns its options into a <see cref="RunbookRequest"/>, from which
/// <see cref="BriefCommand"/> writes an upgrade runbook. <see cref="ByHeight"/> is the strategy <c>hcu</c>.</summary>
internal static class BriefVerb
{
    public static Command Create(TextWriter output, TextWriter error, int? columns, ProgressOutput? progress)
    {
        Argument<string> nodes = new("NODES")
        {
            Description = "Your node list: a CSV file with the columns id, role, weight, region, operator and "
                + "version (each node's current version or image), or another list such as node-config.json.",
        };
        Option<string?> rtt = new("--rtt")
        {
            Description = "A CSV file of round-trip times between your regions (default: AWS regions).",
        };
        Option<string?> placement = new("--placement")
        {
            Description = "Placement of nodes that have no region in the list, as in \"frankfurt: 60%, tokyo: 40%\".",
        };
        Option<string?> from = new("--from")
        {
            Description = "The current version or image of nodes that have none in the list.",
        };
        Option<string> to = new("--to")
        {
            Description = "The target version or image. With rolling or spork it may be an older one.",
            Required = true,
        };
        Option<string> strategy = new("--strategy")
        {
            Description =
                $"The upgrade strategy: {string.Join(", ", StrategyRunbook.All.Select(runbook => runbook.Name))}.",
            Required = true,
        };
        Option<string> window = new("--window")
        {
            Description = "How long operators have to upgrade, as in 30m or \"14 days\".",
            DefaultValueFactory = _ => "30m",
        };
        Option<string?> at = new("--at")
        {
            Description = "Time of the upgrade height, the rollout start or the spork, in UTC, as in \"2027-01-13 "
                + "14:00\". The runbook then shows clock times.",
        };
        Option<string?> height = new("--height")
        {
            Description = "With hcu: the upgrade height on the real chain, for the runbook and the check against "
                + "--snapshot. The simulation uses its own heights.",
        };
        Option<string?> protocol = new("--protocol-version")
        {
            Description = "With protocol-version: the version that governance activates, as this build did on a test "
                + "network (default: a blank). Only shown in the runbook.",
        };
        Option<string?> affected = new("--chunks-affected")
        {
            Description = "With hcu: the share of chunks whose result the release changes, as in 1% (default: 0.01%).",
        };
        Option<string?> replayLog = new("--replay-log")
        {
            Description = "With hcu: measure that share from the saved output of flow-go's 'util "
                + "verify-execution-result'.",
        };
        Option<string?> procedure = new("--procedure")
        {
            Description = "With hcu: prescribe this procedure (spread, together, at-height or drain), and estimate "
                + "only its risk. That skips most of the comparison, the slowest part.",
        };
        Option<string?> loadState = new("--load-state")
        {
            Description = "How long an execution node loads its state at each start, as in 20m (default: a ledger "
                + "service keeps the state). Not with hcu, whose runbook gives both cases.",
        };
        Option<string?> bugShare = new("--find-share")
        {
            Description = "With rolling or protocol-version: the share of chunks in which each node's soak should find "
                + "a bug, as in 0.1% (default: the smallest that the window allows).",
        };
        Option<string?> emergency = new("--emergency-sealing")
        {
            Description = "Whether a consensus node has emergency sealing: on or off (default: off, and with hcu "
                + "both, as mainnet may have it on).",
        };
        Option<string?> announced = new("--announced")
        {
            Description = "The channel or address of the announcement, for the runbook.",
        };
        Option<string?> contact = new("--call")
        {
            Description = "Whom operators contact if something goes wrong, for the runbook.",
        };
        Option<string?> epochEnds = new("--epoch-ends")
        {
            Description = "End of the current epoch, in UTC. The runbook then says whether nodes restart during the "
                + "DKG. Requires --at.",
        };
        Option<string?> snapshot = new("--snapshot")
        {
            Description = "A file from 'flow snapshot save', instead of --epoch-ends. The plan is checked against "
                + "its version boundaries, a pending protocol version and epoch fallback mode (EFM). Requires --at.",
        };
        Option<string> profile = new("--profile")
        {
            Description = "The built-in network profile. It also says whether all consensus nodes require approvals; "
                + "in mainnet-2026 some do not.",
            DefaultValueFactory = _ => "mainnet-2025",
        };
        Option<string?> seeds = new("--seeds")
        {
            Description = "Seeds for the upgrade as planned; each variant uses half as many. With hcu, the "
                + "comparison of procedures uses as many, and at least 4 (default: 10).",
        };
        SimulationOptions simulation = new();
        Command verb = new("brief", """
            Write an upgrade runbook for node operators, from your node list.
            Simulates the upgrade, and reports its impact and what to check beforehand. With hcu, it compares
            procedures if seals need approvals, and prescribes the best. Cached runs are reused.
            """)
        {
            nodes, to, from, strategy, window, at, height, protocol, announced, contact, epochEnds, snapshot, profile,
            rtt, placement, affected, replayLog, procedure, loadState, bugShare, emergency, seeds, simulation.Results,
            simulation.Workers,
        };
        verb.SetAction(parsed =>
        {
            string nodeListPath = parsed.GetRequiredValue(nodes);
            RttMatrix regions = parsed.GetValue(rtt) is { } table
                ? RttMatrix.Read(InputFile.Read(table, table, problem => new ScenarioException(problem)))
                : RttMatrix.Aws;
            RunbookRequest request = new(
                Inventory.Read(nodeListPath, parsed.GetRequiredValue(to), regions, parsed.GetValue(from)),
                ParseStrategy(parsed.GetRequiredValue(strategy)), ParseWindow(parsed.GetRequiredValue(window)),
                Clock.Read(at.Name, parsed.GetValue(at)), Epoch: null, CheckProfile(parsed.GetRequiredValue(profile)),
                (int)CommandLine.ParseInteger("--seeds", parsed.GetValue(seeds), min: 1, max: 1000, defaultValue: 10));
            if (parsed.GetValue(height) is { } text)
            {
                if (request.Strategy is not ByHeight) throw new ScenarioException("--height requires --strategy hcu");
                request = request with { Height = CommandLine.ParseInteger("--height", text, min: 1, long.MaxValue) };
            }

            if (parsed.GetValue(affected) is { } share)
            {
                if (request.Strategy is not ByHeight)
                    throw new ScenarioException($"{affected.Name} requires --strategy hcu");
                request = request.WithChangedShare(affected.Name, share);
            }

            if (parsed.GetValue(replayLog) is { } log)
            {
                if (request.Strategy is not ByHeight)
                    throw new ScenarioException("--replay-log requires --strategy hcu");
                if (parsed.GetValue(affected) is not null)
                    throw new ScenarioException("--chunks-affected and --replay-log both set the share; use one");
                ReplayLog counts = InputFile.ReadStream(log, log,
                    problem => new ScenarioException($"--replay-log: {problem}"), file =>
                        ReplayLogReader.Read(file, log));
                request = request.WithReplayLog(counts, Path.GetFileName(log));
            }

            if (parsed.GetValue(procedure) is { } name)
                request = request with { ChosenTiming = ParseProcedure(request, name) };
            if (parsed.GetValue(loadState) is { } time)
                request = request with { StateLoadTime = ParseLoadTime(request, time) };
            if (parsed.GetValue(bugShare) is { } bugShareText)
                request = request with { BugShare = ParseBugShare(request, bugShareText) };
            request =
                request.Validated() with { EmergencySealing = ParseOnOff(emergency.Name, parsed.GetValue(emergency)) };
            DateTime? upgradeEnd = request.At?.AddSeconds(request.Strategy.OpenFor(request).TotalSeconds);
            if (upgradeEnd < DateTime.UtcNow)
                throw new ScenarioException($"--at: {parsed.GetValue(at)} UTC is in the past; give the planned time");
            request = request with
            {
                Epoch = EpochOf(
                    request, Clock.Read(epochEnds.Name, parsed.GetValue(epochEnds)), parsed.GetValue(snapshot)),
                SnapshotVersions =
                    parsed.GetValue(snapshot) is { } snapshotPath ? SnapshotReader.ReadVersions(snapshotPath) : null,
            };
            if (parsed.GetValue(protocol) is { } protocolText)
                request = request with { ProtocolVersion = ParseProtocolVersion(request, protocolText) };
            RunOptions options = simulation.Parse(parsed, nodeListPath, SelectionOptions.Everything) with
            {
                ProgressOutput = progress ?? new ProgressOutput(TextWriter.Null, IsTerminal: false),
            };
            string? rttPathFromResults =
                parsed.GetValue(rtt) is { } path ? Path.GetRelativePath(options.Out, path).Replace('\\', '/') : null;
            request = request.WithNetwork(rttPathFromResults, ParsePlacement(parsed.GetValue(placement), regions)) with
            {
                Announced = parsed.GetValue(announced),
                Contact = parsed.GetValue(contact),
            };
            using Interruption interruption = new();
            string command = CommandLine.AsTyped(parsed);
            return new BriefCommand(request, options, output, error, columns).Run(command, interruption.Token);
        });
        return verb;
    }

    private static IEnumerable<(string, long)>? ParsePlacement(string? typed, RttMatrix regions)
    {
        if (typed is null) return null;
        InputFile asYamlMapping = new("--placement", [], $"{{ {typed} }}");
        return NetworkFormat.Placement.Read(YamlText.Parse(asYamlMapping))
            .Select(place => (regions.Regions[regions.IndexOf(place.Region)], place.Share));
    }

    private static bool? ParseOnOff(string option, string? typed) => typed?.ToLowerInvariant() switch
    {
        null => null,
        "on" or "true" or "yes" => true,
        "off" or "false" or "no" => false,
        _ => throw new ScenarioException($"{option}: '{typed}' is neither on nor off"),
    };

    private static StrategyRunbook ParseStrategy(string name) =>
        StrategyRunbook.All.FirstOrDefault(strategy => strategy.Name == name)
            ?? throw new ScenarioException($"--strategy: unknown strategy '{name}'; "
                + Suggestions.ListAllowed(name, [.. StrategyRunbook.All.Select(strategy => strategy.Name)]));

    private static VerifierTiming ParseProcedure(RunbookRequest request, string name)
    {
        if (request.Strategy is not ByHeight) throw new ScenarioException("--procedure requires --strategy hcu");
        IReadOnlyList<VerifierTiming> candidates = VerifierTiming.Candidates(request);
        return candidates.FirstOrDefault(timing => Suggestions.IsSame(timing.Name, name))
            ?? throw new ScenarioException($"--procedure: unknown procedure '{name}'; "
                + Suggestions.ListAllowed(name, [.. candidates.Select(timing => timing.Name)]));
    }

    private static long ParseProtocolVersion(RunbookRequest request, string text)
    {
        if (request.Strategy is not ByProtocolVersion)
            throw new ScenarioException("--protocol-version requires --strategy protocol-version");
        long version = CommandLine.ParseInteger("--protocol-version", text, min: 1, int.MaxValue).Value;
        if (request.SnapshotVersions?.Protocol is not { } current || (ulong)version == current + 1) return version;
        throw new ScenarioException(FormattableString.Invariant(
            $"--protocol-version: the snapshot has version {current}, so nodes would ignore {version}, which does not ")
            + "follow it directly; if the release adds no protocol version, use --strategy rolling");
    }

    /// <summary>Returns the name of a built-in profile with a transaction pipeline; throws for any other
    /// name.</summary>
    private static string CheckProfile(string name)
    {
        string[] usable = [.. Profile.BuiltIn.Where(profile =>
            Profile.Read(InputFile.BuiltIn("Profiles", $"{profile}.yaml")).Model.Find("pipeline") is not null)];
        return usable.Contains(name)
            ? name
            : throw new ScenarioException(
                $"--profile: '{name}' is not a built-in profile with all five roles; "
                    + $"{Suggestions.ListAllowed(name, usable)}");
    }

    /// <summary>The epoch in which the upgrade takes place; null if not given.</summary>
    private static EpochAhead? EpochOf(RunbookRequest request, DateTime? end, string? snapshot)
    {
        if (end is null && snapshot is null) return null;
        if (end is not null && snapshot is not null)
            throw new ScenarioException("--epoch-ends and --snapshot both set the end of the epoch; use one");
        if (request.At is not { } at)
            throw new ScenarioException((end is null ? "--snapshot" : "--epoch-ends")
                + " requires --at, the time of the upgrade");
        if (snapshot is not null) return EpochAhead.Read(at, snapshot, request.Profile, request.Inventory.Nodes);
        return end > at
            ? EpochAhead.FromEnd(end.Value, request.ProfileLengths)
            : throw new ScenarioException("--epoch-ends: the epoch ends before the upgrade (--at); give the end of the "
                + "epoch in which the upgrade takes place");
    }

    private static SimDuration ParseLoadTime(RunbookRequest request, string text)
    {
        if (request.Strategy is not ByHeight) return ParseDuration("--load-state", text, min: "1s", max: "1h");
        throw new ScenarioException("--load-state does not apply to --strategy hcu, whose runbook gives the downtime "
            + "with and without a ledger service; remove it");
    }

    private static long ParseBugShare(RunbookRequest request, string text)
    {
        bool soaksExecutionNodes = NodeByNode.RollingTimesOf(request) is not null;
        if (!soaksExecutionNodes)
            throw new ScenarioException("--find-share sets the soak of execution nodes, so it requires --strategy "
                + "rolling or protocol-version, and an execution node to upgrade");
        long share = request.WithChangedShare("--find-share", text).ChunksAffected;
        return share > 0 ? share : throw new ScenarioException("--find-share: write at least 0.0001%");
    }

    private static SimDuration ParseWindow(string text) => ParseDuration("--window", text, min: "1m", max: "60 days");

    /// <summary>Suggests up to two units with which a bare number is in range, as in <c>30m or 30h</c>. If there is
    /// none, it states the range.</summary>
    private static string SuggestUnits(string digits, string min, string max)
    {
        double number = double.Parse(digits, CultureInfo.InvariantCulture);
        (double low, double high) = (TypedDuration.Parse(min).TotalSeconds, TypedDuration.Parse(max).TotalSeconds);
        (string Name, double Seconds)[] units = [("m", 60 * number), ("h", 3_600 * number), ("s", number)];
        string[] allowed = [.. units.Where(unit => unit.Seconds >= low && unit.Seconds <= high)
            .Select(unit => digits + unit.Name).Take(2)];
        return allowed is [] ? $"a duration from {min} to {max}" : string.Join(" or ", allowed);
    }

    private static SimDuration ParseDuration(string option, string text, string min, string max)
    {
        if (text.Length > 0 && text.All(char.IsAsciiDigit))
            throw new ScenarioException($"{option}: '{text}' has no unit; write {SuggestUnits(text, min, max)}");
        try
        {
            SimDuration time = TypedDuration.Parse(text);
            return time >= TypedDuration.Parse(min) && time <= TypedDuration.Parse(max)
                ? time
                : throw new FormatException($"{text} is out of range; allowed: {min} to {max}");
        }
        catch (FormatException exception)
        {
            throw new ScenarioException($"{option}: {exception.Message}");
        }
    }
}
