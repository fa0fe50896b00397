using System.IO.Compression;
using System.Text;
using System.Threading;

namespace FlowSim.Scenarios.Calibration;

/// <summary>A file of measurements of any size, read once from start to end. It may be a pipe.</summary>
/// <remarks>Invalid bytes are tolerated: Windows consoles write their own code page, and only ASCII is parsed.
/// </remarks>
internal sealed class DataFile
{
    private const int HeadBytes = 64 * 1024;

    private readonly PeekableStream bytes;
    private readonly Encoding encoding;

    /// <summary>Opens a stream of text, which may be in gzip.</summary>
    /// <exception cref="ScenarioException">It is not text.</exception>
    public DataFile(string name, Stream source, CancellationToken cancel = default)
    {
        bytes = new PeekableStream(source, cancel);
        bool isGzip = bytes.Head.Span is [0x1F, 0x8B, ..];
        if (isGzip)
            bytes = new PeekableStream(new GZipStream(bytes, CompressionMode.Decompress), cancel);
        using StreamReader head = new(new MemoryStream(bytes.Head.ToArray()));
        (Name, Head, encoding) = (name, head.ReadToEnd(), head.CurrentEncoding);
        // A crash can leave NULs at the end of a log.
        if (Head.TrimEnd('\0').Contains('\0'))
            throw new ScenarioException($"{name}: this is not a text file; export the data as JSON, CSV or plain text, "
                + "in UTF-8");
    }

    public string Name { get; }

    /// <summary>The first 64 KiB, which identify the format.</summary>
    public string Head { get; }

    /// <summary>The text as UTF-8, which the JSON reader needs.</summary>
    public Stream Utf8 => field ??= Encoding.CreateTranscodingStream(bytes, encoding, Encoding.UTF8);

    /// <summary>Whether the last line that <see cref="Lines"/> returned has no line break.</summary>
    public bool EndsWithinLine { get; private set; }

    public IEnumerable<string> Lines()
    {
        using StreamReader reader = new(bytes, bufferSize: HeadBytes);
        while (reader.ReadLine() is { } line)
        {
            EndsWithinLine = reader.EndOfStream && !bytes.EndsInLineBreak;
            yield return line;
        }
    }

    /// <summary>A stream whose first bytes can be inspected before they are read, and its last ones after.</summary>
    private sealed class PeekableStream : Stream
    {
        private readonly Stream source;
        private readonly CancellationToken cancel;

        public PeekableStream(Stream stream, CancellationToken cancel)
        {
            (source, this.cancel) = (stream, cancel);
            byte[] head = new byte[HeadBytes];
            Head = head.AsMemory(0, stream.ReadAtLeast(head, HeadBytes, throwOnEndOfStream: false));
        }

        /// <summary>The part of the first bytes that has not been read yet.</summary>
        public ReadOnlyMemory<byte> Head { get; private set; }

        public bool EndsInLineBreak { get; private set; }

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
            int length = Head.IsEmpty ? source.Read(buffer) : ReadHead(buffer);
            // In UTF-16, a zero byte follows the line break.
            if (buffer[..length].TrimEnd((byte)0) is [.., var last]) EndsInLineBreak = (char)last is '\n' or '\r';
            return length;
        }

        private int ReadHead(Span<byte> buffer)
        {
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
