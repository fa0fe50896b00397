using System.CommandLine;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Runbooks;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Commands;

/// <summary>The options with which <c>brief</c> plans the upgrade of a node list. <see cref="ByHeight"/> is the
/// strategy <c>hcu</c>.</summary>
internal sealed class NodeListOptions
{
    public const string DefaultProfile = "mainnet-2026";

    private readonly Option<string?> to = new("--to")
    {
        Description = "For a node list: the target version or image. With rolling or spork it may be an older one.",
    };

    private readonly Option<string?> from = new("--from")
    {
        Description = "The current version or image of nodes that have none in the list.",
    };

    private readonly Option<string?> strategy = new("--strategy")
    {
        Description =
            $"For a node list: {string.Join(", ", StrategyRunbook.All.Select(runbook => runbook.Name))}.",
    };

    private readonly Option<string> window = new("--window")
    {
        Description = "How long operators have to upgrade, as in 30m or \"14 days\".",
        DefaultValueFactory = _ => "30m",
    };

    private readonly Option<string> profile = new("--profile")
    {
        Description = "The built-in network profile. It also says whether all consensus nodes require approvals; "
            + "in mainnet-2026 some do not.",
        DefaultValueFactory = _ => DefaultProfile,
    };

    private readonly Option<string?> rtt = new("--rtt")
    {
        Description = "A CSV file of round-trip times between your regions (default: AWS regions).",
    };

    private readonly Option<string?> placement = new("--placement")
    {
        Description = "Placement of nodes that have no region in the list, as in \"frankfurt: 60%, tokyo: 40%\".",
    };

    private readonly Option<string?> affected = new("--chunks-affected")
    {
        Description = "With hcu: the share of chunks whose result the release changes, as in 1% (default: 0.01%).",
    };

    private readonly Option<string?> replayLog = new("--replay-log")
    {
        Description = "With hcu: measure that share from the saved output of flow-go's 'util "
            + "verify-execution-result'.",
    };

    private readonly Option<string?> procedure = new("--procedure")
    {
        Description = "With hcu: prescribe this procedure (spread, together, at-height or drain) "
            + "instead of comparing them.",
    };

    private readonly Option<string?> loadState = new("--load-state")
    {
        Description = "How long an execution node loads its state at each start, as in 20m (default: a ledger "
            + "service keeps the state).",
    };

    private readonly Option<string?> bugShare = new("--find-share")
    {
        Description = "With rolling or protocol-version: the share of chunks in which each node's soak should find "
            + "a bug, as in 0.1% (default: the smallest that the window allows).",
    };

    private readonly Option<string?> emergency = new("--emergency-sealing")
    {
        Description = "Whether a consensus node has emergency sealing: on or off (default: off).",
    };

    public Option[] All =>
    [
        to, from, strategy, window, profile, rtt, placement, affected, replayLog, procedure, loadState, bugShare,
        emergency,
    ];

    /// <exception cref="ScenarioException">An option or the node list is invalid.</exception>
    public RunbookRequest Read(ParseResult parsed, RunOptions options)
    {
        if (parsed.GetValue(to) is not { } target || parsed.GetValue(strategy) is not { } name)
        {
            throw new ScenarioException($"{options.File}: a node list needs --to and --strategy, as in --to 0.50.0 "
                + "--strategy hcu; a scenario file's name ends in .yaml");
        }

        string? table = parsed.GetValue(rtt);
        RttMatrix regions = table is null ? RttMatrix.Aws
            : RttMatrix.Read(InputFile.Read(table, table, problem => new ScenarioException(problem)));
        RunbookRequest request = new(Inventory.Read(options.File, target, regions, parsed.GetValue(from)),
            ParseStrategy(name), ParseWindow(parsed.GetRequiredValue(window)),
            CheckProfile(parsed.GetRequiredValue(profile)), options.Selection.Seeds ?? BriefCommand.DefaultSeeds)
        {
            EmergencySealing = ParseOnOff(emergency.Name, parsed.GetValue(emergency)),
            StateLoadTime = parsed.GetValue(loadState) is { } time
                ? ParseDuration(loadState.Name, time, min: "1s", max: "1h") : null,
        };
        request = WithRelease(request, parsed);
        if (parsed.GetValue(procedure) is { } timing)
            request = request with { ChosenTiming = ParseProcedure(request, timing) };
        if (parsed.GetValue(bugShare) is { } share) request = request with { BugShare = ParseBugShare(request, share) };
        string? tableFromResults = table is null ? null : Path.GetRelativePath(options.Out, table).Replace('\\', '/');
        return request.Validated().WithNetwork(tableFromResults, ParsePlacement(parsed.GetValue(placement), regions));
    }

    private RunbookRequest WithRelease(RunbookRequest request, ParseResult parsed)
    {
        (string? share, string? log) = (parsed.GetValue(affected), parsed.GetValue(replayLog));
        if (share is null && log is null) return request;
        if (request.Strategy is not ByHeight)
            throw new ScenarioException($"{(share is null ? replayLog : affected).Name} requires --strategy hcu");
        if (log is null) return request.WithChangedShare(affected.Name, share!);
        if (share is not null)
            throw new ScenarioException("--chunks-affected and --replay-log both set the share; use one");

        ReplayLog counts = InputFile.ReadStream(log, log, problem => new ScenarioException($"--replay-log: {problem}"),
            file => ReplayLogReader.Read(file, log));
        return request.WithReplayLog(counts, Path.GetFileName(log));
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
