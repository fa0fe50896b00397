using System.Text;
using FlowSim.ProtocolState;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Reads protocol snapshots, which describe a real network's epoch and nodes: the JSON of flow-go's
/// <c>inmem.EncodableSnapshot</c>. Every number is read with its valid range.</summary>
/// <remarks>
/// Since 2024 the sealing segment has one protocol state entry for each state that its blocks commit to, and the newest
/// block names the current one. Other copies of epoch data, such as service events and the previous epoch, are ignored.
/// Older snapshots have a top-level <c>Epochs</c> instead, from which only the members are usable.
/// </remarks>
internal static class SnapshotReader
{
    private const ulong MaxViews = 1_000_000_000_000;
    private const ulong MaxEpochViews = 100_000_000;
    private const ulong MinEpochViews = 20;
    private const ulong SecondsPerYear = 366 * 86_400;

    /// <summary>2200-01-01 in UNIX seconds.</summary>
    private const ulong MaxUnixSeconds = 7_258_118_400;

    private const string Advice = "save a new one with 'flow snapshot save'";

    private static readonly JsonDocumentOptions Lenient =
        new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip };

    /// <summary>Whether a file is meant to be a snapshot, valid or not.</summary>
    public static bool IsSnapshot(InputFile file) =>
        file.Text.Contains("\"SealingSegment\"", StringComparison.OrdinalIgnoreCase)
        || file.Text.Contains("\"serializedSnapshot\"", StringComparison.OrdinalIgnoreCase);

    /// <summary>Reads a snapshot from disk.</summary>
    /// <exception cref="ScenarioException">The file is missing, damaged, too old or not a snapshot.</exception>
    public static ProtocolSnapshot Read(string path) =>
        Read(InputFile.Read(path, path, problem => new ScenarioException(problem)));

    /// <summary>Parses a snapshot.</summary>
    /// <exception cref="ScenarioException">The file is damaged, too old or not a snapshot.</exception>
    public static ProtocolSnapshot Read(InputFile file) => Parse(file, root => ReadSnapshot(file.Name, root));

    /// <summary>
    /// The participants of the current epoch, also from snapshots in the format from before mid-2024.
    /// </summary>
    /// <exception cref="ScenarioException">The file is damaged or not a snapshot.</exception>
    public static (ulong Counter, IReadOnlyList<SnapshotMember> Members) ReadMembers(InputFile file) =>
        Parse(file, CurrentMembers);

    /// <summary>A snapshot with only the fields that <see cref="Read(InputFile)"/> reads, members included.</summary>
    public static byte[] StateExcerpt(InputFile file) => Excerpt(file, root => ReadSnapshot(file.Name, root));

    /// <summary>A snapshot with only the fields that <see cref="ReadMembers"/> reads.</summary>
    public static byte[] MembersExcerpt(InputFile file) => Excerpt(file, CurrentMembers);

    /// <summary>Reads a snapshot's protocol versions and version boundaries from disk.</summary>
    /// <exception cref="ScenarioException">The file is missing, damaged or not a snapshot.</exception>
    public static SnapshotVersions ReadVersions(string path) => Parse(
        InputFile.Read(path, path, problem => new ScenarioException(problem)),
        root => SnapshotVersions.Of(root, NewestBlock(root), ReadSnapshot(path, root),
            FromStore(NewestBlock(root).State, UpgradeIn)));

    private static (ulong, IReadOnlyList<SnapshotMember>) CurrentMembers(SnapshotJson root)
    {
        SnapshotJson? epochs = IsLegacy(root) ? null : EpochsOf(NewestBlock(root).State);
        SnapshotJson setup = epochs?["CurrentEpochSetup"] ?? root["Epochs"]["Current"];
        IReadOnlyList<SnapshotMember> members = epochs is { } entry
            ? MembersOf(setup.Items("Participants"), entry["CurrentEpoch"].Items("ActiveIdentities"))
            : MembersOf(setup.Items("InitialIdentities"), root.Items("Identities"));
        return members.Count > 0
            ? (setup["Counter"].ReadInteger(0, MaxViews), members)
            : throw new FormatException($"{setup.Path} lists no participants");
    }

    private static byte[] Excerpt<T>(InputFile file, Func<SnapshotJson, T> read) => Parse(file, root =>
    {
        read(root);
        return Encoding.UTF8.GetBytes(root.Excerpt!.ToJsonString());
    });

    private static T Parse<T>(InputFile file, Func<SnapshotJson, T> read)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(file.Text, Lenient);
            SnapshotJson root = new(document.RootElement, "");
            bool isObject = root.Value.ValueKind == JsonValueKind.Object;
            if (isObject && root.Find("SealingSegment") is not null) return read(root);
            // The Access API's gRPC response has the same JSON in base64.
            if (!isObject || root.Find("serializedSnapshot") is not { } wrapped) throw NotASnapshotError(file);
            using JsonDocument inner = JsonDocument.Parse(DecodeBase64(wrapped), Lenient);
            return read(new SnapshotJson(inner.RootElement, ""));
        }
        catch (JsonException error)
        {
            throw IsSnapshot(file)
                ? new ScenarioException(FormattableString.Invariant(
                    $"{file.Name}: the snapshot is truncated or not valid JSON at line {error.LineNumber + 1}, ")
                    + FormattableString.Invariant($"column {error.BytePositionInLine + 1}; {Advice}"))
                : NotASnapshotError(file);
        }
        // System.Text.Json reports an escaped lone surrogate as an invalid operation.
        catch (Exception error) when (error is FormatException or InvalidOperationException)
        {
            throw new ScenarioException($"{file.Name}: invalid snapshot: {InputFile.OneLine(error.Message)}; {Advice}");
        }
    }

    private static ScenarioException NotASnapshotError(
        InputFile file) => new($"{file.Name}: not a protocol snapshot (JSON "
        + "with a SealingSegment); 'flow snapshot save' writes one");

    private static bool IsLegacy(SnapshotJson root) => root["SealingSegment"] is var segment
        && (segment.Value.ValueKind == JsonValueKind.Array || segment.Find("ProtocolStateEntries") is null)
        && root.Find("Epochs") is not null;

    private static ProtocolSnapshot ReadSnapshot(string file, SnapshotJson root)
    {
        if (IsLegacy(root))
        {
            string dated = root.Find("Head")?.Find("Timestamp") is { } time ? FormattableString.Invariant(
                $" (its newest block is dated {DateTime.UnixEpoch.AddSeconds(SecondsOf(time)):yyyy-MM-dd})") : "";
            throw new ScenarioException($"{file}: the snapshot is too old{dated}: it has flow-go's format from before "
                + $"mid-2024, without ProtocolStateEntries. It works only as a node list; {Advice}");
        }

        (SnapshotJson header, SnapshotJson state) = NewestBlock(root);
        SnapshotJson epochs = EpochsOf(state);
        SnapshotJson setup = epochs["CurrentEpochSetup"];
        SnapshotEpoch epoch = EpochOf(setup);
        (ulong[] extensions, ulong? lastLength) = ExtensionsOf(epochs["CurrentEpoch"], epoch);
        bool isTriggered = (epochs.Find("InvalidEpochTransitionAttempted") ?? epochs["EpochFallbackTriggered"]).Flag();
        SnapshotPhase phase = PhaseOf(epochs, isTriggered);
        (ulong? threshold, ulong? extension) = ParametersOf(state, root.Find("Params"));
        ulong finalView = extensions.Length > 0 ? extensions[^1] : epoch.Timing.FinalView.Value;
        string? chain = (header.Find("ChainID") ?? root.Find("Params")?.Find("ChainID"))?.Text();
        return new ProtocolSnapshot(file, header["View"].ReadInteger(epoch.Timing.FirstView.Value, finalView),
            SecondsOf(header["Timestamp"]), epoch, phase)
        {
            ChainId = IsShellSafe(chain) ? chain : null,
            ExtensionFinalViews = extensions,
            IsFallbackTriggered = isTriggered,
            Next = phase == SnapshotPhase.Committed && epochs.Find("NextEpochSetup") is { } next
                && next.Find("FinalView") is not null ? EpochOf(next) : null,
            SafetyThreshold = threshold,
            ExtensionViews = extension ?? lastLength,
            Members = MembersOf(setup.Items("Participants"), epochs["CurrentEpoch"].Items("ActiveIdentities")),
            Clusters = setup.Items("Assignments").Length is > 0 and var clusters ? clusters : null,
            BeaconHolders = epochs.Find("CurrentEpochCommit")?.Find("DKGIndexMap")?.Keys() ?? [],
        };
    }

    private static SnapshotPhase PhaseOf(SnapshotJson epochs, bool isFallbackTriggered)
    {
        if (epochs.Find("NextEpochCommit") is not null) return SnapshotPhase.Committed;
        if (isFallbackTriggered) return SnapshotPhase.Fallback;
        return epochs.Find("NextEpochSetup") is not null ? SnapshotPhase.Setup : SnapshotPhase.Staking;
    }

    /// <summary>Whether a chain ID has only safe characters, since the runbook prints it in a shell command.</summary>
    private static bool IsShellSafe(string? chainId) => chainId is { Length: > 0 and <= 64 }
        && chainId.All(character => char.IsAsciiLetterOrDigit(character) || character == '-');

    /// <summary>The header of the newest block, and the protocol state entry that it commits to.</summary>
    /// <remarks>Also accepts flow-go's layouts from 2025: blocks wrapped in proposals, and blocks without a nested
    /// header.</remarks>
    private static (SnapshotJson Header, SnapshotJson State) NewestBlock(SnapshotJson root)
    {
        SnapshotJson segment = root["SealingSegment"];
        SnapshotJson[] blocks = [.. segment.Items("Blocks").Select(item => item.Find("Block") ?? item)];
        if (blocks.Length == 0) throw new FormatException("SealingSegment.Blocks is empty");
        SnapshotJson newest = blocks.MaxBy(block => HeaderOf(block)["View"].ReadInteger(0, MaxViews));
        SnapshotJson id = newest["Payload"]["ProtocolStateID"];
        SnapshotJson state = segment["ProtocolStateEntries"].Find(id.Text())
            ?? throw id.Invalid("a key of ProtocolStateEntries");
        return (HeaderOf(newest), state.WithPath("ProtocolStateEntries[…]"));

        static SnapshotJson HeaderOf(SnapshotJson block) => block.Find("Header") ?? block;
    }

    private static SnapshotJson EpochsOf(SnapshotJson state) => state["EpochEntry"].WithPath("EpochEntry");

    private static SnapshotEpoch EpochOf(SnapshotJson setup)
    {
        ulong firstView = setup["FirstView"].ReadInteger(0, MaxViews);
        ulong finalView = setup["FinalView"].ReadInteger(firstView + MinEpochViews - 1, firstView + MaxEpochViews - 1);
        ulong phase1End = setup["DKGPhase1FinalView"].ReadInteger(firstView + 1, finalView - 1);
        ulong phaseLength = setup["DKGPhase2FinalView"].ReadInteger(phase1End + 1, finalView) - phase1End;
        // The target view time must be at least a millisecond.
        ulong duration = setup["TargetDuration"].ReadInteger((finalView - firstView) / 1000 + 1, SecondsPerYear);
        // The EpochSetup event lacks the end of the staking phase. Derive it, as DKG phases have equal lengths.
        ulong stakingEnd = phase1End - ulong.Min(phaseLength, phase1End - firstView);
        ulong counter = setup["Counter"].ReadInteger(0, MaxViews);
        ulong targetEnd = setup["TargetEndTime"].ReadInteger(0, MaxUnixSeconds);
        EpochTiming timing = new(new View(firstView), new View(finalView), duration, targetEnd);
        return new SnapshotEpoch(counter, timing, stakingEnd, phaseLength);
    }

    private static (ulong[] FinalViews, ulong? LastLength) ExtensionsOf(SnapshotJson current, SnapshotEpoch epoch)
    {
        List<ulong> finalViews = [];
        (ulong finalView, ulong? length) = (epoch.Timing.FinalView.Value, null);
        foreach (SnapshotJson extension in current.Items("EpochExtensions"))
        {
            if (extension["FirstView"].ReadInteger(0, 2 * MaxViews) != finalView + 1)
                throw extension["FirstView"].Invalid(FormattableString.Invariant($"{finalView + 1}, the next view"));
            length = extension["FinalView"].ReadInteger(finalView + 1, finalView + MaxEpochViews) - finalView;
            finalViews.Add(finalView += length.Value);
        }

        return (finalView - epoch.Timing.FinalView.Value) * epoch.Timing.TargetViewTimeSeconds <= 10 * SecondsPerYear
            ? ([.. finalViews], length)
            : throw new FormatException("the epoch's extensions last more than ten years");
    }

    /// <summary>
    /// Reads the safety threshold and the extension length. In 2024 flow-go renamed the threshold and moved it from
    /// <c>Params</c> to the key-value store.
    /// </summary>
    private static (ulong? Threshold, ulong? Extension) ParametersOf(SnapshotJson state, SnapshotJson? legacyParameters)
    {
        Dictionary<string, ulong> store = FromStore(state, data => KvStoreData.ReadIntegers(data)) ?? [];
        return (ReadViews("FinalizationSafetyThreshold") ?? ReadViews("EpochCommitSafetyThreshold"),
            ReadViews("EpochExtensionViewCount"));

        ulong? ReadViews(string name)
        {
            if (!store.TryGetValue(name, out ulong views))
                return legacyParameters?.Find(name)?.ReadInteger(1, MaxEpochViews);
            if (views is >= 1 and <= MaxEpochViews) return views;
            throw new FormatException(FormattableString.Invariant(
                $"{name} in KVStore.Data must be from 1 to {MaxEpochViews}, but is {views}"));
        }
    }

    /// <summary>The last accepted protocol version upgrade (kvstore/models.go, UpgradableModel).</summary>
    private static VersionUpgrade? UpgradeIn(byte[] store)
    {
        ReadOnlySpan<byte> activator = KvStoreData.FindField(store, "VersionUpgrade");
        if (activator.IsEmpty) return null;
        Dictionary<string, ulong> fields = KvStoreData.ReadIntegers(activator);
        return fields.TryGetValue("Data", out ulong version) && fields.TryGetValue("ActivationView", out ulong view)
            ? new VersionUpgrade(version, new View(view))
            : throw new FormatException("VersionUpgrade lacks its version or its view");
    }

    /// <summary>Decodes part of the key-value store; null if the snapshot has no store.</summary>
    private static T? FromStore<T>(SnapshotJson state, Func<byte[], T?> decode)
    {
        if (state.Find("KVStore")?.WithPath("KVStore").Find("Data") is not { } data) return default;
        byte[] bytes = DecodeBase64(data);
        try
        {
            return decode(bytes);
        }
        catch (FormatException error)
        {
            throw new FormatException($"KVStore.Data is not valid MessagePack: {error.Message}", error);
        }
    }

    private static List<SnapshotMember> MembersOf(SnapshotJson[] participants, SnapshotJson[] identities)
    {
        HashSet<string> ejected = new(identities.Where(node => node.Find("Ejected")?.Flag() == true)
            .Select(node => node["NodeID"].Text()));
        HashSet<string> seen = [];
        List<SnapshotMember> members = [];
        foreach (SnapshotJson node in participants)
        {
            string id = node["NodeID"].Text();
            if (!seen.Add(id)) throw node["NodeID"].Invalid("unique");
            SnapshotJson weight = node.Find("Weight") ?? node.Find("Stake") ?? node["InitialWeight"];
            members.Add(new SnapshotMember(id, RoleOf(node["Role"]), weight.ReadInteger(0, long.MaxValue),
                node.Find("Address")?.Text() ?? "", ejected.Contains(id)));
        }

        return members;
    }

    private static Role RoleOf(SnapshotJson written)
    {
        foreach ((string name, Role role) in NodesFormat.Roles)
        {
            if (name.Equals(written.Text(), StringComparison.OrdinalIgnoreCase)) return role;
        }

        throw written.Invalid("one of the five node roles");
    }

    /// <summary>A block's timestamp: RFC 3339 until 2025, then UNIX milliseconds.</summary>
    private static long SecondsOf(SnapshotJson time)
    {
        if (time.Value.ValueKind != JsonValueKind.String || !time.Text().Contains('-'))
        {
            // A number that would be a valid time in seconds is too small for milliseconds.
            ulong milliseconds = time.ReadInteger(0, MaxUnixSeconds * 1000);
            return milliseconds > MaxUnixSeconds ? (long)(milliseconds / 1000)
                : throw time.Invalid("in UNIX milliseconds");
        }

        return DateTimeOffset.TryParse(time.Text(), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal,
                out DateTimeOffset at) && at.ToUnixTimeSeconds() is >= 0 and <= (long)MaxUnixSeconds and var seconds
            ? seconds
            : throw time.Invalid("a time between 1970 and 2200");
    }

    private static byte[] DecodeBase64(SnapshotJson text) =>
        text.Value.ValueKind == JsonValueKind.String && text.Value.TryGetBytesFromBase64(out byte[]? bytes)
            ? bytes
            : throw text.Invalid("base64");
}
