using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>What one FlowSim build has cached in a results folder: run records, invariant violations and
/// plans.</summary>
internal sealed class StoredBuild
{
    private readonly Dictionary<UInt128, RunRecord> records = [];
    private readonly Dictionary<UInt128, Violation> violations = [];
    private readonly List<StoredPlan> plans = [];

    /// <param name="hash">The fingerprint of the build.</param>
    /// <param name="files">Its stored files.</param>
    /// <param name="error">Receives warnings about unreadable files.</param>
    public StoredBuild(string results, string hash, IReadOnlyList<StoredFile> files, TextWriter error)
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

        Copies = copies;
        // If a run is also in a shard file, prefer its standalone record, which has the per-view data.
        Records = [.. copies.OrderBy(record => record.IsPacked).DistinctBy(record => record.Id)];
        foreach (RunRecord record in Records) records[RunId.Short(record.Id)] = record;
        foreach (string path in new PlanFiles(results, hash).Paths)
            AddPlans(path, () => [StoredPlan.Read(File.ReadAllBytes(path))], error);
        // Take the latest shard files first. Reading one updates its date, so sort by the attempt number in its name:
        // the longer name first, and then the higher.
        foreach (ShardFile shard in files.Where(file => !file.IsNewer).Select(file => ShardFile.At(file.Path))
            .OfType<ShardFile>().OrderByDescending(shard => shard.Path.Length)
            .ThenByDescending(shard => shard.Path, StringComparer.Ordinal))
            AddPlans(shard.Path, shard.Plans, error);
    }

    /// <summary>The stored plans, the latest first.</summary>
    public IReadOnlyList<StoredPlan> Plans => plans;

    public string Hash { get; }

    /// <summary>The build's distinct runs.</summary>
    public IReadOnlyList<RunRecord> Records { get; }

    public IReadOnlyList<RunRecord> Copies { get; }

    public IEnumerable<Violation> Violations =>
        violations.OrderBy(violation => violation.Key).Select(violation => violation.Value);

    /// <summary>The record with an id, as <see cref="RunId.Short"/> gives it; null for none.</summary>
    public RunRecord? RecordOf(UInt128 id) => records.GetValueOrDefault(id);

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
        from asked in run.InputHashesOfAllReleases
        from checksInvariants in (bool[])[true, false]
        select RunId.Short(RunId.Recorded(Hash, asked, checksInvariants));

    /// <summary>Adds a file's plans. Each shard stores a part of a plan, and parts with the same key are
    /// merged.</summary>
    private void AddPlans(string path, Func<IEnumerable<StoredPlan>> read, TextWriter error)
    {
        try
        {
            foreach (StoredPlan part in read())
            {
                if (plans.Find(plan => plan.Key == part.Key) is { } known)
                    known.Add(part);
                else plans.Add(part);
            }
        }
        catch (InvalidDataException unreadable)
        {
            error.Write($"{path}: {unreadable.Message}; its study is planned again from the scenario file\n");
        }
    }

    private static Violation ViolationIn(StoredFile file)
    {
        file.Use();
        return Violation.Read(File.ReadAllBytes(file.Path));
    }
}
