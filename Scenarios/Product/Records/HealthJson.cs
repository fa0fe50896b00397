using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Records;

/// <summary>JSON form of a run's <see cref="Health"/>: its stalls, losses and other symptoms. A member with nothing to
/// report is left out. Each row is an array whose positions are part of the record format.</summary>
internal static class HealthJson
{
    // The JSON member names.
    private const string Incorrect = "incorrectSeals", Unverified = "unverifiedSeals", Stalls = "stalls",
        Waits = "waits", Fallback = "fallback_s", Unsealed = "unsealedShare", Stuck = "stuck", Behind = "behind",
        Drift = "drift", Error = "scheduleError", Awaited = "awaited", Actions = "unsealedActions_ns",
        Repairs = "repairs_ns", RealTime = "realTimeBlocks_ns", Late = "lateShare", Crashes = "crashes",
        StuckCauses = "stuckCauses", Keyless = "keyless", Overloads = "overloads", Load = "load", Drops = "drops",
        ErrorSeconds = "scheduleError_s", Clocks = "wrongClocks", Fates = "fates", Held = "heldRollouts",
        WorstLoss = "worstLoss", WorstScripts = "worstScripts", Nodes = "nodes", KeylessNames = "keylessNodes",
        Longest = "longestWaits";

    public static JsonObject? ToJson(Health? health)
    {
        if (health is null) return null;
        (string Name, JsonNode? Value)[] members =
        [
            (Incorrect, health is { HasIncorrectSeal: false, IncorrectSeals: null } ? null
                : new JsonArray(health.HasIncorrectSeal, health.IncorrectSeals)),
            (Unverified, health.UnverifiedSeals == 0 ? null : health.UnverifiedSeals),
            (Stalls, ToRows(health.Stalls, ToRow)),
            (Waits, ToRows(health.OperatorWaits, wait => new JsonArray(wait.Stage.ToString(), wait.Kind.ToString(),
                wait.Effect.ToString(), wait.From.Nanoseconds, wait.Until.Nanoseconds))),
            (Fallback, health.FallbackSeconds is { } time ? new JsonArray(time.Value, time.Censoring.ToString())
                : null),
            (Unsealed, health.UnsealedShare),
            (Late, health.LateShare),
            (Crashes,
                ToRows(health.Crashes,
                    crashes => new JsonArray(crashes.Node, crashes.Cause.ToString(), crashes.Count))),
            (Keyless, health.Keyless is { } keyless ? new JsonArray(keyless.Nodes, keyless.Participants) : null),
            (KeylessNames,
                ToRows(health.Keyless?.Members ?? [], node => new JsonArray(node.Name, node.Why.ToString()))),
            (Nodes, health.NodeFates is { } nodes ? new JsonArray([.. nodes.Select(ToRow)]) : null),
            (Overloads, ToRows(health.Overloads, LoadJson.ToJson)),
            (Load, health.Load is { } load ? LoadJson.ToJson(load) : null),
            (Drops, health.PoolDrops is not { } drops ? null
                : new JsonArray(drops.Submitted, drops.ByTransactionPools, drops.ByGuaranteePools)),
            (Fates, health.Fates is { } fates ? FatesJson.ToJson(fates) : null),
            (Longest, health.LongestWaits is { } waits
                ? new JsonArray(waits.Seconds, waits.Overdue, waits.IsOpen) : null),
            (WorstLoss, ToRow(health.WorstTransactionLoss)),
            (WorstScripts, ToRow(health.WorstScriptLoss)),
            (Stuck, ToRows(health.StuckNodes, name => name)),
            (StuckCauses, ToRows(health.StuckCauses,
                node => new JsonArray(node.Node, node.Cause.ToString(), node.After?.ToString(), node.Image))),
            (Behind,
                ToRows(health.LaggingNodes, node => new JsonArray(node.Name, node.Blocks, node.IsWholeRoleBehind))),
            (Held, ToRows(health.HeldRollouts,
                rollout => new JsonArray(rollout.Image, rollout.Restarted, rollout.Planned, rollout.IsPermanent))),
            (Drift, health.Drift),
            (Error, health.ScheduleError),
            (ErrorSeconds, health.ScheduleErrorSeconds),
            (Clocks, health.HasWrongClocks ? true : null),
            (Awaited, ToRows(health.AwaitedNodes, awaitedNode =>
                new JsonArray(awaitedNode.Node, awaitedNode.Since.Nanoseconds, awaitedNode.Cause.ToString(),
                    awaitedNode.Start.Nanoseconds))),
            (Actions, ToRows(health.UnsealedActions, at => at.Nanoseconds)),
            (Repairs,
                ToRows(health.Repairs, outage => new JsonArray(outage.From.Nanoseconds, outage.Until?.Nanoseconds))),
            (RealTime, health.RealTimeBlocks is not { } blocks ? null
                : new JsonArray(blocks.From.Nanoseconds, blocks.Activation.Nanoseconds, blocks.Until.Nanoseconds)),
        ];
        return new JsonObject(members.Where(member => member.Value is not null)
            .Select(member => KeyValuePair.Create(member.Name, member.Value)));
    }

    /// <summary>Decodes a run's health; null for a record without one.</summary>
    /// <param name="end">When the run ended.</param>
    public static Health? Read(JsonElement? stored, SimTime end)
    {
        if (stored is not { } health) return null;
        return new Health
        {
            End = end,
            HasIncorrectSeal = Member(Incorrect)?[0].GetBoolean() ?? false,
            IncorrectSeals =
                Member(Incorrect)?[1] is { ValueKind: JsonValueKind.Number } count ? count.GetInt32() : null,
            UnverifiedSeals = Member(Unverified)?.GetInt32() ?? 0,
            Stalls = ReadList(Stalls, ReadStall),
            OperatorWaits =
                ReadList(Waits, row => new OperatorWait(ParseEnum<StalledStage>(row[0]), ParseEnum<WaitKind>(row[1]),
                ParseEnum<WaitEffect>(row[2]), ReadTime(row[3]), ReadTime(row[4]))),
            FallbackSeconds = Member(Fallback) is { } time
                ? new CensoredValue(time[0].GetDouble(), ParseEnum<CensoringKind>(time[1])) : null,
            UnsealedShare = Member(Unsealed)?.GetDouble(),
            LateShare = Member(Late)?.GetDouble(),
            Crashes = ReadList(Crashes, row =>
                new NodeCrashes(string.Intern(row[0].GetString()!), ParseEnum<CrashCause>(row[1]), row[2].GetInt32())),
            Keyless = Member(Keyless) is not { } keyless ? null : new(keyless[0].GetInt32(), keyless[1].GetInt32())
            {
                Members =
                    ReadList(KeylessNames, row => (string.Intern(row[0].GetString()!), ParseEnum<KeyLack>(row[1]))),
            },
            NodeFates = Member(Nodes) is null ? null : ReadList(Nodes, ReadNodeFate),
            Overloads = ReadList(Overloads, LoadJson.ReadOverload),
            Load = Member(Load) is { } load ? LoadJson.ReadTimeline(load) : null,
            PoolDrops = ReadList(Drops, json => json.GetInt64()) is [var submitted, var transactions, var guaranteed]
                ? new PoolDrops(submitted, transactions, guaranteed)
                : null,
            Fates = Member(Fates) is { } fates ? FatesJson.Read(fates) : null,
            LongestWaits = Member(Longest) is { } waits
                ? new(waits[0].GetDouble(), waits[1].GetInt64(), waits[2].GetBoolean()) : null,
            WorstTransactionLoss = ReadLossWindow(Member(WorstLoss)),
            WorstScriptLoss = ReadLossWindow(Member(WorstScripts)),
            StuckNodes = ReadList(Stuck, name => string.Intern(name.GetString()!)),
            StuckCauses = ReadList(StuckCauses, row => new StuckNode(
                string.Intern(row[0].GetString()!), ParseEnum<StuckCause>(row[1]),
                row[2].GetString() is null ? null : ParseEnum<CaseKind>(row[2]), row[3].GetString())),
            LaggingNodes = ReadList(Behind, row =>
                new LaggingNode(string.Intern(row[0].GetString()!), row[1].GetInt64(), row[2].GetBoolean())),
            HeldRollouts = ReadList(Held, row => new HeldRollout(
                string.Intern(row[0].GetString()!), row[1].GetInt32(), row[2].GetInt32(), row[3].GetBoolean())),
            Drift = Member(Drift)?.GetDouble(),
            ScheduleError = Member(Error)?.GetDouble(),
            ScheduleErrorSeconds = Member(ErrorSeconds)?.GetDouble(),
            HasWrongClocks = Member(Clocks)?.GetBoolean() ?? false,
            AwaitedNodes = ReadList(Awaited, row =>
                new AwaitedNode(row[0].GetInt32(), ReadTime(row[1]), ParseEnum<StopCause>(row[2]), ReadTime(row[3]))),
            UnsealedActions = ReadList(Actions, ReadTime),
            Repairs = ReadList(Repairs, row => new Outage(ReadTime(row[0]), ReadOptionalTime(row[1]))),
            RealTimeBlocks = ReadList(RealTime, ReadTime) is [var from, var activation, var until]
                ? new(from, activation, until) : null,
        };

        JsonElement? Member(string name) => health.TryGetProperty(name, out JsonElement value) ? value : null;

        T[] ReadList<T>(string name, Func<JsonElement, T> read) =>
            Member(name) is { } rows ? [.. rows.EnumerateArray().Select(read)] : [];
    }

    private static JsonArray? ToRows<T>(IReadOnlyList<T> items, Func<T, JsonNode?> row) =>
        items.Count == 0 ? null : new JsonArray([.. items.Select(row)]);

    /// <summary>Four fields, three more if the stall was planned, and last its cluster if it has one.</summary>
    private static JsonArray ToRow(Stall stall) => new(
    [
        stall.Stage.ToString(), stall.From!.Value.Nanoseconds, stall.Length.Nanoseconds, stall.IsOpen,
        .. stall.Planned is { } plan
            ? (JsonNode?[])[plan.Kind.ToString(), plan.Wait.Nanoseconds, plan.FixedPart.Nanoseconds]
            : [],
        .. stall.Cluster is { } cluster ? (JsonNode?[])[cluster] : [],
    ]);

    /// <summary>The share, followed by the period if it has one that has ended.</summary>
    private static JsonArray? ToRow(LossWindow? worst) => worst switch
    {
        null => null,
        (var share, { From: var from, Until: { } until }) => new(share, from.Nanoseconds, until.Nanoseconds),
        { Share: var share } => new JsonArray((JsonNode)share),
    };

    private static LossWindow? ReadLossWindow(JsonElement? stored)
    {
        if (stored is not { } row) return null;
        bool hasPeriod = row.GetArrayLength() != 1;
        return new LossWindow(row[0].GetDouble(), hasPeriod ? new(ReadTime(row[1]), ReadTime(row[2])) : null);
    }

    private static Stall ReadStall(JsonElement row) =>
        new(ParseEnum<StalledStage>(row[0]), ReadTime(row[1]), ReadDuration(row[2]), row[3].GetBoolean())
        {
            Cluster = row.GetArrayLength() is (5 or 8) and var length ? row[length - 1].GetInt32() : null,
            Planned = row.GetArrayLength() < 7 ? null
                : new PauseBudget(ParseEnum<WaitKind>(row[4]), ReadDuration(row[5]), ReadDuration(row[6])),
        };

    private static JsonArray ToRow(NodeFate fate) => new(fate.Node, fate.Role.ToString(), fate.Kind.ToString(),
        fate.Ending.ToString(), fate.BackAt?.Nanoseconds, fate.EndedAt?.Nanoseconds, fate.SwitchedAt?.Nanoseconds,
        fate.IsRandom);

    private static NodeFate ReadNodeFate(JsonElement row) =>
        new(string.Intern(row[0].GetString()!), ParseEnum<Role>(row[1]), ParseEnum<FateKind>(row[2]),
            ParseEnum<FateEnding>(row[3]))
        {
            BackAt = ReadOptionalTime(row[4]),
            EndedAt = ReadOptionalTime(row[5]),
            SwitchedAt = ReadOptionalTime(row[6]),
            IsRandom = row[7].GetBoolean(),
        };

    private static SimTime? ReadOptionalTime(JsonElement value) =>
        value.ValueKind is JsonValueKind.Null ? null : ReadTime(value);

    private static SimTime ReadTime(JsonElement value) => new(value.GetInt64());

    private static SimDuration ReadDuration(JsonElement value) => new(value.GetInt64());

    private static T ParseEnum<T>(JsonElement name)
        where T : struct, Enum => Enum.Parse<T>(name.GetString()!);
}
