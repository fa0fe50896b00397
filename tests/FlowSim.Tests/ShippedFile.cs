using System.Collections.Concurrent;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests;

/// <summary>The repository's scenario files, each loaded once for all tests.</summary>
internal static class ShippedFile
{
    private static readonly ConcurrentDictionary<string, Lazy<ScenarioFile>> Loaded = new();

    /// <summary>Loads a file without screening the seeds of a rare cause, which takes seconds.</summary>
    /// <param name="path">A full path, or one from the repository's root.</param>
    public static ScenarioFile Load(string path) =>
        Loaded.GetOrAdd(Path.GetFullPath(path, Repository.Root), full => new(() => Read(full))).Value;

    private static ScenarioFile Read(string path) =>
        File.ReadAllText(path).Contains("rare-cause:")
            ? ScenarioFile.ParseUnscreened(new SourceFiles(path), [])
            : ScenarioFile.Load(path);
}
