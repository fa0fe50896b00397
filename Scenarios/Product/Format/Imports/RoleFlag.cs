using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A flow-go flag that corresponds to a scenario key other than the consensus timing parameters. For example,
/// <c>--script-execution-mode</c> sets <c>pipeline.switches.script-execution</c>.</summary>
/// <remarks>Sources: cmd/consensus/main.go, cmd/collection/main.go, cmd/verification_builder.go,
/// cmd/execution_config.go, cmd/access/node_builder and cmd/scaffold.go.</remarks>
/// <param name="Section">The path of the key's section within a set, such as <c>pipeline</c>, <c>switches</c>.</param>
/// <param name="Field">The key.</param>
internal sealed record RoleFlag(string Name, string[] Section, Field Field)
{
    private const string EmergencySealingFlag = "emergency-sealing-active";

    public static readonly IReadOnlyList<RoleFlag> All =
    [
        .. RoleSettings.Switches.Select(setting => OfPipeline(setting.Field.Key)),
        OfPipeline(EmergencySealingFlag, "emergency-sealing") with { IsBoolean = true },
        OfPipeline("stop-control-enabled") with { IsBoolean = true },
        OfPipeline("script-execution-mode", "script-execution"),
        OfPipeline("ledger-service-addr", "ledger") with
        {
            ToKeyValue = address => address.Length > 0 ? "service" : "in-process",
            FlagSpellings = ["", "HOST:PORT"],
        },
        OfProtocol("require-beacon-key") with { IsBoolean = true },
        OfProtocol("dkg-messaging-engine-retry-base-wait", "dkg-retry-wait"),
        OfProtocol("dkg-messaging-engine-retry-max", "dkg-retries"),
        OfProtocol("dkg-messaging-engine-retry-jitter-percent", "dkg-retry-jitter-percent"),
        OfProtocol("dynamic-startup-sleep-interval", "join-poll-interval"),
        OfProtocol("dynamic-startup-epoch-phase", "join-phase") with
        {
            FlagSpellings = ["EpochPhaseStaking", "EpochPhaseSetup", "EpochPhaseCommitted"],
            ToKeyValue = phase => phase switch
            {
                "EpochPhaseStaking" => "at-once",
                "EpochPhaseSetup" => "setup",
                "EpochPhaseCommitted" => "committed",
                _ => phase,
            },
        },
        .. RoleSettings.Sync.Shape.Fields.Select(key => new RoleFlag($"sync-{key.Key}", [RoleSettings.Sync.Key], key)),
    ];

    /// <summary>
    /// Flags that change the protocol and have no key, each with the value that the model corresponds to, if any.
    /// </summary>
    private static readonly string[] Unmodelled =
    [
        "required-verification-seal-approvals=0", "min-interval=1ms", "max-interval=90s", "hotstuff-startup-time",
        "hotstuff-timeout-decrease-factor", "hotstuff-timeout-vote-aggregation-fraction",
        "compliance-skip-proposals-threshold", "dynamic-startup-epoch=current", "observer-mode=false",
        "disable-fees=false", "scheduled-callbacks-enabled=true", "config-file", "message-queue-size",
        "cluster-compliance-skip-proposals-threshold", "ingest-max-col-byte-size=3000000", "builder-rate-limit=0",
        "builder-priority-payers=", "ingest-tx-rate-limit-payers=", "ingest-check-scripts-parse=false",
        "collection-provider-workers", "max-collection-provider-cache-size",
        "chunk-limit=10000", "backoff-multiplier=2", "block-workers", "stop-at-height=0",
        "pause-execution=false", "enable-checker=true", "computer-max-concurrency=1", "mtrie-cache-size=500",
        "chunk-data-pack-workers", "chunk-data-pack-query-timeout", "chunk-data-pack-delivery-timeout",
        "chdp-request-queue", "receipt-request-workers", "receipt-request-cache", "max-graceful-stop-duration",
        "temp-onflow-only-lns=false", "public-access-id=", "pruning-config-threshold",
        "version-control-enabled=true", "static-collection-ingress-addr=", "preferred-execution-node-ids=",
        "fixed-execution-node-ids=", "circuit-breaker-enabled=false", "check-payer-balance-mode=disabled",
        "script-execution-min-height=0", "script-execution-max-height", "api-rate-limits=",
    ];

    /// <summary>Whether the flag alone means true.</summary>
    public bool IsBoolean { get; private init; }

    /// <summary>Converts the flag's value to the key's.</summary>
    private Func<string, string> ToKeyValue { get; init; } = value => value;

    /// <summary>The values of the flag that the key spells differently.</summary>
    public string[] FlagSpellings { get; private init; } = [];

    /// <summary>The roles that define the flag. Other nodes refuse to start with it.</summary>
    public Role[] Roles => Name.Split('-') switch
    {
        ["sync" or "dynamic", ..] => [.. NodesFormat.Roles.Select(entry => entry.Role)],
        ["chunk", "alpha"] => [Role.Consensus, Role.Verification],
        ["chunk" or "backoff", ..] or ["request", "targets"] => [Role.Verification],
        ["hotstuff" or "tx" or "ingest" or "builder", ..] => [Role.Collection],
        ["request" or "ledger", ..] => [Role.Execution],
        ["script" or "stop", ..] or [_, "client", _] => [Role.Access],
        _ => [Role.Consensus],
    };

    /// <summary>The flag with the value that a set simulates, as in <c>--chunk-alpha=5</c>; null if that is the
    /// default.</summary>
    public string? FormatIfChanged(Scenario scenario, ParameterSet set)
    {
        string? value;
        if (Name is EmergencySealingFlag)
        {
            value = scenario.Pipeline?.Spec.Sealing.EmergencySealing is true ? "true" : null;
        }
        else
        {
            value = ValueIn(RoleSettings.Switches.Concat(PipelineSwitches.OtherSwitches), scenario.Pipeline?.Spec)
                ?? ValueIn(ProtocolFormat.ScalarSettings, scenario.Protocol?.Spec)
                ?? ValueIn(RoleSettings.SyncSettings, set.Parameters.Sync);
        }

        return value is null || Scalars.DropZeroUnits(value) == Field.Default ? null : FormatFlag(value);

        string? ValueIn<T>(IEnumerable<Setting<T>> settings, T? spec) =>
            spec is null ? null : settings.FirstOrDefault(setting => setting.Field == Field)?.TextIn(spec);
    }

    /// <summary>The flag as a scenario's profile sets it; null if it does not.</summary>
    public string? FormatFromProfile(Scenario scenario)
    {
        YamlNode? node = scenario.ProfileSections;
        foreach (string key in Section.Append(Field.Key)) node = (node as YamlMapping)?.Find(key);
        return node is YamlScalar value ? FormatFlag(value.Text) : null;
    }

    private string FormatFlag(string value) =>
        $"--{Name}={FlagSpellings.FirstOrDefault(word => ToKeyValue(word) == value, value)}";

    public static RoleFlag? FindByName(string name) => All.FirstOrDefault(flag => flag.Name == name);

    /// <summary>Whether a node with this flag behaves differently from the model.</summary>
    public static bool IsUnmodelled(string name, string value) =>
        Regex.IsMatch(name, "^(gossipsub|unicast|alsp)-(?!.*tracer)")
        || Unmodelled.Select(flag => flag.Split('=')).Any(flag => flag[0] == name
            && !value.Equals(flag.ElementAtOrDefault(1), StringComparison.OrdinalIgnoreCase));

    /// <summary>The flag that an unknown name probably misspells; null if none.</summary>
    public static RoleFlag? FindIntended(string name) => name.Length > 100 ? null
        : All.FirstOrDefault(flag => Suggestions.Distance(flag.Name, name) <= 2 || Suggestions.IsSame(flag.Name, name)
            || (flag.Name.StartsWith(name, StringComparison.Ordinal) && Suggestions.IsSame(flag.Field.Key, name)));

    /// <summary>The key's value for a value of the flag.</summary>
    public YamlScalar ValueOf(YamlScalar pasted) => pasted with { Text = ToKeyValue(pasted.Text) };

    /// <summary>Whether two values of the key differ at most in spelling.</summary>
    public bool AreSame(YamlNode node, YamlNode other) => ParsedValue(node).Equals(ParsedValue(other));

    /// <summary>Why the key cannot take a value of the flag; null if it can.</summary>
    public string? Refusal(YamlScalar pasted)
    {
        try
        {
            Field.Shape.Check(ValueOf(pasted));
            return null;
        }
        catch (ScenarioException error)
        {
            return ReasonOf(error);
        }
    }

    /// <summary>An error's message without its position.</summary>
    public static string ReasonOf(ScenarioException error) => error.At is var (file, line, column)
        ? error.Message.Replace($"{new SourcePosition(file, line, column)}: ", "")
        : error.Message;

    private static RoleFlag OfPipeline(string name, string? key = null) =>
        new(name, ["pipeline", "switches"], FieldNamed(PipelineSwitches.Section.Fields, key ?? name));

    private static RoleFlag OfProtocol(string name, string? key = null) =>
        new(name, ["protocol"], FieldNamed(ProtocolFormat.ScalarFields, key ?? name));

    private static Field FieldNamed(IEnumerable<Field> fields, string key) => fields.First(field => field.Key == key);

    private object ParsedValue(YamlNode value) => Field.Shape switch
    {
        _ when IsBoolean && Scalars.Truth.Accepts(value) => Scalars.Truth.Read(value),
        YamlShape<long> whole when whole.Accepts(value) => whole.Read(value),
        YamlShape<SimDuration> time when time.Accepts(value) => time.Read(value),
        _ => FlowText.Format(value),
    };
}
