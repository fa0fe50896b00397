using System.Text;

namespace FlowSim.Scenarios.Format;

/// <summary>Decodes the protocol state's key-value store: a MessagePack map from field names to values (flow-go
/// state/protocol/protocol_state/kvstore).</summary>
/// <remarks>Each protocol version may add fields, so values of every MessagePack type are skipped.</remarks>
internal ref struct KvStoreData(ReadOnlySpan<byte> data)
{
    private const byte Nil = 0xc0;

    private ReadOnlySpan<byte> rest = data;

    /// <summary>The fields that hold a non-negative integer.</summary>
    /// <exception cref="FormatException">The data is not one complete map with text keys.</exception>
    public static Dictionary<string, ulong> ReadIntegers(ReadOnlySpan<byte> data)
    {
        KvStoreData reader = new(data);
        Dictionary<string, ulong> fields = [];
        for (long entriesLeft = reader.ReadMapLength(); entriesLeft > 0; entriesLeft--)
        {
            string key = reader.ReadKey();
            if (reader.ReadValue() is { } number) fields[key] = number;
        }

        return reader.rest.IsEmpty ? fields : throw new FormatException("there are bytes after its end");
    }

    /// <summary>The encoded value of a field; empty if the field is missing or nil.</summary>
    /// <exception cref="FormatException">The data is not a map with text keys.</exception>
    public static ReadOnlySpan<byte> FindField(ReadOnlySpan<byte> data, string name)
    {
        KvStoreData reader = new(data);
        for (long entriesLeft = reader.ReadMapLength(); entriesLeft > 0; entriesLeft--)
        {
            bool isWanted = reader.ReadKey() == name;
            ReadOnlySpan<byte> value = reader.rest;
            reader.ReadValue();
            if (isWanted) return value is [Nil, ..] ? [] : value[..^reader.rest.Length];
        }

        return [];
    }

    private long ReadMapLength() => Take(1)[0] switch
    {
        >= 0x80 and <= 0x8f and var code => code & 0x0f, // fixmap
        0xde => ReadLength(bytes: 2), // map 16
        0xdf => ReadLength(bytes: 4), // map 32
        _ => throw new FormatException("it is not a map"),
    };

    private string ReadKey()
    {
        byte code = Take(1)[0];
        long length = code switch
        {
            >= 0xa0 and <= 0xbf => code & 0x1f, // fixstr
            >= 0xd9 and <= 0xdb => ReadLength(1 << (code - 0xd9)), // str 8 to 32
            _ => throw new FormatException("a key is not text"),
        };
        return Encoding.UTF8.GetString(Take(length));
    }

    /// <summary>Consumes a value; null unless it is a non-negative integer.</summary>
    private ulong? ReadValue()
    {
        byte code = Take(1)[0];
        if (code <= 0x7f) return code; // positive fixint
        if (code is >= 0xcc and <= 0xcf) return ReadUnsigned(1 << (code - 0xcc)); // uint 8 to 64
        if (code is >= 0xd0 and <= 0xd3) // int 8 to 64
        {
            bool isNegative = rest is [>= 0x80, ..];
            ulong number = ReadUnsigned(1 << (code - 0xd0));
            return isNegative ? null : number;
        }

        // A counter instead of recursion, so that deep nesting cannot overflow the stack.
        for (long pending = Skip(code); pending > 0; pending--) pending += Skip(Take(1)[0]);
        return null;
    }

    /// <summary>Skips the payload that follows a type code.</summary>
    /// <returns>The number of values nested in it.</returns>
    private long Skip(byte code)
    {
        (long bytes, long values) = code switch
        {
            <= 0x7f or >= 0xe0 or Nil or 0xc2 or 0xc3 => (0L, 0L), // fixint, nil, false and true
            <= 0x8f => (0, 2 * (code & 0x0f)), // fixmap
            <= 0x9f => (0, code & 0x0f), // fixarray
            <= 0xbf => (code & 0x1f, 0), // fixstr
            0xc1 => throw new FormatException("it has the unused type code 0xc1"),
            <= 0xc6 => (ReadLength(1 << (code - 0xc4)), 0), // bin
            <= 0xc9 => (ReadLength(1 << (code - 0xc7)) + 1, 0), // ext
            <= 0xcb => (4 << (code - 0xca), 0), // float
            <= 0xd3 => (1 << (code & 3), 0), // uint and int
            <= 0xd8 => ((1 << (code - 0xd4)) + 1, 0), // fixext
            <= 0xdb => (ReadLength(1 << (code - 0xd9)), 0), // str
            <= 0xdd => (0, ReadLength(2 << (code - 0xdc))), // array
            _ => (0, 2 * ReadLength(2 << (code - 0xde))), // map
        };
        Take(bytes);
        return values;
    }

    private long ReadLength(int bytes) => (long)ReadUnsigned(bytes);

    private ulong ReadUnsigned(int bytes)
    {
        ulong number = 0;
        foreach (byte part in Take(bytes)) number = number << 8 | part;
        return number;
    }

    private ReadOnlySpan<byte> Take(long bytes)
    {
        if (bytes > rest.Length) throw new FormatException("it is truncated");
        ReadOnlySpan<byte> taken = rest[..(int)bytes];
        rest = rest[(int)bytes..];
        return taken;
    }
}
