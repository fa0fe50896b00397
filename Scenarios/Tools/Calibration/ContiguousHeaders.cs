using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Calibration;

/// <summary>The longest stretch of a real chain's block headers with consecutive heights, which <c>flowsim relive</c>
/// simulates.</summary>
/// <remarks>Missing headers are a gap in the data, not a stall: a stalled chain skips no height.</remarks>
/// <param name="TotalSeconds">The time spanned by all headers, including those outside the stretch.</param>
/// <param name="Note">Tells the user what was left out; null if nothing was.</param>
internal sealed record ContiguousHeaders(IReadOnlyList<Header> Blocks, double TotalSeconds, string? Note)
{
    /// <param name="headers">The headers, ordered by height.</param>
    /// <exception cref="ScenarioException">No sequence is long enough.</exception>
    public static ContiguousHeaders Of(IReadOnlyList<Header> headers, int minLength)
    {
        if (headers.Count < minLength)
            throw new ScenarioException(FormattableString.Invariant(
                $"relive needs {minLength} or more block headers, better a day's; the input has {headers.Count}"));
        double seconds = headers[^1].Seconds - headers[0].Seconds;
        ulong missing = headers[^1].Height - headers[0].Height + 1 - (ulong)headers.Count;
        if (missing == 0) return new ContiguousHeaders(headers, seconds, Note: null);
        List<(int From, int Length)> stretches = [(0, 1)];
        for (int i = 1; i < headers.Count; i++)
        {
            if (headers[i].Height == headers[i - 1].Height + 1)
                stretches[^1] = (stretches[^1].From, stretches[^1].Length + 1);
            else stretches.Add((i, 1));
        }

        string gapText = FormattableString.Invariant($"{missing:N0} headers are missing between heights ")
            + FormattableString.Invariant($"{headers[0].Height} and {headers[^1].Height}, the first at ")
            + FormattableString.Invariant($"{headers[stretches[0].Length - 1].Height + 1}");
        (int from, int length) = stretches.MaxBy(stretch => stretch.Length);
        if (length < minLength)
            throw new ScenarioException(FormattableString.Invariant(
                $"{gapText}; relive needs {minLength} in a row, but the longest stretch has {length}; fetch the rest"));
        string[] otherStretches = [.. stretches.Where(stretch => stretch.Length >= minLength && stretch.From != from)
            .Select(stretch => HeightsOf(headers, stretch))];
        return new ContiguousHeaders([.. headers.Skip(from).Take(length)], seconds, $"{gapText}. Only the longest "
            + $"complete stretch is simulated, heights {HeightsOf(headers, (from, length))}"
            + (otherStretches.Length == 0 ? ""
                : $". To simulate {Words.List(otherStretches)} too, pass each as its own file"));
    }

    private static string HeightsOf(IReadOnlyList<Header> headers, (int From, int Length) stretch) =>
        FormattableString
            .Invariant($"{headers[stretch.From].Height} to {headers[stretch.From + stretch.Length - 1].Height}");
}
