namespace FlowSim.Scenarios.Tuning;

// Replaced by the TuneResult of a search, which has the ends of ranges and the worst step.
public sealed partial class TunedScenario
{
    /// <summary>Values of a set at an end of their range, beyond which there may be better ones.</summary>
    public IReadOnlyList<string> AtEnds(Point set) => [.. Ends(set).Select(at => $"{NameOf(at)} {ValueOf(set, at)}")];

    /// <summary>The neighbours that differ by one step in one parameter; only in flags if the set changes no constant.
    /// </summary>
    public IEnumerable<(string Change, Point Set)> Beside(Point set) =>
        Steps(set).Select(step => ($"{step.Parameter} {step.Value}", step.Set));

    /// <summary>The allowed sets that each revert one of this set's changes.</summary>
    public IEnumerable<Point> WithoutEach(Point set) =>
        from at in Enumerable.Range(0, parameters.Count)
        where set.Levels[at] != Space.Home.Levels[at]
        let other = Without(set, [at])
        where IsAllowed(other)
        select other;

    /// <summary>A set with the given parameters reset to the reference set's values.</summary>
    public Point Without(Point set, IReadOnlyCollection<int> changes) =>
        new([.. set.Levels.Select((level, at) => changes.Contains(at) ? Space.Home.Levels[at] : level)]);
}

// Replaced by Proposer, which keeps only the changes that matter.
public sealed partial class TrialRuns
{
    /// <summary>For each other set, whether its traces with one seed are identical to the given set's.</summary>
    public IReadOnlyList<bool> AreSame(Point set, IReadOnlyList<Point> others)
    {
        string[] digests = [.. Make([(set, 0), .. others.Select(other => (other, 0))],
            (worlds, _) => string.Join(' ', worlds.Select(run => made[run.Id]?.Digest)))];
        return [.. digests.Skip(1).Select(one => string.Equals(one, digests[0], StringComparison.Ordinal))];
    }
}
