namespace FlowSim.Scenarios.Reading;

/// <summary>A user's files as bytes.</summary>
/// <param name="Name">The scenario file's name in messages.</param>
/// <param name="Root">The scenario file.</param>
/// <param name="Included">The files it references, keyed by path as written.</param>
internal sealed record PackedFiles(string Name, byte[] Root, IReadOnlyDictionary<string, byte[]> Included);

/// <summary>A scenario file and every file it references, such as node lists. They come from the disk, or from bytes
/// that were packed for a worker process or a stored plan. Files are keyed by their path as the scenario writes
/// it.</summary>
internal sealed class SourceFiles
{
    private readonly Dictionary<string, byte[]> loadedFiles = [];

    /// <summary>The functions that cut a file down to the part that is read. A null scenario means all
    /// scenarios.</summary>
    private readonly Dictionary<(string Path, string? Scenario), Func<InputFile, byte[]>> excerptMakers = [];

    private readonly IReadOnlyDictionary<string, byte[]> packedFiles = new Dictionary<string, byte[]>();
    private readonly string folder;
    private readonly string displayFolder;

    /// <summary>Loads the scenario file.</summary>
    public SourceFiles(string path) : this(InputFile.Read(path, path, problem => new ScenarioException(problem)), path)
    {
    }

    /// <summary>Takes the text of a scenario file that is yet to be saved at a path.</summary>
    public SourceFiles(string path, string text)
        : this(InputFile.Of(path, System.Text.Encoding.UTF8.GetBytes(text)), path)
    {
    }

    /// <summary>Takes an in-memory scenario; its references are relative to the working directory.</summary>
    public SourceFiles(InputFile root)
    {
        Root = root;
        folder = Path.GetFullPath(".");
        displayFolder = "";
    }

    private SourceFiles(InputFile root, string path)
    {
        Root = root;
        folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        displayFolder = Path.GetDirectoryName(path) ?? "";
    }

    private SourceFiles(PackedFiles files) : this(InputFile.Of(files.Name, files.Root)) => packedFiles = files.Included;

    public InputFile Root { get; }

    /// <summary>Loads a referenced file, relative to the scenario file.</summary>
    public InputFile Include(YamlScalar reference) => Include(reference, file => file.Bytes);

    /// <summary>Loads a referenced file of which only a part is read.</summary>
    /// <param name="excerpt">Makes a smaller file with only that part, which gives the same result when read.</param>
    /// <param name="scenario">The scenario that reads the file so; null if the excerpt serves every reader.</param>
    internal InputFile Include(YamlScalar reference, Func<InputFile, byte[]> excerpt, string? scenario = null)
    {
        string displayName = Path.Combine(displayFolder, reference.Text);
        InputFile file = packedFiles.TryGetValue(reference.Text, out byte[]? bytes)
            ? InputFile.Of(displayName, bytes)
            : InputFile.Read(Path.Combine(folder, reference.Text), displayName, reference.At.Error);
        loadedFiles[reference.Text] = file.Bytes;
        excerptMakers[(reference.Text, scenario)] = excerpt;
        return file;
    }

    /// <summary>Streams a referenced file that is too large to pack, and keeps only a reduced form in its
    /// place.</summary>
    /// <param name="reduce">Makes that form from the file and its name in messages.</param>
    internal byte[] IncludeReduced(YamlScalar reference, Func<Stream, string, byte[]> reduce)
    {
        if (loadedFiles.TryGetValue(reference.Text, out byte[]? loaded)) return loaded;
        string displayName = Path.Combine(displayFolder, reference.Text);
        return loadedFiles[reference.Text] = packedFiles.GetValueOrDefault(reference.Text) ?? InputFile.ReadStream(
            Path.Combine(folder, reference.Text), displayName, reference.At.Error, file => reduce(file, displayName));
    }

    /// <summary>The file that a text names, whether or not it was loaded; null if there is none.</summary>
    internal Stream? OpenIfNamed(string text)
    {
        if (loadedFiles.TryGetValue(text, out byte[]? loaded)) return new MemoryStream(loaded);
        string path = Path.Combine(folder, text);
        // A pipe has length 0, and reading it would block.
        return Path.HasExtension(text) && File.Exists(path) && new FileInfo(path).Length > 0
            ? File.OpenRead(path)
            : null;
    }

    /// <summary>Whether the packed files have this name. A stored plan also packs its built-in profile.</summary>
    internal bool IsPacked(string name) => packedFiles.ContainsKey(name);

    /// <summary>Packs the user's files, so that another FlowSim process reads identical input.</summary>
    public PackedFiles Pack() => new(Root.Name, Root.Bytes, loadedFiles);

    /// <summary>What may be stored of a referenced file: the part that was read, without the user's other data.
    /// </summary>
    internal byte[] Excerpt(string reference, string scenario)
    {
        // A file that only other scenarios read gets the excerpt of the first of them.
        Func<InputFile, byte[]>? excerpt = excerptMakers.GetValueOrDefault((reference, null))
            ?? excerptMakers.GetValueOrDefault((reference, scenario))
            ?? excerptMakers.FirstOrDefault(other => other.Key.Path == reference).Value;
        return excerpt?.Invoke(InputFile.Of(reference, loadedFiles[reference])) ?? loadedFiles[reference];
    }

    /// <summary>Restores packed files without reading the disk.</summary>
    public static SourceFiles Unpack(PackedFiles files) => new(files);
}
