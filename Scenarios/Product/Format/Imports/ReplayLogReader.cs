using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Format;

/// <summary>Counts the chunks whose results a release changed, in the output of flow-go's <c>util
/// verify-execution-result</c>, which replays sealed blocks. Each block has some user chunks, and then one system
/// chunk.</summary>
/// <remarks>The messages are in engine/verification/verifier/verifiers.go. Workers interleave their blocks, and each
/// logs a block's chunks in order. A matching system chunk is recognized only by being the last of its block.</remarks>
internal sealed class ReplayLogReader
{
    /// <summary>How much of a line is read. The rest lists registers or events.</summary>
    private const int MaxLineLength = 2_048;

    private const string WholeLogAdvice = "give the log unfiltered and unwrapped, as '2> FILE' saves it";

    private readonly string name;
    private readonly Dictionary<long, Block> blocks = [];
    private readonly ReplayCrashes crashes;
    private int line = 1;
    private long mismatchesSinceSummary;
    private ReplayLog? fromDigest;

    /// <summary>
    /// The error for a truncated chunk line. It is thrown only if more follow, as a log may end mid-line.
    /// </summary>
    private ScenarioException? truncatedLine;

    /// <summary>The first reason to refuse the log. The rest is still searched for crashes, which matter more.
    /// </summary>
    private ScenarioException? refusal;

    private ReplayLogReader(string name) => (this.name, crashes) = (name, new ReplayCrashes(name));

    private bool HasVerifiedBlock => blocks.Values.Any(block => block is { IsDone: true, IsSystemChanged: not null });

    /// <summary>Reads a log of any length, or its <see cref="ReplayLog.Digest"/>.</summary>
    /// <exception cref="ScenarioException">It is no such log, its counts would be biased, or the release crashed.
    /// </exception>
    public static ReplayLog Read(Stream log, string name)
    {
        ReplayLogReader reader = new(name);
        using StreamReader text = new(log, leaveOpen: true);
        reader.ReadLines(text);
        if ((reader.crashes.Refusal ?? reader.refusal) is { } refused) throw refused;
        Block[] inOrder = [.. reader.blocks.OrderBy(block => block.Key).Select(block => block.Value)];
        if (reader.fromDigest is { } known && inOrder.Length == 0) return known;
        if (reader.fromDigest is not null || !reader.HasVerifiedBlock)
            throw new ScenarioException($"{name}: no block was verified to its end in this file; save the standard "
                + "error of 'util verify-execution-result' at its default --loglevel, unfiltered and uncompressed");
        return new ReplayLog(
            ChangedChunks.Of(inOrder.Select(block => block.IsSystemChanged).OfType<bool>()
                .Select(isChanged => (isChanged ? 1 : 0, 1))),
            ChangedChunks.Of(inOrder.Select(block => (block.ChangedUserChunks, block.UserChunks))));
    }

    /// <summary>The number after a label; null if there is none.</summary>
    /// <param name="end">What must follow, to show that the number is complete.</param>
    internal static long? NumberAfter(ReadOnlySpan<char> text, string label, string end = "")
    {
        int at = text.IndexOf(label, StringComparison.Ordinal);
        if (at < 0) return null;
        text = text[(at + label.Length)..];
        int digits = text.IndexOfAnyExceptInRange('0', '9');
        if (digits < 0) digits = text.Length;
        return text[digits..].StartsWith(end, StringComparison.Ordinal)
            && long.TryParse(text[..digits], CultureInfo.InvariantCulture, out long number) ? number : null;
    }

    internal static bool Contains(ReadOnlySpan<char> text, string part) =>
        text.Contains(part, StringComparison.Ordinal);

    /// <summary>Splits the text into lines, without a terminal's colour codes.</summary>
    private void ReadLines(StreamReader text)
    {
        (char[] buffer, char[] lineBuffer) = (new char[1 << 14], new char[MaxLineLength]);
        (int length, bool isInEscapeCode) = (0, false);
        for (int read = text.Read(buffer); read > 0; read = text.Read(buffer))
        {
            foreach (char character in buffer.AsSpan(0, read))
            {
                if (character is '\n' or '\r')
                {
                    ReadLine(lineBuffer.AsSpan(0, length));
                    (length, isInEscapeCode) = (0, false);
                    if (character is '\n') line++;
                }
                else if (isInEscapeCode || character is '\e')
                {
                    isInEscapeCode = !char.IsAsciiLetter(character);
                }
                else if (length < MaxLineLength)
                {
                    lineBuffer[length++] = character < 128 ? character : Keyboard.ToAscii(character);
                }
            }
        }

        ReadLine(lineBuffer.AsSpan(0, length));
    }

    private void ReadLine(ReadOnlySpan<char> text)
    {
        int errorStart = text.IndexOf(" error=", StringComparison.Ordinal);
        ReadOnlySpan<char> message = errorStart < 0 ? text : text[..errorStart];
        crashes.ReadLine(message, text[message.Length..], line);
        try
        {
            if (refusal is null) Interpret(message, text);
        }
        catch (ScenarioException refused)
        {
            refusal = refused;
        }
    }

    private void Interpret(ReadOnlySpan<char> message, ReadOnlySpan<char> text)
    {
        if (Contains(message, "verified chunk (")) CountChunk(message, isChanged: false, isSystem: false);
        else if (Contains(message, "could not verify chunk (")) CountChunk(message, isChanged: true, isSystem: false);
        else if (Contains(message, "could not verify system chunk ("))
            CountChunk(message, isChanged: true, isSystem: true);
        else if (Contains(message, "error encountered") || (Contains(message, "could not verify ")
            && Contains(text, "could not verify height"))) throw Error(AbortReason(text));
        else if (NumberAfter(message, "verifying height height=") is { } begun) BeginBlock(begun);
        else if (NumberAfter(message, "verified height successfully height=") is { } ended) EndBlock(ended);
        else if (Contains(message, "execution result not found") && NumberAfter(text, " height=") is { } skipped)
            DropUnfinished(skipped);
        else if (Contains(message, "matching chunks: ")) CheckSummary(message);
        else if (text.StartsWith("flowsim-replay/", StringComparison.Ordinal))
            fromDigest = ParseDigest(text.ToString());
    }

    /// <summary>Why the replay ended at a block. Executing a chunk never ends it, unless a flag says so.</summary>
    private string AbortReason(ReadOnlySpan<char> text)
    {
        if (Contains(text, "could not verify chunk ("))
        {
            return "the replay stopped at its first mismatch, so it measures no share; repeat it without "
                + "--stop_on_mismatch";
        }

        string block = (NumberAfter(text, " height=") ?? NumberAfter(text, "verify height ")) is { } height
            ? Invariant($"block {height}")
            : "a block";
        const string Again = "repeat 'util verify-execution-result'";
        string orCut = HasVerifiedBlock ? ", or cut the log before this line" : "";
        if (!Contains(text, "not found"))
            return $"the replay could not read the node's data for {block}; check that copy and {Again}{orCut}";
        return Contains(text, "chunk data pack")
            ? $"the chunk data of {block} is pruned or missing, which says nothing about the release; {Again} on "
                + $"newer blocks, with a smaller --lastk or with --from_to{orCut}"
            : $"the node's data lacks {block}, which says nothing about the release; {Again} on blocks that it has, "
                + $"with --lastk or --from_to{orCut}";
    }

    private void BeginBlock(long height)
    {
        DropUnfinished(height);
        blocks.TryAdd(height, new Block { NextIndex = 0 });
    }

    /// <summary>Forgets an unfinished block, which a resumed replay verifies again.</summary>
    private void DropUnfinished(long height)
    {
        if (blocks.GetValueOrDefault(height) is { IsDone: false }) blocks.Remove(height);
    }

    private void CountChunk(ReadOnlySpan<char> message, bool isChanged, bool isSystem)
    {
        if (truncatedLine is not null) throw truncatedLine;
        if ((NumberAfter(message, "(index: "), NumberAfter(message, ") at block ", " (")) is not ({ } index,
            { } height))
        {
            truncatedLine = Error($"this line is incomplete; {WholeLogAdvice}");
            return;
        }

        if (!blocks.TryGetValue(height, out Block? block)) blocks[height] = block = new Block();
        if (block.IsDone || index < block.NextIndex)
            throw Error(Invariant($"block {height} is verified a second time; keep one replay of each block"));
        if (index > block.NextIndex) throw MissingChunkError(height);
        // Another chunk follows the matching one, so that was a user chunk.
        if (block.LastChunkMatched) block.UserChunks++;
        (block.NextIndex, block.LastChunkMatched) = (index + 1, !isChanged);
        if (!isChanged) return;
        mismatchesSinceSummary++;
        if (isSystem) block.IsSystemChanged = true;
        else (block.UserChunks, block.ChangedUserChunks) = (block.UserChunks + 1, block.ChangedUserChunks + 1);
    }

    private void EndBlock(long height)
    {
        if (truncatedLine is not null) throw truncatedLine;
        if (!blocks.TryGetValue(height, out Block? block)) return;
        if (block.LastChunkMatched) block.IsSystemChanged = false;
        if (block.IsSystemChanged is null) throw MissingChunkError(height);
        block.IsDone = true;
    }

    /// <summary>Checks a summary, such as "matching chunks: 98/100.", against the mismatches listed above it.</summary>
    private void CheckSummary(ReadOnlySpan<char> message)
    {
        message = message[message.IndexOf("matching chunks: ", StringComparison.Ordinal)..];
        long? matching = NumberAfter(message, ": "), total = NumberAfter(message, "/", end: ".");
        if (total - matching is { } counted && counted > mismatchesSinceSummary)
            throw Error(Invariant(
                $"the summary counts {counted} mismatched chunks, but only {mismatchesSinceSummary} are listed ")
                + $"above it; {WholeLogAdvice}");
        mismatchesSinceSummary = 0;
    }

    /// <summary>Parses a digest: four counts of the system chunks, then four of the user chunks.</summary>
    private ReplayLog ParseDigest(string text)
    {
        long[] numbers = [.. text.TrimEnd().Split(' ').Skip(1).Select(word =>
            int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : -1L)];
        bool isExpected =
            text.StartsWith(ReplayLog.DigestPrefix, StringComparison.Ordinal) && numbers.Length == 8
                && fromDigest is null;
        if (isExpected && ReadCounts(from: 0) is { Total: > 0 } system && ReadCounts(from: 4) is { } user)
            return new ReplayLog(system, user);
        throw Error("these counts are damaged or from a newer FlowSim; give the replay's own log");

        ChangedChunks? ReadCounts(int from)
        {
            ChangedChunks chunks = new(numbers[from], numbers[from + 1], numbers[from + 2], numbers[from + 3]);
            bool isValid = chunks is { Changed: >= 0, Low: >= 0, High: > 0 and <= StudyFormat.OneInMillionths }
                && chunks.Changed <= chunks.Total && chunks.Low <= chunks.High;
            return isValid ? chunks : null;
        }
    }

    private ScenarioException MissingChunkError(long height) =>
        Error(Invariant($"a chunk of block {height} is missing; {WholeLogAdvice}") + ", at the default --loglevel");

    private ScenarioException Error(string message) => new SourcePosition(name, line, 1).Error(message);

    private sealed class Block
    {
        /// <summary>The index of the next chunk; null if the log begins within the block.</summary>
        public long? NextIndex { get; set; }

        public int UserChunks { get; set; }

        public int ChangedUserChunks { get; set; }

        /// <summary>Whether the latest chunk matched. Its kind is known only from the block's next line.</summary>
        public bool LastChunkMatched { get; set; }

        /// <summary>Whether the system chunk's result changed; null until that is known.</summary>
        public bool? IsSystemChanged { get; set; }

        public bool IsDone { get; set; }
    }
}
