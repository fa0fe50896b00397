using System.Buffers.Binary;
using System.Text;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Exporting;

/// <summary>Records a run as a Perfetto trace: one track per node, with its views and their events.</summary>
/// <remarks>An arrow links a block's publication to its QC. The format and field numbers are those of Perfetto's
/// TracePacket and TrackEvent.</remarks>
/// <param name="nodes">The indexes of the nodes that get a track.</param>
internal sealed class RunTrace(RunSpec run, IReadOnlyList<int> nodes) : IProbe
{
    // Values of TrackEvent.Type.
    private const int SliceBegin = 1;
    private const int SliceEnd = 2;
    private const int Instant = 3;

    private readonly HashSet<int> trackedNodes = [.. nodes];
    private readonly HashSet<int> nodesWithOpenViewSlice = [];
    private readonly List<(SimTime At, byte[] Packet)> events = [];

    public int EventCount => events.Count;

    public void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        if (!trackedNodes.Contains(node)) return;
        SimTime at = entry.At;
        switch (entry.Notice)
        {
            case Notice.EnteredView entered:
                EndView(node, at);
                nodesWithOpenViewSlice.Add(node);
                AddEvent(at, node, SliceBegin, $"view {entered.View}");
                break;
            case Notice.Stopped:
                EndView(node, at);
                AddEvent(at, node, Instant, "stops");
                break;
            case Notice.Started { IsRestart: true }:
                AddEvent(at, node, Instant, "restarts");
                break;
            case Notice.Built { Wait.Nanoseconds: > 0 } built:
                AddEvent(at - built.Wait, node, SliceBegin, "waits to build");
                AddEvent(at, node, SliceEnd);
                break;
            case Notice.Published published:
                if (published.Ready < at)
                {
                    AddEvent(published.Ready, node, SliceBegin, "publication delay");
                    AddEvent(at, node, SliceEnd);
                }

                AddEvent(at, node, Instant, $"publishes block {published.Block.Height}", published.Block.Id.Value);
                break;
            case Notice.Voted voted:
                AddEvent(at, node, Instant, $"votes in view {voted.Vote.View}");
                break;
            case Notice.TimedOut timedOut:
                AddEvent(at, node, Instant, $"times out in view {timedOut.Timeout.View}");
                break;
            case Notice.QcAssembled assembled:
                AddEvent(at, node, Instant, $"builds the QC of view {assembled.Qc.View}", assembled.Qc.BlockId.Value);
                break;
            case Notice.TcAssembled assembled:
                AddEvent(at, node, Instant, $"builds the TC of view {assembled.Tc.View}");
                break;
            case Notice.Finalized finalized:
                AddEvent(at, node, Instant, $"finalizes block {finalized.Block.Height}");
                break;
            case Notice.Executed executed:
                AddEvent(at, node, Instant, $"executed block {executed.Result.Height}");
                break;
        }
    }

    public void End(SimTime at)
    {
        foreach (int node in nodes) EndView(node, at);
    }

    public void Write(Stream stream)
    {
        foreach (int node in nodes)
        {
            Message track = new();
            track.AddVarint(Field.DescriptorUuid, UuidOf(node));
            track.AddString(
                Field.DescriptorName, $"{run.Nodes[node].Name}, {run.Nodes[node].Role.ToString().ToLowerInvariant()}");
            Message packet = new();
            packet.AddBytes(Field.PacketTrackDescriptor, track.ToArray());
            Write(stream, packet.ToArray());
        }

        foreach ((_, byte[] packet) in events.OrderBy(entry => entry.At)) Write(stream, packet);
    }

    private static void Write(Stream stream, byte[] packet)
    {
        Message trace = new();
        trace.AddBytes(Field.TracePacket, packet);
        stream.Write(trace.ToArray());
    }

    private void EndView(int node, SimTime at)
    {
        if (nodesWithOpenViewSlice.Remove(node)) AddEvent(at, node, SliceEnd);
    }

    /// <summary>Adds an event to a node's track. Perfetto draws an arrow between events with the same arrow
    /// ID.</summary>
    private void AddEvent(SimTime at, int node, ulong type, string? name = null, ulong? arrowId = null)
    {
        Message trackEvent = new();
        trackEvent.AddVarint(Field.EventType, type);
        trackEvent.AddVarint(Field.EventTrackUuid, UuidOf(node));
        if (name is not null) trackEvent.AddString(Field.EventName, name);
        if (arrowId is { } arrow) trackEvent.AddFixed64(Field.EventFlowIds, arrow);
        Message packet = new();
        packet.AddVarint(Field.PacketTimestamp, (ulong)(at - SimTime.Zero).Nanoseconds);
        packet.AddVarint(Field.PacketSequenceId, 1);
        packet.AddBytes(Field.PacketTrackEvent, trackEvent.ToArray());
        events.Add((at, packet.ToArray()));
    }

    /// <summary>A node's track UUID: its index plus one, as Perfetto reserves 0.</summary>
    private static ulong UuidOf(int node) => (ulong)node + 1;

    /// <summary>Field numbers of Perfetto's messages Trace, TracePacket, TrackDescriptor and TrackEvent.</summary>
    private static class Field
    {
        public const int TracePacket = 1;
        public const int PacketTimestamp = 8, PacketSequenceId = 10, PacketTrackEvent = 11, PacketTrackDescriptor = 60;
        public const int DescriptorUuid = 1, DescriptorName = 2;
        public const int EventType = 9, EventTrackUuid = 11, EventName = 23, EventFlowIds = 47;
    }

    /// <summary>A protobuf message builder. Each field starts with a tag: its number, shifted left by three bits, and
    /// its wire type (0 varint, 1 fixed 64 bits, 2 length-delimited).</summary>
    private sealed class Message
    {
        private readonly MemoryStream bytes = new();

        public byte[] ToArray() => bytes.ToArray();

        public void AddVarint(int field, ulong value)
        {
            WriteVarint((ulong)field << 3);
            WriteVarint(value);
        }

        public void AddFixed64(int field, ulong value)
        {
            WriteVarint((ulong)field << 3 | 1);
            Span<byte> buffer = stackalloc byte[8];
            BinaryPrimitives.WriteUInt64LittleEndian(buffer, value);
            bytes.Write(buffer);
        }

        public void AddString(int field, string text) => AddBytes(field, Encoding.UTF8.GetBytes(text));

        public void AddBytes(int field, byte[] content)
        {
            WriteVarint((ulong)field << 3 | 2);
            WriteVarint((ulong)content.Length);
            bytes.Write(content);
        }

        private void WriteVarint(ulong value)
        {
            while (value >= 0x80)
            {
                bytes.WriteByte((byte)(value & 0x7f | 0x80));
                value >>= 7;
            }

            bytes.WriteByte((byte)value);
        }
    }
}
