namespace FlowSim.Scenarios.Records;

/// <summary>The stored plans of one build, under <c>.plans</c> in a results folder: one file per version of a scenario.
/// With them, a later build can evaluate this build's cached runs. Shard files contain their own plans.</summary>
/// <param name="resultsFolder">The results folder.</param>
/// <param name="build">The hash of the build that simulates the runs.</param>
internal sealed class PlanFiles(string resultsFolder, string build)
{
    private readonly string folder = Path.Combine(resultsFolder, ".plans");

    /// <summary>The files, the most recently simulated first.</summary>
    public string[] Paths => !Directory.Exists(folder) ? [] :
    [
        .. Directory.GetFiles(folder, $"{Build.ShortOf(build)}-*.plan").Order(StringComparer.Ordinal)
            .OrderByDescending(File.GetLastWriteTimeUtc),
    ];

    public string PathOf(StoredPlan plan) => Path.Combine(folder, $"{Build.ShortOf(build)}-{plan.Key}.plan");

    /// <summary>Stores plans. Each is merged into its existing file, which an earlier command may have written for
    /// other runs of the scenario. A file of a newer format is left alone.</summary>
    /// <exception cref="IOException">The disk failed or is full.</exception>
    public void Write(params IEnumerable<StoredPlan> plans)
    {
        foreach (StoredPlan plan in plans)
        {
            string path = PathOf(plan);
            StoredPlan? stored = ReadIfIntact(path);
            // Add merges the plan into the stored one, and returns whether anything was new.
            bool needsWriting = stored is null ? !StoredFormat.IsNewer(path, StoredPlan.Format) : stored.Merge(plan);
            if (needsWriting)
            {
                Directory.CreateDirectory(folder);
                NewFile.RemoveLeftovers(folder, SearchOption.TopDirectoryOnly);
                NewFile.Update(path, stream => stream.Write((stored ?? plan).Serialize()));
            }

            RecordStore.MarkUsed(path);
        }
    }

    /// <summary>Deletes the plans of a build whose runs are gone.</summary>
    public void Delete()
    {
        foreach (string path in Paths.Where(path => !StoredFormat.IsNewer(path, StoredPlan.Format))) File.Delete(path);
    }

    private static StoredPlan? ReadIfIntact(string path)
    {
        try
        {
            return File.Exists(path) ? StoredPlan.Read(File.ReadAllBytes(path)) : null;
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }
}
