namespace FlowSim.Scenarios.Tuning;

// Released API, replaced by the search's TuneResult.
public sealed partial class TunedScenario
{
    /// <summary>
    /// The set's parameters that lie at a limit of their search range; better values may lie beyond it.
    /// </summary>
    public IReadOnlyList<string> AtEnds(Point set) => [.. Ends(set).Select(at => $"{NameOf(at)} {ValueOf(set, at)}")];

    /// <summary>
    /// The neighbours of a parameter set in a <c>tune</c> search: each differs by one step in one parameter. If the
    /// given set changes no flow-go constant, only flags are varied.
    /// </summary>
    public IEnumerable<(string Change, Point Set)> Beside(Point set) =>
        Steps(set).Select(step => ($"{step.Parameter} {step.Value}", step.Set));

    /// <summary>
    /// For each parameter in which a set differs from the reference set, a copy with that parameter reset. Omits copies
    /// that the <c>tune</c> search does not allow.
    /// </summary>
    public IEnumerable<Point> WithoutEach(Point set) =>
        from at in Enumerable.Range(0, parameters.Count)
        where set.Levels[at] != Space.Home.Levels[at]
        let other = Without(set, [at])
        where IsAllowed(other)
        select other;

    /// <summary>
    /// A copy of a parameter set, with the given parameters reset to their values in the <c>tune</c> search's reference
    /// set.
    /// </summary>
    public Point Without(Point set, IReadOnlyCollection<int> changes) =>
        new([.. set.Levels.Select((level, at) => changes.Contains(at) ? Space.Home.Levels[at] : level)]);
}

// Released API, replaced by Proposer, which drops parameter changes without effect.
public sealed partial class TrialRuns
{
    /// <summary>
    /// For each of the other parameter sets, whether it produces the same traces as the given set. One seed is tested.
    /// </summary>
    public IReadOnlyList<bool> AreSame(Point set, IReadOnlyList<Point> others)
    {
        string[] digests = [.. Make([(set, 0), .. others.Select(other => (other, 0))],
            (byCondition, _) => string.Join(' ', byCondition.Select(run => made[run.Id]?.Digest)))];
        return [.. digests.Skip(1).Select(one => one == digests[0])];
    }
}
