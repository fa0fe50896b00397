namespace FlowSim.Tests.Tuning;

/// <summary>A problem with a known best: two aims that grow with the distance from it, and noise as runs have it.
/// </summary>
/// <remarks>
/// What a seed does to all sets alike is three margins wide, and what it does to one set another margin. In part of the
/// space a set is three margins better in most runs, and eighty worse in one of twelve: rare harm outweighs it.
/// </remarks>
internal sealed class Problem
{
    private const double Share = 1 / 12.0;
    private const double Lure = 3;
    private const double Harm = 80;

    private readonly KeyedRandom luck;
    private readonly int[] best;
    private readonly double[][] weights;
    private readonly int harmful;

    /// <param name="seed">Another seed, another problem.</param>
    /// <param name="levels">How many levels each parameter has.</param>
    public Problem(ulong seed, IReadOnlyList<int> levels)
    {
        luck = new KeyedRandom(seed);
        int[] Drawn(string what) => [.. levels.Select((count, i) =>
            (int)KeyedRandom.Below(luck.For(what).Draw((ulong)i), count))];
        Space = new Space(levels, new Point(Drawn("home")), _ => true);
        best = Drawn("best");
        harmful = (int)KeyedRandom.Below(luck.For("harmful").Draw(0), levels.Count);
        best[harmful] = Math.Max(best[harmful], 3);
        weights = [.. Enumerable.Range(0, 2).Select(aim =>
        {
            double[] drawn = [.. levels.Select((_, i) => 0.05 + Part(luck.For("weight").Draw((ulong)aim, (ulong)i)))];
            return drawn.Select(weight => 40 * weight / drawn.Sum()).ToArray();
        })];
    }

    /// <summary>Where to search.</summary>
    public Space Space { get; }

    /// <summary>Trials made.</summary>
    public int Made { get; private set; }

    /// <summary>By how many margins a set is worse than the best, in the aim where that is the most.</summary>
    public double Behind(Point set) => Enumerable.Range(0, 2).Max(aim =>
        Distance(set, aim) + (aim == 0 && IsHarmful(set) ? Share * Harm - Lure : 0));

    /// <summary>Makes trials, as a search asks for them.</summary>
    public IReadOnlyList<Trial> Make(IReadOnlyList<(Point Set, int Seed)> asked)
    {
        Made += asked.Count;
        return [.. asked.Select(one => new Trial(false, [.. Enumerable.Range(0, 2).Select(aim =>
            Run(one.Set, (ulong)one.Seed, aim))]))];
    }

    /// <summary>What a set comes to under a seed.</summary>
    public double Run(Point set, ulong seed, int aim)
    {
        double harm = aim == 0 && IsHarmful(set)
            ? (Part(luck.For("harm").Draw(seed)) < Share ? Harm : 0) - Lure
            : 0;
        return Distance(set, aim) + harm + 3 * Noise(luck.For("seed").About((ulong)aim), seed)
            + Noise(luck.For(set.ToString()).About((ulong)aim), seed);
    }

    private bool IsHarmful(Point set) => set.Levels[harmful] <= best[harmful] - 2;

    private double Distance(Point set, int aim) => set.Levels.Select((level, i) =>
    {
        double off = Math.Abs(level - best[i]) / (Space.Levels[i] - 1.0);
        return weights[aim][i] * off * Math.Sqrt(off);
    }).Sum();

    /// <summary>About normal, with a deviation of 1.</summary>
    private static double Noise(KeyedRandom.Purpose luck, ulong seed) =>
        Enumerable.Range(0, 12).Sum(i => Part(luck.Draw(seed, (ulong)i))) - 6;

    private static double Part(ulong draw) => (draw >> 11) * (1.0 / (1UL << 53));
}
