using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>How a command changes the seeds that each scenario of a file lists.</summary>
/// <param name="Min">The minimum number of seeds. It overrides a smaller <paramref name="Count"/>.</param>
/// <param name="More">Additional seeds for all scenarios.</param>
/// <param name="Count">The number of seeds that <c>--seeds</c> gave; null for as many as are listed.</param>
internal sealed record SeedChoice(int Min, IReadOnlyList<ulong> More, int? Count = null)
{
    public static readonly SeedChoice None = new(Min: 0, More: []);

    /// <summary>The first listed seeds, then those after the largest. Excludes <see cref="More"/>.</summary>
    public IReadOnlyList<ulong> Select(IReadOnlyList<ulong> listed)
    {
        int count = Math.Max(Min, Count ?? listed.Count);
        return listed.Count >= count ? [.. listed.Take(count)]
            : [.. listed, .. Enumerable.Range(0, count - listed.Count).Select(CreateSeedSequence(listed))];
    }

    /// <summary>A function from 0, 1, … to the seeds after the largest listed one. If those run out at 2^64, they
    /// continue after the largest listed seed below 2^63.</summary>
    public static Func<int, ulong> CreateSeedSequence(IReadOnlyList<ulong> listed)
    {
        (ulong largest, ulong largestSmall) =
            (listed.Max(), listed.Where(seed => seed <= long.MaxValue).DefaultIfEmpty().Max());
        ulong seedsAboveLargest = ulong.MaxValue - largest;
        return number => (ulong)number < seedsAboveLargest ? largest + 1 + (ulong)number : largestSmall + 1
            + ((ulong)number - seedsAboveLargest);
    }

    /// <summary>A scenario of a file with the seeds of <c>--seeds</c> written out, for a file of its own.</summary>
    public static YamlMapping WithSeedsWritten(ScenarioFile file, YamlMapping scenario) =>
        file.SeedCount is { } count ? WithSeedsWritten(count, scenario) : scenario;

    /// <summary>A scenario with a number of seeds, chosen as by <c>--seeds</c>.</summary>
    public static YamlMapping WithSeedsWritten(int count, YamlMapping scenario)
    {
        IReadOnlyList<ulong> seeds =
            new SeedChoice(Min: 0, More: [], count).Select(SeedsFormat.Shape.Read(scenario.Find("seeds")!));
        bool isRange = seeds.Index().All(entry => entry.Item == (UInt128)seeds[0] + (ulong)entry.Index);
        return scenario.With("seeds", isRange
            ? Yaml.Word(FormattableString.Invariant($"{seeds[0]}..{seeds[^1]}"))
            : Yaml.List([.. seeds.Select(seed => Yaml.Word(seed.ToString(CultureInfo.InvariantCulture)))]));
    }
}
