using CsvHelper;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Records;

/// <summary>The records of a results folder, each under the hash of what decides its run.</summary>
/// <remarks>
/// A record appears whole or not at all: it is written beside its place, flushed to the disk and linked to its name,
/// which fails if the name is taken. So any number of processes may publish the same run; equal bytes are no conflict.
/// </remarks>
/// <param name="folder">Where the records are.</param>
/// <param name="damaged">Told in one line of every damaged record that was set aside.</param>
/// <param name="shard">The part of a study that this process makes; null if its runs have a file each.</param>
public sealed class RecordStore(string folder, Action<string> damaged, Shard? shard = null)
{
    /// <summary>The folder of the records in a results folder.</summary>
    public const string Name = "records";

    private const string ViolationEnding = "violation.json";

    private readonly ShardFiles packed = new(folder, damaged);
    private ILookup<string, RunKey>? names;

    /// <summary>Where the records are.</summary>
    public string Folder => folder;

    /// <summary>Where a run's record is or will be.</summary>
    public string PathOf(string id) => Path.Combine(folder, id[..2], $"{id}.json");

    /// <summary>The records of a results folder.</summary>
    /// <param name="results">The results folder.</param>
    /// <param name="damaged">Told in one line of every damaged record that was set aside.</param>
    /// <param name="shard">The part of a study that this process makes; null for none.</param>
    public static RecordStore In(string results, Action<string> damaged, Shard? shard = null) =>
        new(Path.Combine(results, Name), damaged, shard);

    /// <summary>Everything that lies here, of whatever program; what is not a store's is left out.</summary>
    public IEnumerable<StoredFile> Files() => !Directory.Exists(folder) ? []
        : Directory.EnumerateDirectories(folder, "??").SelectMany(Directory.EnumerateFiles).Select(StoredFile.Of)
            .OfType<StoredFile>().Concat(ShardFile.In(folder).Select(StoredFile.Of));

    /// <summary>Says that other programs have left runs in a results folder, if this one has to simulate.</summary>
    /// <param name="results">The results folder as its user wrote it.</param>
    /// <param name="wanted">The runs that are wanted.</param>
    /// <param name="output">Gets the line.</param>
    public static void TellOthers(string results, IEnumerable<string> wanted, TextWriter output)
    {
        RecordStore store = In(results, _ => { });
        if (wanted.All(store.Has)) return;
        StoredFile[] others = [.. store.Files().Where(file => file.Kind == Stored.Run
            && !file.Build.Equals(Build.Hash, StringComparison.Ordinal))];
        string[] programs = [.. others.Select(file => Build.ShortOf(file.Build)).Distinct(StringComparer.Ordinal)];
        if (programs.Length == 0) return;
        string whose = programs.Length == 1 ? $"flowsim build {programs[0]}"
            : FormattableString.Invariant($"{programs.Length} other builds");
        int runs = others.SelectMany(file => file.ShortIds).Distinct().Count();
        output.Write(FormattableString.Invariant($"{runs:N0} cached runs of {whose} ")
            + $"are not reused by this build. To list them: flowsim records --out {Quote.Argument(results)}"
            + (programs.Length == 1 ? $" --program {programs[0]}\n" : "\n"));
    }

    /// <summary>Whether something lies in the place of a run's record, or a part of a study has it.</summary>
    public bool Has(string id) => Path.Exists(PathOf(id)) || packed.Has(id);

    /// <summary>Whether only a part of a study has a run.</summary>
    public bool IsPacked(string id) => !Path.Exists(PathOf(id)) && packed.Has(id);

    /// <summary>Whether a run broke an invariant when it was made.</summary>
    public bool HasViolation(string id) => File.Exists(ViolationPathOf(id));

    /// <summary>A run on record, under the names that the asker has for it; a damaged file is set aside, so that the
    /// run is made again.</summary>
    public RunRecord? Find(PlannedRun run) => Find(run.Id, run.Key);

    /// <inheritdoc cref="Find(PlannedRun)"/>
    public RunRecord? Find(string id, RunKey key)
    {
        string path = PathOf(id);
        if (!Path.Exists(path)) return packed.Find(id)?.Read(key);
        MarkUsed(path);
        byte[] bytes = BytesOf(path);
        try
        {
            RunRecord record = RecordText.Read(bytes, key);
            if (string.Equals(record.Id, id, StringComparison.Ordinal)) return record;
        }
        catch (InvalidDataException)
        {
        }

        SetAside(path, RecordText.IsOfAnotherVersion(bytes));
        return packed.Find(id)?.Read(key);
    }

    /// <summary>Gives a shard the names of its runs, which it stores with each one for later builds.</summary>
    internal void NameShardRuns(IEnumerable<PlannedRun> runs) =>
        names = runs.ToLookup(run => run.Id, run => run.Key, StringComparer.Ordinal);

    /// <inheritdoc cref="Publish(string, byte[])"/>
    public void Publish(RunRecord record) => Publish(record.Id, RecordText.Write(record));

    /// <summary>Puts a run on record; a damaged record of it is set aside.</summary>
    /// <exception cref="InvariantViolation">Another result is on record under the same id.</exception>
    /// <exception cref="IOException">The disk failed or is full; nothing is left behind.</exception>
    public void Publish(string id, byte[] bytes)
    {
        string path = PathOf(id);
        StoredRun? known = packed.Find(id);
        if (known?.Is(RecordText.Read(bytes, default)) == false)
            throw new InvariantViolation($"the same run gave two results: the shard record of {id} in {folder} "
                + "differs from what was just simulated");
        if (shard is { } part)
        {
            if (known is null) packed.Add(part, RecordText.Read(bytes, default) with { Names = [.. names?[id] ?? []] });
            return;
        }

        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        while (!NewFile.TryCreate(path, bytes))
        {
            MarkUsed(path);
            if (BytesOf(path).AsSpan().SequenceEqual(bytes)) return;
            if (Find(id, default) is not null)
                throw new InvariantViolation(
                    $"the same run gave two results: {path} differs from what was just simulated");
        }
    }

    /// <summary>Where the record of a run's violation is or will be.</summary>
    public string ViolationPathOf(string id) => Path.ChangeExtension(PathOf(id), ViolationEnding);

    /// <summary>Puts a violation on record; of one run the first that was found stays.</summary>
    /// <exception cref="IOException">The disk failed or is full; nothing is left behind.</exception>
    public void Publish(Violation violation)
    {
        string path = ViolationPathOf(violation.Id);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        NewFile.TryCreate(path, violation.Text());
    }

    /// <summary>What a record's file has; nothing if it is no file or leads nowhere.</summary>
    /// <remarks>A pipe has no length, and to read it would be to wait for its writer.</remarks>
    private static byte[] BytesOf(string path)
    {
        try
        {
            FileSystemInfo? target = File.ResolveLinkTarget(path, returnFinalTarget: true);
            return new FileInfo(target?.FullName ?? path) is { Exists: true, Length: > 0 }
                ? File.ReadAllBytes(path)
                : [];
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return [];
        }
    }

    /// <summary>Gives a record the present time, so that nobody prunes it while it is needed.</summary>
    /// <remarks>Before it is read: if it is gone by then, it is not read either.</remarks>
    internal static void MarkUsed(string path)
    {
        try
        {
            File.SetLastWriteTimeUtc(path, DateTime.UtcNow);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Gone, or another user's: that user's programs mark it.
        }
    }

    private void SetAside(string path, bool isOfAnotherVersion)
    {
        for (int i = 1; ; i++)
        {
            string aside = string.Create(
                CultureInfo.InvariantCulture, $"{path}.{(isOfAnotherVersion ? "other" : "corrupt")}.{i}");
            if (Path.Exists(aside)) continue;
            try
            {
                if (Directory.Exists(path)) Directory.Move(path, aside);
                else File.Move(path, aside);
            }
            catch (FileNotFoundException)
            {
                // Another process that reads the same records was faster.
                return;
            }

            string what = isOfAnotherVersion ? "written by another version of FlowSim" : "damaged";
            damaged($"{path}: this record is {what}; "
                + $"it was renamed to {Path.GetFileName(aside)} and its run counts as missing");
            return;
        }
    }
}

/// <summary>What runs on record were called by those who asked for them. A record does not know; the tables of a
/// results folder do, by the run's digest.</summary>
/// <param name="results">The results folder.</param>
public sealed class RunNames(string results)
{
    /// <summary>Names that no table has any more.</summary>
    internal const string Kept = ".names.csv";

    private static readonly string[] Columns = ["digest", "scenario", "set", "seed"];

    private readonly string kept = Path.Combine(results, Kept);

    /// <summary>All that is known: a run may have been asked for under several names.</summary>
    public IEnumerable<(string Digest, RunKey Key)> All()
    {
        IEnumerable<string> tables = Directory.Exists(results)
            ? Directory.EnumerateFiles(results, "runs.csv", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            : [];
        return tables.Prepend(kept).SelectMany(Read);
    }

    /// <summary>Keeps the names in a table of another program that is about to be written anew.</summary>
    public void Keep(string table)
    {
        if (!File.Exists(table) || File.ReadLines(table).Skip(1).All(line =>
            line.Contains(Build.Name, StringComparison.Ordinal))) return;
        HashSet<(string, RunKey)> known = [.. Read(kept)];
        (string Digest, RunKey Key)[] more = [.. Read(table).Where(known.Add)];
        if (more.Length == 0) return;
        bool isNew = !File.Exists(kept);
        using StreamWriter text = new(kept, append: true);
        foreach (string line in Lines(more).Skip(isNew ? 0 : 1)) text.Write(line);
    }

    /// <summary>Names as the lines of a table, the header first.</summary>
    internal static IEnumerable<string> Lines(IEnumerable<(string Digest, RunKey Key)> names) => names
        .Select(one => (string[])[one.Digest, one.Key.Scenario, one.Key.Set,
            one.Key.Seed.ToString(CultureInfo.InvariantCulture)])
        .Prepend(Columns).Select(row => string.Join(',', row.Select(Quote.Csv)) + "\n");

    /// <remarks>Somebody may have changed a table, or holds it open: names are no more than a help.</remarks>
    private static List<(string Digest, RunKey Key)> Read(string table)
    {
        List<(string, RunKey)> names = [];
        if (!File.Exists(table)) return names;
        try
        {
            using StreamReader text = new(table);
            using CsvReader csv = new(text, CultureInfo.InvariantCulture);
            if (!csv.Read() || !csv.ReadHeader() || Columns.Except(csv.HeaderRecord!, StringComparer.Ordinal).Any())
                return names;
            while (csv.Read())
            {
                if (csv[Columns[0]] is { Length: > 0 } digest && ulong.TryParse(csv[Columns[3]], out ulong seed))
                    names.Add((digest, new RunKey(csv[Columns[1]]!, csv[Columns[2]]!, seed)));
            }
        }
        catch (Exception odd) when (odd is IOException or UnauthorizedAccessException or CsvHelperException)
        {
        }

        return names;
    }
}
