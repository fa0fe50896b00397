using System.IO;

namespace FlowSim.Analysis.Measures;

/// <summary>A rare event of a run.</summary>
/// <param name="Node">The index of the node that it concerns, or that reported it.</param>
/// <param name="Value">The image, version, epoch, wave or enum value that the kind needs; otherwise 0.</param>
/// <param name="Block">The height of the block concerned; otherwise 0.</param>
internal readonly record struct TimelineEvent(SimTime At, TimelineEventKind Kind, int Node, long Value, ulong Block);

/// <summary>The compact extract of a run's trace from which reports describe and draw it: its rare events, and the
/// progress of each stage.</summary>
/// <remarks>Every run records it, so that a report need not simulate again. It is stored as bytes (<see cref="Pack"/>),
/// and unpacked only to be shown. The bytes hold the version, the end time, the events with their time differences, the
/// series, the executions and the texts.</remarks>
internal sealed class RecordedTimeline
{
    /// <summary>The packed format's versions. Only a run with <see cref="Executions"/> needs the second.</summary>
    private const byte Version = 1, VersionWithExecutions = 2;

    public SimTime EndedAt { get; set; }

    public List<TimelineEvent> Events { get; } = [];

    /// <summary>The texts of procedures' notes and of governance's calls. Their events hold an index into this list.
    /// </summary>
    public List<string> Texts { get; } = [];

    /// <summary>The newest view that any node entered.</summary>
    public StepSeries Views { get; } = new();

    /// <summary>The index of that view's leader; -1 if it is unknown.</summary>
    public StepSeries Leaders { get; } = new();

    /// <summary>The greatest height that a leader published.</summary>
    public StepSeries Proposed { get; } = new();

    /// <summary>The greatest height that any node finalized.</summary>
    public StepSeries Finalized { get; } = new();

    /// <summary>The greatest height that two nodes executed, as a seal needs two receipts.</summary>
    public StepSeries Executed { get; } = new();

    /// <summary>The greatest height whose seal any node finalized.</summary>
    public StepSeries Sealed { get; } = new();

    /// <summary>Each process of an execution node, in the order of their starts. Empty without an upgrade.</summary>
    public List<ExecutedHeights> Executions { get; } = [];

    public StepSeries[] Series => [Views, Leaders, Proposed, Finalized, Executed, Sealed];

    /// <summary>Unpacks a timeline; null if there is none, or if it has a later format.</summary>
    public static RecordedTimeline? Of(byte[]? packed)
    {
        if (packed is not [Version or VersionWithExecutions, ..]) return null;
        using BinaryReader bytes = new(new MemoryStream(packed, 1, packed.Length - 1));
        RecordedTimeline timeline = new() { EndedAt = new SimTime(bytes.Read7BitEncodedInt64()) };
        long at = 0;
        for (int remaining = bytes.Read7BitEncodedInt(); remaining > 0; remaining--)
        {
            at += bytes.Read7BitEncodedInt64();
            timeline.Events.Add(new TimelineEvent(
                new SimTime(at), (TimelineEventKind)bytes.ReadByte(), bytes.Read7BitEncodedInt(),
                bytes.Read7BitEncodedInt64(), unchecked((ulong)bytes.Read7BitEncodedInt64())));
        }

        foreach (StepSeries series in timeline.Series) series.Read(bytes);
        int processes = packed[0] is VersionWithExecutions ? bytes.Read7BitEncodedInt() : 0;
        for (; processes > 0; processes--) timeline.Executions.Add(ExecutedHeights.Read(bytes));
        while (bytes.BaseStream.Position < bytes.BaseStream.Length) timeline.Texts.Add(bytes.ReadString());
        return timeline;
    }

    /// <summary>Encodes a planned pause as an event's value: its milliseconds, and its role in the lowest byte.
    /// </summary>
    public static long Encode(Notice.PausePlanned pause) =>
        (pause.Length.Nanoseconds / SimDuration.NanosecondsPerMillisecond << 8) | (long)pause.Role;

    public static Notice.PausePlanned DecodePause(TimelineEvent entry) =>
        new(Rollout: (int)entry.Block, (Role)(entry.Value & 0xFF), SimDuration.FromMilliseconds(entry.Value >> 8));

    /// <summary>Encodes a live change as an event's value: the setting, and the outcome in the lowest byte.</summary>
    public static long Encode(Notice.ConfigSet set) => ((long)set.Value.Setting << 8) | (long)set.Outcome;

    public static (LiveSetting Setting, ConfigOutcome Outcome) DecodeConfigChange(TimelineEvent entry) =>
        ((LiveSetting)(entry.Value >> 8), (ConfigOutcome)(entry.Value & 0xFF));

    public byte[] Pack()
    {
        using MemoryStream packed = new();
        using BinaryWriter bytes = new(packed);
        bytes.Write(Executions is [] ? Version : VersionWithExecutions);
        bytes.Write7BitEncodedInt64(EndedAt.Nanoseconds);
        bytes.Write7BitEncodedInt(Events.Count);
        SimTime previousAt = SimTime.Zero;
        foreach (TimelineEvent entry in Events)
        {
            bytes.Write7BitEncodedInt64((entry.At - previousAt).Nanoseconds);
            bytes.Write((byte)entry.Kind);
            bytes.Write7BitEncodedInt(entry.Node);
            bytes.Write7BitEncodedInt64(entry.Value);
            bytes.Write7BitEncodedInt64(unchecked((long)entry.Block));
            previousAt = entry.At;
        }

        foreach (StepSeries series in Series) series.Write(bytes);
        if (Executions is not []) bytes.Write7BitEncodedInt(Executions.Count);
        foreach (ExecutedHeights process in Executions) process.Write(bytes);
        foreach (string text in Texts) bytes.Write(text);
        return packed.ToArray();
    }
}
