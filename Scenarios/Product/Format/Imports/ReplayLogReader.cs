using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Format;

/// <summary>Counts the chunks in the output of flow-go's <c>util verify-execution-result</c>.</summary>
/// <remarks>The messages are in engine/verification/verifier/verifiers.go. Workers interleave their blocks, and each
/// logs a block's chunks in order. A matching system chunk is recognized only by being the last of its block.</remarks>
internal sealed class ReplayLogReader
{
    /// <summary>How much of a line is read. The rest lists registers or events.</summary>
    private const int Longest = 2_048;

    private const string Whole = "give the log unfiltered and unwrapped, as '2> FILE' saves it";

    private readonly string name;
    private readonly Dictionary<long, Block> blocks = [];
    private readonly ReplayCrashes crashes;
    private int line = 1;
    private long mismatches;
    private ReplayLog? digested;

    /// <summary>A chunk's line that is cut short, which only the last one may be.</summary>
    private ScenarioException? cut;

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
        Block[] all = [.. reader.blocks.OrderBy(block => block.Key).Select(block => block.Value)];
        if (reader.digested is { } known && all.Length == 0) return known;
        if (reader.digested is not null || !reader.HasVerifiedBlock)
            throw new ScenarioException($"{name}: no block was verified to its end in this file; save the standard "
                + "error of 'util verify-execution-result' at its default --loglevel, unfiltered and uncompressed");
        return new ReplayLog(
            ChangedChunks.Of(all.Select(block => block.IsSystemChanged).OfType<bool>().Select(so => (so ? 1 : 0, 1))),
            ChangedChunks.Of(all.Select(block => (block.Changed, block.Users))));
    }

    /// <summary>The number after a label; null if there is none.</summary>
    /// <param name="end">What must follow, to show that the number is complete.</param>
    internal static long? After(ReadOnlySpan<char> text, string label, string end = "")
    {
        int at = text.IndexOf(label, StringComparison.Ordinal);
        if (at < 0) return null;
        text = text[(at + label.Length)..];
        int digits = text.IndexOfAnyExceptInRange('0', '9') is >= 0 and var other ? other : text.Length;
        return text[digits..].StartsWith(end, StringComparison.Ordinal)
            && long.TryParse(text[..digits], CultureInfo.InvariantCulture, out long number) ? number : null;
    }

    internal static bool Has(ReadOnlySpan<char> text, string part) => text.Contains(part, StringComparison.Ordinal);

    /// <summary>Splits the text into lines, without a terminal's colour codes.</summary>
    private void ReadLines(StreamReader text)
    {
        (char[] part, char[] kept) = (new char[1 << 14], new char[Longest]);
        (int length, bool isCode) = (0, false);
        for (int read = text.Read(part); read > 0; read = text.Read(part))
        {
            foreach (char sign in part.AsSpan(0, read))
            {
                if (sign is '\n' or '\r')
                {
                    Take(kept.AsSpan(0, length));
                    (length, isCode) = (0, false);
                    if (sign is '\n') line++;
                }
                else if (isCode || sign is '\e')
                {
                    isCode = !char.IsAsciiLetter(sign);
                }
                else if (length < Longest)
                {
                    kept[length++] = sign < 128 ? sign : Keyboard.Plain(sign);
                }
            }
        }

        Take(kept.AsSpan(0, length));
    }

    private void Take(ReadOnlySpan<char> text)
    {
        int error = text.IndexOf(" error=", StringComparison.Ordinal);
        ReadOnlySpan<char> message = error < 0 ? text : text[..error];
        crashes.Take(message, text[message.Length..], line);
        try
        {
            if (refusal is null) Count(message, text);
        }
        catch (ScenarioException refused)
        {
            refusal = refused;
        }
    }

    private void Count(ReadOnlySpan<char> message, ReadOnlySpan<char> text)
    {
        if (Has(message, "verified chunk (")) Chunk(message, isChanged: false, isSystem: false);
        else if (Has(message, "could not verify chunk (")) Chunk(message, isChanged: true, isSystem: false);
        else if (Has(message, "could not verify system chunk (")) Chunk(message, isChanged: true, isSystem: true);
        else if (Has(message, "error encountered") || (Has(message, "could not verify ")
            && Has(text, "could not verify height"))) throw Error(Aborted(text));
        else if (After(message, "verifying height height=") is { } begun) Begin(begun);
        else if (After(message, "verified height successfully height=") is { } ended) End(ended);
        else if (Has(message, "execution result not found") && After(text, " height=") is { } skipped) Drop(skipped);
        else if (Has(message, "matching chunks: ")) Summary(message);
        else if (text.StartsWith("flowsim-replay/", StringComparison.Ordinal)) digested = Digested(text.ToString());
    }

    /// <summary>Why the replay ended at a block. Executing a chunk never ends it, unless a flag says so.</summary>
    private string Aborted(ReadOnlySpan<char> text)
    {
        if (Has(text, "could not verify chunk ("))
        {
            return "the replay stopped at its first mismatch, so it measures no share; repeat it without "
                + "--stop_on_mismatch";
        }

        string block = (After(text, " height=") ?? After(text, "verify height ")) is { } height
            ? Invariant($"block {height}")
            : "a block";
        const string Again = "repeat 'util verify-execution-result'";
        string orCut = HasVerifiedBlock ? ", or cut the log before this line" : "";
        if (!Has(text, "not found"))
            return $"the replay could not read the node's data for {block}; check that copy and {Again}{orCut}";
        return Has(text, "chunk data pack")
            ? $"the chunk data of {block} is pruned or missing, which says nothing about the release; {Again} on "
                + $"newer blocks, with a smaller --lastk or with --from_to{orCut}"
            : $"the node's data lacks {block}, which says nothing about the release; {Again} on blocks that it has, "
                + $"with --lastk or --from_to{orCut}";
    }

    private void Begin(long height)
    {
        Drop(height);
        blocks.TryAdd(height, new Block { Next = 0 });
    }

    /// <summary>Forgets an unfinished block, which a resumed replay verifies again.</summary>
    private void Drop(long height)
    {
        if (blocks.GetValueOrDefault(height) is { IsDone: false }) blocks.Remove(height);
    }

    private void Chunk(ReadOnlySpan<char> message, bool isChanged, bool isSystem)
    {
        if (cut is not null) throw cut;
        if ((After(message, "(index: "), After(message, ") at block ", " (")) is not ({ } index, { } height))
        {
            cut = Error($"this line is incomplete; {Whole}");
            return;
        }

        if (!blocks.TryGetValue(height, out Block? block)) blocks[height] = block = new Block();
        if (block.IsDone || index < block.Next)
            throw Error(Invariant($"block {height} is verified a second time; keep one replay of each block"));
        if (index > block.Next) throw Missing(height);
        if (block.HasOpenMatch) block.Users++;
        (block.Next, block.HasOpenMatch) = (index + 1, !isChanged);
        if (!isChanged) return;
        mismatches++;
        if (isSystem) block.IsSystemChanged = true;
        else (block.Users, block.Changed) = (block.Users + 1, block.Changed + 1);
    }

    private void End(long height)
    {
        if (cut is not null) throw cut;
        if (!blocks.TryGetValue(height, out Block? block)) return;
        if (block.HasOpenMatch) block.IsSystemChanged = false;
        if (block.IsSystemChanged is null) throw Missing(height);
        block.IsDone = true;
    }

    private void Summary(ReadOnlySpan<char> message)
    {
        message = message[message.IndexOf("matching chunks: ", StringComparison.Ordinal)..];
        if (After(message, "/", ".") - After(message, ": ") is { } counted && counted > mismatches)
            throw Error(Invariant($"the summary counts {counted} mismatched chunks, but only {mismatches} are listed ")
                + $"above it; {Whole}");
        mismatches = 0;
    }

    private ReplayLog Digested(string text)
    {
        long[] numbers = [.. text.TrimEnd().Split(' ').Skip(1).Select(word =>
            int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : -1L)];
        return text.StartsWith(ReplayLog.Mark, StringComparison.Ordinal) && numbers.Length == 8 && numbers[1] > 0
            && Counts(0) is { } system && Counts(4) is { } user && digested is null
            ? new ReplayLog(system, user)
            : throw Error("these counts are damaged or from a newer FlowSim; give the replay's own log");

        ChangedChunks? Counts(int from) => numbers.AsSpan(from, 4)
            is [>= 0 and var changed, var total, >= 0 and var low, > 0 and <= StudyFormat.Everything and var high]
            && changed <= total && low <= high ? new ChangedChunks(changed, total, low, high) : null;
    }

    private ScenarioException Missing(long height) => Error(Invariant($"a chunk of block {height} is missing; {Whole}")
        + ", at the default --loglevel");

    private ScenarioException Error(string message) => new SourcePosition(name, line, 1).Error(message);

    private sealed class Block
    {
        /// <summary>The index of the next chunk; null if the log begins within the block.</summary>
        public long? Next { get; set; }

        public int Users { get; set; }

        /// <summary>How many user chunks changed.</summary>
        public int Changed { get; set; }

        /// <summary>Whether the latest chunk matched. Its kind is known only from the block's next line.</summary>
        public bool HasOpenMatch { get; set; }

        public bool? IsSystemChanged { get; set; }

        public bool IsDone { get; set; }
    }
}
