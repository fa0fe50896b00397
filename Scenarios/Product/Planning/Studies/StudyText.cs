using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Formats an upgrade study's values.</summary>
internal static class StudyText
{
    /// <summary>A duration as users write it: <c>30m</c>, <c>5m24s</c>.</summary>
    public static string Format(SimDuration time) => Scalars.DropZeroUnits(GoDuration.Format(time));

    public static string Span(SimDuration time) => DurationWords.Span(time);

    public static string Interval(SimDuration time) => DurationWords.Interval(time);

    /// <summary>Describes a drain, in which execution nodes wait for the verification nodes to upgrade, and its
    /// mishaps.</summary>
    public static string Format(Drain drain) =>
        $"verification nodes restart within {Interval(drain.Window)} of the last old block's seal, and then execution "
        + $"nodes upgrade{string.Concat(DescribeMishaps(drain).Select(mishap => $"; {mishap}"))}";

    /// <summary>One clause for each kind of mishap in a drain, such as "1 verification node is 5 min late".</summary>
    public static IEnumerable<string> DescribeMishaps(Drain drain)
    {
        const string Changed = "if governance changes the boundary";
        string late = $"{Interval(drain.AbsentFor)} late";
        (int Count, string One, string Many)[] mishaps =
        [
            (drain.LostStops, "execution node loses its manual stop", "execution nodes lose their manual stop"),
            (drain.AutoUpgrades, "execution node upgrades automatically", "execution nodes upgrade automatically"),
            (drain.Absent, $"verification node is {late}", $"verification nodes are {late}"),
            (drain.RestartsOnChange, $"execution node restarts {Changed}", $"execution nodes restart {Changed}"),
            (drain.MissedChanges, $"operator is unaware {Changed}", $"operators are unaware {Changed}"),
        ];
        return mishaps.Where(mishap => mishap.Count > 0)
            .Select(entry => Words.Count(entry.Count, entry.One, entry.Many));
    }

    /// <summary>The mean time between a node's restarts if all nodes restart with the usual downtime; otherwise
    /// null.</summary>
    public static SimDuration? OrdinaryRestartInterval(WrittenStudy study) =>
        study.Restarts is { IsLikeCrashEvery: true, Every: var every } ? every : null;

    /// <summary>Lists the roles that have nodes, as in "1 execution node and 2 verification nodes".</summary>
    public static string FormatNodeCounts(NodeCounts counts) => Words
        .List([.. NodeCounts.Roles.Where(role => counts.Get(role) > 0)
        .Select(role => Words.Count(counts.Get(role), $"{NodesFormat.NameOf(role)} node"))]);
}
