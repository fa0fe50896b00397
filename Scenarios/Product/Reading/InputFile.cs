using System.Buffers;
using System.Text;

namespace FlowSim.Scenarios.Reading;

/// <summary>A loaded text file: its display name, bytes and text.</summary>
public sealed record InputFile(string Name, byte[] Bytes, string Text)
{
    /// <summary>The size limit for data files: enough for a table with over a week of block headers.</summary>
    public const int MostData = 256 * Mebibyte;

    /// <summary>The default size limit: above any scenario, yet small enough to read and reject quickly.</summary>
    private const int MostBytes = 16 * Mebibyte;

    /// <summary>The size limit for protocol snapshots: twice what the Flow CLI accepts.</summary>
    private const int MostSnapshot = 128 * Mebibyte;

    private const int Mebibyte = 1024 * 1024;

    private static readonly UTF8Encoding Utf8 = new(false, throwOnInvalidBytes: true);

    /// <summary>Control characters, which indicate a binary file.</summary>
    private static readonly SearchValues<char> Controls = SearchValues.Create(
        [.. Enumerable.Range(0, 32).Select(code => (char)code).Where(code => code is not ('\t' or '\n' or '\r'))]);

    /// <summary>Reads a file from the disk.</summary>
    /// <param name="name">Its name in messages.</param>
    /// <param name="mention">Creates an error that points to the reference to this file.</param>
    /// <param name="most">The size limit in bytes.</param>
    public static InputFile Read(
        string path, string name, Func<string, ScenarioException> mention, int most = MostBytes) =>
        Opened(path, name, mention, file => Of(name, Bounded(file, ref most) ?? throw mention(most == MostSnapshot
            ? FormattableString.Invariant($"'{name}' is larger than {most / Mebibyte} MiB, the snapshot limit") :
            FormattableString.Invariant($"'{name}' is larger than {most / Mebibyte} MiB; ")
            + (most == MostBytes ? "no FlowSim input is that large" : "split it into several files"))));

    /// <summary>Reads a file as a stream, and turns I/O errors into messages.</summary>
    internal static T Opened<T>(string path, string name, Func<string, ScenarioException> mention, Func<Stream, T> read)
    {
        if (Directory.Exists(path)) throw mention($"'{name}' is a directory; a file is needed");
        if (!File.Exists(path)) throw mention($"there is no file '{name}'");
        try
        {
            using FileStream file = File.OpenRead(path);
            return read(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw mention($"'{name}' cannot be read: {Reason(e, path, name)}");
        }
    }

    /// <summary>The sorted names, without extension, of the embedded files in a folder.</summary>
    public static IReadOnlyList<string> BuiltInNames(string folder, string ending) =>
        [.. typeof(InputFile).Assembly.GetManifestResourceNames()
            .Where(resource => resource.StartsWith(folder + "/", StringComparison.Ordinal)
                && resource.EndsWith(ending, StringComparison.Ordinal))
            .Select(resource => resource[(folder.Length + 1)..^ending.Length])
            .Order(StringComparer.Ordinal)];

    /// <summary>An I/O error's message, with the file named as the user wrote it.</summary>
    public static string Reason(Exception failed, string path, string name) =>
        OneLine(failed.Message.Replace(Path.GetFullPath(path), name));

    /// <summary>Decodes UTF-8, or UTF-16 with a byte-order mark.</summary>
    /// <exception cref="ScenarioException">The bytes are not such text.</exception>
    public static InputFile Of(string name, byte[] bytes)
    {
        (Encoding encoding, int mark) = EncodingOf(bytes);
        string text;
        try
        {
            text = Accents.Composed(encoding.GetString(bytes, mark, bytes.Length - mark));
        }
        catch (DecoderFallbackException e)
        {
            string before = Encoding.GetEncoding(encoding.CodePage).GetString(bytes, mark, Math.Max(0, e.Index));
            throw After(name, before).Error("this is not UTF-8 text; save the file as UTF-8");
        }

        int control = text.AsSpan().IndexOfAny(Controls);
        return control < 0
            ? new InputFile(name, bytes, text)
            : throw After(name, text[..control]).Error("this is not UTF-8 text; save the file as UTF-8");
    }

    /// <summary>A file embedded in FlowSim.</summary>
    public static InputFile BuiltIn(string folder, string file)
    {
        using Stream stream = typeof(InputFile).Assembly.GetManifestResourceStream($"{folder}/{file}")
            ?? throw new InvalidOperationException($"the build lacks {folder}/{file}");
        using MemoryStream copy = new();
        stream.CopyTo(copy);
        return Of($"{file} (built in)", copy.ToArray());
    }

    /// <summary>Whether a file's name in messages is that of a built-in file.</summary>
    internal static bool IsBuiltIn(string name) => name.EndsWith(" (built in)", StringComparison.Ordinal);

    public static string OneLine(string message) => message.ReplaceLineEndings(" ").Trim().TrimEnd('.');

    /// <summary>A file's bytes, or null if it exceeds the limit.</summary>
    /// <remarks>Its length is not trusted, as it may be a pipe.</remarks>
    private static byte[]? Bounded(Stream file, ref int most)
    {
        using MemoryStream bytes = new();
        byte[] part = new byte[64 * 1024];
        for (int read = file.Read(part); read > 0; read = file.Read(part))
        {
            if (bytes.Length == 0 && most == MostBytes && BeginsSnapshot(part.AsSpan(0, read))) most = MostSnapshot;
            if (bytes.Length + read > most) return null;
            bytes.Write(part, 0, read);
        }

        return bytes.ToArray();
    }

    private static bool BeginsSnapshot(ReadOnlySpan<byte> start)
    {
        Encoding encoding = EncodingOf(start).Encoding;
        return start.IndexOf(encoding.GetBytes("\"SealingSegment\"")) >= 0
            || start.IndexOf(encoding.GetBytes("\"serializedSnapshot\"")) >= 0
            || start.IndexOf(encoding.GetBytes("\"PayloadHash\"")) >= 0;
    }

    /// <summary>The encoding, and the length of its byte-order mark.</summary>
    private static (Encoding Encoding, int Mark) EncodingOf(ReadOnlySpan<byte> bytes) => bytes switch
    {
        [0xEF, 0xBB, 0xBF, ..] => (Utf8, 3),
        [0xFF, 0xFE, ..] => (new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true), 2),
        [0xFE, 0xFF, ..] => (new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true), 2),
        _ => (Utf8, 0),
    };

    /// <summary>The position just after a text.</summary>
    private static Place After(string name, string text) =>
        new(name, text.AsSpan().Count('\n') + 1, text.Length - text.LastIndexOf('\n'));
}

/// <summary>A user's files as bytes.</summary>
/// <param name="Name">The scenario file's name in messages.</param>
/// <param name="Root">The scenario file.</param>
/// <param name="Included">The files it references, keyed by path as written.</param>
public sealed record PackedFiles(string Name, byte[] Root, IReadOnlyDictionary<string, byte[]> Included);

/// <summary>A scenario file and every file it references.</summary>
public sealed class Closure
{
    private readonly Dictionary<string, byte[]> included = [];
    private readonly IReadOnlyDictionary<string, byte[]> packed = new Dictionary<string, byte[]>();
    private readonly string folder;
    private readonly string shownFolder;

    /// <summary>Loads the scenario file.</summary>
    public Closure(string path)
    {
        Root = InputFile.Read(path, path, problem => new ScenarioException(problem));
        folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        shownFolder = Path.GetDirectoryName(path) ?? "";
    }

    /// <summary>Takes an in-memory scenario; its references are relative to the working directory.</summary>
    public Closure(InputFile root)
    {
        Root = root;
        folder = Path.GetFullPath(".");
        shownFolder = "";
    }

    private Closure(PackedFiles files) : this(InputFile.Of(files.Name, files.Root)) => packed = files.Included;

    public InputFile Root { get; }

    /// <summary>Loads a referenced file, relative to the scenario file.</summary>
    public InputFile Include(YamlScalar mention)
    {
        string shown = Path.Combine(shownFolder, mention.Text);
        InputFile file = packed.TryGetValue(mention.Text, out byte[]? bytes)
            ? InputFile.Of(shown, bytes)
            : InputFile.Read(Path.Combine(folder, mention.Text), shown, mention.At.Error);
        included[mention.Text] = file.Bytes;
        return file;
    }

    /// <summary>Reduces a referenced file that is too large to pack. The result takes the file's place.</summary>
    /// <param name="reduce">Gets the file and its name in messages.</param>
    internal byte[] Digest(YamlScalar mention, Func<Stream, string, byte[]> reduce)
    {
        if (included.TryGetValue(mention.Text, out byte[]? known)) return known;
        string shown = Path.Combine(shownFolder, mention.Text);
        return included[mention.Text] = packed.GetValueOrDefault(mention.Text) ?? InputFile.Opened(
            Path.Combine(folder, mention.Text), shown, mention.At.Error, file => reduce(file, shown));
    }

    /// <summary>Whether the packed files have this name. A stored plan also packs its built-in profile.</summary>
    internal bool IsPacked(string name) => packed.ContainsKey(name);

    /// <summary>Packs the user's files, so that another FlowSim process reads identical input.</summary>
    public PackedFiles Pack() => new(Root.Name, Root.Bytes, included);

    /// <summary>Restores packed files without reading the disk.</summary>
    public static Closure Unpack(PackedFiles files) => new(files);
}

/// <summary>
/// Composes accented Latin letters (Unicode NFC), because macOS file names may store letter and accent separately.
/// </summary>
/// <remarks>The runtime does not normalize text in invariant globalization mode, hence this table.</remarks>
public static class Accents
{
    /// <summary>For each combining accent, the base letters and their composed forms.</summary>
    private static readonly Dictionary<char, (string Letters, string Composed)> Marks = new()
    {
        ['\u0300'] = ("AEIOUaeiou", "ÀÈÌÒÙàèìòù"),
        ['\u0301'] = ("AEIOUYCLNRSZaeiouyclnrsz", "ÁÉÍÓÚÝĆĹŃŔŚŹáéíóúýćĺńŕśź"),
        ['\u0302'] = ("AEIOUaeiou", "ÂÊÎÔÛâêîôû"),
        ['\u0303'] = ("ANOIUanoiu", "ÃÑÕĨŨãñõĩũ"),
        ['\u0304'] = ("AEIOUaeiou", "ĀĒĪŌŪāēīōū"),
        ['\u0306'] = ("AGUagu", "ĂĞŬăğŭ"),
        ['\u0307'] = ("EGIZegz", "ĖĠİŻėġż"),
        ['\u0308'] = ("AEIOUYaeiouy", "ÄËÏÖÜŸäëïöüÿ"),
        ['\u030A'] = ("AUau", "ÅŮåů"),
        ['\u030B'] = ("OUou", "ŐŰőű"),
        ['\u030C'] = ("CDENRSTZcdenrstz", "ČĎĚŇŘŠŤŽčďěňřšťž"),
        ['\u0327'] = ("CSTcst", "ÇŞŢçşţ"),
        ['\u0328'] = ("AEIUaeiu", "ĄĘĮŲąęįų"),
    };

    public static string Composed(string text)
    {
        if (!text.AsSpan().ContainsAnyInRange('\u0300', '\u0328')) return text;
        StringBuilder composed = new(text.Length);
        foreach (char letter in text)
        {
            int at = composed.Length > 0 && Marks.TryGetValue(letter, out (string Letters, string Composed) mark)
                ? mark.Letters.IndexOf(composed[^1])
                : -1;
            if (at < 0) composed.Append(letter);
            else composed[^1] = Marks[letter].Composed[at];
        }

        return composed.ToString();
    }
}

/// <summary>Normalizes typographic characters from editors, chats and spreadsheets to their ASCII forms.</summary>
public static class Keyboard
{
    private const string Quotes = "\"'“”„‟«»‘’‚‹›";

    /// <summary>A value with ASCII spaces, dashes and dots, and without surrounding quotes. Not for free
    /// text.</summary>
    public static string Typed(string text)
    {
        if (!text.AsSpan().ContainsAnyExceptInRange('!', '~') && !IsQuoted(text)) return text;
        StringBuilder typed = new(text.Length);
        foreach (char sign in text)
        {
            if (sign is '…') typed.Append("...");
            else if (sign is not ('\u200B' or '\uFEFF')) typed.Append(Plain(sign));
        }

        string plain = typed.ToString().Trim();
        while (IsQuoted(plain)) plain = plain[1..^1].Trim();
        return plain;
    }

    /// <summary>The ASCII form of a character.</summary>
    public static char Plain(char sign) => sign switch
    {
        '\u2212' or (>= '\u2010' and <= '\u2015') => '-',
        '’' => '\'',
        // Full-width letters and digits, from Japanese and Chinese keyboards.
        >= '！' and <= '～' => (char)(sign - '！' + '!'),
        _ => char.IsWhiteSpace(sign) ? ' ' : sign,
    };

    private static bool IsQuoted(string text) => text.Length > 1 && Quotes.Contains(text[0])
        && Quotes.Contains(text[^1]);
}
