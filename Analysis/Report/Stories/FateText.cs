using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words what became of a group of nodes with the same event and ending, in one run or several: <c>node
/// execution-002 was back at 90 s and caught up in 12 s</c>.</summary>
internal sealed class FateText
{
    /// <summary>More nodes than this are counted instead of named.</summary>
    private const int MaxNamed = 2;

    private readonly NodeFateResult[] fates;

    private FateText(NodeFateResult[] fates) => this.fates = fates;

    /// <summary>What the group's nodes have in common. More severe fates sort higher.</summary>
    public (FateEnding Ending, FateKind Kind, bool IsRandom, bool IsBack, bool HasSwitched) Key => KeyOf(FirstFate);

    /// <summary>The number of runs that have such a node.</summary>
    public int RunCount => NodesByRun.Length;

    /// <summary>In seconds; null if they did not catch up, or if time compression hides how long that takes.</summary>
    public double? LongestCatchUp => CatchUpTimes.Max(seconds => (double?)seconds);

    /// <summary>The clause without names, numbers or times.</summary>
    public string Topic => $"{Adjective(FirstFate)}nodes {WithoutTimes().Predicate.Text}";

    private double[] CatchUpTimes => [.. fates.Select(fate => fate.CatchUpSeconds).OfType<double>()];

    /// <summary>Whether it leaves out the times, and speaks of nodes in the plural.</summary>
    private bool IsGeneral { get; init; }

    private RichText Predicate
    {
        get
        {
            RichText?[] clauses = [IsGeneral ? null : ReturnClause(), EndingClause(), MembershipClause()];
            return Joined(clauses.OfType<RichText>(), "and");
        }
    }

    private string WasOrWere => MaxNodesPerRun == 1 && !IsGeneral ? "was" : "were";

    private NodeFateResult FirstFate => fates[0];

    private string[][] NodesByRun => field ??=
        [.. fates.GroupBy(fate => fate.Run, (_, same) => same.Select(fate => fate.Node).Distinct().ToArray())];

    private int MaxNodesPerRun => NodesByRun.Max(nodes => nodes.Length);

    /// <summary>The groups among the fates of one set's runs, the gravest first.</summary>
    public static FateText[] Find(IEnumerable<NodeFateResult> fates) =>
        [.. fates.GroupBy(KeyOf).OrderByDescending(same => same.Key).Select(same => new FateText([.. same]))];

    public FateText WithoutTimes() => new(fates) { IsGeneral = true };

    /// <summary>How long some nodes took to catch up, after a space; empty without a time.</summary>
    public static RichText DescribeCatchUp(double[] seconds)
    {
        if (seconds is []) return "";
        if (seconds.Max() < 1) return " at once";
        FormattedValue longest = FormattedValue.Duration(seconds.Max());
        bool areAlike = FormattedValue.Duration(seconds.Min()).Words.Equals(longest.Words);
        return RichText.Say($" {(areAlike ? "in" : "within")} {longest}");
    }

    /// <summary>A clause that begins with the nodes.</summary>
    public RichText Clause() => Subject() + " " + Predicate;

    private static (FateEnding, FateKind, bool, bool, bool) KeyOf(NodeFateResult fate) =>
        (fate.Ending, fate.Kind, fate.IsRandom, fate.BackSeconds is not null, fate.SwitchSeconds is not null);

    private static string Adjective(NodeFateResult fate) => fate.Kind switch
    {
        FateKind.Late => "late ",
        FateKind.Restored => "restored ",
        FateKind.Joining => "new ",
        FateKind.CutOff => "disconnected ",
        FateKind.Offline => "returning ",
        _ => "",
    };

    /// <summary>Names or counts the nodes. It never begins with a node's name, which could not be
    /// capitalized.</summary>
    private string Subject()
    {
        string[] names = [.. fates.Select(fate => fate.Node).Distinct()];
        bool hasSameCount = NodesByRun.All(nodes => nodes.Length == MaxNodesPerRun);
        string adjectives =
            FirstFate.IsRandom || IsGeneral || FirstFate.Kind is FateKind.Late ? Adjective(FirstFate) : "";
        bool areSameNodesInAllRuns = hasSameCount && names.Length == MaxNodesPerRun;
        if (areSameNodesInAllRuns && MaxNodesPerRun <= MaxNamed && !FirstFate.IsRandom && !IsGeneral)
            return $"{adjectives}{(MaxNodesPerRun == 1 ? "node" : "nodes")} {Joined(names, "and")}";
        Role[] roles = [.. fates.Select(fate => fate.Role).Distinct().Order()];
        if (roles.Length <= MaxNamed)
            adjectives += $"{Joined(roles.Select(role => NameOf(role)), MaxNodesPerRun == 1 ? "or" : "and")} ";
        if (IsGeneral) return $"{adjectives}nodes";
        if (MaxNodesPerRun == 1) return $"one {adjectives}node";
        return (hasSameCount ? "" : "up to ") + Count(MaxNodesPerRun, $"{adjectives}node");
    }

    /// <summary>The clause on the nodes' return. Null for random events, for nodes that ran from the start, and if a
    /// node diverged before it returned.</summary>
    private RichText? ReturnClause()
    {
        bool hasReturned = FirstFate.BackSeconds > 0;
        if (FirstFate.IsRandom || !hasReturned) return null;
        if (fates.Any(fate => fate.DivergedSeconds < fate.BackSeconds)) return null;
        string verb = FirstFate.Kind switch
        {
            FateKind.Joining => "bootstrapped",
            FateKind.Restored => $"{WasOrWere} restored",
            FateKind.CutOff => "reconnected",
            _ => $"{WasOrWere} back",
        };
        return verb + DescribeTime(fate => fate.BackSeconds);
    }

    private RichText? EndingClause() => FirstFate switch
    {
        { Ending: FateEnding.CaughtUp, Kind: FateKind.Joining } when FirstFate.BackSeconds == 0 => null,
        { Ending: FateEnding.CaughtUp } => "caught up" + DescribeCatchUp(IsGeneral ? [] : CatchUpTimes),
        { Ending: FateEnding.Pending, Kind: FateKind.Leaving } => "had not left by the end",
        { Ending: FateEnding.Pending, Kind: FateKind.Late } => "had not been upgraded by the end",
        { Ending: FateEnding.Pending } => "got no snapshot",
        { Ending: FateEnding.Idle } => "had no new block to process",
        { Ending: FateEnding.Offline, BackSeconds: null } => "stayed offline",
        { Ending: FateEnding.Offline } => $"{WasOrWere} offline again at the end",
        { Ending: FateEnding.Behind } => "had not caught up by the end",
        { Ending: FateEnding.Stuck } => "got stuck",
        { Ending: FateEnding.Repaired } => $"diverged{DescribeTime(fate => fate.DivergedSeconds)} until a repair",
        { Ending: FateEnding.Diverged } => $"diverged{DescribeTime(fate => fate.DivergedSeconds)}",
        _ => null,
    };

    /// <summary>The clause on joining or leaving the network.</summary>
    private RichText? MembershipClause() => FirstFate switch
    {
        { Kind: FateKind.Joining, SwitchSeconds: null } => "did not join",
        { SwitchSeconds: null } => null,
        { Kind: FateKind.Joining, Ending: FateEnding.CaughtUp } => $"joined{DescribeTime(fate => fate.SwitchSeconds)}",
        { Kind: FateKind.Joining } => $"still joined{DescribeTime(fate => fate.SwitchSeconds)}",
        { Kind: FateKind.Ejected } => $"{WasOrWere} ejected{DescribeTime(fate => fate.SwitchSeconds)}",
        _ => $"left{DescribeTime(fate => fate.SwitchSeconds)}",
    };

    /// <summary>The time that all share, or else the latest.</summary>
    private string DescribeTime(Func<NodeFateResult, double?> secondsOf)
    {
        if (FirstFate.IsRandom || IsGeneral) return "";
        string[] times = [.. fates.OrderBy(secondsOf)
            .Select(fate => StoryWords.RealTime(secondsOf(fate)!.Value, fate.IsCompressed))];
        return $" {(times[0] == times[^1] ? "at" : "by")} {times[^1]}";
    }
}
