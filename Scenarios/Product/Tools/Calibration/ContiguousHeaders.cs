using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Calibration;

/// <summary>The longest stretch of a real chain's block headers with consecutive heights, which <c>flowsim relive</c>
/// simulates.</summary>
/// <remarks>Missing headers are a gap in the data, not a stall: a stalled chain skips no height.</remarks>
/// <param name="OfSeconds">The time spanned by all headers, including those outside the stretch.</param>
/// <param name="Note">Tells the user what was left out; null if nothing was.</param>
internal sealed record ContiguousHeaders(IReadOnlyList<Header> Blocks, double OfSeconds, string? Note)
{
    /// <param name="all">The headers, ordered by height.</param>
    /// <exception cref="ScenarioException">No sequence is long enough.</exception>
    public static ContiguousHeaders Of(IReadOnlyList<Header> all, int min)
    {
        if (all.Count < min)
            throw new ScenarioException(FormattableString.Invariant(
                $"relive needs {min} or more block headers, better a day's; the input has {all.Count}"));
        double seconds = all[^1].Seconds - all[0].Seconds;
        ulong missing = all[^1].Height - all[0].Height + 1 - (ulong)all.Count;
        if (missing == 0) return new ContiguousHeaders(all, seconds, Note: null);
        List<(int From, int Length)> stretches = [(0, 1)];
        for (int i = 1; i < all.Count; i++)
        {
            if (all[i].Height == all[i - 1].Height + 1) stretches[^1] = (stretches[^1].From, stretches[^1].Length + 1);
            else stretches.Add((i, 1));
        }

        string gap = FormattableString.Invariant($"{missing:N0} headers are missing between heights ")
            + FormattableString.Invariant($"{all[0].Height} and {all[^1].Height}, the first at ")
            + FormattableString.Invariant($"{all[stretches[0].Length - 1].Height + 1}");
        (int from, int length) = stretches.MaxBy(stretch => stretch.Length);
        if (length < min)
            throw new ScenarioException(FormattableString.Invariant(
                $"{gap}; relive needs {min} in a row, but the longest stretch has {length}; fetch the rest"));
        string[] others = [.. stretches.Where(stretch => stretch.Length >= min && stretch.From != from)
            .Select(stretch => HeightsOf(all, stretch))];
        return new ContiguousHeaders([.. all.Skip(from).Take(length)], seconds, $"{gap}. Only the longest "
            + $"complete stretch is simulated, heights {HeightsOf(all, (from, length))}"
            + (others.Length == 0 ? "" : $". To simulate {Words.List(others)} too, pass each as its own file"));
    }

    private static string HeightsOf(IReadOnlyList<Header> all, (int From, int Length) stretch) =>
        FormattableString.Invariant($"{all[stretch.From].Height} to {all[stretch.From + stretch.Length - 1].Height}");
}
