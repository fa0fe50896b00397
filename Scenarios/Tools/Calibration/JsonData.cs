using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Calibration;

/// <summary>Streams a file of concatenated JSON responses from a network's APIs, which may have error pages and
/// truncated responses between them. It skips to the next object or array, passes on its tokens, and reports each
/// stretch of skipped text once.</summary>
/// <param name="records">Receives the tokens of well-formed JSON.</param>
/// <param name="use">Records text that is not JSON.</param>
internal sealed class JsonData(DataFile file, JsonRecords records, DataUse use)
{
    private const int MaxExcerptBytes = 400;

    /// <summary>The most bytes in one value, which must be held in memory.</summary>
    private const int MaxTokenBytes = 16 * 1024 * 1024;

    private static readonly Regex Markup = new("<[^>]*(?:>|$)");

    private static readonly JsonReaderOptions Options = new()
    {
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
    };

    /// <summary>The start of the text that has been skipped since the last record.</summary>
    private readonly List<byte> skippedText = [];
    private byte[] buffer = new byte[256 * 1024];

    /// <summary>The range of the buffer that is not yet read.</summary>
    private int readFrom, filledUpTo;

    /// <summary>The buffer index whose position in the file the line and column give.</summary>
    private int locatedUpTo;
    private long line = 1, column = 1;
    private SourcePosition skippedAt;

    /// <summary>Where JSON broke off, if the current skip began with that; otherwise null.</summary>
    private SourcePosition? brokenAt;
    private int recordsBeforeSkip;

    private bool IsSkipping => skippedText.Count > 0 || brokenAt is not null;

    public void Read()
    {
        // The reader's state if the buffer ended within a value.
        JsonReaderState? openValue = null;
        for (bool isLast = false; !isLast;)
        {
            isLast = Fill();
            while (openValue is not null || FindValue())
            {
                openValue = ReadValue(openValue ?? new JsonReaderState(Options));
                if (openValue is not null) break;
            }
        }

        ReportSkipped();
        if (openValue is not null)
            use.Ignore(IgnoredAs.CutOff, file.Name, $"{Locate(filledUpTo)}: the file ends within a response; only its "
                + "complete entries are used");
    }

    /// <summary>Moves the unread bytes to the front and reads more; true at the end of the file.</summary>
    private bool Fill()
    {
        // Count the lines of the bytes that are about to be dropped.
        Locate(readFrom);
        buffer.AsSpan(readFrom, filledUpTo - readFrom).CopyTo(buffer);
        (readFrom, filledUpTo, locatedUpTo) = (0, filledUpTo - readFrom, 0);
        if (filledUpTo >= MaxTokenBytes)
            throw new ScenarioException($"{file.Name}: a value is longer than 16 MiB; check the export");
        if (filledUpTo == buffer.Length) Array.Resize(ref buffer, 2 * filledUpTo);
        filledUpTo += file.Utf8.ReadAtLeast(buffer.AsSpan(filledUpTo), buffer.Length - filledUpTo,
            throwOnEndOfStream: false);
        return filledUpTo < buffer.Length;
    }

    /// <summary>Skips to the next object or array, and keeps the start of any skipped text.</summary>
    private bool FindValue()
    {
        ReadOnlySpan<byte> rest = buffer.AsSpan(readFrom, filledUpTo - readFrom);
        int next = rest.IndexOfAny((byte)'{', (byte)'[');
        ReadOnlySpan<byte> between = next < 0 ? rest : rest[..next];
        int firstNonBlank = between.IndexOfAnyExcept(" \t\r\n,]}\0\uFEFF"u8);
        if (firstNonBlank >= 0)
        {
            if (!IsSkipping) BeginSkip(readFrom + firstNonBlank);
            skippedText.AddRange(
                between[firstNonBlank..Math.Min(between.Length, firstNonBlank + MaxExcerptBytes - skippedText.Count)]);
        }

        readFrom += between.Length;
        return next >= 0;
    }

    /// <summary>Continues reading a top-level value.</summary>
    /// <returns>The state to continue with if the buffer ends first; else null.</returns>
    private JsonReaderState? ReadValue(JsonReaderState state)
    {
        int readerStart = readFrom;
        Utf8JsonReader reader = new(buffer.AsSpan(readerStart, filledUpTo - readerStart), isFinalBlock: false, state);
        try
        {
            while (reader.Read())
            {
                readFrom = readerStart + (int)reader.BytesConsumed;
                int recordsBefore = records.Count;
                records.Take(ref reader, records.NeedsPosition ? Locate(readerStart + (int)reader.TokenStartIndex)
                    : default);
                if (records.Count > recordsBefore) ReportSkipped();
                if (reader is { CurrentDepth: 0, TokenType: JsonTokenType.EndObject or JsonTokenType.EndArray })
                    return null;
            }

            readFrom = readerStart + (int)reader.BytesConsumed;
            return reader.CurrentState;
        }
        catch (JsonException)
        {
            if (!IsSkipping) brokenAt = BeginSkip(readFrom);
            records.Abandon();
            return null;
        }
    }

    private SourcePosition BeginSkip(int at)
    {
        recordsBeforeSkip = records.Count;
        return skippedAt = Locate(at);
    }

    /// <summary>Records all non-JSON text between two records as one piece of ignored input.</summary>
    private void ReportSkipped()
    {
        if (!IsSkipping) return;
        if (brokenAt is { } broken)
            use.Ignore(IgnoredAs.CutOff, file.Name + " within", $"{broken}: the JSON breaks off here; "
                + (records.Count > recordsBeforeSkip
                    ? "reading resumed at the next complete entry" : "no entry follows"));
        else
            use.Ignore(IgnoredAs.FailedRequest, file.Name, $"{skippedAt}: text that is not JSON, probably a failed "
                + $"request: {DataUse.Excerpt(Markup.Replace(Encoding.UTF8.GetString([.. skippedText]), " "))}");
        skippedText.Clear();
        brokenAt = null;
    }

    /// <summary>The line and column of a buffered byte. Calls must be in ascending order.</summary>
    private SourcePosition Locate(int at)
    {
        ReadOnlySpan<byte> passed = buffer.AsSpan(locatedUpTo, Math.Max(0, at - locatedUpTo));
        int lastLineBreak = passed.LastIndexOf((byte)'\n');
        line += passed.Count((byte)'\n');
        column = lastLineBreak < 0 ? column + passed.Length : passed.Length - lastLineBreak;
        locatedUpTo += passed.Length;
        return new SourcePosition(file.Name, int.CreateSaturating(line), int.CreateSaturating(column));
    }
}
