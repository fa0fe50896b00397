namespace FlowSim.Tests.Networks;

/// <summary>How many random worlds a test tries, and what may be asked of so many.</summary>
/// <remarks>These tests count from 0, so they try all up to the last of the <see cref="GeneratedCases"/>.</remarks>
internal static class TriedWorlds
{
    private const int Many = 300;

    /// <summary>As many as were asked for, or else a few.</summary>
    public static int Or(int few) => GeneratedCases.Selected?.Last() + 1 ?? few;

    /// <summary>As many as were asked for, or else one of the two <see cref="Sizes"/>.</summary>
    public static int Or(int usual, int full) => Or(Sizes.Of(usual, full));

    /// <summary>Requires that a law was put to the test often enough. Of a few worlds none may do so by chance, and a
    /// test must not fail by chance.</summary>
    /// <param name="cases">In how many worlds it was.</param>
    /// <param name="worlds">Of how many.</param>
    /// <param name="oneIn">In one of how many it should be, at least.</param>
    /// <param name="what">What that was.</param>
    public static void Require(int cases, int worlds, int oneIn, string what)
    {
        if (worlds >= Many) Assert.That(cases, Is.GreaterThan(worlds / oneIn), what);
    }
}
