using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>The run records and invariant violations of one build, by run id.</summary>
internal sealed class StoredBuild
{
    private readonly Dictionary<UInt128, RunRecord> records = [];
    private readonly Dictionary<UInt128, Violation> violations = [];

    /// <summary>Loads a build's records.</summary>
    /// <param name="hash">The fingerprint of the build.</param>
    /// <param name="files">Its stored files.</param>
    /// <param name="error">Receives warnings about unreadable files.</param>
    public StoredBuild(string hash, IReadOnlyList<StoredFile> files, TextWriter error)
    {
        Hash = hash;
        List<RunRecord> copies = [];
        foreach (StoredFile file in files)
        {
            try
            {
                if (file.Kind == Stored.Run) copies.AddRange([.. file.Read()]);
                else if (file.Kind == Stored.Violation) violations[file.ShortIds.Single()] = ViolationIn(file);
            }
            catch (InvalidDataException unreadable)
            {
                error.Write($"{file.Path}: skipped ({unreadable.Message})\n");
            }
        }

        Copies = copies;
        // If a run is also in a shard file, prefer its standalone record, which has the per-view data.
        Records = [.. copies.OrderBy(record => record.IsPacked).DistinctBy(one => one.Id, StringComparer.Ordinal)];
        foreach (RunRecord record in Records) records[RunId.Short(record.Id)] = record;
    }

    public string Hash { get; }

    /// <summary>The build's distinct runs.</summary>
    public IReadOnlyList<RunRecord> Records { get; }

    /// <summary>The build's runs, including duplicates.</summary>
    public IReadOnlyList<RunRecord> Copies { get; }

    public IEnumerable<Violation> Violations => violations.OrderBy(one => one.Key).Select(one => one.Value);

    /// <summary>Whether the build is release 0.2.0, the only one whose divergence logs have no heights.</summary>
    public bool IsRelease020 => Records.Any(record => record.Measurement.Divergence is { Heights: null });

    /// <summary>The record with an id, as <see cref="RunId.Short"/> gives it; null for none.</summary>
    public RunRecord? RecordOf(UInt128 id) => records.GetValueOrDefault(id);

    /// <summary>The record of a planned run; null for none.</summary>
    public RunRecord? RecordOf(PlannedRun run) => IdsOf(run).Select(RecordOf).FirstOrDefault(one => one is not null);

    /// <summary>The violation that ended a planned run; null for none.</summary>
    public Violation? ViolationOf(PlannedRun run) => violations.Count == 0 ? null
        : IdsOf(run).Select(violations.GetValueOrDefault).FirstOrDefault(one => one is not null);

    /// <summary>
    /// The ids that the stored build may have given a planned run, with and without invariant checks.
    /// </summary>
    public IEnumerable<UInt128> IdsOf(PlannedRun run) =>
        from asked in run.AskedByAnyRelease
        from isWatched in (bool[])[true, false]
        select RunId.Short(RunId.Recorded(Hash, asked, isWatched));

    private static Violation ViolationIn(StoredFile file)
    {
        try
        {
            using JsonDocument json = JsonDocument.Parse(File.ReadAllBytes(file.Path));
            JsonElement said = json.RootElement;
            string Text(string name) => said.GetProperty(name).GetString() ?? "";
            RunKey key = new(Text("scenario"), Text("set"), said.GetProperty("seed").GetUInt64());
            return new Violation(Text("id"), key, Text("violation"), Text("digest"), Text("replay"));
        }
        catch (Exception damaged) when (damaged is JsonException or KeyNotFoundException or InvalidOperationException
            or FormatException)
        {
            throw new InvalidDataException("the violation record is damaged", damaged);
        }
    }
}
