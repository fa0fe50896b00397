using System.Buffers;
using System.IO.Compression;
using System.Text;
using System.Text.Unicode;
using System.Threading;

namespace FlowSim.Scenarios.Fitting;

/// <summary>A file of measurements of any size, read once from start to end as UTF-8. It may be a pipe.</summary>
internal sealed class DataFile : IDisposable
{
    /// <summary>The most bytes in one line or one JSON value; longer ones would have to be held in memory.</summary>
    public const int LongestToken = 16 * 1024 * 1024;

    private const int Block = 64 * 1024;

    private static readonly SearchValues<char> Controls = SearchValues.Create(
        [.. Enumerable.Range(0, 32).Select(code => (char)code).Except("\t\n\r\e\a")]);

    private readonly Stream source;

    /// <summary>Detects a stream's compression and encoding.</summary>
    /// <param name="name">The file's name in messages.</param>
    /// <param name="bytes">UTF-8, UTF-16 with a byte-order mark or a console's code page, optionally in gzip.</param>
    /// <exception cref="ScenarioException">It is not text.</exception>
    public DataFile(string name, Stream bytes, CancellationToken cancel = default)
    {
        Name = name;
        source = bytes;
        Peeked start = new(bytes, cancel);
        if (start.Head.Span is [0x1F, 0x8B, ..])
            start = new Peeked(new GZipStream(start, CompressionMode.Decompress), cancel);
        (Encoding? encoding, int mark) = start.Head.Span switch
        {
            [0xEF, 0xBB, 0xBF, ..] => (null, 3),
            [0xFF, 0xFE, ..] => (Encoding.Unicode, 2),
            [0xFE, 0xFF, ..] => (Encoding.BigEndianUnicode, 2),
            // Windows consoles write their own code page. Latin-1 suffices, as only ASCII is parsed from such files.
            var head => (IsUtf8(head) ? null : Encoding.Latin1, 0),
        };
        start.Head = start.Head[mark..];
        if (encoding is not null)
            start = new Peeked(Encoding.CreateTranscodingStream(start, encoding, Encoding.UTF8), cancel);
        Head = Encoding.UTF8.GetString(start.Head.Span);
        Bytes = start;
        if (Head.AsSpan().TrimEnd('\0').ContainsAny(Controls))
            throw new ScenarioException($"{name}: this is not a text file; export the data as JSON, CSV or plain text");
    }

    public string Name { get; }

    /// <summary>The first 64 KiB, which identify the format.</summary>
    public string Head { get; }

    public Stream Bytes { get; }

    /// <summary>Whether the last line that <see cref="Lines"/> returned has no line break.</summary>
    public bool EndsWithinLine { get; private set; }

    public IEnumerable<string> Lines()
    {
        using StreamReader reader = new(Bytes, Encoding.UTF8, detectEncodingFromByteOrderMarks: false, Block);
        char[] block = new char[Block];
        StringBuilder line = new();
        bool followsReturn = false;
        for (int read = reader.Read(block); read > 0; read = reader.Read(block))
        {
            for (int at = 0; at < read;)
            {
                int length = block.AsSpan(at, read - at).IndexOfAny('\r', '\n');
                line.Append(block, at, length < 0 ? read - at : length);
                if (line.Length > LongestToken) throw TooLong();
                if (length < 0) break;
                at += length + 1;
                bool isPair = followsReturn && line.Length == 0 && block[at - 1] == '\n';
                followsReturn = block[at - 1] == '\r';
                if (!isPair) yield return line.ToString();
                line.Clear();
            }
        }

        EndsWithinLine = line.Length > 0;
        if (EndsWithinLine) yield return line.ToString();
    }

    public ScenarioException TooLong() => new($"{Name}: a line or value is longer than 16 MiB; check the export");

    public void Dispose() => source.Dispose();

    private static bool IsUtf8(ReadOnlySpan<byte> head) =>
        Utf8.ToUtf16(head, new char[head.Length], out _, out _, replaceInvalidSequences: false, isFinalBlock: false)
            != OperationStatus.InvalidData;

    /// <summary>A stream whose first bytes can be inspected before they are read.</summary>
    private sealed class Peeked : Stream
    {
        private readonly Stream rest;
        private readonly CancellationToken cancel;

        public Peeked(Stream stream, CancellationToken cancel)
        {
            (rest, this.cancel) = (stream, cancel);
            byte[] head = new byte[Block];
            Head = head.AsMemory(0, stream.ReadAtLeast(head, Block, throwOnEndOfStream: false));
        }

        public ReadOnlyMemory<byte> Head { get; set; }

        public override bool CanRead => true;

        public override bool CanSeek => false;

        public override bool CanWrite => false;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

        public override int Read(Span<byte> buffer)
        {
            cancel.ThrowIfCancellationRequested();
            if (Head.IsEmpty) return rest.Read(buffer);
            int length = Math.Min(Head.Length, buffer.Length);
            Head.Span[..length].CopyTo(buffer);
            Head = Head[length..];
            return length;
        }

        public override void Flush() => throw new NotSupportedException();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
    }
}
