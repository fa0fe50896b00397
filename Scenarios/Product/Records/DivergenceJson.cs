using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.ProtocolState;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores a <see cref="DivergenceLog"/> in a run record. The log has one case for each process start, or
/// activation, after which a node could diverge. Each row is an array whose positions are part of the record format,
/// and whose optional fields at the end may be left out.</summary>
internal static class DivergenceJson
{
    private const string Cases = "cases";
    private const string States = "states";
    private const string Switchovers = "switchovers_ns";
    private const string Fallback = "fallbackAt_ns";
    private const string WrongSeal = "wrongSealAt_ns";
    private const string Performance = "performance";
    private const string Transactions = "transactions";
    private const string Phases = "phases";
    private const string Waves = "waves";
    private const string Heights = "heights";
    private const string NextStarts = "nextStarts";

    /// <summary><c>performance</c> and <c>transactions</c> are flat arrays with this many numbers per time
    /// bin.</summary>
    private static int NumbersPerBin => 5;

    /// <summary>
    /// The JSON array length for a <c>DivergenceCase</c> whose node neither used the wrong rules nor diverged.
    /// </summary>
    private const int PlainRowLength = 8;

    /// <summary>The length of a JSON array under the member <c>states</c> if it has no idle period.</summary>
    private const int NeverIdleRowLength = 3;

    public static JsonObject? ToJson(DivergenceLog? log) => log is null ? null : AddOptionalMembers(log, new JsonObject
    {
        [Cases] = new JsonArray([.. log.Cases.Select(CaseRow)]),
        [Switchovers] = new JsonArray([.. log.Switchovers.Select(at => (JsonNode)at.Nanoseconds)]),
        [Fallback] = log.FallbackAt?.Nanoseconds,
        [WrongSeal] = log.WrongSealAt?.Nanoseconds,
        [Phases] = new JsonArray([.. log.Phases.Select(start =>
            new JsonArray(start.Epoch, (int)start.Phase, start.At.Nanoseconds))]),
        [Waves] = new JsonArray([.. log.Waves.Select(period =>
            new JsonArray(period.Rollout, period.Wave, period.From.Nanoseconds, period.Until?.Nanoseconds))]),
        [Heights] = log.Heights is { } heights
            ? new JsonArray(heights.Executed, heights.Sealed, heights.FirstIncorrectSeal, heights.UnplannedChange)
            : null,
    });

    public static DivergenceLog? Read(JsonElement? stored) => stored is not { } log ? null : new DivergenceLog(
        ReadCases(log),
        [.. log.GetProperty(Switchovers).EnumerateArray().Select(at => new SimTime(at.GetInt64()))],
        ReadTime(log.GetProperty(Fallback)))
    {
        WrongSealAt = ReadTime(log.GetProperty(WrongSeal)),
        NextStarts = [.. ReadRows(log, NextStarts)
            .Select(pair => WithState(ReadCase([.. pair[0].EnumerateArray()]), pair[1]))],
        Performance = log.TryGetProperty(Performance, out JsonElement bins)
            ? [.. bins.EnumerateArray().Chunk(NumbersPerBin).Select((bin, index) => new PerformanceBin(
                bin[0].GetInt32(), bin[1].GetInt64(), bin[2].GetInt32(), bin[3].GetInt64(), ReadTime(bin[4])!.Value)
            { Transactions = ReadTransactions(log, index) })]
            : null,
        Phases = [.. ReadRows(log, Phases).Select(row =>
            new PhaseStart(row[0].GetUInt64(), (EpochPhase)row[1].GetByte(), ReadTime(row[2])!.Value))],
        Waves = [.. ReadRows(log, Waves).Select(row =>
            new WavePeriod(row[0].GetInt32(), row[1].GetInt32(), ReadTime(row[2])!.Value, ReadTime(row[3])))],
        Heights = ReadRows(log, Heights) is [var executed, var lastSealed, var incorrect, var unplanned]
            ? new ChainHeights(executed.GetUInt64(), lastSealed.GetUInt64(), ReadHeight(incorrect),
                ReadHeight(unplanned))
            : null,
    };

    private static JsonElement[] ReadRows(JsonElement log, string name) =>
        log.TryGetProperty(name, out JsonElement rows) && rows.ValueKind == JsonValueKind.Array
            ? [.. rows.EnumerateArray()]
            : [];

    private static DivergenceCase[] ReadCases(JsonElement log)
    {
        DivergenceCase[] cases = [.. ReadRows(log, Cases).Select(row => ReadCase([.. row.EnumerateArray()]))];
        // If `states` is present, it has one row for each case.
        return ReadRows(log, States) is [_, ..] states ? [.. cases.Zip(states, WithState)] : cases;
    }

    /// <summary>Adds the optional members <c>states</c>, <c>nextStarts</c> and <c>performance</c>.</summary>
    private static JsonObject AddOptionalMembers(DivergenceLog divergenceLog, JsonObject json)
    {
        if (divergenceLog.Cases.Any(nodeCase => nodeCase.Group is not null))
            json[States] = new JsonArray([.. divergenceLog.Cases.Select(StateRow)]);
        if (divergenceLog.NextStarts.Count > 0)
            json[NextStarts] = new JsonArray(
                [.. divergenceLog.NextStarts.Select(nodeCase => new JsonArray(CaseRow(nodeCase), StateRow(nodeCase)))]);
        if (divergenceLog.Performance is { } bins)
            json[Performance] = new JsonArray([.. bins.SelectMany(bin => (JsonNode[])
                [bin.TimedBlocks, bin.FinalityMicroseconds, bin.FinalizedBlocks, bin.SealingLagSum,
                    bin.LastTimed.Nanoseconds])]);
        if (divergenceLog.Performance?.Any(bin => bin.Transactions != default) is true)
            json[Transactions] =
                new JsonArray([.. divergenceLog.Performance.SelectMany(bin => ToNumbers(bin.Transactions))]);
        return json;
    }

    private static JsonNode[] ToNumbers(TransactionBin bin) =>
        [bin.Submitted, bin.Finalized.Count, bin.Finalized.Microseconds, bin.Sealed.Count, bin.Sealed.Microseconds];

    private static TransactionBin ReadTransactions(JsonElement log, int bin)
    {
        if (!log.TryGetProperty(Transactions, out JsonElement numbers)) return default;
        LatencySum SumAt(int index) => new(numbers[index].GetInt32(), numbers[index + 1].GetInt64());
        int first = NumbersPerBin * bin;
        return new TransactionBin(numbers[first].GetInt32(), SumAt(first + 1), SumAt(first + 3));
    }

    private static JsonArray CaseRow(DivergenceCase nodeCase)
    {
        NodeDivergence? divergence = nodeCase.Divergence;
        JsonNode?[] row =
        [
            /* 0 */ nodeCase.Node, (int)nodeCase.Role, (int)nodeCase.Kind, nodeCase.Image, nodeCase.BeganAt.Nanoseconds,
            /* 5 */ nodeCase.WasDiverged ? 1 : 0, nodeCase.ObservedAt?.Nanoseconds, nodeCase.EndedAt?.Nanoseconds,
            /* 8 */ nodeCase.Exposure?.From.Nanoseconds, nodeCase.Exposure?.Until?.Nanoseconds,
            /* 10 */ divergence?.At.Nanoseconds, divergence?.Height, divergence?.DetectedAt?.Nanoseconds,
            /* 13 */ (int?)divergence?.DetectedBy, divergence?.RepairedAt?.Nanoseconds,
            /* 15 */ .. divergence?.Trigger is { } bug
                ? [(int)bug.When, bug.Blocks, bug.Memory, bug.IsByChance ? 1 : 0, bug.IsNodeSpecific ? 1 : 0]
                : (JsonNode[])[],
        ];
        return new JsonArray(nodeCase is { Exposure: null, Divergence: null } ? row[..PlainRowLength] : row);
    }

    private static DivergenceCase ReadCase(JsonElement[] row) => new(string.Intern(row[0].GetString()!),
        (Role)row[1].GetByte(), (CaseKind)row[2].GetByte(), string.Intern(row[3].GetString()!), ReadTime(row[4])!.Value)
    {
        WasDiverged = row[5].GetByte() != 0,
        ObservedAt = ReadTime(row[6]),
        EndedAt = ReadTime(row[7]),
        Exposure =
            row.Length > PlainRowLength && ReadTime(row[8]) is { } from ? new Outage(from, ReadTime(row[9])) : null,
        Divergence = row.Length > PlainRowLength ? ReadDivergence(row) : null,
    };

    private static NodeDivergence? ReadDivergence(JsonElement[] row)
    {
        if (ReadTime(row[10]) is not { } at) return null;
        return new NodeDivergence(at, row[11].GetUInt64())
        {
            DetectedAt = ReadTime(row[12]),
            DetectedBy = (Detector)row[13].GetByte(),
            RepairedAt = ReadTime(row[14]),
            Trigger = row[15..] is [var when, var blocks, var memory, var isByChance, var isNodeSpecific, ..]
                ? new BugTrigger((ProcessAge)when.GetByte(), blocks.GetUInt64(), memory.GetUInt64(),
                    ReadFlag(isByChance) is true, ReadFlag(isNodeSpecific) is true)
                : null,
        };
    }

    private static JsonArray StateRow(DivergenceCase nodeCase)
    {
        JsonNode?[] row =
        [
            nodeCase.StateHeight, ToDigit(nodeCase.Group?.IsImageNew), ToDigit(nodeCase.Group?.IsStateOld),
            nodeCase.Idle?.From.Nanoseconds, nodeCase.Idle?.Until?.Nanoseconds, ToDigit(nodeCase.IsStuck),
        ];
        return new JsonArray(nodeCase.Idle is null ? row[..NeverIdleRowLength] : row);

        static int? ToDigit(bool? flag) => flag switch { true => 1, false => 0, null => null };
    }

    private static DivergenceCase WithState(DivergenceCase nodeCase, JsonElement row) => nodeCase with
    {
        StateHeight = ReadHeight(row[0]),
        Group = ReadFlag(row[1]) is { } isImageNew ? new CaseGroup(isImageNew, ReadFlag(row[2])) : null,
        Idle = row.GetArrayLength() > NeverIdleRowLength ? new Outage(ReadTime(row[3])!.Value, ReadTime(row[4])) : null,
        IsStuck = row.GetArrayLength() > NeverIdleRowLength && ReadFlag(row[5]) == true,
    };

    private static bool? ReadFlag(JsonElement value) =>
        value.ValueKind == JsonValueKind.Null ? null : value.GetByte() != 0;

    private static ulong? ReadHeight(JsonElement value) =>
        value.ValueKind == JsonValueKind.Null ? null : value.GetUInt64();

    private static SimTime? ReadTime(JsonElement value) =>
        value.ValueKind == JsonValueKind.Null ? null : new SimTime(value.GetInt64());
}
