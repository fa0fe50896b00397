using System.Threading;

namespace FlowSim.Scenarios;

/// <summary>The planners of releases whose stored runs this one would plan differently, oldest first.</summary>
internal enum PlannerVersion
{
    UpTo030,
    Of040,
    Of0100,
    Current,
}

/// <summary>The scope in which scenario files are read to evaluate stored runs, and not to simulate.</summary>
/// <remarks>Studies of releases before 0.5.0 must be planned again, and no stored plan has a script's default length.
/// A change to what an existing file plans therefore keeps the old behaviour for their <see cref="Planner"/>.</remarks>
internal static class StoredReading
{
    /// <summary>Prefixes of <see cref="Build.Hash"/>.</summary>
    private static readonly (string Hash, PlannerVersion Planner)[] Releases =
    [
        ("4840ea", PlannerVersion.UpTo030), ("ffec01", PlannerVersion.UpTo030),
        ("f2f027", PlannerVersion.UpTo030),
        ("ec39e3", PlannerVersion.UpTo030), ("ea8233", PlannerVersion.UpTo030), ("264b45", PlannerVersion.Of040),
        ("182990", PlannerVersion.Of0100),
    ];

    private static readonly AsyncLocal<PlannerVersion?> Ambient = new();

    /// <summary>Whether the scope is open. A file may then name rules that this program lacks.</summary>
    public static bool IsActive => Ambient.Value is not null;

    public static PlannerVersion Planner => Ambient.Value ?? PlannerVersion.Current;

    /// <param name="build">The hash of the build that stored the runs.</param>
    public static T Of<T>(string build, Func<T> read)
    {
        PlannerVersion? before = Ambient.Value;
        Ambient.Value = Releases.Where(release => build.StartsWith(release.Hash, StringComparison.Ordinal))
            .Select(release => release.Planner).FirstOrDefault(PlannerVersion.Current);
        try
        {
            return read();
        }
        finally
        {
            Ambient.Value = before;
        }
    }
}
