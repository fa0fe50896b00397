using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>What one FlowSim build has cached in a results folder: run records, invariant violations and
/// plans.</summary>
internal sealed class StoredBuild
{
    private readonly Dictionary<UInt128, RunRecord> recordsById = [];
    private readonly Dictionary<UInt128, Violation> violations = [];
    private readonly List<StoredPlan> plans = [];

    /// <param name="hash">The fingerprint of the build.</param>
    /// <param name="files">Its stored files.</param>
    /// <param name="error">Receives warnings about unreadable files.</param>
    public StoredBuild(string resultsFolder, string hash, IReadOnlyList<StoredFile> files, TextWriter error)
    {
        Hash = hash;
        List<RunRecord> copies = [];
        foreach (StoredFile file in files)
        {
            try
            {
                if (file.Kind == CacheFileKind.Run) copies.AddRange([.. file.Read()]);
                else if (file.Kind == CacheFileKind.Violation) violations[file.ShortIds.Single()] = ViolationIn(file);
            }
            catch (InvalidDataException unreadable)
            {
                error.Write($"{file.Path}: skipped ({unreadable.Message})\n");
            }
        }

        RecordsWithDuplicates = copies;
        // If a run is also in a shard file, prefer its standalone record, which has the per-view data.
        Records = [.. copies.OrderBy(record => record.IsPacked).DistinctBy(record => record.Id)];
        foreach (RunRecord record in Records) recordsById[RunId.First128Bits(record.Id)] = record;
        foreach (string path in new PlanFiles(resultsFolder, hash).Paths)
            AddPlans(path, () => [StoredPlan.Read(File.ReadAllBytes(path))], error);
        // Take the latest shard files first. Reading one updates its date, so sort by the attempt number in its name:
        // the longer name first, and then the higher.
        foreach (ShardFile shard in files.Where(file => !file.HasNewerFormat).Select(file => ShardFile.Open(file.Path))
            .OfType<ShardFile>().OrderByDescending(shard => shard.Path.Length)
            .ThenByDescending(shard => shard.Path, StringComparer.Ordinal))
            AddPlans(shard.Path, shard.Plans, error);
    }

    /// <summary>The stored plans, the latest first.</summary>
    public IReadOnlyList<StoredPlan> Plans => plans;

    public string Hash { get; }

    /// <summary>The build's distinct runs.</summary>
    public IReadOnlyList<RunRecord> Records { get; }

    public IReadOnlyList<RunRecord> RecordsWithDuplicates { get; }

    public IEnumerable<Violation> Violations =>
        violations.OrderBy(violation => violation.Key).Select(violation => violation.Value);

    /// <summary>The record with an id, as <see cref="RunId.First128Bits"/> gives it; null for none.</summary>
    public RunRecord? RecordOf(UInt128 id) => recordsById.GetValueOrDefault(id);

    /// <summary>The record with the first of the ids that has one; null for none.</summary>
    public RunRecord? RecordOf(IEnumerable<UInt128> ids) =>
        ids.Select(RecordOf).FirstOrDefault(record => record is not null);

    /// <summary>The violation that ended a run with one of the ids; null for none.</summary>
    public Violation? ViolationOf(IEnumerable<UInt128> ids) => violations.Count == 0 ? null
        : ids.Select(violations.GetValueOrDefault).FirstOrDefault(violation => violation is not null);

    /// <summary>
    /// The ids that the stored build may have given a planned run, with and without invariant checks.
    /// </summary>
    public IEnumerable<UInt128> IdsOf(PlannedRun run) =>
        from inputHash in run.InputHashesOfAllReleases
        from checksInvariants in (bool[])[true, false]
        select RunId.First128Bits(RunId.CacheKey(Hash, inputHash, checksInvariants));

    /// <summary>Adds a file's plans. Each shard stores a part of a plan, and parts with the same key are
    /// merged.</summary>
    private void AddPlans(string path, Func<IEnumerable<StoredPlan>> read, TextWriter error)
    {
        try
        {
            foreach (StoredPlan plan in read())
            {
                if (plans.Find(other => other.Key == plan.Key) is { } existing)
                    existing.Merge(plan);
                else plans.Add(plan);
            }
        }
        catch (InvalidDataException unreadable)
        {
            error.Write($"{path}: {unreadable.Message}; its study is planned again from the scenario file\n");
        }
    }

    private static Violation ViolationIn(StoredFile file)
    {
        file.MarkUsed();
        return Violation.Read(File.ReadAllBytes(file.Path));
    }
}
