namespace FlowSim.Analysis.Measures;

/// <summary>One run's contribution to a rate: how many of its cases, such as restarts, had an event, such as a
/// divergence.</summary>
/// <param name="Censored">The cases among the total that had no event yet when their observation ended.</param>
internal readonly record struct RateCount(int Events, int Total, int Censored)
{
    /// <summary>The count if every censored case has the event.</summary>
    public RateCount AtWorst => new(Events + Censored, Total, 0);
}
