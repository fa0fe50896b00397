using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Generated;

/// <summary>All that one call of <c>flowsim run</c> gives its user.</summary>
/// <param name="Files">The text of each report, by its file name.</param>
internal sealed record RunOutput(int Code, string Output, string Error, SortedDictionary<string, string> Files)
{
    /// <summary>Simulates a scenario with <c>--json</c>, then runs it again from the cache for the terminal.</summary>
    public static (RunOutput Fresh, RunOutput Cached) Of(Tiny tiny) => (Call(tiny, "--json"), Call(tiny));

    /// <remarks>Deletes the reports, so that the next call must write them again.</remarks>
    private static RunOutput Call(Tiny tiny, params string[] options)
    {
        (int code, string output, string error) = tiny.Run(options);
        SortedDictionary<string, string> files = new(StringComparer.Ordinal);
        foreach (string path in ((string[])[tiny.Results, tiny.Derived]).Where(Directory.Exists)
            .SelectMany(Directory.GetFiles).Where(path => Path.GetFileName(path) is not ".flowsim-hashes"))
        {
            files.Add(Path.GetFileName(path), File.ReadAllText(path));
            File.Delete(path);
        }

        return new RunOutput(code, output, error, files);
    }
}
