using System.Threading;

namespace FlowSim.Scenarios;

/// <summary>An ambient scope in which scenario files are read to evaluate the stored runs of some release, and not to
/// simulate. Inside it, the planner follows that release (see <see cref="OldPlanning"/>).</summary>
internal static class StoredReading
{
    /// <summary>The release of this build, which new plans, baselines and histories name.</summary>
    public static readonly Version Current = new(Build.Version);

    /// <summary>The releases by a prefix of their <see cref="Build.Hash"/>, as a record does not name its release and
    /// its plan may be missing. Three were called 0.1.0.</summary>
    private static readonly (string Hash, string Release)[] ReleaseByBuildHash =
    [
        ("4840ea", "0.1.0.1"), ("ffec01", "0.1.0.2"), ("f2f027", "0.1.0.3"), ("ec39e3", "0.2.0"), ("ea8233", "0.3.0"),
        ("264b45", "0.4.0"), ("82e6f5", "0.5.0"), ("a29d74", "0.6.0"), ("47a798", "0.7.0"), ("a7dae4", "0.8.0"),
        ("92149e", "0.9.0"), ("182990", "0.10.0"), ("8f4364", "0.11.0"), ("82f3c1", "0.12.0"), ("431ea9", "0.13.0"),
    ];

    private static readonly AsyncLocal<Version?> ReleaseBeingRead = new();

    /// <summary>Whether the scope is open. A file may then name rules that this program lacks.</summary>
    public static bool IsActive => ReleaseBeingRead.Value is not null;

    /// <summary>The release that stored the runs; outside the scope, the current one.</summary>
    public static Version Release => ReleaseBeingRead.Value ?? Current;

    /// <summary>Calls a function inside the scope of the release that stored some runs.</summary>
    /// <param name="buildHash">The hash of the build that stored the runs.</param>
    /// <param name="releaseInPlans">The release that the build's plans name; null without plans.</param>
    public static T ReadAs<T>(string buildHash, Func<T> read, Version? releaseInPlans = null)
    {
        Version? outerRelease = ReleaseBeingRead.Value;
        ReleaseBeingRead.Value =
            ReleaseByBuildHash.Where(entry => buildHash.StartsWith(entry.Hash, StringComparison.Ordinal))
            .Select(entry => new Version(entry.Release)).FirstOrDefault(releaseInPlans ?? Current);
        try
        {
            return read();
        }
        finally
        {
            ReleaseBeingRead.Value = outerRelease;
        }
    }
}
