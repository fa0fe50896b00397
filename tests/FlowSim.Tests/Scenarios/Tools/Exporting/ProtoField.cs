using System.Text;

namespace FlowSim.Tests.Exporting;

/// <summary>A field of a message of protocol buffers, read without knowing the message.</summary>
/// <param name="Number">Its number.</param>
/// <param name="Value">What it holds, if that is a number.</param>
/// <param name="Bytes">What it holds otherwise.</param>
public sealed record ProtoField(int Number, ulong Value, byte[] Bytes)
{
    public string Text => Encoding.UTF8.GetString(Bytes);

    /// <summary>The fields of a message.</summary>
    public static ProtoField[] Of(byte[] message)
    {
        List<ProtoField> fields = [];
        int at = 0;
        while (at < message.Length)
        {
            ulong tag = Varint(message, ref at);
            (ulong value, byte[] bytes) = (0UL, Array.Empty<byte>());
            switch (tag & 7)
            {
                case 0:
                    value = Varint(message, ref at);
                    break;
                case 1:
                    value = BitConverter.ToUInt64(message, at);
                    at += 8;
                    break;
                case 2:
                    int length = (int)Varint(message, ref at);
                    bytes = message[at..(at + length)];
                    at += length;
                    break;
                default:
                    throw new InvalidDataException($"a field of kind {tag & 7}");
            }

            fields.Add(new ProtoField((int)(tag >> 3), value, bytes));
        }

        return [.. fields];
    }

    private static ulong Varint(byte[] message, ref int at)
    {
        ulong value = 0;
        for (int shift = 0; ; shift += 7)
        {
            byte next = message[at++];
            value |= (ulong)(next & 0x7f) << shift;
            if (next < 0x80) return value;
        }
    }
}
