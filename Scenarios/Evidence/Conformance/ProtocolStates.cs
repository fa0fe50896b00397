using FlowSim.ProtocolState;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>
/// Replays block trees with service events, comparing each block's protocol state and each event's outcome.
/// </summary>
/// <remarks>
/// The recordings have no epochs and no storage, so here the epoch never ends and every state version is readable.
/// Events that flow-go ignored were recorded without content. Each is replaced by a version beacon, which no state
/// machine reads.
/// </remarks>
internal sealed class ProtocolStates(string name, VersionSupport support) : IRecordings
{
    private static readonly BlockId Nowhere = new(0);
    private static readonly ServiceEvent PassedOver = new ServiceEvent.VersionBeacon([], 0);

    public string Name => name;

    public void Replay(JsonElement file, Comparison comparison)
    {
        if (file.ValueKind == JsonValueKind.Array) comparison.EachCase(file, c => ReplayTree(c, comparison));
        else comparison.Case(file.Text("name"), () => ReplayTree(file, comparison));
    }

    private void ReplayTree(JsonElement tree, Comparison comparison)
    {
        var ids = new Dictionary<string, BlockId>() { ["root"] = new(1) };
        var snapshots = new Snapshots(ids["root"], Root(tree.Get("rootState")),
            support with { NewestRead = ulong.MaxValue });
        int number = 0;
        foreach (JsonElement block in tree.Get("blocks").EnumerateArray())
        {
            comparison.Step(++number);
            var id = new BlockId((ulong)number + 1);
            ids[block.Text("id")] = id;
            BlockId parent = ids.GetValueOrDefault(block.Text("parent"), Nowhere);
            (TransitionResult? transition, string? exception) = Evolve(snapshots, id, parent, block);
            comparison.Same("exception",
                block.TryGetProperty("exception", out JsonElement fault) ? fault.GetString() : null, exception);
            comparison.Same("stateChanged", block.Flag("stateChanged"),
                transition is { } done && done.Snapshot.Id != snapshots.Find(parent)!.Id);
            Compare(block.Get("resultingState"), transition?.Snapshot, comparison);
            comparison.Same("telemetry", Recorded(block.Get("telemetry")), Describe(transition?.Outcomes ?? []));
        }
    }

    private static (TransitionResult? Evolved, string? Exception) Evolve(
        Snapshots snapshots, BlockId id, BlockId parent, JsonElement block)
    {
        try
        {
            return (snapshots.Add(id, parent, block.View("view"), Seals(block.Get("seals"))), null);
        }
        catch (ProtocolStateException e)
        {
            return (null, RecordedProtocol.Spelled(e.Fault));
        }
    }

    private static List<SealedEvents> Seals(JsonElement seals) =>
        [.. seals.EnumerateArray().Select(seal => new SealedEvents(new Height(seal.Unsigned("sealedBlockHeight")),
            [.. seal.Get("serviceEvents").EnumerateArray().Select(Event)]))];

    private static ServiceEvent Event(JsonElement e) => e.Text("type") switch
    {
        "protocol-state-version-upgrade" => new ServiceEvent.ProtocolStateVersionUpgrade(
            e.Unsigned("newProtocolStateVersion"), e.View("activeView")),
        "set-epoch-extension-view-count" => new ServiceEvent.SetEpochExtensionViewCount(e.Unsigned("value")),
        "setup" or "commit" or "eject-node" or "version-beacon" => PassedOver,
        var other => throw new RecordingException($"unknown service event {other}"),
    };

    private static KeyValueSnapshot Root(JsonElement state)
    {
        JsonElement upgrade = state.Get("versionUpgrade");
        return new KeyValueSnapshot(state.Unsigned("version"),
            upgrade.IsNull() ? null : new VersionUpgrade(upgrade.Unsigned("data"), upgrade.View("activationView")),
            RecordedProtocol.EndlessEpoch, state.Unsigned("epochExtensionViewCount"),
            state.Unsigned("finalizationSafetyThreshold"));
    }

    private static void Compare(JsonElement expected, KeyValueSnapshot? actual, Comparison comparison)
    {
        comparison.Same("resultingState", !expected.IsNull(), actual is not null);
        if (expected.IsNull() || actual is null) return;
        JsonElement upgrade = expected.Get("versionUpgrade");
        comparison.Same("version", expected.Unsigned("version"), actual.Version);
        comparison.Same("versionUpgrade.data",
            upgrade.IsNull() ? null : upgrade.Unsigned("data"), actual.Upgrade?.Version);
        comparison.Same("versionUpgrade.activationView",
            upgrade.IsNull() ? null : upgrade.Unsigned("activationView"), actual.Upgrade?.ActivationView.Value);
        comparison.Same("epochExtensionViewCount",
            expected.Unsigned("epochExtensionViewCount"), actual.EpochExtensionViewCount);
        comparison.Same("finalizationSafetyThreshold",
            expected.Unsigned("finalizationSafetyThreshold"), actual.FinalizationSafetyThreshold);
    }

    private static string Recorded(JsonElement telemetry)
    {
        List<string> reported = [];
        foreach (JsonElement t in telemetry.EnumerateArray())
        {
            string error = t.TryGetProperty("error", out JsonElement text) ? " " + text.GetString() : "";
            reported.Add($"{t.Text("machine")} {t.Text("kind")} {t.Get("event").GetRawText()}{error}");
        }

        return string.Join(", ", reported);
    }

    private static string Describe(IReadOnlyList<EventOutcome> outcomes) =>
        string.Join(", ", outcomes.Select(RecordedProtocol.Spelled));
}

/// <summary>Compares with flow-go which protocol state versions can be bootstrapped from and upgraded to.</summary>
internal sealed class VersionReplications(VersionSupport support) : IRecordings
{
    public string Name => "kvstore-replicate";

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, c =>
    {
        if (c.TryGetProperty("from", out _)) CompareReplica(c, comparison);
        else comparison.Same("ok", c.Flag("ok"), CanStart(c));
    });

    private void CompareReplica(JsonElement c, Comparison comparison)
    {
        var from = new KeyValueSnapshot(c.Unsigned("from"), null, RecordedProtocol.EndlessEpoch, 200, 100);
        string result = "ok";
        ulong version = 0;
        try
        {
            version = from.Replicate(c.Unsigned("to"), support).Version;
        }
        catch (ProtocolStateException e)
        {
            result = RecordedProtocol.Spelled(e.Fault);
        }

        comparison.Same("result", c.Text("result"), result);
        comparison.Same("resultingVersion", c.Unsigned("resultingVersion"), version);
    }

    private bool CanStart(JsonElement c)
    {
        (ulong version, ulong extension) = (c.Unsigned("version"), c.Unsigned("epochExtensionViewCount"));
        ulong threshold = c.Unsigned("finalizationSafetyThreshold");
        try
        {
            KeyValueSnapshot.Bootstrap(support, version, RecordedProtocol.EndlessEpoch, extension, threshold);
            return true;
        }
        catch (ArgumentOutOfRangeException)
        {
            return false;
        }
    }
}

/// <summary>Compares an extended epoch's target duration and end time with flow-go's.</summary>
internal sealed class EpochExtensions : IRecordings
{
    public string Name => "epoch-extension-timing";

    public void Replay(JsonElement file, Comparison comparison) =>
        comparison.EachCase(file, c =>
        {
            EpochTiming extended = c.Epoch().Extended(c.View("lastExtensionFinalView"));
            comparison.Same("extendedTargetDuration_s",
                c.Unsigned("extendedTargetDuration_s"), extended.TargetDurationSeconds);
            comparison.Same("extendedTargetEndTime_unix_s",
                c.Unsigned("extendedTargetEndTime_unix_s"), extended.TargetEndTimeSeconds);
        });
}
