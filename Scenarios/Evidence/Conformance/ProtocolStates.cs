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
    private static readonly BlockId UnknownParent = new(0);
    private static readonly ServiceEvent IgnoredEvent = new ServiceEvent.VersionBeacon([], 0);

    public string Name => name;

    public void Replay(JsonElement file, Comparison comparison)
    {
        if (file.ValueKind == JsonValueKind.Array) comparison.EachCase(file, tree => ReplayTree(tree, comparison));
        else comparison.Case(file.Text("name"), () => ReplayTree(file, comparison));
    }

    private void ReplayTree(JsonElement tree, Comparison comparison)
    {
        var ids = new Dictionary<string, BlockId>() { ["root"] = new(1) };
        var snapshots = new Snapshots(ids["root"], ReadRootState(tree.Get("rootState")),
            support with { NewestRead = ulong.MaxValue });
        int number = 0;
        foreach (JsonElement block in tree.Get("blocks").EnumerateArray())
        {
            comparison.SetStep(++number);
            var id = new BlockId((ulong)number + 1);
            ids[block.Text("id")] = id;
            BlockId parent = ids.GetValueOrDefault(block.Text("parent"), UnknownParent);
            (TransitionResult? transition, string? exception) = TryAddBlock(snapshots, id, parent, block);
            comparison.ExpectEqual("exception",
                block.TryGetProperty("exception", out JsonElement fault) ? fault.GetString() : null, exception);
            comparison.ExpectEqual("stateChanged", block.Flag("stateChanged"),
                transition is { } evolved && evolved.Snapshot.Id != snapshots.Find(parent)!.Id);
            Compare(block.Get("resultingState"), transition?.Snapshot, comparison);
            comparison.ExpectEqual("telemetry", TelemetryText(block.Get("telemetry")),
                Describe(transition?.Outcomes ?? []));
        }
    }

    private static (TransitionResult? Evolved, string? Exception) TryAddBlock(
        Snapshots snapshots, BlockId id, BlockId parent, JsonElement block)
    {
        try
        {
            return (snapshots.Add(id, parent, block.View("view"), ReadSeals(block.Get("seals"))), null);
        }
        catch (ProtocolStateException e)
        {
            return (null, RecordedProtocol.Format(e.Fault));
        }
    }

    private static List<SealedEvents> ReadSeals(JsonElement seals) =>
        [.. seals.EnumerateArray().Select(seal => new SealedEvents(new Height(seal.Unsigned("sealedBlockHeight")),
            [.. seal.Get("serviceEvents").EnumerateArray().Select(ReadEvent)]))];

    private static ServiceEvent ReadEvent(JsonElement json) => json.Text("type") switch
    {
        "protocol-state-version-upgrade" => new ServiceEvent.ProtocolStateVersionUpgrade(
            json.Unsigned("newProtocolStateVersion"), json.View("activeView")),
        "set-epoch-extension-view-count" => new ServiceEvent.SetEpochExtensionViewCount(json.Unsigned("value")),
        "setup" or "commit" or "eject-node" or "version-beacon" => IgnoredEvent,
        var other => throw new RecordingException($"unknown service event {other}"),
    };

    private static KeyValueSnapshot ReadRootState(JsonElement state)
    {
        JsonElement upgrade = state.Get("versionUpgrade");
        return new KeyValueSnapshot(state.Unsigned("version"),
            upgrade.IsNull() ? null : new VersionUpgrade(upgrade.Unsigned("data"), upgrade.View("activationView")),
            RecordedProtocol.EndlessEpoch, state.Unsigned("epochExtensionViewCount"),
            state.Unsigned("finalizationSafetyThreshold"));
    }

    private static void Compare(JsonElement expected, KeyValueSnapshot? actual, Comparison comparison)
    {
        comparison.ExpectEqual("resultingState", !expected.IsNull(), actual is not null);
        if (expected.IsNull() || actual is null) return;
        JsonElement upgrade = expected.Get("versionUpgrade");
        comparison.ExpectEqual("version", expected.Unsigned("version"), actual.Version);
        comparison.ExpectEqual("versionUpgrade.data",
            upgrade.IsNull() ? null : upgrade.Unsigned("data"), actual.Upgrade?.Version);
        comparison.ExpectEqual("versionUpgrade.activationView",
            upgrade.IsNull() ? null : upgrade.Unsigned("activationView"), actual.Upgrade?.ActivationView.Value);
        comparison.ExpectEqual("epochExtensionViewCount",
            expected.Unsigned("epochExtensionViewCount"), actual.EpochExtensionViewCount);
        comparison.ExpectEqual("finalizationSafetyThreshold",
            expected.Unsigned("finalizationSafetyThreshold"), actual.FinalizationSafetyThreshold);
    }

    private static string TelemetryText(JsonElement telemetry)
    {
        List<string> reported = [];
        foreach (JsonElement entry in telemetry.EnumerateArray())
        {
            string error = entry.TryGetProperty("error", out JsonElement text) ? " " + text.GetString() : "";
            reported.Add($"{entry.Text("machine")} {entry.Text("kind")} {entry.Get("event").GetRawText()}{error}");
        }

        return string.Join(", ", reported);
    }

    private static string Describe(IReadOnlyList<EventOutcome> outcomes) =>
        string.Join(", ", outcomes.Select(RecordedProtocol.Format));
}

/// <summary>Compares with flow-go which protocol state versions can be bootstrapped from and upgraded to.</summary>
internal sealed class VersionReplications(VersionSupport support) : IRecordings
{
    public string Name => "kvstore-replicate";

    public void Replay(JsonElement file, Comparison comparison) => comparison.EachCase(file, testCase =>
    {
        if (testCase.TryGetProperty("from", out _)) CompareReplication(testCase, comparison);
        else comparison.ExpectEqual("ok", testCase.Flag("ok"), CanBootstrap(testCase));
    });

    private void CompareReplication(JsonElement testCase, Comparison comparison)
    {
        var from = new KeyValueSnapshot(testCase.Unsigned("from"), Upgrade: null, RecordedProtocol.EndlessEpoch,
            EpochExtensionViewCount: 200, FinalizationSafetyThreshold: 100);
        string result = "ok";
        ulong version = 0;
        try
        {
            version = from.Replicate(testCase.Unsigned("to"), support).Version;
        }
        catch (ProtocolStateException e)
        {
            result = RecordedProtocol.Format(e.Fault);
        }

        comparison.ExpectEqual("result", testCase.Text("result"), result);
        comparison.ExpectEqual("resultingVersion", testCase.Unsigned("resultingVersion"), version);
    }

    private bool CanBootstrap(JsonElement testCase)
    {
        (ulong version, ulong extension) = (testCase.Unsigned("version"), testCase.Unsigned("epochExtensionViewCount"));
        ulong threshold = testCase.Unsigned("finalizationSafetyThreshold");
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
        comparison.EachCase(file, testCase =>
        {
            EpochTiming extended = testCase.Epoch().Extended(testCase.View("lastExtensionFinalView"));
            comparison.ExpectEqual("extendedTargetDuration_s",
                testCase.Unsigned("extendedTargetDuration_s"), extended.TargetDurationSeconds);
            comparison.ExpectEqual("extendedTargetEndTime_unix_s",
                testCase.Unsigned("extendedTargetEndTime_unix_s"), extended.TargetEndTimeSeconds);
        });
}
